#include "topologies/editing/text/yaml_text.hpp"

#include <algorithm>
#include <utility>

#include "topologies/document/document.hpp"
#include "topologies/language/reader.hpp"
#include "topologies/language/standard_spellings.hpp"

namespace nines {

YamlText::YamlText(std::string text) : source_("", std::move(text)) {
  Diagnostics diagnostics;
  root_ = parse_yaml(source_, diagnostics);
  use_standard_spellings(root_, document_schema());
  // A syntax error leaves no tree; lesser errors, such as a duplicate key, leave a usable one.
  is_valid_ = root_.kind == YamlValue::Kind::map ||
              (root_.kind == YamlValue::Kind::null && diagnostics.empty());
}

std::string line_ending_of(std::string_view text) {
  return text.substr(end_of_line(text, 0)).starts_with('\r') ? "\r\n" : "\n";
}

std::size_t begin_of_line(std::string_view text, std::size_t offset) {
  return text.substr(0, offset).rfind('\n') + 1;  // npos + 1 is 0
}

std::size_t end_of_line(std::string_view text, std::size_t offset) {
  const std::size_t newline = text.find('\n', offset);
  if (newline == std::string_view::npos) return text.size();
  return newline > 0 && text[newline - 1] == '\r' ? newline - 1 : newline;
}

bool starts_line(std::string_view text, std::size_t offset) {
  return text.find_first_not_of(' ', begin_of_line(text, offset)) == offset;
}

std::size_t begin_of_comments_above(std::string_view text, std::size_t offset) {
  std::size_t begin = begin_of_line(text, offset);
  while (begin > 0 && text[text.find_first_not_of(' ', begin_of_line(text, begin - 1))] == '#')
    begin = begin_of_line(text, begin - 1);
  return begin;
}

std::size_t next_token(std::string_view text, std::size_t offset) {
  offset = std::min(text.find_first_not_of(" \t\r\n,", offset), text.size());
  while (text.substr(offset).starts_with('#'))
    offset = std::min(text.find_first_not_of(" \t\r\n,", text.find('\n', offset)), text.size());
  return offset;
}

std::size_t skip_anchor(std::string_view text, std::size_t offset) {
  if (offset >= text.size() || text[offset] != '&') return offset;
  return next_token(text, text.find_first_of(" \n", offset));
}

bool is_flow_style(std::string_view text, const YamlValue& node) {
  const std::size_t begin = skip_anchor(text, node.span.begin);
  return begin < text.size() && (text[begin] == '{' || text[begin] == '[');
}

std::string with_replacements(std::string_view text, TextReplacements replacements,
                              std::size_t begin, std::size_t end) {
  std::ranges::stable_sort(replacements, {},
                           [](const TextReplacement& r) { return std::pair(r.begin, r.end); });
  const std::string line_ending = line_ending_of(text);
  std::string result;
  for (const TextReplacement& replacement : replacements) {
    if (replacement.begin > begin) result += text.substr(begin, replacement.begin - begin);
    for (const char c : replacement.text) {
      if (c == '\n') result += line_ending;
      if (c != '\n' && c != '\r') result += c;
    }
    begin = std::max(begin, replacement.end);
  }
  if (end > begin) result += text.substr(begin, end - begin);
  return result;
}

}  // namespace nines
