#include <algorithm>
#include <cmath>
#include <limits>
#include <stdexcept>
#include <tuple>

#include <fmt/format.h>

#include "engine/statistics/confidence_interval.hpp"
#include "studies/assessment/assessment.hpp"
#include "studies/estimate/cpu_time.hpp"
#include "studies/estimate/measures.hpp"
#include "studies/estimate/work_budgets.hpp"
#include "studies/plan/plan_design.hpp"
#include "studies/run/stopping.hpp"
#include "studies/study/definition/bounds.hpp"

namespace nines {
namespace {

constexpr std::uint64_t kMinNonzeroRuns = 100;  // with fewer, the sequential test is unreliable
// The sequential test alone may compare two designs only if their costs differ in this many blocks.
constexpr std::size_t kMinDifferingBlocks = 20;

std::uint64_t count_nonzero_runs(const RunsSummary& summary, std::size_t service,
                                 ComparedMeasure measure) {
  const ServiceSummary& s = summary.service(service);
  switch (measure) {
    case ComparedMeasure::unavailability:
      return s.runs_with_downtime;
    case ComparedMeasure::outages_per_year:
      return s.runs_with_outage;
    case ComparedMeasure::failed_requests_per_year:
      return s.failed_requests.runs_added;
    case ComparedMeasure::cost_per_year:
      return summary.costs.total.runs_added;
    case ComparedMeasure::lost_writes_per_year:
      break;
  }
  std::uint64_t runs = 0;  // the most runs with lost writes in any one group
  for (const GroupSummary& group : summary.groups)
    runs = std::max(runs, group.write_loss_events.runs_added);
  return runs;
}

/// Returns how many runs inform the estimate of `measure`: those with a non-zero value or, with
/// rare-event sampling, the effective sample size, since nearly every run then contributes.
double count_effective_runs(const DesignResultAccumulator& result, std::size_t service,
                            ComparedMeasure measure) {
  const CampaignOutcome& outcome = result.outcome();
  if (!result.per_block_means().uses_rare_event_blocks())
    return static_cast<double>(count_nonzero_runs(outcome.summary, service, measure));
  const ServiceSummary& s = outcome.rare_event_summary->services[service];
  if (measure == ComparedMeasure::outages_per_year) return effective_sample_size(s.outage_counts);
  if (measure == ComparedMeasure::failed_requests_per_year)
    return effective_sample_size(s.failed_requests);
  if (measure != ComparedMeasure::lost_writes_per_year)
    return effective_sample_size(s.downtime_and_outage_sums);
  BivariateRunSums lost;
  for (const GroupSummary& group : outcome.rare_event_summary->groups)
    lost.merge(group.lost_writes);
  return effective_sample_size(lost);
}

/// True while a design's downtime is undersampled and rare-event sampling has used under 1 CPU s.
bool needs_more_rare_event_blocks(const DesignResultAccumulator& result) {
  const CampaignOutcome& outcome = result.outcome();
  constexpr std::uint64_t kMaxCpuTime_us = 1'000'000;
  return result.per_block_means().uses_rare_event_blocks() &&
         outcome.rare_event_summary->event_count < kMaxCpuTime_us &&
         std::ranges::any_of(outcome.rare_event_summary->services, [](const ServiceSummary& s) {
           return s.downtime_and_outage_sums.x > 0 &&
                  effective_sample_size(s.downtime_and_outage_sums) < kMinNonzeroRuns;
         });
}

/// True if rare-event sampling found significant downtime, failed requests or losses that plain
/// Monte Carlo missed.
bool rare_events_change_estimates(const Estimates& estimates) {
  constexpr double kMinRelativeImpact = 0.01;  // of the estimate; a smaller missed part is ignored
  const auto service_has_impact = [](const ServiceEstimates& s) {
    return s.unsampled_unavailability > kMinRelativeImpact * s.unavailability.value ||
           (s.failed_requests_per_year &&
            s.unsampled_failed_requests_per_year >
                kMinRelativeImpact * s.failed_requests_per_year->value);
  };
  const bool prices_data_losses = estimates.costs && estimates.costs->data_losses;
  const auto group_has_impact = [&](const GroupEstimates& g) {
    if (!g.losses) return false;
    const LossEstimates& l = *g.losses;
    return l.unsampled_lost_writes_per_year > kMinRelativeImpact * l.lost_writes_per_year.value ||
           (prices_data_losses &&
            l.unsampled_data_losses_per_year > kMinRelativeImpact * l.data_losses_per_year.value);
  };
  return uses_rare_event_sampling(estimates) ||
         std::ranges::any_of(estimates.services, service_has_impact) ||
         std::ranges::any_of(estimates.groups, group_has_impact);
}

/// Returns the assumed size of a write loss that no run has observed: the writes offered during the
/// longest mean repair time or the longest mean replication lag, whichever is longer.
double assumed_writes_per_loss(const System& system,
                               const CompiledGroup::ReplicationMeasures& replication,
                               double horizon_s) {
  const double assumed_s =
      std::min(std::max(system.longest_mean_recovery_s, replication.max_mean_lag_s), horizon_s);
  double loss = 0.0;
  for (const WriteSource& writes : replication.writes) {
    loss += writes.offered_per_s * writes.write_share * assumed_s;
  }
  return loss;
}

/// Returns the yearly lost writes of all groups. The upper limit is finite even with no losses.
Estimate estimate_total_lost_writes(const System& system, const Estimates& estimates,
                                    const RunsSummary& summary, double confidence) {
  const double horizon_s = summary.total_simulated_s / static_cast<double>(summary.runs);
  Estimate total{0.0, 0.0, 0.0};
  for (const GroupEstimates& group : estimates.groups) {
    const auto& losses = group.losses;
    if (!losses || !losses->has_write_rate) continue;
    const auto compiled = std::ranges::find(system.groups, group.name, &CompiledGroup::name);
    Estimate group_loss = losses->lost_writes_per_year;
    if (!std::isfinite(group_loss.high)) {
      group_loss.high = zero_event_upper_bound(summary.runs, confidence) * kYear_s / horizon_s *
                        assumed_writes_per_loss(system, *compiled->replication_measures, horizon_s);
      group_loss.high = std::max(group_loss.high, group_loss.value);
    }
    total = {total.value + group_loss.value, total.low + group_loss.low,
             total.high + group_loss.high};
  }
  return total;
}

/// Upper limit on the hypothesis tests of one design, whose sample grows 25 % between two tests.
constexpr double kMaxInterimTests = 100.0;
/// Share of the error probability spent on interim intervals; the sequential test gets the rest.
constexpr double kIntervalErrorShare = 0.1;

enum class BoundTestOutcome : unsigned char { undecided, satisfied, violated };

/// Tests a design's confidence intervals against bounds, with a one-sided error probability. The
/// intervals are expensive, so they are computed on first use.
class ConfidenceIntervalBoundChecker {
 public:
  ConfidenceIntervalBoundChecker(const DesignResultAccumulator& result, double error_rate)
      : design_result_(result), error_probability_(error_rate) {}

  BoundTestOutcome test_against_bound(std::size_t service, ComparedMeasure measure, double bound) {
    const std::optional<Estimate> e = estimate_for(service, measure);
    return !e                 ? BoundTestOutcome::undecided
           : e->high <= bound ? BoundTestOutcome::satisfied
           : e->low >= bound  ? BoundTestOutcome::violated
                              : BoundTestOutcome::undecided;
  }
  /// Tests a bound on every service or group. Used if its measure is not recorded per block.
  BoundTestOutcome test_against_bound(const MeasureBound& overall_bound) {
    const auto bound_estimates = estimates_for_bound(overall_bound, estimates());
    if (bound_estimates.empty()) {
      throw std::invalid_argument(
          fmt::format("'objectives' sets a limit on {}, but a design does not have that measure",
                      overall_bound.measure));
    }
    bool all_meet = true;
    for (const auto& [service_bound, e] : bound_estimates) {
      const MeasureBound& bound = *service_bound;
      // Negate lower limits, so that smaller is always better.
      const double sign = bound.is_minimum ? -1.0 : 1.0;
      const double best = !e ? 0.0 : sign * (bound.is_minimum ? e->high : e->low);
      const double worst = !e ? 0.0 : sign * (bound.is_minimum ? e->low : e->high);
      if (e && best > sign * bound.limit && worst > sign * bound.limit + bound.tolerance) {
        return BoundTestOutcome::violated;
      }
      all_meet = all_meet && e && worst <= sign * bound.limit + bound.tolerance;
    }
    return all_meet ? BoundTestOutcome::satisfied : BoundTestOutcome::undecided;
  }

  const Estimates& estimates() {
    if (estimates_) return *estimates_;
    const CompiledDesign& design = design_result_.compiled_design();
    Campaign adjusted = design.campaign;
    adjusted.confidence = 1.0 - 2.0 * error_probability_;
    return estimates_.emplace(
        interim_estimates(*design.system, adjusted, design_result_.outcome()));
  }

 private:
  /// Returns the estimate that a bound applies to. Lost writes are summed over all groups.
  std::optional<Estimate> estimate_for(std::size_t service, ComparedMeasure measure) {
    const System& system = *design_result_.compiled_design().system;
    if (measure == ComparedMeasure::lost_writes_per_year) {
      return estimate_total_lost_writes(system, estimates(), design_result_.summary(),
                                        1.0 - 2.0 * error_probability_);
    }
    return compared_estimate(estimates(), service, measure);
  }

  const DesignResultAccumulator& design_result_;
  double error_probability_;
  std::optional<Estimates> estimates_;
};

}  // namespace

PlanScheduler::~PlanScheduler() = default;

std::optional<BlockAssignment> PlanScheduler::next_assignment(std::uint32_t max_blocks) {
  for (const auto& design : design_states_) {
    if (!design->is_valid()) continue;
    const auto design_index = static_cast<std::uint32_t>(design->design_index);
    if (const auto assignment = design->result->next_assignment(design_index, max_blocks))
      return assignment;
  }
  return std::nullopt;
}

bool PlanScheduler::has_pending_blocks() const {
  return std::ranges::any_of(design_states_, [](const std::unique_ptr<DesignState>& design) {
    return design->is_valid() && design->result->has_pending_blocks();
  });
}

void PlanScheduler::accept_simulated_blocks(std::vector<SerializedBlockResult> blocks) {
  for (const SerializedBlockResult& block : blocks) {
    DesignState& design = *design_states_[block.design_index];
    design.result->add_block(block);
    design.cached_cost_intervals.clear();
  }
  if (has_pending_blocks()) return;
  if (is_decided_) return request_blocks_for_assessment();
  process_completed_round();
  if (!on_progress_) return;
  PlanProgress progress;
  progress.total_designs = design_states_.size();
  for (const auto& design : design_states_) {
    progress.runs += design->is_valid() ? design->result->summary().runs : 0;
    progress.remaining_designs += design->is_contender() ? 1 : 0;
  }
  on_progress_(progress);
}

void PlanScheduler::process_completed_round() {
  cpu_time_s_ = 0.0;
  for (const auto& design : design_states_) {
    if (!design->is_valid()) continue;
    const System& system = *design->result->compiled_design().system;
    cpu_time_s_ += estimated_cpu_s(system, design->result->outcome());
    design->unavailability = 0.0;
    for (std::size_t s = 0; s < system.services.size(); ++s) {
      if (system.services[s].parent_service_index) continue;
      const std::vector<double>& block_means =
          design->result->per_block_means().rare_event_or_plain_means(
              s, ComparedMeasure::unavailability);
      const double sum =
          compute_sequential_test_statistic(block_means, block_means.size(), 0.0).sum;
      design->unavailability =
          std::max(design->unavailability, sum / static_cast<double>(block_means.size()));
    }
    design->mean_cost_per_year = design->estimate_cost_per_year();
    if (design->verdict == DesignVerdict::undecided) decide_feasibility(*design);
    if (design->awaits_event_verdict() && design->result->single_events())
      judge_single_events(*design);
  }
  if (std::ranges::none_of(design_states_, &DesignState::is_contender)) {
    for (const auto& design : design_states_) design->is_set_aside = false;
  }
  if (request_event_trials_of_cheapest()) return;
  // The runs may have missed rare, long outages, so check the cheapest feasible design with
  // rare-event sampling before it eliminates other designs.
  DesignState* best = nullptr;
  for (const auto& design : design_states_) {
    if (design->may_eliminate_others() &&
        (best == nullptr || design->mean_cost_per_year < best->mean_cost_per_year))
      best = design.get();
  }
  if (best != nullptr &&
      (use_rare_event_sampling_if_needed(*best) || start_rare_event_check(*best)))
    return;
  eliminate_costlier_designs();
  schedule_next_round();
}

/// Samples a design's rare failures and, if they matter, tests its feasibility again with
/// rare-event sampling. Returns true if the caller must wait for the next round of blocks.
bool PlanScheduler::start_rare_event_check(DesignState& design) {
  DesignResultAccumulator& result = *design.result;
  if (!samples_rare_events(result.compiled_design().campaign.sampling) ||
      result.uses_rare_event_sampling())
    return false;
  result.request_rare_event_check();
  if (result.has_pending_blocks()) return true;
  if (!result.outcome().rare_event_summary ||
      !rare_events_change_estimates(result.estimates(EstimateDetail::means)))
    return false;
  result.use_rare_event_sampling();
  design.verdict = DesignVerdict::undecided;
  // With no blocks pending, no worker's result will end this round, so process the round now.
  if (!result.has_pending_blocks()) process_completed_round();
  return true;
}

/// Switches a design to rare-event sampling if plain Monte Carlo would need too long to estimate
/// its downtime or data loss. Returns true if it switched.
bool PlanScheduler::use_rare_event_sampling_if_needed(DesignState& design) {
  DesignResultAccumulator& result = *design.result;
  const auto& [topology, system, campaign, warm_up, overload_effect, is_solved] =
      result.compiled_design();
  if (!samples_rare_events(campaign.sampling) || result.has_started_rare_event_check() ||
      design.plain_monte_carlo_suffices)
    return false;
  const bool losses_matter = system->costs.prices_lost_data() ||
                             std::ranges::any_of(settings_.bounds, [](const MeasureBound& bound) {
                               return is_data_loss_measure(bound.measure);
                             });
  design.plain_monte_carlo_suffices =
      !(losses_matter && has_undersampled_data_losses(*system, result.summary())) &&
      runs_for_default_precision(*system, campaign, result.summary(), topology.get()) <=
          kMaxInitialPlainRuns;
  if (design.plain_monte_carlo_suffices) return false;
  result.use_rare_event_sampling();
  design.verdict = DesignVerdict::undecided;
  return true;
}

/// Returns true if P(no RTO or RPO violation in the asset lifetime) meets the required minimum, and
/// marks the design infeasible if it is clearly lower. Interim tests split the error probability.
bool PlanScheduler::decide_rto_and_rpo_feasibility(DesignState& design) const {
  const CompiledDesign& compiled = design.result->compiled_design();
  const double confidence = 1.0 - 2.0 * feasibility_error_probability_ / kMaxInterimTests;
  const double required = settings_.required_share_of_lifetimes;
  bool all_meet = true;
  for (const Objective& objective : recovery_objectives(compiled.campaign.measure_options)) {
    const Estimate met = estimate_share_of_lifetimes_met(compiled, design.result->summary(),
                                                         objective.kind, confidence);
    if (met.high < required) {
      design.mark_infeasible(key_of(objective.kind));
      return false;
    }
    all_meet = all_meet && met.low >= required - settings_.relative_tolerance * (1.0 - required);
  }
  return all_meet;
}

/// Returns true if enough windows meet each SLO, and marks the design infeasible if clearly too few
/// do. A mean within the error budget does not imply that.
bool PlanScheduler::decide_slo_window_feasibility(DesignState& design) const {
  if (!design.result->compiled_design().campaign.measure_options.objectives.window_s) return true;
  ConfidenceIntervalBoundChecker test(*design.result,
                                      feasibility_error_probability_ / kMaxInterimTests);
  bool all_meet = true;
  for (const ObjectiveResult& slo : evaluate_slo_windows(settings_, test.estimates())) {
    const Estimate& met = *slo.share_of_windows_met;
    if (met.high < slo.required_share) {
      design.mark_infeasible(slo.measure);
      return false;
    }
    const double tolerance = settings_.relative_tolerance * (1.0 - slo.required_share);
    all_meet = all_meet && met.low >= slo.required_share - tolerance;
  }
  return all_meet;
}

/// Marks a design feasible if it meets all objectives, and infeasible if it misses one. The first
/// stage uses only confidence intervals, which decide clear cases faster than the sequential test.
void PlanScheduler::decide_feasibility(DesignState& design) {
  const CompiledDesign& compiled = design.result->compiled_design();
  const bool is_screening = design.result->merged_block_count() <= screening_block_count_;
  ConfidenceIntervalBoundChecker stage_test(
      *design.result, is_screening ? screening_error_probability_ : feasibility_error_probability_);
  ConfidenceIntervalBoundChecker interim_test(
      *design.result, kIntervalErrorShare * feasibility_error_probability_ / kMaxInterimTests);
  const auto test_bound = [&](std::size_t s, ComparedMeasure measure,
                              const MeasureBound& service_bound) {
    const std::vector<double>& values =
        design.result->per_block_means().rare_event_or_plain_means(s, measure);
    const SequentialTestStatistic partial =
        compute_sequential_test_statistic(values, values.size(), service_bound.limit);
    const double half_width =
        is_screening
            ? 0.0
            : continuation_half_width(partial, service_bound.tolerance,
                                      (1.0 - kIntervalErrorShare) * feasibility_error_probability_);
    BoundTestOutcome side = partial.sum <= -half_width  ? BoundTestOutcome::satisfied
                            : partial.sum >= half_width ? BoundTestOutcome::violated
                                                        : BoundTestOutcome::undecided;
    const bool has_enough_runs =
        !is_screening && count_effective_runs(*design.result, s, measure) >= kMinNonzeroRuns;
    if (side != BoundTestOutcome::undecided && !has_enough_runs &&
        stage_test.test_against_bound(s, measure, service_bound.limit) != side) {
      side = BoundTestOutcome::undecided;
    }
    // Rare, large values slow the sequential test, so a confidence interval decides clear cases.
    if (side == BoundTestOutcome::undecided && !is_screening)
      side = interim_test.test_against_bound(s, measure, service_bound.limit);
    return side;
  };
  bool all_meet = decide_rto_and_rpo_feasibility(design);
  if (design.verdict == DesignVerdict::infeasible) return;
  for (const MeasureBound& bound : settings_.bounds) {
    const std::optional<ComparedMeasure> measure = find_per_block_measure(bound.measure);
    if (!measure) {
      const BoundTestOutcome side =
          (is_screening ? stage_test : interim_test).test_against_bound(bound);
      all_meet = all_meet && side == BoundTestOutcome::satisfied;
      if (side == BoundTestOutcome::violated) return design.mark_infeasible(bound.measure);
      continue;
    }
    for (std::size_t s = 0; s < compiled.system->services.size(); ++s) {
      const CompiledService& service = compiled.system->services[s];
      if (service.parent_service_index || !has_measure(*compiled.system, service, *measure))
        continue;
      const MeasureBound& service_bound = bound.for_service(service.name);
      const BoundTestOutcome side = test_bound(s, *measure, service_bound);
      if (side == BoundTestOutcome::violated) return design.mark_infeasible(bound.measure);
      const std::optional<MeasureBound> request_bound =
          bound_on_failed_requests(*design.result, s, service_bound);
      const BoundTestOutcome request_side =
          request_bound ? test_bound(s, ComparedMeasure::failed_requests_per_year, *request_bound)
                        : BoundTestOutcome::satisfied;
      if (request_side == BoundTestOutcome::violated)
        return design.mark_infeasible(kRequestAvailabilityKey);
      all_meet = all_meet && side == BoundTestOutcome::satisfied &&
                 request_side == BoundTestOutcome::satisfied;
    }
  }
  if (decide_slo_window_feasibility(design) && all_meet) design.verdict = DesignVerdict::feasible;
}

/// Returns true if `a` costs so much more than `b` that the sequential test need not finish. Until
/// there are enough blocks for a paired t-test, a slow plan compares the two cost intervals, which
/// allow for skewness and unobserved costs.
bool PlanScheduler::clearly_costs_more(DesignState& a, DesignState& b,
                                       const SequentialTestStatistic& difference,
                                       std::size_t differing_blocks) const {
  const double error = kIntervalErrorShare * cost_test_error_probability_ / kMaxInterimTests;
  if (differing_blocks >= kMinNonzeroRuns) {
    const double critical_value = t_critical_value(1.0 - 2.0 * error, difference.term_count - 1.0);
    return difference.sum >=
           critical_value * std::sqrt(difference.term_variance * difference.term_count);
  }
  return cpu_time_s_ > kQuickPlanCpuTime_s && a.mean_cost_per_year > b.mean_cost_per_year &&
         a.cost_interval(0.5 * error).low > b.cost_interval(0.5 * error).high;
}

/// Returns false once paired blocks of runs show that `a` is not cheaper than `b`. If few blocks
/// differ in cost, unobserved costs are allowed for: while few runs have random costs, by comparing
/// the two cost intervals; later, by bounding the share of runs whose costs differ
/// (Clopper-Pearson) and assuming that each such run differs by the largest run cost so far.
bool PlanScheduler::may_be_cheaper(DesignState& a, DesignState& b) {
  // Break cost ties by lower downtime, so that the order of the designs does not matter.
  const auto wins_tie = [&] {
    return std::pair(a.unavailability, a.design_index) <
           std::pair(b.unavailability, b.design_index);
  };
  if (!has_random_costs_) {
    return a.mean_cost_per_year != b.mean_cost_per_year
               ? a.mean_cost_per_year < b.mean_cost_per_year
               : wins_tie();
  }
  const std::size_t blocks =
      std::min(a.random_costs_by_block().size(), b.random_costs_by_block().size());
  const double fixed_difference = a.fixed_cost_per_year - b.fixed_cost_per_year;
  std::vector<double> differences;
  std::size_t differing_blocks = 0;
  for (std::size_t i = 0; i < blocks; ++i) {
    const double random_difference = a.random_costs_by_block()[i] - b.random_costs_by_block()[i];
    differing_blocks += random_difference != 0.0 ? 1 : 0;
    differences.push_back(fixed_difference + random_difference);
  }
  const SequentialTestStatistic partial =
      compute_sequential_test_statistic(differences, blocks, 0.0);
  const auto is_cheaper_by_sign = [&] {
    return partial.sum < 0.0 || (partial.sum == 0.0 && wins_tie());
  };
  if (clearly_costs_more(a, b, partial, differing_blocks)) return false;
  if (differing_blocks < kMinDifferingBlocks) {
    const auto nonzero_runs = [](const DesignState& design) {
      return count_nonzero_runs(design.result->summary(), 0, ComparedMeasure::cost_per_year);
    };
    if (std::min(nonzero_runs(a), nonzero_runs(b)) < kMinNonzeroRuns) {
      const double most_saved = b.cost_interval(cost_test_error_probability_).high -
                                a.cost_interval(cost_test_error_probability_).low;
      const bool loses_tie = partial.sum == 0.0 && !wins_tie();
      return most_saved > (loses_tie ? cost_tolerance_per_year_ : 0.0);
    }
    double max_run_cost = 0.0;
    for (const DesignState* design : {&a, &b}) {
      const RunsSummary& summary = design->result->summary();
      const double years = summary.total_simulated_s / kYear_s / static_cast<double>(summary.runs);
      max_run_cost = std::max(max_run_cost, summary.costs.total.max_x / years);
    }
    // Runs are independent, so P(a run differs) = 1 - (1 - P(a block differs))^(1/kRunsPerBlock).
    const double max_differing_share =
        estimate_proportion(static_cast<double>(differing_blocks), partial.term_count,
                            1.0 - 2.0 * cost_test_error_probability_)
            .high;
    const double unobserved_cost =
        -std::expm1(std::log1p(-max_differing_share) / kRunsPerBlock) * max_run_cost;
    const double mean = partial.sum / partial.term_count;
    return unobserved_cost < cost_tolerance_per_year_ ? is_cheaper_by_sign()
                                                      : mean < unobserved_cost;
  }
  const double half_width =
      continuation_half_width(partial, cost_tolerance_per_year_,
                              (1.0 - kIntervalErrorShare) * cost_test_error_probability_);
  // At half-width 0 the sequential test is over, and the sign of the cost difference decides.
  if (half_width == 0.0 && partial.sum == 0.0) return wins_tie();
  return partial.sum < half_width;
}

/// Returns the yearly cost of `a` minus that of `b`, over their common blocks only. A block that
/// only one design has simulated may contain an expensive failure that would hit both.
double PlanScheduler::yearly_cost_difference(const DesignState& a, const DesignState& b) const {
  // Check that both designs use one sampler: rare-event sampling finds costs that plain runs miss.
  const bool same_sampling = a.result->per_block_means().uses_rare_event_blocks() ==
                             b.result->per_block_means().uses_rare_event_blocks();
  const auto costs_of = [&](const DesignState& design) -> const std::vector<double>& {
    return same_sampling
               ? design.random_costs_by_block()
               : design.result->per_block_means().plain_means(0, ComparedMeasure::cost_per_year);
  };
  const std::size_t blocks = std::min(costs_of(a).size(), costs_of(b).size());
  if (!has_random_costs_ || blocks == 0) return a.mean_cost_per_year - b.mean_cost_per_year;
  double random_difference = 0.0;
  for (std::size_t i = 0; i < blocks; ++i) random_difference += costs_of(a)[i] - costs_of(b)[i];
  return a.fixed_cost_per_year - b.fixed_cost_per_year +
         random_difference / static_cast<double>(blocks);
}

Estimate PlanScheduler::DesignState::cost_interval(double error_probability) {
  const auto [cached, is_new] = cached_cost_intervals.try_emplace(error_probability);
  if (!is_new) return cached->second;
  const CompiledDesign& compiled = result->compiled_design();
  Campaign adjusted = compiled.campaign;
  adjusted.confidence = 1.0 - 2.0 * error_probability;
  const System& system = *compiled.system;
  const Estimates estimates = interim_estimates(system, adjusted, result->outcome());
  if (!estimates.costs) return cached->second = {0.0, 0.0, 0.0};
  const CostEstimates& costs = *estimates.costs;
  cached->second = costs.total;
  // Without a limit on unobserved losses, no design that loses nothing could ever win.
  if (std::isinf(costs.lost_writes.high)) {
    cached->second.high =
        costs.capital + costs.operating + costs.repairs.high + costs.downtime.high +
        (costs.data_losses ? costs.data_losses->high : 0.0) +
        system.costs.lost_write_cost *
            estimate_total_lost_writes(system, estimates, result->summary(), adjusted.confidence)
                .high;
  }
  return cached->second;
}

void PlanScheduler::eliminate_costlier_designs() {
  for (const auto& a : design_states_) {
    if (!a->is_contender()) continue;
    for (const auto& b : design_states_) {
      if (a == b || !b->may_eliminate_others() || may_be_cheaper(*a, *b)) continue;
      a->verdict = DesignVerdict::costs_more;
      break;
    }
  }
}

/// Requests more runs for the cheapest remaining design while it is undecided, then for the designs
/// that may still be cheaper. Skips undecided designs at the run limit, which makes the result
/// inconclusive. Ends the search if there is nothing to request.
void PlanScheduler::schedule_next_round() {
  DesignState* cheapest = nullptr;
  std::vector<DesignState*> others;
  std::vector<DesignState*> at_run_limit;
  for (const auto& design : design_states_) {
    if (!design->is_contender()) continue;
    if (design->verdict == DesignVerdict::undecided && !design->is_below_run_limit()) {
      at_run_limit.push_back(design.get());
    } else if (cheapest == nullptr || design->mean_cost_per_year < cheapest->mean_cost_per_year) {
      if (cheapest != nullptr) others.push_back(cheapest);
      cheapest = design.get();
    } else {
      others.push_back(design.get());
    }
  }
  const auto request_more = [&](DesignState& design, std::uint32_t total_blocks) {
    if (!use_rare_event_sampling_if_needed(design))
      design.result->request_blocks_up_to(total_blocks);
    return design.result->has_pending_blocks();
  };
  const auto next_block_count = [](const DesignState& design) {
    return static_cast<std::uint32_t>(
        next_precision_check_block(design.result->merged_block_count()));
  };
  bool has_work = false;
  if (cheapest != nullptr && cheapest->verdict == DesignVerdict::undecided) {
    has_work = request_more(*cheapest, next_block_count(*cheapest));
  } else if (cheapest != nullptr) {
    // The cheapest design is feasible, but others may still be cheaper. Designs with fewer blocks
    // catch up first, so that there are common blocks to compare.
    for (DesignState* design : others) {
      if (design->result->merged_block_count() < cheapest->result->merged_block_count()) {
        has_work = request_more(*design, cheapest->result->merged_block_count()) || has_work;
      } else {
        has_work = request_more(*cheapest, next_block_count(*cheapest)) || has_work;
        has_work = request_more(*design, next_block_count(*design)) || has_work;
      }
    }
  }
  if (!has_work && cheapest != nullptr && needs_more_rare_event_blocks(*cheapest->result)) {
    has_work = request_more(*cheapest, next_block_count(*cheapest));
  }
  if (has_work) return;
  is_decided_ = true;
  hit_run_limit_ = !at_run_limit.empty() || !others.empty();
  chosen_index_ = cheapest != nullptr ? cheapest->design_index : best_design_so_far();
  request_blocks_for_assessment();
}

/// Returns the cheapest remaining design whose point estimates meet the objectives, or nullopt.
std::optional<std::size_t> PlanScheduler::best_design_so_far() const {
  const auto sort_key = [](const DesignState& d) {
    return std::tuple(d.estimate_cost_per_year(), d.unavailability, d.design_index);
  };
  const DesignState* best = nullptr;
  for (const auto& design : design_states_) {
    if (!design->is_contender() || design->result->merged_block_count() == 0 ||
        design->awaits_event_verdict())
      continue;
    const CompiledDesign& compiled = design->result->compiled_design();
    bool seems_feasible =
        !compiled.campaign.measure_options.objectives.window_s ||
        std::ranges::all_of(
            evaluate_slo_windows(settings_, design->result->estimates(EstimateDetail::means)),
            [](const ObjectiveResult& slo) {
              return slo.share_of_windows_met->value >= slo.required_share;
            });
    for (const Objective& objective : recovery_objectives(compiled.campaign.measure_options)) {
      seems_feasible =
          seems_feasible && estimate_share_of_lifetimes_met(compiled, design->result->summary(),
                                                            objective.kind, settings_.confidence)
                                    .value >= settings_.required_share_of_lifetimes;
    }
    for (const MeasureBound& bound : settings_.bounds) {
      const std::optional<ComparedMeasure> measure = find_per_block_measure(bound.measure);
      if (!measure) {
        for (const auto& [service_bound, e] :
             estimates_for_bound(bound, design->result->estimates(EstimateDetail::means))) {
          const bool is_within_limit = !e || (bound.is_minimum ? e->value >= service_bound->limit
                                                               : e->value <= service_bound->limit);
          seems_feasible = seems_feasible && is_within_limit;
        }
        continue;
      }
      const auto& services = compiled.system->services;
      for (std::size_t s = 0; s < services.size(); ++s) {
        if (services[s].parent_service_index ||
            !has_measure(*compiled.system, services[s], *measure))
          continue;
        const std::vector<double>& values =
            design->result->per_block_means().rare_event_or_plain_means(s, *measure);
        seems_feasible =
            seems_feasible && compute_sequential_test_statistic(
                                  values, values.size(), bound.for_service(services[s].name).limit)
                                      .sum <= 0.0;
      }
    }
    if (seems_feasible && (best == nullptr || sort_key(*design) < sort_key(*best)))
      best = design.get();
  }
  return best == nullptr ? std::nullopt : std::optional(best->design_index);
}

double PlanScheduler::unavailability_variance(std::size_t design) const {
  const auto& values = design_states_[design]->result->per_block_means().rare_event_or_plain_means(
      0, ComparedMeasure::unavailability);
  return compute_sequential_test_statistic(values, values.size(), 0.0).term_variance *
         kRunsPerBlock;
}

}  // namespace nines
