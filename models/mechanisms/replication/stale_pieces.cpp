#include "models/mechanisms/replication/stale_pieces.hpp"

#include <algorithm>

#include "models/mechanisms/write_rate.hpp"

namespace nines {
namespace {

bool can_be_away_with_its_data(const CompiledGroup::Member& member) {
  const auto keeps_data = [](const CompiledFailureMode& mode) {
    return mode.takes_component_down() && !mode.destroys_data;
  };
  return member.usable != member.component->up ||
         std::ranges::any_of(member.component->failure_modes, keeps_data);
}

bool is_read_only(const std::vector<WriteSource>& sources) {
  return !sources.empty() &&
         std::ranges::all_of(sources, [](const WriteSource& w) { return w.write_share == 0; });
}

}  // namespace

void prepare_stale_pieces(CompiledGroup& group, const GroupSpec& spec, ModelBuilder& model) {
  if (!((group.pool || spec.spans_hosts) && group.has_network) &&
      std::ranges::none_of(group.members, can_be_away_with_its_data))
    return;
  if (spec.catch_up) group.longest_mean_recovery_delay_s += spec.catch_up->mean();
  for (CompiledGroup::Member& member : group.members) {
    const VariableId state =
        model.add_variable({group.name + "/stale/" + member.name(), StalePieces::kCatchingUp,
                            StalePieces::kAway, StalePieces::kCurrent});
    member.has_caught_up = model.equals_signal(state, StalePieces::kCurrent);
    member.not_catching_up = model.nonzero_signal(state);
    // With both inputs, the disk serves if the blame for an outage assumes either.
    member.conditions.push_back(model.any_of(group.name + "/not stale/" + member.name(),
                                             {member.has_caught_up, member.not_catching_up}));
  }
}

StalePieces::StalePieces(const CompiledGroup& group, const PolicyInputs& inputs,
                         const GroupSpec& spec, WatchList& watches, ModelBuilder& model) {
  if (group.members.front().has_caught_up == kNone<SignalId> || is_read_only(inputs.write_sources))
    return;
  availability_conditions_ = group.availability_conditions;
  for (const SignalId condition : availability_conditions_) watches.add_signal(condition);
  end_of_instant_timer_ = model.add_timer(group.name + "/writes without some disks");
  no_time_ = model.add_distribution(deterministic(0.0));
  if (spec.catch_up && spec.catch_up->mean() > 0)
    catch_up_time_ = model.add_distribution(*spec.catch_up);
  if (group.replication_measures->lost_writes != kNone<MeasureId>) {
    write_sources_ = inputs.write_sources;
    watch_write_rate(watches, write_sources_);
    scratch_ = add_write_counter(group.name + "/missed by all", model);
  }
  for (const CompiledGroup::Member& member : group.members) {
    Disk& disk = disks_.emplace_back(Disk{model.variable_tested_by(member.has_caught_up)});
    if (scratch_ != kNone<FluidId>)
      disk.missed_writes = add_write_counter(group.name + "/missed/" + member.name(), model);
    if (catch_up_time_ == kNone<DistributionId>) continue;
    disk.catch_up_timer =
        model.add_timer(group.name + "/catch-up/" + member.name(),
                        Message("{} of {} has caught up", member.name(), group.name));
  }
}

void StalePieces::finish_catch_up(ReactionContext& context, WakeReason why) const {
  if (catch_up_time_ == kNone<DistributionId> || why.kind != WakeReason::Kind::timer) return;
  for (std::size_t d = 0; d < disks_.size(); ++d) {
    if (why.is(disks_[d].catch_up_timer)) make_current(context, d);
  }
}

void StalePieces::catch_up(ReactionContext& context, std::size_t disk, bool has_source) const {
  const TimerId timer = disks_[disk].catch_up_timer;
  if (timer == kNone<TimerId> && has_source) return make_current(context, disk);
  context.set(disks_[disk].state, kCatchingUp);
  set_inflow(context, disks_[disk].missed_writes, 0.0);
  if (timer == kNone<TimerId>) return;
  if (!context.is_pending(timer)) context.start(timer, catch_up_time_);
  context.set_speed(timer, has_source ? 1.0 : 0.0);
}

void StalePieces::miss_writes(ReactionContext& context, WakeReason why, std::size_t disk,
                              bool has_enough_disks) const {
  if (!is_enabled()) return;
  const auto is_true = [&](SignalId signal) { return context.value(signal); };
  const bool takes_writes =
      has_enough_disks && std::ranges::all_of(availability_conditions_, is_true);
  if (!is_stale(context, disk) && !(takes_writes && why.is(end_of_instant_timer_))) {
    if (takes_writes && !context.is_pending(end_of_instant_timer_))
      context.start(end_of_instant_timer_, no_time_);
    return;
  }
  const Disk& absent = disks_[disk];
  context.set(absent.state, kAway);
  if (absent.catch_up_timer != kNone<TimerId>) context.cancel(absent.catch_up_timer);
  set_inflow(context, absent.missed_writes,
             takes_writes ? acknowledged_writes_per_s(context, write_sources_) : 0.0);
}

void StalePieces::make_current(ReactionContext& context, std::size_t disk) const {
  if (!is_stale(context, disk)) return;
  const Disk& current = disks_[disk];
  context.set(current.state, kCurrent);
  if (current.catch_up_timer != kNone<TimerId>) context.cancel(current.catch_up_timer);
  if (current.missed_writes == kNone<FluidId>) return;
  set_inflow(context, current.missed_writes, 0.0);
  context.set_level(current.missed_writes, 0.0);
}

FluidId StalePieces::writes_missed_by_all(ReactionContext& context,
                                          std::span<const std::uint32_t> disks,
                                          FluidId unsaved) const {
  if (scratch_ == kNone<FluidId>) return scratch_;
  const FluidId least = disks_[disks.front()].missed_writes;
  const auto limit_to = [&](FluidId cap) {
    context.raise_level(scratch_, least, cap);
    context.set_level(least, 0.0);
    context.raise_level(least, scratch_);
    context.set_level(scratch_, 0.0);
  };
  for (const std::uint32_t d : disks.subspan(1)) limit_to(disks_[d].missed_writes);
  if (unsaved != kNone<FluidId>) limit_to(unsaved);
  return least;
}

}  // namespace nines
