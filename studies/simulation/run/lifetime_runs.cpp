#include "studies/simulation/run/lifetime_runs.hpp"

#include <algorithm>

#include "studies/simulation/estimate/cpu_time.hpp"
#include "studies/simulation/estimate/work_budgets.hpp"
#include "studies/simulation/run/run_campaign.hpp"

namespace nines {
namespace {

constexpr double kLifetimeRunsBudget_s = kDesignCpuBudget_s / 4;
constexpr double kHorizonGrowth = 16.0;
constexpr double kLongestLife_s = 1e12 * kYear_s;

bool has_outage_in_every_run(const RunsSummary& summary, const Assessment& assessment) {
  for (std::size_t s = 0; s < assessment.services.size(); ++s) {
    if (!assessment.services[s].parent_service_index && assessment.services[s].is_never_repaired &&
        summary.service(s).runs_with_outage < summary.runs)
      return false;
  }
  return true;
}

}  // namespace

void add_lifetime_runs(const System& system, const Campaign& campaign, Assessment& assessment) {
  if (campaign.effort == Effort::fixed_runs || campaign.time_limit_s ||
      std::ranges::none_of(assessment.services, &ServiceEstimates::is_never_repaired))
    return;
  Campaign pilot;
  pilot.runs = kRunsPerBlock;
  pilot.horizon_s = campaign.horizon_s;
  pilot.seed = campaign.seed;
  pilot.threads = campaign.threads;
  pilot.confidence = campaign.confidence;
  pilot.distribution_form = campaign.distribution_form;
  pilot.interrupted = campaign.interrupted;
  pilot.measure_options.until_first_outage = true;
  const auto add_runs = [&](double horizon_s, double pilot_cpu_s) {
    Campaign lives = pilot;
    lives.horizon_s = horizon_s;
    lives.runs *= 1 + static_cast<std::uint64_t>(kLifetimeRunsBudget_s / pilot_cpu_s);
    const CampaignOutcome outcome = run_campaign(system, lives);
    if (outcome.stop_reason == StopReason::run_limit)
      add_lifetimes(system, lives, outcome.summary, campaign.horizon_s, assessment);
  };
  // A service may live for ever while timers tick, so the horizon grows only as the budget allows.
  for (; pilot.horizon_s < kLongestLife_s; pilot.horizon_s *= kHorizonGrowth) {
    const CampaignOutcome outcome = run_campaign(system, pilot);
    const double cpu_s = estimated_cpu_s(system, outcome.summary);
    if (outcome.stop_reason != StopReason::run_limit || cpu_s > kLifetimeRunsBudget_s) return;
    if (pilot.horizon_s == campaign.horizon_s) add_runs(campaign.horizon_s, cpu_s);
    if (has_outage_in_every_run(outcome.summary, assessment))
      return add_runs(pilot.horizon_s * kHorizonGrowth * kHorizonGrowth, cpu_s);
  }
}

}  // namespace nines
