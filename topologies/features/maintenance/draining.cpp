#include "topologies/features/maintenance/draining.hpp"

#include <algorithm>
#include <cmath>
#include <set>
#include <vector>

namespace nines {
namespace {

/// What the targets of one maintenance task do, which decides how they drain.
struct DrainTargetFacts {
  bool has_hosts = false;
  bool has_active_standby_roles = false;
  bool has_leader_roles = false;  ///< of a primary or of an elected leader
  bool serves_requests = false;   ///< a workload passes a target, or a component on a target
};

bool gets_requests(const Topology& topology, std::size_t group) {
  const auto reads_cache = [&](const RequestPath& path) {
    return path.cache && path.cache->group == group && path.requests_per_s > 0;
  };
  return topology.requests_per_s_through(group) > 0 ||
         std::ranges::any_of(topology.services, [&](const TopologyService& service) {
           return std::ranges::any_of(service.paths, reads_cache);
         });
}

DrainTargetFacts drain_target_facts(const Topology& topology, const PlannedWork& work) {
  DrainTargetFacts facts;
  std::set<std::size_t> targets;
  for (const std::vector<std::size_t>& member : work.components_by_target)
    targets.insert(member.begin(), member.end());
  const auto is_target = [&](std::size_t c) { return targets.contains(c); };
  const auto runs_on_target = [&](std::size_t c) {
    return std::ranges::any_of(topology.components[c].candidate_hosts, is_target);
  };
  for (std::size_t c = 0; c < topology.components.size(); ++c)
    facts.has_hosts = facts.has_hosts || runs_on_target(c);
  for (std::size_t g = 0; g < topology.groups.size(); ++g) {
    const TopologyGroup& group = topology.groups[g];
    if (std::ranges::any_of(group.component_members(), is_target)) {
      facts.has_active_standby_roles =
          facts.has_active_standby_roles || group.policy->has_active_standby_roles;
      facts.has_leader_roles = facts.has_leader_roles || group.policy->has_active_standby_roles ||
                               group.policy->needs_role_handover;
    }
    if (facts.serves_requests || !gets_requests(topology, g)) continue;
    facts.serves_requests =
        std::ranges::any_of(topology.leaf_components({true, g}),
                            [&](std::size_t c) { return is_target(c) || runs_on_target(c); });
  }
  return facts;
}

void check_notice(const MaintenanceSpec& s, const DrainTargetFacts& targets,
                  Diagnostics& diagnostics) {
  for (const SpecKey& key : SpecKeys{s.at_a_time, s.waits, s.rolling, s.steps}) {
    diagnostics.add_ineffective_key_error(
        key, "all selected members get their 'notice' at once, whatever the group's health");
  }
  diagnostics.add_ineffective_key_error(s.bad, "an interruption deploys no new version");
  diagnostics.add_ineffective_key_error(
      s.clients_follow_s,
      "with a 'notice', clients switch before the deadline, unless 'announced' is false");
  if (s.order.is(UpdateOrder::failed_first)) {
    diagnostics.add_error(s.order.value_span,
                          "an interruption with 'notice' does not prefer failed members",
                          write_hint("random"));
  }
  if (targets.has_leader_roles && !s.request_duration.has_value_or_is_invalid()) {
    diagnostics.add_ineffective_key_error(s.grace_s,
                                          "members with a 'notice' hand over their role at once");
  } else if (s.announced.is(false)) {
    diagnostics.add_ineffective_key_error(
        s.grace_s, "with 'announced: false', members get requests until their 'notice' ends");
  }
}

void check_deadline(const MaintenanceSpec& s, const DrainTargetFacts& targets,
                    Diagnostics& diagnostics) {
  const DrainDeadlineSpec& deadline = *s.deadline;
  for (const auto* field : {&deadline.force_after_s, &deadline.abort_after_s, &deadline.notice_s}) {
    const Field<double>& key = *field;
    if (!key) continue;
    if (!s.has_notice() && !targets.has_hosts && !targets.has_active_standby_roles) {
      diagnostics.add_ineffective_key_error(
          key,
          "only the drain of a host, or of a member that needs a standby, can be blocked; 'grace' "
          "gives requests time to finish");
    } else if (s.grace_s.value_or(0.0) > *key) {
      diagnostics.add_error(s.grace_s.value_span,
                            Message("'grace' is {}, but '{}' ends the drain after {}",
                                    s.grace_s.text, key.key_name, key.text),
                            write_hint(key.text));
    }
  }
  if (s.has_notice()) check_notice(s, targets, diagnostics);
}

void check_request_duration(const MaintenanceSpec& s, const DrainTargetFacts& targets,
                            Diagnostics& diagnostics) {
  const TimeField& key = s.request_duration;
  if (!targets.serves_requests) {
    diagnostics.add_ineffective_key_error(
        key, "no service with a workload sends requests to the targets");
  }
  if (!std::isfinite(key->mean())) {
    diagnostics.add_error(key.value_span, "'request_duration' must have a finite mean",
                          write_hint("exponential(mean=1h)"));
  }
  if (s.deadline && s.deadline->abort_after_s) {
    diagnostics.add_error(
        key.key_span,
        "'request_duration' counts failed requests when a drain starts, but 'abort_after' can "
        "cancel the drain; expected 'force_after' or no 'deadline'");
  }
  if (!s.has_notice() && s.announced.is(false) && s.grace_s.value_or(0.0) > 0) {
    diagnostics.add_error(
        key.key_span,
        "'request_duration' needs a fixed time for requests to finish, but with 'announced: false' "
        "health checks decide it; expected their delay in 'clients_follow' instead");
  }
}

}  // namespace

void check_deadline_and_requests_in_flight(const Topology& topology, const PlannedWork& work,
                                           Diagnostics& diagnostics) {
  const MaintenanceSpec& s = work.spec;
  if (!s.deadline && !s.request_duration) return;
  const DrainTargetFacts targets = drain_target_facts(topology, work);
  if (s.deadline) check_deadline(s, targets, diagnostics);
  if (s.request_duration) check_request_duration(s, targets, diagnostics);
}

}  // namespace nines
