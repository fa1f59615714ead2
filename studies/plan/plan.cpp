#include <algorithm>
#include <cmath>
#include <limits>
#include <stdexcept>
#include <tuple>

#include <fmt/format.h>

#include "engine/statistics/interval.hpp"
#include "studies/estimate/measures.hpp"
#include "studies/plan/plan_design.hpp"
#include "studies/rare_events/combine.hpp"
#include "studies/run/stopping.hpp"
#include "studies/study/bounds.hpp"

namespace nines {
namespace {

constexpr double kScreeningBlocks = 10.0;     // n0 of the procedures, of runs of a year
constexpr std::uint64_t kFewestRuns = 100;    // that earned of a measure, before a walk decides
constexpr std::size_t kFewestWithCosts = 20;  // whose costs differ by chance, likewise

/// How many runs earned anything of a measure.
std::uint64_t runs_that_earned(const RunsSummary& summary, std::size_t service, Compared measure) {
  const ServiceSummary& s = summary.services[service];
  switch (measure) {
    case Compared::unavailability:
      return s.runs_with_downtime;
    case Compared::outages_per_year:
      return s.runs_with_outage;
    case Compared::failed_requests_per_year:
      return s.unserved.added;
    case Compared::cost_per_year:
      return summary.costs.all.added;
    case Compared::lost_writes_per_year:
      break;
  }
  std::uint64_t runs = 0;  // of the group that had most of them
  for (const GroupSummary& group : summary.groups) runs = std::max(runs, group.losses.added);
  return runs;
}

/// The same of the runs whose blocks are judged. With branches nearly all earn a little: those
/// count that make most of the sum.
double runs_that_tell(const DesignResult& result, std::size_t service, Compared measure) {
  const Outcome& outcome = result.outcome();
  if (!result.series().has_branches())
    return static_cast<double>(runs_that_earned(outcome.summary, service, measure));
  const ServiceSummary& s = outcome.branches->services[service];
  if (measure == Compared::outages_per_year) return effective_sample_size(s.counts);
  if (measure == Compared::failed_requests_per_year) return effective_sample_size(s.unserved);
  if (measure != Compared::lost_writes_per_year) return effective_sample_size(s.down);
  PairSums lost;
  for (const GroupSummary& group : outcome.branches->groups) lost.merge(group.lost_writes);
  return effective_sample_size(lost);
}

/// The figures of the chosen design are worth a second of effort beyond the decision.
bool has_few_branches(const DesignResult& result) {
  const Outcome& outcome = result.outcome();
  constexpr std::uint64_t kEffort_us = 1'000'000;
  return result.series().has_branches() && outcome.branches->events < kEffort_us &&
         std::ranges::any_of(outcome.branches->services, [](const ServiceSummary& s) {
           return s.down.x > 0 && effective_sample_size(s.down) < kFewestRuns;
         });
}

/// Whether the plain runs of a checked design lack harm that could change a decision.
bool has_rare_harm(const Estimates& estimates) {
  constexpr double kMatters = 0.01;  // of a figure
  const auto in_service = [](const ServiceEstimates& s) {
    return s.unseen_unavailability > kMatters * s.unavailability.value ||
           (s.failed_requests_per_year &&
            s.unseen_requests_per_year > kMatters * s.failed_requests_per_year->value);
  };
  const auto in_group = [](const GroupEstimates& g) {
    return g.losses &&
           g.losses->unseen_writes_per_year > kMatters * g.losses->lost_writes_per_year.value;
  };
  return uses_branches(estimates) || std::ranges::any_of(estimates.services, in_service) ||
         std::ranges::any_of(estimates.groups, in_group);
}

/// The largest that one loss of writes of a group may be taken for, where none was seen: what is
/// offered in the longest mean repair, as with outages, or while its copies lag.
double assumed_loss(const System& system, const CompiledGroup::Copies& copies, double horizon_s) {
  const double assumed_s =
      std::min(std::max(system.longest_mean_repair_s, copies.longest_lag_s), horizon_s);
  double loss = 0.0;
  for (const CompiledWrites& writes : copies.writes) {
    loss += writes.offered_per_s * writes.share * assumed_s;
  }
  return loss;
}

/// Lost writes of all groups a year, also where a group has lost none yet.
Estimate lost_writes(const System& system, const Estimates& estimates, const RunsSummary& summary,
                     double confidence) {
  const double horizon_s = summary.observed_s / static_cast<double>(summary.runs);
  Estimate all{0.0, 0.0, 0.0};
  for (const GroupEstimates& group : estimates.groups) {  // those that tell anything
    const auto& losses = group.losses;
    if (!losses || !losses->counted) continue;
    const auto compiled = std::ranges::find(system.groups, group.name, &CompiledGroup::name);
    Estimate of_group = losses->lost_writes_per_year;
    if (!std::isfinite(of_group.high)) {
      of_group.high = rate_of_none(summary.runs, confidence) * kYear_s / horizon_s *
                      assumed_loss(system, *compiled->copies, horizon_s);
      of_group.high = std::max(of_group.high, of_group.value);
    }
    all = {all.value + of_group.value, all.low + of_group.low, all.high + of_group.high};
  }
  return all;
}

bool has_priced_losses(const CompiledCosts& costs) {
  const auto is_price = [](double price) { return price > 0; };
  return costs.lost_write > 0 || std::ranges::any_of(costs.downtime_per_s, is_price) ||
         std::ranges::any_of(costs.failed_request, is_price);
}

/// How often `next_round` may look at a design: at block counts that grow by a quarter.
constexpr double kMostLooks = 100.0;
/// Part of the error of a decision that intervals have, at all looks; the rest is the walk's.
constexpr double kByIntervals = 0.1;

/// On which side of a bound a measure surely is.
enum class Side : unsigned char { open, below, above };

/// Intervals of a design at one error: dearer than a walk, so made when they are asked for.
class Intervals {
 public:
  Intervals(const DesignResult& result, double beta) : result_(result), beta_(beta) {}

  Side side(std::size_t service, Compared measure, double bound) {
    const std::optional<Estimate> e = of(service, measure);
    return !e                 ? Side::open
           : e->high <= bound ? Side::below
           : e->low >= bound  ? Side::above
                              : Side::open;
  }
  /// Of a measure that is not known by block: by all of its intervals, within the tolerance.
  Side side(const Bound& of_all) {
    const auto all = estimates_under(of_all, estimates());
    if (all.empty()) {
      throw std::invalid_argument(
          fmt::format("'objectives' bound {}, and a design has none", of_all.measure));
    }
    bool all_meet = true;
    for (const auto& [own, e] : all) {
      const Bound& bound = *own;
      // Towards the bound from below, whichever side is the good one.
      const double sign = bound.at_least ? -1.0 : 1.0;
      const double best = !e ? 0.0 : sign * (bound.at_least ? e->high : e->low);
      const double worst = !e ? 0.0 : sign * (bound.at_least ? e->low : e->high);
      if (e && best > sign * bound.limit && worst > sign * bound.limit + bound.tolerance) {
        return Side::above;
      }
      all_meet = all_meet && e && worst <= sign * bound.limit + bound.tolerance;
    }
    return all_meet ? Side::below : Side::open;
  }

 private:
  const Estimates& estimates() {
    if (estimates_) return *estimates_;
    const CompiledDesign& design = result_.compiled();
    Campaign strict = design.campaign;
    strict.confidence = 1.0 - 2.0 * beta_;
    return estimates_.emplace(estimate(*design.system, strict, result_.outcome(), Detail::means));
  }
  /// As an objective takes the measure.
  std::optional<Estimate> of(std::size_t service, Compared measure) {
    const System& system = *result_.compiled().system;
    if (measure == Compared::lost_writes_per_year) {
      return lost_writes(system, estimates(), result_.summary(), 1.0 - 2.0 * beta_);
    }
    return estimate_of(estimates(), service, measure);
  }

  const DesignResult& result_;
  double beta_;
  std::optional<Estimates> estimates_;
};

}  // namespace

/// How many decisions there are to make of a design: of each bound on each service, and of each
/// objective of single runs.
double PlanLeader::checks_of(const DesignResult& result) const {
  const System& system = *result.compiled().system;
  double checks = 0.0;
  for (const Bound& bound : question_.bounds) {
    const std::optional<Compared> measure = by_block(bound.measure);
    double found = measure ? 0.0 : static_cast<double>(result.compiled().topology->groups.size());
    for (const CompiledService& service : system.services) {
      found += !service.part_of && (!measure || has(system, service, *measure)) ? 1.0 : 0.0;
    }
    if (found == 0.0) {
      const std::string why = fmt::format(
          "'objectives' bound {}, which it does not have: a workload says how many requests and "
          "writes there are",
          bound.measure);
      throw BadDesign(why, why);
    }
    checks += found;
  }
  const Questions& questions = result.compiled().campaign.questions;
  return checks + static_cast<double>(yearly_objectives(questions).size());
}

double PlanLeader::add_design(std::size_t d, std::string& currency) {
  Design& design = *states_.emplace_back(std::make_unique<Design>());
  design.number = d;
  double checks = 0.0;
  try {
    design.result = std::make_unique<DesignResult>(designs_.get(d), question_.runs_at_most);
    const CompiledCosts& costs = design.result->compiled().system->costs;
    if (costs.any() && currency.empty()) currency = costs.currency;
    if (costs.any() && costs.currency != currency) {
      throw std::invalid_argument(
          fmt::format("design {} ({}) has prices in {}, others in {}; expected one currency", d + 1,
                      designs_.study().label(d), costs.currency, currency));
    }
    checks = checks_of(*design.result);
  } catch (const BadDesign& bad) {
    design.result.reset();
    design.misses(bad.never_stands() ? "unavailability" : "");
    design.problem = bad.reason();
    if (first_problem_.empty()) first_problem_ = bad.what();
    return 0.0;
  }
  design.result->want(screening_blocks_);
  const System& system = *design.result->compiled().system;
  const CompiledCosts& costs = system.costs;
  costs_vary_ =
      costs_vary_ || !costs.repairs.empty() || !costs.rents.empty() || has_priced_losses(costs);
  design.listed_cost = design.sure_cost = sure_cost_per_year(system);
  for (const auto& [bought, per_s] : costs.purchases) design.listed_cost += per_s * kYear_s;
  return checks;
}

PlanLeader::PlanLeader(CompiledDesigns& designs, std::function<void(const Progress&)> progress)
    : designs_(designs), tell_(std::move(progress)), question_(designs.study().plan) {
  designs_.judge_as_plan();
  question_.runs_at_most = designs_.runs_at_most();
  // A run of several years tells as much as several runs.
  screening_blocks_ = static_cast<std::uint32_t>(
      std::max(2.0, std::ceil(kScreeningBlocks / designs_.plan_horizon().parts())));
  std::string currency;
  double checks = 0.0;
  double least_sure = 0.0;  // of costs that are sure, and not nothing
  for (std::size_t d = 0; d < designs.study().designs.size(); ++d) {
    checks += add_design(d, currency);
    const double sure = states_.back()->listed_cost;
    if (sure > 0 && (least_sure == 0.0 || sure < least_sure)) least_sure = sure;
  }
  if (std::ranges::none_of(states_, [](const auto& d) { return d->works(); })) {
    throw std::invalid_argument(states_.size() == 1 ? first_problem_
                                                    : "no design works: " + first_problem_);
  }
  const auto loses_money = [](const auto& d) {
    return d->works() && has_priced_losses(d->result->compiled().system->costs);
  };
  // Where losses have a price, the lowest cost is an answer without any objective.
  if (checks == 0.0 && std::ranges::any_of(states_, loses_money)) checks = 1.0;
  if (checks == 0.0) {
    throw std::invalid_argument(
        "there is nothing to meet: the study has no 'objectives', and its topology none, "
        "either\nhint: write objectives: {availability: 99.95 %}");
  }
  if (currency.empty()) {
    throw std::invalid_argument(
        "nothing has a price, so no design is the cheapest\nhint: write cost: {buy: 4000 USD, "
        "run: 90 USD/month} in types, components or parts");
  }
  if (question_.cost_tolerance_text.find(currency) == std::string::npos &&
      !question_.cost_tolerance_text.empty()) {
    throw std::invalid_argument(fmt::format("'cost_tolerance' is \"{}\", and prices are in {}",
                                            question_.cost_tolerance_text, currency));
  }
  cost_zone_ = question_.cost_tolerance > 0 ? question_.cost_tolerance : 0.01 * least_sure;
  if (costs_vary_ && cost_zone_ == 0.0) {
    throw std::invalid_argument(
        "no design has a cost that is sure, so there is no telling which differences matter\nhint: "
        "write plan: {cost_tolerance: 100 USD/y}");
  }
  const double alpha = 1.0 - question_.confidence;
  const double of_costs = costs_vary_ ? 0.5 * alpha : 0.0;
  // A quarter for the one look after screening.
  beta_screening_ = 0.25 * (alpha - of_costs) / checks;
  beta_feasible_ = 0.75 * (alpha - of_costs) / checks;
  beta_cheaper_ = of_costs / std::max(1.0, static_cast<double>(states_.size()) - 1.0);
}

PlanLeader::~PlanLeader() = default;

std::optional<Assignment> PlanLeader::assign(std::uint32_t at_most) {
  if (over_) return std::nullopt;
  for (const auto& design : states_) {
    if (!design->works()) continue;
    const auto number = static_cast<std::uint32_t>(design->number);
    if (const auto assignment = design->result->assign(number, at_most)) return assignment;
  }
  return std::nullopt;
}

void PlanLeader::take(std::vector<StoredBlock> blocks) {
  for (const StoredBlock& block : blocks) states_[block.design]->result->add(block);
  const bool round_ends = std::ranges::all_of(states_, [](const std::unique_ptr<Design>& design) {
    return !design->works() || !design->result->waits();
  });
  if (!round_ends || over_) return;
  judge();
  if (!tell_) return;
  Progress progress;
  progress.designs = states_.size();
  for (const auto& design : states_) {
    progress.runs += design->works() ? design->result->summary().runs : 0;
    progress.open += design->in_question() ? 1 : 0;
  }
  tell_(progress);
}

void PlanLeader::judge() {
  for (const auto& design : states_) {
    if (!design->works()) continue;
    const System& system = *design->result->compiled().system;
    design->down = 0.0;
    for (std::size_t s = 0; s < system.services.size(); ++s) {
      if (system.services[s].part_of) continue;
      const std::vector<double>& down = design->result->series().of(s, Compared::unavailability);
      const double sum = walk_of(down, down.size(), 0.0).sum;
      design->down = std::max(design->down, sum / static_cast<double>(down.size()));
    }
    design->cost = design->cost_so_far();
    design->strict_cost.reset();
    if (design->verdict == Verdict::open) judge_feasibility(*design);
  }
  // Short outages may hide rare long ones: no design puts others out before it is checked.
  Design* best = nullptr;
  for (const auto& design : states_) {
    if (design->verdict == Verdict::meets && (best == nullptr || design->cost < best->cost))
      best = design.get();
  }
  if (best != nullptr && (turns_to_branches(*best) || awaits_check(*best))) return;
  compare_costs();
  next_round();
}

/// Checks the rare causes of a design. If they matter, the design is judged anew by its branches.
/// Returns true if blocks are to come.
bool PlanLeader::awaits_check(Design& design) {
  DesignResult& result = *design.result;
  if (!samples_rare_events(result.compiled().campaign.sampling) || result.follows_branches())
    return false;
  result.check_rare_causes();
  if (result.waits()) return true;
  if (!result.outcome().branches || !has_rare_harm(result.estimates(Detail::means))) return false;
  result.follow_branches();
  design.verdict = Verdict::open;
  // Without new blocks, no round would end that judges it.
  if (!result.waits()) judge();
  return true;
}

/// A design whose downtime or losses plain runs would hardly ever tell is judged by its branches
/// from now on. Returns true if blocks are to come.
bool PlanLeader::turns_to_branches(Design& design) {
  DesignResult& result = *design.result;
  const auto& [topology, system, campaign, warm_up] = result.compiled();
  if (!samples_rare_events(campaign.sampling) || result.has_begun_check() || design.is_plain_enough)
    return false;
  const bool losses_count =
      system->costs.lost_write > 0 || std::ranges::any_of(question_.bounds, [](const Bound& bound) {
        return is_of_losses(bound.measure);
      });
  design.is_plain_enough =
      !(losses_count && has_rare_losses(*system, result.summary())) &&
      runs_until_known(*system, campaign, result.summary(), topology.get()) <= kPilotRuns;
  if (design.is_plain_enough) return false;
  result.follow_branches();
  design.verdict = Verdict::open;
  return true;
}

/// Returns whether enough lifetimes are free of violations of the RTO and the RPO. A design with
/// too few is out. Each look has its part of the error.
bool PlanLeader::judge_odds(Design& design) const {
  const CompiledDesign& compiled = design.result->compiled();
  const double confidence = 1.0 - 2.0 * beta_feasible_ / kMostLooks;
  const double required = question_.lifetimes_without_violation;
  bool all_meet = true;
  for (const YearlyObjective& objective : yearly_objectives(compiled.campaign.questions)) {
    const Estimate met =
        lifetimes_without_violation(compiled, design.result->summary(), objective.kind, confidence);
    if (met.high < required) {
      design.misses(objective.name);
      return false;
    }
    all_meet = all_meet && met.low >= required - question_.tolerance * (1.0 - required);
  }
  return all_meet;
}

/// Feasible if every walk says so, infeasible if one says no. After screening it is the intervals
/// alone that say so: they part what is far from the bounds at once, where walks take long.
void PlanLeader::judge_feasibility(Design& design) {
  const CompiledDesign& compiled = design.result->compiled();
  const bool screening = design.result->blocks() <= screening_blocks_;
  Intervals strict(*design.result, screening ? beta_screening_ : beta_feasible_);
  Intervals of_each_look(*design.result, kByIntervals * beta_feasible_ / kMostLooks);
  const auto side_of = [&](std::size_t s, Compared measure, const Bound& own) {
    const std::vector<double>& values = design.result->series().of(s, measure);
    const Walk walk = walk_of(values, values.size(), own.limit);
    const double edge =
        screening ? 0.0 : region(walk, own.tolerance, (1.0 - kByIntervals) * beta_feasible_);
    Side side = walk.sum <= -edge ? Side::below : walk.sum >= edge ? Side::above : Side::open;
    const bool counts = !screening && runs_that_tell(*design.result, s, measure) >= kFewestRuns;
    if (side != Side::open && !counts && strict.side(s, measure, own.limit) != side) {
      side = Side::open;
    }
    // What is far from the bound need not wait for a walk of rare and large steps.
    if (side == Side::open && !screening) side = of_each_look.side(s, measure, own.limit);
    return side;
  };
  bool all_meet = judge_odds(design);
  if (design.verdict == Verdict::misses) return;
  for (const Bound& bound : question_.bounds) {
    const std::optional<Compared> measure = by_block(bound.measure);
    if (!measure) {
      const Side side = (screening ? strict : of_each_look).side(bound);
      all_meet = all_meet && side == Side::below;
      if (side == Side::above) return design.misses(bound.measure);
      continue;
    }
    for (std::size_t s = 0; s < compiled.system->services.size(); ++s) {
      const CompiledService& service = compiled.system->services[s];
      if (service.part_of || !has(*compiled.system, service, *measure)) continue;
      const Bound& own = bound.of(service.name);
      const Side side = side_of(s, *measure, own);
      if (side == Side::above) return design.misses(bound.measure);
      const std::optional<Bound> of_requests = bound_on_failed_requests(*design.result, s, own);
      const Side by_requests =
          of_requests ? side_of(s, Compared::failed_requests_per_year, *of_requests) : Side::below;
      if (by_requests == Side::above) return design.misses(kMissedByRequests);
      all_meet = all_meet && side == Side::below && by_requests == Side::below;
    }
  }
  if (all_meet) design.verdict = Verdict::meets;
}

/// Whether a may still be cheaper than b, by what their common blocks say. Where too few blocks
/// have told them apart, bounds must that allow for what was not seen: of each alone while costs by
/// chance are few; then of the difference, which so many runs have at most (Clopper and Pearson),
/// each no more than the costs of any run have been.
bool PlanLeader::may_be_cheaper(Design& a, Design& b) {
  // Of equals the one that is down less is taken, whatever the order of levels.
  const auto is_first = [&] { return std::pair(a.down, a.number) < std::pair(b.down, b.number); };
  if (!costs_vary_) return a.cost != b.cost ? a.cost < b.cost : is_first();
  const std::size_t blocks = std::min(a.costs().size(), b.costs().size());
  const double sure = a.sure_cost - b.sure_cost;
  std::vector<double> differences;
  std::size_t differ = 0;
  for (std::size_t i = 0; i < blocks; ++i) {
    const double by_chance = a.costs()[i] - b.costs()[i];
    differ += by_chance != 0.0 ? 1 : 0;
    differences.push_back(sure + by_chance);
  }
  const Walk walk = walk_of(differences, blocks, 0.0);
  const auto by_sign = [&] { return walk.sum < 0.0 || (walk.sum == 0.0 && is_first()); };
  if (differ < kFewestWithCosts) {
    const auto seen = [](const Design& design) {
      return runs_that_earned(design.result->summary(), 0, Compared::cost_per_year);
    };
    if (std::min(seen(a), seen(b)) < kFewestRuns) return strict_cost(a).low < strict_cost(b).high;
    double largest = 0.0;
    for (const Design* design : {&a, &b}) {
      const RunsSummary& summary = design->result->summary();
      const double years = summary.observed_s / kYear_s / static_cast<double>(summary.runs);
      largest = std::max(largest, summary.costs.all.largest_x / years);
    }
    // Runs are independent: what share of them may differ, if that share of the blocks does.
    const double of_blocks =
        share(static_cast<double>(differ), walk.count, 1.0 - 2.0 * beta_cheaper_).high;
    const double unseen = -std::expm1(std::log1p(-of_blocks) / kRunsPerBlock) * largest;
    const double mean = walk.sum / walk.count;
    return unseen < cost_zone_ ? by_sign() : mean < unseen;
  }
  // Costs that are far apart need not wait for a walk within a narrow region.
  if (differ >= kFewestRuns) {
    const double reach =
        t_quantile_upper(1.0 - 2.0 * kByIntervals * beta_cheaper_ / kMostLooks, walk.count - 1.0);
    if (walk.sum >= reach * std::sqrt(walk.variance * walk.count)) return false;
  }
  const double edge = region(walk, cost_zone_, (1.0 - kByIntervals) * beta_cheaper_);
  // At the end of the region its sign decides.
  if (edge == 0.0 && walk.sum == 0.0) return is_first();
  return walk.sum < edge;
}

/// How much more a costs than b in a year, over the blocks that both have: those of one alone may
/// have had a dear fault that the other was not asked for.
double PlanLeader::dearer_by(const Design& a, const Design& b) const {
  // Branches see rare damage that plain runs lack: against plain runs it would seem a saving.
  const bool are_alike = a.result->series().has_branches() == b.result->series().has_branches();
  const auto costs_of = [&](const Design& design) -> const std::vector<double>& {
    return are_alike ? design.costs() : design.result->series().plain(0, Compared::cost_per_year);
  };
  const std::size_t blocks = std::min(costs_of(a).size(), costs_of(b).size());
  if (!costs_vary_ || blocks == 0) return a.cost - b.cost;
  double by_chance = 0.0;
  for (std::size_t i = 0; i < blocks; ++i) by_chance += costs_of(a)[i] - costs_of(b)[i];
  return a.sure_cost - b.sure_cost + by_chance / static_cast<double>(blocks);
}

const Estimate& PlanLeader::strict_cost(Design& design) const {
  if (!design.strict_cost) {
    const CompiledDesign& compiled = design.result->compiled();
    Campaign strict = compiled.campaign;
    strict.confidence = 1.0 - 2.0 * beta_cheaper_;
    const auto costs =
        estimate(*compiled.system, strict, design.result->outcome(), Detail::means).costs;
    design.strict_cost = costs ? costs->all : Estimate{0.0, 0.0, 0.0};
  }
  return *design.strict_cost;
}

void PlanLeader::compare_costs() {
  for (const auto& a : states_) {
    if (!a->in_question()) continue;
    for (const auto& b : states_) {
      if (a == b || b->verdict != Verdict::meets || may_be_cheaper(*a, *b)) continue;
      a->verdict = Verdict::costs_more;
      break;
    }
  }
}

/// Who goes on: the one that seems cheapest, if it is not decided; then those whose costs are not
/// told from its. One that may have no more runs and is not decided is passed over; then the answer
/// is not sure.
void PlanLeader::next_round() {
  Design* cheapest = nullptr;
  std::vector<Design*> others;
  std::vector<Design*> passed_over;
  for (const auto& design : states_) {
    if (!design->in_question()) continue;
    if (design->verdict == Verdict::open && !design->may_go_on()) {
      passed_over.push_back(design.get());
    } else if (cheapest == nullptr || design->cost < cheapest->cost) {
      if (cheapest != nullptr) others.push_back(cheapest);
      cheapest = design.get();
    } else {
      others.push_back(design.get());
    }
  }
  const auto go_on = [&](Design& design, std::uint32_t upto) {
    if (!turns_to_branches(design)) design.result->want(upto);
    return design.result->waits();
  };
  const auto further = [](const Design& design) {
    return static_cast<std::uint32_t>(next_look(design.result->blocks()));
  };
  bool any = false;
  if (cheapest != nullptr && cheapest->verdict == Verdict::open) {
    any = go_on(*cheapest, further(*cheapest));
  } else if (cheapest != nullptr) {
    // It meets the objectives; others may be cheaper yet. Those behind catch up first, so that
    // there are common blocks to compare.
    for (Design* design : others) {
      if (design->result->blocks() < cheapest->result->blocks()) {
        any = go_on(*design, cheapest->result->blocks()) || any;
      } else {
        any = go_on(*cheapest, further(*cheapest)) || any;
        any = go_on(*design, further(*design)) || any;
      }
    }
  }
  if (!any && cheapest != nullptr && has_few_branches(*cheapest->result)) {
    any = go_on(*cheapest, further(*cheapest));
  }
  if (any) return;
  over_ = true;
  gave_out_ = !passed_over.empty() || !others.empty();
  chosen_ = cheapest != nullptr ? cheapest->number : best_guess();
}

/// The cheapest that seems to meet the objectives, where none is known to.
std::optional<std::size_t> PlanLeader::best_guess() const {
  const auto order = [](const Design& d) { return std::tuple(d.cost_so_far(), d.down, d.number); };
  const Design* best = nullptr;
  for (const auto& design : states_) {
    if (!design->in_question() || design->result->blocks() == 0) continue;
    const CompiledDesign& compiled = design->result->compiled();
    bool seems = true;
    for (const YearlyObjective& objective : yearly_objectives(compiled.campaign.questions)) {
      seems = seems && lifetimes_without_violation(compiled, design->result->summary(),
                                                   objective.kind, question_.confidence)
                               .value >= question_.lifetimes_without_violation;
    }
    for (const Bound& bound : question_.bounds) {
      const std::optional<Compared> measure = by_block(bound.measure);
      if (!measure) {
        for (const auto& [own, e] :
             estimates_under(bound, design->result->estimates(Detail::means))) {
          const bool keeps =
              !e || (bound.at_least ? e->value >= own->limit : e->value <= own->limit);
          seems = seems && keeps;
        }
        continue;
      }
      const auto& services = compiled.system->services;
      for (std::size_t s = 0; s < services.size(); ++s) {
        if (services[s].part_of || !has(*compiled.system, services[s], *measure)) continue;
        const std::vector<double>& values = design->result->series().of(s, *measure);
        seems =
            seems && walk_of(values, values.size(), bound.of(services[s].name).limit).sum <= 0.0;
      }
    }
    if (seems && (best == nullptr || order(*design) < order(*best))) best = design.get();
  }
  return best == nullptr ? std::nullopt : std::optional(best->number);
}

double PlanLeader::variance_of_a_run(std::size_t design) const {
  const auto& values = states_[design]->result->series().of(0, Compared::unavailability);
  return walk_of(values, values.size(), 0.0).variance * kRunsPerBlock;
}

}  // namespace nines
