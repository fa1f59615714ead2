// Estimates a service's downtime, outages and state measures.
#include <algorithm>
#include <cmath>

#include "models/measures/state_measures.hpp"
#include "studies/estimate/cause_shares.hpp"
#include "studies/estimate/estimators.hpp"
#include "studies/estimate/measures.hpp"

namespace nines {
namespace {

constexpr std::size_t kMaxOutageCounts = 64;  // max size of `outage_count_distribution`

double nines_of(double unavailability) {
  return unavailability > 0 ? 0.0 - std::log10(std::min(1.0, unavailability)) : HUGE_VAL;
}

/// Returns the mean time from the end of one outage to the start of the next: uptime / outages.
Estimate mean_time_between_outages(const RunsSummary& summary, const ServiceSummary& service,
                                   const Estimate& outages_per_run, double confidence) {
  const auto runs = static_cast<double>(summary.runs);
  const double up_s = summary.observed_s - service.downtime.x;
  if (service.runs_with_outage < 100) {
    return {up_s / service.outage_counts.x, up_s / runs / outages_per_run.high,
            outages_per_run.low > 0 ? up_s / runs / outages_per_run.low : HUGE_VAL};
  }
  // Delta method over all runs. A run of length T with downtime D has uptime T - D.
  const double horizon_s = summary.observed_s / runs;
  PairSums pairs;
  pairs.x = up_s;
  pairs.y = service.outage_counts.x;
  pairs.xx =
      runs * horizon_s * horizon_s - 2.0 * horizon_s * service.downtime.x + service.downtime.xx;
  pairs.yy = service.outage_counts.xx;
  pairs.xy = horizon_s * service.outage_counts.x - service.downtime.xy;
  pairs.runs_added = summary.runs;
  return estimate_ratio(pairs, confidence);
}

/// Returns the mean over the time in which a measure is defined. A single run has no variance.
Estimate mean_while_defined(const PairSums& sums, double confidence) {
  if (sums.runs_added > 1) return estimate_ratio(sums, confidence);
  const double mean = sums.x / sums.y;
  return estimate_mean(mean, mean * mean, mean, 1, 1, confidence);
}

/// Returns the time averages of the state measures, from the few runs in which they were sampled.
std::vector<MeasureEstimate> estimate_state_measures(const System& system,
                                                     const ServiceSummary& service,
                                                     std::uint64_t runs, double confidence) {
  std::vector<MeasureEstimate> results;
  for (const StateMeasure& measure : state_measures()) {
    auto found = service.keyed_sums.find(measure.summary_key());
    if (found == service.keyed_sums.end())
      found = service.keyed_sums.find(std::string(measure.key));
    if (found == service.keyed_sums.end()) continue;
    MeasureEstimate result{&measure, {}, {}};
    for (const auto& [component, sums] : found->second) {
      Estimate mean{0.0, 0.0, zero_event_upper_bound(runs, confidence)};
      if (sums.y > 0) {
        mean = mean_while_defined(sums, confidence);
      } else if (sums.x > 0) {
        mean = estimate_mean(sums.x, sums.xx, sums.max_x, sums.runs_added, runs, confidence);
      }
      const bool is_capped_at_one = measure.kind == Measure::Kind::share &&
                                    measure.averaging == StateMeasure::Averaging::all_time;
      if (is_capped_at_one) mean.high = std::min(mean.high, 1.0);
      if (component == kWholeService) {
        result.estimate = mean;
      } else {
        result.by_component.emplace_back(system.model->components[component].name, mean);
      }
    }
    std::ranges::stable_sort(result.by_component, [](const auto& a, const auto& b) {
      return a.second.value > b.second.value;
    });
    results.push_back(std::move(result));
  }
  return results;
}

void estimate_first_outage(const Campaign& campaign, const RunsSummary& summary,
                           const ServiceSummary& service, ServiceEstimates& out) {
  const double confidence = campaign.confidence;
  if (service.first_outage_time.runs_added == summary.runs) {
    out.first_outage_s =
        estimate_mean(service.first_outage_time.x, service.first_outage_time.xx,
                      service.first_outage_time.max_x, summary.runs, summary.runs, confidence);
  }
  CensoredTimes first_outages = service.first_outage_s;
  if (std::isfinite(campaign.horizon_s)) {
    first_outages.pad_with_censored(summary.runs_by_group, campaign.horizon_s);
  }
  out.first_outage_quantiles_s = estimate_quantiles(first_outages, confidence);
}

/// Returns the mean downtime per run within the hours of the week that are summed under `key`.
Estimate downtime_in_hours(const System& system, const RunsSummary& summary,
                           const ServiceSummary& service, std::string_view key, double confidence) {
  const auto found = service.keyed_sums.find(std::string(key));
  ServiceSummary hours_summary;
  if (found != service.keyed_sums.end()) hours_summary.downtime = found->second.at(0);
  hours_summary.unobserved_outage_s = service.unobserved_outage_s;
  hours_summary.runs_with_downtime = hours_summary.downtime.runs_added;
  return mean_downtime(system, summary, hours_summary, confidence);
}

MeasureEstimate availability_in_service_hours(const System& system, const RunsSummary& summary,
                                              const ServiceSummary& service, double service_time_s,
                                              double confidence) {
  const Estimate down_s =
      downtime_in_hours(system, summary, service, kAvailabilityInServiceHours.key, confidence);
  return {&kAvailabilityInServiceHours,
          map_decreasing(down_s, [&](double x) { return 1.0 - std::min(1.0, x / service_time_s); }),
          {}};
}

/// Adds the distributions of downtime, outage duration, time between outages and outage count.
void add_quantiles(const RunsSummary& summary, const ServiceSummary& service, double confidence,
                   double per_year, ServiceEstimates& out) {
  const auto quantile = [&](double p) {
    return scaled(quantile_over_runs(service.downtime_per_run_s, summary.runs, p, confidence),
                  per_year);
  };
  out.downtime_quantiles_s = {quantile(0.50), quantile(0.95), quantile(0.99)};
  if (service.outage_counts.x > 0) {
    out.outage_duration_quantiles_s = estimate_quantiles(service.outage_durations_s, confidence);
    out.between_outages_quantiles_s = estimate_quantiles(service.between_outages_s, confidence);
  }
  const auto runs = static_cast<double>(summary.runs);
  out.outage_count_distribution.emplace_back(0, out.no_outage_probability);
  for (const auto& [count, run_count] : service.runs_by_outage_count) {
    if (out.outage_count_distribution.size() == kMaxOutageCounts) break;
    out.outage_count_distribution.emplace_back(
        count, estimate_proportion(static_cast<double>(run_count), runs, confidence));
  }
}

}  // namespace

ServiceEstimates estimate_service(const System& system, const Campaign& campaign,
                                  const RunsSummary& summary, std::size_t i, Detail detail) {
  const CompiledService& compiled = system.services[i];
  const ServiceSummary& service = summary.services[i];
  const double confidence = campaign.confidence;
  const auto runs = static_cast<double>(summary.runs);
  const double span_s = summary.observed_s / runs;  // length of one run
  const double per_year = kYear_s / span_s;

  ServiceEstimates out;
  out.name = compiled.name;
  out.parent = compiled.parent;
  out.counts_failed_requests = compiled.counts_failed_requests;
  out.until_first_outage = campaign.measure_options.until_first_outage;
  if (service.first_outage_time.runs_added > 0)
    estimate_first_outage(campaign, summary, service, out);
  out.no_outage_probability =
      estimate_proportion(runs - static_cast<double>(service.runs_with_outage), runs, confidence);
  if (out.until_first_outage) return out;

  const Estimate down_s = mean_downtime(system, summary, service, confidence);
  out.no_downtime_seen = !(service.downtime.x > 0);
  out.runs = runs;
  if (!out.no_downtime_seen)
    out.effective_runs = service.downtime.x * service.downtime.x / service.downtime.xx;
  out.unavailability =
      map_increasing(down_s, [span_s](double x) { return std::min(1.0, x / span_s); });
  out.availability = map_decreasing(out.unavailability, [](double u) { return 1.0 - u; });
  out.nines = map_decreasing(out.unavailability, nines_of);
  out.downtime_per_year_s = scaled(down_s, per_year);
  out.max_downtime_per_year_s = service.downtime_per_run_s.max_value() * per_year;

  const Estimate outages = mean_outages(summary, service, confidence);
  out.outages_per_year = scaled(outages, per_year);
  if (service.outage_counts.x > 0) {
    PairSums lengths = service.downtime;
    out.outage_duration_s = estimate_ratio(lengths, confidence);
    out.longest_outage_s = service.outage_durations_s.max_value();
    out.time_between_outages_s = mean_time_between_outages(summary, service, outages, confidence);
  }
  if (detail == Detail::all) add_quantiles(summary, service, confidence, per_year, out);
  for (std::size_t k = 0; k < campaign.measure_options.sample_times_s.size(); ++k) {
    out.point_availability.emplace_back(
        campaign.measure_options.sample_times_s[k],
        estimate_proportion(runs - static_cast<double>(service.runs_down_at[k]), runs, confidence));
  }
  if (compiled.has_load && service.offered_requests > 0) {
    estimate_requests(system, compiled, summary, service, confidence, detail, out);
  }
  if (compiled.sessions) estimate_sessions(*compiled.sessions, summary, service, confidence, out);
  out.extra_measures = estimate_state_measures(system, service, summary.sampled_runs, confidence);
  if (compiled.priced_hours) {
    out.priced_downtime_per_year_s =
        scaled(downtime_in_hours(system, summary, service, kPricedDowntime, confidence), per_year);
  }
  if (campaign.measure_options.service_hours && !out.parent) {
    const ServiceHours& hours = *campaign.measure_options.service_hours;
    constexpr double kWeek_s = 7 * 86400.0;  // a steady state uses the weekly average
    const double service_time_s = campaign.steady_state
                                      ? span_s * hours.service_time_s(0.0, kWeek_s) / kWeek_s
                                      : hours.service_time_s(0.0, span_s);
    if (service_time_s > 0) {
      out.extra_measures.push_back(
          availability_in_service_hours(system, summary, service, service_time_s, confidence));
    }
  }
  if (detail != Detail::means) add_cause_shares(system, compiled, service, confidence, out);
  return out;
}

}  // namespace nines
