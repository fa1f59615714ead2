// The three figures with which a result opens: availability, downtime and lost writes.
#pragma once

#include <array>
#include <cstddef>
#include <optional>
#include <string>
#include <vector>

#include "studies/report/summary/headline.hpp"
#include "studies/report/summary/remedy.hpp"

namespace nines::report {

struct KeyFigure {
  std::string title;
  std::string value = {};  ///< "3.70", ">5.2", or words such as "None seen"
  std::string unit = {};   ///< "nines", "a year"; empty after words
  bool is_number = true;
  std::vector<std::string> notes = {};          ///< the confidence interval first, if there is one
  std::vector<ObjectiveVerdict> verdicts = {};  ///< of the objectives that limit this figure
  /// The input that the figure lacks: a write rate or, failing that, an objective.
  std::optional<Remedy> missing_input = {};
};

enum class RunState : unsigned char { running, finished };

/// Returns the figures of the service with this index in `Estimates::services`. While the
/// simulation is running, the nines have only the digits that their confidence interval supports.
std::array<KeyFigure, 3> make_key_figures(const RunReportData& report, Language language,
                                          std::size_t service, RunState state);

}  // namespace nines::report
