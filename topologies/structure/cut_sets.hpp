// Finds the minimal cut sets and path sets of a service.
#pragma once

#include "topologies/structure/structural_analysis.hpp"
#include "topologies/structure/structure_function.hpp"

namespace nines {

/// Fills in the cut sets, the SPOFs and, on request, the path sets of `analysis.basic_events`. An
/// interruption sets `analysis.was_interrupted`.
void find_minimal_sets(const StructureFunction& function, const StructuralAnalysisOptions& options,
                       StructuralAnalysis& analysis);

}  // namespace nines
