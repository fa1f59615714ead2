// Drives a design of a study from the blocks in a store.
#pragma once

#include "studies/simulation/run/design_driver.hpp"
#include "studies/sweeps/store/store.hpp"

namespace nines {

/// Makes `driver` request all that a study simulates of a design.
void start_study_design(DesignDriver& driver);

/// Starts `driver`, and gives it the stored blocks of `design`. Returns true if the design is
/// finished. A design that another version marked as finished gets no further runs.
bool resume_study_design(DesignDriver& driver, const Store& store, std::uint32_t design);

}  // namespace nines
