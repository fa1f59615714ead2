#include "studies/planning/review/rate_reversal.hpp"

#include <algorithm>
#include <map>
#include <string>

#include "studies/simulation/uncertainty/cause_scaling.hpp"
#include "topologies/language/quantity.hpp"

namespace nines {
namespace {

/// A rival must save this many times as much, since the prediction is rough.
constexpr double kClearlyLargerSaving = 1.2;

/// Returns the failure modes whose `mttf` is the input at `key_path`. Variants differ in offsets.
std::vector<FailureModeId> modes_with_mttf(const LazilyCompiledTopology& topology,
                                           const std::string& key_path) {
  const std::vector<NumericModelInput>& inputs = topology.resolved_document->inputs;
  const auto input = std::ranges::find(inputs, key_path, &NumericModelInput::key_path);
  std::vector<FailureModeId> modes;
  for (std::size_t c = 0; input != inputs.end() && c < topology.components.size(); ++c) {
    auto compiled = topology.system().components[c].failure_modes.begin();
    for (const FailureSpec& spec : topology.components[c].failure_modes()) {
      if (spec.mttf && spec.mttf.value_span.begin == input->span.begin)
        modes.push_back(compiled->id);
      ++compiled;
    }
  }
  return modes;
}

/// The failed requests of one variant, with their causes.
class VariantCauses {
 public:
  VariantCauses(const LazilyCompiledTopology& topology, const Campaign& campaign,
                const ServiceEstimates& entry)
      : topology_(topology),
        failed_s_(entry.downtime_per_year_s.value),
        scaling_(*topology.system().model, campaign, entry) {}

  /// Returns how many more seconds of requests fail if the input is multiplied by `factor`.
  double growth_s(const std::string& key_path, double factor) const {
    std::vector<ModeFactors> factors(topology_.system().model->failure_modes.size());
    for (const FailureModeId mode : modes_with_mttf(topology_, key_path))
      factors[index(mode)].failure_rate = 1.0 / factor;
    return failed_s_ * (scaling_.ratio(factors) - 1.0);
  }

 private:
  const LazilyCompiledTopology& topology_;
  double failed_s_;
  CauseScaling scaling_;
};

}  // namespace

std::optional<RateReversal> find_rate_reversal(const ChangeTrials& trials,
                                               const std::vector<ComparedAdvice>& advice,
                                               std::size_t entry) {
  if (advice.size() < 2) return std::nullopt;
  const Campaign campaign;
  std::map<VariantId, VariantCauses> causes;
  for (const ComparedAdvice& each : advice) {
    for (const VariantId id : {each.variants.before, each.variants.after})
      causes.try_emplace(id, trials.topology(id), campaign, trials.service(id, entry));
  }
  const Topology& original = trials.topology(kOriginalVariant);
  std::optional<RateReversal> clearest;
  double largest_ratio = kClearlyLargerSaving;
  for (const NumericModelInput& input : original.resolved_document->inputs) {
    const auto range = std::ranges::find(original.uncertainty_ranges, input.span.begin,
                                         [](const UncertaintyRange& r) { return r.span.begin; });
    const auto texts = split_uncertainty_range(input.text_as_written);
    if (range == original.uncertainty_ranges.end() || !texts || input.cites_evidence()) continue;
    for (const auto& [value, text] :
         {std::pair(range->low, texts->low), {range->high, texts->high}}) {
      const double factor = value / range->nominal;
      const auto saving_s = [&](const ComparedAdvice& each) {
        const auto [before, after] = each.variants;
        return trials.savings(each.variants).failed_s[entry].value +
               causes.at(before).growth_s(input.key_path, factor) -
               causes.at(after).growth_s(input.key_path, factor);
      };
      const double first_s = std::max(kMinWorthwhileSaving_s, saving_s(advice.front()));
      for (const ComparedAdvice& rival : advice) {
        if (saving_s(rival) <= largest_ratio * first_s) continue;
        largest_ratio = saving_s(rival) / first_s;
        clearest = {input.display_name(), std::string(text), std::string(texts->value),
                    *rival.change};
      }
    }
  }
  return clearest;
}

}  // namespace nines
