#include "models/mechanisms/replication/conflicts.hpp"

#include <algorithm>
#include <memory>

#include "models/mechanisms/failures/stops.hpp"
#include "models/mechanisms/replication/primaries.hpp"
#include "models/mechanisms/write_rate.hpp"

namespace nines {
namespace {

class WriteConflictTracker final : public Reaction {
 public:
  /// kOvertaken: another member has taken writes since the unsent ones were stranded.
  enum Stranding : int { kNotStranded, kStranded, kOvertaken };
  struct Member {
    const CompiledComponent* component = nullptr;
    SignalId has_data{};  ///< kNone: always
    VariableId has_unreplicated_writes{};
    // The next four are kNone without a lag.
    FluidId unsent = kNone<FluidId>;
    FluidId stranded = kNone<FluidId>;
    FluidId away_s = kNone<FluidId>;
    VariableId stranding = kNone<VariableId>;
  };
  struct Config {
    Primaries primaries;
    std::vector<WriteSource> write_sources;
    double conflicting_write_fraction = 0.0;
    MeasureId lost_writes{};
    std::vector<Member> members = {};
    FluidId writes_during_partition{};
    DistributionId lag = kNone<DistributionId>;
  };
  explicit WriteConflictTracker(Config config) : config_(std::move(config)) {}

  void wake(ReactionContext& context, WakeReason) const override {
    for (const Member& member : config_.members) {
      if (!has_data(context, member)) context.set(member.has_unreplicated_writes, 0);
    }
    const bool is_partitioned = any_unlinked_pair(
        context, [&](std::size_t m) { return primaries().accepts_writes(context, m); });
    const double rate_per_s = acknowledged_writes_per_s(context, config_.write_sources);
    if (is_partitioned) {
      record_partition(context);
    } else {
      resolve_partition(context);
    }
    set_inflow(context, config_.writes_during_partition, is_partitioned ? rate_per_s : 0.0);
    if (config_.lag == kNone<DistributionId>) return;
    for (std::size_t m = 0; m < config_.members.size(); ++m)
      update_stranded_writes(context, m, rate_per_s, is_partitioned);
  }

  void declare_randomness(DeclaredRandomness& sources) const override {
    sources.is_deterministic = config_.lag == kNone<DistributionId>;
    sources.add_duration("replication lag", config_.lag);
  }

 private:
  const Primaries& primaries() const { return config_.primaries; }
  static bool has_data(const StateView& state, const Member& member) {
    return member.has_data == kNone<SignalId> || state.value(member.has_data);
  }
  /// True if two of the members for which `is_chosen` holds cannot replicate to each other.
  template <class Predicate>
  bool any_unlinked_pair(const StateView& state, const Predicate& is_chosen) const {
    for (std::size_t a = 0; a < primaries().size(); ++a) {
      for (std::size_t b = a + 1; b < primaries().size(); ++b) {
        if (is_chosen(a) && is_chosen(b) && !primaries().can_replicate(state, a, b)) return true;
      }
    }
    return false;
  }

  void lose_conflicting_share(ReactionContext& context, FluidId writes) const {
    context.scale_level(writes, config_.conflicting_write_fraction);
    context.add_reward(config_.lost_writes, {1.0, kNone<DistributionId>, writes});
  }

  void record_partition(ReactionContext& context) const {
    for (std::size_t m = 0; m < config_.members.size(); ++m) {
      if (primaries().accepts_writes(context, m))
        context.set(config_.members[m].has_unreplicated_writes, 1);
    }
  }

  void resolve_partition(ReactionContext& context) const {
    const auto took_writes = [&](const Member& member) {
      return context.variable(member.has_unreplicated_writes) != 0;
    };
    const auto sides = std::ranges::count_if(config_.members, took_writes);
    const bool has_lost_a_side = std::ranges::any_of(
        config_.members, [&](const Member& member) { return !has_data(context, member); });
    if ((sides == 0 && !has_lost_a_side) ||
        any_unlinked_pair(context, [&](std::size_t m) { return took_writes(config_.members[m]); }))
      return;
    if (sides > 1) lose_conflicting_share(context, config_.writes_during_partition);
    context.set_level(config_.writes_during_partition, 0.0);
    for (const Member& member : config_.members) context.set(member.has_unreplicated_writes, 0);
  }

  /// Without a peer, a member strands its unsent writes, and those that it takes alone.
  void update_stranded_writes(ReactionContext& context, std::size_t m, double rate_per_s,
                              bool is_partitioned) const {
    const Member& member = config_.members[m];
    bool has_peer = false;
    for (std::size_t peer = 0; peer < primaries().size(); ++peer)
      has_peer = has_peer || (peer != m && primaries().can_replicate(context, m, peer));
    const double share = primaries().write_share(context, m);
    const double own_per_s = is_partitioned ? 0.0 : rate_per_s * share;
    int stranding = context.variable(member.stranding);
    if (!has_peer && context.inflow_per_s(member.unsent) > 0) {
      if (primaries().is_usable(context, m) || !was_shut_down(context, *member.component)) {
        context.raise_level(member.stranded, member.unsent);
        stranding = kStranded;
      }
      context.set_level(member.unsent, 0.0);
    }
    if (!has_peer && own_per_s > 0 && stranding == kNotStranded) stranding = kStranded;
    if (stranding == kStranded && !has_peer && rate_per_s > 0 && share < 1.0)
      stranding = kOvertaken;
    const auto has_other_data = [&](const Member& other) {
      return &other != &member && has_data(context, other);
    };
    if (stranding == kOvertaken && std::ranges::none_of(config_.members, has_other_data))
      stranding = kStranded;
    // Writes that were destroyed are counted by the durability tracker.
    if (stranding != kNotStranded && (has_peer || !has_data(context, member))) {
      if (has_peer && stranding == kOvertaken) lose_conflicting_share(context, member.stranded);
      context.set_level(member.stranded, 0.0);
      stranding = kNotStranded;
    }
    context.set(member.stranding, stranding);
    const bool is_away = stranding == kOvertaken && !primaries().is_usable(context, m);
    if (!is_away && context.inflow_per_s(member.away_s) > 0) context.set_level(member.away_s, 0.0);
    set_inflow(context, member.away_s, is_away ? 1.0 : 0.0);
    set_inflow(context, member.unsent, has_peer ? own_per_s : 0.0);
    set_inflow(context, member.stranded, has_peer ? 0.0 : own_per_s);
  }

  Config config_;
};

}  // namespace

void add_write_conflict_reaction(CompiledGroup& group, const PolicyInputs& inputs,
                                 const ReplicationSpec& replication, ModelBuilder& model) {
  WatchList watches;
  watch_write_rate(watches, inputs.write_sources);
  WriteConflictTracker::Config config{Primaries(group, inputs, watches), inputs.write_sources,
                                      *replication.conflicts,
                                      group.replication_measures->lost_writes};
  if (replication.has_lag()) config.lag = model.add_distribution(*replication.stream.lag);
  for (const CompiledGroup::Member& declared : group.members) {
    const std::string prefix = group.name + "/" + declared.name();
    WriteConflictTracker::Member member{
        declared.component, declared.has_data,
        model.add_variable({prefix + "/took writes apart", 0, 1, 0})};
    watches.add_signal(member.has_data);
    if (replication.has_lag()) {
      member.unsent = add_write_counter(prefix + "/unsent", model, config.lag);
      member.stranded = add_write_counter(prefix + "/stranded", model);
      member.away_s = add_write_counter(prefix + "/seconds away", model);
      member.stranding =
          model.add_variable({prefix + "/stranding", 0, WriteConflictTracker::kOvertaken, 0});
      group.replication_measures->doomed.push_back(
          {member.stranded, *replication.conflicts, member.stranding,
           WriteConflictTracker::kOvertaken, member.away_s});
    }
    config.members.push_back(member);
  }
  config.writes_during_partition = add_write_counter(group.name + "/written apart", model);
  group.replication_measures->doomed.push_back(
      {config.writes_during_partition, config.conflicting_write_fraction});
  model.add_reaction(group.name + "#conflicts",
                     std::make_unique<WriteConflictTracker>(std::move(config)), std::move(watches));
}

}  // namespace nines
