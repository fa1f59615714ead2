// `--check`: passes only if every objective and rule is met.
#pragma once

#include "studies/simulation/assessment/assessment.hpp"

namespace nines::cli {

/// Throws `UsageError` if there is nothing to check.
void require_objectives(const Topology& topology, bool is_import);

/// Prints what is not met, and how to accept it. Returns the exit code.
int check_verdicts(const Assessment& assessment);

}  // namespace nines::cli
