// The simulation result that the result views display, and the summaries made when it is complete.
#pragma once

#include <array>
#include <memory>

#include "gui/style/formatting.hpp"
#include "gui/work/task.hpp"
#include "studies/report/summary/headline.hpp"
#include "studies/report/summary/key_figures.hpp"
#include "topologies/editing/operations/positions.hpp"
#include "topologies/loading/load.hpp"
#include "topologies/loading/trim.hpp"

namespace nines::gui {

/// The summary that `nines run` prints first, without its commands, in both UI languages.
struct BilingualRunSummary {
  report::RunSummaryText english;
  report::RunSummaryText korean;
  std::shared_ptr<const CampaignResult>
      symmetry_averaged_result;  ///< equivalent components get equal shares
};
/// Returns a callback that fills `summaries` on the worker thread when the simulation ends.
SimulationJob::FinishCallback make_summary_callback(
    const std::shared_ptr<BilingualRunSummary>& summaries, const LoadResult& loaded,
    const LazilyCompiledTopologyPtr& simulated, const SimulatedEventFilter& trim);

struct DisplayedSimulationResult {
  DiagramContent diagram_content;  ///< the topology that was simulated
  std::shared_ptr<const CampaignResult> result = {};
  std::shared_ptr<const BilingualRunSummary> summaries =
      {};  ///< null while the simulation is running
  std::size_t service_index = 0;
  QString stale_reason = {};  ///< empty if the design and settings are unchanged

  bool has_estimates() const {
    return result && result->outcome.summary.runs > 0 &&
           service_index < result->estimates.services.size();
  }
  const ServiceEstimates& service_estimates() const {
    return result->estimates.services[service_index];
  }
  report::RunReportData report() const {
    return {*diagram_content.topology, result->campaign, result->outcome, result->estimates};
  }
  std::array<report::KeyFigure, 3> key_figures() const {
    return report::make_key_figures(
        report(), ui_language(), service_index,
        summaries ? report::RunState::finished : report::RunState::running);
  }
  /// Returns the summary in the UI language, or null while the simulation is running.
  const report::RunSummaryText* summary() const {
    return !summaries                                  ? nullptr
           : ui_language() == report::Language::korean ? &summaries->korean
                                                       : &summaries->english;
  }
};

}  // namespace nines::gui
