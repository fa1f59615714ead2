// The small topologies whose figures are recorded. Together they use every mechanism.
#pragma once

#include <string>
#include <vector>

#include "tests/files.hpp"
#include "tests/places.hpp"

namespace nines::test {

/// Each text has its name as a comment in the first line.
inline std::vector<std::string> recorded_topologies() {
  std::vector<std::string> all;
  for (const char* name : {"tests/snapshots/written.yaml", "tests/snapshots/generated.yaml"}) {
    const std::string text = content(source_path(name));
    for (std::size_t at = text.find("--- # "); at != std::string::npos;) {
      const std::size_t next = text.find("--- # ", at + 1);
      all.push_back(text.substr(at + 4, next - at - 4));
      at = next;
    }
  }
  return all;
}

}  // namespace nines::test
