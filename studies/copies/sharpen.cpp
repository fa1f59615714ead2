// Estimates: what runs with copies know better than plain runs.
#include <algorithm>
#include <cmath>

#include "studies/copies/copies.hpp"
#include "studies/copies/lengths.hpp"
#include "studies/objectives.hpp"
#include "studies/stopping.hpp"

namespace nines {
namespace {

/// A figure that fewer runs with copies make is a matter of luck, and so is its interval.
constexpr double kFewestForAFigure = 10.0;

Estimate multiplied(const Estimate& e, double factor) {
  return map_rising(e, [factor](double x) { return x * factor; });
}
Estimate one_less(const Estimate& e) {
  return map_falling(e, [](double x) { return 1.0 - std::min(1.0, x); });
}

PairSums sums_called(const FigureSums& figures, const char* key, std::uint32_t part = 0) {
  const auto all = figures.find(key);
  return all != figures.end() && all->second.contains(part) ? all->second.at(part) : PairSums{};
}

/// Both estimates are unbiased, and both err by what they have not seen. Of intervals that do not
/// meet the higher one is therefore right; else the narrower one is taken.
bool is_better(const Estimate& of_copies, const Estimate& plain) {
  return of_copies.low > plain.high || relative_half_width(of_copies) < relative_half_width(plain);
}

/// Sums whose parts are independent.
Estimate sum_of(std::initializer_list<Estimate> parts, double sure) {
  double value = sure;
  double below = 0.0;
  double above = 0.0;
  for (const Estimate& part : parts) {
    value += part.value;
    below = std::hypot(below, part.value - part.low);
    above = std::hypot(above, part.high - part.value);
  }
  return {value, value - below, value + above};
}

void cost_again(const System& system, const Estimates& estimates, CostEstimates& costs) {
  const double rest =
      costs.all.value - costs.repairs.value - costs.downtime.value - costs.lost_writes.value;
  const auto add = [](Estimate& sum, const Estimate& e, double price) {
    if (price > 0)
      sum = {sum.value + price * e.value, sum.low + price * e.low, sum.high + price * e.high};
  };
  costs.downtime = costs.lost_writes = {0.0, 0.0, 0.0};
  for (std::size_t s = 0; s < estimates.services.size(); ++s) {
    add(costs.downtime, priced_downtime_s(estimates.services[s]), system.costs.downtime_per_s[s]);
    if (const auto& failed = estimates.services[s].failed_requests_per_year) {
      add(costs.downtime, *failed, system.costs.failed_request[s]);
    }
  }
  for (const GroupEstimates& group : estimates.groups) {
    if (!group.losses || !group.losses->counted) continue;
    add(costs.lost_writes, group.losses->lost_writes_per_year, system.costs.lost_write);
  }
  const Estimate plain = costs.all;
  costs.all = sum_of({costs.repairs, costs.downtime, costs.lost_writes}, rest);
  // Rents vary, too, and only the interval of the plain sum has their spread.
  if (!system.costs.rents.empty()) {
    const double half = plain.value - plain.low;
    costs.all = sum_of({costs.all, {0.0, -half, half}}, 0.0);
  }
}

class Sharpener {
 public:
  Sharpener(const System& system, const Campaign& campaign, const Outcome& outcome, Detail detail)
      : system_(system),
        campaign_(campaign),
        outcome_(outcome),
        copies_(*outcome.copies),
        detail_(detail) {}

  void sharpen(Estimates& estimates) const {
    Campaign asked = campaign_;
    asked.questions.at_s.clear();
    Estimates sharp = estimate(system_, asked, copies_, std::min(detail_, Detail::with_blame));
    const bool alone = outcome_.summary.runs == 0;
    if (alone) estimates = sharp;
    for (std::size_t s = 0; s < estimates.services.size(); ++s) {
      ServiceEstimates& ours = estimates.services[s];
      ServiceEstimates& theirs = sharp.services[s];
      if (!alone) take_requests(s, ours);
      if (theirs.none_seen) continue;
      if (!alone) widen_by_plain(s, theirs);
      // Many plain runs have seen what the copies have missed.
      const Estimate& plain = ours.unavailability;
      if (ours.carried_by_runs >= kFewestForAFigure &&
          theirs.unavailability.high < 2.0 * plain.low - plain.value)
        continue;
      if (alone || is_in_doubt(s) || is_better(theirs.unavailability, ours.unavailability)) {
        take_downtime(s, theirs, ours);
        take_outages(s, theirs, ours);
      } else if (is_better(theirs.outages_per_year, ours.outages_per_year)) {
        take_outages(s, theirs, ours);
      }
    }
    for (std::size_t g = 0, told = 0; g < system_.groups.size() && !alone; ++g) {
      if (!system_.groups[g].tells()) continue;
      if (auto& losses = estimates.groups[told++].losses) take_losses(g, *losses);
    }
    if (estimates.costs) cost_again(system_, estimates, *estimates.costs);
    for (ObjectiveEstimate& objective : estimates.objectives) {
      take_odds(objective);
      objective.met_on_average =
          is_met_on_average(objective, campaign_.questions, estimates.services);
    }
  }

 private:
  bool is_in_doubt(std::size_t s) const {
    const std::vector<bool>& doubts = outcome_.in_doubt;
    return !doubts.empty() && (doubts[s] || doubts[system_.services[s].part_of.value_or(s)]);
  }
  double runs_a_year() const { return kYear_s / campaign_.horizon_s; }

  /// Of a run.
  Estimate mean_of(const PairSums& sums) const {
    return mean_over_runs(sums.x, sums.xx, sums.largest_x, sums.added, copies_.runs,
                          campaign_.confidence);
  }
  /// A mean of a run, times `scale`, replaces a plain estimate that it betters. Fewer runs with
  /// copies may have missed what the plain runs saw: then it does not.
  bool take(const PairSums& sums, double scale, Estimate& plain) const {
    const Estimate sharp = multiplied(mean_of(sums), scale);
    if (runs_that_carry(sums) < kFewestForAFigure && sharp.value <= plain.high) return false;
    const bool has_missed = copies_.runs < outcome_.summary.runs && sharp.high < plain.low;
    if (has_missed || !is_better(sharp, plain)) return false;
    plain = sharp;
    return true;
  }

  /// A long wait after one failure, such as a slow takeover, is not forced. Where the plain runs
  /// are more and show more spread by such outages, the interval has that spread.
  void widen_by_plain(std::size_t s, ServiceEstimates& sharp) const {
    const auto plain_runs = static_cast<double>(outcome_.summary.runs);
    const auto runs = static_cast<double>(copies_.runs);
    const auto variance = [](const PairSums& sums, double n) {
      return (sums.xx - sums.x * sums.x / n) / n;
    };
    double unseen_s2 = -variance(copies_.services[s].down, runs);
    for (const auto& [set, sums] : outcome_.summary.services[s].by_set) {
      const bool is_wait =
          set.empty() ||
          (set.size() == 1 && sums_called(copies_.services[s].figures, kUsualWaits, set[0]).x > 0);
      if (is_wait) unseen_s2 += variance(sums, plain_runs);
    }
    if (runs >= plain_runs || !(unseen_s2 > 0)) return;
    const double half = t_quantile_upper(campaign_.confidence, plain_runs) *
                        std::sqrt(unseen_s2 * (1.0 / runs - 1.0 / plain_runs)) /
                        campaign_.horizon_s;
    sharp.unavailability = sum_of({sharp.unavailability, {0.0, 0.0, half}}, 0.0);
    sharp.unavailability.high = std::min(1.0, sharp.unavailability.high);
  }

  void take_downtime(std::size_t s, const ServiceEstimates& from, ServiceEstimates& to) const {
    to.runs_with_copies = copies_.runs;
    to.none_seen = false;
    to.carried_by_runs = from.carried_by_runs;
    to.unavailability = from.unavailability;
    to.availability = one_less(to.unavailability);
    to.nines = map_falling(to.unavailability, [](double u) { return 0.0 - std::log10(u); });
    to.downtime_per_year_s = multiplied(to.unavailability, kYear_s);
    to.priced_downtime_per_year_s = from.priced_downtime_per_year_s;
    to.outage_length_s = from.outage_length_s;
    to.by_cause = from.by_cause;
    to.by_origin = from.by_origin;
    to.by_set = from.by_set;
    for (FigureEstimate& figure : to.figures) {
      if (figure.measure == &kAvailabilityInServiceHours) figure = from.figures.back();
    }
    const ServiceSummary& seen = copies_.services[s];
    to.unlisted_share = part_of(sums_called(seen.figures, kUnlisted), seen.down.x, seen.down.xx,
                                seen.runs_with_downtime, campaign_.confidence);
    to.unlisted_share.high =
        std::min(1.0, to.unlisted_share.high + sums_called(seen.figures, kStillMissing).largest_x);
  }

  /// Short outages may be frequent: then the plain runs, which are more, know them better.
  void take_outages(std::size_t s, const ServiceEstimates& from, ServiceEstimates& to) const {
    if (outcome_.summary.runs > 0 && !is_better(from.outages_per_year, to.outages_per_year)) return;
    to.outages_per_year = from.outages_per_year;
    to.outage_length_s = from.outage_length_s;
    to.time_between_s = from.time_between_s;
    const FigureSums& figures = copies_.services[s].figures;
    Estimate any = outcome_.summary.runs > 0 ? one_less(to.no_outage) : Estimate{};
    if (any.value < 0.5 && take(sums_called(figures, kFirstOutages), 1.0, any)) {
      to.any_outage = any.value;
      to.no_outage = one_less(any);
    }
    if (detail_ != Detail::all || any.value >= 0.5) return;
    const auto lengths = weighted_quantiles(figures.at(kWeightedLengths), campaign_.confidence);
    if (lengths) to.outage_length_quantiles_s = lengths;
  }

  void take_requests(std::size_t s, ServiceEstimates& to) const {
    if (!to.failed_requests_per_year) return;
    if (!take(copies_.services[s].unserved, runs_a_year(), *to.failed_requests_per_year)) return;
    const RunsSummary& plain = outcome_.summary;
    const double offered_per_year = plain.services[s].offered * kYear_s / plain.observed_s;
    to.request_availability =
        one_less(multiplied(*to.failed_requests_per_year, 1.0 / offered_per_year));
  }

  void take_losses(std::size_t g, LossEstimates& to) const {
    const GroupSummary& seen = copies_.groups[g];
    take(seen.losses, runs_a_year(), to.losses_per_year);
    const bool loses_all = take(seen.data_losses, runs_a_year(), to.data_losses_per_year);
    // Frequent small losses look precise in plain runs that have hardly seen a loss of all data.
    Estimate lost = loses_all ? Estimate{} : to.lost_writes_per_year;
    if (take(seen.lost_writes, runs_a_year(), lost)) to.lost_writes_per_year = lost;
  }

  bool has_several_services() const {
    return std::ranges::count_if(system_.services, [](const auto& s) { return !s.part_of; }) > 1;
  }

  void take_odds(ObjectiveEstimate& objective) const {
    // Copies count the runs in which any service misses, and no requests.
    const bool of_one = !objective.of.empty() && has_several_services();
    if (of_one || objective.name == "requests") return;
    constexpr std::array<std::string_view, kObjectives> kNames{"availability", "rto_s",
                                                               "rpo_writes", "rpo_s"};
    const auto kind =
        static_cast<std::uint32_t>(std::ranges::find(kNames, objective.name) - kNames.begin());
    // Copies end at the horizon, where plain runs follow an outage until it has met or missed.
    if (objective.name == "rto_s" && objective.target > 0.01 * campaign_.horizon_s) return;
    // Those of the long run go on, and the downtime beyond the horizon is not that of their run.
    if (objective.name == "availability" && campaign_.steady_state &&
        system_.longest_mean_repair_s > 0.01 * campaign_.horizon_s)
      return;
    const FigureSums& figures = copies_.services.front().figures;
    const Estimate plain = one_less(objective.met);
    Estimate missed = plain;
    if (plain.value >= 0.5 || !take(sums_called(figures, kFirstMisses, kind), 1.0, missed)) return;
    // Ordinary outages or losses may miss it, too, by bad luck that no run has had.
    if (sums_called(figures, kUnforced, objective.name.starts_with("rpo") ? 1 : 0).x > 0) {
      missed.high += rate_of_none(copies_.runs, campaign_.confidence);
    }
    if (missed.high - missed.low < plain.high - plain.low) objective.met = one_less(missed);
  }

  const System& system_;
  const Campaign& campaign_;
  const Outcome& outcome_;
  const RunsSummary& copies_;
  Detail detail_;
};

}  // namespace

Estimates estimate(const System& system, const Campaign& campaign, const Outcome& outcome,
                   Detail detail) {
  Estimates estimates = estimate(system, campaign, outcome.summary, detail);
  if (outcome.copies) Sharpener(system, campaign, outcome, detail).sharpen(estimates);
  return estimates;
}

}  // namespace nines
