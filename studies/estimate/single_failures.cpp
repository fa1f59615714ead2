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

// After a network partition, the order in which timeouts end may decide whether the service
// returns. So a failure in a network is also tried with random delays.
constexpr std::uint64_t kRandomAttempts = 8;
constexpr std::size_t kMostPartsForRaces = 200;

/// The ways in which a part fails. Each is a set of modes that fail together.
std::vector<std::vector<ModeId>> failures_of(const StructureElement& part, const Topology& topology,
                                             const System& system) {
  const Model& model = *system.model;
  const CompiledComponent& component = system.components[part.component];
  if (!part.struck.empty()) {
    const auto strike = std::ranges::find(
        component.modes, part.name.substr(component.name.size() + 1), &CompiledMode::name);
    std::vector<ModeId> modes;
    for (const std::size_t member : part.struck) {
      const std::vector<CompiledMode>& own = system.components[member].modes;
      modes.push_back(std::ranges::find(own, strike->strikes, &CompiledMode::name)->id);
    }
    return {modes};
  }
  const bool by_hand = has_no_law(topology.components[part.component]);
  const std::size_t written = topology.components[part.component].failures().size();
  std::vector<std::vector<ModeId>> all;
  for (std::size_t m = 0; m < component.modes.size(); ++m) {
    const CompiledMode& mode = component.modes[m];
    const bool comes = m < written && mode.strikes.empty() &&
                       std::isfinite(model.law(model.modes[index(mode.id)].life).mean());
    if (by_hand ? mode.name == kByHand : comes) all.push_back({mode.id});
  }
  return all;
}

Pause::Until end_of_pause(const std::string& wait) {
  using Until = Pause::Until;
  static const std::map<std::string, Until> kEnds{
      {"takeover", Until::failover},    {"by hand", Until::failover},
      {"newest copy", Until::failover}, {"failover", Until::failover},
      {"election", Until::election},    {"start", Until::restart},
      {"restart", Until::restart},      {"resync", Until::timeout},
      {"detection", Until::detection}};
  const auto known = kEnds.find(wait);
  return known == kEnds.end() ? Until::recovery : known->second;
}

/// Keeps the worst outcome of each part for one service.
class Findings {
 public:
  void add(const StructureElement& part, const std::string& mode, const TrialOutcome& outcome) {
    if (outcome.stays_down) {
      const std::string why = outcome.is_overloaded ? "the others have too little capacity"
                              : outcome.lacks_host  ? "no other host has room"
                              : mode.empty()
                                  ? "nothing takes over"
                                  : fmt::format("nothing takes over after its '{}' failure", mode);
      points_.try_emplace(part.name, ProvenPoint{part.component, part.name, why});
    } else if (outcome.down_s > 0 && outcome.down_s > pauses_[part.name].length_s) {
      pauses_[part.name] = {part.name, outcome.down_s, end_of_pause(outcome.waited_for)};
    }
  }

  SingleFailures sorted() const {
    SingleFailures all;
    for (const auto& [name, point] : points_) all.single_points.push_back(point);
    for (const auto& [name, pause] : pauses_) {
      if (!points_.contains(name)) all.pauses.push_back(pause);
    }
    // Rounding errors must not decide the order of equal pauses.
    std::ranges::stable_sort(all.pauses, std::greater<>(),
                             [](const Pause& pause) { return std::round(1e3 * pause.length_s); });
    return all;
  }

 private:
  std::map<std::string, ProvenPoint> points_;
  std::map<std::string, Pause> pauses_;
};

}  // namespace

const char* name_of(Pause::Until until) {
  constexpr std::array kNames{"failover", "election",  "restart",
                              "timeout",  "detection", "recovery"};
  return kNames.at(static_cast<std::size_t>(until));
}

std::vector<SingleFailures> simulate_single_failures(const Prepared& topology,
                                                     const std::atomic<bool>* interrupted) {
  const std::unique_ptr<System> with_extra_modes =
      std::ranges::any_of(topology.components, has_no_law)
          ? compile(topology, Laws::as_written, ByHand::yes)
          : nullptr;
  const System& system = with_extra_modes ? *with_extra_modes : topology.system();
  const std::vector<StructureElement> parts = parts_that_may_fail(topology);
  const bool may_race = topology.networked() && parts.size() <= kMostPartsForRaces;
  std::vector<Findings> findings(topology.services.size());
  for (const double start_s : times_of_interest(system)) {
    FailureTrial trial(system, start_s);
    for (const StructureElement& part : parts) {
      const std::vector<std::vector<ModeId>> failures = failures_of(part, topology, system);
      for (const std::vector<ModeId>& modes : failures) {
        stop_if(interrupted);
        const std::string& name = system.model->modes[index(modes.front())].name;
        const std::string mode = failures.size() > 1 ? name.substr(name.rfind('/') + 1) : "";
        for (std::uint64_t attempt = 0; attempt <= kRandomAttempts; ++attempt) {
          const std::vector<TrialOutcome>& outcomes = trial.fail_for_good(modes, attempt);
          for (std::size_t s = 0; s < findings.size(); ++s) {
            if (attempt == 0 || outcomes[s].stays_down) findings[s].add(part, mode, outcomes[s]);
          }
          if (!may_race || !trial.has_reacted()) break;
        }
      }
    }
  }
  std::vector<SingleFailures> all;
  for (const Findings& of_service : findings) all.push_back(of_service.sorted());
  return all;
}

Structure structure_of(const Topology& topology, std::size_t service, StructureQuestion question,
                       const SingleFailures& simulated) {
  question.single_points = simulated.single_points;
  return structure_of(topology, service, question);
}

}  // namespace nines
