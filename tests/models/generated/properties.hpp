// Property-based testing: checks a property on hundreds of randomly generated topologies.
#pragma once

#include <functional>
#include <string>

#include "models/measures/summary_bytes.hpp"
#include "studies/simulation/estimate/named_estimates.hpp"
#include "studies/simulation/estimate/period.hpp"
#include "studies/simulation/rare_events/estimates/combine.hpp"
#include "studies/simulation/run/run_campaign.hpp"
#include "tests/models/generated/topology_generator.hpp"
#include "tests/support/support.hpp"

namespace nines::test {

inline constexpr double kDay_s = 24 * kHour_s;

/// Checks a property on generated topologies, cycling through the policies. `find_violation`
/// returns a message, or "" if the property holds. A failing topology is shrunk, then reported.
inline void check_property(const std::function<std::string(const Topology&)>& find_violation,
                           std::uint64_t topology_count = quick_or_long(150U, 5000U)) {
  const auto violation_or_exception = [&](const Topology& topology) {
    try {
      return find_violation(topology);
    } catch (const std::exception& error) {
      return std::string(error.what());
    }
  };
  const std::vector<Policy>& policies = all_policies();
  for (std::uint64_t seed = 0; seed < topology_count; ++seed) {
    GeneratedTopology generated(seed, policies[seed % policies.size()]);
    ASSERT_NE(generated.text(), "") << "no valid topology was generated, seed " << seed;
    if (violation_or_exception(generated.topology()).empty()) continue;
    generated.shrink(
        [&](const Topology& topology) { return !violation_or_exception(topology).empty(); });
    ADD_FAILURE() << "seed " << seed << ": " << violation_or_exception(generated.topology()) << "\n"
                  << generated.text();
  }
}

/// Returns cheap simulation settings: four runs of 20 days on one thread.
inline Campaign short_test_campaign(const Topology& topology) {
  Campaign campaign = default_campaign(topology);
  campaign.runs = 4;
  campaign.horizon_s = 20 * kDay_s;
  campaign.threads = 1;
  return campaign;
}

/// Returns the summary and all estimates of `short_test_campaign` as one string, for exact
/// comparison.
inline std::string result_fingerprint(const Topology& topology) {
  const auto system = compile(topology);
  const Campaign campaign = short_test_campaign(topology);
  const CampaignOutcome outcome = run_campaign(*system, campaign);
  std::string fingerprint = serialize_summary(outcome.summary);
  for (const NamedEstimate& named : flatten_estimates(estimate(*system, campaign, outcome))) {
    fingerprint +=
        fmt::format("{} {} {}\n", named.service_or_group, named.measure, named.estimate.value);
  }
  return fingerprint;
}

}  // namespace nines::test
