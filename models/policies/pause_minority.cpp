// Pause minority: members that all serve, and stop by themselves when they see half of the group or
// less, so that the two sides of a parted network never both go on. RabbitMQ 3.13, Clustering and
// Network Partitions, `cluster_partition_handling = pause_minority`.
#include <memory>

#include <fmt/format.h>

#include "models/mechanisms/detection.hpp"
#include "models/policies/policy.hpp"
#include "models/policies/policy_keys.hpp"

namespace nines {
namespace {

constexpr std::size_t kMostPausing = 32;  // each watches each

constexpr Measure kPauses{"pauses_per_year",
                          "Number of times a year that a member stops by itself, because it sees "
                          "too few of the others."};

/// Each member watches all others. A member that sees half of the group or less stops until it sees
/// more. A member that misses a second one, though a third still has contact with the second, stops
/// until it sees all: else the first two might go on without one another.
class PausesMinority final : public Reaction {
 public:
  enum Until : int { kRuns, kMajority, kAll };  ///< what a member waits for
  struct Member {
    SignalId usable{};
    Sight sight;
    CellId runs{};
    CellId until{};
    std::vector<SignalId> reach = {};   ///< by member; empty: all reach one another; none: always
    std::vector<CellId> sees = {};      ///< by member
    std::vector<TimerId> silence = {};  ///< by member
  };
  struct Plan {
    std::vector<Member> members;
    LawId silence{};  ///< until a member that is not heard counts as gone
    MeasureId pauses{};
  };
  explicit PausesMinority(Plan plan) : plan_(std::move(plan)) {}

  void wake(Context& c, Wake why) const override {
    for (const Member& member : plan_.members) {
      for (std::size_t other = 0; other < plan_.members.size(); ++other) {
        if (&member != &plan_.members[other]) watch(c, why, member, other);
      }
    }
    for (const Member& member : plan_.members) {
      const int until = c.cell(member.until);
      const std::size_t seen = count_seen(c, member);
      const bool majority = 2 * seen > plan_.members.size();
      const bool enough = until == kAll ? seen == plan_.members.size() : majority;
      if (!c.value(member.usable) || enough) {
        set(c, member, kRuns);
      } else if (until == kRuns) {
        set(c, member, kMajority);
      }
    }
  }

  void declare(RandomSources& sources) const override {
    sources.add_duration("detection", plan_.silence);
  }

 private:
  bool has_contact(const Reading& r, const Member& member, std::size_t other) const {
    if (!r.value(member.usable) || !r.value(plan_.members[other].usable)) return false;
    const SignalId reach = member.reach.empty() ? kNone<SignalId> : member.reach[other];
    return reach == kNone<SignalId> || r.value(reach);
  }
  std::size_t count_seen(const Reading& r, const Member& member) const {
    std::size_t seen = 0;
    for (std::size_t other = 0; other < plan_.members.size(); ++other) {
      seen += &member == &plan_.members[other] || r.cell(member.sees[other]) != 0 ? 1 : 0;
    }
    return seen;
  }

  void watch(Context& c, Wake why, const Member& member, std::size_t other) const {
    const Member& watched = plan_.members[other];
    const TimerId silence = member.silence[other];
    const bool contact = has_contact(c, member, other);
    if (contact || !c.value(member.usable)) {
      c.cancel(silence);
      c.set(member.sees[other], 1);
    } else if (c.cell(member.sees[other]) != 0) {
      // The connections of a process that ends are closed; all others only fall silent.
      const bool cut_off = c.value(watched.usable);
      const bool closed = !cut_off && watched.sight.looks(c, false) == Looks::refused;
      if (closed || why.is(silence)) {
        c.cancel(silence);
        c.set(member.sees[other], 0);
        if (others_have(c, member, other)) set(c, member, kAll);
      } else if (!c.pending(silence)) {
        c.start(silence, plan_.silence);
      }
    }
  }

  /// One that this member has contact with knows better: the other runs.
  bool others_have(const Reading& r, const Member& member, std::size_t other) const {
    if (r.cell(plan_.members[other].runs) == 0) return false;
    for (std::size_t third = 0; third < plan_.members.size(); ++third) {
      const Member& asked = plan_.members[third];
      if (&asked == &member || third == other || r.cell(asked.runs) == 0) continue;
      if (has_contact(r, member, third) && has_contact(r, asked, other)) return true;
    }
    return false;
  }

  void set(Context& c, const Member& member, Until until) const {
    if (until != kRuns && c.cell(member.until) == kRuns) c.earn(plan_.pauses, {});
    c.set(member.until, until);
    c.set(member.runs, until == kRuns ? 1 : 0);
  }

  Plan plan_;
};

void prepare_pausing(CompiledGroup& group, const Settings& settings, ModelBuilder& model) {
  group.need = static_cast<int>(settings.number("need"));
  for (CompiledGroup::Member& member : group.members) {
    const CellId runs = model.cell({group.name + "/" + member.name() + "/runs", 0, 1, 1});
    member.conditions.push_back(model.flag(runs));
    group.waits.emplace_back(member.conditions.back(), "paused");
  }
  group.counted.emplace_back(&kPauses, model.measure(group.name + "/pauses"));
}

void react_pausing(CompiledGroup& group, const GroupView& view, const Settings& settings,
                   ModelBuilder& model) {
  PausesMinority::Plan plan;
  Watches watches;
  // Erlang/OTP 26, kernel: a node counts as gone between 3/4 and 5/4 of net_ticktime.
  const double tick_s = settings.number("net_ticktime");
  plan.silence = model.law(uniform(0.75 * tick_s, 1.25 * tick_s));
  plan.pauses = group.counted.front().second;
  for (std::size_t m = 0; m < group.members.size(); ++m) {
    const CompiledGroup::Member& member = group.members[m];
    const std::string of = group.name + "/" + member.name();
    PausesMinority::Member row{member.usable, Sight(member, {}),
                               model.cell_of(member.conditions.front()),
                               model.cell({of + "/until", 0, PausesMinority::kAll, 0})};
    if (!view.reach.empty()) row.reach = view.reach[m];
    for (const CompiledGroup::Member& other : group.members) {
      row.sees.push_back(model.cell({of + "/sees " + other.name(), 0, 1, 1}));
      row.silence.push_back(model.timer(of + "/silence of " + other.name(),
                                        member.name() + " no longer sees " + other.name()));
    }
    watches.follow(row.usable);
    for (const SignalId signal : row.reach) watches.follow(signal);
    for (const SignalId signal : row.sight.beneath()) watches.follow(signal);
    for (const ModeId mode : row.sight.modes()) watches.modes.push_back(mode);
    plan.members.push_back(std::move(row));
  }
  model.reaction(group.name + "#pause minority", std::make_unique<PausesMinority>(std::move(plan)),
                 std::move(watches));
}

void check_pausing(const Rules& rules) {
  const std::size_t members = rules.group().members.size();
  if (!rules.of_components() || members <= kMostPausing) return;
  rules.tell(rules.settings().at("members").place,
             fmt::format("group '{}' has {} members; with pause_minority it has at most {}",
                         rules.group().name, members, kMostPausing));
}

GroupStructure structure_of_pausing(const GroupFacts& group) {
  const auto need = static_cast<std::size_t>(group.settings->number("need"));
  return {.need = need,
          .need_for_reads = need,
          .takes_time = {"members that see too few others stop"},
          .majority = group.members.size() / 2 + 1};
}

}  // namespace

Policy pause_minority_policy() {
  Policy policy;
  policy.record = {"pause_minority",
                   "All members serve at once. A member that sees half of the group or less stops "
                   "until it sees more, so that in a parted network one side serves (RabbitMQ).",
                   keys_without_detection()};
  policy.record.parameters.push_back(need_key("1"));
  policy.record.parameters.push_back(
      quantity("net_ticktime", Dimension::duration,
               "Time after which a member that is not heard counts as gone; drawn between three "
               "and five quarters of it.")
          .by_default("60s", "RabbitMQ 3.13, Net Tick Time")
          .above_zero());
  policy.measures = {&kPauses};
  policy.members_may_leave = true;
  policy.counts = {"need"};
  policy.prepare = prepare_pausing;
  policy.react = react_pausing;
  policy.by_peers = [](const Settings&) { return true; };
  policy.check = check_pausing;
  policy.structure = structure_of_pausing;
  return policy;
}

}  // namespace nines
