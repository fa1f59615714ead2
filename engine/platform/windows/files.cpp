#include "engine/platform/files.hpp"

#include <array>
#include <bit>
#include <filesystem>
#include <fstream>
#include <utility>

#include "engine/platform/process.hpp"
#include "engine/platform/windows/handle.hpp"

namespace nines::platform {
namespace {

/// Absolute, because "c:name" would be a file on drive C.
std::string path_of_stream(const std::string& path, const std::string& name) {
  return std::filesystem::absolute(path).string() + ":" + name;
}

/// Windows has no files in memory. A process has one standard input, so one file is enough.
struct PipedText {
  std::string path;
  ~PipedText() { DeleteFileA(path.c_str()); }
} g_piped_text;

}  // namespace

LockFile::LockFile(std::string path) : path_(std::move(path)) {
  Handle file = open_file(path_, GENERIC_WRITE, 0, OPEN_ALWAYS);  // shared with nobody
  if (!file && GetLastError() == ERROR_SHARING_VIOLATION) throw AlreadyLocked();
  if (!file) throw std::system_error(last_error());
  handle_ = std::bit_cast<std::intptr_t>(file.release());
}

LockFile::~LockFile() {
  const bool is_empty = GetFileSize(std::bit_cast<HANDLE>(handle_), nullptr) == 0;
  CloseHandle(std::bit_cast<HANDLE>(handle_));
  if (is_empty) DeleteFileA(path_.c_str());  // fails if the next holder has opened it
}

FileLock::FileLock(const std::string& path) {
  Handle file = open_file(path, GENERIC_WRITE, kShareAll, OPEN_EXISTING);
  if (!file) return;
  OVERLAPPED range{};
  range.OffsetHigh = kLockedByte >> 32;
  constexpr DWORD kFlags = LOCKFILE_EXCLUSIVE_LOCK | LOCKFILE_FAIL_IMMEDIATELY;
  if (!LockFileEx(file.get(), kFlags, 0, 1, 0, &range) && GetLastError() == ERROR_LOCK_VIOLATION)
    throw AlreadyLocked();
  handle_ = std::bit_cast<std::intptr_t>(file.release());
}

FileLock::~FileLock() {
  if (handle_ != -1) CloseHandle(std::bit_cast<HANDLE>(handle_));
}

std::error_code write_access_error(const std::string& path) {
  // Unlike _access, this heeds access control lists, and a spreadsheet that has the file open.
  const Handle file =
      open_file(path, FILE_WRITE_DATA, kShareAll, OPEN_EXISTING, FILE_FLAG_BACKUP_SEMANTICS);
  return file ? std::error_code() : last_error();
}

bool is_on_local_disk(const std::string& path) {
  std::array<char, MAX_PATH> volume{};
  return GetVolumePathNameA(path.c_str(), volume.data(), MAX_PATH) &&
         GetDriveTypeA(volume.data()) == DRIVE_FIXED;
}

void write_attribute(const std::string& path, const std::string& name, std::string_view value) {
  std::ofstream(path_of_stream(path, name), std::ios::binary) << value;
}

std::string read_attribute(const std::string& path, const std::string& name) {
  std::array<char, 64> value{};
  std::ifstream stream(path_of_stream(path, name), std::ios::binary);
  stream.read(value.data(), value.size());
  return {value.data(), static_cast<std::size_t>(stream.gcount())};
}

std::string keep_piped_text(std::string_view text) {
  const std::string name = "nines-stdin-" + std::to_string(process_id());
  g_piped_text.path = (std::filesystem::temp_directory_path() / name).string();
  std::ofstream file(g_piped_text.path, std::ios::binary);
  if (!(file << text << std::flush)) throw std::system_error(last_error(), g_piped_text.path);
  return g_piped_text.path;
}

bool is_pipe_path(std::string_view path) {
  return path == "-" || (!path.empty() && path == g_piped_text.path);
}

}  // namespace nines::platform
