// Generates random network and dependency graphs, with no detection or failover delays.
#pragma once

#include <cstdint>
#include <map>
#include <random>
#include <string>
#include <vector>

#include <fmt/format.h>

namespace nines::test {

/// A random topology in which at most twelve components can fail. It may have switches, forwarding
/// nodes, nested failure domains, dependencies, nested groups and branching request paths.
struct GeneratedGraph {
  struct GraphComponent {
    std::string name;
    bool forwards = false;
    bool fails = false;
    std::vector<std::string> domains;
    std::vector<std::string> needs;
    std::vector<std::string> needs_any;
  };
  struct Link {
    GraphComponent component;
    std::string a, b;
  };
  struct Group {
    std::string name;
    std::vector<std::string> members;  ///< names of components or nested groups
    int min_healthy = 1;
    std::vector<std::string> needs;  ///< components that every member depends on
  };
  struct PathStep {
    std::string combinator;  ///< "all" or "any" of the groups must serve; "": a single group
    std::vector<std::string> groups;
  };
  std::map<std::string, GraphComponent> domains;
  std::map<std::string, GraphComponent> components;  ///< "users" is the client
  std::vector<Link> links;
  std::map<std::string, Group> groups;
  std::vector<PathStep> request_path;
  std::vector<std::string> service_dependencies;
  int service_count = 1;  ///< number of identical services
};

inline std::string numbered_name(const char* prefix, std::size_t number) {
  return std::string(prefix) + "-" + std::to_string(number);
}

inline GeneratedGraph generate_graph(std::uint64_t seed) {
  std::mt19937_64 random(seed);
  const auto random_below = [&](std::size_t n) { return static_cast<std::size_t>(random() % n); };
  const auto chance = [&](std::size_t percent) { return random_below(100) < percent; };
  int failing_components_left = 12;
  const auto fails = [&](std::size_t percent) {
    const bool can_fail = failing_components_left > 0 && chance(percent);
    failing_components_left -= can_fail ? 1 : 0;
    return can_fail;
  };
  GeneratedGraph graph;
  const std::size_t domains = random_below(3);
  for (std::size_t d = 0; d < domains; ++d) {
    GeneratedGraph::GraphComponent domain{numbered_name("dom", d), false, fails(80), {}, {}, {}};
    if (d > 0 && chance(50)) domain.domains.push_back("dom-0");
    graph.domains[domain.name] = domain;
  }
  const auto assign_domains = [&](GeneratedGraph::GraphComponent& component) {
    for (const auto& [name, domain] : graph.domains) {
      if (chance(25)) component.domains.push_back(name);
    }
    if (domains == 2 && chance(15)) component.needs_any = {"dom-0", "dom-1"};
  };
  graph.components["users"] = {"users", false, false, {}, {}, {}};
  const std::size_t switch_count = random_below(4);
  for (std::size_t i = 0; i < switch_count; ++i) {
    GeneratedGraph::GraphComponent component{numbered_name("sw", i), true, fails(50), {}, {}, {}};
    assign_domains(component);
    graph.components[component.name] = component;
  }
  const std::size_t node_count = 2 + random_below(5);
  for (std::size_t i = 0; i < node_count; ++i) {
    GeneratedGraph::GraphComponent component{
        numbered_name("n", i), chance(15), fails(60), {}, {}, {}};
    assign_domains(component);
    // Depend only on a later node, so that dependencies cannot form a cycle.
    if (i + 1 < node_count && chance(15)) {
      component.needs.push_back(numbered_name("n", i + 1 + random_below(node_count - i - 1)));
    }
    graph.components[component.name] = component;
  }
  std::vector<std::string> names;
  for (const auto& [name, component] : graph.components) names.push_back(name);
  const auto link = [&](const std::string& a, const std::string& b) {
    GeneratedGraph::GraphComponent component{
        numbered_name("l", graph.links.size()), false, fails(40), {}, {}, {}};
    if (chance(20)) assign_domains(component);
    graph.links.push_back({component, a, b});
  };
  for (const std::string& a : names) {
    // Prefer a link to a switch, if the graph has any.
    std::string b = a;
    while (b == a) {
      b = switch_count > 0 && chance(70) ? numbered_name("sw", random_below(switch_count))
                                         : names[random_below(names.size())];
    }
    link(a, b);
  }
  for (std::size_t extra = random_below(5); extra > 0; --extra) {
    const std::string& a = names[random_below(names.size())];
    const std::string& b = names[random_below(names.size())];
    if (a != b) link(a, b);
  }
  const std::size_t groups = 1 + random_below(std::min<std::size_t>(3, node_count));
  for (std::size_t k = 0; k < groups; ++k) {
    GeneratedGraph::Group group{numbered_name("g", k), {}, 1, {}};
    for (std::size_t i = 0; i < node_count; ++i) {
      if (i % groups == k || chance(15)) group.members.push_back(numbered_name("n", i));
    }
    if (group.members.size() >= 3 && chance(25)) {
      // Move the last two members into a nested group.
      GeneratedGraph::Group inner{
          group.name + "-in", {group.members.end() - 2, group.members.end()}, 1, {}};
      if (chance(50)) inner.min_healthy = 2;
      group.members.resize(group.members.size() - 2);
      group.members.push_back(inner.name);
      graph.groups[inner.name] = inner;
    }
    group.min_healthy = 1 + static_cast<int>(random_below(group.members.size()));
    if (chance(50)) group.min_healthy = 1;
    if (chance(10)) group.needs.push_back(numbered_name("n", random_below(node_count)));
    graph.groups[group.name] = group;
  }
  for (std::size_t k = 0; k < groups; ++k) {
    if (k + 1 < groups && chance(30)) {
      graph.request_path.push_back(
          {chance(50) ? "all" : "any", {numbered_name("g", k), numbered_name("g", k + 1)}});
      ++k;
    } else {
      graph.request_path.push_back({"", {numbered_name("g", k)}});
    }
  }
  if (chance(15)) graph.service_dependencies.push_back("n-0");
  if (chance(40)) graph.service_count = 9;
  return graph;
}

inline std::string yaml_list(const std::vector<std::string>& names) {
  std::string list;
  for (const std::string& name : names) list += (list.empty() ? "" : ", ") + name;
  return "[" + list + "]";
}

inline std::string graph_yaml(const GeneratedGraph& graph) {
  const auto component_keys = [](const GeneratedGraph::GraphComponent& component,
                                 const char* domain_key) {
    std::string out;
    if (component.fails) out += ", failures: {f: {mttf: 90h, mttr: 10h}}";
    if (!component.domains.empty())
      out += fmt::format(", {}: {}", domain_key, yaml_list(component.domains));
    if (!component.needs.empty()) out += ", needs: " + yaml_list(component.needs);
    if (!component.needs_any.empty()) out += ", needs_any: " + yaml_list(component.needs_any);
    return out;
  };
  std::string out = "nines: 1\n";
  if (!graph.domains.empty()) out += "domains:\n";
  for (const auto& [name, domain] : graph.domains) {
    const std::string domain_keys = component_keys(domain, "in");
    out += fmt::format("  {}: {{{}}}\n", name, domain_keys.empty() ? "" : domain_keys.substr(2));
  }
  out += "components:\n  users: {kind: client}\n";
  for (const auto& [name, component] : graph.components) {
    if (name == "users") continue;
    const bool is_switch = name.starts_with("sw");
    out += fmt::format("  {}: {{kind: {}{}{}}}\n", name, is_switch ? "switch" : "node",
                       component.forwards && !is_switch ? ", forwards: true" : "",
                       component_keys(component, "domain"));
  }
  out += "links:\n";
  for (const auto& link : graph.links) {
    out += fmt::format("  {}: {{between: [{}, {}]{}}}\n", link.component.name, link.a, link.b,
                       component_keys(link.component, "domain"));
  }
  out += "groups:\n";
  for (const auto& [name, group] : graph.groups) {
    out += fmt::format("  {}: {{policy: active_active, members: {}, need: {}{}}}\n", name,
                       yaml_list(group.members), group.min_healthy,
                       group.needs.empty() ? "" : ", needs: " + yaml_list(group.needs));
  }
  std::vector<std::string> through;
  for (const auto& step : graph.request_path) {
    through.push_back(step.combinator.empty()
                          ? step.groups[0]
                          : fmt::format("{{{}: {}}}", step.combinator, yaml_list(step.groups)));
  }
  out += "services:\n";
  for (int service = 0; service < graph.service_count; ++service) {
    out += fmt::format("  s-{}: {{from: users, through: {}{}}}\n", service, yaml_list(through),
                       graph.service_dependencies.empty()
                           ? ""
                           : ", needs: " + yaml_list(graph.service_dependencies));
  }
  return out;
}

}  // namespace nines::test
