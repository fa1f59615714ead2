#include "topologies/language/yaml_value.hpp"

#include <algorithm>
#include <charconv>

#include "engine/base/lists.hpp"
#include "engine/base/text.hpp"
#include "engine/base/utf8.hpp"

namespace nines {

SourceText::SourceText(std::string path, std::string text)
    : path_(std::move(path)), text_(std::move(text)) {
  line_offsets_.push_back(0);
  for (std::size_t i = 0; i < text_.size(); ++i) {
    if (text_[i] == '\n') line_offsets_.push_back(static_cast<std::uint32_t>(i + 1));
  }
}

std::uint32_t SourceText::append_cli_option(const std::string& option) {
  const auto begin = static_cast<std::uint32_t>(text_.size() + 1);
  text_ += "\n" + option;
  line_offsets_.push_back(begin);
  cli_options_offset_ = std::min(cli_options_offset_, begin);
  return begin;
}

std::string_view SourceText::text_at(SourceSpan span) const {
  const std::size_t begin = std::min<std::size_t>(span.begin, text_.size());
  const std::size_t end = std::clamp<std::size_t>(span.end, begin, text_.size());
  return std::string_view(text_).substr(begin, end - begin);
}

SourceText::LineColumn SourceText::position(std::uint32_t offset) const {
  const auto next_line = std::ranges::upper_bound(line_offsets_, offset);
  LineColumn position;
  position.line = static_cast<std::size_t>(next_line - line_offsets_.begin());
  const std::size_t begin = line_offsets_[position.line - 1];
  const std::size_t end = std::min<std::size_t>(offset, text_.size());
  position.column += count_code_points(std::string_view(text_).substr(begin, end - begin));
  return position;
}

std::string_view SourceText::line(std::size_t number) const {
  const std::size_t begin = line_offsets_[number - 1];
  std::size_t end = number < line_offsets_.size() ? line_offsets_[number] : text_.size();
  while (end > begin && (text_[end - 1] == '\n' || text_[end - 1] == '\r')) --end;
  return std::string_view(text_).substr(begin, end - begin);
}

void YamlValue::shift_spans(std::uint32_t offset) {
  span = {span.begin + offset, span.end + offset};
  for (YamlValue& item : items) item.shift_spans(offset);
  for (auto& [key, value] : entries) key.shift_spans(offset), value.shift_spans(offset);
}

const YamlValue* YamlValue::find(std::string_view key) const {
  for (const auto& [name, value] : entries) {
    if (name.text == key) return &value;
  }
  return nullptr;
}

const YamlValue* find_node(const YamlValue& root, const KeyPath& path) {
  const YamlValue* node = &root;
  for (const std::string& key : path) {
    std::size_t index = 0;
    const auto [end, error] = std::from_chars(key.data(), key.data() + key.size(), index);
    const bool is_index = error == std::errc() && end == key.data() + key.size();
    node = is_index && index < node->items.size() ? &node->items[index] : node->find(key);
    if (node == nullptr) return nullptr;
  }
  return node;
}

Message YamlValue::describe() const {
  switch (kind) {
    case Kind::null:
      return "empty";
    case Kind::sequence:
      return items.empty() ? "an empty list" : "a list";
    case Kind::map:
      return "a map";
    case Kind::scalar:
      break;
  }
  constexpr std::size_t kMaxLength = 60;
  return text.size() <= kMaxLength ? Message("\"{}\"", text)
                                   : Message("\"{}…\"", text.substr(0, kMaxLength));
}

std::string format_inline_yaml(const YamlValue& node) {
  if (node.kind == YamlValue::Kind::scalar) return node.text;
  if (node.kind == YamlValue::Kind::sequence)
    return "[" + join(node.items, ", ", format_inline_yaml) + "]";
  const auto entry_text = [](const MapEntry& e) {
    return e.key.text + ": " + format_inline_yaml(e.value);
  };
  return "{" + join(node.entries, ", ", entry_text) + "}";
}

}  // namespace nines
