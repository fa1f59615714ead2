#include "studies/rare_events/branch_estimates.hpp"

#include <algorithm>
#include <array>
#include <cmath>

#include "studies/rare_events/branch_summary.hpp"
#include "studies/rare_events/combine.hpp"
#include "studies/rare_events/histogram.hpp"

namespace nines {
namespace {

/// A probability that fewer runs contribute to is a matter of luck, and so is its interval.
constexpr double kFewestForAProbability = 10.0;

Estimate complement_of(const Estimate& e) {
  return map_falling(e, [](double x) { return 1.0 - std::min(1.0, x); });
}

class BranchEstimator {
 public:
  BranchEstimator(const Campaign& campaign, const Outcome& outcome, Detail detail)
      : campaign_(campaign), outcome_(outcome), branches_(*outcome.branches), detail_(detail) {}

  void replace_downtime(std::size_t s, const ServiceEstimates& from, ServiceEstimates& to) const {
    if (from.none_seen) {
      to.none_seen = true;
      set_unavailability({0.0, 0.0, kNever}, to);
      return;
    }
    to.runs_with_copies = branches_.runs;
    to.none_seen = false;
    to.carried_by_runs = from.carried_by_runs;
    set_unavailability(from.unavailability, to);
    to.priced_downtime_per_year_s = from.priced_downtime_per_year_s;
    to.by_cause = from.by_cause;
    to.by_origin = from.by_origin;
    to.by_set = from.by_set;
    to.minor.by_cause = from.minor.by_cause;
    to.minor.by_set = from.minor.by_set;
    if (!is_from_older_method(branches_)) to.by_work = from.by_work;
    for (FigureEstimate& figure : to.figures) {
      if (figure.measure == &kAvailabilityInServiceHours) figure = from.figures.back();
    }
    const ServiceSummary& seen = branches_.services[s];
    to.unlisted_share = part_of(sums_called(seen.figures, kUnlistedDowntime), seen.down.x,
                                seen.down.xx, seen.runs_with_downtime, campaign_.confidence);
    to.unlisted_share.high = std::min(
        1.0, to.unlisted_share.high + sums_called(seen.figures, kUndiscoveredShare).largest_x);
    replace_outages(seen.figures, from, to);
  }

  void replace_requests(std::size_t s, const ServiceEstimates& from, ServiceEstimates& to) const {
    if (!to.failed_requests_per_year) return;
    const ServiceSummary& seen = branches_.services[s];
    const RunsSummary& plain = outcome_.summary;
    if (!(seen.unserved.x > 0) && !(plain.services[s].unserved.x > 0)) return;
    set_failed_requests(per_year(seen.unserved),
                        plain.services[s].offered * kYear_s / plain.observed_s, to);
    if (is_from_older_method(branches_)) return;
    to.failed_by_cause = from.failed_by_cause;
    to.minor.failed_by_cause = from.minor.failed_by_cause;
    if (seen.degraded.x > 0) to.degraded_per_year_s = per_year(seen.degraded);
  }

  void replace_losses(std::size_t g, const LossEstimates& from, LossEstimates& to) const {
    const GroupSummary& seen = branches_.groups[g];
    const GroupSummary& plain = outcome_.summary.groups[g];
    to.from_branches = seen.data_losses.x > 0 || seen.losses.x > 0;
    if (seen.data_losses.x > 0 || plain.data_losses.x > 0)
      to.data_losses_per_year = per_year(seen.data_losses);
    if (!(seen.losses.x > 0) && !(plain.losses.x > 0)) return;
    to.lost_writes_per_year = per_year(seen.lost_writes);
    to.losses_per_year = per_year(seen.losses);
    if (!seen.figures.contains(kLossSizes)) return;
    to.writes = spread_of(from.writes, seen.figures.at(kLossSizes));
    to.reach_s = spread_of(from.reach_s, seen.figures.at(kRecoveryPoints));
    to.largest_loss = std::max(to.largest_loss, largest_that_matters(seen.figures.at(kLossSizes)));
    to.furthest_s = std::max(to.furthest_s, largest_that_matters(seen.figures.at(kRecoveryPoints)));
  }

  /// Replaces a probability with the weighted count of the runs that had the event, if that is
  /// narrower and does not fall short of what the plain runs have seen.
  bool narrow_probability(const PairSums& runs_with_it, Estimate& plain) const {
    const Estimate rare = per_run(runs_with_it);
    const bool is_higher = rare.low > plain.high;
    const bool is_luck =
        effective_sample_size(runs_with_it) < kFewestForAProbability && rare.value <= plain.high;
    const bool has_missed = branches_.runs < outcome_.summary.runs && rare.high < plain.low;
    if (is_luck || has_missed) return false;
    if (!is_higher && relative_half_width(rare) >= relative_half_width(plain)) return false;
    plain = rare;
    return true;
  }

 private:
  Estimate per_run(const PairSums& sums) const {
    return mean_over_runs(sums.x, sums.xx, sums.largest_x, sums.added, branches_.runs,
                          campaign_.confidence);
  }
  Estimate per_year(const PairSums& sums) const {
    return scaled(per_run(sums), kYear_s / campaign_.horizon_s);
  }

  void replace_outages(const FigureSums& figures, const ServiceEstimates& from,
                       ServiceEstimates& to) const {
    to.outages_per_year = from.outages_per_year;
    to.outage_length_s = from.outage_length_s;
    to.time_between_s = from.time_between_s;
    Estimate any = outcome_.summary.runs > 0 ? complement_of(to.no_outage) : Estimate{};
    if (any.value < 0.5 && narrow_probability(sums_called(figures, kFirstOutages), any)) {
      to.any_outage = any.value;
      to.no_outage = complement_of(any);
    }
    // Where most runs have outages, the plain runs have seen all but the rarest lengths.
    if (detail_ != Detail::all || any.value >= 0.5) return;
    const auto lengths = weighted_quantiles(figures.at(kOutageDurations), campaign_.confidence);
    if (lengths) to.outage_length_quantiles_s = lengths;
  }

  /// Adds the quantiles to a mean.
  std::optional<DelayEstimate> spread_of(std::optional<DelayEstimate> size,
                                         const WeightedHistogram& histogram) const {
    if (!size || detail_ != Detail::all) return size;
    size->quantiles_s = weighted_quantiles(histogram, campaign_.confidence).value_or(Quantiles{});
    if (!is_made_by_long_ones(*size)) return size;
    const HistogramTail tail = tail_above(histogram, size->mean_s.value);
    size->share_of_long = tail.weight / tail_above(histogram, -1.0).weight;
    size->mean_of_long_s = tail.weight > 0 ? tail.sum / tail.weight : 0.0;
    return size;
  }

  const Campaign& campaign_;
  const Outcome& outcome_;
  const RunsSummary& branches_;
  Detail detail_;
};

/// Whether the branches count the violations of an objective as the plain runs do.
bool do_branches_judge(const System& system, const Campaign& campaign,
                       const ObjectiveEstimate& objective) {
  // Branches count the runs in which any service violates it, and no requests.
  const auto services =
      std::ranges::count_if(system.services, [](const auto& s) { return !s.part_of; });
  if ((!objective.of.empty() && services > 1) || objective.name == "requests") return false;
  // They judge the lost writes of each group alone.
  const auto with_data =
      std::ranges::count_if(system.groups, [](const auto& g) { return g.copies.has_value(); });
  if (objective.name == "rpo_writes" && objective.target > 0 && with_data > 1) return false;
  // Branches end at the horizon, where plain runs follow an outage until the RTO has passed.
  if (objective.name == "rto_s" && objective.target > 0.01 * campaign.horizon_s) return false;
  // In a steady state they go on, and the downtime beyond the horizon is not that of their run.
  return objective.name != "availability" || !campaign.steady_state ||
         system.longest_mean_repair_s <= 0.01 * campaign.horizon_s;
}

}  // namespace

void set_unavailability(const Estimate& unavailability, ServiceEstimates& service) {
  service.unavailability = unavailability;
  service.availability = complement_of(unavailability);
  service.nines =
      map_falling(unavailability, [](double u) { return 0.0 - std::log10(std::min(1.0, u)); });
  service.downtime_per_year_s = scaled(unavailability, kYear_s);
}

void set_failed_requests(const Estimate& per_year, double offered_per_year,
                         ServiceEstimates& service) {
  service.failed_requests_per_year = per_year;
  service.request_availability = complement_of(scaled(per_year, 1.0 / offered_per_year));
}

Estimates estimate_from_branches(const System& system, const Campaign& campaign,
                                 const Outcome& outcome, const Estimates& plain, Detail detail) {
  Campaign asked = campaign;
  asked.questions.at_s.clear();
  const Estimates sums =
      estimate(system, asked, *outcome.branches, std::min(detail, Detail::with_blame));
  Estimates rare = outcome.summary.runs > 0 ? plain : sums;
  const BranchEstimator estimator(campaign, outcome, detail);
  for (std::size_t s = 0; s < rare.services.size(); ++s) {
    if (!sums.services[s].none_seen || !rare.services[s].none_seen) {
      estimator.replace_downtime(s, sums.services[s], rare.services[s]);
    }
    estimator.replace_requests(s, sums.services[s], rare.services[s]);
  }
  for (std::size_t g = 0, told = 0; g < system.groups.size() && outcome.summary.runs > 0; ++g) {
    if (!system.groups[g].tells()) continue;
    if (auto& losses = rare.groups[told].losses)
      estimator.replace_losses(g, *sums.groups[told].losses, *losses);
    ++told;
  }
  return rare;
}

void narrow_objective(const System& system, const Campaign& campaign, const Outcome& outcome,
                      ObjectiveEstimate& objective) {
  if (!do_branches_judge(system, campaign, objective)) return;
  constexpr std::array<std::string_view, kObjectives> kNames{"availability", "rto_s", "rpo_writes",
                                                             "rpo_s"};
  const auto kind =
      static_cast<std::uint32_t>(std::ranges::find(kNames, objective.name) - kNames.begin());
  const FigureSums& figures = outcome.branches->services.front().figures;
  const Estimate plain = complement_of(objective.met);
  Estimate violated = plain;
  const BranchEstimator estimator(campaign, outcome, Detail::means);
  if (plain.value >= 0.5 ||
      !estimator.narrow_probability(sums_called(figures, kFirstViolations, kind), violated))
    return;
  // Ordinary outages or losses may violate it, too, by bad luck that no trunk has had.
  if (sums_called(figures, kUnforcedHarm, objective.name.starts_with("rpo") ? 1 : 0).x > 0) {
    violated.high += rate_of_none(outcome.branches->runs, campaign.confidence);
  }
  if (violated.high - violated.low < plain.high - plain.low)
    objective.met = complement_of(violated);
}

}  // namespace nines
