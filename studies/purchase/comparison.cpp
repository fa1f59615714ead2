// The designs of a report, simulated again with the same failures, so that small differences show.
#include <algorithm>
#include <cmath>

#include "studies/plan/plan_design.hpp"
#include "studies/purchase/accounts.hpp"
#include "studies/purchase/more_runs.hpp"

namespace nines {
namespace {

constexpr std::size_t kMostCompared = 12;
constexpr double kEffortOfComparison_s = 4.0;
constexpr double kMostYearsCompared = 500'000.0;  // of each design

/// The lead, its rivals, then the designs of the front that are nearest to it in payments.
std::vector<std::size_t> designs_to_compare(const Purchase& purchase, std::size_t lead) {
  const std::vector<Candidate>& all = purchase.designs;
  std::vector<std::size_t> numbers;
  for (std::size_t d = 0; d < all.size(); ++d) {
    if (all[d].has_figures()) numbers.push_back(d);
  }
  std::ranges::stable_sort(numbers, {}, [&](std::size_t d) {
    const bool is_rival =
        d == purchase.runner_up || d == purchase.wins_below || d == purchase.wins_above;
    return std::tuple(d != lead, !is_rival, !all[d].planned.on_front,
                      std::fabs(all[d].costs.paid() - all[lead].costs.paid()));
  });
  numbers.resize(std::min(numbers.size(), kMostCompared));
  return numbers;
}

/// The interval of paired blocks knows nothing of outages that were not seen, as the intervals of
/// the two designs do. Common failures cancel at most the doubt that both designs have.
Estimate with_unseen(const Difference& d) {
  Estimate wider = d.difference;
  const double upwards = (d.other.high - d.other.value) - (d.first.high - d.first.value);
  if (std::isnan(upwards)) return wider;
  wider.high = std::max(wider.high, wider.value + upwards);
  wider.low = std::min(wider.low, wider.value + upwards);
  return wider;
}

void take_comparison(const Purchase& purchase, ComparedDesign compared, Candidate& design) {
  const CompiledDesign& compiled = *design.compiled;
  const RunsSummary& summary = compared.outcome.summary;
  PlannedDesign& planned = design.planned;
  design.is_compared = true;
  planned.runs = summary.runs;
  planned.estimates = std::move(compared.estimates);
  planned.objectives = judged_objectives(purchase.asked, compiled, summary, planned.estimates);
  account_for(purchase, design);
  for (const Difference& d : compared.differences) {
    if (d.measure == Compared::unavailability && d.service == purchase.service) {
      design.more_down_s = map_rising(with_unseen(d), [](double share) { return share * kYear_s; });
    } else if (d.measure == Compared::cost_per_year) {
      design.more_cost =
          map_rising(with_unseen(d), [&](double x) { return x * purchase.lifetime_s / kYear_s; });
    }
  }
}

/// A plan is wrong as seldom as its confidence says. The report must not repeat such an answer.
bool contradicts_plan(const Purchase& purchase, const Candidate& chosen) {
  const double tolerance = purchase.cost_tolerance * purchase.lifetime_s / kYear_s;
  return is_beyond_allowance(purchase, chosen) ||
         std::ranges::any_of(purchase.designs, [&](const Candidate& other) {
           return other.is_compared && other.fitness == Fitness::meets &&
                  other.more_cost.high < -tolerance;
         });
}

}  // namespace

void compare_candidates(Purchase& purchase, const PurchaseWork& work) {
  if (!purchase.lead || is_stopped(work)) return;
  const Candidate& lead = purchase.designs[*purchase.lead];
  const std::vector<std::size_t> numbers = designs_to_compare(purchase, *purchase.lead);
  std::vector<Design> designs;
  double of_a_run_s = 0.0;
  for (const std::size_t d : numbers) {
    const CompiledDesign& compiled = *purchase.designs[d].compiled;
    designs.push_back({{}, compiled.system.get(), compiled.topology.get()});
    of_a_run_s += effort_of_a_run_s(compiled, work);
  }
  const double most = std::min(kMostYearsCompared * std::min(1.0, kYear_s / purchase.horizon_s),
                               static_cast<double>(purchase.asked.runs_at_most));
  // The figures of the lead are no less sharp than in the plan, if a few times the effort does it.
  const std::uint64_t runs = std::max(
      runs_within(kEffortOfComparison_s, of_a_run_s, most),
      runs_within(5 * kEffortOfComparison_s, of_a_run_s, static_cast<double>(lead.planned.runs)));
  Campaign campaign = fixed_campaign(*lead.compiled, runs, work);
  // Rare-event sampling follows where the plan needed it for the lead: as much, but ten blocks at
  // least.
  for (const ServiceEstimates& s : lead.planned.estimates.services) {
    if (s.runs_with_copies == 0) continue;
    campaign.sampling = Sampling::with_rare_events;
    campaign.branch_blocks = std::max<std::uint64_t>(s.runs_with_copies / kRunsPerBlock, 10);
  }
  Comparison comparison = compare(designs, campaign, [&](double share) {
    if (work.progress) work.progress(PurchaseWork::Stage::comparison, share);
  });
  if (is_stopped(work)) return;
  purchase.runs_compared = runs;
  for (std::size_t i = 0; i < numbers.size(); ++i) {
    Candidate& design = purchase.designs[numbers[i]];
    // A design without any price has no difference of costs from the comparison.
    const bool has_costs = comparison.designs[i].estimates.costs && lead.planned.estimates.costs;
    take_comparison(purchase, std::move(comparison.designs[i]), design);
    if (has_costs) continue;
    const Estimate& own = design.costs.all;
    const Estimate& other = lead.costs.all;
    design.more_cost = {own.value - other.value, own.low - other.high, own.high - other.low};
  }
  weigh_against_lead(purchase);
  if (purchase.chosen && contradicts_plan(purchase, lead)) purchase.sure = false;
}

}  // namespace nines
