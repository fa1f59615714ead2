// What a plan says at any time: of each design its figures, and why it is not the answer.
#include <algorithm>

#include "studies/estimate/undersampled.hpp"
#include "studies/plan/plan_design.hpp"
#include "studies/study/bounds.hpp"
#include "studies/uncertainty/other_inputs.hpp"

namespace nines {
namespace {

/// The mean that is furthest beyond its limit, or nearest to it. Of the services alone where blocks
/// tell the measure, as its bound is.
JudgedObjective worst_of(const Bound& bound, const System& system, const Estimates& estimates) {
  const std::optional<Compared> measure = by_block(bound.measure);
  std::vector<BoundEstimate> all =
      measure ? std::vector<BoundEstimate>{} : estimates_under(bound, estimates);
  for (std::size_t s = 0; measure && s < system.services.size(); ++s) {
    if (system.services[s].part_of || !has(system, system.services[s], *measure)) continue;
    all.push_back({&bound.of(system.services[s].name), estimate_of(estimates, s, *measure)});
  }
  JudgedObjective worst{bound.measure, bound.limit, bound.at_least, {}, {}};
  for (const auto& [own, e] : all) {
    if (!e) continue;
    const double more =
        worst.mean ? (e->value - worst.mean->value) - (own->limit - worst.limit) : 0.0;
    if (worst.mean && (bound.at_least ? more >= 0 : more <= 0)) continue;
    worst.mean = e;
    worst.limit = own->limit;
  }
  return worst;
}

bool is_of_availability(const Bound& bound) {
  return bound.measure == "unavailability" || bound.measure == kAvailabilityInServiceHours.key;
}

/// Of the service that is down most: whether that is overload, and what it takes.
std::optional<TooSmall> too_small(const CompiledDesign& design, const Estimates& estimates) {
  const ServiceEstimates* worst = nullptr;
  for (const ServiceEstimates& s : estimates.services) {
    const bool worse =
        !s.part_of && (worst == nullptr || s.unavailability.value > worst->unavailability.value);
    if (worse) worst = &s;
  }
  if (worst == nullptr || !worst->saturated_per_year_s ||
      worst->saturated_per_year_s->value <= 0.5 * worst->downtime_per_year_s.value) {
    return std::nullopt;
  }
  std::map<std::size_t, double> by_number;  // how much of the downtime so many components make
  for (const BlameShare& share : worst->by_set) {
    by_number[share.names.front() == kLoadAlone ? 0 : share.names.size()] += share.share.value;
  }
  const auto most = std::ranges::max_element(
      by_number, [](const auto& a, const auto& b) { return a.second < b.second; });
  TooSmall why;
  if (most != by_number.end()) why.once_down = most->first;
  if (why.once_down > 0) return why;
  why.bottleneck = bottleneck_of(*design.topology, design.campaign.horizon_s);
  if (why.bottleneck && why.bottleneck->load_per_s < why.bottleneck->capacity_per_s) {
    why.bottleneck.reset();
  }
  return why;
}

/// A design without any downtime in its runs counts as equal to a design whose downtime only
/// rare-event sampling could see.
double down_beside(const PlannedDesign& design, const PlannedDesign& other) {
  const auto& ours = design.estimates.services;
  const auto& theirs = other.estimates.services;
  const bool by_branches =
      std::ranges::any_of(theirs, [](const auto& s) { return s.runs_with_copies > 0; });
  const bool too_rare = other.unavailability < 0.1 * ours.front().unavailability.high;
  return design.unavailability == 0 && by_branches && too_rare ? other.unavailability
                                                               : design.unavailability;
}

/// Whether the warnings of a design leave it open that it misses a bound.
bool is_in_doubt(const PlanQuestion& question, const Estimates& estimates) {
  const auto may_exceed = [](const Estimate& e, double doubt, const Bound& bound) {
    return doubt > 0 && e.value + doubt > bound.limit + bound.tolerance;
  };
  double lost_doubt = 0.0;
  for (const GroupEstimates& group : estimates.groups) {
    if (group.losses && group.losses->counted)
      lost_doubt += doubt_of(group.losses->seldom, group.losses->lost_writes_per_year);
  }
  for (const Bound& bound : question.bounds) {
    const std::optional<Compared> measure = by_block(bound.measure);
    for (std::size_t s = 0; measure && s < estimates.services.size(); ++s) {
      const ServiceEstimates& service = estimates.services[s];
      const std::optional<Estimate> e = estimate_of(estimates, s, *measure);
      if (!e || service.part_of || *measure == Compared::outages_per_year) continue;
      const double doubt =
          *measure == Compared::lost_writes_per_year ? lost_doubt : doubt_of(service, *e);
      if (may_exceed(*e, doubt, bound.of(service.name))) return true;
    }
  }
  return false;
}

void find_front(std::vector<PlannedDesign>& designs) {
  for (PlannedDesign& a : designs) {
    a.on_front = a.runs > 0 && std::ranges::none_of(designs, [&](const PlannedDesign& b) {
                   if (b.runs == 0) return false;
                   const double more_down = down_beside(b, a) - down_beside(a, b);
                   const bool no_worse = b.cost_per_year <= a.cost_per_year && more_down <= 0;
                   const bool better = b.cost_per_year < a.cost_per_year || more_down < 0;
                   return no_worse && (better || b.number < a.number);
                 });
  }
}

}  // namespace

std::vector<JudgedObjective> judged_objectives(const PlanQuestion& question,
                                               const CompiledDesign& design,
                                               const RunsSummary& summary,
                                               const Estimates& estimates) {
  const auto years_that_met = [&](Objective objective) {
    const auto runs = static_cast<double>(summary.runs);
    return share(runs - runs_that_missed(design.campaign, summary, objective), runs,
                 design.campaign.confidence);
  };
  std::vector<JudgedObjective> all;
  for (const Bound& bound : question.bounds) {
    all.push_back(worst_of(bound, *design.system, estimates));
    if (is_of_availability(bound)) all.back().years_met = years_that_met(Objective::availability);
  }
  for (const YearlyObjective& yearly : yearly_objectives(design.campaign.questions)) {
    all.push_back(
        {yearly.name,
         yearly.limit,
         false,
         {},
         years_that_met(yearly.kind),
         lifetimes_without_violation(design, summary, yearly.kind, design.campaign.confidence),
         question.lifetimes_without_violation});
  }
  return all;
}

PlannedDesign PlanLeader::planned(const Design& design) const {
  PlannedDesign planned;
  planned.number = design.number;
  planned.problem = design.problem;
  planned.verdict = design.verdict;
  planned.missed = design.missed;
  if (!design.works() || design.result->summary().runs == 0) return planned;
  const DesignResult& result = *design.result;
  const CompiledDesign& compiled = result.compiled();
  planned.runs = result.summary().runs;
  planned.estimates = result.estimates(Detail::with_blame);
  if (design.in_question()) {
    note_seldom_seen(*compiled.topology, *compiled.system, compiled.campaign, result.summary(),
                     planned.estimates);
  }
  planned.cost_per_year = design.cost_so_far();
  for (const ServiceEstimates& s : planned.estimates.services) {
    if (s.part_of) continue;
    planned.unavailability = std::max(planned.unavailability, s.unavailability.value);
  }
  planned.too_small = too_small(compiled, planned.estimates);
  planned.objectives = judged_objectives(question_, compiled, result.summary(), planned.estimates);
  if (std::ranges::any_of(question_.bounds, is_of_availability)) {
    planned.runs_within = 1.0 - static_cast<double>(result.summary().missed_availability) /
                                    static_cast<double>(planned.runs);
  }
  return planned;
}

PlanResult PlanLeader::result() const {
  PlanResult result;
  for (const auto& design : states_) {
    result.designs.push_back(planned(*design));
    result.runs += result.designs.back().runs;
    if (result.designs.back().runs == 0) continue;
    result.effort_s += effort_s(*design->result->compiled().system, design->result->outcome());
  }
  result.chosen = over_ ? chosen_ : best_guess();
  result.sure = over_ && !gave_out_ &&
                !(chosen_ && is_in_doubt(question_, result.designs[*chosen_].estimates));
  result.horizon = designs_.plan_horizon();
  result.cost_tolerance = cost_zone_;
  for (PlannedDesign& planned : result.designs) {
    if (!result.chosen || planned.verdict != Verdict::costs_more) continue;
    planned.dearer_by = dearer_by(*states_[planned.number], *states_[*result.chosen]);
    planned.cost_per_year = states_[*result.chosen]->cost_so_far() + *planned.dearer_by;
  }
  find_front(result.designs);
  return result;
}

}  // namespace nines
