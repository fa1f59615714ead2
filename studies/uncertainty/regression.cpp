#include "studies/uncertainty/regression.hpp"

#include <numeric>

namespace nines {
namespace {

double dot(const std::vector<double>& a, const std::vector<double>& b) {
  return std::inner_product(a.begin(), a.end(), b.begin(), 0.0);
}

void take_out(const std::vector<double>& direction, std::vector<double>& from) {
  const double times = dot(direction, from) / dot(direction, direction);
  for (std::size_t i = 0; i < from.size(); ++i) from[i] -= times * direction[i];
}

}  // namespace

std::vector<std::size_t> best_predictors(std::vector<std::vector<double>> columns,
                                         std::vector<double> result, std::size_t most) {
  const auto explain_by = [&](const std::vector<double> direction) {  // NOLINT: a column changes
    for (std::vector<double>& column : columns) take_out(direction, column);
    take_out(direction, result);
  };
  explain_by(std::vector<double>(result.size(), 1.0));
  const double all = dot(result, result);
  std::vector<std::size_t> chosen;
  while (chosen.size() < most) {
    std::size_t best = 0;
    double explained = 0.0;
    for (std::size_t c = 0; c < columns.size(); ++c) {
      const double along = dot(columns[c], result);
      const double length = dot(columns[c], columns[c]);
      if (length < 1e-18 || along * along <= explained * length) continue;
      best = c;
      explained = along * along / length;
    }
    const double freedom = static_cast<double>(result.size() - chosen.size()) - 2.0;
    if (explained <= 0.05 * all || explained * freedom < 9.0 * (dot(result, result) - explained))
      break;
    chosen.push_back(best);
    explain_by(columns[best]);
  }
  return chosen;
}

}  // namespace nines
