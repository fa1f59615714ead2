#include "topologies/structure/draw.hpp"

#include <algorithm>
#include <map>
#include <stdexcept>
#include <string_view>
#include <type_traits>

#include <fmt/format.h>
#include <graphviz/gvc.h>

#include "engine/base/text.hpp"

namespace nines {
namespace {

std::string without_section(const std::string& name) { return name.substr(name.find(':') + 1); }

const char* shape_of(const TopologyComponent& component) {
  if (component.is(Part::client)) return "ellipse";
  if (component.is(Part::forwarder)) return "hexagon";
  if (component.is(Part::storage)) return "cylinder";
  return "box";
}

class Drawing {
 public:
  Drawing(const Topology& topology, const std::vector<std::size_t>& marked)
      : topology_(topology), marked_(topology.components.size(), 0) {
    for (const std::size_t c : marked) marked_[c] = 1;
  }

  std::string text() {
    out_ = fmt::format("graph {} {{\n", in_quotes(topology_.name));
    out_ +=
        "  graph [fontname=\"sans-serif\", rankdir=LR, compound=true, style=rounded];\n"
        "  node [fontname=\"sans-serif\", fontsize=11, style=filled, fillcolor=white];\n"
        "  edge [fontname=\"sans-serif\", fontsize=9];\n";
    std::map<std::size_t, std::vector<std::size_t>> inside;  // by domain, drawn in its first one
    std::vector<std::size_t> outside;
    for (std::size_t c = 0; c < topology_.components.size(); ++c) {
      const TopologyComponent& component = topology_.components[c];
      if (component.is(Part::link) || component.is(Part::stream)) continue;
      component.domains.empty() ? outside.push_back(c)
                                : inside[component.domains.front()].push_back(c);
    }
    for (const std::size_t c : outside) add(c, inside, 1);
    add_other_domains(inside);
    for (std::size_t l = 0; l < topology_.components.size(); ++l) {
      const TopologyComponent& link = topology_.components[l];
      if (link.between.size() != 2) continue;
      add_edge(link.between[0], link.between[1], marked_[l] != 0, link.name);
    }
    if (!topology_.networked()) add_chains();
    add_needs();
    return out_ + "}\n";
  }

 private:
  void add(std::size_t c, const std::map<std::size_t, std::vector<std::size_t>>& inside,
           std::size_t depth) {
    const TopologyComponent& component = topology_.components[c];
    const std::string indent(2 * depth, ' ');
    const bool spof = marked_[c] != 0;
    if (component.is(Part::domain)) {
      const std::string name = without_section(component.name);
      if (inside.find(c) == inside.end()) {  // it surrounds nothing: a tag, tied to what is in it
        out_ += fmt::format("{}{} [shape=note, label={}{}];\n", indent, in_quotes(component.name),
                            in_quotes(spof ? name + " (SPOF)" : name),
                            spof ? ", penwidth=2.5, color=\"#c62828\", fillcolor=\"#ffebee\""
                                 : ", color=\"#90a4ae\"");
        return;
      }
      out_ +=
          fmt::format("{}subgraph {} {{\n{}  label={}; {}\n", indent, in_quotes("cluster " + name),
                      indent, in_quotes(spof ? name + " (SPOF)" : name),
                      spof ? "color=\"#c62828\"; penwidth=2.5;" : "color=\"#90a4ae\";");
      for (const std::size_t member : inside.at(c)) add(member, inside, depth + 1);
      out_ += indent + "}\n";
      return;
    }
    // In colour, in weight and in words.
    out_ += fmt::format(
        "{}{} [shape={}{}];\n", indent, in_quotes(component.name), shape_of(component),
        spof ? fmt::format(", penwidth=2.5, color=\"#c62828\", fillcolor=\"#ffebee\", label={}",
                           in_quotes(component.name + " (SPOF)"))
             : "");
  }

  /// Boxes do not cross: who is in further domains is tied to a tag of each, with dots. A domain
  /// with a box of its own gets a tag beside it.
  void add_other_domains(const std::map<std::size_t, std::vector<std::size_t>>& inside) {
    std::vector<std::uint8_t> tagged(topology_.components.size(), 0);
    for (std::size_t c = 0; c < topology_.components.size(); ++c) {
      const TopologyComponent& component = topology_.components[c];
      if (component.is(Part::link)) continue;
      for (std::size_t i = 1; i < component.domains.size(); ++i) {
        const std::size_t d = component.domains[i];
        const std::string tag = topology_.components[d].name;
        if (inside.find(d) != inside.end() && tagged[d] == 0) {
          tagged[d] = 1;
          out_ +=
              fmt::format("  {} [shape=note, label={}, color=\"{}\"];\n", in_quotes(tag),
                          in_quotes(without_section(tag)), marked_[d] != 0 ? "#c62828" : "#90a4ae");
        }
        out_ += fmt::format("  {} -- {} [style=dotted, color=\"{}\"];\n", in_quotes(tag),
                            in_quotes(component.name), marked_[d] != 0 ? "#c62828" : "#90a4ae");
      }
    }
  }

  void add_edge(std::size_t a, std::size_t b, bool spof, const std::string& name) {
    out_ += fmt::format("  {} -- {}{};\n", in_quotes(topology_.components[a].name),
                        in_quotes(topology_.components[b].name),
                        spof ? fmt::format(" [color=\"#c62828\", penwidth=2.5, label={}]",
                                           in_quotes(name + " (SPOF)"))
                             : fmt::format(" [label={}, fontcolor=\"#78909c\"]", in_quotes(name)));
  }

  void leaves(std::size_t g, std::vector<std::size_t>& out) const {
    for (const Ref ref : topology_.groups[g].members) {
      if (ref.group) {
        leaves(ref.index, out);
      } else if (std::ranges::find(out, ref.index) == out.end()) {
        out.push_back(ref.index);
      }
    }
  }

  /// What somebody needs besides, with dashes.
  void add_needs() {
    const auto add_all = [&](std::size_t who, const std::vector<Clause>& clauses) {
      for (const Clause& clause : clauses) {
        for (const Ref ref : clause) {
          std::vector<std::size_t> needed{ref.index};
          if (ref.group) {
            needed.clear();
            leaves(ref.index, needed);
          }
          for (const std::size_t c : needed) {
            if (!topology_.components[c].in_graph()) continue;
            out_ += fmt::format("  {} -- {} [style=dashed, color=\"#78909c\"];\n",
                                in_quotes(topology_.components[who].name),
                                in_quotes(topology_.components[c].name));
          }
        }
      }
    };
    for (std::size_t c = 0; c < topology_.components.size(); ++c) {
      if (!topology_.components[c].is(Part::domain)) add_all(c, topology_.components[c].needs);
    }
    for (std::size_t g = 0; g < topology_.groups.size(); ++g) {
      std::vector<std::size_t> members;
      if (!topology_.groups[g].needs.empty()) leaves(g, members);
      for (const std::size_t member : members) add_all(member, topology_.groups[g].needs);
    }
    for (const TopologyService& service : topology_.services) add_all(service.from, service.needs);
  }

  /// Without links the chains of the services say who talks to whom.
  void add_chains() {
    std::vector<std::pair<std::size_t, std::size_t>> drawn;
    for (const TopologyService& service : topology_.services) {
      for (const TopologyPath& path : service.paths) {
        std::vector<std::size_t> before{service.from};
        std::vector<TopologyStep> steps = path.steps;
        if (path.queue) {
          steps.insert(steps.end(), path.queue->behind.begin(), path.queue->behind.end());
        }
        for (const TopologyStep& step : steps) {
          std::vector<std::size_t> here;
          for (const std::size_t g : step.groups) leaves(g, here);
          for (const std::size_t a : before) {
            for (const std::size_t b : here) {
              if (a == b || std::ranges::count(drawn, std::pair(a, b)) > 0) continue;
              drawn.emplace_back(a, b);
              add_edge(a, b, false, "");
            }
          }
          before = std::move(here);
        }
      }
    }
  }

  const Topology& topology_;
  std::vector<std::uint8_t> marked_;
  std::string out_;
};

}  // namespace

std::string dot_of(const Topology& topology, const std::vector<std::size_t>& marked) {
  return Drawing(topology, marked).text();
}

namespace {

/// The names of a drawing, numbered as they come. Graphviz by itself takes for a number where in
/// memory a name stands, and orders boxes by that: one text would have several layouts.
struct Names {
  graph_t* graph;
  std::map<std::string, IDTYPE> numbers = {};
  std::vector<char*> texts = {nullptr};  ///< by number; null: it has none
};

long number_of(void* state, int, char* text, IDTYPE* number, int create) {
  Names& names = *static_cast<Names*>(state);
  if (text != nullptr) {
    const auto known = names.numbers.find(text);
    if (known != names.numbers.end()) {
      *number = known->second;
      return 1;
    }
    if (create == 0) return 0;
    names.numbers[text] = names.texts.size();
  }
  *number = names.texts.size();
  names.texts.push_back(text == nullptr ? nullptr : agstrdup(names.graph, text));
  return 1;
}

int read_some(void* rest, char* into, int most) {
  auto& text = *static_cast<std::string_view*>(rest);
  const std::size_t count = text.copy(into, static_cast<std::size_t>(most));
  text.remove_prefix(count);
  return static_cast<int>(count);
}

/// Null if it is no drawing.
graph_t* read_drawing(std::string_view dot) {
  static Agiddisc_t by_order = AgIdDisc;
  static Agiodisc_t from_text = AgIoDisc;
  static Agdisc_t how = AgDefaultDisc;
  by_order.open = [](graph_t* graph, Agdisc_t*) -> void* { return new Names{graph}; };
  by_order.map = number_of;
  by_order.free = [](void*, int, IDTYPE) {};  // all names go with the drawing
  by_order.print = [](void* names, int, IDTYPE number) {
    return static_cast<Names*>(names)->texts[number];
  };
  by_order.close = [](void* names) { delete static_cast<Names*>(names); };
  from_text.afread = read_some;
  how.id = &by_order;
  how.io = &from_text;
  return agread(&dot, &how);
}

/// A drawing that Graphviz has laid out.
class LaidOut {
 public:
  explicit LaidOut(const std::string& dot) : context_(gvContext()) {
    graph_ = read_drawing(dot);
    if (graph_ == nullptr) throw std::runtime_error("graphviz cannot read the drawing");
  }
  ~LaidOut() {
    if (done_) gvFreeLayout(context_, graph_);
    if (graph_ != nullptr) agclose(graph_);
    gvFreeContext(context_);
  }
  LaidOut(const LaidOut&) = delete;
  LaidOut& operator=(const LaidOut&) = delete;

  void lay_out() {
    if (gvLayout(context_, graph_, "dot") != 0) {
      throw std::runtime_error("graphviz cannot lay the drawing out");
    }
    done_ = true;
  }
  GVC_t* context() { return context_; }
  graph_t* graph() { return graph_; }

 private:
  GVC_t* context_;
  graph_t* graph_ = nullptr;
  bool done_ = false;
};

}  // namespace

std::string svg_of(const std::string& dot) {
  LaidOut drawing(dot);
  drawing.lay_out();
  char* data = nullptr;
  // Graphviz 13 counts in size_t, those before it in unsigned.
  using Length = std::conditional_t<std::is_invocable_v<decltype(gvRenderData)*, GVC_t*, graph_t*,
                                                        const char*, char**, unsigned*>,
                                    unsigned, std::size_t>;
  Length length = 0;
  const int failed = gvRenderData(drawing.context(), drawing.graph(), "svg", &data, &length);
  std::string svg = failed == 0 ? std::string(data, length) : "";
  if (data != nullptr) gvFreeRenderData(data);
  if (failed != 0) throw std::runtime_error("graphviz cannot draw SVG");
  return svg;
}

}  // namespace nines
