// User sessions, which live on one member of a group, on several members or in a session store. A
// session is lost when all of its replicas are lost.
#pragma once

#include <optional>

#include "models/declarations/declaration.hpp"
#include "models/services/service.hpp"

namespace nines {

/// Declares the `sessions` key of a group, which says where sessions are stored.
Parameter sessions_key();

/// A group whose members hold sessions.
struct SessionStorageGroup {
  const CompiledGroup* group = nullptr;
  int replicas_per_session = 1;
};

struct SessionsWiring {
  std::string service_name;
  double concurrent_sessions = 0.0;  ///< number of open sessions if none were lost
  /// Session lengths are exponential. nullopt: sessions stay evenly spread; lost ones are replaced.
  std::optional<double> mean_session_length_s;
  /// The sessions are spread evenly over these groups.
  std::vector<SessionStorageGroup> storage_groups;
  SignalId session_store_up = kNone<SignalId>;  ///< kNone: sessions live on the members
};

/// Adds the reaction that counts lost sessions. The sessions on a member, group or store are a
/// continuous count that tends to its share at rate 1 / `mean_session_length_s` (Little's law).
/// `workload.sessions` is the total at 100 % load. A sticky session is also lost when its member is
/// marked down, and a session in a store only when all members of the store fail.
SessionMeasures compile_sessions(const SessionsWiring& spec, ModelBuilder& model);

}  // namespace nines
