#include "models/serving/large/service_attachment.hpp"

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <numeric>
#include <set>
#include <span>
#include <utility>

#include <fmt/format.h>

#include "models/serving/large/service_parts.hpp"

namespace nines {
namespace {

/// The switches and routers of a graph, and the links by which the client and members reach them.
struct AccessNetwork {
  using Bit = ServingGraph::Bit;
  struct CoreLink {
    std::size_t a = 0;  ///< `a` and `b` are forwarders
    std::size_t b = 0;
    Bit usable = ServingGraph::kAlwaysOnBit;
  };
  struct AccessLink {
    std::size_t end_point = 0;
    std::size_t forwarder = 0;
    Bit usable = ServingGraph::kAlwaysOnBit;
  };
  struct Forwarder {
    Bit usable = ServingGraph::kAlwaysOnBit;
    std::vector<std::size_t> access_links = {};
  };
  struct Input {
    bool is_in_core = false;
    std::vector<std::size_t> access_links = {};
  };

  explicit AccessNetwork(const ServingGraph& graph);

  std::vector<int> end_point_vertices;  ///< the client comes first
  std::vector<Forwarder> forwarders;
  std::vector<CoreLink> core_links;
  std::vector<AccessLink> access_links;
  std::vector<std::size_t> client_links;
  std::vector<SignalId> input_signals;
  std::vector<Input> inputs;

 private:
  Bit add_input(SignalId signal);
  Bit add_core_input(SignalId signal);
  void add_access_link(std::size_t end_point, std::size_t forwarder, SignalId usable);

  std::map<SignalId, Bit> bit_by_signal_;
};

AccessNetwork::AccessNetwork(const ServingGraph& graph) {
  std::map<int, std::size_t> end_point_of;
  const auto add_end_point = [&](int v) {
    if (v >= 0 && end_point_of.emplace(v, end_point_of.size()).second)
      end_point_vertices.push_back(v);
  };
  add_end_point(graph.routes.front().client);
  for (const ServingGraph::Group& group : graph.groups) {
    for (const ServingGraph::Member& member : group.members) add_end_point(member.vertex);
  }
  std::map<int, std::size_t> forwarder_of;
  for (int v = 0; v < std::ssize(graph.vertices); ++v) {
    const ServingGraph::Vertex& vertex = graph.vertices[static_cast<std::size_t>(v)];
    if (!vertex.forwards_traffic || !vertex.is_relevant) continue;
    forwarder_of[v] = forwarders.size();
    forwarders.push_back({add_core_input(vertex.signal)});
    if (end_point_of.contains(v))
      add_access_link(end_point_of[v], forwarder_of[v], kNone<SignalId>);
  }
  for (const ServingGraph::Edge& edge : graph.edges) {
    const auto [other, forwarder] =
        forwarder_of.contains(edge.b) ? std::pair(edge.a, edge.b) : std::pair(edge.b, edge.a);
    if (forwarder_of.contains(other)) {
      core_links.push_back(
          {forwarder_of.at(other), forwarder_of.at(forwarder), add_core_input(edge.signal)});
    } else if (end_point_of.contains(other)) {
      add_access_link(end_point_of.at(other), forwarder_of.at(forwarder), edge.signal);
    }
  }
}

AccessNetwork::Bit AccessNetwork::add_input(SignalId signal) {
  if (signal == kNone<SignalId>) return ServingGraph::kAlwaysOnBit;
  const auto [entry, is_new] = bit_by_signal_.emplace(signal, static_cast<Bit>(inputs.size()));
  if (is_new) {
    inputs.emplace_back();
    input_signals.push_back(signal);
  }
  return entry->second;
}

AccessNetwork::Bit AccessNetwork::add_core_input(SignalId signal) {
  const Bit bit = add_input(signal);
  if (bit >= 0) inputs[static_cast<std::size_t>(bit)].is_in_core = true;
  return bit;
}

void AccessNetwork::add_access_link(std::size_t end_point, std::size_t forwarder, SignalId usable) {
  // The client's links choose its segment, so they affect all end points.
  const Bit bit = end_point == 0 ? add_core_input(usable) : add_input(usable);
  if (bit >= 0) inputs[static_cast<std::size_t>(bit)].access_links.push_back(access_links.size());
  if (end_point == 0) client_links.push_back(access_links.size());
  forwarders[forwarder].access_links.push_back(access_links.size());
  access_links.push_back({end_point, forwarder, bit});
}

/// Outputs for each end point whether it is attached, and then whether that decides reachability.
class AttachmentEvaluator final : public IncrementalEvaluator {
 public:
  explicit AttachmentEvaluator(std::shared_ptr<const AccessNetwork> network)
      : network_(std::move(network)) {
    for (const AccessNetwork::AccessLink& link : network_->access_links)
      ++link_counts_[link.end_point][kDown];
  }

  void update(const std::uint64_t* input_bits, std::span<const std::uint32_t> changed_inputs,
              FunctionOutputs& outputs) override {
    const auto is_in_core = [&](std::uint32_t input) { return network_->inputs[input].is_in_core; };
    if (std::exchange(is_first_update_, false) || std::ranges::any_of(changed_inputs, is_in_core))
      update_forwarders(input_bits, outputs);
    for (const std::uint32_t input : changed_inputs) {
      for (const std::size_t link : network_->inputs[input].access_links)
        update_link(link, input_bits, outputs);
    }
    outputs.set_signal(link_counts_.size(), bridge_count_ == 0 || stranded_count_ == 0);
  }

 private:
  /// Where a forwarder is, or where an access link leads.
  enum Place : std::uint8_t { kDown, kClientSegment, kOtherSegment };

  std::size_t segment_of(std::size_t forwarder) {
    while (parents_[forwarder] != forwarder)
      forwarder = parents_[forwarder] = parents_[parents_[forwarder]];
    return forwarder;
  }

  void update_forwarders(const std::uint64_t* input_bits, FunctionOutputs& outputs) {
    const auto is_up = [&](std::size_t f) {
      return is_input_on(input_bits, network_->forwarders[f].usable);
    };
    std::iota(parents_.begin(), parents_.end(), std::size_t{0});
    for (const AccessNetwork::CoreLink& link : network_->core_links) {
      if (is_input_on(input_bits, link.usable) && is_up(link.a) && is_up(link.b))
        parents_[segment_of(link.a)] = segment_of(link.b);
    }
    // Of several segments that the client is attached to, take the first.
    const auto uplink = std::ranges::find_if(network_->client_links, [&](std::size_t l) {
      const AccessNetwork::AccessLink& link = network_->access_links[l];
      return is_input_on(input_bits, link.usable) && is_up(link.forwarder);
    });
    const std::size_t client_segment = uplink == network_->client_links.end()
                                           ? parents_.size()
                                           : segment_of(network_->access_links[*uplink].forwarder);
    for (std::size_t f = 0; f < parents_.size(); ++f) {
      const Place segment = segment_of(f) == client_segment ? kClientSegment : kOtherSegment;
      const Place place = is_up(f) ? segment : kDown;
      if (std::exchange(forwarder_places_[f], place) == place) continue;
      for (const std::size_t link : network_->forwarders[f].access_links)
        update_link(link, input_bits, outputs);
    }
  }

  void update_link(std::size_t l, const std::uint64_t* input_bits, FunctionOutputs& outputs) {
    const AccessNetwork::AccessLink& link = network_->access_links[l];
    const Place place =
        is_input_on(input_bits, link.usable) ? forwarder_places_[link.forwarder] : kDown;
    std::array<int, 3>& counts = link_counts_[link.end_point];
    const auto count_end_point = [&](int sign) {
      if (counts[kOtherSegment] > 0)
        (counts[kClientSegment] > 0 ? bridge_count_ : stranded_count_) += sign;
    };
    count_end_point(-1);
    --counts[std::exchange(link_places_[l], place)];
    ++counts[place];
    count_end_point(1);
    outputs.set_signal(link.end_point, counts[kClientSegment] > 0);
  }

  std::shared_ptr<const AccessNetwork> network_;
  std::vector<std::size_t> parents_ = std::vector<std::size_t>(network_->forwarders.size());
  std::vector<Place> forwarder_places_ = std::vector<Place>(network_->forwarders.size());
  std::vector<Place> link_places_ = std::vector<Place>(network_->access_links.size());
  /// By end point and place.
  std::vector<std::array<int, 3>> link_counts_ =
      std::vector<std::array<int, 3>>(network_->end_point_vertices.size());
  int bridge_count_ = 0;    ///< end points with links to the client's segment and to another
  int stranded_count_ = 0;  ///< end points with links only to other segments
  bool is_first_update_ = true;
};

void compute_attachment(const std::shared_ptr<const AccessNetwork>& network,
                        const std::uint64_t* input_bits, std::uint8_t* outputs) {
  const std::size_t output_count = network->end_point_vertices.size() + 1;
  FunctionOutputs result(output_count, 0);
  AttachmentEvaluator(network).update(input_bits, {}, result);
  for (std::size_t i = 0; i < output_count; ++i)
    outputs[i] = is_input_on(result.bits(), static_cast<int>(i)) ? 1 : 0;
}

/// Adds `group` and the groups nested in it to `seen`. Returns false if one is there already.
bool add_unseen_groups(const ServingGraph& graph, int group, std::set<int>& seen) {
  return seen.insert(group).second &&
         std::ranges::all_of(graph.groups[static_cast<std::size_t>(group)].members,
                             [&](const ServingGraph::Member& member) {
                               return member.group < 0 ||
                                      add_unseen_groups(graph, member.group, seen);
                             });
}

bool passes_each_group_once(const ServingGraph& graph, const ServingGraph::Route& route) {
  std::set<int> seen;
  return std::ranges::all_of(route.steps, [&](const ServingGraph::RouteStep& step) {
    return std::ranges::all_of(step.groups,
                               [&](int g) { return add_unseen_groups(graph, g, seen); });
  });
}

}  // namespace

bool can_use_client_attachment(const ServingGraph& graph) {
  const auto vertex_at = [&](int v) -> auto& {
    return graph.vertices[static_cast<std::size_t>(v)];
  };
  const int client = graph.routes.front().client;
  const auto is_plain_vertex = [](const ServingGraph::Vertex& vertex) {
    return vertex.latency_s == 0.0 && vertex.network_dependencies.empty();
  };
  const auto is_plain_edge = [&](const ServingGraph::Edge& edge) {
    return edge.latency_s == 0.0 &&
           (vertex_at(edge.a).forwards_traffic || vertex_at(edge.b).forwards_traffic);
  };
  const auto is_plain_group = [](const ServingGraph::Group& group) {
    return group.network_dependencies.empty() && group.key_placement.replicas == 0;
  };
  const auto is_plain_route = [&](const ServingGraph::Route& route) {
    return route.client == client && !route.starts_at_queue && passes_each_group_once(graph, route);
  };
  if (graph.uses_shared_reachability || vertex_at(client).signal != kNone<SignalId> ||
      vertex_at(client).forwards_traffic || !std::ranges::all_of(graph.vertices, is_plain_vertex) ||
      !std::ranges::all_of(graph.edges, is_plain_edge) ||
      !std::ranges::all_of(graph.groups, is_plain_group) ||
      !std::ranges::all_of(graph.routes, is_plain_route)) {
    return false;
  }
  const auto network = std::make_shared<const AccessNetwork>(graph);
  const std::vector<std::uint64_t> all_up(network->inputs.size() / 64 + 1, ~std::uint64_t{0});
  std::vector<std::uint8_t> outputs(network->end_point_vertices.size() + 1);
  compute_attachment(network, all_up.data(), outputs.data());
  return outputs.back() != 0;
}

ClientAttachment compile_client_attachment(const std::string& name, const ServingGraph& graph,
                                           ModelBuilder& model) {
  const auto network = std::make_shared<const AccessNetwork>(graph);
  SignalFunctionSpec spec;
  spec.name = name + "/attached";
  spec.inputs = network->input_signals;
  for (const int v : network->end_point_vertices)
    spec.output_names.push_back(fmt::format("{}/{}", spec.name, v));
  spec.output_names.push_back(spec.name + "/decides");
  spec.compute = [network](const std::uint64_t* input_bits, std::uint8_t* outputs, double*) {
    compute_attachment(network, input_bits, outputs);
  };
  spec.make_incremental_evaluator = [network] {
    return std::make_unique<AttachmentEvaluator>(network);
  };
  const std::vector<SignalId> outputs = model.add_signal_function(std::move(spec));
  ClientAttachment attachment{std::vector(graph.vertices.size(), kNone<SignalId>), outputs.back()};
  for (std::size_t e = 0; e < network->end_point_vertices.size(); ++e)
    attachment.is_attached[static_cast<std::size_t>(network->end_point_vertices[e])] = outputs[e];
  return attachment;
}

}  // namespace nines
