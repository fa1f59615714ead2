#include "models/mechanisms/replication/quorum_catch_up.hpp"

#include <algorithm>
#include <memory>
#include <utility>

#include <fmt/format.h>

#include "models/mechanisms/write_rate.hpp"

namespace nines {
namespace {

class QuorumCatchUp final : public Reaction {
 public:
  using Member = QuorumCatchUpConfig::Member;
  explicit QuorumCatchUp(QuorumCatchUpConfig config) : config_(std::move(config)) {}

  void wake(ReactionContext& context, WakeReason why) const override {
    for (const Member& member : config_.members) apply_event(context, why, member);
    bool readiness_changed = false;
    for (const Member& member : config_.members) {
      update_catch_up(context, member);
      const int is_ready = is_current(context, member) || !context.value(member.usable) ? 1 : 0;
      readiness_changed = readiness_changed || context.variable(member.is_ready) != is_ready;
      context.set(member.is_ready, is_ready);
    }
    if (readiness_changed) return;  // the write rate is stale until this change wakes the reaction
    const bool takes_writes = acknowledged_writes_per_s(context, config_.write_sources) > 0 &&
                              std::ranges::any_of(config_.members, [&](const Member& member) {
                                return is_current(context, member) && has_source(context, member);
                              });
    for (const Member& member : config_.members) {
      update_missed_writes(context, member, takes_writes);
      if (member.can_lead == kNone<VariableId>) continue;
      const bool is_newest_in_reach = context.value(member.usable) &&
                                      context.variable(member.log_state) != kLogCopying &&
                                      !reaches_current_member(context, member);
      context.set(member.can_lead, is_current(context, member) || is_newest_in_reach ? 1 : 0);
    }
  }

  void declare_randomness(DeclaredRandomness& sources) const override {
    sources.add_duration("catch-up", config_.catch_up_time);
    sources.add_duration("log retention", config_.log_retention);
    sources.add_duration("resync", config_.resync_time);
  }

 private:
  static bool is_current(const StateView& state, const Member& member) {
    return state.variable(member.log_state) == kLogCurrent;
  }
  static bool has_data(const StateView& state, const Member& member) {
    return member.has_data == kNone<VariableId> || state.variable(member.has_data) != 0;
  }
  static bool leads(const StateView& state, const Member& member) {
    return member.is_leader != kNone<VariableId> && state.variable(member.is_leader) != 0;
  }
  bool can_copy_from(const StateView& state, const Member& member, const Member& source) const {
    if (!state.value(member.is_connected) || !state.value(source.is_connected) ||
        !is_current(state, source) || !has_data(state, source))
      return false;
    if (member.can_reach.empty()) return true;
    const SignalId reaches =
        member.can_reach[static_cast<std::size_t>(&source - config_.members.data())];
    return reaches == kNone<SignalId> || state.value(reaches);
  }
  bool reaches_current_member(const StateView& state, const Member& member) const {
    return std::ranges::any_of(config_.members, [&](const Member& source) {
      return can_copy_from(state, member, source);
    });
  }
  bool has_source(const StateView& state, const Member& member) const {
    for (const Member& source : config_.members) {
      if (leads(state, source)) return can_copy_from(state, member, source);
    }
    return reaches_current_member(state, member);
  }

  void apply_event(ReactionContext& context, WakeReason why, const Member& member) const {
    const bool is_copying = context.variable(member.log_state) == kLogCopying;
    if (member.retention_timer != kNone<TimerId> && why.is(member.retention_timer))
      context.set(member.log_state, kLogExpired);
    if (why.is(member.catch_up_timer) && is_copying && member.has_data != kNone<VariableId>)
      context.set(member.has_data, 1);
    // A member whose data a failure destroyed is resynchronised by the durability tracker.
    if (why.is(member.catch_up_timer) || leads(context, member) ||
        (!has_data(context, member) && !is_copying))
      context.set(member.log_state, kLogCurrent);
  }

  void update_catch_up(ReactionContext& context, const Member& member) const {
    if (is_current(context, member) || !has_source(context, member)) {
      context.cancel(member.catch_up_timer);
    } else if (context.is_pending(member.catch_up_timer)) {
      return;
    } else if (context.variable(member.log_state) != kLogBehind) {
      context.set(member.log_state, kLogCopying);
      context.start(member.catch_up_timer, config_.resync_time);
    } else if (config_.catch_up_time != kNone<DistributionId>) {
      context.start(member.catch_up_timer, config_.catch_up_time);
    } else {
      context.set(member.log_state, kLogCurrent);
    }
  }

  void update_missed_writes(ReactionContext& context, const Member& member,
                            bool takes_writes) const {
    const bool misses_writes =
        takes_writes && has_data(context, member) && !has_source(context, member);
    if (misses_writes && is_current(context, member)) context.set(member.log_state, kLogBehind);
    if (member.retention_timer == kNone<TimerId>) return;
    if (context.variable(member.log_state) != kLogBehind) {
      context.cancel(member.retention_timer);
      return;
    }
    if (!context.is_pending(member.retention_timer))
      context.start(member.retention_timer, config_.log_retention);
    context.set_speed(member.retention_timer, misses_writes ? 1.0 : 0.0);
  }

  QuorumCatchUpConfig config_;
};

}  // namespace

void add_quorum_catch_up_reaction(const CompiledGroup& group, QuorumCatchUpConfig config,
                                  ModelBuilder& model) {
  WatchList watches;
  watch_write_rate(watches, config.write_sources);
  for (std::size_t m = 0; m < config.members.size(); ++m) {
    QuorumCatchUpConfig::Member& member = config.members[m];
    const std::string& name = group.members[m].name();
    if (config.log_retention != kNone<DistributionId>) {
      member.retention_timer = model.add_timer(
          fmt::format("{}/{}/log retention", group.name, name),
          Message("the log of {} no longer has all writes that {} missed", group.name, name));
    }
    member.catch_up_timer = model.add_timer(fmt::format("{}/{}/caught up", group.name, name),
                                            Message("{} of {} has caught up", name, group.name));
    watches.add_signal(member.usable);
    watches.add_signal(member.is_connected);
    for (const SignalId signal : member.can_reach) watches.add_signal(signal);
    for (const VariableId variable :
         {member.is_leader, member.has_data, member.log_state, member.is_ready}) {
      if (variable != kNone<VariableId>) watches.variables.push_back(variable);
    }
  }
  model.add_reaction(group.name + "#log", std::make_unique<QuorumCatchUp>(std::move(config)),
                     std::move(watches));
}

}  // namespace nines
