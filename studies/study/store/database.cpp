#include "studies/study/store/database.hpp"

#include <array>
#include <cctype>
#include <cerrno>
#include <cmath>
#include <cstring>
#include <limits>
#include <utility>

#include <fcntl.h>
#include <sqlite3.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <sys/statfs.h>
#include <unistd.h>

#include <fmt/format.h>

#include "engine/base/lists.hpp"
#include "studies/study/store/store.hpp"

namespace nines::store {
namespace {

/// Whether a file lies where a write-ahead log does not work: it needs memory that all who read and
/// write share (SQLite, "Write-Ahead Logging", "Overview").
bool is_on_network(const std::string& path) {
  struct statfs about {};
  if (statfs(path.c_str(), &about) != 0) return false;
  // statfs(2), and the sources of Lustre, BeeGFS and Spectrum Scale.
  constexpr std::array<std::uint32_t, 9> kNetworks{
      0x6969 /*NFS*/,        0x517B /*SMB*/,        0xFF534D42 /*CIFS*/,
      0xFE534D42 /*SMB2*/,   0x00C36400 /*Ceph*/,   0x5346414F /*AFS*/,
      0x0BD00BD0 /*Lustre*/, 0x19830326 /*BeeGFS*/, 0x47504653 /*GPFS*/};
  return contains(kNetworks, static_cast<std::uint32_t>(about.f_type));
}

[[noreturn]] void throw_last_error(sqlite3* database, const std::string& path) {
  const int code = sqlite3_errcode(database);
  const bool is_disk = code == SQLITE_FULL || code == SQLITE_IOERR;
  const bool is_damaged = code == SQLITE_CORRUPT || code == SQLITE_NOTADB;
  throw StoreError(
      fmt::format("{}: {}{}{}", path, is_damaged ? "is damaged: " : "", sqlite3_errmsg(database),
                  is_disk ? "; what is stored is kept, and `nines study resume` goes on" : ""));
}

}  // namespace

Statement::Statement(sqlite3* database, const std::string& path, const std::string& sql)
    : database_(database), path_(path) {
  check(sqlite3_prepare_v2(database, sql.c_str(), -1, &statement_, nullptr));
}

Statement::~Statement() { sqlite3_finalize(statement_); }

bool Statement::step() {
  const int code = sqlite3_step(statement_);
  if (code == SQLITE_ROW) return true;
  reset();
  if (code != SQLITE_DONE) check(code);
  return false;
}

std::int64_t Statement::whole(int column) { return sqlite3_column_int64(statement_, column); }

double Statement::real(int column) {
  return is_null(column) ? std::numeric_limits<double>::infinity()
                         : sqlite3_column_double(statement_, column);
}

std::string Statement::text(int column) {
  const void* bytes = sqlite3_column_blob(statement_, column);
  const auto size = static_cast<std::size_t>(sqlite3_column_bytes(statement_, column));
  return bytes == nullptr ? std::string() : std::string(static_cast<const char*>(bytes), size);
}

bool Statement::is_null(int column) {
  return sqlite3_column_type(statement_, column) == SQLITE_NULL;
}

void Statement::bind_whole(int at, std::int64_t value) {
  check(sqlite3_bind_int64(statement_, at, value));
}

void Statement::bind(int at, std::string_view text) {
  check(
      sqlite3_bind_text64(statement_, at, text.data(), text.size(), SQLITE_TRANSIENT, SQLITE_UTF8));
}

void Statement::bind(int at, Blob blob) {
  check(sqlite3_bind_blob64(statement_, at, blob.bytes.data(), blob.bytes.size(), SQLITE_STATIC));
}

void Statement::bind(int at, double value) {
  check(std::isfinite(value) ? sqlite3_bind_double(statement_, at, value)
                             : sqlite3_bind_null(statement_, at));
}

void Statement::reset() { sqlite3_reset(statement_); }

void Statement::check(int code) {
  if (code != SQLITE_OK) throw_last_error(database_, path_);
}

WriterLock::WriterLock(const std::string& store_path) : path_(store_path + ".lock") {
  for (;;) {
    file_ = ::open(path_.c_str(), O_RDWR | O_CREAT | O_CLOEXEC, 0666);
    if (file_ < 0) {
      throw StoreError(fmt::format("{}: cannot be made: {}", path_, std::strerror(errno)));
    }
    if (flock(file_, LOCK_EX | LOCK_NB) != 0 && errno == EWOULDBLOCK) {
      ::close(file_);
      throw StoreError(fmt::format("{}: another process is writing to it", store_path));
    }
    // The previous holder may have removed the file between our open and our flock.
    struct stat ours {};
    struct stat there {};
    if (fstat(file_, &ours) == 0 && stat(path_.c_str(), &there) == 0 &&
        ours.st_ino == there.st_ino) {
      return;
    }
    ::close(file_);
  }
}

WriterLock::~WriterLock() {
  ::unlink(path_.c_str());
  ::close(file_);
}

Database::Database(std::string path, Mode mode) : path_(std::move(path)), mode_(mode) {
  try {
    if (mode != Mode::create) check_integrity();
    if (mode == Mode::read) {
      // Opened for writing too, so that the last reader removes -wal and -shm (SQLite,
      // "Write-Ahead Logging", section 4).
      connect_to_read(SQLITE_OPEN_READWRITE);
      run("PRAGMA query_only = ON");
    } else {
      connect(SQLITE_OPEN_READWRITE | (mode == Mode::create ? SQLITE_OPEN_CREATE : 0));
    }
  } catch (...) {
    close();
    throw;
  }
}

Database::~Database() {
  // Without a write-ahead log a store is one file, and can be read in a read-only folder. SQLite
  // keeps the log while other processes read.
  if (mode_ == Mode::write) {
    sqlite3_exec(connection_, "PRAGMA journal_mode = DELETE", nullptr, nullptr, nullptr);
  }
  close();
}

void Database::close() { sqlite3_close_v2(std::exchange(connection_, nullptr)); }

void Database::run(const std::string& sql) const {
  if (sqlite3_exec(connection_, sql.c_str(), nullptr, nullptr, nullptr) != SQLITE_OK) {
    throw_last_error(connection_, path_);
  }
}

std::int64_t Database::whole(const std::string& query) const {
  Statement get = prepare(query);
  return get.step() ? get.whole(0) : 0;
}

void Database::transact(const std::function<void()>& work) const {
  if (sqlite3_get_autocommit(connection_) == 0) return work();
  run("BEGIN IMMEDIATE");
  try {
    work();
    run("COMMIT");
  } catch (...) {
    sqlite3_exec(connection_, "ROLLBACK", nullptr, nullptr, nullptr);
    throw;
  }
}

void Database::choose_journal_mode() const {
  // A commit survives the death of the process. A power cut may take the last commits, and `resume`
  // simulates those blocks again. NORMAL is safe from corruption only with a write-ahead log, which
  // not every file system allows (SQLite, "PRAGMA synchronous").
  bool has_log = false;
  Statement mode =
      prepare(is_on_network(path_) ? "PRAGMA journal_mode = DELETE" : "PRAGMA journal_mode = WAL");
  while (mode.step()) has_log = mode.text(0) == "wal";
  run(has_log ? "PRAGMA synchronous = NORMAL" : "PRAGMA synchronous = FULL");
}

void Database::connect(int flags, const std::string& uri_query) {
  std::string name = path_;
  if (!uri_query.empty()) {
    name = "file:";
    for (const char c : path_) {
      const bool plain = std::isalnum(static_cast<unsigned char>(c)) != 0 || c == '/' || c == '.';
      name += plain ? std::string(1, c) : fmt::format("%{:02X}", static_cast<unsigned char>(c));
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

/// In a read-only folder the file is opened as immutable, which is safe only without a journal.
void Database::connect_to_read(int flags) {
  connect(flags);
  const int code =
      sqlite3_exec(connection_, "SELECT count(*) FROM study", nullptr, nullptr, nullptr);
  if (code != SQLITE_READONLY && code != SQLITE_CANTOPEN) return;  // later queries report others
  for (const char* suffix : {"-wal", "-journal"}) {
    if (!has_beside(suffix)) continue;
    throw StoreError(
        fmt::format("{}: was not closed, and its folder cannot be written\nhint: copy it with "
                    "its {} file to a folder of yours",
                    path_, suffix));
  }
  close();
  connect(SQLITE_OPEN_READONLY, "?immutable=1");
}

/// Uses a read-only connection, unless a commit was cut off: only a writer can roll that back
/// (SQLite, "Atomic Commit", section 4).
void Database::check_integrity() {
  connect_to_read(has_beside("-journal") ? SQLITE_OPEN_READWRITE : SQLITE_OPEN_READONLY);
  {
    Statement check = prepare("PRAGMA quick_check(1)");
    const std::string result = check.step() ? check.text(0) : "nothing";
    if (result != "ok") throw StoreError(fmt::format("{}: is damaged: {}", path_, result));
  }
  close();
}

bool Database::has_beside(const char* suffix) const {
  struct stat journal {};
  return stat((path_ + suffix).c_str(), &journal) == 0 && journal.st_size > 0;
}

void remove_journals(const std::string& path) {
  for (const char* suffix : {"-wal", "-shm", "-journal"}) ::unlink((path + suffix).c_str());
}

}  // namespace nines::store
