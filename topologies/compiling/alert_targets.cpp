#include "topologies/compiling/alert_targets.hpp"

#include <algorithm>
#include <stdexcept>

#include <fmt/format.h>

namespace nines {
namespace {

class AlertTargetBuilder {
 public:
  AlertTargetBuilder(const Topology& topology, const TopologyAlert& alert,
                     const std::function<SignalId(EntityRef)>& availability_of,
                     const System& system)
      : topology_(topology), alert_(alert), availability_of_(availability_of), system_(system) {}

  std::vector<AlertTarget> build() const {
    std::vector<AlertTarget> targets;
    for (const EntityRef ref : alert_.watched_entities) {
      if (alert_.settings.has("lag_above")) {
        add_replica_targets(ref, targets);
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
  AlertTarget component_target(EntityRef ref) const {
    const CompiledComponent& component = system_.components[ref.index];
    AlertTarget target;
    add_support(&component, target.dependencies.components);
    AlertCondition& watched = target.watched;
    watched.name = component.name;
    watched.is_healthy = availability_of_(ref);
    watched.up = component.up;
    for (const CompiledMode& mode : component.modes) {
      using Shows = CompiledMode::FailureSign;
      const bool times_out = mode.sign == Shows::hangs || mode.sign == Shows::silent;
      if (times_out && mode.takes_down()) watched.timeout_modes.push_back(mode.id);
    }
    for (const SignalId signal : {component.is_present, component.in_service}) {
      if (signal != kNone<SignalId>) watched.expected_up.push_back(signal);
    }
    return target;
  }

  AlertTarget group_target(EntityRef ref) const {
    const CompiledGroup& group = system_.groups[ref.index];
    AlertTarget target;
    target.dependencies.add(group);
    AlertCondition& watched = target.watched;
    watched.name = group.name;
    if (!alert_.settings.has("utilisation_above")) {
      watched.is_healthy = availability_of_(ref);
      return target;
    }
    const double threshold = alert_.settings.number("utilisation_above");
    for (const CompiledService& service : system_.services) {
      for (const auto& [used_group, first] : service.group_usages) {
        if (used_group != &group) continue;
        watched.evaluation = service.evaluation;
        watched.exceeds_threshold = [evaluation = service.evaluation, first_number = first,
                                     threshold](const StateView& state) {
          const GroupUsage use = GroupUsage::read(state, evaluation, first_number);
          return use.busy > threshold * use.serving;
        };
        return target;
      }
    }
    return target;
  }

  /// Adds a target for each replica that can lag. Each also depends on the whole network.
  void add_replica_targets(EntityRef ref, std::vector<AlertTarget>& targets) const {
    const CompiledGroup& group = system_.groups[ref.index];
    DependencySet dependencies;
    dependencies.add(group);
    for (std::size_t c = 0; c < topology_.components.size(); ++c) {
      if (carries_replication(topology_.components[c]))
        add_support(&system_.components[c], dependencies.components);
    }
    const std::size_t old_size = targets.size();
    for (const CompiledGroup::Member& member : group.members) {
      if (member.is_lagging == kNone<CellId>) continue;
      targets.push_back({{}, dependencies});
      targets.back().watched.name = member.name();
      targets.back().watched.missing_writes = member.is_lagging;
    }
    if (targets.size() > old_size) return;
    throw std::invalid_argument(
        fmt::format("alert '{}': no member of '{}' ever lags behind the "
                    "others",
                    alert_.name, group.name));
  }

  AlertTarget service_target(std::size_t s) const {
    const CompiledService& service =
        *std::ranges::find_if(system_.services, [&](const auto& compiled) {
          return !compiled.parent && compiled.name == topology_.services[s].name;
        });
    AlertTarget target;
    target.dependencies = dependencies_of(topology_, system_, service);
    AlertCondition& watched = target.watched;
    watched.name = service.name;
    const bool is_latency = alert_.settings.has("latency_above");
    if (!is_latency && !alert_.settings.has("failing_above")) {
      watched.is_healthy = service.available;
      return target;
    }
    const double threshold = alert_.settings.number(is_latency ? "latency_above" : "failing_above");
    watched.evaluation = service.evaluation;
    watched.exceeds_threshold = [evaluation = service.evaluation,
                                 first_number = service.first_number, is_latency,
                                 threshold](const StateView& state) {
      const double offered = state.number(evaluation, first_number);
      const double served = state.number(evaluation, first_number + ServiceNumbers::kServed);
      if (is_latency)
        return served > 0 &&
               state.number(evaluation, first_number + ServiceNumbers::kResponse) > threshold;
      return offered - served > threshold * offered;
    };
    return target;
  }

  const Topology& topology_;
  const TopologyAlert& alert_;
  const std::function<SignalId(EntityRef)>& availability_of_;
  const System& system_;
};

}  // namespace

bool carries_replication(const TopologyComponent& component) {
  return component.has_network_role(NetworkRole::link) ||
         component.has_network_role(NetworkRole::forwarder) ||
         component.has_network_role(NetworkRole::stream);
}

DependencySet dependencies_of(const Topology& topology, const System& system,
                              const CompiledService& service) {
  DependencySet dependencies;
  const SupportSet::ComponentList components = service.support.in_name_order();
  dependencies.components.insert(components.begin(), components.end());
  const std::string& parent_name =
      service.parent ? system.services[*service.parent].name : service.name;
  for (const TopologyService& config : topology.services) {
    if (config.name != parent_name) continue;
    for (const std::size_t g : config.groups()) dependencies.add(system.groups[g]);
  }
  return dependencies;
}

std::vector<AlertTarget> alert_targets(const Topology& topology, const TopologyAlert& alert,
                                       const std::function<SignalId(EntityRef)>& availability_of,
                                       const System& system) {
  return AlertTargetBuilder(topology, alert, availability_of, system).build();
}

}  // namespace nines
