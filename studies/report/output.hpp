// Where results go: standard output, or files that appear whole or not at all; and where words do.
#pragma once

#include <cstdio>
#include <string>
#include <vector>

#include <fmt/format.h>

namespace nines::cli {

/// Says something on standard error. What nobody can hear any more (a terminal that was closed, a
/// full disk) ends no run.
template <class... Args>
void say(fmt::format_string<Args...> words, Args&&... args) {
  const std::string text = fmt::format(words, std::forward<Args>(args)...);
  std::fwrite(text.data(), 1, text.size(), stderr);
}

/// Throws UsageError if writing there would destroy one of the inputs, or any database: a store
/// that took a night is easily named by mistake.
void check_output(const std::string& path, const std::vector<std::string>& inputs);

/// Writes the text to the path, under another name until it is whole; "-" or empty: to standard
/// output. Throws std::runtime_error with the system's words if it cannot.
void write_output(const std::string& path, const std::string& text);

}  // namespace nines::cli
