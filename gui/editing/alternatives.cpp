#include "gui/editing/alternatives.hpp"

#include <algorithm>

#include <fmt/format.h>

#include "engine/base/lists.hpp"
#include "gui/editing/building.hpp"
#include "topologies/document/write.hpp"
#include "topologies/loading/what_if.hpp"

namespace nines {
namespace {

using Values = std::map<std::string, std::string>;

void add_values(Values& values, const std::string& head, const Settings& settings) {
  for (const auto& [key, setting] : settings.values) {
    const std::string name = head + key;
    // Which members a group has is told by the components that are gone or new.
    if (setting.is_default || key == "source" || key == "members" || key == "type") continue;
    if (const auto* const record = std::get_if<Settings>(&setting.value)) {
      add_values(values, name + " ", *record);
    } else if (const auto* const entries = std::get_if<std::vector<Entry>>(&setting.value)) {
      for (const Entry& entry : *entries) add_values(values, entry.name.name + " ", entry.settings);
    } else if (!setting.text.empty() && key != "domain") {
      values[name] = setting.text;
    }
  }
}

std::map<std::string, Values> values_of(const Topology& topology) {
  std::map<std::string, Values> all;
  for (const TopologyComponent& c : topology.components) {
    add_values(all[c.name], "", *c.settings);
    if (!c.domains.empty())
      all[c.name]["domain"] = topology.components[c.domains.front()].own_name();
  }
  for (const TopologyGroup& group : topology.groups)
    add_values(all[group.whole_name()], "", group.settings);
  for (const TopologyService& service : topology.services)
    add_values(all[service.name], "", service.settings);
  for (const TopologyWork& work : topology.work) add_values(all[work.name], "", work.settings);
  for (const TopologyCrew& crew : topology.crews) add_values(all[crew.name], "", crew.settings);
  return all;
}

Loaded loaded_like(const Loaded& design, const DocumentEdit& edit) {
  return load_topology(design.source.path(), edit.text(), design.files);
}

}  // namespace

Loaded without_part(const Loaded& design, const std::string& name) {
  Loaded less = changed(design, {.set = {}, .without = {name}}).loaded;
  if (less.topology || !less.draft) return less;
  WhatIf lowered{.set = {}, .without = {name}};
  for (const TopologyGroup& group : less.draft->groups) {
    if (!group.settings.given("need") || group.settings.at("need").text == "all") continue;
    const auto left = static_cast<double>(group.all_members().size());
    if (std::strtod(group.settings.at("need").text.c_str(), nullptr) > left)
      lowered.set.push_back(fmt::format("groups.{}.need={}", group.whole_name(), left));
  }
  return lowered.set.empty() ? less : changed(design, lowered).loaded;
}

Loaded with_one_more(const Loaded& design, const std::string& component) {
  DocumentEdit edit(design.source.text());
  return add_twin(edit, component).empty() ? Loaded{design.source} : loaded_like(design, edit);
}

Loaded with_double_load(const Loaded& design) {
  WhatIf doubled;
  for (const TopologyService& service : design.topology->services) {
    for (const char* const key : {"reads", "writes"}) {
      if (!service.has_workload() || !service.settings.record("workload").given(key)) continue;
      doubled.set.push_back(fmt::format("services.{}.workload.{}={:.6g}/s", service.name, key,
                                        2 * service.settings.record("workload").number(key)));
    }
  }
  return changed(design, doubled).loaded;
}

Loaded with_catalogue_part(const Loaded& design, const std::vector<std::string>& components,
                           const std::string& part) {
  DocumentEdit edit(write_yaml(*design.topology, design.files));
  for (const std::string& name : components) {
    const auto at = set_apart(edit, name) ? written_at(edit.root(), name) : std::nullopt;
    if (!at) return {design.source};
    edit.erase({at->section, at->key, "failures"});
    edit.set({at->section, at->key, "part"}, part);
  }
  return loaded_like(design, edit);
}

std::vector<Alteration> alterations(const Topology& from, const Topology& to) {
  std::map<std::string, Values> before = values_of(from);
  std::map<std::string, Values> after = values_of(to);
  std::vector<Alteration> found{{Alteration::Kind::gone, {}}, {Alteration::Kind::added, {}}};
  const auto add = [&](const std::string& name, const std::string& key, const std::string& was,
                       const std::string& is) {
    if (was == is) return;
    const auto alike = std::ranges::find_if(found, [&](const Alteration& a) {
      return a.key == key && a.before == was && a.after == is;
    });
    alike == found.end() ? found.push_back({Alteration::Kind::changed, {name}, key, was, is})
                         : alike->names.push_back(name);
  };
  for (auto& [name, values] : before) {
    if (!after.contains(name)) {
      found[0].names.push_back(name);
      continue;
    }
    for (const auto& [key, value] : after[name]) values.try_emplace(key);
    for (const auto& [key, value] : values) add(name, key, value, after[name][key]);
  }
  for (const auto& [name, values] : after) {
    if (!before.contains(name)) found[1].names.push_back(name);
  }
  std::erase_if(found, [](const Alteration& a) { return a.names.empty(); });
  return found;
}

}  // namespace nines
