// The `domain` kind: components that fail together, such as a rack, power feed, zone or region.
#include <algorithm>

#include "models/components/kind.hpp"

namespace nines {

ComponentKind domain_kind() {
  ComponentKind kind;
  kind.role = NetworkRole::domain;
  kind.schema = {"domain",
                 "A failure domain: components that fail together, such as a rack. While the "
                 "domain is down its members are unusable. Their own clocks and repairs go on, and "
                 "a member with a `restart` restarts when the domain returns.",
                 failable_component_keys()};
  for (Parameter& p : kind.schema.parameters) {
    if (p.key != "domain") continue;
    p = names("in", "domain", "Larger domains that contain this one.");
  }
  kind.compile = compile_failable_component;
  return kind;
}

}  // namespace nines
