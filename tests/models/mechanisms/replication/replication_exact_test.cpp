// Tests that closed forms, the Markov solver and simulation agree for primary-replica groups.
#include <fstream>

#include <fmt/format.h>

#include "studies/simulation/exact/exact.hpp"
#include "studies/simulation/rare_events/estimates/combine.hpp"
#include "studies/simulation/run/run_campaign.hpp"
#include "tests/models/campaigns.hpp"
#include "tests/support/test_size.hpp"
#include "topologies/document/library.hpp"

namespace nines::test::replication_exact_test {
namespace {

/// The closed forms are given in the header comments of the two library topologies.
TEST(ReplicationExact, TwoSiteTopologiesMatchTheirClosedForms) {
  const double failures_per_s = 1.0 / (90 * 86400.0);
  const double repairs_per_s = 1.0 / (4 * 3600.0);
  const double availability = repairs_per_s / (failures_per_s + repairs_per_s);
  // State probabilities of the asynchronous pair. pi_2: both up; pi_1: only the primary is up.
  const double only_stale_up =
      failures_per_s / (2 * repairs_per_s + failures_per_s);  // relative to pi_1
  const double none_up = failures_per_s * (1.0 + only_stale_up) / (2 * repairs_per_s);
  const double one_up =
      2 * failures_per_s / (repairs_per_s * (1.0 + only_stale_up));  // pi_1 / pi_2
  const double both_up = 1.0 / (1.0 + one_up * (1.0 + only_stale_up + none_up));
  for (const double latency_s : {0.001, 0.060}) {
    const auto library_yaml = [&](const std::string& name) {
      std::ifstream file(library_topology_path(name));
      std::string yaml(std::istreambuf_iterator<char>(file), {});
      return yaml.replace(yaml.find("latency: 60ms"), 13, fmt::format("latency: {}s", latency_s));
    };
    const auto check = [&](const std::string& name, double write_availability,
                           double read_availability, double lost_per_s, double write_response_s,
                           double read_response_s) {
      SCOPED_TRACE(fmt::format("{} over {} s", name, latency_s));
      const auto system =
          compile(topology_from_yaml(library_yaml(name)), DistributionForm::memoryless);
      const ExactSolution exact = solve_exact(*system, ExactSolverOptions{});
      EXPECT_NEAR(exact.services[1].unavailability, 1.0 - read_availability,
                  1e-9 * (1.0 - read_availability));
      EXPECT_NEAR(exact.services[2].unavailability, 1.0 - write_availability,
                  1e-9 * (1.0 - write_availability));
      EXPECT_NEAR(exact.services[2].load->failed_requests_per_s, 20.0 * (1.0 - write_availability),
                  1e-8 * (1.0 - write_availability));
      EXPECT_NEAR(*exact.groups[0].lost_writes_per_s, lost_per_s, 2e-7 * lost_per_s);
      EXPECT_NEAR(*exact.services[1].load->mean_response_s, read_response_s,
                  1e-9 * read_response_s);
      EXPECT_NEAR(*exact.services[2].load->mean_response_s, write_response_s,
                  1e-9 * write_response_s);
      // Simulate with the distributions as written in the file, where the lag is constant.
      Campaign campaign = fixed_runs(100 * kYear_s, quick_or_long<std::uint64_t>(128, 300));
      campaign.confidence = 0.9999;
      const auto as_written = compile(topology_from_yaml(library_yaml(name)));
      const Estimates simulated =
          estimate(*as_written, campaign, run_campaign(*as_written, campaign));
      const auto expect_in_interval = [&](const Estimate& e, double value) {
        EXPECT_LE(e.low, value * (1.0 + 1e-12));
        EXPECT_GE(e.high, value * (1.0 - 1e-12));
      };
      expect_in_interval(simulated.services[1].unavailability, 1.0 - read_availability);
      expect_in_interval(simulated.services[2].unavailability, 1.0 - write_availability);
      expect_in_interval(*simulated.services[2].failed_requests_per_year,
                         20.0 * (1.0 - write_availability) * kYear_s);
      expect_in_interval(simulated.groups[0].losses->lost_writes_per_year, lost_per_s * kYear_s);
      // The primary starts in the first site, and is there half of the time in steady state.
      EXPECT_NEAR(simulated.services[2].response_time_s->value, write_response_s,
                  0.02 * write_response_s);
    };
    // The primary is in the users' site half of the time, and in the remote site otherwise.
    check("two-sites-synchronous", availability * availability,
          1.0 - (1.0 - availability) * (1.0 - availability), 0.0, 3.0 * latency_s, latency_s);
    check("two-sites-asynchronous", both_up * (1.0 + one_up), both_up * (1.0 + one_up),
          failures_per_s * both_up * 20.0 * 0.3, latency_s, latency_s);
  }
}

/// Covers a pair whose replica can lag, fail or lose its replication stream.
TEST(ReplicationExact, SimulationAgreesWithTheMarkovChain) {
  for (const std::string keys :
       {"replication: {lag: 300ms, delay: 50ms}, takeover: 15s",
        "replication: {lag: exponential(mean=2h), diverged: rewind}, stale_promotion: at_once",
        "replication: {lag: exponential(mean=1h)}, stale_promotion: {within: 2h}",
        "replication: {mode: synchronous}", "replication: {}, reads: any, max_staleness: 30min",
        "replication: {mode: synchronous, degrade_after: 10min}, stale_promotion: {after: 2h}",
        "replication: {mode: semi_synchronous, data: 100GB, resync: 10MB/s}, takeover: 1min, "
        "stale_promotion: at_once, failback: automatic",
        "replication: {mode: periodic, every: 6h, ship: 20min}, reads: any",
        "replication: {lag: 10min, delay: 5min, data: 1TB, resync: 50MB/s}, automatic: 50 %, "
        "otherwise: 1h, backup: {every: 1d, restore: 5h}, stale_promotion: at_once"}) {
    SCOPED_TRACE(keys);
    const bool has_disk_loss = keys.find("backup") != std::string::npos;
    const auto system = compile(
        topology_from_yaml(fmt::format(
            "nines: 1\n"
            "components:\n"
            "  users: {{kind: client}}\n"
            "  db-[1..2]: {{kind: node, failures: {{crash: {{mttf: 200h, mttr: 4h}}{}}}}}\n"
            "streams: {{wan: {{to: db-2, failures: {{f: {{mttf: 300h, mttr: 10h}}}}}}}}\n"
            "groups:\n"
            "  db: {{policy: primary_replica, members: db-*, {}, detection: {{delay: {{down: "
            "1min}}}}}}\n"
            "services: {{s: {{from: users, through: db, workload: {{reads: 10/s, writes: "
            "1/s}}}}}}\n",
            has_disk_loss ? ", disk: {mttf: 900h, mttr: 9h, destroys_data: true}" : "", keys)),
        DistributionForm::memoryless);
    const ExactSolution exact = solve_exact(*system, ExactSolverOptions{});
    Campaign campaign = fixed_runs(40'000 * kHour_s, quick_or_long<std::uint64_t>(192, 500));
    campaign.confidence = 0.9999;
    const Estimates simulated = estimate(*system, campaign, run_campaign(*system, campaign));
    const auto expect_yearly_rate = [](const Estimate& e, double per_s, const char* what) {
      if (e.value > 0) return expect_interval_covers(e, per_s * kYear_s, 0.5, what);
      EXPECT_LE(per_s * kYear_s, e.high) << what;
    };
    for (std::size_t s = 0; s < exact.services.size(); ++s) {
      const ExactService& exact_service = exact.services[s];
      expect_yearly_rate(simulated.services[s].downtime_per_year_s, exact_service.unavailability,
                         "downtime");
      expect_yearly_rate(simulated.services[s].outages_per_year, exact_service.outages_per_s,
                         "outages");
      if (!simulated.services[s].stale_reads_per_year) continue;
      expect_yearly_rate(*simulated.services[s].stale_reads_per_year,
                         exact_service.load->stale_reads_per_s, "stale reads");
    }
    const ExactGroup& group = exact.groups[0];
    expect_yearly_rate(simulated.groups[0].losses->lost_writes_per_year, *group.lost_writes_per_s,
                       "lost writes");
    expect_yearly_rate(simulated.groups[0].losses->data_losses_per_year, *group.data_losses_per_s,
                       "data losses");
    expect_yearly_rate(simulated.groups[0].failovers_per_year, group.failovers_per_s, "failovers");
  }
}

TEST(ReplicationExact, APerfectNetworkChangesNoFailoverIfOnlyWritesNeedThePrimary) {
  for (const char* const replication :
       {"mode: synchronous", "mode: synchronous, degrade_after: 10s", "mode: semi_synchronous",
        "mode: in_sync_set, min_replicas: 1", "lag: 1s, min_replicas: 1"}) {
    const auto unavailability = [&](const char* reads, const char* network) {
      const std::string yaml = fmt::format(R"(nines: 1
groups:
  p: {{policy: primary_replica, members: d-*, replication: {{{}}}, failover: 1min,
      detection: {{delay: {{down: 9s}}}}, reads: any}}
services: {{s: {{from: users, through: p, workload: {{{}writes: 10/s}}}}}}
components:
  users: {{kind: client}}
  d-[1..2]: {{kind: node, failures: {{f: {{mttf: 80h, mttr: 1h}}}}}}
{})",
                                           replication, reads, network);
      const auto system = compile(topology_from_yaml(yaml), DistributionForm::memoryless);
      return solve_exact(*system, ExactSolverOptions{}).services[0].unavailability;
    };
    for (const char* const reads : {"", "reads: 10/s, "}) {
      EXPECT_NEAR(unavailability(reads,
                                 "  sw: {kind: switch}\n"
                                 "links: {a: {between: [sw, users]}, b: {between: [sw, d-*]}}\n"),
                  unavailability(reads, ""), 1e-10)
          << reads << replication;
    }
  }
}

}  // namespace
}  // namespace nines::test::replication_exact_test
