#include "studies/study/plan_horizon.hpp"

#include <algorithm>
#include <cmath>

#include "models/mechanisms/failing.hpp"
#include "models/mechanisms/schedule.hpp"
#include "topologies/compiling/loads.hpp"

namespace nines {
namespace {

bool ages(const TopologyComponent& component) {
  const std::vector<Entry>& failures = component.failures();
  return std::ranges::any_of(failures, [](const Entry& mode) {
    const LawPtr life = life_of(mode.settings);
    return std::isfinite(life->mean()) && !life->memoryless_rate();
  });
}

bool is_bought(const TopologyComponent& component) {
  return component.settings->has("cost") &&
         component.settings->record("cost").number_or("buy", 0.0) > 0;
}

bool buys_spares(const TopologyCrew& crew) {
  return crew.settings.has("cost") && crew.settings.record("cost").number_or("spare", 0.0) > 0;
}

}  // namespace

void PlanHorizon::consider(const Topology& topology) {
  const auto any_component = [&](auto what) {
    return std::ranges::any_of(topology.components, what);
  };
  lifetime_s_ = std::max(lifetime_s_, topology.costs.lifetime_s);
  changes_ = changes_ || load_grows(topology) || has_stages(topology) || any_component(ages);
  buys_ = buys_ || any_component(is_bought) || std::ranges::any_of(topology.crews, buys_spares);
  once_ = once_ || comes_once(topology) ||
          std::ranges::any_of(topology.faults, [](const TopologyFault& fault) {
            return schedule_of(fault.settings).once();
          });
}

double PlanHorizon::length_s() const {
  return stated_s_ ? *stated_s_ : is_lifetime() ? lifetime_s_ : kYear_s;
}

double PlanHorizon::parts() const { return std::max(1.0, std::floor(length_s() / kYear_s)); }

}  // namespace nines
