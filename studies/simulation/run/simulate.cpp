#include "studies/simulation/run/simulate.hpp"

#include <algorithm>
#include <chrono>
#include <cmath>
#include <optional>
#include <stdexcept>

#include <fmt/format.h>

#include "engine/base/interrupted.hpp"
#include "models/mechanisms/growth.hpp"
#include "studies/simulation/estimate/occupancy_runs.hpp"
#include "studies/simulation/estimate/undersampled.hpp"
#include "studies/simulation/run/assumption_check.hpp"
#include "studies/simulation/run/background_task.hpp"
#include "studies/simulation/run/lifetime_runs.hpp"

namespace nines {
namespace {

// The most that these phases take of a time limit.
constexpr double kTimeShareOfSingleFailures = 0.5;
constexpr double kTimeShareOfCaveats = 0.1;
constexpr double kTimeShareOfNamingAssumptions = 0.1;

void check_campaign(const Campaign& campaign) {
  const bool is_bounded =
      std::isfinite(campaign.horizon_s) || campaign.measure_options.until_first_outage;
  if (campaign.runs > 0 && campaign.runs <= kMaxRuns && campaign.horizon_s > 0 && is_bounded &&
      campaign.confidence > 0 && campaign.confidence < 1) {
    return;
  }
  throw std::invalid_argument(
      fmt::format("invalid settings: {} runs of {} s at a confidence level of {}; expected 1 to {} "
                  "runs, a horizon above 0 and a confidence level between 0 and 1",
                  campaign.runs, campaign.horizon_s, campaign.confidence, kMaxRuns));
}

/// Records how the estimates converge, and turns an outcome into a result.
class CampaignResultBuilder {
 public:
  CampaignResultBuilder(const Topology& topology, const System& system, const Campaign& campaign)
      : system_(system) {
    result_.topology_name = topology.name;
    result_.campaign = campaign;
    result_.campaign.interrupted = nullptr;
    for (const CompiledGroup& group : system.groups) result_.group_names.push_back(group.name);
    result_.convergence.resize(std::min(campaign.charted_service_count, system.services.size()));
  }

  /// Adds a point to each convergence chart whenever the number of runs has grown by 4 %.
  void record_convergence(const RunsSummary& summary) {
    if (summary.runs < next_convergence_point_at_runs_) return;
    next_convergence_point_at_runs_ =
        summary.runs + std::max<std::uint64_t>(kRunsPerBlock, summary.runs / 25);
    Campaign downtime_campaign = result_.campaign;
    downtime_campaign.precision_measure = "unavailability";
    for (std::size_t s = 0; s < result_.convergence.size(); ++s) {
      const Estimate down_s =
          estimate_precision_measure(system_, downtime_campaign, summary, summary.service(s));
      result_.convergence[s].push_back(
          {static_cast<double>(summary.runs), map_decreasing(down_s, [&](double x) {
             return 1.0 - x / downtime_campaign.horizon_s;
           })});
    }
  }

  CampaignResult build_result(const DesignDriver& driver) const {
    CampaignResult result = result_;
    result.outcome = driver.outcome();
    result.estimates = driver.assessment();
    result.block_means = driver.block_means();
    const auto runs = static_cast<double>(result.outcome.summary.runs);
    for (std::size_t s = 0; s < result.convergence.size(); ++s) {
      auto& points = result.convergence[s];
      if (runs > 0 && (points.empty() || points.back().runs < runs)) {
        points.push_back({runs, result.estimates.services[s].availability});
      }
    }
    return result;
  }

 private:
  const System& system_;
  CampaignResult result_;
  std::uint64_t next_convergence_point_at_runs_ = 0;
};

/// Simulates the single failures beside the runs, and keeps the result.
class SingleFailureTask {
 public:
  SingleFailureTask(const LazilyCompiledTopology& topology, const Campaign& campaign) {
    if (campaign.measure_options.until_first_outage) return;
    std::optional<double> limit_s = campaign.time_limit_s;
    if (limit_s) *limit_s *= kTimeShareOfSingleFailures;
    task_.emplace(campaign, limit_s, [&topology](const std::atomic<bool>& cancelled) {
      return simulate_single_failures(topology, &cancelled);
    });
  }

  /// Waits for the result, which is empty after an interrupt or if the time ran out.
  const std::vector<SingleFailureEffects>& operator()() {
    try {
      if (task_) effects_ = task_->take_result();
    } catch (const Interrupted&) {  // keep the estimates, without the SPOF analysis
    }
    task_.reset();
    return effects_;
  }

 private:
  std::optional<BackgroundTask<std::vector<SingleFailureEffects>>> task_;
  std::vector<SingleFailureEffects> effects_;
};

}  // namespace

void simulate_earlier_stages(DesignDriver& driver, const Campaign& campaign) {
  if (!driver.lacks_earlier_stages() || campaign.measure_options.until_first_outage) return;
  const Topology& topology = *driver.design().topology;
  std::vector<StageFigures> stages;
  for (const auto& stage : topology.earlier_stages) {
    Campaign own = campaign;
    own.known_warm_up.reset();
    if (campaign.horizon_s == topology.remaining_lifetime_s()) {
      own.horizon_s = std::max(stage->remaining_lifetime_s() + kMonth_s,
                               topology.objectives.window_s.value_or(0.0));
    }
    if (own.time_limit_s)
      *own.time_limit_s /= static_cast<double>(topology.earlier_stages.size() + 1);
    stages.push_back(
        figures_of_stage(*stage, simulate(LazilyCompiledTopology(*stage), own).estimates));
  }
  driver.set_earlier_stages(std::move(stages));
}

CampaignResult simulate(const LazilyCompiledTopology& topology, const Campaign& campaign,
                        const OnProgress& on_progress) {
  check_campaign(campaign);
  const auto start = std::chrono::steady_clock::now();
  const System& system = topology.system(campaign.distribution_form);
  CampaignResultBuilder builder(topology, system, campaign);
  DesignDriver driver(std::make_shared<CompiledDesign>(compile_design(system, &topology, campaign)),
                      campaign.keeps_block_means ? DesignDriver::Replication::of_64_runs
                                                 : DesignDriver::Replication::none);
  driver.set_progress_callback([&](const Progress& progress) {
    builder.record_convergence(*progress.summary_so_far);
    if (on_progress) on_progress(progress, [&] { return builder.build_result(driver); });
  });
  simulate_earlier_stages(driver, campaign);
  SingleFailureTask single_failures(topology, campaign);
  // Returns the workers for a phase that must end when `share` of the time limit is left.
  const auto workers_leaving = [&](double share) {
    Workers workers = workers_of(campaign);
    const std::chrono::duration<double> spent = std::chrono::steady_clock::now() - start;
    if (workers.time_limit_s)
      workers.time_limit_s = (1.0 - share) * *campaign.time_limit_s - spent.count();
    return workers;
  };
  driver.follow_stopping_rules();
  if (campaign.time_limit_s) {
    single_failures();  // on one thread, they would otherwise begin when the time is up
    const bool has_caveats =
        campaign.checks_assumptions &&
        (wants_event_trials(campaign) || any_has_typical_values(find_assumptions(topology)));
    run_drivers(
        {&driver},
        workers_leaving(has_caveats ? kTimeShareOfCaveats + kTimeShareOfNamingAssumptions : 0.0));
  }
  driver.request_rare_cause_check();
  if (campaign.checks_assumptions) driver.request_caveats();
  run_drivers({&driver}, workers_leaving(kTimeShareOfNamingAssumptions));
  CampaignResult result = builder.build_result(driver);
  if (result.outcome.stop_reason != StopReason::interrupt) {
    add_lifetime_runs(system, campaign, result.estimates);
    if (campaign.checks_assumptions && !campaign.measure_options.until_first_outage &&
        result.outcome.summary.runs > 0) {
      add_quick_solution(topology, system, campaign, result.estimates);
      result.estimates.occupancy = estimate_occupancy(topology, system, campaign, result.outcome);
    }
  }
  name_assumptions_that_matter(driver, workers_leaving(0.0), result.estimates);
  if (!result.estimates.services.empty() && !single_failures().empty())
    set_single_failure_effects(single_failures(), result.estimates);
  return result;
}

}  // namespace nines
