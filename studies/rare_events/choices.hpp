// Failure forcing: makes one of several pending failures or triggers happen within a time window.
#pragma once

#include <cstdint>
#include <vector>

#include "engine/base/hash.hpp"
#include "engine/run/simulate.hpp"
#include "studies/rare_events/failure_sets.hpp"

namespace nines {

/// Returns the age of a pending life or trigger at `t_s`, in operating time.
double age_at_s(const Model& model, const State& state, SlotId slot, double t_s);

/// The candidates of one forcing step. They must not depend on when pending lives end, or the
/// likelihood ratio is wrong.
class FailureChoices {
 public:
  FailureChoices(const Model& model, const FailureSets& sets, Simulator& simulator)
      : model_(model), sets_(sets), simulator_(simulator) {}

  void clear();
  /// Adds a candidate with a relative probability. Ignores a mode that cannot fail now.
  void add(const FailureMode& mode, double window_s, double share);
  /// Adds every mode, with `part` of the total probability. Call it last.
  void add_any(double window_s, double part);
  /// Sum of the shares so far.
  double total() const { return total_; }
  /// Forces nothing with probability `natural`, and else one candidate. Returns the inverse of the
  /// likelihood ratio in branches.hpp.
  double make(double natural, std::uint64_t address);

 private:
  struct Choice {
    const FailureMode* mode;
    double window_s;
    double share;
  };
  bool may_fail(const FailureMode& mode) const;
  double age_s(const FailureMode& mode) const;
  const Law& life_of(const FailureMode& mode) const;
  double probability(const Choice& choice) const;
  Choice choice_at(double share) const;
  double density(const Choice& choice) const;

  const Model& model_;
  const FailureSets& sets_;
  Simulator& simulator_;
  std::vector<Choice> choices_;
  double total_ = 0.0;  ///< of all shares
  double any_window_s_ = 0.0;
  double any_share_ = 0.0;  ///< of all modes together, from `add_any`
};

}  // namespace nines
