#include "topologies/structure/frontier_bdd_tables.hpp"

#include <algorithm>
#include <map>

#include "engine/solve/combine.hpp"

namespace nines {
namespace {

constexpr std::size_t kMaxTruthTableInputs = 20;

}  // namespace

FrontierBddTables::FrontierBddTables(const StructureFunction& structure_function,
                                     const std::vector<std::size_t>& elements)
    : function(structure_function), topology(structure_function.topology()) {
  order_variables(elements);
  build_usability_rules();
  compute_decided_levels_and_frontiers();
  symmetric_terminals_by_level.resize(variable_order.size() + 1);
  find_interchangeable_terminals();
  find_affected_vertices();
}

/// Orders the BDD variables breadth-first from the client. Places a component with its domains,
/// a link once both its ends are visited, and a single-homed endpoint as soon as it is discovered.
void FrontierBddTables::order_variables(const std::vector<std::size_t>& elements) {
  const std::size_t n = topology.components.size();
  std::vector<std::uint8_t> is_element(n, 0);
  for (const std::size_t e : elements) is_element[e] = 1;
  variable_position_by_component.assign(n, -1);
  const auto append = [&](std::size_t c) {
    if (is_element[c] == 0 || variable_position_by_component[c] >= 0) return;
    variable_position_by_component[c] = static_cast<std::int64_t>(variable_order.size());
    variable_order.push_back(c);
  };
  const auto append_all = [&](const std::vector<std::size_t>& components) {
    for (const std::size_t c : components) append(c);
  };
  std::vector<std::uint8_t> discovered(n, 0);
  std::vector<std::uint8_t> expanded(n, 0);
  std::vector<std::size_t> start_nodes{function.service().client_component};
  // Also start from each terminal, since the client cannot reach those without links.
  for (const std::size_t terminal : function.terminals()) start_nodes.push_back(terminal);
  append_all(function.components_needed_by_client());
  const std::size_t start_count = start_nodes.size();
  std::vector<std::size_t> walk;
  for (std::size_t root = 0; root < start_count; ++root) {
    if (discovered[start_nodes[root]] != 0) continue;
    discovered[start_nodes[root]] = 1;
    std::vector<std::size_t> queue{start_nodes[root]};
    for (std::size_t i = 0; i < queue.size(); ++i) {
      const std::size_t c = queue[i];
      expanded[c] = 1;
      append_all(function.components_needed_to_be_usable(c));
      for (const std::size_t l : function.wiring().links_by_component[c]) {
        if (!function.carries_requests(l)) continue;
        const std::vector<std::size_t>& ends = topology.components[l].link_end_components;
        const std::size_t other = ends[0] == c ? ends[1] : ends[0];
        const bool is_leaf = !function.is_forwarder(other) &&
                             function.wiring().links_by_component[other].size() == 1;
        if (discovered[other] == 0 && is_leaf) {  // place it now to keep the frontier small
          discovered[other] = 1;
          append_all(function.components_needed_to_be_usable(other));
          append_all(function.components_needed_to_be_usable(l));
        } else if (discovered[other] == 0) {
          discovered[other] = 1;
          queue.push_back(other);
        } else if (expanded[other] != 0) {
          append_all(function.components_needed_to_be_usable(l));
        }
      }
    }
  }
}

void FrontierBddTables::add_usability_rule(
    UsabilityRule::Kind kind, std::size_t index, const std::vector<std::size_t>& components,
    const std::function<bool(const ComponentStates&)>& predicate, ComponentStates& up) {
  UsabilityRule rule;
  rule.kind = kind;
  rule.index = index;
  for (const std::size_t c : components) {
    if (variable_position_by_component[c] >= 0)
      rule.support.push_back(static_cast<std::size_t>(variable_position_by_component[c]));
  }
  std::sort(rule.support.begin(), rule.support.end());
  rule.support.erase(std::unique(rule.support.begin(), rule.support.end()), rule.support.end());
  if (rule.support.size() > kMaxTruthTableInputs) {
    throw TooManyCombinations(
        "a component depends on more than 20 others, which is too many to analyse");
  }
  for (std::size_t assignment = 0; assignment < std::size_t{1} << rule.support.size();
       ++assignment) {
    for (std::size_t i = 0; i < rule.support.size(); ++i) {
      up[variable_order[rule.support[i]]] = static_cast<std::uint8_t>(assignment >> i & 1U);
    }
    rule.truth_table.push_back(predicate(up) ? 1 : 0);
  }
  for (const std::size_t p : rule.support) up[variable_order[p]] = 1;
  usability_rules.push_back(std::move(rule));
}

void FrontierBddTables::build_usability_rules() {
  const std::size_t n = topology.components.size();
  terminal_count = function.terminals().size();
  vertex_by_component.assign(n, -1);
  terminal_by_component.assign(n, -1);
  for (std::size_t t = 0; t < terminal_count; ++t) {
    const std::size_t terminal = function.terminals()[t];
    terminal_by_component[terminal] = static_cast<std::int32_t>(t);
    const bool has_links = !function.wiring().links_by_component[terminal].empty();
    terminal_needs_link.push_back(has_links && terminal != function.service().client_component ? 1
                                                                                               : 0);
  }
  for (std::size_t c = 0; c < n; ++c) {
    if (function.is_forwarder(c))
      vertex_by_component[c] = static_cast<std::int32_t>(forwarder_vertex_count++);
  }
  const auto concatenate = [](std::vector<std::size_t> a, const std::vector<std::size_t>& b) {
    a.insert(a.end(), b.begin(), b.end());
    return a;
  };
  ComponentStates scratch(n, 1);
  for (const std::size_t l : function.links_and_forwarders()) {
    const std::vector<std::size_t>& ends = topology.components[l].link_end_components;
    if (ends.size() != 2) continue;
    const std::size_t index = links.size();
    links.push_back({l, ends[0], ends[1]});
    std::vector<std::size_t> support = function.components_needed_to_be_usable(l);
    for (const std::size_t end : ends) {
      if (function.is_forwarder(end))
        support = concatenate(support, function.component_and_its_domains(end));
    }
    add_usability_rule(
        UsabilityRule::Kind::link, index, support,
        [&, l, ends](const ComponentStates& up) {
          return function.is_up_with_local_dependencies(l, up) &&
                 std::all_of(ends.begin(), ends.end(), [&](std::size_t end) {
                   return !function.is_forwarder(end) || function.is_up_with_its_domains(end, up);
                 });
        },
        scratch);
  }
  for (std::size_t t = 0; t < terminal_count; ++t) {
    const std::size_t c = function.terminals()[t];
    const bool is_client = c == function.service().client_component;
    add_usability_rule(
        UsabilityRule::Kind::terminal, t,
        is_client ? function.components_needed_by_client()
                  : function.components_needed_to_be_usable(c),
        [&, c, is_client](const ComponentStates& up) {
          return is_client ? function.is_client_usable(up)
                           : function.is_up_with_local_dependencies(c, up);
        },
        scratch);
  }
}

/// Computes the BDD level at which each link and terminal is known, and each level's frontier.
void FrontierBddTables::compute_decided_levels_and_frontiers() {
  const std::size_t levels = variable_order.size() + 1;
  rules_by_last_variable.resize(variable_order.size());
  std::vector<std::size_t> decided_level(usability_rules.size(), 0);  // by rule
  for (std::size_t f = 0; f < usability_rules.size(); ++f) {
    if (usability_rules[f].support.empty()) {
      rules_without_variables.push_back(f);
    } else {
      decided_level[f] = usability_rules[f].support.back() + 1;
      rules_by_last_variable[usability_rules[f].support.back()].push_back(f);
    }
  }
  std::vector<std::size_t> needed_until(variable_order.size(),
                                        0);  // by variable: first BDD level that does not read it
  for (std::size_t f = 0; f < usability_rules.size(); ++f) {
    for (const std::size_t p : usability_rules[f].support)
      needed_until[p] = std::max(needed_until[p], decided_level[f]);
  }
  live_variables_by_level.resize(levels);
  for (std::size_t p = 0; p < variable_order.size(); ++p) {
    for (std::size_t level = p + 1; level < needed_until[p]; ++level)
      live_variables_by_level[level].push_back(p);
  }
  first_link_level_by_vertex_.assign(forwarder_vertex_count, levels);
  last_link_level_by_vertex_.assign(forwarder_vertex_count, 0);
  terminal_decided_level.assign(terminal_count, 0);
  terminal_last_link_level.assign(terminal_count, 0);
  for (std::size_t f = 0; f < usability_rules.size(); ++f) {
    if (usability_rules[f].kind == UsabilityRule::Kind::terminal) {
      terminal_decided_level[usability_rules[f].index] = decided_level[f];
      continue;
    }
    const Link& link = links[usability_rules[f].index];
    for (const std::size_t end : {link.end_a, link.end_b}) {
      if (vertex_by_component[end] >= 0) {
        const auto v = static_cast<std::size_t>(vertex_by_component[end]);
        first_link_level_by_vertex_[v] = std::min(first_link_level_by_vertex_[v], decided_level[f]);
        last_link_level_by_vertex_[v] = std::max(last_link_level_by_vertex_[v], decided_level[f]);
      }
      if (terminal_by_component[end] >= 0) {
        std::size_t& last_level =
            terminal_last_link_level[static_cast<std::size_t>(terminal_by_component[end])];
        last_level = std::max(last_level, decided_level[f]);
      }
    }
  }
  frontier_vertices_by_level.resize(levels);
  for (std::size_t v = 0; v < forwarder_vertex_count; ++v) {
    for (std::size_t level = first_link_level_by_vertex_[v]; level < last_link_level_by_vertex_[v];
         ++level) {
      frontier_vertices_by_level[level].push_back(v);
    }
  }
}

/// Lists what each BDD level may change, so the work per BDD node does not grow with the network.
void FrontierBddTables::find_affected_vertices() {
  const std::size_t levels = variable_order.size() + 1;
  affected_vertices_by_level.resize(levels);
  for (std::size_t level = 0; level < levels; ++level) {
    std::vector<std::size_t>& vertices = affected_vertices_by_level[level];
    if (level > 0) vertices = frontier_vertices_by_level[level - 1];
    for (const std::size_t f :
         level == 0 ? rules_without_variables : rules_by_last_variable[level - 1]) {
      if (usability_rules[f].kind == UsabilityRule::Kind::terminal) continue;
      const Link& link = links[usability_rules[f].index];
      for (const std::size_t c : {link.end_a, link.end_b}) {
        if (vertex_by_component[c] >= 0)
          vertices.push_back(static_cast<std::size_t>(vertex_by_component[c]));
      }
    }
    std::sort(vertices.begin(), vertices.end());
    vertices.erase(std::unique(vertices.begin(), vertices.end()), vertices.end());
  }
}

void FrontierBddTables::find_interchangeable_terminals() {
  const std::vector<std::size_t>& classes = function.wiring().symmetry_class_by_component;
  std::map<std::size_t, std::vector<std::size_t>> terminals_by_class;
  for (std::size_t t = 0; t < terminal_count; ++t)
    terminals_by_class[classes[function.terminals()[t]]].push_back(t);
  for (std::size_t level = 0; level < symmetric_terminals_by_level.size(); ++level) {
    for (const auto& [class_id, terminals] : terminals_by_class) {
      std::vector<std::size_t> decided;
      for (const std::size_t t : terminals) {
        if (terminal_decided_level[t] <= level && terminal_last_link_level[t] <= level)
          decided.push_back(t);
      }
      if (decided.size() > 1) symmetric_terminals_by_level[level].push_back(std::move(decided));
    }
  }
}

}  // namespace nines
