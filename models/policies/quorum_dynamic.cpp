#include "models/policies/quorum_dynamic.hpp"

#include <algorithm>
#include <string>
#include <utility>

#include <fmt/format.h>

#include "engine/base/check.hpp"
#include "models/policies/policy_keys.hpp"
#include "models/policies/quorum.hpp"

namespace nines {
namespace {

bool follows_product(const GroupSpec& spec, QuorumProduct product) {
  return spec.dynamic_quorum && spec.dynamic_quorum->product.is(product);
}

Parameter expel_after_key(std::string default_text, std::string source) {
  return random_time_key("expel_after",
                         "Time from losing contact with a member until the group stops counting "
                         "its vote. Members that fail within this time fail together.")
      .by_default(std::move(default_text), std::move(source));
}

/// Adds a variable that is 1 unless the group waits, and a downtime phase for that wait.
VariableId add_quorum_wait(CompiledGroup& group, const char* name, DowntimePhase phase,
                           ModelBuilder& model) {
  const VariableId variable = model.add_variable({group.name + name, 0, 1, 1});
  const SignalId signal = model.nonzero_signal(variable);
  group.availability_conditions.push_back(signal);
  group.self_recovering_conditions.push_back(signal);
  group.downtime_phases.push_back({signal, phase});
  return variable;
}

}  // namespace

Parameter dynamic_quorum_key() {
  return choice_of(
      "dynamic_quorum", "dynamic quorum",
      {map_of("galera", {expel_after_key("5s", "Galera 4: `evs.suspect_timeout`")},
              "Galera's primary component. There is no leader, and writes pause until a lost "
              "member is expelled. A lost quorum returns only with all of the last known members."),
       map_of("group_replication",
              {expel_after_key("10s",
                               "MySQL 8.4: 5 s of detection, plus "
                               "`group_replication_member_expel_timeout`")},
              "MySQL Group Replication (InnoDB Cluster). A member that has restarted can rejoin "
              "only a group that has a quorum."),
       map_of("windows",
              {expel_after_key("10s",
                               "Windows Server 2016: `SameSubnetThreshold` times "
                               "`SameSubnetDelay`")},
              "Dynamic quorum of Windows Server Failover Clustering. The witness, or else the "
              "first member, breaks a tie."),
       map_of("corosync",
              {expel_after_key("10s", "Corosync 3, votequorum: `last_man_standing_window`"),
               boolean("auto_tie_breaker",
                       "Whether exactly half of the votes suffice if they include the first of "
                       "the last known members.")},
              "Corosync with `last_man_standing`. A member that is shut down also counts until it "
              "is expelled.")},
      "Rules by which the group needs only a majority of its last known members, so that it "
      "survives failures that come one after another. Default: a majority of all members.");
}

bool has_dynamic_quorum(const GroupSpec& spec) { return spec.dynamic_quorum.has_value(); }

bool pauses_writes_until_expulsion(const GroupSpec& spec) {
  return follows_product(spec, QuorumProduct::galera);
}

QuorumRule dynamic_quorum_rule(const GroupSpec& spec, std::size_t members) {
  QuorumRule rule;
  rule.votes = member_votes(spec, members);
  const bool is_windows = follows_product(spec, QuorumProduct::windows);
  if (spec.witness) {
    // A dynamic witness has a vote only while the members' votes are even, so it only breaks ties.
    rule.votes.push_back(is_windows ? 0 : 1);
    rule.witness = voter_bit(members);
  }
  rule.witness_relays = !is_windows;
  rule.breaks_ties = is_windows || spec.dynamic_quorum->expulsion->auto_tie_breaker.is(true);
  return rule;
}

DynamicQuorumConfig prepare_dynamic_quorum(CompiledGroup& group,
                                           const std::vector<SignalId>& usable,
                                           const GroupSpec& spec, ModelBuilder& model) {
  DynamicQuorumConfig config;
  config.rule = dynamic_quorum_rule(spec, group.members.size());
  for (std::size_t m = 0; m < group.members.size(); ++m) {
    const CompiledGroup::Member& member = group.members[m];
    config.voters.push_back(
        {.component = member.component, .usable = usable[m], .has_data = member.has_data});
  }
  if (spec.witness) {
    const std::string& name = spec.witness->name;
    const auto witness = std::ranges::find(group.depends_on, name, &CompiledComponent::name);
    CHECK(witness != group.depends_on.end(), "group {} lacks its witness", group.name);
    config.voters.push_back({.component = *witness, .usable = (*witness)->usable});
  }
  for (DynamicQuorumConfig::Voter& voter : config.voters) {
    voter.view_state =
        model.add_variable({fmt::format("{}/{}/view", group.name, voter.component->name), 0,
                            DynamicQuorumConfig::kForgotten, DynamicQuorumConfig::kInView});
  }
  config.shrinks_on_shutdown = !follows_product(spec, QuorumProduct::corosync);
  // votequorum counts the votes of all running nodes, including those that it had expelled.
  config.counts_returning_voters = follows_product(spec, QuorumProduct::corosync);
  config.forgets_stopped_voters = follows_product(spec, QuorumProduct::group_replication);
  config.witness_keeps_two_members = follows_product(spec, QuorumProduct::windows);
  config.has_quorum = add_quorum_wait(group, "/has quorum", DowntimePhase::no_quorum, model);
  if (follows_product(spec, QuorumProduct::galera)) {
    config.awaited_members = model.add_variable(
        {group.name + "/awaits all", 0,
         spec.recovery ? DynamicQuorumConfig::kExactView : DynamicQuorumConfig::kWholeView, 0});
  }
  if (pauses_writes_until_expulsion(spec))
    config.not_paused = add_quorum_wait(group, "/not paused", DowntimePhase::detection, model);
  config.expel_delay =
      add_recovery_delay(group, model, *spec.dynamic_quorum->expulsion->expel_after);
  if (spec.recovery) config.recovery_time = add_recovery_delay(group, model, *spec.recovery);
  return config;
}

void check_dynamic_quorum(const GroupValidator& validator) {
  const GroupSpec& s = validator.spec();
  const GroupFacts& group = validator.group();
  const QuorumProduct product = *s.dynamic_quorum->product;
  if (validator.require_component_members() && group.members.size() > QuorumRule::kMaxMembers) {
    validator.report(s.dynamic_quorum,
                     Message("group '{}' has {} members; 'dynamic_quorum' allows at most {}",
                             group.name, group.members.size(), QuorumRule::kMaxMembers));
  }
  for (const SpecKey& key : SpecKeys{s.write_quorum, s.shards}) {
    if (!key) continue;
    validator.report(key, Message("'{}' cannot be combined with 'dynamic_quorum', in which every "
                                  "current member stores every write; remove one of them",
                                  key.key_name));
  }
  if (product == QuorumProduct::galera && elects_leader(s)) {
    validator.report(s.election, "Galera elects no leader; remove 'election'");
  } else if (product != QuorumProduct::galera && !s.election.is_explicit() &&
             !s.election.is_invalid()) {
    validator.report(s.dynamic_quorum,
                     Message("'dynamic_quorum: {}' requires 'election': the time from losing "
                             "the leader until another member serves, or none if all serve",
                             s.dynamic_quorum->product.text),
                     write_hint("election: {delay: {takes: 12s}}"));
  }
  for (const SpecKey& key : SpecKeys{s.witness, s.votes}) {
    if (!key || product == QuorumProduct::galera || product == QuorumProduct::windows) continue;
    validator.report(key, Message("with 'dynamic_quorum: {}', only members vote, and each has one "
                                  "vote; remove '{}'",
                                  s.dynamic_quorum->product.text, key.key_name));
  }
  if (!s.recovery.has_value_or_is_invalid() &&
      (product == QuorumProduct::group_replication || group.can_lose_data())) {
    validator.report(
        s.dynamic_quorum,
        Message("'{}' may never regain a lost quorum by itself; expected 'recovery', the time "
                "an operator needs to re-form the group",
                group.name),
        write_hint("recovery: 30min"));
  }
}

GroupCutSetModel dynamic_quorum_cut_set_model(const GroupFacts& group) {
  const GroupSpec& s = *group.spec;
  if (group.members.size() > QuorumRule::kMaxMembers) return {};  // reported by validation
  const QuorumRule rule = dynamic_quorum_rule(s, group.members.size());
  const int total = rule.votes_of(rule.all_voters());
  const int majority = rule.breaks_ties ? (total + 1) / 2 : total / 2 + 1;
  const int from_members = std::max(1, majority - rule.votes_of(rule.witness));
  GroupCutSetModel structure{static_cast<std::size_t>(from_members),
                             static_cast<std::size_t>(s.read_quorum.value_or(from_members))};
  structure.majority_votes = static_cast<std::size_t>(majority);
  structure.independence_violations.emplace_back(
      "its quorum shrinks, so a cut set stops it only if the members fail together");
  structure.effects_outside_cut_sets.emplace_back(
      "once its quorum has shrunk, it depends on the members that were left");
  return structure;
}

}  // namespace nines
