// Renders the charts of a report by running `nines-figures`, a program that ships with the GUI.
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

/// Returns the path of `nines-figures`: $NINES_FIGURES if set, else next to this executable, in
/// ../gui or on $PATH. Throws std::runtime_error if it is not found.
std::string find_chart_program();

/// Runs `nines-figures` as a child process, while the caller continues.
class ChartRendererProcess {
 public:
  /// Starts the child process with `input` on its stdin. Throws std::runtime_error on I/O errors.
  explicit ChartRendererProcess(std::vector<std::string> arguments, const std::string& input = {});
  ~ChartRendererProcess();
  ChartRendererProcess(const ChartRendererProcess&) = delete;
  ChartRendererProcess& operator=(const ChartRendererProcess&) = delete;

  /// Waits for the child. Throws std::runtime_error if it failed, or has a different version.
  std::vector<ReportChart> wait_for_charts();

 private:
  std::string program_path_ = find_chart_program();
  int child_pid_ = -1;
  int stdout_fd_ = -1;
};

}  // namespace nines::report
