// Allows for what plain runs may have missed, if rare-event sampling did not measure it.
#pragma once

#include "studies/simulation/assessment/assessment.hpp"

namespace nines {

/// Warns of each service and group whose upper limit is below the worst case of some cause.
void warn_of_unchecked_causes(const SimulatedDesign& design, SamplingWarning::Reason reason,
                              Estimates& estimates);

/// Raises the upper limits of lost writes and their cost for losses of all replicas. Frequent small
/// losses, as from replication lag, say nothing about these.
void allow_for_unseen_data_losses(const SimulatedDesign& design, Estimates& estimates);

/// Makes the upper limit of the total allow for the unseen events of each of its parts.
void widen_total_for_its_parts(CostEstimates& costs);

/// Warns of every service, and of every group that can lose data.
void mark_rare_causes_as_not_estimated(Estimates& estimates);

/// Withholds the verdict on each SLO whose error budget the outages that may be missing would
/// spend.
void withhold_slos_within_undersampling_margin(const Objectives& targets, Estimates& estimates);

}  // namespace nines
