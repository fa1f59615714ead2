#include "models/serving/large/service_callees.hpp"

#include <algorithm>
#include <cstddef>
#include <vector>

namespace nines {
namespace {

class CalleeFinder {
 public:
  explicit CalleeFinder(const ServingGraph& graph) : graph_(graph) {}

  std::optional<Callees> find(const ServingGraph::Route& route) {
    std::set<int> route_leaves;
    add_new(with_calls({}, route.called_dependencies));
    for (const ServingGraph::RouteStep& step : route.steps) {
      std::optional<Callees> of_step;
      for (const int g : step.groups) {
        if (step.kind != ServingGraph::RouteStep::Kind::any) of_step.reset();
        visit_leaves({-1, g}, {}, of_step, route_leaves);
        add_new(*of_step);
      }
    }
    Callees off_route;
    while (!pending_.empty()) {
      const std::pair<int, int> callee = pending_.back();
      pending_.pop_back();
      std::optional<Callees> nested;
      std::set<int> leaves;
      visit_leaves(callee, {}, nested, leaves);
      add_new(*nested);
      const auto is_on_route = [&](int v) { return route_leaves.contains(v); };
      if (std::ranges::none_of(leaves, is_on_route)) {
        off_route.insert(callee);
      } else if (!nested->empty() && !is_step_of(route, callee.second)) {
        is_uniform_ = false;  // no stage would tell whether it makes its calls
      } else {
        is_uniform_ = is_uniform_ && std::ranges::all_of(leaves, is_on_route);
      }
    }
    return is_uniform_ ? std::optional(std::move(off_route)) : std::nullopt;
  }

 private:
  static bool is_step_of(const ServingGraph::Route& route, int group) {
    return std::ranges::any_of(route.steps, [&](const ServingGraph::RouteStep& step) {
      return std::ranges::count(step.groups, group) > 0;
    });
  }

  Callees with_calls(Callees callees, const std::vector<ServingGraph::AnyOf>& calls) {
    for (const ServingGraph::AnyOf& alternatives : calls) {
      is_uniform_ = is_uniform_ && alternatives.size() == 1;
      callees.emplace(alternatives.front().vertex, alternatives.front().group);
    }
    return callees;
  }

  /// Adds the leaves of `caller` to `leaves`, and checks that they all have the callees `common`,
  /// which the first leaf sets. The groups around `caller` call `inherited`.
  void visit_leaves(std::pair<int, int> caller, const Callees& inherited,
                    std::optional<Callees>& common, std::set<int>& leaves) {
    if (const int v = caller.first; v >= 0) {
      leaves.insert(v);
      const Callees callees =
          with_calls(inherited, graph_.vertices[static_cast<std::size_t>(v)].called_dependencies);
      if (!common) common = callees;
      is_uniform_ = is_uniform_ && callees == *common;
      return;
    }
    const ServingGraph::Group& group = graph_.groups[static_cast<std::size_t>(caller.second)];
    const Callees callees = with_calls(inherited, group.called_dependencies);
    for (const ServingGraph::Member& member : group.members)
      visit_leaves({member.vertex, member.group}, callees, common, leaves);
  }

  void add_new(const Callees& callees) {
    for (const std::pair<int, int>& callee : callees) {
      if (found_.insert(callee).second) pending_.push_back(callee);
    }
  }

  const ServingGraph& graph_;
  Callees found_;
  std::vector<std::pair<int, int>> pending_;
  bool is_uniform_ = true;
};

}  // namespace

std::optional<Callees> callees_of_every_request(const ServingGraph& graph,
                                                const ServingGraph::Route& route) {
  return CalleeFinder(graph).find(route);
}

}  // namespace nines
