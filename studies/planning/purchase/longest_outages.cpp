#include "studies/planning/purchase/longest_outages.hpp"

#include <cmath>

namespace nines {
namespace {

/// With fewer, the report gives only the mean length of all outages.
constexpr double kMinLongOutagesSeen = 10.0;
constexpr double kMinShareOfEstimatedDowntime = 0.7;

/// Returns the lengths of all outages. An unfinished outage is cut off at the end of its run.
QuantileSketch::Bins outage_length_bins(const ServiceSummary& service) {
  QuantileSketch lengths;
  for (const DurationsWithCensoring::RunGroup& group : service.outage_durations_s.run_groups()) {
    lengths.merge(group.complete);
    lengths.merge(group.censored);
  }
  return lengths.bins();
}

}  // namespace

std::optional<LongestOutages> find_longest_outages(const RunsSummary& summary,
                                                   const Estimates& estimates,
                                                   std::size_t service) {
  const QuantileSketch::Bins bins = outage_length_bins(summary.service(service));
  double total_s = 0.0;
  for (const auto& bin : bins)
    total_s += QuantileSketch::bin_value(bin) * static_cast<double>(bin.second.count);
  const double years = summary.total_simulated_s / kYear_s;
  const double estimated_s = estimates.services[service].downtime_per_year_s.value * years;
  if (!(total_s > kMinShareOfEstimatedDowntime * estimated_s)) return std::nullopt;
  double count = 0.0;
  double downtime_s = 0.0;
  double min_length_s = 0.0;
  for (auto bin = bins.rbegin(); bin != bins.rend(); ++bin) {
    const double length_s = QuantileSketch::bin_value(*bin);
    const bool is_much_shorter = downtime_s >= 0.1 * total_s && 4 * length_s * count < downtime_s;
    if (count >= kMinLongOutagesSeen && (downtime_s >= 0.5 * total_s || is_much_shorter)) break;
    if (count > 0 && count < kMinLongOutagesSeen && downtime_s >= 0.5 * total_s && is_much_shorter)
      return std::nullopt;
    count += static_cast<double>(bin->second.count);
    downtime_s += length_s * static_cast<double>(bin->second.count);
    min_length_s = length_s;
  }
  if (count < kMinLongOutagesSeen) return std::nullopt;
  const double half_width = 2 * std::sqrt(count);  // two standard errors of a Poisson count
  return LongestOutages{
      min_length_s,
      downtime_s / count,
      downtime_s / total_s,
      {count / years, (count - half_width) / years, (count + half_width) / years}};
}

}  // namespace nines
