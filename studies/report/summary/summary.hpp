// The summary of a run: about a dozen lines that lead the terminal output, HTML report and GUI.
// Start at `make_summary`, which collects lines from the functions in summary_context.hpp.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "studies/report/format/localiser.hpp"
#include "studies/report/page/page.hpp"
#include "studies/report/summary/remedy.hpp"
#include "studies/report/summary/run_report_data.hpp"
#include "topologies/importing/common/import_result.hpp"

namespace nines::report {

/// Where a terminal shows a line. The GUI and the HTML report show all.
enum class TerminalPlace : unsigned char {
  summary,
  details,    ///< only with `--details`
  elsewhere,  ///< `--details` says the same in its own way
};

struct SummaryLine {
  std::string label;  ///< consecutive lines with the same label show it only once
  std::string text;
  Tone tone = Tone::plain;
  bool is_downtime_caveat = false;  ///< a warning that must accompany the downtime figure
  bool starts_section = false;      ///< the terminal shows a blank line before it
  std::vector<Remedy> remedies = {};
  /// If not 0, a summary that is too long for a terminal omits the line; the highest goes first.
  int dispensability = 0;
  TerminalPlace place = TerminalPlace::summary;
  bool is_also_in_details = false;
  bool is_table_row = false;  ///< `text` starts in the first column, and is not wrapped
};
using SummaryLines = std::vector<SummaryLine>;
LabelledLines to_labelled_lines(const SummaryLines& lines);

struct RunSummaryText {
  std::string topology_name;
  std::string modelled_events_text;  ///< what was simulated, such as "unplanned failures only"
  std::string run_count_text;        ///< how much was simulated, such as "10,000 simulated years"
  SummaryLines lines;
  // These are for a terminal only.
  SummaryLines incident_table = {};
  std::size_t incident_table_position = 0;  ///< in `lines`
  SummaryLine last_line = {};               ///< the standing caveats, and where to find more
  bool is_of_import = false;
};

/// Where a summary is read. Only in a terminal may it name commands, flags and keys of the file.
enum class Medium : unsigned char { terminal, window };

struct SummaryOptions {
  Language language = Language::english;
  std::string topology_path = {};       ///< used in suggested commands
  std::string what_if_flags_text = {};  ///< flags that changed the topology: "--without zone-2"
  Medium medium = Medium::terminal;
  /// Set if the topology was imported from a configuration, such as Kubernetes manifests.
  std::optional<ImportSummary> import_summary = {};
  /// The files and flags of the import, quoted for a shell: "shop.yaml --nodes 5".
  std::string import_arguments = {};
  const SourceText* source = nullptr;             ///< the file of the topology, for line numbers
  const ExactSolution* quick_solution = nullptr;  ///< from `solve_if_quick`
};

/// Returns the lines "Read", "Assumed" and "Not read", which open any report on a configuration.
SummaryLines import_summary_lines(const ImportSummary& summary, Language language);

/// Returns the results, then the verdicts on the objectives, then the caveats.
RunSummaryText make_summary(const RunReportData& report, const SummaryOptions& options);

/// Formats labelled lines for a terminal, wrapped to 100 columns.
std::string summary_lines_text(const SummaryLines& lines, const AnsiStyle& style);

/// Formats the summary for a terminal: a title, then its lines.
std::string summary_text(const RunSummaryText& summary, const AnsiStyle& style);

/// Formats the lines that only `--details` shows.
std::string summary_details_text(const RunSummaryText& summary, const AnsiStyle& style);

std::string sampling_warning_text(const Localiser& i18n, const SamplingWarning& warning);

}  // namespace nines::report
