// User sessions, which live on one member of a group, on several members or in a session store. A
// session is lost when all of its replicas are lost.
#pragma once

#include <optional>

#include "models/compiled/service.hpp"
#include "models/declarations/declaration.hpp"

namespace nines {

/// Declares the `sessions` key of a group, which says where sessions are stored.
Parameter sessions_key();

/// A group whose members hold sessions.
struct SessionHolder {
  const CompiledGroup* group = nullptr;
  int replicas = 1;
};

struct SessionsSpec {
  std::string service;
  double population = 0.0;  ///< number of open sessions if none were lost
  /// Lengths are exponential. nullopt: sessions are always spread evenly, and replaced when lost.
  std::optional<double> mean_length_s;
  std::vector<SessionHolder> holders;   ///< groups that share the population evenly
  SignalId store_up = kNone<SignalId>;  ///< kNone: sessions live on the members
};

/// Adds the reaction that counts lost sessions. The sessions on a member, group or store are a
/// fluid that tends to its share of the population at rate 1 / `mean_length_s` (Little's law).
CompiledSessions compile_sessions(const SessionsSpec& spec, ModelBuilder& model);

}  // namespace nines
