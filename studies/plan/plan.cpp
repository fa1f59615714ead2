#include <algorithm>
#include <cmath>
#include <limits>
#include <stdexcept>
#include <tuple>

#include <fmt/format.h>

#include "engine/statistics/confidence_interval.hpp"
#include "studies/estimate/measures.hpp"
#include "studies/plan/plan_design.hpp"
#include "studies/rare_events/combine.hpp"
#include "studies/run/stopping.hpp"
#include "studies/study/bounds.hpp"

namespace nines {
namespace {

constexpr double kScreeningBlocks = 10.0;       // first-stage sample size n0, for one-year runs
constexpr std::uint64_t kMinNonzeroRuns = 100;  // needed before a partial sum alone may decide
// needed before a partial sum alone may compare costs
constexpr std::size_t kMinDifferingBlocks = 20;

/// Returns the number of runs in which `measure` was not zero.
std::uint64_t count_nonzero_runs(const RunsSummary& summary, std::size_t service,
                                 ComparedMeasure measure) {
  const ServiceSummary& s = summary.services[service];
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
  std::uint64_t runs = 0;  // the maximum over the groups
  for (const GroupSummary& group : summary.groups)
    runs = std::max(runs, group.write_loss_events.runs_added);
  return runs;
}

/// Returns how many runs inform the estimate of `measure`: the non-zero plain runs or, with
/// branches, the effective sample size, because nearly every run then contributes a little.
double count_effective_runs(const DesignResult& result, std::size_t service,
                            ComparedMeasure measure) {
  const CampaignOutcome& outcome = result.outcome();
  if (!result.series().has_branches())
    return static_cast<double>(count_nonzero_runs(outcome.summary, service, measure));
  const ServiceSummary& s = outcome.branches->services[service];
  if (measure == ComparedMeasure::outages_per_year) return effective_sample_size(s.outage_counts);
  if (measure == ComparedMeasure::failed_requests_per_year)
    return effective_sample_size(s.failed_requests);
  if (measure != ComparedMeasure::lost_writes_per_year) return effective_sample_size(s.downtime);
  PairSums lost;
  for (const GroupSummary& group : outcome.branches->groups) lost.merge(group.lost_writes);
  return effective_sample_size(lost);
}

/// True while the chosen design's downtime is undersampled and its branches took less than 1 s.
bool needs_more_branches(const DesignResult& result) {
  const CampaignOutcome& outcome = result.outcome();
  constexpr std::uint64_t kExtraEffort_us = 1'000'000;
  return result.series().has_branches() && outcome.branches->events < kExtraEffort_us &&
         std::ranges::any_of(outcome.branches->services, [](const ServiceSummary& s) {
           return s.downtime.x > 0 && effective_sample_size(s.downtime) < kMinNonzeroRuns;
         });
}

/// True if rare-event sampling found harm that the plain runs missed and that may change a verdict.
bool has_rare_harm(const Estimates& estimates) {
  constexpr double kMinRelativeHarm = 0.01;  // unobserved harm, as a share of the estimate
  const auto service_has_harm = [](const ServiceEstimates& s) {
    return s.unsampled_unavailability > kMinRelativeHarm * s.unavailability.value ||
           (s.failed_requests_per_year &&
            s.unsampled_requests_per_year > kMinRelativeHarm * s.failed_requests_per_year->value);
  };
  const auto group_has_harm = [](const GroupEstimates& g) {
    return g.losses && g.losses->unsampled_writes_per_year >
                           kMinRelativeHarm * g.losses->lost_writes_per_year.value;
  };
  return uses_branches(estimates) || std::ranges::any_of(estimates.services, service_has_harm) ||
         std::ranges::any_of(estimates.groups, group_has_harm);
}

/// Returns the assumed size of a write loss that no run has observed: the writes offered during the
/// longest mean repair time or the longest mean replication lag, whichever is longer.
double assumed_writes_per_loss(const System& system,
                               const CompiledGroup::ReplicationMeasures& replication,
                               double horizon_s) {
  const double assumed_s =
      std::min(std::max(system.longest_mean_repair_s, replication.max_mean_lag_s), horizon_s);
  double loss = 0.0;
  for (const WriteSource& writes : replication.writes) {
    loss += writes.offered_per_s * writes.write_share * assumed_s;
  }
  return loss;
}

/// Returns the yearly lost writes of all groups. The upper limit is finite even with no losses.
Estimate estimate_total_lost_writes(const System& system, const Estimates& estimates,
                                    const RunsSummary& summary, double confidence) {
  const double horizon_s = summary.observed_s / static_cast<double>(summary.runs);
  Estimate total{0.0, 0.0, 0.0};
  for (const GroupEstimates& group : estimates.groups) {
    const auto& losses = group.losses;
    if (!losses || !losses->has_write_rate) continue;
    const auto compiled = std::ranges::find(system.groups, group.name, &CompiledGroup::name);
    Estimate group_loss = losses->lost_writes_per_year;
    if (!std::isfinite(group_loss.high)) {
      group_loss.high = zero_event_upper_bound(summary.runs, confidence) * kYear_s / horizon_s *
                        assumed_writes_per_loss(system, *compiled->replication, horizon_s);
      group_loss.high = std::max(group_loss.high, group_loss.value);
    }
    total = {total.value + group_loss.value, total.low + group_loss.low,
             total.high + group_loss.high};
  }
  return total;
}

bool has_priced_losses(const CompiledCosts& costs) {
  const auto is_price = [](double price) { return price > 0; };
  return costs.lost_write_cost > 0 || std::ranges::any_of(costs.downtime_cost_per_s, is_price) ||
         std::ranges::any_of(costs.failed_request_cost, is_price);
}

/// Upper limit on how often a design is tested; its block count grows by a quarter each time.
constexpr double kMaxInterimTests = 100.0;
/// Share of a test's error probability for interim confidence intervals; partial sums get the rest.
constexpr double kIntervalErrorShare = 0.1;

/// The outcome of testing a measure against its bound.
enum class BoundSide : unsigned char { undecided, satisfied, violated };

/// Tests a design's confidence intervals against bounds, at a one-sided error rate. The intervals
/// cost more to compute than a partial sum, so they are computed on first use.
class IntervalTest {
 public:
  IntervalTest(const DesignResult& result, double error_rate)
      : result_(result), error_rate_(error_rate) {}

  BoundSide classify(std::size_t service, ComparedMeasure measure, double bound) {
    const std::optional<Estimate> e = estimate_for(service, measure);
    return !e                 ? BoundSide::undecided
           : e->high <= bound ? BoundSide::satisfied
           : e->low >= bound  ? BoundSide::violated
                              : BoundSide::undecided;
  }
  /// Tests a measure that has no per-block values, using all its intervals and the tolerance.
  BoundSide classify(const MeasureBound& overall_bound) {
    const auto bound_estimates = estimates_for_bound(overall_bound, estimates());
    if (bound_estimates.empty()) {
      throw std::invalid_argument(
          fmt::format("'objectives' bound {}, and a design has none", overall_bound.measure));
    }
    bool all_meet = true;
    for (const auto& [service_bound, e] : bound_estimates) {
      const MeasureBound& bound = *service_bound;
      // Negate lower limits, so that smaller is always better.
      const double sign = bound.is_minimum ? -1.0 : 1.0;
      const double best = !e ? 0.0 : sign * (bound.is_minimum ? e->high : e->low);
      const double worst = !e ? 0.0 : sign * (bound.is_minimum ? e->low : e->high);
      if (e && best > sign * bound.limit && worst > sign * bound.limit + bound.tolerance) {
        return BoundSide::violated;
      }
      all_meet = all_meet && e && worst <= sign * bound.limit + bound.tolerance;
    }
    return all_meet ? BoundSide::satisfied : BoundSide::undecided;
  }

 private:
  const Estimates& estimates() {
    if (estimates_) return *estimates_;
    const CompiledDesign& design = result_.compiled();
    Campaign adjusted = design.campaign;
    adjusted.confidence = 1.0 - 2.0 * error_rate_;
    return estimates_.emplace(estimate(*design.system, adjusted, result_.outcome(), Detail::means));
  }
  /// Returns the estimate that a bound applies to. Lost writes are summed over all groups.
  std::optional<Estimate> estimate_for(std::size_t service, ComparedMeasure measure) {
    const System& system = *result_.compiled().system;
    if (measure == ComparedMeasure::lost_writes_per_year) {
      return estimate_total_lost_writes(system, estimates(), result_.summary(),
                                        1.0 - 2.0 * error_rate_);
    }
    return compared_estimate(estimates(), service, measure);
  }

  const DesignResult& result_;
  double error_rate_;
  std::optional<Estimates> estimates_;
};

}  // namespace

/// Returns the number of feasibility tests of a design: one for each bound on each service or
/// group, and one for each RTO or RPO. Throws `InvalidDesign` if a bound applies to nothing.
double PlanScheduler::count_constraints(const DesignResult& result) const {
  const System& system = *result.compiled().system;
  double constraints = 0.0;
  for (const MeasureBound& bound : settings_.bounds) {
    const std::optional<ComparedMeasure> measure = find_block_measure(bound.measure);
    double subjects =
        measure ? 0.0 : static_cast<double>(result.compiled().topology->groups.size());
    for (const CompiledService& service : system.services) {
      subjects +=
          !service.parent && (!measure || has_measure(system, service, *measure)) ? 1.0 : 0.0;
    }
    if (subjects == 0.0) {
      const std::string message = fmt::format(
          "'objectives' bound {}, which it does not have: a workload says how many requests and "
          "writes there are",
          bound.measure);
      throw InvalidDesign(message, message);
    }
    constraints += subjects;
  }
  const MeasureOptions& options = result.compiled().campaign.measure_options;
  return constraints + static_cast<double>(recovery_objectives(options).size());
}

double PlanScheduler::add_design(std::size_t d, std::string& currency) {
  DesignState& design = *states_.emplace_back(std::make_unique<DesignState>());
  design.index = d;
  double constraints = 0.0;
  try {
    design.result = std::make_unique<DesignResult>(designs_.get(d), settings_.max_runs);
    const CompiledCosts& costs = design.result->compiled().system->costs;
    if (costs.has_prices() && currency.empty()) currency = costs.currency;
    if (costs.has_prices() && costs.currency != currency) {
      throw std::invalid_argument(
          fmt::format("design {} ({}) has prices in {}, others in {}; expected one currency", d + 1,
                      designs_.study().label(d), costs.currency, currency));
    }
    constraints = count_constraints(*design.result);
  } catch (const InvalidDesign& error) {
    design.result.reset();
    design.mark_infeasible(error.is_never_available() ? "unavailability" : "");
    design.invalid_reason = error.reason();
    if (first_invalid_reason_.empty()) first_invalid_reason_ = error.what();
    return 0.0;
  }
  design.result->request_blocks(screening_blocks_);
  const System& system = *design.result->compiled().system;
  const CompiledCosts& costs = system.costs;
  has_random_costs_ = has_random_costs_ || !costs.repairs.empty() || !costs.accrued_costs.empty() ||
                      has_priced_losses(costs);
  design.fully_scaled_cost = design.fixed_cost = fixed_cost_per_year(system);
  for (const auto& [component, per_s] : costs.purchases)
    design.fully_scaled_cost += per_s * kYear_s;
  return constraints;
}

PlanScheduler::PlanScheduler(DesignCache& designs,
                             std::function<void(const PlanProgress&)> on_progress)
    : designs_(designs), on_progress_(std::move(on_progress)), settings_(designs.study().plan) {
  designs_.enable_plan_mode();
  settings_.max_runs = designs_.max_runs();
  // A run of n years counts as n runs, so longer runs need fewer screening blocks.
  screening_blocks_ = static_cast<std::uint32_t>(
      std::max(2.0, std::ceil(kScreeningBlocks / designs_.plan_horizon().year_count())));
  std::string currency;
  double constraints = 0.0;
  double min_fixed_cost = 0.0;  // the smallest positive `fully_scaled_cost`
  for (std::size_t d = 0; d < designs.study().designs.size(); ++d) {
    constraints += add_design(d, currency);
    const double cost = states_.back()->fully_scaled_cost;
    if (cost > 0 && (min_fixed_cost == 0.0 || cost < min_fixed_cost)) min_fixed_cost = cost;
  }
  if (std::ranges::none_of(states_, [](const auto& d) { return d->is_valid(); })) {
    throw std::invalid_argument(states_.size() == 1 ? first_invalid_reason_
                                                    : "no design works: " + first_invalid_reason_);
  }
  const auto prices_losses = [](const auto& d) {
    return d->is_valid() && has_priced_losses(d->result->compiled().system->costs);
  };
  // If losses have a price, the plan can minimise cost without any objective.
  if (constraints == 0.0 && std::ranges::any_of(states_, prices_losses)) constraints = 1.0;
  if (constraints == 0.0) {
    throw std::invalid_argument(
        "there is nothing to meet: the study has no 'objectives', and its topology none, "
        "either\nhint: write objectives: {availability: 99.95 %}");
  }
  if (currency.empty()) {
    throw std::invalid_argument(
        "nothing has a price, so no design is the cheapest\nhint: write cost: {buy: 4000 USD, "
        "run: 90 USD/month} in types, components or parts");
  }
  if (settings_.cost_tolerance_text.find(currency) == std::string::npos &&
      !settings_.cost_tolerance_text.empty()) {
    throw std::invalid_argument(fmt::format("'cost_tolerance' is \"{}\", and prices are in {}",
                                            settings_.cost_tolerance_text, currency));
  }
  cost_tolerance_ = settings_.cost_tolerance > 0 ? settings_.cost_tolerance : 0.01 * min_fixed_cost;
  if (has_random_costs_ && cost_tolerance_ == 0.0) {
    throw std::invalid_argument(
        "no design has a cost that is sure, so there is no telling which differences matter\nhint: "
        "write plan: {cost_tolerance: 100 USD/y}");
  }
  const double alpha = 1.0 - settings_.confidence;
  const double cost_alpha = has_random_costs_ ? 0.5 * alpha : 0.0;
  // Screening gets a quarter of the error probability for feasibility.
  screening_error_rate_ = 0.25 * (alpha - cost_alpha) / constraints;
  feasibility_error_rate_ = 0.75 * (alpha - cost_alpha) / constraints;
  comparison_error_rate_ = cost_alpha / std::max(1.0, static_cast<double>(states_.size()) - 1.0);
}

PlanScheduler::~PlanScheduler() = default;

std::optional<Assignment> PlanScheduler::next_assignment(std::uint32_t max_blocks) {
  if (is_done_) return std::nullopt;
  for (const auto& design : states_) {
    if (!design->is_valid()) continue;
    const auto design_index = static_cast<std::uint32_t>(design->index);
    if (const auto assignment = design->result->next_assignment(design_index, max_blocks))
      return assignment;
  }
  return std::nullopt;
}

void PlanScheduler::add_blocks(std::vector<StoredBlock> blocks) {
  for (const StoredBlock& block : blocks) states_[block.design]->result->add_block(block);
  const bool is_round_complete =
      std::ranges::all_of(states_, [](const std::unique_ptr<DesignState>& design) {
        return !design->is_valid() || !design->result->has_pending_blocks();
      });
  if (!is_round_complete || is_done_) return;
  evaluate_round();
  if (!on_progress_) return;
  PlanProgress progress;
  progress.total_designs = states_.size();
  for (const auto& design : states_) {
    progress.runs += design->is_valid() ? design->result->summary().runs : 0;
    progress.contenders += design->is_contender() ? 1 : 0;
  }
  on_progress_(progress);
}

void PlanScheduler::evaluate_round() {
  for (const auto& design : states_) {
    if (!design->is_valid()) continue;
    const System& system = *design->result->compiled().system;
    design->unavailability = 0.0;
    for (std::size_t s = 0; s < system.services.size(); ++s) {
      if (system.services[s].parent) continue;
      const std::vector<double>& block_means =
          design->result->series().preferred_means(s, ComparedMeasure::unavailability);
      const double sum = compute_partial_sum(block_means, block_means.size(), 0.0).sum;
      design->unavailability =
          std::max(design->unavailability, sum / static_cast<double>(block_means.size()));
    }
    design->cost = design->estimated_cost();
    design->cached_cost_interval.reset();
    if (design->verdict == DesignVerdict::undecided) test_feasibility(*design);
  }
  // Short outages may hide rare long ones, so check the cheapest feasible design for rare causes
  // before it eliminates other designs.
  DesignState* best = nullptr;
  for (const auto& design : states_) {
    if (design->verdict == DesignVerdict::feasible &&
        (best == nullptr || design->cost < best->cost))
      best = design.get();
  }
  if (best != nullptr && (switch_to_branches_if_needed(*best) || start_rare_cause_check(*best)))
    return;
  eliminate_by_cost();
  schedule_next_round();
}

/// Checks a design for rare causes of harm and, if they matter, tests it again on its branches.
/// Returns true if the caller must wait for the next round.
bool PlanScheduler::start_rare_cause_check(DesignState& design) {
  DesignResult& result = *design.result;
  if (!samples_rare_events(result.compiled().campaign.sampling) || result.follows_branches())
    return false;
  result.check_rare_causes();
  if (result.has_pending_blocks()) return true;
  if (!result.outcome().branches || !has_rare_harm(result.estimates(Detail::means))) return false;
  result.follow_branches();
  design.verdict = DesignVerdict::undecided;
  // No blocks are pending that would trigger the next round, so evaluate it now.
  if (!result.has_pending_blocks()) evaluate_round();
  return true;
}

/// Switches a design to rare-event sampling if plain runs would need too long to estimate its
/// downtime or losses. Returns true if it switched.
bool PlanScheduler::switch_to_branches_if_needed(DesignState& design) {
  DesignResult& result = *design.result;
  const auto& [topology, system, campaign, warm_up] = result.compiled();
  if (!samples_rare_events(campaign.sampling) || result.has_started_rare_check() ||
      design.plain_runs_suffice)
    return false;
  const bool losses_matter = system->costs.lost_write_cost > 0 ||
                             std::ranges::any_of(settings_.bounds, [](const MeasureBound& bound) {
                               return is_loss_measure(bound.measure);
                             });
  design.plain_runs_suffice = !(losses_matter && has_rare_losses(*system, result.summary())) &&
                              runs_for_default_precision(*system, campaign, result.summary(),
                                                         topology.get()) <= kMaxInitialPlainRuns;
  if (design.plain_runs_suffice) return false;
  result.follow_branches();
  design.verdict = DesignVerdict::undecided;
  return true;
}

/// Returns true if enough asset lifetimes are free of RTO and RPO violations, and marks the design
/// infeasible if significantly too few are. Each interim test gets an equal share of the error.
bool PlanScheduler::test_recovery_objectives(DesignState& design) const {
  const CompiledDesign& compiled = design.result->compiled();
  const double confidence = 1.0 - 2.0 * feasibility_error_rate_ / kMaxInterimTests;
  const double required = settings_.min_violation_free_share;
  bool all_meet = true;
  for (const RecoveryObjective& objective :
       recovery_objectives(compiled.campaign.measure_options)) {
    const Estimate met = estimate_violation_free_share(compiled, design.result->summary(),
                                                       objective.kind, confidence);
    if (met.high < required) {
      design.mark_infeasible(objective.name);
      return false;
    }
    all_meet = all_meet && met.low >= required - settings_.tolerance * (1.0 - required);
  }
  return all_meet;
}

/// Marks a design feasible if all tests pass, and infeasible if one fails. Screening uses only
/// confidence intervals, which decide clear cases much sooner than partial sums do.
void PlanScheduler::test_feasibility(DesignState& design) {
  const CompiledDesign& compiled = design.result->compiled();
  const bool is_screening = design.result->merged_blocks() <= screening_blocks_;
  IntervalTest stage_test(*design.result,
                          is_screening ? screening_error_rate_ : feasibility_error_rate_);
  IntervalTest interim_test(*design.result,
                            kIntervalErrorShare * feasibility_error_rate_ / kMaxInterimTests);
  const auto test_bound = [&](std::size_t s, ComparedMeasure measure,
                              const MeasureBound& service_bound) {
    const std::vector<double>& values = design.result->series().preferred_means(s, measure);
    const PartialSum partial = compute_partial_sum(values, values.size(), service_bound.limit);
    const double half_width =
        is_screening
            ? 0.0
            : continuation_half_width(partial, service_bound.tolerance,
                                      (1.0 - kIntervalErrorShare) * feasibility_error_rate_);
    BoundSide side = partial.sum <= -half_width  ? BoundSide::satisfied
                     : partial.sum >= half_width ? BoundSide::violated
                                                 : BoundSide::undecided;
    const bool has_enough_runs =
        !is_screening && count_effective_runs(*design.result, s, measure) >= kMinNonzeroRuns;
    if (side != BoundSide::undecided && !has_enough_runs &&
        stage_test.classify(s, measure, service_bound.limit) != side) {
      side = BoundSide::undecided;
    }
    // Rare, large values slow down the partial sum; an interim interval decides clear cases.
    if (side == BoundSide::undecided && !is_screening)
      side = interim_test.classify(s, measure, service_bound.limit);
    return side;
  };
  bool all_meet = test_recovery_objectives(design);
  if (design.verdict == DesignVerdict::infeasible) return;
  for (const MeasureBound& bound : settings_.bounds) {
    const std::optional<ComparedMeasure> measure = find_block_measure(bound.measure);
    if (!measure) {
      const BoundSide side = (is_screening ? stage_test : interim_test).classify(bound);
      all_meet = all_meet && side == BoundSide::satisfied;
      if (side == BoundSide::violated) return design.mark_infeasible(bound.measure);
      continue;
    }
    for (std::size_t s = 0; s < compiled.system->services.size(); ++s) {
      const CompiledService& service = compiled.system->services[s];
      if (service.parent || !has_measure(*compiled.system, service, *measure)) continue;
      const MeasureBound& service_bound = bound.for_service(service.name);
      const BoundSide side = test_bound(s, *measure, service_bound);
      if (side == BoundSide::violated) return design.mark_infeasible(bound.measure);
      const std::optional<MeasureBound> request_bound =
          bound_on_failed_requests(*design.result, s, service_bound);
      const BoundSide request_side =
          request_bound ? test_bound(s, ComparedMeasure::failed_requests_per_year, *request_bound)
                        : BoundSide::satisfied;
      if (request_side == BoundSide::violated)
        return design.mark_infeasible(kRequestAvailabilityKey);
      all_meet = all_meet && side == BoundSide::satisfied && request_side == BoundSide::satisfied;
    }
  }
  if (all_meet) design.verdict = DesignVerdict::feasible;
}

/// Returns false once the common blocks show that `a` is not cheaper than `b`. If few blocks
/// differ, the test allows for unobserved costs. While few runs have random costs, it compares the
/// two confidence intervals. Later it bounds the share of differing runs (Clopper-Pearson), and
/// assumes that each differs by the largest cost of any run so far.
bool PlanScheduler::may_be_cheaper(DesignState& a, DesignState& b) {
  // Break ties by lower downtime, so that the order of the levels does not matter.
  const auto wins_tie = [&] {
    return std::pair(a.unavailability, a.index) < std::pair(b.unavailability, b.index);
  };
  if (!has_random_costs_) return a.cost != b.cost ? a.cost < b.cost : wins_tie();
  const std::size_t blocks = std::min(a.random_costs().size(), b.random_costs().size());
  const double fixed_difference = a.fixed_cost - b.fixed_cost;
  std::vector<double> differences;
  std::size_t differing_blocks = 0;
  for (std::size_t i = 0; i < blocks; ++i) {
    const double random_difference = a.random_costs()[i] - b.random_costs()[i];
    differing_blocks += random_difference != 0.0 ? 1 : 0;
    differences.push_back(fixed_difference + random_difference);
  }
  const PartialSum partial = compute_partial_sum(differences, blocks, 0.0);
  const auto is_cheaper_by_sign = [&] {
    return partial.sum < 0.0 || (partial.sum == 0.0 && wins_tie());
  };
  if (differing_blocks < kMinDifferingBlocks) {
    const auto nonzero_runs = [](const DesignState& design) {
      return count_nonzero_runs(design.result->summary(), 0, ComparedMeasure::cost_per_year);
    };
    if (std::min(nonzero_runs(a), nonzero_runs(b)) < kMinNonzeroRuns)
      return cost_interval(a).low < cost_interval(b).high;
    double max_run_cost = 0.0;
    for (const DesignState* design : {&a, &b}) {
      const RunsSummary& summary = design->result->summary();
      const double years = summary.observed_s / kYear_s / static_cast<double>(summary.runs);
      max_run_cost = std::max(max_run_cost, summary.costs.total.max_x / years);
    }
    // Runs are independent, so P(a run differs) = 1 - (1 - P(a block differs))^(1/kRunsPerBlock).
    const double max_differing_share =
        estimate_proportion(static_cast<double>(differing_blocks), partial.count,
                            1.0 - 2.0 * comparison_error_rate_)
            .high;
    const double unobserved_cost =
        -std::expm1(std::log1p(-max_differing_share) / kRunsPerBlock) * max_run_cost;
    const double mean = partial.sum / partial.count;
    return unobserved_cost < cost_tolerance_ ? is_cheaper_by_sign() : mean < unobserved_cost;
  }
  // A t-test decides large cost differences sooner than the sequential test does.
  if (differing_blocks >= kMinNonzeroRuns) {
    const double critical_value = t_critical_value(
        1.0 - 2.0 * kIntervalErrorShare * comparison_error_rate_ / kMaxInterimTests,
        partial.count - 1.0);
    if (partial.sum >= critical_value * std::sqrt(partial.variance * partial.count)) return false;
  }
  const double half_width = continuation_half_width(
      partial, cost_tolerance_, (1.0 - kIntervalErrorShare) * comparison_error_rate_);
  // Once the continuation region has closed, the sign of the partial sum decides.
  if (half_width == 0.0 && partial.sum == 0.0) return wins_tie();
  return partial.sum < half_width;
}

/// Returns the yearly cost of `a` minus that of `b`, over their common blocks only. A block that
/// only one design has simulated may contain an expensive failure that would hit both.
double PlanScheduler::yearly_cost_difference(const DesignState& a, const DesignState& b) const {
  // Branches include rare losses that plain runs miss, so compare only blocks of the same kind.
  const bool same_sampling = a.result->series().has_branches() == b.result->series().has_branches();
  const auto costs_of = [&](const DesignState& design) -> const std::vector<double>& {
    return same_sampling ? design.random_costs()
                         : design.result->series().plain_means(0, ComparedMeasure::cost_per_year);
  };
  const std::size_t blocks = std::min(costs_of(a).size(), costs_of(b).size());
  if (!has_random_costs_ || blocks == 0) return a.cost - b.cost;
  double random_difference = 0.0;
  for (std::size_t i = 0; i < blocks; ++i) random_difference += costs_of(a)[i] - costs_of(b)[i];
  return a.fixed_cost - b.fixed_cost + random_difference / static_cast<double>(blocks);
}

const Estimate& PlanScheduler::cost_interval(DesignState& design) const {
  if (!design.cached_cost_interval) {
    const CompiledDesign& compiled = design.result->compiled();
    Campaign adjusted = compiled.campaign;
    adjusted.confidence = 1.0 - 2.0 * comparison_error_rate_;
    const auto costs =
        estimate(*compiled.system, adjusted, design.result->outcome(), Detail::means).costs;
    design.cached_cost_interval = costs ? costs->total : Estimate{0.0, 0.0, 0.0};
  }
  return *design.cached_cost_interval;
}

void PlanScheduler::eliminate_by_cost() {
  for (const auto& a : states_) {
    if (!a->is_contender()) continue;
    for (const auto& b : states_) {
      if (a == b || b->verdict != DesignVerdict::feasible || may_be_cheaper(*a, *b)) continue;
      a->verdict = DesignVerdict::costs_more;
      break;
    }
  }
}

/// Requests more blocks for the cheapest contender while it is undecided, then for the designs that
/// may still be cheaper. Skips undecided designs at the run limit, which makes the result
/// inconclusive. Ends the plan if there is nothing to request.
void PlanScheduler::schedule_next_round() {
  DesignState* cheapest = nullptr;
  std::vector<DesignState*> others;
  std::vector<DesignState*> at_run_limit;
  for (const auto& design : states_) {
    if (!design->is_contender()) continue;
    if (design->verdict == DesignVerdict::undecided && !design->is_below_run_limit()) {
      at_run_limit.push_back(design.get());
    } else if (cheapest == nullptr || design->cost < cheapest->cost) {
      if (cheapest != nullptr) others.push_back(cheapest);
      cheapest = design.get();
    } else {
      others.push_back(design.get());
    }
  }
  const auto request_more = [&](DesignState& design, std::uint32_t total_blocks) {
    if (!switch_to_branches_if_needed(design)) design.result->request_blocks(total_blocks);
    return design.result->has_pending_blocks();
  };
  const auto next_block_count = [](const DesignState& design) {
    return static_cast<std::uint32_t>(next_precision_check(design.result->merged_blocks()));
  };
  bool has_work = false;
  if (cheapest != nullptr && cheapest->verdict == DesignVerdict::undecided) {
    has_work = request_more(*cheapest, next_block_count(*cheapest));
  } else if (cheapest != nullptr) {
    // The cheapest design is feasible, but others may still be cheaper. Designs with fewer blocks
    // catch up first, so that there are common blocks to compare.
    for (DesignState* design : others) {
      if (design->result->merged_blocks() < cheapest->result->merged_blocks()) {
        has_work = request_more(*design, cheapest->result->merged_blocks()) || has_work;
      } else {
        has_work = request_more(*cheapest, next_block_count(*cheapest)) || has_work;
        has_work = request_more(*design, next_block_count(*design)) || has_work;
      }
    }
  }
  if (!has_work && cheapest != nullptr && needs_more_branches(*cheapest->result)) {
    has_work = request_more(*cheapest, next_block_count(*cheapest));
  }
  if (has_work) return;
  is_done_ = true;
  hit_run_limit_ = !at_run_limit.empty() || !others.empty();
  chosen_ = cheapest != nullptr ? cheapest->index : best_guess();
}

/// Returns the cheapest contender whose point estimates meet the objectives, or nullopt.
std::optional<std::size_t> PlanScheduler::best_guess() const {
  const auto sort_key = [](const DesignState& d) {
    return std::tuple(d.estimated_cost(), d.unavailability, d.index);
  };
  const DesignState* best = nullptr;
  for (const auto& design : states_) {
    if (!design->is_contender() || design->result->merged_blocks() == 0) continue;
    const CompiledDesign& compiled = design->result->compiled();
    bool seems_feasible = true;
    for (const RecoveryObjective& objective :
         recovery_objectives(compiled.campaign.measure_options)) {
      seems_feasible =
          seems_feasible && estimate_violation_free_share(compiled, design->result->summary(),
                                                          objective.kind, settings_.confidence)
                                    .value >= settings_.min_violation_free_share;
    }
    for (const MeasureBound& bound : settings_.bounds) {
      const std::optional<ComparedMeasure> measure = find_block_measure(bound.measure);
      if (!measure) {
        for (const auto& [service_bound, e] :
             estimates_for_bound(bound, design->result->estimates(Detail::means))) {
          const bool is_within_limit = !e || (bound.is_minimum ? e->value >= service_bound->limit
                                                               : e->value <= service_bound->limit);
          seems_feasible = seems_feasible && is_within_limit;
        }
        continue;
      }
      const auto& services = compiled.system->services;
      for (std::size_t s = 0; s < services.size(); ++s) {
        if (services[s].parent || !has_measure(*compiled.system, services[s], *measure)) continue;
        const std::vector<double>& values = design->result->series().preferred_means(s, *measure);
        seems_feasible =
            seems_feasible &&
            compute_partial_sum(values, values.size(), bound.for_service(services[s].name).limit)
                    .sum <= 0.0;
      }
    }
    if (seems_feasible && (best == nullptr || sort_key(*design) < sort_key(*best)))
      best = design.get();
  }
  return best == nullptr ? std::nullopt : std::optional(best->index);
}

double PlanScheduler::unavailability_variance(std::size_t design) const {
  const auto& values =
      states_[design]->result->series().preferred_means(0, ComparedMeasure::unavailability);
  return compute_partial_sum(values, values.size(), 0.0).variance * kRunsPerBlock;
}

}  // namespace nines
