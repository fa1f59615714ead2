#include "studies/estimate/single_failures.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <map>
#include <set>

#include <fmt/format.h>

#include "engine/base/interrupted.hpp"
#include "studies/estimate/failure_trial.hpp"

namespace nines {
namespace {

// After a network partition, the order in which timeouts expire may decide whether the service
// recovers. So in a topology with links, failures are also tried with random delays.
constexpr std::uint64_t kRandomDelayAttempts = 8;
constexpr std::size_t kMaxElementsForRandomDelays = 200;

/// Returns the ways in which `element` can fail. Each is a set of modes that fail together.
std::vector<std::vector<ModeId>> failure_scenarios(const StructureElement& element,
                                                   const Topology& topology, const System& system) {
  const Model& model = *system.model;
  const CompiledComponent& component = system.components[element.component];
  if (!element.struck_members.empty()) {
    const auto common_cause = std::ranges::find(
        component.modes, element.name.substr(component.name.size() + 1), &CompiledMode::name);
    std::vector<ModeId> modes;
    for (const std::size_t member : element.struck_members) {
      const std::vector<CompiledMode>& member_modes = system.components[member].modes;
      modes.push_back(
          std::ranges::find(member_modes, common_cause->common_cause_mode, &CompiledMode::name)
              ->id);
    }
    return {modes};
  }
  const bool needs_injected_fault = lacks_failure_data(topology.components[element.component]);
  const std::size_t declared_count = topology.components[element.component].failure_modes().size();
  std::vector<std::vector<ModeId>> all;
  for (std::size_t m = 0; m < component.modes.size(); ++m) {
    const CompiledMode& mode = component.modes[m];
    const bool can_occur =
        m < declared_count && mode.common_cause_mode.empty() &&
        std::isfinite(model.distribution(model.modes[index(mode.id)].lifetime).mean());
    if (needs_injected_fault ? mode.name == kManualFaultMode : can_occur) all.push_back({mode.id});
  }
  return all;
}

ServicePause::EndedBy pause_end_for_wait(const std::string& wait) {
  using EndedBy = ServicePause::EndedBy;
  static const std::map<std::string, EndedBy> kEndByWait{
      {"takeover", EndedBy::failover},    {"by hand", EndedBy::failover},
      {"newest copy", EndedBy::failover}, {"failover", EndedBy::failover},
      {"election", EndedBy::election},    {"start", EndedBy::restart},
      {"restart", EndedBy::restart},      {"resync", EndedBy::timeout},
      {"detection", EndedBy::detection}};
  const auto found = kEndByWait.find(wait);
  return found == kEndByWait.end() ? EndedBy::recovery : found->second;
}

/// Keeps the worst outcome of each element's failure, for one service.
class SingleFailureCollector {
 public:
  void add(const StructureElement& element, const std::string& mode, const TrialOutcome& outcome) {
    if (outcome.stays_down) {
      const std::string reason =
          outcome.is_overloaded ? "the others have too little capacity"
          : outcome.lacks_host  ? "no other host has room"
          : mode.empty()        ? "nothing takes over"
                                : fmt::format("nothing takes over after its '{}' failure", mode);
      spofs_.try_emplace(element.name, SimulatedSpof{element.component, element.name, reason});
    } else if (outcome.downtime_s > 0 && outcome.downtime_s > pauses_[element.name].duration_s) {
      pauses_[element.name] = {element.name, outcome.downtime_s,
                               pause_end_for_wait(outcome.wait_reason)};
    }
  }

  SingleFailures sorted_results() const {
    SingleFailures all;
    for (const auto& [name, spof] : spofs_) all.spofs.push_back(spof);
    for (const auto& [name, pause] : pauses_) {
      if (!spofs_.contains(name)) all.pauses.push_back(pause);
    }
    // Rounding errors must not decide the order of equal pauses.
    std::ranges::stable_sort(all.pauses, std::greater<>(), [](const ServicePause& pause) {
      return std::round(1e3 * pause.duration_s);
    });
    return all;
  }

 private:
  std::map<std::string, SimulatedSpof> spofs_;
  std::map<std::string, ServicePause> pauses_;
};

}  // namespace

const char* name_of(ServicePause::EndedBy ended_by) {
  constexpr std::array kNames{"failover", "election",  "restart",
                              "timeout",  "detection", "recovery"};
  return kNames.at(static_cast<std::size_t>(ended_by));
}

std::vector<SingleFailures> simulate_single_failures(const PreparedTopology& topology,
                                                     const std::atomic<bool>* interrupted) {
  const std::unique_ptr<System> with_extra_modes =
      std::ranges::any_of(topology.components, lacks_failure_data)
          ? compile(topology, DistributionForm::as_written, ManualFaults::yes)
          : nullptr;
  const System& system = with_extra_modes ? *with_extra_modes : topology.system();
  const std::vector<StructureElement> elements = spof_candidates(topology);
  const bool may_race = topology.has_links() && elements.size() <= kMaxElementsForRandomDelays;
  std::vector<SingleFailureCollector> collectors(topology.services.size());
  for (const double start_s : trial_start_times(system)) {
    FailureTrial trial(system, start_s);
    for (const StructureElement& element : elements) {
      const std::vector<std::vector<ModeId>> failures =
          failure_scenarios(element, topology, system);
      for (const std::vector<ModeId>& modes : failures) {
        throw_if_interrupted(interrupted);
        const std::string& name = system.model->modes[index(modes.front())].name;
        const std::string mode = failures.size() > 1 ? name.substr(name.rfind('/') + 1) : "";
        for (std::uint64_t attempt = 0; attempt <= kRandomDelayAttempts; ++attempt) {
          const std::vector<TrialOutcome>& outcomes = trial.fail_permanently(modes, attempt);
          for (std::size_t s = 0; s < collectors.size(); ++s) {
            if (attempt == 0 || outcomes[s].stays_down)
              collectors[s].add(element, mode, outcomes[s]);
          }
          if (!may_race || !trial.has_reacted()) break;
        }
      }
    }
  }
  std::vector<SingleFailures> all;
  for (const SingleFailureCollector& collector : collectors)
    all.push_back(collector.sorted_results());
  return all;
}

StructuralAnalysis structure_with_spofs(const Topology& topology, std::size_t service,
                                        StructureOptions options, const SingleFailures& simulated) {
  options.simulated_spofs = simulated.spofs;
  return analyse_structure(topology, service, options);
}

}  // namespace nines
