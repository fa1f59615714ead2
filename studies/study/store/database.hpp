// The SQLite file under a store: connection, statements, transactions and the writer's lock.
#pragma once

#include <concepts>
#include <cstdint>
#include <functional>
#include <string>
#include <string_view>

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
  Statement& with(const Values&... values) {
    reset();
    int at = 0;
    (bind(++at, values), ...);
    return *this;
  }
  /// Returns true while there is a row.
  bool step();
  std::int64_t whole(int column);
  double real(int column);  ///< infinity for null
  std::string text(int column);
  bool is_null(int column);

 private:
  template <std::integral Whole>
  void bind(int at, Whole value) {
    bind_whole(at, static_cast<std::int64_t>(value));
  }
  void bind_whole(int at, std::int64_t value);
  void bind(int at, std::string_view text);  ///< null for a view without data
  void bind(int at, Blob blob);
  void bind(int at, double value);  ///< null for infinity, which few tools would read
  void reset();
  void check(int code);

  sqlite3* database_;
  const std::string& path_;
  sqlite3_stmt* statement_ = nullptr;
};

/// Excludes other writers of a store; readers are not affected. The lock is on a file beside the
/// store, because over NFS flock(2) and SQLite's own locks would exclude each other.
class WriterLock {
 public:
  /// Throws StoreError if another process has the lock.
  explicit WriterLock(const std::string& store_path);
  ~WriterLock();
  WriterLock(const WriterLock&) = delete;
  WriterLock& operator=(const WriterLock&) = delete;

 private:
  std::string path_;
  int file_ = -1;
};

/// A connection. All errors are thrown as StoreError.
class Database {
 public:
  enum class Mode : unsigned char { read, write, create };
  /// For reading and writing, a damaged file is refused and left unchanged.
  Database(std::string path, Mode mode);
  ~Database();
  Database(const Database&) = delete;
  Database& operator=(const Database&) = delete;

  const std::string& path() const { return path_; }
  Statement prepare(const std::string& sql) const { return {connection_, path_, sql}; }
  void run(const std::string& sql) const;
  /// Returns the first column of the first row, or 0 if there is no row.
  std::int64_t whole(const std::string& query) const;
  /// Runs `work` atomically. Calls may be nested.
  void transact(const std::function<void()>& work) const;
  /// Chooses the fastest journal mode that is safe on this file system.
  void choose_journal_mode() const;

 private:
  void connect(int flags, const std::string& uri_query = {});
  void connect_to_read(int flags);
  void check_integrity();
  void close();
  bool has_beside(const char* suffix) const;

  std::string path_;
  Mode mode_;
  sqlite3* connection_ = nullptr;
};

/// Removes the journal files that SQLite may have left beside a database.
void remove_journals(const std::string& path);

}  // namespace nines::store
