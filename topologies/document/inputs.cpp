#include "topologies/document/inputs.hpp"

#include <algorithm>
#include <map>

#include <fmt/format.h>

#include "models/catalogue/catalogue.hpp"

namespace nines {
namespace {

bool is_input_type(const Parameter& p) {
  return p.type == ValueType::quantity || p.type == ValueType::distribution ||
         p.type == ValueType::mean_time || p.type == ValueType::number;
}

/// Returns the policy's schema if `entry` is a group, since the type of a key depends on the
/// policy.
const MapSchema& schema_for_entry(const YamlValue& entry, const MapSchema& table_schema) {
  const YamlValue* const policy_name = entry.find("policy");
  const Policy* const policy = policy_name != nullptr ? find_policy(policy_name->text) : nullptr;
  return policy != nullptr ? policy->schema : table_schema;
}

class InputFinder {
 public:
  InputFinder(std::string path, Diagnostics& warnings)
      : path_(std::move(path)), warnings_(warnings) {}

  void visit_map(const YamlValue& map, const MapSchema& schema, const std::string& inherited) {
    static const YamlValue kNoSource;
    const YamlValue* const source_value = map.find(kSourceKey);
    const YamlValue& source = source_value != nullptr ? *source_value : kNoSource;
    if (!source.is_overridden) warn_unmatched_keys(source, map);
    for (const auto& [key, value] : map.entries) {
      const Parameter* const p = find_parameter(schema, key.text);
      if (p == nullptr || p->key == "objectives" || p->key == "faults") continue;
      const YamlValue* const citation =
          source.kind == YamlValue::Kind::scalar ? &source : source.find(key.text);
      const std::size_t path_length = push_key(key.text);
      visit_value(value, *p,
                  value.is_overridden   ? ""
                  : citation != nullptr ? citation->text
                                        : inherited);
      path_.resize(path_length);
    }
  }

  std::vector<InputValue> take_inputs() { return std::move(inputs_); }

 private:
  void visit_value(const YamlValue& value, const Parameter& p, const std::string& source) {
    if (is_input_type(p) && value.kind == YamlValue::Kind::scalar) {
      inputs_.push_back({value.span, &p, path_, value.text, source == "none" ? "" : source});
      std::ranges::replace_if(
          inputs_.back().citation, [](unsigned char c) { return c < ' ' || c == 0x7F; }, ' ');
    }
    if (p.type == ValueType::map || p.type == ValueType::choice)
      visit_map(value, *p.schema, source);
    if (p.type != ValueType::table && p.type != ValueType::list) return;
    for (const YamlValue& item : value.items) visit_map(item, *p.schema, source);
    for (const auto& [name, entry] : value.entries) {
      const std::size_t path_length = push_key(name.text);
      visit_map(entry, schema_for_entry(entry, *p.schema), source);
      path_.resize(path_length);
    }
  }

  /// Appends `key` to `path_`, and returns the previous length so that the caller can undo it.
  std::size_t push_key(const std::string& key) {
    const std::size_t path_length = path_.size();
    path_.append(path_length > 0 ? "." : "").append(key);
    return path_length;
  }

  void warn_unmatched_keys(const YamlValue& source, const YamlValue& map) {
    for (const auto& [key, text] : source.entries) {
      if (map.find(key.text) != nullptr) continue;
      std::vector<std::string> keys;
      for (const auto& [other, value] : map.entries) {
        if (other.text != kSourceKey) keys.push_back(other.text);
      }
      warnings_.add_warning(key.span,
                            fmt::format("'source' names '{}', which is not beside it", key.text),
                            keys.empty() ? "" : suggestion_for(key.text, keys));
    }
  }

  std::string path_;
  Diagnostics& warnings_;
  std::vector<InputValue> inputs_;
};

YamlValue quoted_scalar(std::string text) {
  return {YamlValue::Kind::scalar, std::move(text), true};
}

void add_sources_to_map(YamlValue& map,
                        const std::map<std::uint32_t, const InputValue*>& by_offset) {
  // No warning if the cited keys are removed later.
  YamlValue sources{.kind = YamlValue::Kind::map, .is_overridden = true};
  for (YamlValue& item : map.items) add_sources_to_map(item, by_offset);
  for (auto& [key, value] : map.entries) {
    add_sources_to_map(value, by_offset);
    const auto input = by_offset.find(value.span.begin);
    if (input == by_offset.end() || input->second->parameter->key != key.text) continue;
    sources.entries.push_back({key, quoted_scalar(input->second->citation)});
  }
  if (!sources.entries.empty())
    map.entries.push_back({quoted_scalar(kSourceKey), std::move(sources)});
}

}  // namespace

std::string InputValue::display_name() const {
  std::string words = path.substr(path.find('.') + 1);
  for (const std::string_view filler : {".failures", ".workload"}) {
    if (const auto at = words.find(filler); at != std::string::npos) words.erase(at, filler.size());
  }
  for (std::size_t i = 1; i + 1 < words.size(); ++i) {  // keep the ".." of a range
    if (words[i] == '.' && words[i - 1] != '.' && words[i + 1] != '.') words[i] = ' ';
  }
  return words;
}

std::vector<InputValue> collect_inputs(const YamlValue& map, const MapSchema& schema,
                                       const std::string& path, Diagnostics& warnings) {
  InputFinder finder(path, warnings);
  finder.visit_map(map, schema, "");
  return finder.take_inputs();
}

void add_source_keys(YamlValue& root, const std::vector<InputValue>& inputs,
                     const std::string& default_source) {
  std::map<std::uint32_t, const InputValue*> by_offset;
  for (const InputValue& input : inputs) {
    if (input.citation != default_source) by_offset.emplace(input.span.begin, &input);
  }
  if (!by_offset.empty()) add_sources_to_map(root, by_offset);
  if (default_source.empty()) return;
  const auto after_title = root.entries.begin() + (root.find("title") != nullptr ? 2 : 1);
  root.entries.insert(after_title, {quoted_scalar(kSourceKey), quoted_scalar(default_source)});
}

}  // namespace nines
