// Shared test helpers: load a topology from YAML, simulate it, and check estimates.
#pragma once

#include <cmath>
#include <memory>
#include <string>

#include <gtest/gtest.h>

#include "studies/simulation/estimate/campaign.hpp"
#include "studies/simulation/estimate/estimates.hpp"
#include "studies/simulation/rare_events/estimates/combine.hpp"
#include "studies/simulation/run/run_campaign.hpp"
#include "tests/support/test_size.hpp"
#include "topologies/compiling/compile.hpp"
#include "topologies/loading/load.hpp"

namespace nines::test {

inline Topology topology_from_yaml(const std::string& text) {
  LoadResult loaded = load_topology("test.yaml", text, "");
  if (!loaded.topology)
    throw std::invalid_argument(format_diagnostics(loaded.errors, loaded.source));
  return *loaded.topology;
}

inline constexpr double kHour_s = 3600.0;

struct SimulatedTopology {
  std::unique_ptr<System> system;
  CampaignOutcome outcome;
  Estimates estimates;
  const ServiceEstimates& service(std::size_t i = 0) const { return estimates.services[i]; }
  const ServiceSummary& summary(std::size_t i = 0) const { return outcome.summary.services[i]; }
};

inline SimulatedTopology run_topology(const std::string& text, const Campaign& campaign) {
  SimulatedTopology result;
  const Topology topology = topology_from_yaml(text);
  result.system = compile(topology);
  Campaign with_objectives = campaign;
  with_objectives.measure_options.objectives.defaults.availability =
      topology.objectives.defaults.availability;
  with_objectives.measure_options.objectives.defaults.rto_s = topology.objectives.defaults.rto_s;
  result.outcome = run_campaign(*result.system, with_objectives);
  result.estimates = estimate(*result.system, with_objectives, result.outcome);
  return result;
}

/// Returns the standard error implied by the estimate's 95 % confidence interval.
inline double standard_error(const Estimate& e) { return (e.high - e.low) / (2.0 * 1.959963985); }

/// Expects the estimate within five standard errors of `exact`, and a standard error of at most
/// 4 % of `exact` (2 % in long mode). For a probability, the 4 % is of min(exact, 1 - exact).
inline void expect_agrees(const Estimate& e, double exact, const std::string& label,
                          bool is_probability = false) {
  const double error = standard_error(e);
  const double scale = is_probability ? std::min(exact, 1.0 - exact) : exact;
  EXPECT_LE(std::fabs(e.value - exact), 5.0 * error)
      << label << ": estimate " << e.value << ", exact " << exact << ", standard error " << error;
  EXPECT_LE(error, quick_or_long(0.04, 0.02) * scale)
      << label << ": too few runs for this check; standard error " << error << " of " << scale;
}

}  // namespace nines::test
