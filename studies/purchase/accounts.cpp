#include "studies/purchase/accounts.hpp"

#include <algorithm>
#include <cmath>

#include "studies/plan/plan_design.hpp"
#include "studies/run/run_campaign.hpp"

namespace nines {
namespace {

constexpr double kMostYearsTold = 50.0;

Estimate multiple_of(const Estimate& e, double factor) {
  return factor == 0.0 ? Estimate{0.0, 0.0, 0.0}
                       : map_rising(e, [&](double x) { return x * factor; });
}

Estimate added_up(const Estimate& a, const Estimate& b) {
  return {a.value + b.value, a.low + b.low, a.high + b.high};
}

Estimate less_by(const Estimate& a, const Estimate& b) {
  return {a.value - b.value, a.low - b.high, a.high - b.low};
}

/// Of members that come and go, those are bought on the first day that a run has after a second.
double bought_at_once(const CompiledDesign& design) {
  const double lifetime_y = design.topology->costs.lifetime_s / kYear_s;
  const CompiledCosts& costs = design.system->costs;
  if (costs.purchases.empty()) return costs.capital_per_s * kYear_s * lifetime_y;
  Campaign moment;
  moment.runs = kRunsPerBlock;
  moment.horizon_s = 1.0;
  moment.threads = 1;
  const RunsSummary runs = run_campaign(*design.system, moment).summary;
  return (costs.capital_per_s + runs.costs.all.y / runs.observed_s) * kYear_s * lifetime_y;
}

LifetimeCosts lifetime_costs(const CompiledDesign& design, const Estimates& estimates,
                             double years) {
  LifetimeCosts costs;
  if (!estimates.costs) return costs;
  const CostEstimates& yearly = *estimates.costs;
  costs.buy = yearly.capital * years;
  costs.now = std::min(costs.buy, bought_at_once(design));
  costs.run = yearly.running * years;
  costs.repairs = multiple_of(yearly.repairs, years);
  costs.lost_data = multiple_of(yearly.lost_writes, years);
  costs.all = multiple_of(yearly.all, years);
  costs.downtime = multiple_of(yearly.downtime, years);
  const CompiledCosts& prices = design.system->costs;
  if (std::ranges::none_of(prices.failed_request, [](double price) { return price > 0; })) {
    return costs;
  }
  costs.downtime = {0.0, 0.0, 0.0};  // the estimate has the failed requests in it
  for (std::size_t s = 0; s < estimates.services.size(); ++s) {
    const ServiceEstimates& service = estimates.services[s];
    costs.downtime = added_up(
        costs.downtime, multiple_of(priced_downtime_s(service), prices.downtime_per_s[s] * years));
    if (!service.failed_requests_per_year) continue;
    costs.failed_requests =
        added_up(costs.failed_requests,
                 multiple_of(*service.failed_requests_per_year, prices.failed_request[s] * years));
  }
  return costs;
}

Fitness fitness_of(const Purchase& purchase, const Candidate& design) {
  const PlannedDesign& planned = design.planned;
  if (planned.verdict == Verdict::misses || is_beyond_allowance(purchase, design)) {
    return Fitness::misses;
  }
  if (planned.verdict == Verdict::meets) return Fitness::meets;
  bool all_meet = true;
  for (const JudgedObjective& o : planned.objectives) {
    // As a measure that must stay below a limit.
    Estimate e{0.0, 0.0};
    double limit = o.at_least ? -o.limit : o.limit;
    if (o.mean) {
      e = o.at_least ? map_falling(*o.mean, std::negate<>()) : *o.mean;
    } else if (const std::optional<Estimate> met = o.share_met()) {
      e = map_falling(*met, std::negate<>());
      limit = -o.required_share;
    }
    if ((o.mean || o.years_met) && e.low > limit) return Fitness::misses;
    all_meet = all_meet && e.high <= limit;
  }
  return all_meet ? Fitness::meets : Fitness::unclear;
}

/// Half the width of the interval of all costs by chance but those of downtime.
double doubt_beside_downtime(const LifetimeCosts& costs) {
  const auto half = [](const Estimate& e) { return e.value - e.low; };
  return std::hypot(half(costs.repairs), half(costs.failed_requests), half(costs.lost_data));
}

/// The costs of both are straight lines in the price of an hour: where they cross.
std::optional<Estimate> break_even_of(const Purchase& purchase, const Candidate& lead,
                                      const Candidate& other) {
  const Estimate hours = multiple_of(other.more_priced_s, purchase.lifetime_s / kYear_s / 3600.0);
  if (!purchase.price_of_hour || !(hours.low > 0 || hours.high < 0)) return std::nullopt;
  const auto rest = [](const LifetimeCosts& c) { return c.all.value - c.downtime.value; };
  const double saved = rest(lead.costs) - rest(other.costs);
  if (!(saved * hours.value > 0)) return std::nullopt;
  const double doubt =
      std::hypot(doubt_beside_downtime(lead.costs), doubt_beside_downtime(other.costs));
  const double fewest = std::min(std::fabs(hours.low), std::fabs(hours.high));
  const double most = std::max(std::fabs(hours.low), std::fabs(hours.high));
  return Estimate{saved / hours.value, std::max(0.0, std::fabs(saved) - doubt) / most,
                  (std::fabs(saved) + doubt) / fewest};
}

/// All is bought on the first day, and each year costs the same.
std::vector<PurchaseYear> years_alike(const Purchase& purchase, const Candidate& design) {
  const double years = purchase.lifetime_s / kYear_s;
  std::vector<PurchaseYear> all;
  if (purchase.years_differ || years > kMostYearsTold) return all;
  const LifetimeCosts& costs = design.costs;
  while (static_cast<double>(all.size()) < years - 1e-9) {
    const double length_y = std::min(1.0, years - static_cast<double>(all.size()));
    // A design with a shorter lifetime than the lead is bought again, a share each year.
    all.push_back({(all.empty() ? costs.now : 0.0) + (costs.paid() - costs.now) * length_y / years,
                   costs.lost() * length_y / years, multiple_of(design.down_s, length_y)});
  }
  return all;
}

void find_rivals(Purchase& purchase, std::size_t lead) {
  const std::vector<Candidate>& all = purchase.designs;
  const auto price = [&](std::size_t d) { return all[d].break_even.value_or(Estimate{}).value; };
  purchase.runner_up = purchase.wins_below = purchase.wins_above = std::nullopt;
  for (std::size_t d = 0; d < all.size() && purchase.chosen; ++d) {
    if (d == lead || !all[d].has_figures() || all[d].fitness != Fitness::meets) continue;
    if (!purchase.runner_up || all[d].costs.all.value < all[*purchase.runner_up].costs.all.value) {
      purchase.runner_up = d;
    }
    if (!all[d].break_even) continue;
    if (all[d].more_priced_s.value > 0) {
      if (!purchase.wins_below || price(d) > price(*purchase.wins_below)) purchase.wins_below = d;
    } else if (!purchase.wins_above || price(d) < price(*purchase.wins_above)) {
      purchase.wins_above = d;
    }
  }
}

}  // namespace

const ServiceEstimates& service_of(const Purchase& purchase, const Estimates& estimates) {
  const auto at = std::ranges::find(estimates.services, purchase.service, &ServiceEstimates::name);
  return at == estimates.services.end() ? estimates.services.front() : *at;
}

bool is_beyond_allowance(const Purchase& purchase, const Candidate& design) {
  if (!purchase.allowance_s) return false;
  double tolerance = 0.0;
  for (const Bound& bound : purchase.asked.bounds) {
    const Bound& own = bound.of(purchase.service);
    if (bound.measure == "unavailability") tolerance = own.tolerance * kYear_s;
    if (bound.measure == "downtime_per_year_s") tolerance = own.tolerance;
  }
  return design.down_s.low > *purchase.allowance_s + tolerance;
}

void account_for(const Purchase& purchase, Candidate& design) {
  const Estimates& estimates = design.planned.estimates;
  design.down_s = service_of(purchase, estimates).downtime_per_year_s;
  design.costs = lifetime_costs(*design.compiled, estimates, purchase.lifetime_s / kYear_s);
  design.fitness = fitness_of(purchase, design);
}

void weigh_against_lead(Purchase& purchase) {
  if (!purchase.lead) return;
  const std::size_t first = *purchase.lead;
  Candidate& lead = purchase.designs[first];
  for (Candidate& design : purchase.designs) {
    design.years.clear();
    if (!design.has_figures() || &design == &lead) continue;
    if (!design.is_compared) {
      design.more_down_s = less_by(design.down_s, lead.down_s);
      design.more_cost = less_by(design.costs.all, lead.costs.all);
    }
    const auto priced_s = [&](const Candidate& of) {
      return priced_downtime_s(service_of(purchase, of.planned.estimates));
    };
    design.more_priced_s = purchase.is_priced_in_hours ? less_by(priced_s(design), priced_s(lead))
                                                       : design.more_down_s;
    design.break_even = break_even_of(purchase, lead, design);
  }
  lead.more_down_s = lead.more_priced_s = lead.more_cost = {0.0, 0.0, 0.0};
  lead.years = years_alike(purchase, lead);
  find_rivals(purchase, first);
  if (!purchase.runner_up) return;
  Candidate& second = purchase.designs[*purchase.runner_up];
  second.years = years_alike(purchase, second);
}

}  // namespace nines
