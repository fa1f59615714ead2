#include "topologies/editing/text/clipboard.hpp"

#include <algorithm>
#include <cmath>

#include <fmt/format.h>

#include "topologies/editing/text/reference_edits.hpp"
#include "topologies/editing/text/topology_edits.hpp"

namespace nines {
namespace {

std::string value_source_text(const EditableYamlText& edit, const YamlValue& node) {
  const SourceSpan span = edit.value_span(node);
  return edit.text().substr(span.begin, span.end - span.begin);
}

/// Returns a value's text as it follows "key:". A block keeps its indentation.
std::string format_value_after_key(const EditableYamlText& edit, const YamlValue& value) {
  const std::string text = value_source_text(edit, value);
  if (text.starts_with('{')) return " " + text;
  const std::size_t column = edit.source().position(edit.value_span(value).begin).column - 1;
  return "\n" + std::string(column, ' ') + text;
}

}  // namespace

std::string components_to_clipboard_yaml(EditableYamlText edit,
                                         const std::vector<std::string>& names,
                                         const std::map<std::string, Position>& positions) {
  std::string components;
  std::string layout;
  for (const std::string& name : names) {
    std::optional<YamlEntryLocation> location = locate_entry(edit.root(), name);
    if (!location || location->section != "components") continue;
    const YamlValue* value = edit.find({"components", location->key});
    if (is_spread_over_domains(edit.root(), *location) && split_from_name_range(edit, name)) {
      location = locate_entry(edit.root(), name);
      value = edit.find({"components", location->key});
    }
    if (value == nullptr || value->kind != YamlValue::Kind::map) continue;
    components +=
        "  " + yaml_scalar(name, false) + ":" + format_value_after_key(edit, *value) + "\n";
    const auto position_it = positions.find(name);
    if (position_it != positions.end()) {
      layout +=
          "  " + yaml_scalar(name, false) + ": " + format_position(position_it->second) + "\n";
    }
  }
  if (components.empty()) return {};
  std::string links;
  if (const YamlValue* link_section = edit.find({"links"})) {
    for (const auto& [key, value] : link_section->entries) {
      const YamlValue* between = value.find("between");
      if (between == nullptr || between->items.size() != 2) continue;
      const bool both_ends_copied =
          std::all_of(between->items.begin(), between->items.end(), [&](const YamlValue& end) {
            return std::find(names.begin(), names.end(), end.text) != names.end();
          });
      if (both_ends_copied) {
        links +=
            "  " + yaml_scalar(key.text, false) + ":" + format_value_after_key(edit, value) + "\n";
      }
    }
  }
  return "components:\n" + components + (links.empty() ? "" : "links:\n" + links) +
         (layout.empty() ? "" : "layout:\n" + layout);
}

namespace {

/// Re-indents `block`, which starts with a newline, from `old_column` to `column` spaces.
std::string reindent_block(const std::string& block, std::size_t old_column, std::size_t column) {
  std::string out;
  for (std::size_t pos = 0; pos < block.size();) {
    const std::size_t end = std::min(block.find('\n', pos), block.size());
    std::string line = block.substr(pos, end - pos);
    const std::size_t indent_width = std::min(line.find_first_not_of(' '), old_column);
    if (pos > 0 && !line.empty())
      line = std::string(column, ' ') + line.substr(std::min(indent_width, line.size()));
    out += line + (end < block.size() ? "\n" : "");
    pos = end + 1;
  }
  return out;
}

/// Returns the text of a value from `source`, indented to fit in `section` of `edit`.
std::string value_text_indented_for_section(const EditableYamlText& edit,
                                            const std::string& section,
                                            const EditableYamlText& source,
                                            const YamlValue& value) {
  std::string text = value_source_text(source, value);
  if (text.starts_with('{')) return text;
  const YamlValue* const section_map = edit.find({section});
  if (edit.is_flow_style(section_map != nullptr && !section_map->entries.empty() ? *section_map
                                                                                 : edit.root()))
    return to_flow_yaml(value);
  std::size_t section_indent = 2;
  if (section_map != nullptr && !section_map->entries.empty()) {
    section_indent = edit.source().position(section_map->entries.front().key.span.begin).column - 1;
  }
  const std::size_t column = source.source().position(source.value_span(value).begin).column - 1;
  return reindent_block("\n" + std::string(column, ' ') + text, column, section_indent + 2);
}

/// Renames each element whose name is also used in `target_root`, and updates its references.
void rename_conflicting_elements(EditableYamlText& edit, const YamlValue& target_root) {
  for (const char* section : {"components", "groups", "links"}) {
    const YamlValue* map = edit.find({section});
    if (map == nullptr) continue;
    std::vector<std::string> names;
    for (const auto& [key, value] : map->entries) names.push_back(key.text);
    for (const std::string& name : names) {
      if (!locate_entry(target_root, name)) continue;
      // Number a name range before its bracket, so that it stays a range: `web-1-[1..4]`.
      if (const std::size_t open_bracket = name.find('['); open_bracket != std::string::npos) {
        std::size_t number = 1;
        const auto candidate_name = [&] {
          return fmt::format("{}{}-{}", name.substr(0, open_bracket), number,
                             name.substr(open_bracket));
        };
        while (locate_entry(target_root, candidate_name()) ||
               locate_entry(edit.root(), candidate_name()))
          ++number;
        edit.rename_key({section, name}, candidate_name());
        continue;
      }
      const std::size_t digits_begin = name.find_last_not_of("0123456789") + 1;
      const bool is_numbered =
          digits_begin > 1 && digits_begin < name.size() && name[digits_begin - 1] == '-';
      const std::string stem = is_numbered ? name.substr(0, digits_begin - 1) : name;
      std::size_t number = 1;
      const auto candidate_name = [&] { return fmt::format("{}-{}", stem, number); };
      while (locate_entry(target_root, candidate_name()) ||
             locate_entry(edit.root(), candidate_name()))
        ++number;
      const std::string new_name = candidate_name();
      if (edit.rename_key({section, name}, new_name))
        rename_references(edit, section, name, new_name);
    }
  }
}

/// Shifts `pasted` by `offset`, then diagonally until no position overlaps one in `existing`.
std::map<std::string, Position> shift_to_free_space(const std::map<std::string, Position>& existing,
                                                    std::map<std::string, Position> pasted,
                                                    Position offset) {
  constexpr double kShiftStep = 40.0;
  const auto overlaps = [](const Position& a, const Position& b) {
    return std::hypot(a.x - b.x, a.y - b.y) < 0.5 * kShiftStep;
  };
  constexpr int kMaxShifts = 1000;
  bool is_free = false;
  for (int i = 0; i < kMaxShifts && !is_free; ++i, offset = {kShiftStep, kShiftStep}) {
    for (auto& [name, position] : pasted) position = {position.x + offset.x, position.y + offset.y};
    is_free = std::none_of(pasted.begin(), pasted.end(), [&](const auto& moved) {
      return std::any_of(existing.begin(), existing.end(),
                         [&](const auto& other) { return overlaps(moved.second, other.second); });
    });
  }
  return pasted;
}

}  // namespace

std::vector<std::string> paste_yaml(EditableYamlText& edit, const std::string& yaml,
                                    const Position& offset) {
  EditableYamlText source(yaml);
  std::vector<std::string> names;
  if (!source.is_valid_yaml() || !edit.is_valid_yaml() || source.find({"components"}) == nullptr)
    return names;
  for (const char* skipped_section : {"types", "domains", "crews", "services"})
    source.erase({skipped_section});
  rename_conflicting_elements(source, edit.root());
  remove_dangling_references(source, edit.root());
  std::map<std::string, Position> positions = read_layout_positions(source.root());
  constexpr double kDefaultSpacing = 130.0;  // for components without a position
  double x = 0.0;
  for (const auto& [key, value] : source.find({"components"})->entries) {
    if (positions.emplace(key.text, Position{x, 0.0}).second) x += kDefaultSpacing;
  }
  positions = shift_to_free_space(read_layout_positions(edit.root()), std::move(positions), offset);
  for (const auto& [key, value] : source.find({"components"})->entries) {
    if (value.kind != YamlValue::Kind::map) continue;
    const std::string text = value_text_indented_for_section(edit, "components", source, value);
    if (add_component(edit, key.text, text, positions.at(key.text))) names.push_back(key.text);
  }
  for (const char* section : {"links", "groups"}) {
    const YamlValue* map = source.find({section});
    if (map == nullptr) continue;
    for (const auto& [key, value] : map->entries) {
      if (value.kind != YamlValue::Kind::map) continue;
      edit.set({section, key.text}, value_text_indented_for_section(edit, section, source, value));
    }
  }
  return names;
}

}  // namespace nines
