#include "gui/results/result_snapshot.hpp"

#include "studies/simulation/estimate/symmetric_shares.hpp"

namespace nines::gui {

SimulationJob::FinishCallback make_summary_callback(
    const std::shared_ptr<BilingualRunSummary>& summaries, const LoadResult& loaded,
    const LazilyCompiledTopologyPtr& simulated, const SimulatedEventFilter& trim) {
  // Copy the loaded design, because the document may change while the simulation runs.
  const auto uncertain_design =
      simulated->uncertainty_ranges.empty() ? nullptr : std::make_shared<LoadResult>(loaded);
  if (uncertain_design) uncertain_design->topology = simulated;
  return [uncertain_design, simulated, trim, summaries](const CampaignResult& result,
                                                        const std::atomic<bool>& stopped) {
    Campaign campaign = result.campaign;
    campaign.interrupted = &stopped;
    const std::optional<InputUncertainty> uncertainty =
        uncertain_design && !stopped ? propagate_uncertainty_within_cpu_budget(
                                           *uncertain_design, campaign, result.outcome, {}, trim)
                                     : std::nullopt;
    const auto display_result = std::make_shared<CampaignResult>(result);
    average_symmetric_shares(*simulated, simulated->system(), display_result->estimates);
    summaries->symmetry_averaged_result = display_result;
    report::RunReportData report{*simulated, result.campaign, result.outcome,
                                 display_result->estimates};
    if (uncertainty) report.input_uncertainty = &*uncertainty;
    summaries->english = report::make_summary(
        report, {.language = report::Language::english, .medium = report::Medium::window});
    summaries->korean = report::make_summary(
        report, {.language = report::Language::korean, .medium = report::Medium::window});
  };
}

}  // namespace nines::gui
