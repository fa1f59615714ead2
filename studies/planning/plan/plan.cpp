#include <algorithm>
#include <cmath>
#include <limits>
#include <stdexcept>
#include <tuple>

#include <fmt/format.h>

#include "engine/base/lists.hpp"
#include "engine/statistics/confidence_interval.hpp"
#include "studies/planning/plan/plan_design.hpp"
#include "studies/simulation/assessment/assessment.hpp"
#include "studies/simulation/estimate/cpu_time.hpp"
#include "studies/simulation/estimate/measures.hpp"
#include "studies/simulation/estimate/period.hpp"
#include "studies/simulation/estimate/work_budgets.hpp"
#include "studies/simulation/run/simulate.hpp"
#include "studies/simulation/run/stopping.hpp"
#include "studies/sweeps/definition/bounds.hpp"

namespace nines {
namespace {

constexpr std::uint64_t kMinNonzeroRuns = 100;  // with fewer, the sequential test is unreliable
// The sequential test alone may compare two designs only if their costs differ in this many blocks.
constexpr std::size_t kMinDifferingBlocks = 20;

/// True while a design's downtime is undersampled and rare-event sampling has used under 1 CPU s.
bool needs_more_rare_event_blocks(const DesignDriver& result) {
  const CampaignOutcome& outcome = result.outcome();
  constexpr std::uint64_t kMaxCpuTime_us = 1'000'000;
  return result.block_means().uses_rare_event_blocks() &&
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

/// Upper limit on the hypothesis tests of one design, whose sample grows 25 % between two tests.
constexpr double kMaxInterimTests = 100.0;
/// Share of the error probability for costs that interim intervals get, beside the sequential test.
constexpr double kIntervalErrorShare = 0.1;

}  // namespace

PlanScheduler::~PlanScheduler() = default;

std::optional<BlockAssignment> PlanScheduler::next_assignment(std::uint32_t max_blocks) {
  for (const bool is_idle : {false, true}) {
    for (const auto& design : design_states_) {
      if (!design->is_valid()) continue;
      const auto d = static_cast<std::uint32_t>(design->design_index);
      // No blocks ahead of need: a request that is met at once would end its round too early.
      if (auto assignment = is_idle ? design->result->speculative_assignment(d, 0)
                                    : design->result->next_assignment(d, max_blocks))
        return assignment;
    }
  }
  return std::nullopt;
}

bool PlanScheduler::has_pending_blocks() const {
  return std::ranges::any_of(design_states_, [](const std::unique_ptr<DesignState>& design) {
    return design->is_valid() && design->result->has_pending_blocks();
  });
}

void PlanScheduler::accept_simulated_blocks(std::vector<BlockResult> blocks) {
  for (const BlockResult& block : blocks) {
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
    const System& system = *design->result->design().system;
    cpu_time_s_ += estimated_cpu_s(system, design->result->outcome());
    design->unavailability = 0.0;
    for (std::size_t s = 0; s < system.services.size(); ++s) {
      if (system.services[s].parent_service_index) continue;
      const std::vector<double>& block_means =
          design->result->block_means().rare_event_or_plain_means(s,
                                                                  ComparedMeasure::unavailability);
      const double sum =
          compute_sequential_test_statistic(block_means, block_means.size(), 0.0).sum;
      design->unavailability =
          std::max(design->unavailability, sum / static_cast<double>(block_means.size()));
    }
    design->mean_cost_per_year = design->estimate_cost_per_year();
    if (design->status == DesignStatus::undecided) decide_feasibility(*design);
    if (design->awaits_event_verdict() && design->result->single_events())
      judge_single_events(*design);
  }
  for (;;) {
    if (request_event_trials_of_cheapest()) return;
    DesignState* const best = next_design_to_confirm();
    if (best == nullptr) break;
    // The runs may have missed rare, long outages, and know nothing of typical values.
    if (use_rare_event_sampling_if_needed(*best) || start_rare_event_check(*best) ||
        confirm_verdict(*best))
      return;
  }
  eliminate_costlier_designs();
  schedule_next_round();
}

/// Returns the cheapest feasible design or, once that is confirmed, one that would eliminate it.
PlanScheduler::DesignState* PlanScheduler::next_design_to_confirm() {
  std::vector<DesignState*> feasible;
  for (const auto& design : design_states_) {
    if (design->is_feasible()) feasible.push_back(design.get());
  }
  std::ranges::stable_sort(feasible, {}, [](const DesignState* d) {
    return std::pair(d->mean_cost_per_year, d->unavailability);
  });
  for (DesignState* const design : feasible) {
    if (!design->is_confirmed &&
        (design == feasible.front() || !may_be_cheaper(*feasible.front(), *design)))
      return design;
  }
  return nullptr;
}

/// Samples a design's rare failures and, if they matter, tests its feasibility again with
/// rare-event sampling. Returns true if the caller must wait for the next round of blocks.
bool PlanScheduler::start_rare_event_check(DesignState& design) {
  DesignDriver& result = *design.result;
  if (!samples_rare_events(result.design().campaign.effort) || design.uses_rare_event_sampling)
    return false;
  design.request_rare_event_check();
  if (result.has_pending_blocks()) return true;
  if (!result.outcome().rare_event_summary ||
      !rare_events_change_estimates(
          interim_estimates(*result.design().system, result.design().campaign, result.outcome())))
    return false;
  design.use_rare_event_sampling();
  // With no blocks pending, no worker's result will end this round, so process the round now.
  if (!result.has_pending_blocks()) process_completed_round();
  return true;
}

/// Switches a design to rare-event sampling if plain Monte Carlo would need too long to estimate
/// its downtime or data loss. Returns true if it switched.
bool PlanScheduler::use_rare_event_sampling_if_needed(DesignState& design) {
  DesignDriver& result = *design.result;
  const CompiledDesign& compiled = result.design();
  const System& system = *compiled.system;
  const Campaign& campaign = compiled.campaign;
  if (!samples_rare_events(campaign.effort) || result.has_requested_rare_events() ||
      design.plain_monte_carlo_suffices)
    return false;
  const bool losses_matter = system.costs.prices_lost_data() ||
                             std::ranges::any_of(settings_.bounds, [](const MeasureBound& bound) {
                               return is_data_loss_measure(bound.measure);
                             });
  design.plain_monte_carlo_suffices =
      !(losses_matter && has_undersampled_data_losses(system, result.summary())) &&
      runs_for_default_precision(system, campaign, result.summary(), compiled.topology.get()) <=
          kMaxInitialPlainRuns;
  if (design.plain_monte_carlo_suffices) return false;
  design.use_rare_event_sampling();
  return true;
}

/// The screening looks at the intervals once. Later, the many interim looks share half of the error
/// probability, and the last look, when more runs are not worthwhile, gets the other half.
void PlanScheduler::decide_feasibility(DesignState& design) {
  const auto decides = [&](const std::vector<LimitedFigure>& figures) {
    const auto worst = std::ranges::max_element(figures, {}, &LimitedFigure::verdict);
    if (worst == figures.end() || worst->verdict() == Verdict::met) {
      design.status = DesignStatus::feasible;
    } else if (worst->verdict() == Verdict::missed) {
      design.mark_infeasible(worst->objective);
    }
    return design.status != DesignStatus::undecided;
  };
  const auto figures_at = [&](double error_probability) {
    return find_limited_figures(settings_, *design.result, error_probability);
  };
  const bool is_screening = design.block_count() <= screening_block_count_;
  if (is_screening) return static_cast<void>(decides(figures_at(screening_error_probability_)));
  const double error = 0.5 * feasibility_error_probability_;
  const std::vector<LimitedFigure> interim = figures_at(error / kMaxInterimTests);
  if (decides(interim)) return;
  const std::vector<LimitedFigure> last = figures_at(error);
  const bool is_precise =
      std::ranges::equal(interim, last, [](const auto& early, const auto& late) {
        return early.verdict() == Verdict::met ||
               late.figure.high - late.figure.low <= late.tolerance;
      });
  if ((is_precise || !design.is_below_run_limit()) && !decides(last) && is_precise)
    design.status = DesignStatus::not_shown;
}

/// Simulates them as `nines run` does. A trial of the choice judges only the complete design.
void PlanScheduler::judge_earlier_stages(DesignDriver& design) const {
  if (designs_.study().perturbation) return design.set_earlier_stages({});
  const Campaign& of_plan = design.design().campaign;
  Campaign campaign = default_campaign(*design.design().topology);
  choose_effort(campaign, std::nullopt,
                samples_rare_events(of_plan.effort) ? RareEvents::sampled : RareEvents::off);
  campaign.seed = of_plan.seed;
  campaign.measure_options.objectives = of_plan.measure_options.objectives;
  campaign.checks_assumptions = true;
  campaign.threads = workers_.threads;
  campaign.interrupted = workers_.interrupted;
  simulate_earlier_stages(design, campaign);
}

/// Judges the whole assessment of a feasible design, which then is confirmed, not shown or
/// infeasible. Returns true if the caller must first wait for more blocks.
bool PlanScheduler::confirm_verdict(DesignState& design) {
  constexpr int kMaxDoublings = 4;
  DesignDriver& result = *design.result;
  if (design.is_confirmed) return false;
  if (design.request_runs_to_pair()) return true;
  result.request_typical_runs();
  if (assesses_listed_designs_) request_blocks_for_assessment(design, true);
  if (result.has_pending_blocks()) return true;
  if (result.lacks_earlier_stages()) judge_earlier_stages(result);
  const Assessment assessment = result.assessment(EstimateDetail::means);
  const auto needs_only_runs = [](const ObjectiveEstimate& o) {
    return o.is_rto_or_rpo()
               ? judge(o) == judge_runs(o) && verdict_of(o) != Verdict::missed
               : contains(std::array{VerdictReason::none, VerdictReason::mean_undecided,
                                     VerdictReason::share_undecided, VerdictReason::too_few_runs},
                          judge(o));
  };
  const auto worst = std::ranges::max_element(assessment.objectives, {}, judge);
  design.is_confirmed = verdict_of(assessment) == Verdict::met;
  if (design.is_confirmed) return false;
  if (const RuleVerdict* const broken = first_broken_rule(assessment.rules)) {
    design.mark_infeasible(key_of(broken->rule));
  } else if (worst != assessment.objectives.end() && verdict_of(*worst) == Verdict::missed) {
    design.mark_infeasible(missed_objective_key(*worst));
  } else if (std::ranges::all_of(assessment.objectives, needs_only_runs) &&
             design.is_below_run_limit() && ++design.doublings_to_confirm <= kMaxDoublings) {
    design.request_blocks_up_to(2 * design.block_count());
  } else {
    design.status = DesignStatus::not_shown;
  }
  return result.has_pending_blocks();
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
  // While the plan is still quick, a clear choice gets more runs instead.
  return cpu_time_s_ > kDesignCpuBudget_s / 2 && a.mean_cost_per_year > b.mean_cost_per_year &&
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
      return design.result->summary().costs.total.runs_added;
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
  const bool same_sampling = a.result->block_means().uses_rare_event_blocks() ==
                             b.result->block_means().uses_rare_event_blocks();
  const auto costs_of = [&](const DesignState& design) -> const std::vector<double>& {
    return same_sampling
               ? design.random_costs_by_block()
               : design.result->block_means().plain_means(0, ComparedMeasure::cost_per_year);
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
  const CompiledDesign& compiled = result->design();
  Campaign adjusted = compiled.campaign;
  adjusted.confidence = 1.0 - 2.0 * error_probability;
  const System& system = *compiled.system;
  const Estimates estimates = interim_estimates(system, adjusted, result->outcome());
  if (!estimates.costs) return cached->second = {0.0, 0.0, 0.0};
  const CostEstimates& costs = *estimates.costs;
  cached->second = costs.total;
  // Without a limit on unobserved losses, no design that loses nothing could ever win.
  if (std::isinf(costs.lost_writes.high)) {
    Estimate lost =
        estimate_total_lost_writes(system, estimates, result->summary(), adjusted.confidence);
    // A loss that rare-event sampling has not found either is given no cost. Objectives still allow
    // for it.
    if (lost.value == 0 && result->outcome().rare_event_summary) lost.high = 0.0;
    cached->second.high = costs.capital + costs.operating + costs.repairs.high +
                          costs.downtime.high +
                          (costs.data_losses ? costs.data_losses->high : 0.0) +
                          system.costs.lost_write_cost * lost.high;
  }
  return cached->second;
}

void PlanScheduler::eliminate_costlier_designs() {
  for (const auto& a : design_states_) {
    if (!a->is_contender()) continue;
    for (const auto& b : design_states_) {
      if (a == b || !b->is_feasible() || !b->is_confirmed || may_be_cheaper(*a, *b)) continue;
      a->status = DesignStatus::costs_more;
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
    if (design->status == DesignStatus::undecided && !design->is_below_run_limit()) {
      at_run_limit.push_back(design.get());
    } else if (cheapest == nullptr ||
               std::pair(design->mean_cost_per_year, design->unavailability) <
                   std::pair(cheapest->mean_cost_per_year, cheapest->unavailability)) {
      if (cheapest != nullptr) others.push_back(cheapest);
      cheapest = design.get();
    } else {
      others.push_back(design.get());
    }
  }
  const auto request_more = [&](DesignState& design, std::uint32_t total_blocks) {
    if (!use_rare_event_sampling_if_needed(design)) design.request_blocks_up_to(total_blocks);
    return design.result->has_pending_blocks();
  };
  const auto next_block_count = [](const DesignState& design) {
    return static_cast<std::uint32_t>(next_precision_check_block(design.block_count()));
  };
  bool has_work = false;
  if (cheapest != nullptr && cheapest->status == DesignStatus::undecided) {
    has_work = request_more(*cheapest, next_block_count(*cheapest));
  } else if (cheapest != nullptr) {
    // The cheapest design is feasible, but others may still be cheaper. Designs with fewer blocks
    // catch up first, so that there are common blocks to compare.
    for (DesignState* design : others) {
      if (design->block_count() < cheapest->block_count()) {
        has_work = request_more(*design, cheapest->block_count()) || has_work;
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
  if (cheapest != nullptr && cheapest->is_confirmed) chosen_index_ = cheapest->design_index;
  request_blocks_for_assessment();
}

/// Returns the cheapest remaining design whose point estimates meet the objectives, or nullopt.
std::optional<std::size_t> PlanScheduler::best_design_so_far() const {
  const auto sort_key = [](const DesignState& d) {
    return std::tuple(d.estimate_cost_per_year(), d.unavailability, d.design_index);
  };
  const DesignState* best = nullptr;
  for (const auto& design : design_states_) {
    if (!design->is_contender() || design->block_count() == 0 || design->awaits_event_verdict())
      continue;
    const bool seems_feasible = std::ranges::all_of(
        find_limited_figures(settings_, *design->result, screening_error_probability_),
        [](const LimitedFigure& limited) { return limited.figure.value <= limited.limit; });
    if (seems_feasible && (best == nullptr || sort_key(*design) < sort_key(*best)))
      best = design.get();
  }
  return best == nullptr ? std::nullopt : std::optional(best->design_index);
}

double PlanScheduler::unavailability_variance(std::size_t design) const {
  const auto& values = design_states_[design]->result->block_means().rare_event_or_plain_means(
      0, ComparedMeasure::unavailability);
  return compute_sequential_test_statistic(values, values.size(), 0.0).term_variance *
         kRunsPerBlock;
}

}  // namespace nines
