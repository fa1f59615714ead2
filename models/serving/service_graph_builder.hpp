// Fills the tables of a `ServingGraph` from the specs of services, or from a part of one.
#pragma once

#include <cstddef>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "models/serving/reachability.hpp"
#include "models/serving/service_wiring.hpp"

namespace nines {

/// Replaces long lists of conditions by one gate each, which keeps a graph's inputs few.
class ConditionGates {
 public:
  explicit ConditionGates(ModelBuilder& model) : model_(model) {}
  /// Returns signals that are all true exactly if all `conditions` are.
  std::vector<SignalId> shorten(const std::string& name, const std::vector<SignalId>& conditions);

 private:
  ModelBuilder& model_;
  std::map<std::vector<SignalId>, SignalId> gate_by_conditions_;
};

/// A finalised graph with one service and one route, and its place in the graph it was cut from.
struct ServingSubgraph {
  ServingGraph graph;
  std::vector<int> outer_vertices;           ///< by vertex of `graph`
  std::vector<const CompiledGroup*> groups;  ///< by group of `graph`
};

/// Builds one `ServingGraph` for a set of services that share capacity.
class ServingGraphBuilder {
 public:
  using ComponentPair = std::pair<const CompiledComponent*, const CompiledComponent*>;
  using CouldServeQueries =
      std::map<const CompiledGroup*, std::vector<ServingGraph::CouldServeQuery>, GroupNameLess>;

  ServingGraphBuilder(const NetworkGraph& network, ConditionGates& gates, ModelBuilder& model,
                      bool use_pair_signals);

  /// `spec` must outlive the builder. A parent must be added before its sub-services.
  void add_service(const ServiceWiring& spec, std::size_t spec_index);
  /// Returns the pairs of components whose mutual reachability these services depend on.
  std::vector<ComponentPair> required_reachability_pairs() const;
  void set_reachability_signal(ComponentPair pair, SignalId signal);
  /// Completes the graph. Call once, after the functions above and before those below.
  void finalize();

  std::shared_ptr<const ServingGraph> graph() const { return graph_; }
  const NetworkGraph& network() const { return network_; }
  /// By service of the graph.
  const std::vector<const ServiceWiring*>& specs() const { return specs_; }
  const std::vector<const CompiledComponent*>& component_by_vertex() const {
    return component_by_vertex_;
  }
  int vertex_of(const CompiledComponent* component) const { return vertex_index_of_.at(component); }
  /// The groups for which the graph outputs a `GroupUsage`, in that order.
  const std::vector<const CompiledGroup*>& usage_groups() const { return usage_groups_; }
  const CouldServeQueries& could_serve_queries() const { return could_serve_queries_; }

  /// Returns a graph of route `route` at one request per second, with all that it depends on.
  ServingSubgraph subgraph_of_route(std::size_t route) const;
  /// Likewise for a route with one step, whose `groups` are alternatives, and which makes no calls.
  /// In a network, the client reaches the vertices whose signal in `is_attached` is true. If
  /// `is_open` is set, it is the only condition of an earlier step.
  ServingSubgraph subgraph_of_stage(const std::vector<int>& groups,
                                    const std::vector<SignalId>& is_attached,
                                    SignalId is_open = kNone<SignalId>) const;
  /// Likewise for a step that is one vertex. Only without a network.
  ServingSubgraph subgraph_of_vertex(int vertex) const;
  /// Returns a graph with the conditions and network dependencies of a service, and no steps.
  ServingSubgraph subgraph_of_dependencies(std::size_t service) const;

 private:
  void add_routes(const ServiceWiring& spec, std::vector<int>& route_by_path,
                  ServingGraph::Service& service);
  ServingGraph::Route make_route(const ServiceWiring& spec, const ServiceWiring::Path& path,
                                 int route_index);
  ServingGraph::Route& route_at(int route_index);
  int add_vertex(const CompiledComponent* component);
  int add_group(const CompiledGroup* group);
  ServingGraph::Member make_member(const CompiledGroup* group, const CompiledGroup::Member& member);
  void add_symptom_bits(const CompiledComponent& component, ServingGraph::Member& member);
  std::vector<ServingGraph::AnyOf> compile_dependencies(const std::vector<CompiledAnyOf>& clauses);
  std::vector<ServingGraph::AnyOf> compile_called_dependencies(std::vector<CompiledAnyOf> calls);
  void add_could_serve_queries(const CompiledGroup* group, int route);
  void add_network();
  void propagate_active_member_tracking();
  void register_utilisation_groups();
  void collect_peak_hour_loads();
  /// `is_attached` is null unless the subgraph is a stage.
  ServingSubgraph subgraph(ServiceWiring spec, std::vector<ServiceWiring::Step> steps,
                           const std::vector<SignalId>* is_attached = nullptr) const;
  ServingGraph::Bit input_bit(SignalId signal) { return graph_->input_bit(signal); }

  const NetworkGraph& network_;
  ConditionGates& condition_gates_;
  ModelBuilder& model_;
  std::shared_ptr<ServingGraph> graph_ = std::make_shared<ServingGraph>();
  std::vector<const ServiceWiring*> specs_;
  /// By route: the first spec and path that take it.
  std::vector<std::pair<const ServiceWiring*, const ServiceWiring::Path*>> route_sources_;
  std::map<std::size_t, std::vector<int>> route_by_path_by_spec_;  ///< only top-level specs
  std::map<const CompiledComponent*, int> vertex_index_of_;
  std::vector<const CompiledComponent*> component_by_vertex_;
  std::map<const CompiledGroup*, int> group_index_of_;
  std::vector<const CompiledGroup*> group_by_index_;
  std::set<const CompiledGroup*> groups_on_paths_;  ///< excludes groups that are only dependencies
  std::vector<const CompiledGroup*> usage_groups_;
  std::map<std::pair<int, int>, SignalId> reachability_signals_;  ///< lower vertex first

  bool has_load_ = false;
  bool includes_calls_ = true;
  CouldServeQueries could_serve_queries_;
};

}  // namespace nines
