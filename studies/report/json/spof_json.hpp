// The result of `nines spof` as JSON and CSV.
#pragma once

#include "studies/report/run/spof_result.hpp"

namespace nines::report {

std::string format_spof_json(const SpofResult& result);
std::string format_spof_csv(const SpofResult& result);

std::string spof_output_schema();

}  // namespace nines::report
