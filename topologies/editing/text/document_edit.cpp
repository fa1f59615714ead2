#include "topologies/editing/text/document_edit.hpp"

#include <algorithm>
#include <charconv>

#include "engine/base/lists.hpp"
#include "topologies/document/document.hpp"
#include "topologies/language/reader.hpp"
#include "topologies/language/standard_spellings.hpp"

namespace nines {
namespace {

constexpr std::size_t kIndent = 2;

/// Returns the entry of the map `node` that has `key`, or null.
const MapEntry* find_map_entry(const YamlValue& node, const std::string& key) {
  const auto it = std::find_if(node.entries.begin(), node.entries.end(),
                               [&](const MapEntry& e) { return e.key.text == key; });
  return it == node.entries.end() ? nullptr : &*it;
}

KeyPath parent_path(const KeyPath& path) { return {path.begin(), path.end() - 1}; }

/// Compares two YAML trees, ignoring the node of `a` at `ignored_span` and that node's aliases.
bool yaml_equal(const YamlValue& a, const YamlValue& b, const SourceSpan* ignored_span = nullptr) {
  if (ignored_span != nullptr && a.span.begin == ignored_span->begin &&
      a.span.end == ignored_span->end)
    return true;
  if (a.kind != b.kind || a.text != b.text || a.items.size() != b.items.size() ||
      a.entries.size() != b.entries.size()) {
    return false;
  }
  for (std::size_t i = 0; i < a.items.size(); ++i) {
    if (!yaml_equal(a.items[i], b.items[i], ignored_span)) return false;
  }
  for (std::size_t i = 0; i < a.entries.size(); ++i) {
    if (a.entries[i].key.text != b.entries[i].key.text ||
        !yaml_equal(a.entries[i].value, b.entries[i].value, ignored_span)) {
      return false;
    }
  }
  return true;
}

/// Returns true if two trees are equal everywhere except at `path`, which may also be missing from
/// one of them.
bool yaml_equal_except_at(const YamlValue& a, const YamlValue& b, const KeyPath& path,
                          std::size_t depth) {
  if (depth == path.size()) return true;
  const std::string& key = path[depth];
  if (a.kind == YamlValue::Kind::sequence && b.kind == YamlValue::Kind::sequence) {
    std::size_t index = 0;
    std::from_chars(key.data(), key.data() + key.size(), index);
    const std::size_t min_size = std::min(a.items.size(), b.items.size());
    if (std::max(a.items.size(), b.items.size()) - min_size > 1) return false;
    const bool sizes_differ = a.items.size() != b.items.size();
    for (std::size_t i = 0; i < min_size; ++i) {
      const std::size_t skip = sizes_differ && i >= index ? 1 : 0;
      const YamlValue& left = a.items[a.items.size() > min_size ? i + skip : i];
      const YamlValue& right = b.items[b.items.size() > min_size ? i + skip : i];
      if (!sizes_differ && i == index) {
        if (!yaml_equal_except_at(left, right, path, depth + 1)) return false;
      } else if (!yaml_equal(left, right)) {
        return false;
      }
    }
    return true;
  }
  const auto is_map = [](const YamlValue& node) {
    return node.kind == YamlValue::Kind::map || node.kind == YamlValue::Kind::null;
  };
  if (!is_map(a) || !is_map(b)) return yaml_equal(a, b);
  const auto others_match = [&](const YamlValue& source, const YamlValue& target) {
    return std::all_of(source.entries.begin(), source.entries.end(), [&](const MapEntry& entry) {
      if (entry.key.text == key) return true;
      const YamlValue* other = target.find(entry.key.text);
      return other != nullptr && yaml_equal(entry.value, *other);
    });
  };
  if (!others_match(a, b) || !others_match(b, a)) return false;
  const YamlValue* left = a.find(key);
  const YamlValue* right = b.find(key);
  return left == nullptr || right == nullptr ||
         yaml_equal_except_at(*left, *right, path, depth + 1);
}

bool is_empty(const YamlValue& node) {
  return node.kind == YamlValue::Kind::null ||
         (node.kind == YamlValue::Kind::map && node.entries.empty()) ||
         (node.kind == YamlValue::Kind::sequence && node.items.empty());
}

/// Returns ": value", or ":" and the value if it is a block that starts with a newline.
std::string prefix_value_with_colon(const std::string& value) {
  return (value.starts_with('\n') ? ":" : ": ") + value;
}

std::string block_entry(const KeyValues::value_type& entry) {
  return yaml_scalar(entry.first, false) + prefix_value_with_colon(entry.second);
}

/// Returns each of `values` on a line of its own, after a newline.
std::string indented_entries(const KeyValues& values, std::size_t indent) {
  const std::string line_start = "\n" + std::string(indent, ' ');
  return line_start + join(values, line_start, block_entry);
}

std::string flow_entries(const KeyValues& values) {
  return join(values, ", ", [](const auto& entry) {
    return yaml_scalar(entry.first, true) + ": " + entry.second;
  });
}

}  // namespace

EditableYamlText::EditableYamlText(std::string text) : source_("", std::move(text)) {
  Diagnostics diagnostics;
  root_ = parse_yaml(source_, diagnostics);
  use_standard_spellings(root_, document_schema());
  // A syntax error leaves no tree; lesser errors, such as a duplicate key, leave a usable one.
  is_valid_yaml_ = root_.kind == YamlValue::Kind::map ||
                   (root_.kind == YamlValue::Kind::null && diagnostics.empty());
}

const YamlValue* EditableYamlText::find(const KeyPath& path) const {
  return find_node(root_, path);
}

/// Returns true if no value along `path` is a YAML alias (`*name`), which has no text to edit.
bool EditableYamlText::path_has_no_alias(const KeyPath& path) const {
  const YamlValue* node = &root_;
  for (const std::string& key : path) {
    if (node->kind == YamlValue::Kind::map) {
      const MapEntry* entry = find_map_entry(*node, key);
      if (entry == nullptr) return true;
      if (entry->value.kind != YamlValue::Kind::null &&
          entry->value.span.begin < entry->key.span.end) {
        return false;
      }
    }
    node = find_node(*node, {key});
    if (node == nullptr) return true;
  }
  return true;
}

bool EditableYamlText::replace_text_range(std::size_t begin, std::size_t end,
                                          const std::string& replacement) {
  if (begin > end || end > text().size()) return false;
  std::string changed = text();
  changed.replace(begin, end - begin, replacement);
  EditableYamlText next(std::move(changed));
  if (!next.is_valid_yaml_) return false;
  *this = std::move(next);
  return true;
}

/// Runs `edit`, and rolls it back if it fails or changes any value outside `path`, as can happen
/// with anchors or an unsupported YAML style.
bool EditableYamlText::apply_if_confined_to_path(const KeyPath& path,
                                                 const std::function<bool()>& edit) {
  if (!is_valid_yaml_) return false;
  const EditableYamlText before = *this;
  if (edit() && yaml_equal_except_at(before.root_, root_, path, 0)) return true;
  *this = before;
  return false;
}

std::size_t EditableYamlText::colon_offset_after_key(const MapEntry& entry) const {
  std::size_t i = entry.key.span.end;
  while (i < text().size() &&
         std::string_view(" \t\r\n").find(text()[i]) != std::string_view::npos) {
    ++i;
  }
  return i < text().size() && text()[i] == ':' ? i : std::string::npos;
}

std::size_t EditableYamlText::line_end(std::size_t offset) const {
  return std::min(text().find('\n', offset), text().size());
}

std::size_t EditableYamlText::line_begin(std::size_t offset) const {
  if (offset == 0) return 0;
  const std::size_t newline = text().rfind('\n', offset - 1);
  return newline == std::string::npos ? 0 : newline + 1;
}

/// Returns the start of the line with `offset`, or of the comment lines right above it.
std::size_t EditableYamlText::begin_of_comments_above(std::size_t offset) const {
  std::size_t begin = line_begin(offset);
  while (begin > 0 && text()[text().find_first_not_of(' ', line_begin(begin - 1))] == '#')
    begin = line_begin(begin - 1);
  return begin;
}

SourceSpan EditableYamlText::value_span(const YamlValue& value) const {
  SourceSpan span = value.span;
  if (span.begin >= text().size() || text()[span.begin] != '&') return span;
  const std::size_t begin =
      text().find_first_not_of(" \n", text().find_first_of(" \n", span.begin));
  if (begin == std::string::npos) return span;
  span.begin = static_cast<std::uint32_t>(begin);
  return span;
}

bool EditableYamlText::is_flow_style(const YamlValue& node) const {
  const std::size_t begin = value_span(node).begin;
  return begin < text().size() && (text()[begin] == '{' || text()[begin] == '[');
}

bool EditableYamlText::set(const KeyPath& path, const std::string& value) {
  return set_map_entries(parent_path(path), {{path.back(), value}});
}

bool EditableYamlText::insert_before(const KeyPath& path, const std::string& value,
                                     const std::string& next_key) {
  const YamlValue* const map = find(parent_path(path));
  const MapEntry* const next = map != nullptr ? find_map_entry(*map, next_key) : nullptr;
  if (next == nullptr || find(path) != nullptr || !path_has_no_alias(path)) return false;
  std::size_t at = next->key.span.begin;
  const std::string indent(source_.position(next->key.span.begin).column - 1, ' ');
  std::string entry = block_entry({path.back(), value}) + "\n";
  if (is_flow_style(*map)) {
    entry = flow_entries({{path.back(), value}}) + ", ";
  } else if (text().compare(line_begin(at), indent.size(), indent) != 0) {
    entry += indent;  // the first key of a list item shares its line with the dash
  } else {
    entry.insert(0, indent);
    at = begin_of_comments_above(at);
  }
  return apply_if_confined_to_path(path, [&] { return replace_text_range(at, at, entry); });
}

bool EditableYamlText::set_map_entries(const KeyPath& map_path, const KeyValues& values) {
  KeyPath changed_path = map_path;
  if (values.size() == 1) changed_path.push_back(values.front().first);
  const bool is_blank = text().find_first_not_of(" \r\n") == std::string::npos;
  return is_blank ? set_map_entries_unchecked(map_path, values)
                  : apply_if_confined_to_path(
                        changed_path, [&] { return set_map_entries_unchecked(map_path, values); });
}

bool EditableYamlText::set_map_entries_unchecked(const KeyPath& map_path, const KeyValues& values) {
  if (!is_valid_yaml_ || !path_has_no_alias(map_path)) return false;
  const YamlValue* const map = find(map_path);
  if (map == nullptr || is_empty(*map)) return values.empty() || create_map(map_path, values);
  if (map->kind != YamlValue::Kind::map) return false;
  KeyValues existing;
  KeyValues added;
  for (const auto& pair : values)
    (map->find(pair.first) != nullptr ? existing : added).push_back(pair);
  if (!existing.empty() && !replace_values(*map, existing)) return false;
  return added.empty() || append_to_map(map_path, added);
}

/// Replaces the values of keys that `map` has.
bool EditableYamlText::replace_values(const YamlValue& map, const KeyValues& values) {
  struct Splice {
    std::size_t begin, end;
    std::string replacement;
  };
  std::vector<Splice> splices;
  for (const auto& [key, value] : values) {
    const MapEntry& entry = *find_map_entry(map, key);
    const SourceSpan old = entry.value.span;
    // A value located before its key is a YAML alias: its text belongs to the anchor.
    if (old.begin < entry.key.span.end) return false;
    const bool is_block =
        !is_flow_style(entry.value) &&
        (entry.value.kind == YamlValue::Kind::map || entry.value.kind == YamlValue::Kind::sequence);
    const std::size_t colon = colon_offset_after_key(entry);
    if (colon == std::string::npos) {
      splices.push_back({entry.key.span.end, entry.key.span.end, prefix_value_with_colon(value)});
    } else if (old.begin == old.end) {
      splices.push_back({colon, colon + 1, prefix_value_with_colon(value)});
    } else if (is_block) {
      splices.push_back({colon, old.end, prefix_value_with_colon(value)});
    } else {
      splices.push_back({old.begin, old.end, value});
    }
  }
  std::ranges::sort(splices, std::greater(), &Splice::begin);  // backwards keeps offsets valid
  std::string changed = text();
  for (const Splice& c : splices) changed.replace(c.begin, c.end - c.begin, c.replacement);
  return replace_text_range(0, text().size(), changed);
}

/// Adds new keys to the map at `map_path`, which is not empty.
bool EditableYamlText::append_to_map(const KeyPath& map_path, const KeyValues& values) {
  const YamlValue* const map = find(map_path);
  if (map == nullptr || map->entries.empty()) return false;  // a replaced value has broken the map
  const MapEntry& last = map->entries.back();
  const bool has_value = last.value.kind != YamlValue::Kind::null;
  if (has_value && last.value.span.begin < last.key.span.end) return false;
  std::size_t end = std::max(last.key.span.end, last.value.span.end);
  if (!has_value && last.value.span.end <= last.key.span.end) {
    const std::size_t colon = colon_offset_after_key(last);
    if (colon != std::string::npos) end = colon + 1;
  }
  if (is_flow_style(*map)) return replace_text_range(end, end, ", " + flow_entries(values));
  end = line_end(end);
  if (!map_path.empty()) {
    const std::size_t indent = source_.position(map->entries.front().key.span.begin).column - 1;
    return replace_text_range(end, end, indented_entries(values, indent));
  }
  // Add a new section after a blank line, but before `layout`, which stays last.
  const std::string sections = join(values, "\n\n", block_entry) + "\n";
  const MapEntry* const layout = find_map_entry(*map, "layout");
  if (layout == nullptr)
    return replace_text_range(end, std::min(end + 1, text().size()), "\n\n" + sections);
  const std::size_t begin = begin_of_comments_above(layout->key.span.begin);
  return replace_text_range(begin, begin, sections + "\n");
}

/// Writes the map at `map_path`, which is missing or empty.
bool EditableYamlText::create_map(const KeyPath& map_path, const KeyValues& values) {
  if (map_path.empty()) {
    const std::string sections = join(values, "\n", block_entry) + "\n";
    const bool has_empty_root = root_.span.end > root_.span.begin;  // written as {} or ~
    if (has_empty_root) return replace_text_range(root_.span.begin, root_.span.end, sections);
    const char* const line_break = text().empty() || text().ends_with('\n') ? "" : "\n";
    return replace_text_range(text().size(), text().size(), line_break + sections);
  }
  if (map_path.size() == 1 && !is_flow_style(root_)) {
    const std::string block = indented_entries(values, kIndent);
    const MapEntry* const section = find_map_entry(root_, map_path.front());
    if (section == nullptr) return set_map_entries_unchecked({}, {{map_path.front(), block}});
    const std::size_t colon = colon_offset_after_key(*section);
    if (colon == std::string::npos) return false;
    const SourceSpan old = section->value.span;
    const bool has_written_value = old.begin >= section->key.span.end && old.end > old.begin;
    return has_written_value ? replace_text_range(colon + 1, old.end, block)
                             : replace_text_range(line_end(colon), line_end(colon), block);
  }
  const std::string flow_map = "{" + flow_entries(values) + "}";
  const YamlValue* const parent = find(parent_path(map_path));
  if (parent == nullptr || parent->kind != YamlValue::Kind::sequence)
    return set_map_entries_unchecked(parent_path(map_path), {{map_path.back(), flow_map}});
  const YamlValue* const item = find(map_path);  // an empty list item, `{}`
  return item != nullptr && item->span.begin < item->span.end &&
         replace_text_range(item->span.begin, item->span.end, flow_map);
}

bool EditableYamlText::erase(const KeyPath& path) {
  return apply_if_confined_to_path(outermost_path_emptied_by_erase(path),
                                   [&] { return erase_unchecked(path); });
}

/// Returns `path`, or its outermost ancestor that erasing `path` would leave empty.
KeyPath EditableYamlText::outermost_path_emptied_by_erase(KeyPath path) const {
  while (path.size() > 1) {
    const YamlValue* parent = find(parent_path(path));
    if (parent == nullptr || parent->entries.size() + parent->items.size() > 1) break;
    path.pop_back();
  }
  return path;
}

bool EditableYamlText::erase_also_from_aliases(const KeyPath& path) {
  if (erase(path)) return true;
  const KeyPath erased_path = outermost_path_emptied_by_erase(path);
  constexpr std::size_t kMinDepthInEntry = 3;
  if (!is_valid_yaml_ || erased_path.size() < kMinDepthInEntry || find(erased_path) == nullptr)
    return false;
  const SourceSpan parent_span = find(parent_path(erased_path))->span;
  const EditableYamlText before = *this;
  if (erase_unchecked(path) && yaml_equal(before.root_, root_, &parent_span)) return true;
  *this = before;
  return false;
}

bool EditableYamlText::erase_unchecked(const KeyPath& path) {
  if (!is_valid_yaml_ || path.empty() || !path_has_no_alias(path)) return false;
  const KeyPath owner_path = parent_path(path);
  const YamlValue* parent = find(owner_path);
  if (parent == nullptr) return false;
  if (parent->kind == YamlValue::Kind::sequence) {
    const YamlValue* item = find_node(*parent, {path.back()});
    if (item == nullptr) return false;
    if (parent->items.size() == 1) return erase_unchecked(owner_path);
    const auto index = static_cast<std::size_t>(item - parent->items.data());
    if (is_flow_style(*parent)) {
      return index == 0 ? replace_text_range(item->span.begin, parent->items[1].span.begin, "")
                        : replace_text_range(parent->items[index - 1].span.end, item->span.end, "");
    }
    const std::size_t begin = line_begin(item->span.begin);
    return replace_text_range(begin, std::min(line_end(item->span.end) + 1, text().size()), "");
  }
  if (parent->kind != YamlValue::Kind::map) return false;
  const MapEntry* entry = find_map_entry(*parent, path.back());
  if (entry == nullptr) return false;
  const auto index = static_cast<std::size_t>(entry - parent->entries.data());
  const bool is_only_entry = parent->entries.size() == 1;
  if (is_only_entry && (path.size() == 2 || path.size() >= 4)) return erase_unchecked(owner_path);
  const std::size_t end = std::max(entry->key.span.end, entry->value.span.end);
  if (is_flow_style(*parent)) {
    const SourceSpan map_span = value_span(*parent);
    if (is_only_entry) return replace_text_range(map_span.begin, map_span.end, "{}");
    if (index == 0)
      return replace_text_range(entry->key.span.begin, parent->entries[1].key.span.begin, "");
    const MapEntry& previous = parent->entries[index - 1];
    return replace_text_range(std::max(previous.key.span.end, previous.value.span.end), end, "");
  }
  if (is_only_entry && !path.empty() && path.size() > 1) {
    // Erasing an element's only key must keep the element, with `{}` as its value.
    const YamlValue* grandparent = find(parent_path(owner_path));
    const MapEntry* own_entry =
        grandparent == nullptr ? nullptr : find_map_entry(*grandparent, owner_path.back());
    if (own_entry == nullptr) return false;
    const std::size_t colon = colon_offset_after_key(*own_entry);
    return colon != std::string::npos && replace_text_range(colon + 1, end, " {}");
  }
  const std::size_t begin = line_begin(entry->key.span.begin);
  const std::string_view line_prefix =
      std::string_view(text()).substr(begin, entry->key.span.begin - begin);
  if (line_prefix.find_first_not_of(' ') != std::string_view::npos) {
    // The first key of a list item shares its line with the dash, which must stay.
    return replace_text_range(entry->key.span.begin, parent->entries[1].key.span.begin, "");
  }
  std::size_t erase_end = std::min(line_end(end) + 1, text().size());
  if (path.size() == 1) {
    // When removing a section, also remove one of the blank lines around it.
    if (begin >= 2 && text()[begin - 2] == '\n' && erase_end >= text().size()) {
      return replace_text_range(begin - 1, erase_end, "");
    }
    if (begin >= 2 && text()[begin - 2] == '\n' && erase_end < text().size() &&
        text()[erase_end] == '\n') {
      ++erase_end;
    }
  }
  return replace_text_range(begin, erase_end, "");
}

bool EditableYamlText::rename_key(const KeyPath& path, const std::string& new_key) {
  const YamlValue* parent = find(parent_path(path));
  if (!is_valid_yaml_ || parent == nullptr || parent->kind != YamlValue::Kind::map) return false;
  const MapEntry* entry = find_map_entry(*parent, path.back());
  if (entry == nullptr || !path_has_no_alias(path) || find(path) == nullptr) return false;
  if (find_map_entry(*parent, new_key) != nullptr) return false;
  const YamlValue value = entry->value;
  const EditableYamlText before = *this;
  KeyPath new_path = path;
  new_path.back() = new_key;
  if (replace_text_range(entry->key.span.begin, entry->key.span.end,
                         yaml_scalar(new_key, is_flow_style(*parent)))) {
    const YamlValue* renamed_value = find(new_path);
    if (renamed_value != nullptr && yaml_equal(*renamed_value, value)) return true;
  }
  *this = before;
  return false;
}

bool EditableYamlText::append(const KeyPath& path, const std::string& value) {
  return apply_if_confined_to_path(path, [&] { return append_unchecked(path, value); });
}

bool EditableYamlText::append_unchecked(const KeyPath& path, const std::string& value) {
  const YamlValue* node = find(path);
  if (!is_valid_yaml_ || !path_has_no_alias(path)) return false;
  if (node == nullptr || is_empty(*node)) return set(path, "[" + value + "]");
  if (node->kind == YamlValue::Kind::scalar) {
    const std::string scalar_text =
        text().substr(node->span.begin, node->span.end - node->span.begin);
    const std::string first = node->is_quoted ? scalar_text : yaml_scalar(node->text, true);
    return replace_text_range(node->span.begin, node->span.end, "[" + first + ", " + value + "]");
  }
  if (node->kind == YamlValue::Kind::map) return false;
  const YamlValue& last = node->items.back();
  if (is_flow_style(*node)) return replace_text_range(last.span.end, last.span.end, ", " + value);
  const std::size_t insert_at = line_end(last.span.end);
  const std::size_t begin = line_begin(last.span.begin);
  const std::string item_prefix = text().substr(begin, last.span.begin - begin);
  return replace_text_range(insert_at, insert_at, "\n" + item_prefix + value);
}

bool EditableYamlText::remove_list_item(const KeyPath& path, const std::string& item) {
  const YamlValue* node = find(path);
  if (!is_valid_yaml_ || node == nullptr) return false;
  if (node->kind == YamlValue::Kind::scalar)
    return node->text == item && erase_also_from_aliases(path);
  if (node->kind != YamlValue::Kind::sequence) return false;
  for (std::size_t i = 0; i < node->items.size(); ++i) {
    if (node->items[i].kind != YamlValue::Kind::scalar || node->items[i].text != item) continue;
    KeyPath item_path = path;
    item_path.push_back(std::to_string(i));
    return erase_also_from_aliases(item_path);
  }
  return false;
}

std::string yaml_scalar(std::string_view text, bool in_flow) {
  const auto can_be_unquoted = [&] {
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
      if (static_cast<unsigned char>(c) < 0x20 || c == 0x7F) return false;
      if (c == ':' && (i + 1 == text.size() || text[i + 1] == ' ')) return false;
      if (c == '#' && i > 0 && text[i - 1] == ' ') return false;
      if (in_flow && std::string_view(",[]{}?").contains(c)) return false;
    }
    return true;
  };
  if (can_be_unquoted()) return std::string(text);
  std::string out = "\"";
  for (const char c : text) {
    if (c == '"' || c == '\\') out += '\\';
    if (c == '\n') {
      out += "\\n";
    } else if (c == '\t') {
      out += "\\t";
    } else if (static_cast<unsigned char>(c) >= 0x20 && c != 0x7F) {
      out += c;
    }
  }
  return out + "\"";
}

std::string to_flow_yaml(const YamlValue& node) {
  if (node.kind == YamlValue::Kind::sequence)
    return "[" + join(node.items, ", ", to_flow_yaml) + "]";
  if (node.kind != YamlValue::Kind::map) return yaml_scalar(node.text, true);
  return "{" +
         join(node.entries, ", ",
              [](const MapEntry& e) {
                const bool is_omitted = e.value.kind == YamlValue::Kind::null;
                return yaml_scalar(e.key.text, true) + ": " +
                       (is_omitted ? "" : to_flow_yaml(e.value));
              }) +
         "}";
}

std::string yaml_list(const std::vector<std::string>& items) {
  std::string out = "[";
  for (const std::string& item : items) {
    out += (out.size() == 1 ? "" : ", ") + yaml_scalar(item, true);
  }
  return out + "]";
}

}  // namespace nines
