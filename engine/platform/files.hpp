// What std::filesystem lacks: locks, permissions, attributes and pipes. Paths are UTF-8.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <system_error>

namespace nines::platform {

/// Thrown for a lock that another process, or another object, holds.
struct AlreadyLocked : std::exception {};

/// Creates and locks a file, and removes it in the end unless it has content. The system releases
/// the lock of a killed process.
class LockFile {
 public:
  /// Throws AlreadyLocked, or std::system_error if the file cannot be created.
  explicit LockFile(std::string path);
  ~LockFile();
  LockFile(const LockFile&) = delete;
  LockFile& operator=(const LockFile&) = delete;

 private:
  std::string path_;
  std::intptr_t handle_ = -1;
};

/// Locks a file under all of its names, without hindering reads, writes or SQLite's locks. Destroy
/// it after any SQLite connection to the file: POSIX drops those locks when a descriptor closes.
class FileLock {
 public:
  /// Throws AlreadyLocked. Locks nothing if the file cannot be opened for writing.
  explicit FileLock(const std::string& path);
  ~FileLock();
  FileLock(const FileLock&) = delete;
  FileLock& operator=(const FileLock&) = delete;

 private:
  /// Apart from the bytes that SQLite locks ("Database File Format", "The Lock-Byte Page"), and
  /// past the end of any file, because Windows and SMB forbid access to a locked byte.
  static constexpr std::int64_t kLockedByte = std::int64_t{1} << 62;

  std::intptr_t handle_ = -1;
};

/// Returns why this process cannot write the file, or create files in the folder; else no error.
std::error_code write_access_error(const std::string& path);

/// False on network file systems, and where the kind of file system is not known.
bool is_on_local_disk(const std::string& path);

/// An extended attribute or, on Windows, an alternate data stream, of at most 64 bytes. Where the
/// file system keeps neither, writing does nothing, and reading returns "".
void write_attribute(const std::string& path, const std::string& name, std::string_view value);
std::string read_attribute(const std::string& path, const std::string& name);

/// Returns a path at which this process can read `text` any number of times, until it ends.
std::string keep_piped_text(std::string_view text);
/// True for "-", for the paths that a shell gives to pipes, and for those of `keep_piped_text`.
bool is_pipe_path(std::string_view path);

}  // namespace nines::platform
