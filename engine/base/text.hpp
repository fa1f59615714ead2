// Text files as people save them: in other encodings, with other ends of lines.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

namespace nines {

/// The same text as UTF-8 with ordinary blanks and line ends. It may come as UTF-16 with or without
/// a byte order mark (PowerShell, Excel), with old Mac line ends, with no-break spaces from web
/// pages, or with characters beyond 16 bits that a JSON writer has put down as two (`json.dump` in
/// Python). What is no text stays as it is, for the reader to say so.
std::string plain_text(std::string bytes);

/// Appends a character by its number in Unicode.
void append_utf8(std::string& out, std::uint32_t character);

/// In double quotes, as YAML and Graphviz read them.
std::string in_quotes(std::string_view text);

/// Returns the text as one word of a POSIX shell: in single quotes if it needs them.
std::string shell_word(std::string_view text);
/// Returns a path as an argument of a command. A path that begins with "-" gets "./" before it.
std::string shell_path(std::string_view path);

/// A file, or what comes through a pipe; "-" is standard input.
struct TextFile {
  std::string text;
  std::size_t bytes = 0;  ///< more than `most`: then there is no text
};
/// Throws std::runtime_error, with the path and the system's words, if it cannot be read.
TextFile read_text_file(const std::string& path, std::size_t most);

}  // namespace nines
