// Queue policy: a write is acknowledged once it is queued, and forwarded when the downstream groups
// accept it. They may thus be down for a while, but the backlog is lost with the queue's data.
#include <algorithm>
#include <cmath>
#include <limits>
#include <memory>

#include <fmt/format.h>

#include "models/mechanisms/profile.hpp"
#include "models/mechanisms/write_rate.hpp"
#include "models/policies/policy.hpp"
#include "models/policies/policy_keys.hpp"

namespace nines {
namespace {

/// A full queue accepts writes again once this share of its capacity is free. The hysteresis keeps
/// it from flapping with every write.
constexpr double kResumeFreeShare = 0.01;

/// Tracks the backlog, which grows with acknowledged writes and drains into the downstream groups.
///
/// Every usable member holds the backlog. A member that was down is missing it until it syncs with
/// a holder or the queue empties. The backlog is lost when its last holder's data is destroyed.
class WriteQueue final : public Reaction {
 public:
  struct Member {
    SignalId usable{};
    CellId has_backlog{};                 ///< the member holds every queued write
    std::vector<ModeId> data_loss_modes;  ///< failure modes that destroy the member's data
  };
  struct Plan {
    std::vector<Member> members;
    std::vector<WriteSource> incoming_writes;
    std::vector<WriteSource> outgoing_writes;
    FluidId backlog{};
    double capacity = 0.0;
    /// Drain rate while the consumers serve all offered writes; otherwise their actual rate
    /// applies.
    double drain_per_s = 0.0;
    CellId has_space{};  ///< 0 while the queue is full
    TimerId full_timer{}, resume_timer{};
    /// 1 while the backlog is 0; kNone if the queue has only one member.
    CellId is_empty = kNone<CellId>;
    TimerId empty_timer = kNone<TimerId>;
    MeasureId lost_writes = kNone<MeasureId>;
  };
  explicit WriteQueue(Plan plan) : plan_(std::move(plan)) {}

  void wake(Context& context, Wake why) const override {
    apply_data_loss(context);
    const double in_per_s = acknowledged_per_s(context, plan_.incoming_writes);
    replicate_backlog(context);
    if (std::isfinite(plan_.capacity)) {
      if (why.is(plan_.full_timer)) context.set(plan_.has_space, 0);
      if (why.is(plan_.resume_timer)) context.set(plan_.has_space, 1);
    }
    const bool consumers_keep_up = all_writes_served(context, plan_.outgoing_writes);
    const double out_per_s =
        consumers_keep_up ? plan_.drain_per_s : acknowledged_per_s(context, plan_.outgoing_writes);
    if (context.inflow_per_s(plan_.backlog) != in_per_s - out_per_s)
      context.set_flow(plan_.backlog, in_per_s - out_per_s);
    update_empty(context, why, in_per_s - out_per_s);
    if (!std::isfinite(plan_.capacity)) return;
    const bool has_space = context.cell(plan_.has_space) != 0;
    const TimerId next_timer = has_space ? plan_.full_timer : plan_.resume_timer;
    const double level = has_space ? plan_.capacity : plan_.capacity * (1.0 - kResumeFreeShare);
    if (!context.is_pending(next_timer)) context.start_at_level(plan_.backlog, level, next_timer);
  }

  void declare_randomness(RandomSources& sources) const override {
    // The queue fills while the downstream groups are down, so the randomness is in their repairs
    // and failovers.
    sources.is_deterministic = true;
  }

 private:
  void apply_data_loss(Context& context) const {
    bool holder_wiped = false;
    bool holder_remains = false;
    for (const Member& member : plan_.members) {
      const bool destroyed =
          std::any_of(member.data_loss_modes.begin(), member.data_loss_modes.end(),
                      [&](ModeId mode) { return context.has_failed(mode); });
      holder_wiped = holder_wiped || (destroyed && context.cell(member.has_backlog) != 0);
      if (destroyed) context.set(member.has_backlog, 0);
      holder_remains = holder_remains || context.cell(member.has_backlog) != 0;
    }
    if (!holder_wiped || holder_remains) return;
    context.add_reward(plan_.lost_writes, {1.0, kNone<DistributionId>, plan_.backlog});
    context.set_level(plan_.backlog, 0.0);
    if (std::isfinite(plan_.capacity)) {
      context.cancel(plan_.full_timer);  // the timer may be due at this very instant
      context.cancel(plan_.resume_timer);
      context.set(plan_.has_space, 1);
    }
    if (plan_.is_empty != kNone<CellId>) {
      context.cancel(plan_.empty_timer);
      context.set(plan_.is_empty, 1);
    }
    // Every member holds the now empty backlog.
    for (const Member& member : plan_.members) context.set(member.has_backlog, 1);
  }
  /// Updates `is_empty`. While the queue is empty, every member counts as holding the backlog.
  void update_empty(Context& context, Wake why, double growth_per_s) const {
    if (plan_.is_empty == kNone<CellId>) return;
    if (why.is(plan_.empty_timer)) context.set(plan_.is_empty, 1);
    if (growth_per_s > 0) {
      context.set(plan_.is_empty, 0);
    } else if (context.cell(plan_.is_empty) == 0 && !context.is_pending(plan_.empty_timer)) {
      context.start_at_level(plan_.backlog, 0.0, plan_.empty_timer);
    }
    replicate_backlog(context);
  }
  void replicate_backlog(Context& context) const {
    if (plan_.is_empty == kNone<CellId>) return;
    if (context.cell(plan_.is_empty) != 0) {
      for (const Member& member : plan_.members) context.set(member.has_backlog, 1);
      return;
    }

    const bool has_usable_holder =
        std::any_of(plan_.members.begin(), plan_.members.end(), [&](const Member& m) {
          return context.value(m.usable) && context.cell(m.has_backlog) != 0;
        });
    for (const Member& member : plan_.members) {
      if (context.value(member.usable)) {
        if (has_usable_holder) context.set(member.has_backlog, 1);
      } else if (has_usable_holder) {
        context.set(member.has_backlog, 0);
      }
    }
  }

  Plan plan_;
};

void prepare_queue(CompiledGroup& group, const Settings& settings, ModelBuilder& model) {
  const double infinite = std::numeric_limits<double>::infinity();
  group.min_healthy = static_cast<int>(settings.number("need"));
  bool can_lose_data = false;
  for (CompiledGroup::Member& member : group.members) {
    member.has_data =
        model.nonzero_signal(model.add_cell({group.name + "/" + member.name() + "/has", 0, 1, 1}));
    member.conditions.push_back(member.has_data);
    group.waits.emplace_back(member.has_data, "newest copy");
    for (const CompiledMode& mode : member.component->modes)
      can_lose_data = can_lose_data || mode.destroys_data;
  }
  // Consumers get their own group, without the condition that the queue is not full.
  group.read_group = std::make_unique<CompiledGroup>();
  group.read_group->name = group.name + "/behind";
  group.read_group->members = group.members;
  group.read_group->min_healthy = group.min_healthy;
  CompiledGroup::QueueMeasures buffer;
  buffer.capacity = settings.number_or("size", infinite);
  buffer.backlog = model.add_fluid({group.name + "/waiting", 0.0, infinite, 0.0});
  group.queue = std::move(buffer);
  if (std::isfinite(group.queue->capacity)) {
    const SignalId has_space =
        model.nonzero_signal(model.add_cell({group.name + "/room", 0, 1, 1}));
    group.conditions.push_back(has_space);
    group.waits.emplace_back(has_space, "full");
  }
  if (can_lose_data) group.replication = {model.add_measure(group.name + "/lost writes")};
}

void add_queue_reaction(CompiledGroup& group, const PolicyInputs& inputs, const Settings& settings,
                        ModelBuilder& model) {
  WriteQueue::Plan plan;
  WatchList watches;
  for (const CompiledGroup::Member& member : group.members) {
    WriteQueue::Member row;
    row.usable = member.usable;
    row.has_backlog = model.cell_of_flag(member.conditions.front());
    for (const CompiledMode& mode : member.component->modes) {
      if (!mode.destroys_data) continue;
      row.data_loss_modes.push_back(mode.id);
      watches.modes.push_back(mode.id);
    }
    watches.add_signal(row.usable);
    plan.members.push_back(std::move(row));
  }
  plan.incoming_writes = group.queue->inflow = inputs.writes;
  plan.outgoing_writes = group.queue->outflow = inputs.consumer_writes;
  watch_write_rate(watches, plan.incoming_writes);
  watch_write_rate(watches, plan.outgoing_writes);
  for (const WriteSource& source : plan.outgoing_writes) watches.add_signal(source.available);
  if (group.replication) group.replication->writes = inputs.writes;
  if (group.replication) plan.lost_writes = group.replication->lost_writes;
  plan.backlog = group.queue->backlog;
  plan.capacity = group.queue->capacity;
  plan.drain_per_s = settings.number("drains");
  if (group.members.size() > 1) {
    plan.is_empty = model.add_cell({group.name + "/empty", 0, 1, 1});
    plan.empty_timer = model.add_timer(group.name + "/emptied");
  }
  if (std::isfinite(plan.capacity)) {
    plan.has_space = model.cell_of_flag(group.conditions.front());
    plan.full_timer = model.add_timer(group.name + "/full", group.name + " is full");
    plan.resume_timer = model.add_timer(group.name + "/freed", group.name + " takes writes again");
  }
  model.add_reaction(group.name + "#queue", std::make_unique<WriteQueue>(std::move(plan)),
                     std::move(watches));
}

/// Checks that the drain rate exceeds the mean write rate and is within the consumers' capacity.
void check_queue(const GroupValidator& validator) {
  const Settings& s = validator.settings();
  validator.require_components();
  if (!s.has("drains")) return;
  const double drain_per_s = s.number("drains");
  const SourceSpan location = s.at("drains").span;
  double arrivals_per_s = 0.0;
  const std::vector<TrafficFacts::DownstreamGroup>* downstream = nullptr;
  for (const TrafficFacts& traffic : validator.group().traffic) {
    if (!traffic.downstream) continue;
    arrivals_per_s += mean_load(*traffic.load_profile) * traffic.offered_per_s;
    for (const TrafficFacts::DownstreamGroup& consumer : *traffic.downstream) {
      // Alternative consumers share the drain rate, so each one may be smaller.
      if (!consumer.capacity_per_s || *consumer.capacity_per_s >= drain_per_s ||
          consumer.is_alternative)
        continue;
      validator.report(location,
                       fmt::format("'drains' is {:.10g}/s, and '{}' behind it has a capacity of "
                                   "{:.10g}/s",
                                   drain_per_s, consumer.group, *consumer.capacity_per_s),
                       fmt::format("write drains: {:.10g}/s", *consumer.capacity_per_s));
    }
    if (downstream != nullptr && *downstream != *traffic.downstream) {
      validator.report(
          traffic.location,
          fmt::format("services pass queue '{}' to different groups behind it; expected one "
                      "group",
                      validator.group().name));
    }
    downstream = &*traffic.downstream;
  }
  if (drain_per_s > arrivals_per_s) return;
  validator.report(location,
                   fmt::format("queue '{}' never keeps up: {:.10g}/s writes come on average, and "
                               "{:.10g}/s drain",
                               validator.group().name, arrivals_per_s, drain_per_s),
                   fmt::format("write drains: {:.10g}/s", std::ceil(2 * arrivals_per_s)));
}

GroupStructure queue_structure(const GroupFacts& group) {
  const auto min_healthy = static_cast<std::size_t>(group.settings->number("need"));
  GroupStructure structure{min_healthy, min_healthy};
  if (group.settings->has("size")) structure.unmodelled_effects.emplace_back("it may be full");
  if (group.members.size() > 1)
    structure.unmodelled_effects.emplace_back("which member has what waits");
  return structure;
}

}  // namespace

Policy queue_policy() {
  Policy policy;
  policy.schema = {"queue",
                   "A queue: it acknowledges writes and passes them on when the groups behind it "
                   "accept them. Reads go around it.",
                   keys_without_detection()};
  std::vector<Parameter>& keys = policy.schema.parameters;
  keys.push_back(need_key("1"));
  keys.push_back(
      quantity("drains", Dimension::rate,
               "Rate at which the groups behind the queue take writes from it while they serve all "
               "that is offered. While they serve less, the queue drains at that lower rate.")
          .required()
          .above_zero());
  keys.push_back(quantity("size", Dimension::writes,
                          "Number of writes that the queue holds. A full queue rejects writes "
                          "until a hundredth is free. Default: no limit.")
                     .above_zero());
  policy.member_count_keys = {"need"};
  policy.buffers_writes = policy.stores_data = true;
  policy.separates_reads = [](const Settings&, std::size_t) { return true; };
  policy.can_lose_writes = [](const GroupFacts& group) { return group.can_lose_data(); };
  policy.prepare = prepare_queue;
  policy.add_reactions = add_queue_reaction;
  policy.validate = check_queue;
  policy.compute_structure = queue_structure;
  return policy;
}

}  // namespace nines
