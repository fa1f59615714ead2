#include "studies/report/summary/downtime_histogram.hpp"

#include <algorithm>
#include <cmath>

#include "studies/report/format/objective_label.hpp"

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

DowntimeHistogram::WindowTexts window_histogram_texts(const Localiser& i18n, const Objective& slo,
                                                      double share_without_downtime) {
  return {i18n("Downtime per SLO window"),
          i18n("{} of {} have no downtime", i18n.rounded_percent(share_without_downtime),
               slo_windows_text(i18n, *slo.window_s)),
          i18n("downtime in one window"), i18n("share of windows")};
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
  const auto& services = report.estimates.services;
  const std::optional<Objective> slo = report.campaign.measure_options.objectives.find(
      ObjectiveKind::availability,
      services[services[service].parent_service_index.value_or(service)].name);
  const ServiceSummary& summary = report.outcome.summary.service(service);
  // Windows are not recorded for a request class.
  const bool is_per_window = slo && slo->window_s && summary.downtime_per_window_s.count() > 0;
  const QuantileSketch& downtimes_s =
      is_per_window ? summary.downtime_per_window_s : summary.downtime_per_run_s;
  const double period_s = is_per_window ? *slo->window_s : report.campaign.horizon_s;
  DowntimeHistogram histogram;
  histogram.period_count = static_cast<double>(
      report.outcome.summary.runs *
      (is_per_window ? whole_window_count(report.campaign.horizon_s, period_s) : 1));
  histogram.periods_without_downtime =
      histogram.period_count -
      static_cast<double>(is_per_window ? downtimes_s.count() : summary.runs_with_downtime);
  if (is_per_window) {
    histogram.windows = window_histogram_texts(
        i18n, *slo, histogram.periods_without_downtime / histogram.period_count);
  }
  if (slo && slo->window_s && !is_per_window) {
    histogram.slo_note =
        i18n("the SLO applies to each window of {}", i18n.duration(*slo->window_s));
  } else if (slo && slo->service_hours) {
    // Windows differ in their service hours, and so in their error budgets.
    histogram.slo_note = is_per_window ? i18n("in service hours only")
                                       : i18n("the SLO applies to service hours only");
  } else if (slo) {
    histogram.allowed_s = slo->allowed_downtime_s(period_s);
  }
  const double longest_s = downtimes_s.count() == 0 ? 0.0 : downtimes_s.quantile(0.98);
  histogram.bin_width_s = histogram_bin_width_s(std::max(1e-6, longest_s), histogram.allowed_s);
  histogram.counts[0] = histogram.period_count;
  for (const QuantileSketch::Bins::value_type& bin : downtimes_s.bins()) {
    const double position = std::min(QuantileSketch::bin_value(bin) / histogram.bin_width_s,
                                     DowntimeHistogram::kBinCount - 1.0);
    histogram.counts[0] -= static_cast<double>(bin.second.count);
    histogram.counts[static_cast<std::size_t>(position)] += static_cast<double>(bin.second.count);
  }
  return histogram;
}

}  // namespace nines::report
