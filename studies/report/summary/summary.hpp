// The summary of a run: the lines with which the terminal, the report and the front end begin.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "studies/report/report.hpp"
#include "studies/report/summary/wording.hpp"

namespace nines::cli {

enum class Tone : unsigned char { plain, good, warm, bad };

struct SummaryLine {
  std::string label;  ///< lines of one label stand together, and it is shown once
  std::string text;
  Tone tone = Tone::plain;
  bool is_extra = false;   ///< it goes first where there are too many lines
  bool is_urgent = false;  ///< the figure of the downtime must not be shown without it
};
using SummaryLines = std::vector<SummaryLine>;

struct RunSummary {
  std::string name;
  std::string scope;  ///< what was simulated: "unplanned failures only"
  std::string runs;   ///< "10,000 simulated years"
  SummaryLines lines;
  std::string in_terminal = {};  ///< follows the last line there: how to get all results
};

struct SummaryOptions {
  Language language = Language::english;
  std::string file = {};            ///< as commands would name it
  std::string changes = {};         ///< by options: "--without zone-2"
  std::optional<double> gate = {};  ///< share of the runs that must meet each objective
};

/// At most twelve lines with its head, and two more for each service where there are several.
RunSummary summary_of(const Report& report, const SummaryOptions& options);

std::string summary_text(const RunSummary& summary, const Paint& paint);

}  // namespace nines::cli
