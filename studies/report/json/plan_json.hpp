// The result of `nines plan` as JSON and CSV.
#pragma once

#include <string>

#include "studies/planning/purchase/purchase.hpp"

namespace nines::report {

std::string plan_json(const LoadedStudy& loaded, const PlanResult& result,
                      const PurchaseAnalysis& purchase, const std::string& design_path = {});
std::string plan_output_schema();
std::string plan_csv(const LoadedStudy& loaded, const PlanResult& result,
                     const PurchaseAnalysis& purchase);
/// Returns the order list of the chosen design.
std::string order_csv(const PurchaseAnalysis& purchase);

}  // namespace nines::report
