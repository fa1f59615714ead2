#include "topologies/features/failover/health_checks.hpp"

#include <cstdint>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "models/mechanisms/failover/detection.hpp"
#include "models/mechanisms/load/fail_open.hpp"

namespace nines {
namespace {

/// Returns the components whose `mute` failures stop heartbeats instead of health checks.
std::set<std::size_t> components_that_send_heartbeats(const Topology& topology) {
  std::set<std::size_t> senders;
  for (const TopologyGroup& group : topology.groups) {
    if (!group.spec.detection || !detects_by_peers(group.spec)) continue;
    for (const std::size_t c : group.component_members()) senders.insert(c);
  }
  return senders;
}

/// Returns a signal that is true unless `component` has a `mute` failure; kNone if it never has.
SignalId not_muted_signal(const std::string& name, const CompiledComponent& component,
                          ModelBuilder& model) {
  std::vector<SignalId> not_failed;
  for (const CompiledFailureMode& mode : component.failure_modes) {
    if (mode.symptom == CompiledFailureMode::FailureSymptom::mute)
      not_failed.push_back(model.not_failed_signal(mode.id));
  }
  return not_failed.empty() ? kNone<SignalId> : model.all_of(name, not_failed);
}

/// Returns a signal that is true while `component` can answer for `target`, which contains it.
SignalId answers_for_target_signal(const std::string& name, const CompiledComponent& component,
                                   ComponentOrGroupRef target, const System& system,
                                   ModelBuilder& model) {
  if (!target.is_group) return component.usable;
  for (const CompiledGroup::Member& member : system.groups[target.index].members) {
    if (member.component == &component && member.active != kNone<VariableId>)
      return model.all_of(name, {component.usable, model.nonzero_signal(member.active)});
  }
  return component.usable;
}

/// Adds to each member's `conditions` that it reaches a part of `target` that answers.
void require_routes_to_target(const std::string& name, const CompiledGroup& group,
                              ComponentOrGroupRef target, const Topology& topology,
                              const NetworkGraph& graph, const System& system, ModelBuilder& model,
                              std::vector<std::vector<SignalId>>& conditions) {
  std::vector<const CompiledComponent*> parts;
  std::vector<SignalId> answers;
  for (const std::size_t c : topology.leaf_components(target)) {
    const CompiledComponent& part = system.components[c];
    if (!topology.components[c].is_network_node() || part.direct_attached) return;
    parts.push_back(&part);
    answers.push_back(answers_for_target_signal(fmt::format("{}/{} answers", name, part.name), part,
                                                target, system, model));
  }
  std::vector<std::pair<const CompiledComponent*, const CompiledComponent*>> pairs;
  for (const CompiledGroup::Member& member : group.members) {
    for (const CompiledComponent* const leaf : leaf_components(member)) {
      for (const CompiledComponent* const part : parts) {
        if (leaf != part) pairs.emplace_back(leaf, part);
      }
    }
  }
  if (pairs.empty()) return;
  const std::vector<SignalId> routes = compile_reachability(name, graph, pairs, model);
  auto route = routes.begin();
  for (std::size_t m = 0; m < group.members.size(); ++m) {
    std::vector<SignalId> options;
    for (const CompiledComponent* const leaf : leaf_components(group.members[m])) {
      for (std::size_t p = 0; p < parts.size(); ++p) {
        std::vector<SignalId> needed{answers[p]};
        if (leaf != parts[p]) needed.push_back(*route++);
        options.push_back(
            model.all_of(fmt::format("{}/{} to {}", name, leaf->name, parts[p]->name), needed));
      }
    }
    conditions[m].push_back(
        model.any_of(fmt::format("{}/from {}", name, group.members[m].name()), options));
  }
}

void compile_check_dependencies(const TopologyGroup& spec, CompiledGroup& group,
                                const Topology& topology, const NetworkGraph& graph,
                                const std::function<SignalId(ComponentOrGroupRef)>& availability,
                                const System& system, ModelBuilder& model) {
  if (spec.check_dependencies.empty()) return;
  std::vector<std::vector<SignalId>> conditions(group.members.size());
  for (std::size_t d = 0; d < spec.check_dependencies.size(); ++d) {
    const ComponentOrGroupRef target = spec.check_dependencies[d].front();
    const SignalId is_up = availability(target);
    for (std::vector<SignalId>& of_member : conditions) of_member.push_back(is_up);
    for (const std::size_t c : topology.leaf_components(target))
      group.depends_on.push_back(&system.components[c]);
    if (!graph.has_network) continue;
    require_routes_to_target(fmt::format("{}/check {}", group.name, d + 1), group, target, topology,
                             graph, system, model, conditions);
  }
  for (std::size_t m = 0; m < group.members.size(); ++m) {
    CompiledGroup::Member& member = group.members[m];
    member.check_dependencies_up =
        model.all_of(fmt::format("{}/deep check/{}", group.name, member.name()), conditions[m]);
    // Cut sets assume that every `nonzero_signal` of `active` is true, so test its value instead.
    member.not_held_out =
        model.any_of(fmt::format("{}/not held out/{}", group.name, member.name()),
                     {member.check_dependencies_up, model.equals_signal(member.active, 1)});
  }
}

/// Adds the downtime phase in which failed checks keep a member out of rotation.
void add_failed_checks_phase(CompiledGroup& group, ModelBuilder& model) {
  std::vector<SignalId> not_held_out;
  for (const CompiledGroup::Member& member : group.members) {
    std::vector<SignalId> passes{member.answers_checks, member.check_dependencies_up};
    std::erase(passes, kNone<SignalId>);
    if (passes.empty()) continue;
    const SignalId passes_all =
        model.all_of(fmt::format("{}/passes/{}", group.name, member.name()), passes);
    not_held_out.push_back(
        model.any_of(fmt::format("{}/passes or in use/{}", group.name, member.name()),
                     {passes_all, model.nonzero_signal(member.active)}));
  }
  if (not_held_out.empty()) return;
  group.downtime_phases.push_back(
      {model.all_of(group.name + "/none held out", not_held_out), DowntimePhase::failed_checks});
}

}  // namespace

void check_muted_heartbeats_are_monitored(const Topology& topology, Diagnostics& diagnostics) {
  std::set<std::size_t> monitored;
  for (const TopologyGroup& group : topology.groups) {
    if (group.spec.detection.is_invalid()) return;
    if (!group.spec.detection) continue;
    const bool is_checked =
        group.policy != nullptr && has_balancer_checks(group.policy->schema, group.spec);
    if (!is_checked && !detects_by_peers(group.spec) && !group.spec.has_lease()) continue;
    for (const std::size_t c : group.component_members()) monitored.insert(c);
  }
  const auto check = [&](const KeywordField<FailureEffectKind>& effect, std::size_t c) {
    if (monitored.contains(c) || !effect.is(FailureEffectKind::mute)) return false;
    diagnostics.add_error(DiagnosticKind::ineffective_key, effect.value_span,
                          Message("'effect: mute' has no effect: '{}' is not in a group whose "
                                  "members exchange heartbeats (vrrp, heartbeat), or in an "
                                  "active_active group with health checks",
                                  topology.components[c].name));
    return true;
  };
  for (const TopologyScriptedFault& fault : topology.scripted_faults)
    check(fault.spec.effect, fault.component);
  std::set<std::uint32_t> reported;  // source offsets, so that a name range is reported once
  for (std::size_t c = 0; c < topology.components.size(); ++c) {
    for (const FailureSpec& mode : topology.components[c].failure_modes()) {
      if (!mode.effect) continue;
      const std::uint32_t offset = mode.effect.value_span.begin;
      if (!reported.contains(offset) && check(mode.effect, c)) reported.insert(offset);
    }
  }
}

void warn_about_uncounted_probes(const TopologyGroup& group, Diagnostics& diagnostics) {
  const GroupSpec& s = group.spec;
  if (!s.detection || !s.detection->passive || s.retries.value_or(1) > 0) return;
  diagnostics.add_warning(
      s.retries.key_span,
      Message("the failed requests of '{}' are too few: with 'detection: "
              "passive', a failed probe is always retried",
              group.declared_name()),
      hint_to_write("write {}; without retries, each probe fails one request", "retries: 1"));
}

void compile_balancer_checks(const Topology& topology, const NetworkGraph& graph,
                             const std::function<SignalId(ComponentOrGroupRef)>& availability,
                             System& system, ModelBuilder& model) {
  const std::set<std::size_t> heartbeat_senders = components_that_send_heartbeats(topology);
  for (std::size_t g = 0; g < topology.groups.size(); ++g) {
    const TopologyGroup& spec = topology.groups[g];
    if (!has_balancer_checks(spec.policy->schema, spec.spec)) continue;
    CompiledGroup& group = system.groups[g];
    for (std::size_t m = 0; m < group.members.size(); ++m) {
      CompiledGroup::Member& member = group.members[m];
      if (member.component == nullptr || heartbeat_senders.contains(spec.members[m].index))
        continue;
      member.answers_checks = not_muted_signal(
          fmt::format("{}/answers/{}", group.name, member.name()), *member.component, model);
    }
    compile_check_dependencies(spec, group, topology, graph, availability, system, model);
    add_failed_checks_phase(group, model);
  }
}

}  // namespace nines
