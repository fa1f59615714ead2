#include "topologies/loading/ineffective_keys.hpp"

#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "topologies/features/failures/domains.hpp"
#include "topologies/features/failures/failures.hpp"

namespace nines {
namespace {

/// Decides whether a key has any effect on a component.
class IneffectiveKeyDetector {
 public:
  explicit IneffectiveKeyDetector(const Topology& topology) : topology_(topology) {
    for (const TopologyComponent& component : topology.components) {
      hosts_.insert(component.candidate_hosts.begin(), component.candidate_hosts.end());
    }
  }
  bool has_effect(std::string_view key, std::size_t c) const {
    const TopologyComponent& component = topology_.components[c];
    if (key == "room") return hosts_.count(c) > 0;
    if (key == "forwards") return link_ends_.count(c) > 0;
    if (key == "age" && component_asset(*component.spec).age_limits_life()) return true;
    if (key == "restart" && component.spec->dependencies.reserve) return true;
    if (key == "restart" && depends_on_failure_domain(topology_, component)) return true;
    return !component.failure_modes().empty() || scripted_or_fenced_components_.count(c) > 0;
  }

 private:
  const Topology& topology_;
  std::set<std::size_t> scripted_or_fenced_components_ = scripted_or_fenced_components(topology_);
  std::set<std::size_t> link_ends_ = topology_.link_endpoints();
  std::set<std::size_t> hosts_;
};

/// Removes `key` from the settings of `component`. For `cost`, removes only `cost.repair`.
void drop_key(TopologyComponent& component, const std::string& key) {
  auto copy = std::make_shared<Settings>(*component.source);
  Setting& setting = copy->values.at(key);
  if (key == "cost") {
    std::get<Settings>(setting.value).values.erase("repair");
  } else if (key == "age") {
    setting.value = 0.0;
    setting.is_default = true;
  } else {
    copy->values.erase(key);
  }
  if (key == "forwards") component.forwards_traffic = false;
  component.spec = std::make_shared<ComponentSpec>(read_spec<ComponentSpec>(*copy));
  component.source = std::move(copy);
}

/// Keeps `cost.owned: N` (already bought) only on the first N components of a name range.
void limit_already_owned_count(std::vector<TopologyComponent>& components) {
  std::map<SourceMap, std::pair<SourceMap, std::shared_ptr<const ComponentSpec>>> without_owned;
  for (TopologyComponent& component : components) {
    const MapField<CostSpec>& cost = component.spec->cost;
    if (!cost || !cost->owned || static_cast<int>(component.position_in_name_range) < *cost->owned)
      continue;
    auto& [source, spec] = without_owned[component.source];
    if (!source) {
      auto copy = std::make_shared<Settings>(*component.source);
      std::get<Settings>(copy->values.at("cost").value).values.erase("owned");
      spec = std::make_shared<ComponentSpec>(read_spec<ComponentSpec>(*copy));
      source = std::move(copy);
    }
    component.source = source;
    component.spec = spec;
  }
}

}  // namespace

void drop_ineffective_keys(Topology& topology) {
  std::vector<TopologyComponent>& components = topology.components;
  std::optional<IneffectiveKeyDetector> effects;
  for (std::size_t begin = 0, end = 0; begin < components.size(); begin = end) {
    const std::shared_ptr<const Settings> settings = components[begin].source;
    for (end = begin + 1; end < components.size() && components[end].source == settings;) ++end;
    for (const char* key : {"age", "restart", "forwards", "room", "cost"}) {
      if (end - begin < 2 || !settings->is_explicit(key)) continue;
      if (!effects) effects.emplace(topology);
      std::vector<std::size_t> unaffected;
      for (std::size_t c = begin; c < end; ++c) {
        if (!effects->has_effect(key, c)) unaffected.push_back(c);
      }
      if (unaffected.size() == end - begin) continue;  // `validate` reports a wholly useless key
      for (const std::size_t c : unaffected) drop_key(components[c], key);
    }
  }
  limit_already_owned_count(components);
}

}  // namespace nines
