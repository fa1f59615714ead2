// Reduces a network to one signal per member. Members that are attached to the client's network
// segment all reach each other. In most states they reach no other member, and then a request can
// pass exactly the attached members, so each step of a route can be evaluated on its own.
#pragma once

#include <string>
#include <vector>

#include "engine/contract/builder.hpp"
#include "models/serving/serving.hpp"

namespace nines {

struct ClientAttachment {
  /// By vertex: true while it has a working link to the client's segment; kNone for a vertex
  /// that is neither the client nor a member.
  std::vector<SignalId> is_attached;
  /// False while a second link may connect an attached member to a detached member.
  SignalId decides_reachability = kNone<SignalId>;
};

/// True if `graph`, which must be finalised, has one client and uses its network for nothing but
/// passing requests from step to step, and attachment decides reachability while all is up.
bool can_use_client_attachment(const ServingGraph& graph);

ClientAttachment compile_client_attachment(const std::string& name, const ServingGraph& graph,
                                           ModelBuilder& model);

}  // namespace nines
