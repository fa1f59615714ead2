// The `load_balancer` kind, which distributes a service's requests over the next group.
#include "models/components/kind.hpp"

namespace nines {

ComponentKind load_balancer_kind() {
  ComponentKind kind;
  kind.schema = {"load_balancer",
                 "A load balancer: distributes the requests of a service over the next group.",
                 serving_component_keys()};
  kind.compile = compile_failable_component;
  return kind;
}

}  // namespace nines
