// Estimates: what the runs say, each figure with its interval.
#pragma once

#include <algorithm>
#include <optional>
#include <string>
#include <vector>

#include "studies/estimate/by_run.hpp"
#include "studies/estimate/campaign.hpp"
#include "studies/estimate/single_failures.hpp"

namespace nines {

/// Quantiles of a law, each with its interval. Bounds that the data do not reach are infinite.
struct Quantiles {
  Estimate p50, p95, p99;
};

/// A time that was taken again and again.
struct DelayEstimate {
  Estimate mean_s;
  Quantiles quantiles_s;
  /// Where a few long ones make the mean: the share that is longer than the mean, and their own
  /// mean.
  double share_of_long = 0.0;
  double mean_of_long_s = 0.0;
};

/// Whether a few long times make the mean.
inline bool is_made_by_long_ones(const DelayEstimate& delay) {
  const Quantiles& q = delay.quantiles_s;
  return delay.mean_s.value > std::min(1.01 * q.p95.value, 3.0 * q.p50.value);
}

/// A warning: a cause that matters to a figure, and that the figure does not account for.
struct SeldomSeen {
  enum class Reason : unsigned char {
    undersampled,  ///< the plain runs have seen too few such events; the interval is too narrow
    not_sampled,   ///< neither estimator has sampled it enough; the upper limit includes its harm
    disagreement,  ///< plain runs and rare-event sampling disagree on it; the interval spans both
  };
  std::vector<std::string> names;  ///< failures that last together, or one cause: "web-1/hardware"
  double every_s = 0.0;            ///< mean time between such events
  double share = 0.0;              ///< of the figure, roughly
  Reason reason = Reason::undersampled;
  std::string measure = "unavailability";  ///< the key of the figure
};

/// Returns "undersampled", "not_sampled" or "disagreement".
const char* name_of(SeldomSeen::Reason reason);

/// What was lost of acknowledged writes. Of a group without a workload only how often and how far
/// back.
struct LossEstimates {
  bool followed = true;  ///< which writes are lost; else only losses of all data
  bool counted = false;  ///< the writes are: they have a workload
  Estimate lost_writes_per_year;
  Quantiles lost_writes_quantiles;  ///< of one run, scaled to a year
  double largest_loss = 0.0;
  double furthest_s = 0.0;
  Estimate losses_per_year;
  std::optional<DelayEstimate> writes;   ///< of a single loss, not a time
  std::optional<DelayEstimate> reach_s;  ///< how far back it reached: the recovery point
  bool may_lose_data = false;            ///< all of it
  Estimate data_losses_per_year;         ///< of all copies
  bool from_branches = false;            ///< rare-event sampling gave these figures
  double unseen_writes_per_year = 0.0;   ///< see `ServiceEstimates::unseen_unavailability`
  std::vector<SeldomSeen> seldom;
};

/// What waits in a queue.
struct BufferEstimates {
  Estimate waiting;   ///< writes, on average over time
  Estimate wait_s;    ///< of a write, on average
  double most = 0.0;  ///< that ever waited
};

/// What is told of a group: its failovers, its data, its queue.
struct GroupEstimates {
  std::string name;
  bool takes_over = false;  ///< roles go from one member to another; else members are only noticed
  Estimate failovers_per_year;
  Estimate failed_per_year;     ///< of those, that did not come to their end
  Estimate unfounded_per_year;  ///< nothing had failed
  Estimate failbacks_per_year;
  Estimate split_brain_per_year_s;
  std::optional<DelayEstimate> detection;
  std::optional<DelayEstimate> takeover;  ///< from the notice
  std::optional<DelayEstimate> recovery;  ///< from the failure

  std::optional<LossEstimates> losses;  ///< of a group with copies
  std::optional<BufferEstimates> buffer;
  /// Commits that were under way when a primary or leader failed: nobody knows whether they are
  /// done. Of groups whose writes have a workload.
  std::optional<Estimate> unknown_commits_per_year;
  std::vector<FigureEstimate> figures;
};

struct BlameShare {
  std::vector<std::string> names;  ///< of a cause: one, "web-1/software"; of a set: its components
  Estimate share;                  ///< of the downtime
  std::string origin = {};         ///< of a cause: "hardware", "releases"
};

struct ServiceEstimates {
  std::string name;
  std::optional<std::size_t> part_of;  ///< of a class with a path of its own: its service
  bool until_first_outage = false;     ///< runs end with it: most figures make no sense
  bool none_seen = false;              ///< no downtime in any run: bounds only
  /// How many runs carry the downtime: (sum)² / sum of squares (Kish, "Survey Sampling", 1965).
  /// Where it is small, a few long outages make the figure, and longer ones may be unseen.
  double carried_by_runs = 0.0;
  double runs = 0.0;  ///< all of them
  /// Runs of rare-event sampling, if downtime, outages and causes come from it; else 0.
  std::uint64_t runs_with_copies = 0;
  /// Of rare-event sampling: share of the downtime by failure sets that were not forced.
  Estimate unlisted_share{0.0, 0.0, 0.0};
  Estimate unavailability;
  Estimate availability;
  Estimate nines;  ///< infinite where no downtime was seen
  Estimate downtime_per_year_s;
  /// The part of the downtime that has a price. None: all hours have the same price.
  std::optional<Estimate> priced_downtime_per_year_s = {};
  Quantiles downtime_quantiles_s;  ///< of one run, scaled to a year
  double largest_downtime_s = 0.0;
  Estimate outages_per_year;
  std::optional<Estimate> outage_length_s;
  std::optional<Quantiles> outage_length_quantiles_s;
  double longest_outage_s = 0.0;
  std::optional<Estimate> time_between_s;  ///< mean up time between outages
  std::optional<Quantiles> time_between_quantiles_s;
  Estimate no_outage;       ///< probability of a run without an outage
  double any_outage = 0.0;  ///< of rare-event sampling: 1 less that, with all its digits
  std::vector<std::pair<std::uint64_t, Estimate>> outages_law;  ///< P(N = n), n from 0
  std::optional<Estimate> first_outage_s;  ///< mean time, where every run has had one
  std::optional<Quantiles> first_outage_quantiles_s;
  std::vector<std::pair<double, Estimate>> available_at;  ///< time, probability
  std::optional<Estimate> degraded_per_year_s;            ///< with a workload
  std::optional<Estimate> request_availability;
  std::optional<Estimate> response_s;  ///< mean; of requests while no queue was saturated
  std::optional<Quantiles> response_quantiles_s;
  std::optional<Estimate> saturated_per_year_s;
  std::optional<Estimate> failed_requests_per_year;
  std::optional<Estimate> stale_per_year;  ///< answers of copies that lack writes, where any may
  std::optional<Estimate> lost_sessions_per_year;
  std::optional<Estimate> session_lost;  ///< probability, where sessions have a length
  double largest_loss_of_sessions = 0.0;
  std::vector<FigureEstimate> figures;
  std::vector<BlameShare> by_cause;         ///< largest first
  std::vector<BlameShare> by_origin;        ///< "hardware", "releases"
  std::vector<BlameShare> by_work;          ///< of a crew that is waited for: "unnoticed"
  std::vector<BlameShare> failed_by_cause;  ///< the same of failed requests
  std::vector<BlameShare> by_set;
  /// What is too small for these lists, without confidence intervals. Equal parts may add up.
  struct Minor {
    std::vector<BlameShare> by_cause, failed_by_cause, by_set;
  } minor;
  /// Of a whole service, once `add_single_failures` has been called.
  std::optional<SingleFailures> single_failures;
  std::vector<std::size_t> groups;      ///< that it uses; indices into `Estimates::groups`
  bool counts_failed_requests = false;  ///< against its availability objective
  std::vector<SeldomSeen> seldom;
  bool explained = false;  ///< its cut sets or rare-event sampling show that nothing is unseen
  /// What events add that the plain runs have probably missed, as rare-event sampling measured it.
  /// Zero unless the figure is that of the plain runs.
  double unseen_unavailability = 0.0;
  double unseen_requests_per_year = 0.0;
};

/// The downtime of a year that `downtime_cost` is paid for.
inline Estimate priced_downtime_s(const ServiceEstimates& service) {
  return service.priced_downtime_per_year_s.value_or(service.downtime_per_year_s);
}

/// Whether most runs have an outage, but a few make most of its downtime: less than half of the
/// runs, and less than a hundred. Rarer, longer outages may be missing then, and the interval is
/// too narrow. Where most runs have none, the interval allows for another long one.
inline bool rests_on_few_runs(const ServiceEstimates& s) {
  constexpr double kFewRuns = 100.0;
  if (s.runs_with_copies > 0) {
    return s.carried_by_runs < std::min(kFewRuns, 0.5 * static_cast<double>(s.runs_with_copies));
  }
  const double few = s.runs < 2.0 ? kFewRuns : std::min(kFewRuns, 0.5 * s.runs);
  return !s.none_seen && !s.explained && s.seldom.empty() && s.no_outage.value < 0.5 &&
         s.carried_by_runs < few;
}

/// Whether branches have met failure sets by luck alone, so that other sets may be missing.
inline bool has_unlisted_sets(const ServiceEstimates& s) { return s.unlisted_share.value > 0.01; }

/// In how many runs one has an outage, to three digits; none: more than one run in 100 has, or too
/// few runs tell.
std::optional<double> runs_to_an_outage(const ServiceEstimates& s);

/// Whether its downtime may lie beyond its interval more often than the confidence says.
inline bool is_too_narrow(const ServiceEstimates& s) {
  return !s.seldom.empty() || rests_on_few_runs(s) || has_unlisted_sets(s);
}
/// Returns by how much the true value of a figure may lie above its estimate, given the warnings of
/// its service or group. Returns 0 without a warning. No verdict may rest on less than this margin.
double doubt_of(const std::vector<SeldomSeen>& warnings, const Estimate& figure);
double doubt_of(const ServiceEstimates& s, const Estimate& figure);
/// Returns the names of its single points of failure: see single_failures.hpp.
std::vector<std::string> single_points_of(const ServiceEstimates& s);
/// Returns the share of its requests that fail. None: it has no workload.
inline std::optional<Estimate> failed_share_of(const ServiceEstimates& s) {
  if (!s.request_availability) return std::nullopt;
  return map_falling(*s.request_availability, [](double served) { return 1.0 - served; });
}
/// Whether requests were seen to fail while the service counted as up.
inline bool fails_requests_while_up(const ServiceEstimates& s) {
  return s.request_availability && s.degraded_per_year_s && s.degraded_per_year_s->value > 0;
}
/// Whether failed requests clearly exceed downtime, so that results lead with them.
inline bool is_led_by_requests(const ServiceEstimates& s) {
  return fails_requests_while_up(s) &&
         failed_share_of(s).value_or(Estimate{}).value > 2.0 * s.unavailability.value;
}
/// Beyond nine nines, a figure says nothing about a real system.
inline constexpr double kMostNines = 9.0;
inline bool is_negligible(double unavailability) { return unavailability < 1e-9; }
/// About how many runs it takes until its interval is wide enough; 0: it is now.
double runs_past_doubt(const ServiceEstimates& s, double horizon_s);

struct ObjectiveEstimate {
  std::string name;
  double target = 0.0;
  Estimate met;         ///< probability that a run meets it
  std::string of = {};  ///< the service, of experiments the group; empty: all services
  /// Of availability and requests: whether the mean of all runs meets it. Most runs may, though one
  /// disaster spoils the mean, and the other way round.
  std::optional<bool> met_on_average = {};
  /// Of availability: the probability to meet it by time and by the share of successful requests.
  /// None: failed requests made no difference in any run.
  std::optional<Estimate> met_counting_requests = {};
  /// Of availability: the mean share of failed requests exceeds what it allows, and downtime alone
  /// is not the reason.
  bool requests_miss_on_average = false;
};

/// Money a year, where anything has a price.
struct CostEstimates {
  std::string currency;
  double capital = 0.0;  ///< of what was bought, over its lifetime
  double running = 0.0;
  Estimate repairs;
  Estimate repair_visits;  ///< repairs that have a price, a year
  Estimate downtime;
  Estimate lost_writes;
  Estimate all;
};

struct Estimates {
  Per per;  ///< how people are told what is counted here by the year
  std::vector<ServiceEstimates> services;
  std::vector<GroupEstimates> groups;  ///< those that have failovers
  std::vector<ObjectiveEstimate> objectives;
  std::optional<CostEstimates> costs;
  /// How long an outage is assumed to be in an upper bound without any, in seconds: the longest
  /// mean repair in the topology, the horizon at most.
  double assumed_repair_s = 0.0;
};

/// Designs that stand side by side are told by the same: all by the run if one of them is.
template <class Designs>
void tell_alike(Designs& designs) {
  for (const auto& one : designs) {
    if (!one.estimates.per.run) continue;
    const Per per = one.estimates.per;
    for (auto& design : designs) design.estimates.per = per;
    return;
  }
}

/// How much is told: each further step takes longer.
enum class Detail : unsigned char {
  means,       ///< and probabilities
  with_blame,  ///< besides, what took services down, and what kept them down
  all,         ///< besides, quantiles
};

/// Uses plain runs alone. For an Outcome with rare-event sampling, see rare_events/combine.hpp.
Estimates estimate(const System& system, const Campaign& campaign, const RunsSummary& summary,
                   Detail detail = Detail::all);

/// Returns half the width of an interval, as a share of its value; infinite for a value of 0.
inline double relative_half_width(const Estimate& e) {
  return e.value > 0 ? 0.5 * (e.high - e.low) / e.value : kNever;
}
/// Returns the number of runs that make most of a sum: (sum)² / sum of squares (Kish, "Survey
/// Sampling", 1965).
inline double effective_sample_size(const PairSums& sums) {
  return sums.xx > 0 ? sums.x * sums.x / sums.xx : 0.0;
}

/// Returns the warnings about the losses of a group.
const std::vector<SeldomSeen>& warnings_of(const GroupEstimates& group);

/// Whether any figure comes from rare-event sampling.
bool uses_branches(const Estimates& estimates);

/// Simulates the failure of each part, and notes the outcome in each whole service. Leaves it
/// unknown if interrupted.
void add_single_failures(const Prepared& topology, Estimates& estimates,
                         const std::atomic<bool>* interrupted = nullptr);

/// Of all groups together; none: no group counts its writes.
std::optional<Estimate> lost_writes_of(const Estimates& estimates);

/// Of a service quickly: the length of its outages, their number, or else its downtime.
Estimate estimate_for_precision(const System& system, const Campaign& campaign,
                                const RunsSummary& summary, const ServiceSummary& service);

}  // namespace nines
