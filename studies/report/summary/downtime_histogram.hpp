// The histogram of a service's downtime per run, with the downtime that its SLO allows.
#pragma once

#include <array>
#include <cstddef>
#include <optional>
#include <string>

#include "studies/report/report.hpp"
#include "studies/report/summary/localiser.hpp"

namespace nines::report {

struct DowntimeHistogram {
  static constexpr std::size_t kBinCount = 14;
  double bin_width_s = 0.0;
  /// The first bin includes the runs without downtime, the last one all longer downtimes.
  std::array<double, kBinCount> run_counts{};
  /// The downtime that the SLO allows in one run. nullopt without an SLO, or if the SLO is not
  /// judged by a run's total downtime because it has a window or service hours.
  std::optional<double> allowed_s;
  /// For an SLO that is judged in another way, says how. Empty otherwise.
  std::string slo_note;

  /// Returns whether the runs in `bin` meet the SLO; nullopt if there is no telling.
  std::optional<bool> meets_slo(std::size_t bin) const;
};

/// Returns the histogram of the service with this index in `Estimates::services`. If possible, the
/// allowed downtime lies on the edge between two bins.
DowntimeHistogram make_downtime_histogram(const RunReportData& report, Language language,
                                          std::size_t service);

}  // namespace nines::report
