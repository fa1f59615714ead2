// Quorum groups: copies of which so many must acknowledge a write. With a leader that is elected,
// as in Raft, or without one, as in Dynamo.
#include <algorithm>
#include <cmath>
#include <memory>

#include <fmt/format.h>

#include "models/mechanisms/election.hpp"
#include "models/mechanisms/holders.hpp"
#include "models/mechanisms/missed.hpp"
#include "models/mechanisms/work.hpp"
#include "models/mechanisms/writes.hpp"
#include "models/policies/policy.hpp"
#include "models/policies/policy_keys.hpp"
#include "models/policies/quorum.hpp"

namespace nines {
namespace {

// ---- What is asked of the members --------------------------------------------------------------

/// What is followed of its data, where there is anything to follow.
struct QuorumNotes {
  std::optional<HoldersPlan> holders;
  std::optional<MissedPlan> missed;
};
QuorumNotes& notes_of(const CompiledGroup& group) {
  return *static_cast<QuorumNotes*>(group.notes.get());
}

/// Signals of the members, in order, each with its votes.
std::vector<Gate::Input> with_votes(const std::vector<SignalId>& signals,
                                    const Settings& settings) {
  const std::vector<int> votes = votes_of(settings, signals.size());
  std::vector<Gate::Input> inputs;
  for (std::size_t m = 0; m < signals.size(); ++m) inputs.push_back({signals[m], votes[m]});
  std::erase_if(inputs, [](const Gate::Input& input) { return input.weight == 0; });
  return inputs;
}

/// Whether reads ask otherwise than writes: with a leader they go through it.
bool reads_ask_otherwise(const Settings& settings) {
  return !is_led(settings) || settings.has("read_quorum");
}
/// The members that a leader must have on its side: a witness votes, too.
int to_lead(const Settings& settings, std::size_t members) {
  return majority(settings, members) - (settings.has("witness") ? 1 : 0);
}
/// Whether a leader may stand, and answer reads, while too few have the data that a write needs.
bool leads_without_writes(const Settings& settings, std::size_t members) {
  return !reads_ask_otherwise(settings) &&
         write_quorum(settings, members) > to_lead(settings, members);
}
/// What a group waits for, as blame calls it, while nobody has enough votes to lead.
const char* const kMajority = "majority";

// ---- With a leader -----------------------------------------------------------------------------

void prepare_led(CompiledGroup& group, const Settings& settings, ModelBuilder& model) {
  group.roles.places = 1;
  std::vector<SignalId> usable;
  const std::vector<int> of_each = votes_of(settings, group.members.size());
  const auto first_with_votes =
      std::ranges::find_if(of_each, [](int v) { return v > 0; }) - of_each.begin();
  for (CompiledGroup::Member& member : group.members) {
    const int first = &member - group.members.data() == first_with_votes ? 1 : 0;
    member.active = model.cell({group.name + "/leads/" + member.name(), 0, 1, first});
    usable.push_back(member.usable);
  }
  if (!group.networked) {
    group.conditions.push_back(model.gate(group.name + "/write quorum",
                                          write_quorum(settings, group.members.size()),
                                          with_votes(usable, settings)));
  }
  const SignalId electing = model.flag(model.cell({group.name + "/election", 0, 1, 1}));
  group.waits.emplace_back(electing, "election");
  group.failovers.electing = electing;
  if (settings.has("witness") || rolls_back(settings, group.members.size())) {
    const CellId votes = model.cell({group.name + "/votes", 0, 1, 1});
    group.waits.emplace_back(model.flag(votes), kMajority);
  }
  group.interrupted = {model.measure(group.name + "/leader failed")};
  group.failovers.begun = model.measure(group.name + "/elections");
  group.failovers.done = model.measure(group.name + "/elections won");
  group.failovers.failed = model.measure(group.name + "/elections given up");
  const Settings& by = settings.record("election").record(settings.chosen("election"));
  const double election_s =
      settings.chosen("election") == "delay" ? by.law("takes")->mean() : 2.0 * by.number("timeout");
  group.longest_wait_s = std::max(group.longest_wait_s, election_s);
}

void react_led(CompiledGroup& group, const GroupView& view, const Settings& settings,
               ModelBuilder& model) {
  ElectionPlan plan;
  Watches watches;
  for (std::size_t i = 0; i < group.members.size(); ++i) {
    ElectionPlan::Member row;
    row.usable = group.members[i].usable;
    row.leads = group.members[i].active;
    if (group.members[i].component != nullptr) row.stays = group.members[i].component->stays;
    watches.follow(row.stays);
    row.votes = votes_of(settings, group.members.size())[i];
    watches.follow(row.usable);
    if (!view.reach.empty()) row.reach = view.reach[i];
    for (const SignalId signal : row.reach) watches.follow(signal);
    if (!view.reach_witness.empty()) row.reach_witness = view.reach_witness[i];
    watches.follow(row.reach_witness);
    plan.members.push_back(std::move(row));
  }
  if (view.witness != nullptr) plan.witness = view.witness->usable;
  watches.follow(plan.witness);
  plan.majority = majority(settings, group.members.size());
  plan.electing = model.cell_of(group.failovers.electing);
  for (const auto& [signal, what] : group.waits) {
    if (what == kMajority) plan.votes = model.cell_of(signal);
  }
  plan.stage = model.cell({group.name + "/stage", 0, 4, 0});
  plan.timer = model.timer(group.name + "/election");
  plan.begun = group.failovers.begun;
  plan.done = group.failovers.done;
  plan.failed = group.failovers.failed;
  plan.split = model.measure(group.name + "/split votes");
  plan.leader_failed = group.interrupted->leader;
  if (group.is_left()) plan.handed_over = group.count(kSwitchovers, model);
  group.interrupted->writes = view.writes;
  const std::string& how = settings.chosen("election");
  const Settings& by = settings.record("election").record(how);
  const LawPtr& handover = by.law(by.has("handover") ? "handover" : "takes");
  if (handover->mean() > 0) plan.handover = model.law(handover);
  if (group.members.size() == 1 && view.witness == nullptr) {
    plan.takes = model.law(deterministic(0.0));  // the only voter has no election to wait for
  } else if (how == "delay") {
    plan.takes = model.law(by.law("takes"));
  } else {
    const double e_s = by.number("timeout");
    const double heartbeat_s = by.number("heartbeat");
    const double window_s = by.number("vote_window");
    plan.step_down = model.timer(group.name + "/step down",
                                 "the leader of " + group.name + " steps down without a majority");
    plan.steps_down = model.law(deterministic(e_s));
    plan.silence = model.law(uniform(e_s - heartbeat_s, e_s));
    plan.silence_again = model.law(deterministic(e_s));
    // What is left of a time-out that is uniform from E to 2 E, seen at a random instant: Cox,
    // "Renewal Theory", 1962, section 5.2.
    plan.waited = model.law(
        mixture({{2.0 / 3.0, uniform(0.0, e_s)}, {1.0 / 3.0, triangular(e_s, e_s, 2.0 * e_s)}}));
    // Of k values uniform on (0, E) the two least are further apart than w with probability
    // (1 - w/E)^k, and then the least is that of k on (0, E - w); else, to the first order in w/E,
    // that of k - 1 on (0, E) (David and Nagaraja, "Order Statistics", 2003, section 2.2).
    for (int k = 1; k <= static_cast<int>(group.members.size()); ++k) {
      const bool alone = k == 1 || window_s == 0.0;
      plan.split_probability.push_back(alone ? 0.0 : 1.0 - std::pow(1.0 - window_s / e_s, k));
      plan.wins.push_back(model.law(least_of_uniform(k, 0.0, alone ? e_s : e_s - window_s)));
      plan.splits.push_back(model.law(least_of_uniform(std::max(1, k - 1), 0.0, e_s)));
    }
  }
  model.reaction(group.name + "#election", election(std::move(plan)), std::move(watches));
}

// ---- In a network ------------------------------------------------------------------------------

/// A member serves while it reaches, with itself, so many that are usable.
void connect_quorum(CompiledGroup& group, const GroupView& view, const Settings& settings,
                    ModelBuilder& model) {
  const std::size_t size = group.members.size();
  for (std::size_t i = 0; i < size; ++i) {
    std::vector<SignalId> there;
    for (std::size_t j = 0; j < size; ++j) {
      const SignalId usable = group.members[j].usable;
      const SignalId reach = view.reach[i][j];
      if (i == j || reach == kNone<SignalId>) {
        there.push_back(usable);
        continue;
      }
      there.push_back(model.gate(
          fmt::format("{}/{} has {}", group.name, group.members[i].name(), group.members[j].name()),
          2, {usable, reach}));
    }
    const auto require = [&](CompiledGroup& of, int votes) {
      of.members[i].conditions.push_back(model.gate(
          of.name + "/answers to " + group.members[i].name(), votes, with_votes(there, settings)));
    };
    require(group, write_quorum(settings, group.members.size()));
    if (!is_led(settings)) group.need = 1;
    if (!group.for_reads || leads_without_writes(settings, size)) continue;
    require(*group.for_reads, read_quorum(settings, group.members.size()));
    group.for_reads->need = 1;
  }
}

// ---- What they store ---------------------------------------------------------------------------

std::vector<ModeId> destroying(const CompiledGroup::Member& member) {
  std::vector<ModeId> modes;
  if (member.component == nullptr) return modes;
  for (const CompiledMode& mode : member.component->modes) {
    if (mode.destroys_data) modes.push_back(mode.id);
  }
  return modes;
}

/// The members of a set, for the name of what only they have.
std::string names_of(const CompiledGroup& group, std::size_t set) {
  std::string names;
  for (std::size_t m = 0; m < group.members.size(); ++m) {
    if ((set >> m & 1U) != 0) names += " " + group.members[m].name();
  }
  return names;
}

/// Where members may lose what they store: who has not got it back neither votes nor serves.
void prepare_data(CompiledGroup& group, const Settings& settings, ModelBuilder& model) {
  const bool may_go = std::ranges::any_of(
      group.members, [](const CompiledGroup::Member& m) { return !destroying(m).empty(); });
  if (!may_go && !rolls_back(settings, group.members.size())) return;
  HoldersPlan& plan = notes_of(group).holders.emplace();
  plan.majority = majority(settings, group.members.size());
  plan.led = is_led(settings);
  plan.rolls_back = rolls_back(settings, group.members.size());
  const double infinite = std::numeric_limits<double>::infinity();
  for (CompiledGroup::Member& member : group.members) {
    const std::string of = group.name + "/" + member.name();
    HoldersPlan::Member row;
    row.usable = member.usable;
    row.votes = votes_of(settings, group.members.size())[plan.members.size()];
    row.destroying = destroying(member);
    row.whole = model.cell({of + "/whole", 0, 1, 1});
    row.in_step = model.cell({of + "/in step", 0, 1, 1});
    member.has_data = model.flag(row.whole);
    member.usable = model.gate(of + "/has data", 2, {row.usable, member.has_data});
    member.conditions.push_back(member.has_data);
    plan.members.push_back(std::move(row));
  }
  const std::size_t all = (std::size_t{1} << group.members.size()) - 1;
  plan.only.push_back(kNone<FluidId>);
  for (std::size_t set = 1; set < all; ++set) {
    plan.only.push_back(
        model.fluid({group.name + "/only" + names_of(group, set), 0.0, infinite, 0.0}));
  }
  plan.going = model.fluid({group.name + "/going", 0.0, infinite, 0.0});
  plan.since_backup = model.fluid({group.name + "/since the backup", 0.0, infinite, 0.0});
  double copy_s = 0.0;
  if (settings.has("replication")) {
    const Settings& by = settings.record("replication");
    if (by.has("data") && by.has("resync")) copy_s = by.number("data") / by.number("resync");
  }
  plan.copy = model.law(deterministic(copy_s));
  if (settings.has("recovery")) plan.recovery = model.law(settings.law("recovery"));
  const bool backup = settings.has("backup");
  if (backup) plan.backup_every = model.law(settings.record("backup").law("every"));
  plan.backups = group.backups;
  plan.restore = backup ? model.law(settings.record("backup").law("restore"))
                 : plan.recovery != kNone<LawId> ? plan.recovery
                                                 : model.law(deterministic(0.0));
  plan.data_there = model.cell({group.name + "/data there", 0, 1, 1});
  plan.enough_left = model.cell({group.name + "/enough left", 0, 1, 1});
  plan.lost = model.measure(group.name + "/lost writes");
  if (may_go) plan.data_loss = model.measure(group.name + "/data losses");
  group.copies = {plan.lost, plan.data_loss};
  group.copies->endless = may_go && !backup;
  group.waits.emplace_back(model.flag(plan.data_there), "restore");
  group.waits.emplace_back(model.flag(plan.enough_left), "recovery");
  group.longest_wait_s = std::max(copy_s, model.law(plan.restore).mean());
  if (plan.recovery != kNone<LawId>) {
    group.longest_wait_s = std::max(group.longest_wait_s, model.law(plan.recovery).mean());
  }
}

void react_data(CompiledGroup& group, const GroupView& view, const Settings& settings,
                ModelBuilder& model) {
  HoldersPlan& plan = *notes_of(group).holders;
  Watches watches;
  plan.sources = group.copies->writes = view.writes;
  follow(watches, view.writes);
  for (std::size_t m = 0; m < group.members.size(); ++m) {
    const CompiledGroup::Member& member = group.members[m];
    HoldersPlan::Member& row = plan.members[m];
    row.leads = member.active;
    if (row.leads != kNone<CellId>) watches.cells.push_back(row.leads);
    if (!view.reach.empty()) row.reach = view.reach[m];
    watches.follow(row.usable);
    for (const SignalId signal : row.reach) watches.follow(signal);
    for (const ModeId mode : row.destroying) watches.modes.push_back(mode);
    if (row.lacks != kNone<CellId>) watches.cells.push_back(row.lacks);
    row.copied = model.timer(group.name + "/" + member.name() + "/copied",
                             member.name() + " of " + group.name + " is copied anew");
  }
  if (plan.backup_every != kNone<LawId>) plan.backup = model.timer(group.name + "/backup");
  plan.restored = model.timer(group.name + "/restored", group.name + " is restored");
  group.done_by(settings.has("backup") ? settings.record("backup").crew("restore")
                                       : settings.crew("recovery"),
                plan.restored, plan.restore);
  if (plan.recovery != kNone<LawId>) {
    plan.recovered = model.timer(group.name + "/recovered",
                                 group.name + " is formed anew from the members that are left");
    group.done_by(settings.crew("recovery"), plan.recovered, plan.recovery);
  }
  model.reaction(group.name + "#data", holders(std::move(plan)), std::move(watches));
}

// ---- What they missed ---------------------------------------------------------------------------

bool catches_up(const Settings& settings) {
  return settings.has("replication") && settings.record("replication").has("catch_up");
}

/// Where a member that was away lacks writes for a while.
void prepare_missed(CompiledGroup& group, const Settings& settings, ModelBuilder& model) {
  const Settings& by = settings.record("replication");
  MissedPlan& plan = notes_of(group).missed.emplace();
  plan.catch_up = model.law(by.law("catch_up"));
  if (by.has("hint_window")) {
    plan.window = model.law(deterministic(by.number("hint_window")));
    plan.repair = model.law(by.law("repair"));
  }
  group.asks_who_serves = true;
  // Of so many that are asked one has every write.
  const bool sees_all =
      write_quorum(settings, group.members.size()) + read_quorum(settings, group.members.size()) >
      static_cast<int>(group.members.size());
  for (std::size_t m = 0; m < group.members.size(); ++m) {
    const std::string of = group.name + "/" + group.members[m].name();
    MissedPlan::Member row;
    row.usable = group.members[m].usable;
    row.lacks = model.cell({of + "/lacks", 0, 1, 0});
    for (const CompiledGroup::Member& other : group.members) {
      const bool own = &other == &group.members[m];
      row.lacks_of.push_back(own ? kNone<CellId>
                                 : model.cell({of + "/lacks of " + other.name(), 0, 1, 0}));
    }
    if (plan.window != kNone<LawId>) row.long_away = model.cell({of + "/long away", 0, 1, 0});
    if (notes_of(group).holders) {
      HoldersPlan::Member& holder = notes_of(group).holders->members[m];
      row.usable = holder.usable;
      row.whole = model.flag(holder.whole);
      holder.lacks = row.lacks;
    }
    if (!sees_all) group.for_reads->members[m].lacks = row.lacks;
    group.members[m].behind = row.lacks;
    plan.members.push_back(std::move(row));
  }
}

void react_missed(CompiledGroup& group, const GroupView& view, ModelBuilder& model) {
  MissedPlan& plan = *notes_of(group).missed;
  Watches watches;
  plan.sources = view.writes;
  follow(watches, view.writes);
  for (std::size_t m = 0; m < group.members.size(); ++m) {
    MissedPlan::Member& row = plan.members[m];
    const std::string of = group.name + "/" + group.members[m].name();
    if (!view.reach.empty()) row.reach = view.reach[m];
    if (!view.reach.empty()) row.takes = view.could_serve[m];
    watches.follow(row.takes);
    watches.follow(row.usable);
    watches.follow(row.whole);
    for (const SignalId signal : row.reach) watches.follow(signal);
    if (plan.window != kNone<LawId>) row.window = model.timer(of + "/hint window");
    row.caught_up = model.timer(of + "/caught up",
                                group.members[m].name() + " of " + group.name + " has caught up");
  }
  model.reaction(group.name + "#missed", missed(std::move(plan)), std::move(watches));
}

// ---- Both --------------------------------------------------------------------------------------

void prepare_quorum(CompiledGroup& group, const Settings& settings, ModelBuilder& model) {
  group.notes = std::make_shared<QuorumNotes>();
  const bool led = is_led(settings);
  prepare_data(group, settings, model);
  const std::vector<int> votes = votes_of(settings, group.members.size());
  for (std::size_t m = 0; m < votes.size(); ++m) group.members[m].answers = votes[m];
  // Of those who are there each counts as one, unless it has more votes, or none.
  const auto ask = [&](CompiledGroup& of, int quorum) {
    of.answers = quorum;
    if (!settings.has("votes")) {
      of.need = quorum;
    } else if (!group.networked) {
      std::vector<SignalId> there;
      for (const CompiledGroup::Member& member : group.members) there.push_back(member.usable);
      of.conditions.push_back(model.gate(of.name + "/votes", quorum, with_votes(there, settings)));
    }
  };
  if (reads_ask_otherwise(settings)) {
    group.for_reads = std::make_unique<CompiledGroup>();
    group.for_reads->name = group.name + "/reads";
    group.for_reads->members = group.members;
    ask(*group.for_reads, read_quorum(settings, group.members.size()));
  }
  if (led) {
    group.answers = write_quorum(settings, group.members.size());
    prepare_led(group, settings, model);
    if (leads_without_writes(settings, group.members.size())) {
      group.for_reads = std::make_unique<CompiledGroup>();
      group.for_reads->name = group.name + "/reads";
      group.for_reads->members = group.members;
      group.for_reads->roles.places = group.roles.places;
      group.for_reads->answers = to_lead(settings, group.members.size());
      group.for_reads->reads_of = &group;
    }
  } else {
    ask(group, write_quorum(settings, group.members.size()));
  }
  if (catches_up(settings)) prepare_missed(group, settings, model);
  if (!notes_of(group).holders) return;
  for (const HoldersPlan::Member& member : notes_of(group).holders->members) {
    group.waits.emplace_back(model.flag(member.whole), "resync");
  }
}

void react_quorum(CompiledGroup& group, const GroupView& view, const Settings& settings,
                  ModelBuilder& model) {
  if (is_led(settings)) react_led(group, view, settings, model);
  if (notes_of(group).missed) react_missed(group, view, model);
  if (notes_of(group).holders) react_data(group, view, settings, model);
  group.notes.reset();
}

Parameter election_key() {
  const auto record_called = [](const char* name, const char* help,
                                std::vector<Parameter> parameters) {
    auto record = std::make_shared<Record>();
    record->name = name;
    record->help = help;
    record->parameters = std::move(parameters);
    return record_of(name, record, help);
  };
  return choice_of(
             "election", "election",
             {record_called(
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
                   law_of_time("handover",
                               "Time without a leader when the leader steps down for planned work.")
                       .by_default("0s",
                                   "etcd 3.5: a leader that stops transfers its role first, within "
                                   "a round trip")}),
              record_called(
                  "delay", "Election of which only the duration is known.",
                  {law_of_time("takes",
                               "Time from the loss of the leader, or from the return of a "
                               "majority, until there is a new leader.")
                       .needed(),
                   law_of_time("handover",
                               "Time without a leader when the leader steps down for planned work. "
                               "Default: as long as `takes`.")}),
              record_called("none", "No leader: any member takes a request and asks the others.",
                            {})},
             "How a leader is elected.")
      .by_default("raft", "etcd, Consul, Kafka's KRaft and RabbitMQ's quorum queues elect by Raft");
}

Parameter placement_key() {
  return word(
      "placement", {"mixed", "neighbours", "random"},
      "Members that hold the replicas of a key; with `shards` and without a leader. mixed: any "
      "members in different domains, as far as there are enough, so that any two of them share "
      "some keys (Cassandra: NetworkTopologyStrategy; num_tokens is 16, before 4.0 256). random: "
      "any members, whatever their domains (SimpleStrategy with many tokens). neighbours: "
      "successive members of the list, as with one token each. Default: mixed where members hold "
      "several shards.");
}

}  // namespace

bool quorum_reads_apart(const Settings& settings, std::size_t members) {
  return reads_ask_otherwise(settings) || leads_without_writes(settings, members) ||
         settings.has("recovery") ||
         static_cast<int>(settings.number_or("write_quorum", all_votes(settings, members))) <=
             all_votes(settings, members) / 2;
}

Policy quorum_policy() {
  Policy policy;
  policy.record = {"quorum",
                   "Copies of the same data, a number of which must acknowledge each write; with "
                   "or without a leader.",
                   {}};
  std::vector<Parameter>& keys = policy.record.parameters;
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
  auto replication = std::make_shared<Record>();
  replication->name = "replication";
  replication->help = "How a member gets back data that it has lost, or writes that it missed.";
  replication->parameters = resync_keys();
  replication->parameters.push_back(law_of_time(
      "catch_up",
      "Time for which a member that has returned still lacks the writes that it missed (Cassandra: "
      "until hints are replayed). Its answers are stale meanwhile. Default: no time."));
  replication->parameters.push_back(
      quantity("hint_window", Dimension::duration,
               "Longest absence after which `catch_up` is enough. A member that was away for "
               "longer waits for `repair` (Cassandra: max_hint_window). Default: no limit."));
  replication->parameters.push_back(
      law_of_time("repair",
                  "Time from the return of a member until the next repair, after an absence longer "
                  "than `hint_window`. Until then the member lacks the writes that it missed."));
  keys.push_back(record_of("replication", replication, replication->help));
  keys.push_back(law_of_time("recovery",
                             "Time that a person needs to form the group anew after destroyed data "
                             "have left too few members to elect a leader. It begins when those "
                             "members and a majority of the machines are available.")
                     .for_crews());
  keys.push_back(backup_key());
  keys.push_back(names("witness", "component",
                       "Name of a component that has a vote but stores no data and "
                       "acknowledges no write (MongoDB, arbiter); with a leader.")
                     .one());
  policy.counts = {"write_quorum", "read_quorum"};
  policy.prepare = prepare_quorum;
  policy.connect = connect_quorum;
  policy.react = react_quorum;
  policy.reads_apart = quorum_reads_apart;
  policy.mixes_keys = mixes_keys;
  policy.stores_data = true;
  policy.members_may_leave = policy.hands_over = true;
  policy.loses_writes = [](const GroupFacts& group) {
    return group.data_may_go() || rolls_back(*group.settings, group.members.size());
  };
  policy.check = check_quorum;
  policy.structure = structure_of_quorum;
  // Of those who could win any does; but which set of them has a write goes by its members.
  policy.alike = [](const CompiledGroup& group, const Settings& settings) {
    return !group.copies && !settings.has("votes") && !settings.has("replication");
  };
  return policy;
}

}  // namespace nines
