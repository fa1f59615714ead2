// StoredPlan: a plan whose blocks go into a store, and come from there when it goes on.
#pragma once

#include <map>

#include "studies/plan/plan.hpp"

namespace nines {

/// A plan decides by its blocks alone. So a plan that is given its stored blocks again, in the
/// order in which it asks for them, arrives where it was stopped.
class StoredPlan final : public Leader {
 public:
  /// `plan` and `store` must outlive it. The plan must be of `designs`, and this program must
  /// reproduce the stored blocks: see `restart_designs_that_differ`.
  StoredPlan(PlanLeader& plan, CompiledDesigns& designs, Store& store);

  std::optional<Assignment> assign(std::uint32_t at_most) override;
  void take(std::vector<StoredBlock> blocks) override;
  bool over() const override { return plan_.over(); }

 private:
  PlanLeader& plan_;
  Store& store_;
  /// Blocks that the plan has not asked for yet, by design and number.
  std::map<std::pair<std::uint32_t, std::uint32_t>, StoredBlock> stored_;
};

/// Opens the store of a plan, or makes it if there is none. `loaded` has its `plan_seed`. Throws
/// StoreError if the file is of a study or of another plan.
Store store_of_plan(const std::string& path, const LoadedStudy& loaded);

}  // namespace nines
