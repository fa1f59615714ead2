// Trunks and branches count all that plain runs count, and nothing twice: with every mechanism, in
// the small topologies whose figures are recorded. Failures are frequent there, so plain runs know
// better.
#include <cmath>

#include "studies/rare_events/branch_summary.hpp"
#include "studies/rare_events/branches.hpp"
#include "studies/run/run_campaign.hpp"
#include "studies/run/stopping.hpp"
#include "tests/studies/recorded_topologies.hpp"
#include "tests/support.hpp"

namespace nines::test::rare_events_mechanisms_test {
namespace {

PairSums of_runs(std::uint64_t count) {
  PairSums sums;
  sums.x = sums.xx = static_cast<double>(count);
  return sums;
}

/// Both have equally many runs. Returns the number of means that enough runs tell.
int expect_alike(const RunsSummary& plain, RunsSummary branches) {
  int compared = 0;
  const auto runs = static_cast<double>(plain.runs);
  const auto alike = [&](const PairSums& a, const PairSums& b, const char* what,
                         double unseen = 0.0) {
    if (std::max(effective_sample_size(a), effective_sample_size(b)) < 50 ||
        effective_sample_size(a) < 20)
      return;
    ++compared;
    const double variance = std::max(0.0, a.xx + b.xx - (a.x * a.x + b.x * b.x) / runs);
    // The spread of runs that are nearly alike does not show a rare run that differs.
    EXPECT_NEAR(a.x, b.x, 5.0 * std::sqrt(variance) + a.x / runs + unseen)
        << what << " in " << runs << " runs";
  };
  for (std::size_t s = 0; s < plain.services.size(); ++s) {
    const ServiceSummary& a = plain.services[s];
    ServiceSummary& b = branches.services[s];
    alike(a.down, b.down, "downtime");
    alike(a.counts, b.counts, "outages");
    alike(a.unserved, b.unserved, "failed requests");
    alike(of_runs(a.runs_with_outage), b.figures[kFirstOutages][0], "runs with an outage");
    for (const auto& [slot, sums] : a.by_cause) {
      // Plain runs may have seen only the short outages of a cause.
      alike(sums, b.by_cause[slot], "downtime of a cause",
            sums.x < b.by_cause[slot].x ? 3 * kHour_s : 0.0);
    }
    const std::string in_hours(kAvailabilityInServiceHours.key);
    if (a.figures.contains(in_hours))
      alike(a.figures.at(in_hours).at(0), b.figures[in_hours][0], "in hours");
  }
  for (std::size_t g = 0; g < plain.groups.size(); ++g) {
    alike(plain.groups[g].lost_writes, branches.groups[g].lost_writes, "lost writes");
    alike(plain.groups[g].losses, branches.groups[g].losses, "losses");
    alike(plain.groups[g].data_losses, branches.groups[g].data_losses, "data losses");
  }
  auto& misses = branches.services.front().figures[kFirstViolations];
  alike(of_runs(plain.missed_availability), misses[0], "missed availability");
  alike(of_runs(plain.missed_rto), misses[1], "missed rto");
  alike(of_runs(plain.missed_rpo_writes), misses[2], "missed rpo");
  alike(of_runs(plain.missed_rpo_s), misses[3], "missed rpo_time");
  return compared;
}

TEST(Branches, CountWhatPlainRunsCountWithEveryMechanism) {
  const std::vector<std::string> texts = recorded_topologies();
  const std::atomic<bool> never{false};
  int compared = 0;
  for (std::size_t i = 0; i < texts.size(); i += effort(5U, 1U)) {
    SCOPED_TRACE(texts[i].substr(0, texts[i].find('\n')));
    const Topology topology = topology_of(texts[i]);
    const auto system = compile(topology);
    Campaign campaign = campaign_for(topology);
    campaign.horizon_s = 8 * 24 * kHour_s;
    campaign.questions.availability_objective = 0.995;
    campaign.questions.rto_s = kHour_s;
    campaign.questions.rpo_writes = 100.0;
    campaign.questions.rpo_s = 60.0;
    const auto plan = plan_branches(*system, campaign, {}, &topology, never);
    if (!plan) continue;
    const auto worker = make_worker(*system, campaign, {}, plan);
    RunsSummary branches;
    // One run may weigh several hundred: fewer runs than that do not show the spread.
    const auto is_enough = [&] {
      return branches.events >= (branches.runs < 640 ? 1'000'000U : effort(100'000U, 1'000'000U));
    };
    for (std::uint32_t run = 0; !is_enough(); run += kRunsPerBlock) {
      branches.merge(static_cast<RunsSummary&>(*worker->block(run, kRunsPerBlock, never).summary));
    }
    campaign.runs = branches.runs;
    campaign.seed = 2;
    compared += expect_alike(run_campaign(*system, campaign).summary, branches);
  }
  EXPECT_GT(compared, 500);
}

}  // namespace
}  // namespace nines::test::rare_events_mechanisms_test
