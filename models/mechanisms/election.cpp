#include "models/mechanisms/election.hpp"

#include <algorithm>

namespace nines {
namespace {

class LeaderElection final : public Reaction {
 public:
  explicit LeaderElection(ElectionPlan plan) : plan_(std::move(plan)) {}

  void wake(Context& context, Wake why) const override {
    bool leader_failed = false;
    if (why.is(plan_.election_timer)) {
      on_timer(context);
    } else if (plan_.step_down_timer != kNone<TimerId> && why.is(plan_.step_down_timer)) {
      clear_leader(context);
    }
    const Member* current_leader = leader(context);
    if (current_leader != nullptr && !context.value(current_leader->usable)) {
      context.add_reward(plan_.leader_failures, {});
      clear_leader(context);
      leader_failed = true;
      current_leader = nullptr;
    }
    if (current_leader != nullptr && !keeps_running(context, *current_leader)) {
      transfer_leadership(context);
      current_leader = leader(context);
    }
    const bool leader_has_majority =
        current_leader != nullptr &&
        reachable_votes(context, *current_leader) >= plan_.majority_votes;
    update_step_down_timer(context, current_leader != nullptr && !leader_has_majority);
    if (plan_.step_down_timer == kNone<TimerId> && current_leader != nullptr &&
        !leader_has_majority) {
      clear_leader(context);
      current_leader = nullptr;
    }
    const int candidate_count = leader_has_majority ? 0 : count_candidates(context);
    if (candidate_count == 0) {
      abandon_election(context);
    } else if (!context.is_pending(plan_.election_timer)) {
      start_election(context, leader_failed || current_leader != nullptr);
    }
    context.set(plan_.not_electing, context.is_pending(plan_.election_timer) ? 0 : 1);
    if (plan_.has_majority == kNone<CellId>) return;
    const bool lacks_majority = leader(context) == nullptr && candidate_count == 0;
    context.set(plan_.has_majority, lacks_majority ? 0 : 1);
  }

  void declare_randomness(RandomSources& sources) const override {
    sources.picks_at_random = true;
    sources.add_durations(
        "election", std::array{plan_.step_down_delay, plan_.handover_time, plan_.election_time});
    if (plan_.election_time != kNone<DistributionId>) return;
    sources.add_durations(
        "election", std::array{plan_.min_timeout_delay, plan_.retry_delay, plan_.residual_timeout});
    sources.add_durations("election", plan_.win_delays);
    sources.add_durations("election", plan_.split_delays);
    for (const double probability : plan_.split_probability)
      sources.add_adverse_outcome({"split vote", probability, {plan_.retry_delay}});
  }

 private:
  using Member = ElectionPlan::Member;
  /// kMinTimeout: no member can time out yet. kWinning and kSplitVote: waiting for the first
  /// timeout, whose outcome has already been drawn.
  enum Stage : int { kIdle, kMinTimeout, kWinning, kSplitVote, kHandover };

  const Member* leader(const StateView& state) const {
    for (const Member& member : plan_.members) {
      if (state.cell(member.is_leader) != 0) return &member;
    }
    return nullptr;
  }
  bool reaches(const StateView& state, const Member& a, const Member& b) const {
    if (a.can_reach.empty()) return true;
    const SignalId signal = a.can_reach[static_cast<std::size_t>(&b - plan_.members.data())];
    return signal == kNone<SignalId> || state.value(signal);
  }
  /// Returns the votes of the usable members that `candidate` reaches, itself and a witness
  /// included.
  int reachable_votes(const StateView& state, const Member& candidate) const {
    int count = 0;
    for (const Member& member : plan_.members) {
      const bool is_reachable = state.value(member.usable) &&
                                (&member == &candidate || reaches(state, candidate, member));
      count += is_reachable ? member.votes : 0;
    }
    if (plan_.witness_usable != kNone<SignalId> && state.value(plan_.witness_usable)) {
      count +=
          candidate.can_reach_witness == kNone<SignalId> || state.value(candidate.can_reach_witness)
              ? 1
              : 0;
    }
    return count;
  }
  static bool keeps_running(const StateView& state, const Member& member) {
    return member.not_leaving == kNone<SignalId> || state.value(member.not_leaving);
  }
  /// Hands over before a planned stop. Does nothing until another member could win.
  void transfer_leadership(Context& context) const {
    const auto next =
        std::find_if(plan_.members.begin(), plan_.members.end(), [&](const Member& member) {
          return keeps_running(context, member) && could_win(context, member);
        });
    if (next == plan_.members.end()) return;
    clear_leader(context);
    if (context.is_pending(plan_.election_timer)) return;  // the majority side is already electing
    context.add_reward(plan_.switchovers, {});
    if (plan_.handover_time == kNone<DistributionId>) {
      context.set(next->is_leader, 1);
    } else {
      context.set(plan_.stage, kHandover);
      context.start(plan_.election_timer, plan_.handover_time);
    }
  }
  bool could_win(const StateView& state, const Member& member) const {
    return state.value(member.usable) && member.votes > 0 &&
           reachable_votes(state, member) >= plan_.majority_votes;
  }
  /// A member that is about to stop is a candidate only if no other member could win.
  bool is_candidate(const StateView& state, const Member& member) const {
    if (!could_win(state, member)) return false;
    return keeps_running(state, member) ||
           std::none_of(plan_.members.begin(), plan_.members.end(), [&](const Member& other) {
             return keeps_running(state, other) && could_win(state, other);
           });
  }
  int count_candidates(const StateView& state) const {
    return static_cast<int>(
        std::count_if(plan_.members.begin(), plan_.members.end(),
                      [&](const Member& member) { return is_candidate(state, member); }));
  }

  void clear_leader(Context& context) const {
    for (const Member& member : plan_.members) context.set(member.is_leader, 0);
  }
  void update_step_down_timer(Context& context, bool majority_lost) const {
    if (plan_.step_down_timer == kNone<TimerId>) return;
    if (!majority_lost) {
      context.cancel(plan_.step_down_timer);
    } else if (!context.is_pending(plan_.step_down_timer)) {
      context.start(plan_.step_down_timer, plan_.step_down_delay);
    }
  }

  /// Starts an election. Unless `leader_just_lost`, the members' timeouts are at a random phase.
  void start_election(Context& context, bool leader_just_lost) const {
    context.add_reward(plan_.elections_started, {});
    if (plan_.election_time != kNone<DistributionId>) {
      context.start(plan_.election_timer, plan_.election_time);
    } else if (leader_just_lost) {
      context.set(plan_.stage, kMinTimeout);
      context.start(plan_.election_timer, plan_.min_timeout_delay);
    } else {
      context.set(plan_.stage, kWinning);
      context.start(plan_.election_timer, plan_.residual_timeout);
    }
  }
  void abandon_election(Context& context) const {
    if (!context.is_pending(plan_.election_timer)) return;
    context.cancel(plan_.election_timer);
    if (context.cell(plan_.stage) != kHandover) context.add_reward(plan_.elections_abandoned, {});
    context.set(plan_.stage, kIdle);
  }

  void on_timer(Context& context) const {
    const int count = count_candidates(context);
    if (count == 0) return;
    const int stage = context.cell(plan_.stage);
    if (stage == kMinTimeout) {
      // The first member to time out asks for votes. If a second times out before it hears that
      // request, the vote is split and all members draw new timeouts.
      const auto k = static_cast<std::size_t>(count - 1);
      const double probabilities[] = {plan_.split_probability[k], 1.0 - plan_.split_probability[k]};
      const bool is_split = probabilities[0] > 0 && context.choose(probabilities) == 0;
      if (is_split) context.add_reward(plan_.split_votes, {});
      context.set(plan_.stage, is_split ? kSplitVote : kWinning);
      context.start(plan_.election_timer, (is_split ? plan_.split_delays : plan_.win_delays)[k]);
      return;
    }
    if (stage == kSplitVote) {
      context.set(plan_.stage, kMinTimeout);
      context.start(plan_.election_timer, plan_.retry_delay);
      return;
    }
    const std::vector<double> equal_weights(static_cast<std::size_t>(count), 1.0);
    std::size_t to_skip = count > 1 ? context.choose(equal_weights) : 0;
    clear_leader(context);
    for (const Member& member : plan_.members) {
      if (!is_candidate(context, member) || to_skip-- > 0) continue;
      context.set(member.is_leader, 1);
      break;
    }
    context.set(plan_.stage, kIdle);
    if (stage != kHandover) context.add_reward(plan_.elections_won, {});
  }

  ElectionPlan plan_;
};

}  // namespace

std::unique_ptr<const Reaction> make_election(ElectionPlan plan) {
  return std::make_unique<LeaderElection>(std::move(plan));
}

}  // namespace nines
