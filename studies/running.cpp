// Running a campaign: plain runs, then runs with copies where the plain ones leave doubt.
#include <algorithm>
#include <chrono>

#include "engine/base/deadline.hpp"
#include "studies/copies/copies.hpp"
#include "studies/effort.hpp"
#include "studies/seldom.hpp"
#include "studies/stopping.hpp"

namespace nines {
namespace {

constexpr double kLongestPlain_s = 5.0;  // effort, where no number of runs is given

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
    if (campaign_.sampling == Sampling::as_needed ||
        campaign_.sampling == Sampling::plain_as_needed)
      return run_as_needed();
    if (campaign_.precision || campaign_.time_limit_s) return run_until_stopped();
    run_plain(campaign_.runs, [] { return false; });
    if (!is_cut_short() && wants()) run_copies();
  }

  /// False: copies are of no use.
  bool run_copies() {
    const Deadline deadline(campaign_.interrupted, time_left_s());
    const auto plan =
        plan_copies(system_, campaign_, outcome_.warm_up, topology_, deadline.cancelled());
    if (deadline.cancelled()) {
      const bool by_time = deadline.struck() == Deadline::Struck::time;
      outcome_.stopped_by = by_time ? StoppedBy::time : StoppedBy::interrupt;
      return true;
    }
    if (!plan) {
      tell_of_copies({});
      return false;
    }
    if (topology_ != nullptr)
      outcome_.in_doubt = doubts(*topology_, system_, campaign_, outcome_.summary);
    const auto merge = [&](const Summary& block, std::uint32_t) {
      add_copies(outcome_, static_cast<const RunsSummary&>(block));
      tell_of_copies(static_cast<const RunsSummary&>(block));
    };
    const bool is_open = campaign_.runs_with_copies == 0;
    const StoppedBy stopped_by =
        run_blocks(
            blocks(0, is_open ? kMostRuns : campaign_.runs_with_copies),
            [&] { return make_worker(system_, campaign_, outcome_.warm_up, plan); }, merge,
            [&](std::uint64_t) {
              return is_open && has_enough_copies(system_, campaign_, outcome_);
            })
            .stopped_by;
    if (stopped_by != StoppedBy::precision || campaign_.precision) outcome_.stopped_by = stopped_by;
    return true;
  }

 private:
  using Clock = std::chrono::steady_clock;

  /// By a precision or a time limit. Copies are considered at the end of the pilot, and of the
  /// runs.
  void run_until_stopped() {
    const auto is_precise = [&] {
      return campaign_.precision && precise_enough(system_, campaign_, outcome_.summary, topology_);
    };
    bool asked = false;
    bool wanted = false;
    run_plain(campaign_.runs, [&] {
      if (is_precise()) return true;
      if (asked || !is_pilot_over(system_, outcome_.summary)) return false;
      asked = true;
      return wanted = wants();
    });
    if (wanted && !run_copies()) run_plain(campaign_.runs - outcome_.summary.runs, is_precise);
    if (!wanted && outcome_.stopped_by == StoppedBy::precision &&
        wants_copies_for_losses(system_, campaign_, outcome_.summary))
      run_copies();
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
    if (wants() && run_copies()) return;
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

  void tell_of_copies(const RunsSummary& block) const {
    const std::uint64_t runs = outcome_.summary.runs;
    const std::uint64_t with_copies = outcome_.copies ? outcome_.copies->runs : 0;
    if (progress_) progress_({runs, runs, &outcome_.summary, &block, with_copies});
  }
  bool wants() const { return wants_copies(system_, campaign_, outcome_.summary, topology_); }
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

void run_with_copies(const System& system, const Campaign& campaign, const Topology* topology,
                     Outcome& outcome, const std::function<void(const Progress&)>& progress) {
  ExperimentRun(system, campaign, topology, progress, outcome).run_copies();
}

}  // namespace nines
