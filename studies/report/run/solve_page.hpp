// The page of `nines solve`: the exact downtime, the verdicts, the causes and all other means.
#pragma once

#include "studies/report/page/page.hpp"
#include "studies/report/run/solve_result.hpp"

namespace nines::report {

/// `simulated`, if set, is a result of the same topology, which is shown beside the exact values.
Page solve_page(const SolutionWithInputs& result, Language language,
                const Estimates* simulated = nullptr);

}  // namespace nines::report
