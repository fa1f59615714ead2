// Written: the writes that a group has acknowledged over time, and how far back a loss reaches.
#pragma once

#include <cstdint>
#include <vector>

namespace nines {

class WrittenOverTime {
 public:
  /// Forgets all earlier writes.
  void begin(double t_s);
  /// Becomes equal to `other`. Copies only what `other` has added since the last call with it.
  void copy_from(const WrittenOverTime& other);
  /// Rate at which writes are acknowledged from now on.
  void write(double t_s, double per_s);
  /// Time from the oldest of the last `amount` writes to the last one.
  double reach_s(double amount, double t_s) const;

  /// Rate at which former primaries acknowledge writes beside a new primary, from now on.
  void doom(double t_s, double per_s);
  /// Number of such writes since `forget_doomed`: they are lost when the split ends.
  double doomed(double t_s) const { return doomed_ + doomed_per_s_ * (t_s - doomed_s_); }
  void forget_doomed(double t_s);

 private:
  struct Break {
    double t_s;
    double per_s;  ///< from then on
  };
  std::vector<Break> history_;
  std::uint64_t runs_ = 0;  ///< calls of `begin`; in a copy, those of the original
  std::size_t copied_ = 0;  ///< so many entries of `history_` are final in the original
  double doomed_ = 0.0;
  double doomed_s_ = 0.0;  ///< time up to which `doomed_` is counted
  double doomed_per_s_ = 0.0;
};

}  // namespace nines
