// The purchase analysis in the terminal and JSON output of `nines plan`.
#pragma once

#include "engine/base/json.hpp"
#include "studies/planning/purchase/purchase.hpp"
#include "studies/report/format/text.hpp"

namespace nines::report {

std::vector<const Assumption*> assumptions_behind_choice(const TypicalChoice& typical);

/// Returns the chosen design's lifetime and yearly costs, the break-even prices of downtime, and
/// the sensitivity analysis.
std::string purchase_text(const Study& study, const PurchaseAnalysis& purchase,
                          const AnsiStyle& style);

/// Adds costs, break-even prices and sensitivity trials to `plan`, which must have "designs".
void add_purchase_json(const PurchaseAnalysis& purchase, Json& plan);

}  // namespace nines::report
