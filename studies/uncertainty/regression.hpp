// Which of many variables explain a result.
#pragma once

#include <cstddef>
#include <vector>

namespace nines {

/// Forward selection by least squares (Draper and Smith, "Applied Regression Analysis", 1998,
/// chapter 15): the column that explains most of what is left of `result`, again and again, while
/// its coefficient is three standard errors from 0 and it explains a twentieth of the variance.
std::vector<std::size_t> best_predictors(std::vector<std::vector<double>> columns,
                                         std::vector<double> result, std::size_t most);

}  // namespace nines
