// The result of `nines review` as JSON.
#pragma once

#include <string>

#include "studies/planning/review/review.hpp"

namespace nines::report {

/// Returns reproducible JSON, in English. `stopped_by` is used only if the review is incomplete.
std::string review_json(const Review& review, const ImportResult& imported,
                        const std::string& stopped_by);
std::string review_output_schema();

}  // namespace nines::report
