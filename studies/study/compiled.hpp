// Compiled designs: each made once, when someone needs it, and shared by all who do.
#pragma once

#include <map>
#include <memory>
#include <mutex>
#include <stdexcept>

#include "models/measures/summary_bytes.hpp"
#include "studies/rare_events/branches.hpp"
#include "studies/study/plan_horizon.hpp"
#include "studies/study/store/store.hpp"
#include "topologies/loading/load.hpp"

namespace nines {

/// A design that is ready to be simulated.
struct CompiledDesign {
  PreparedPtr topology;
  std::shared_ptr<const System> system;  ///< that of the topology, unless a plan asks for another
  Campaign campaign;
  WarmUp warm_up;
};

/// A design that does not work: it is no valid topology, or it cannot be simulated.
class BadDesign : public std::invalid_argument {
 public:
  BadDesign(std::string reason, const std::string& in_full, bool never_stands = false)
      : std::invalid_argument(in_full), reason_(std::move(reason)), never_stands_(never_stands) {}
  /// In one line, without the name of the design.
  const std::string& reason() const { return reason_; }
  /// All that is wrong is that a service is down with everything up.
  bool never_stands() const { return never_stands_; }

 private:
  std::string reason_;
  bool never_stands_;
};

/// Why a document is no valid topology, in one line.
std::string why_invalid(const Loaded& loaded);

/// May be used by several threads. The study must outlive it.
class CompiledDesigns {
 public:
  explicit CompiledDesigns(const LoadedStudy& study)
      : study_(study), runs_at_most_(study.study->campaign.runs) {}
  const Study& study() const { return *study_.study; }
  const Topology& as_written() const { return *study_.base->topology; }
  /// As it stands in the file of the topology, also where a design stands in for that.
  std::string title() const {
    const Node* const title = study_.base->root.find("title");
    return title != nullptr ? title->text : "";
  }
  /// How many runs a design may have: those of the study, unless a plan asks for more.
  std::uint64_t runs_at_most() const { return runs_at_most_; }
  /// From now on all is as a plan judges it: an overloaded service is down, objectives are judged
  /// by the year, and runs are as long as `horizon_of` says. Reads all designs, and throws
  /// std::invalid_argument if a level has a mistake.
  void judge_as_plan();
  /// Of the runs of all designs.
  const PlanHorizon& plan_horizon() const { return horizon_; }
  std::size_t size() const { return study_.study->designs.size(); }
  /// Throws BadDesign.
  std::shared_ptr<const CompiledDesign> get(std::size_t design);
  /// See `plan_branches`. The plans of the last designs are kept.
  std::shared_ptr<const BranchPlan> branch_plan_of(std::size_t design,
                                                   const std::atomic<bool>& cancelled);

 private:
  /// Throws BadDesign.
  PreparedPtr read(std::size_t design) const;
  void ask_as_plan(const Topology& topology, Campaign& campaign) const;

  const LoadedStudy& study_;
  std::uint64_t runs_at_most_;
  bool for_plan_ = false;
  PlanHorizon horizon_;
  std::map<std::size_t, PreparedPtr> read_;  ///< those that nobody has asked for yet
  std::mutex mutex_;
  std::map<std::size_t, std::weak_ptr<const CompiledDesign>> known_;
  std::map<std::size_t, std::shared_ptr<const BranchPlan>> branch_plans_;
};

/// Simulates what it is assigned; each thread has its own.
class StudyWorker {
 public:
  explicit StudyWorker(CompiledDesigns& designs)
      : designs_(designs), runs_at_most_(designs.runs_at_most()) {}
  /// The blocks, in order; fewer if `cancelled` became true meanwhile.
  std::vector<StoredBlock> work(std::uint32_t design, std::uint32_t first_block,
                                std::uint32_t blocks, const std::atomic<bool>& cancelled);

 private:
  std::vector<StoredBlock> work_on_branches(std::uint32_t first_block, std::uint32_t blocks,
                                            const std::atomic<bool>& cancelled);

  CompiledDesigns& designs_;
  std::uint64_t runs_at_most_;
  std::size_t of_ = static_cast<std::size_t>(-1);  ///< the design of the next three
  std::shared_ptr<const CompiledDesign> compiled_;
  std::unique_ptr<BlockWorker> worker_;
  std::unique_ptr<BlockWorker> branch_worker_;
  LawsInUse laws_;  ///< of that design, that were told
};

}  // namespace nines
