// Compiles the designs of a study on demand, and caches them.
#pragma once

#include <map>
#include <memory>
#include <mutex>

#include "studies/sweeps/plan_horizon.hpp"
#include "studies/sweeps/store/store.hpp"
#include "topologies/loading/load.hpp"

namespace nines {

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
  /// Returns the compiled design, compiling it if necessary. Throws `InvalidDesignError`.
  DesignPtr get(std::size_t design);

 private:
  LazilyCompiledTopologyPtr load_design(std::size_t design) const;
  /// Is made from the base topology, never from another design: the result must not depend on their
  /// order.
  DesignPtr similar_design_of(std::size_t design);
  CompiledDesign compile(std::size_t design, const LazilyCompiledTopologyPtr& topology);
  void apply_plan_settings(const Topology& topology, Campaign& campaign) const;

  const LoadedStudy& loaded_study_;
  std::uint64_t max_runs_;
  bool is_for_design_selection_ = false;
  PlanHorizon horizon_;
  std::map<std::size_t, LazilyCompiledTopologyPtr> uncompiled_topologies_;  ///< by design index
  std::mutex mutex_;
  std::map<std::size_t, std::weak_ptr<const CompiledDesign>> compiled_designs_;
  /// By the levels of `with_base_failure_times`.
  std::map<std::vector<std::optional<std::size_t>>, DesignPtr> similar_designs_;
};

}  // namespace nines
