// Stopping rules: when a design has enough runs, and which kind comes next. They depend only on the
// merged blocks and on CPU time that is estimated from events, so they decide alike everywhere.
#pragma once

#include "studies/simulation/estimate/estimates.hpp"
#include "studies/simulation/run/compiled_design.hpp"

namespace nines {

/// Plain Monte Carlo runs before rare-event sampling starts.
inline constexpr std::uint64_t kMaxInitialPlainRuns = 10'000;

enum class NextSampler : unsigned char { none, plain, rare_events };
struct SamplingStep {
  NextSampler sampler = NextSampler::none;
  std::uint64_t total = 0;  ///< the end of the plain runs, or the number of rare-event blocks
  StopReason stop_reason = StopReason::run_limit;  ///< if there is no sampler
};
/// Plain runs come first, then rare-event sampling until all rare causes are covered. With a
/// precision or a time limit, the more efficient sampler then continues. Otherwise rare-event
/// sampling continues until downtime and losses are precise, or for a few seconds, and a sampler
/// doubles while a confidence interval spans the limit of an objective.
SamplingStep choose_next_step(const CompiledDesign& design, const CampaignOutcome& outcome);

/// Returns roughly how many plain runs bring the downtime of all services to `kDefaultPrecision`.
/// `topology` may be null; its cut sets reveal failures that the plain runs have missed.
double runs_for_default_precision(const System& system, const Campaign& campaign,
                                  const RunsSummary& summary, const Topology* topology);
/// True if the measure with this key counts lost writes or loss events.
bool is_data_loss_measure(const std::string& measure);
/// True if some group can lose writes or all data, and the runs have seen too few such losses.
bool has_undersampled_data_losses(const System& system, const RunsSummary& summary);

/// True if rare-event sampling has not covered all rare causes, and has used under `max_cpu_s`.
bool should_continue_rare_cause_check(const CampaignOutcome& outcome,
                                      double max_cpu_s = kCommandCpuBudget_s);

/// Returns the number of rare-event blocks at which to ask that again. It skips the looks at which
/// the check would certainly go on, so that no worker waits.
std::uint64_t next_block_count_of_rare_cause_check(const CampaignOutcome& outcome,
                                                   double max_cpu_s);

/// After fewer runs, and quick ones, the check for rare causes would take many times as long.
inline constexpr std::uint64_t kMinRunsForRareCauseCheck = 1000;
/// False if the campaign samples rare events itself, ends at the first outage or has a time limit.
bool allows_rare_cause_check(const Campaign& campaign);
/// Also false if the runs were interrupted, were few and quick, or saw neither downtime nor loss.
bool should_check_for_rare_causes(const System& system, const Campaign& campaign,
                                  const CampaignOutcome& outcome);

}  // namespace nines
