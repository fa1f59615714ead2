// Phase-type distributions, which let a CTMC represent times that are not exponential.
#pragma once

#include <optional>
#include <vector>

#include "engine/random/distribution.hpp"

namespace nines {

/// A sequence of exponential phases, entered at a phase drawn by `start_probability`. When a phase
/// ends, the next one follows with `continue_probability`; otherwise the time is over.
struct PhaseType {
  struct Phase {
    double start_probability = 0.0;
    double rate_per_s = 0.0;
    double continue_probability = 0.0;
  };
  std::vector<Phase> phases;

  double mean() const;
  double survival(double t_s) const;  ///< returns P(X > t_s), by uniformisation
};

/// Returns the exact phases of `distribution` if it is a mixture of Erlang distributions with at
/// most `max_phases` phases in total, and nullopt otherwise.
std::optional<PhaseType> exact_phase_type(const Distribution& distribution, int max_phases = 64);

/// Returns a phase-type distribution with the same mean and at most `max_phases` phases. It is
/// exact if possible, else a hyper-Erlang fit by expectation-maximisation (Thümmler, Buchholz,
/// Telek, "A novel approach for phase-type fitting with the EM algorithm", IEEE Transactions on
/// Dependable and Secure Computing 3(3), 2006). Candidates have branches of equal order, or two of
/// different orders. More phases fit the CDF and the moments better. Fits are cached, because many
/// components share a few distributions.
PhaseType fit_phase_type(const Distribution& distribution, int max_phases);

}  // namespace nines
