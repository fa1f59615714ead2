#include "studies/report/summary/downtime_histogram.hpp"

#include <algorithm>
#include <cmath>

namespace nines::report {
namespace {

double histogram_bin_width_s(double longest_s, std::optional<double> allowed_s) {
  constexpr std::array kRoundWidths_s{0.1,    0.5,     1.0,     2.0,     5.0,      10.0,    30.0,
                                      60.0,   120.0,   300.0,   600.0,   1200.0,   1800.0,  3600.0,
                                      7200.0, 14400.0, 43200.0, 86400.0, 172800.0, 432000.0};
  constexpr double kBins = DowntimeHistogram::kBinCount;
  const double min_width_s = longest_s / (kBins - 1);
  if (allowed_s && *allowed_s >= min_width_s && *allowed_s < 2 * longest_s)
    return *allowed_s / std::clamp(std::floor(*allowed_s / min_width_s), 1.0, kBins - 4);
  const auto round_width = std::ranges::lower_bound(kRoundWidths_s, min_width_s);
  return round_width == kRoundWidths_s.end() ? min_width_s : *round_width;
}

}  // namespace

std::optional<bool> DowntimeHistogram::meets_slo(std::size_t bin) const {
  if (!allowed_s) return std::nullopt;
  constexpr double kTolerance = 1e-6;
  const double allowed_bins = *allowed_s / bin_width_s;
  const auto start = static_cast<double>(bin);
  if (start > allowed_bins - kTolerance) return false;
  if (bin + 1 < kBinCount && start + 1 < allowed_bins + kTolerance) return true;
  return std::nullopt;
}

DowntimeHistogram make_downtime_histogram(const RunReportData& report, Language language,
                                          std::size_t service) {
  const Localiser i18n(language);
  const MeasureOptions& options = report.campaign.measure_options;
  const auto& services = report.estimates.services;
  const std::optional<double> slo =
      options
          .objectives_for(services[services[service].parent_service_index.value_or(service)].name)
          .availability;
  DowntimeHistogram histogram;
  if (slo && options.slo_window_s) {
    histogram.slo_note = i18n("the SLO applies to each window of {}", "SLO는 {} 구간마다 판정",
                              i18n.duration(*options.slo_window_s));
  } else if (slo && options.service_hours) {
    histogram.slo_note = i18n("the SLO applies to service hours only", "SLO는 서비스 시간만 판정");
  } else if (slo) {
    histogram.allowed_s = (1.0 - *slo) * report.campaign.horizon_s;
  }
  const QuantileSketch& downtimes_s = report.outcome.summary.services[service].downtime_per_run_s;
  const double longest_s = downtimes_s.count() == 0 ? 0.0 : downtimes_s.quantile(0.98);
  histogram.bin_width_s = histogram_bin_width_s(std::max(1e-6, longest_s), histogram.allowed_s);
  histogram.run_counts[0] = static_cast<double>(report.outcome.summary.runs);
  for (const QuantileSketch::Bins::value_type& bin : downtimes_s.bins()) {
    const double position = std::min(QuantileSketch::bin_value(bin) / histogram.bin_width_s,
                                     DowntimeHistogram::kBinCount - 1.0);
    histogram.run_counts[0] -= static_cast<double>(bin.second.count);
    histogram.run_counts[static_cast<std::size_t>(position)] +=
        static_cast<double>(bin.second.count);
  }
  return histogram;
}

}  // namespace nines::report
