// Splits a large `ServingGraph` into parts that each read few inputs, so that a change of an input
// costs a cache lookup in one part instead of an evaluation of the whole graph.
//
//  - Part: a subgraph whose `RouteShares` depend only on its own inputs. A part is one stage, or a
//    whole route if calls to dependencies or the network tie its stages together.
//  - Shape: the graph of a part. Equal shards or groups have the same shape, and share a cache.
//  - Stage: one group of an `all` step, or any other step. It passes on a share of its requests.
//    A dependency that every request calls is also a stage.
//  - Segment: stages of one route that all get the same requests, or whose load does not matter.
//  - Queue: a member with limited capacity. Its load is the sum over the stages that it is in.
//
// service_part_cache.hpp evaluates parts, service_flows.hpp combines them into the flows of routes,
// and service_parts_evaluator.hpp combines those into the outputs of services.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <vector>

#include "models/serving/serving.hpp"

namespace nines {

class ServingGraphBuilder;
struct ClientAttachment;

inline bool is_input_on(const std::uint64_t* input_bits, ServingGraph::Bit bit) {
  return bit < 0 || ((input_bits[bit / 64] >> (bit % 64)) & 1U) != 0;
}

/// Returns the groups of each stage of `step`.
std::vector<std::vector<int>> stages_of(const ServingGraph::RouteStep& step);

struct ServiceParts {
  /// Another element, and this element's position in the list that points back from there.
  struct Link {
    std::uint32_t target = 0;
    std::uint32_t position = 0;
  };
  struct Shape {
    ServingGraph graph;
    std::vector<std::vector<int>> queues_by_stage;  ///< vertices of `graph`, in ascending order
  };
  struct Part {
    std::uint32_t shape = 0;
    std::uint32_t first_key_word = 0;  ///< offset of its inputs among those of all parts
    std::uint32_t first_stage = 0;
    std::vector<std::uint32_t> inputs = {};
    std::vector<std::uint32_t> dependent_services = {};  ///< the part holds their dependencies
  };
  struct Stage {
    std::uint32_t part = 0;
    std::vector<Link> segments;
    std::vector<Link> queues;  ///< in the order of `Shape::queues_by_stage`
    /// Saturation here has effects that only the whole graph computes: a backlog, or failed calls.
    bool saturation_needs_whole_graph = false;
    bool is_cache = false;
    bool is_callee = false;  ///< a dependency: it gets no load, and only its errors count
  };
  struct Segment {
    std::uint32_t route = 0;
    std::vector<Link> stages = {};
    bool has_queues = false;
  };
  struct Route {
    std::uint32_t first_segment = 0;
    std::uint32_t end_segment = 0;
    int miss_route = -1;  ///< the route whose `hit_route` this is; -1: none
    std::vector<Link> services = {};
  };
  struct Vertex {
    std::vector<std::uint32_t> stages;  ///< empty unless the vertex is a queue
    std::vector<std::uint32_t> usages;  ///< indices into `utilisation_group_indices`
  };
  /// Something that must be updated when an input changes.
  struct Reader {
    enum class Kind : std::uint8_t {
      part,
      route_load,
      group_usage,
      whole_graph_while_on,
      whole_graph_while_off
    };
    Kind kind = Kind::part;
    std::uint32_t index = 0;    ///< of the part, route, usage or condition
    std::uint32_t key_bit = 0;  ///< for a part: the input's position among those of all parts
  };

  std::shared_ptr<const ServingGraph> graph;
  std::vector<SignalId> inputs;  ///< those of `graph`, then those of the `ClientAttachment`
  std::vector<Shape> shapes;
  std::vector<Part> parts;
  std::vector<Stage> stages;
  std::vector<Segment> segments;
  std::vector<Route> routes;     ///< by route of `graph`
  std::vector<Vertex> vertices;  ///< by vertex of `graph`
  std::vector<std::vector<Reader>> readers_by_input;
  std::uint32_t key_word_count = 0;
  std::uint32_t condition_count = 0;  ///< readers that can call for the whole graph

  /// What a service depends on, if no other service's load affects it.
  struct LocalService {
    std::vector<std::uint32_t> parts;
    std::vector<std::uint32_t> inputs;  ///< those of the parts and of the loads, and the conditions
  };
  /// Indexed by service. A small service, such as a shard, is evaluated from its own parts.
  /// nullopt: the service has a queue or a cache, or uses over a quarter of all parts.
  std::vector<std::optional<LocalService>> local_services;
};

enum class PartKind : std::uint8_t { none, route, stage };

/// Returns `none` if the graph is too small to gain from parts, or cannot be split exactly.
PartKind choose_part_kind(const ServingGraphBuilder& builder);

/// `attachment` is used only for stages in a network.
ServiceParts split_into_parts(const ServingGraphBuilder& builder, PartKind kind,
                              const ClientAttachment& attachment);

}  // namespace nines
