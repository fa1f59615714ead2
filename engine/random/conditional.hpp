// Conditional probabilities and draws for a lifetime that ends soon, accurate even if that is rare.
#pragma once

#include "engine/random/distribution.hpp"

namespace nines {

/// Returns P(X <= age_s + window_s | X > age_s).
double probability_of_ending_within(const Distribution& distribution, double age_s,
                                    double window_s);

/// Draws the remaining lifetime, given that it is at most `window_s`. `u` is uniform in (0, 1).
double draw_residual_within(const Distribution& distribution, double age_s, double window_s,
                            double u);

}  // namespace nines
