#include "studies/report/run_report.hpp"

#include <fmt/format.h>

#include "engine/base/text.hpp"
#include "studies/report/picture.hpp"
#include "studies/report/purchase/run_page.hpp"

namespace nines::cli {

LoadedStudy run_as_study(const Loaded& loaded, std::string text, const Campaign& campaign,
                         const Trim& trim, const std::string& measure) {
  StudyTexts texts;
  texts.path = loaded.source.path();
  texts.topology_path = loaded.source.path();
  texts.topology_text = std::move(text);
  texts.files = loaded.files;
  texts.text = fmt::format(
      "nines-study: 1\ntitle: {}\ntopology: {}\n{}seed: {}\n"
      "confidence: {} %\nsteady_state: {}\n",
      in_quotes(loaded.topology->title.empty() ? loaded.topology->name : loaded.topology->title),
      in_quotes(texts.path),
      samples_rare_events(campaign.sampling) ? "" : fmt::format("runs: {}\n", campaign.runs),
      campaign.seed, 100.0 * campaign.confidence, campaign.steady_state);
  texts.text += trim.experiment.empty()
                    ? fmt::format("horizon: {}s\n", campaign.horizon_s)
                    : fmt::format("experiment: {}\n", in_quotes(trim.experiment));
  if (trim.untouched) texts.text += "untouched: true\n";
  if (campaign.precision) {
    texts.text += fmt::format("precision: {} %\nprecision_of: {}\n", 100.0 * *campaign.precision,
                              measure.empty() ? "unavailability" : measure);
  }
  // One design changes nothing in the document.
  LoadedStudy study = load_study(
      std::move(texts),
      Loaded{.source = loaded.source, .files = loaded.files, .topology = loaded.topology});
  if (!study.study) throw std::runtime_error("--report: " + render(study));
  study.study->campaign = campaign;
  return study;
}

std::string run_report_html(const LoadedStudy& study, const Report& report,
                            const RunSummary& summary, Language language, Drawing* drawing,
                            const std::string& command) {
  const Outcome& outcome = report.outcome;
  const bool complete = outcome.stopped_by != StoppedBy::interrupt;
  StudyAnswer answer{{}, complete};
  answer.designs.push_back(
      {0, outcome.summary.runs, {}, {}, complete, outcome.stopped_by, report.estimates, {}});
  ReportParts parts{study, answer, {}, {}, this_machine(), summary};
  if (!command.empty()) parts.commands = {command};
  if (drawing != nullptr) {
    parts.figures = drawing->figures();
    parts.picture = picture_svg(report, language, 0);
  }
  const std::string first_page =
      first_page_of_run(study.base->topology, report, language,
                        drawing == nullptr ? Drawings::without : Drawings::with);
  return report_html(parts, first_page);
}

}  // namespace nines::cli
