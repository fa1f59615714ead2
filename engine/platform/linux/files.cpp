#include "engine/platform/files.hpp"

#include <algorithm>
#include <array>
#include <cerrno>
#include <list>
#include <utility>

#include <fcntl.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <sys/statfs.h>
#include <sys/xattr.h>
#include <unistd.h>

#include "engine/platform/linux/details.hpp"
#include "engine/platform/linux/memory_file.hpp"

namespace nines::platform {

LockFile::LockFile(std::string path) : path_(std::move(path)) {
  for (;;) {
    const int file = open(path_.c_str(), O_RDWR | O_CREAT | O_CLOEXEC, 0666);
    if (file < 0) throw std::system_error(errno, std::generic_category());
    if (flock(file, LOCK_EX | LOCK_NB) != 0 && errno == EWOULDBLOCK) {
      close(file);
      throw AlreadyLocked();
    }
    // The lock's previous holder may have removed the lock file between our open and our flock.
    struct stat opened {};
    struct stat on_disk {};
    if (fstat(file, &opened) == 0 && stat(path_.c_str(), &on_disk) == 0 &&
        opened.st_ino == on_disk.st_ino) {
      handle_ = file;
      return;
    }
    close(file);
  }
}

LockFile::~LockFile() {
  const auto file = static_cast<int>(handle_);
  if (lseek(file, 0, SEEK_END) == 0) unlink(path_.c_str());
  close(file);
}

FileLock::FileLock(const std::string& path) : handle_(open(path.c_str(), O_RDWR | O_CLOEXEC)) {
  const auto file = static_cast<int>(handle_);
  struct flock range {};
  range.l_type = F_WRLCK;
  range.l_start = kLockedByte;
  range.l_len = 1;
  if (file >= 0 && fcntl(file, F_OFD_SETLK, &range) != 0 && (errno == EAGAIN || errno == EACCES)) {
    close(file);
    throw AlreadyLocked();
  }
}

FileLock::~FileLock() {
  if (handle_ >= 0) close(static_cast<int>(handle_));
}

std::error_code write_access_error(const std::string& path) {
  return {access(path.c_str(), W_OK) == 0 ? 0 : errno, std::generic_category()};
}

bool is_local_file_system(std::uint32_t type) {
  // Not FUSE, nor the 9p of WSL. The numbers are from statfs(2), and from the source of OpenZFS.
  constexpr std::array<std::uint32_t, 7> kLocalFileSystems{0xEF53 /*ext2 to ext4*/,
                                                           0x58465342 /*XFS*/,
                                                           0x9123683E /*Btrfs*/,
                                                           0x2FC12FC1 /*ZFS*/,
                                                           0xF2F52010 /*F2FS*/,
                                                           0x01021994 /*tmpfs*/,
                                                           0x794C7630 /*overlayfs*/};
  return std::ranges::contains(kLocalFileSystems, type);
}

bool is_on_local_disk(const std::string& path) {
  struct statfs status {};
  return statfs(path.c_str(), &status) == 0 &&
         is_local_file_system(static_cast<std::uint32_t>(status.f_type));
}

void write_attribute(const std::string& path, const std::string& name, std::string_view value) {
  setxattr(path.c_str(), ("user." + name).c_str(), value.data(), value.size(), 0);
}

std::string read_attribute(const std::string& path, const std::string& name) {
  std::array<char, 64> value{};
  const ssize_t size = getxattr(path.c_str(), ("user." + name).c_str(), value.data(), value.size());
  return {value.data(), static_cast<std::size_t>(std::max<ssize_t>(size, 0))};
}

std::string keep_piped_text(std::string_view text) {
  static std::list<MemoryFile> kept;
  return "/proc/self/fd/" + std::to_string(kept.emplace_back(text).descriptor());
}

bool is_pipe_path(std::string_view path) {
  return path == "-" || path == "/dev/stdin" || path.starts_with("/dev/fd/") ||
         path.starts_with("/proc/self/fd/");
}

}  // namespace nines::platform
