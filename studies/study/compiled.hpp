// Compiles the designs of a study on demand, caches them, and simulates blocks of their runs.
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
  PreparedTopologyPtr topology;
  std::shared_ptr<const System> system;  ///< the topology's own system, except in plan mode
  Campaign campaign;
  WarmUp warm_up;
};

/// Thrown for a design that is not a valid topology, or that cannot be simulated.
class InvalidDesign : public std::invalid_argument {
 public:
  InvalidDesign(std::string reason, const std::string& full_message,
                bool is_never_available = false)
      : std::invalid_argument(full_message),
        reason_(std::move(reason)),
        is_never_available_(is_never_available) {}
  /// Returns the reason in one line, without the name of the design.
  const std::string& reason() const { return reason_; }
  /// True if the only error is that a service is down even with all components up.
  bool is_never_available() const { return is_never_available_; }

 private:
  std::string reason_;
  bool is_never_available_;
};

/// Returns one line that says why a document is not a valid topology.
std::string summarise_errors(const LoadResult& loaded);

/// Compiles each design on first use, and shares it while it is in use. Thread-safe. The study must
/// outlive the cache.
class DesignCache {
 public:
  explicit DesignCache(const LoadedStudy& study)
      : study_(study), max_runs_(study.study->campaign.runs) {}
  const Study& study() const { return *study_.study; }
  const Topology& base_topology() const { return *study_.base->topology; }
  /// Returns the title in the topology file, even if a design has replaced the base topology.
  std::string topology_title() const {
    const YamlValue* const title = study_.base->root.find("title");
    return title != nullptr ? title->text : "";
  }
  /// Returns the run limit of each design: the study's or, in plan mode, the plan's.
  std::uint64_t max_runs() const { return max_runs_; }
  /// Switches to the rules of a plan: overload is downtime, objectives are evaluated per year, and
  /// runs last `plan_horizon()`. Loads all designs; throws std::invalid_argument if a level is
  /// wrong.
  void enable_plan_mode();
  const PlanHorizon& plan_horizon() const { return horizon_; }
  std::size_t size() const { return study_.study->designs.size(); }
  /// Returns the compiled design, compiling it if necessary. Throws `InvalidDesign`.
  std::shared_ptr<const CompiledDesign> get(std::size_t design);
  /// Returns the result of `plan_branches` for a design. Up to 1,000 plans are cached.
  std::shared_ptr<const BranchPlan> branch_plan_of(std::size_t design,
                                                   const std::atomic<bool>& cancelled);

 private:
  PreparedTopologyPtr load_design(std::size_t design) const;
  void apply_plan_settings(const Topology& topology, Campaign& campaign) const;

  const LoadedStudy& study_;
  std::uint64_t max_runs_;
  bool is_plan_mode_ = false;
  PlanHorizon horizon_;
  std::map<std::size_t, PreparedTopologyPtr> preloaded_;  ///< loaded, but not compiled yet
  std::mutex mutex_;
  std::map<std::size_t, std::weak_ptr<const CompiledDesign>> compiled_;
  std::map<std::size_t, std::shared_ptr<const BranchPlan>> branch_plans_;
};

/// Simulates assigned blocks. Each thread has its own worker.
class StudyWorker {
 public:
  explicit StudyWorker(DesignCache& designs) : designs_(designs), max_runs_(designs.max_runs()) {}
  /// Returns the simulated blocks in order; fewer than `block_count` if cancelled.
  std::vector<StoredBlock> simulate_blocks(std::uint32_t design, std::uint32_t first_block,
                                           std::uint32_t block_count,
                                           const std::atomic<bool>& cancelled);

 private:
  std::vector<StoredBlock> simulate_branch_blocks(std::uint32_t first_block,
                                                  std::uint32_t block_count,
                                                  const std::atomic<bool>& cancelled);

  DesignCache& designs_;
  std::uint64_t max_runs_;
  /// The design that the next four members belong to.
  std::size_t current_design_ = static_cast<std::size_t>(-1);
  std::shared_ptr<const CompiledDesign> compiled_;
  std::unique_ptr<BlockWorker> plain_worker_;
  std::unique_ptr<BlockWorker> branch_worker_;
  ResponseEncoder response_encoder_;  ///< tracks the response-time distributions already sent
};

}  // namespace nines
