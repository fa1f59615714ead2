#include "engine/base/subprocess.hpp"

#include <array>
#include <cerrno>
#include <cstdlib>
#include <sstream>
#include <system_error>

#include <spawn.h>
#include <sys/mman.h>
#include <sys/wait.h>
#include <unistd.h>

namespace nines {
namespace {

/// A file in memory. Unlike a pipe it never fills up, so neither process waits for the other.
class MemoryFile {
 public:
  explicit MemoryFile(std::string_view text) : descriptor_(memfd_create("nines", MFD_CLOEXEC)) {
    if (descriptor_ < 0 || pwrite(descriptor_, text.data(), text.size(), 0) != std::ssize(text))
      throw std::system_error(errno, std::generic_category(), "cannot create a file in memory");
  }
  ~MemoryFile() { close(descriptor_); }
  MemoryFile(const MemoryFile&) = delete;
  MemoryFile& operator=(const MemoryFile&) = delete;

  int descriptor() const { return descriptor_; }
  std::optional<std::string> contents() const {
    std::string text(static_cast<std::size_t>(lseek(descriptor_, 0, SEEK_END)), '\0');
    if (pread(descriptor_, text.data(), text.size(), 0) != std::ssize(text)) return std::nullopt;
    return text;
  }

 private:
  int descriptor_;
};

}  // namespace

std::optional<std::string> find_program_on_path(const std::string& name) {
  const char* const path = std::getenv("PATH");
  std::istringstream folders(path != nullptr ? path : "/usr/bin:/bin");
  for (std::string folder; std::getline(folders, folder, ':');) {
    std::string candidate = (folder.empty() ? "." : folder) + "/" + name;
    if (access(candidate.c_str(), X_OK) == 0) return candidate;
  }
  return std::nullopt;
}

std::optional<std::string> read_program_output(std::string program, std::string argument,
                                               std::string_view input) {
  const MemoryFile input_file(input);
  const MemoryFile output_file("");
  const std::array<char*, 3> argv{program.data(), argument.data(), nullptr};
  posix_spawn_file_actions_t file_actions;
  posix_spawn_file_actions_init(&file_actions);
  posix_spawn_file_actions_adddup2(&file_actions, input_file.descriptor(), STDIN_FILENO);
  posix_spawn_file_actions_adddup2(&file_actions, output_file.descriptor(), STDOUT_FILENO);
  pid_t child = -1;
  const int error = posix_spawn(&child, argv[0], &file_actions, nullptr, argv.data(), environ);
  posix_spawn_file_actions_destroy(&file_actions);
  if (error != 0) return std::nullopt;
  int status = 0;
  while (waitpid(child, &status, 0) < 0 && errno == EINTR) continue;
  if (!WIFEXITED(status) || WEXITSTATUS(status) != 0) return std::nullopt;
  return output_file.contents();
}

}  // namespace nines
