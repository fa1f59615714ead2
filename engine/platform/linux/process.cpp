#include "engine/platform/process.hpp"

#include <array>
#include <cerrno>
#include <cstdlib>
#include <cstring>
#include <sstream>
#include <system_error>

#include <dlfcn.h>
#include <link.h>
#include <spawn.h>
#include <sys/wait.h>
#include <unistd.h>

#include "engine/platform/linux/details.hpp"
#include "engine/platform/linux/memory_file.hpp"

namespace nines::platform {
namespace {

/// Returns the GNU build id among the notes of an ELF segment (elf(5), "Notes").
std::span<const unsigned char> find_build_id_note(std::span<const unsigned char> notes) {
  const auto padded = [](std::size_t size) { return (size + 3) / 4 * 4; };
  for (ElfW(Nhdr) header{}; notes.size() >= sizeof header;) {
    std::memcpy(&header, notes.data(), sizeof header);
    const std::size_t content = sizeof header + padded(header.n_namesz);
    const std::size_t next = content + padded(header.n_descsz);
    if (next > notes.size()) break;
    if (header.n_type == NT_GNU_BUILD_ID) return notes.subspan(content, header.n_descsz);
    notes = notes.subspan(next);
  }
  return {};
}

std::filesystem::path program_of_process(const std::string& process) {
  std::error_code error;
  return std::filesystem::read_symlink("/proc/" + process + "/exe", error);
}

}  // namespace

int process_id() { return getpid(); }

std::filesystem::path path_of_this_program() { return program_of_process("self"); }

std::filesystem::path path_of_parent_program() {
  return program_of_process(std::to_string(getppid()));
}

std::filesystem::path path_of_this_binary() {
  static const char kAddressInThisBinary = 0;
  Dl_info info{};
  if (dladdr(&kAddressInThisBinary, &info) == 0 || info.dli_fname == nullptr) return {};
  return info.dli_fname;
}

std::span<const unsigned char> linker_build_id() {
  std::span<const unsigned char> id;
  const auto read_program = [](dl_phdr_info* program, std::size_t, void* result) {
    auto& found = *static_cast<std::span<const unsigned char>*>(result);
    for (const ElfW(Phdr) & segment : std::span(program->dlpi_phdr, program->dlpi_phnum)) {
      if (segment.p_type != PT_NOTE || !found.empty()) continue;
      // NOLINTNEXTLINE(performance-no-int-to-ptr): the loader gives addresses as integers.
      const auto* notes = reinterpret_cast<unsigned char*>(program->dlpi_addr + segment.p_vaddr);
      found = find_build_id_note({notes, segment.p_memsz});
    }
    return 1;  // stops after the first object, which is the program itself
  };
  dl_iterate_phdr(read_program, &id);
  return id;
}

std::optional<std::string> find_program_on_path(const std::string& name) {
  const char* const path = std::getenv("PATH");
  std::istringstream folders(path != nullptr ? path : "/usr/bin:/bin");
  for (std::string folder; std::getline(folders, folder, ':');) {
    std::string candidate = (folder.empty() ? "." : folder) + "/" + name;
    if (access(candidate.c_str(), X_OK) == 0) return candidate;
  }
  return std::nullopt;
}

std::optional<std::string> read_program_output(const std::string& program,
                                               const std::string& argument,
                                               std::string_view input) {
  const MemoryFile input_file(input);
  const MemoryFile output_file("");
  std::array words{program, argument};  // posix_spawn takes mutable text
  const std::array<char*, 3> argv{words[0].data(), words[1].data(), nullptr};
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

}  // namespace nines::platform
