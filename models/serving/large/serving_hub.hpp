// HubGraph: pools equal members across racks. While `ClientAttachment` decides reachability, the
// network acts as one switch that never fails, to which each attached vertex has a link. Members
// in different racks then have the same neighbour, and so form one pool (see serving_pools.hpp).
#pragma once

#include <memory>
#include <optional>
#include <vector>

#include "engine/contract/builder.hpp"
#include "models/serving/large/service_attachment.hpp"
#include "models/serving/serving.hpp"

namespace nines {

class HubGraph {
 public:
  /// Returns nullopt unless the graph becomes a few pools and a few other inputs.
  static std::optional<HubGraph> make_if_small(const ServingGraph& graph,
                                               const ClientAttachment& attachment);

  /// Each takes a function of the full graph, and limits its use to the states in which attachment
  /// does not decide reachability. The inputs of the full graph stay first.
  void use_for_services(std::shared_ptr<ResponseDistributionRegistry> registry,
                        SignalFunctionSpec& function) const;
  void use_for_could_serve(const std::vector<ServingGraph::CouldServeQuery>& queries,
                           SignalFunctionSpec& function) const;

 private:
  HubGraph(const ServingGraph& graph, const ClientAttachment& attachment);
  void use(SignalFunction::ComputeFn compute, SignalFunction::EvaluatorFactory factory,
           SignalFunctionSpec& function) const;

  std::shared_ptr<const ServingGraph> hub_;
  ServingGraph::Bit decides_reachability_ = 0;
};

}  // namespace nines
