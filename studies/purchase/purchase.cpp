#include "studies/purchase/purchase.hpp"

#include <algorithm>
#include <cmath>

#include "studies/purchase/accounts.hpp"
#include "studies/purchase/assumptions.hpp"
#include "studies/study/bounds.hpp"
#include "studies/study/runner.hpp"

namespace nines {
namespace {

std::optional<double> allowance_of(const PlanQuestion& asked, const std::string& service) {
  std::optional<double> least_s;
  for (const Bound& bound : asked.bounds) {
    const double limit = bound.of(service).limit;
    const bool is_share = bound.measure == "unavailability" && limit < 1.0;
    if (!is_share && bound.measure != "downtime_per_year_s") continue;
    const double limit_s = is_share ? limit * kYear_s : limit;
    least_s = std::min(least_s.value_or(limit_s), limit_s);
  }
  return least_s;
}

/// How far the worst objective of a design is beyond its limit, as a share of the limit.
double size_of_miss(const PlannedDesign& design) {
  double worst = 0.0;
  for (const JudgedObjective& o : design.objectives) {
    if (o.mean) {
      const double by = o.at_least ? o.limit - o.mean->value : o.mean->value - o.limit;
      const double room = o.at_least && o.limit < 1.0 ? 1.0 - o.limit : o.limit;
      worst = std::max(worst, by / std::max(room, 1e-300));
    } else if (const std::optional<Estimate> met = o.share_met()) {
      worst = std::max(worst, 1.0 - met->value / o.required_share);
    }
  }
  return worst;
}

std::optional<std::size_t> nearest_miss(const std::vector<Candidate>& designs) {
  const auto rank = [&](std::size_t d) {
    return std::pair(size_of_miss(designs[d].planned), designs[d].planned.cost_per_year);
  };
  std::optional<std::size_t> nearest;
  for (std::size_t d = 0; d < designs.size(); ++d) {
    if (designs[d].has_figures() && (!nearest || rank(d) < rank(*nearest))) nearest = d;
  }
  return nearest;
}

/// Service, allowance, prices and lifetime are those of the lead.
void take_terms_of(const Candidate& lead, Purchase& purchase) {
  const System& system = *lead.compiled->system;
  const std::vector<ServiceEstimates>& services = lead.planned.estimates.services;
  const auto rank = [&](const ServiceEstimates& s) {
    const std::optional<double> allowance_s = allowance_of(purchase.asked, s.name);
    return std::tuple(!s.part_of, allowance_s.has_value(),
                      s.downtime_per_year_s.value / allowance_s.value_or(1.0));
  };
  const auto worst = std::ranges::max_element(services, {}, rank);
  purchase.service = worst->name;
  purchase.allowance_s = allowance_of(purchase.asked, worst->name);
  const std::vector<double>& prices = system.costs.downtime_per_s;
  const double own_per_s = prices[static_cast<std::size_t>(worst - services.begin())];
  const auto priced = std::ranges::count_if(prices, [](double per_s) { return per_s > 0; });
  if (priced == (own_per_s > 0 ? 1 : 0)) purchase.price_of_hour = 3600.0 * own_per_s;
  purchase.is_priced_in_hours = worst->priced_downtime_per_year_s.has_value();
  purchase.lifetime_s = lead.compiled->topology->costs.lifetime_s;
}

void account_for_all(Purchase& purchase) {
  if (!purchase.lead) return;
  take_terms_of(purchase.designs[*purchase.lead], purchase);
  for (Candidate& design : purchase.designs) {
    if (!design.has_figures()) continue;
    const CompiledCosts& costs = design.compiled->system->costs;
    if (costs.any()) purchase.currency = costs.currency;
    purchase.years_differ = purchase.years_differ || !costs.purchases.empty();
    account_for(purchase, design);
  }
  weigh_against_lead(purchase);
}

}  // namespace

std::vector<DesignOption> options_of_design(const Study& study, std::size_t design) {
  std::vector<DesignOption> options;
  for (std::size_t f = 0; f < study.factors.size(); ++f) {
    const std::optional<std::size_t>& at = study.designs[design].levels[f];
    if (!at) continue;
    const Level& level = study.factors[f].levels[*at];
    const bool counts = !level.changes.empty() && !level.changes.front().renamed.empty();
    options.push_back({study.factors[f].name, level.label,
                       counts ? DesignOption::Kind::count : DesignOption::Kind::other});
  }
  return options;
}

const DoubtTrial* Purchase::first_change(const Assumption& assumption) const {
  // A smaller purchase that would have done matters less than a purchase that is too small.
  const auto rank = [&](const DoubtTrial& trial) {
    const bool is_smaller_load = assumption.kind == Assumption::Kind::load && trial.factor < 1.0;
    return std::pair(is_smaller_load, std::fabs(std::log(trial.factor)));
  };
  const DoubtTrial* first = nullptr;
  for (const DoubtTrial& trial : assumption.trials) {
    if (!trial.sure || trial.chosen == chosen) continue;
    if (first == nullptr || rank(trial) < rank(*first)) first = &trial;
  }
  return first;
}

Purchase purchase_of(CompiledDesigns& designs, const PlanResult& result) {
  const Study& study = designs.study();
  Purchase purchase;
  purchase.question = study.title.empty() ? study.name : study.title;
  purchase.subject = designs.title();
  purchase.horizon_s = result.horizon.length_s();
  purchase.years_differ = result.horizon.changes() || result.horizon.has_once();
  purchase.seed = study.campaign.seed;
  purchase.asked = study.plan;
  purchase.cost_tolerance = result.cost_tolerance;
  purchase.chosen = result.chosen;
  purchase.sure = result.sure;
  purchase.runs_of_plan = result.runs;
  purchase.effort_of_plan_s = result.effort_s;
  for (const PlannedDesign& planned : result.designs) {
    Candidate design{planned, options_of_design(study, planned.number)};
    if (planned.runs > 0) design.compiled = designs.get(planned.number);
    if (planned.verdict == Verdict::misses) design.fitness = Fitness::misses;
    purchase.designs.push_back(std::move(design));
  }
  purchase.lead = result.chosen ? result.chosen : nearest_miss(purchase.designs);
  account_for_all(purchase);
  return purchase;
}

Purchase purchase_of_run(std::shared_ptr<const CompiledDesign> design, Estimates estimates,
                         std::uint64_t runs) {
  const Topology& topology = *design->topology;
  Purchase purchase;
  purchase.question = topology.title.empty() ? topology.name : topology.title;
  purchase.horizon_s = design->campaign.horizon_s;
  PlanHorizon horizon;
  horizon.consider(topology);
  horizon.set(purchase.horizon_s);
  purchase.years_differ = horizon.changes() || horizon.has_once();
  purchase.seed = design->campaign.seed;
  add_bounds_of(topology, 0.0, purchase.asked.bounds);
  purchase.sure = true;
  purchase.lead = 0;
  purchase.runs_compared = runs;
  add_assumptions(topology, purchase.assumptions);
  Candidate only{.planned = {}, .compiled = std::move(design), .is_compared = true};
  only.planned.runs = runs;
  only.planned.estimates = std::move(estimates);
  for (const ObjectiveEstimate& o : only.planned.estimates.objectives) {
    const bool is_bound =
        o.name == "availability" &&
        std::ranges::count(purchase.asked.bounds, "unavailability", &Bound::measure) > 0;
    if (status_of(o) == ObjectiveStatus::missed_by_requests) {
      only.planned.verdict = Verdict::misses;
      only.planned.missed = "request_availability";
    }
    if (is_bound) continue;
    JudgedObjective judged{o.name, o.target, false, std::nullopt, std::nullopt};
    if (!o.met_on_average) judged.years_met = o.met;
    if (o.met_on_average == false) only.planned.missed = o.name;
    only.planned.objectives.push_back(std::move(judged));
  }
  purchase.designs.push_back(std::move(only));
  account_for_all(purchase);
  return purchase;
}

void defend(Purchase& purchase, const LoadedStudy& loaded, const PurchaseWork& work) {
  compare_candidates(purchase, work);
  follow_years(purchase, work);
  plan_first_year(purchase, loaded, work);
  try_doubts(purchase, loaded, work);
}

Purchase plan_purchase(const LoadedStudy& loaded, const PurchaseWork& work) {
  const std::atomic<bool> never = false;
  CompiledDesigns designs(loaded);
  PlanLeader leader(designs, [&](const PlanLeader::Progress& p) {
    if (!work.progress) return;
    work.progress(PurchaseWork::Stage::plan,
                  1.0 - static_cast<double>(p.open) / static_cast<double>(p.designs));
  });
  run_on_threads(leader, designs, work.threads,
                 work.interrupted != nullptr ? *work.interrupted : never);
  Purchase purchase = purchase_of(designs, leader.result());
  defend(purchase, loaded, work);
  return purchase;
}

}  // namespace nines
