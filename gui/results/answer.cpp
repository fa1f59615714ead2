#include "gui/results/answer.hpp"

#include <filesystem>

#include "gui/style/words.hpp"
#include "studies/estimate/equal_blame.hpp"

namespace nines::gui {

cli::Language language_of_window() {
  return speaks_korean() ? cli::Language::korean : cli::Language::english;
}

RunJob::Finish summarise_into(const std::shared_ptr<Summaries>& summaries, const Loaded& loaded,
                              const PreparedPtr& simulated, const Trim& trim) {
  // The document may change meanwhile.
  const auto doubted = simulated->doubts.empty() ? nullptr : std::make_shared<Loaded>(loaded);
  if (doubted) doubted->topology = simulated;
  const std::string file = std::filesystem::path(loaded.source.path()).filename().string();
  return [doubted, simulated, trim, file, summaries](const RunResult& result,
                                                     const std::atomic<bool>& stopped) {
    Campaign campaign = result.campaign;
    campaign.interrupted = &stopped;
    const std::optional<InputDoubt> doubt =
        doubted && !stopped ? doubt_about(*doubted, campaign, result.outcome, {}, trim)
                            : std::nullopt;
    const auto told = std::make_shared<RunResult>(result);
    share_blame_among_equals(*simulated, simulated->system(), told->estimates);
    summaries->for_people = told;
    cli::Report report{*simulated, result.campaign, result.outcome, told->estimates};
    if (doubt) report.doubt = &*doubt;
    summaries->english = cli::summary_of(report, {cli::Language::english, file});
    summaries->korean = cli::summary_of(report, {cli::Language::korean, file});
  };
}

}  // namespace nines::gui
