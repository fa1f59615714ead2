// Saves the runs that `nines plan` simulates in a store, so that it can resume if interrupted.
#pragma once

#include <map>

#include "studies/planning/plan/plan.hpp"

namespace nines {

/// Wraps a `PlanScheduler`: saves its new blocks, and serves its requests from the store where
/// possible. A plan's decisions depend only on the blocks, so it resumes exactly where it stopped.
class ResumablePlanScheduler final : public RunBlockScheduler {
 public:
  /// `plan` and `store` must outlive this object. `plan` must be for `designs`, and this build must
  /// reproduce the stored blocks; see `restart_unreproducible_designs`.
  ResumablePlanScheduler(PlanScheduler& plan, DesignCache& designs, Store& store);

  std::optional<BlockAssignment> next_assignment(std::uint32_t max_blocks) override;
  void accept_simulated_blocks(std::vector<BlockResult> blocks) override;
  bool is_done() const override { return inner_scheduler_.is_done(); }

 private:
  PlanScheduler& inner_scheduler_;
  Store& store_;
  /// Stored blocks that the plan has not requested yet, by (design, block) index.
  std::map<std::pair<std::uint32_t, std::uint32_t>, BlockResult> stored_blocks_;
};

/// Opens the store of a plan, or creates it. `loaded.texts.plan_seed` must be set. Throws
/// `StoreError` if the file belongs to a study or to another plan.
Store open_plan_store(const std::string& path, const LoadedStudy& loaded);

}  // namespace nines
