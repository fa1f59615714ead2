// A YAML text with its parsed tree, and the functions that find places in such a text.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "topologies/language/yaml_value.hpp"

namespace nines {

class YamlText {
 public:
  explicit YamlText(std::string text);

  const std::string& text() const { return source_.text(); }
  const SourceText& source() const { return source_; }
  /// Has standard spellings, but its short forms are as they are written.
  const YamlValue& root() const { return root_; }
  /// Returns true if the text is a YAML map, or has no values at all.
  bool is_valid() const { return is_valid_; }

 private:
  SourceText source_;
  YamlValue root_;
  bool is_valid_ = false;
};

/// Returns "\r\n" or "\n", whichever ends the first line.
std::string line_ending_of(std::string_view text);

std::size_t begin_of_line(std::string_view text, std::size_t offset);
/// Returns the offset of the line ending.
std::size_t end_of_line(std::string_view text, std::size_t offset);
/// Returns true if only spaces precede `offset` on its line.
bool starts_line(std::string_view text, std::size_t offset);
/// Returns the start of the line with `offset`, or of the comment lines right above it.
std::size_t begin_of_comments_above(std::string_view text, std::size_t offset);
/// Returns the first offset from `offset` that is not white space, a comma or in a comment.
std::size_t next_token(std::string_view text, std::size_t offset);
/// Returns where the value at `offset` begins after its anchor (`&name`), if it has one.
std::size_t skip_anchor(std::string_view text, std::size_t offset);
/// Returns true if `node` is written as {…} or […].
bool is_flow_style(std::string_view text, const YamlValue& node);

struct TextReplacement {
  std::size_t begin = 0;
  std::size_t end = 0;
  std::string text = {};
};
using TextReplacements = std::vector<TextReplacement>;

/// Returns the part of `text` from `begin` to `end`, with `replacements`, whose lines get the line
/// ending of `text`. Insertions at one offset keep their order.
std::string with_replacements(std::string_view text, TextReplacements replacements,
                              std::size_t begin = 0, std::size_t end = std::string_view::npos);

}  // namespace nines
