// Tests generated storage pools against a second simulator.
#include <random>
#include <string>

#include <fmt/format.h>

#include "models/compiled/pool_layout.hpp"
#include "tests/models/campaigns.hpp"
#include "tests/models/policies/pool_reference.hpp"

namespace nines::test::generated_pools_test {
namespace {

PoolCase generate_case(std::mt19937_64& random) {
  const auto between = [&](int low, int high) {
    return std::uniform_int_distribution(low, high)(random);
  };
  PoolCase pool;
  pool.data_pieces = between(1, 3);
  pool.width = pool.data_pieces + between(1, 2);
  pool.min_healthy = between(pool.data_pieces, pool.width - 1);
  pool.hosts = pool.width + between(0, 3);
  pool.disks = pool.hosts * between(1, 3);
  pool.disk_mttf = 50.0 * pool.disks * between(1, 3);
  pool.disk_mttr = between(5, 60);
  pool.host_mttf = 100.0 * pool.hosts * between(1, 4);
  pool.host_mttr = between(2, 50);
  pool.evicted_after = between(1, 5);
  pool.rebuild = between(15, 40);
  pool.catch_up = std::max(0, between(-4, 8));
  pool.monitors = std::min(pool.hosts, std::max(0, 2 * between(0, 3) - 1));
  pool.placement_groups.resize(static_cast<std::size_t>(between(4, 32)));
  return pool;
}

std::string yaml_of(const PoolCase& p) {
  return fmt::format(R"(nines: 1
components:
  host-[1..{}]: {{mttf: {}h, mttr: {}h}}
  osd-[1..{}]:
    failures: {{dead: {{mttf: {}h, mttr: {}h, destroys_data: true}}}}
    runs_on: {{hosts: host-*, moves: false}}
groups:
  ceph: {{policy: pool, members: osd-*, set_size: {}, parity: {}, min_healthy: {}, shards: {},
         evicted_after: {}h, rebuild: {}h, catch_up: {}h, monitors: {}, restore: 0s}}
services: {{s: {{through: ceph}}}}
)",
                     p.hosts, p.host_mttf, p.host_mttr, p.disks, p.disk_mttf, p.disk_mttr, p.width,
                     p.width - p.data_pieces, p.min_healthy, p.placement_groups.size(),
                     p.evicted_after, p.rebuild, p.catch_up, p.monitors);
}

/// Returns the difference of two means of `runs` runs each, in standard errors.
double difference_in_errors(const BivariateRunSums& a, const BivariateRunSums& b, double runs) {
  const double variance = (a.xx - a.x * a.x / runs + b.xx - b.x * b.x / runs) / (runs - 1);
  return variance > 0 ? (a.x - b.x) / std::sqrt(variance * runs) : 0.0;
}

TEST(GeneratedPools, AgreeWithASimulatorThatFollowsEveryPlacementGroup) {
  const int cases = quick_or_long(12, 100);
  const unsigned runs = quick_or_long(200U, 1600U);  // the mean ratio then has an error of 0.3 %
  std::mt19937_64 random(1);  // NOLINT(cert-msc51-cpp): the cases must be the same in every run
  double downtime_ratios = 0.0;
  double worst = 0.0;
  double downtime_errors = 0.0;
  double loss_errors = 0.0;
  double all_losses = 0.0;
  double stale_losses = 0.0;
  for (int i = 0; i < cases; ++i) {
    PoolCase pool = generate_case(random);
    const std::string yaml = yaml_of(pool);
    const Topology topology = topology_from_yaml(yaml);
    for (std::size_t g = 0; g < pool.placement_groups.size(); ++g) {
      const PoolLayout::Pieces pieces = topology.groups[0].pool_layout->pieces_of(g);
      pool.placement_groups[g].assign(pieces.begin(), pieces.end());
    }
    BivariateRunSums downtime_s, losses;
    for (unsigned run = 0; run < runs; ++run) {
      ReferencePool reference(pool, random);
      reference.run(kYear_s / kHour_s);
      downtime_s.add(reference.downtime * kHour_s, 0.0);
      losses.add(reference.losses, 0.0);
      all_losses += reference.losses;
      stale_losses += reference.losses_of_recent_writes;
    }
    const SimulatedTopology product = run_topology(yaml, fixed_runs(kYear_s, runs));
    const BivariateRunSums& product_downtime_s = product.summary().downtime_and_outage_sums;
    for (const double errors :
         {difference_in_errors(product_downtime_s, downtime_s, runs),
          difference_in_errors(product.outcome.summary.groups[0].total_data_losses, losses,
                               runs)}) {
      EXPECT_LT(std::abs(errors), 5.0) << yaml;
      worst = std::max(worst, std::abs(errors));
    }
    downtime_errors += difference_in_errors(product_downtime_s, downtime_s, runs);
    loss_errors +=
        difference_in_errors(product.outcome.summary.groups[0].total_data_losses, losses, runs);
    downtime_ratios += product_downtime_s.x / downtime_s.x;
  }
  // A bias that is too small for one case shows in their sum, which is standard normal without it.
  EXPECT_LT(std::abs(downtime_errors) / std::sqrt(cases), 3.5);
  EXPECT_LT(std::abs(loss_errors) / std::sqrt(cases), 3.5);
  EXPECT_GT(stale_losses, 0.05 * all_losses);
  if (quick_or_long(false, true)) {
    EXPECT_NEAR(downtime_ratios / cases, 1.0, 0.01);
  }
  fmt::print(
      "{} cases: mean ratio of downtime {:.4f}, largest difference {:.1f} standard errors; "
      "{:.0f} % of the losses are of recent writes\n",
      cases, downtime_ratios / cases, worst, 100.0 * stale_losses / all_losses);
}

}  // namespace
}  // namespace nines::test::generated_pools_test
