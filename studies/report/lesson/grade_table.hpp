// The grades of a class as a table.
#pragma once

#include "studies/teaching/lesson/submissions.hpp"

namespace nines::report {

/// Returns CSV with a line for each graded step of each submission; "" if there is none.
std::string grades_csv(const std::vector<GradedSubmission>& submissions);

}  // namespace nines::report
