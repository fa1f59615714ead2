#include "studies/estimate/effort.hpp"

#include <algorithm>

namespace nines {

double effort_of_event_us(const System& system) {
  const Model& model = *system.model;
  double numbers = 0.0;
  for (const Evaluation& evaluation : model.evaluations) numbers += evaluation.numbers;
  return 0.15 +
         std::min(1.2, 0.008 * static_cast<double>(model.cells.size() + model.timers.size())) +
         std::min(3.0, 0.0125 * numbers);
}

double effort_s(const System& system, const RunsSummary& summary) {
  constexpr double kRunOrOutage_us = 2.0;
  auto count = static_cast<double>(summary.runs);
  for (const ServiceSummary& service : summary.services) count += service.counts.x;
  return 1e-6 * (effort_of_event_us(system) * static_cast<double>(summary.events) +
                 kRunOrOutage_us * count);
}

}  // namespace nines
