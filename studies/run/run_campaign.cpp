#include "studies/run/run_campaign.hpp"

#include <algorithm>
#include <chrono>

#include "engine/base/deadline.hpp"
#include "studies/estimate/effort.hpp"
#include "studies/estimate/undersampled.hpp"
#include "studies/rare_events/branch_summary.hpp"
#include "studies/rare_events/branches.hpp"
#include "studies/rare_events/combine.hpp"
#include "studies/run/stopping.hpp"

namespace nines {
namespace {

constexpr double kLongestPlain_s = 5.0;   // effort, where no number of runs is given
constexpr double kShortestCheck_s = 1.0;  // effort that a check of plain runs may always take
constexpr std::uint64_t kRunsWorthACheck = 1000;
constexpr double kWorthACheck_s = 1.0;

bool has_seen_harm(const RunsSummary& summary) {
  return std::ranges::any_of(summary.services,
                             [](const auto& s) { return s.down.x > 0 || s.unserved.x > 0; }) ||
         std::ranges::any_of(summary.groups, [](const auto& g) { return g.losses.x > 0; });
}

class ExperimentRun {
 public:
  ExperimentRun(const System& system, const Campaign& campaign, const Topology* topology,
                const std::function<void(const Progress&)>& progress, Outcome& outcome)
      : system_(system),
        campaign_(campaign),
        topology_(topology),
        progress_(progress),
        outcome_(outcome) {}

  void run() {
    outcome_.warm_up = prepare(system_, campaign_);
    outcome_.summary.services.resize(system_.services.size());
    outcome_.summary.groups.resize(system_.groups.size());
    outcome_.owes_check = samples_rare_events(campaign_.sampling) && campaign_.branch_blocks == 0;
    if (campaign_.sampling == Sampling::as_needed ||
        campaign_.sampling == Sampling::plain_as_needed)
      return run_as_needed();
    if (campaign_.precision || campaign_.time_limit_s) return run_until_stopped();
    run_plain(campaign_.runs, [] { return false; });
    if (!is_cut_short() && samples_rare_events(campaign_.sampling)) add_branches();
  }

  /// Returns false if there is nothing to force, or the model does not allow it.
  bool add_branches() {
    const Deadline deadline(campaign_.interrupted, time_left_s());
    plan_ = plan_branches(system_, campaign_, outcome_.warm_up, topology_, deadline.cancelled());
    if (deadline.cancelled()) {
      const bool by_time = deadline.struck() == Deadline::Struck::time;
      outcome_.stopped_by = by_time ? StoppedBy::time : StoppedBy::interrupt;
      return true;
    }
    if (!plan_) {
      outcome_.owes_check = outcome_.owes_check && !can_sample_rare_events(system_, campaign_);
      report_branches({});
      return false;
    }
    if (campaign_.branch_blocks > 0) {
      run_branches(campaign_.branch_blocks * kRunsPerBlock, [] { return false; });
    } else if (samples_rare_events(campaign_.sampling)) {
      follow_stopping_rule();
    } else {
      const double longest_s = std::max(kShortestCheck_s, effort_s(system_, outcome_.summary));
      run_branches(kMostRuns, [&] { return !is_check_open(outcome_, longest_s); });
    }
    return true;
  }

 private:
  using Clock = std::chrono::steady_clock;

  void follow_stopping_rule() {
    const StoppedBy of_plain_runs = outcome_.stopped_by;
    NextRuns next = NextRuns::rare;
    do {
      const auto is_over = [&, kind = next] {
        return (next = next_runs(system_, campaign_, outcome_)) != kind;
      };
      if (next == NextRuns::rare) {
        run_branches(kMostRuns - outcome_.branch_blocks * kRunsPerBlock, is_over);
      } else {
        run_plain(campaign_.runs - outcome_.summary.runs, is_over);
      }
    } while (next != NextRuns::none && outcome_.stopped_by == StoppedBy::precision);
    if (!campaign_.precision && !is_cut_short()) outcome_.stopped_by = of_plain_runs;
  }

  /// Runs until a precision or a time limit is reached.
  void run_until_stopped() {
    const RunsSummary& summary = outcome_.summary;
    if (samples_rare_events(campaign_.sampling)) {
      run_plain(campaign_.runs, [&] {
        return is_pilot_over(system_, summary) ||
               (campaign_.precision && precise_enough(system_, campaign_, summary, topology_));
      });
      if (is_cut_short() || add_branches()) return;
      outcome_.stopped_by = StoppedBy::precision;
      if (is_precise(system_, campaign_, outcome_, topology_)) return;
    }
    run_plain(campaign_.runs - summary.runs,
              [&] { return is_precise(system_, campaign_, outcome_, topology_); });
  }

  void run_as_needed() {
    Campaign judged = campaign_;
    judged.precision = kKnown;
    const RunsSummary& summary = outcome_.summary;
    const auto is_known = [&] { return precise_enough(system_, judged, summary, topology_); };
    run_plain(campaign_.runs,
              [&] { return summary.runs < campaign_.runs && is_pilot_over(system_, summary); });
    if (is_cut_short()) return;
    if (!is_known()) outcome_.stopped_by = StoppedBy::runs;
    if (samples_rare_events(campaign_.sampling) && add_branches()) return;
    while (!is_cut_short() && !is_known()) {
      // Beyond `runs` only if the downtime will be known before the runs have taken long.
      const auto runs = static_cast<double>(summary.runs);
      const double needed =
          std::max(1.5 * runs, runs_until_known(system_, judged, summary, topology_));
      if (summary.runs < campaign_.runs) {
        run_plain(campaign_.runs - summary.runs, is_known);
      } else if (needed / runs * effort_s(system_, summary) <= kLongestPlain_s) {
        run_plain(static_cast<std::uint64_t>(needed - runs), is_known);
        if (!is_cut_short() && is_known()) outcome_.stopped_by = StoppedBy::precision;
      } else {
        break;
      }
    }
  }

  void run_plain(std::uint64_t more, const std::function<bool()>& enough) {
    const BlocksPlan plan = blocks(outcome_.summary.runs, more);
    const auto merge = [&](const Summary& block, std::uint32_t) {
      const auto& found = static_cast<const RunsSummary&>(block);
      outcome_.summary.merge(found);
      if (progress_)
        progress_({outcome_.summary.runs, plan.first_run + more, &outcome_.summary, &found});
    };
    outcome_.stopped_by =
        run_blocks(
            plan, [&] { return make_worker(system_, campaign_, outcome_.warm_up); }, merge,
            [&](std::uint64_t) { return enough(); })
            .stopped_by;
  }

  void run_branches(std::uint64_t runs, const std::function<bool()>& enough) {
    const auto merge = [&](const Summary& block, std::uint32_t) {
      merge_branch_block(outcome_, static_cast<const RunsSummary&>(block));
      report_branches(static_cast<const RunsSummary&>(block));
    };
    outcome_.stopped_by =
        run_blocks(
            blocks(outcome_.branch_blocks * kRunsPerBlock, runs),
            [&] { return make_worker(system_, campaign_, outcome_.warm_up, plan_); }, merge,
            [&](std::uint64_t) { return enough(); })
            .stopped_by;
  }

  void report_branches(const RunsSummary& block) const {
    const std::uint64_t runs = outcome_.summary.runs;
    const std::uint64_t trunks = outcome_.branches ? outcome_.branches->runs : 0;
    if (progress_) progress_({runs, runs, &outcome_.summary, &block, trunks});
  }
  bool is_cut_short() const {
    return outcome_.stopped_by == StoppedBy::time || outcome_.stopped_by == StoppedBy::interrupt;
  }
  std::optional<double> time_left_s() const {
    if (!campaign_.time_limit_s) return std::nullopt;
    const std::chrono::duration<double> spent = Clock::now() - begun_;
    return std::max(0.0, *campaign_.time_limit_s - spent.count());
  }
  BlocksPlan blocks(std::uint64_t first_run, std::uint64_t runs) const {
    return {runs, first_run, campaign_.threads, campaign_.interrupted, time_left_s()};
  }

  const System& system_;
  const Campaign& campaign_;
  const Topology* topology_;
  const std::function<void(const Progress&)>& progress_;
  Outcome& outcome_;
  std::shared_ptr<const BranchPlan> plan_;
  Clock::time_point begun_ = Clock::now();
};

}  // namespace

Outcome run_campaign(const System& system, const Campaign& campaign,
                     const std::function<void(const Progress&)>& progress,
                     const Topology* topology) {
  Outcome outcome;
  ExperimentRun(system, campaign, topology, progress, outcome).run();
  return outcome;
}

void add_branches(const System& system, const Campaign& campaign, const Topology* topology,
                  Outcome& outcome, const std::function<void(const Progress&)>& progress) {
  ExperimentRun(system, campaign, topology, progress, outcome).add_branches();
}

void warn_of_rare_causes(const Topology& topology, const System& system, const Campaign& campaign,
                         const Outcome& outcome, Estimates& estimates) {
  note_seldom_seen(topology, system, campaign, outcome.summary, estimates);
  const bool is_cut_short = outcome.stopped_by == StoppedBy::interrupt || campaign.time_limit_s;
  // The check would take many times as long as a few quick runs.
  const bool is_quick =
      outcome.summary.runs < kRunsWorthACheck && effort_s(system, outcome.summary) < kWorthACheck_s;
  if (samples_rare_events(campaign.sampling) || campaign.questions.until_first_outage || is_quick ||
      is_cut_short || !has_seen_harm(outcome.summary)) {
    return;
  }
  Outcome checked = outcome;
  add_branches(system, campaign, &topology, checked);
  if (checked.branches) warn_of_undersampled(system, campaign, checked, estimates);
}

}  // namespace nines
