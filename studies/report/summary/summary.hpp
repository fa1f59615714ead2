// The summary of a run: about a dozen lines that lead the terminal output, HTML report and GUI.
// Start at `make_summary`, which collects lines from the functions in summary_context.hpp.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "studies/report/report.hpp"
#include "studies/report/summary/localiser.hpp"

namespace nines::report {

enum class SummaryTone : unsigned char { plain, good, warning, bad };

struct SummaryLine {
  std::string label;  ///< consecutive lines with the same label show it only once
  std::string text;
  SummaryTone tone = SummaryTone::plain;
  bool is_optional = false;         ///< dropped first if there are too many lines
  bool is_downtime_caveat = false;  ///< a warning that must accompany the downtime figure
};
using SummaryLines = std::vector<SummaryLine>;

struct RunSummaryText {
  std::string topology_name;
  std::string modelled_events_text;  ///< what was simulated, such as "unplanned failures only"
  std::string run_count_text;        ///< how much was simulated, such as "10,000 simulated years"
  SummaryLines lines;
  std::string details_hint = {};  ///< appended in the terminal: how to get all results
};

struct SummaryOptions {
  Language language = Language::english;
  std::string topology_path = {};       ///< used in suggested commands
  std::string what_if_flags_text = {};  ///< flags that changed the topology: "--without zone-2"
  std::optional<double> required_pass_fraction = {};  ///< `--check`: share of runs that must pass
};

/// Returns a summary of at most 12 lines with its title, plus two per service if there are several.
RunSummaryText make_summary(const RunReportData& report, const SummaryOptions& options);

std::string summary_text(const RunSummaryText& summary, const AnsiStyle& style);

}  // namespace nines::report
