// What RAID groups and storage pools share: disks that hold data or lack it, and an array that is
// restored as a whole once too many of them lack it.
#pragma once

#include <vector>

#include "models/mechanisms/replication/backups.hpp"

namespace nines {

/// Gives each member a `has_data` signal, and the group its measures and its first availability
/// condition. Returns the variable that is 1 while the array's data is lost.
VariableId prepare_array(CompiledGroup& group, const GroupSpec& spec, double mean_rebuild_s,
                         ModelBuilder& model);

/// Returns the probability of at least one unrecoverable error while reading `bytes`.
double read_error_probability(double errors_per_bit, double bytes);

/// Part of the reaction that rebuilds an array's disks.
class ArrayBackups {
 public:
  ArrayBackups() = default;
  /// Adds the timers and watches for the reaction that is added next.
  ArrayBackups(CompiledGroup& group, const PolicyInputs& inputs, const GroupSpec& spec,
               WatchList& watches, ModelBuilder& model);

  void declare_randomness(DeclaredRandomness& sources) const {
    backups_.declare_randomness(sources);
  }
  DistributionId slowest_restore() const { return backups_.slowest_restore(); }
  bool takes_backups() const { return backups_.takes_backups(); }

  bool is_due(WakeReason why) const { return backups_.is_due(why); }
  void take_backup(ReactionContext& context, WakeReason why, bool is_readable) const {
    backups_.take_backup(context, why, Backups::source_if(is_readable));
  }
  /// Must be called first unless a backup `is_due`. Returns true if a restore has just finished.
  bool begin_wake(ReactionContext& context, WakeReason why) const;
  /// Must be called last, at least if the array `takes_backups`.
  void end_wake(ReactionContext& context, bool is_readable) const;

  bool is_data_lost(const StateView& state) const { return state.variable(is_data_lost_) != 0; }
  void mark_data_lost(ReactionContext& context, const LostData& lost = {}) const;
  /// True if a read error without redundancy costs only one object. Groups that keep their replicas
  /// or backups in the array cannot do without any part of them.
  bool can_lose_one_object() const { return can_lose_one_object_; }
  void count_lost_object(ReactionContext& context) const { backups_.on_object_lost(context); }
  FluidId unsaved_writes(ReactionContext& context) const {
    return backups_.unsaved_writes(context);
  }
  void update_restore(ReactionContext& context, bool can_restore) const {
    backups_.update_restore(context, can_restore);
  }

 private:
  Backups backups_;
  std::vector<WriteSource> write_sources_;  ///< empty without backups, when no writes are counted
  VariableId is_data_lost_{};
  bool can_lose_one_object_ = false;
};

}  // namespace nines
