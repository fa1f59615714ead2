// The answer of a plan: as text for people, as JSON and CSV for programs.
#pragma once

#include <string>

#include "studies/purchase/purchase.hpp"
#include "studies/report/text.hpp"

namespace nines::cli {

/// `seconds` is how long the plan took; it stands in the text only.
std::string plan_text(const LoadedStudy& loaded, const PlanResult& result, const Purchase& purchase,
                      const Paint& paint, double seconds);
std::string plan_json(const LoadedStudy& loaded, const PlanResult& result,
                      const Purchase& purchase);
std::string plan_csv(const LoadedStudy& loaded, const PlanResult& result);

}  // namespace nines::cli
