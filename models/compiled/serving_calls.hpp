// Failed requests of dependencies: what `needs` adds to the failures on the path of a request.
#pragma once

#include <map>
#include <utility>

#include "models/compiled/serving_flows.hpp"

namespace nines {

/// Computes the share of the requests of one chain that its dependencies answer correctly. Each
/// dependency counts once, however many parts call it, as it would on a path with `all`.
/// Dependencies get no load: their capacity matters only on a path.
class Serving::Calls {
 public:
  Calls(const Flows& flows, const Flows::RoleCounts& roles, const std::vector<double>& served_share)
      : flows_(flows), roles_(roles), served_share_(served_share) {}

  double success_of(const Chain& chain, const Flows::Alive& alive) {
    Shares of_service;
    add(chain.calls, 1.0, of_service);
    follow(of_service);
    std::size_t first = 0;
    for (const Step& step : chain.steps) {
      Shares of_step;
      std::vector<std::pair<int, ByVertex>> standing;
      for (const int g : step.groups) {
        ByVertex shares = deal(g, first, alive);
        if (!shares.empty()) standing.emplace_back(g, std::move(shares));
      }
      const bool is_any = step.kind == Step::Kind::any;
      for (const auto& [g, shares] : standing) {
        add_calls_of(g, shares, is_any ? 1.0 / static_cast<double>(standing.size()) : 1.0, of_step);
        if (!is_any) follow(std::exchange(of_step, {}));
      }
      follow(of_step);
    }
    double success = 1.0;
    for (const auto& [target, called] : called_) {
      // A dependency that is also on the path has failed its requests there.
      if (std::ranges::count(alive.vertex, called.vertex) == 0)
        success *= 1.0 - std::min(1.0, called.share) * called.failing;
    }
    return success > 1.0 - kRounding ? 1.0 : success;
  }

 private:
  using Target = std::pair<int, int>;       ///< vertex and group, as in `Need`
  using Shares = std::map<Target, double>;  ///< share of the requests that calls each target
  using ByVertex = std::map<int, double>;
  struct Called {
    double share = 0.0;    ///< of the chain's requests
    double failing = 0.0;  ///< share of the calls that fail
    int vertex = -1;       ///< one of its serving members
  };

  /// Returns the share of a group's requests that each serving member gets. Moves `first` on.
  ByVertex deal(int g, std::size_t& first, const Flows::Alive& alive) const {
    ByVertex shares;
    flows_.deal(g, first, alive, roles_, 1.0, [&](int v, double share) { shares[v] += share; });
    return shares;
  }

  /// The same for a dependency. Empty: it is down.
  ByVertex deal(Target target) const {
    const auto [v, g] = target;
    if (v >= 0) return flows_.up[index_of(v)] != 0 ? ByVertex{{v, 1.0}} : ByVertex{};
    Flows::Alive alive;
    flows_.add_leaves(g, roles_, alive);
    std::size_t first = 0;
    if (!flows_.settle(g, roles_, first, alive)) return {};
    first = 0;
    return deal(g, first, alive);
  }

  /// Splits the calls evenly among the alternatives that are up.
  void add(const std::vector<Clause>& calls, double share, Shares& shares) const {
    for (const Clause& call : calls) {
      std::vector<Target> targets;
      for (const Need& need : call) {
        const Target target{need.vertex, need.group};
        if (call.size() == 1 || !deal(target).empty()) targets.push_back(target);
      }
      for (const Target& target : targets)
        shares[target] += share / static_cast<double>(targets.size());
    }
  }

  /// Adds the calls of a group and its members, which together get `share` of the requests.
  void add_calls_of(int g, const ByVertex& members, double share, Shares& shares) const {
    double dealt = 0.0;
    for (const auto& [v, part] : members) dealt += part;
    add_calls_below(g, members, share / dealt, shares);
  }

  /// Returns the share of the requests that reaches the group.
  double add_calls_below(int g, const ByVertex& members, double scale, Shares& shares) const {
    double all = 0.0;
    for (const Member& member : flows_.group(g).members) {
      if (member.group >= 0) {
        all += add_calls_below(member.group, members, scale, shares);
      } else if (const auto part = members.find(member.vertex); part != members.end()) {
        add(flows_.vertex(member.vertex).calls, scale * part->second, shares);
        all += scale * part->second;
      }
    }
    if (all > 0) add(flows_.group(g).calls, all, shares);
    return all;
  }

  /// Notes the calls of one caller, and those that its dependencies make in turn.
  void follow(const Shares& shares) {
    for (const auto& [target, share] : shares) {
      Called& called = called_[target];
      if (share <= called.share + kRounding) continue;
      called.share = share;
      const ByVertex members = deal(target);
      if (members.empty()) continue;  // the caller is down with it
      called.vertex = members.begin()->first;
      called.failing = 1.0;
      for (const auto& [v, part] : members) called.failing -= part * served_share_[index_of(v)];
      Shares further;
      if (target.first >= 0) {
        add(flows_.vertex(target.first).calls, share, further);
      } else {
        add_calls_of(target.second, members, share, further);
      }
      follow(further);
    }
  }

  const Flows& flows_;
  const Flows::RoleCounts& roles_;
  const std::vector<double>& served_share_;
  std::map<Target, Called> called_;
};

}  // namespace nines
