// Keys that do nothing for a component.
#include <algorithm>
#include <optional>

#include "topologies/reading/validate.hpp"

namespace nines {

bool has_power(const Topology& topology, const TopologyComponent& component) {
  return !component.domains.empty() ||
         std::ranges::any_of(component.needs, [&](const Clause& clause) {
           return std::ranges::all_of(clause, [&](const Ref ref) {
             return !ref.group && topology.components[ref.index].is(Part::domain);
           });
         });
}

std::set<std::size_t> made_to_fail(const Topology& topology) {
  std::set<std::size_t> all;
  for (const TopologyFault& fault : topology.faults) all.insert(fault.component);
  for (const TopologyGroup& group : topology.groups) {
    if (!group.settings.truth("fencing") && !group.settings.truth("resets")) continue;
    for (const std::size_t c : group.components()) all.insert(c);
  }
  return all;
}

namespace {

/// What decides whether a key does something for a component.
class Effects {
 public:
  explicit Effects(const Topology& topology) : topology_(topology) {
    for (const TopologyComponent& component : topology.components) {
      hosts_.insert(component.hosts.begin(), component.hosts.end());
    }
  }
  bool has(std::string_view key, std::size_t c) const {
    const TopologyComponent& component = topology_.components[c];
    if (key == "room") return hosts_.count(c) > 0;
    if (key == "forwards") return linked_.count(c) > 0;
    if (key == "restart" && has_power(topology_, component)) return true;
    return !component.failures().empty() || stopped_.count(c) > 0;
  }

 private:
  const Topology& topology_;
  std::set<std::size_t> stopped_ = made_to_fail(topology_);
  std::set<std::size_t> linked_ = topology_.linked();
  std::set<std::size_t> hosts_;
};

/// As if the key, or `repair` of `cost`, had not been written.
void drop(TopologyComponent& component, const std::string& key) {
  auto changed = std::make_shared<Settings>(*component.settings);
  Setting& setting = changed->values.at(key);
  if (key == "cost") {
    std::get<Settings>(setting.value).values.erase("repair");
  } else if (key == "age") {
    setting.value = 0.0;
    setting.is_default = true;
  } else {
    changed->values.erase(key);
  }
  if (key == "forwards") component.forwards = false;
  component.settings = std::move(changed);
}

/// `owned` stays with the first components of a range, as many as it says.
void drop_owned_of_others(std::vector<TopologyComponent>& all) {
  std::map<std::shared_ptr<const Settings>, std::shared_ptr<const Settings>> not_owned;
  for (TopologyComponent& component : all) {
    if (!component.settings->has("cost")) continue;
    const Settings& cost = component.settings->record("cost");
    if (!cost.has("owned") || static_cast<double>(component.number_in_range) < cost.number("owned"))
      continue;
    std::shared_ptr<const Settings>& shared = not_owned[component.settings];
    if (!shared) {
      auto changed = std::make_shared<Settings>(*component.settings);
      std::get<Settings>(changed->values.at("cost").value).values.erase("owned");
      shared = std::move(changed);
    }
    component.settings = shared;
  }
}

}  // namespace

void drop_idle_keys(Topology& topology) {
  std::vector<TopologyComponent>& all = topology.components;
  std::optional<Effects> effects;
  for (std::size_t begin = 0, end = 0; begin < all.size(); begin = end) {
    const std::shared_ptr<const Settings> settings = all[begin].settings;
    for (end = begin + 1; end < all.size() && all[end].settings == settings;) ++end;
    for (const char* key : {"age", "restart", "forwards", "room", "cost"}) {
      if (end - begin < 2 || !settings->given(key)) continue;
      if (!effects) effects.emplace(topology);
      std::vector<std::size_t> idle;
      for (std::size_t c = begin; c < end; ++c) {
        if (!effects->has(key, c)) idle.push_back(c);
      }
      if (idle.size() == end - begin) continue;  // for none of them: that is told
      for (const std::size_t c : idle) drop(all[c], key);
    }
  }
  drop_owned_of_others(all);
}

}  // namespace nines
