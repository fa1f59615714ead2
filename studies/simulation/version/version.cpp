#include "studies/simulation/version/version.hpp"

#include <cstring>
#include <span>

#include <link.h>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "engine/base/check.hpp"
#include "nines_version.hpp"

namespace nines {
namespace {

/// Returns the GNU build id among the notes of an ELF segment, in hexadecimal (elf(5), "Notes").
std::string find_build_id_note(std::span<const unsigned char> notes) {
  const auto padded = [](std::size_t size) { return (size + 3) / 4 * 4; };
  for (ElfW(Nhdr) header{}; notes.size() >= sizeof header;) {
    std::memcpy(&header, notes.data(), sizeof header);
    const std::size_t content = sizeof header + padded(header.n_namesz);
    const std::size_t next = content + padded(header.n_descsz);
    if (next > notes.size()) break;
    if (header.n_type == NT_GNU_BUILD_ID) {
      return fmt::format("{:02x}", fmt::join(notes.subspan(content, header.n_descsz), ""));
    }
    notes = notes.subspan(next);
  }
  return {};
}

std::string read_build_id() {
  std::string id;
  const auto read_program = [](dl_phdr_info* program, std::size_t, void* result) {
    std::string& found = *static_cast<std::string*>(result);
    for (const ElfW(Phdr) & segment : std::span(program->dlpi_phdr, program->dlpi_phnum)) {
      if (segment.p_type != PT_NOTE || !found.empty()) continue;
      // NOLINTNEXTLINE(performance-no-int-to-ptr): the loader gives addresses as integers.
      const auto* notes = reinterpret_cast<unsigned char*>(program->dlpi_addr + segment.p_vaddr);
      found = find_build_id_note({notes, segment.p_memsz});
    }
    return 1;  // stops after the first object, which is the program itself
  };
  dl_iterate_phdr(read_program, &id);
  CHECK(!id.empty(), "the program was linked without --build-id");
  return id;
}

}  // namespace

std::string version() { return NINES_VERSION; }

std::string version_with_commit() {
  const std::string commit = NINES_COMMIT;
  return commit.empty() ? version() : fmt::format("{} (commit {})", version(), commit);
}

const std::string& build_id() {
  static const std::string id = read_build_id();
  return id;
}

}  // namespace nines
