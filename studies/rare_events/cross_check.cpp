#include "studies/rare_events/cross_check.hpp"

#include <algorithm>
#include <cmath>

#include "studies/rare_events/branch_summary.hpp"

namespace nines {
namespace {

// docs/trust/rare-outages.md explains these constants.
constexpr double kUnseenBelow = 2.0;  // expected events in all plain runs
constexpr double kSampledFrom = 30.0;
constexpr double kFalseAlarm = 1e-3;  // probability, for all causes together
constexpr double kMatters = 0.5;      // of the half-width of the branches' interval

struct SizeClass {
  double below = 0.0;  ///< the upper end of the class
  PairSums sums;       ///< x: harm; y: events
};

/// Returns the classes that have events, the largest first.
std::vector<SizeClass> size_classes(const RunsSummary& branches, std::size_t harm, CountedBy by) {
  const FigureSums& figures = branches.services.front().figures;
  const auto all = figures.find(kHarmBySize);
  if (all == figures.end()) return {};
  std::vector<SizeClass> classes;
  const std::uint32_t first = size_key(harm, by, 0);
  for (auto at = all->second.lower_bound(first);
       at != all->second.end() && at->first < first + kSizeClasses; ++at) {
    classes.push_back(
        {std::exp2(static_cast<double>(at->first - first) - size_class_of(1.0) + 1.0), at->second});
  }
  std::ranges::reverse(classes);
  return classes;
}

Estimate mean_per_run(const PairSums& sums, std::uint64_t runs, double confidence) {
  if (!(sums.x > 0)) return {0.0, 0.0, 0.0};
  return mean_over_runs(sums.x, sums.xx, sums.largest_x, std::min(sums.added, runs), runs,
                        confidence);
}

/// The causes whose names differ only by a number, like web-1/disk and web-2/disk. Branches sample
/// such causes as a group, so they may have forced none of a particular one.
struct PeerCauses {
  std::string name;  ///< of the one with most harm
  double most = 0.0;
  PairSums sums;
};

std::map<std::string, PeerCauses> by_peer_group(const Model& model, const HarmSums& harm) {
  std::map<std::string, PeerCauses> groups;
  for (const auto& [slot, sums] : harm.by_cause) {
    if (SlotId(slot) == kNone<SlotId>) continue;
    const std::string name = model.slot_name(SlotId(slot));
    PeerCauses& peers = groups[without_digits(name)];
    // The cross terms of the pooled squares, as if the causes were independent.
    peers.sums.xx += 2.0 * peers.sums.x * sums.x / static_cast<double>(harm.runs);
    peers.sums.merge(sums);
    if (sums.x <= peers.most) continue;
    peers.most = sums.x;
    peers.name = name;
  }
  return groups;
}

/// Returns the part of the worst plain run that is larger than anything the branches make likely.
double unexplained_peak(const Outcome& outcome, std::size_t harm, double largest) {
  const RunsSummary& branches = *outcome.branches;
  if (is_from_older_method(branches)) return 0.0;
  const std::vector<SizeClass> of_trunks = size_classes(branches, harm, CountedBy::trunk);
  const double excess = largest - (of_trunks.empty() ? 0.0 : of_trunks.front().below);
  double events = 0.0;
  for (const SizeClass& size : size_classes(branches, harm, CountedBy::branch)) {
    // A run may hold several events, so much smaller ones count, too.
    if (size.below >= excess / 8.0) events += size.sums.y;
  }
  const double expected =
      events * static_cast<double>(outcome.summary.runs) / static_cast<double>(branches.runs);
  return excess > 0 && expected < kFalseAlarm ? excess : 0.0;
}

}  // namespace

Undersampled undersampled(const RunsSummary& branches, std::size_t harm, std::uint64_t plain_runs) {
  const auto runs = static_cast<double>(plain_runs);
  Undersampled gap;
  double variance = 0.0;
  for (const SizeClass& size : size_classes(branches, harm, CountedBy::branch)) {
    const double per_run = size.sums.y / static_cast<double>(branches.runs);
    const double amount = size.sums.x / size.sums.y;
    const auto up_to = [&](double count) {
      return std::clamp(count / runs - gap.per_run, 0.0, per_run);
    };
    const double unseen = up_to(kUnseenBelow);
    const double thin = up_to(kSampledFrom);
    gap.unseen += unseen * amount;
    variance += (thin - unseen) * amount * amount / runs;
    gap.harm += thin * amount;
    gap.per_run += thin;
  }
  gap.standard_error = std::sqrt(variance);
  return gap;
}

double upper_limit(const Estimate& plain, const Undersampled& gap, double scale,
                   double confidence) {
  const double reach = t_quantile_upper(confidence, kSampledFrom) * gap.standard_error * scale;
  // Where nothing was seen, the plain limit already is an allowance for the unseen.
  if (!(plain.value > 0)) return std::max(plain.high, gap.harm * scale + reach);
  return plain.value + gap.unseen * scale + std::max(plain.high - plain.value, reach);
}

HarmSums sums_of_harm(const System& system, const RunsSummary& summary, std::size_t harm) {
  const Harms harms(system);
  if (harms.is_downtime(harm)) {
    return {summary.services[harm].down, summary.services[harm].by_cause, summary.runs};
  }
  if (harm < harms.lost_writes(0)) {
    const ServiceSummary& service = summary.services[harm - harms.failed_requests(0)];
    HarmSums sums{service.unserved, {}, summary.runs};
    if (service.figures.contains(kFailedByCause))
      sums.by_cause = service.figures.at(kFailedByCause);
    return sums;
  }
  if (harm < harms.data_loss(0)) {
    return {summary.groups[harm - harms.lost_writes(0)].lost_writes, {}, summary.runs};
  }
  return {summary.groups[harm - harms.data_loss(0)].data_losses, {}, summary.runs};
}

std::vector<SeldomSeen> missed_by_branches(const System& system, const Outcome& outcome,
                                           std::size_t harm, const std::string& otherwise) {
  const HarmSums plain = sums_of_harm(system, outcome.summary, harm);
  if (!(plain.total.x > 0)) return {};
  const HarmSums rare = sums_of_harm(system, *outcome.branches, harm);
  const Estimate all = mean_per_run(rare.total, rare.runs, 0.95);
  const double matters = kMatters * (all.high - all.value);
  const auto seen_by_plain = by_peer_group(*system.model, plain);
  auto seen_by_branches = by_peer_group(*system.model, rare);
  // Both limits are strict, which also leaves room for causes that are correlated.
  const double strict = 1.0 - kFalseAlarm / static_cast<double>(seen_by_plain.size() + 1);
  std::vector<SeldomSeen> missed;
  const auto add = [&](const std::string& name, double amount, std::uint64_t runs_with_it) {
    missed.push_back({.names = {name},
                      .every_s = outcome.summary.observed_s / static_cast<double>(runs_with_it),
                      .share = amount / (amount + all.value),
                      .reason = SeldomSeen::Reason::disagreement});
  };
  const auto test = [&](const std::string& name, const PairSums& of_plain,
                        const PairSums& of_rare) {
    const double excess =
        of_plain.x / static_cast<double>(plain.runs) - of_rare.x / static_cast<double>(rare.runs);
    if (!(excess > matters)) return;
    if (mean_per_run(of_plain, plain.runs, strict).low >
        mean_per_run(of_rare, rare.runs, strict).high) {
      add(name, excess, of_plain.added);
    }
  };
  if (!rare.by_cause.empty()) {
    for (const auto& [key, peers] : seen_by_plain)
      test(peers.name, peers.sums, seen_by_branches[key].sums);
  }
  if (missed.empty()) test(otherwise, plain.total, rare.total);
  const double peak =
      unexplained_peak(outcome, harm, plain.total.largest_x) / static_cast<double>(plain.runs);
  if (missed.empty() && peak > matters) add(otherwise, peak, 1);
  std::ranges::stable_sort(missed, std::greater<>(), &SeldomSeen::share);
  return missed;
}

std::string most_undersampled_cause(const System& system, const Outcome& outcome, std::size_t harm,
                                    const std::string& otherwise) {
  const HarmSums plain = sums_of_harm(system, outcome.summary, harm);
  const HarmSums rare = sums_of_harm(system, *outcome.branches, harm);
  auto seen_by_plain = by_peer_group(*system.model, plain);
  std::string name = otherwise;
  double most = 0.0;
  for (const auto& [key, peers] : by_peer_group(*system.model, rare)) {
    // The lower limit, so that the noise of a frequent cause does not outweigh a rare one.
    const double excess = mean_per_run(peers.sums, rare.runs, 1.0 - kFalseAlarm).low -
                          seen_by_plain[key].sums.x / static_cast<double>(plain.runs);
    if (excess <= most) continue;
    most = excess;
    name = peers.name;
  }
  return name;
}

}  // namespace nines
