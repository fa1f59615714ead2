#include "topologies/features/failures/experiments.hpp"

#include <algorithm>
#include <cmath>
#include <utility>

#include "models/mechanisms/failures/experiment.hpp"
#include "topologies/features/targets.hpp"

namespace nines {

void read_experiments(Topology& topology, NameResolver& names, Diagnostics& diagnostics) {
  for (const ResolvedEntry& entry : topology.resolved_document->section_entries("experiments")) {
    const auto s = read_spec<ExperimentSpec>(*entry.settings);
    if (!s.of || !s.when || !s.duration) continue;
    TopologyExperiment experiment{resolve_targets(topology, entry, s.of, names), s};
    if (experiment.target_group && topology.groups[*experiment.target_group].shard)
      experiment.target_group.reset();
    if (const double mean_s = s.duration->mean(); !(mean_s > 0) || std::isinf(mean_s)) {
      diagnostics.add_error(
          s.duration.value_span,
          Message("'for' is \"{}\"; expected a finite duration above 0", s.duration.text));
    }
    if (const CountOrShare victims = *s.victims; !victims.is_share && victims.value == 0) {
      diagnostics.add_error(s.victims.value_span, "'victims' is \"0\"; expected at least 1",
                            write_hint("1"));
    }
    if (!experiment.components_by_target.empty())
      topology.chaos_experiments.push_back(std::move(experiment));
  }
}

void add_experiment_modes(const Topology& topology,
                          std::map<std::size_t, std::vector<FailureSpec>>& modes) {
  for (const TopologyExperiment& experiment : topology.chaos_experiments) {
    for (const std::vector<std::size_t>& member : experiment.components_by_target)
      modes[member.front()].push_back(experiment_failure_mode(experiment.name, experiment.spec));
  }
}

void compile_experiments(const Topology& topology, System& system, ModelBuilder& model) {
  for (const TopologyExperiment& experiment : topology.chaos_experiments) {
    std::vector<const CompiledService*> services;
    CompiledGroup& group = get_or_add_maintenance_target_group(experiment, system);
    for (const CompiledService& service : system.services) {
      const RelevantComponents::ComponentList support = service.relevant_components.in_name_order();
      const bool depends_on_group = std::ranges::any_of(group.members, [&](const auto& m) {
        return std::ranges::find(support, m.component) != support.end();
      });
      if (!service.parent_service_index && depends_on_group) services.push_back(&service);
    }
    compile_experiment(experiment.name, group, experiment.spec, services, model);
  }
}

}  // namespace nines
