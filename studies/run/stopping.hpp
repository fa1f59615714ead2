// Stopping rules: when to stop, and which kind of run comes next. Evaluate them only at the block
// counts of `next_precision_check_block`, so that results do not depend on the number of threads.
// `topology` may be null; its cut sets reveal failures that the plain runs have missed.
#pragma once

#include "studies/estimate/estimates.hpp"
#include "studies/estimate/work_budgets.hpp"

namespace nines {

/// Plain Monte Carlo runs before rare-event sampling starts.
inline constexpr std::uint64_t kMaxInitialPlainRuns = 10'000;
/// The same with `Campaign::skips_minimum_work`: enough to judge a verdict on 99 % of the runs.
inline constexpr std::uint64_t kFewInitialPlainRuns = 640;

/// True if every estimate of `campaign.precision_measure` has reached `campaign.precision`. An
/// undersampled service is not precise. Throws std::invalid_argument if nothing has the measure.
bool are_plain_runs_precise(const System& system, const Campaign& campaign,
                            const RunsSummary& summary, const Topology* topology);

/// Returns roughly how many plain runs bring the downtime of all services to `kDefaultPrecision`.
double runs_for_default_precision(const System& system, const Campaign& campaign,
                                  const RunsSummary& summary, const Topology* topology);
/// True if the measure with this key counts lost writes or loss events.
bool is_data_loss_measure(const std::string& measure);
/// True if some group can lose writes or all data, and the runs have seen too few such losses.
bool has_undersampled_data_losses(const System& system, const RunsSummary& summary);

/// True once the plain runs have reached their initial number, or used up their CPU budget.
bool are_initial_plain_runs_done(const System& system, const Campaign& campaign,
                                 const RunsSummary& summary);

inline constexpr std::uint64_t kMinDefaultRuns = 4;
/// Returns at most `kRunsPerBlock`. It depends on the cost of a run and not on the variance,
/// because stopping at a variance that is low by chance would narrow the interval.
std::uint64_t affordable_first_runs(const Campaign& campaign, double cpu_per_run_s);

/// True if the plain runs have used up their CPU budget, and each downtime is known to 5 %.
bool are_only_minor_outages_imprecise(const System& system, const Campaign& campaign,
                                      const RunsSummary& summary);

/// True if `outcome` has reached `campaign.precision`, including any allowance for rare causes.
bool is_outcome_precise(const System& system, const Campaign& campaign,
                        const CampaignOutcome& outcome, const Topology* topology);

/// True if rare-event sampling has not covered all rare causes, and has used under `max_cpu_s`.
bool should_continue_rare_cause_check(const CampaignOutcome& outcome,
                                      double max_cpu_s = kRareCauseCoverageCpuBudget_s);

enum class NextSampler : unsigned char { none, plain, rare_events };
/// Decides how to continue once rare-event sampling has begun. It first covers all rare causes.
/// With a precision or a time limit, the more efficient sampler then continues. Otherwise
/// rare-event sampling continues until downtime and losses are precise, or for a few seconds.
NextSampler choose_next_sampler(const System& system, const Campaign& campaign,
                                const CampaignOutcome& outcome);

/// Returns the sampler whose runs should double because a confidence interval spans the limit of an
/// objective, or none. Doubling keeps the looks at the interval few.
NextSampler choose_sampler_for_verdicts(const System& system, const Campaign& campaign,
                                        const CampaignOutcome& outcome);

}  // namespace nines
