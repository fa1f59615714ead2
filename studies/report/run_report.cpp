#include "studies/report/run_report.hpp"

#include <fmt/format.h>

#include "engine/base/text.hpp"
#include "studies/report/purchase/run_page.hpp"
#include "studies/report/topology_svg.hpp"

namespace nines::report {

LoadedStudy run_as_study(const LoadResult& loaded, std::string text, const Campaign& campaign,
                         const TrimOptions& trim, const std::string& measure) {
  StudyTexts texts;
  texts.path = loaded.source.path();
  texts.topology_path = loaded.source.path();
  texts.topology_text = std::move(text);
  texts.files = loaded.files;
  texts.text = fmt::format(
      "nines-study: 1\ntitle: {}\ntopology: {}\n{}seed: {}\n"
      "confidence: {} %\nsteady_state: {}\n",
      double_quoted(loaded.topology->title.empty() ? loaded.topology->name
                                                   : loaded.topology->title),
      double_quoted(texts.path),
      samples_rare_events(campaign.sampling) ? "" : fmt::format("runs: {}\n", campaign.runs),
      campaign.seed, 100.0 * campaign.confidence, campaign.steady_state);
  texts.text += trim.experiment.empty()
                    ? fmt::format("horizon: {}s\n", campaign.horizon_s)
                    : fmt::format("experiment: {}\n", double_quoted(trim.experiment));
  if (trim.failures_only) texts.text += "untouched: true\n";
  if (campaign.precision) {
    texts.text += fmt::format("precision: {} %\nprecision_of: {}\n", 100.0 * *campaign.precision,
                              measure.empty() ? "unavailability" : measure);
  }
  // The only design is the unchanged topology, so the parsed document need not be passed on.
  LoadedStudy study = load_study(
      std::move(texts),
      LoadResult{.source = loaded.source, .files = loaded.files, .topology = loaded.topology});
  if (!study.study) throw std::runtime_error("--report: " + format_study_errors(study));
  study.study->campaign = campaign;
  return study;
}

std::string run_report_html(const LoadedStudy& study, const RunReport& report,
                            const RunSummary& summary, Language language, ChartRenderer* renderer,
                            const std::string& command) {
  const CampaignOutcome& outcome = report.outcome;
  const bool is_complete = outcome.stop_reason != StopReason::interrupt;
  StudyEstimates estimates{{}, is_complete};
  estimates.designs.push_back(
      {0, outcome.summary.runs, {}, {}, is_complete, outcome.stop_reason, report.estimates, {}});
  HtmlReportContent content{study, estimates, {}, {}, describe_this_machine(), summary};
  if (!command.empty()) content.commands = {command};
  if (renderer != nullptr) {
    content.charts = renderer->wait_for_charts();
    content.diagram = topology_svg(report, language, 0);
  }
  const std::string first_page =
      run_first_page_html(study.base->topology, report, language,
                          renderer == nullptr ? ChartMode::without_charts : ChartMode::with_charts);
  return report_html(content, first_page);
}

}  // namespace nines::report
