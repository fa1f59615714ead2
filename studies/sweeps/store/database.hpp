// A thin wrapper of SQLite: connection, prepared statements, transactions and the writer's lock.
#pragma once

#include <concepts>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>

#include "engine/platform/files.hpp"

struct sqlite3;
struct sqlite3_stmt;

namespace nines::store {

struct Blob {
  std::string_view bytes;
};

/// A prepared statement. All errors are thrown as StoreError.
class Statement {
 public:
  Statement(sqlite3* database, const std::string& path, const std::string& sql);
  ~Statement();
  Statement(const Statement&) = delete;
  Statement& operator=(const Statement&) = delete;

  /// Binds the parameters, in order. A Blob is not copied and must outlive `step`.
  template <class... Values>
  Statement& bind_all(const Values&... values) {
    reset();
    int position = 0;
    (bind(++position, values), ...);
    return *this;
  }
  /// Executes the statement up to its next row. Returns false, and resets it, if there is none.
  bool step();
  std::int64_t column_int(int column);
  double column_double(int column);  ///< returns infinity for NULL
  std::string column_text(int column);
  bool is_null(int column);

 private:
  template <std::integral Integer>
  void bind(int position, Integer value) {
    bind_int64(position, static_cast<std::int64_t>(value));
  }
  void bind_int64(int position, std::int64_t value);
  void bind(int position, std::string_view text);  ///< binds NULL if `text.data()` is null
  void bind(int position, Blob blob);
  void bind(int position, double value);  ///< binds NULL for infinity, which few tools can read
  void reset();
  void throw_on_sqlite_error(int code);

  sqlite3* database_;
  const std::string& path_;
  sqlite3_stmt* statement_ = nullptr;
};

/// Excludes other writers of a store; readers are not affected. It locks a separate file, which
/// covers a store that is still being created. It also locks the
/// store itself, which covers hard links and a store that was renamed.
class WriterLock {
 public:
  /// Throws StoreError if another process has the lock.
  explicit WriterLock(const std::string& store_path);

  /// Locks the store itself. Throws StoreError if another process has done so under any name.
  void lock_store(const std::string& store_path);

 private:
  platform::LockFile lock_file_;
  std::optional<platform::FileLock> store_lock_;  ///< must outlive the connection
};

/// A connection to an SQLite file. All errors are thrown as `StoreError`.
class Database {
 public:
  enum class OpenMode : unsigned char { read, write, create };
  /// Opens or creates the file. Throws if an existing file is corrupt, and leaves it unchanged.
  Database(std::string path, OpenMode mode);
  ~Database();
  Database(const Database&) = delete;
  Database& operator=(const Database&) = delete;

  const std::string& path() const { return path_; }
  Statement prepare(const std::string& sql) const { return {connection_, path_, sql}; }
  void execute(const std::string& sql) const;
  /// Returns the first column of the first row, or 0 if there is no row.
  std::int64_t query_int(const std::string& query) const;
  /// Runs `work` in a transaction. A nested call joins the enclosing transaction.
  void in_transaction(const std::function<void()>& work) const;
  bool is_in_transaction() const;
  /// Chooses the fastest journal mode that is safe on this file system: a write-ahead log with
  /// `synchronous = NORMAL`, or else a rollback journal with `synchronous = FULL`.
  void choose_journal_mode() const;
  /// Leaves the file as it is, and from now on reads a temporary copy that `change` has changed.
  void read_changed_copy(const std::function<void(const Database&)>& change);

 private:
  void connect(int flags, const std::string& uri_query = {});
  void connect_for_reading(int flags);
  void check_integrity();
  void close();
  bool has_journal_file(const char* suffix) const;

  std::string path_;
  OpenMode mode_;
  sqlite3* connection_ = nullptr;
};

/// Removes the journal files that SQLite may have left beside a database.
void remove_journals(const std::string& path);

}  // namespace nines::store
