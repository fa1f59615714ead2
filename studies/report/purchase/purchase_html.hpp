// The purchase report: one page for the person who approves the purchase, then the evidence.
// Start at `purchase_html`, which lays out the sections declared in sections.hpp.
#pragma once

#include <string>

#include "studies/planning/purchase/purchase.hpp"
#include "studies/report/format/localiser.hpp"

namespace nines::report {

/// Returns a self-contained HTML page, for A4 paper and screens. `command` is the command line that
/// reproduces the report; it may be empty.
std::string purchase_html(const PurchaseAnalysis& purchase, Language language,
                          const std::string& command);

}  // namespace nines::report
