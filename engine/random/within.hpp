// Within: whether a life ends soon, given its age, however unlikely that is.
#pragma once

#include "engine/random/distribution.hpp"

namespace nines {

/// P(X <= age + span | X > age).
double ends_within(const Law& law, double age_s, double span_s);

/// After how long it ends, given that it ends within that span; `u` is uniform in (0, 1).
double end_within(const Law& law, double age_s, double span_s, double u);

}  // namespace nines
