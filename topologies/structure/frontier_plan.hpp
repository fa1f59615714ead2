// The variable order of the frontier BDD, and the data that each of its levels must track.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <vector>

#include "topologies/structure/structure_function.hpp"

namespace nines {

/// Precomputed tables for the frontier BDD. At level i, the first i elements of `variable_order`
/// are decided. A vertex is a forwarder; a terminal is an endpoint of the service.
struct FrontierPlan {
  FrontierPlan(const StructureFunction& function, const std::vector<std::size_t>& elements);

  /// Decides whether a link or terminal is usable, from the elements that it depends on.
  struct UsabilityRule {
    enum class Kind : std::uint8_t { link, terminal };
    Kind kind = Kind::terminal;
    std::size_t index = 0;             ///< into `links` or the terminals, depending on `kind`
    std::vector<std::size_t> support;  ///< the elements it depends on, as positions in the order
    std::vector<std::uint8_t> truth_table;  ///< bit i of the index is the state of `support[i]`
  };
  struct Link {
    std::size_t component;
    std::size_t end_a, end_b;
    std::size_t decided_level = 0;  ///< first level at which the link's state is known
  };

  const StructureFunction& function;
  const Topology& topology;
  std::size_t terminal_count = 0;
  std::vector<std::size_t> variable_order;  ///< the components that can fail
  std::vector<std::int64_t> position_of;    ///< in `variable_order`, by component; -1: never down
  std::vector<Link> links;
  std::vector<std::int32_t> vertex_of;    ///< by component; -1: not a forwarder
  std::vector<std::int32_t> terminal_of;  ///< by component; -1: not a terminal
  std::size_t vertex_count = 0;
  std::vector<UsabilityRule> rules;
  std::vector<std::vector<std::size_t>> rules_by_position;  ///< rules whose support ends there
  std::vector<std::size_t> initial_rules;
  /// By level: the positions of decided elements that later rules still depend on.
  std::vector<std::vector<std::size_t>> live_elements;
  std::vector<std::vector<std::size_t>> frontier_vertices;
  /// By level: the previous level's frontier, plus the ends of the links that were just decided.
  std::vector<std::vector<std::size_t>> affected_vertices;
  /// By level: the terminals that the step to this level may change.
  std::vector<std::vector<std::size_t>> affected_terminals;
  bool is_on_frontier(std::size_t vertex, std::size_t level) const {
    return first_link_level_[vertex] <= level && level < last_link_level_[vertex];
  }
  std::vector<std::size_t> terminal_decided_level;  ///< by terminal
  /// By terminal: the first level at which all its links are known.
  std::vector<std::size_t> terminal_last_link_level;
  std::vector<std::uint8_t> terminal_needs_link;  ///< 1 if it has links and is not the client
  /// By level: classes of two or more fully decided terminals that are interchangeable.
  std::vector<std::vector<std::vector<std::size_t>>> interchangeable_terminals;

  /// Fast path for a service that only needs the client to reach enough members of one large group.
  /// Decided single-homed members are folded into one vote count per network segment.
  struct MemberPool {
    std::size_t client_terminal = 0;
    std::size_t required_votes = 0;
    std::vector<std::uint32_t> votes;  ///< by terminal
    /// By level: terminals stored individually.
    std::vector<std::vector<std::size_t>> tracked_terminals;
    /// By level: terminals that become a vote count.
    std::vector<std::vector<std::size_t>> folded_terminals;
    std::vector<std::size_t> undecided_votes;  ///< by level: votes of members not yet visited
  };
  std::optional<MemberPool> pool;

 private:
  std::vector<std::size_t> first_link_level_;  ///< by vertex: when its first link is known
  std::vector<std::size_t> last_link_level_;   ///< by vertex: when all its links are known
  void find_pool();
  void order_variables(const std::vector<std::size_t>& elements);
  void build_rules();
  void compute_live_ranges();
  void find_affected_by_level();
  void find_interchangeable_terminals();
  void add_rule(UsabilityRule::Kind kind, std::size_t index,
                const std::vector<std::size_t>& components,
                const std::function<bool(const ComponentStates&)>& predicate, ComponentStates& up);
};

}  // namespace nines
