#include "topologies/editing/text/yaml_writing.hpp"

#include <algorithm>

#include "engine/base/lists.hpp"
#include "engine/base/text.hpp"
#include "topologies/editing/text/yaml_text.hpp"
#include "topologies/editing/tree_edits.hpp"

namespace nines {
namespace {

constexpr std::size_t kIndentStep = 2;

bool is_control_character(char c) { return static_cast<unsigned char>(c) < 0x20 || c == 0x7F; }

bool can_be_unquoted(std::string_view text, bool in_flow) {
  if (text.empty() || text.front() == ' ' || text.back() == ' ' || text.back() == ':') {
    return false;
  }
  for (const std::string_view null_word : {"null", "Null", "NULL", "~"}) {
    if (text == null_word) return false;
  }
  if (std::string_view("-?:,[]{}#&*!|>'\"%@`").contains(text.front())) {
    const bool is_negative_number = text.front() == '-' && text.size() > 1 && text[1] != ' ';
    if (!is_negative_number) return false;
  }
  for (std::size_t i = 0; i < text.size(); ++i) {
    const char c = text[i];
    if (is_control_character(c)) return false;
    if (c == ':' && (i + 1 == text.size() || text[i + 1] == ' ')) return false;
    if (c == '#' && i > 0 && text[i - 1] == ' ') return false;
    if (in_flow && std::string_view(",[]{}?").contains(c)) return false;
  }
  return true;
}

std::string quoted_scalar(std::string text) {
  std::erase_if(text, [](char c) { return is_control_character(c) && c != '\n' && c != '\t'; });
  return double_quoted(text);
}

enum class Quotes : unsigned char { necessary, kept };

std::string flow_yaml(const YamlValue& node, Quotes quotes) {
  const auto write_item = [&](const YamlValue& item) { return flow_yaml(item, quotes); };
  const auto write_entry = [&](const MapEntry& entry) {
    const bool is_omitted = entry.value.kind == YamlValue::Kind::null;
    return yaml_scalar(entry.key.text, true) + ": " + (is_omitted ? "" : write_item(entry.value));
  };
  if (node.kind == YamlValue::Kind::sequence) return "[" + join(node.items, ", ", write_item) + "]";
  if (node.kind == YamlValue::Kind::map) return "{" + join(node.entries, ", ", write_entry) + "}";
  return node.is_quoted && quotes == Quotes::kept ? quoted_scalar(node.text)
                                                  : yaml_scalar(node.text, true);
}

}  // namespace

std::string yaml_scalar(std::string_view text, bool in_flow) {
  return can_be_unquoted(text, in_flow) ? std::string(text) : quoted_scalar(std::string(text));
}

std::string yaml_list(const std::vector<std::string>& items) {
  const auto write_item = [](const std::string& item) { return yaml_scalar(item, true); };
  return "[" + join(items, ", ", write_item) + "]";
}

std::string to_flow_yaml(const YamlValue& node) { return flow_yaml(node, Quotes::necessary); }

std::string YamlWriter::one_line(const YamlValue& value, bool in_flow) {
  if (value.kind == YamlValue::Kind::null) return {};
  const bool is_plain = value.kind == YamlValue::Kind::scalar && !value.is_quoted;
  return is_plain ? yaml_scalar(value.text, in_flow) : flow_yaml(value, Quotes::kept);
}

std::string YamlWriter::entry(const YamlValue& key, const YamlValue& value,
                              std::size_t indent) const {
  const std::string name = yaml_scalar(key.text, false) + ":";
  const std::string rest = after_colon(value, indent);
  if (!has_own_line(key, value)) return name + rest;
  return rest.starts_with('\n') ? name + comment_after(key.span.end + 1) + rest
                                : name + rest + comment_after(value.span.end);
}

std::string YamlWriter::after_colon(const YamlValue& value, std::size_t indent) const {
  if (value.kind == YamlValue::Kind::null) return {};
  const bool is_section = indent == 0 && !value.entries.empty();
  if (!is_section && !is_block(value)) return " " + one_line(value, false);
  const std::string new_line = "\n" + std::string(indent + kIndentStep, ' ');
  std::string block;
  for (const YamlValue& item : value.items)
    block += new_line + "- " + one_line(item, false) + comment_after(item.span.end);
  for (const auto& [key, child] : value.entries) {
    if (!is_section && has_own_line(key, child)) block += comments_above(key, new_line);
    block += new_line + entry(key, child, indent + kIndentStep);
  }
  return block;
}

std::string YamlWriter::document(const YamlValue& root) const {
  return join(root.entries, "\n",
              [&](const MapEntry& section) { return entry(section.key, section.value, 0) + "\n"; });
}

/// A key that `--set` or a short form has added borrows the span of other text, as its value does.
bool YamlWriter::has_own_line(const YamlValue& key, const YamlValue& value) const {
  return key.span.end > 0 && key.span.end < text_.size() && text_[key.span.end] == ':' &&
         !have_same_origin(key, value) && starts_line(text_, key.span.begin);
}

bool YamlWriter::is_block(const YamlValue& value) const {
  if (value.span.end == 0 || value.span.end > text_.size() || is_flow_style(text_, value))
    return false;
  if (!value.items.empty())
    return text_.compare(skip_anchor(text_, value.span.begin), 2, "- ") == 0;
  return std::ranges::any_of(value.entries,
                             [&](const MapEntry& e) { return has_own_line(e.key, e.value); });
}

/// Returns the rest of the line if that is only a comment, and otherwise "".
std::string YamlWriter::comment_after(std::size_t offset) const {
  const std::size_t hash = text_.find_first_not_of(' ', offset);
  if (hash == std::string::npos || hash == offset || text_[hash] != '#') return {};
  return text_.substr(offset, end_of_line(text_, offset) - offset);
}

std::string YamlWriter::comments_above(const YamlValue& key, const std::string& new_line) const {
  std::string comments;
  std::size_t hash = text_.find('#', begin_of_comments_above(text_, key.span.begin));
  while (hash < key.span.begin) {
    const std::size_t end = end_of_line(text_, hash);
    comments += new_line + text_.substr(hash, end - hash);
    hash = text_.find('#', end);
  }
  return comments;
}

}  // namespace nines
