// Choices: one of several failure modes is made to fail within its window.
#pragma once

#include <cstdint>
#include <vector>

#include "engine/base/hash.hpp"
#include "engine/run/simulate.hpp"
#include "studies/copies/failure_sets.hpp"

namespace nines {

/// A number in (0, 1) from a hash.
inline double unit_of(std::uint64_t hash) {
  return (static_cast<double>(hash >> 12U) + 0.5) * 0x1p-52;
}

/// The choices must not depend on when pending lives end: only then is the density right.
class FailureChoices {
 public:
  FailureChoices(const Model& model, const FailureSets& sets, Simulator& simulator)
      : model_(model), sets_(sets), simulator_(simulator) {}

  void clear();
  /// A mode that cannot fail now is left out.
  void add(const FailureMode& mode, double window_s, double share);
  /// Any mode, by its rate, with this part of all choices. To be called last.
  void add_any(double window_s, double part);
  /// Sum of the shares so far.
  double total() const { return total_; }
  /// Makes a choice, but for the share `natural` of all times. Returns how many times as likely
  /// that has made the lives that are pending now.
  double make(double natural, std::uint64_t address);

 private:
  struct Choice {
    const FailureMode* mode;
    double window_s;
    double share;
  };
  bool may_fail(const FailureMode& mode) const;
  double age_s(ModeId mode) const;
  double probability(const Choice& choice) const;
  Choice choice_at(double share) const;
  double density(const Choice& choice) const;

  const Model& model_;
  const FailureSets& sets_;
  Simulator& simulator_;
  std::vector<Choice> choices_;
  double total_ = 0.0;  ///< of all shares
  double any_window_s_ = 0.0;
  double any_by_rate_ = 0.0;  ///< share of a mode among any, over its rate
};

}  // namespace nines
