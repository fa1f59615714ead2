#include "studies/run/compare.hpp"

#include <algorithm>
#include <array>
#include <cmath>

#include "engine/base/check.hpp"
#include "studies/estimate/cpu_time.hpp"
#include "studies/estimate/data_loss.hpp"
#include "studies/estimate/undersampled.hpp"
#include "studies/rare_events/combine.hpp"
#include "studies/run/run_campaign.hpp"

namespace nines {
namespace {

// A paired confidence interval needs at least this many blocks in which the designs differ.
constexpr std::size_t kMinBlocksForPairedInterval = 20;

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

void set_paired_interval(DesignDifference& d, const std::vector<double>& baseline,
                         const std::vector<double>& alternative, double confidence) {
  const std::size_t blocks = std::min(baseline.size(), alternative.size());
  std::vector<double> differences;
  std::size_t differing_blocks = 0;
  for (std::size_t b = 0; b < blocks; ++b) {
    differences.push_back(alternative[b] - baseline[b]);
    differing_blocks += differences.back() != 0.0 ? 1 : 0;
  }
  const SampleMoments m = sample_moments(differences);
  d.difference.value = m.mean;
  d.uses_separate_intervals = differing_blocks < kMinBlocksForPairedInterval;
  if (blocks == 0) return;
  if (d.uses_separate_intervals) {
    d.difference = {d.alternative.value - d.baseline.value, d.alternative.low - d.baseline.high,
                    d.alternative.high - d.baseline.low};
    return;
  }
  const auto n = static_cast<double>(blocks);
  const double half_width = t_critical_value(confidence, n - 1) * std::sqrt(m.variance / n);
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
  const auto service_term = [](const ServiceEstimates& s, ComparedMeasure kind) {
    if (kind == ComparedMeasure::unavailability) return undersampling_margin(s, s.unavailability);
    const bool is_request_measure =
        kind == ComparedMeasure::failed_requests_per_year && s.failed_requests_per_year;
    return is_request_measure ? undersampling_margin(s, *s.failed_requests_per_year) : 0.0;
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

/// The summaries of the same block of runs in every design.
struct BlockOfAllDesigns final : BlockSummary {
  std::vector<std::unique_ptr<BlockSummary>> summaries;
};

class ComparisonWorker final : public BlockWorker {
 public:
  explicit ComparisonWorker(std::vector<std::unique_ptr<BlockWorker>> workers)
      : workers_(std::move(workers)) {}

  /// Simulates the block in all designs. A cancelled block is dropped, because it cannot be paired.
  SimulatedBlock simulate_block(std::uint32_t first_run, std::uint32_t count,
                                const std::atomic<bool>& cancelled) override {
    auto blocks = std::make_unique<BlockOfAllDesigns>();
    for (const std::unique_ptr<BlockWorker>& worker : workers_) {
      SimulatedBlock block = worker->simulate_block(first_run, count, cancelled);
      if (block.finished_run_count < count) return {};
      blocks->summaries.push_back(std::move(block.summary));
    }
    return {std::move(blocks), count};
  }

 private:
  std::vector<std::unique_ptr<BlockWorker>> workers_;
};

/// Follows the plain runs of a design with rare-event sampling, if the campaign allows it, and
/// computes the design's estimates.
void estimate_compared_design(const DesignToCompare& input, const Campaign& campaign,
                              const std::function<void(double share)>& progress,
                              BlockMeanSeries& blocks, ComparedDesign& design) {
  const System& system = *input.system;
  blocks.prefer_rare_event_blocks();
  design.outcome.needs_rare_cause_check =
      samples_rare_events(campaign.sampling) && campaign.rare_event_blocks == 0;
  if (design.outcome.stop_reason == StopReason::run_limit &&
      samples_rare_events(campaign.sampling)) {
    add_rare_event_sampling(system, campaign, input.topology, design.outcome,
                            [&](const Progress& p) {
                              if (p.last_block_summary->runs > 0)
                                blocks.add_rare_event_block(system, *p.last_block_summary);
                              if (progress) progress(1.0);
                            });
  }
  design.estimates = estimate(system, campaign, design.outcome);
  if (input.topology != nullptr && design.outcome.stop_reason != StopReason::interrupt)
    warn_of_rare_causes(*input.topology, system, campaign, design.outcome, design.estimates);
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
      result.push_back(std::move(d));
    }
  }
  return result;
}

std::uint32_t fit_comparison_to_cpu_budget(const std::vector<DesignToCompare>& designs,
                                           double budget_s, Campaign& campaign) {
  Campaign pilot = campaign;
  pilot.runs = 1;
  pilot.sampling = Sampling::fixed_run_count;
  double cpu_per_run_s = 0.0;
  for (const DesignToCompare& design : designs)
    cpu_per_run_s += estimated_cpu_s(*design.system, run_campaign(*design.system, pilot).summary);
  if (cpu_per_run_s * static_cast<double>(campaign.runs) <= budget_s) return kRunsPerBlock;
  const auto blocks = static_cast<std::uint64_t>(budget_s / cpu_per_run_s) / kRunsPerBlock;
  campaign.runs = std::max<std::uint64_t>(1, blocks) * kRunsPerBlock;
  // Leave room for replications in which the designs do not differ.
  std::uint32_t runs_per_replication = kRunsPerBlock;
  while (campaign.runs / runs_per_replication < 2 * kMinBlocksForPairedInterval)
    runs_per_replication /= 2;
  if (runs_per_replication < kRunsPerBlock) campaign.sampling = Sampling::fixed_run_count;
  return runs_per_replication;
}

Comparison compare_designs(const std::vector<DesignToCompare>& designs, const Campaign& campaign,
                           const std::function<void(double share)>& progress,
                           std::uint32_t runs_per_replication) {
  CHECK(!campaign.precision, "designs that are compared have equally many runs");
  CHECK(runs_per_replication == kRunsPerBlock || !samples_rare_events(campaign.sampling),
        "rare-event sampling is paired with whole blocks");
  Campaign rounded = campaign;
  rounded.runs = (campaign.runs + kRunsPerBlock - 1) / kRunsPerBlock * kRunsPerBlock;
  Comparison comparison;
  comparison.designs.resize(designs.size());
  for (std::size_t i = 0; i < designs.size(); ++i) {
    const System& system = *designs[i].system;
    ComparedDesign& design = comparison.designs[i];
    design.name = designs[i].name;
    design.outcome.warm_up = check_campaign_and_find_warm_up(system, rounded);
    design.outcome.summary.services.resize(system.services.size());
    design.outcome.summary.groups.resize(system.groups.size());
  }
  const auto make_workers = [&] {
    std::vector<std::unique_ptr<BlockWorker>> workers;
    for (std::size_t i = 0; i < designs.size(); ++i) {
      workers.push_back(make_plain_run_worker(*designs[i].system, rounded,
                                              comparison.designs[i].outcome.warm_up,
                                              EqualServices::represented));
    }
    return std::make_unique<ComparisonWorker>(std::move(workers));
  };
  std::vector<BlockMeanSeries> blocks(designs.size());
  const auto merge = [&](const BlockSummary& summary, std::uint32_t) {
    const auto& per_design = static_cast<const BlockOfAllDesigns&>(summary);
    for (std::size_t i = 0; i < designs.size(); ++i) {
      const auto& runs = static_cast<const RunsSummary&>(*per_design.summaries[i]);
      comparison.designs[i].outcome.summary.merge(runs);
      blocks[i].add_plain_block(*designs[i].system, runs);
    }
    const auto done = static_cast<double>(comparison.designs.front().outcome.summary.runs);
    if (progress) progress(done / static_cast<double>(rounded.runs));
  };
  RunBlocksOptions plan;
  plan.max_runs = rounded.runs;
  plan.threads = rounded.threads;
  plan.runs_per_task = runs_per_replication;
  plan.interrupted = rounded.interrupted;
  plan.time_limit_s = rounded.time_limit_s;
  const RunBlocksResult outcome =
      run_blocks(plan, make_workers, merge, [](std::uint64_t) { return false; });
  for (std::size_t i = 0; i < designs.size(); ++i) {
    comparison.designs[i].outcome.stop_reason = outcome.stop_reason;
    estimate_compared_design(designs[i], rounded, progress, blocks[i], comparison.designs[i]);
  }
  for (std::size_t i = 1; i < designs.size(); ++i) {
    comparison.designs[i].differences = compute_measure_differences(
        {*designs[0].system, comparison.designs[0].estimates, blocks[0]},
        {*designs[i].system, comparison.designs[i].estimates, blocks[i]}, rounded.confidence);
  }
  use_same_rate_basis(comparison.designs);
  return comparison;
}

}  // namespace nines
