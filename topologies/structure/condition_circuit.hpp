// The conditions under which components are usable, as threshold gates over basic events. They
// mirror the functions of `StructureFunction` that have the same names.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <unordered_map>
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
    std::vector<Input> inputs = {};  ///< each has a lower id than the gate

    std::uint32_t total_weight() const;
  };

  /// The condition with id i is that basic event i has not occurred.
  ConditionCircuit(const StructureFunction& function, const ComponentsByElement& elements);

  const Condition& operator[](Id id) const { return conditions_[id]; }
  std::size_t size() const { return conditions_.size(); }
  /// False if a condition was requested that gates cannot express, such as a dynamic quorum.
  bool is_valid() const { return is_valid_; }

  Id always() const { return always_; }
  Id never() const { return always_ + 1; }
  /// Adds a condition that the caller computes, such as whether a switch can be reached.
  Id add_external();
  Id all_of(const std::vector<Id>& conditions);
  Id any_of(const std::vector<Id>& conditions);

  Id is_up_with_its_domains(std::size_t component);
  Id is_up_with_local_dependencies(std::size_t component);
  Id is_client_usable();

 private:
  Id at_least(std::size_t threshold, const std::vector<Input>& inputs);
  Id is_usable(ComponentOrGroupRef ref);
  Id is_any_usable(const AnyOfDependency& clause);
  Id is_group_usable(std::size_t group);

  const StructureFunction& function_;
  const Topology& topology_;
  std::vector<Condition> conditions_;
  Id always_;
  bool is_valid_ = true;
  std::unordered_map<std::size_t, std::vector<Id>> elements_by_component_;
  std::unordered_map<std::size_t, Id> up_with_domains_by_component_;
  std::unordered_map<std::size_t, Id> usable_by_component_;
  std::unordered_map<std::size_t, Id> usable_by_group_;
  std::map<AnyOfDependency, Id> usable_by_clause_;
};

}  // namespace nines
