#include "models/serving/large/service_parts.hpp"

#include <algorithm>
#include <map>
#include <utility>

#include "models/serving/large/service_attachment.hpp"
#include "models/serving/large/service_callees.hpp"
#include "models/serving/service_graph_builder.hpp"
#include "models/serving/serving_pools.hpp"

namespace nines {
namespace {

template <class List>
std::uint32_t next_index_in(const List& list) {
  return static_cast<std::uint32_t>(list.size());
}

void append_queues_of(const ServingGraph& graph, int group, std::vector<int>& queues) {
  for (const ServingGraph::Member& member : graph.groups[static_cast<std::size_t>(group)].members) {
    if (member.vertex < 0) {
      append_queues_of(graph, member.group, queues);
    } else if (graph.vertices[static_cast<std::size_t>(member.vertex)].capacity_per_s) {
      queues.push_back(member.vertex);
    }
  }
}

/// Returns the members of `groups` with limited capacity, in ascending order.
std::vector<int> queues_of(const ServingGraph& graph, const std::vector<int>& groups) {
  std::vector<int> queues;
  if (!graph.services.front().has_load) return queues;
  for (const int g : groups) append_queues_of(graph, g, queues);
  std::ranges::sort(queues);
  queues.erase(std::unique(queues.begin(), queues.end()), queues.end());
  return queues;
}

/// True if no queue's load depends on what the same queue serves. The flows then have one solution,
/// which any order of updates reaches exactly. May return false for very tangled routes.
bool has_no_load_feedback(const ServingGraph& graph) {
  constexpr int kMaxRounds = 16;
  std::vector<int> depth(graph.vertices.size(), 0);  // above that of all queues upstream
  for (int round = 0; round < kMaxRounds; ++round) {
    bool is_stable = true;
    for (const ServingGraph::Route& route : graph.routes) {
      int upstream_depth = 0;
      for (const ServingGraph::RouteStep& step : route.steps) {
        const int min_depth = upstream_depth + 1;
        for (const int v : queues_of(graph, step.groups)) {
          int& queue_depth = depth[static_cast<std::size_t>(v)];
          is_stable = is_stable && queue_depth >= min_depth;
          queue_depth = std::max(queue_depth, min_depth);
          upstream_depth = std::max(upstream_depth, queue_depth);
        }
      }
    }
    if (is_stable) return true;
  }
  return false;
}

/// True if the usage of each group follows from its own inputs and the loads of its queues.
bool has_only_local_usages(const ServingGraph& graph) {
  return std::ranges::all_of(graph.utilisation_group_indices, [&](int g) {
    const auto& members = graph.groups[static_cast<std::size_t>(g)].members;
    return std::ranges::all_of(members, [&](const ServingGraph::Member& member) {
      if (member.vertex < 0) return true;
      const ServingGraph::Vertex& vertex = graph.vertices[static_cast<std::size_t>(member.vertex)];
      return vertex.network_dependencies.empty() && (!member.is_backup || vertex.capacity_per_s);
    });
  });
}

bool makes_any_calls(const ServingGraph& graph) {
  const auto makes_calls = [](const auto& row) { return !row.called_dependencies.empty(); };
  return std::ranges::any_of(graph.vertices, makes_calls) ||
         std::ranges::any_of(graph.groups, makes_calls) ||
         std::ranges::any_of(graph.routes, makes_calls);
}

bool has_independent_stages(const ServingGraph& graph) {
  if (!makes_any_calls(graph)) return !graph.has_network || can_use_client_attachment(graph);
  return !graph.has_network &&
         std::ranges::all_of(graph.routes, [&](const ServingGraph::Route& route) {
           return callees_of_every_request(graph, route).has_value();
         });
}

/// Clears the signals of a finalised graph, whose evaluation uses only their input bits.
void forget_signals(ServingGraph& graph) {
  for (ServingGraph::Vertex& vertex : graph.vertices) {
    vertex.signal = kNone<SignalId>;
    vertex.degradation_signals.clear();
  }
  for (ServingGraph::Edge& edge : graph.edges) edge.signal = kNone<SignalId>;
}

bool has_same_tables(const ServingGraph& a, const ServingGraph& b) {
  return a.vertices == b.vertices && a.groups == b.groups && a.edges == b.edges &&
         a.routes == b.routes && a.services == b.services;
}

/// Estimates how many inputs make the states of the whole graph differ. The network is left out,
/// since parts do not make it smaller, and a pool counts as a few members.
std::size_t size_of_cache_key(const ServingGraph& graph) {
  std::vector<bool> is_counted(graph.input_signals().size(), true);
  const auto leave_out = [&](ServingGraph::Bit bit) {
    if (bit >= 0) is_counted[static_cast<std::size_t>(bit)] = false;
  };
  for (const ServingGraph::Edge& edge : graph.edges) leave_out(edge.usable);
  for (const ServingGraph::Vertex& vertex : graph.vertices) {
    if (vertex.forwards_traffic) leave_out(vertex.usable);
  }
  std::size_t slot_count = 0;
  if (const MemberPools* const pools = graph.pools()) {
    for (const MemberPools::Pool& pool : pools->pools) std::ranges::for_each(pool.bits, leave_out);
    slot_count = pools->pools.size() * MemberPools::kMinSlots;
  }
  return slot_count + static_cast<std::size_t>(std::ranges::count(is_counted, true));
}

/// True if one part would have most of the members. Little would be left to reuse.
bool has_dominant_part(const ServingGraph& graph, PartKind kind) {
  int total = 0;
  int largest = 0;
  std::vector<bool> is_counted(graph.groups.size());
  for (const ServingGraph::Route& route : graph.routes) {
    int size = 0;
    for (const ServingGraph::RouteStep& step : route.steps) {
      for (const std::vector<int>& stage : stages_of(step)) {
        if (kind == PartKind::stage) size = 0;
        for (const int g : stage) {
          const auto group = static_cast<std::size_t>(g);
          size += graph.groups[group].leaf_count;
          if (!is_counted[group]) total += graph.groups[group].leaf_count;
          is_counted[group] = true;
        }
        largest = std::max(largest, size);
      }
    }
  }
  for (std::size_t g = 0; kind == PartKind::stage && g < graph.groups.size(); ++g) {
    if (is_counted[g]) continue;  // the others are nested in a group, or are dependencies
    largest = std::max(largest, graph.groups[g].leaf_count);
  }
  if (kind == PartKind::stage && makes_any_calls(graph))
    total = std::max(total, static_cast<int>(graph.vertices.size()));
  return 4 * largest > 3 * total;
}

class GraphSplitter {
 public:
  using Reader = ServiceParts::Reader;

  GraphSplitter(const ServingGraphBuilder& builder, PartKind kind,
                const ClientAttachment& attachment)
      : builder_(builder), kind_(kind), attachment_(attachment) {
    result_.graph = builder.graph();
    result_.routes.resize(graph_.routes.size());
    result_.vertices.resize(graph_.vertices.size());
    for (const SignalId signal : graph_.input_signals()) input_bit(signal);
  }

  ServiceParts split() {
    for (std::uint32_t r = 0; r < graph_.routes.size(); ++r) add_route(r);
    for (std::uint32_t s = 0; s < graph_.services.size(); ++s) add_service(s);
    for (std::uint32_t u = 0; u < graph_.utilisation_group_indices.size(); ++u) add_usage(u);
    for (const ServingGraph::Group& group : graph_.groups) {
      if (!group.has_queue) continue;
      add_reader(group.has_backlog,
                 {Reader::Kind::whole_graph_while_on, result_.condition_count++});
      add_reader(group.on_time, {Reader::Kind::whole_graph_while_off, result_.condition_count++});
    }
    if (kind_ == PartKind::stage && graph_.has_network) {
      add_reader(input_bit(attachment_.decides_reachability),
                 {Reader::Kind::whole_graph_while_off, result_.condition_count++});
    }
    find_local_services();
    return std::move(result_);
  }

 private:
  /// Returns the parts of the service's stages; nullopt if one has a queue or is a cache.
  std::optional<std::vector<std::uint32_t>> uncoupled_parts_of(std::size_t s) const {
    std::vector<std::uint32_t> parts;
    for (const int r : graph_.services[s].routes) {
      const ServiceParts::Route& route = result_.routes[static_cast<std::size_t>(r)];
      if (graph_.routes[static_cast<std::size_t>(r)].hit_route >= 0) return std::nullopt;
      for (std::uint32_t i = route.first_segment; i < route.end_segment; ++i) {
        for (const ServiceParts::Link link : result_.segments[i].stages) {
          const ServiceParts::Stage& stage = result_.stages[link.target];
          if (!stage.queues.empty() || stage.is_cache) return std::nullopt;
          parts.push_back(stage.part);
        }
      }
    }
    std::ranges::sort(parts);
    parts.erase(std::ranges::unique(parts).begin(), parts.end());
    return parts;
  }

  void find_local_services() {
    std::vector<std::optional<ServiceParts::LocalService>>& locals = result_.local_services;
    for (std::size_t s = 0; s < graph_.services.size(); ++s) {
      locals.emplace_back();
      if (auto parts = uncoupled_parts_of(s); parts && 4 * parts->size() <= result_.parts.size())
        locals.back() = {std::move(*parts), {}};
    }
    for (std::uint32_t p = 0; p < result_.parts.size(); ++p) {
      for (const std::uint32_t s : result_.parts[p].dependent_services) {
        if (locals[s]) locals[s]->parts.push_back(p);
      }
    }
    std::vector<std::uint32_t> common_inputs;
    for (std::uint32_t input = 0; input < result_.inputs.size(); ++input) {
      const auto is_common = [](const Reader& reader) {
        return reader.kind != Reader::Kind::part && reader.kind != Reader::Kind::group_usage;
      };
      if (std::ranges::any_of(result_.readers_by_input[input], is_common))
        common_inputs.push_back(input);
    }
    for (std::optional<ServiceParts::LocalService>& local : locals) {
      if (!local) continue;
      local->inputs = common_inputs;
      for (const std::uint32_t p : local->parts)
        local->inputs.append_range(result_.parts[p].inputs);
    }
  }

  void add_route(std::uint32_t r) {
    const ServingGraph::Route& route = graph_.routes[r];
    result_.routes[r].first_segment = next_index_in(result_.segments);
    std::uint32_t next_stage = next_index_in(result_.stages);
    if (kind_ == PartKind::route) add_part(builder_.subgraph_of_route(r));
    if (kind_ == PartKind::stage && has_calls_) add_callee_segment(r);
    for (const ServingGraph::RouteStep& step : route.steps) {
      const bool has_queues = !queues_of(graph_, step.groups).empty();
      if (&step == &route.steps.front() || has_queues || result_.segments.back().has_queues)
        result_.segments.push_back({.route = r, .has_queues = has_queues});
      for (const std::vector<int>& stage : stages_of(step))
        add_to_last_segment(kind_ == PartKind::stage ? find_or_add_stage(stage) : next_stage++);
    }
    result_.routes[r].end_segment = next_index_in(result_.segments);
    if (route.hit_ratio > 0)
      result_.stages[result_.segments.back().stages.back().target].is_cache = true;
    if (route.hit_route >= 0)
      result_.routes[static_cast<std::size_t>(route.hit_route)].miss_route = static_cast<int>(r);
    for (const auto& [bit, load] : route.load_profile_levels)
      add_reader(bit, {Reader::Kind::route_load, r});
    for (const auto& [bit, factor] : route.surge_and_growth_factors)
      add_reader(bit, {Reader::Kind::route_load, r});
  }

  void add_callee_segment(std::uint32_t r) {
    result_.segments.push_back({.route = r});
    const Callees callees = callees_of_every_request(graph_, graph_.routes[r]).value_or(Callees{});
    for (const auto& [vertex, group] : callees) {
      const auto [entry, is_new] =
          stage_by_callee_.try_emplace({vertex, group}, next_index_in(result_.stages));
      if (is_new) {
        add_part(vertex >= 0 ? builder_.subgraph_of_vertex(vertex)
                             : builder_.subgraph_of_stage({group}, attachment_.is_attached));
        result_.stages.back().is_callee = true;
      }
      add_to_last_segment(entry->second);
    }
  }

  std::uint32_t find_or_add_stage(const std::vector<int>& stage) {
    const auto [entry, is_new] = stage_by_groups_.try_emplace(stage, next_index_in(result_.stages));
    if (is_new) add_part(builder_.subgraph_of_stage(stage, attachment_.is_attached));
    return entry->second;
  }

  void add_to_last_segment(std::uint32_t stage) {
    std::vector<ServiceParts::Link>& stages = result_.segments.back().stages;
    std::vector<ServiceParts::Link>& segments = result_.stages[stage].segments;
    stages.push_back({stage, next_index_in(segments)});
    segments.push_back({next_index_in(result_.segments) - 1, next_index_in(stages) - 1});
  }

  void add_service(std::uint32_t s) {
    const ServingGraph::Service& service = graph_.services[s];
    for (std::uint32_t i = 0; i < service.routes.size(); ++i)
      result_.routes[static_cast<std::size_t>(service.routes[i])].services.push_back({s, i});
    if (service.conditions.empty() && service.network_dependencies.empty()) return;
    // A sub-service on a route of its parent has the parent's dependencies.
    const auto route = static_cast<std::size_t>(service.routes.front());
    const auto [entry, is_new] = dependency_part_by_service_.try_emplace(
        result_.routes[route].services.front().target, next_index_in(result_.parts));
    if (is_new) add_part(builder_.subgraph_of_dependencies(s));
    result_.parts[entry->second].dependent_services.push_back(s);
  }

  void add_usage(std::uint32_t usage) {
    const auto group = static_cast<std::size_t>(graph_.utilisation_group_indices[usage]);
    const Reader reader{Reader::Kind::group_usage, usage};
    for (const ServingGraph::Member& member : graph_.groups[group].members) {
      if (member.vertex < 0) continue;
      const auto v = static_cast<std::size_t>(member.vertex);
      result_.vertices[v].usages.push_back(usage);
      add_reader(member.active, reader);
      add_reader(graph_.vertices[v].usable, reader);
      for (const auto& [bit, factor] : graph_.vertices[v].degradations) add_reader(bit, reader);
    }
  }

  /// Adds a part and its stages.
  void add_part(ServingSubgraph subgraph) {
    const std::uint32_t part = next_index_in(result_.parts);
    const std::uint32_t input_count = next_index_in(subgraph.graph.input_signals());
    std::vector<std::uint32_t> inputs;
    for (std::uint32_t i = 0; i < input_count; ++i) {
      const ServingGraph::Bit bit = input_bit(subgraph.graph.input_signals()[i]);
      add_reader(bit, {Reader::Kind::part, part, 64 * result_.key_word_count + i});
      inputs.push_back(static_cast<std::uint32_t>(bit));
    }
    const bool may_have_backlog =
        std::ranges::any_of(subgraph.graph.groups, &ServingGraph::Group::has_queue);
    const std::uint32_t shape = find_or_add_shape(std::move(subgraph.graph));
    result_.parts.push_back(
        {shape, result_.key_word_count, next_index_in(result_.stages), std::move(inputs)});
    result_.key_word_count += input_count / 64 + 1;

    for (const std::vector<int>& queues : result_.shapes[shape].queues_by_stage) {
      ServiceParts::Stage stage;
      stage.part = part;
      stage.saturation_needs_whole_graph = may_have_backlog || has_calls_;
      for (const int inner : queues) {
        const auto v =
            static_cast<std::uint32_t>(subgraph.outer_vertices[static_cast<std::size_t>(inner)]);
        stage.queues.push_back({v, next_index_in(result_.vertices[v].stages)});
        result_.vertices[v].stages.push_back(next_index_in(result_.stages));
      }
      result_.stages.push_back(std::move(stage));
    }
  }

  std::uint32_t find_or_add_shape(ServingGraph graph) {
    forget_signals(graph);
    std::vector<std::uint32_t>& candidates = shapes_by_input_count_[graph.input_signals().size()];
    for (const std::uint32_t shape : candidates) {
      if (has_same_tables(result_.shapes[shape].graph, graph)) return shape;
    }
    std::vector<std::vector<int>> queues_by_stage;
    for (const ServingGraph::RouteStep& step : graph.routes.front().steps) {
      for (const std::vector<int>& stage : stages_of(step))
        queues_by_stage.push_back(queues_of(graph, stage));
    }
    candidates.push_back(next_index_in(result_.shapes));
    result_.shapes.push_back({std::move(graph), std::move(queues_by_stage)});
    return candidates.back();
  }

  ServingGraph::Bit input_bit(SignalId signal) {
    const auto [entry, is_new] =
        bit_by_signal_.emplace(signal, static_cast<ServingGraph::Bit>(result_.inputs.size()));
    if (is_new) {
      result_.inputs.push_back(signal);
      result_.readers_by_input.emplace_back();
    }
    return entry->second;
  }

  void add_reader(ServingGraph::Bit bit, Reader reader) {
    if (bit != ServingGraph::kAlwaysOnBit)
      result_.readers_by_input[static_cast<std::size_t>(bit)].push_back(reader);
  }

  const ServingGraphBuilder& builder_;
  PartKind kind_;
  const ClientAttachment& attachment_;
  const ServingGraph& graph_ = *builder_.graph();
  bool has_calls_ = makes_any_calls(graph_);
  ServiceParts result_;
  std::map<SignalId, ServingGraph::Bit> bit_by_signal_;
  std::map<std::vector<int>, std::uint32_t> stage_by_groups_;
  std::map<std::pair<int, int>, std::uint32_t> stage_by_callee_;
  std::map<std::uint32_t, std::uint32_t> dependency_part_by_service_;
  std::map<std::size_t, std::vector<std::uint32_t>> shapes_by_input_count_;
};

}  // namespace

std::vector<std::vector<int>> stages_of(const ServingGraph::RouteStep& step) {
  if (step.kind != ServingGraph::RouteStep::Kind::all) return {step.groups};
  std::vector<std::vector<int>> stages;
  for (const int g : step.groups) stages.push_back({g});
  return stages;
}

PartKind choose_part_kind(const ServingGraphBuilder& builder) {
  const ServingGraph& graph = *builder.graph();
  const std::size_t max_size = builder.network().size_thresholds.max_size_without_parts;
  // With many services, even one part pays, because it tells when their outputs have not changed.
  const bool has_many_services = graph.services.size() > max_size;
  if (!has_many_services && size_of_cache_key(graph) <= max_size) return PartKind::none;
  if (!has_no_load_feedback(graph) || !has_only_local_usages(graph)) return PartKind::none;
  const PartKind kind = has_independent_stages(graph) ? PartKind::stage : PartKind::route;
  if (!has_many_services && has_dominant_part(graph, kind)) return PartKind::none;
  // Each route has its own copy of the switches and routers.
  constexpr std::size_t kMaxCopiedForwarders = 200'000;
  const auto forwarders = static_cast<std::size_t>(
      std::ranges::count_if(graph.vertices, &ServingGraph::Vertex::forwards_traffic));
  const bool is_too_large =
      kind == PartKind::route && graph.routes.size() * forwarders > kMaxCopiedForwarders;
  return is_too_large ? PartKind::none : kind;
}

ServiceParts split_into_parts(const ServingGraphBuilder& builder, PartKind kind,
                              const ClientAttachment& attachment) {
  return GraphSplitter(builder, kind, attachment).split();
}

}  // namespace nines
