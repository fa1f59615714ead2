// Renders the charts of a study's report by running `nines-figures`, which ships with the GUI.
#pragma once

#include <string>
#include <vector>

namespace nines::report {

struct ReportChart {
  std::string kind_key;      ///< identifies the kind of chart, such as "convergence"
  std::string design_label;  ///< empty: the chart covers the whole study
  std::string title;
  std::string light_svg;
  std::string dark_svg;
};

/// Runs `nines-figures` on a study's store. The program is $NINES_FIGURES if set, else next to this
/// executable, in ../gui or on $PATH. Throws std::runtime_error if it is not found, fails, or has a
/// different version.
std::vector<ReportChart> run_chart_program(const std::string& store_path);

}  // namespace nines::report
