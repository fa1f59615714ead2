// Compiles the designs of a study on demand, caches them, and simulates blocks of their runs.
#pragma once

#include <map>
#include <memory>
#include <mutex>
#include <stdexcept>

#include "models/measures/summary_bytes.hpp"
#include "studies/rare_events/sampling/branches.hpp"
#include "studies/study/plan_horizon.hpp"
#include "studies/study/store/store.hpp"
#include "topologies/loading/load.hpp"

namespace nines {

/// A design that is ready to be simulated.
struct CompiledDesign {
  LazilyCompiledTopologyPtr topology;
  std::shared_ptr<const System> system;  ///< the compiled model of `topology`
  Campaign campaign;
  WarmUp warm_up;
  bool is_solved = false;  ///< in place of being simulated
};

/// Returns `design` with typical values in place of its ideal defaults.
std::shared_ptr<const CompiledDesign> with_typical_values(const CompiledDesign& design);

/// Thrown for a design that is not a valid topology, or that cannot be simulated.
class InvalidDesignError : public std::invalid_argument {
 public:
  InvalidDesignError(Message reason, const std::string& full_message,
                     bool is_never_available = false)
      : std::invalid_argument(full_message),
        reason_(std::move(reason)),
        is_never_available_(is_never_available) {}
  /// Returns the reason in one line, without the name of the design.
  const Message& reason() const { return reason_; }
  /// True if the only error is that a service is down even with all components up.
  bool is_never_available() const { return is_never_available_; }

 private:
  Message reason_;
  bool is_never_available_;
};

/// Returns one line that says why a document is not a valid topology.
Message summarise_errors(const LoadResult& loaded);

/// Compiles each design on first use, and shares it while it is in use. Thread-safe. The study must
/// outlive the cache.
class DesignCache {
 public:
  explicit DesignCache(const LoadedStudy& study)
      : loaded_study_(study), max_runs_(study.study->campaign.runs) {}
  const Study& study() const { return *loaded_study_.study; }
  const Topology& base_topology() const { return *loaded_study_.base_topology->topology; }
  /// Returns the title in the topology file, even if a design has replaced the base topology.
  std::string topology_title() const {
    const YamlValue* const title = loaded_study_.base_topology->root.find("title");
    return title != nullptr ? title->text : "";
  }
  /// Returns the run limit of each design; `configure_for_design_selection` changes it.
  std::uint64_t max_runs() const { return max_runs_; }
  /// Applies the rules of `nines plan`: overload is downtime, objectives are evaluated per year,
  /// and runs last `plan_horizon()`. Loads all designs; throws std::invalid_argument if a factor
  /// level is invalid.
  void configure_for_design_selection();
  const PlanHorizon& plan_horizon() const { return horizon_; }
  std::size_t size() const { return loaded_study_.study->designs.size(); }
  /// Returns the compiled design, compiling it if necessary. Throws `InvalidDesign`.
  std::shared_ptr<const CompiledDesign> get(std::size_t design);
  /// Returns how rare-event sampling is to be done for a design. Caches up to 1,000 results.
  std::shared_ptr<const BranchPlan> rare_event_sampling_plan_of(std::size_t design,
                                                                const std::atomic<bool>& cancelled);

 private:
  LazilyCompiledTopologyPtr load_design(std::size_t design) const;
  /// Searches the base topology, never another design: the result must not depend on their order.
  std::shared_ptr<const BranchPlan> shared_findings_for(std::size_t design,
                                                        const std::atomic<bool>& cancelled);
  void apply_plan_settings(const Topology& topology, Campaign& campaign) const;

  const LoadedStudy& loaded_study_;
  std::uint64_t max_runs_;
  bool is_for_design_selection_ = false;
  PlanHorizon horizon_;
  std::map<std::size_t, LazilyCompiledTopologyPtr> uncompiled_topologies_;  ///< by design index
  std::mutex mutex_;
  std::map<std::size_t, std::weak_ptr<const CompiledDesign>> compiled_designs_;
  std::map<std::size_t, std::shared_ptr<const BranchPlan>> rare_event_plans_;
  /// By the levels of `with_base_failure_times`.
  std::map<std::vector<std::optional<std::size_t>>, std::shared_ptr<const BranchPlan>>
      shared_findings_;
};

/// Simulates assigned blocks. Each thread has its own worker.
class StudyWorker {
 public:
  explicit StudyWorker(DesignCache& designs) : designs_(designs), max_runs_(designs.max_runs()) {}
  /// Returns the simulated blocks in order; fewer than `block_count` if cancelled.
  std::vector<SerializedBlockResult> simulate_blocks(std::uint32_t design,
                                                     std::uint32_t first_block,
                                                     std::uint32_t block_count,
                                                     const std::atomic<bool>& cancelled);

 private:
  std::vector<SerializedBlockResult> simulate_rare_event_blocks(std::uint32_t first_block,
                                                                std::uint32_t block_count,
                                                                const std::atomic<bool>& cancelled);

  DesignCache& designs_;
  std::uint64_t max_runs_;
  /// The design for which the compiled model, the two workers and the encoder below were made.
  std::size_t current_design_index_ = static_cast<std::size_t>(-1);
  bool has_typical_values_ = false;
  std::shared_ptr<const CompiledDesign> compiled_design_;
  std::unique_ptr<BlockWorker> monte_carlo_worker_;
  std::unique_ptr<BlockWorker> rare_event_worker_;
  ResponseDistributionEncoder
      response_time_encoder_;  ///< remembers which distributions were already sent
};

}  // namespace nines
