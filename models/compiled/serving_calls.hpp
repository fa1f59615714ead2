// Third pass: accounts for requests that fail in a dependency (`needs`) rather than on the route.
#pragma once

#include <map>
#include <utility>

#include "models/compiled/serving_flows.hpp"

namespace nines {

/// Computes the share of one route's requests that its dependencies answer correctly. Each
/// dependency counts once, however many callers it has, as it would in an `all` step. Dependencies
/// receive no load: capacity matters only on a route.
class ServingGraph::CallPass {
 public:
  CallPass(const FlowPass& flows, const FlowPass::RoleMask& roles,
           const std::vector<double>& served_share)
      : flows_(flows), roles_(roles), served_share_(served_share) {}

  double success_share(const Route& route, const FlowPass::LiveLeaves& live) {
    CallShares service_calls;
    add_calls(route.calls, 1.0, service_calls);
    propagate(service_calls);
    std::size_t first = 0;
    for (const Step& step : route.steps) {
      CallShares step_calls;
      std::vector<std::pair<int, VertexShares>> available;
      for (const int g : step.groups) {
        VertexShares shares = distribute(g, first, live);
        if (!shares.empty()) available.emplace_back(g, std::move(shares));
      }
      const bool is_any = step.kind == Step::Kind::any;
      for (const auto& [g, shares] : available) {
        add_group_calls(g, shares, is_any ? 1.0 / static_cast<double>(available.size()) : 1.0,
                        step_calls);
        if (!is_any) propagate(std::exchange(step_calls, {}));
      }
      propagate(step_calls);
    }
    double success = 1.0;
    for (const auto& [callee, stats] : stats_) {
      // A dependency that is also on the route has already had its errors counted there.
      if (std::ranges::count(live.vertex, stats.vertex) == 0)
        success *= 1.0 - std::min(1.0, stats.share) * stats.error_share;
    }
    return success > 1.0 - kRoundingTolerance ? 1.0 : success;
  }

 private:
  using Callee = std::pair<int, int>;           ///< (vertex, group), as in `Target`
  using CallShares = std::map<Callee, double>;  ///< share of the requests that calls each callee
  using VertexShares = std::map<int, double>;
  struct CallStats {
    double share = 0.0;        ///< of the route's requests
    double error_share = 0.0;  ///< share of the calls that fail
    int vertex = -1;           ///< any one of the callee's serving members
  };

  /// Returns each serving member's share of the requests to group `g`, and advances `first`.
  VertexShares distribute(int g, std::size_t& first, const FlowPass::LiveLeaves& live) const {
    VertexShares shares;
    flows_.distribute(g, first, live, roles_, 1.0,
                      [&](int v, double share) { shares[v] += share; });
    return shares;
  }

  /// Returns each serving member's share of the calls to `callee`; empty if `callee` is down.
  VertexShares distribute(Callee callee) const {
    const auto [v, g] = callee;
    if (v >= 0) return flows_.is_up[to_index(v)] != 0 ? VertexShares{{v, 1.0}} : VertexShares{};
    FlowPass::LiveLeaves live;
    flows_.add_leaves(g, roles_, live);
    std::size_t first = 0;
    if (!flows_.check_group(g, roles_, first, live)) return {};
    first = 0;
    return distribute(g, first, live);
  }

  /// Splits the calls evenly among the alternatives that are up.
  void add_calls(const std::vector<AnyOf>& calls, double share, CallShares& shares) const {
    for (const AnyOf& call : calls) {
      std::vector<Callee> callees;
      for (const Target& option : call) {
        const Callee callee{option.vertex, option.group};
        if (call.size() == 1 || !distribute(callee).empty()) callees.push_back(callee);
      }
      for (const Callee& callee : callees)
        shares[callee] += share / static_cast<double>(callees.size());
    }
  }

  /// Adds the calls of a group and its members, which together get `share` of the requests.
  void add_group_calls(int g, const VertexShares& members, double share, CallShares& shares) const {
    double total = 0.0;
    for (const auto& [v, member_share] : members) total += member_share;
    add_nested_calls(g, members, share / total, shares);
  }

  /// Adds the calls of group `g`, recursively. Returns the share of the requests that reaches `g`.
  double add_nested_calls(int g, const VertexShares& members, double scale,
                          CallShares& shares) const {
    double total = 0.0;
    for (const Member& member : flows_.group_at(g).members) {
      if (member.group >= 0) {
        total += add_nested_calls(member.group, members, scale, shares);
      } else if (const auto member_share = members.find(member.vertex);
                 member_share != members.end()) {
        add_calls(flows_.vertex_at(member.vertex).calls, scale * member_share->second, shares);
        total += scale * member_share->second;
      }
    }
    if (total > 0) add_calls(flows_.group_at(g).calls, total, shares);
    return total;
  }

  /// Records the calls of one caller, and then the calls that its callees make in turn.
  void propagate(const CallShares& shares) {
    for (const auto& [callee, share] : shares) {
      CallStats& stats = stats_[callee];
      if (share <= stats.share + kRoundingTolerance) continue;
      stats.share = share;
      const VertexShares members = distribute(callee);
      if (members.empty()) continue;  // the callee is down, so the caller is down too
      stats.vertex = members.begin()->first;
      stats.error_share = 1.0;
      for (const auto& [v, member_share] : members)
        stats.error_share -= member_share * served_share_[to_index(v)];
      CallShares nested_calls;
      if (callee.first >= 0) {
        add_calls(flows_.vertex_at(callee.first).calls, share, nested_calls);
      } else {
        add_group_calls(callee.second, members, share, nested_calls);
      }
      propagate(nested_calls);
    }
  }

  const FlowPass& flows_;
  const FlowPass::RoleMask& roles_;
  const std::vector<double>& served_share_;
  std::map<Callee, CallStats> stats_;
};

}  // namespace nines
