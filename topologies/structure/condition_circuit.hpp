// The one statement of when a component or group is usable, as threshold gates over basic events.
// `StructureFunction` evaluates the gates, and pools and BDDs turn them into decision diagrams.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <unordered_map>
#include <utility>
#include <vector>

#include "topologies/structure/structure_function.hpp"

namespace nines {

/// For each basic event, the components that it takes down.
using ComponentsByElement = std::vector<std::vector<std::size_t>>;

class ConditionCircuit {
 public:
  using Id = std::uint32_t;
  struct Input {
    Id condition = 0;
    std::uint32_t weight = 1;
  };
  /// A gate is true if the weights of its true inputs sum to at least `threshold`.
  struct Condition {
    enum class Kind : std::uint8_t { element_is_up, gate, external };
    Kind kind = Kind::gate;
    std::uint32_t threshold = 0;
    std::vector<Input> inputs = {};                 ///< each has a lower id than the gate
    std::uint32_t total_weight = 0;                 ///< of `inputs`
    mutable std::uint32_t last_decisive_input = 0;  ///< only affects the speed of `holds`
  };

  /// The condition with id i is that basic event i has not occurred.
  ConditionCircuit(const StructureFunction& function, const ComponentsByElement& elements);
  /// Each component is a basic event, so `holds` takes the states of the components.
  explicit ConditionCircuit(const StructureFunction& function);

  const Condition& operator[](Id id) const { return conditions_[id]; }
  std::size_t size() const { return conditions_.size(); }
  /// `up` is indexed by basic event. The condition must not depend on an external one.
  bool holds(Id id, const std::vector<std::uint8_t>& up) const;

  Id always() const { return always_; }
  Id never() const { return always_ + 1; }
  /// Adds a condition that the caller computes, such as whether a switch can be reached.
  Id add_external();
  Id all_of(const std::vector<Id>& conditions);
  Id any_of(const std::vector<Id>& conditions);

  // Each adds its gates at the first call. The first three are described in `StructureFunction`.
  Id is_up_with_its_domains(std::size_t component);
  Id is_up_with_local_dependencies(std::size_t component);
  Id is_client_usable();
  /// Only for a topology without links, and in place of the three above.
  Id is_service_available();

 private:
  static constexpr Id kNotAdded = ~Id{0};

  ConditionCircuit(const StructureFunction& function, std::size_t element_count);
  Id at_least(std::size_t threshold, const std::vector<Input>& inputs);
  void add_own_condition(Id own, std::vector<Id>& shared) const;
  Id is_usable(ComponentOrGroupRef ref);
  Id is_any_usable(const AnyOfDependency& clause);
  Id has_usable_host(std::size_t component);
  Id is_group_usable(std::size_t group, bool for_reads = false);
  Id has_pieces_of_every_block(const PoolLayout& pool, const std::vector<Id>& members);
  Id has_quorum_for_every_key(const ShardKeyPlacement& keys, const std::vector<Id>& members,
                              std::size_t required);

  const StructureFunction& function_;
  const Topology& topology_;
  std::vector<Condition> conditions_;
  Id always_;
  /// nullopt: each component is its own basic event.
  std::optional<std::unordered_map<std::size_t, std::vector<Id>>> elements_by_component_;
  bool is_for_whole_service_ = false;
  Id client_usable_ = kNotAdded;
  std::vector<Id> up_with_domains_by_component_;
  std::vector<Id> usable_by_component_;
  std::vector<Id> usable_by_host_list_;
  std::map<std::pair<std::size_t, bool>, Id> usable_by_group_;  ///< by (group, for_reads)
  std::map<AnyOfDependency, Id> usable_by_clause_;
};

}  // namespace nines
