// A queue: writes are acknowledged when they are in it, and go on to what is behind it when that
// takes them. So what is behind may be down for a while; and what waits is lost with the queue.
#include <algorithm>
#include <cmath>
#include <limits>
#include <memory>

#include <fmt/format.h>

#include "models/mechanisms/profile.hpp"
#include "models/mechanisms/writes.hpp"
#include "models/policies/policy.hpp"
#include "models/policies/policy_keys.hpp"

namespace nines {
namespace {

/// A queue that has been full takes writes again when this share of its size is free, so that it
/// does not go from full to free and back with each write.
constexpr double kFreedShare = 0.01;

/// Fills with what is acknowledged and drains into what is behind.
///
/// All members that are usable have what waits; who was away while something waited lacks it until
/// it meets one who has it, or nothing waits any more. With the data of the last who has it all
/// that waits is lost.
class WriteQueue final : public Reaction {
 public:
  struct Member {
    SignalId usable{};
    CellId has{};                    ///< all that waits
    std::vector<ModeId> destroying;  ///< modes that destroy what it has
  };
  struct Plan {
    std::vector<Member> members;
    std::vector<CompiledWrites> takes;
    std::vector<CompiledWrites> behind;
    FluidId waiting{};
    double size = 0.0;
    double drains_per_s = 0.0;  ///< while all that is offered behind it is served; else what is
    CellId room{};              ///< 0 while it is full
    TimerId full{}, freed{};
    /// With several members: 1 while nothing waits, and when that begins.
    CellId empty = kNone<CellId>;
    TimerId emptied = kNone<TimerId>;
    MeasureId lost = kNone<MeasureId>;
  };
  explicit WriteQueue(Plan plan) : plan_(std::move(plan)) {}

  void wake(Context& c, Wake why) const override {
    note_destroyed(c);
    const double in = written_per_s(c, plan_.takes);
    share(c);
    if (std::isfinite(plan_.size)) {
      if (why.is(plan_.full)) c.set(plan_.room, 0);
      if (why.is(plan_.freed)) c.set(plan_.room, 1);
    }
    const bool all = all_served(c, plan_.behind);
    const double out = all ? plan_.drains_per_s : written_per_s(c, plan_.behind);
    if (c.inflow(plan_.waiting) != in - out) c.flow(plan_.waiting, in - out);
    empty_or_not(c, why, in - out);
    if (!std::isfinite(plan_.size)) return;
    const bool room = c.cell(plan_.room) != 0;
    const TimerId next = room ? plan_.full : plan_.freed;
    const double level = room ? plan_.size : plan_.size * (1.0 - kFreedShare);
    if (!c.pending(next)) c.when(plan_.waiting, level, next);
  }

  void declare(RandomSources& sources) const override {
    // The queue fills while the groups behind it are down: their repairs and failovers are the
    // sources.
    sources.is_deterministic = true;
  }

 private:
  void note_destroyed(Context& c) const {
    bool any = false;
    bool left = false;
    for (const Member& member : plan_.members) {
      const bool destroyed = std::any_of(member.destroying.begin(), member.destroying.end(),
                                         [&](ModeId mode) { return c.failed(mode); });
      any = any || (destroyed && c.cell(member.has) != 0);
      if (destroyed) c.set(member.has, 0);
      left = left || c.cell(member.has) != 0;
    }
    if (!any || left) return;
    c.earn(plan_.lost, {1.0, kNone<LawId>, plan_.waiting});
    c.level(plan_.waiting, 0.0);
    if (std::isfinite(plan_.size)) {
      c.cancel(plan_.full);  // it may be full at this very moment
      c.cancel(plan_.freed);
      c.set(plan_.room, 1);
    }
    if (plan_.empty != kNone<CellId>) {
      c.cancel(plan_.emptied);
      c.set(plan_.empty, 1);
    }
    for (const Member& member : plan_.members) c.set(member.has, 1);  // of nothing
  }
  /// Of nothing all have all.
  void empty_or_not(Context& c, Wake why, double grows_per_s) const {
    if (plan_.empty == kNone<CellId>) return;
    if (why.is(plan_.emptied)) c.set(plan_.empty, 1);
    if (grows_per_s > 0) {
      c.set(plan_.empty, 0);
    } else if (c.cell(plan_.empty) == 0 && !c.pending(plan_.emptied)) {
      c.when(plan_.waiting, 0.0, plan_.emptied);
    }
    share(c);
  }
  void share(Context& c) const {
    if (plan_.empty == kNone<CellId>) return;
    if (c.cell(plan_.empty) != 0) {
      for (const Member& member : plan_.members) c.set(member.has, 1);
      return;
    }

    const bool some = std::any_of(plan_.members.begin(), plan_.members.end(), [&](const Member& m) {
      return c.value(m.usable) && c.cell(m.has) != 0;
    });
    for (const Member& member : plan_.members) {
      if (c.value(member.usable)) {
        if (some) c.set(member.has, 1);
      } else if (some) {
        c.set(member.has, 0);
      }
    }
  }

  Plan plan_;
};

void prepare_queue(CompiledGroup& group, const Settings& settings, ModelBuilder& model) {
  const double infinite = std::numeric_limits<double>::infinity();
  group.need = static_cast<int>(settings.number("need"));
  bool may_go = false;
  for (CompiledGroup::Member& member : group.members) {
    member.has_data = model.flag(model.cell({group.name + "/" + member.name() + "/has", 0, 1, 1}));
    member.conditions.push_back(member.has_data);
    group.waits.emplace_back(member.has_data, "newest copy");
    for (const CompiledMode& mode : member.component->modes) may_go = may_go || mode.destroys_data;
  }
  // Those who take from it do so while it is full, too.
  group.for_reads = std::make_unique<CompiledGroup>();
  group.for_reads->name = group.name + "/behind";
  group.for_reads->members = group.members;
  group.for_reads->need = group.need;
  CompiledGroup::Buffer buffer;
  buffer.size = settings.number_or("size", infinite);
  buffer.waiting = model.fluid({group.name + "/waiting", 0.0, infinite, 0.0});
  group.buffer = std::move(buffer);
  if (std::isfinite(group.buffer->size)) {
    const SignalId room = model.flag(model.cell({group.name + "/room", 0, 1, 1}));
    group.conditions.push_back(room);
    group.waits.emplace_back(room, "full");
  }
  if (may_go) group.copies = {model.measure(group.name + "/lost writes")};
}

void react_queue(CompiledGroup& group, const GroupView& view, const Settings& settings,
                 ModelBuilder& model) {
  WriteQueue::Plan plan;
  Watches watches;
  for (const CompiledGroup::Member& member : group.members) {
    WriteQueue::Member row;
    row.usable = member.usable;
    row.has = model.cell_of(member.conditions.front());
    for (const CompiledMode& mode : member.component->modes) {
      if (!mode.destroys_data) continue;
      row.destroying.push_back(mode.id);
      watches.modes.push_back(mode.id);
    }
    watches.follow(row.usable);
    plan.members.push_back(std::move(row));
  }
  plan.takes = group.buffer->takes = view.writes;
  plan.behind = group.buffer->passes = view.behind;
  follow(watches, plan.takes);
  follow(watches, plan.behind);
  for (const CompiledWrites& source : plan.behind) watches.follow(source.available);
  if (group.copies) group.copies->writes = view.writes;
  if (group.copies) plan.lost = group.copies->lost;
  plan.waiting = group.buffer->waiting;
  plan.size = group.buffer->size;
  plan.drains_per_s = settings.number("drains");
  if (group.members.size() > 1) {
    plan.empty = model.cell({group.name + "/empty", 0, 1, 1});
    plan.emptied = model.timer(group.name + "/emptied");
  }
  if (std::isfinite(plan.size)) {
    plan.room = model.cell_of(group.conditions.front());
    plan.full = model.timer(group.name + "/full", group.name + " is full");
    plan.freed = model.timer(group.name + "/freed", group.name + " takes writes again");
  }
  model.reaction(group.name + "#queue", std::make_unique<WriteQueue>(std::move(plan)),
                 std::move(watches));
}

/// A queue that is filled faster than it drains only grows.
void check_queue(const Rules& rules) {
  const Settings& s = rules.settings();
  rules.of_components();
  if (!s.has("drains")) return;
  const double drains = s.number("drains");
  const Place place = s.at("drains").place;
  double comes_per_s = 0.0;
  const std::vector<PassingFacts::Behind>* behind = nullptr;
  for (const PassingFacts& passing : rules.group().passing) {
    if (!passing.behind) continue;
    comes_per_s += mean_load(*passing.profile) * passing.offered_per_s;
    for (const PassingFacts::Behind& next : *passing.behind) {
      // Alternatives share what drains.
      if (!next.most_per_s || *next.most_per_s >= drains || next.shared) continue;
      rules.tell(place,
                 fmt::format("'drains' is {:.10g}/s, and '{}' behind it has a capacity of "
                             "{:.10g}/s",
                             drains, next.group, *next.most_per_s),
                 fmt::format("write drains: {:.10g}/s", *next.most_per_s));
    }
    if (behind != nullptr && *behind != *passing.behind) {
      rules.tell(passing.place,
                 fmt::format("services pass queue '{}' to different groups behind it; expected one "
                             "group",
                             rules.group().name));
    }
    behind = &*passing.behind;
  }
  if (drains > comes_per_s) return;
  rules.tell(place,
             fmt::format("queue '{}' never keeps up: {:.10g}/s writes come on average, and "
                         "{:.10g}/s drain",
                         rules.group().name, comes_per_s, drains),
             fmt::format("write drains: {:.10g}/s", std::ceil(2 * comes_per_s)));
}

GroupStructure structure_of_queue(const GroupFacts& group) {
  const auto need = static_cast<std::size_t>(group.settings->number("need"));
  GroupStructure found{need, need};
  if (group.settings->has("size")) found.not_seen.emplace_back("it may be full");
  if (group.members.size() > 1) found.not_seen.emplace_back("which member has what waits");
  return found;
}

}  // namespace

Policy queue_policy() {
  Policy policy;
  policy.record = {"queue",
                   "A queue: it acknowledges writes and passes them on when the groups behind it "
                   "accept them. Reads go around it.",
                   keys_without_detection()};
  std::vector<Parameter>& keys = policy.record.parameters;
  keys.push_back(need_key("1"));
  keys.push_back(
      quantity("drains", Dimension::rate,
               "Rate at which the groups behind the queue take writes from it while they serve all "
               "that is offered. While they serve less, the queue drains at that lower rate.")
          .needed()
          .above_zero());
  keys.push_back(quantity("size", Dimension::writes,
                          "Number of writes that the queue holds. A full queue rejects writes "
                          "until a hundredth is free. Default: no limit.")
                     .above_zero());
  policy.counts = {"need"};
  policy.buffers = policy.stores_data = true;
  policy.reads_apart = [](const Settings&, std::size_t) { return true; };
  policy.loses_writes = [](const GroupFacts& group) { return group.data_may_go(); };
  policy.prepare = prepare_queue;
  policy.react = react_queue;
  policy.check = check_queue;
  policy.structure = structure_of_queue;
  return policy;
}

}  // namespace nines
