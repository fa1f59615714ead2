// Formats the result of `nines plan` as text, JSON and CSV.
#pragma once

#include <string>

#include "studies/planning/purchase/purchase.hpp"
#include "studies/report/format/text.hpp"

namespace nines::report {

/// Returns the terminal output of a plan. `elapsed_s` is the wall-clock time that the plan took.
std::string plan_text(const LoadedStudy& loaded, const PlanResult& result,
                      const PurchaseAnalysis& purchase, const AnsiStyle& style, double elapsed_s);
std::string plan_json(const LoadedStudy& loaded, const PlanResult& result,
                      const PurchaseAnalysis& purchase, const std::string& design_path = {});
std::string plan_csv(const LoadedStudy& loaded, const PlanResult& result,
                     const PurchaseAnalysis& purchase);

}  // namespace nines::report
