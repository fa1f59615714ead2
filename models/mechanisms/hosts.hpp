// Hosts: components that run on others and are moved when their host is lost, as the pods of
// Kubernetes run on worker nodes.
#pragma once

#include <array>
#include <functional>
#include <vector>

#include "models/compiled/compiled.hpp"
#include "models/declarations/declaration.hpp"

namespace nines {

/// The key `runs_on`, and `room` of a host.
Parameter runs_on_key();
Parameter room_key();

/// What a host has room for, or what a component takes of it: components, processors, bytes.
using Room = std::array<double, 3>;
/// Of a host without the key there is no bound.
Room room_of(const Settings& host);
Room taken_by(const Settings& runs_on);

/// A component that runs on one of several hosts.
struct HostedComponent {
  const CompiledComponent* component = nullptr;
  std::vector<const CompiledComponent*> hosts;
  CellId on = kNone<CellId>;        ///< where it runs: the number of its host, from 1
  CellId ready = kNone<CellId>;     ///< it has started there
  std::vector<SignalId> here = {};  ///< by host: it is placed there
  Room takes = {1.0, 0.0, 0.0};
  bool moves = true;  ///< it may go to another host
  /// Of one that does not: 0 when it has been evicted from a host that is drained; none: no budget
  /// holds its host back.
  CellId holds = kNone<CellId>;
  /// Of a member that scaling brings: from when it has a host until it serves. Null: nothing does.
  LawPtr starts_new = nullptr;
  double fails_to_start = 0.0;  ///< share of those starts
  /// Of its groups: it may only be evicted from a host that is drained while more are healthy.
  struct Budget {
    std::function<int(std::size_t members)> required;  ///< that must be healthy, of so many
    std::vector<SignalId> healthy;                     ///< by member: it serves, with all its data
    SignalId self = kNone<SignalId>;                   ///< the one of these that is its own
    std::vector<SignalId> there = {};                  ///< of a group that scales: who is
  };
  std::vector<Budget> budgets = {};
};

/// Places a component on host number `first`. `hosted` becomes true while it runs: its host is
/// usable and it has started there.
HostedComponent place_on_host(CompiledComponent& component,
                              std::vector<const CompiledComponent*> hosts, std::size_t first,
                              ModelBuilder& model);

/// Adds what follows when a host is lost. `others`: those that share the hosts, itself included;
/// the host with the fewest of them is chosen. `scheduler`: must hold for a move; none: always.
/// `room`: by host. `freed`: a cell that changes whenever there is more of it; none: it has no
/// bound.
void compile_moves(const HostedComponent& hosted, const std::vector<const HostedComponent*>& others,
                   SignalId scheduler, const std::vector<Room>& room, CellId freed,
                   const Settings& settings, ModelBuilder& model);

}  // namespace nines
