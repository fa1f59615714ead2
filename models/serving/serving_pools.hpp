// Pools of interchangeable members, which make the cost of a `ServingGraph` independent of their
// number.
//
// A member's state is the value of its input bits: up, in rotation, hanging, linked, and so on. The
// outputs depend only on how many members of a pool are in each state. A reduced graph therefore
// replaces the pool by a few slots, one for each state that occurs. A slot is an ordinary member
// whose bits, and the number of members that it stands for, are in one input word. The word of an
// unused slot is 0, which is the state of a member that is down and out of rotation.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <span>
#include <vector>

#include "engine/contract/model.hpp"
#include "models/serving/serving.hpp"

namespace nines {

struct MemberPools {
  static constexpr std::size_t kMinPoolSize = 12;
  static constexpr std::size_t kMinSlots = 4;

  struct Pool {
    int group = 0;
    std::vector<std::size_t> positions;  ///< by member of the pool: its index in the group
    std::size_t bits_per_member = 0;
    std::vector<ServingGraph::Bit> bits;    ///< the inputs of each member in turn
    std::vector<std::size_t> word_by_slot;  ///< one slot for each state that can occur at once
    std::size_t first_member = 0;           ///< number of members in all earlier pools
  };
  struct PooledMember {
    std::uint32_t pool = 0;
    std::uint32_t member = 0;
  };
  /// A graph with a limited number of slots per pool. Its routes, groups and services are numbered
  /// as in the full graph. In each group, the members outside pools come first, in their order.
  struct Reduction {
    ServingGraph graph;
    std::size_t word_count = 0;
    std::vector<std::size_t> first_slot_by_pool;  ///< index among the members of the pool's group
    /// By vertex: the vertex of the full graph, or for a slot the first vertex of its pool.
    std::vector<int> full_vertex;
  };

  std::vector<Pool> pools;
  std::vector<Reduction> reductions;  ///< reduction i has up to `kMinSlots << i` slots per pool
  /// By input: the bit that the reduced graphs read it from; -1 if only pooled members read it.
  std::vector<ServingGraph::Bit> reduced_bit_by_input;
  JaggedArray<PooledMember> members_by_input;
};

/// Returns null if `graph` has no pool.
std::shared_ptr<const MemberPools> find_member_pools(const ServingGraph& graph);

/// The inputs of the reduced graphs in one state. They do not depend on earlier states, because the
/// slots of a pool are sorted by state.
class PooledInputs {
 public:
  /// Reads all inputs. `pools` must outlive all later calls but `assign`.
  void assign(const MemberPools& pools, const std::uint64_t* input_bits);
  /// Reads the inputs that have changed since the previous call.
  void update(const std::uint64_t* input_bits, std::span<const std::uint32_t> changed_inputs);

  /// Returns the index of the smallest reduction that has enough slots.
  std::size_t reduction() const;
  const std::uint64_t* words() const { return words_.data(); }
  std::size_t used_slots(std::size_t pool) const { return used_slots_by_pool_[pool]; }
  std::uint64_t state_of_slot(std::size_t pool, std::size_t slot) const;
  /// Returns the slot that stands for `member`.
  std::size_t slot_of(MemberPools::PooledMember member) const;

 private:
  std::size_t lower_bound_slot(std::size_t pool, std::uint64_t state) const;
  void add_member(std::size_t pool, std::uint64_t state);
  void remove_member(std::size_t pool, std::uint64_t state);
  void copy_unpooled_input(const std::uint64_t* input_bits, std::size_t input);

  const MemberPools* pools_ = nullptr;
  std::vector<std::uint64_t> words_;
  std::vector<std::size_t> used_slots_by_pool_;
  std::vector<std::uint64_t> state_by_member_;
};

}  // namespace nines
