// Estimates a service's failed requests, response times and lost sessions.
#include <algorithm>
#include <array>
#include <cmath>
#include <map>

#include "studies/simulation/estimate/estimators.hpp"
#include "studies/simulation/estimate/measures.hpp"

namespace nines {
namespace {

/// Returns a quantile of the response time over all requests, from the mixture of the distributions
/// of the visited states. Uses Woodruff's confidence interval (JASA 47, 1952): the interval of the
/// CDF at the quantile, estimated from groups of runs, is mapped back to times.
Estimate response_quantile(const ResponseWeights& weights,
                           const ResponseDistributionRegistry& registry, double p,
                           double confidence) {
  std::array<double, DurationsWithCensoring::kRunGroupCount> totals{};
  double total = 0.0;
  for (const auto& [distribution_id, groups] : weights) {
    for (std::size_t g = 0; g < groups.size(); ++g) {
      totals[g] += groups[g];
      total += groups[g];
    }
  }
  const auto cdf = [&](double t_s,
                       std::array<double, DurationsWithCensoring::kRunGroupCount>& by_group) {
    by_group.fill(0.0);
    double sum = 0.0;
    for (const auto& [distribution_id, groups] : weights) {
      const double share = 1.0 - registry.distribution(distribution_id).survival(t_s);
      for (std::size_t g = 0; g < groups.size(); ++g) {
        by_group[g] += share * groups[g];
        sum += share * groups[g];
      }
    }
    return sum / total;
  };
  std::array<double, DurationsWithCensoring::kRunGroupCount> by_group{};
  std::map<double, double> cdf_by_time;  // the three bisections share most of their steps
  const auto cdf_at = [&](double t_s) {
    const auto [entry, is_new] = cdf_by_time.try_emplace(t_s);
    if (is_new) entry->second = cdf(t_s, by_group);
    return entry->second;
  };
  const auto inverse_cdf = [&](double share) {
    if (share <= cdf_at(0.0)) return 0.0;
    if (share >= 1.0) return HUGE_VAL;
    double low = 0.0;
    double high = 1e-3;
    while (cdf_at(high) < share && high < 1e9) high *= 2.0;
    for (int i = 0; i < 60 && high - low > 1e-9 * high; ++i) {
      const double middle = 0.5 * (low + high);
      (cdf_at(middle) < share ? low : high) = middle;
    }
    return high;
  };
  const double value = inverse_cdf(p);
  cdf(value, by_group);
  // Standard error of a ratio over groups of runs (Cochran, "Sampling Techniques", 1977, 6.4).
  double squares = 0.0;
  for (std::size_t g = 0; g < totals.size(); ++g) {
    const double d = by_group[g] - p * totals[g];
    squares += d * d;
  }
  const auto nonempty_groups =
      static_cast<double>(std::ranges::count_if(totals, [](double t) { return t > 0; }));
  if (nonempty_groups < 2) return {value, 0.0, HUGE_VAL};
  const double standard_error =
      std::sqrt(squares * nonempty_groups / (nonempty_groups - 1.0)) / total;
  const double half_width = t_critical_value(confidence, nonempty_groups - 1.0) * standard_error;
  return {value, inverse_cdf(p - half_width), inverse_cdf(p + half_width)};
}

}  // namespace

void estimate_requests(const System& system, const CompiledService& compiled,
                       const RunsSummary& summary, const ServiceSummary& service, double confidence,
                       EstimateDetail detail, ServiceEstimates& out) {
  const auto runs = static_cast<double>(summary.runs);
  const double span_s = summary.total_simulated_s / runs;
  const double per_year = kYear_s / span_s;
  const auto mean = [&](const BivariateRunSums& sums) -> Estimate {
    if (!(sums.x > 0)) {
      return {0.0, 0.0,
              zero_event_upper_bound(summary.runs, confidence) *
                  assumed_outage_length_s(system, summary)};
    }
    return estimate_mean(sums.x, sums.xx, sums.max_x, sums.runs_added, summary.runs, confidence);
  };
  out.degraded_per_year_s = out.saturated_per_year_s = out.failed_requests_per_year = Estimate{};
  if (compiled.may_serve_stale_reads) out.stale_reads_per_year.emplace();
  for (const ServiceMeasure& measure : service_measures()) {
    Estimate* const field = measure.simulation.run_sums ? measure.get_fields(out).mean : nullptr;
    if (field == nullptr) continue;
    // If the runs counted no request for this measure, `mean` returns an upper bound in seconds of
    // downtime. Multiply it by the request rate to get requests.
    const BivariateRunSums& sums = service.*measure.simulation.run_sums;
    const bool needs_no_conversion = sums.x > 0 || measure.kind == Measure::Kind::time_per_year;
    *field = scaled(mean(sums), needs_no_conversion ? per_year
                                                    : per_year * service.offered_requests /
                                                          summary.total_simulated_s);
  }
  // The share of offered requests that failed. If none did, `mean` returns an upper bound in
  // seconds of downtime, so divide by the length of a run instead.
  const double offered_per_run = service.offered_requests / runs;
  const Estimate lost = scaled(mean(service.failed_requests),
                               1.0 / (service.failed_requests.x > 0 ? offered_per_run : span_s));
  out.request_availability =
      map_decreasing(lost, [](double share) { return 1.0 - std::min(1.0, share); });
  if (service.response_time.y > 0) {
    out.response_time_s = estimate_ratio(service.response_time, confidence);
    if (summary.runs < 2) out.response_time_s = {out.response_time_s->value, 0.0, HUGE_VAL};
    const auto quantile = [&](double p) {
      return response_quantile(service.requests_by_response_distribution,
                               *compiled.response_time_registry, p, confidence);
    };
    if (detail == EstimateDetail::all && !service.requests_by_response_distribution.empty()) {
      out.response_quantiles_s = {quantile(0.50), quantile(0.95), quantile(0.99)};
    }
  }
}

void estimate_sessions(const SessionMeasures& sessions, const RunsSummary& summary,
                       const ServiceSummary& service, double confidence, ServiceEstimates& out) {
  const auto runs = static_cast<double>(summary.runs);
  const double per_year = kYear_s / (summary.total_simulated_s / runs);
  const BivariateRunSums& lost = service.lost_sessions;
  const Estimate per_run =
      lost.x > 0
          ? estimate_mean(lost.x, lost.xx, lost.max_x, lost.runs_added, summary.runs, confidence)
          : Estimate{
                0.0, 0.0,
                zero_event_upper_bound(summary.runs, confidence) * sessions.concurrent_sessions};
  out.lost_sessions_per_year = scaled(per_run, per_year);
  out.max_sessions_lost_at_once = service.max_sessions_lost_at_once;
  const double sessions_per_run = sessions.starts_per_s * service.time_accepting_sessions_s / runs;
  if (sessions_per_run > 0) out.session_loss_probability = scaled(per_run, 1.0 / sessions_per_run);
}

}  // namespace nines
