// Text utilities: reading files in common encodings, and quoting for YAML and the shell.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

namespace nines {

/// Converts text to plain UTF-8. Handles UTF-16 with its byte order mark (PowerShell,
/// Excel), classic Mac line ends, no-break spaces from web pages, and escaped surrogate pairs
/// (Python's `json.dump`). Invalid bytes are left for the parser to report.
std::string normalize_text(std::string bytes);

/// Replaces each control character with a space, so that `text` is safe in a terminal and in XML.
std::string without_control_characters(std::string text);
/// Keeps line breaks, and shows other control characters as U+FFFD, so that no terminal obeys them.
std::string printable(std::string_view text);

/// Returns `text` in double quotes, escaped for YAML and Graphviz.
std::string double_quoted(std::string_view text);

/// Quotes a path for the shell. Prefixes "./" if the path would look like an option.
std::string shell_quote_path(std::string_view path);

/// The normalised contents of a file or pipe.
struct TextFile {
  std::string text;
  std::size_t size_bytes = 0;  ///< `text` is empty if this exceeds the limit of `read_text_file`
};
/// Reads `path` ("-" is stdin). Throws std::runtime_error with the path and the system's message.
TextFile read_text_file(const std::string& path, std::size_t max_bytes);

}  // namespace nines
