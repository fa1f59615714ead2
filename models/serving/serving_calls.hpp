// Third pass: accounts for requests that fail in a dependency (`depends_on`) rather than on the
// route.
#pragma once

#include <algorithm>
#include <cstddef>
#include <utility>
#include <vector>

#include "models/serving/serving_flows.hpp"

namespace nines {

/// Each dependency counts once, however many callers it has, as it would in an `all` step.
/// Dependencies receive no load: capacity matters only on a route.
struct DependencyCallPass : FlowPass {
  /// Reduces the served rates in `flows` by the requests that fail in their dependencies.
  void subtract_dependency_errors() {
    callees_.assign(graph->groups.size() + graph->vertices.size(), {});
    shares_.clear();
    for (std::size_t r = 0; r < flows.size(); ++r) {
      if (flows[r].served_per_s > 0) flows[r].served_per_s *= call_success_share(r);
    }
  }

 private:
  /// A share of requests, for a vertex or for a callee. Callees are numbered groups first.
  struct Share {
    int id = 0;
    double share = 0.0;
  };
  /// The part of `shares_` that holds the serving members of a group, sorted by vertex.
  struct MemberShares {
    std::size_t begin = 0;
    std::size_t end = 0;
    bool empty() const { return begin == end; }
  };
  struct Callee {
    bool has_members = false;  ///< `members` and `error_share` have been computed
    MemberShares members;      ///< empty if the callee is down
    double error_share = 0.0;  ///< share of the calls that fail
    double share = 0.0;        ///< share of the current route's requests that call it
  };

  /// Adds `share` for `id` to the sorted list that extends from `begin` to the end of `list`.
  static void add_share(std::vector<Share>& list, std::size_t begin, int id, double share) {
    std::size_t i = list.size();
    while (i > begin && list[i - 1].id > id) --i;
    if (i > begin && list[i - 1].id == id) {
      list[i - 1].share += share;
    } else {
      list.insert(list.begin() + static_cast<std::ptrdiff_t>(i), {id, share});
    }
  }

  int group_count() const { return static_cast<int>(graph->groups.size()); }

  /// Returns the share of the requests of route `r` that its dependencies answer correctly.
  double call_success_share(std::size_t r) {
    const Route& route = graph->routes[r];
    called_.clear();
    split_calls_among_alternatives(route.called_dependencies, 1.0, 0);
    record_transitive_calls(0);
    const StepGroup* groups = step_groups_of(r);
    for (const RouteStep& step : route.steps) {
      const bool is_any = step.kind == RouteStep::Kind::any;
      double available = is_any ? 0.0 : 1.0;
      for (std::size_t k = 0; is_any && k < step.groups.size(); ++k)
        available += add_member_shares(groups[k].split).empty() ? 0.0 : 1.0;
      for (std::size_t k = 0; k < step.groups.size(); ++k) {
        if (tables->group_makes_calls[to_index(step.groups[k])] == 0) continue;
        const MemberShares members = add_member_shares(groups[k].split);
        if (!members.empty()) add_group_calls(step.groups[k], members, 1.0 / available, 0);
        if (!is_any) record_transitive_calls(0);
      }
      record_transitive_calls(0);
      groups += step.groups.size();
    }
    std::sort(called_.begin(), called_.end());
    const int* const first = tables->vertex_by_leaf.data() + tables->leaves_by_route[r].begin;
    const int* const last = tables->vertex_by_leaf.data() + tables->leaves_by_route[r].end;
    double success = 1.0;
    for (const int id : called_) {
      Callee& callee = callees_[to_index(id)];
      const double share = std::exchange(callee.share, 0.0);
      // A dependency that is also on the route has already had its errors counted there.
      if (callee.error_share != 0.0 &&
          std::find(first, last, shares_[callee.members.begin].id) == last)
        success *= 1.0 - std::min(1.0, share) * callee.error_share;
    }
    return success > 1.0 - kShareTolerance ? 1.0 : success;
  }

  /// Returns each serving member's share of the requests to a group.
  MemberShares add_member_shares(const Split& split) {
    const std::size_t begin = shares_.size();
    distribute_requests(split, 1.0, [&](int v, double share, double count) {
      add_share(shares_, begin, v, share * count);
    });
    return {begin, shares_.size()};
  }

  /// Returns each serving member's share of the calls to callee `id`; empty if it is down.
  MemberShares members_of_callee(int id) {
    Callee& callee = callees_[to_index(id)];
    if (callee.has_members) return callee.members;
    callee.has_members = true;
    if (id < group_count()) {
      const std::size_t first_leaf = copy_dependency_leaves(id);
      if (prune_group(id, nullptr, first_leaf))
        callee.members = add_member_shares(add_split(id, first_leaf));
    } else if (is_up(id - group_count())) {
      shares_.push_back({id - group_count(), 1.0});
      callee.members = {shares_.size() - 1, shares_.size()};
    }
    if (!callee.members.empty()) callee.error_share = 1.0;
    for (std::size_t i = callee.members.begin; i < callee.members.end; ++i)
      callee.error_share -= shares_[i].share * served_share[to_index(shares_[i].id)];
    return callee.members;
  }

  /// Splits the calls evenly among the alternatives that are up. Like the functions below, adds
  /// them to the list that starts at `calls_[first_call]`.
  void split_calls_among_alternatives(const std::vector<AnyOf>& calls, double share,
                                      std::size_t first_call) {
    for (const AnyOf& call : calls) {
      const auto id_of = [&](const ServingGraph::DependencyTarget& option) {
        return option.vertex >= 0 ? group_count() + option.vertex : option.group;
      };
      const auto is_called = [&](const ServingGraph::DependencyTarget& option) {
        return call.size() == 1 || !members_of_callee(id_of(option)).empty();
      };
      const auto count = static_cast<double>(std::count_if(call.begin(), call.end(), is_called));
      for (const ServingGraph::DependencyTarget& option : call) {
        if (is_called(option)) add_share(calls_, first_call, id_of(option), share / count);
      }
    }
  }

  /// Adds the calls of a group and its members, which together get `share` of the requests.
  void add_group_calls(int g, MemberShares members, double share, std::size_t first_call) {
    double total = 0.0;
    for (std::size_t i = members.begin; i < members.end; ++i) total += shares_[i].share;
    add_nested_calls(g, members, share / total, first_call);
  }

  /// Adds the calls of group `g`, recursively. Returns the share of the requests that reaches `g`.
  double add_nested_calls(int g, MemberShares members, double scale, std::size_t first_call) {
    double total = 0.0;
    for (const Member& member : group_at(g).members) {
      if (member.group >= 0) {
        total += add_nested_calls(member.group, members, scale, first_call);
        continue;
      }
      const Share* const first = shares_.data() + members.begin;
      const Share* const last = shares_.data() + members.end;
      const Share* const found = std::lower_bound(
          first, last, member.vertex, [](const Share& each, int v) { return each.id < v; });
      if (found == last || found->id != member.vertex) continue;
      const double share = scale * found->share;
      split_calls_among_alternatives(vertex_at(member.vertex).called_dependencies, share,
                                     first_call);
      total += share;
    }
    if (total > 0)
      split_calls_among_alternatives(group_at(g).called_dependencies, total, first_call);
    return total;
  }

  /// Records and removes the calls of one caller, and records those that its callees make in turn.
  void record_transitive_calls(std::size_t first_call) {
    const std::size_t end = calls_.size();
    for (std::size_t i = first_call; i < end; ++i) {
      const auto [id, share] = calls_[i];
      Callee& callee = callees_[to_index(id)];
      if (share <= callee.share + kShareTolerance) continue;
      if (callee.share == 0.0) called_.push_back(id);
      callee.share = share;
      const MemberShares members = members_of_callee(id);
      if (members.empty()) continue;  // the callee is down, so the caller is down too
      if (id >= group_count()) {
        split_calls_among_alternatives(vertex_at(id - group_count()).called_dependencies, share,
                                       end);
      } else if (tables->group_makes_calls[to_index(id)] != 0) {
        add_group_calls(id, members, share, end);
      }
      record_transitive_calls(end);
    }
    calls_.resize(first_call);
  }

  std::vector<Callee> callees_;
  std::vector<Share> shares_;  ///< lists of `MemberShares`
  std::vector<Share> calls_;   ///< a stack of lists, one for each caller, sorted by callee
  std::vector<int> called_;    ///< the callees of the current route
};

}  // namespace nines
