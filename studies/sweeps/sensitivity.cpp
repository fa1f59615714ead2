#include "studies/sweeps/sensitivity.hpp"

#include <algorithm>
#include <cmath>

#include "engine/base/lists.hpp"
#include "studies/simulation/run/simulate.hpp"
#include "studies/simulation/uncertainty/influence.hpp"
#include "studies/sweeps/definition/perturbation.hpp"

namespace nines {
namespace {

constexpr std::size_t kMaxInputsTested = 60;
constexpr double kMinReportedChange = 0.03;  // as a share of the baseline's downtime

VariedInput varied_input(const Topology& topology, const NumericModelInput& input) {
  if (const UncertaintyRange* const range = find_uncertainty_range(topology, input))
    return varied_over_range(*range);
  const bool is_time = input.parameter->type == ValueType::distribution;
  return {input.span.begin,
          {perturbed_input_text(topology, input, 0.5), perturbed_input_text(topology, input, 2.0)},
          {0.5, 2.0},
          is_time ? Dimension::duration : input.parameter->dimension};
}

}  // namespace

double InputSensitivity::magnitude() const {
  double largest = 0.0;
  for (const std::optional<double>& ratio : low_and_high_downtime_ratios)
    largest = std::max(largest, std::fabs(std::log(ratio.value_or(1.0))));
  return largest;
}

InputSensitivityResults list_inputs_to_vary(const Topology& topology) {
  InputSensitivityResults analysis;
  for (NumericModelInput& input : topology.resolved_document->inputs_in_use()) {
    const bool has_range = input.text_as_written.contains("..");
    analysis.effects.push_back({std::move(input), has_range});
  }
  return analysis;
}

InputSensitivityResults measure_input_effects(const LoadResult& loaded, const Campaign& campaign,
                                              const std::function<void(double)>& progress) {
  const LazilyCompiledTopology& topology = *loaded.topology;
  InputSensitivityResults analysis = list_inputs_to_vary(topology);
  const CampaignResult result = simulate(topology, campaign);
  const CampaignOutcome& outcome = result.outcome;
  if (outcome.stop_reason == StopReason::interrupt) return analysis;
  analysis.baseline = result.estimates;
  std::vector<TrialMeasure> measures;
  double total_s = 0.0;
  for (std::size_t s = 0; s < result.estimates.services.size(); ++s) {
    const ServiceEstimates& service = result.estimates.services[s];
    if (service.parent_service_index || !(service.downtime_per_year_s.value > 0)) continue;
    measures.push_back({s, service.rare_event_runs > 0});
    total_s += service.downtime_per_year_s.value;
  }
  if (measures.empty()) return analysis;
  std::vector<VariedInput> inputs;
  for (const InputSensitivity& effect : first_n(analysis.effects, kMaxInputsTested))
    inputs.push_back(varied_input(topology, effect.input));
  const std::optional<InputInfluence> influence =
      InputInfluence::measure(loaded, campaign, outcome, result.estimates, {}, measures, inputs,
                              InfluenceEffort::ranking, progress);
  for (std::size_t i = 0; influence && i < inputs.size(); ++i) {
    for (const std::size_t end : {0U, 1U}) {
      if (!influence->is_valid(i, end)) continue;
      std::vector<double> factors(inputs.size(), 1.0);
      factors[i] = inputs[i].factors.at(end);
      double ratio = 0.0;
      for (std::size_t m = 0; m < measures.size(); ++m) {
        ratio += influence->ratio(m, factors) *
                 result.estimates.services[measures[m].service].downtime_per_year_s.value / total_s;
      }
      analysis.effects[i].low_and_high_downtime_ratios.at(end) =
          std::fabs(ratio - 1.0) > kMinReportedChange ? ratio : 1.0;
    }
  }
  std::ranges::stable_sort(analysis.effects, std::greater<>(), &InputSensitivity::magnitude);
  return analysis;
}

}  // namespace nines
