// Rare-event sampling: estimates impact (downtime, failed requests, lost data) that is too rare for
// plain Monte Carlo, by splitting and importance sampling [1]. Start reading the folder here.
//
// Short branches are split off an ordinary run, the trunk, at two kinds of points:
//  - after an impairment begins: a component fails or enters maintenance, a load surge begins,
//    or a spare is ordered;
//  - before a rare draw, which the branch forces: a rare failure, an unlikely outcome or a time
//    from the far tail of its distribution (rare_draws.hpp).
//
// A branch then forces the other elements of a failure set (cut set) to fail while the first is
// impaired (forcing.hpp). Its weight is multiplied at each forcing step by the likelihood ratio
//
//   L = 1 / (d + (1 - d) * sum_i a_i * I_i / p_i)
//
// With probability d the step forces nothing (a defensive mixture [2], so L <= 1/d); otherwise it
// forces candidate failure i with probability a_i. p_i is the unforced probability that i occurs in
// its time window; I_i is 1 if i is now scheduled in that window, else 0. Biased times and outcomes
// contribute their own ratios (biased_draws.hpp). Each impact is counted either by the trunk or by
// the branches of one split, never twice (attribution/ledger.hpp). A branch that leaves an unusual
// state behind continues as a trunk (attribution/excursions.hpp). combine.hpp merges the result
// with that of the plain runs. In a large model, thresholds.hpp forces many failures at once, and
// equal services share their branches (estimates/equal_parts.hpp).
//
// The estimates are unbiased because the following always holds:
//  - A trunk forces nothing. The original run has weight 1, and keeps its own random numbers.
//  - Every impairment type has a positive mean number of branches, whatever the pilot found.
//  - A forcing step has 0 < d < 1, and a failure that it forces has I_i = 1.
//  - Weights and counted impact are finite and not negative. An element has one cause at a time.
//  - Every excursion that survives the roulette is followed once, before its run ends.
//
// The constants of rare-event sampling were tuned on bundled and generated topologies. Those for
// forcing and allocation affect an estimate's variance, not its mean.
//
// [1] Nicola, Shahabuddin and Nakayama, "Techniques for fast simulation of models of highly
//     dependable systems", IEEE Transactions on Reliability 50(3), 2001.
// [2] Hesterberg, "Weighted average importance sampling and defensive mixture distributions",
//     Technometrics 37(2), 1995.
#pragma once

#include <memory>
#include <optional>

#include "studies/simulation/estimate/campaign.hpp"

namespace nines {

/// The failure sets to force and the number of branches to start. A plan holds no reference to the
/// `System`, so it can be cached.
struct BranchPlan;
class FailureSets;

/// Returns false if
///  - a time to failure has no exact CDF (it is a `sum(...)` or follows the calendar);
///  - a steady-state run uses the calendar, and its horizon is neither whole weeks, nor a year, nor
///    100 times the longest mean repair time.
bool can_sample_rare_events(const System& system, const Campaign& campaign);

/// Searches for failure sets, then tunes the number of branches in pilot runs. If `topology` is not
/// null, its small minimal cut sets seed the search.
///
/// Returns null if cancelled, if `can_sample_rare_events` is false, or if nothing can be forced:
/// all events are scheduled, or there is no multi-failure set, spare stock or rare draw.
std::shared_ptr<const BranchPlan> plan_branches(const System& system, const Campaign& campaign,
                                                const WarmUp& warm_up, const Topology* topology,
                                                const std::atomic<bool>& cancelled,
                                                const BranchPlan* findings = nullptr);
/// Like `plan_branches`, but returns nullopt once the pilot has used `max_cpu_s` in steady state,
/// or a few times as much with a horizon.
std::optional<std::shared_ptr<const BranchPlan>> plan_branches_within(
    double max_cpu_s, const System& system, const Campaign& campaign, const WarmUp& warm_up,
    const Topology* topology, const std::atomic<bool>& cancelled,
    const BranchPlan* findings = nullptr);
/// Does only the search of `plan_branches`. As `findings`, the result spares the search of a system
/// that differs only in its times to failure and repair, if its parts keep roughly their ranks.
std::shared_ptr<const BranchPlan> find_failure_sets(const System& system, const Campaign& campaign,
                                                    const Topology& topology,
                                                    const std::atomic<bool>& cancelled);
/// Builds a plan from the given failure sets, with no search and no pilot runs.
std::shared_ptr<const BranchPlan> plan_branches(const System& system, const Campaign& campaign,
                                                FailureSets sets);

/// Adapts `known`, the plan for a system that differs only in its times and probabilities, with no
/// search and no pilot runs. Returns null if the two systems differ in their failure modes.
std::shared_ptr<const BranchPlan> adapt_branch_plan(const System& system, const Campaign& campaign,
                                                    const WarmUp& warm_up, const BranchPlan& known,
                                                    const std::atomic<bool>& cancelled);

/// Returns how many runs a block should hold: fewer than `kRunsPerBlock` for a slow model.
std::uint32_t planned_runs_per_block(const BranchPlan& plan);

/// Returns a worker that simulates blocks of runs with branches; see branch_summary.hpp. `system`
/// and `campaign` must outlive the worker. A block that exceeds `max_block_cpu_s`, counted as for
/// the pilot, holds no runs, and nor do the later blocks of that worker.
std::unique_ptr<BlockWorker> make_branch_worker(const System& system, const Campaign& campaign,
                                                const WarmUp& warm_up,
                                                std::shared_ptr<const BranchPlan> plan,
                                                double max_block_cpu_s = kNever);

}  // namespace nines
