// The rate at which a group acknowledged writes over time, which gives a loss its recovery point.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "models/measures/write_losses.hpp"

namespace nines {

class WriteRateHistory {
 public:
  /// Forgets all earlier writes.
  void reset(double t_s);
  /// Makes this equal to `other`, copying only the entries added since the last call with `other`.
  void copy_from(const WriteRateHistory& other);
  /// Sets the rate at which writes are acknowledged from `t_s` on.
  void set_write_rate(double t_s, double writes_per_s);
  /// Says that a loss at `t_s` affects only this share of the keys.
  void set_lost_key_share(double t_s, double share) { partial_loss_ = {t_s, share}; }
  /// Returns the time spanned by the last `lost_write_count` writes to those keys before `t_s`.
  double recovery_point_s(double lost_write_count, double t_s) const;

  /// Sets the rate at which former primaries acknowledge writes during a split brain.
  void set_split_brain_write_rate(double t_s, double writes_per_s);
  /// Returns the writes that former primaries acknowledged since `reset_split_brain_writes` or
  /// `reset` was last called. These writes are lost when the split brain ends.
  double split_brain_writes(double t_s) const {
    return split_brain_writes_ + split_brain_writes_per_s_ * (t_s - split_brain_counted_until_s_);
  }
  void reset_split_brain_writes(double t_s);

  void note_split_brain(double t_s, bool is_split);
  /// Returns the incident of a loss so far, which includes the earlier losses of its split brain.
  WriteLoss add_loss(double t_s, double write_count,
                     const CompiledGroup::ReplicationMeasures& group);

 private:
  struct RateChange {
    double t_s;
    double writes_per_s;  ///< applies from `t_s` on
  };
  std::vector<RateChange> rate_changes_;
  std::uint64_t version_ = 0;  ///< changes whenever earlier entries may have been replaced
  const WriteRateHistory* source_ = nullptr;  ///< of the last `copy_from`; only compared
  std::uint64_t source_version_ = 0;
  std::size_t immutable_prefix_size_ =
      0;  ///< leading entries of `rate_changes_` that the next `copy_from` need not copy again
  struct LastSplitBrain {
    bool is_ongoing = false;
    double ended_at_s = -1.0;
    std::optional<SplitBrainIncident> incident = {};
  };
  LastSplitBrain last_split_brain_;
  struct PartialLoss {
    double t_s = -1.0;
    double key_share = 1.0;
  };
  PartialLoss partial_loss_;
  double split_brain_writes_ = 0.0;
  double split_brain_counted_until_s_ = 0.0;
  double split_brain_writes_per_s_ = 0.0;
};

}  // namespace nines
