#include "topologies/document/inputs.hpp"
#include "topologies/language/standard_spellings.hpp"

#include <algorithm>
#include <map>

namespace nines {
namespace {

bool is_numeric_or_distribution(const Parameter& p) {
  return p.type == ValueType::quantity || p.type == ValueType::distribution ||
         p.type == ValueType::mean_time || p.type == ValueType::number;
}

class InputValueCollector {
 public:
  InputValueCollector(std::string path, Diagnostics& warnings)
      : key_path_(std::move(path)), warnings_(warnings) {}

  void visit_map(const YamlValue& map, const MapSchema& schema,
                 const std::string& inherited_citation) {
    static const YamlValue kNoSource;
    const YamlValue* const source_value = map.find(kCitationKey);
    const YamlValue& source = source_value != nullptr ? *source_value : kNoSource;
    if (!source.is_set_by_option_or_sweep) warn_about_citations_of_absent_keys(source, map);
    for (const auto& [key, value] : map.entries) {
      const Parameter* const p = find_parameter(schema, key.text);
      if (p == nullptr || p->key == "objectives" || p->key == "faults") continue;
      const YamlValue* const citation =
          source.kind == YamlValue::Kind::scalar ? &source : source.find(key.text);
      const std::size_t path_length = append_key_to_path(key.text);
      visit_value(value, *p,
                  value.is_set_by_option_or_sweep ? ""
                  : citation != nullptr           ? citation->text
                                                  : inherited_citation);
      key_path_.resize(path_length);
    }
  }

  std::vector<NumericModelInput> take_inputs() { return std::move(inputs_); }

 private:
  void visit_value(const YamlValue& value, const Parameter& p, const std::string& citation) {
    if (!p.ideal_keyword.empty() && value.text == p.ideal_keyword) return;
    if (is_numeric_or_distribution(p) && value.kind == YamlValue::Kind::scalar) {
      inputs_.push_back({value.span, &p.form_of(value.text), key_path_, value.text,
                         citation == "none" ? "" : citation});
      std::ranges::replace_if(
          inputs_.back().citation, [](unsigned char c) { return c < ' ' || c == 0x7F; }, ' ');
    }
    if (p.type == ValueType::map || p.type == ValueType::choice)
      visit_map(value, *p.nested_schema, citation);
    if (p.type != ValueType::table && p.type != ValueType::list) return;
    for (const YamlValue& item : value.items) visit_map(item, *p.nested_schema, citation);
    for (const auto& [name, entry] : value.entries) {
      const std::size_t path_length = append_key_to_path(name.text);
      visit_map(entry, schema_for_entry(entry, *p.nested_schema), citation);
      key_path_.resize(path_length);
    }
  }

  /// Returns the previous length of `key_path_`, so that the caller can undo the append.
  std::size_t append_key_to_path(const std::string& key) {
    const std::size_t path_length = key_path_.size();
    key_path_.append(path_length > 0 ? "." : "").append(key);
    return path_length;
  }

  void warn_about_citations_of_absent_keys(const YamlValue& citations, const YamlValue& map) {
    for (const auto& [key, text] : citations.entries) {
      if (map.find(key.text) != nullptr) continue;
      std::vector<std::string> keys;
      for (const auto& [other, value] : map.entries) {
        if (other.text != kCitationKey) keys.push_back(other.text);
      }
      warnings_.add_warning(
          key.span,
          Message("'source' refers to '{}', which is not a key in the same map", key.text),
          keys.empty() ? "" : suggestion_for(key.text, keys));
    }
  }

  std::string key_path_;
  Diagnostics& warnings_;
  std::vector<NumericModelInput> inputs_;
};

YamlValue quoted_scalar(std::string text) {
  return {YamlValue::Kind::scalar, std::move(text), true};
}

void add_citations_to_map(YamlValue& map,
                          const std::map<std::uint32_t, const NumericModelInput*>& by_offset) {
  // Set `is_set_by_option_or_sweep`, so that removing a cited key later causes no "unused citation"
  // warning.
  YamlValue sources{.kind = YamlValue::Kind::map, .is_set_by_option_or_sweep = true};
  for (YamlValue& item : map.items) add_citations_to_map(item, by_offset);
  for (auto& [key, value] : map.entries) {
    add_citations_to_map(value, by_offset);
    const auto input = by_offset.find(value.span.begin);
    if (input == by_offset.end() || input->second->parameter->key != key.text) continue;
    sources.entries.push_back({key, quoted_scalar(input->second->citation)});
  }
  if (!sources.entries.empty())
    map.entries.push_back({quoted_scalar(kCitationKey), std::move(sources)});
}

}  // namespace

std::string NumericModelInput::display_name() const {
  std::string words = key_path.substr(key_path.find('.') + 1);
  for (const std::string_view filler : {".failures", ".workload"}) {
    if (const auto at = words.find(filler); at != std::string::npos) words.erase(at, filler.size());
  }
  for (std::size_t i = 1; i + 1 < words.size(); ++i) {  // keep the ".." of a range
    if (words[i] == '.' && words[i - 1] != '.' && words[i + 1] != '.') words[i] = ' ';
  }
  return words;
}

std::vector<NumericModelInput> collect_inputs(const YamlValue& map, const MapSchema& schema,
                                              const std::string& path, Diagnostics& warnings) {
  InputValueCollector finder(path, warnings);
  finder.visit_map(map, schema, "");
  return finder.take_inputs();
}

void add_citation_keys(YamlValue& root, const std::vector<NumericModelInput>& inputs,
                       const std::string& default_citation) {
  std::map<std::uint32_t, const NumericModelInput*> by_offset;
  for (const NumericModelInput& input : inputs) {
    if (input.citation != default_citation) by_offset.emplace(input.span.begin, &input);
  }
  if (!by_offset.empty()) add_citations_to_map(root, by_offset);
  if (default_citation.empty()) return;
  const auto after_title = root.entries.begin() + (root.find("title") != nullptr ? 2 : 1);
  root.entries.insert(after_title, {quoted_scalar(kCitationKey), quoted_scalar(default_citation)});
}

}  // namespace nines
