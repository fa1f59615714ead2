#include "studies/study/sensitivity.hpp"

#include <algorithm>
#include <cmath>

#include "studies/rare_events/combine.hpp"
#include "studies/run/compare.hpp"
#include "studies/run/simulate.hpp"
#include "studies/study/perturbation.hpp"
#include "studies/uncertainty/perturbed_inputs.hpp"

namespace nines {
namespace {

constexpr std::size_t kMaxInputsTested = 60;
constexpr double kSensitivityEffort_s = 20.0;  // estimated CPU time for all trials together
constexpr double kMinRunShare = 0.25;  // a trial gets at least this share of the baseline's runs
constexpr std::uint64_t kMinPairedBlocks = 20;  // for a confidence interval of paired differences
constexpr double kMinReportedChange = 0.03;     // as a share of the baseline's downtime

struct InputTrial {
  PreparedTopologyPtr topology;
  BlockSeries series = {};
  Estimates estimates = {};
  bool is_complete = false;

  InputTrial(PreparedTopologyPtr prepared, const Campaign& campaign)
      : topology(std::move(prepared)) {
    const System& system = topology->system();
    series.prefer_branches();
    const CampaignOutcome outcome =
        run_scaled_campaign(*topology, campaign, [&](const Progress& p) {
          if (p.last_block->runs == 0) return;
          p.runs_with_branches ? series.add_branches(system, *p.last_block)
                               : series.add_plain(system, *p.last_block);
        });
    is_complete = outcome.stop_reason == StopReason::run_limit;
    if (is_complete) estimates = estimate(system, campaign, outcome, Detail::means);
  }
  DesignResultView view() const { return {topology->system(), estimates, series}; }
};

std::optional<double> downtime_ratio(const InputTrial& baseline, const InputTrial& varied,
                                     double confidence) {
  double baseline_total = 0.0;
  double change = 0.0;
  bool is_significant = false;
  for (const DesignDifference& d :
       compute_differences(baseline.view(), varied.view(), confidence)) {
    if (d.measure != ComparedMeasure::unavailability || d.service.find('/') != std::string::npos)
      continue;
    baseline_total += d.baseline.value;
    change += d.alternative.value - d.baseline.value;
    is_significant = is_significant || d.is_significant();
  }
  if (!(baseline_total > 0)) return std::nullopt;
  return is_significant && std::fabs(change) > kMinReportedChange * baseline_total
             ? 1.0 + change / baseline_total
             : 1.0;
}

}  // namespace

double InputEffect::magnitude() const {
  double largest = 0.0;
  for (const std::optional<double>& ratio : downtime_ratios)
    largest = std::max(largest, std::fabs(std::log(ratio.value_or(1.0))));
  return largest;
}

InputEffects list_input_effects(const Topology& topology) {
  InputEffects analysis;
  for (InputValue& input : topology.resolved->inputs_in_use()) {
    const bool has_range = input.text.find("..") != std::string::npos;
    analysis.effects.push_back({std::move(input), has_range});
  }
  return analysis;
}

InputEffects measure_input_effects(const LoadResult& loaded, const Campaign& campaign,
                                   const std::function<void(double)>& progress) {
  const PreparedTopology& topology = *loaded.topology;
  InputEffects analysis = list_input_effects(topology);
  const RunResult result = simulate(topology, campaign);
  const CampaignOutcome& outcome = result.outcome;
  if (outcome.stop_reason == StopReason::interrupt) return analysis;
  analysis.baseline = result.estimates;
  const std::size_t trials = 2 * std::min(analysis.effects.size(), kMaxInputsTested);
  const double full_effort_s =
      static_cast<double>(trials) * estimated_cpu_s(topology.system(), outcome);
  Campaign trial_campaign =
      scaled_down_campaign(topology.system(), campaign, outcome,
                           std::clamp(kSensitivityEffort_s / full_effort_s, kMinRunShare, 1.0));
  trial_campaign.runs =
      std::max(trial_campaign.runs,
               std::min(outcome.summary.runs / kRunsPerBlock, kMinPairedBlocks) * kRunsPerBlock);
  trial_campaign.confidence = 0.99;  // stricter than usual, because many differences are tested
  const InputTrial baseline(loaded.topology, trial_campaign);
  for (std::size_t i = 0; i < trials && baseline.is_complete; ++i) {
    if (progress) progress(static_cast<double>(i) / static_cast<double>(trials));
    InputEffect& effect = analysis.effects[i / 2];
    const InputValue& input = effect.input;
    const std::string text = perturbed_input_text(topology, input, i % 2 == 0 ? 0.5 : 2.0);
    const LoadResult varied = with_input_values(loaded, {{input.span.begin, text}});
    if (!varied.topology || (varied.topology->input_hash == topology.input_hash)) continue;
    const InputTrial trial(varied.topology, trial_campaign);
    if (!trial.is_complete) break;
    effect.downtime_ratios.at(i % 2) = downtime_ratio(baseline, trial, trial_campaign.confidence);
  }
  std::ranges::stable_sort(analysis.effects, std::greater<>(), &InputEffect::magnitude);
  return analysis;
}

}  // namespace nines
