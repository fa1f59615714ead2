// Simulates a topology again with some inputs changed, in small batches of runs. Batch b has the
// same random numbers in every trial, so a few batches give the ratio to the nominal result.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "studies/simulation/uncertainty/input_sampler.hpp"

namespace nines {

/// What is measured of one top-level service, and how.
struct TrialMeasure {
  std::size_t service = 0;  ///< in `System::services`
  bool uses_rare_events = false;
};

struct TrialRatio {
  double value = 1.0;
  double standard_error = 0.0;  ///< 0 if there are too few batches to tell
};

class InputTrials {
 public:
  using Id = std::size_t;
  /// The arguments must outlive this object. `nominal` is the outcome of `campaign`.
  InputTrials(const LoadResult& loaded, const Campaign& campaign, const CampaignOutcome& nominal,
              const SimulatedEventFilter& trim, std::vector<TrialMeasure> measures);

  /// Adds a trial with the values at these source offsets replaced.
  Id add(std::map<std::uint32_t, std::string> text_by_offset, Dimension dimension);
  /// Simulates the trials until each has `batch_count` batches. Returns false if interrupted.
  bool extend(std::vector<Id> trials, std::size_t batch_count);

  /// Returns nullopt if the trial's topology is invalid. `measure` indexes the constructor's list.
  std::optional<TrialRatio> ratio(Id trial, std::size_t measure) const;
  bool uses_rare_events() const { return runs_per_batch_.rare_event > 0; }
  /// Estimated from counts of events, so they are the same on every machine.
  double cpu_per_batch_s() const { return cpu_per_batch_s_; }
  double cpu_per_load_s() const { return cpu_per_load_s_; }

 private:
  struct Trial {
    std::map<std::uint32_t, std::string> text_by_offset;
    bool may_change_cut_sets = false;
    bool is_valid = true;
    std::size_t batch_count = 0;
    std::vector<std::vector<double>> means = {};  ///< by measure, then by batch
    std::unique_ptr<InputBatches> batches = {};   ///< null: `extend` simulates from batch 0
    double cpu_s = 0.0;                           ///< estimated, of all its batches
  };
  /// Returns null if the trial's topology is invalid.
  std::unique_ptr<InputBatches> load(const Trial& trial, const std::atomic<bool>& cancelled) const;
  void simulate(Trial& trial, std::size_t batch_count, const std::atomic<bool>& cancelled) const;
  void update_cpu_per_batch(const std::vector<Id>& trials);

  const LoadResult& loaded_;
  Campaign campaign_;
  const CampaignOutcome& nominal_;
  const SimulatedEventFilter& trim_;
  std::vector<TrialMeasure> measures_;
  RunsPerSample runs_per_batch_;
  double cpu_per_batch_s_ = 0.0;
  double cpu_per_load_s_ = 0.0;
  std::vector<Trial> trials_ = std::vector<Trial>(1);  ///< the first has the nominal inputs
};

}  // namespace nines
