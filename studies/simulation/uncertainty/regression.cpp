#include "studies/simulation/uncertainty/regression.hpp"

#include <numeric>

namespace nines {
namespace {

double dot(const std::vector<double>& a, const std::vector<double>& b) {
  return std::inner_product(a.begin(), a.end(), b.begin(), 0.0);
}

void subtract_projection(const std::vector<double>& direction, std::vector<double>& values) {
  const double coefficient = dot(direction, values) / dot(direction, direction);
  for (std::size_t i = 0; i < values.size(); ++i) values[i] -= coefficient * direction[i];
}

}  // namespace

std::vector<std::size_t> select_predictors(std::vector<std::vector<double>> columns,
                                           std::vector<double> response,
                                           std::size_t max_predictors) {
  const auto regress_out = [&](const std::vector<double> direction) {  // NOLINT: a column changes
    for (std::vector<double>& column : columns) subtract_projection(direction, column);
    subtract_projection(direction, response);
  };
  regress_out(std::vector<double>(response.size(), 1.0));
  const double total_squares = dot(response, response);
  std::vector<std::size_t> chosen;
  while (chosen.size() < max_predictors) {
    std::size_t best = 0;
    double explained = 0.0;
    for (std::size_t c = 0; c < columns.size(); ++c) {
      const double projection = dot(columns[c], response);
      const double squared_norm = dot(columns[c], columns[c]);
      if (squared_norm < 1e-18 || projection * projection <= explained * squared_norm) continue;
      best = c;
      explained = projection * projection / squared_norm;
    }
    const double degrees_of_freedom = static_cast<double>(response.size() - chosen.size()) - 2.0;
    if (explained <= 0.05 * total_squares ||
        explained * degrees_of_freedom < 9.0 * (dot(response, response) - explained))
      break;
    chosen.push_back(best);
    regress_out(columns[best]);
  }
  return chosen;
}

}  // namespace nines
