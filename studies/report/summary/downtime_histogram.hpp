// The histogram of a service's downtime per run or SLO window, with what its SLO allows.
#pragma once

#include <array>
#include <cstddef>
#include <optional>
#include <string>

#include "studies/report/format/localiser.hpp"
#include "studies/report/summary/run_report_data.hpp"

namespace nines::report {

struct DowntimeHistogram {
  static constexpr std::size_t kBinCount = 14;
  double bin_width_s = 0.0;
  /// The first bin includes the periods without downtime, the last one all longer downtimes.
  std::array<double, kBinCount> counts{};
  double period_count = 0.0;
  double periods_without_downtime = 0.0;
  /// Set if the periods are SLO windows instead of runs.
  struct WindowTexts {
    std::string title, subtitle, x_axis, y_axis;
  };
  std::optional<WindowTexts> windows;
  /// The downtime that the SLO allows in a period; nullopt if that does not decide the verdict.
  std::optional<double> allowed_s;
  /// For an SLO that is judged in another way, says how. Empty otherwise.
  std::string slo_note;

  /// Returns whether the periods in `bin` meet the SLO; nullopt if there is no telling.
  std::optional<bool> meets_slo(std::size_t bin) const;
};

/// Returns the histogram of the service with this index in `Estimates::services`. If possible, the
/// allowed downtime lies on the edge between two bins.
DowntimeHistogram make_downtime_histogram(const RunReportData& report, Language language,
                                          std::size_t service);

}  // namespace nines::report
