#include "studies/simulation/run/backtest.hpp"

#include <algorithm>

#include "studies/simulation/run/run_campaign.hpp"

namespace nines {
namespace {

/// A new value falls below the k-th smallest of n with a probability of at most k / (n + 1).
void set_prediction_interval(std::vector<double> values, Backtest::Figure& figure) {
  std::ranges::sort(values);
  const auto k = static_cast<std::size_t>((1 - kBacktestCoverage) / 2 *
                                          static_cast<double>(values.size() + 1));
  figure.low = values.at(k - 1);
  figure.high = values.at(values.size() - k);
}

}  // namespace

std::optional<Backtest> run_backtest(
    Backtest observed, const System& system, const Campaign& settings,
    const std::function<void(const Campaign&, const Progress&)>& progress) {
  constexpr double kEventBudget = 2e6;
  Campaign campaign;
  campaign.horizon_s = observed.period_s;
  campaign.runs = static_cast<std::uint64_t>(
      std::clamp(kEventBudget / (1 + system.model->expected_events_per_s() * campaign.horizon_s),
                 100.0, 2000.0));
  campaign.seed = settings.seed;
  campaign.threads = settings.threads;
  campaign.steady_state = settings.steady_state;
  campaign.interrupted = settings.interrupted;
  campaign.measure_options.record_each_run = true;
  const CampaignOutcome outcome =
      run_campaign(system, campaign, [&](const Progress& done) { progress(campaign, done); });
  if (outcome.summary.runs < campaign.runs) return std::nullopt;
  std::vector<double> outages, downtimes_s;
  for (const ServiceRunTotals& run : outcome.summary.outcomes) {
    if (system.services[run.service_index].name != observed.service) continue;
    outages.push_back(static_cast<double>(run.outage_count));
    downtimes_s.push_back(run.downtime_s);
  }
  set_prediction_interval(std::move(outages), observed.outages);
  set_prediction_interval(std::move(downtimes_s), observed.downtime_s);
  return observed;
}

}  // namespace nines
