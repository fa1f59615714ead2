#include "models/mechanisms/replication/dynamic_quorum.hpp"

#include <algorithm>
#include <bit>
#include <utility>

#include <fmt/format.h>

#include "models/mechanisms/failures/stops.hpp"
#include "models/mechanisms/replication/quorum_catch_up.hpp"

namespace nines {
namespace {

/// Returns the partitions of the voters, reading each signal with `value_of`.
template <class ValueOf>
QuorumRule::Partitions partitions_of_voters(const DynamicQuorumConfig& config, VoterSet view,
                                            const ValueOf& value_of) {
  VoterSet running = 0;
  QuorumRule::Neighbours neighbours{};
  for (std::size_t v = 0; v < config.voters.size(); ++v) {
    const DynamicQuorumConfig::Voter& voter = config.voters[v];
    if (value_of(voter.usable)) running |= voter_bit(v);
    neighbours[v] = config.rule.all_voters();
    for (std::size_t peer = 0; peer < voter.can_reach.size(); ++peer) {
      if (voter.can_reach[peer] != kNone<SignalId> && !value_of(voter.can_reach[peer]))
        neighbours[v] &= ~voter_bit(peer);
    }
  }
  return config.rule.find_partitions(running, neighbours, view);
}

class DynamicQuorum final : public Reaction {
 public:
  using Config = DynamicQuorumConfig;
  using Voter = Config::Voter;
  explicit DynamicQuorum(Config config) : config_(std::move(config)) {}

  void wake(ReactionContext& context, WakeReason why) const override {
    if (config_.recovery_timer != kNone<TimerId> && why.is(config_.recovery_timer))
      force_new_view(context);
    if (config_.shrinks_on_shutdown && context.variable(config_.has_quorum) != 0)
      remove_voters_that_shut_down(context);
    const VoterSet primary = primary_component(context);
    update_suspicions(context, primary != 0 ? primary : largest_partition(context, ~VoterSet{0}));
    if (primary != 0) update_view(context, primary);
    context.set(config_.has_quorum, primary != 0 ? 1 : 0);
    if (config_.awaited_members != kNone<VariableId>) update_awaited_members(context, primary);
    if (config_.not_paused != kNone<VariableId>) {
      const bool is_paused = primary != 0 && view(context) != in_state(context, Config::kInView);
      context.set(config_.not_paused, is_paused ? 0 : 1);
    }
    if (config_.recovery_timer == kNone<TimerId>) return;
    if (primary != 0 || partition_to_recover(context) == 0) {
      context.cancel(config_.recovery_timer);
    } else if (!context.is_pending(config_.recovery_timer)) {
      context.start(config_.recovery_timer, config_.recovery_time);
    }
  }

  void declare_randomness(DeclaredRandomness& sources) const override {
    sources.add_duration("detection", config_.expel_delay);
    sources.add_duration("recovery", config_.recovery_time);
  }

 private:
  // ---- Sets of voters ----

  template <class Predicate>
  VoterSet voters_where(const Predicate& predicate) const {
    VoterSet set = 0;
    for (std::size_t v = 0; v < config_.voters.size(); ++v)
      set |= predicate(config_.voters[v]) ? voter_bit(v) : 0;
    return set;
  }
  VoterSet in_state(const StateView& state, Config::ViewState view_state) const {
    return voters_where([&](const Voter& v) { return state.variable(v.view_state) == view_state; });
  }
  VoterSet view(const StateView& state) const {
    return config_.rule.all_voters() & ~in_state(state, Config::kOutOfView);
  }
  /// Returns the voters that have been out of contact for long enough to be expelled.
  VoterSet overdue_voters(const StateView& state) const {
    return voters_where([&](const Voter& v) {
      return state.variable(v.view_state) >= Config::kSuspected && !state.is_pending(v.expel_timer);
    });
  }
  static bool has_data(const StateView& state, const Voter& voter) {
    return voter.has_data == kNone<SignalId> || state.value(voter.has_data);
  }
  /// Returns the members of the view, running or not, that have all acknowledged writes.
  VoterSet up_to_date_members(const StateView& state) const {
    return view(state) & ~config_.rule.witness & voters_where([&](const Voter& v) {
             return has_data(state, v) && (v.log_state == kNone<VariableId> ||
                                           state.variable(v.log_state) == kLogCurrent);
           });
  }
  QuorumRule::Partitions partitions(const StateView& state) const {
    return partitions_of_voters(config_, view(state),
                                [&](SignalId signal) { return state.value(signal); });
  }

  /// Returns the partition that has the quorum, or 0.
  VoterSet primary_component(const StateView& state) const {
    const VoterSet current_view = view(state);
    const int awaited = config_.awaited_members == kNone<VariableId>
                            ? Config::kMajority
                            : state.variable(config_.awaited_members);
    VoterSet restored = 0;  // has a majority only with the voters that return to the view
    for (const VoterSet partition : partitions(state)) {
      if (partition == 0) break;
      const VoterSet present = partition & ~in_state(state, Config::kForgotten);
      if (awaited != Config::kMajority && (current_view & ~present) != 0) continue;
      if (awaited == Config::kExactView && partition != current_view) continue;
      if ((present & up_to_date_members(state)) == 0) continue;
      if (config_.rule.has_majority(present, current_view)) return partition;
      if (config_.counts_returning_voters && restored == 0 &&
          config_.rule.has_majority(present, current_view | present))
        restored = partition;
    }
    return restored;
  }
  /// Returns the partition with the most votes among those that contain one of `voters`, or 0.
  VoterSet largest_partition(const StateView& state, VoterSet voters) const {
    VoterSet largest = 0;
    for (const VoterSet partition : partitions(state)) {
      if (partition == 0) break;
      if ((partition & voters) != 0 &&
          (largest == 0 || config_.rule.votes_of(partition) > config_.rule.votes_of(largest)))
        largest = partition;
    }
    return largest;
  }
  /// The operator waits for an up-to-date member, unless none is left. Returns 0 while waiting.
  VoterSet partition_to_recover(const StateView& state) const {
    VoterSet sources = up_to_date_members(state);
    if (sources == 0)
      sources = voters_where([&](const Voter& voter) { return has_data(state, voter); });
    return largest_partition(state, sources & ~config_.rule.witness);
  }

  // ---- Changes of the view ----

  void set_state(ReactionContext& context, VoterSet voters, Config::ViewState view_state) const {
    for (; voters != 0; voters &= voters - 1) {
      const Voter& voter = config_.voters[static_cast<std::size_t>(std::countr_zero(voters))];
      context.cancel(voter.expel_timer);
      context.set(voter.view_state, view_state);
    }
  }
  void remove_from_view(ReactionContext& context, VoterSet voters) const {
    const VoterSet witness = config_.rule.witness;
    for (std::size_t v = 0; v < config_.voters.size(); ++v) {
      if ((voters & voter_bit(v)) == 0) continue;
      const VoterSet rest = view(context) & ~voter_bit(v);
      const bool must_stay = config_.witness_keeps_two_members && (rest & witness) != 0 &&
                             config_.rule.votes[v] > 0 && config_.rule.votes_of(rest) < 2;
      if (!must_stay) set_state(context, voter_bit(v), Config::kOutOfView);
    }
  }
  /// The last members stay in the view when they shut down, since only they have all writes.
  void remove_voters_that_shut_down(ReactionContext& context) const {
    const VoterSet in_contact = in_state(context, Config::kInView);
    const VoterSet running = voters_where([&](const Voter& v) { return context.value(v.usable); });
    const VoterSet staying = in_contact & running;
    if (staying == in_contact) return;
    const VoterSet shut_down = in_contact & ~running & voters_where([&](const Voter& voter) {
                                 return was_shut_down(context, *voter.component);
                               });
    if (config_.rule.votes_of(staying) > 0 && (staying & up_to_date_members(context)) != 0) {
      remove_from_view(context, shut_down);
    } else if (config_.awaited_members != kNone<VariableId> &&
               config_.recovery_timer != kNone<TimerId>) {
      // Galera deletes its saved view (gvwstate.dat) at a clean stop, so it needs a bootstrap.
      set_state(context, shut_down, Config::kForgotten);
    }
  }
  /// Once no member of the view is left running, Galera can only restore the view that it saved on
  /// disk (`pc.recovery`), and does so only with exactly its members. Without a `recovery`, a
  /// script is assumed to bootstrap the whole view.
  void update_awaited_members(ReactionContext& context, VoterSet primary) const {
    if (primary != 0) return context.set(config_.awaited_members, Config::kMajority);
    if (overdue_voters(context) == 0) return;
    const VoterSet running = voters_where([&](const Voter& v) { return context.value(v.usable); });
    if ((running & view(context)) == 0 && config_.recovery_timer != kNone<TimerId>) {
      context.set(config_.awaited_members, Config::kExactView);
    } else if (context.variable(config_.awaited_members) == Config::kMajority) {
      context.set(config_.awaited_members, Config::kWholeView);
    }
  }
  void update_suspicions(ReactionContext& context, VoterSet in_contact) const {
    set_state(context, in_contact & in_state(context, Config::kSuspected), Config::kInView);
    for (std::size_t v = 0; v < config_.voters.size(); ++v) {
      const Voter& voter = config_.voters[v];
      const int view_state = context.variable(voter.view_state);
      if (view_state == Config::kOutOfView || (in_contact & voter_bit(v)) != 0) continue;
      if (view_state == Config::kInView) {
        context.set(voter.view_state, Config::kSuspected);
        context.start(voter.expel_timer, config_.expel_delay);
      }
      if (!context.value(voter.usable) &&
          (config_.forgets_stopped_voters || !has_data(context, voter)))
        context.set(voter.view_state, Config::kForgotten);
    }
  }
  void update_view(ReactionContext& context, VoterSet primary) const {
    // A forgotten voter that is running again replaces its former self.
    set_state(context, primary & (~view(context) | overdue_voters(context)), Config::kInView);
    remove_from_view(context, overdue_voters(context));
  }
  void force_new_view(ReactionContext& context) const {
    const VoterSet partition = partition_to_recover(context);
    if (partition == 0) return;
    set_state(context, config_.rule.all_voters() & ~partition, Config::kOutOfView);
    set_state(context, partition, Config::kInView);
    if (up_to_date_members(context) != 0) return;
    for (const Voter& voter : config_.voters) {  // older data is all that is left
      if (context.variable(voter.view_state) == Config::kInView &&
          voter.log_state != kNone<VariableId> && has_data(context, voter))
        context.set(voter.log_state, kLogCurrent);
    }
  }

  Config config_;
};

}  // namespace

std::vector<SignalId> add_primary_component_signals(const std::string& group_name,
                                                    const DynamicQuorumConfig& config,
                                                    ModelBuilder& model) {
  SignalFunctionSpec spec;
  spec.name = group_name + "/primary component";
  // The first inputs tell which voters are in the view. In `wired`, each signal is replaced by its
  // position among the inputs.
  for (const DynamicQuorumConfig::Voter& voter : config.voters)
    spec.inputs.push_back(model.nonzero_signal(voter.view_state));
  const auto wire = [&](SignalId& signal) {
    if (signal == kNone<SignalId>) return;
    const auto position = std::ranges::find(spec.inputs, signal) - spec.inputs.begin();
    if (position == std::ssize(spec.inputs)) spec.inputs.push_back(signal);
    signal = SignalId(static_cast<std::uint32_t>(position));
  };
  DynamicQuorumConfig wired = config;
  for (DynamicQuorumConfig::Voter& voter : wired.voters) {
    wire(voter.usable);
    std::ranges::for_each(voter.can_reach, wire);
  }
  const std::size_t members = config.voters.size() - (config.rule.witness != 0 ? 1 : 0);
  for (std::size_t m = 0; m < members; ++m)
    spec.output_names.push_back(spec.name + "/" + config.voters[m].component->name);
  spec.compute = [wired, members](const std::uint64_t* bits, std::uint8_t* outputs, double*) {
    const VoterSet view = bits[0] & wired.rule.all_voters();
    const QuorumRule::Partitions partitions = partitions_of_voters(wired, view, [&](SignalId at) {
      return (bits[index(at) / 64] >> (index(at) % 64) & 1U) != 0;
    });
    VoterSet primary = 0;
    for (const VoterSet partition : partitions) {
      if (wired.rule.has_majority(partition, view) ||
          (primary == 0 && wired.rule.has_majority(partition, view | partition)))
        primary = partition;
    }
    for (std::size_t m = 0; m < members; ++m) outputs[m] = (primary & voter_bit(m)) != 0 ? 1 : 0;
  };
  return model.add_signal_function(std::move(spec));
}

void add_dynamic_quorum_reaction(CompiledGroup& group, DynamicQuorumConfig config,
                                 const std::string& recovery_crew, ModelBuilder& model) {
  WatchList watches;
  for (DynamicQuorumConfig::Voter& voter : config.voters) {
    const std::string& name = voter.component->name;
    voter.expel_timer = model.add_timer(fmt::format("{}/{}/expelled", group.name, name),
                                        Message("{} is declared lost by {}", name, group.name));
    watches.add_signal(voter.usable);
    watches.add_signal(voter.has_data);
    for (const SignalId signal : voter.can_reach) watches.add_signal(signal);
    if (voter.log_state != kNone<VariableId>) watches.variables.push_back(voter.log_state);
  }
  if (config.recovery_time != kNone<DistributionId>) {
    config.recovery_timer =
        model.add_timer(group.name + "/quorum forced",
                        Message("{} is re-formed from the surviving members", group.name));
    group.add_crew_task(recovery_crew, config.recovery_timer, config.recovery_time);
  }
  model.add_reaction(group.name + "#view", std::make_unique<DynamicQuorum>(std::move(config)),
                     std::move(watches));
}

}  // namespace nines
