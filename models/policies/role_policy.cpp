#include "models/policies/role_policy.hpp"

#include <algorithm>
#include <cmath>
#include <memory>

#include <fmt/format.h>

#include "models/mechanisms/roles.hpp"
#include "models/mechanisms/work.hpp"
#include "models/policies/policy_keys.hpp"
#include "models/policies/primary_replica.hpp"

namespace nines {
namespace {

double mean_of(const LawPtr& law) { return law ? law->mean() : 0.0; }

/// The mode in which a member fails that was to take over and did not.
ModeId mode_on_demand(const CompiledGroup::Member& member) {
  if (member.component == nullptr) return kNone<ModeId>;
  for (const CompiledMode& mode : member.component->modes) {
    if (mode.takes_down()) return mode.id;
  }
  return kNone<ModeId>;
}

void failback_fits(const Rules& rules, bool vrrp) {
  const Settings& s = rules.settings();
  const std::string failback = s.has("failback") ? s.text("failback") : "none";
  if (vrrp) {
    for (const char* key : {"failback", "failback_after", "failback_takes"}) {
      if (!s.given(key)) continue;
      rules.tell(s.at(key),
                 fmt::format("'{}' does not apply to vrrp; expected 'preempt' under 'vrrp'", key));
    }
  } else if (failback == "none") {
    for (const char* key : {"failback_after", "failback_takes"}) {
      rules.no_effect(key, "'failback' is none", "write failback: automatic");
    }
  } else if (failback == "manual" && !s.says("failback_after")) {
    rules.tell(s.at("failback"),
               "'failback: manual' needs 'failback_after', the time until a person returns the "
               "role",
               "write failback_after: 4h");
  }
}

}  // namespace

void prepare_roles(CompiledGroup& group, const Settings& settings, int places,
                   ModelBuilder& model) {
  group.roles.places = places;
  const bool may_leave = group.is_left();
  group.roles.fences = settings.truth("fencing");
  for (std::size_t i = 0; i < group.members.size(); ++i) {
    CompiledGroup::Member& member = group.members[i];
    const bool first = static_cast<int>(i) < places;
    const std::string of = group.name + "/" + member.name();
    member.active = model.cell({group.name + "/active/" + member.name(), 0, 1, first ? 1 : 0});
    member.doing = model.cell(
        {of + "/doing", kStandby, may_leave ? kPromoted : kReturning, first ? kActive : kStandby});
    member.stale = model.cell({of + "/stale", 0, 1, 0});
    for (const CompiledComponent* leaf : leaves_of(member)) model.govern(leaf->id);
  }
  for (const char* phase : {"detection", "takeover", "by hand", "failback", "return", "quorum"}) {
    const CellId cell = model.cell({group.name + "/" + phase, 0, 1, 1});
    group.waits.emplace_back(model.flag(cell), phase);
  }
  for (const CompiledGroup::Member& member : group.members) {
    const CellId cell = model.cell({group.name + "/unnoticed/" + member.name(), 0, 1, 1});
    group.failovers.watched.push_back(
        {model.flag(cell), model.measure(group.name + "/noticed/" + member.name())});
  }
  group.failovers.begun = model.measure(group.name + "/failovers");
  group.failovers.done = model.measure(group.name + "/failovers done");
  group.failovers.failed = model.measure(group.name + "/failed failovers");
  group.failovers.unfounded = model.measure(group.name + "/unfounded failovers");
  group.failovers.returned = model.measure(group.name + "/failbacks");
  const CellId split = model.cell({group.name + "/split brain", 0, 1, 1});
  group.failovers.split = model.flag(split);
  const Detection detection = detection_of(settings, group.members.size());
  double wait_s = settings.law("takeover")->mean();
  for (const auto& laws : detection.notice) {
    for (const LawPtr& law : laws) wait_s = std::max(wait_s, mean_of(law));
  }
  for (const char* key : {"otherwise", "failback_takes"}) {
    // Where nobody ever comes, it ends when a member returns.
    const double mean_s = settings.has(key) ? settings.law(key)->mean() : 0.0;
    if (std::isfinite(mean_s)) wait_s = std::max(wait_s, mean_s);
  }
  group.longest_wait_s = wait_s;
}

namespace {

LawId law_or_none(const LawPtr& law, ModelBuilder& model) {
  return law ? model.law(law) : kNone<LawId>;
}

/// Without a standby member there is no failover: a repaired member serves again at once.
bool has_standby(const CompiledGroup& group) {
  return std::ssize(group.members) > group.roles.places;
}

void take_times(RolesPlan::Member& row, const Settings& settings, const RoleRules& rules,
                const Detection& detection, std::size_t i, ModelBuilder& model) {
  const LawPtr& takeover = settings.law("takeover");
  const bool vrrp = !detection.listens_s.empty();
  for (std::size_t k = 0; k < kLooks; ++k) {
    row.noticed[k] = law_or_none(detection.notice_by(i, static_cast<Looks>(k)), model);
  }
  const double replay_s = rules.replay_s.empty() ? 0.0 : rules.replay_s[i];
  const double listens_s = vrrp ? detection.listens_s[i] : 0.0;
  const auto after = [&](double more_s) {
    return more_s > 0 ? shifted(more_s, takeover) : takeover;
  };
  const auto with_script = [&](const LawPtr& law) {
    return detection.until_script_s > 0 ? spread(law, detection.until_script_s) : law;
  };
  row.takes_over = model.law(after(replay_s));
  row.takes_over_alone = model.law(with_script(after(replay_s + listens_s)));
  row.goes_back = model.law(vrrp                             ? with_script(deterministic(listens_s))
                            : settings.has("failback_after") ? settings.law("failback_after")
                                                             : deterministic(0.0));
}

/// How often the member failed when it was asked to take over.
MeasureId refusals(const CompiledGroup::Member& member, ModeId on_demand, ModelBuilder& model) {
  const std::vector<CompiledMode>& modes = member.component->modes;
  const auto mode = std::ranges::find(modes, on_demand, &CompiledMode::id);
  return model.measure(fmt::format("{}{}/{}", kRefused, member.name(), mode->name));
}

void follow_planned_stops(const CompiledComponent& component, RolesPlan::Member& row,
                          Watches& watches, ModelBuilder& model) {
  if (component.stays == kNone<SignalId>) return;
  row.stays = component.stays;
  watches.follow(row.stays);
  if (component.followed_after_s > 0)
    row.followed = model.law(deterministic(component.followed_after_s));
}

/// What is followed of member i, in a plan whose own settings are there.
RolesPlan::Member role_of(const CompiledGroup& group, const GroupView& view,
                          const Settings& settings, const RoleRules& rules,
                          const Detection& detection, const RolesPlan& plan, std::size_t i,
                          Watches& watches, ModelBuilder& model) {
  const CompiledGroup::Member& member = group.members[i];
  const std::string of = group.name + "/" + member.name();
  RolesPlan::Member row;
  for (const CompiledComponent* leaf : leaves_of(member)) {
    row.components.push_back(leaf->id);
    if (leaf->restarts) row.restartable.push_back(leaf->id);
  }
  row.usable = member.usable;
  row.could_serve = view.could_serve[i];
  watches.follow(row.usable);
  watches.follow(row.could_serve);
  row.sight = Sight(member, detection);
  for (const ModeId mode : row.sight.mute_modes()) watches.modes.push_back(mode);
  for (const ModeId mode : row.sight.modes()) watches.modes.push_back(mode);
  for (const SignalId signal : row.sight.beneath()) watches.follow(signal);
  row.active = member.active;
  row.doing = member.doing;
  row.stale = member.stale;
  if (!rules.fit.empty()) {
    row.fit = rules.fit[i];
    watches.follow(row.fit);
  }
  if (!rules.whole.empty()) {
    row.whole = rules.whole[i];
    watches.follow(row.whole);
  }
  if (!rules.standing.empty()) row.standing = rules.standing[i];
  row.notice = model.timer(of + "/notice");
  row.act = model.timer(of + "/takeover");
  row.go_back = model.timer(of + "/failback");
  if (plan.false_alarm != kNone<LawId>) {
    row.alarm = model.timer(of + "/false alarm",
                            group.name + " takes " + member.name() + " for dead by mistake");
    model.spontaneous(row.alarm, "false alarms");
  }
  row.joined = model.cell({of + "/joined", 0, 1, 1});
  row.known = model.cell({of + "/known", 0, 1, 1});
  row.looked = model.cell({of + "/looked", 0, kFalseAlarm, 0});
  if (plan.notices_returns) row.back = model.timer(of + "/back");
  if (plan.quorum && !settings.truth("goes_on")) {
    row.step_down = model.timer(of + "/step down");
  }
  take_times(row, settings, rules, detection, i, model);
  if (!has_standby(group)) row.takes_over = row.takes_over_alone = model.law(deterministic(0.0));
  row.clock = NoticeClock(of, row.noticed, model);
  if (!view.reach.empty()) {
    row.reach = view.reach[i];
    for (const SignalId signal : row.reach) watches.follow(signal);
  }
  if (!view.reach_witness.empty()) {
    row.reach_witness = view.reach_witness[i];
    watches.follow(row.reach_witness);
  }
  row.on_demand = mode_on_demand(member);
  if (plan.fails_on_demand > 0 && row.on_demand != kNone<ModeId>) {
    row.refused = refusals(member, row.on_demand, model);
  }
  if (member.component != nullptr) follow_planned_stops(*member.component, row, watches, model);
  row.unnoticed = model.cell_of(group.failovers.watched[i].unnoticed);
  row.noticed_once = group.failovers.watched[i].noticed;
  return row;
}

}  // namespace

void react_roles(CompiledGroup& group, const GroupView& view, const Settings& settings,
                 const RoleRules& rules, ModelBuilder& model) {
  const Detection detection = detection_of(settings, group.members.size());
  RolesPlan plan;
  Watches watches;
  plan.places = rules.places;
  plan.dormancy = rules.dormancy;
  plan.by_peers = detection.by_peers;
  plan.automatic = settings.number("automatic");
  if (settings.has("otherwise")) plan.otherwise = model.law(settings.law("otherwise"));
  plan.fails_on_demand = has_standby(group) ? rules.fails_on_demand : 0.0;
  const bool vrrp = !detection.listens_s.empty();
  plan.fails_back = vrrp ? detection.preempts : settings.text("failback") != "none";
  plan.failback_outage = model.law(settings.law("failback_takes"));
  plan.false_alarm = law_or_none(detection.false_alarm, model);
  plan.fencing = settings.truth("fencing");
  plan.quorum = settings.truth("quorum") || view.witness != nullptr || !view.shards.empty();
  plan.resets = settings.truth("resets");
  plan.first_wins = vrrp;
  if (view.witness != nullptr) plan.witness = view.witness->usable;
  watches.follow(plan.witness);
  // Before anyone can have noticed that it is gone: so that no two are ever active.
  plan.steps_down = model.law(deterministic(detection.soonest_s));
  plan.vacant = model.cell({group.name + "/vacant", 0, plan.places, 0});
  plan.split = model.cell_of(group.failovers.split);
  std::vector<CellId> phases;
  for (const auto& [signal, what] : group.waits) phases.push_back(model.cell_of(signal));
  plan.detection = phases[0];
  plan.takeover = phases[1];
  plan.by_hand = phases[2];
  plan.failback = phases[3];
  plan.returning = phases[4];
  plan.no_quorum = phases[5];
  plan.notices_returns = !detection.perfect && !detection.by_peers;
  if (plan.notices_returns) {
    for (std::size_t k = 0; k < kLooks; ++k) plan.back[k] = law_or_none(detection.back[k], model);
    plan.back[kFalseAlarm] = law_or_none(detection.back_after_false_alarm, model);
  }
  plan.counts = group.failovers;
  for (std::size_t i = 0; i < group.members.size(); ++i) {
    plan.members.push_back(
        role_of(group, view, settings, rules, detection, plan, i, watches, model));
    group.done_by(settings.crew("otherwise"), plan.members.back().act, plan.otherwise);
  }
  for (const std::vector<GroupView::Voter>& shard : view.shards) {
    plan.shards.emplace_back();
    for (const GroupView::Voter& voter : shard) {
      const CompiledGroup::Member& of = *voter.member;
      plan.shards.back().push_back({of.usable, of.doing, of.stale, voter.reach});
      watches.follow(of.usable);
      for (const CellId cell : {of.doing, of.stale}) watches.cells.push_back(cell);
      for (const SignalId signal : voter.reach) watches.follow(signal);
    }
  }
  plan.stays_empty = rules.stays_empty;
  if (group.is_left()) {
    plan.switched = group.count(kSwitchovers, model);
  }
  model.reaction(group.name + "#roles", roles(std::move(plan)), std::move(watches));
}

std::vector<Parameter> role_keys() {
  std::vector<Parameter> keys =
      takeover_keys("Time from the detection until the standby member serves.");
  keys.push_back(
      word("failback", {"none", "automatic", "manual"},
           "Whether a returning member gets its role back from a member that comes later in the "
           "list.")
          .by_default(
              "none",
              "`pcs cluster setup`: resource-stickiness 1, so that it stays where it runs"));
  keys.push_back(law_of_time("failback_after",
                             "Time for which a member must be back before it gets its role back; "
                             "with `manual`, until a person returns the role."));
  keys.push_back(
      law_of_time("failback_takes", "Time for which no member serves while the role returns.")
          .by_default("0s", "handed over without a gap, as VRRP does"));
  keys.push_back(
      truth("fencing",
            "Whether a member that is not heard is switched off before another one takes over "
            "(STONITH), so that two are never active. It needs `heartbeat`."));
  keys.push_back(truth("quorum",
                       "Whether only a member that hears more than half of the votes may be "
                       "active; any other one steps down. It needs `heartbeat`."));
  keys.push_back(truth(
      "resets",
      "Whether a member that steps down for want of a `quorum` restarts its machine, which must "
      "have a `restart` (Pacemaker: no-quorum-policy suicide; Proxmox VE, by a watchdog)."));
  keys.push_back(truth("goes_on",
                       "Whether an active member that no longer hears more than half of the votes "
                       "goes on, as a Redis master under Sentinel does; with `quorum`."));
  keys.push_back(names("witness", "component",
                       "Name of a component that has a vote but no copy of the service. It "
                       "needs `heartbeat`, and implies `quorum`.")
                     .one());
  return keys;
}

void check_roles(const Rules& rules) {
  const Settings& s = rules.settings();
  const GroupFacts& group = rules.group();
  if (!s.has("detection")) return;
  const std::string& how = s.chosen("detection");
  if (counts_errors(s)) {
    rules.tell(s.at("detection"),
               "errors of requests are counted by a balancer: expected an active_active group");
  }
  failback_fits(rules, how == "vrrp");
  if (how != "heartbeat") {
    for (const char* key : {"fencing", "quorum", "witness"}) {
      rules.no_effect(key, fmt::format("detection is {}; it goes with heartbeat", how));
    }
  }
  const bool may_stop = s.truth("quorum") || s.has("witness") ||
                        (s.has("shards") && primaries_vote(s, group.members.size()));
  if (!may_stop) {
    for (const char* key : {"goes_on", "resets"}) {
      rules.no_effect(key, "there is no 'quorum' for which a member would stop",
                      "write quorum: true");
    }
  }
  rules.witness_may_vote();
  if (group.ways_named && (s.has("replication") || !group.networked)) {
    rules.tell(s.record("detection").record("heartbeat").at("over"),
               s.has("replication")
                   ? "'over' is for groups without copies: here writes and heartbeats take the "
                     "same ways"
                   : "'over' goes with links: without them all hear one another");
  }
  if (s.number_or("fails_on_demand", 0.0) > 0) {
    for (const MemberFacts& member : group.members) {
      if (!member.failures().empty()) continue;
      rules.tell(s.at("fails_on_demand"),
                 fmt::format("'fails_on_demand': '{}' has no failure mode in which it could fail",
                             member.name));
      break;
    }
  }
  rules.detection_fits();
}

GroupStructure structure_of_roles(const GroupFacts& group) {
  const Settings& s = *group.settings;
  GroupStructure found;
  if (static_cast<double>(group.members.size()) > s.number_or("active", 1.0)) {
    add_failover_limits(s, found);
  } else if (s.chosen("detection") != "perfect") {
    found.takes_time.emplace_back("detection takes time");
  }
  if (s.text("failback") != "none" && s.law("failback_takes")->mean() > 0) {
    found.takes_time.emplace_back("failback takes time");
  }
  if (!s.truth("quorum") && !group.witness) return found;
  const std::size_t votes = group.members.size() + (group.witness ? 1 : 0);
  // With `goes_on` only a failover needs the majority, and two votes never give one.
  if (!s.truth("goes_on") || votes > 2) found.majority = votes / 2 + 1;
  return found;
}

}  // namespace nines
