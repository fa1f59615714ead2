#include "studies/simulation/estimate/cpu_time.hpp"

#include <algorithm>

namespace nines {

double cpu_per_event_us(const System& system) {
  const Model& model = *system.model;
  double number_count = 0.0;
  for (const SignalFunction& evaluation : model.signal_functions)
    number_count += evaluation.numeric_output_count;
  return 0.15 +
         std::min(1.2, 0.008 * static_cast<double>(model.variables.size() + model.timers.size())) +
         std::min(3.0, 0.0125 * number_count);
}

double estimated_cpu_s(const System& system, const RunsSummary& summary) {
  constexpr double kCpuPerRunOrOutage_us = 2.0;
  auto runs_and_outages = static_cast<double>(summary.runs);
  for (std::size_t s = 0; s < summary.services.size(); ++s)
    runs_and_outages += summary.service(s).outage_counts.x;
  return 1e-6 * (cpu_per_event_us(system) * static_cast<double>(summary.event_count) +
                 kCpuPerRunOrOutage_us * runs_and_outages);
}

}  // namespace nines
