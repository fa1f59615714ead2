// The purchase analysis in the terminal output of `nines plan`.
#pragma once

#include "studies/planning/purchase/purchase.hpp"
#include "studies/report/format/text.hpp"

namespace nines::report {

std::vector<const Assumption*> assumptions_behind_choice(const TypicalChoice& typical);

/// Returns the chosen design's lifetime and yearly costs, the break-even prices of downtime, and
/// the sensitivity analysis.
std::string purchase_text(const Study& study, const PurchaseAnalysis& purchase,
                          const AnsiStyle& style);

}  // namespace nines::report
