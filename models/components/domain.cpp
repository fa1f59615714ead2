// The `domain` kind: components that fail together, such as a rack, power feed, zone or region.
#include <algorithm>

#include "models/components/kind.hpp"

namespace nines {

ComponentKind domain_kind() {
  ComponentKind kind;
  kind.role = NetworkRole::domain;
  kind.schema = {
      "domain",
      "A failure domain: a set of components that fail together, such as a rack. While the domain "
      "is down, its members are unusable. They still age, and their repairs continue. When the "
      "domain recovers, each member that has a `restart` time must restart first.",
      failable_component_keys()};
  for (Parameter& p : kind.schema.parameters) {
    if (p.key != "domain") continue;
    p = names("in", {NameKind::domain}, "Larger domains that contain this one.");
  }
  kind.compile = compile_failable_component;
  return kind;
}

}  // namespace nines
