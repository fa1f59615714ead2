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
  bool is_optional = false;  ///< dropped first if there are too many lines
  bool is_caveat = false;    ///< must be shown wherever the downtime is shown
};
using SummaryLines = std::vector<SummaryLine>;

struct RunSummary {
  std::string name;
  std::string scope_text;  ///< what was simulated, such as "unplanned failures only"
  std::string runs_text;   ///< how much was simulated, such as "10,000 simulated years"
  SummaryLines lines;
  std::string terminal_hint = {};  ///< appended in the terminal: how to get all results
};

struct SummaryOptions {
  Language language = Language::english;
  std::string topology_path = {};    ///< used in suggested commands
  std::string what_if_options = {};  ///< flags that changed the topology: "--without zone-2"
  std::optional<double> required_share = {};  ///< share of runs that `--check` requires
};

/// Returns a summary of at most 12 lines with its title, plus two per service if there are several.
RunSummary make_summary(const RunReport& report, const SummaryOptions& options);

std::string summary_text(const RunSummary& summary, const AnsiStyle& style);

}  // namespace nines::report
