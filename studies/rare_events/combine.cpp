#include "studies/rare_events/combine.hpp"

#include <algorithm>
#include <cmath>

#include "studies/estimate/cost_estimates.hpp"
#include "studies/estimate/objectives.hpp"
#include "studies/rare_events/branch_estimates.hpp"
#include "studies/rare_events/branch_summary.hpp"
#include "studies/rare_events/cross_check.hpp"
#include "studies/rare_events/possible_harm.hpp"

namespace nines {
namespace {

// Factors by which the upper part of an interval grows. docs/trust/rare-outages.md explains them.
constexpr double kWorthWidening = 1.15;
constexpr double kWorthAWarning = 1.5;
constexpr std::size_t kMostWarnings = 2;  // of one figure

/// One kind of harm of a service or a group, and where `Estimates` holds it.
class HarmFigure {
 public:
  enum class Kind : std::uint8_t { downtime, failed_requests, lost_writes, data_losses };
  Kind kind{};
  std::size_t harm = 0;   ///< see Harms
  std::size_t place = 0;  ///< in `Estimates::services` or `Estimates::groups`
  std::string subject;    ///< the name of the service or group
  double scale = 1.0;     ///< from an amount per run to the unit of the figure
  double per_s = 1.0;     ///< requests or writes; 1 for downtime

  bool is_of_service() const { return kind <= Kind::failed_requests; }
  const char* measure() const {
    constexpr std::array kKeys{"unavailability", "failed_requests_per_year", "lost_writes_per_year",
                               "data_losses_per_year"};
    return kKeys.at(static_cast<std::size_t>(kind));
  }

  Estimate in(const Estimates& estimates) const {
    if (kind == Kind::downtime) return estimates.services[place].unavailability;
    if (kind == Kind::failed_requests) return *estimates.services[place].failed_requests_per_year;
    const LossEstimates& losses = *estimates.groups[place].losses;
    return kind == Kind::lost_writes ? losses.lost_writes_per_year : losses.data_losses_per_year;
  }

  void widen(Estimates& estimates, double low, double high) const {
    const Estimate was = in(estimates);
    const Estimate wider{was.value, std::min(was.low, low), std::max(was.high, high)};
    if (kind == Kind::downtime) {
      ServiceEstimates& service = estimates.services[place];
      set_unavailability({wider.value, wider.low, std::min(1.0, wider.high)}, service);
      if (auto& priced = service.priced_downtime_per_year_s)
        priced->high += (wider.high - was.high) * kYear_s;
    } else if (kind == Kind::failed_requests) {
      set_failed_requests(wider, per_s * kYear_s, estimates.services[place]);
    } else {
      LossEstimates& losses = *estimates.groups[place].losses;
      (kind == Kind::lost_writes ? losses.lost_writes_per_year : losses.data_losses_per_year) =
          wider;
    }
  }

  void set_unseen(Estimates& estimates, double amount) const {
    if (kind == Kind::downtime) estimates.services[place].unseen_unavailability = amount;
    if (kind == Kind::failed_requests) estimates.services[place].unseen_requests_per_year = amount;
    if (kind == Kind::lost_writes) estimates.groups[place].losses->unseen_writes_per_year = amount;
  }

  /// Skips a cause that another figure of the same service or group has already named.
  void warn(Estimates& estimates, SeldomSeen warning) const {
    std::vector<SeldomSeen>& all =
        is_of_service() ? estimates.services[place].seldom : estimates.groups[place].losses->seldom;
    warning.measure = measure();
    if (std::ranges::count(all, warning.names, &SeldomSeen::names) == 0)
      all.push_back(std::move(warning));
  }
};
using Family = std::vector<HarmFigure>;

double writes_per_s(const CompiledGroup::Copies& copies) {
  double per_s = 0.0;
  for (const CompiledWrites& writes : copies.writes) per_s += writes.offered_per_s * writes.share;
  return per_s;
}

std::vector<Family> families_of(const System& system, const Campaign& campaign,
                                const RunsSummary& summary, const Estimates& plain) {
  using Kind = HarmFigure::Kind;
  const Harms harms(system);
  const double per_year = kYear_s / campaign.horizon_s;
  std::vector<Family> families(system.services.size());
  for (std::size_t s = 0; s < system.services.size(); ++s) {
    const std::string& name = system.services[s].name;
    Family& family = families[system.services[s].part_of.value_or(s)];
    family.push_back({Kind::downtime, Harms::downtime(s), s, name, 1.0 / campaign.horizon_s});
    if (!plain.services[s].failed_requests_per_year) continue;
    family.push_back({Kind::failed_requests, harms.failed_requests(s), s, name, per_year,
                      summary.services[s].offered / summary.observed_s});
  }
  for (std::size_t g = 0, place = 0; g < system.groups.size(); ++g) {
    const CompiledGroup& group = system.groups[g];
    if (!group.tells()) continue;
    if (const auto& losses = plain.groups[place].losses) {
      Family& family = families.emplace_back();
      // Without a workload, the losses are counted as if one write came each second.
      const double per_s = losses->counted ? writes_per_s(*group.copies) : 1.0;
      if (losses->followed) {
        family.push_back(
            {Kind::lost_writes, harms.lost_writes(g), place, group.name, per_year, per_s});
      }
      if (losses->may_lose_data)
        family.push_back({Kind::data_losses, harms.data_loss(g), place, group.name, per_year});
    }
    ++place;
  }
  std::erase_if(families, [](const Family& family) { return family.empty(); });
  return families;
}

/// Returns by which factor an upper limit of `high` stretches the upper part of an interval.
double growth(const Estimate& e, double high) {
  return high > e.high ? (high - e.value) / (e.high - e.value) : 1.0;
}

/// Returns the sum of the squared relative errors that the intervals allow. The upper side counts,
/// because an estimator that misses harm is too low. Beyond 100 %, all intervals are equally poor.
double imprecision(const Family& family, const Estimates& estimates) {
  double sum = 0.0;
  for (const HarmFigure& figure : family) {
    const Estimate e = figure.in(estimates);
    // An estimator that has seen the harm at all is a little better than one that has not.
    sum += e.value > 0 ? std::pow(std::min(1.0, e.high / e.value - 1.0), 2) : 1.1;
  }
  return sum;
}

void copy_family(const Family& family, const Estimates& from, Estimates& to) {
  for (const HarmFigure& figure : family) {
    if (figure.is_of_service()) {
      to.services[figure.place] = from.services[figure.place];
    } else {
      to.groups[figure.place].losses = from.groups[figure.place].losses;
    }
  }
}

/// Frequent short outages are counted better by the plain runs, which are more. The mean length
/// then follows from that count and the downtime of the branches, so that the three figures agree.
void count_outages_by_plain(const ServiceEstimates& plain, ServiceEstimates& service) {
  const Estimate& count = plain.outages_per_year;
  const Estimate& down_s = service.downtime_per_year_s;
  if (service.runs_with_copies == 0 || count.high < service.outages_per_year.low) return;
  if (!(relative_half_width(count) <
        0.5 * std::min(1.0, relative_half_width(service.outages_per_year))))
    return;
  service.outages_per_year = count;
  service.time_between_s = plain.time_between_s;
  // The logarithms of independent estimates add their variances.
  const auto spread = [](double a, double b) {
    return std::exp(std::hypot(std::log(a), std::log(b)));
  };
  const double length_s = down_s.value / count.value;
  service.outage_length_s = {
      length_s, length_s / spread(down_s.value / down_s.low, count.high / count.value),
      length_s * spread(down_s.high / down_s.value, count.value / count.low)};
}

/// Warns if a plain figure is imprecise and its upper limit holds much undersampled harm.
void name_undersampled(const System& system, const Outcome& outcome, const HarmFigure& figure,
                       Estimates& estimates) {
  const Undersampled gap = undersampled(*outcome.branches, figure.harm, outcome.summary.runs);
  const Estimate e = figure.in(estimates);
  const double harm = gap.harm * figure.scale;
  if (!(e.value > 0) || relative_half_width(e) <= kKnown || harm <= kKnown * e.value) return;
  const double horizon_s = outcome.summary.observed_s / static_cast<double>(outcome.summary.runs);
  figure.warn(estimates, {{most_undersampled_cause(system, outcome, figure.harm, figure.subject)},
                          horizon_s / gap.per_run,
                          harm / (harm + e.value),
                          SeldomSeen::Reason::not_sampled});
}

/// Chooses the estimator of one family. `combined` holds the plain figures before.
void choose_estimator(const System& system, const Outcome& outcome, const Family& family,
                      const Estimators& both, Estimates& combined) {
  bool uses_branches = imprecision(family, both.rare) < imprecision(family, both.plain);
  const auto is_above_plain = [&](const HarmFigure& figure) {
    const Estimate rare = figure.in(both.rare);
    return rare.low - (rare.value - rare.low) > figure.in(both.plain).high;
  };
  std::vector<std::pair<const HarmFigure*, SeldomSeen>> disagreements;
  for (const HarmFigure& figure : family) {
    if (!uses_branches && is_above_plain(figure) && !is_from_older_method(*outcome.branches)) {
      const double share = 1.0 - figure.in(both.plain).value / figure.in(both.rare).value;
      disagreements.emplace_back(
          &figure,
          SeldomSeen{{most_undersampled_cause(system, outcome, figure.harm, figure.subject)},
                     outcome.summary.observed_s,
                     share,
                     SeldomSeen::Reason::disagreement});
    }
  }
  if (uses_branches) {
    for (const HarmFigure& figure : family) {
      std::vector<SeldomSeen> missed =
          missed_by_branches(system, outcome, figure.harm, figure.subject);
      missed.resize(std::min(missed.size(), kMostWarnings));
      for (SeldomSeen& one : missed) disagreements.emplace_back(&figure, std::move(one));
    }
  }
  if (!disagreements.empty()) {
    const HarmFigure& first = *disagreements.front().first;
    uses_branches = first.in(both.rare).value > first.in(both.plain).value;
  }
  if (uses_branches || std::ranges::any_of(family, is_above_plain)) {
    copy_family(family, both.rare, combined);
  } else {
    name_undersampled(system, outcome, family.front(), combined);
  }
  for (const HarmFigure& figure : family) {
    if (figure.kind != HarmFigure::Kind::downtime) continue;
    count_outages_by_plain(both.plain.services[figure.place], combined.services[figure.place]);
  }
  if (disagreements.empty()) return;
  for (const HarmFigure& figure : family) {
    const Estimate plain = figure.in(both.plain);
    const Estimate rare = figure.in(both.rare);
    figure.widen(combined, std::min(plain.low, rare.low),
                 rare.value > 0 ? std::max(plain.high, rare.high) : plain.high);
  }
  for (const auto& [figure, warning] : disagreements) {
    figure->warn(combined, warning);
    family.front().warn(combined, warning);  // the intervals of the whole family are wider
  }
}

/// Adds the possible harm of sources that nothing has checked to an upper limit, and names it.
/// Returns false if that harm is negligible.
bool add_possible_harm(const Campaign& campaign, const RunsSummary& summary, double largest_seen,
                       const std::vector<PossibleHarm>& sources, const HarmFigure& figure,
                       Estimates& estimates) {
  if (figure.kind == HarmFigure::Kind::data_losses) return false;
  const auto amount_of = [&](const PossibleHarm& source) {
    const bool loses_all = figure.kind == HarmFigure::Kind::lost_writes && source.destroys_data;
    return figure.per_s * (loses_all ? campaign.horizon_s : source.lasts_s);
  };
  const HarmBound bound =
      bound_of(sources, amount_of, largest_seen, rate_of_none(summary.runs, campaign.confidence));
  const Estimate e = figure.in(estimates);
  const double harm = bound.per_run * figure.scale;
  // Where most runs have no harm, the interval already allows for one long repair.
  const double high = std::max(e.high, e.value + harm + (e.value - e.low));
  if (growth(e, high) < kWorthWidening) return false;
  figure.widen(estimates, e.low, high);
  figure.warn(estimates, {{bound.name},
                          campaign.horizon_s / bound.events_per_run,
                          harm / (harm + e.value),
                          SeldomSeen::Reason::not_sampled});
  return true;
}

}  // namespace

Estimators estimate_apart(const System& system, const Campaign& campaign, const Outcome& outcome,
                          Detail detail) {
  Estimators both{estimate(system, campaign, outcome.summary, detail), {}};
  both.rare = estimate_from_branches(system, campaign, outcome, both.plain, detail);
  if (outcome.summary.runs == 0) return {both.rare, both.rare};
  for (const Family& family : families_of(system, campaign, outcome.summary, both.plain)) {
    for (const HarmFigure& figure : family) {
      const Undersampled gap = undersampled(*outcome.branches, figure.harm, outcome.summary.runs);
      const Estimate plain = figure.in(both.plain);
      const double high = upper_limit(plain, gap, figure.scale, campaign.confidence);
      if (growth(plain, high) >= kWorthWidening) figure.widen(both.plain, plain.low, high);
      figure.set_unseen(both.plain, gap.unseen * figure.scale);
    }
  }
  for (ServiceEstimates& service : both.plain.services)
    service.explained = are_rare_causes_checked(outcome);
  return both;
}

void warn_of_undersampled(const System& system, const Campaign& campaign, const Outcome& outcome,
                          Estimates& plain) {
  const Estimates rare = estimate_from_branches(system, campaign, outcome, plain, Detail::means);
  for (const Family& family : families_of(system, campaign, outcome.summary, plain)) {
    for (const HarmFigure& figure : family) {
      const Undersampled gap = undersampled(*outcome.branches, figure.harm, outcome.summary.runs);
      const Estimate e = figure.in(plain);
      figure.set_unseen(plain, gap.unseen * figure.scale);
      // Without a workload, lost writes are not reported.
      if (figure.kind == HarmFigure::Kind::lost_writes &&
          !plain.groups[figure.place].losses->counted)
        continue;
      if (growth(e, upper_limit(e, gap, figure.scale, campaign.confidence)) < kWorthAWarning)
        continue;
      if (figure.is_of_service() && !plain.services[figure.place].seldom.empty()) continue;
      figure.warn(plain, {{most_undersampled_cause(system, outcome, figure.harm, figure.subject)},
                          campaign.horizon_s / gap.per_run,
                          std::min(1.0, gap.harm * figure.scale / figure.in(rare).value)});
    }
  }
}

Estimates estimate(const System& system, const Campaign& campaign, const Outcome& outcome,
                   Detail detail) {
  std::optional<Estimators> both;
  if (outcome.branches) both = estimate_apart(system, campaign, outcome, detail);
  Estimates estimates = both ? both->plain : estimate(system, campaign, outcome.summary, detail);
  const std::vector<PossibleHarm> unaccounted = unaccounted_sources(system, campaign, outcome);
  if (!both && unaccounted.empty()) return estimates;
  bool is_changed = both.has_value();
  for (const Family& family : outcome.summary.runs > 0
                                  ? families_of(system, campaign, outcome.summary, estimates)
                                  : std::vector<Family>()) {
    if (both) choose_estimator(system, outcome, family, *both, estimates);
    for (const HarmFigure& figure : family) {
      if (unaccounted.empty() || (figure.is_of_service() && is_never_down(system, figure.place)))
        continue;
      const double largest = sums_of_harm(system, outcome.summary, figure.harm).total.largest_x;
      is_changed |=
          add_possible_harm(campaign, outcome.summary, largest, unaccounted, figure, estimates);
    }
  }
  if (estimates.costs && is_changed) update_costs(system, estimates, *estimates.costs);
  for (ObjectiveEstimate& objective : estimates.objectives) {
    if (both) narrow_objective(system, campaign, outcome, objective);
    judge_means(campaign.questions, estimates.services, objective);
  }
  return estimates;
}

}  // namespace nines
