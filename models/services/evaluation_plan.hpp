// Chooses how each service is evaluated. The methods give the same outputs, up to rounding, and
// differ in speed. A service gets the first one that applies.
//
//  Method              Applies if                         An event costs       Code
//  ------------------  ---------------------------------  -------------------  -------------------
//  gates               no links, no load, and no group    a few gates          service_gates
//                      tracks its active members
//  single_group_gates  the network is large, and the      a few gates, and a   service_gates
//                      client only needs to reach one     search if a switch
//                      group, without load or standbys    or its link changes
//  hub                 stages are independent, and the    a look-up by counts  serving_hub
//                      members attached to the client     of members
//                      form a few pools
//  parts               the graph is large, and splits     a look-up in the     service_parts
//                      exactly into stages or routes      parts that changed
//  pools               a group has many equal members     a look-up by counts  serving_pools
//  whole_graph         always                             a look-up by all     serving
//                                                         inputs
//
// The last four evaluate one `ServingGraph` for all services that share capacity. `hub` and `parts`
// fall back on the last two in states that they cannot express, such as a network partition.
//
// Invariants of every method:
//  - Each service is in one plan, and services that share capacity are in the same one.
//  - A sub-service comes after its parent. A service with a load is never evaluated by gates.
//  - The outputs are those of each service in order, then the usage of each group.
//  - In every state, a service serves between none and all of the requests that are offered.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <vector>

#include "models/serving/large/service_attachment.hpp"
#include "models/serving/large/service_parts.hpp"
#include "models/serving/large/serving_hub.hpp"
#include "models/serving/service_graph_builder.hpp"

namespace nines {

enum class EvaluationMethod : std::uint8_t {
  gates,
  single_group_gates,
  hub,
  parts,
  pools,
  whole_graph
};

struct EvaluationPlan {
  EvaluationMethod method = EvaluationMethod::whole_graph;
  std::vector<std::size_t> services = {};  ///< that are evaluated together, as indices of wirings
  std::unique_ptr<ServingGraphBuilder> builder = {};  ///< finalised; null for both kinds of gates
  PartKind part_kind = PartKind::none;                ///< set only for `parts`
  ClientAttachment attachment = {};  ///< set for `hub`, and for stages in a network
  std::optional<HubGraph> hub = {};  ///< set only for `hub`
};

/// Returns plans that cover each of `services`, which index `specs`, once. Adds the signals that
/// their graphs read to `model`. The plans refer to all other arguments.
std::vector<EvaluationPlan> plan_evaluation(const std::vector<ServiceWiring>& specs,
                                            const std::vector<std::size_t>& services,
                                            const NetworkGraph& network, ConditionGates& conditions,
                                            ModelBuilder& model);

}  // namespace nines
