// Tests invariants that must hold for any topology, on generated ones of all policies.
#include <map>

#include "models/measures/summary_bytes.hpp"
#include "models/mechanisms/failures/failure_modes.hpp"
#include "models/mechanisms/operators/queueing_crew.hpp"
#include "studies/simulation/estimate/named_estimates.hpp"
#include "tests/models/generated/properties.hpp"
#include "tests/support/support.hpp"
#include "topologies/document/write.hpp"
#include "topologies/loading/trim.hpp"

namespace nines::test::topology_invariants_test {
namespace {

TEST(GeneratedTopologies, SLOW_GiveTheSameResultsAfterAYamlRoundTrip) {
  check_property(
      [](const Topology& topology) -> std::string {
        const std::string fingerprint = result_fingerprint(topology);
        const std::string yaml = to_expanded_yaml_text(topology);
        const LoadResult reloaded = load_topology("again.yaml", yaml, {});
        if (!reloaded.topology) return format_diagnostics(reloaded.errors, reloaded.source);
        if (reloaded.topology->input_hash != topology.input_hash) return "another hash:\n" + yaml;
        if (to_expanded_yaml_text(*reloaded.topology) != yaml) return "another text:\n" + yaml;
        if (result_fingerprint(*reloaded.topology) != fingerprint) return "other figures:\n" + yaml;
        const Topology trimmed = *filter_topology_events(
            std::make_shared<LazilyCompiledTopology>(topology), {.failures_only = true});
        const bool was_trimmed = trimmed.input_hash != topology.input_hash;
        return result_fingerprint(trimmed) == fingerprint || was_trimmed
                   ? ""
                   : "other figures if untouched";
      },
      quick_or_long(200U, 5000U));
}

TEST(GeneratedTopologies, HaveADifferentInputHashIfTheirResultsDiffer) {
  const std::vector<Policy>& policies = all_policies();
  int changed = 0;
  for (std::uint64_t seed = 0; seed < quick_or_long(200U, 5000U); ++seed) {
    GeneratedTopology generated(seed, policies[seed % policies.size()], 8);
    const Topology before = generated.topology();
    for (int i = 0; i < 4; ++i) {
      if (!generated.mutate_random_value()) continue;
      ++changed;
      if (generated.topology().input_hash != before.input_hash) continue;
      EXPECT_TRUE(result_fingerprint(generated.topology()) == result_fingerprint(before))
          << to_expanded_yaml_text(before) << "\n"
          << to_expanded_yaml_text(generated.topology());
    }
  }
  EXPECT_GT(changed, 250);
}

/// Tracks the start time of each open incident: a failure that is not yet repaired, or a release
/// that was stopped and is not yet rolled back.
class OpenIncidentTracker final : public Observer {
 public:
  explicit OpenIncidentTracker(const Model& model) : model_(model) {}
  void on_run_begin(const ObserverRunView& snapshot) override {
    ++snapshot.control.instant_end_subscriber_count;
  }
  void on_instant_end(const ObserverRunView& snapshot) override {
    for (std::uint32_t m = 0; m < model_.failure_modes.size(); ++m) {
      update_incident(model_.failure_modes[m].name, snapshot.state.has_failed(FailureModeId(m)),
                      snapshot.time_s);
    }
    for (std::uint32_t c = 0; c < model_.variables.size(); ++c) {
      if (!model_.variables[c].name.ends_with("/stage")) continue;
      constexpr int kStopped = 2;
      update_incident(model_.variables[c].name, snapshot.state.variable(VariableId(c)) == kStopped,
                      snapshot.time_s);
    }
  }
  /// Returns an incident that operators know of and that started before `t_s`, or "" if none.
  std::string known_incident_open_since_before(double t_s, const StateView& state) const {
    for (const auto& [incident, start_s] : incident_start_times_s_) {
      if (start_s < t_s && !is_unnoticed(incident, state)) return incident;
    }
    return "";
  }

 private:
  void update_incident(const std::string& incident, bool is_open, double t_s) {
    is_open ? static_cast<void>(incident_start_times_s_.emplace(incident, t_s))
            : static_cast<void>(incident_start_times_s_.erase(incident));
  }
  bool is_unnoticed(const std::string& mode, const StateView& state) const {
    for (std::uint32_t c = 0; c < model_.variables.size(); ++c) {
      if (!model_.variables[c].name.ends_with("/" + mode + "/state")) continue;
      return IncidentPhase(state.variable(VariableId(c))) == IncidentPhase::unnoticed;
    }
    return false;
  }
  const Model& model_;
  std::map<std::string, double> incident_start_times_s_;
};

bool has_hourly_false_alarms(const TopologyAlert& alert) {
  return alert.spec.false_alarms && alert.spec.false_alarms->mean() <= kHour_s;
}

/// Generated repairs take weeks at most. Skips topologies where `repair_starts` can delay one.
TEST(GeneratedTopologies, SLOW_EventuallyResolveEveryIncidentThatOperatorsKnowOf) {
  check_property([](const Topology& topology) -> std::string {
    for (const TopologyComponent& c : topology.components) {
      if (!c.repair_preconditions_by_mode.empty()) return "";
      // Skip overloaded crews: they never get to the repairs with the lowest priority.
      for (const FailureSpec& mode : c.failure_modes()) {
        if (mode.repair && time_to_repair_of(mode)->mean() > time_to_failure_of(mode)->mean())
          return "";
      }
    }
    // False alarms overload a crew too, if they arrive faster than it can diagnose them.
    if (std::ranges::any_of(topology.alerts, has_hourly_false_alarms)) return "";
    for (const TopologyExperiment& experiment :
         topology.chaos_experiments) {  // skip back-to-back experiments
      const ScheduleSpec& when = *experiment.spec.when;
      if (experiment.spec.duration->mean() >= when.every_s.value_or(kYear_s)) return "";
    }
    const auto system = compile(topology);
    OpenIncidentTracker incidents(*system->model);
    Simulator simulator(*system->model, {}, {&incidents});
    simulator.begin_run(0);
    simulator.advance(400 * kDay_s);
    return incidents.known_incident_open_since_before(200 * kDay_s, simulator);
  });
}

/// Returns `topology` with faults that take down the first member of group "a", or all its members,
/// from day 10 onwards.
Topology with_permanent_faults(const Topology& topology, bool all_members) {
  std::string faults;
  for (const TopologyComponent& c : topology.components) {
    if (!c.name.starts_with("a-") || (!all_members && !faults.empty())) continue;
    faults += fmt::format("  - {{at: 10d, component: {}, for: 100y}}\n", c.name);
  }
  std::string text = to_expanded_yaml_text(topology);
  const std::string section = "faults:\n";
  const std::size_t section_at = text.find("\n" + section);
  section_at == std::string::npos ? text += section + faults
                                  : text.insert(section_at + 1 + section.size(), faults);
  return topology_from_yaml(text);
}

/// Returns true if the only maintenance takes one member of a group at a time and waits for failed
/// members. With `failed_first`, it takes any number of members that are down anyway.
bool maintenance_waits_for_failed_members(const Topology& topology) {
  if (topology.planned_work.size() != 1) return false;
  const PlannedWork& work = topology.planned_work[0];
  return work.components_by_target.size() > 1 && work.spec.waits.is(true) &&
         work.spec.at_a_time->value == 1 && !work.spec.rolling &&
         *work.spec.order != UpdateOrder::failed_first;
}

TEST(GeneratedTopologies, NeverTreatAPermanentlyFailedMemberAsUsable) {
  check_property([](const Topology& topology) -> std::string {
    const auto group = std::find_if(topology.groups.begin(), topology.groups.end(),
                                    [](const auto& g) { return g.name.starts_with("a"); });
    const bool autoscales = group->spec.scaling.has_value();
    for (const bool all_members : {false, true}) {
      const Topology faulted = with_permanent_faults(topology, all_members);
      const auto system = compile(faulted);
      Simulator simulator(*system->model, {}, {});
      simulator.begin_run(0);
      for (int day = 20; day < 60 && !autoscales; ++day) {
        simulator.advance(day * kDay_s);
        bool is_first_member = true;
        for (const CompiledComponent& c : system->components) {
          if (!c.name.starts_with("a-")) continue;
          if ((is_first_member || all_members) && simulator.value(c.usable))
            return c.name + " is usable";
          if (!is_first_member && !all_members && c.in_service != kNone<SignalId> &&
              maintenance_waits_for_failed_members(faulted) && !simulator.value(c.in_service)) {
            return c.name + " is away for work, though the first is missing";
          }
          is_first_member = false;
        }
        if (all_members && !group->policy->is_look_aside_cache &&
            simulator.value(system->services[0].available)) {
          return "nobody serves";
        }
      }
    }
    return "";
  });
}

}  // namespace
}  // namespace nines::test::topology_invariants_test
