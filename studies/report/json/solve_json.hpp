// The result of `nines solve` as JSON and CSV.
#pragma once

#include "studies/report/run/solve_result.hpp"

namespace nines::report {

std::string format_solution_json(const SolutionWithInputs& result);
std::string format_solution_csv(const SolutionWithInputs& result, bool as_dataframe);

std::string solve_output_schema();

}  // namespace nines::report
