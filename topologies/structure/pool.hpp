// A pool is a service that only needs its client to reach enough members of one group. Its analysis
// takes time in proportion to its size (see engine/solve/loss_diagram.hpp).
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "engine/solve/loss_diagram.hpp"
#include "topologies/structure/condition_circuit.hpp"

namespace nines {

/// The members of a pool, and the network between them and the client.
struct Pool {
  struct Link {
    std::uint32_t vertex = 0;  ///< the other end
    ConditionCircuit::Id works = 0;
    auto operator<=>(const Link&) const = default;
  };
  /// The client or a forwarder. Forwarders that can replace each other are a single vertex.
  struct Vertex {
    ConditionCircuit::Id works = 0;
    std::vector<Link> links = {};  ///< to other vertices
  };
  struct Member {
    ConditionCircuit::Id is_usable = 0;
    std::uint32_t votes = 0;
    std::vector<Link> links = {};
  };
  static constexpr std::uint32_t kClientVertex = 0;

  ConditionCircuit circuit;
  std::size_t element_count = 0;
  ConditionCircuit::Id is_client_usable = 0;
  std::vector<Vertex> vertices = {};
  std::vector<Member> members = {};
  std::uint32_t spare_votes = 0;  ///< the service survives the loss of this many votes
};

/// Returns nullopt unless the service of `function` is a pool of at least `min_members`.
std::optional<Pool> describe_as_pool(const StructureFunction& function,
                                     const ComponentsByElement& elements, std::size_t min_members);

/// Returns, for each basic event, the votes of the members that it makes unusable on its own,
/// whether or not the others can be reached; -1 if it makes the client unusable.
std::vector<std::int64_t> unusable_votes_by_element(const Pool& pool);

/// Returns a program whose loss is the votes that the client cannot reach; nullopt if it would have
/// to remember too much at once.
std::optional<LossProgram> compile_loss_program(Pool pool);

}  // namespace nines
