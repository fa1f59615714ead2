// Quorum policy: a given number of replicas must acknowledge each write. The group either elects a
// leader, as in Raft, or is leaderless, as in Dynamo.
#include <algorithm>
#include <cmath>
#include <memory>

#include <fmt/format.h>

#include "models/mechanisms/election.hpp"
#include "models/mechanisms/maintenance.hpp"
#include "models/mechanisms/missed_writes.hpp"
#include "models/mechanisms/quorum_data.hpp"
#include "models/mechanisms/write_rate.hpp"
#include "models/policies/policy.hpp"
#include "models/policies/policy_keys.hpp"
#include "models/policies/quorum.hpp"

namespace nines {
namespace {

// ---- Quorums ----

/// Plans that are begun in `prepare_quorum` and finished in `add_quorum_reactions`, if needed.
struct QuorumPlans {
  std::optional<QuorumDataPlan> data;
  std::optional<MissedWritesPlan> missed_writes;
};
QuorumPlans& quorum_plans(const CompiledGroup& group) {
  return *static_cast<QuorumPlans*>(group.policy_data.get());
}

/// Returns gate inputs that weight each member's signal by its votes, omitting non-voters.
std::vector<Gate::Input> weight_by_votes(const std::vector<SignalId>& signals,
                                         const Settings& settings) {
  const std::vector<int> votes = member_votes(settings, signals.size());
  std::vector<Gate::Input> inputs;
  for (std::size_t m = 0; m < signals.size(); ++m) inputs.push_back({signals[m], votes[m]});
  std::erase_if(inputs, [](const Gate::Input& input) { return input.weight == 0; });
  return inputs;
}

/// Returns true if reads have their own quorum instead of going through the leader.
bool has_read_quorum(const Settings& settings) {
  return !elects_leader(settings) || settings.has("read_quorum");
}
/// Returns the votes that a leader needs from members, given that any witness votes for it.
int member_votes_to_lead(const Settings& settings, std::size_t members) {
  return majority_votes(settings, members) - (settings.has("witness") ? 1 : 0);
}
/// Returns true if a leader can be elected, and answer reads, without a write quorum.
bool can_lead_without_write_quorum(const Settings& settings, std::size_t members) {
  return !has_read_quorum(settings) &&
         write_quorum(settings, members) > member_votes_to_lead(settings, members);
}
/// Names the wait, in the downtime breakdown, during which no member has enough votes to lead.
const char* const kMajorityWaitLabel = "majority";

// ---- Leader election ----

void prepare_election(CompiledGroup& group, const Settings& settings, ModelBuilder& model) {
  group.roles.active_count = 1;
  std::vector<SignalId> usable;
  const std::vector<int> votes_by_member = member_votes(settings, group.members.size());
  const auto first_voter =
      std::ranges::find_if(votes_by_member, [](int v) { return v > 0; }) - votes_by_member.begin();
  for (CompiledGroup::Member& member : group.members) {
    const int leads_at_start = &member - group.members.data() == first_voter ? 1 : 0;
    member.active = model.add_cell({group.name + "/leads/" + member.name(), 0, 1, leads_at_start});
    usable.push_back(member.usable);
  }
  if (!group.has_network) {
    group.conditions.push_back(model.add_gate(group.name + "/write quorum",
                                              write_quorum(settings, group.members.size()),
                                              weight_by_votes(usable, settings)));
  }
  const SignalId not_electing =
      model.nonzero_signal(model.add_cell({group.name + "/election", 0, 1, 1}));
  group.waits.emplace_back(not_electing, "election");
  group.failovers.not_electing = not_electing;
  if (settings.has("witness") || can_roll_back(settings, group.members.size())) {
    const CellId has_majority = model.add_cell({group.name + "/votes", 0, 1, 1});
    group.waits.emplace_back(model.nonzero_signal(has_majority), kMajorityWaitLabel);
  }
  group.in_flight = {model.add_measure(group.name + "/leader failed")};
  group.failovers.started = model.add_measure(group.name + "/elections");
  group.failovers.completed = model.add_measure(group.name + "/elections won");
  group.failovers.failed = model.add_measure(group.name + "/elections given up");
  const Settings& method_settings = settings.map("election").map(settings.chosen_key("election"));
  const double election_s = settings.chosen_key("election") == "delay"
                                ? method_settings.distribution("takes")->mean()
                                : 2.0 * method_settings.number("timeout");
  group.longest_mean_wait_s = std::max(group.longest_mean_wait_s, election_s);
}

/// Adds the timer and the delays of an election with Raft's randomised timeouts to `plan`.
void add_raft_timing(const CompiledGroup& group, const Settings& method_settings,
                     ElectionPlan& plan, ModelBuilder& model) {
  const double timeout_s = method_settings.number("timeout");
  const double heartbeat_s = method_settings.number("heartbeat");
  const double window_s = method_settings.number("vote_window");
  plan.step_down_timer = model.add_timer(
      group.name + "/step down", "the leader of " + group.name + " steps down without a majority");
  plan.step_down_delay = model.add_distribution(deterministic(timeout_s));
  plan.min_timeout_delay = model.add_distribution(uniform(timeout_s - heartbeat_s, timeout_s));
  plan.retry_delay = model.add_distribution(deterministic(timeout_s));
  // Residual time, at a random instant, of a timeout that is uniform on (E, 2E), with E =
  // `timeout_s` (Cox, "Renewal Theory", 1962, section 5.2).
  plan.residual_timeout = model.add_distribution(
      mixture({{2.0 / 3.0, uniform(0.0, timeout_s)},
               {1.0 / 3.0, triangular(timeout_s, timeout_s, 2.0 * timeout_s)}}));
  // With probability (1 - w/E)^k, the two smallest of k values uniform on (0, E) differ by more
  // than w. The minimum is then that of k values on (0, E - w); otherwise, to first order in w/E,
  // that of k - 1 on (0, E) (David and Nagaraja, "Order Statistics", 2003, section 2.2).
  for (int k = 1; k <= static_cast<int>(group.members.size()); ++k) {
    const bool never_splits = k == 1 || window_s == 0.0;
    plan.split_probability.push_back(never_splits ? 0.0
                                                  : 1.0 - std::pow(1.0 - window_s / timeout_s, k));
    plan.win_delays.push_back(model.add_distribution(
        min_of_uniforms(k, 0.0, never_splits ? timeout_s : timeout_s - window_s)));
    plan.split_delays.push_back(
        model.add_distribution(min_of_uniforms(std::max(1, k - 1), 0.0, timeout_s)));
  }
}

void add_election_reaction(CompiledGroup& group, const PolicyInputs& inputs,
                           const Settings& settings, ModelBuilder& model) {
  ElectionPlan plan;
  WatchList watches;
  for (std::size_t i = 0; i < group.members.size(); ++i) {
    ElectionPlan::Member row;
    row.usable = group.members[i].usable;
    row.is_leader = group.members[i].active;
    if (group.members[i].component != nullptr)
      row.not_leaving = group.members[i].component->not_leaving;
    watches.add_signal(row.not_leaving);
    row.votes = member_votes(settings, group.members.size())[i];
    watches.add_signal(row.usable);
    if (!inputs.reachable.empty()) row.can_reach = inputs.reachable[i];
    for (const SignalId signal : row.can_reach) watches.add_signal(signal);
    if (!inputs.witness_reachable.empty()) row.can_reach_witness = inputs.witness_reachable[i];
    watches.add_signal(row.can_reach_witness);
    plan.members.push_back(std::move(row));
  }
  if (inputs.witness != nullptr) plan.witness_usable = inputs.witness->usable;
  watches.add_signal(plan.witness_usable);
  plan.majority_votes = majority_votes(settings, group.members.size());
  plan.not_electing = model.cell_of_flag(group.failovers.not_electing);
  for (const auto& [signal, label] : group.waits) {
    if (label == kMajorityWaitLabel) plan.has_majority = model.cell_of_flag(signal);
  }
  plan.stage = model.add_cell({group.name + "/stage", 0, 4, 0});
  plan.election_timer = model.add_timer(group.name + "/election");
  plan.elections_started = group.failovers.started;
  plan.elections_won = group.failovers.completed;
  plan.elections_abandoned = group.failovers.failed;
  plan.split_votes = model.add_measure(group.name + "/split votes");
  plan.leader_failures = group.in_flight->leader_failures;
  if (group.members_may_leave()) plan.switchovers = group.add_measure(kSwitchovers, model);
  group.in_flight->writes = inputs.writes;
  const std::string& choice = settings.chosen_key("election");
  const Settings& method_settings = settings.map("election").map(choice);
  const DistributionPtr& handover =
      method_settings.distribution(method_settings.has("handover") ? "handover" : "takes");
  if (handover->mean() > 0) plan.handover_time = model.add_distribution(handover);
  if (group.members.size() == 1 && inputs.witness == nullptr) {
    // A single voter needs no election.
    plan.election_time = model.add_distribution(deterministic(0.0));
  } else if (choice == "delay") {
    plan.election_time = model.add_distribution(method_settings.distribution("takes"));
  } else {
    add_raft_timing(group, method_settings, plan, model);
  }
  model.add_reaction(group.name + "#election", make_election(std::move(plan)), std::move(watches));
}

// ---- Network conditions ----

/// Lets a member serve only while it reaches a quorum of usable members, itself included.
void add_quorum_conditions(CompiledGroup& group, const PolicyInputs& inputs,
                           const Settings& settings, ModelBuilder& model) {
  const std::size_t size = group.members.size();
  for (std::size_t i = 0; i < size; ++i) {
    std::vector<SignalId> available;
    for (std::size_t j = 0; j < size; ++j) {
      const SignalId usable = group.members[j].usable;
      const SignalId reach = inputs.reachable[i][j];
      if (i == j || reach == kNone<SignalId>) {
        available.push_back(usable);
        continue;
      }
      available.push_back(model.add_gate(
          fmt::format("{}/{} has {}", group.name, group.members[i].name(), group.members[j].name()),
          2, {usable, reach}));
    }
    const auto require_votes = [&](CompiledGroup& target, int votes) {
      target.members[i].conditions.push_back(
          model.add_gate(target.name + "/answers to " + group.members[i].name(), votes,
                         weight_by_votes(available, settings)));
    };
    require_votes(group, write_quorum(settings, group.members.size()));
    if (!elects_leader(settings)) group.min_healthy = 1;
    if (!group.read_group || can_lead_without_write_quorum(settings, size)) continue;
    require_votes(*group.read_group, read_quorum(settings, group.members.size()));
    group.read_group->min_healthy = 1;
  }
}

// ---- Data loss ----

std::vector<ModeId> data_loss_modes(const CompiledGroup::Member& member) {
  std::vector<ModeId> modes;
  if (member.component == nullptr) return modes;
  for (const CompiledMode& mode : member.component->modes) {
    if (mode.destroys_data) modes.push_back(mode.id);
  }
  return modes;
}

/// Returns the names of the members in the bit mask `set`, each preceded by a space.
std::string member_names(const CompiledGroup& group, std::size_t set) {
  std::string names;
  for (std::size_t m = 0; m < group.members.size(); ++m) {
    if ((set >> m & 1U) != 0) names += " " + group.members[m].name();
  }
  return names;
}

/// Sets up write tracking if writes can be lost. A member without data neither votes nor serves.
void prepare_quorum_data(CompiledGroup& group, const Settings& settings, ModelBuilder& model) {
  const bool can_lose_data = std::ranges::any_of(
      group.members, [](const CompiledGroup::Member& m) { return !data_loss_modes(m).empty(); });
  if (!can_lose_data && !can_roll_back(settings, group.members.size())) return;
  QuorumDataPlan& plan = quorum_plans(group).data.emplace();
  plan.majority_votes = majority_votes(settings, group.members.size());
  plan.elects_leader = elects_leader(settings);
  plan.can_roll_back = can_roll_back(settings, group.members.size());
  const double infinite = std::numeric_limits<double>::infinity();
  for (CompiledGroup::Member& member : group.members) {
    const std::string prefix = group.name + "/" + member.name();
    QuorumDataPlan::Member row;
    row.usable = member.usable;
    row.votes = member_votes(settings, group.members.size())[plan.members.size()];
    row.data_loss_modes = data_loss_modes(member);
    row.has_data = model.add_cell({prefix + "/whole", 0, 1, 1});
    row.in_sync = model.add_cell({prefix + "/in step", 0, 1, 1});
    member.has_data = model.nonzero_signal(row.has_data);
    member.usable = model.add_gate(prefix + "/has data", 2, {row.usable, member.has_data});
    member.conditions.push_back(member.has_data);
    plan.members.push_back(std::move(row));
  }
  const std::size_t all_members = (std::size_t{1} << group.members.size()) - 1;
  plan.writes_by_holders.push_back(kNone<FluidId>);
  for (std::size_t set = 1; set < all_members; ++set) {
    plan.writes_by_holders.push_back(
        model.add_fluid({group.name + "/only" + member_names(group, set), 0.0, infinite, 0.0}));
  }
  plan.writes_being_lost = model.add_fluid({group.name + "/going", 0.0, infinite, 0.0});
  plan.writes_since_backup =
      model.add_fluid({group.name + "/since the backup", 0.0, infinite, 0.0});
  double resync_s = 0.0;
  if (settings.has("replication")) {
    const Settings& replication = settings.map("replication");
    if (replication.has("data") && replication.has("resync"))
      resync_s = replication.number("data") / replication.number("resync");
  }
  plan.resync_time = model.add_distribution(deterministic(resync_s));
  if (settings.has("recovery"))
    plan.recovery_time = model.add_distribution(settings.distribution("recovery"));
  const bool has_backup = settings.has("backup");
  if (has_backup)
    plan.backup_interval = model.add_distribution(settings.map("backup").distribution("every"));
  plan.backups_working = group.backups_running;
  plan.restore_time =
      has_backup ? model.add_distribution(settings.map("backup").distribution("restore"))
      : plan.recovery_time != kNone<DistributionId> ? plan.recovery_time
                                                    : model.add_distribution(deterministic(0.0));
  plan.data_exists = model.add_cell({group.name + "/data there", 0, 1, 1});
  plan.majority_has_data = model.add_cell({group.name + "/enough left", 0, 1, 1});
  plan.lost_writes = model.add_measure(group.name + "/lost writes");
  if (can_lose_data) plan.data_losses = model.add_measure(group.name + "/data losses");
  group.replication = {plan.lost_writes, plan.data_losses};
  group.replication->unbounded_loss = can_lose_data && !has_backup;
  group.waits.emplace_back(model.nonzero_signal(plan.data_exists), "restore");
  group.waits.emplace_back(model.nonzero_signal(plan.majority_has_data), "recovery");
  group.longest_mean_wait_s = std::max(resync_s, model.distribution(plan.restore_time).mean());
  if (plan.recovery_time != kNone<DistributionId>) {
    group.longest_mean_wait_s =
        std::max(group.longest_mean_wait_s, model.distribution(plan.recovery_time).mean());
  }
}

void add_quorum_data_reaction(CompiledGroup& group, const PolicyInputs& inputs,
                              const Settings& settings, ModelBuilder& model) {
  QuorumDataPlan& plan = *quorum_plans(group).data;
  WatchList watches;
  plan.write_sources = group.replication->writes = inputs.writes;
  watch_write_rate(watches, inputs.writes);
  for (std::size_t m = 0; m < group.members.size(); ++m) {
    const CompiledGroup::Member& member = group.members[m];
    QuorumDataPlan::Member& row = plan.members[m];
    row.is_leader = member.active;
    if (row.is_leader != kNone<CellId>) watches.cells.push_back(row.is_leader);
    if (!inputs.reachable.empty()) row.can_reach = inputs.reachable[m];
    watches.add_signal(row.usable);
    for (const SignalId signal : row.can_reach) watches.add_signal(signal);
    for (const ModeId mode : row.data_loss_modes) watches.modes.push_back(mode);
    if (row.missing_writes != kNone<CellId>) watches.cells.push_back(row.missing_writes);
    row.resync_timer = model.add_timer(group.name + "/" + member.name() + "/copied",
                                       member.name() + " of " + group.name + " is copied anew");
  }
  if (plan.backup_interval != kNone<DistributionId>)
    plan.backup_timer = model.add_timer(group.name + "/backup");
  plan.restore_timer = model.add_timer(group.name + "/restored", group.name + " is restored");
  group.add_crew_task(
      settings.has("backup") ? settings.map("backup").crew("restore") : settings.crew("recovery"),
      plan.restore_timer, plan.restore_time);
  if (plan.recovery_time != kNone<DistributionId>) {
    plan.recovery_timer = model.add_timer(
        group.name + "/recovered", group.name + " is formed anew from the members that are left");
    group.add_crew_task(settings.crew("recovery"), plan.recovery_timer, plan.recovery_time);
  }
  model.add_reaction(group.name + "#data", make_quorum_data(std::move(plan)), std::move(watches));
}

// ---- Missed writes ----

bool has_catch_up(const Settings& settings) {
  return settings.has("replication") && settings.map("replication").has("catch_up");
}

/// Sets up tracking of the writes that a member missed while it was down or partitioned.
void prepare_missed_writes(CompiledGroup& group, const Settings& settings, ModelBuilder& model) {
  const Settings& replication = settings.map("replication");
  MissedWritesPlan& plan = quorum_plans(group).missed_writes.emplace();
  plan.catch_up_time = model.add_distribution(replication.distribution("catch_up"));
  if (replication.has("hint_window")) {
    plan.hint_window = model.add_distribution(deterministic(replication.number("hint_window")));
    plan.repair_delay = model.add_distribution(replication.distribution("repair"));
  }
  group.needs_could_serve = true;
  // If W + R > N, every read quorum includes a member that has the latest write.
  const bool quorums_overlap =
      write_quorum(settings, group.members.size()) + read_quorum(settings, group.members.size()) >
      static_cast<int>(group.members.size());
  for (std::size_t m = 0; m < group.members.size(); ++m) {
    const std::string prefix = group.name + "/" + group.members[m].name();
    MissedWritesPlan::Member row;
    row.usable = group.members[m].usable;
    row.missing_writes = model.add_cell({prefix + "/lacks", 0, 1, 0});
    for (const CompiledGroup::Member& other : group.members) {
      const bool is_self = &other == &group.members[m];
      row.missing_from.push_back(
          is_self ? kNone<CellId>
                  : model.add_cell({prefix + "/lacks of " + other.name(), 0, 1, 0}));
    }
    if (plan.hint_window != kNone<DistributionId>)
      row.hints_expired = model.add_cell({prefix + "/long away", 0, 1, 0});
    if (quorum_plans(group).data) {
      QuorumDataPlan::Member& data_row = quorum_plans(group).data->members[m];
      row.usable = data_row.usable;
      row.has_data = model.nonzero_signal(data_row.has_data);
      data_row.missing_writes = row.missing_writes;
    }
    if (!quorums_overlap) group.read_group->members[m].missing_writes = row.missing_writes;
    group.members[m].is_lagging = row.missing_writes;
    plan.members.push_back(std::move(row));
  }
}

void add_missed_writes_reaction(CompiledGroup& group, const PolicyInputs& inputs,
                                ModelBuilder& model) {
  MissedWritesPlan& plan = *quorum_plans(group).missed_writes;
  WatchList watches;
  plan.write_sources = inputs.writes;
  watch_write_rate(watches, inputs.writes);
  for (std::size_t m = 0; m < group.members.size(); ++m) {
    MissedWritesPlan::Member& row = plan.members[m];
    const std::string prefix = group.name + "/" + group.members[m].name();
    if (!inputs.reachable.empty()) row.can_reach = inputs.reachable[m];
    if (!inputs.reachable.empty()) row.can_coordinate = inputs.could_serve[m];
    watches.add_signal(row.can_coordinate);
    watches.add_signal(row.usable);
    watches.add_signal(row.has_data);
    for (const SignalId signal : row.can_reach) watches.add_signal(signal);
    if (plan.hint_window != kNone<DistributionId>)
      row.hint_timer = model.add_timer(prefix + "/hint window");
    row.catch_up_timer = model.add_timer(
        prefix + "/caught up", group.members[m].name() + " of " + group.name + " has caught up");
  }
  model.add_reaction(group.name + "#missed", make_missed_writes(std::move(plan)),
                     std::move(watches));
}

// ---- The policy ----

void prepare_quorum(CompiledGroup& group, const Settings& settings, ModelBuilder& model) {
  group.policy_data = std::make_shared<QuorumPlans>();
  const bool has_leader = elects_leader(settings);
  prepare_quorum_data(group, settings, model);
  const std::vector<int> votes = member_votes(settings, group.members.size());
  for (std::size_t m = 0; m < votes.size(); ++m) group.members[m].ack_votes = votes[m];
  // Without `votes`, a quorum is a plain count of members; otherwise it is a weighted gate.
  const auto require_quorum = [&](CompiledGroup& target, int quorum) {
    target.required_acks = quorum;
    if (!settings.has("votes")) {
      target.min_healthy = quorum;
    } else if (!group.has_network) {
      std::vector<SignalId> available;
      for (const CompiledGroup::Member& member : group.members) available.push_back(member.usable);
      target.conditions.push_back(
          model.add_gate(target.name + "/votes", quorum, weight_by_votes(available, settings)));
    }
  };
  if (has_read_quorum(settings)) {
    group.read_group = std::make_unique<CompiledGroup>();
    group.read_group->name = group.name + "/reads";
    group.read_group->members = group.members;
    require_quorum(*group.read_group, read_quorum(settings, group.members.size()));
  }
  if (has_leader) {
    group.required_acks = write_quorum(settings, group.members.size());
    prepare_election(group, settings, model);
    if (can_lead_without_write_quorum(settings, group.members.size())) {
      group.read_group = std::make_unique<CompiledGroup>();
      group.read_group->name = group.name + "/reads";
      group.read_group->members = group.members;
      group.read_group->roles.active_count = group.roles.active_count;
      group.read_group->required_acks = member_votes_to_lead(settings, group.members.size());
      group.read_group->read_group_of = &group;
    }
  } else {
    require_quorum(group, write_quorum(settings, group.members.size()));
  }
  if (has_catch_up(settings)) prepare_missed_writes(group, settings, model);
  if (!quorum_plans(group).data) return;
  for (const QuorumDataPlan::Member& member : quorum_plans(group).data->members) {
    group.waits.emplace_back(model.nonzero_signal(member.has_data), "resync");
  }
}

void add_quorum_reactions(CompiledGroup& group, const PolicyInputs& inputs,
                          const Settings& settings, ModelBuilder& model) {
  if (elects_leader(settings)) add_election_reaction(group, inputs, settings, model);
  if (quorum_plans(group).missed_writes) add_missed_writes_reaction(group, inputs, model);
  if (quorum_plans(group).data) add_quorum_data_reaction(group, inputs, settings, model);
  group.policy_data.reset();
}

Parameter election_key() {
  const auto schema_key = [](const char* name, const char* help,
                             std::vector<Parameter> parameters) {
    auto schema = std::make_shared<MapSchema>();
    schema->name = name;
    schema->help = help;
    schema->parameters = std::move(parameters);
    return map_of(name, schema, help);
  };
  return choice_of(
             "election", "election",
             {schema_key(
                  "raft", "Election as in Raft: the first member whose timeout ends wins.",
                  {quantity("heartbeat", Dimension::duration,
                            "Interval between heartbeats of the leader.")
                       .by_default("100ms", "etcd 3.5, Tuning: heartbeat-interval")
                       .above_zero(),
                   quantity("timeout", Dimension::duration,
                            "Election timeout. A member that hears no leader for a time between "
                            "one and two timeouts, which it draws anew, becomes a candidate.")
                       .by_default("1s", "etcd 3.5, Tuning: election-timeout")
                       .above_zero(),
                   quantity("vote_window", Dimension::duration,
                            "Time between two candidacies within which the vote is split. All "
                            "members then draw new timeouts.")
                       .by_default("50ms",
                                   "half a heartbeat: etcd 3.5, Tuning, asks for an interval of "
                                   "about a round trip, and a "
                                   "request for votes is on its way for half of one"),
                   random_time("handover",
                               "Time without a leader when the leader steps down for planned work.")
                       .by_default("0s",
                                   "etcd 3.5: a leader that stops transfers its role first, within "
                                   "a round trip")}),
              schema_key(
                  "delay", "Election of which only the duration is known.",
                  {random_time("takes",
                               "Time from the loss of the leader, or from the return of a "
                               "majority, until there is a new leader.")
                       .required(),
                   random_time("handover",
                               "Time without a leader when the leader steps down for planned work. "
                               "Default: as long as `takes`.")}),
              schema_key("none", "No leader: any member takes a request and asks the others.", {})},
             "How a leader is elected.")
      .by_default("raft", "etcd, Consul, Kafka's KRaft and RabbitMQ's quorum queues elect by Raft");
}

Parameter placement_key() {
  return keyword(
      "placement", {"mixed", "neighbours", "random"},
      "Members that hold the replicas of a key; with `shards` and without a leader. mixed: any "
      "members in different domains, as far as there are enough, so that any two of them share "
      "some keys (Cassandra: NetworkTopologyStrategy; num_tokens is 16, before 4.0 256). random: "
      "any members, whatever their domains (SimpleStrategy with many tokens). neighbours: "
      "successive members of the list, as with one token each. Default: mixed where members hold "
      "several shards.");
}

}  // namespace

bool quorum_separates_reads(const Settings& settings, std::size_t members) {
  return has_read_quorum(settings) || can_lead_without_write_quorum(settings, members) ||
         settings.has("recovery") ||
         static_cast<int>(settings.number_or("write_quorum", total_votes(settings, members))) <=
             total_votes(settings, members) / 2;
}

Policy quorum_policy() {
  Policy policy;
  policy.schema = {"quorum",
                   "Copies of the same data, a number of which must acknowledge each write; with "
                   "or without a leader.",
                   {}};
  std::vector<Parameter>& keys = policy.schema.parameters;
  for (Parameter& key : group_keys()) {
    if (key.key != "detection") keys.push_back(std::move(key));
  }
  for (Parameter& key : shard_keys()) keys.push_back(std::move(key));
  keys.push_back(placement_key());
  keys.push_back(election_key());
  keys.push_back(numbers(
      "votes",
      "Votes of the members, in their order, as whole numbers. Default: one each. Quorums count "
      "votes. A member without a vote stores a copy, but neither acknowledges writes nor leads."));
  keys.push_back(count("write_quorum", 1e6, "", "",
                       "Number of members, or votes, that must store a write before it is "
                       "acknowledged. Default: more than half of the votes. With fewer a leader "
                       "may be elected that lacks some writes, and these are lost."));
  keys.push_back(count("read_quorum", 1e6, "", "",
                       "Number of members, or votes, that must answer a read. Default: without a "
                       "leader more than half of them; with a leader as many as elect it."));
  auto replication = std::make_shared<MapSchema>();
  replication->name = "replication";
  replication->help = "How a member gets back data that it has lost, or writes that it missed.";
  replication->parameters = resync_keys();
  replication->parameters.push_back(random_time(
      "catch_up",
      "Time for which a member that has returned still lacks the writes that it missed (Cassandra: "
      "until hints are replayed). Its answers are stale meanwhile. Default: no time."));
  replication->parameters.push_back(
      quantity("hint_window", Dimension::duration,
               "Longest absence after which `catch_up` is enough. A member that was away for "
               "longer waits for `repair` (Cassandra: max_hint_window). Default: no limit."));
  replication->parameters.push_back(
      random_time("repair",
                  "Time from the return of a member until the next repair, after an absence longer "
                  "than `hint_window`. Until then the member lacks the writes that it missed."));
  keys.push_back(map_of("replication", replication, replication->help));
  keys.push_back(random_time("recovery",
                             "Time that a person needs to form the group anew after destroyed data "
                             "have left too few members to elect a leader. It begins when those "
                             "members and a majority of the machines are available.")
                     .allow_crew());
  keys.push_back(backup_key());
  keys.push_back(names("witness", "component",
                       "Name of a component that has a vote but stores no data and "
                       "acknowledges no write (MongoDB, arbiter); with a leader.")
                     .single());
  policy.member_count_keys = {"write_quorum", "read_quorum"};
  policy.prepare = prepare_quorum;
  policy.add_network_conditions = add_quorum_conditions;
  policy.add_reactions = add_quorum_reactions;
  policy.separates_reads = quorum_separates_reads;
  policy.has_mixed_placement = has_mixed_placement;
  policy.stores_data = true;
  policy.allows_maintenance = policy.needs_handover = true;
  policy.can_lose_writes = [](const GroupFacts& group) {
    return group.can_lose_data() || can_roll_back(*group.settings, group.members.size());
  };
  policy.validate = check_quorum;
  policy.compute_structure = quorum_structure;
  // Elections treat all candidates alike, but write tracking distinguishes individual members.
  policy.has_symmetric_members = [](const CompiledGroup& group, const Settings& settings) {
    return !group.replication && !settings.has("votes") && !settings.has("replication");
  };
  return policy;
}

}  // namespace nines
