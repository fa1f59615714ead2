// `use_backend` conditions that test how many servers of a backend are up (`nbsrv`, `srv_is_up`).
#pragma once

#include <optional>
#include <string>

#include "topologies/importing/haproxy_config.hpp"

namespace nines {

struct ServerCountCondition {
  std::string backend;
  std::string server;              ///< the server that `srv_is_up` names; empty for `nbsrv`
  bool matches_below_min = false;  ///< true: matches if servers up < `min_servers`; false: if >=
  int min_servers = 1;
  bool is_only_term = false;  ///< the rule's condition has no other term
};

/// Returns the rule's first `nbsrv` or `srv_is_up` test, or nullopt if it has no usable one.
std::optional<ServerCountCondition> parse_server_count_condition(
    const HaproxySection& section, const HaproxySection::BackendRule& rule);

}  // namespace nines
