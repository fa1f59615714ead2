#include "studies/rare_events/cross_check.hpp"

#include <algorithm>
#include <cmath>

#include "studies/rare_events/branch_summary.hpp"

namespace nines {
namespace {

// docs/trust/rare-outages.md explains these constants.
constexpr double kUnseenBelowEvents = 2.0;  // expected number in all plain runs together
constexpr double kWellSampledEvents = 30.0;
constexpr double kFalseAlarmProbability = 1e-3;  // for all causes together
// Smallest excess of harm that is reported, as a share of the half-width of the branches' interval.
constexpr double kMinRelevantExcess = 0.5;

struct SizeClass {
  double upper_bound = 0.0;
  PairSums sums;  ///< x: weighted harm; y: weighted number of events
};

/// Returns the non-empty size classes of `harm`, largest first.
std::vector<SizeClass> size_classes(const RunsSummary& branches, std::size_t harm,
                                    CountedBy counted_by) {
  const KeyedSums& keyed_sums = branches.services.front().keyed_sums;
  const auto entry = keyed_sums.find(kHarmBySize);
  if (entry == keyed_sums.end()) return {};
  std::vector<SizeClass> classes;
  const std::uint32_t first = harm_size_key(harm, counted_by, 0);
  for (auto it = entry->second.lower_bound(first);
       it != entry->second.end() && it->first < first + kSizeClassCount; ++it) {
    classes.push_back(
        {std::exp2(static_cast<double>(it->first - first) - size_class_of(1.0) + 1.0), it->second});
  }
  std::ranges::reverse(classes);
  return classes;
}

Estimate mean_per_run(const PairSums& sums, std::uint64_t runs, double confidence) {
  if (!(sums.x > 0)) return {0.0, 0.0, 0.0};
  return estimate_mean(sums.x, sums.xx, sums.max_x, std::min(sums.runs_added, runs), runs,
                       confidence);
}

/// Pooled causes whose names differ only by a number, like web-1/disk and web-2/disk. Branches
/// sample such causes as a group, so they may never have forced a particular one.
struct PeerCauses {
  std::string name;  ///< of the cause with the most harm
  double max_harm = 0.0;
  PairSums sums;
};

std::map<std::string, PeerCauses> group_causes_by_peers(const Model& model, const HarmSums& harm) {
  std::map<std::string, PeerCauses> groups;
  for (const auto& [slot, sums] : harm.by_cause) {
    if (SlotId(slot) == kNone<SlotId>) continue;
    const std::string name = model.slot_name(SlotId(slot));
    PeerCauses& peers = groups[without_digits(name)];
    // Add the cross terms of the pooled sum of squares, assuming independent causes.
    peers.sums.xx += 2.0 * peers.sums.x * sums.x / static_cast<double>(harm.runs);
    peers.sums.merge(sums);
    if (sums.x <= peers.max_harm) continue;
    peers.max_harm = sums.x;
    peers.name = name;
  }
  return groups;
}

/// Returns the excess of the worst plain run over the worst trunk if no branch explains it, else 0.
double unexplained_excess_harm(const CampaignOutcome& outcome, std::size_t harm,
                               double worst_run_harm) {
  const RunsSummary& branches = *outcome.branches;
  if (is_legacy_block(branches)) return 0.0;
  const std::vector<SizeClass> trunk_classes = size_classes(branches, harm, CountedBy::trunk);
  const double excess =
      worst_run_harm - (trunk_classes.empty() ? 0.0 : trunk_classes.front().upper_bound);
  double events = 0.0;
  for (const SizeClass& size_class : size_classes(branches, harm, CountedBy::branch)) {
    // A run may contain several events, so events down to 1/8 of the excess count too.
    if (size_class.upper_bound >= excess / 8.0) events += size_class.sums.y;
  }
  const double expected =
      events * static_cast<double>(outcome.summary.runs) / static_cast<double>(branches.runs);
  return excess > 0 && expected < kFalseAlarmProbability ? excess : 0.0;
}

}  // namespace

UndersampledHarm measure_undersampled_harm(const RunsSummary& branches, std::size_t harm,
                                           std::uint64_t plain_runs) {
  const auto runs = static_cast<double>(plain_runs);
  UndersampledHarm undersampled;
  double variance = 0.0;
  for (const SizeClass& size_class : size_classes(branches, harm, CountedBy::branch)) {
    const double per_run = size_class.sums.y / static_cast<double>(branches.runs);
    const double amount = size_class.sums.x / size_class.sums.y;
    const auto rate_up_to = [&](double count) {
      return std::clamp(count / runs - undersampled.events_per_run, 0.0, per_run);
    };
    const double unseen_rate = rate_up_to(kUnseenBelowEvents);
    const double undersampled_rate = rate_up_to(kWellSampledEvents);
    undersampled.unseen_harm += unseen_rate * amount;
    variance += (undersampled_rate - unseen_rate) * amount * amount / runs;
    undersampled.total_harm += undersampled_rate * amount;
    undersampled.events_per_run += undersampled_rate;
  }
  undersampled.standard_error = std::sqrt(variance);
  return undersampled;
}

double widened_upper_limit(const Estimate& plain, const UndersampledHarm& undersampled,
                           double scale, double confidence) {
  const double margin =
      t_critical_value(confidence, kWellSampledEvents) * undersampled.standard_error * scale;
  // If the plain runs saw no harm, their upper limit already allows for unseen events.
  if (!(plain.value > 0)) return std::max(plain.high, undersampled.total_harm * scale + margin);
  return plain.value + undersampled.unseen_harm * scale +
         std::max(plain.high - plain.value, margin);
}

HarmSums sums_of_harm(const System& system, const RunsSummary& summary, std::size_t harm) {
  const HarmIndex harm_index(system);
  if (harm_index.is_downtime(harm)) {
    return {summary.services[harm].downtime, summary.services[harm].downtime_by_cause,
            summary.runs};
  }
  if (harm < harm_index.lost_writes(0)) {
    const ServiceSummary& service = summary.services[harm - harm_index.failed_requests(0)];
    HarmSums sums{service.failed_requests, {}, summary.runs};
    if (service.keyed_sums.contains(kFailedRequestsByCause))
      sums.by_cause = service.keyed_sums.at(kFailedRequestsByCause);
    return sums;
  }
  if (harm < harm_index.data_loss(0)) {
    return {summary.groups[harm - harm_index.lost_writes(0)].lost_writes, {}, summary.runs};
  }
  return {summary.groups[harm - harm_index.data_loss(0)].data_losses, {}, summary.runs};
}

std::vector<SamplingWarning> find_causes_missed_by_branches(const System& system,
                                                            const CampaignOutcome& outcome,
                                                            std::size_t harm,
                                                            const std::string& fallback_name) {
  const HarmSums plain = sums_of_harm(system, outcome.summary, harm);
  if (!(plain.total.x > 0)) return {};
  const HarmSums branch_sums = sums_of_harm(system, *outcome.branches, harm);
  const Estimate branch_mean = mean_per_run(branch_sums.total, branch_sums.runs, 0.95);
  const double min_excess = kMinRelevantExcess * (branch_mean.high - branch_mean.value);
  const auto plain_causes = group_causes_by_peers(*system.model, plain);
  auto branch_causes = group_causes_by_peers(*system.model, branch_sums);
  // Bonferroni correction. Using it for both limits also leaves a margin for correlated causes.
  const double strict_confidence =
      1.0 - kFalseAlarmProbability / static_cast<double>(plain_causes.size() + 1);
  std::vector<SamplingWarning> missed;
  const auto add = [&](const std::string& name, double amount, std::uint64_t runs_with_cause) {
    missed.push_back(
        {.cause_names = {name},
         .mean_interval_s = outcome.summary.observed_s / static_cast<double>(runs_with_cause),
         .share = amount / (amount + branch_mean.value),
         .reason = SamplingWarning::Reason::disagreement});
  };
  const auto test_cause = [&](const std::string& name, const PairSums& in_plain,
                              const PairSums& in_branches) {
    const double excess = in_plain.x / static_cast<double>(plain.runs) -
                          in_branches.x / static_cast<double>(branch_sums.runs);
    if (!(excess > min_excess)) return;
    if (mean_per_run(in_plain, plain.runs, strict_confidence).low >
        mean_per_run(in_branches, branch_sums.runs, strict_confidence).high) {
      add(name, excess, in_plain.runs_added);
    }
  };
  if (!branch_sums.by_cause.empty()) {
    for (const auto& [key, peers] : plain_causes)
      test_cause(peers.name, peers.sums, branch_causes[key].sums);
  }
  if (missed.empty()) test_cause(fallback_name, plain.total, branch_sums.total);
  const double peak =
      unexplained_excess_harm(outcome, harm, plain.total.max_x) / static_cast<double>(plain.runs);
  if (missed.empty() && peak > min_excess) add(fallback_name, peak, 1);
  std::ranges::stable_sort(missed, std::greater<>(), &SamplingWarning::share);
  return missed;
}

std::string most_undersampled_cause(const System& system, const CampaignOutcome& outcome,
                                    std::size_t harm, const std::string& fallback_name) {
  const HarmSums plain = sums_of_harm(system, outcome.summary, harm);
  const HarmSums branch_sums = sums_of_harm(system, *outcome.branches, harm);
  auto plain_causes = group_causes_by_peers(*system.model, plain);
  std::string name = fallback_name;
  double max_harm = 0.0;
  for (const auto& [key, peers] : group_causes_by_peers(*system.model, branch_sums)) {
    // Use the lower limit, so that the sampling error of a frequent cause does not hide a rare one.
    const double excess =
        mean_per_run(peers.sums, branch_sums.runs, 1.0 - kFalseAlarmProbability).low -
        plain_causes[key].sums.x / static_cast<double>(plain.runs);
    if (excess <= max_harm) continue;
    max_harm = excess;
    name = peers.name;
  }
  return name;
}

}  // namespace nines
