#include "engine/solve/loss_diagram.hpp"

#include <algorithm>
#include <cmath>
#include <functional>
#include <utility>

#include "engine/base/interrupted.hpp"
#include "engine/solve/key_table.hpp"

namespace nines {
namespace {

/// The vertex slots of a node. Working vertices that are assumed to reach the root, but are not yet
/// linked to it, form segments. A segment's label is `kFirstSegment` plus its lowest slot.
class VertexSlots {
 public:
  enum Label : std::uint8_t { kDownOrUnused, kCutOff, kLinkedToRoot, kFirstSegment };

  VertexSlots(std::uint8_t* labels, std::size_t count) : labels_(labels, count) {}

  static std::uint8_t own_segment(std::size_t slot) {
    return static_cast<std::uint8_t>(kFirstSegment + slot);
  }

  /// Returns false if the link contradicts the assumption that one of its ends is cut off.
  bool connect(std::size_t a, std::size_t b) {
    const std::uint8_t low = std::min(labels_[a], labels_[b]);
    const std::uint8_t high = std::max(labels_[a], labels_[b]);
    if (low == kDownOrUnused || low == high) return true;
    if (low == kCutOff) return false;
    std::ranges::replace(labels_, high, low);
    return true;
  }

  /// Returns false if that leaves a segment with no way to reach the root.
  bool remove(std::size_t slot) {
    const std::uint8_t label = std::exchange(labels_[slot], kDownOrUnused);
    if (label != own_segment(slot)) return true;
    const auto next = std::ranges::find(labels_, label);
    if (next == labels_.end()) return false;
    std::ranges::replace(labels_, label,
                         own_segment(static_cast<std::size_t>(next - labels_.begin())));
    return true;
  }

  /// Once no vertex is linked to the root, none ever will be, and cut off is the same as down.
  /// Returns false if a segment is then still assumed to reach the root.
  bool simplify_if_root_is_lost() {
    if (std::ranges::find(labels_, kLinkedToRoot) != labels_.end()) return true;
    std::ranges::replace(labels_, kCutOff, kDownOrUnused);
    return std::ranges::all_of(labels_, [](std::uint8_t label) { return label == kDownOrUnused; });
  }

 private:
  std::span<std::uint8_t> labels_;
};

/// Builds a diagram level by level. The key of a node is its vertex slots, then its registers.
class LossDiagramBuilder {
 public:
  explicit LossDiagramBuilder(const LossProgram& program)
      : LossDiagramBuilder(program, program.steps,
                           Key(program.vertex_slot_count + program.register_count, 0)) {}

  std::size_t remaining_levels() const { return remaining_levels_; }
  LossDiagram& diagram() { return diagram_; }

  /// Adds the next level. Only nodes for which `may_fail(node)` is true get edges for "down".
  const LossDiagram::Level& add_level(const std::function<bool(std::size_t)>& may_fail) {
    const bool follows_steps = !diagram_.levels.empty() && !std::exchange(follows_module_, false);
    LossDiagram::Level& level = diagram_.levels.emplace_back();
    diagram_.node_count += node_keys_.size() / key_bytes_;
    --remaining_levels_;
    const Step* const first = follows_steps ? &steps_[end_step_++] : nullptr;
    if (first != nullptr && first->operation == Operation::begin_module) {
      add_module(level);
      follows_module_ = true;
    } else {
      add_steps(level, first, may_fail);
    }
    return level;
  }

  /// Removes the children of the last level whose `probability` is below `min_probability`.
  void prune_children(std::vector<double>& probability, double min_probability) {
    if (std::ranges::none_of(probability, [&](double p) { return p < min_probability; })) return;
    constexpr std::uint32_t kPruned = 0xFFFFFFFFU;
    std::vector<std::uint32_t> new_index(probability.size(), kPruned);
    std::uint32_t kept = 0;
    for (std::size_t i = 0; i < probability.size(); ++i) {
      if (probability[i] < min_probability) {
        diagram_.pruned_probability += probability[i];
        continue;
      }
      if (kept < i)
        std::copy_n(&node_keys_[i * key_bytes_], key_bytes_, &node_keys_[kept * key_bytes_]);
      probability[kept] = probability[i];
      new_index[i] = kept++;
    }
    probability.resize(kept);
    node_keys_.resize(kept * key_bytes_);
    LossDiagram::Level& level = diagram_.levels.back();
    level.child_count = kept;
    edges_.clear();
    std::size_t e = 0;
    for (std::uint32_t& offset : level.edge_offsets) {
      for (; e < offset; ++e) {
        const std::uint32_t child = new_index[level.all_edges[e].child];
        if (child != kPruned) edges_.push_back({child, level.all_edges[e].loss});
      }
      offset = static_cast<std::uint32_t>(edges_.size());
    }
    level.all_edges = std::vector<LossDiagram::Edge>(edges_);
  }

 private:
  using Operation = LossProgram::Operation;
  using Step = LossProgram::Step;
  using Key = std::vector<std::uint8_t>;
  struct Branch {
    std::size_t next_step = 0;
    std::uint32_t loss = 0;
  };

  LossDiagramBuilder(const LossProgram& program, std::span<const Step> steps, const Key& root)
      : program_(program),
        steps_(steps),
        key_bytes_(root.size()),
        node_keys_(root),
        key_(root),
        children_(key_bytes_) {
    bool is_in_module = false;
    for (const Step& step : steps) {
      if (step.operation == Operation::begin_module || step.operation == Operation::end_module) {
        is_in_module = !is_in_module;
        ++remaining_levels_;
      }
      if (step.operation == Operation::read_element && !is_in_module) ++remaining_levels_;
    }
  }

  /// Fills `level` with `read`, unless it is null, and the steps up to the next element or module.
  void add_steps(LossDiagram::Level& level, const Step* read,
                 const std::function<bool(std::size_t)>& may_fail) {
    if (read != nullptr) level.element = read->operand;
    const std::size_t first_step = end_step_;
    while (end_step_ < steps_.size() && steps_[end_step_].operation != Operation::read_element &&
           steps_[end_step_].operation != Operation::begin_module)
      ++end_step_;
    children_.clear();
    edges_.clear();
    const std::size_t node_count = node_keys_.size() / key_bytes_;
    level.edge_offsets.reserve(2 * node_count + 1);
    for (std::size_t node = 0; node < node_count; ++node) {
      for (const bool is_up : {false, true}) {
        if (is_up || (read != nullptr && may_fail(node))) {
          std::copy_n(&node_keys_[node * key_bytes_], key_bytes_, key_.begin());
          if (read != nullptr) key_[program_.vertex_slot_count + read->target] = is_up ? 1 : 0;
          add_edges(first_step);
        }
        level.edge_offsets.push_back(static_cast<std::uint32_t>(edges_.size()));
      }
    }
    level.all_edges = edges_;
    level.child_count = children_.size();
    node_keys_.clear();
    for (std::uint32_t i = 0; i < children_.size(); ++i)
      node_keys_.insert(node_keys_.end(), children_.key(i), children_.key(i) + key_bytes_);
  }

  void add_module(LossDiagram::Level& level) {
    const std::size_t first_step = end_step_;
    while (steps_[end_step_].operation != Operation::end_module) ++end_step_;
    const std::span<const Step> steps = steps_.subspan(first_step, end_step_ - first_step);
    Key is_read(key_bytes_, 0);
    Key is_cleared(key_bytes_, 0);
    for (const Step& step : steps) {
      if (step.operation == Operation::clear) {
        is_cleared[program_.vertex_slot_count + step.target] = 1;
      } else if (step.operation == Operation::count_if_true ||
                 step.operation == Operation::count_if_false ||
                 step.operation == Operation::lose_if_false) {
        is_read[program_.vertex_slot_count + step.source] = 1;
      }
    }
    children_.clear();  // holds the variants here
    level.child_count = node_keys_.size() / key_bytes_;
    for (std::uint32_t node = 0; node < level.child_count; ++node) {
      for (std::size_t i = 0; i < key_bytes_; ++i) {
        std::uint8_t& value = node_keys_[node * key_bytes_ + i];
        key_[i] = is_read[i] != 0 ? value : 0;
        if (is_cleared[i] != 0) value = 0;
      }
      level.variant_by_node.push_back(children_.find_or_add(key_.data()));
      level.all_edges.push_back({node, 0});
      level.edge_offsets.insert(level.edge_offsets.end(), {node, node + 1});
      if (children_.size() == level.module_variants.size()) continue;
      LossDiagramBuilder variant(program_, steps, key_);
      while (variant.remaining_levels() > 0) variant.add_level([](std::size_t) { return true; });
      level.module_variants.push_back(std::move(variant.diagram_));
    }
  }

  /// Runs the steps of the level on `key_`, and adds an edge for each branch that remains possible.
  void add_edges(std::size_t first_step) {
    for (Branch branch{first_step, 0};;) {
      bool is_possible = true;
      while (is_possible && branch.next_step < end_step_) is_possible = run_step(branch);
      if (is_possible &&
          VertexSlots(key_.data(), program_.vertex_slot_count).simplify_if_root_is_lost())
        edges_.push_back({children_.find_or_add(key_.data()), branch.loss});
      if (pending_branches_.empty()) return;
      branch = pending_branches_.back();
      pending_branches_.pop_back();
      std::copy_n(&pending_keys_[pending_keys_.size() - key_bytes_], key_bytes_, key_.begin());
      pending_keys_.resize(pending_keys_.size() - key_bytes_);
    }
  }

  /// Returns false if the step contradicts an assumption of the branch.
  bool run_step(Branch& branch) {
    const Step& step = steps_[branch.next_step++];
    VertexSlots vertices(key_.data(), program_.vertex_slot_count);
    std::uint8_t* const registers = key_.data() + program_.vertex_slot_count;
    const bool is_true = registers[step.source] != 0;
    std::uint8_t& target = registers[step.target];
    switch (step.operation) {
      case Operation::read_element:
      case Operation::begin_module:
      case Operation::end_module:
        break;
      case Operation::count_if_true:
      case Operation::count_if_false:
        if (is_true == (step.operation == Operation::count_if_true)) {
          target =
              static_cast<std::uint8_t>(std::min<std::uint32_t>(target + step.operand, step.limit));
        }
        break;
      case Operation::is_at_limit:
      case Operation::is_below_limit:
        target = (target == step.limit) == (step.operation == Operation::is_at_limit) ? 1 : 0;
        break;
      case Operation::clear:
        target = 0;
        break;
      case Operation::lose_if_false:
        if (!is_true)
          branch.loss = std::min(branch.loss + step.operand, program_.tolerated_loss + 1);
        break;
      case Operation::add_root:
        key_[step.vertex] = VertexSlots::kLinkedToRoot;
        break;
      case Operation::add_vertex:
        if (!is_true) break;
        key_[step.vertex] = VertexSlots::kCutOff;
        pending_branches_.push_back(branch);
        pending_keys_.insert(pending_keys_.end(), key_.begin(), key_.end());
        key_[step.vertex] = VertexSlots::own_segment(step.vertex);
        target = 1;
        break;
      case Operation::connect:
        return !is_true || vertices.connect(step.vertex, step.other_vertex);
      case Operation::remove_vertex:
        return vertices.remove(step.vertex);
    }
    return true;
  }

  const LossProgram& program_;
  std::span<const Step> steps_;
  std::size_t key_bytes_;
  std::vector<std::uint8_t> node_keys_;  ///< of the level that is added next
  Key key_;
  StateKeyInterner children_;
  std::vector<LossDiagram::Edge> edges_;
  std::vector<Branch> pending_branches_;
  std::vector<std::uint8_t> pending_keys_;
  std::size_t end_step_ = 0;
  std::size_t remaining_levels_ = 1;
  bool follows_module_ = false;
  LossDiagram diagram_;
};

}  // namespace

LossDiagram build_loss_diagram_for_failures(const LossProgram& program, std::size_t max_failures,
                                            std::size_t max_nodes,
                                            const std::atomic<bool>* interrupted) {
  LossDiagramBuilder builder(program);
  std::vector<std::size_t> fewest_failures{0};  // by node
  std::vector<std::size_t> next;
  while (builder.remaining_levels() > 0 && !builder.diagram().exceeded_max_nodes) {
    throw_if_interrupted(interrupted);
    const LossDiagram::Level& level =
        builder.add_level([&](std::size_t node) { return fewest_failures[node] < max_failures; });
    next.assign(level.child_count, max_failures);
    for (std::size_t node = 0; node < level.node_count(); ++node) {
      for (const bool is_up : {false, true}) {
        for (const LossDiagram::Edge edge : level.edges(node, is_up))
          next[edge.child] = std::min(next[edge.child], fewest_failures[node] + (is_up ? 0 : 1));
      }
    }
    fewest_failures.swap(next);
    builder.diagram().exceeded_max_nodes = builder.diagram().node_count > max_nodes;
  }
  return std::move(builder.diagram());
}

LossDiagram build_probable_loss_diagram(const LossProgram& program,
                                        const std::vector<double>& down_probability,
                                        double min_probability, std::size_t max_nodes,
                                        const std::atomic<bool>* interrupted) {
  LossDiagramBuilder builder(program);
  // Half of the nodes are shared evenly among the levels. The others are a reserve for wide levels.
  const std::size_t even_share =
      std::max<std::size_t>(16, max_nodes / 2 / builder.remaining_levels());
  std::size_t reserve = max_nodes / 2;
  std::vector<double> probability{1.0};  // by node
  std::vector<double> next;
  while (builder.remaining_levels() > 0) {
    throw_if_interrupted(interrupted);
    const LossDiagram::Level& level = builder.add_level([](std::size_t) { return true; });
    if (!level.module_variants.empty()) continue;
    const double q =
        level.element == LossDiagram::kNoElement ? 0.0 : down_probability[level.element];
    next.assign(level.child_count, 0.0);
    for (std::size_t node = 0; node < level.node_count(); ++node) {
      for (const bool is_up : {false, true}) {
        for (const LossDiagram::Edge edge : level.edges(node, is_up))
          next[edge.child] += probability[node] * (is_up ? 1.0 - q : q);
      }
    }
    probability.swap(next);
    builder.prune_children(probability, min_probability);
    const std::size_t max_children = even_share + reserve / 16;
    if (probability.size() > max_children) {
      next = probability;
      const auto first_dropped = next.begin() + static_cast<std::ptrdiff_t>(max_children);
      std::nth_element(next.begin(), first_dropped, next.end(), std::greater<>());
      builder.prune_children(probability, std::nextafter(*first_dropped, 2.0));
      builder.diagram().exceeded_max_nodes = true;
    }
    reserve += even_share;
    reserve -= probability.size();
  }
  return std::move(builder.diagram());
}

}  // namespace nines
