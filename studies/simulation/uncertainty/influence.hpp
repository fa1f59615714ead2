// The influence of each input on each service, from one simulation and a few trials.
//
// Failure rates and repair times get theirs from the causes of that simulation (cause_scaling.hpp).
// One trial with all rates changed checks this prediction, and one with all repair times. Other
// inputs, and those of a family whose check fails, get trials of their own (input_trials.hpp).
#pragma once

#include <array>
#include <cstdint>
#include <functional>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "studies/simulation/uncertainty/cause_scaling.hpp"
#include "studies/simulation/uncertainty/input_trials.hpp"

namespace nines {

struct VariedInput {
  std::uint32_t offset = 0;          ///< of the value in the source
  std::array<std::string, 2> texts;  ///< a lower and a higher value
  std::array<double, 2> factors{};   ///< these values divided by the nominal one
  Dimension dimension = Dimension::duration;
  /// False for one parameter of a distribution, which need not scale its mean.
  bool scales_whole_value = true;
};

/// Varies an input between the ends of its uncertainty range.
VariedInput varied_over_range(const UncertaintyRange& range);

/// How much the trials may cost.
enum class InfluenceEffort : std::uint8_t {
  no_trials,  ///< only failure rates and repair times get an influence
  range,      ///< as much as the nominal outcome, which is enough for a range over all inputs
  ranking,    ///< a few times the nominal outcome, to tell the largest influences apart
};

class InputInfluence {
 public:
  /// Returns nullopt if interrupted, or if even the fewest trials would take over a minute.
  /// `estimates` belongs to `nominal`, and has causes. `loaded` must outlive the result.
  static std::optional<InputInfluence> measure(
      const LoadResult& loaded, const Campaign& campaign, const CampaignOutcome& nominal,
      const Estimates& estimates, const SimulatedEventFilter& trim,
      const std::vector<TrialMeasure>& measures, std::vector<VariedInput> inputs,
      InfluenceEffort effort, const std::function<void(double share)>& progress);

  /// False if the topology is invalid with that value of the input.
  bool is_valid(std::size_t input, std::size_t end) const {
    return inputs_[input].is_valid.at(end);
  }
  /// Returns the factor on a measure if each input is multiplied by its entry in `factors`.
  /// Between a trial and the nominal value, an influence is taken to follow a power law.
  double ratio(std::size_t measure, std::span<const double> factors) const;

 private:
  enum class Role : std::uint8_t { other, time_to_failure, failure_rate, repair_time };
  struct Input : VariedInput {
    Role role = Role::other;
    std::vector<FailureModeId> modes = {};  ///< whose rate or repair time it is
    /// By measure: the ratios in its two trials. Empty: it has no trials.
    std::vector<std::array<double, 2>> trial_ratios = {};
    std::array<bool, 2> is_valid{true, true};
  };
  class Planner;
  void assign_roles(const LazilyCompiledTopology& topology);

  std::vector<Input> inputs_;
  std::vector<CauseScaling> scalings_;  ///< by measure
  const Model* model_ = nullptr;
  Campaign campaign_;
};

}  // namespace nines
