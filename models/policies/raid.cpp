// RAID: disks that hold one another's data. A lost disk is replaced and rebuilt from the others;
// with more lost than the level tolerates the data is gone and comes back from a backup.
//
// Patterson, Gibson, Katz, "A case for redundant arrays of inexpensive disks (RAID)", SIGMOD 1988;
// Chen et al., "RAID: high-performance, reliable secondary storage", ACM Computing Surveys 26(2),
// 1994, also for read errors that a rebuild meets when no redundancy is left.
#include <algorithm>
#include <cmath>
#include <memory>

#include <fmt/format.h>

#include "models/policies/hints.hpp"
#include "models/policies/policy.hpp"
#include "models/policies/policy_keys.hpp"

namespace nines {
namespace {

class Rebuilds final : public Reaction {
 public:
  struct Disk {
    SignalId usable;
    std::vector<ModeId> destroying;
    CellId whole;
    TimerId rebuild;
  };
  struct Plan {
    std::vector<Disk> disks;
    int tolerated = 1;
    bool one_at_a_time = false;
    double read_error = 0.0;  ///< probability that a rebuild without redundancy meets one
    LawId rebuild{};
    LawId restore{};
    TimerId restoring{};
    CellId lost{};
    MeasureId data_loss{};
  };

  explicit Rebuilds(Plan plan) : plan_(std::move(plan)) {}

  void wake(Context& context, Wake why) const override {
    if (why.is(plan_.restoring)) {
      for (const Disk& disk : plan_.disks) context.set(disk.whole, 1);
      context.set(plan_.lost, 0);
    }
    for (const Disk& disk : plan_.disks) {
      if (why.is(disk.rebuild)) end_rebuild(context, disk);
    }
    for (const Disk& disk : plan_.disks) note_destruction(context, disk);
    if (context.cell(plan_.lost) == 0 && not_whole(context) > plan_.tolerated) lose(context);
    context.cell(plan_.lost) != 0 ? restore(context) : rebuild(context);
  }

  void declare(RandomSources& sources) const override {
    sources.add_duration("rebuild", plan_.rebuild);
    sources.add_duration("restore", plan_.restore);
    sources.add_chance({"unrecoverable read error", plan_.read_error, {plan_.restore}});
  }

 private:
  int not_whole(const Context& context) const {
    int count = 0;
    for (const Disk& disk : plan_.disks) count += context.cell(disk.whole) == 0 ? 1 : 0;
    return count;
  }

  void note_destruction(Context& context, const Disk& disk) const {
    for (const ModeId mode : disk.destroying) {
      if (!context.failed(mode)) continue;
      context.set(disk.whole, 0);
      context.cancel(disk.rebuild);
    }
  }

  void end_rebuild(Context& context, const Disk& disk) const {
    const bool without_redundancy = not_whole(context) == plan_.tolerated;
    if (without_redundancy && plan_.read_error > 0) {
      const double odds[] = {plan_.read_error, 1.0 - plan_.read_error};
      if (context.choose(odds) == 0) {
        lose(context);
        return;
      }
    }
    context.set(disk.whole, 1);
  }

  void lose(Context& context) const {
    for (const Disk& disk : plan_.disks) context.cancel(disk.rebuild);
    context.set(plan_.lost, 1);
    context.earn(plan_.data_loss, {});
  }

  /// From a backup, as soon as all disks are there; anew if one fails meanwhile.
  void restore(Context& context) const {
    bool all_there = true;
    for (const Disk& disk : plan_.disks) all_there = all_there && context.value(disk.usable);
    if (!all_there) {
      context.cancel(plan_.restoring);
    } else if (!context.pending(plan_.restoring)) {
      context.start(plan_.restoring, plan_.restore);
    }
  }

  /// A rebuild waits while too few of the others can be read.
  void rebuild(Context& context) const {
    int readable = 0;
    bool one_is_under_way = false;
    for (const Disk& disk : plan_.disks) {
      readable += context.cell(disk.whole) != 0 && context.value(disk.usable) ? 1 : 0;
      one_is_under_way = one_is_under_way || context.pending(disk.rebuild);
    }
    const int sources = static_cast<int>(plan_.disks.size()) - plan_.tolerated;
    for (const Disk& disk : plan_.disks) {
      if (context.cell(disk.whole) != 0) continue;
      const bool there = context.value(disk.usable);
      if (!context.pending(disk.rebuild)) {
        if (!there || (plan_.one_at_a_time && one_is_under_way)) continue;
        context.start(disk.rebuild, plan_.rebuild);
        one_is_under_way = true;
      }
      context.speed(disk.rebuild, there && readable >= sources ? 1.0 : 0.0);
    }
  }

  Plan plan_;
};

/// How many disks a level may lose (Chen et al. 1994, section 3), or a code with parity parts.
int tolerated(const Settings& settings, std::size_t disks) {
  if (settings.has("parity")) return static_cast<int>(settings.number("parity"));
  const auto level = static_cast<int>(settings.number("level"));
  return level == 1 ? static_cast<int>(disks) - 1 : level == 5 ? 1 : 2;
}

/// The probability that reading `bytes` meets an unrecoverable error.
double read_error(double per_bit, double bytes) {
  return -std::expm1(8.0 * bytes * std::log1p(-per_bit));
}

void prepare_disks(CompiledGroup& group, const Settings& settings, ModelBuilder& model) {
  const std::size_t disks = group.members.size();
  group.need = std::max(static_cast<int>(settings.number_or("need", 1)),
                        static_cast<int>(disks) - tolerated(settings, disks));
  group.copies = {kNone<MeasureId>, model.measure(group.name + "/data losses")};
  for (CompiledGroup::Member& member : group.members) {
    const CellId whole = model.cell({group.name + "/whole/" + member.name(), 0, 1, 1});
    member.has_data = model.flag(whole);
    member.conditions.push_back(member.has_data);
  }
  const double restore_s = settings.law("restore")->mean();
  group.longest_wait_s = std::max(settings.law("rebuild")->mean(), restore_s);
  const CellId lost = model.cell({group.name + "/lost", 0, 1, 0});
  group.conditions.push_back(model.equals(lost, 0));
  group.waits.emplace_back(group.conditions.back(), "restore");
  for (const CompiledGroup::Member& member : group.members) {
    group.waits.emplace_back(member.conditions.front(), "rebuild");
  }
}

void react_disks(CompiledGroup& group, const GroupView&, const Settings& settings,
                 ModelBuilder& model) {
  Rebuilds::Plan plan;
  plan.tolerated = tolerated(settings, group.members.size());
  plan.one_at_a_time = settings.text("rebuilds") == "one_at_a_time";
  if (settings.has("read_errors")) {
    plan.read_error = read_error(
        settings.number("read_errors"),
        (static_cast<int>(group.members.size()) - plan.tolerated) * settings.number("disk_size"));
  }
  plan.rebuild = model.law(settings.law("rebuild"));
  plan.restore = model.law(settings.law("restore"));
  plan.restoring = model.timer(group.name + "/restore", group.name + " is restored");
  group.done_by(settings.crew("restore"), plan.restoring, plan.restore);
  plan.lost = model.cell_of(group.conditions.front());
  plan.data_loss = group.copies->data_losses;
  Watches watches;
  for (const CompiledGroup::Member& member : group.members) {
    Rebuilds::Disk disk{member.usable,
                        {},
                        model.cell_of(member.conditions.front()),
                        model.timer(group.name + "/rebuild/" + member.name(),
                                    "a rebuild of " + member.name() + " ends")};
    for (const CompiledMode& mode : member.component->modes) {
      if (!mode.destroys_data) continue;
      disk.destroying.push_back(mode.id);
      watches.modes.push_back(mode.id);
    }
    watches.signals.push_back(member.usable);
    plan.disks.push_back(std::move(disk));
  }
  model.reaction(group.name + "#raid", std::make_unique<Rebuilds>(std::move(plan)),
                 std::move(watches));
}

/// So many disks, as the level needs.
void disks_fit(const Rules& rules) {
  const Settings& s = rules.settings();
  const GroupFacts& group = rules.group();
  const std::size_t disks = group.members.size();
  if (s.has("parity") && s.number("parity") >= static_cast<double>(disks)) {
    rules.tell(s.at("parity").place,
               fmt::format("'parity' is {}; group '{}' has {} members, and some must hold data",
                           s.number("parity"), group.name, disks));
  }
  const auto level = static_cast<int>(s.number_or("level", 1));
  const std::size_t fewest = level == 6 ? 4 : level == 5 ? 3 : 2;
  if (level != 1 && level != 5 && level != 6) {
    rules.tell(s.at("level").place, fmt::format("'level' is {}; expected 1, 5 or 6", level));
  } else if (disks < fewest) {
    rules.tell(group.place, fmt::format("RAID-{} needs {} disks; group '{}' has {}", level, fewest,
                                        group.name, disks));
  }
}

void check_disks(const Rules& rules) {
  const Settings& s = rules.settings();
  const GroupFacts& group = rules.group();
  disks_fit(rules);
  const bool refused = s.has_refused("read_errors") || s.has_refused("disk_size");
  if (!refused && s.has("read_errors") != s.has("disk_size")) {
    rules.tell(s.at(s.has("read_errors") ? "read_errors" : "disk_size"),
               "'read_errors' and 'disk_size' go together",
               "write read_errors: 1e-15 and disk_size: 4TB");
  }
  if (s.given("detection") && s.chosen("detection") != "perfect") {
    rules.tell(s.at("detection"),
               fmt::format("'detection: {}' has no effect: a RAID controller knows its disks",
                           s.chosen("detection")));
  }
  for (const MemberFacts& disk : group.members) {
    if (disk.is_group()) {
      rules.tell(s.at("members").place,
                 fmt::format("group '{}' is a member of the RAID group '{}'; expected components",
                             disk.name, group.name));
    } else if (!disk.data_may_go()) {
      rules.tell(s.at("members").place,
                 fmt::format("'{}' never loses data, so there is nothing to rebuild in group '{}'",
                             disk.name, group.name),
                 hint_of_lost_data(group));
      break;  // one is enough
    } else if (!disk.also_in.empty()) {
      rules.tell(group.place,
                 fmt::format("'{}' is in the RAID group '{}' already", disk.name, disk.also_in));
      break;
    }
  }
}

GroupStructure structure_of_disks(const GroupFacts& group) {
  const Settings& s = *group.settings;
  const double disks = static_cast<double>(group.members.size());
  const double level = s.number_or("level", 0);
  const double holding = s.has("parity") ? disks - s.number("parity")
                         : level == 1    ? 1.0
                                         : disks - (level == 5 ? 1.0 : 2.0);
  const auto need = static_cast<std::size_t>(std::max(s.number_or("need", 1), holding));
  GroupStructure found{need, need, {}, {"lost data takes time to be rebuilt"}};
  if (s.number_or("read_errors", 0.0) > 0) {
    found.other_causes.emplace_back("a rebuild may meet a read error");
  }
  return found;
}

std::vector<Parameter> disk_keys() {
  Parameter errors = parameter(
      "read_errors", Type::number,
      "Number of unrecoverable read errors per bit, as in data sheets of disks: 1e-15. A rebuild "
      "that meets one when no redundancy is left loses the data. It needs `disk_size`.");
  errors.high = 1.0;
  errors.high_open = errors.low_open = true;
  std::vector<Parameter> keys = group_keys();
  for (const Parameter& key :
       {count("level", 6, "", "",
              "RAID level. 1: mirrors, of which all but one may be lost. 5: one disk may be lost. "
              "6: two may be lost."),
        count("parity", 1000, "", "",
              "Number of parity parts of an erasure code, in place of `level`: so many parts may "
              "be lost. With 8 data parts and 3 parity parts the group has 11 members."),
        count("need", 1e6, "", "",
              "Number of members that must hold their share for the data to be read or written "
              "(Ceph: `min_size`). Default: as many as hold the data."),
        law_of_time("rebuild",
                    "Time from the replacement of a disk until it holds its share again.")
            .needed(),
        law_of_time("restore",
                    "Duration of a restore from backup. The restore begins once all disks are "
                    "available.")
            .needed()
            .for_crews(),
        word("rebuilds", {"parallel", "one_at_a_time"},
             "Whether several lost disks are rebuilt at once, or in the order of `members`.")
            .by_default("parallel", "a disk is filled as soon as it is replaced"),
        errors,
        quantity("disk_size", Dimension::size,
                 "Amount of data that a rebuild reads from each disk that it needs.")
            .above_zero()}) {
    keys.push_back(key);
  }
  return keys;
}

}  // namespace

Policy raid_policy() {
  Policy policy;
  policy.record = {
      "raid",
      "Disks that hold one another's data. A failure mode with `destroys_data` loses what a member "
      "stores, and the member is rebuilt from the others once it is back. If more members are lost "
      "than the level tolerates, the data is gone until it is restored.",
      disk_keys()};
  policy.record.exactly_one_of = {{"level", "parity"}};
  policy.counts = {"need"};
  policy.stores_data = policy.members_may_leave = true;
  policy.prepare = prepare_disks;
  policy.react = react_disks;
  policy.check = check_disks;
  policy.structure = structure_of_disks;
  policy.alike = [](const CompiledGroup&, const Settings& settings) {
    return settings.text("rebuilds") == "parallel";
  };
  return policy;
}

}  // namespace nines
