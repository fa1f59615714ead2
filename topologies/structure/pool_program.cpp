// Compiles a pool into a `LossProgram`. The size of its diagram depends on how much the program
// must remember at once, so it finishes one rack, and one pod or zone, before it begins the next.
#include <algorithm>
#include <limits>
#include <utility>

#include "topologies/structure/pool.hpp"

namespace nines {
namespace {

using ConditionId = ConditionCircuit::Id;

/// Returns a key for each vertex and then each member: the conditions that it shares with others,
/// the most widely shared first. Sorting by it groups the items by zone, and then by rack.
std::vector<std::vector<ConditionId>> shared_conditions_of_each(const Pool& pool) {
  std::vector<std::vector<ConditionId>> needs;
  for (const Pool::Vertex& vertex : pool.vertices) needs.push_back({vertex.works});
  for (const Pool::Member& member : pool.members) needs.push_back({member.is_usable});
  std::vector<std::uint32_t> user_count(pool.circuit.size());
  std::vector<std::size_t> last_user(pool.circuit.size(), needs.size());
  for (std::size_t i = 0; i < needs.size(); ++i) {
    for (std::size_t k = 0; k < needs[i].size(); ++k) {
      ++user_count[needs[i][k]];
      for (const ConditionCircuit::Input& input : pool.circuit[needs[i][k]].inputs) {
        if (std::exchange(last_user[input.condition], i) != i) needs[i].push_back(input.condition);
      }
    }
  }
  for (std::vector<ConditionId>& ids : needs) {
    std::erase_if(ids, [&](ConditionId id) { return user_count[id] == 1; });
    std::sort(ids.begin(), ids.end(), [&](ConditionId a, ConditionId b) {
      return user_count[a] != user_count[b] ? user_count[a] > user_count[b] : a < b;
    });
  }
  return needs;
}

/// Renumbers values so that each takes a register, or a vertex slot, only while it is needed.
class SlotAllocator {
 public:
  explicit SlotAllocator(std::size_t value_count) : slot_by_value_(value_count, kNoSlot) {}

  std::uint32_t slot_of(std::uint32_t value) {
    std::uint32_t& slot = slot_by_value_[value];
    if (slot != kNoSlot) return slot;
    if (free_slots_.empty()) free_slots_.push_back(slot_count_++);
    slot = free_slots_.back();
    free_slots_.pop_back();
    return slot;
  }
  void release(std::uint32_t value) { free_slots_.push_back(slot_by_value_[value]); }
  std::uint32_t slot_count() const { return slot_count_; }

 private:
  static constexpr std::uint32_t kNoSlot = std::numeric_limits<std::uint32_t>::max();
  std::vector<std::uint32_t> slot_by_value_;
  std::vector<std::uint32_t> free_slots_;
  std::uint32_t slot_count_ = 0;
};

class PoolCompiler {
 public:
  explicit PoolCompiler(Pool pool)
      : pool_(std::move(pool)),
        circuit_(pool_.circuit),
        vertex_count_(pool_.vertices.size()),
        depth_(vertex_count_ + pool_.members.size(), kUnreachable),
        is_added_(depth_.size()),
        children_(vertex_count_),
        is_reached_(vertex_count_, circuit_.never()),
        missing_link_count_(vertex_count_) {}

  std::optional<LossProgram> compile() {
    count_readers();
    lose_unless(pool_.is_client_usable, pool_.spare_votes + 1);
    arrange_by_distance_from_client();
    std::vector<std::uint32_t> stack{Pool::kClientVertex};
    while (!stack.empty()) {
      const std::uint32_t next = stack.back();
      stack.pop_back();
      add_after_parents(next, stack);
    }
    for (std::size_t i = vertex_count_; i < depth_.size(); ++i) {
      if (!is_added_[i]) add_member(i);
    }
    end_module();
    LossProgram program = allocate_slots();
    constexpr std::size_t kMaxRegisters = 1'000;
    if (has_too_large_gate_ || program.register_count > kMaxRegisters ||
        program.vertex_slot_count > LossProgram::kMaxVertexSlots)
      return std::nullopt;
    return program;
  }

 private:
  using Operation = LossProgram::Operation;
  static constexpr std::size_t kUnreachable = std::numeric_limits<std::size_t>::max();

  /// Takes an index into the vertices followed by the members, as do the functions below.
  const std::vector<Pool::Link>& links_of(std::size_t i) const {
    return i < vertex_count_ ? pool_.vertices[i].links : pool_.members[i - vertex_count_].links;
  }

  /// The parents of a vertex are its neighbours nearer to the client; those of a member are all.
  void arrange_by_distance_from_client() {
    std::vector<std::uint32_t> queue{Pool::kClientVertex};
    depth_[Pool::kClientVertex] = 0;
    for (std::size_t i = 0; i < queue.size(); ++i) {
      for (const Pool::Link& link : links_of(queue[i])) {
        if (depth_[link.vertex] != kUnreachable) continue;
        depth_[link.vertex] = depth_[queue[i]] + 1;
        queue.push_back(link.vertex);
      }
    }
    for (std::uint32_t i = 0; i < depth_.size(); ++i) {
      for (const Pool::Link& link : links_of(i)) {
        if (depth_[link.vertex] < depth_[i]) children_[link.vertex].push_back(i);
      }
    }
    std::vector<std::vector<ConditionId>> keys = shared_conditions_of_each(pool_);
    for (auto v = queue.rbegin(); v != queue.rend(); ++v) {
      std::vector<std::uint32_t>& children = children_[*v];
      std::ranges::stable_sort(children,
                               [&](std::uint32_t a, std::uint32_t b) { return keys[a] < keys[b]; });
      if (keys[*v].empty() && !children.empty()) keys[*v] = keys[children.front()];
    }
  }

  bool is_missing_parent(const Pool::Link& link, std::size_t child) const {
    return depth_[link.vertex] < depth_[child] && !is_added_[link.vertex];
  }

  /// Adds `first` after its ancestors, and pushes the children of all that it adds onto `stack`.
  void add_after_parents(std::uint32_t first, std::vector<std::uint32_t>& stack) {
    for (std::vector<std::uint32_t> waiting{first}; !waiting.empty();) {
      const std::uint32_t i = waiting.back();
      const std::size_t waiting_count = waiting.size();
      for (std::size_t k = is_added_[i] ? 0 : links_of(i).size(); k-- > 0;) {
        if (is_missing_parent(links_of(i)[k], i)) waiting.push_back(links_of(i)[k].vertex);
      }
      if (waiting.size() > waiting_count) continue;
      waiting.pop_back();
      if (is_added_[i]) continue;
      if (i >= vertex_count_) {
        add_member(i);
        continue;
      }
      add_vertex(i);
      for (const std::uint32_t child : children_[i]) {
        const auto is_missing = [&](const Pool::Link& l) { return is_missing_parent(l, child); };
        if (child >= vertex_count_ && !is_added_[child] &&
            std::ranges::none_of(links_of(child), is_missing))
          add_member(child);
      }
      stack.insert(stack.end(), children_[i].rbegin(), children_[i].rend());
    }
  }

  void add_vertex(std::uint32_t v) {
    end_module();
    if (v == Pool::kClientVertex) {
      is_reached_[v] = circuit_.always();
      steps_.push_back({.operation = Operation::add_root, .vertex = v});
    } else {
      compute(pool_.vertices[v].works);
      is_reached_[v] = circuit_.add_external();
      steps_.push_back({.operation = Operation::add_vertex,
                        .source = pool_.vertices[v].works,
                        .target = is_reached_[v],
                        .vertex = v});
    }
    const auto remove = [&](std::uint32_t vertex) {
      steps_.push_back({.operation = Operation::remove_vertex, .vertex = vertex});
    };
    for (const Pool::Link& link : links_of(v)) {
      if (!is_added_[link.vertex]) {
        missing_link_count_[v] += link.vertex != v ? 1 : 0;
        continue;
      }
      compute(link.works);
      steps_.push_back({.operation = Operation::connect,
                        .source = link.works,
                        .vertex = v,
                        .other_vertex = link.vertex});
      if (--missing_link_count_[link.vertex] == 0) remove(link.vertex);
    }
    if (missing_link_count_[v] == 0) remove(v);
    is_added_[v] = true;
  }

  void add_member(std::size_t i) {
    is_added_[i] = true;
    const Pool::Member& member = pool_.members[i - vertex_count_];
    std::vector<ConditionId> routes;
    for (const Pool::Link& link : member.links)
      routes.push_back(circuit_.all_of({is_reached_[link.vertex], link.works}));
    const ConditionId serves = circuit_.all_of({circuit_.any_of(routes), member.is_usable});
    std::vector<ConditionId> inputs;
    collect_shared_inputs(serves, inputs);
    constexpr std::size_t kMaxModuleMembers = 64;
    if (module_member_count_ == kMaxModuleMembers || inputs != module_inputs_) end_module();
    if (module_member_count_++ == 0) {
      for (const ConditionId input : inputs) compute(input);
      module_inputs_ = std::move(inputs);
      steps_.push_back({.operation = Operation::begin_module});
    }
    lose_unless(serves, member.votes);
  }

  void end_module() {
    if (std::exchange(module_member_count_, 0) > 0)
      steps_.push_back({.operation = Operation::end_module});
  }

  void count_readers() {
    reader_count_.resize(circuit_.size());
    for (ConditionId id = 0; id < circuit_.size(); ++id) {
      for (const ConditionCircuit::Input& input : circuit_[id].inputs)
        ++reader_count_[input.condition];
    }
    for (std::size_t i = 0; i < depth_.size(); ++i) {
      ++reader_count_[i < vertex_count_ ? pool_.vertices[i].works
                                        : pool_.members[i - vertex_count_].is_usable];
      for (const Pool::Link& link : links_of(i)) ++reader_count_[link.works];
    }
    ++reader_count_[pool_.is_client_usable];
    reader_count_[circuit_.always()] = reader_count_[circuit_.never()] = 2;
  }

  /// Appends the conditions that `id` needs and that something else needs too.
  void collect_shared_inputs(ConditionId id, std::vector<ConditionId>& shared) const {
    if (circuit_[id].kind == ConditionCircuit::Condition::Kind::external ||
        (id < reader_count_.size() && reader_count_[id] > 1))
      return shared.push_back(id);
    for (const ConditionCircuit::Input& input : circuit_[id].inputs)
      collect_shared_inputs(input.condition, shared);
  }

  void lose_unless(ConditionId id, std::uint32_t votes) {
    compute(id);
    steps_.push_back({.operation = Operation::lose_if_false, .source = id, .operand = votes});
  }

  /// Adds the steps that compute a condition, unless they are there already.
  void compute(ConditionId id) {
    is_computed_.resize(circuit_.size());
    const ConditionCircuit::Condition& condition = circuit_[id];
    if (is_computed_[id] || condition.kind == ConditionCircuit::Condition::Kind::external) return;
    is_computed_[id] = true;
    if (condition.kind == ConditionCircuit::Condition::Kind::element_is_up)
      return steps_.push_back({.operation = Operation::read_element, .target = id, .operand = id});
    // Count the true or the false inputs, whichever decide the gate with fewer distinct counts.
    const std::uint32_t fatal_weight = condition.total_weight + 1 - condition.threshold;
    const bool counts_true = condition.threshold <= fatal_weight;
    const std::uint32_t decisive_weight = std::min(condition.threshold, fatal_weight);
    const auto limit = static_cast<std::uint8_t>(decisive_weight);
    has_too_large_gate_ = has_too_large_gate_ || limit != decisive_weight;
    for (const ConditionCircuit::Input& input : condition.inputs) {
      compute(input.condition);
      steps_.push_back(
          {.operation = counts_true ? Operation::count_if_true : Operation::count_if_false,
           .limit = limit,
           .source = input.condition,
           .target = id,
           .operand = input.weight});
    }
    steps_.push_back({.operation = counts_true ? Operation::is_at_limit : Operation::is_below_limit,
                      .limit = limit,
                      .target = id});
  }

  /// Returns the fields of `step` that name a register.
  static std::vector<std::uint32_t*> registers_of(LossProgram::Step& step) {
    switch (step.operation) {
      case Operation::count_if_true:
      case Operation::count_if_false:
      case Operation::add_vertex:
        return {&step.source, &step.target};
      case Operation::lose_if_false:
      case Operation::connect:
        return {&step.source};
      case Operation::begin_module:
      case Operation::end_module:
      case Operation::add_root:
      case Operation::remove_vertex:
        return {};
      default:
        return {&step.target};
    }
  }

  /// Replaces conditions by registers and vertices by slots. Clears a register after its last use.
  LossProgram allocate_slots() {
    std::vector<std::uint32_t> remaining_uses(circuit_.size());
    for (LossProgram::Step& step : steps_) {
      for (const std::uint32_t* id : registers_of(step)) ++remaining_uses[*id];
    }
    SlotAllocator registers(circuit_.size());
    SlotAllocator vertices(vertex_count_);
    LossProgram program;
    for (LossProgram::Step step : steps_) {
      std::vector<ConditionId> obsolete;
      for (std::uint32_t* id : registers_of(step)) {
        if (--remaining_uses[*id] == 0) obsolete.push_back(*id);
        *id = registers.slot_of(*id);
      }
      const std::uint32_t vertex = step.vertex;
      if (step.operation >= Operation::add_root) step.vertex = vertices.slot_of(vertex);
      if (step.operation == Operation::connect)
        step.other_vertex = vertices.slot_of(step.other_vertex);
      if (step.operation == Operation::remove_vertex) vertices.release(vertex);
      program.steps.push_back(step);
      for (const ConditionId id : obsolete) {
        program.steps.push_back({.operation = Operation::clear, .target = registers.slot_of(id)});
        registers.release(id);
      }
    }
    program.element_count = pool_.element_count;
    program.register_count = registers.slot_count();
    program.vertex_slot_count = vertices.slot_count();
    program.tolerated_loss = pool_.spare_votes;
    return program;
  }

  Pool pool_;
  ConditionCircuit& circuit_;
  std::size_t vertex_count_;
  std::vector<std::size_t> depth_;  ///< distance from the client; `kUnreachable` for all members
  std::vector<bool> is_added_;
  std::vector<std::vector<std::uint32_t>> children_;  ///< by vertex
  std::vector<ConditionId> is_reached_;               ///< by vertex
  std::vector<std::size_t> missing_link_count_;       ///< by vertex: links not yet in `steps_`
  std::vector<bool> is_computed_;                     ///< by condition
  std::vector<std::uint32_t> reader_count_;  ///< by condition, for those that the pool came with
  /// Consecutive members with the same shared inputs form a module.
  std::vector<ConditionId> module_inputs_;
  std::size_t module_member_count_ = 0;
  /// Until `allocate_slots`, these name conditions and vertices instead of registers and slots.
  std::vector<LossProgram::Step> steps_;
  bool has_too_large_gate_ = false;
};

}  // namespace

std::optional<LossProgram> compile_loss_program(Pool pool) {
  return PoolCompiler(std::move(pool)).compile();
}

}  // namespace nines
