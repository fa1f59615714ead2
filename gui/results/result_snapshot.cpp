#include "gui/results/result_snapshot.hpp"

#include <filesystem>

#include "gui/style/formatting.hpp"
#include "studies/estimate/symmetric_shares.hpp"

namespace nines::gui {

report::Language ui_language() {
  return is_korean_ui() ? report::Language::korean : report::Language::english;
}

SimulationJob::FinishCallback make_summary_callback(
    const std::shared_ptr<BilingualRunSummary>& summaries, const LoadResult& loaded,
    const PreparedTopologyPtr& simulated, const SimulatedEventFilter& trim) {
  // Copy the loaded design, because the document may change while the simulation runs.
  const auto uncertain_design =
      simulated->uncertainty_ranges.empty() ? nullptr : std::make_shared<LoadResult>(loaded);
  if (uncertain_design) uncertain_design->topology = simulated;
  const std::string file = std::filesystem::path(loaded.source.path()).filename().string();
  return [uncertain_design, simulated, trim, file, summaries](const CampaignResult& result,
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
    summaries->english = report::make_summary(report, {report::Language::english, file});
    summaries->korean = report::make_summary(report, {report::Language::korean, file});
  };
}

}  // namespace nines::gui
