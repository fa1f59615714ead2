// Tests the shortcuts of the measures against the general way to compute them.
#include "models/measures/highest_utilisation.hpp"

#include <algorithm>
#include <vector>

#include "engine/run/simulator.hpp"
#include "tests/models/campaigns.hpp"

namespace nines::test::highest_utilisation_test {
namespace {

constexpr const char* kPooledServers =
    "nines: 1\n"
    "components:\n  u: {kind: client}\n"
    "  w-[1..30]: {kind: node, capacity: 10/s, failures: {f: {mttf: 20h, mttr: 2h},\n"
    "              slow: {mttf: 200h, mttr: 2h, degraded: 50 %}}}\n"
    "groups: {g: {policy: active_active, members: w-*, need: 26,\n"
    "             detection: {delay: {down: 10min}}}}\n"
    "services: {s: {from: u, through: g, workload: {reads: 100/s}}}\n"
    "objectives: {availability: 80 %, rto: 30min}\n";

TEST(HighestUtilisation, IsTheSameWithPoolsAsInTheFullGraph) {
  const auto system = compile(topology_from_yaml(kPooledServers));
  const CompiledService& service = system->services[0];
  ASSERT_NE(service.serving_graph->pools(), nullptr);
  HighestUtilisation highest(service, {});
  Simulator simulator(*system->model, {});
  simulator.begin_run(0);
  while (simulator.process_next_instant(200 * kHour_s)) {
    const auto bits =
        pack_input_bits(system->model->signal_functions[index(service.metrics_source)],
                        [&](SignalId id) { return simulator.value(id); });
    ASSERT_NEAR(highest.evaluate(bits),
                std::ranges::max(service.serving_graph->utilisation_by_vertex(bits.data())), 1e-12);
  }
}

TEST(OnlyTotals, KeepsDowntimeAndObjectivesButLeavesOutTheirCauses) {
  Campaign campaign = fixed_runs(10 * kHour_s, 64);
  const RunsSummary full = run_topology(kPooledServers, campaign).outcome.summary;
  campaign.measure_options.only_totals = true;
  const RunsSummary totals = run_topology(kPooledServers, campaign).outcome.summary;
  EXPECT_GT(full.services[0].downtime_and_outage_sums.x, 0.0);
  EXPECT_EQ(totals.services[0].downtime_and_outage_sums.x,
            full.services[0].downtime_and_outage_sums.x);
  EXPECT_EQ(totals.services[0].failed_requests.x, full.services[0].failed_requests.x);
  EXPECT_EQ(totals.runs_missing_availability_slo, full.runs_missing_availability_slo);
  EXPECT_EQ(totals.runs_missing_rto, full.runs_missing_rto);
  EXPECT_TRUE(totals.services[0].downtime_by_cut_set.empty());
  EXPECT_EQ(totals.runs_with_state_measures, 0U);
}

}  // namespace
}  // namespace nines::test::highest_utilisation_test
