#include "topologies/features/operators/alert_targets.hpp"

#include <algorithm>
#include <stdexcept>

#include <fmt/format.h>

namespace nines {
namespace {

class AlertTargetBuilder {
 public:
  AlertTargetBuilder(const Topology& topology, const TopologyAlert& alert,
                     const std::function<SignalId(ComponentOrGroupRef)>& availability_of,
                     const System& system)
      : topology_(topology), alert_(alert), availability_of_(availability_of), system_(system) {}

  std::vector<AlertTarget> build() const {
    std::vector<AlertTarget> targets;
    for (const ComponentOrGroupRef ref : alert_.watched_components_and_groups) {
      if (alert_.spec.lag_above_s) {
        add_replication_lag_targets(ref, targets);
      } else if (ref.is_group) {
        targets.push_back(group_target(ref));
      } else if (system_.components[ref.index].id != kNone<ComponentId>) {  // clients never fail
        targets.push_back(component_target(ref));
      }
    }
    for (const std::size_t s : alert_.watched_services) targets.push_back(service_target(s));
    return targets;
  }

 private:
  AlertTarget component_target(ComponentOrGroupRef ref) const {
    const CompiledComponent& component = system_.components[ref.index];
    AlertTarget target;
    add_with_dependencies(&component, target.dependencies.components);
    AlertCondition& watched = target.condition;
    watched.target_name = component.name;
    watched.target_healthy = availability_of_(ref);
    watched.component_up = component.up;
    for (const CompiledFailureMode& mode : component.failure_modes) {
      using Shows = CompiledFailureMode::FailureSymptom;
      const bool times_out = mode.symptom == Shows::hangs || mode.symptom == Shows::silent;
      if (times_out && mode.takes_component_down()) watched.scrape_timeout_modes.push_back(mode.id);
    }
    for (const SignalId signal : {component.is_provisioned, component.in_service}) {
      if (signal != kNone<SignalId>) watched.not_silenced_signals.push_back(signal);
    }
    return target;
  }

  AlertTarget group_target(ComponentOrGroupRef ref) const {
    const CompiledGroup& group = system_.groups[ref.index];
    AlertTarget target;
    target.dependencies.add(group);
    AlertCondition& watched = target.condition;
    watched.target_name = group.name;
    if (!alert_.spec.utilisation_above) {
      watched.target_healthy = availability_of_(ref);
      return target;
    }
    const double threshold = *alert_.spec.utilisation_above;
    for (const CompiledService& service : system_.services) {
      for (const auto& [used_group, first] : service.group_usage_offsets) {
        if (used_group != &group) continue;
        watched.metric_source = service.metrics_source;
        watched.exceeds_threshold = [evaluation = service.metrics_source, first_number = first,
                                     threshold](const StateView& state) {
          const GroupUsage use = GroupUsage::read_from_state(state, evaluation, first_number);
          return use.busy_member_equivalents > threshold * use.up_member_count;
        };
        return target;
      }
    }
    return target;
  }

  /// Adds an alert target for each replica that can lag. Each depends on the whole network too.
  void add_replication_lag_targets(ComponentOrGroupRef ref,
                                   std::vector<AlertTarget>& targets) const {
    const CompiledGroup& group = system_.groups[ref.index];
    DependencySet dependencies;
    dependencies.add(group);
    for (std::size_t c = 0; c < topology_.components.size(); ++c) {
      if (can_carry_replication_traffic(topology_.components[c]))
        add_with_dependencies(&system_.components[c], dependencies.components);
    }
    const std::size_t old_size = targets.size();
    for (const CompiledGroup::Member& member : group.members) {
      if (member.is_lagging == kNone<VariableId>) continue;
      targets.push_back({{}, dependencies});
      targets.back().condition.target_name = member.name();
      targets.back().condition.replica_is_behind = member.is_lagging;
    }
    if (targets.size() > old_size) return;
    throw std::invalid_argument(
        fmt::format("alert '{}' can never fire: no member of '{}' can lag behind the others",
                    alert_.name, group.name));
  }

  AlertTarget service_target(std::size_t service_index) const {
    const CompiledService& service =
        *std::ranges::find_if(system_.services, [&](const auto& compiled) {
          return !compiled.parent_service_index &&
                 compiled.name == topology_.services[service_index].name;
        });
    AlertTarget target;
    target.dependencies = dependencies_of(topology_, system_, service);
    AlertCondition& watched = target.condition;
    watched.target_name = service.name;
    const bool is_latency = alert_.spec.latency_above_s.has_value();
    if (!is_latency && !alert_.spec.failing_above) {
      watched.target_healthy = service.available;
      return target;
    }
    const double threshold = is_latency ? *alert_.spec.latency_above_s : *alert_.spec.failing_above;
    watched.metric_source = service.metrics_source;
    watched.exceeds_threshold = [evaluation = service.metrics_source,
                                 first_number = service.metrics_offset, is_latency,
                                 threshold](const StateView& state) {
      const double offered = state.numeric_output(evaluation, first_number);
      const double served =
          state.numeric_output(evaluation, first_number + ServiceStateMetrics::kServedRateOffset);
      if (is_latency) {
        return served > 0 &&
               state.numeric_output(
                   evaluation, first_number + ServiceStateMetrics::kMeanResponseOffset) > threshold;
      }
      return offered - served > threshold * offered;
    };
    return target;
  }

  const Topology& topology_;
  const TopologyAlert& alert_;
  const std::function<SignalId(ComponentOrGroupRef)>& availability_of_;
  const System& system_;
};

}  // namespace

bool can_carry_replication_traffic(const TopologyComponent& component) {
  return component.has_network_role(NetworkRole::link) ||
         component.has_network_role(NetworkRole::forwarder) ||
         component.has_network_role(NetworkRole::stream);
}

DependencySet dependencies_of(const Topology& topology, const System& system,
                              const CompiledService& service) {
  DependencySet dependencies;
  const RelevantComponents::ComponentList components = service.relevant_components.in_name_order();
  dependencies.components.insert(components.begin(), components.end());
  const std::string& parent_name = service.parent_service_index
                                       ? system.services[*service.parent_service_index].name
                                       : service.name;
  for (const TopologyService& config : topology.services) {
    if (config.name != parent_name) continue;
    for (const std::size_t g : config.groups()) dependencies.add(system.groups[g]);
  }
  return dependencies;
}

std::vector<AlertTarget> alert_targets(
    const Topology& topology, const TopologyAlert& alert,
    const std::function<SignalId(ComponentOrGroupRef)>& availability_of, const System& system) {
  return AlertTargetBuilder(topology, alert, availability_of, system).build();
}

}  // namespace nines
