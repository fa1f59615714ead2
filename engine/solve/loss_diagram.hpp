// A decision diagram for a system that is down when its total loss, such as the votes of the
// servers that a client cannot reach, exceeds a tolerance.
//
// The loss is a weight on the edges and not part of a node, so the diagram grows linearly with the
// system: a node holds only what later elements still need, such as the state of the core switches.
// loss_probability.hpp and loss_cut_sets.hpp derive their results from the diagram.
//
// Whether a vertex of a network reaches the root can depend on elements that come later. The
// diagram then branches on both answers, and the branch with the wrong answer ends in a node
// without edges. So each state of the elements has exactly one path through all levels.
//
// The members of a rack matter only through their total loss. They form a module: a small diagram
// of its own, which is not repeated for each state of the core switches and the zones.
#pragma once

#include <atomic>
#include <cstddef>
#include <cstdint>
#include <limits>
#include <span>
#include <vector>

namespace nines {

/// A program without loops that computes the loss from the states of the elements. It works on
/// one-byte registers, which are 0 at the start and must be 0 at the end, and on vertex slots.
struct LossProgram {
  static constexpr std::size_t kMaxVertexSlots = 250;
  enum class Operation : std::uint8_t {
    read_element,    ///< target = 1 if the element `operand` is up. Each element is read once.
    count_if_true,   ///< if source is not 0, adds `operand` to target, up to `limit`
    count_if_false,  ///< the same if source is 0
    is_at_limit,     ///< target = 1 if target equals `limit`, else 0
    is_below_limit,  ///< the opposite
    clear,           ///< target = 0
    lose_if_false,   ///< if source is 0, adds `operand` to the loss
    /// Between these two, there are no vertices, and no register is set that is read afterwards.
    begin_module,
    end_module,
    add_root,       ///< adds `vertex` as the root of the network
    add_vertex,     ///< adds `vertex`, which works if source is not 0; target = it reaches the root
    connect,        ///< if source is not 0, links `vertex` and `other_vertex`
    remove_vertex,  ///< frees the slot of `vertex`, which has no further links
  };
  struct Step {
    Operation operation = Operation::clear;
    std::uint8_t limit = 0;
    std::uint32_t source = 0;
    std::uint32_t target = 0;
    std::uint32_t vertex = 0;
    std::uint32_t other_vertex = 0;
    std::uint32_t operand = 0;
  };
  std::vector<Step> steps;
  std::size_t element_count = 0;
  std::size_t register_count = 0;
  std::size_t vertex_slot_count = 0;
  std::uint32_t tolerated_loss = 0;  ///< the system is down if the loss is greater
};

struct LossDiagram {
  static constexpr std::uint32_t kNoElement = std::numeric_limits<std::uint32_t>::max();
  struct Edge {
    std::uint32_t child = 0;  ///< a node of the next level
    std::uint32_t loss = 0;   ///< at most `tolerated_loss + 1`
  };
  struct Level {
    std::uint32_t element = kNoElement;  ///< if there is none, there are only edges for "up"
    std::vector<std::uint32_t> edge_offsets{0};
    std::vector<Edge> all_edges;
    std::size_t child_count = 0;
    /// For the level of a module: one diagram for each state of the registers that it reads. Each
    /// node adds the loss of its variant, and has one edge to the child with the same index.
    std::vector<LossDiagram> module_variants;
    std::vector<std::uint32_t> variant_by_node;

    std::size_t node_count() const { return edge_offsets.size() / 2; }
    std::span<const Edge> edges(std::size_t node, bool is_up) const {
      const std::size_t i = 2 * node + (is_up ? 1 : 0);
      return {all_edges.data() + edge_offsets[i], all_edges.data() + edge_offsets[i + 1]};
    }
  };
  std::vector<Level> levels;        ///< the first has one node; the last has at most one child
  std::size_t node_count = 0;       ///< without those of modules
  double pruned_probability = 0.0;  ///< upper bound for the nodes that were too improbable
  bool exceeded_max_nodes = false;
};

/// Builds the part of the diagram that at most `max_failures` failed elements can reach. Stops on
/// exceeding `max_nodes`. Throws `Interrupted`.
LossDiagram build_loss_diagram_for_failures(const LossProgram& program, std::size_t max_failures,
                                            std::size_t max_nodes,
                                            const std::atomic<bool>* interrupted);

/// Builds the diagram without the nodes whose probability is below `min_probability`. To stay
/// within `max_nodes`, it drops the least probable of the others too. Throws `Interrupted`.
LossDiagram build_probable_loss_diagram(const LossProgram& program,
                                        const std::vector<double>& down_probability,
                                        double min_probability, std::size_t max_nodes,
                                        const std::atomic<bool>* interrupted);

}  // namespace nines
