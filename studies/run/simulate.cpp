#include "studies/run/simulate.hpp"

#include <algorithm>
#include <cmath>
#include <stdexcept>

#include <fmt/format.h>

#include "studies/estimate/undersampled.hpp"
#include "studies/rare_events/combine.hpp"
#include "studies/run/run_campaign.hpp"

namespace nines {
namespace {

void check_campaign(const Campaign& campaign) {
  const bool ends = std::isfinite(campaign.horizon_s) || campaign.questions.until_first_outage;
  if (campaign.runs > 0 && campaign.runs <= kMostRuns && campaign.horizon_s > 0 && ends &&
      campaign.confidence > 0 && campaign.confidence < 1) {
    return;
  }
  throw std::invalid_argument(
      fmt::format("{} runs of {} s at a confidence of {}; expected 1 to {} runs, a horizon above "
                  "0 and a confidence between 0 and 1",
                  campaign.runs, campaign.horizon_s, campaign.confidence, kMostRuns));
}

/// Records how the estimates converge, and turns an outcome into a result.
class ResultBuilder {
 public:
  ResultBuilder(const Topology& topology, const System& system, const Campaign& campaign)
      : system_(system) {
    result_.topology = topology.name;
    result_.campaign = campaign;
    result_.campaign.interrupted = nullptr;
    for (const CompiledGroup& group : system.groups) result_.groups.push_back(group.name);
    result_.convergence.resize(std::min(campaign.charted_services, system.services.size()));
  }

  /// Adds a point to each convergence chart whenever the runs have grown by 4 %.
  void record(const RunsSummary& summary) {
    if (summary.runs < next_runs_) return;
    next_runs_ = summary.runs + std::max<std::uint64_t>(kRunsPerBlock, summary.runs / 25);
    Campaign of_downtime = result_.campaign;
    of_downtime.precision_of = "unavailability";
    for (std::size_t s = 0; s < result_.convergence.size(); ++s) {
      const Estimate down_s =
          estimate_for_precision(system_, of_downtime, summary, summary.services[s]);
      result_.convergence[s].push_back(
          {static_cast<double>(summary.runs),
           map_falling(down_s, [&](double x) { return 1.0 - x / of_downtime.horizon_s; })});
    }
  }

  RunResult result_of(Outcome outcome) const {
    RunResult result = result_;
    result.outcome = std::move(outcome);
    result.estimates = estimate(system_, result.campaign, result.outcome);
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
  RunResult result_;
  std::uint64_t next_runs_ = 0;
};

}  // namespace

RunResult simulate(const Prepared& topology, const Campaign& campaign,
                   const OnProgress& on_progress) {
  check_campaign(campaign);
  const System& system = topology.system(campaign.laws);
  ResultBuilder builder(topology, system, campaign);
  const auto after_block = [&](const Progress& progress) {
    builder.record(*progress.so_far);
    if (!on_progress) return;
    on_progress(progress, [&] {
      Outcome so_far;
      so_far.summary = *progress.so_far;
      return builder.result_of(std::move(so_far));
    });
  };
  RunResult result = builder.result_of(run_campaign(system, campaign, after_block, &topology));
  warn_of_rare_causes(topology, system, campaign, result.outcome, result.estimates);
  if (!campaign.questions.until_first_outage)
    add_single_failures(topology, result.estimates, campaign.interrupted);
  return result;
}

}  // namespace nines
