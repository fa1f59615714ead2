// The simulation result that the result views display, and the summaries made when it is complete.
#pragma once

#include <memory>

#include "gui/editing/positions.hpp"
#include "gui/work/task.hpp"
#include "studies/report/summary/headline.hpp"
#include "topologies/loading/load.hpp"
#include "topologies/loading/trim.hpp"

namespace nines::gui {

report::Language ui_language();

/// The summary that `nines run` prints first, in both UI languages.
struct FinalSummaries {
  report::RunSummary english;
  report::RunSummary korean;
  std::shared_ptr<const RunResult> display_result;  ///< shares averaged over symmetric components
};
/// Returns a callback that fills `summaries` on the worker thread when the simulation ends.
SimulationJob::FinishCallback make_summariser(const std::shared_ptr<FinalSummaries>& summaries,
                                              const LoadResult& loaded,
                                              const PreparedTopologyPtr& simulated,
                                              const TrimOptions& trim);

struct ResultSnapshot {
  DiagramContent diagram_content;  ///< the topology that was simulated
  std::shared_ptr<const RunResult> result = {};
  std::shared_ptr<const FinalSummaries> summaries = {};  ///< null while the simulation is running
  std::size_t service_index = 0;
  QString stale_reason = {};  ///< empty if the design and settings are unchanged

  bool has_estimates() const {
    return result && result->outcome.summary.runs > 0 &&
           service_index < result->estimates.services.size();
  }
  const ServiceEstimates& service_estimates() const {
    return result->estimates.services[service_index];
  }
  report::RunReport report() const {
    return {*diagram_content.topology, result->campaign, result->outcome, result->estimates};
  }
  /// Returns the summary in the UI language, or null while the simulation is running.
  const report::RunSummary* summary() const {
    return !summaries                                  ? nullptr
           : ui_language() == report::Language::korean ? &summaries->korean
                                                       : &summaries->english;
  }
};

}  // namespace nines::gui
