// The rate at which a group acknowledged writes over time, which gives a loss its recovery point.
#pragma once

#include <cstdint>
#include <vector>

namespace nines {

class WriteHistory {
 public:
  /// Forgets all earlier writes.
  void reset(double t_s);
  /// Makes this equal to `other`, copying only the entries added since the last call with `other`.
  void copy_from(const WriteHistory& other);
  /// Sets the rate at which writes are acknowledged from `t_s` on.
  void set_rate(double t_s, double writes_per_s);
  /// Returns the time from the oldest to the newest of the last `amount` writes before `t_s`.
  double recovery_point_s(double amount, double t_s) const;

  /// Sets the rate at which former primaries acknowledge writes during a split brain.
  void set_split_rate(double t_s, double writes_per_s);
  /// Returns the writes that former primaries took since the last reset. The split's end loses
  /// them.
  double split_writes(double t_s) const {
    return split_writes_ + split_per_s_ * (t_s - split_updated_s_);
  }
  void reset_split_writes(double t_s);

 private:
  struct RateChange {
    double t_s;
    double writes_per_s;  ///< applies from `t_s` on
  };
  std::vector<RateChange> changes_;
  std::uint64_t generation_ = 0;  ///< number of `reset` calls; a copy takes the original's
  std::size_t final_count_ = 0;   ///< in a copy: leading entries that the original will not change
  double split_writes_ = 0.0;
  double split_updated_s_ = 0.0;  ///< time up to which `split_writes_` is counted
  double split_per_s_ = 0.0;
};

}  // namespace nines
