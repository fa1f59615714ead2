#include "topologies/document/write.hpp"

#include <algorithm>
#include <stdexcept>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "engine/base/text.hpp"
#include "topologies/document/derived.hpp"
#include "topologies/language/distribution_parser.hpp"
#include "topologies/language/reader.hpp"
#include "topologies/language/regex.hpp"

namespace nines {
namespace {

/// Returns `text` as a YAML scalar, in quotes if YAML would otherwise misread it.
std::string quote_if_needed(const std::string& text) {
  const bool is_negative_number = text.size() > 1 && text[0] == '-' &&
                                  text.find_first_not_of("0123456789.", 1) == std::string::npos;
  const bool is_plain =
      !text.empty() && text.find_first_of("\n\t\"'#,[]{}&*!|>%@`\\") == std::string::npos &&
      !text.contains(": ") && text.back() != ':' && text.front() != ' ' && text.back() != ' ' &&
      text.front() != '-' && text.front() != '?' && text.front() != ':' && text != "~" &&
      text != "null" && text != "Null" && text != "NULL";
  return is_plain || is_negative_number ? text : double_quoted(text);
}

YamlValue make_scalar(std::string text, SourceSpan span) {
  return {YamlValue::Kind::scalar, std::move(text), false, span};
}
YamlValue to_yaml(const OrderedSettings& keys, SourceSpan span);
YamlValue to_yaml(double number) { return make_scalar(fmt::format("{}", number), {}); }
YamlValue to_yaml(const LocatedName& name) { return make_scalar(name.name, name.span); }

template <class Item>
YamlValue to_yaml_list(const std::vector<Item>& items, SourceSpan span);

YamlValue to_yaml(const TaggedNames& tagged) {
  if (tagged.tag.empty()) return to_yaml(tagged.names.front());
  YamlValue map = to_yaml(OrderedSettings{}, tagged.span);
  map.entries.push_back(
      {make_scalar(tagged.tag, tagged.span), to_yaml_list(tagged.names, tagged.span)});
  return map;
}

template <class Item>
YamlValue to_yaml_list(const std::vector<Item>& items, SourceSpan span) {
  YamlValue list{.kind = YamlValue::Kind::sequence, .span = span};
  for (const Item& item : items) {
    list.items.push_back(to_yaml(item));
    // Items that are not in the source text take the source span of their list.
    if (list.items.back().span.end == 0) list.items.back().span = span;
  }
  return list;
}

/// Adds `map` to `parent` under `name`, or as a list item if the name is empty.
void add_entry(YamlValue& parent, const LocatedName& name, YamlValue map) {
  parent.kind = name.name.empty() ? YamlValue::Kind::sequence : YamlValue::Kind::map;
  if (name.name.empty()) return parent.items.push_back(std::move(map));
  parent.entries.push_back({to_yaml(name), std::move(map)});
}

/// Converts a setting to YAML. An empty table becomes null.
YamlValue to_yaml(const Setting& setting) {
  const auto& value = setting.value;
  if (const auto* nested = std::get_if<Settings>(&value))
    return to_yaml(in_document_order(*nested), setting.value_span);
  if (const auto* numbers = std::get_if<std::vector<double>>(&value))
    return to_yaml_list(*numbers, setting.value_span);
  if (const auto* tagged_list = std::get_if<std::vector<TaggedNames>>(&value))
    return to_yaml_list(*tagged_list, setting.value_span);
  if (const auto* names = std::get_if<std::vector<LocatedName>>(&value)) {
    const bool is_scalar =
        names->size() == 1 && !setting.source_text.empty();  // written without brackets
    return is_scalar ? make_scalar(names->front().name, setting.value_span)
                     : to_yaml_list(*names, setting.value_span);
  }
  const auto* entries = std::get_if<std::vector<TableEntry>>(&value);
  if (entries == nullptr) return make_scalar(setting.source_text, setting.value_span);

  YamlValue table{.span = setting.value_span};
  for (const auto& [name, settings] : *entries)
    add_entry(table, name, to_yaml(in_document_order(settings), settings.span));
  return table;
}

YamlValue to_yaml(const OrderedSettings& keys, SourceSpan span) {
  YamlValue map{.kind = YamlValue::Kind::map, .span = span};
  for (const auto& [key, setting] : keys) {
    YamlValue value = setting->is_default || setting->is_assumed ? YamlValue{} : to_yaml(*setting);
    // `failures: {}` states that a component never fails.
    if (value.kind == YamlValue::Kind::null && key == "failures") value.kind = YamlValue::Kind::map;
    if (value.kind == YamlValue::Kind::null) continue;
    map.entries.push_back({make_scalar(key, setting->key_span), std::move(value)});
  }
  return map;
}

class YamlWriter {
 public:
  YamlWriter(const Topology& topology, const ReferencedDataFiles& files) : files_(files) {
    for (const UncertaintyRange& range : topology.uncertainty_ranges)
      anchor_name_by_offset_[range.span.begin];
  }

  /// Formats a map or list in block style, with one key or item per line.
  std::string format_block(const YamlValue& node, const std::string& indent) {
    std::string out;
    for (const auto& [key, value] : node.entries) {
      out.append(indent)
          .append(quote_if_needed(key.text))
          .append(":")
          .append(format_value(value, indent));
    }
    for (const YamlValue& item : node.items)
      out.append(indent).append("-").append(format_value(item, indent));
    return out;
  }

 private:
  std::string format_value(const YamlValue& node, const std::string& indent) {
    // Maps take several lines. A list does only if one of its items is a map with several keys.
    const bool is_multiline =
        !node.entries.empty() || std::ranges::any_of(node.items, [](const YamlValue& item) {
          return item.entries.size() > 1;
        });
    return is_multiline ? "\n" + format_block(node, indent + "  ") : " " + format_flow(node) + "\n";
  }

  std::string format_flow(const YamlValue& node) {
    std::vector<std::string> parts;
    for (const YamlValue& item : node.items) parts.push_back(format_flow(item));
    for (const auto& [key, value] : node.entries)
      parts.push_back(key.text + ": " + format_flow(value));
    if (node.kind == YamlValue::Kind::map) return fmt::format("{{{}}}", fmt::join(parts, ", "));
    if (node.kind == YamlValue::Kind::sequence) return fmt::format("[{}]", fmt::join(parts, ", "));
    if (node.is_quoted) return quote_if_needed(node.text);
    const auto anchor = anchor_name_by_offset_.find(node.span.begin);
    if (anchor == anchor_name_by_offset_.end() || !node.text.contains("..")) {
      return quote_if_needed(inline_sample_files(node.text));
    }
    // Use a YAML anchor, so that an uncertainty range that components share stays one input.
    if (!anchor->second.empty()) return "*" + anchor->second;
    anchor->second = fmt::format("input-{}", ++anchor_count_);
    return "&" + anchor->second + " " + quote_if_needed(inline_sample_files(node.text));
  }

  /// Replaces each `empirical(file=…)` with its samples, so that the text is self-contained.
  std::string inline_sample_files(const std::string& text) const {
    static const std::regex file_regex = make_regex("empirical\\( *file=([^ )]*) *\\)");
    std::smatch match;
    if (!text.contains("file=") || !std::regex_search(text, match, file_regex)) {
      return text;
    }
    const FileReader read_cached = [&](const std::string& name,
                                       Message&) -> std::optional<std::string> {
      const auto it = files_.contents.find(name);
      return it == files_.contents.end() ? std::nullopt : std::optional(*it->second);
    };
    const DistributionPtr samples = parse_distribution(match.str(), read_cached).distribution;
    return match.prefix().str() + (samples ? samples->to_string() : match.str()) +
           inline_sample_files(match.suffix().str());
  }

  const ReferencedDataFiles& files_;
  std::map<std::uint32_t, std::string>
      anchor_name_by_offset_;  ///< YAML anchors; "" until the value is first written
  int anchor_count_ = 0;
};

}  // namespace

YamlValue to_expanded_document(const Topology& topology) {
  YamlValue root = to_yaml(OrderedSettings{}, {});
  add_entry(root, {"nines", {}}, make_scalar("1", {}));
  if (!topology.title.empty()) add_entry(root, {"title", {}}, make_scalar(topology.title, {}));
  for (const auto& [declaration, maps] : sections_with_derived_keys(topology)) {
    YamlValue section;
    for (const ResolvedEntry& map : maps) {
      add_entry(section, map.name,
                to_yaml(in_document_order(map.effective_settings()), map.settings->span));
    }
    add_entry(root, {declaration->key, {}},
              std::move(declaration->type == ValueType::map ? section.items.front() : section));
  }
  add_citation_keys(root, topology.resolved_document->inputs,
                    topology.resolved_document->default_citation);
  return root;
}

std::string to_expanded_yaml_text(const Topology& topology, const ReferencedDataFiles& files) {
  std::string out = YamlWriter(topology, files).format_block(to_expanded_document(topology), "");
  if (out.size() > kMaxDocumentBytes) {
    throw std::runtime_error(fmt::format("the expanded topology is too large: {} bytes (limit: {})",
                                         out.size(), kMaxDocumentBytes));
  }
  return out;
}

}  // namespace nines
