#include "studies/sweeps/store/database.hpp"

#include <cctype>
#include <cmath>
#include <cstdlib>
#include <filesystem>
#include <limits>
#include <utility>

#include <sqlite3.h>

#include <fmt/format.h>

#include "studies/sweeps/store/store.hpp"

namespace nines::store {
namespace {

std::string resolve_links(const std::string& path) {
  std::error_code error;
  if (!std::filesystem::is_symlink(path, error)) return path;
  const std::filesystem::path target = std::filesystem::canonical(path, error);
  return error ? path : target.string();
}

[[noreturn]] void throw_locked_by_another_writer(const std::string& path) {
  // Without an MPI plugin, srun starts its tasks as unrelated processes.
  const char* const tasks = std::getenv("SLURM_STEP_NUM_TASKS");
  const bool has_sibling_tasks = tasks != nullptr && std::string_view(tasks) != "1";
  throw StoreError(fmt::format(
      "{}: another process is writing to it{}", path,
      has_sibling_tasks ? "\nhint: to run the tasks as one MPI job, start them with srun --mpi=pmix"
                        : ""));
}

[[noreturn]] void throw_last_error(sqlite3* database, const std::string& path) {
  const int code = sqlite3_errcode(database);
  const bool is_disk_error = code == SQLITE_FULL || code == SQLITE_IOERR;
  const bool is_damaged = code == SQLITE_CORRUPT || code == SQLITE_NOTADB;
  throw StoreError(fmt::format(
      "{}: {}{}{}", path, is_damaged ? "is damaged: " : "", sqlite3_errmsg(database),
      is_disk_error ? "; saved results are kept, and `nines study resume` continues from them"
                    : ""));
}

}  // namespace

Statement::Statement(sqlite3* database, const std::string& path, const std::string& sql)
    : database_(database), path_(path) {
  throw_on_sqlite_error(sqlite3_prepare_v2(database, sql.c_str(), -1, &statement_, nullptr));
}

Statement::~Statement() { sqlite3_finalize(statement_); }

bool Statement::step() {
  const int code = sqlite3_step(statement_);
  if (code == SQLITE_ROW) return true;
  reset();
  if (code != SQLITE_DONE) throw_on_sqlite_error(code);
  return false;
}

std::int64_t Statement::column_int(int column) { return sqlite3_column_int64(statement_, column); }

double Statement::column_double(int column) {
  return is_null(column) ? std::numeric_limits<double>::infinity()
                         : sqlite3_column_double(statement_, column);
}

std::string Statement::column_text(int column) {
  const void* bytes = sqlite3_column_blob(statement_, column);
  const auto size = static_cast<std::size_t>(sqlite3_column_bytes(statement_, column));
  return bytes == nullptr ? std::string() : std::string(static_cast<const char*>(bytes), size);
}

bool Statement::is_null(int column) {
  return sqlite3_column_type(statement_, column) == SQLITE_NULL;
}

void Statement::bind_int64(int position, std::int64_t value) {
  throw_on_sqlite_error(sqlite3_bind_int64(statement_, position, value));
}

void Statement::bind(int position, std::string_view text) {
  throw_on_sqlite_error(sqlite3_bind_text64(statement_, position, text.data(), text.size(),
                                            SQLITE_TRANSIENT, SQLITE_UTF8));
}

void Statement::bind(int position, Blob blob) {
  throw_on_sqlite_error(sqlite3_bind_blob64(statement_, position, blob.bytes.data(),
                                            blob.bytes.size(), SQLITE_STATIC));
}

void Statement::bind(int position, double value) {
  throw_on_sqlite_error(std::isfinite(value) ? sqlite3_bind_double(statement_, position, value)
                                             : sqlite3_bind_null(statement_, position));
}

void Statement::reset() { sqlite3_reset(statement_); }

void Statement::throw_on_sqlite_error(int code) {
  if (code != SQLITE_OK) throw_last_error(database_, path_);
}

WriterLock::WriterLock(const std::string& store_path) try
    : lock_file_(resolve_links(store_path) + ".lock") {
} catch (const platform::AlreadyLocked&) {
  throw_locked_by_another_writer(store_path);
} catch (const std::system_error& error) {
  throw StoreError(fmt::format("{}: cannot create its lock file in that folder: {}", store_path,
                               error.code().message()));
}

void WriterLock::lock_store(const std::string& store_path) {
  try {
    store_lock_.emplace(store_path);  // SQLite reports why a file cannot be opened
  } catch (const platform::AlreadyLocked&) {
    throw_locked_by_another_writer(store_path);
  }
}

Database::Database(std::string path, OpenMode mode) : path_(std::move(path)), mode_(mode) {
  try {
    if (mode != OpenMode::create) check_integrity();
    if (mode == OpenMode::read) {
      // Even readers open read-write, so that the last one removes the -wal and -shm files (SQLite,
      // "Write-Ahead Logging", section 4).
      connect_for_reading(SQLITE_OPEN_READWRITE);
      execute("PRAGMA query_only = ON");
    } else {
      connect(SQLITE_OPEN_READWRITE | (mode == OpenMode::create ? SQLITE_OPEN_CREATE : 0));
    }
  } catch (...) {
    close();
    throw;
  }
}

Database::~Database() {
  // Leave WAL mode, so that the store is a single file that can be read in a read-only folder.
  // SQLite stays in WAL mode while other processes are reading.
  if (mode_ == OpenMode::write) {
    sqlite3_exec(connection_, "PRAGMA journal_mode = DELETE", nullptr, nullptr, nullptr);
  }
  close();
}

void Database::close() { sqlite3_close_v2(std::exchange(connection_, nullptr)); }

void Database::execute(const std::string& sql) const {
  if (sqlite3_exec(connection_, sql.c_str(), nullptr, nullptr, nullptr) != SQLITE_OK) {
    throw_last_error(connection_, path_);
  }
}

std::int64_t Database::query_int(const std::string& query) const {
  Statement statement = prepare(query);
  return statement.step() ? statement.column_int(0) : 0;
}

bool Database::is_in_transaction() const { return sqlite3_get_autocommit(connection_) == 0; }

void Database::in_transaction(const std::function<void()>& work) const {
  if (is_in_transaction()) return work();
  execute("BEGIN IMMEDIATE");
  try {
    work();
    execute("COMMIT");
  } catch (...) {
    sqlite3_exec(connection_, "ROLLBACK", nullptr, nullptr, nullptr);
    throw;
  }
}

void Database::choose_journal_mode() const {
  // A commit survives a process crash. A power cut may lose the last commits, and `resume` then
  // simulates those blocks again. NORMAL is safe from corruption only in WAL mode, which needs
  // memory that all connections share, and so a local disk (SQLite, "PRAGMA synchronous" and
  // "WAL").
  bool uses_wal = false;
  Statement mode = prepare(platform::is_on_local_disk(path_) ? "PRAGMA journal_mode = WAL"
                                                             : "PRAGMA journal_mode = DELETE");
  while (mode.step()) uses_wal = mode.column_text(0) == "wal";
  execute(uses_wal ? "PRAGMA synchronous = NORMAL" : "PRAGMA synchronous = FULL");
}

void Database::read_changed_copy(const std::function<void(const Database&)>& change) {
  sqlite3* const original = std::exchange(connection_, nullptr);
  // With an empty name, SQLite creates a private file, and deletes it on closing.
  sqlite3_open("", &connection_);
  sqlite3_backup* const backup = sqlite3_backup_init(connection_, "main", original, "main");
  const bool is_copied = backup != nullptr && sqlite3_backup_step(backup, -1) == SQLITE_DONE;
  sqlite3_backup_finish(backup);
  sqlite3_close_v2(original);
  if (!is_copied) throw_last_error(connection_, path_);
  change(*this);
  execute("PRAGMA query_only = ON");
}

void Database::connect(int flags, const std::string& uri_query) {
  std::string name = path_;
  if (!uri_query.empty()) {
    name = "file:";
    for (const char c : path_) {
      const bool is_unreserved =
          std::isalnum(static_cast<unsigned char>(c)) != 0 || c == '/' || c == '.';
      name +=
          is_unreserved ? std::string(1, c) : fmt::format("%{:02X}", static_cast<unsigned char>(c));
    }
    name += uri_query;
    flags |= SQLITE_OPEN_URI;
  }
  if (sqlite3_open_v2(name.c_str(), &connection_, flags, nullptr) != SQLITE_OK) {
    throw_last_error(connection_, path_);
  }
  sqlite3_extended_result_codes(connection_, 0);
  sqlite3_busy_timeout(connection_, 10'000);
}

/// Connects and, in a read-only folder, reopens as immutable, which is safe only with no journal.
void Database::connect_for_reading(int flags) {
  connect(flags);
  const int code =
      sqlite3_exec(connection_, "SELECT count(*) FROM study", nullptr, nullptr, nullptr);
  // Handle only the errors of a read-only folder here; later queries report all others.
  if (code != SQLITE_READONLY && code != SQLITE_CANTOPEN) return;
  for (const char* suffix : {"-wal", "-journal"}) {
    if (!has_journal_file(suffix)) continue;
    throw StoreError(
        fmt::format("{}: was not closed cleanly, and its folder is not writable\n"
                    "hint: copy it with its {} file to a writable folder",
                    path_, suffix));
  }
  close();
  connect(SQLITE_OPEN_READONLY, "?immutable=1");
}

/// Runs `quick_check` on a read-only connection, unless there is a hot journal, which only a writer
/// can roll back (SQLite, "Atomic Commit", section 4).
void Database::check_integrity() {
  connect_for_reading(has_journal_file("-journal") ? SQLITE_OPEN_READWRITE : SQLITE_OPEN_READONLY);
  {
    Statement check = prepare("PRAGMA quick_check(1)");
    const std::string result = check.step() ? check.column_text(0) : "nothing";
    if (result != "ok") throw StoreError(fmt::format("{}: is damaged: {}", path_, result));
  }
  close();
}

bool Database::has_journal_file(const char* suffix) const {
  std::error_code error;
  return std::filesystem::file_size(path_ + suffix, error) > 0 && !error;
}

void remove_journals(const std::string& path) {
  std::error_code ignored;
  for (const char* suffix : {"-wal", "-shm", "-journal"})
    std::filesystem::remove(path + suffix, ignored);
}

}  // namespace nines::store
