#include "topologies/importing/common/group_settings.hpp"

#include <algorithm>

#include "topologies/language/reader.hpp"

namespace nines {
namespace {

void add_flattened(const YamlValue& map, const std::string& prefix, DraftSettings& values) {
  for (const auto& [key, value] : map.entries) {
    if (key.text == "source" || key.text == "members") continue;
    if (value.entries.empty()) values.emplace_back(prefix + key.text, format_inline_yaml(value));
    add_flattened(value, prefix + key.text + ".", values);
  }
}

}  // namespace

GroupSettings GroupSettings::of_topology(const char* yaml) {
  Diagnostics errors;
  const YamlValue topology = parse_yaml(SourceText("", yaml), errors);
  GroupSettings group;
  add_flattened(topology.find("groups")->entries.front().value, "", group.values_);
  return group;
}

std::string GroupSettings::value(std::string_view key) const {
  const auto found = std::ranges::find(values_, key, &DraftSettings::value_type::first);
  return found == values_.end() ? "" : found->second;
}

GroupSettings& GroupSettings::set(const std::string& key, std::string value) {
  const auto found = std::ranges::find(values_, key, &DraftSettings::value_type::first);
  if (found != values_.end()) {
    found->second = std::move(value);
    return *this;
  }
  std::erase_if(values_, [&](const auto& it) { return key.starts_with(it.first + "."); });
  erase(key).values_.emplace_back(key, std::move(value));
  return *this;
}

GroupSettings& GroupSettings::erase(const std::string& key) {
  std::erase_if(values_, [&](const auto& it) { return (it.first + ".").starts_with(key + "."); });
  return *this;
}

DraftSettings GroupSettings::nested(const std::string& parent) const {
  const std::string prefix = parent.empty() ? "" : parent + ".";
  DraftSettings settings;
  for (const auto& [path, value] : values_) {
    if (!path.starts_with(prefix)) continue;
    const std::string own_path = path.substr(0, path.find('.', prefix.size()));
    const std::string key = own_path.substr(prefix.size());
    if (std::ranges::count(settings, key, &DraftSettings::value_type::first) > 0) continue;
    settings.emplace_back(key, own_path == path ? value : format_flow_map(nested(own_path)));
  }
  return settings;
}

}  // namespace nines
