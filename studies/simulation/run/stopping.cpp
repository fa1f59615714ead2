#include "studies/simulation/run/stopping.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <stdexcept>

#include <fmt/format.h>

#include "studies/simulation/assessment/assessment.hpp"
#include "studies/simulation/estimate/cpu_time.hpp"
#include "studies/simulation/estimate/data_loss.hpp"
#include "studies/simulation/estimate/measures.hpp"
#include "studies/simulation/estimate/objectives.hpp"
#include "studies/simulation/estimate/permanent_loss.hpp"
#include "studies/simulation/estimate/undersampled.hpp"
#include "studies/simulation/rare_events/estimates/branch_summary.hpp"

namespace nines {
namespace {

// With `Effort::sweep`: enough to judge a verdict on 99 % of the runs.
constexpr std::uint64_t kFewInitialPlainRuns = 640;
constexpr std::uint64_t kMinRunsWithOutage = 100;  // needed before the precision is judged
// With a lower effective sample size, one more run may outweigh all others.
constexpr double kMinEffectiveRuns = 100.0;
constexpr double kFinePrecision = 0.05;  // relative half-width
// A shorter sample of rare events may look precise only because it has met few causes.
constexpr double kMinRareEventCpu_s = 0.08;

double share_of_budgets(Effort effort) {
  return effort == Effort::screening ? kShareOfSideWork : 1.0;
}

/// Returns the time of rare-event sampling, counted against the budgets of a design.
double charged_rare_event_cpu_s(const Campaign& campaign, const CampaignOutcome& outcome) {
  return rare_event_cpu_s(outcome) / share_of_budgets(campaign.effort);
}

/// Halving an interval takes four times the work, so once `patience_s` is spent, the precision that
/// is asked for falls in proportion to the time.
double precision_worth_waiting_for(double precision, double spent_s, double patience_s) {
  return precision * std::max(1.0, spent_s / patience_s);
}

bool is_estimated_by_rare_event_sampling(const std::string& measure) {
  constexpr std::array kKeys{"unavailability", "downtime_per_year_s", "outages_per_year",
                             "outage_duration_s", "failed_requests_per_year"};
  return is_data_loss_measure(measure) || std::ranges::find(kKeys, measure) != kKeys.end();
}

bool all_reach_precision(const Estimates& estimates, const std::string& measure, double precision) {
  const auto all = estimates_for_measure(estimates, measure);
  if (all.empty()) {
    throw std::invalid_argument(fmt::format(
        "cannot target the precision of {}: no service or group in the topology has this measure",
        measure));
  }
  return std::ranges::all_of(all, [&](const std::optional<Estimate>& e) {
    return e && relative_half_width(*e) <= precision;
  });
}

/// Returns the factor by which rare-event sampling must grow for downtime to reach `precision`.
double required_sample_growth_factor(const Estimates& estimates, double precision) {
  double growth = 0.0;
  for (const ServiceEstimates& s : estimates.services) {
    if (s.no_downtime_seen) continue;
    const bool by_rare_events = s.rare_event_runs > 0;
    const double width_ratio =
        relative_half_width(s.unavailability) /
        (by_rare_events ? precision : std::max(precision, kDefaultPrecision));
    growth = std::max({growth, width_ratio * width_ratio,
                       by_rare_events ? kMinEffectiveRuns / s.effective_runs : 0.0});
  }
  return growth;
}

/// True if all losses and failed requests seen by rare-event sampling reach `precision`.
bool are_losses_and_failed_requests_precise(const System& system,
                                            const RunsSummary& rare_event_summary,
                                            const Estimates& estimates, double precision) {
  const auto is_precise = [&](const BivariateRunSums& sums, const Estimate& e) {
    return sums.x == 0 || relative_half_width(e) <= precision;
  };
  for (std::size_t s = 0; s < system.services.size(); ++s) {
    const std::optional<Estimate>& failed = estimates.services[s].failed_requests_per_year;
    if (failed && !is_precise(rare_event_summary.services[s].failed_requests, *failed))
      return false;
  }
  for (std::size_t g = 0, next_group = 0; g < system.groups.size(); ++g) {
    if (!system.groups[g].has_measures()) continue;
    const std::optional<LossEstimates>& losses = estimates.groups[next_group++].losses;
    if (!losses) continue;
    const GroupSummary& sums = rare_event_summary.groups[g];
    if (!is_precise(sums.total_data_losses, losses->data_losses_per_year)) return false;
    if (losses->has_write_rate && !is_precise(sums.lost_writes, losses->lost_writes_per_year))
      return false;
  }
  return true;
}

bool do_estimators_disagree(const Estimates& estimates) {
  const auto contains_disagreement = [](const std::vector<SamplingWarning>& warnings) {
    return std::ranges::count(warnings, SamplingWarning::Reason::disagreement,
                              &SamplingWarning::reason) > 0;
  };
  return std::ranges::any_of(estimates.services, contains_disagreement,
                             &ServiceEstimates::warnings) ||
         std::ranges::any_of(estimates.groups, contains_disagreement, sampling_warnings_of);
}

/// Removes the services that cannot go down, because their downtime is exactly 0.
void drop_never_down_services(const System& system, Estimates& estimates) {
  std::vector<ServiceEstimates>& services = estimates.services;
  for (std::size_t s = services.size(); s-- > 0;) {
    if (services[s].no_downtime_seen && can_never_go_down(system, s))
      services.erase(services.begin() + static_cast<std::ptrdiff_t>(s));
  }
}

bool reaches_precision(const System& system, const Campaign& campaign,
                       const CampaignOutcome& outcome, Estimates estimates) {
  const bool is_outage_measure = is_estimated_by_rare_event_sampling(campaign.precision_measure) &&
                                 !is_data_loss_measure(campaign.precision_measure);
  for (std::size_t s = 0; s < estimates.services.size() && is_outage_measure; ++s) {
    const ServiceEstimates& service = estimates.services[s];
    const ServiceSummary& plain = outcome.summary.service(s);
    const bool is_of_full_outages = campaign.precision_measure.contains("outage");
    const bool has_few_samples =
        service.rare_event_runs > 0
            ? service.effective_runs < kMinEffectiveRuns
            : (is_of_full_outages
                   ? plain.runs_with_outage
                   : std::max(plain.runs_with_downtime, plain.failed_requests.runs_added)) <
                  kMinRunsWithOutage;
    if (has_few_samples && !service.no_downtime_seen && !service.parent_service_index) return false;
  }
  if (is_outage_measure) drop_never_down_services(system, estimates);
  return estimates.services.empty() ||
         all_reach_precision(estimates, campaign.precision_measure, *campaign.precision);
}

/// Returns the sampler that narrows the widest confidence interval with less CPU time.
NextSampler more_efficient_sampler(const System& system, const Campaign& campaign,
                                   const CampaignOutcome& outcome, const Estimates& estimates) {
  if (!is_estimated_by_rare_event_sampling(campaign.precision_measure)) return NextSampler::plain;
  const auto [of_plain, of_rare] = interim_estimates_by_sampler(system, campaign, outcome);
  const auto plain = estimates_for_measure(of_plain, campaign.precision_measure);
  const auto rare = estimates_for_measure(of_rare, campaign.precision_measure);
  const auto used = estimates_for_measure(estimates, campaign.precision_measure);
  const auto half_width_of = [](const std::optional<Estimate>& e) {
    return e ? relative_half_width(*e) : kNever;
  };
  const double cpu_ratio = estimated_cpu_s(system, outcome.summary) / rare_event_cpu_s(outcome);
  double widest = 0.0;
  NextSampler next = NextSampler::rare_events;
  for (std::size_t i = 0; i < std::min({plain.size(), rare.size(), used.size()}); ++i) {
    if (half_width_of(used[i]) == kNever || half_width_of(used[i]) <= widest) continue;
    widest = half_width_of(used[i]);
    const double plain_width = half_width_of(plain[i]);
    const bool is_cheaper =
        plain_width < 1.0 && plain_width * std::sqrt(cpu_ratio) < half_width_of(rare[i]);
    // Related measures must come from one sampler, so results of the cheaper one may go unused.
    next = is_cheaper && (widest == plain_width || cpu_ratio < 2.0) ? NextSampler::plain
                                                                    : NextSampler::rare_events;
  }
  return next;
}

/// The stopping rule for rare-event sampling if there is neither a precision nor a time limit.
bool meets_default_stopping_rule(const System& system, double spent_s, Estimates estimates) {
  // By then, the sample shows whether the whole budget would bring the precision.
  const bool can_foresee = spent_s >= kSlowDesignCpuBudget_s / 4;
  if (!can_foresee && do_estimators_disagree(estimates)) return false;
  drop_never_down_services(system, estimates);
  if (spent_s < kStageCpuBudget_s / 2) {
    if (std::ranges::any_of(estimates.services, &ServiceEstimates::no_downtime_seen)) return false;
    if (required_sample_growth_factor(estimates, kFinePrecision) > 1.0) return false;
  }
  const double precision =
      precision_worth_waiting_for(kDefaultPrecision, spent_s, kDesignCpuBudget_s / 2);
  if (required_sample_growth_factor(estimates, precision) <= 1.0) return true;
  return can_foresee && required_sample_growth_factor(estimates, kDefaultPrecision) * spent_s >
                            kSlowDesignCpuBudget_s;
}

/// True if every estimate of `campaign.precision_measure` has reached `campaign.precision`. An
/// undersampled service is not precise. Throws std::invalid_argument if nothing has the measure.
bool are_plain_runs_precise(const System& system, const Campaign& campaign,
                            const RunsSummary& summary, const Topology* topology) {
  const auto is_narrow = [&](const Estimate& e) {
    return 0.5 * (e.high - e.low) <= *campaign.precision * e.value;
  };
  const std::string& measure = campaign.precision_measure;
  if (measure == "unavailability" || measure == "outages_per_year" ||
      measure == "outage_duration_s") {
    return std::ranges::all_of(
               summary.services,
               [&](const ServiceSummary& service) {
                 const auto s = static_cast<std::size_t>(&service - summary.services.data());
                 if (&service != &summary.service(s)) return true;  // an equal shard is checked
                 if (service.runs_with_downtime == 0 && can_never_go_down(system, s)) return true;
                 return (measure == "unavailability"
                             ? service.runs_with_downtime
                             : service.runs_with_outage) >= kMinRunsWithOutage &&
                        is_narrow(estimate_precision_measure(system, campaign, summary, service));
               }) &&
           (topology == nullptr ||
            runs_to_clear_warnings(*topology, system, campaign, summary) == 0);
  }
  return all_reach_precision(interim_estimates(system, campaign, summary, EstimateDetail::all),
                             measure, *campaign.precision);
}

bool are_initial_plain_runs_done(const System& system, const Campaign& campaign,
                                 const RunsSummary& summary) {
  return summary.runs >=
             (campaign.effort == Effort::sweep ? kFewInitialPlainRuns : kMaxInitialPlainRuns) ||
         estimated_cpu_s(system, summary) >= share_of_budgets(campaign.effort) * kStageCpuBudget_s;
}

/// True if the plain runs have used up their CPU budget, and each downtime is known to 5 %.
bool are_only_minor_outages_imprecise(const System& system, const Campaign& campaign,
                                      const RunsSummary& summary) {
  if (estimated_cpu_s(system, summary) < kStageCpuBudget_s) return false;
  const Estimates estimates = interim_estimates(system, campaign, summary);
  return std::ranges::all_of(estimates.services, [](const ServiceEstimates& s) {
    return relative_half_width(s.downtime_per_year_s) <= kFinePrecision;
  });
}

/// Includes any allowance for rare causes.
bool is_outcome_precise(const System& system, const Campaign& campaign,
                        const CampaignOutcome& outcome, const Topology* topology) {
  if (!campaign.precision) return false;
  if (!outcome.rare_event_summary) {
    if (!are_plain_runs_precise(system, campaign, outcome.summary, topology)) return false;
    if (!outcome.needs_rare_cause_check) return true;
  }
  return reaches_precision(system, campaign, outcome, interim_estimates(system, campaign, outcome));
}

/// Decides how to continue once rare-event sampling has begun.
NextSampler choose_next_sampler(const System& system, const Campaign& campaign,
                                const CampaignOutcome& outcome) {
  const double spent_s = charged_rare_event_cpu_s(campaign, outcome);
  // Side work quotes only values, which are unbiased before all causes are covered.
  if (campaign.effort == Effort::screening && spent_s >= kDesignCpuBudget_s)
    return NextSampler::none;
  if ((spent_s < kMinRareEventCpu_s && campaign.effort != Effort::sweep) ||
      should_continue_rare_cause_check(outcome))
    return NextSampler::rare_events;
  const Estimates estimates = interim_estimates(system, campaign, outcome);
  const double loss_precision =
      std::max(precision_worth_waiting_for(kDefaultPrecision, spent_s, kStageCpuBudget_s / 2),
               campaign.effort == Effort::sweep ? campaign.precision.value_or(0.0) : 0.0);
  if (spent_s < kStageCpuBudget_s &&
      !are_losses_and_failed_requests_precise(system, *outcome.rare_event_summary, estimates,
                                              loss_precision))
    return NextSampler::rare_events;
  if (!campaign.precision && !campaign.time_limit_s) {
    return meets_default_stopping_rule(system, spent_s, estimates) ? NextSampler::none
                                                                   : NextSampler::rare_events;
  }
  if (campaign.precision && reaches_precision(system, campaign, outcome, estimates))
    return NextSampler::none;
  // Each rare-event run contains an unbiased run (trunk), so with enough of them the disagreement
  // between the two estimators should vanish.
  if (do_estimators_disagree(estimates) &&
      outcome.rare_event_summary->runs < 4 * outcome.summary.runs)
    return NextSampler::rare_events;
  return more_efficient_sampler(system, campaign, outcome, estimates);
}

/// Returns the sampler whose runs should double because a confidence interval spans the limit of an
/// objective, or none. Doubling keeps the looks at the interval few.
NextSampler choose_sampler_for_verdicts(const System& system, const Campaign& campaign,
                                        const CampaignOutcome& outcome) {
  if (!campaign.measure_options.objectives.any_set()) return NextSampler::none;
  constexpr double kBudgetPerSampler_s = kDesignCpuBudget_s / 2;
  const double plain_s = estimated_cpu_s(system, outcome.summary);
  const double rare_s = outcome.rare_event_summary ? rare_event_cpu_s(outcome) : kNever;
  for (const ObjectiveEstimate& o : interim_estimates(system, campaign, outcome).objectives) {
    const VerdictReason reason = judge_runs(o);
    if (verdict_for(reason) != Verdict::not_shown || o.has_assumed_outage_length) continue;
    // Either sampler may be the one that narrows a mean, so they get equal time.
    if (reason == VerdictReason::mean_undecided && rare_s < std::min(plain_s, kBudgetPerSampler_s))
      return NextSampler::rare_events;
    if (plain_s < kBudgetPerSampler_s && 2 * outcome.summary.runs <= kMaxRuns)
      return NextSampler::plain;
  }
  return NextSampler::none;
}

class StepChooser {
 public:
  StepChooser(const CompiledDesign& design, const CampaignOutcome& outcome)
      : design_(design), system_(*design.system), campaign_(design.campaign), outcome_(outcome) {}

  SamplingStep choose() const {
    if (outcome_.rare_event_sampling == RareEventSampling::not_tried ||
        (outcome_.summary.runs == 0 && !has_planned_runs())) {
      if (const std::optional<SamplingStep> first = first_plain_runs()) return *first;
      if (samples_rare_events(campaign_.effort))
        return {NextSampler::rare_events, std::max<std::uint64_t>(1, campaign_.rare_event_blocks)};
    }
    const bool is_slow = design_.layout.planned_runs < campaign_.runs;
    const SamplingStep step = outcome_.rare_event_summary ? step_with_rare_events()
                              : has_target()              ? step_to_target()
                              : is_adaptive() && !is_slow ? step_to_default_precision()
                                                          : SamplingStep{};
    if (step.sampler != NextSampler::none || !is_adaptive() || is_slow) return step;
    switch (choose_sampler_for_verdicts(system_, campaign_, outcome_)) {
      case NextSampler::plain:
        return {NextSampler::plain, 2 * full_blocks() * kRunsPerBlock};
      case NextSampler::rare_events:
        return {NextSampler::rare_events, 2 * outcome_.rare_event_blocks};
      case NextSampler::none:
        break;
    }
    const bool has_own_count = outcome_.summary.runs != campaign_.runs;
    return stop(step.stop_reason == StopReason::precision ||
                (has_own_count && has_default_precision()));
  }

 private:
  bool has_target() const { return campaign_.precision || campaign_.time_limit_s; }
  bool is_adaptive() const {
    return campaign_.effort == Effort::plain_runs || is_limited_to_seconds(campaign_.effort);
  }
  std::uint64_t full_blocks() const {
    return (outcome_.summary.runs + kRunsPerBlock - 1) / kRunsPerBlock;
  }
  double plain_cpu_s() const { return estimated_cpu_s(system_, outcome_.summary); }
  bool has_planned_runs() const { return outcome_.summary.runs >= design_.layout.planned_runs; }
  static SamplingStep stop(bool is_precise) {
    return {NextSampler::none, 0, is_precise ? StopReason::precision : StopReason::run_limit};
  }
  SamplingStep plain_blocks_as_planned(std::uint64_t blocks) const {
    if (has_planned_runs()) return stop(false);
    return {NextSampler::plain, std::min(blocks * kRunsPerBlock, design_.layout.planned_runs)};
  }
  SamplingStep more_plain_runs() const {
    return plain_blocks_as_planned(next_precision_check_block(full_blocks()));
  }

  /// Returns nullopt once the runs before rare-event sampling are done.
  std::optional<SamplingStep> first_plain_runs() const {
    if (has_planned_runs()) return std::nullopt;
    if (!has_target() && !is_adaptive()) return plain_blocks_as_planned(kMaxRuns);
    if (outcome_.summary.runs == 0) return more_plain_runs();
    if (campaign_.effort == Effort::fixed_runs ||
        are_initial_plain_runs_done(system_, campaign_, outcome_.summary))
      return std::nullopt;
    if (campaign_.precision) {
      if (are_plain_runs_precise(system_, campaign_, outcome_.summary, design_.topology.get()))
        return std::nullopt;
      return more_plain_runs();
    }
    // Skip the looks at which the budget would be far from used up, so that no worker waits.
    constexpr std::uint64_t kMaxInitialBlocks = kMaxInitialPlainRuns / kRunsPerBlock;
    const double safe_blocks =
        std::min(0.5 * share_of_budgets(campaign_.effort) * kStageCpuBudget_s / plain_cpu_s() *
                     static_cast<double>(full_blocks()),
                 static_cast<double>(kMaxInitialBlocks));
    std::uint64_t blocks = next_precision_check_block(full_blocks());
    while (static_cast<double>(next_precision_check_block(blocks)) <= safe_blocks)
      blocks = next_precision_check_block(blocks);
    return plain_blocks_as_planned(blocks);
  }

  SamplingStep step_with_rare_events() const {
    if (campaign_.rare_event_blocks > 0) return stop(false);
    switch (choose_next_sampler(system_, campaign_, outcome_)) {
      case NextSampler::plain:
        return more_plain_runs();
      case NextSampler::rare_events:
        return {NextSampler::rare_events, next_precision_check_block(outcome_.rare_event_blocks)};
      case NextSampler::none:
        break;
    }
    return stop(campaign_.precision.has_value());
  }

  SamplingStep step_to_target() const {
    if (is_outcome_precise(system_, campaign_, outcome_, design_.topology.get())) return stop(true);
    return more_plain_runs();
  }

  bool has_default_precision() const {
    Campaign with_precision = campaign_;
    with_precision.precision = kDefaultPrecision;
    return are_plain_runs_precise(system_, with_precision, outcome_.summary,
                                  design_.topology.get()) ||
           are_only_minor_outages_imprecise(system_, campaign_, outcome_.summary);
  }

  /// Goes beyond the planned runs only if the precision is within reach of the budget.
  SamplingStep step_to_default_precision() const {
    if (has_default_precision()) return stop(false);
    const bool is_too_slow =
        is_limited_to_seconds(campaign_.effort) && plain_cpu_s() >= kSlowDesignCpuBudget_s;
    if (!has_planned_runs() && !is_too_slow) return more_plain_runs();
    const auto runs = static_cast<double>(outcome_.summary.runs);
    const double needed = std::max(
        1.5 * runs,
        runs_for_default_precision(system_, campaign_, outcome_.summary, design_.topology.get()));
    if (!(needed / runs * plain_cpu_s() <= share_of_budgets(campaign_.effort) * kDesignCpuBudget_s))
      return stop(false);
    return {NextSampler::plain, next_precision_check_block(full_blocks()) * kRunsPerBlock};
  }

  const CompiledDesign& design_;
  const System& system_;
  const Campaign& campaign_;
  const CampaignOutcome& outcome_;
};

bool has_seen_downtime_or_loss(const RunsSummary& summary) {
  return std::ranges::any_of(summary.services,
                             [](const auto& s) {
                               return s.downtime_and_outage_sums.x > 0 || s.failed_requests.x > 0;
                             }) ||
         std::ranges::any_of(summary.groups,
                             [](const auto& g) { return g.write_loss_events.x > 0; });
}

}  // namespace

SamplingStep choose_next_step(const CompiledDesign& design, const CampaignOutcome& outcome) {
  return StepChooser(design, outcome).choose();
}

double runs_for_default_precision(const System& system, const Campaign& campaign,
                                  const RunsSummary& summary, const Topology* topology) {
  Campaign downtime_campaign = campaign;
  downtime_campaign.precision_measure = "unavailability";
  double runs = topology != nullptr
                    ? runs_to_clear_warnings(*topology, system, downtime_campaign, summary)
                    : 0.0;
  for (std::size_t s = 0; s < summary.services.size(); ++s) {
    const double width_ratio = relative_half_width(estimate_precision_measure(
                                   system, downtime_campaign, summary, summary.service(s))) /
                               kDefaultPrecision;
    runs = std::max(runs, static_cast<double>(summary.runs) * width_ratio * width_ratio);
  }
  return runs;
}

bool is_data_loss_measure(const std::string& measure) {
  return measure == "lost_writes_per_year" || measure == "losses_per_year" ||
         measure == "data_losses_per_year" || measure == kPermanentLossesMeasure;
}

bool has_undersampled_data_losses(const System& system, const RunsSummary& summary) {
  // This many losses give a relative half-width of about `kDefaultPrecision`.
  const double min_effective_runs = std::min(4.0 / (kDefaultPrecision * kDefaultPrecision),
                                             0.04 * static_cast<double>(summary.runs));
  for (std::size_t g = 0; g < system.groups.size(); ++g) {
    const CompiledGroup& group = system.groups[g];
    if (!group.replication_measures) continue;
    const GroupSummary& sums = summary.groups[g];
    if (group.replication_measures->has_workload() &&
        effective_sample_size(sums.lost_writes) < min_effective_runs)
      return true;
    if (may_destroy_data(group) &&
        effective_sample_size(sums.total_data_losses) < min_effective_runs)
      return true;
  }
  return false;
}

bool should_continue_rare_cause_check(const CampaignOutcome& outcome, double max_cpu_s) {
  return !are_all_rare_causes_covered(outcome) && rare_event_cpu_s(outcome) < max_cpu_s;
}

std::uint64_t next_block_count_of_rare_cause_check(const CampaignOutcome& outcome,
                                                   double max_cpu_s) {
  const double certain_growth = std::min(
      runs_to_cover_rare_causes(outcome) / static_cast<double>(outcome.rare_event_summary->runs),
      0.5 * max_cpu_s / rare_event_cpu_s(outcome));
  const double certain_blocks = certain_growth * static_cast<double>(outcome.rare_event_blocks);
  std::uint64_t blocks = next_precision_check_block(outcome.rare_event_blocks);
  while (static_cast<double>(blocks) < certain_blocks) blocks = next_precision_check_block(blocks);
  return blocks;
}

bool allows_rare_cause_check(const Campaign& campaign) {
  return !samples_rare_events(campaign.effort) && !campaign.measure_options.until_first_outage &&
         !campaign.time_limit_s;
}

bool should_check_for_rare_causes(const System& system, const Campaign& campaign,
                                  const CampaignOutcome& outcome) {
  const bool is_quick = outcome.summary.runs < kMinRunsForRareCauseCheck &&
                        estimated_cpu_s(system, outcome.summary) < kStageCpuBudget_s;
  return allows_rare_cause_check(campaign) && outcome.stop_reason != StopReason::interrupt &&
         !is_quick && has_seen_downtime_or_loss(outcome.summary);
}

}  // namespace nines
