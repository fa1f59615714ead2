// Tests network reachability and service availability against enumeration of all states.
#include <algorithm>
#include <fstream>
#include <iterator>
#include <map>
#include <set>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "engine/run/simulator.hpp"
#include "tests/models/campaigns.hpp"
#include "tests/models/generated/graph_generator.hpp"
#include "tests/support/enumeration.hpp"
#include "tests/support/paths.hpp"

namespace nines::test::network_test {
namespace {

// ---- Ten example graphs -------------------------------------------------------------------------

struct GraphAvailabilityCase {
  const char* file;
  /// Expected value, from an independent program that enumerates all states of the YAML topology.
  double availability;
};

class ExampleGraph : public testing::TestWithParam<GraphAvailabilityCase> {};

std::string read_graph_yaml(const std::string& file) {
  std::ifstream in(source_path("tests/models/serving/graphs/") + file + ".yaml");
  return {std::istreambuf_iterator<char>(in), {}};
}

TEST_P(ExampleGraph, AvailabilityMatchesTheReferenceValue) {
  const auto system = compile(topology_from_yaml(read_graph_yaml(GetParam().file)));
  EXPECT_NEAR(enumerated_availability(*system), GetParam().availability, 1e-12);
  const SimulatedTopology result = run_topology(
      read_graph_yaml(GetParam().file), one_year_steady_state_campaign(quick_or_long(400U, 1500U)));
  expect_agrees(result.service().availability, GetParam().availability, GetParam().file, true);
}

INSTANTIATE_TEST_SUITE_P(
    Graphs, ExampleGraph,
    testing::Values(GraphAvailabilityCase{"all-of-cache-and-database", 0.8323015599},
                    GraphAvailabilityCase{"any-of-two-stores", 0.7376932521},
                    GraphAvailabilityCase{"client-is-the-only-bridge", 0.473513931},
                    GraphAvailabilityCase{"dual-homed-databases", 0.9449932959},
                    GraphAvailabilityCase{"dual-homed-web", 0.8339031},
                    GraphAvailabilityCase{"in-line-balancer", 0.793559511},
                    GraphAvailabilityCase{"no-switch-at-all", 0.9649962036989845},
                    GraphAvailabilityCase{"servers-are-no-bridges", 0.5782609521},
                    GraphAvailabilityCase{"two-of-three-with-a-path", 0.713193822},
                    GraphAvailabilityCase{"two-sites", 0.9383688}),
    [](const testing::TestParamInfo<GraphAvailabilityCase>& graph) {
      std::string name = graph.param.file;
      std::replace(name.begin(), name.end(), '-', '_');
      return name;
    });

TEST(Dependencies, PowerDomainNeedsNoNetworkPathButAComponentDoes) {
  // The web server needs either the power feed (a domain) or a battery that it can reach.
  const auto system = compile(
      topology_from_yaml("nines: 1\ndomains: {feed: {failures: {f: {mttf: 90h, mttr: 10h}}}}\n"
                         "components:\n  users: {kind: client}\n  sw: {kind: switch}\n"
                         "  battery: {kind: node, failures: {f: {mttf: 90h, mttr: 10h}}}\n"
                         "  web: {kind: node, needs_any: [feed, battery]}\n"
                         "links:\n  u: {between: [users, sw]}\n  w: {between: [sw, web]}\n"
                         "  b: {between: [sw, battery], failures: {f: {mttf: 90h, mttr: 10h}}}\n"
                         "groups: {g: {policy: active_active, members: web}}\n"
                         "services: {s: {from: users, through: g}}\n"));
  EXPECT_NEAR(enumerated_availability(*system), 1 - 0.1 * (1 - 0.81), 1e-12);
}

// ---- Active role --------------------------------------------------------------------------------

const char* const kTwoSitesYaml =
    "nines: 1\n"
    "types: {p: {failures: {f: {mttf: 90h, mttr: 10h}}}}\n"
    "components:\n"
    "  users: {kind: client}\n"
    "  sw-[1..2]: {kind: switch, type: p}\n"
    "  web-[1..2]: {kind: node, type: p}\n"
    "  db-[1..2]: {kind: node, type: p}\n"
    "links:\n"
    "  up-1: {between: [users, sw-1]}\n"
    "  up-2: {between: [users, sw-2]}\n"
    "  trunk: {type: p, between: [sw-1, sw-2]}\n"
    "  w-1: {between: [sw-1, web-1]}\n"
    "  w-2: {between: [sw-2, web-2]}\n"
    "  d-1: {between: [sw-1, db-1]}\n"
    "  d-2: {between: [sw-2, db-2]}\n"
    "groups:\n"
    "  web: {policy: active_active, members: web-*}\n"
    "  db: {policy: active_standby, members: db-*}\n"
    "services: {s: {from: users, through: [web, db]}}\n";

TEST(ActiveRole, HotStandbyWithPerfectDetectionIsAsAvailableAsActiveActive) {
  // With perfect detection, a hot-standby pair serves whenever either member is up and reachable.
  // Its availability therefore equals that of the active-active databases in `two-sites.yaml`.
  const SimulatedTopology result =
      run_topology(kTwoSitesYaml, one_year_steady_state_campaign(quick_or_long(500U, 2000U)));
  expect_agrees(result.service().availability, 0.9383688, "hot pair over two sites", true);
}

TEST(ActiveRole, MovesFromAnUnreachableMemberToAReachableOne) {
  const auto system = compile(topology_from_yaml(kTwoSitesYaml));
  const Model& model = *system->model;
  Simulator simulator(model, {1});
  simulator.begin_run(0);
  const CompiledGroup& db = system->groups[1];
  const auto active = [&](std::size_t m) {
    return simulator.current_state().variables[index(db.members[m].active)] != 0;
  };
  const auto fail = [&](const std::string& name) {
    for (std::uint32_t m = 0; m < model.failure_modes.size(); ++m) {
      if (model.failure_modes[m].name == name + "/f") simulator.inject_failure(FailureModeId(m));
    }
    simulator.advance(simulator.current_state().now_s + 1e-3);  // process immediate events
  };
  EXPECT_TRUE(active(0));
  fail("sw-1");  // db-1 is up but unreachable
  EXPECT_FALSE(active(0));
  EXPECT_TRUE(active(1));
  EXPECT_NE(simulator.current_state().signal_values[index(system->services[0].available)], 0);
  fail("db-2");  // no member can serve, so the role goes to the one that is up
  EXPECT_TRUE(active(0));
  EXPECT_FALSE(active(1));
  EXPECT_EQ(simulator.current_state().signal_values[index(system->services[0].available)], 0);
}

// ---- Generated graphs ------------------------------------------------------------------------

/// Decides whether a service is up directly from the definition: searches the network for paths,
/// then removes members that cannot serve, one at a time, until none can be removed.
class ReferenceServiceUpEvaluator {
 public:
  ReferenceServiceUpEvaluator(const GeneratedGraph& graph, std::set<std::string> down)
      : graph_(graph), down_components_(std::move(down)) {
    for (const auto& [name, component] : graph.components)
      reachable_by_source_[name] = reachable_from(name);
  }

  bool service_is_up() {
    std::map<std::string, std::set<std::string>> alive;
    for (const auto& step : graph_.request_path) {
      for (const std::string& name : step.groups) {
        for (const std::string& leaf : leaf_components_of(name)) {
          if (usable(leaf) && group_dependencies_met(name, leaf)) alive[name].insert(leaf);
        }
      }
    }
    while (remove_one_unusable_leaf(alive)) {
    }
    for (const std::string& need : graph_.service_dependencies) {
      if (!usable(need) || reachable_by_source_.at("users").count(need) == 0) return false;
    }
    return std::all_of(
        graph_.request_path.begin(), graph_.request_path.end(),
        [&](const GeneratedGraph::PathStep& step) {
          const auto ok = [&](const std::string& name) { return group_is_up(name, alive[name]); };
          return step.combinator == "any" ? std::any_of(step.groups.begin(), step.groups.end(), ok)
                                          : std::all_of(step.groups.begin(), step.groups.end(), ok);
        });
  }

 private:
  bool domain_up(const std::string& name) const {
    const GeneratedGraph::GraphComponent& domain = graph_.domains.at(name);
    return down_components_.count(name) == 0 && domains_are_up(domain);
  }
  bool domains_are_up(const GeneratedGraph::GraphComponent& component) const {
    return std::all_of(component.domains.begin(), component.domains.end(),
                       [&](const std::string& d) { return domain_up(d); }) &&
           (component.needs_any.empty() ||
            std::any_of(component.needs_any.begin(), component.needs_any.end(),
                        [&](const std::string& d) { return domain_up(d); }));
  }
  bool is_running(const GeneratedGraph::GraphComponent& component) const {
    return down_components_.count(component.name) == 0 && domains_are_up(component);
  }
  bool usable(const std::string& name) const {
    const GeneratedGraph::GraphComponent& component = graph_.components.at(name);
    return is_running(component) &&
           std::all_of(component.needs.begin(), component.needs.end(),
                       [&](const std::string& need) {
                         return usable(need) && reachable_by_source_.at(name).count(need) != 0;
                       });
  }
  /// Returns whether every dependency of the groups that contain `leaf` is usable and reachable.
  bool group_dependencies_met(const std::string& name, const std::string& leaf) const {
    if (graph_.groups.count(name) == 0) return true;
    const GeneratedGraph::Group& group = graph_.groups.at(name);
    for (const std::string& need : group.needs) {
      if (!usable(need) || reachable_by_source_.at(leaf).count(need) == 0) return false;
    }
    for (const std::string& member : group.members) {
      const auto member_leaves = leaf_components_of(member);
      if (std::find(member_leaves.begin(), member_leaves.end(), leaf) != member_leaves.end() &&
          !group_dependencies_met(member, leaf)) {
        return false;
      }
    }
    return true;
  }
  std::set<std::string> reachable_from(const std::string& from) const {
    std::set<std::string> visited{from};
    std::vector<std::string> pending{from};
    while (!pending.empty()) {
      const std::string at = pending.back();
      pending.pop_back();
      const GeneratedGraph::GraphComponent& component = graph_.components.at(at);
      // A forwarder keeps forwarding even if components that it depends on are down.
      if (at != from && (!component.forwards || !is_running(component))) continue;
      for (const auto& link : graph_.links) {
        if (!is_running(link.component) || (link.a != at && link.b != at)) continue;
        const std::string& other = link.a == at ? link.b : link.a;
        if (visited.insert(other).second) pending.push_back(other);
      }
    }
    return visited;
  }

  std::vector<std::string> leaf_components_of(const std::string& name) const {
    if (graph_.groups.count(name) == 0) return {name};
    std::vector<std::string> all;
    for (const std::string& member : graph_.groups.at(name).members) {
      for (const std::string& leaf : leaf_components_of(member)) all.push_back(leaf);
    }
    return all;
  }
  bool group_is_up(const std::string& name, const std::set<std::string>& alive) const {
    if (graph_.groups.count(name) == 0) return alive.count(name) != 0;
    int members_up = 0;
    for (const std::string& member : graph_.groups.at(name).members) {
      members_up += group_is_up(member, alive) ? 1 : 0;
    }
    return members_up >= graph_.groups.at(name).min_healthy;
  }

  /// Returns whether `leaf` reaches a live member of `step` (of each of its groups, for `all`).
  bool reaches_step(const std::string& leaf, const GeneratedGraph::PathStep& step,
                    const std::map<std::string, std::set<std::string>>& alive) const {
    const auto ok = [&](const std::string& name) {
      const auto at = alive.find(name);
      return at != alive.end() &&
             std::any_of(at->second.begin(), at->second.end(), [&](const std::string& other) {
               return reachable_by_source_.at(leaf).count(other) != 0;
             });
    };
    return step.combinator == "all" ? std::all_of(step.groups.begin(), step.groups.end(), ok)
                                    : std::any_of(step.groups.begin(), step.groups.end(), ok);
  }

  bool remove_one_unusable_leaf(std::map<std::string, std::set<std::string>>& alive) const {
    for (std::size_t i = 0; i < graph_.request_path.size(); ++i) {
      for (const std::string& name : graph_.request_path[i].groups) {
        for (const std::string& leaf : alive[name]) {
          const bool from = i == 0 ? reachable_by_source_.at("users").count(leaf) != 0
                                   : reaches_step(leaf, graph_.request_path[i - 1], alive);
          const bool to = i + 1 == graph_.request_path.size() ||
                          reaches_step(leaf, graph_.request_path[i + 1], alive);
          if (from && to && enclosing_groups_up(name, leaf, alive[name])) continue;
          alive[name].erase(leaf);
          return true;
        }
      }
    }
    return false;
  }
  /// Returns whether group `name` and all its subgroups that contain `leaf` are up.
  bool enclosing_groups_up(const std::string& name, const std::string& leaf,
                           const std::set<std::string>& alive) const {
    if (graph_.groups.count(name) == 0) return true;
    if (!group_is_up(name, alive)) return false;
    for (const std::string& member : graph_.groups.at(name).members) {
      const auto member_leaves = leaf_components_of(member);
      if (std::find(member_leaves.begin(), member_leaves.end(), leaf) != member_leaves.end() &&
          !enclosing_groups_up(member, leaf, alive)) {
        return false;
      }
    }
    return true;
  }

  const GeneratedGraph& graph_;
  std::set<std::string> down_components_;
  std::map<std::string, std::set<std::string>> reachable_by_source_;
};

TEST(GeneratedGraphs, ServiceStateMatchesTheReferenceEvaluator) {
  constexpr std::uint64_t kFirstSeed = 1;
  const int kGraphs = quick_or_long(300, 1000);
  int graphs = 0;
  std::uint64_t states = 0;
  std::uint64_t up_states = 0;
  std::uint64_t seed = kFirstSeed;
  for (; graphs < kGraphs; ++seed) {
    const GeneratedGraph graph = generate_graph(seed);
    const std::string text = graph_yaml(graph);
    const LoadResult loaded = load_topology("generated.yaml", text, "");
    if (!loaded.topology) continue;  // rejected as invalid, e.g. an empty domain
    ++graphs;
    // Rotate through the three reachability methods: a path search per service, one shared search,
    // and logic gates for end points with a single link.
    const LargeNetworkThresholds thresholds[] = {
        {}, {.max_services_times_vertices = 0}, {.max_vertices_without_uplink_gates = 0}};
    const auto system = compile(*loaded.topology, DistributionForm::as_written,
                                AddManualFaultMode::no, thresholds[seed % 3]);
    std::vector<std::pair<std::string, ComponentId>> failable;
    for (const CompiledComponent& component : system->components) {
      if (component.failure_modes.empty()) continue;
      const std::string name =
          component.name.starts_with("domain:") ? component.name.substr(7) : component.name;
      failable.emplace_back(name, component.id);
    }
    WhatIfState what_if(*system->model);
    for (std::uint32_t state = 0; state < (1U << failable.size()); ++state) {
      std::set<std::string> down;
      for (std::size_t i = 0; i < failable.size(); ++i) {
        const bool is_down = ((state >> i) & 1U) != 0;
        what_if.set_down(failable[i].second, is_down);
        if (is_down) down.insert(failable[i].first);
      }
      const bool actual = what_if.value(system->services.back().available);
      const bool expected = ReferenceServiceUpEvaluator(graph, down).service_is_up();
      ++states;
      up_states += expected ? 1 : 0;
      ASSERT_EQ(actual, expected) << "seed " << seed
                                  << ", down: " << fmt::format("{}", fmt::join(down, " ")) << "\n"
                                  << text;
    }
  }
  fmt::print("{} graphs of seeds {} to {}, {} states, {} of them up\n", graphs, kFirstSeed,
             seed - 1, states, up_states);
  EXPECT_GT(up_states, states / 20);
}

}  // namespace
}  // namespace nines::test::network_test
