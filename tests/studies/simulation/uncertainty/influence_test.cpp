// Tests the influences of inputs against separate simulations with each input changed.
#include "studies/simulation/uncertainty/influence.hpp"

#include <cmath>
#include <string>
#include <vector>

#include <fmt/format.h>

#include "engine/base/lists.hpp"
#include "studies/simulation/run/simulate.hpp"
#include "studies/simulation/uncertainty/perturbed_inputs.hpp"
#include "studies/sweeps/definition/perturbation.hpp"
#include "studies/sweeps/sensitivity.hpp"
#include "tests/support/support.hpp"
#include "topologies/document/library.hpp"

namespace nines::test::influence_test {
namespace {

double total_downtime_s(const Estimates& estimates) {
  double total_s = 0.0;
  for (const ServiceEstimates& service : estimates.services)
    total_s += service.parent_service_index ? 0.0 : service.downtime_per_year_s.value;
  return total_s;
}

std::vector<std::string> example_names() {
  const std::vector<std::string> names{
      "postgresql-patroni",   "etcd-three",         "raid-5",         "web-shop",
      "aws-managed-services", "haproxy-keepalived", "galera-cluster", "redis-sentinel",
      "two-data-centres",     "weekly-releases",    "dns-two-sites",  "on-call-automatic",
      "cassandra-quorum",     "vsphere-ha",         "order-queue"};
  return {names.begin(), names.begin() + quick_or_long(3, 15)};
}

class LargestInfluences : public testing::TestWithParam<std::string> {};

TEST_P(LargestInfluences, SLOW_AgreeWithSeparateSimulations) {
  const LoadResult loaded = load_topology("example.yaml", read_library_entry(GetParam()).text, "");
  Campaign campaign;
  campaign.effort = Effort::standard;
  const InputSensitivityResults results = measure_input_effects(loaded, campaign);
  ASSERT_FALSE(results.effects.empty());
  // The default precision of 10 % would leave a ratio nearly as uncertain as the tolerance.
  campaign.effort = Effort::thorough;
  campaign.runs = kMaxRuns;
  campaign.precision = 0.05;
  const double nominal_s = total_downtime_s(simulate(*loaded.topology, campaign).estimates);
  for (const InputSensitivity& effect : first_n(results.effects, 3)) {
    for (const std::size_t end : {0U, 1U}) {
      const std::string text =
          perturbed_input_text(*loaded.topology, effect.input, end == 0 ? 0.5 : 2.0);
      const LoadResult changed = with_input_values(loaded, {{effect.input.span.begin, text}});
      const std::optional<double> ratio = effect.low_and_high_downtime_ratios.at(end);
      ASSERT_EQ(ratio.has_value(), changed.topology != nullptr) << effect.input.key_path;
      if (!ratio) continue;
      const double separate =
          total_downtime_s(simulate(*changed.topology, campaign).estimates) / nominal_s;
      fmt::print("{} {}: {:.3g}, separately {:.3g}\n", effect.input.key_path, text, *ratio,
                 separate);
      EXPECT_NEAR(*ratio, separate, 0.2 * separate) << effect.input.key_path << " " << text;
    }
  }
}

INSTANTIATE_TEST_SUITE_P(Examples, LargestInfluences, testing::ValuesIn(example_names()));

/// Only the second failure counts, so the causes suggest a linear influence where it is quadratic.
TEST(Influence, IsSimulatedIfItsPredictionFailsTheCheck) {
  const LoadResult loaded = load_topology("test.yaml", R"(nines: 1
components:
  users: {kind: client}
  n-[1..4]: {kind: node, capacity: 40/s, failures: {crash: {mttf: 10d, mttr: 2h}}}
groups: {g: {policy: active_active, members: n-*}}
services: {s: {from: users, through: g, workload: {reads: 100/s}}}
)",
                                          "");
  Campaign campaign;
  campaign.runs = 640;
  const CampaignResult result = simulate(*loaded.topology, campaign);
  const auto offset = static_cast<std::uint32_t>(loaded.source.text().find("10d"));
  const std::optional<InputInfluence> influence =
      InputInfluence::measure(loaded, campaign, result.outcome, result.estimates, {}, {{0, false}},
                              {{offset, {"5d", "20d"}, {0.5, 2.0}}}, InfluenceEffort::ranking, {});
  EXPECT_NEAR(influence ? influence->ratio(0, std::vector{0.5}) : 0.0, 4.0, 0.4);
}

}  // namespace
}  // namespace nines::test::influence_test
