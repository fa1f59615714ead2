// Writes results to standard output, and messages to standard error. output_file.hpp writes files.
#pragma once

#include <cstdio>
#include <string>

#include <fmt/format.h>

namespace nines::report {

/// Prints a message to stderr. Ignores write errors, so that a closed terminal or a full disk
/// cannot abort a simulation.
template <class... Args>
void print_stderr(fmt::format_string<Args...> format, Args&&... args) {
  const std::string text = fmt::format(format, std::forward<Args>(args)...);
  std::fwrite(text.data(), 1, text.size(), stderr);
}

/// Write errors are checked when the program exits.
inline void print_stdout(const std::string& text) {
  std::fwrite(text.data(), 1, text.size(), stdout);
}

}  // namespace nines::report
