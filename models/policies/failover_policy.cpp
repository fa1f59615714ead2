#include "models/policies/failover_policy.hpp"

#include <algorithm>
#include <cmath>
#include <memory>

#include <fmt/format.h>

#include "models/mechanisms/failover.hpp"
#include "models/mechanisms/maintenance.hpp"
#include "models/policies/policy_keys.hpp"
#include "models/policies/primary_replica.hpp"

namespace nines {
namespace {

double mean_or_zero(const DistributionPtr& distribution) {
  return distribution ? distribution->mean() : 0.0;
}

/// Returns the failure mode in which a standby fails when asked to take over, or kNone.
ModeId find_on_demand_mode(const CompiledGroup::Member& member) {
  if (member.component == nullptr) return kNone<ModeId>;
  for (const CompiledMode& mode : member.component->modes) {
    if (mode.takes_down()) return mode.id;
  }
  return kNone<ModeId>;
}

void check_failback(const GroupValidator& validator, bool is_vrrp) {
  const Settings& s = validator.settings();
  const std::string failback = s.has("failback") ? s.text("failback") : "none";
  if (is_vrrp) {
    for (const char* key : {"failback", "failback_after", "failback_takes"}) {
      if (!s.is_explicit(key)) continue;
      validator.report(
          s.at(key),
          fmt::format("'{}' does not apply to vrrp; expected 'preempt' under 'vrrp'", key));
    }
  } else if (failback == "none") {
    for (const char* key : {"failback_after", "failback_takes"}) {
      validator.report_no_effect(key, "'failback' is none", "write failback: automatic");
    }
  } else if (failback == "manual" && !s.has_or_invalid("failback_after")) {
    validator.report(
        s.at("failback"),
        "'failback: manual' needs 'failback_after', the time until a person returns the "
        "role",
        "write failback_after: 4h");
  }
}

}  // namespace

void prepare_failover(CompiledGroup& group, const Settings& settings, int active_count,
                      ModelBuilder& model) {
  group.roles.active_count = active_count;
  const bool has_planned_stops = group.members_may_leave();
  group.roles.has_fencing = settings.boolean("fencing");
  for (std::size_t i = 0; i < group.members.size(); ++i) {
    CompiledGroup::Member& member = group.members[i];
    const bool starts_active = static_cast<int>(i) < active_count;
    const std::string prefix = group.name + "/" + member.name();
    member.active =
        model.add_cell({group.name + "/active/" + member.name(), 0, 1, starts_active ? 1 : 0});
    member.failover_state = model.add_cell({prefix + "/doing", kStandby,
                                            has_planned_stops ? kAwaitingClients : kFailingBack,
                                            starts_active ? kActive : kStandby});
    member.superseded = model.add_cell({prefix + "/stale", 0, 1, 0});
    for (const CompiledComponent* leaf : leaf_components(member)) model.mark_controlled(leaf->id);
  }
  for (const char* phase : {"detection", "takeover", "by hand", "failback", "return", "quorum"}) {
    const CellId cell = model.add_cell({group.name + "/" + phase, 0, 1, 1});
    group.waits.emplace_back(model.nonzero_signal(cell), phase);
  }
  for (const CompiledGroup::Member& member : group.members) {
    const CellId cell = model.add_cell({group.name + "/unnoticed/" + member.name(), 0, 1, 1});
    group.failovers.monitored.push_back(
        {model.nonzero_signal(cell), model.add_measure(group.name + "/noticed/" + member.name())});
  }
  group.failovers.started = model.add_measure(group.name + "/failovers");
  group.failovers.completed = model.add_measure(group.name + "/failovers done");
  group.failovers.failed = model.add_measure(group.name + "/failed failovers");
  group.failovers.false_alarms = model.add_measure(group.name + "/unfounded failovers");
  group.failovers.failbacks = model.add_measure(group.name + "/failbacks");
  const CellId no_split_brain = model.add_cell({group.name + "/split brain", 0, 1, 1});
  group.failovers.no_split_brain = model.nonzero_signal(no_split_brain);
  const Detection detection = detection_of(settings, group.members.size());
  double wait_s = settings.distribution("takeover")->mean();
  for (const auto& delays : detection.detection_delays) {
    for (const DistributionPtr& delay : delays) wait_s = std::max(wait_s, mean_or_zero(delay));
  }
  for (const char* key : {"otherwise", "failback_takes"}) {
    // If no operator ever responds, the wait ends when a member returns.
    const double mean_s = settings.has(key) ? settings.distribution(key)->mean() : 0.0;
    if (std::isfinite(mean_s)) wait_s = std::max(wait_s, mean_s);
  }
  group.longest_mean_wait_s = wait_s;
}

namespace {

DistributionId distribution_or_none(const DistributionPtr& distribution, ModelBuilder& model) {
  return distribution ? model.add_distribution(distribution) : kNone<DistributionId>;
}

/// Without a standby there is no failover: a repaired member serves again at once.
bool has_standby(const CompiledGroup& group) {
  return std::ssize(group.members) > group.roles.active_count;
}

void set_failover_times(FailoverPlan::Member& row, const Settings& settings,
                        const FailoverOptions& options, const Detection& detection, std::size_t i,
                        ModelBuilder& model) {
  const DistributionPtr& failover_time = settings.distribution("takeover");
  const bool is_vrrp = !detection.master_down_s.empty();
  for (std::size_t k = 0; k < kSignCount; ++k) {
    row.detection_delays[k] =
        distribution_or_none(detection.detection_delay(i, static_cast<ObservedSign>(k)), model);
  }
  const double replay_s = options.replay_s.empty() ? 0.0 : options.replay_s[i];
  const double listen_s = is_vrrp ? detection.master_down_s[i] : 0.0;
  const auto failover_plus = [&](double extra_s) {
    return extra_s > 0 ? shifted(extra_s, failover_time) : failover_time;
  };
  const auto with_script_delay = [&](const DistributionPtr& distribution) {
    return detection.max_script_delay_s > 0
               ? with_jitter(distribution, detection.max_script_delay_s)
               : distribution;
  };
  row.failover_time = model.add_distribution(failover_plus(replay_s));
  row.vacancy_fill_time =
      model.add_distribution(with_script_delay(failover_plus(replay_s + listen_s)));
  row.failback_delay = model.add_distribution(is_vrrp ? with_script_delay(deterministic(listen_s))
                                              : settings.has("failback_after")
                                                  ? settings.distribution("failback_after")
                                                  : deterministic(0.0));
}

/// Adds the measure that counts how often the member failed when asked to take over.
MeasureId add_on_demand_measure(const CompiledGroup::Member& member, ModeId on_demand,
                                ModelBuilder& model) {
  const std::vector<CompiledMode>& modes = member.component->modes;
  const auto mode = std::ranges::find(modes, on_demand, &CompiledMode::id);
  return model.add_measure(
      fmt::format("{}{}/{}", kFailedOnDemandPrefix, member.name(), mode->name));
}

void watch_planned_stops(const CompiledComponent& component, FailoverPlan::Member& row,
                         WatchList& watches, ModelBuilder& model) {
  if (component.not_leaving == kNone<SignalId>) return;
  row.not_leaving = component.not_leaving;
  watches.add_signal(row.not_leaving);
  if (component.propagation_delay_s > 0)
    row.client_switch_delay = model.add_distribution(deterministic(component.propagation_delay_s));
}

/// Builds the plan of member `i`. The group-wide fields of `plan` must already be set.
FailoverPlan::Member make_failover_member(const CompiledGroup& group, const PolicyInputs& inputs,
                                          const Settings& settings, const FailoverOptions& options,
                                          const Detection& detection, const FailoverPlan& plan,
                                          std::size_t i, WatchList& watches, ModelBuilder& model) {
  const CompiledGroup::Member& member = group.members[i];
  const std::string prefix = group.name + "/" + member.name();
  FailoverPlan::Member row;
  for (const CompiledComponent* leaf : leaf_components(member)) {
    row.components.push_back(leaf->id);
    if (leaf->has_restart) row.restartable_components.push_back(leaf->id);
  }
  row.usable = member.usable;
  row.could_serve = inputs.could_serve[i];
  watches.add_signal(row.usable);
  watches.add_signal(row.could_serve);
  row.sign_classifier = SignClassifier(member, detection);
  for (const ModeId mode : row.sign_classifier.mute_modes()) watches.modes.push_back(mode);
  for (const ModeId mode : row.sign_classifier.modes()) watches.modes.push_back(mode);
  for (const SignalId signal : row.sign_classifier.infrastructure_signals())
    watches.add_signal(signal);
  row.is_active = member.active;
  row.failover_state = member.failover_state;
  row.is_superseded = member.superseded;
  if (!options.is_promotable.empty()) {
    row.is_promotable = options.is_promotable[i];
    watches.add_signal(row.is_promotable);
  }
  if (!options.has_data.empty()) {
    row.has_data = options.has_data[i];
    watches.add_signal(row.has_data);
  }
  if (!options.promotion_order.empty()) row.promotion_order = options.promotion_order[i];
  row.detection_timer = model.add_timer(prefix + "/notice");
  row.activation_timer = model.add_timer(prefix + "/takeover");
  row.failback_timer = model.add_timer(prefix + "/failback");
  if (plan.false_alarm_interval != kNone<DistributionId>) {
    row.false_alarm_timer = model.add_timer(
        prefix + "/false alarm", group.name + " takes " + member.name() + " for dead by mistake");
    model.mark_spontaneous(row.false_alarm_timer, "false alarms");
  }
  row.has_joined = model.add_cell({prefix + "/joined", 0, 1, 1});
  row.is_marked_up = model.add_cell({prefix + "/known", 0, 1, 1});
  row.last_sign = model.add_cell({prefix + "/looked", 0, kFalseAlarm, 0});
  if (plan.detects_recovery) row.mark_up_timer = model.add_timer(prefix + "/back");
  if (plan.requires_quorum && !settings.boolean("goes_on")) {
    row.step_down_timer = model.add_timer(prefix + "/step down");
  }
  set_failover_times(row, settings, options, detection, i, model);
  if (!has_standby(group))
    row.failover_time = row.vacancy_fill_time = model.add_distribution(deterministic(0.0));
  row.detection_clock = DetectionClock(prefix, row.detection_delays, model);
  if (!inputs.reachable.empty()) {
    row.can_reach = inputs.reachable[i];
    for (const SignalId signal : row.can_reach) watches.add_signal(signal);
  }
  if (!inputs.witness_reachable.empty()) {
    row.can_reach_witness = inputs.witness_reachable[i];
    watches.add_signal(row.can_reach_witness);
  }
  row.on_demand_mode = find_on_demand_mode(member);
  if (plan.fail_on_demand_probability > 0 && row.on_demand_mode != kNone<ModeId>) {
    row.on_demand_failures = add_on_demand_measure(member, row.on_demand_mode, model);
  }
  if (member.component != nullptr) watch_planned_stops(*member.component, row, watches, model);
  row.no_undetected_failure =
      model.cell_of_flag(group.failovers.monitored[i].no_undetected_failure);
  row.detections = group.failovers.monitored[i].detections;
  return row;
}

}  // namespace

void add_failover_reaction(CompiledGroup& group, const PolicyInputs& inputs,
                           const Settings& settings, const FailoverOptions& options,
                           ModelBuilder& model) {
  const Detection detection = detection_of(settings, group.members.size());
  FailoverPlan plan;
  WatchList watches;
  plan.active_count = options.active_count;
  plan.standby_ageing_rate = options.standby_ageing_rate;
  plan.detection_by_peers = detection.by_peers;
  plan.automatic_probability = settings.number("automatic");
  if (settings.has("otherwise"))
    plan.manual_failover_time = model.add_distribution(settings.distribution("otherwise"));
  plan.fail_on_demand_probability = has_standby(group) ? options.fail_on_demand_probability : 0.0;
  const bool is_vrrp = !detection.master_down_s.empty();
  plan.has_failback = is_vrrp ? detection.preempts : settings.text("failback") != "none";
  plan.failback_outage_time = model.add_distribution(settings.distribution("failback_takes"));
  plan.false_alarm_interval = distribution_or_none(detection.time_to_false_alarm, model);
  plan.uses_fencing = settings.boolean("fencing");
  plan.requires_quorum =
      settings.boolean("quorum") || inputs.witness != nullptr || !inputs.shard_voters.empty();
  plan.restarts_on_step_down = settings.boolean("resets");
  plan.first_wins_split_brain = is_vrrp;
  if (inputs.witness != nullptr) plan.witness_usable = inputs.witness->usable;
  watches.add_signal(plan.witness_usable);
  // Step down before any peer can detect the loss, so that two members are never active at once.
  plan.step_down_delay = model.add_distribution(deterministic(detection.min_detection_s));
  plan.vacancies = model.add_cell({group.name + "/vacant", 0, plan.active_count, 0});
  plan.no_split_brain = model.cell_of_flag(group.failovers.no_split_brain);
  std::vector<CellId> wait_cells;
  for (const auto& [signal, label] : group.waits) wait_cells.push_back(model.cell_of_flag(signal));
  plan.not_detecting = wait_cells[0];
  plan.not_failing_over = wait_cells[1];
  plan.not_awaiting_operator = wait_cells[2];
  plan.not_failing_back = wait_cells[3];
  plan.not_marking_up = wait_cells[4];
  plan.not_awaiting_quorum = wait_cells[5];
  plan.detects_recovery = !detection.is_perfect && !detection.by_peers;
  if (plan.detects_recovery) {
    for (std::size_t k = 0; k < kSignCount; ++k)
      plan.mark_up_delays[k] = distribution_or_none(detection.recovery_delays[k], model);
    plan.mark_up_delays[kFalseAlarm] = distribution_or_none(detection.false_alarm_duration, model);
  }
  plan.measures = group.failovers;
  for (std::size_t i = 0; i < group.members.size(); ++i) {
    plan.members.push_back(
        make_failover_member(group, inputs, settings, options, detection, plan, i, watches, model));
    group.add_crew_task(settings.crew("otherwise"), plan.members.back().activation_timer,
                        plan.manual_failover_time);
  }
  for (const std::vector<PolicyInputs::Voter>& shard : inputs.shard_voters) {
    plan.shards.emplace_back();
    for (const PolicyInputs::Voter& voter : shard) {
      const CompiledGroup::Member& peer = *voter.member;
      plan.shards.back().push_back(
          {peer.usable, peer.failover_state, peer.superseded, voter.reachable});
      watches.add_signal(peer.usable);
      for (const CellId cell : {peer.failover_state, peer.superseded})
        watches.cells.push_back(cell);
      for (const SignalId signal : voter.reachable) watches.add_signal(signal);
    }
  }
  plan.empty_stays_active = options.empty_stays_active;
  if (group.members_may_leave()) {
    plan.switchovers = group.add_measure(kSwitchovers, model);
  }
  model.add_reaction(group.name + "#roles", make_failover(std::move(plan)), std::move(watches));
}

std::vector<Parameter> role_keys() {
  std::vector<Parameter> keys =
      failover_keys("Time from the detection until the standby member serves.");
  keys.push_back(
      keyword("failback", {"none", "automatic", "manual"},
              "Whether a returning member gets its role back from a member that comes later in the "
              "list.")
          .by_default(
              "none",
              "`pcs cluster setup`: resource-stickiness 1, so that it stays where it runs"));
  keys.push_back(random_time("failback_after",
                             "Time for which a member must be back before it gets its role back; "
                             "with `manual`, until a person returns the role."));
  keys.push_back(
      random_time("failback_takes", "Time for which no member serves while the role returns.")
          .by_default("0s", "handed over without a gap, as VRRP does"));
  keys.push_back(
      boolean("fencing",
              "Whether a member that is not heard is switched off before another one takes over "
              "(STONITH), so that two are never active. It needs `heartbeat`."));
  keys.push_back(boolean("quorum",
                         "Whether only a member that hears more than half of the votes may be "
                         "active; any other one steps down. It needs `heartbeat`."));
  keys.push_back(boolean(
      "resets",
      "Whether a member that steps down for want of a `quorum` restarts its machine, which must "
      "have a `restart` (Pacemaker: no-quorum-policy suicide; Proxmox VE, by a watchdog)."));
  keys.push_back(
      boolean("goes_on",
              "Whether an active member that no longer hears more than half of the votes "
              "goes on, as a Redis master under Sentinel does; with `quorum`."));
  keys.push_back(names("witness", "component",
                       "Name of a component that has a vote but no copy of the service. It "
                       "needs `heartbeat`, and implies `quorum`.")
                     .single());
  return keys;
}

void check_role_keys(const GroupValidator& validator) {
  const Settings& s = validator.settings();
  const GroupFacts& group = validator.group();
  if (!s.has("detection")) return;
  const std::string& method = s.chosen_key("detection");
  if (counts_failed_requests(s)) {
    validator.report(
        s.at("detection"),
        "errors of requests are counted by a balancer: expected an active_active group");
  }
  check_failback(validator, method == "vrrp");
  if (method != "heartbeat") {
    for (const char* key : {"fencing", "quorum", "witness"}) {
      validator.report_no_effect(key,
                                 fmt::format("detection is {}; it goes with heartbeat", method));
    }
  }
  const bool needs_quorum = s.boolean("quorum") || s.has("witness") ||
                            (s.has("shards") && primaries_vote(s, group.members.size()));
  if (!needs_quorum) {
    for (const char* key : {"goes_on", "resets"}) {
      validator.report_no_effect(key, "there is no 'quorum' for which a member would stop",
                                 "write quorum: true");
    }
  }
  validator.check_witness();
  if (group.has_heartbeat_routes && (s.has("replication") || !group.is_networked)) {
    validator.report(
        s.map("detection").map("heartbeat").at("over"),
        s.has("replication")
            ? "'over' is for groups without copies: here writes and heartbeats take the "
              "same ways"
            : "'over' goes with links: without them all hear one another");
  }
  if (s.number_or("fails_on_demand", 0.0) > 0) {
    for (const MemberFacts& member : group.members) {
      if (!member.failures().empty()) continue;
      validator.report(
          s.at("fails_on_demand"),
          fmt::format("'fails_on_demand': '{}' has no failure mode in which it could fail",
                      member.name));
      break;
    }
  }
  validator.check_detection();
}

GroupStructure failover_structure(const GroupFacts& group) {
  const Settings& s = *group.settings;
  GroupStructure structure;
  if (static_cast<double>(group.members.size()) > s.number_or("active", 1.0)) {
    add_failover_limits(s, structure);
  } else if (s.chosen_key("detection") != "perfect") {
    structure.timing_effects.emplace_back("detection takes time");
  }
  if (s.text("failback") != "none" && s.distribution("failback_takes")->mean() > 0) {
    structure.timing_effects.emplace_back("failback takes time");
  }
  if (!s.boolean("quorum") && !group.witness) return structure;
  const std::size_t votes = group.members.size() + (group.witness ? 1 : 0);
  // With `goes_on`, only a failover needs a majority, and one of two votes is never a majority.
  if (!s.boolean("goes_on") || votes > 2) structure.majority_votes = votes / 2 + 1;
  return structure;
}

}  // namespace nines
