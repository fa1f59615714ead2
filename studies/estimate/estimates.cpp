#include "studies/estimate/estimates.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <functional>
#include <limits>

#include "engine/base/interrupted.hpp"
#include "models/measures/close_look.hpp"
#include "models/mechanisms/experiment.hpp"
#include "studies/estimate/blame.hpp"
#include "studies/estimate/cost_estimates.hpp"
#include "studies/estimate/measures.hpp"
#include "studies/estimate/objectives.hpp"

namespace nines {
namespace {

constexpr double kInfinity = std::numeric_limits<double>::infinity();
constexpr double kTimesTheWarning = 3.0;  // a warning gives only the order of magnitude
constexpr std::size_t kMostCounts = 64;   // of the law of the number of outages

/// How long an outage that was never seen is taken to be: the longest mean repair in the topology,
/// or the horizon, if that is shorter.
double assumed_length_s(const System& system, const RunsSummary& summary) {
  return std::min(system.longest_mean_repair_s,
                  summary.observed_s / static_cast<double>(summary.runs));
}

/// Mean downtime per run, in seconds.
Estimate mean_downtime(const System& system, const RunsSummary& summary,
                       const ServiceSummary& service, double confidence) {
  const double unseen_s = service.unseen_s.value_or(assumed_length_s(system, summary));
  if (!(service.down.x > 0)) {
    return {0.0, 0.0, rate_of_none(summary.runs, confidence) * unseen_s};
  }
  // The weight that the next outage may have: the largest seen or, if all that were seen are short,
  // the longest mean repair. So the bound of none seen is joined without a jump, and rare long
  // outages are not taken for impossible because only short ones were seen.
  return mean_over_runs(service.down.x, service.down.xx, std::max(service.down.largest_x, unseen_s),
                        service.runs_with_downtime, summary.runs, confidence);
}

Estimate mean_outages(const RunsSummary& summary, const ServiceSummary& service,
                      double confidence) {
  if (!(service.counts.x > 0)) return {0.0, 0.0, rate_of_none(summary.runs, confidence)};
  return mean_over_runs(service.counts.x, service.counts.xx, service.counts.largest_x,
                        service.runs_with_outage, summary.runs, confidence);
}

double nines_of(double unavailability) {
  return unavailability > 0 ? 0.0 - std::log10(std::min(1.0, unavailability)) : kInfinity;
}

Quantiles quantiles_of(const Spans& spans, double confidence) {
  const std::vector<Estimate> all = spans.quantiles({0.50, 0.95, 0.99}, confidence);
  return {all[0], all[1], all[2]};
}

/// A quantile over all runs, of which those without downtime are only counted.
Estimate quantile_over_runs(const Sketch& touched, std::uint64_t runs, double p,
                            double confidence) {
  const std::uint64_t quiet = runs - touched.count();
  const auto at = [&](std::uint64_t rank) {
    return rank <= quiet ? 0.0 : touched.at_rank(rank - quiet);
  };
  const Ranks ranks = quantile_ranks(runs, p, confidence);
  const auto middle = std::clamp<std::uint64_t>(
      static_cast<std::uint64_t>(std::ceil(p * static_cast<double>(runs))), 1, runs);
  return {at(middle), ranks.low ? at(*ranks.low) : 0.0, ranks.high ? at(*ranks.high) : kInfinity};
}

/// Mean time from the end of an outage to the beginning of the next: up time over outages.
Estimate time_between(const RunsSummary& summary, const ServiceSummary& service,
                      const Estimate& outages_per_run, double confidence) {
  const auto runs = static_cast<double>(summary.runs);
  const double up_s = summary.observed_s - service.down.x;
  if (service.runs_with_outage < 100) {
    return {up_s / service.counts.x, up_s / runs / outages_per_run.high,
            outages_per_run.low > 0 ? up_s / runs / outages_per_run.low : kInfinity};
  }
  // The delta method over all runs: in a run of length T, up time is T - D.
  const double horizon_s = summary.observed_s / runs;
  PairSums pairs;
  pairs.x = up_s;
  pairs.y = service.counts.x;
  pairs.xx = runs * horizon_s * horizon_s - 2.0 * horizon_s * service.down.x + service.down.xx;
  pairs.yy = service.counts.xx;
  pairs.xy = horizon_s * service.counts.x - service.down.xy;
  pairs.added = summary.runs;
  return ratio(pairs, confidence);
}

/// A quantile of the response times of all requests: the laws of the states that occurred, mixed.
/// The interval is Woodruff's (JASA 47, 1952): that of the share below the quantile, whose error is
/// found from groups of runs, turned back into times.
Estimate response_quantile(const ResponseWeights& weights, const ResponseBook& book, double p,
                           double confidence) {
  std::array<double, Spans::kGroups> totals{};
  double total = 0.0;
  for (const auto& [number, groups] : weights) {
    for (std::size_t g = 0; g < groups.size(); ++g) {
      totals[g] += groups[g];
      total += groups[g];
    }
  }
  const auto below = [&](double t_s, std::array<double, Spans::kGroups>& by_group) {
    by_group.fill(0.0);
    double sum = 0.0;
    for (const auto& [number, groups] : weights) {
      const double share = 1.0 - book.law(number).tail(t_s);
      for (std::size_t g = 0; g < groups.size(); ++g) {
        by_group[g] += share * groups[g];
        sum += share * groups[g];
      }
    }
    return sum / total;
  };
  std::array<double, Spans::kGroups> by_group{};
  const auto time_of = [&](double share) {
    if (share <= below(0.0, by_group)) return 0.0;
    if (share >= 1.0) return kInfinity;
    double low = 0.0;
    double high = 1e-3;
    while (below(high, by_group) < share && high < 1e9) high *= 2.0;
    for (int i = 0; i < 60 && high - low > 1e-9 * high; ++i) {
      const double middle = 0.5 * (low + high);
      (below(middle, by_group) < share ? low : high) = middle;
    }
    return high;
  };
  const double value = time_of(p);
  below(value, by_group);
  // The error of a ratio over groups of runs (Cochran, "Sampling Techniques", 1977, section 6.4).
  double squares = 0.0;
  for (std::size_t g = 0; g < totals.size(); ++g) {
    const double d = by_group[g] - p * totals[g];
    squares += d * d;
  }
  const auto seen =
      static_cast<double>(std::ranges::count_if(totals, [](double t) { return t > 0; }));
  if (seen < 2) return {value, 0.0, kInfinity};
  const double error = std::sqrt(squares * seen / (seen - 1.0)) / total;
  const double half = t_quantile_upper(confidence, seen - 1.0) * error;
  return {value, time_of(p - half), time_of(p + half)};
}

std::optional<DelayEstimate> delay_of(const PairSums& sums, const Spans& spans, double confidence,
                                      Detail detail) {
  if (!(sums.y > 0)) return std::nullopt;
  const Estimate mean = sums.x > 0 ? ratio(sums, confidence) : Estimate{};
  if (detail != Detail::all) return DelayEstimate{mean, {}};
  DelayEstimate delay{mean, quantiles_of(spans, confidence)};
  if (!is_made_by_long_ones(delay)) return delay;
  double count = 0.0;
  double sum_s = 0.0;
  for (const Spans::Pair& group : spans.groups()) {
    for (const auto& bin : group.whole.bins()) {
      if (Sketch::value_of(bin) <= mean.value) continue;
      count += static_cast<double>(bin.second.count);
      sum_s += static_cast<double>(bin.second.count) * Sketch::value_of(bin);
    }
  }
  delay.share_of_long = count / sums.y;
  delay.mean_of_long_s = count > 0 ? sum_s / count : 0.0;
  return delay;
}

bool has_workload(const CompiledGroup::Interrupted& interrupted) {
  return std::ranges::any_of(interrupted.writes, [](const CompiledWrites& w) {
    return w.evaluation != kNone<EvaluationId>;
  });
}

GroupEstimates estimate_group(const CompiledGroup& compiled, const GroupSummary& group,
                              const RunsSummary& summary, double confidence, double assumed_s,
                              Detail detail) {
  const double per_year = kYear_s * static_cast<double>(summary.runs) / summary.observed_s;
  const auto yearly = [&](const PairSums& sums) {
    if (!(sums.x > 0)) {
      return Estimate{0.0, 0.0, rate_of_none(summary.runs, confidence) * per_year};
    }
    return scaled(
        mean_over_runs(sums.x, sums.xx, sums.largest_x, sums.added, summary.runs, confidence),
        per_year);
  };
  GroupEstimates out;
  out.name = compiled.name;
  out.takes_over = compiled.failovers.begun != kNone<MeasureId>;
  if (compiled.interrupted && has_workload(*compiled.interrupted)) {
    out.unknown_commits_per_year.emplace();
  }
  if (compiled.copies) out.losses.emplace();
  for (const GroupMeasure& measure : group_measures()) {
    Estimate* const mean = measure.runs.summed ? measure.kept(out).mean : nullptr;
    if (mean != nullptr) *mean = yearly(group.*measure.runs.summed);
  }
  // None seen: as long as the longest mean repair, as with downtime.
  if (!(group.split_s.x > 0)) out.split_brain_per_year_s.high *= assumed_s;
  out.detection = delay_of(group.detection, group.detection_s, confidence, detail);
  out.takeover = delay_of(group.takeover, group.takeover_s, confidence, detail);
  out.recovery = delay_of(group.recovery, group.recovery_s, confidence, detail);
  if (auto& unknown = out.unknown_commits_per_year; unknown && !(group.unknown.x > 0)) {
    unknown->high = kInfinity;
  }
  if (compiled.buffer) {
    const PairSums& w = group.waited;
    const Estimate area =
        w.x > 0 ? mean_over_runs(w.x, w.xx, w.largest_x, w.added, summary.runs, confidence)
                : Estimate{};
    // Little, "A proof for the queuing formula L = λW", 1961.
    out.buffer = {scaled(area, static_cast<double>(summary.runs) / summary.observed_s),
                  w.y > 0 ? ratio(w, confidence) : Estimate{}, group.most_waiting};
  }
  for (const auto& [measure, id] : compiled.counted) {
    const auto seen = group.figures.find(std::string(measure->key));
    const bool any = seen != group.figures.end();
    out.figures.push_back({measure, yearly(any ? seen->second.at(0) : PairSums{}), {}});
  }
  if (!compiled.copies) return out;
  LossEstimates& losses = *out.losses;
  losses.counted = compiled.copies->counted();
  losses.may_lose_data = compiled.copies->data_losses != kNone<MeasureId>;
  losses.followed = compiled.copies->lost != kNone<MeasureId>;
  // None seen: nobody knows how many one loss would have been.
  if (!(group.lost_writes.x > 0)) losses.lost_writes_per_year.high = kInfinity;
  const auto over_runs = [&](double p) {
    return scaled(quantile_over_runs(group.lost_writes_of_a_run, summary.runs, p, confidence),
                  per_year);
  };
  if (detail == Detail::all) {
    losses.lost_writes_quantiles = {over_runs(0.50), over_runs(0.95), over_runs(0.99)};
  }
  losses.largest_loss = group.loss_writes.largest();
  losses.furthest_s = group.loss_reach_s.largest();
  losses.writes = delay_of(group.lost_writes, group.loss_writes, confidence, detail);
  losses.reach_s = delay_of(group.loss_reach, group.loss_reach_s, confidence, detail);
  return out;
}

/// The mean over the time in which a measure makes sense. A single run has no spread to see.
Estimate in_its_time(const PairSums& sums, double confidence) {
  if (sums.added > 1) return ratio(sums, confidence);
  const double mean = sums.x / sums.y;
  return mean_over_runs(mean, mean * mean, mean, 1, 1, confidence);
}

/// The means over time of what was followed closely, in the few runs that were.
std::vector<FigureEstimate> followed(const System& system, const ServiceSummary& service,
                                     std::uint64_t runs, double confidence) {
  std::vector<FigureEstimate> figures;
  for (const LookedMeasure& measure : looked_measures()) {
    auto seen = service.figures.find(measure.kept_as());
    if (seen == service.figures.end()) seen = service.figures.find(std::string(measure.key));
    if (seen == service.figures.end()) continue;
    FigureEstimate figure{&measure, {}, {}};
    for (const auto& [part, sums] : seen->second) {
      Estimate mean{0.0, 0.0, rate_of_none(runs, confidence)};
      if (sums.y > 0) {
        mean = in_its_time(sums, confidence);
      } else if (sums.x > 0) {
        mean = mean_over_runs(sums.x, sums.xx, sums.largest_x, sums.added, runs, confidence);
      }
      const bool at_most_all =
          measure.kind == Measure::Kind::share && measure.over == LookedMeasure::Over::all;
      if (at_most_all) mean.high = std::min(mean.high, 1.0);
      if (part == kWhole) {
        figure.estimate = mean;
      } else {
        figure.parts.emplace_back(system.model->components[part].name, mean);
      }
    }
    std::ranges::stable_sort(
        figure.parts, [](const auto& a, const auto& b) { return a.second.value > b.second.value; });
    figures.push_back(std::move(figure));
  }
  return figures;
}

void estimate_first(const Campaign& campaign, const RunsSummary& summary,
                    const ServiceSummary& service, ServiceEstimates& out) {
  const double confidence = campaign.confidence;
  if (service.first.added == summary.runs) {
    out.first_outage_s = mean_over_runs(service.first.x, service.first.xx, service.first.largest_x,
                                        summary.runs, summary.runs, confidence);
  }
  Spans first = service.first_outage_s;
  if (std::isfinite(campaign.horizon_s)) {
    first.fill_up(summary.runs_by_group, campaign.horizon_s);
  }
  out.first_outage_quantiles_s = quantiles_of(first, confidence);
}

/// Requests: how many are served, and how fast.
void estimate_load(const System& system, const CompiledService& compiled,
                   const RunsSummary& summary, const ServiceSummary& service, double confidence,
                   Detail detail, ServiceEstimates& out) {
  const auto runs = static_cast<double>(summary.runs);
  const double span_s = summary.observed_s / runs;
  const double per_year = kYear_s / span_s;
  const auto mean = [&](const PairSums& sums) -> Estimate {
    if (!(sums.x > 0)) {
      return {0.0, 0.0, rate_of_none(summary.runs, confidence) * assumed_length_s(system, summary)};
    }
    return mean_over_runs(sums.x, sums.xx, sums.largest_x, sums.added, summary.runs, confidence);
  };
  out.degraded_per_year_s = out.saturated_per_year_s = out.failed_requests_per_year = Estimate{};
  if (compiled.may_be_stale) out.stale_per_year.emplace();
  for (const ServiceMeasure& measure : service_measures()) {
    Estimate* const kept = measure.runs.summed ? measure.kept(out).mean : nullptr;
    if (kept == nullptr) continue;
    // Where no request was counted the bound is on a time, in which so many are offered.
    const PairSums& sums = service.*measure.runs.summed;
    const bool as_it_is = sums.x > 0 || measure.kind == Measure::Kind::time_per_year;
    *kept =
        scaled(mean(sums), as_it_is ? per_year : per_year * service.offered / summary.observed_s);
  }
  // As a share of what was offered; where nothing was lost the bound is on the time.
  const double offered_per_run = service.offered / runs;
  const Estimate lost =
      scaled(mean(service.unserved), 1.0 / (service.unserved.x > 0 ? offered_per_run : span_s));
  out.request_availability =
      map_falling(lost, [](double share) { return 1.0 - std::min(1.0, share); });
  if (service.response.y > 0) {
    out.response_s = ratio(service.response, confidence);
    if (summary.runs < 2) out.response_s = {out.response_s->value, 0.0, kInfinity};
    const auto at = [&](double p) {
      return response_quantile(service.response_laws, *compiled.book, p, confidence);
    };
    if (detail == Detail::all && !service.response_laws.empty()) {
      out.response_quantiles_s = {at(0.50), at(0.95), at(0.99)};
    }
  }
}

void estimate_sessions(const CompiledSessions& sessions, const RunsSummary& summary,
                       const ServiceSummary& service, double confidence, ServiceEstimates& out) {
  const auto runs = static_cast<double>(summary.runs);
  const double per_year = kYear_s / (summary.observed_s / runs);
  const PairSums& lost = service.lost_sessions;
  const Estimate per_run =
      lost.x > 0
          ? mean_over_runs(lost.x, lost.xx, lost.largest_x, lost.added, summary.runs, confidence)
          : Estimate{0.0, 0.0, rate_of_none(summary.runs, confidence) * sessions.population};
  out.lost_sessions_per_year = scaled(per_run, per_year);
  out.largest_loss_of_sessions = service.largest_loss_of_sessions;
  const double begun = sessions.begin_per_s * service.sessions_open_s / runs;
  if (begun > 0) out.session_lost = scaled(per_run, 1.0 / begun);
}

/// The downtime of a run in some hours of the week, which the runs have summed up under `key`.
Estimate downtime_in_hours(const System& system, const RunsSummary& summary,
                           const ServiceSummary& service, std::string_view key, double confidence) {
  const auto seen = service.figures.find(std::string(key));
  ServiceSummary of_hours;
  if (seen != service.figures.end()) of_hours.down = seen->second.at(0);
  of_hours.unseen_s = service.unseen_s;
  of_hours.runs_with_downtime = of_hours.down.added;
  return mean_downtime(system, summary, of_hours, confidence);
}

/// The same availability where only some hours of the week count.
FigureEstimate in_service_hours(const System& system, const RunsSummary& summary,
                                const ServiceSummary& service, double counted_s,
                                double confidence) {
  const Estimate down_s =
      downtime_in_hours(system, summary, service, kAvailabilityInServiceHours.key, confidence);
  return {&kAvailabilityInServiceHours,
          map_falling(down_s, [&](double x) { return 1.0 - std::min(1.0, x / counted_s); }),
          {}};
}

/// How downtime, outages and the time between them are spread.
void add_quantiles(const RunsSummary& summary, const ServiceSummary& service, double confidence,
                   double per_year, ServiceEstimates& out) {
  const auto over_runs = [&](double p) {
    return scaled(quantile_over_runs(service.downtime_s, summary.runs, p, confidence), per_year);
  };
  out.downtime_quantiles_s = {over_runs(0.50), over_runs(0.95), over_runs(0.99)};
  if (service.counts.x > 0) {
    out.outage_length_quantiles_s = quantiles_of(service.lengths_s, confidence);
    out.time_between_quantiles_s = quantiles_of(service.between_s, confidence);
  }
  const auto runs = static_cast<double>(summary.runs);
  out.outages_law.emplace_back(0, out.no_outage);
  for (const auto& [count, runs_with] : service.runs_by_outages) {
    if (out.outages_law.size() == kMostCounts) break;
    out.outages_law.emplace_back(count, share(static_cast<double>(runs_with), runs, confidence));
  }
}

ServiceEstimates estimate_service(const System& system, const Campaign& campaign,
                                  const RunsSummary& summary, std::size_t i, Detail detail) {
  const CompiledService& compiled = system.services[i];
  const ServiceSummary& service = summary.services[i];
  const double confidence = campaign.confidence;
  const auto runs = static_cast<double>(summary.runs);
  const double span_s = summary.observed_s / runs;  // of a run
  const double per_year = kYear_s / span_s;

  ServiceEstimates out;
  out.name = compiled.name;
  out.part_of = compiled.part_of;
  out.counts_failed_requests = compiled.counts_failed_requests;
  out.until_first_outage = campaign.questions.until_first_outage;
  if (service.first.added > 0) estimate_first(campaign, summary, service, out);
  out.no_outage = share(runs - static_cast<double>(service.runs_with_outage), runs, confidence);
  if (out.until_first_outage) return out;

  const Estimate down_s = mean_downtime(system, summary, service, confidence);
  out.none_seen = !(service.down.x > 0);
  out.runs = runs;
  if (!out.none_seen) out.carried_by_runs = service.down.x * service.down.x / service.down.xx;
  out.unavailability = map_rising(down_s, [span_s](double x) { return std::min(1.0, x / span_s); });
  out.availability = map_falling(out.unavailability, [](double u) { return 1.0 - u; });
  out.nines = map_falling(out.unavailability, nines_of);
  out.downtime_per_year_s = scaled(down_s, per_year);
  out.largest_downtime_s = service.downtime_s.largest() * per_year;

  const Estimate outages = mean_outages(summary, service, confidence);
  out.outages_per_year = scaled(outages, per_year);
  if (service.counts.x > 0) {
    PairSums lengths = service.down;
    out.outage_length_s = ratio(lengths, confidence);
    out.longest_outage_s = service.lengths_s.largest();
    out.time_between_s = time_between(summary, service, outages, confidence);
  }
  if (detail == Detail::all) add_quantiles(summary, service, confidence, per_year, out);
  for (std::size_t k = 0; k < campaign.questions.at_s.size(); ++k) {
    out.available_at.emplace_back(
        campaign.questions.at_s[k],
        share(runs - static_cast<double>(service.down_at[k]), runs, confidence));
  }
  if (compiled.with_load && service.offered > 0) {
    estimate_load(system, compiled, summary, service, confidence, detail, out);
  }
  if (compiled.sessions) estimate_sessions(*compiled.sessions, summary, service, confidence, out);
  out.figures = followed(system, service, summary.followed, confidence);
  if (compiled.priced_hours) {
    out.priced_downtime_per_year_s =
        scaled(downtime_in_hours(system, summary, service, kPricedDowntime, confidence), per_year);
  }
  if (campaign.questions.hours && !out.part_of) {
    const ServiceHours& hours = *campaign.questions.hours;
    constexpr double kWeek_s = 7 * 86400.0;  // in the long run
    const double counted_s = campaign.steady_state
                                 ? span_s * hours.counted_s(0.0, kWeek_s) / kWeek_s
                                 : hours.counted_s(0.0, span_s);
    if (counted_s > 0) {
      out.figures.push_back(in_service_hours(system, summary, service, counted_s, confidence));
    }
  }
  if (detail != Detail::means) add_blame(system, compiled, service, confidence, out);
  return out;
}

}  // namespace

const char* name_of(SeldomSeen::Reason reason) {
  constexpr std::array kNames{"undersampled", "not_sampled", "disagreement"};
  return kNames.at(static_cast<std::size_t>(reason));
}

const std::vector<SeldomSeen>& warnings_of(const GroupEstimates& group) {
  static const std::vector<SeldomSeen> none;
  return group.losses ? group.losses->seldom : none;
}

bool uses_branches(const Estimates& estimates) {
  return std::ranges::any_of(estimates.services,
                             [](const auto& s) { return s.runs_with_copies > 0; }) ||
         std::ranges::any_of(estimates.groups,
                             [](const auto& g) { return g.losses && g.losses->from_branches; });
}

std::optional<Estimate> lost_writes_of(const Estimates& estimates) {
  std::optional<Estimate> all;
  for (const GroupEstimates& group : estimates.groups) {
    if (!group.losses || !group.losses->counted) continue;
    const Estimate a = all.value_or(Estimate{0.0, 0.0, 0.0});
    const Estimate& b = group.losses->lost_writes_per_year;
    all = {a.value + b.value, a.low + b.low, a.high + b.high};
  }
  return all;
}

std::optional<double> runs_to_an_outage(const ServiceEstimates& s) {
  if (!(s.any_outage > 0) || s.any_outage > 0.01) return std::nullopt;
  const double digit = std::pow(10.0, std::floor(-std::log10(s.any_outage)) - 2.0);
  return std::round(1.0 / s.any_outage / digit) * digit;
}

double doubt_of(const std::vector<SeldomSeen>& warnings, const Estimate& figure) {
  double margin = 0.0;
  for (const SeldomSeen& one : warnings) {
    // For the other reasons, the upper limit already includes the harm.
    const bool is_in_limit = one.reason != SeldomSeen::Reason::undersampled;
    const double harm = figure.value * one.share / std::max(1e-9, 1.0 - one.share);
    margin = std::max(margin, is_in_limit ? figure.high - figure.value : kTimesTheWarning * harm);
  }
  return margin;
}

double doubt_of(const ServiceEstimates& s, const Estimate& figure) {
  const bool has_unnamed = rests_on_few_runs(s) || has_unlisted_sets(s);
  return std::max(doubt_of(s.seldom, figure), has_unnamed ? kTimesTheWarning * figure.value : 0.0);
}

std::vector<std::string> single_points_of(const ServiceEstimates& s) {
  std::vector<std::string> names;
  if (!s.single_failures) return names;
  for (const ProvenPoint& point : s.single_failures->single_points) names.push_back(point.name);
  return names;
}

void add_single_failures(const Prepared& topology, Estimates& estimates,
                         const std::atomic<bool>* interrupted) {
  if (estimates.services.empty()) return;
  try {
    std::vector<SingleFailures> all = simulate_single_failures(topology, interrupted);
    auto next = all.begin();
    for (ServiceEstimates& service : estimates.services) {
      if (!service.part_of) service.single_failures = std::move(*next++);
    }
  } catch (const Interrupted&) {  // the estimates are worth keeping without them
  }
}

double runs_past_doubt(const ServiceEstimates& s, double horizon_s) {
  double rarest_s = 0.0;
  for (const SeldomSeen& one : s.seldom) rarest_s = std::max(rarest_s, one.every_s);
  if (rarest_s > 0) return 100.0 * rarest_s / horizon_s;
  return rests_on_few_runs(s) ? 200.0 * s.runs / std::max(1.0, s.carried_by_runs) : 0.0;
}

Estimate estimate_for_precision(const System& system, const Campaign& campaign,
                                const RunsSummary& summary, const ServiceSummary& service) {
  if (campaign.precision_of == "outages_per_year") {
    return mean_outages(summary, service, campaign.confidence);
  }
  if (campaign.precision_of == "outage_duration_s") {
    return ratio(service.down, campaign.confidence);
  }
  return mean_downtime(system, summary, service, campaign.confidence);
}

Estimates estimate(const System& system, const Campaign& campaign, const RunsSummary& summary,
                   Detail detail) {
  Estimates estimates;
  estimates.per = told_per(system, campaign.horizon_s);
  if (summary.runs == 0) return estimates;
  estimates.assumed_repair_s = assumed_length_s(system, summary);
  for (std::size_t i = 0; i < system.services.size(); ++i) {
    estimates.services.push_back(estimate_service(system, campaign, summary, i, detail));
  }
  std::map<std::size_t, std::size_t> place_of_group;
  for (std::size_t g = 0; g < system.groups.size(); ++g) {
    if (!system.groups[g].tells() || campaign.questions.until_first_outage) continue;
    place_of_group[g] = estimates.groups.size();
    estimates.groups.push_back(estimate_group(system.groups[g], summary.groups[g], summary,
                                              campaign.confidence, estimates.assumed_repair_s,
                                              detail));
  }
  for (std::size_t i = 0; i < system.services.size(); ++i) {
    for (const std::size_t g : system.services[i].groups) {
      if (place_of_group.contains(g)) estimates.services[i].groups.push_back(place_of_group[g]);
    }
  }
  if (system.costs.any() && !campaign.questions.until_first_outage) {
    estimates.costs =
        estimate_costs(system, summary, campaign.confidence, estimates.assumed_repair_s);
  }
  if (!campaign.questions.until_first_outage) {
    estimates.objectives = judge_objectives(system, campaign, summary, estimates.services);
  }
  return estimates;
}

}  // namespace nines
