#include "topologies/editing/operations/editable_document.hpp"

#include <algorithm>

#include "topologies/editing/operations/kept_short_forms.hpp"
#include "topologies/editing/text/splice.hpp"
#include "topologies/editing/tree_edits.hpp"
#include "topologies/language/reader.hpp"
#include "topologies/loading/short_forms.hpp"

namespace nines {
namespace {

void clear_spans(YamlValue& node) {
  node.span = {};
  for (YamlValue& item : node.items) clear_spans(item);
  for (auto& [key, value] : node.entries) {
    clear_spans(key);
    clear_spans(value);
  }
}

/// Returns the value without spans, because its text is not part of the document.
std::optional<YamlValue> parse_new_value(const std::string& yaml) {
  Diagnostics ignored;  // only a syntax error matters, and that leaves no tree
  YamlValue parsed = parse_yaml(SourceText("", "value: " + yaml), ignored);
  if (parsed.entries.size() != 1) return std::nullopt;
  clear_spans(parsed);
  return std::move(parsed.entries.front().value);
}

bool has_no_content(const YamlValue& node) {
  return node.kind != YamlValue::Kind::scalar && node.entries.empty() && node.items.empty();
}

/// Returns the child of `node` at `key`, which is added if `node` is a map or has no content.
YamlValue* find_or_add_child(YamlValue& node, const std::string& key) {
  if (YamlValue* const child = node_to_edit(node, {key})) return child;
  if (has_no_content(node)) node.kind = YamlValue::Kind::map;
  if (node.kind != YamlValue::Kind::map) return nullptr;
  node.entries.push_back({{YamlValue::Kind::scalar, key}, {}});
  return &node.entries.back().value;
}

/// Returns null, and adds nothing, if a value on the way can have no keys.
YamlValue* find_or_add_node(YamlValue& root, const KeyPath& path) {
  YamlValue* node = &root;
  for (auto key = path.begin(); key != path.end() && node != nullptr; ++key)
    node = find_or_add_child(*node, *key);
  return node;
}

/// Gives `node` the spans that it would have in a text, from `offset` on, and advances `offset`.
void number_spans(YamlValue& node, std::uint32_t& offset) {
  const bool is_omitted = node.kind == YamlValue::Kind::null && !is_explicit_null(node);
  node.span.begin = ++offset;
  if (!is_omitted) offset += static_cast<std::uint32_t>(node.text.size()) + 1;
  for (YamlValue& item : node.items) number_spans(item, offset);
  for (auto& [key, value] : node.entries) {
    number_spans(key, offset);
    number_spans(value, offset);
  }
  node.span.end = offset;
}

}  // namespace

EditableDocument::EditableDocument(std::string text)
    : original_(std::make_shared<const YamlText>(std::move(text))), root_(original_->root()) {
  has_short_forms_ = expand_short_forms(root_);
}

bool EditableDocument::set(const KeyPath& path, const std::string& value) {
  std::optional<YamlValue> parsed = parse_new_value(value);
  YamlValue* const node = parsed && is_valid_yaml() ? find_or_add_node(root_, path) : nullptr;
  if (node != nullptr) *node = *std::move(parsed);
  return node != nullptr;
}

bool EditableDocument::set_entry(const KeyPath& map_path, MapEntry entry) {
  YamlValue* const map = is_valid_yaml() ? find_or_add_node(root_, map_path) : nullptr;
  if (map == nullptr || find_or_add_child(*map, entry.key.text) == nullptr) return false;
  const auto place = std::ranges::find_if(
      map->entries, [&](const MapEntry& other) { return other.key.text == entry.key.text; });
  if (place != map->entries.end()) *place = std::move(entry);
  return place != map->entries.end();
}

bool EditableDocument::erase(const KeyPath& path) { return erase_from_document(root_, path); }

bool EditableDocument::append(const KeyPath& path, const std::string& value) {
  std::optional<YamlValue> item = parse_new_value(value);
  YamlValue* const list = item && is_valid_yaml() ? find_or_add_node(root_, path) : nullptr;
  if (list == nullptr || !list->entries.empty()) return false;
  if (list->kind == YamlValue::Kind::scalar) *list = YamlValue{.items = {*list}};
  list->kind = YamlValue::Kind::sequence;
  list->items.push_back(*std::move(item));
  return true;
}

bool EditableDocument::remove_list_item(const KeyPath& path, const std::string& item) {
  const YamlValue* const list = find(path);
  if (list == nullptr) return false;
  if (list->kind == YamlValue::Kind::scalar) return list->text == item && erase(path);
  KeyPath item_path = path;
  item_path.push_back(
      std::to_string(std::ranges::find(list->items, item, &YamlValue::text) - list->items.begin()));
  return erase(item_path);
}

YamlValue EditableDocument::parse_for_pasting(const std::string& yaml) {
  YamlValue fragment = YamlText(yaml).root();
  pasted_text_ += "\n\n";  // so that no comment above seems to belong to the first key
  fragment.shift_spans(static_cast<std::uint32_t>(original_->text().size() + pasted_text_.size()));
  pasted_text_ += yaml;
  return fragment;
}

std::string EditableDocument::text_of_fragment(const YamlValue& fragment) const {
  return YamlWriter(original_->text() + pasted_text_).document(fragment);
}

std::optional<std::string> EditableDocument::text() const {
  return splice(*original_,
                has_short_forms_ ? with_short_forms_of(original_->root(), root_) : root_,
                pasted_text_);
}

YamlValue EditableDocument::numbered_root() const {
  YamlValue root = root_;
  std::uint32_t offset = 0;
  number_spans(root, offset);
  return root;
}

LoadResult EditableDocument::load_tree(const ReferencedDataFiles& files) const {
  return load_topology(SourceText("", ""), numbered_root(), files);
}

LoadResult load_edited_design(const LoadResult& design, const EditableDocument& edit,
                              ComputeHash hashing) {
  std::optional<std::string> text = edit.text();
  if (!text) return {design.source};
  return load_topology(design.source.path(), *std::move(text), design.data_files, hashing);
}

}  // namespace nines
