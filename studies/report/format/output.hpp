// Writes results to stdout or atomically to a file, and messages to stderr.
#pragma once

#include <cstdio>
#include <string>
#include <vector>

#include <fmt/format.h>

namespace nines::report {

/// Prints a message to stderr. Ignores write errors, so that a closed terminal or a full disk
/// cannot abort a simulation.
template <class... Args>
void print_stderr(fmt::format_string<Args...> format, Args&&... args) {
  const std::string text = fmt::format(format, std::forward<Args>(args)...);
  std::fwrite(text.data(), 1, text.size(), stderr);
}

/// Throws `UsageError` if `path` is a directory, one of `inputs`, or an SQLite database. The last
/// check keeps a mistyped path from overwriting a result store.
void check_output_path(const std::string& path, const std::vector<std::string>& inputs);

/// Writes `text` to `path`, through a temporary file and a rename where possible. An empty path or
/// "-" means stdout. Throws std::runtime_error with the system's error message on failure.
void write_output(const std::string& path, const std::string& text);

}  // namespace nines::report
