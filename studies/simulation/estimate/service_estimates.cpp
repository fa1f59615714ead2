// Estimates a service's downtime, outages and state measures.
#include <algorithm>
#include <cmath>

#include "models/measures/state_measures.hpp"
#include "models/mechanisms/operators/crew.hpp"
#include "studies/simulation/estimate/cause_shares.hpp"
#include "studies/simulation/estimate/estimators.hpp"
#include "studies/simulation/estimate/measures.hpp"
#include "studies/simulation/estimate/period.hpp"

namespace nines {
namespace {

constexpr std::size_t kMaxOutageDistributionEntries = 64;

double nines_of(double unavailability) {
  return unavailability > 0 ? 0.0 - std::log10(std::min(1.0, unavailability)) : HUGE_VAL;
}

/// Returns the mean time from the end of one outage to the start of the next: uptime / outages.
Estimate mean_time_between_outages(const RunsSummary& summary, const ServiceSummary& service,
                                   const Estimate& outages_per_run, double confidence) {
  const auto runs = static_cast<double>(summary.runs);
  const BivariateRunSums full = service.outage_sums(kFullOutages);
  const double up_s = summary.total_simulated_s - full.x;
  if (service.runs_with_outage < 100) {
    return {up_s / service.outage_counts.x, up_s / runs / outages_per_run.high,
            outages_per_run.low > 0 ? up_s / runs / outages_per_run.low : HUGE_VAL};
  }
  // Delta method over all runs. A run of length T with downtime D has uptime T - D.
  const double horizon_s = summary.total_simulated_s / runs;
  BivariateRunSums pairs;
  pairs.x = up_s;
  pairs.y = service.outage_counts.x;
  pairs.xx = runs * horizon_s * horizon_s - 2.0 * horizon_s * full.x + full.xx;
  pairs.yy = service.outage_counts.xx;
  pairs.xy = horizon_s * service.outage_counts.x - full.xy;
  pairs.runs_added = summary.runs;
  return estimate_ratio(pairs, confidence);
}

/// Returns a measure's mean over the time in which it is defined. With only one run, the ratio
/// estimator has no variance to use, so that run's mean is treated as a single sample.
Estimate mean_over_time_when_defined(const BivariateRunSums& sums, double confidence) {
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
    auto found = service.extra_measure_sums.find(measure.summary_key());
    if (found == service.extra_measure_sums.end())
      found = service.extra_measure_sums.find(std::string(measure.key));
    if (found == service.extra_measure_sums.end()) continue;
    MeasureEstimate result{&measure, {}, {}};
    for (const auto& [component, sums] : found->second) {
      Estimate mean{0.0, 0.0, zero_event_upper_bound(runs, confidence)};
      if (sums.y > 0) {
        mean = mean_over_time_when_defined(sums, confidence);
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

/// The sums are those of all stocks together, then those of each stock.
void add_stockout_estimates(const CompiledService& compiled, const ServiceSummary& service,
                            double confidence, double per_year, ServiceEstimates& out) {
  const auto found = service.extra_measure_sums.find(std::string(kStockoutsPerYear.key));
  if (found == service.extra_measure_sums.end()) return;
  const BivariateRunSums& sums = found->second.at(0);
  const std::uint64_t runs = sums.runs_added;
  const Estimate per_run = sums.x > 0
                               ? estimate_mean(sums.x, sums.xx, sums.max_x,
                                               static_cast<std::uint64_t>(sums.y), runs, confidence)
                               : Estimate{0.0, 0.0, zero_event_upper_bound(runs, confidence)};
  out.extra_measures.push_back({&kStockoutsPerYear, scaled(per_run, per_year), {}});
  const auto probability = [&](std::uint32_t key) {
    return estimate_proportion(found->second.at(key).y, static_cast<double>(runs), confidence);
  };
  MeasureEstimate any{&kStockoutProbability, probability(0), {}};
  for (std::uint32_t i = 0; i < compiled.spare_stocks.size(); ++i)
    any.by_component.emplace_back(compiled.spare_stocks[i].crew, probability(i + 1));
  std::ranges::stable_sort(any.by_component, std::greater<>(),
                           [](const auto& by) { return by.second.value; });
  out.extra_measures.push_back(std::move(any));
}

/// A common-cause shock is over at once, but repairs nothing.
bool is_never_repaired(const CompiledService& service) {
  const RelevantComponents& parts = service.relevant_components;
  return !parts.has_failure_mode([](const CompiledFailureMode& mode) {
    return mode.mean_repair_s > 0 && std::isfinite(mode.mean_repair_s);
  }) && parts.has_failure_mode([](const auto& mode) { return std::isinf(mode.mean_repair_s); });
}

void estimate_first_outage(const Campaign& campaign, const RunsSummary& summary,
                           const ServiceSummary& service, ServiceEstimates& out) {
  const double confidence = campaign.confidence;
  if (service.time_to_first_outage_sums.runs_added == summary.runs) {
    out.time_to_first_outage_s = estimate_mean(
        service.time_to_first_outage_sums.x, service.time_to_first_outage_sums.xx,
        service.time_to_first_outage_sums.max_x, summary.runs, summary.runs, confidence);
  }
  DurationsWithCensoring first_outages = service.times_to_first_outage_s;
  if (std::isfinite(campaign.horizon_s)) {
    first_outages.pad_with_censored(summary.runs_by_statistical_batch, campaign.horizon_s);
  }
  out.first_outage_quantiles_s = estimate_quantiles(first_outages, confidence);
}

/// Returns the mean downtime per run within the hours of the week that are summed under `key`.
Estimate downtime_within_weekly_hours(const System& system, const RunsSummary& summary,
                                      const ServiceSummary& service, std::string_view key,
                                      double confidence) {
  return mean_downtime_per_run_s(system, summary, service,
                                 sums_for_key(service.extra_measure_sums, key), confidence);
}

void add_service_hours_estimates(const System& system, const RunsSummary& summary,
                                 const ServiceSummary& service, double service_time_s,
                                 double confidence, ServiceEstimates& out) {
  if (!(service_time_s > 0)) return;
  const Estimate down_s = downtime_within_weekly_hours(system, summary, service,
                                                       kAvailabilityInServiceHours.key, confidence);
  out.extra_measures.push_back(
      {&kAvailabilityInServiceHours,
       map_decreasing(down_s, [&](double x) { return 1.0 - std::min(1.0, x / service_time_s); }),
       {}});
}

/// Adds the distributions of downtime, outage duration, time between outages and outage count.
void add_outage_distributions(const RunsSummary& summary, const ServiceSummary& service,
                              double confidence, double per_year, ServiceEstimates& out) {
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
    if (out.outage_count_distribution.size() == kMaxOutageDistributionEntries) break;
    out.outage_count_distribution.emplace_back(
        count, estimate_proportion(static_cast<double>(run_count), runs, confidence));
  }
}

/// Adds the unavailability, availability, nines and yearly downtime.
void add_downtime_estimates(const System& system, const RunsSummary& summary,
                            const ServiceSummary& service, double confidence, double span_s,
                            double per_year, ServiceEstimates& out) {
  const auto runs = static_cast<double>(summary.runs);
  const Estimate down_s = mean_downtime_per_run_s(system, summary, service, confidence);
  out.no_downtime_seen = !(service.downtime_and_outage_sums.x > 0);
  out.plain_runs = runs;
  if (!out.no_downtime_seen) {
    out.effective_runs = service.downtime_and_outage_sums.x * service.downtime_and_outage_sums.x /
                         service.downtime_and_outage_sums.xx;
  }
  out.unavailability =
      map_increasing(down_s, [span_s](double x) { return std::min(1.0, x / span_s); });
  out.availability = map_decreasing(out.unavailability, [](double u) { return 1.0 - u; });
  out.nines = map_decreasing(out.unavailability, nines_of);
  out.downtime_per_year_s =
      map_increasing(scaled(down_s, per_year), [](double x) { return std::min(x, kYear_s); });
  out.worst_run_downtime_per_year_s = service.downtime_per_run_s.max_value() * per_year;
}

void add_full_outage_time(const System& system, const RunsSummary& summary,
                          const ServiceSummary& service, double confidence, double per_year,
                          ServiceEstimates& out) {
  const BivariateRunSums sums = service.outage_sums(kFullOutages);
  out.full_outage_per_year_s =
      scaled(mean_downtime_per_run_s(system, summary, service, sums, confidence), per_year);
}

}  // namespace

ServiceEstimates estimate_service(const System& system, const Campaign& campaign,
                                  const RunsSummary& summary, std::size_t service_index,
                                  EstimateDetail detail) {
  const CompiledService& compiled = system.services[service_index];
  const ServiceSummary& service = summary.service(service_index);
  const double confidence = campaign.confidence;
  const auto runs = static_cast<double>(summary.runs);
  const double span_s = summary.total_simulated_s / runs;  // length of one run
  const double per_year = kYear_s / span_s;

  ServiceEstimates out;
  out.name = compiled.name;
  out.parent_service_index = compiled.parent_service_index;
  out.can_fail_requests_in_flight = !compiled.in_flight_failures.empty();
  out.measures_write_latency = compiled.measures_write_latency;
  out.is_never_repaired = !campaign.steady_state && !system.has_maintenance_or_experiments &&
                          is_never_repaired(compiled);
  out.until_first_outage = campaign.measure_options.until_first_outage;
  if (service.time_to_first_outage_sums.runs_added > 0)
    estimate_first_outage(campaign, summary, service, out);
  out.no_outage_probability =
      estimate_proportion(runs - static_cast<double>(service.runs_with_outage), runs, confidence);
  if (out.until_first_outage) return out;

  add_downtime_estimates(system, summary, service, confidence, span_s, per_year, out);
  if (compiled.counts_partial_outages)
    add_full_outage_time(system, summary, service, confidence, per_year, out);
  estimate_years(system, campaign, summary, service, out);

  const Estimate outages = mean_outages_per_run(summary, service, confidence);
  out.outages_per_year = scaled(outages, per_year);
  if (service.outage_counts.x > 0) {
    out.outage_duration_s = estimate_ratio(service.outage_sums(kOutageLengths), confidence);
    out.longest_outage_s = service.outage_durations_s.max_value();
    out.time_between_outages_s = mean_time_between_outages(summary, service, outages, confidence);
  }
  if (detail == EstimateDetail::all)
    add_outage_distributions(summary, service, confidence, per_year, out);
  for (std::size_t k = 0; k < campaign.measure_options.point_availability_times_s.size(); ++k) {
    out.point_availability.emplace_back(
        campaign.measure_options.point_availability_times_s[k],
        estimate_proportion(runs - static_cast<double>(service.runs_down_at_sample_time[k]), runs,
                            confidence));
  }
  if (compiled.has_workload && service.offered_requests > 0) {
    estimate_requests(system, compiled, summary, service, confidence, detail, out);
  }
  if (compiled.sessions) estimate_sessions(*compiled.sessions, summary, service, confidence, out);
  out.is_of_average_guest = compiled.fleet != nullptr;
  out.extra_measures =
      estimate_state_measures(system, service, summary.runs_with_state_measures, confidence);
  add_stockout_estimates(compiled, service, confidence, per_year, out);
  if (compiled.downtime_cost_hours) {
    out.priced_downtime_per_year_s =
        scaled(downtime_within_weekly_hours(system, summary, service, kPricedDowntime, confidence),
               per_year);
  }
  const KeyedSums& keyed_sums = service.extra_measure_sums;
  if (const auto losses = keyed_sums.find(kPermanentLossInstants); losses != keyed_sums.end())
    out.groups_per_permanent_loss = losses->second.at(0).y / losses->second.at(0).x;
  if (const auto& hours = campaign.measure_options.objectives.service_hours;
      hours && !out.parent_service_index) {
    // Measurement starts on Monday 00:00, also after a warm-up.
    add_service_hours_estimates(system, summary, service,
                                hours->time_in_service_hours_s(0.0, span_s), confidence, out);
  }
  if (detail != EstimateDetail::means) add_cause_shares(system, compiled, service, confidence, out);
  return out;
}

}  // namespace nines
