#include "studies/run/run_campaign.hpp"

#include <algorithm>
#include <chrono>
#include <optional>

#include "engine/base/deadline.hpp"
#include "studies/estimate/cpu_time.hpp"
#include "studies/estimate/work_budgets.hpp"
#include "studies/rare_events/estimates/branch_summary.hpp"
#include "studies/rare_events/estimates/tail_splice.hpp"
#include "studies/rare_events/sampling/branches.hpp"
#include "studies/run/background_task.hpp"
#include "studies/run/stopping.hpp"

namespace nines {
namespace {

constexpr std::uint64_t kMinRunsForRareCauseCheck = 1000;
// Threads share a block if it has more failures and repairs than this.
constexpr double kMaxEventsPerTask = 65'536.0;

bool has_seen_downtime_or_loss(const RunsSummary& summary) {
  return std::ranges::any_of(summary.services,
                             [](const auto& s) {
                               return s.downtime_and_outage_sums.x > 0 || s.failed_requests.x > 0;
                             }) ||
         std::ranges::any_of(summary.groups,
                             [](const auto& g) { return g.write_loss_events.x > 0; });
}

/// True if rare-event sampling may check the plain runs of a campaign that does not use it.
bool allows_rare_cause_check(const Campaign& campaign) {
  return !samples_rare_events(campaign.sampling) && !campaign.measure_options.until_first_outage &&
         !campaign.time_limit_s;
}

/// Returns how many plain runs a thread simulates at a time. The number affects the order of sums,
/// so it must not depend on the number of threads.
std::uint32_t plain_runs_per_task(const System& system, const Campaign& campaign) {
  if (campaign.measure_options.until_first_outage) return kRunsPerBlock;
  const double events_per_run = system.model->expected_events_per_s() * campaign.horizon_s;
  std::uint32_t runs = kRunsPerBlock;
  while (runs > 1 && runs * events_per_run > kMaxEventsPerTask) runs /= 2;
  return runs;
}

/// Returns the CPU time of a plain run, extrapolated from its first events.
double probe_cpu_per_run_s(const System& system, const Campaign& campaign) {
  constexpr std::uint64_t kProbeEvents = 200'000;
  if (campaign.measure_options.until_first_outage) return 0.0;
  Simulator simulator(*system.model,
                      {campaign.seed, StartCondition::equilibrium, campaign.simd_width});
  simulator.begin_run(0);
  double share = 1.0;
  while (share == 1.0 && simulator.process_next_instant(campaign.horizon_s)) {
    if (simulator.event_count() > kProbeEvents)
      share = simulator.current_state().now_s / campaign.horizon_s;
  }
  return 1e-6 * cpu_per_event_us(system) * static_cast<double>(simulator.event_count()) / share;
}

class CampaignRunner {
 public:
  CampaignRunner(const System& system, const Campaign& campaign, const Topology* topology,
                 const std::function<void(const Progress&)>& progress, CampaignOutcome& outcome)
      : system_(system),
        campaign_(campaign),
        topology_(topology),
        progress_(progress),
        outcome_(outcome),
        max_pilot_cpu_s_(samples_rare_events(campaign.sampling) ? kNever : kMaxDefaultPilotCpu_s) {}

  void run() {
    outcome_.warm_up = check_campaign_and_find_warm_up(system_, campaign_);
    outcome_.summary.services.resize(system_.services.size());
    outcome_.summary.groups.resize(system_.groups.size());
    outcome_.needs_rare_cause_check =
        samples_rare_events(campaign_.sampling) && campaign_.rare_event_blocks == 0;
    if (campaign_.sampling == Sampling::as_needed) {
      max_pilot_cpu_s_ = kMaxDefaultPilotCpu_s;
      const double run_s =
          campaign_.runs < kRunsPerBlock ? 0.0 : probe_cpu_per_run_s(system_, campaign_);
      if (affordable_first_runs(campaign_, run_s) < kRunsPerBlock) return run_slow_model(run_s);
    }
    const bool expects_check = topology_ != nullptr && allows_rare_cause_check(campaign_) &&
                               campaign_.runs >= kMinRunsForRareCauseCheck;
    if (samples_rare_events(campaign_.sampling) || expects_check) start_planning();
    if (campaign_.sampling == Sampling::as_needed ||
        campaign_.sampling == Sampling::plain_as_needed) {
      run_until_default_precision();
      run_until_verdicts_are_decided();
    } else if (campaign_.precision || campaign_.time_limit_s) {
      run_until_precision_or_time_limit();
    } else {
      run_plain_blocks(campaign_.runs, [] { return false; });
      if (!is_interrupted_or_timed_out() && samples_rare_events(campaign_.sampling))
        add_rare_event_sampling();
    }
    if (expects_check && should_check_for_rare_causes(system_, campaign_, outcome_))
      finish_planning();
  }

  /// Runs rare-event sampling. Returns false if the method does not apply to the model.
  bool add_rare_event_sampling() {
    if (!outcome_.branch_plan && !finish_planning()) {
      const bool is_interrupted = campaign_.interrupted != nullptr && *campaign_.interrupted;
      outcome_.stop_reason = is_interrupted ? StopReason::interrupt : StopReason::time_limit;
      return true;
    }
    branch_plan_ = outcome_.branch_plan.value_or(nullptr);
    if (!branch_plan_) {
      outcome_.are_rare_causes_too_costly =
          !outcome_.branch_plan && samples_rare_events(campaign_.sampling);
      if (outcome_.branch_plan && can_sample_rare_events(system_, campaign_))
        outcome_.needs_rare_cause_check = false;  // there is nothing to force
      report_rare_event_progress({});
      return false;
    }
    if (campaign_.rare_event_blocks > 0) {
      run_rare_event_blocks(campaign_.rare_event_blocks * kRunsPerBlock, [] { return false; });
    } else if (samples_rare_events(campaign_.sampling)) {
      sample_until_stopping_rule_met();
    } else {
      const double budget_s =
          std::max(kMinRareCauseCpuBudget_s, estimated_cpu_s(system_, outcome_.summary));
      run_rare_event_blocks(kMaxRuns,
                            [&] { return !should_continue_rare_cause_check(outcome_, budget_s); });
    }
    drop_incomplete_rare_event_sampling();
    return !has_abandoned_block_;
  }

 private:
  using Clock = std::chrono::steady_clock;

  /// The plan for rare-event sampling does not depend on the plain runs, so it is made beside them.
  void start_planning() {
    planning_.emplace(campaign_, time_left_s(),
                      [this, warm_up = outcome_.warm_up](const std::atomic<bool>& cancelled) {
                        return plan_branches_within(max_pilot_cpu_s_, system_, campaign_, warm_up,
                                                    topology_, cancelled);
                      });
  }
  /// Stores the plan in the outcome. Returns false if planning was cancelled.
  bool finish_planning() {
    if (!planning_) start_planning();
    auto plan = planning_->take_result();
    const bool is_cancelled = planning_->is_cancelled();
    planning_.reset();
    if (!is_cancelled) outcome_.branch_plan = std::move(plan);
    return !is_cancelled;
  }

  void run_slow_model(double run_s) {
    const bool is_sampling_affordable = run_s < kMaxCpuPerSampledRun_s;
    if (is_sampling_affordable) start_planning();
    run_plain_blocks(affordable_first_runs(campaign_, run_s), [] { return false; });
    outcome_.are_rare_causes_too_costly = !is_sampling_affordable;
    if (is_sampling_affordable && !is_interrupted_or_timed_out()) add_rare_event_sampling();
  }

  void sample_until_stopping_rule_met() {
    const StopReason plain_stop_reason = outcome_.stop_reason;
    NextSampler next = NextSampler::rare_events;
    do {
      const auto should_switch = [&, kind = next] {
        return (next = choose_next_sampler(system_, campaign_, outcome_)) != kind;
      };
      if (next == NextSampler::rare_events) {
        run_rare_event_blocks(kMaxRuns - outcome_.rare_event_blocks * kRunsPerBlock, should_switch);
      } else {
        run_plain_blocks(campaign_.runs - outcome_.summary.runs, should_switch);
      }
    } while (next != NextSampler::none && outcome_.stop_reason == StopReason::precision &&
             !has_abandoned_block_);
    if (!campaign_.precision && !is_interrupted_or_timed_out())
      outcome_.stop_reason = plain_stop_reason;
  }

  void run_until_precision_or_time_limit() {
    const RunsSummary& summary = outcome_.summary;
    if (samples_rare_events(campaign_.sampling)) {
      run_plain_blocks(campaign_.runs, [&] {
        return are_initial_plain_runs_done(system_, campaign_, summary) ||
               (campaign_.precision &&
                are_plain_runs_precise(system_, campaign_, summary, topology_));
      });
      if (is_interrupted_or_timed_out() || add_rare_event_sampling()) return;
      outcome_.stop_reason = StopReason::precision;
      if (is_outcome_precise(system_, campaign_, outcome_, topology_)) return;
    }
    run_plain_blocks(campaign_.runs - summary.runs,
                     [&] { return is_outcome_precise(system_, campaign_, outcome_, topology_); });
  }

  void run_until_default_precision() {
    Campaign with_precision = campaign_;
    with_precision.precision = kDefaultPrecision;
    const RunsSummary& summary = outcome_.summary;
    const auto is_precise_now = [&] {
      return are_plain_runs_precise(system_, with_precision, summary, topology_) ||
             are_only_minor_outages_imprecise(system_, campaign_, summary);
    };
    const auto is_too_slow = [&] {
      return campaign_.sampling == Sampling::as_needed &&
             estimated_cpu_s(system_, summary) >= kMaxDefaultPlainCpu_s;
    };
    if (!are_initial_plain_runs_done(system_, campaign_, summary)) {
      run_plain_blocks(campaign_.runs - summary.runs, [&] {
        return summary.runs < campaign_.runs &&
               are_initial_plain_runs_done(system_, campaign_, summary);
      });
    }
    if (is_interrupted_or_timed_out()) return;
    if (!is_precise_now()) outcome_.stop_reason = StopReason::run_limit;
    if (samples_rare_events(campaign_.sampling) && add_rare_event_sampling()) return;
    while (!is_interrupted_or_timed_out() && !is_precise_now()) {
      // Exceed `campaign_.runs` only if the precision is within reach of the CPU budget.
      const auto runs = static_cast<double>(summary.runs);
      const double needed = std::max(
          1.5 * runs, runs_for_default_precision(system_, with_precision, summary, topology_));
      if (summary.runs < campaign_.runs && !is_too_slow()) {
        run_plain_blocks(campaign_.runs - summary.runs,
                         [&] { return is_precise_now() || is_too_slow(); });
        if (!is_interrupted_or_timed_out() && !is_precise_now())
          outcome_.stop_reason = StopReason::run_limit;
      } else if (needed / runs * estimated_cpu_s(system_, summary) <= kMaxPlainCpu_s) {
        run_plain_blocks(static_cast<std::uint64_t>(needed - runs), is_precise_now);
        if (!is_interrupted_or_timed_out() && is_precise_now())
          outcome_.stop_reason = StopReason::precision;
      } else {
        break;
      }
    }
  }

  void run_until_verdicts_are_decided() {
    while (!is_interrupted_or_timed_out() && !has_abandoned_block_) {
      const NextSampler next = choose_sampler_for_verdicts(system_, campaign_, outcome_);
      if (next == NextSampler::none) break;
      const auto never = [] { return false; };
      if (next == NextSampler::plain) {
        run_plain_blocks(outcome_.summary.runs, never);
      } else {
        run_rare_event_blocks(outcome_.rare_event_blocks * kRunsPerBlock, never);
      }
    }
    drop_incomplete_rare_event_sampling();
  }

  /// The blocks before an abandoned one would understate the excursions that are costly to follow.
  void drop_incomplete_rare_event_sampling() {
    if (!has_abandoned_block_) return;
    outcome_.rare_event_summary.reset();
    outcome_.rare_event_blocks = 0;
    outcome_.branch_plan.reset();
    outcome_.are_rare_causes_too_costly = samples_rare_events(campaign_.sampling);
  }

  void run_plain_blocks(std::uint64_t extra_runs, const std::function<bool()>& should_stop) {
    RunBlocksOptions options = make_run_blocks_options(outcome_.summary.runs, extra_runs);
    options.runs_per_task = plain_runs_per_task(system_, campaign_);
    const std::uint64_t end_run = options.first_run + extra_runs;
    const auto merge_block = [&](const RunsSummary& block) {
      merge_plain_block(outcome_, block);
      if (progress_) progress_({outcome_.summary.runs, end_run, &outcome_.summary, &block});
    };
    std::optional<RunsSummary> partial_block;
    const auto merge_task = [&](const BlockSummary& summary, std::uint32_t runs) {
      const auto& task = static_cast<const RunsSummary&>(summary);
      if (runs == kRunsPerBlock) return merge_block(task);
      if (partial_block) {
        partial_block->merge(task);
      } else {
        partial_block = task;
      }
      const bool is_last = outcome_.summary.runs + partial_block->runs == end_run;
      if (partial_block->runs < kRunsPerBlock && !is_last) return;
      merge_block(*partial_block);
      partial_block.reset();
    };
    outcome_.stop_reason = run_blocks(
                               options,
                               [&] {
                                 return make_plain_run_worker(system_, campaign_, outcome_.warm_up,
                                                              EqualServices::represented);
                               },
                               merge_task, [&](std::uint64_t) { return should_stop(); })
                               .stop_reason;
    if (partial_block) merge_block(*partial_block);  // cut short by an interrupt or the time limit
  }

  void run_rare_event_blocks(std::uint64_t runs, const std::function<bool()>& should_stop) {
    const auto merge = [&](const BlockSummary& summary, std::uint32_t) {
      const auto& block = static_cast<const RunsSummary&>(summary);
      has_abandoned_block_ = has_abandoned_block_ || block.runs == 0;
      if (has_abandoned_block_) return;
      merge_branch_block(outcome_, block);
      report_rare_event_progress(block);
    };
    const bool may_give_up =
        campaign_.sampling == Sampling::as_needed || !samples_rare_events(campaign_.sampling);
    const double max_cpu_s = may_give_up ? kMaxDefaultBlockCpu_s : kNever;
    outcome_.stop_reason =
        run_blocks(
            make_run_blocks_options(outcome_.rare_event_blocks * kRunsPerBlock, runs),
            [&] {
              return make_branch_worker(system_, campaign_, outcome_.warm_up, branch_plan_,
                                        max_cpu_s);
            },
            merge, [&](std::uint64_t) { return has_abandoned_block_ || should_stop(); })
            .stop_reason;
  }

  void report_rare_event_progress(const RunsSummary& block) const {
    const std::uint64_t runs = outcome_.summary.runs;
    const std::uint64_t trunks =
        outcome_.rare_event_summary ? outcome_.rare_event_summary->runs : 0;
    if (progress_) progress_({runs, runs, &outcome_.summary, &block, trunks});
  }
  bool is_interrupted_or_timed_out() const {
    return outcome_.stop_reason == StopReason::time_limit ||
           outcome_.stop_reason == StopReason::interrupt;
  }
  std::optional<double> time_left_s() const {
    if (!campaign_.time_limit_s) return std::nullopt;
    const std::chrono::duration<double> spent = Clock::now() - start_time_;
    return std::max(0.0, *campaign_.time_limit_s - spent.count());
  }
  RunBlocksOptions make_run_blocks_options(std::uint64_t first_run, std::uint64_t runs) const {
    return {runs, first_run, campaign_.threads, campaign_.interrupted, time_left_s()};
  }

  const System& system_;
  const Campaign& campaign_;
  const Topology* topology_;
  const std::function<void(const Progress&)>& progress_;
  CampaignOutcome& outcome_;
  std::shared_ptr<const BranchPlan> branch_plan_;
  Clock::time_point start_time_ = Clock::now();
  double max_pilot_cpu_s_;
  bool has_abandoned_block_ = false;
  std::optional<BackgroundTask<std::optional<std::shared_ptr<const BranchPlan>>>> planning_;
};

}  // namespace

CampaignOutcome run_campaign(const System& system, const Campaign& campaign,
                             const std::function<void(const Progress&)>& progress,
                             const Topology* topology) {
  CampaignOutcome outcome;
  CampaignRunner(system, campaign, topology, progress, outcome).run();
  return outcome;
}

void add_rare_event_sampling(const System& system, const Campaign& campaign,
                             const Topology* topology, CampaignOutcome& outcome,
                             const std::function<void(const Progress&)>& progress) {
  CampaignRunner(system, campaign, topology, progress, outcome).add_rare_event_sampling();
}

bool should_check_for_rare_causes(const System& system, const Campaign& campaign,
                                  const CampaignOutcome& outcome) {
  // After only a few quick runs, the check would take many times as long as they did.
  const bool is_quick = outcome.summary.runs < kMinRunsForRareCauseCheck &&
                        estimated_cpu_s(system, outcome.summary) < kMinCpuForRareCauseCheck_s;
  return allows_rare_cause_check(campaign) && outcome.stop_reason != StopReason::interrupt &&
         !is_quick && has_seen_downtime_or_loss(outcome.summary);
}

std::optional<CampaignOutcome> check_for_rare_causes(const Topology& topology, const System& system,
                                                     const Campaign& campaign,
                                                     const CampaignOutcome& outcome) {
  if (!should_check_for_rare_causes(system, campaign, outcome)) return std::nullopt;
  CampaignOutcome checked = outcome;
  add_rare_event_sampling(system, campaign, &topology, checked);
  return checked;
}

}  // namespace nines
