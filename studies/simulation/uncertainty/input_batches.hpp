// Simulates a topology with changed inputs. There are many such topologies, so each gets far fewer
// runs than a design: its blocks are batches of a size that the caller chooses, with totals only.
#pragma once

#include <cstdint>

#include "studies/simulation/run/design_driver.hpp"

namespace nines {

/// A count is positive if any service uses that kind of run.
struct RunsPerSample {
  std::uint32_t plain = 0;
  std::uint32_t rare_event = 0;
  bool operator==(const RunsPerSample&) const = default;
};

/// Returns the plan of `nominal` adapted to `topology`, which differs in its inputs, or a new one
/// if these `may_change_cut_sets`. Returns null if nothing can be forced with these inputs.
std::shared_ptr<const BranchPlan> plan_for_changed_inputs(
    const LazilyCompiledTopology& topology, const Campaign& campaign, const WarmUp& warm_up,
    const CampaignOutcome& nominal, bool may_change_cut_sets, const std::atomic<bool>& cancelled);

class InputBatches {
 public:
  /// Without a `plan`, a batch has plain runs only, and must have some.
  InputBatches(LazilyCompiledTopologyPtr topology, const Campaign& campaign, const WarmUp& warm_up,
               std::shared_ptr<const BranchPlan> plan, RunsPerSample runs_per_batch);

  /// Simulates on the calling thread until there are `batch_count`. Returns false if cancelled.
  bool extend(std::uint32_t batch_count, const std::atomic<bool>& cancelled);

  const CampaignOutcome& outcome() const { return driver_.outcome(); }
  double cpu_s() const;
  /// Returns the unavailability of `service` in each batch. Without a plan, it is that of the plain
  /// runs in either case.
  const std::vector<double>& unavailabilities(std::size_t service, bool of_rare_events) const;

 private:
  RunsPerSample runs_per_batch_;
  DesignDriver driver_;
};

}  // namespace nines
