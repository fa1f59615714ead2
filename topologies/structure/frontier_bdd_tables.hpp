// The variable order of the frontier BDD, and the data that each of its levels must track.
#pragma once

#include <cstdint>
#include <functional>
#include <vector>

#include "topologies/structure/structure_function.hpp"

namespace nines {

/// Precomputed tables for the frontier BDD. At level i, the first i variables are assigned. A
/// vertex is a forwarder (a switch or router); a terminal is an endpoint of the service.
struct FrontierBddTables {
  FrontierBddTables(const StructureFunction& function, const std::vector<std::size_t>& elements);

  /// Decides whether a link or terminal is usable, from the components that it depends on.
  struct UsabilityRule {
    enum class Kind : std::uint8_t { link, terminal };
    Kind kind = Kind::terminal;
    std::size_t index = 0;                  ///< into `links` or the terminals, depending on `kind`
    std::vector<std::size_t> support;       ///< the inputs, as positions in `variable_order`
    std::vector<std::uint8_t> truth_table;  ///< bit i of the index is the state of `support[i]`
  };
  struct Link {
    std::size_t component;
    std::size_t end_a, end_b;
  };

  const StructureFunction& function;
  const Topology& topology;
  std::size_t terminal_count = 0;
  std::vector<std::size_t> variable_order;  ///< the components that can fail
  std::vector<std::int64_t>
      variable_position_by_component;  ///< index into `variable_order`; -1: never fails
  std::vector<Link> links;
  std::vector<std::int32_t> vertex_by_component;    ///< by component; -1: not a forwarder
  std::vector<std::int32_t> terminal_by_component;  ///< by component; -1: not a terminal
  std::size_t forwarder_vertex_count = 0;
  std::vector<UsabilityRule> usability_rules;
  std::vector<std::vector<std::size_t>> rules_by_last_variable;  ///< indices of usability rules
  std::vector<std::size_t> rules_without_variables;
  /// By BDD level: positions of the assigned variables that later truth tables still read.
  std::vector<std::vector<std::size_t>> live_variables_by_level;
  std::vector<std::vector<std::size_t>> frontier_vertices_by_level;
  /// By BDD level: the previous frontier, plus the ends of the links whose state just became known.
  std::vector<std::vector<std::size_t>> affected_vertices_by_level;
  bool is_on_frontier(std::size_t vertex, std::size_t level) const {
    return first_link_level_by_vertex_[vertex] <= level &&
           level < last_link_level_by_vertex_[vertex];
  }
  std::vector<std::size_t> terminal_decided_level;  ///< by terminal: level that fixes its state
  /// By terminal: the first BDD level at which the states of all its links are known.
  std::vector<std::size_t> terminal_last_link_level;
  std::vector<std::uint8_t> terminal_needs_link;  ///< by terminal: has links, is not the client
  /// By BDD level: sets of two or more interchangeable terminals whose state and links are known.
  std::vector<std::vector<std::vector<std::size_t>>> symmetric_terminals_by_level;

 private:
  std::vector<std::size_t> first_link_level_by_vertex_;  ///< level that decides its first link
  std::vector<std::size_t> last_link_level_by_vertex_;   ///< level that decides its last link
  void order_variables(const std::vector<std::size_t>& elements);
  void build_usability_rules();
  void compute_decided_levels_and_frontiers();
  void find_affected_vertices();
  void find_interchangeable_terminals();
  void add_usability_rule(UsabilityRule::Kind kind, std::size_t index,
                          const std::vector<std::size_t>& components,
                          const std::function<bool(const ComponentStates&)>& predicate,
                          ComponentStates& up);
};

}  // namespace nines
