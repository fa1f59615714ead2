// The members of a multi-primary group, and the share of the writes that each of them takes.
#pragma once

#include <vector>

#include "models/compiled/compiled.hpp"

namespace nines {

class Primaries {
 public:
  /// Adds the watches for all queries to `watches`.
  Primaries(const CompiledGroup& group, const PolicyInputs& inputs, WatchList& watches);

  std::size_t size() const { return members_.size(); }
  bool is_usable(const StateView& state, std::size_t m) const;
  bool accepts_writes(const StateView& state, std::size_t m) const;
  bool can_replicate(const StateView& state, std::size_t a, std::size_t b) const;
  /// Returns the share of the acknowledged writes that member `m` takes, by its weight.
  double write_share(const StateView& state, std::size_t m) const;

 private:
  struct Member {
    SignalId usable{};
    SignalId could_serve{};    ///< usable, and reachable by the clients that write
    VariableId in_rotation{};  ///< 1 while the load balancer routes to it; kNone: always
    SignalId stream_usable{};  ///< its replication stream works; kNone: always
    double weight = 1.0;
    SignalId reaches_writer = kNone<SignalId>;  ///< see `PolicyInputs`
    std::vector<SignalId> can_reach = {};       ///< by peer index; kNone or empty: always reachable
  };
  std::vector<Member> members_;
};

}  // namespace nines
