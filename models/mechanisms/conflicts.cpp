#include "models/mechanisms/conflicts.hpp"

#include <algorithm>

#include "models/mechanisms/write_rate.hpp"

namespace nines {
namespace {

class WriteConflicts final : public Reaction {
 public:
  explicit WriteConflicts(WriteConflictPlan plan) : plan_(std::move(plan)) {}

  void wake(Context& context, Wake) const override {
    bool is_partitioned = false;
    bool all_reconnected = true;  // all members with unshared writes can replicate again
    for (std::size_t a = 0; a < member_count(); ++a) {
      for (std::size_t b = a + 1; b < member_count(); ++b) {
        const bool is_linked = can_replicate(context, a, b);
        if (has_unshared_writes(context, a) && has_unshared_writes(context, b) && !is_linked)
          all_reconnected = false;
        if (is_linked || !accepts_writes(context, a) || !accepts_writes(context, b)) continue;
        is_partitioned = true;
      }
    }
    const double rate_per_s =
        is_partitioned ? acknowledged_per_s(context, plan_.write_sources) : 0.0;
    if (is_partitioned) {
      for (std::size_t m = 0; m < member_count(); ++m) {
        if (accepts_writes(context, m)) context.set(plan_.members[m].has_unshared_writes, 1);
      }
    } else if (all_reconnected && any_unshared_writes(context)) {
      context.scale_level(plan_.partitioned_writes, plan_.conflict_share);
      context.add_reward(plan_.lost_writes, {1.0, kNone<DistributionId>, plan_.partitioned_writes});
      context.set_level(plan_.partitioned_writes, 0.0);
      for (const WriteConflictPlan::Member& member : plan_.members)
        context.set(member.has_unshared_writes, 0);
    }
    if (context.inflow_per_s(plan_.partitioned_writes) != rate_per_s)
      context.set_flow(plan_.partitioned_writes, rate_per_s);
  }

  void declare_randomness(RandomSources& sources) const override {
    sources.is_deterministic = true;
  }

 private:
  std::size_t member_count() const { return plan_.members.size(); }
  bool has_unshared_writes(const StateView& state, std::size_t m) const {
    return state.cell(plan_.members[m].has_unshared_writes) != 0;
  }
  bool any_unshared_writes(const StateView& state) const {
    return std::any_of(
        plan_.members.begin(), plan_.members.end(),
        [&](const WriteConflictPlan::Member& m) { return state.cell(m.has_unshared_writes) != 0; });
  }
  bool accepts_writes(const StateView& state, std::size_t m) const {
    const WriteConflictPlan::Member& member = plan_.members[m];
    const bool is_routed_to =
        member.in_rotation == kNone<CellId> || state.cell(member.in_rotation) != 0;
    return is_routed_to && state.value(member.usable) && state.value(member.could_serve);
  }
  bool can_replicate(const StateView& state, std::size_t a, std::size_t b) const {
    const auto is_ready = [&](const WriteConflictPlan::Member& m) {
      return state.value(m.usable) &&
             (m.stream_usable == kNone<SignalId> || state.value(m.stream_usable));
    };
    const std::vector<SignalId>& reach = plan_.members[a].can_reach;
    const bool is_reachable = reach.empty() || reach[b] == kNone<SignalId> || state.value(reach[b]);
    return is_ready(plan_.members[a]) && is_ready(plan_.members[b]) && is_reachable;
  }
  WriteConflictPlan plan_;
};

}  // namespace

std::unique_ptr<const Reaction> make_write_conflicts(WriteConflictPlan plan) {
  return std::make_unique<WriteConflicts>(std::move(plan));
}

}  // namespace nines
