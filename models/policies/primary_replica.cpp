// Primary and replicas: one member takes the writes, streams carry them to the others, and one of
// those is promoted when the primary is lost. With what it lacks, acknowledged writes are gone.
#include <algorithm>
#include <cmath>
#include <limits>
#include <memory>

#include <fmt/format.h>

#include "models/mechanisms/detection.hpp"
#include "models/mechanisms/min_replicas.hpp"
#include "models/mechanisms/replication.hpp"
#include "models/mechanisms/sessions.hpp"
#include "models/mechanisms/writes.hpp"
#include "models/policies/policy.hpp"
#include "models/policies/policy_keys.hpp"
#include "models/policies/primary_replica.hpp"
#include "models/policies/role_policy.hpp"

namespace nines {
namespace {

using Mode = ReplicationPlan::Mode;
constexpr double kInfinite = std::numeric_limits<double>::infinity();

ReplicationPlan& plan_of(const CompiledGroup& group) {
  return *static_cast<ReplicationPlan*>(group.notes.get());
}

/// The settings of the stream to a member: what the stream itself says, else the group.
class StreamSettings {
 public:
  StreamSettings(const CompiledGroup::Member& member, const Settings& group)
      : own_(member.feed.settings), group_(group.record("replication")) {}
  bool has(const char* key) const { return of(key).has(key); }
  double number_or(const char* key, double otherwise) const {
    return of(key).number_or(key, otherwise);
  }
  LawPtr law(const char* key) const { return of(key).law(key); }
  const std::string& mode() const { return of("mode").text("mode"); }

 private:
  const Settings& of(const char* key) const {
    return own_ != nullptr && own_->has(key) ? *own_ : group_;
  }
  const Settings* own_;
  const Settings& group_;
};

bool is_synchronous(const std::string& mode) {
  return mode == "synchronous" || mode == "semi_synchronous";
}

/// Whether a member that has lost its data is usually back before anybody misses it, as a container
/// that is started again; a disk takes hours.
bool returns_unmissed(const CompiledGroup& group, const Settings& settings) {
  const Detection detection = detection_of(settings, group.members.size());
  const auto noticed_s = [&](Looks looks) {
    const LawPtr& notice = detection.notice_by(0, looks);
    return notice ? notice->mean() : kInfinite;
  };
  const double missed_after_s = std::max(noticed_s(Looks::refused), noticed_s(Looks::silent));
  return std::ranges::any_of(group.members, [&](const CompiledGroup::Member& member) {
    if (member.component == nullptr) return false;
    const std::vector<CompiledMode>& modes = member.component->modes;
    return std::ranges::any_of(modes, [&](const CompiledMode& mode) {
      return mode.destroys_data && mode.repair_s < missed_after_s;
    });
  });
}

/// Whether copies follow a primary that is back without its data.
bool follows_empty(const CompiledGroup& group, const Settings& settings) {
  const Settings& replication = settings.record("replication");
  if (replication.has("empty_primary")) return replication.text("empty_primary") == "followed";
  return returns_unmissed(group, settings) &&
         std::ranges::all_of(group.members, [&](const CompiledGroup::Member& member) {
           return StreamSettings(member, settings).mode() == "asynchronous";
         });
}

/// How many copies must have a write, as it is said; 0: all that are synchronous.
int asked_for(const Settings& replication) {
  // MySQL 8.0, Reference Manual: `rpl_semi_sync_source_wait_for_replica_count` is 1.
  const bool for_one = replication.has("mode") && replication.text("mode") == "semi_synchronous";
  return static_cast<int>(replication.number_or("acknowledged_by", for_one ? 1 : 0));
}

/// How many synchronous copies a primary waits for when this member is the primary.
int acknowledging(const CompiledGroup& group, const Settings& settings, std::size_t primary) {
  int all = 0;
  for (std::size_t j = 0; j < group.members.size(); ++j) {
    all +=
        j != primary && is_synchronous(StreamSettings(group.members[j], settings).mode()) ? 1 : 0;
  }
  const int asked = asked_for(settings.record("replication"));
  return asked > 0 ? std::min(all, asked) : all;
}

/// A member acknowledges writes while it has enough synchronous copies, or waits for them no
/// longer.
void require_acknowledgements(CompiledGroup& group, const GroupView& view, const Settings& settings,
                              ModelBuilder& model) {
  const SignalId alone = model.flag(plan_of(group).alone);
  for (std::size_t p = 0; p < group.members.size(); ++p) {
    const int needed = acknowledging(group, settings, p);
    if (needed == 0) continue;
    std::vector<SignalId> strict;  // copies that are waited for without end
    const std::string& primary = group.members[p].name();
    std::vector<SignalId> copies;
    for (std::size_t j = 0; j < group.members.size(); ++j) {
      const CompiledGroup::Member& member = group.members[j];
      if (j == p || !is_synchronous(StreamSettings(member, settings).mode())) continue;
      std::vector<SignalId> there{plan_of(group).members[j].usable};
      if (member.feed.stream != nullptr) there.push_back(member.feed.stream->usable);
      if (!view.reach.empty() && view.reach[p][j] != kNone<SignalId>) {
        there.push_back(view.reach[p][j]);
      }
      copies.push_back(
          model.all_of(fmt::format("{}/{} feeds {}", group.name, primary, member.name()), there));
      if (!plan_of(group).members[j].degrades) strict.push_back(copies.back());
    }
    const std::string of = fmt::format("{}/{}", group.name, primary);
    const SignalId enough = model.gate(of + "/acknowledged", needed, copies);
    SignalId goes_on = alone;
    if (!strict.empty()) {
      const int waited_for = std::min(needed, static_cast<int>(strict.size()));
      const SignalId those = model.gate(of + "/acknowledged strictly", waited_for, strict);
      goes_on = model.gate(of + "/goes on", 2, {alone, those});
    }
    group.members[p].conditions.push_back(
        model.gate(of + "/may acknowledge", 1, {enough, goes_on}));
  }
}

/// Whether a copy would get the writes of a primary, and has what came before them.
SignalId is_fed(const CompiledGroup& group, const GroupView& view, std::size_t primary,
                std::size_t copy, ModelBuilder& model) {
  const CompiledGroup::Member& member = group.members[copy];
  std::vector<SignalId> there{member.component->usable};
  if (plan_of(group).data_may_go) {
    there.push_back(model.flag(plan_of(group).members[copy].whole));
  }
  if (member.feed.stream != nullptr) there.push_back(member.feed.stream->usable);
  if (!view.reach.empty() && view.reach[primary][copy] != kNone<SignalId>) {
    there.push_back(view.reach[primary][copy]);
  }
  if (there.size() == 1) return there[0];
  return model.gate(fmt::format("{}/{} is followed by {}", group.name,
                                group.members[primary].name(), member.name()),
                    static_cast<int>(there.size()), there);
}

void react_min_replicas(const CompiledGroup& group, const GroupView& view, const Settings& by,
                        ModelBuilder& model) {
  MinReplicasPlan plan;
  Watches watches;
  plan.max_lag = model.law(deterministic(by.number("max_lag")));
  for (std::size_t p = 0; p < group.members.size(); ++p) {
    const std::string of = fmt::format("{}/{}", group.name, group.members[p].name());
    std::vector<SignalId> copies;
    for (std::size_t j = 0; j < group.members.size(); ++j) {
      const std::optional<std::size_t>& from = group.members[j].feed.from;
      if (j == p || (from && *from != p)) continue;  // a copy of a copy
      copies.push_back(is_fed(group, view, p, j, model));
    }
    MinReplicasPlan::Member row;
    row.enough =
        model.gate(of + "/has followers", static_cast<int>(by.number("min_replicas")), copies);
    row.takes = model.cell_of(plan_of(group).takes_writes[p]);
    row.waited = model.timer(of + "/without followers");
    watches.follow(row.enough);
    plan.members.push_back(row);
  }
  model.reaction(group.name + "#min replicas", min_replicas(std::move(plan)), std::move(watches));
}

/// What is followed of the writes of one member.
ReplicationPlan::Member prepare_copy(const CompiledGroup& group, CompiledGroup::Member& member,
                                     const Settings& settings, std::optional<double> within_s,
                                     ModelBuilder& model) {
  const StreamSettings stream(member, settings);
  const std::string of = group.name + "/" + member.name();
  const int members = static_cast<int>(group.members.size());
  const bool first = &member == group.members.data();
  ReplicationPlan::Member row;
  row.usable = member.usable;
  const std::string& mode = stream.mode();
  row.mode = is_synchronous(mode)     ? Mode::synchronous
             : mode == "asynchronous" ? Mode::asynchronous
                                      : Mode::periodic;
  row.degrades =
      row.mode == Mode::synchronous &&
      (mode == "semi_synchronous" || settings.record("replication").has("degrade_after"));
  if (stream.has("bandwidth")) {
    row.most_per_s = stream.number_or("bandwidth", kInfinite) / stream.number_or("write_size", 1);
  }
  row.standing =
      model.cell({of + "/standing", 0, ReplicationPlan::kCopying, ReplicationPlan::kInStep});
  row.lacks = model.cell({of + "/lacks", 0, members + 1, 0});
  row.known = model.cell({of + "/known to lack", 0, 1, 0});
  row.diverged = model.cell({of + "/diverged", 0, 1, 0});
  row.whole = model.cell({of + "/whole", 0, 1, 1});
  row.fit = model.cell({of + "/fit", 0, 1, 1});
  row.worth = model.cell({of + "/worth", 0, 2 * members + 1, first ? 0 : members});
  row.behind = model.fluid({of + "/behind", 0.0, kInfinite, 0.0});
  if (within_s) row.too_old = model.cell({of + "/too old", 0, 1, 0});
  if (row.mode == Mode::asynchronous) {
    LawPtr lag = stream.law("lag");
    if (within_s) {
      row.lags_too_far = lag->complement(*within_s);
      if (row.lags_too_far > 0 && row.lags_too_far < 1) lag = at_most(lag, *within_s);
    }
    if (lag->mean() > 0) {
      row.lag = model.law(lag);
      row.unsent = model.fluid({of + "/unsent", 0.0, kInfinite, 0.0, row.lag});
    }
    const double delay_s = stream.number_or("delay", 0.0);
    if (delay_s > 0) {
      row.delay = model.law(deterministic(delay_s));
      row.wire = model.fluid({of + "/on the wire", 0.0, kInfinite, 0.0, row.delay});
    }
  }
  if (row.mode == Mode::periodic) {
    row.unsent = model.fluid({of + "/since the snapshot", 0.0, kInfinite, 0.0});
    row.every = model.law(stream.law("every"));
    row.ship = model.law(stream.law("ship"));
  }
  row.from = member.feed.from;
  member.feed.behind = row.behind;
  member.feed.unsent = row.unsent;
  if (member.component == nullptr) return row;
  for (const CompiledMode& m : member.component->modes) {
    if (m.destroys_data) row.destroying.push_back(m.id);
    if (m.shows == CompiledMode::Shows::hangs) row.hanging.push_back(m.id);
  }
  return row;
}

/// Of several copies the one that is likely to lack least comes first. Returns the longest lag.
double rank_copies(const CompiledGroup& group, const Settings& settings, ReplicationPlan& plan,
                   ModelBuilder& model) {
  std::vector<std::pair<double, std::size_t>> lags_s;
  for (std::size_t m = 0; m < group.members.size(); ++m) {
    const StreamSettings stream(group.members[m], settings);
    const ReplicationPlan::Member& row = plan.members[m];
    const double lag_s = row.mode == Mode::synchronous ? -1.0
                         : row.mode == Mode::asynchronous
                             ? stream.law("lag")->mean() + stream.number_or("delay", 0)
                             : 0.5 * stream.law("every")->mean() + stream.law("ship")->mean();
    lags_s.emplace_back(lag_s, m);
  }
  std::vector<bool> placed(group.members.size(), false);
  while (plan.in_order.size() < group.members.size()) {
    for (std::size_t m = 0; m < group.members.size(); ++m) {
      const std::optional<std::size_t>& from = plan.members[m].from;
      if (placed[m] || (from && !placed[*from])) continue;
      placed[m] = true;
      plan.in_order.push_back(m);
      if (!from) continue;
      if (plan.by_head == kNone<FluidId>) {
        plan.by_head = model.fluid({group.name + "/by this head", 0.0, kInfinite, 0.0});
      }
      lags_s[m].first = std::max(0.0, lags_s[m].first) + std::max(0.0, lags_s[*from].first);
    }
  }
  std::ranges::sort(lags_s);
  for (std::size_t rank = 0, i = 0; i < lags_s.size(); ++i) {
    if (i > 0 && lags_s[i].first > lags_s[i - 1].first) ++rank;
    plan.members[lags_s[i].second].rank = static_cast<int>(rank) + 1;
  }
  return std::max(0.0, lags_s.back().first);
}

/// Whether a copy that lacks writes is promoted.
void take_stale_promotion(ReplicationPlan& plan, const Settings& settings,
                          std::optional<double> within_s, ModelBuilder& model) {
  const std::string& stale = settings.chosen("stale_promotion");
  plan.stale = stale == "never"     ? ReplicationPlan::Stale::never
               : stale == "at_once" ? ReplicationPlan::Stale::at_once
               : stale == "within"  ? ReplicationPlan::Stale::within
                                    : ReplicationPlan::Stale::after;
  if (within_s) plan.stale_within = model.law(deterministic(*within_s));
  if (stale == "after") {
    plan.stale_after = model.law(settings.record("stale_promotion").law("after"));
  }
  // Patroni 3 with synchronous_mode and SQL Server's availability groups fail over by themselves
  // only to synchronous replicas. Without any, the default is to promote a streaming replica.
  const bool is_strict =
      settings.given("stale_promotion") ||
      std::ranges::count(plan.members, Mode::synchronous, &ReplicationPlan::Member::mode) > 0;
  if (!is_strict || !plan.promotes || (stale != "never" && stale != "after")) return;
  for (ReplicationPlan::Member& member : plan.members)
    member.is_always_stale = member.unsent != kNone<FluidId> || member.wire != kNone<FluidId>;
}

void add_cells(ReplicationPlan& plan, const std::string& group, ModelBuilder& model) {
  const int members = static_cast<int>(plan.members.size());
  plan.head = model.cell({group + "/head", 0, members - 1, 0});
  plan.head_alive = model.cell({group + "/head alive", 0, 1, 1});
  plan.handed_to = model.cell({group + "/handed to", 0, members, 0});
  plan.old_acts = model.cell({group + "/old acts", 0, 1, 0});
  plan.acknowledges = model.cell({group + "/acknowledges", 0, 1, 1});
  plan.alone = model.cell({group + "/alone", 0, 1, 0});
  plan.stale_may = model.cell({group + "/stale may", 0, 1, 0});
  plan.data_there = model.cell({group + "/data there", 0, 1, 1});
  plan.newest_there = model.cell({group + "/newest there", 0, 1, 1});
  plan.doomed = model.fluid({group + "/doomed", 0.0, kInfinite, 0.0});
  plan.lost = model.measure(group + "/lost writes");
  plan.data_loss = model.measure(group + "/data losses");
  plan.head_failed = model.measure(group + "/primary failed");
}

/// Where failures destroy data: what comes back from a backup.
void add_backup(CompiledGroup& group, ReplicationPlan& plan, const Settings& settings,
                ModelBuilder& model) {
  plan.since_backup = model.fluid({group.name + "/since the backup", 0.0, kInfinite, 0.0});
  const bool backup = settings.has("backup");
  group.copies->endless = !backup;
  if (!backup) {
    plan.restore = model.law(deterministic(0.0));
    return;
  }
  const Settings& by = settings.record("backup");
  plan.backup_every = model.law(by.law("every"));
  plan.backups = group.backups;
  plan.restore = model.law(by.law("restore"));
  group.longest_wait_s = by.law("restore")->mean();
}

/// Reads need no acknowledgement; those that any copy may answer need no role either.
void add_reads(CompiledGroup& group, ReplicationPlan& plan, const Settings& settings,
               ModelBuilder& model) {
  group.for_reads = std::make_unique<CompiledGroup>();
  CompiledGroup& reads = *group.for_reads;
  reads.name = group.name + "/reads";
  reads.members = group.members;
  reads.roles.places = group.roles.places;
  if (settings.text("reads") != "any") {
    reads.reads_of = &group;
    return;
  }
  reads.roles.places = 0;
  const bool bounded = settings.has("max_staleness");
  if (bounded) plan.max_staleness = model.law(deterministic(settings.number("max_staleness")));
  for (std::size_t m = 0; m < group.members.size(); ++m) {
    CompiledGroup::Member& member = reads.members[m];
    member.active = member.doing = member.stale = kNone<CellId>;
    member.lacks = plan.members[m].lacks;
    if (!bounded) continue;
    CellId& fresh = plan.members[m].fresh;
    fresh = model.cell({group.name + "/" + member.name() + "/fresh", 0, 1, 1});
    member.conditions.push_back(model.flag(fresh));
  }
}

/// A primary waits for its synchronous copies.
void wait_for_copies(CompiledGroup& group, const ReplicationPlan& plan, const Settings& settings,
                     ModelBuilder& model) {
  const SignalId acknowledges = model.flag(plan.acknowledges);
  group.conditions.push_back(acknowledges);
  group.pauses.push_back(acknowledges);
  group.waits.emplace_back(acknowledges, "resync");
  group.answers = 1;
  for (std::size_t p = 0; p < group.members.size(); ++p) {
    group.answers = std::max(group.answers, 1 + acknowledging(group, settings, p));
    group.members[p].answers = plan.members[p].mode == Mode::synchronous ? 1 : 0;
  }
  if (!group.networked) require_acknowledgements(group, {}, settings, model);
}

void prepare_replicas(CompiledGroup& group, const Settings& settings, ModelBuilder& model) {
  group.need = 1;
  group.notes = std::make_shared<ReplicationPlan>();
  ReplicationPlan& plan = plan_of(group);
  const Settings& by = settings.record("replication");
  std::optional<double> within_s;
  if (settings.chosen("stale_promotion") == "within") {
    within_s = settings.record("stale_promotion").number("within");
  }
  for (CompiledGroup::Member& member : group.members) {
    plan.members.push_back(prepare_copy(group, member, settings, within_s, model));
    member.behind = plan.members.back().lacks;
  }
  const auto any = [&](const auto& is) { return std::ranges::any_of(plan.members, is); };
  using Copy = ReplicationPlan::Member;
  const bool destroyed = any([](const Copy& copy) { return !copy.destroying.empty(); });
  const bool copies_take_time = by.has("data") && by.has("resync");
  const double longest_lag_s = rank_copies(group, settings, plan, model);
  plan.data_may_go = destroyed || copies_take_time;
  for (std::size_t m = 0; m < group.members.size(); ++m) {
    CompiledGroup::Member& member = group.members[m];
    member.has_caught_up = model.equals(plan.members[m].lacks, 0);
    if (!plan.data_may_go) continue;
    member.has_data = model.flag(plan.members[m].whole);
    member.conditions.push_back(member.has_data);
  }
  plan.acknowledged_by = asked_for(by);
  plan.promotes = settings.text("promotion") == "takeover";
  plan.rewinds = by.text("diverged") == "rewind";
  plan.follows_empty = destroyed && plan.promotes && follows_empty(group, settings);
  take_stale_promotion(plan, settings, within_s, model);
  plan.copy =
      model.law(deterministic(copies_take_time ? by.number("data") / by.number("resync") : 0.0));
  if (any([](const Copy& copy) { return copy.degrades; })) {
    plan.degrade_after = model.law(deterministic(by.number_or("degrade_after", 10.0)));
    plan.waits_for_hung = by.truth("waits_for_hung");
  }
  add_cells(plan, group.name, model);
  group.copies = {plan.lost, plan.data_loss};
  group.copies->promotes = plan.promotes;
  group.copies->longest_lag_s = longest_lag_s;
  group.interrupted = {plan.head_failed};
  if (destroyed) add_backup(group, plan, settings, model);
  const double wait_s = std::max(group.longest_wait_s, model.law(plan.copy).mean());
  prepare_roles(group, settings, 1, model);
  group.longest_wait_s = std::max(group.longest_wait_s, wait_s);
  group.waits.emplace_back(model.flag(plan.newest_there), "newest copy");
  group.waits.emplace_back(model.flag(plan.data_there), "restore");
  add_reads(group, plan, settings, model);
  if (by.has("min_replicas")) {
    for (CompiledGroup::Member& member : group.members) {
      const CellId takes =
          model.cell({group.name + "/" + member.name() + "/takes writes", 0, 1, 1});
      plan.takes_writes.push_back(model.flag(takes));
      member.conditions.push_back(plan.takes_writes.back());
    }
  }
  if (any([](const Copy& copy) { return copy.mode == Mode::synchronous; })) {
    wait_for_copies(group, plan, settings, model);
  }
}

void connect_replicas(CompiledGroup& group, const GroupView& view, const Settings& settings,
                      ModelBuilder& model) {
  require_acknowledgements(group, view, settings, model);
}

void react_replicas(CompiledGroup& group, const GroupView& view, const Settings& settings,
                    ModelBuilder& model) {
  ReplicationPlan& plan = plan_of(group);
  if (!plan.takes_writes.empty()) {
    react_min_replicas(group, view, settings.record("replication"), model);
  }
  Watches watches;
  RoleRules rules;
  plan.sources = view.writes;
  group.copies->writes = group.interrupted->writes = view.writes;
  follow(watches, view.writes);
  for (std::size_t m = 0; m < group.members.size(); ++m) {
    const CompiledGroup::Member& member = group.members[m];
    ReplicationPlan::Member& row = plan.members[m];
    const std::string of = group.name + "/" + member.name();
    const std::string who = member.name() + " of " + group.name;
    row.could_serve = view.could_serve[m];
    row.active = member.active;
    row.doing = member.doing;
    row.stale = member.stale;
    if (member.feed.stream != nullptr) row.stream = member.feed.stream->usable;
    if (!view.reach.empty()) row.reach = view.reach[m];
    for (const SignalId signal : {row.usable, row.could_serve, row.stream}) watches.follow(signal);
    for (const SignalId signal : row.reach) watches.follow(signal);
    for (const CellId cell : {row.active, row.doing, row.stale}) watches.cells.push_back(cell);
    for (const ModeId mode : row.destroying) watches.modes.push_back(mode);
    if (std::isfinite(row.most_per_s)) {
      row.caught_up = model.timer(of + "/caught up", who + " has caught up");
    }
    if (row.fresh != kNone<CellId>) {
      row.too_stale = model.timer(of + "/too stale", who + " is too far behind for reads");
    }
    if (row.too_old != kNone<CellId>) {
      row.grows_old = model.timer(of + "/grows old", who + " lacks too much to be promoted");
    }
    row.copied = model.timer(of + "/copied", who + " is copied anew");
    if (row.mode == Mode::periodic) {
      row.snapshot = model.timer(of + "/snapshot");
      row.shipped =
          model.timer(of + "/shipped", "a snapshot of " + group.name + " reaches " + member.name());
    }
    rules.replay_s.push_back(StreamSettings(member, settings).number_or("replay", 0.0));
    rules.fit.push_back(model.flag(row.fit));
    if (plan.data_may_go) rules.whole.push_back(model.flag(row.whole));
    rules.standing.push_back(row.worth);
  }
  rules.stays_empty = plan.follows_empty;
  plan.settle = model.timer(group.name + "/copies settle");
  plan.at_once = model.law(deterministic(0.0));
  if (plan.degrade_after != kNone<LawId>) {
    plan.degrade = model.timer(group.name + "/degrade",
                               group.name + " no longer waits for its synchronous copies");
  }
  if (plan.stale == ReplicationPlan::Stale::after) {
    plan.allow_stale = model.timer(group.name + "/allow stale",
                                   "a copy of " + group.name + " that is behind may be promoted");
  }
  if (plan.backup_every != kNone<LawId>) plan.backup = model.timer(group.name + "/backup");
  if (plan.restore != kNone<LawId>) {
    plan.restored =
        model.timer(group.name + "/restored", group.name + " is restored from its backup");
    const std::string crew =
        settings.has("backup") ? settings.record("backup").crew("restore") : "";
    group.done_by(crew, plan.restored, plan.restore);
  }
  model.reaction(group.name + "#replication", replication(std::move(plan)), std::move(watches));
  group.notes.reset();
  react_roles(group, view, settings, rules, model);
}

Parameter replication_key() {
  auto record = std::make_shared<Record>();
  record->name = "replication";
  record->help = "How writes reach the copies. A stream may have settings of its own.";
  record->parameters = stream_keys();
  std::vector<Parameter>& keys = record->parameters;
  keys.push_back(count("acknowledged_by", 1000, "", "",
                       "Number of synchronous copies that must store a write before it is "
                       "acknowledged. Default: all of them."));
  keys.push_back(quantity(
      "degrade_after", Dimension::duration,
      "Time for which the primary waits for missing synchronous copies before it goes on without "
      "them. Default: 10s with `semi_synchronous`, as MySQL's rpl_semi_sync_source_timeout; with "
      "`synchronous` the primary never goes on without them."));
  keys.push_back(truth(
      "waits_for_hung",
      "Whether the primary waits for a copy that hangs while it is still heard, in spite of "
      "`degrade_after` (Galera: evs.suspect_timeout evicts only members that are not heard)."));
  keys.push_back(count("min_replicas", 1000, "", "",
                       "Number of copies that must follow the primary for it to take writes, "
                       "though it waits for none of them (Redis, min-replicas-to-write)."));
  keys.push_back(quantity("max_lag", Dimension::duration,
                          "Time for which the primary goes on after it last heard of enough "
                          "copies; with `min_replicas`.")
                     .by_default("10s", "Redis 7, redis.conf: min-replicas-max-lag"));
  for (Parameter& p : resync_keys()) keys.push_back(std::move(p));
  keys.push_back(
      word("diverged", {"full", "rewind"},
           "What a former primary does with writes that its successor lacks. "
           "full: it is copied anew in full. rewind: it drops them and follows.")
          .by_default("full", "PostgreSQL 15, pg_basebackup; pg_rewind must be asked for"));
  keys.push_back(word(
      "empty_primary", {"followed", "replaced"},
      "What the copies do with a primary that returns without its data before it is missed. "
      "followed: they copy it and lose theirs, as Redis does without persistence; all data go "
      "back to the `backup`. replaced: a copy is promoted as soon as it is missed (PostgreSQL, "
      "MySQL). Default: followed if all streams are asynchronous and a member without its data is "
      "on average back before it is missed, else replaced."));
  return record_of("replication", record, record->help);
}

}  // namespace

std::vector<Parameter> stream_keys() {
  return {
      word("mode", {"asynchronous", "synchronous", "semi_synchronous", "periodic"},
           "When a write is acknowledged. asynchronous: at once. synchronous: when "
           "the copy has it. semi_synchronous: the same, up to a time-out. periodic: "
           "at once, and snapshots carry the writes to the copy.")
          .by_default("asynchronous",
                      "PostgreSQL, MySQL and Redis replicate asynchronously unless told otherwise"),
      law_of_time("lag",
                  "Age of the oldest acknowledged write that has not been sent. Unsent "
                  "writes are lost with the primary.")
          .by_default("0s", "sent as soon as written"),
      quantity(
          "delay", Dimension::duration,
          "Time that a write travels. A write is lost if the copy is promoted before it arrives.")
          .by_default("0s", "within a rack"),
      quantity("write_size", Dimension::size, "Size of a write on the stream.").above_zero(),
      quantity("bandwidth", Dimension::throughput,
               "Rate of data that the stream can carry; needs `write_size`. Writes beyond it wait, "
               "and are sent with spare bandwidth. Default: no limit.")
          .above_zero(),
      law_of_time("every", "Time from one snapshot to the next; with `periodic`."),
      law_of_time("ship", "Time until a snapshot can be used at the copy.")
          .by_default("0s", "a snapshot that is there at once"),
      quantity("replay", Dimension::duration,
               "Time that a promoted copy needs to apply what it has received but "
               "not applied. It is added to `takeover`.")
          .by_default("0s", "applied as soon as received")};
}

Policy primary_replica_policy() {
  Policy policy;
  policy.record = {"primary_replica",
                   "One member takes the writes and the others copy them. When that member is lost "
                   "a copy is promoted.",
                   group_keys()};
  std::vector<Parameter>& keys = policy.record.parameters;
  keys.push_back(sessions_key());
  keys.push_back(replication_key().needed());
  auto record_called = [](const char* name, const char* help, std::vector<Parameter> parameters) {
    return record_of(name, std::make_shared<Record>(Record{name, help, std::move(parameters)}),
                     help);
  };
  keys.push_back(
      choice_of(
          "stale_promotion", "stale promotion",
          {record_called("never", "The group waits for the newest copy.", {}),
           record_called("at_once",
                         "A copy that lacks acknowledged writes is promoted like any other copy.",
                         {}),
           law_of_time(
               "after",
               "Time after which a copy that lacks acknowledged writes is promoted if no newer "
               "copy has returned."),
           quantity(
               "within", Dimension::duration,
               "Longest time whose writes a promoted copy may lack (Patroni: "
               "maximum_lag_on_failover; Redis Cluster: cluster-replica-validity-factor). The lag "
               "of the stream counts, too: a copy that always lags more is never promoted.")},
          "Whether a replica that may lack acknowledged writes is promoted while the newest one is "
          "down. That includes a lagging asynchronous replica, unless the key is left out and the "
          "group has no synchronous replica.")
          .by_default("never",
                      "nothing is lost that may come back; Patroni 3 allows 1 MiB "
                      "(maximum_lag_on_failover)"));
  keys.push_back(
      word("promotion", {"takeover", "none"},
           "Whether the member that takes over is promoted. `none`: it takes "
           "writes without a promotion, and these are lost when the primary "
           "serves again (a `backup` server of a load balancer).")
          .by_default("takeover", "Patroni, Sentinel, Orchestrator: a failover promotes"));
  for (Parameter& key : shard_keys()) keys.push_back(std::move(key));
  keys.push_back(word(
      "voters", {"primaries", "none"},
      "Members that must agree before a copy of a shard is promoted. primaries: more than half "
      "of the primaries of all shards; a primary that does not reach so many stops (Redis "
      "Cluster). none: each shard fails over by itself (Kafka's controller, Sentinel). "
      "Default: primaries with `detection: heartbeat` and three or more shards, each member "
      "in one of them, without `quorum`, `witness` or `fencing`; else none."));
  keys.push_back(word("reads", {"primary", "any"}, "Members that answer reads.")
                     .by_default("primary", "a client that reads what it wrote"));
  keys.push_back(quantity("max_staleness", Dimension::duration,
                          "Longest time for which a copy that lacks writes answers reads; with "
                          "`reads: any`. Default: no limit."));
  keys.push_back(backup_key());
  for (Parameter& p : role_keys()) keys.push_back(std::move(p));
  policy.prepare = prepare_replicas;
  policy.connect = connect_replicas;
  policy.react = react_replicas;
  policy.by_peers = [](const Settings&) { return true; };
  policy.reads_apart = [](const Settings&, std::size_t) { return true; };
  policy.primaries_vote = primaries_vote;
  policy.stores_data = policy.has_roles = policy.fed_by_streams = true;
  policy.members_may_leave = policy.hands_over = true;
  policy.loses_writes = [](const GroupFacts&) { return true; };
  policy.check = check_primary_replica;
  policy.structure = structure_of_primary_replica;
  return policy;
}

}  // namespace nines
