#include "gui/results/result_snapshot.hpp"

#include <filesystem>

#include "gui/style/formatting.hpp"
#include "studies/estimate/symmetric_shares.hpp"

namespace nines::gui {

report::Language ui_language() {
  return is_korean_ui() ? report::Language::korean : report::Language::english;
}

SimulationJob::FinishCallback make_summariser(const std::shared_ptr<FinalSummaries>& summaries,
                                              const LoadResult& loaded,
                                              const PreparedTopologyPtr& simulated,
                                              const TrimOptions& trim) {
  // Copy the loaded design, because the document may change while the simulation runs.
  const auto uncertain_design =
      simulated->input_ranges.empty() ? nullptr : std::make_shared<LoadResult>(loaded);
  if (uncertain_design) uncertain_design->topology = simulated;
  const std::string file = std::filesystem::path(loaded.source.path()).filename().string();
  return [uncertain_design, simulated, trim, file, summaries](const RunResult& result,
                                                              const std::atomic<bool>& stopped) {
    Campaign campaign = result.campaign;
    campaign.interrupted = &stopped;
    const std::optional<InputUncertainty> uncertainty =
        uncertain_design && !stopped
            ? propagate_uncertainty_quickly(*uncertain_design, campaign, result.outcome, {}, trim)
            : std::nullopt;
    const auto display_result = std::make_shared<RunResult>(result);
    average_symmetric_shares(*simulated, simulated->system(), display_result->estimates);
    summaries->display_result = display_result;
    report::RunReport report{*simulated, result.campaign, result.outcome,
                             display_result->estimates};
    if (uncertainty) report.uncertainty = &*uncertainty;
    summaries->english = report::make_summary(report, {report::Language::english, file});
    summaries->korean = report::make_summary(report, {report::Language::korean, file});
  };
}

}  // namespace nines::gui
