// The disks of an array that were away while it took writes. Such a disk is stale until it has
// caught up from enough current ones: it serves nothing, and cannot replace a destroyed piece.
//
// Ceph documentation, Troubleshooting PGs: "Placement Group Down" and "Unfound Objects".
#pragma once

#include <cstdint>
#include <span>
#include <vector>

#include "models/compiled/compiled.hpp"
#include "models/specs/group_spec.hpp"

namespace nines {

/// Gives the members `has_caught_up` and `not_catching_up`, unless no disk can be away and keep its
/// data.
void prepare_stale_pieces(CompiledGroup& group, const GroupSpec& spec, ModelBuilder& model);

/// Part of the reaction that rebuilds an array's disks. Disks are positions in the group's members.
class StalePieces {
 public:
  StalePieces() = default;
  /// Adds the timers and watches for the reaction that is added next, after its `ArrayBackups`.
  StalePieces(const CompiledGroup& group, const PolicyInputs& inputs, const GroupSpec& spec,
              WatchList& watches, ModelBuilder& model);
  void declare_randomness(DeclaredRandomness& sources) const {
    sources.add_duration("catch-up", catch_up_time_);
  }

  bool is_enabled() const { return !disks_.empty(); }
  bool is_stale(const StateView& state, std::size_t disk) const {
    return is_enabled() && state.variable(disks_[disk].state) != kCurrent;
  }
  /// Must be called first at every wake.
  void finish_catch_up(ReactionContext& context, WakeReason why) const;
  /// Lets a stale disk that is back catch up, but only while the array `has_source`.
  void catch_up(ReactionContext& context, std::size_t disk, bool has_source) const;
  /// Must be called for each disk that is away with its data. `has_enough_disks` refers to writes.
  /// The disk becomes stale only at the end of the instant, since others may leave with it.
  void miss_writes(ReactionContext& context, WakeReason why, std::size_t disk,
                   bool has_enough_disks) const;
  /// For a disk that has caught up, is written again in full, or has no data left to be stale.
  void make_current(ReactionContext& context, std::size_t disk) const;

  /// Returns the counter of the writes that all of these stale disks lack, and that `unsaved`
  /// counts too unless it is kNone; kNone if writes are not counted. Use it only for a loss.
  FluidId writes_missed_by_all(ReactionContext& context, std::span<const std::uint32_t> disks,
                               FluidId unsaved) const;

  /// A disk that is still away is not kCatchingUp, so that an outage is blamed on its host.
  enum State : int { kCatchingUp, kCurrent, kAway };

 private:
  struct Disk {
    VariableId state{};
    TimerId catch_up_timer = kNone<TimerId>;  ///< kNone: it catches up at once
    FluidId missed_writes = kNone<FluidId>;
  };
  std::vector<Disk> disks_;  ///< empty if none can become stale
  std::vector<SignalId> availability_conditions_;
  std::vector<WriteSource> write_sources_;
  DistributionId catch_up_time_ = kNone<DistributionId>;
  TimerId end_of_instant_timer_{};
  DistributionId no_time_{};
  FluidId scratch_ = kNone<FluidId>;
};

}  // namespace nines
