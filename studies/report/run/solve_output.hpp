// Formats the result of `nines solve` as text.
#pragma once

#include <string>

#include "studies/report/format/text.hpp"
#include "studies/report/run/solve_result.hpp"

namespace nines::report {

std::string format_solution_text(const SolutionWithInputs& result, const AnsiStyle& style,
                                 double elapsed_s);

}  // namespace nines::report
