#include "topologies/structure/frontier_plan.hpp"

#include <algorithm>
#include <map>
#include <numeric>

#include "engine/solve/combine.hpp"

namespace nines {
namespace {

constexpr std::size_t kMaxSupportSize = 20;

}  // namespace

FrontierPlan::FrontierPlan(const StructureFunction& structure_function,
                           const std::vector<std::size_t>& elements)
    : function(structure_function), topology(structure_function.topology()) {
  order_variables(elements);
  build_rules();
  compute_live_ranges();
  interchangeable_terminals.resize(variable_order.size() + 1);
  find_pool();
  if (!pool) find_interchangeable_terminals();
  find_affected_by_level();
}

/// Orders the elements by breadth-first search from the client. A component comes with its domains,
/// a link once both ends are expanded, and a single-homed endpoint as soon as it is discovered.
void FrontierPlan::order_variables(const std::vector<std::size_t>& elements) {
  const std::size_t n = topology.components.size();
  std::vector<std::uint8_t> is_element(n, 0);
  for (const std::size_t e : elements) is_element[e] = 1;
  position_of.assign(n, -1);
  const auto append = [&](std::size_t c) {
    if (is_element[c] == 0 || position_of[c] >= 0) return;
    position_of[c] = static_cast<std::int64_t>(variable_order.size());
    variable_order.push_back(c);
  };
  const auto append_all = [&](const std::vector<std::size_t>& components) {
    for (const std::size_t c : components) append(c);
  };
  std::vector<std::uint8_t> discovered(n, 0);
  std::vector<std::uint8_t> expanded(n, 0);
  std::vector<std::size_t> start_nodes{function.service().client};
  // covers terminals without links
  for (const std::size_t terminal : function.terminals()) start_nodes.push_back(terminal);
  append_all(function.client_support());
  const std::size_t start_count = start_nodes.size();
  std::vector<std::size_t> walk;
  for (std::size_t root = 0; root < start_count; ++root) {
    if (discovered[start_nodes[root]] != 0) continue;
    discovered[start_nodes[root]] = 1;
    std::vector<std::size_t> queue{start_nodes[root]};
    for (std::size_t i = 0; i < queue.size(); ++i) {
      const std::size_t c = queue[i];
      expanded[c] = 1;
      append_all(function.usable_support(c));
      for (const std::size_t l : function.wiring().links_by_component[c]) {
        if (!function.is_carrier(l)) continue;
        const std::vector<std::size_t>& ends = topology.components[l].link_ends;
        const std::size_t other = ends[0] == c ? ends[1] : ends[0];
        const bool is_leaf = !function.is_forwarder(other) &&
                             function.wiring().links_by_component[other].size() == 1;
        if (discovered[other] == 0 && is_leaf) {  // place it now to keep the frontier small
          discovered[other] = 1;
          append_all(function.usable_support(other));
          append_all(function.usable_support(l));
        } else if (discovered[other] == 0) {
          discovered[other] = 1;
          queue.push_back(other);
        } else if (expanded[other] != 0) {
          append_all(function.usable_support(l));
        }
      }
    }
  }
}

void FrontierPlan::add_rule(UsabilityRule::Kind kind, std::size_t index,
                            const std::vector<std::size_t>& components,
                            const std::function<bool(const ComponentStates&)>& predicate,
                            ComponentStates& up) {
  UsabilityRule rule;
  rule.kind = kind;
  rule.index = index;
  for (const std::size_t c : components) {
    if (position_of[c] >= 0) rule.support.push_back(static_cast<std::size_t>(position_of[c]));
  }
  std::sort(rule.support.begin(), rule.support.end());
  rule.support.erase(std::unique(rule.support.begin(), rule.support.end()), rule.support.end());
  if (rule.support.size() > kMaxSupportSize) {
    throw TooManyCombinations("a component that depends on more than 20 others");
  }
  for (std::size_t assignment = 0; assignment < std::size_t{1} << rule.support.size();
       ++assignment) {
    for (std::size_t i = 0; i < rule.support.size(); ++i) {
      up[variable_order[rule.support[i]]] = static_cast<std::uint8_t>(assignment >> i & 1U);
    }
    rule.truth_table.push_back(predicate(up) ? 1 : 0);
  }
  for (const std::size_t p : rule.support) up[variable_order[p]] = 1;
  rules.push_back(std::move(rule));
}

void FrontierPlan::build_rules() {
  const std::size_t n = topology.components.size();
  terminal_count = function.terminals().size();
  vertex_of.assign(n, -1);
  terminal_of.assign(n, -1);
  for (std::size_t t = 0; t < terminal_count; ++t) {
    const std::size_t terminal = function.terminals()[t];
    terminal_of[terminal] = static_cast<std::int32_t>(t);
    const bool has_links = !function.wiring().links_by_component[terminal].empty();
    terminal_needs_link.push_back(has_links && terminal != function.service().client ? 1 : 0);
  }
  for (std::size_t c = 0; c < n; ++c) {
    if (function.is_forwarder(c)) vertex_of[c] = static_cast<std::int32_t>(vertex_count++);
  }
  const auto concatenate = [](std::vector<std::size_t> a, const std::vector<std::size_t>& b) {
    a.insert(a.end(), b.begin(), b.end());
    return a;
  };
  ComponentStates scratch(n, 1);
  for (const std::size_t l : function.carriers()) {
    const std::vector<std::size_t>& ends = topology.components[l].link_ends;
    if (ends.size() != 2) continue;
    const std::size_t index = links.size();
    links.push_back({l, ends[0], ends[1]});
    std::vector<std::size_t> support = function.usable_support(l);
    for (const std::size_t end : ends) {
      if (function.is_forwarder(end)) support = concatenate(support, function.working_support(end));
    }
    add_rule(
        UsabilityRule::Kind::link, index, support,
        [&, l, ends](const ComponentStates& up) {
          return function.is_usable(l, up) &&
                 std::all_of(ends.begin(), ends.end(), [&](std::size_t end) {
                   return !function.is_forwarder(end) || function.is_working(end, up);
                 });
        },
        scratch);
  }
  for (std::size_t t = 0; t < terminal_count; ++t) {
    const std::size_t c = function.terminals()[t];
    const bool is_client = c == function.service().client;
    add_rule(
        UsabilityRule::Kind::terminal, t,
        is_client ? function.client_support() : function.usable_support(c),
        [&, c, is_client](const ComponentStates& up) {
          return is_client ? function.is_client_usable(up) : function.is_usable(c, up);
        },
        scratch);
  }
}

/// Computes the level at which each rule is decided, and the levels that must track each vertex.
void FrontierPlan::compute_live_ranges() {
  const std::size_t levels = variable_order.size() + 1;
  rules_by_position.resize(variable_order.size());
  std::vector<std::size_t> decided_level(rules.size(), 0);  // by rule
  for (std::size_t f = 0; f < rules.size(); ++f) {
    if (rules[f].support.empty()) {
      initial_rules.push_back(f);
    } else {
      decided_level[f] = rules[f].support.back() + 1;
      rules_by_position[rules[f].support.back()].push_back(f);
    }
  }
  std::vector<std::size_t> needed_until(variable_order.size(),
                                        0);  // first level that no longer needs the element
  for (std::size_t f = 0; f < rules.size(); ++f) {
    for (const std::size_t p : rules[f].support)
      needed_until[p] = std::max(needed_until[p], decided_level[f]);
  }
  live_elements.resize(levels);
  for (std::size_t p = 0; p < variable_order.size(); ++p) {
    for (std::size_t level = p + 1; level < needed_until[p]; ++level)
      live_elements[level].push_back(p);
  }
  first_link_level_.assign(vertex_count, levels);
  last_link_level_.assign(vertex_count, 0);
  terminal_decided_level.assign(terminal_count, 0);
  terminal_last_link_level.assign(terminal_count, 0);
  for (std::size_t f = 0; f < rules.size(); ++f) {
    if (rules[f].kind == UsabilityRule::Kind::terminal) {
      terminal_decided_level[rules[f].index] = decided_level[f];
      continue;
    }
    Link& link = links[rules[f].index];
    link.decided_level = decided_level[f];
    for (const std::size_t end : {link.end_a, link.end_b}) {
      if (vertex_of[end] >= 0) {
        const auto v = static_cast<std::size_t>(vertex_of[end]);
        first_link_level_[v] = std::min(first_link_level_[v], decided_level[f]);
        last_link_level_[v] = std::max(last_link_level_[v], decided_level[f]);
      }
      if (terminal_of[end] >= 0) {
        std::size_t& last_level =
            terminal_last_link_level[static_cast<std::size_t>(terminal_of[end])];
        last_level = std::max(last_level, decided_level[f]);
      }
    }
  }
  frontier_vertices.resize(levels);
  for (std::size_t v = 0; v < vertex_count; ++v) {
    for (std::size_t level = first_link_level_[v]; level < last_link_level_[v]; ++level) {
      frontier_vertices[level].push_back(v);
    }
  }
}

/// Lists what each level may change, so that the cost of a step does not grow with the network.
void FrontierPlan::find_affected_by_level() {
  const std::size_t levels = variable_order.size() + 1;
  affected_vertices.resize(levels);
  affected_terminals.resize(levels);
  std::vector<std::size_t> all_terminals(terminal_count);
  std::iota(all_terminals.begin(), all_terminals.end(), std::size_t{0});
  for (std::size_t level = 0; level < levels; ++level) {
    std::vector<std::size_t>& vertices = affected_vertices[level];
    std::vector<std::size_t>& terminals = affected_terminals[level];
    if (level > 0) vertices = frontier_vertices[level - 1];
    if (pool && level > 0) terminals = pool->tracked_terminals[level - 1];
    for (const std::size_t f : level == 0 ? initial_rules : rules_by_position[level - 1]) {
      if (rules[f].kind == UsabilityRule::Kind::terminal) {
        terminals.push_back(rules[f].index);
        continue;
      }
      const Link& link = links[rules[f].index];
      for (const std::size_t c : {link.end_a, link.end_b}) {
        if (vertex_of[c] >= 0) vertices.push_back(static_cast<std::size_t>(vertex_of[c]));
        if (terminal_of[c] >= 0) terminals.push_back(static_cast<std::size_t>(terminal_of[c]));
      }
    }
    if (!pool) terminals = all_terminals;
    for (std::vector<std::size_t>* const list : {&vertices, &terminals}) {
      std::sort(list->begin(), list->end());
      list->erase(std::unique(list->begin(), list->end()), list->end());
    }
  }
}

void FrontierPlan::find_pool() {
  constexpr std::size_t kPoolThreshold = 64;
  const std::optional<std::size_t> group = function.sole_group();
  if (!group || terminal_count <= kPoolThreshold) return;
  const std::vector<EntityRef>& members = topology.groups[*group].members;
  const std::vector<int> votes = function.member_votes(*group);
  MemberPool new_pool;
  new_pool.client_terminal = static_cast<std::size_t>(terminal_of[function.service().client]);
  new_pool.required_votes = function.required_count(
      *group, function.service().paths[0].request_class == RequestClass::reads);
  new_pool.votes.assign(terminal_count, 0);
  for (std::size_t m = 0; m < members.size(); ++m) {
    const auto terminal = static_cast<std::size_t>(terminal_of[members[m].index]);
    if (terminal_needs_link[terminal] == 0) return;  // the client itself, or a member without links
    new_pool.votes[terminal] = static_cast<std::uint32_t>(votes[m]);
  }
  // by terminal: first level that knows anything about it
  std::vector<std::size_t> first_level = terminal_decided_level;
  for (const Link& link : links) {
    for (const std::size_t c : {link.end_a, link.end_b}) {
      if (terminal_of[c] < 0) continue;
      std::size_t& level_so_far = first_level[static_cast<std::size_t>(terminal_of[c])];
      level_so_far = std::min(level_so_far, link.decided_level);
    }
  }
  const std::size_t levels = variable_order.size() + 1;
  new_pool.tracked_terminals.resize(levels);
  new_pool.folded_terminals.resize(levels);
  new_pool.undecided_votes.assign(levels, 0);
  for (std::size_t t = 0; t < terminal_count; ++t) {
    const std::size_t c = function.terminals()[t];
    const bool is_single_homed =
        function.wiring().links_by_component[c].size() == 1 && !function.is_forwarder(c);
    const std::size_t decided_level =
        std::max(terminal_decided_level[t], terminal_last_link_level[t]);
    const bool is_foldable = is_single_homed && t != new_pool.client_terminal;
    // suffix sums follow below
    if (first_level[t] > 0) new_pool.undecided_votes[first_level[t] - 1] += new_pool.votes[t];
    for (std::size_t level = first_level[t]; level < (is_foldable ? decided_level : levels);
         ++level) {
      new_pool.tracked_terminals[level].push_back(t);
    }
    if (is_foldable) new_pool.folded_terminals[decided_level].push_back(t);
  }
  for (std::size_t level = levels; level-- > 1;) {
    new_pool.undecided_votes[level - 1] += new_pool.undecided_votes[level];
  }
  pool = std::move(new_pool);
}

void FrontierPlan::find_interchangeable_terminals() {
  const std::vector<std::size_t>& classes = function.wiring().symmetry_class;
  std::map<std::size_t, std::vector<std::size_t>> terminals_by_class;
  for (std::size_t t = 0; t < terminal_count; ++t)
    terminals_by_class[classes[function.terminals()[t]]].push_back(t);
  for (std::size_t level = 0; level < interchangeable_terminals.size(); ++level) {
    for (const auto& [class_id, terminals] : terminals_by_class) {
      std::vector<std::size_t> decided;
      for (const std::size_t t : terminals) {
        if (terminal_decided_level[t] <= level && terminal_last_link_level[t] <= level)
          decided.push_back(t);
      }
      if (decided.size() > 1) interchangeable_terminals[level].push_back(std::move(decided));
    }
  }
}

}  // namespace nines
