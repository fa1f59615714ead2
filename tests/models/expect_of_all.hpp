// What must hold for each of hundreds of generated topologies.
#pragma once

#include <functional>
#include <string>

#include "models/measures/summary_bytes.hpp"
#include "studies/estimate/figures.hpp"
#include "studies/rare_events/combine.hpp"
#include "studies/run/run_campaign.hpp"
#include "tests/models/generated_topology.hpp"
#include "tests/support.hpp"

namespace nines::test {

inline constexpr double kDay_s = 24 * kHour_s;

/// Looks at topologies of each policy in turn. `problem`: what is wrong with one; empty: nothing.
/// Of those that are wrong the smallest is told.
inline void expect_of_all(const std::function<std::string(const Topology&)>& problem,
                          std::uint64_t topologies = effort(150U, 5000U)) {
  const auto told = [&](const Topology& topology) {
    try {
      return problem(topology);
    } catch (const std::exception& error) {
      return std::string(error.what());
    }
  };
  const std::vector<Policy>& policies = all_policies();
  for (std::uint64_t seed = 0; seed < topologies; ++seed) {
    GeneratedTopology draft(seed, policies[seed % policies.size()]);
    ASSERT_NE(draft.text(), "") << "none came about, seed " << seed;
    if (told(draft.topology()).empty()) continue;
    draft.shrink([&](const Topology& topology) { return !told(topology).empty(); });
    ADD_FAILURE() << "seed " << seed << ": " << told(draft.topology()) << "\n" << draft.text();
  }
}

/// A few short runs.
inline Campaign few_runs(const Topology& topology) {
  Campaign campaign = campaign_for(topology);
  campaign.runs = 4;
  campaign.horizon_s = 20 * kDay_s;
  campaign.threads = 1;
  return campaign;
}

/// All that a few short runs say.
inline std::string said_by(const Topology& topology) {
  const auto system = compile(topology);
  const Campaign campaign = few_runs(topology);
  const Outcome outcome = run_campaign(*system, campaign);
  std::string said = to_bytes(outcome.summary);
  for (const Figure& f : figures_of(estimate(*system, campaign, outcome))) {
    said += fmt::format("{} {} {}\n", f.subject, f.measure, f.estimate.value);
  }
  return said;
}

}  // namespace nines::test
