#include "studies/simulation/rare_events/estimates/tail_splice.hpp"

#include <algorithm>
#include <cmath>
#include <numeric>

#include "studies/simulation/rare_events/estimates/branch_summary.hpp"

namespace nines {
namespace {

// Numbers of events in all plain runs together.
constexpr double kMaxTailEvents = 30.0;
constexpr std::uint64_t kMinRunsWithFrequentImpact = 30;
constexpr std::uint64_t kMaxRunsWithRareCause = 5;

/// Returns the sums of the run totals of an impact; see `ImpactIndexer`.
const BivariateRunSums& run_totals(const RunsSummary& summary, std::size_t impact_index) {
  const std::size_t services = summary.services.size();
  if (impact_index < services) return summary.service(impact_index).downtime_and_outage_sums;
  if (impact_index < 2 * services) return summary.service(impact_index - services).failed_requests;
  const std::size_t group = impact_index - 2 * services;
  return group < summary.groups.size()
             ? summary.groups[group].lost_writes
             : summary.groups[group - summary.groups.size()].total_data_losses;
}

/// A block tells only its worst run. The sum of squares of the other runs bounds the second worst.
void add_worst_run(const BivariateRunSums& block, std::uint64_t runs, WorstRuns& worst) {
  if (block.max_x <= worst.threshold) return;
  const double others = block.x - block.max_x;
  const double mean = others / std::max(1.0, static_cast<double>(runs) - 1.0);
  const double spread =
      std::sqrt(std::max(0.0, block.xx - block.max_x * block.max_x - others * mean));
  worst.threshold = std::max(worst.threshold, std::min(block.max_x, mean + spread));
  worst.totals.push_back(block.max_x);
  std::erase_if(worst.totals, [&](double total) { return total <= worst.threshold; });
}

/// The sizes and rates of the events that the branches found.
class BranchTail {
 public:
  BranchTail(const CampaignOutcome& outcome, std::size_t impact_index)
      : classes_(impact_size_classes(*outcome.rare_event_summary, impact_index, CountedBy::branch)),
        branch_runs_(static_cast<double>(outcome.rare_event_summary->runs)),
        plain_runs_(static_cast<double>(outcome.summary.runs)) {}

  /// Returns the number of events above `size` to expect in all plain runs.
  double expected_events(double size) const {
    double weight = 0.0;
    for (const auto& [upper_bound, sums] : classes_) weight += upper_bound > size ? sums.y : 0.0;
    return weight * plain_runs_ / branch_runs_;
  }

  /// Returns the mean per run of max(0, event size - `size`), which is exact for a power of two,
  /// and its standard error. Size classes share their trunks, so their errors are added up.
  std::pair<double, double> excess_over(double size) const {
    double total = 0.0;
    double error = 0.0;
    for (const auto& [upper_bound, sums] : classes_) {
      const double excess = sums.x - size * sums.y;
      if (upper_bound <= size || excess <= 0) continue;
      total += excess;
      error += std::sqrt(std::max(0.0, sums.xx - 2.0 * size * sums.xy + size * size * sums.yy -
                                           excess * excess / branch_runs_));
    }
    return {total / branch_runs_, error / branch_runs_};
  }

  /// Returns the standard error that the largest events, capped at `size`, give the plain mean.
  /// They are too few for the variance of the plain runs to show it.
  double error_of_capped_events(double size) const {
    double events_left = kMaxTailEvents;
    double variance = 0.0;
    for (const auto& [upper_bound, sums] : classes_) {
      const double events = std::min(events_left, sums.y * plain_runs_ / branch_runs_);
      variance += events * std::pow(std::min(size, sums.x / sums.y), 2);
      events_left -= events;
    }
    return std::sqrt(variance) / plain_runs_;
  }

 private:
  std::vector<ImpactSizeClass> classes_;
  double branch_runs_;
  double plain_runs_;
};

/// Returns the size t. A run is capped only if the branches found enough events to explain it.
double choose_tail_size(const WorstRuns& worst, double typical, const BranchTail& tail) {
  constexpr double kMinPlausibility = 1e-3;
  double least = std::max(worst.threshold - typical, 2.0 * typical);
  for (const double total : worst.totals) {
    const auto seen = static_cast<double>(
        std::ranges::count_if(worst.totals, [&](double other) { return other >= total; }));
    const double expected = tail.expected_events(0.5 * (total - typical));
    // The Chernoff bound on the upper tail of a Poisson distribution.
    if (seen > expected &&
        std::exp(seen - expected) * std::pow(expected / seen, seen) < kMinPlausibility)
      least = std::max(least, total - typical);
  }
  double size = std::exp2(std::ceil(std::log2(least)));
  while (tail.expected_events(size) > kMaxTailEvents) size *= 2.0;
  return size;
}

/// Returns the mean of the branches minus that of the plain runs, for the causes that few runs had.
template <class SumsByCause>
double missed_by_cause(const CampaignOutcome& outcome, const SumsByCause& plain,
                       const SumsByCause& branches) {
  double missed = 0.0;
  for (const auto& [cause, sums] : branches) {
    const BivariateRunSums seen = plain.contains(cause) ? plain.at(cause) : BivariateRunSums{};
    if (seen.runs_added > kMaxRunsWithRareCause) continue;
    missed += sums.x / static_cast<double>(outcome.rare_event_summary->runs) -
              seen.x / static_cast<double>(outcome.summary.runs);
  }
  return missed;
}

}  // namespace

void merge_plain_block(CampaignOutcome& outcome, const RunsSummary& block) {
  outcome.summary.merge(block);
  outcome.worst_runs.resize(2 * (block.services.size() + block.groups.size()));
  for (std::size_t i = 0; i < outcome.worst_runs.size(); ++i)
    add_worst_run(run_totals(block, i), block.runs, outcome.worst_runs[i]);
}

std::optional<SplicedEstimate> splice_tail(const CampaignOutcome& outcome, std::size_t impact_index,
                                           double confidence) {
  BivariateRunSums sums = run_totals(outcome.summary, impact_index);
  if (impact_index >= outcome.worst_runs.size()) return std::nullopt;
  const WorstRuns& worst = outcome.worst_runs[impact_index];
  if (!(worst.threshold > 0) || sums.runs_added < worst.totals.size() + kMinRunsWithFrequentImpact)
    return std::nullopt;
  const std::uint64_t runs = outcome.summary.runs;
  const double typical = (sums.x - std::accumulate(worst.totals.begin(), worst.totals.end(), 0.0)) /
                         static_cast<double>(runs - worst.totals.size());
  const BranchTail tail(outcome, impact_index);
  const double size = choose_tail_size(worst, typical, tail);
  const double cap = typical + size;
  for (const double total : worst.totals) {
    if (total <= cap) continue;
    sums.x -= total - cap;
    sums.xx -= total * total - cap * cap;
  }
  const Estimate body =
      estimate_mean(sums.x, sums.xx, std::min(sums.max_x, cap), sums.runs_added, runs, confidence);
  const auto [excess, excess_error] = tail.excess_over(size);
  const double critical_value = t_critical_value(confidence, kMaxTailEvents);
  const double value = body.value + excess;
  const double below =
      std::hypot(body.value - body.low, std::min(excess, critical_value * excess_error));
  // An estimate from few branches is skewed to the right.
  const double skew = excess > 0 ? 1.0 + excess_error / excess : 1.0;
  const double above = std::hypot(
      std::max(body.high - body.value, critical_value * tail.error_of_capped_events(size)),
      skew * critical_value * excess_error);
  return SplicedEstimate{{value, value - below, value + above}, excess / value};
}

MissedByPlainRuns measure_missed_impact(const CampaignOutcome& outcome, std::size_t impact_index,
                                        double scale) {
  const RunsSummary& plain = outcome.summary;
  const RunsSummary& branches = *outcome.rare_event_summary;
  const BivariateRunSums& sums = run_totals(plain, impact_index);
  const double mean = sums.x / static_cast<double>(plain.runs);
  const auto [excess, error] =
      BranchTail(outcome, impact_index).excess_over(std::max(sums.max_x - mean, 2.0 * mean));
  const std::size_t s = impact_index % plain.services.size();
  const KeyedSums& plain_keyed = plain.service(s).extra_measure_sums;
  const KeyedSums& branch_keyed = branches.services[s].extra_measure_sums;
  double of_rare_causes = excess;  // losses have no breakdown by cause
  if (impact_index == s) {
    of_rare_causes = missed_by_cause(outcome, plain.service(s).downtime_by_cut_set,
                                     branches.services[s].downtime_by_cut_set);
  } else if (impact_index == s + plain.services.size() &&
             plain_keyed.contains(kFailedRequestsByCause) &&
             branch_keyed.contains(kFailedRequestsByCause)) {
    of_rare_causes = missed_by_cause(outcome, plain_keyed.at(kFailedRequestsByCause),
                                     branch_keyed.at(kFailedRequestsByCause));
  }
  return {scale * excess, scale * error, scale * of_rare_causes,
          scale * (sums.max_x - mean) / static_cast<double>(plain.runs)};
}

}  // namespace nines
