#include "studies/simulation/run/compare.hpp"

#include <algorithm>
#include <array>
#include <cmath>

#include "studies/simulation/estimate/data_loss.hpp"

namespace nines {
namespace {

constexpr std::array<ComparedMeasure, kComparedMeasureCount> kAllComparedMeasures{
    ComparedMeasure::unavailability, ComparedMeasure::outages_per_year,
    ComparedMeasure::lost_writes_per_year, ComparedMeasure::failed_requests_per_year,
    ComparedMeasure::cost_per_year};

bool is_topology_wide(ComparedMeasure measure) {
  return measure == ComparedMeasure::lost_writes_per_year ||
         measure == ComparedMeasure::cost_per_year;
}

struct SampleMoments {
  double mean = 0.0;
  double variance = 0.0;  ///< sample variance of a single value, not of the mean
};
SampleMoments sample_moments(const std::vector<double>& values) {
  SampleMoments m;
  const auto n = static_cast<double>(values.size());
  for (const double v : values) m.mean += v / n;
  for (const double v : values) m.variance += (v - m.mean) * (v - m.mean) / std::max(1.0, n - 1);
  return m;
}

/// `unseen` is how much the runs may have missed of the difference; 0 if that is not known. It
/// widens the interval if few blocks differ, or if one design has blocks that the other lacks.
void set_paired_interval(DesignDifference& d, const std::vector<double>& baseline,
                         const std::vector<double>& alternative, double confidence,
                         double unseen = 0.0) {
  const std::size_t blocks = std::min(baseline.size(), alternative.size());
  std::vector<double> differences;
  std::size_t differing_blocks = 0;
  for (std::size_t b = 0; b < blocks; ++b) {
    differences.push_back(alternative[b] - baseline[b]);
    differing_blocks += differences.back() != 0.0 ? 1 : 0;
  }
  const SampleMoments m = sample_moments(differences);
  d.difference.value = m.mean;
  const bool do_few_differ = differing_blocks < kMinBlocksForPairedInterval;
  d.uses_separate_intervals =
      do_few_differ && !(unseen > 0 && blocks >= kMinBlocksForPairedInterval);
  if (blocks == 0) return;
  if (d.uses_separate_intervals) {
    d.difference = {d.alternative.value - d.baseline.value, d.alternative.low - d.baseline.high,
                    d.alternative.high - d.baseline.low};
    return;
  }
  const auto n = static_cast<double>(blocks);
  const double half_width = t_critical_value(confidence, n - 1) * std::sqrt(m.variance / n) +
                            (do_few_differ || baseline.size() != alternative.size() ? unseen : 0.0);
  d.difference.low = m.mean - half_width;
  d.difference.high = m.mean + half_width;
  d.variance_reduction = variance_reduction(baseline, alternative);
}

/// Sets the confidence interval for designs with rare-event sampling, whose run counts differ. It
/// recovers both variances from their intervals (Zou and Donner, Statistics in Medicine 27, 2008),
/// but keeps the paired interval if common random numbers make that much narrower.
void set_rare_event_interval(DesignDifference& d) {
  const double value = d.alternative.value - d.baseline.value;
  const Estimate unpaired{value,
                          value - std::hypot(d.alternative.value - d.alternative.low,
                                             d.baseline.high - d.baseline.value),
                          value + std::hypot(d.alternative.high - d.alternative.value,
                                             d.baseline.value - d.baseline.low)};
  const Estimate& paired = d.difference;
  const bool agree = paired.value >= unpaired.low && paired.value <= unpaired.high;
  if (!d.uses_separate_intervals && agree &&
      paired.high - paired.low < 0.7 * (unpaired.high - unpaired.low))
    return;
  d.difference = unpaired;
  d.variance_reduction.reset();
  d.uses_separate_intervals = !std::isfinite(unpaired.high - unpaired.low);
}

double block_priced_downtime_s(const CompiledService& service, const ServiceSummary& sums) {
  if (!service.downtime_cost_hours) return sums.downtime_and_outage_sums.x;
  const auto priced = sums.extra_measure_sums.find(kPricedDowntime);
  return priced == sums.extra_measure_sums.end() ? 0.0 : priced->second.at(0).x;
}

double block_lost_writes(const System& system, const RunsSummary& block) {
  double lost = 0.0;
  for (std::size_t g = 0; g < system.groups.size(); ++g) {
    const auto& replication = system.groups[g].replication_measures;
    if (replication && replication->has_workload()) lost += block.groups[g].lost_writes.x;
  }
  return lost;
}

constexpr auto kCostMeasureIndex = static_cast<std::size_t>(ComparedMeasure::cost_per_year);

/// Appends the block's mean of each compared measure, except the cost, to `series`.
void append_block_means(const System& system, const RunsSummary& block,
                        std::vector<std::vector<double>>& series) {
  const double years = block.total_simulated_s / kYear_s;
  const double lost = block_lost_writes(system, block);
  series.resize(block.services.size() * kComparedMeasureCount);
  for (std::size_t s = 0; s < block.services.size(); ++s) {
    const ServiceSummary& service = block.service(s);
    const std::array<double, kCostMeasureIndex> values{
        service.downtime_and_outage_sums.x / block.total_simulated_s,
        service.downtime_and_outage_sums.y / years, lost / years,
        service.failed_requests.x / years};
    for (std::size_t m = 0; m < kCostMeasureIndex; ++m)
      series[s * kComparedMeasureCount + m].push_back(values[m]);
  }
}

/// Returns the index of a measure's series of block means. The cost is stored under service 0.
std::size_t series_index(std::size_t service, ComparedMeasure measure) {
  return measure == ComparedMeasure::cost_per_year
             ? kCostMeasureIndex
             : service * kComparedMeasureCount + static_cast<std::size_t>(measure);
}

/// True if `reported` comes from rare-event sampling, and so is not the mean of the plain runs.
bool is_from_rare_event_sampling(const DesignResultView& design, std::size_t service,
                                 ComparedMeasure measure, const Estimate& reported) {
  if (!design.blocks.uses_rare_event_blocks()) return false;
  const double fixed_cost =
      measure == ComparedMeasure::cost_per_year ? fixed_cost_per_year(design.system) : 0.0;
  const double plain =
      fixed_cost + sample_moments(design.blocks.plain_means(service, measure)).mean;
  return std::fabs(plain - reported.value) > 1e-9 * reported.value;
}

/// Sums a term over the services and groups that contribute to `measure`, in the unit of that
/// measure. For the cost, each term is multiplied by its price.
template <class ServiceTerm, class LossTerm, class DataLossTerm>
double sum_over_services_and_groups(const DesignResultView& design, std::size_t service,
                                    ComparedMeasure measure, ServiceTerm service_term,
                                    LossTerm loss_term, DataLossTerm data_loss_term) {
  const std::vector<ServiceEstimates>& services = design.estimates.services;
  if (!is_topology_wide(measure)) return service_term(services[service], measure);
  double lost = 0.0;
  for (const GroupEstimates& group : design.estimates.groups) {
    if (group.losses && group.losses->has_write_rate) lost += loss_term(*group.losses);
  }
  if (measure == ComparedMeasure::lost_writes_per_year) return lost;
  const CompiledCosts& prices = design.system.costs;
  double cost = 0.0;
  const auto add = [&](double price, double amount) { cost += price > 0 ? price * amount : 0.0; };
  add(prices.lost_write_cost, lost);
  for (const std::size_t g : groups_used_by_any_service(design.estimates)) {
    const std::optional<LossEstimates>& losses = design.estimates.groups[g].losses;
    if (losses && losses->can_lose_all_data) add(prices.data_loss_cost, data_loss_term(*losses));
  }
  for (std::size_t s = 0; s < prices.downtime_cost_per_s.size(); ++s) {
    add(prices.downtime_cost_per_s[s] * kYear_s,
        service_term(services[s], ComparedMeasure::unavailability));
    add(prices.failed_request_cost[s],
        service_term(services[s], ComparedMeasure::failed_requests_per_year));
  }
  return cost;
}

/// Returns the downtime, failed requests, lost writes or cost that the plain runs probably missed.
double unsampled_impact(const DesignResultView& design, std::size_t service,
                        ComparedMeasure measure) {
  const auto service_term = [](const ServiceEstimates& s, ComparedMeasure kind) {
    return kind == ComparedMeasure::unavailability ? s.unsampled_unavailability
           : kind == ComparedMeasure::failed_requests_per_year
               ? s.unsampled_failed_requests_per_year
               : 0.0;
  };
  return sum_over_services_and_groups(
      design, service, measure, service_term,
      [](const LossEstimates& l) { return l.unsampled_lost_writes_per_year; },
      [](const LossEstimates& l) { return l.unsampled_data_losses_per_year; });
}

/// Returns how far the true value may lie above the estimate, given the design's sampling warnings.
double design_undersampling_margin(const DesignResultView& design, std::size_t service,
                                   ComparedMeasure measure) {
  const auto service_term = [&](const ServiceEstimates& s, ComparedMeasure kind) {
    if (kind == ComparedMeasure::unavailability) return undersampling_margin(s, s.unavailability);
    const bool is_request_measure =
        kind == ComparedMeasure::failed_requests_per_year && s.failed_requests_per_year;
    if (!is_request_measure) return 0.0;
    // The warnings are about outages, which may explain few of the requests that fail.
    const double share = failed_request_share(s).value_or(Estimate{0.0, 0.0, 0.0}).value;
    const double margin = undersampling_margin(s, *s.failed_requests_per_year);
    if (!design.is_imported || !(share > s.unavailability.high)) return margin;
    return std::min(margin, undersampling_margin(s, s.unavailability) / share *
                                s.failed_requests_per_year->value);
  };
  return sum_over_services_and_groups(
      design, service, measure, service_term,
      [](const LossEstimates& l) {
        return undersampling_margin(l.warnings, l.lost_writes_per_year);
      },
      [](const LossEstimates& l) {
        return undersampling_margin(l.warnings, l.data_losses_per_year);
      });
}

/// Widens the confidence interval of `d` for downtime and losses that the runs probably missed.
/// What both designs missed alike cancels out; the margins of sampling warnings do not.
void widen_for_unsampled_impact(const DesignResultView& baseline, std::size_t baseline_service,
                                const DesignResultView& alternative,
                                std::size_t alternative_service, DesignDifference& d) {
  const double shift = d.uses_separate_intervals
                           ? 0.0
                           : unsampled_impact(alternative, alternative_service, d.measure) -
                                 unsampled_impact(baseline, baseline_service, d.measure);
  d.difference.low +=
      std::min(0.0, shift) - design_undersampling_margin(baseline, baseline_service, d.measure);
  d.difference.high += std::max(0.0, shift) +
                       design_undersampling_margin(alternative, alternative_service, d.measure);
}

/// Returns one part of what the plain runs of a design missed, in the unit of `measure`.
double missed_impact(const DesignResultView& design, std::size_t service, ComparedMeasure measure,
                     double MissedByPlainRuns::*part) {
  const auto service_term = [&](const ServiceEstimates& s, ComparedMeasure kind) {
    if (kind == ComparedMeasure::unavailability) return s.missed_unavailability.*part;
    return kind == ComparedMeasure::failed_requests_per_year ? s.missed_failed_requests.*part : 0.0;
  };
  return sum_over_services_and_groups(
      design, service, measure, service_term,
      [&](const LossEstimates& l) { return l.missed_lost_writes.*part; },
      [&](const LossEstimates& l) { return l.missed_data_losses.*part; });
}

/// Replaces `d` if the paired plain runs, plus the difference in what they missed, are more
/// precise. Causes that both designs share cancel in paired runs, but not in their branches.
void prefer_paired_plain_runs(const DesignResultView& baseline, std::size_t baseline_service,
                              const DesignResultView& alternative, std::size_t alternative_service,
                              double confidence, DesignDifference& d) {
  const auto of_baseline = [&](auto part) {
    return missed_impact(baseline, baseline_service, d.measure, part);
  };
  const auto of_alternative = [&](auto part) {
    return missed_impact(alternative, alternative_service, d.measure, part);
  };
  constexpr auto kWorstRun = &MissedByPlainRuns::of_another_worst_run;
  const double unseen = zero_event_upper_bound(1, confidence) *
                        std::max(of_baseline(kWorstRun), of_alternative(kWorstRun));
  DesignDifference paired = d;
  set_paired_interval(paired, baseline.blocks.plain_means(baseline_service, d.measure),
                      alternative.blocks.plain_means(alternative_service, d.measure), confidence,
                      unseen);
  if (paired.uses_separate_intervals) return;
  const auto shift_of = [&](auto part) { return of_alternative(part) - of_baseline(part); };
  const double by_size = shift_of(&MissedByPlainRuns::beyond_worst_run);
  const double by_cause = shift_of(&MissedByPlainRuns::of_rare_causes);
  const double error = std::hypot(of_baseline(&MissedByPlainRuns::standard_error),
                                  of_alternative(&MissedByPlainRuns::standard_error));
  Estimate& e = paired.difference;
  const double half_width = std::hypot(
      e.high - e.value, t_critical_value(confidence, kMinBlocksForPairedInterval) * error);
  if (d.measure == ComparedMeasure::cost_per_year)
    e.value += fixed_cost_per_year(alternative.system) - fixed_cost_per_year(baseline.system);
  e = {e.value + by_size,
       e.value + std::min(by_size, by_cause) - half_width -
           design_undersampling_margin(baseline, baseline_service, d.measure),
       e.value + std::max(by_size, by_cause) + half_width +
           design_undersampling_margin(alternative, alternative_service, d.measure)};
  const Estimate& other = d.difference;
  const double width = other.high - other.low;
  const bool agree = e.low <= other.high + 0.5 * width && e.high >= other.low - 0.5 * width;
  if (agree && e.high - e.low < width) d = paired;
}

}  // namespace

std::optional<double> variance_reduction(const std::vector<double>& baseline,
                                         const std::vector<double>& alternative) {
  std::vector<double> a, b, differences;
  for (std::size_t i = 0; i < std::min(baseline.size(), alternative.size()); ++i) {
    a.push_back(baseline[i]);
    b.push_back(alternative[i]);
    differences.push_back(alternative[i] - baseline[i]);
  }
  const double variance = sample_moments(differences).variance;
  if (!(variance > 0)) return std::nullopt;
  return (sample_moments(a).variance + sample_moments(b).variance) / variance;
}

std::vector<std::string> services_missing_from_alternative(const Topology& baseline,
                                                           const Topology& alternative) {
  std::vector<std::string> missing;
  for (const TopologyService& service : baseline.services) {
    if (std::ranges::count(alternative.services, service.name, &TopologyService::name) > 0)
      continue;
    missing.push_back(service.name);
  }
  return missing;
}

std::optional<Estimate> compared_estimate(const Estimates& estimates, std::size_t service,
                                          ComparedMeasure measure) {
  const ServiceEstimates& s = estimates.services[service];
  switch (measure) {
    case ComparedMeasure::unavailability:
      return s.unavailability;
    case ComparedMeasure::outages_per_year:
      return s.outages_per_year;
    case ComparedMeasure::failed_requests_per_year:
      return s.failed_requests_per_year;
    case ComparedMeasure::cost_per_year:
      return estimates.costs ? std::optional(estimates.costs->total) : std::nullopt;
    case ComparedMeasure::lost_writes_per_year:
      break;
  }
  return total_lost_writes(estimates);
}

double fixed_cost_per_year(const System& system) {
  return (system.costs.capital_cost_per_s + system.costs.running_cost_per_s) * kYear_s;
}

const char* name_of(ComparedMeasure measure) {
  constexpr std::array kNames{"unavailability", "outages_per_year", "lost_writes_per_year",
                              "failed_requests_per_year", "cost_per_year"};
  return kNames.at(static_cast<std::size_t>(measure));
}

void BlockMeanSeries::add_plain_block(const System& system, const RunsSummary& block) {
  append_block_means(system, block, plain_means_);
  const double years = block.total_simulated_s / kYear_s;
  const VariableCostSummary& costs = block.costs;
  plain_means_[kCostMeasureIndex].push_back(costs.total.x / years);
  repair_and_autoscaling_costs_.push_back((costs.total.x - costs.downtime_costs.x -
                                           costs.lost_write_costs.x -
                                           total_data_loss_cost(system.costs, block)) /
                                          years);
  update_rare_event_costs();
}

void BlockMeanSeries::add_rare_event_block(const System& system, const RunsSummary& block) {
  append_block_means(system, block, rare_event_means_);
  double impact_cost = system.costs.lost_write_cost * block_lost_writes(system, block) +
                       total_data_loss_cost(system.costs, block);
  for (std::size_t s = 0; s < system.costs.downtime_cost_per_s.size(); ++s) {
    impact_cost += system.costs.downtime_cost_per_s[s] *
                   block_priced_downtime_s(system.services[s], block.services[s]);
    impact_cost += system.costs.failed_request_cost[s] * block.services[s].failed_requests.x;
  }
  downtime_and_loss_costs_.push_back(impact_cost * kYear_s / block.total_simulated_s);
  update_rare_event_costs();
}

void BlockMeanSeries::update_rare_event_costs() {
  if (rare_event_means_.empty()) return;
  std::vector<double>& costs = rare_event_means_[kCostMeasureIndex];
  for (std::size_t b = costs.size();
       b < std::min(repair_and_autoscaling_costs_.size(), downtime_and_loss_costs_.size()); ++b) {
    costs.push_back(repair_and_autoscaling_costs_[b] + downtime_and_loss_costs_[b]);
  }
}

const std::vector<double>& BlockMeanSeries::rare_event_or_plain_means(
    std::size_t service, ComparedMeasure measure) const {
  return (uses_rare_event_blocks() ? rare_event_means_
                                   : plain_means_)[series_index(service, measure)];
}

const std::vector<double>& BlockMeanSeries::plain_means(std::size_t service,
                                                        ComparedMeasure measure) const {
  return plain_means_[series_index(service, measure)];
}

std::vector<DesignDifference> compute_measure_differences(const DesignResultView& baseline,
                                                          const DesignResultView& alternative,
                                                          double confidence) {
  std::vector<DesignDifference> result;
  for (std::size_t s = 0; s < baseline.estimates.services.size(); ++s) {
    const std::string& name = baseline.estimates.services[s].name;
    const auto& alternative_services = alternative.estimates.services;
    const auto match = std::ranges::find(alternative_services, name, &ServiceEstimates::name);
    if (match == alternative_services.end()) continue;
    const auto o = static_cast<std::size_t>(match - alternative_services.begin());
    for (const ComparedMeasure measure : kAllComparedMeasures) {
      if (is_topology_wide(measure) && s > 0) continue;
      const auto a = compared_estimate(baseline.estimates, s, measure);
      const auto b = compared_estimate(alternative.estimates, o, measure);
      if (!a || !b) continue;
      DesignDifference d{measure, is_topology_wide(measure) ? "" : name, *a, *b, {}, {}, false};
      d.is_of_request_class = match->parent_service_index.has_value();
      const bool from_rare_events = is_from_rare_event_sampling(baseline, s, measure, *a) ||
                                    is_from_rare_event_sampling(alternative, o, measure, *b);
      const auto series = from_rare_events ? &BlockMeanSeries::rare_event_or_plain_means
                                           : &BlockMeanSeries::plain_means;
      set_paired_interval(d, (baseline.blocks.*series)(s, measure),
                          (alternative.blocks.*series)(o, measure), confidence);
      if (measure == ComparedMeasure::cost_per_year) {
        if (baseline.system.costs.currency != alternative.system.costs.currency) continue;
        // The block means exclude fixed costs, which would make every block differ. Add them now.
        const double fixed_cost =
            fixed_cost_per_year(alternative.system) - fixed_cost_per_year(baseline.system);
        if (!d.uses_separate_intervals)
          d.difference = map_increasing(d.difference, [&](double x) { return x + fixed_cost; });
      }
      if (from_rare_events) set_rare_event_interval(d);
      widen_for_unsampled_impact(baseline, s, alternative, o, d);
      if (baseline.estimates.has_missed_impacts || alternative.estimates.has_missed_impacts)
        prefer_paired_plain_runs(baseline, s, alternative, o, confidence, d);
      // The blocks are not limited to all writes.
      if (is_topology_wide(measure) &&
          (baseline.estimates.loses_every_write || alternative.estimates.loses_every_write)) {
        d.difference = {b->value - a->value, b->low - a->high, b->high - a->low};
        d.uses_separate_intervals = true;
      }
      if (measure == ComparedMeasure::unavailability) {
        d.difference =
            map_increasing(d.difference, [](double x) { return std::clamp(x, -1.0, 1.0); });
      }
      result.push_back(std::move(d));
    }
  }
  return result;
}

}  // namespace nines
