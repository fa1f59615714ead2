#include "topologies/structure/graphviz.hpp"

#include <algorithm>
#include <map>
#include <stdexcept>
#include <string_view>

#include <fmt/format.h>

#include "engine/base/text.hpp"
#include "engine/platform/process.hpp"

namespace nines {
namespace {

std::string strip_section_prefix(const std::string& name) {
  return name.substr(name.find(':') + 1);
}

const char* shape_of(const TopologyComponent& component) {
  if (component.has_network_role(NetworkRole::client)) return "ellipse";
  if (component.has_network_role(NetworkRole::forwarder)) return "hexagon";
  if (component.has_network_role(NetworkRole::storage)) return "cylinder";
  return "box";
}

class DotWriter {
 public:
  DotWriter(const Topology& topology, const std::vector<std::size_t>& spofs)
      : topology_(topology), is_spof_(topology.components.size(), 0) {
    for (const std::size_t c : spofs) is_spof_[c] = 1;
  }

  std::string write() {
    out_ = fmt::format("graph {} {{\n", double_quoted(topology_.name));
    out_ +=
        "  graph [fontname=\"sans-serif\", rankdir=LR, compound=true, style=rounded];\n"
        "  node [fontname=\"sans-serif\", fontsize=11, style=filled, fillcolor=white];\n"
        "  edge [fontname=\"sans-serif\", fontsize=9];\n";
    // Each component is drawn inside the cluster of its first failure domain.
    std::map<std::size_t, std::vector<std::size_t>> members_by_domain;
    std::vector<std::size_t> top_level;
    for (std::size_t c = 0; c < topology_.components.size(); ++c) {
      const TopologyComponent& component = topology_.components[c];
      if (component.has_network_role(NetworkRole::link) ||
          component.has_network_role(NetworkRole::stream))
        continue;
      component.failure_domains.empty()
          ? top_level.push_back(c)
          : members_by_domain[component.failure_domains.front()].push_back(c);
    }
    for (const std::size_t c : top_level) add_node_or_cluster(c, members_by_domain, 1);
    add_extra_domain_tags(members_by_domain);
    for (std::size_t l = 0; l < topology_.components.size(); ++l) {
      const TopologyComponent& link = topology_.components[l];
      if (link.link_end_components.size() != 2) continue;
      add_edge(link.link_end_components[0], link.link_end_components[1], is_spof_[l] != 0,
               link.name);
    }
    if (!topology_.has_links()) add_request_edges();
    add_dependency_edges();
    return out_ + "}\n";
  }

 private:
  void add_node_or_cluster(std::size_t c,
                           const std::map<std::size_t, std::vector<std::size_t>>& members_by_domain,
                           std::size_t depth) {
    const TopologyComponent& component = topology_.components[c];
    const std::string indent(2 * depth, ' ');
    const bool is_spof = is_spof_[c] != 0;
    if (component.has_network_role(NetworkRole::domain)) {
      const std::string name = strip_section_prefix(component.name);
      if (members_by_domain.find(c) == members_by_domain.end()) {  // no members: draw a note
        out_ +=
            fmt::format("{}{} [shape=note, label={}{}];\n", indent, double_quoted(component.name),
                        double_quoted(is_spof ? name + " (SPOF)" : name),
                        is_spof ? ", penwidth=2.5, color=\"#c62828\", fillcolor=\"#ffebee\""
                                : ", color=\"#90a4ae\"");
        return;
      }
      out_ += fmt::format("{}subgraph {} {{\n{}  label={}; {}\n", indent,
                          double_quoted("cluster " + name), indent,
                          double_quoted(is_spof ? name + " (SPOF)" : name),
                          is_spof ? "color=\"#c62828\"; penwidth=2.5;" : "color=\"#90a4ae\";");
      for (const std::size_t member : members_by_domain.at(c))
        add_node_or_cluster(member, members_by_domain, depth + 1);
      out_ += indent + "}\n";
      return;
    }
    // Mark a SPOF by colour, line weight and label.
    out_ += fmt::format(
        "{}{} [shape={}{}];\n", indent, double_quoted(component.name), shape_of(component),
        is_spof ? fmt::format(", penwidth=2.5, color=\"#c62828\", fillcolor=\"#ffebee\", label={}",
                              double_quoted(component.name + " (SPOF)"))
                : "");
  }

  /// Clusters cannot overlap, so each domain after a component's first is drawn as a tag node with
  /// a dotted edge to the component. A domain may have both a cluster and a tag.
  void add_extra_domain_tags(
      const std::map<std::size_t, std::vector<std::size_t>>& members_by_domain) {
    std::vector<std::uint8_t> has_tag(topology_.components.size(), 0);
    for (std::size_t c = 0; c < topology_.components.size(); ++c) {
      const TopologyComponent& component = topology_.components[c];
      if (component.has_network_role(NetworkRole::link)) continue;
      for (std::size_t i = 1; i < component.failure_domains.size(); ++i) {
        const std::size_t d = component.failure_domains[i];
        const std::string tag = topology_.components[d].name;
        if (members_by_domain.find(d) != members_by_domain.end() && has_tag[d] == 0) {
          has_tag[d] = 1;
          out_ += fmt::format("  {} [shape=note, label={}, color=\"{}\"];\n", double_quoted(tag),
                              double_quoted(strip_section_prefix(tag)),
                              is_spof_[d] != 0 ? "#c62828" : "#90a4ae");
        }
        out_ +=
            fmt::format("  {} -- {} [style=dotted, color=\"{}\"];\n", double_quoted(tag),
                        double_quoted(component.name), is_spof_[d] != 0 ? "#c62828" : "#90a4ae");
      }
    }
  }

  void add_edge(std::size_t a, std::size_t b, bool is_spof, const std::string& name) {
    out_ += fmt::format(
        "  {} -- {}{};\n", double_quoted(topology_.components[a].name),
        double_quoted(topology_.components[b].name),
        is_spof ? fmt::format(" [color=\"#c62828\", penwidth=2.5, label={}]",
                              double_quoted(name + " (SPOF)"))
                : fmt::format(" [label={}, fontcolor=\"#78909c\"]", double_quoted(name)));
  }

  void collect_leaf_components(std::size_t g, std::vector<std::size_t>& out) const {
    for (const ComponentOrGroupRef ref : topology_.groups[g].members) {
      if (ref.is_group) {
        collect_leaf_components(ref.index, out);
      } else if (std::ranges::find(out, ref.index) == out.end()) {
        out.push_back(ref.index);
      }
    }
  }

  /// Draws the dependencies of components, groups and services as dashed edges.
  void add_dependency_edges() {
    const auto add_edges = [&](std::size_t dependant, const std::vector<AnyOfDependency>& clauses) {
      for (const AnyOfDependency& clause : clauses) {
        for (const ComponentOrGroupRef ref : clause) {
          std::vector<std::size_t> needed{ref.index};
          if (ref.is_group) {
            needed.clear();
            collect_leaf_components(ref.index, needed);
          }
          for (const std::size_t c : needed) {
            if (!topology_.components[c].is_network_node()) continue;
            if (std::ranges::count(topology_.components[dependant].link_end_components, c) > 0)
              continue;  // the link itself is drawn
            out_ += fmt::format("  {} -- {} [style=dashed, color=\"#78909c\"];\n",
                                double_quoted(topology_.components[dependant].name),
                                double_quoted(topology_.components[c].name));
          }
        }
      }
    };
    for (std::size_t c = 0; c < topology_.components.size(); ++c) {
      if (!topology_.components[c].has_network_role(NetworkRole::domain))
        add_edges(c, topology_.components[c].dependencies);
    }
    for (std::size_t g = 0; g < topology_.groups.size(); ++g) {
      std::vector<std::size_t> members;
      if (!topology_.groups[g].dependencies.empty()) collect_leaf_components(g, members);
      for (const std::size_t member : members) add_edges(member, topology_.groups[g].dependencies);
    }
    for (const TopologyService& service : topology_.services)
      add_edges(service.client_component, service.dependencies);
  }

  /// Draws edges between consecutive steps of each service, for a topology without links.
  void add_request_edges() {
    std::vector<std::pair<std::size_t, std::size_t>> drawn;
    for (const TopologyService& service : topology_.services) {
      for (const RequestPath& path : service.paths) {
        std::vector<std::size_t> previous_step{service.client_component};
        std::vector<RequestStep> steps = path.steps;
        if (path.queue) {
          steps.insert(steps.end(), path.queue->downstream_steps.begin(),
                       path.queue->downstream_steps.end());
        }
        for (const RequestStep& step : steps) {
          std::vector<std::size_t> current_step;
          for (const std::size_t g : step.groups) collect_leaf_components(g, current_step);
          for (const std::size_t a : previous_step) {
            for (const std::size_t b : current_step) {
              if (a == b || std::ranges::count(drawn, std::pair(a, b)) > 0) continue;
              drawn.emplace_back(a, b);
              add_edge(a, b, false, "");
            }
          }
          previous_step = std::move(current_step);
        }
      }
    }
  }

  const Topology& topology_;
  std::vector<std::uint8_t> is_spof_;
  std::string out_;
};

}  // namespace

std::string format_dot(const Topology& topology, const std::vector<std::size_t>& spofs) {
  return DotWriter(topology, spofs).write();
}

std::string render_svg(const std::string& dot) {
  const std::optional<std::string> program = platform::find_program_on_path("dot");
  if (!program) {
    throw std::runtime_error(
        "cannot load Graphviz: its program `dot` is not on the PATH\n"
        "hint: install the package graphviz, or use --dot to print the diagram as text");
  }
  const std::optional<std::string> svg = platform::read_program_output(*program, "-Tsvg", dot);
  if (!svg) throw std::runtime_error(*program + ": Graphviz could not draw the diagram");
  return *svg;
}

}  // namespace nines
