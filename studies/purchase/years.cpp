// The years of a design one by one. A run of fewer years is the beginning of a longer run with the
// same number, so that runs of 1, 2, … years, subtracted, tell each year of each run.
#include <algorithm>
#include <cmath>

#include "studies/purchase/more_runs.hpp"
#include "studies/run/run_campaign.hpp"

namespace nines {
namespace {

constexpr double kEffortOfYears_s = 3.0;  // of each design
constexpr double kMostRunsFollowed = 50'000.0;
constexpr double kMostYearsFollowed = 50.0;

/// What the runs say from their start to some time.
struct RunsUntil {
  std::vector<double> down_s;  ///< by run
  std::vector<double> longest_s;
  double paid = 0.0;
  double lost = 0.0;
};

class YearFollower {
 public:
  YearFollower(const Purchase& purchase, const Candidate& design, const PurchaseWork& work)
      : purchase_(purchase),
        design_(*design.compiled),
        work_(work),
        parts_(std::max(1.0, std::floor(purchase.horizon_s / kYear_s + 1e-9))),
        of_a_run_s_(effort_of_a_run_s(design_, work)) {}

  /// Of years that differ. Empty: they are too many, or the work was interrupted.
  std::vector<PurchaseYear> each_year(std::optional<RunsUntil>& whole) const {
    if (parts_ > kMostYearsFollowed) return {};
    const std::uint64_t runs = runs_for(0.5 * (parts_ + 1.0));
    std::vector<PurchaseYear> years;
    RunsUntil before{std::vector<double>(runs), {}};
    while (static_cast<double>(years.size()) < parts_) {
      const double share = static_cast<double>(years.size() + 1) / parts_;
      std::optional<RunsUntil> until = runs_until(share * purchase_.horizon_s, runs);
      if (!until) return {};
      std::vector<double> down_s = until->down_s;
      for (std::size_t r = 0; r < runs; ++r)
        down_s[r] = std::max(0.0, down_s[r] - before.down_s[r]);
      years.push_back({until->paid - before.paid, std::max(0.0, until->lost - before.lost),
                       mean_of(down_s), odds_of(down_s, purchase_.horizon_s / parts_)});
      before = std::move(*until);
      if (work_.progress) work_.progress(PurchaseWork::Stage::years, share);
    }
    whole = std::move(before);
    return years;
  }

  std::optional<RunsUntil> runs_of(double length_s) const {
    return runs_until(length_s, runs_for(length_s / purchase_.horizon_s));
  }

  YearOdds odds_of(const std::vector<double>& down_s, double length_s) const {
    const double allowed_s = purchase_.allowance_s.value_or(kYear_s) * length_s / kYear_s;
    const Estimate above = share_above(down_s, allowed_s);
    const Estimate not_calm = share_above(down_s, std::min(kCalmYear_s, allowed_s));
    const auto runs = static_cast<double>(down_s.size());
    return {map_falling(not_calm, [](double x) { return 1.0 - x; }),
            share(std::round((not_calm.value - above.value) * runs), runs, confidence()), above};
  }

  Estimate share_above(const std::vector<double>& values, double limit) const {
    const auto above = std::ranges::count_if(values, [&](double x) { return x > limit; });
    return share(static_cast<double>(above), static_cast<double>(values.size()), confidence());
  }

 private:
  double confidence() const { return design_.campaign.confidence; }
  /// `horizons`: how many times the length of a run of the plan each number is simulated for.
  std::uint64_t runs_for(double horizons) const {
    const double as_compared =
        static_cast<double>(purchase_.runs_compared) / std::min(1.0, horizons);
    return runs_within(kEffortOfYears_s, of_a_run_s_ * horizons,
                       std::min(kMostRunsFollowed, as_compared));
  }

  Estimate mean_of(const std::vector<double>& down_s) const {
    PairSums sums;
    for (const double one_s : down_s) {
      if (one_s > 1e-6) sums.add(one_s, 0.0);
    }
    const double unseen_s = std::min(design_.system->longest_mean_repair_s, kYear_s);
    if (sums.added == 0) return {0.0, 0.0, rate_of_none(down_s.size(), confidence()) * unseen_s};
    return mean_over_runs(sums.x, sums.xx, sums.largest_x, sums.added, down_s.size(), confidence());
  }

  /// None: the work was interrupted.
  std::optional<RunsUntil> runs_until(double length_s, std::uint64_t runs) const {
    Campaign campaign = fixed_campaign(design_, runs, work_);
    campaign.horizon_s = length_s;
    campaign.questions.each_run = true;
    campaign.questions.part_s = 0.0;
    campaign.questions.at_s.clear();
    const System& system = *design_.system;
    const RunsSummary summary = run_campaign(system, campaign).summary;
    if (summary.runs < runs) return std::nullopt;
    RunsUntil until{std::vector<double>(runs), std::vector<double>(runs)};
    for (const RunOutcome& run : summary.outcomes) {
      if (system.services[run.service].name != purchase_.service) continue;
      until.down_s.at(run.run) = run.downtime_s;
      until.longest_s.at(run.run) = run.longest_s;
    }
    const CostSummary& costs = summary.costs;
    const auto count = static_cast<double>(runs);
    until.lost = (costs.downtime.x + costs.lost.x) / count;
    // The runs spread a purchase over the lifetime; here it counts whole when it is made.
    const double bought_per_s = system.costs.capital_per_s + costs.all.y / summary.observed_s;
    until.paid = bought_per_s * design_.topology->costs.lifetime_s +
                 system.costs.running_per_s * length_s + (costs.all.x - costs.all.y) / count -
                 until.lost;
    return until;
  }

  const Purchase& purchase_;
  const CompiledDesign& design_;
  const PurchaseWork& work_;
  double parts_;
  double of_a_run_s_;
};

LongOutages follow_design(const Purchase& purchase, Candidate& design, const PurchaseWork& work) {
  const YearFollower follower(purchase, design, work);
  const double limit_s =
      design.compiled->campaign.questions.of(purchase.service).rto_s.value_or(3600.0);
  LongOutages outages{limit_s, std::nullopt, std::nullopt};
  const bool is_lifetime = purchase.horizon_s == purchase.lifetime_s;
  std::optional<RunsUntil> whole;
  if (purchase.years_differ) {
    design.years = follower.each_year(whole);
  } else if (const std::optional<RunsUntil> year = follower.runs_of(kYear_s)) {
    for (PurchaseYear& each : design.years) each.odds = follower.odds_of(year->down_s, kYear_s);
    outages.in_a_year = follower.share_above(year->longest_s, limit_s);
    const bool is_asked = design.planned.number == purchase.lead && purchase.horizon_s > kYear_s;
    if (is_lifetime && is_asked) whole = follower.runs_of(purchase.lifetime_s);
  }
  if (whole && is_lifetime)
    outages.in_the_lifetime = follower.share_above(whole->longest_s, limit_s);
  return outages;
}

}  // namespace

void follow_years(Purchase& purchase, const PurchaseWork& work) {
  if (!purchase.lead || is_stopped(work) || purchase.horizon_s < kYear_s - 1.0) return;
  purchase.long_outages = follow_design(purchase, purchase.designs[*purchase.lead], work);
  if (purchase.runner_up) follow_design(purchase, purchase.designs[*purchase.runner_up], work);
  if (!purchase.years_differ || !purchase.chosen) return;
  // The mean of the nearest design that is too small may hide one bad year.
  Candidate* nearest = nullptr;
  for (Candidate& design : purchase.designs) {
    const bool is_cheaper = design.costs.paid() < purchase.designs[*purchase.lead].costs.paid();
    if (!design.has_figures() || design.fitness != Fitness::misses || !is_cheaper) continue;
    if (nearest == nullptr || design.down_s.value < nearest->down_s.value) nearest = &design;
  }
  if (nearest != nullptr) follow_design(purchase, *nearest, work);
}

}  // namespace nines
