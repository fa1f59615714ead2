// Fuzzing check: loads arbitrary bytes and, if they are valid, writes, reloads and compiles them.
#pragma once

#include <stdexcept>
#include <string>

#include "topologies/compiling/compile.hpp"
#include "topologies/document/write.hpp"
#include "topologies/loading/load.hpp"

namespace nines::test {

/// Returns a description of the bug that `text` exposes, or "" if there is none.
inline std::string find_round_trip_bug(const std::string& text) {
  constexpr std::size_t kMaxComponents = 1000;  // larger topologies take too long
  const LoadResult loaded = load_topology("any.yaml", text, "");
  if (!loaded.topology) {
    if (loaded.errors.empty()) return "refused without a word";
    return format_diagnostics(loaded.errors, loaded.source).empty() ? "a message without words"
                                                                    : "";
  }
  if (loaded.topology->components.size() > kMaxComponents) return "";
  const LoadResult reloaded =
      load_topology("again.yaml", to_expanded_yaml_text(*loaded.topology), "");
  if (!reloaded.topology || reloaded.topology->input_hash != loaded.topology->input_hash) {
    return "written back it is another topology";
  }
  try {
    (void)compile(*loaded.topology);
  } catch (const std::invalid_argument&) {
    return "";  // not a bug: nines reports duplicate random stream names as an input error
  }
  return "";
}

}  // namespace nines::test
