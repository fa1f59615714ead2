// Regression: finds the few variables that best explain a response.
#pragma once

#include <cstddef>
#include <vector>

namespace nines {

/// Returns column indices by forward selection (Draper and Smith, "Applied Regression Analysis",
/// 1998, chapter 15). Repeatedly adds the column that explains most of the residual, as long as its
/// coefficient is at least 3 standard errors from 0 and it explains over 5 % of the total variance.
std::vector<std::size_t> select_predictors(std::vector<std::vector<double>> columns,
                                           std::vector<double> response,
                                           std::size_t max_predictors);

}  // namespace nines
