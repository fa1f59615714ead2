// Small topologies whose results are recorded for regression tests. They cover every mechanism.
#pragma once

#include <string>
#include <vector>

#include "tests/support/files.hpp"
#include "tests/support/paths.hpp"

namespace nines::test {

/// Returns the YAML text of each topology. Its first line is a comment with the topology's name.
inline std::vector<std::string> regression_topology_yamls(const std::vector<const char*>& paths = {
                                                              "tests/snapshots/written.yaml",
                                                              "tests/snapshots/generated.yaml"}) {
  std::vector<std::string> texts;
  for (const char* path : paths) {
    const std::string text = file_contents(source_path(path));
    for (std::size_t start = text.find("--- # "); start != std::string::npos;) {
      const std::size_t next = text.find("--- # ", start + 1);
      texts.push_back(text.substr(start + 4, next - start - 4));
      start = next;
    }
  }
  return texts;
}

}  // namespace nines::test
