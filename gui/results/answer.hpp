// Answer: a result as the pages show it, and the summary that is made at its end.
#pragma once

#include <memory>

#include "gui/editing/positions.hpp"
#include "gui/work/task.hpp"
#include "studies/report/summary/headline.hpp"
#include "topologies/loading/load.hpp"
#include "topologies/loading/trimmed.hpp"

namespace nines::gui {

cli::Language language_of_window();

/// The lines with which `nines run` begins.
struct Summaries {
  cli::RunSummary english;
  cli::RunSummary korean;
  std::shared_ptr<const RunResult> for_people;  ///< equal parts have equal blame in it
};
/// What fills `summaries` at the end of the runs, on their thread.
RunJob::Finish summarise_into(const std::shared_ptr<Summaries>& summaries, const Loaded& loaded,
                              const PreparedPtr& simulated, const Trim& trim);

struct Answer {
  Drawn drawn;  ///< the topology that was simulated
  std::shared_ptr<const RunResult> result = {};
  std::shared_ptr<const Summaries> summaries = {};  ///< none: the runs go on
  std::size_t service = 0;
  QString why_old = {};  ///< empty: it is of the design and the settings as they are now

  bool is_known() const {
    return result && result->outcome.summary.runs > 0 &&
           service < result->estimates.services.size();
  }
  const ServiceEstimates& estimates() const { return result->estimates.services[service]; }
  cli::Report report() const {
    return {*drawn.topology, result->campaign, result->outcome, result->estimates};
  }
  /// In the language of the window; null while the runs go on.
  const cli::RunSummary* summary() const {
    return !summaries                                      ? nullptr
           : language_of_window() == cli::Language::korean ? &summaries->korean
                                                           : &summaries->english;
  }
};

}  // namespace nines::gui
