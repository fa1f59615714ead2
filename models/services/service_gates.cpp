#include "models/services/service_gates.hpp"

#include <utility>

#include <fmt/format.h>

namespace nines {
namespace {

/// Returns a service that is available while all `required` signals are true.
CompiledService make_and_gate_service(const ServiceWiring& spec,
                                      const std::vector<SignalId>& required,
                                      RelevantComponents support, ModelBuilder& model) {
  CompiledService service;
  service.name = spec.name;
  service.parent_service_index = spec.parent_service_index;
  service.available =
      model.add_gate("service/" + spec.name, static_cast<int>(required.size()), required);
  service.available_with_instant_failover = service.available;
  service.downtime_phases = collect_downtime_phases(spec);
  service.relevant_components = std::move(support);
  return service;
}

}  // namespace

SignalId add_min_healthy_gate(const std::string& name, const CompiledGroup& group,
                              const std::vector<SignalId>& members, ModelBuilder& model) {
  if (group.members_per_set == 0) return model.add_gate(name, group.min_healthy, members);
  const auto size = static_cast<std::ptrdiff_t>(group.members_per_set);
  std::vector<SignalId> sets;
  for (auto first = members.begin(); first != members.end(); first += size) {
    sets.push_back(model.add_gate(fmt::format("{}/set {}", name, sets.size() + 1),
                                  group.min_healthy, std::vector<SignalId>(first, first + size)));
  }
  return model.all_of(name, sets);
}

CompiledService compile_service_as_gates(const ServiceWiring& spec, ModelBuilder& model) {
  std::vector<SignalId> required = spec.availability_conditions;
  ComponentSet support(spec.depends_on.begin(), spec.depends_on.end());
  int number = 0;
  for (const ServiceWiring::Path& path : spec.paths) {
    for (const ServiceWiring::Step& step : path.steps) {
      std::vector<SignalId> available;
      for (const CompiledGroup* group : step.groups) {
        available.push_back(group->is_available);
        add_with_dependencies(group, support);
      }
      if (step.kind != ServingGraph::RouteStep::Kind::any) {
        required.insert(required.end(), available.begin(), available.end());
      } else {
        required.push_back(
            model.add_gate(fmt::format("service/{}/any-{}", spec.name, ++number), 1, available));
      }
    }
  }
  return make_and_gate_service(spec, required, RelevantComponents(fallible_components(support)),
                               model);
}

CompiledService compile_single_group_service(const ServiceWiring& spec, const CompiledGroup& group,
                                             const std::vector<SignalId>& reachable,
                                             const RelevantComponentFinder& network,
                                             ModelBuilder& model) {
  std::vector<SignalId> members;
  std::vector<const CompiledComponent*> ends{spec.client};
  for (std::size_t m = 0; m < group.members.size(); ++m) {
    const CompiledGroup::Member& member = group.members[m];
    ends.push_back(member.component);
    std::vector<SignalId> member_inputs{member.usable, reachable[m]};
    member_inputs.insert(member_inputs.end(), member.conditions.begin(), member.conditions.end());
    members.push_back(model.add_gate(fmt::format("service/{}/{}", spec.name, member.name()),
                                     static_cast<int>(member_inputs.size()), member_inputs));
  }
  std::vector<SignalId> required = spec.availability_conditions;
  required.insert(required.end(), group.availability_conditions.begin(),
                  group.availability_conditions.end());
  required.push_back(
      add_min_healthy_gate(fmt::format("service/{}/enough", spec.name), group, members, model));
  ComponentSet support(spec.depends_on.begin(), spec.depends_on.end());
  add_with_dependencies(&group, support);
  return make_and_gate_service(spec, required,
                               network.components_for_service(ends, std::move(support)), model);
}

}  // namespace nines
