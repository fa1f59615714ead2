#include "studies/simulation/rare_events/estimates/cross_check.hpp"

#include <algorithm>
#include <cmath>

#include "studies/simulation/rare_events/estimates/branch_summary.hpp"

namespace nines {
namespace {

// A cause is unseen below the first number of expected events, and well sampled from the second.
constexpr double kMaxExpectedEventsIfUnseen = 2.0;  // in all plain runs together
constexpr double kMinEventsForReliableMean = 30.0;
// Chance of a false disagreement warning, for all causes together.
constexpr double kFalseAlarmProbability = 1e-3;
// A cause is reported only if its plain estimate exceeds the rare-event estimate by at least this
// many half-widths of the rare-event confidence interval.
constexpr double kMinExcessInHalfWidths = 0.5;

Estimate mean_per_run(const BivariateRunSums& sums, std::uint64_t runs, double confidence) {
  if (!(sums.x > 0)) return {0.0, 0.0, 0.0};
  return estimate_mean(sums.x, sums.xx, sums.max_x, std::min(sums.runs_added, runs), runs,
                       confidence);
}

/// Pooled causes whose names differ only by a number, like web-1/disk and web-2/disk. Rare-event
/// sampling treats such causes as one class, so it may never have forced a particular one.
struct PooledCauseTotals {
  Cause cause;  ///< the pooled cause with the most downtime or loss
  double max_impact = 0.0;
  BivariateRunSums sums;
};

std::map<std::string, PooledCauseTotals> group_similar_causes(const Model& model,
                                                              const ImpactSums& impact_sums) {
  std::map<std::string, PooledCauseTotals> groups;
  for (const auto& [event, sums] : impact_sums.by_cause) {
    if (EventSourceId(event) == kNone<EventSourceId>) continue;
    const Cause cause = cause_of(model, EventSourceId(event));
    PooledCauseTotals& peers = groups[without_digits(key_of(cause))];
    // Add the cross terms of the pooled sum of squares, assuming independent causes.
    peers.sums.xx += 2.0 * peers.sums.x * sums.x / static_cast<double>(impact_sums.runs);
    peers.sums.merge(sums);
    if (sums.x <= peers.max_impact) continue;
    peers.max_impact = sums.x;
    peers.cause = cause;
  }
  return groups;
}

/// Returns by how much the worst plain run exceeds all that rare-event sampling can explain, or 0.
double unexplained_excess_impact(const CampaignOutcome& outcome, std::size_t impact_index,
                                 double worst_run_impact) {
  const RunsSummary& branches = *outcome.rare_event_summary;
  const std::vector<ImpactSizeClass> trunk_classes =
      impact_size_classes(branches, impact_index, CountedBy::trunk);
  const double excess =
      worst_run_impact - (trunk_classes.empty() ? 0.0 : trunk_classes.front().upper_bound);
  double events = 0.0;
  for (const ImpactSizeClass& size_class :
       impact_size_classes(branches, impact_index, CountedBy::branch)) {
    // A run may contain several events, so events down to 1/8 of the excess count too.
    if (size_class.upper_bound >= excess / 8.0) events += size_class.sums.y;
  }
  const double expected =
      events * static_cast<double>(outcome.summary.runs) / static_cast<double>(branches.runs);
  return excess > 0 && expected < kFalseAlarmProbability ? excess : 0.0;
}

}  // namespace

UndersampledDowntimeOrLoss measure_undersampled_impact(const RunsSummary& branches,
                                                       std::size_t impact_index,
                                                       std::uint64_t plain_runs) {
  const auto runs = static_cast<double>(plain_runs);
  UndersampledDowntimeOrLoss undersampled;
  double variance = 0.0;
  for (const auto& [upper_bound, sums] :
       impact_size_classes(branches, impact_index, CountedBy::branch)) {
    const double per_run = sums.y / static_cast<double>(branches.runs);
    const double amount = sums.x / sums.y;
    const auto rate_up_to = [&](double count) {
      return std::clamp(count / runs - undersampled.events_per_run, 0.0, per_run);
    };
    const double unseen_rate = rate_up_to(kMaxExpectedEventsIfUnseen);
    const double undersampled_rate = rate_up_to(kMinEventsForReliableMean);
    undersampled.unsampled_amount_per_run += unseen_rate * amount;
    variance += (undersampled_rate - unseen_rate) * amount * amount / runs;
    undersampled.total_amount_per_run += undersampled_rate * amount;
    undersampled.events_per_run += undersampled_rate;
  }
  undersampled.standard_error = std::sqrt(variance);
  return undersampled;
}

double widened_upper_limit(const Estimate& plain, const UndersampledDowntimeOrLoss& undersampled,
                           double scale, double confidence) {
  const double margin =
      t_critical_value(confidence, kMinEventsForReliableMean) * undersampled.standard_error * scale;
  // If the plain runs saw no such event, their upper limit already allows for unseen ones.
  if (!(plain.value > 0))
    return std::max(plain.high, undersampled.total_amount_per_run * scale + margin);
  return plain.value + undersampled.unsampled_amount_per_run * scale +
         std::max(plain.high - plain.value, margin);
}

ImpactSums impact_sums_of(const System& system, const RunsSummary& summary,
                          std::size_t impact_index) {
  const ImpactIndexer impact_indexer(system);
  if (impact_indexer.is_downtime(impact_index)) {
    return {summary.service(impact_index).downtime_and_outage_sums,
            summary.service(impact_index).downtime_by_cause, summary.runs};
  }
  if (impact_index < impact_indexer.lost_writes_index(0)) {
    const ServiceSummary& service =
        summary.service(impact_index - impact_indexer.failed_requests_index(0));
    ImpactSums sums{service.failed_requests, {}, summary.runs};
    if (service.extra_measure_sums.contains(kFailedRequestsByCause))
      sums.by_cause = service.extra_measure_sums.at(kFailedRequestsByCause);
    return sums;
  }
  if (impact_index < impact_indexer.data_loss_index(0)) {
    return {summary.groups[impact_index - impact_indexer.lost_writes_index(0)].lost_writes,
            {},
            summary.runs};
  }
  return {summary.groups[impact_index - impact_indexer.data_loss_index(0)].total_data_losses,
          {},
          summary.runs};
}

std::vector<SamplingWarning> find_causes_missed_by_branches(const System& system,
                                                            const CampaignOutcome& outcome,
                                                            std::size_t impact_index,
                                                            const std::string& fallback_name) {
  const ImpactSums plain = impact_sums_of(system, outcome.summary, impact_index);
  if (!(plain.total.x > 0)) return {};
  const ImpactSums branch_sums = impact_sums_of(system, *outcome.rare_event_summary, impact_index);
  const Estimate branch_mean = mean_per_run(branch_sums.total, branch_sums.runs, 0.95);
  const double min_excess = kMinExcessInHalfWidths * (branch_mean.high - branch_mean.value);
  const auto plain_causes = group_similar_causes(*system.model, plain);
  auto branch_causes = group_similar_causes(*system.model, branch_sums);
  // Bonferroni correction. Using it for both limits also leaves a margin for correlated causes.
  const double strict_confidence =
      1.0 - kFalseAlarmProbability / static_cast<double>(plain_causes.size() + 1);
  std::vector<SamplingWarning> missed;
  const auto add = [&](const Cause& cause, double amount, std::uint64_t runs_with_cause) {
    missed.push_back({.causes = {cause},
                      .mean_time_between_occurrences_s =
                          outcome.summary.total_simulated_s / static_cast<double>(runs_with_cause),
                      .cause_share_of_estimate = amount / (amount + branch_mean.value),
                      .reason = SamplingWarning::Reason::disagreement});
  };
  const auto test_cause = [&](const Cause& cause, const BivariateRunSums& in_plain,
                              const BivariateRunSums& in_branches) {
    const double excess = in_plain.x / static_cast<double>(plain.runs) -
                          in_branches.x / static_cast<double>(branch_sums.runs);
    if (!(excess > min_excess)) return;
    if (mean_per_run(in_plain, plain.runs, strict_confidence).low >
        mean_per_run(in_branches, branch_sums.runs, strict_confidence).high) {
      add(cause, excess, in_plain.runs_added);
    }
  };
  if (!branch_sums.by_cause.empty()) {
    for (const auto& [key, peers] : plain_causes)
      test_cause(peers.cause, peers.sums, branch_causes[key].sums);
  }
  if (missed.empty()) test_cause({.detail = fallback_name}, plain.total, branch_sums.total);
  const double peak = unexplained_excess_impact(outcome, impact_index, plain.total.max_x) /
                      static_cast<double>(plain.runs);
  if (missed.empty() && peak > min_excess) add({.detail = fallback_name}, peak, 1);
  std::ranges::stable_sort(missed, std::greater<>(), &SamplingWarning::cause_share_of_estimate);
  return missed;
}

Cause most_undersampled_cause(const System& system, const CampaignOutcome& outcome,
                              std::size_t impact_index, const std::string& fallback_name) {
  const ImpactSums plain = impact_sums_of(system, outcome.summary, impact_index);
  const ImpactSums branch_sums = impact_sums_of(system, *outcome.rare_event_summary, impact_index);
  auto plain_causes = group_similar_causes(*system.model, plain);
  Cause cause{.detail = fallback_name};
  double max_impact = 0.0;
  for (const auto& [key, peers] : group_similar_causes(*system.model, branch_sums)) {
    // Use the lower limit, so that the sampling error of a frequent cause does not hide a rare one.
    const double excess =
        mean_per_run(peers.sums, branch_sums.runs, 1.0 - kFalseAlarmProbability).low -
        plain_causes[key].sums.x / static_cast<double>(plain.runs);
    if (excess <= max_impact) continue;
    max_impact = excess;
    cause = peers.cause;
  }
  return cause;
}

}  // namespace nines
