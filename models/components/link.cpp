// A link: an undirected network connection between two components.
#include "models/components/kind.hpp"

namespace nines {

ComponentKind link_kind() {
  ComponentKind kind;
  kind.role = NetworkRole::link;
  kind.schema = {"link", "An undirected network connection between two components.",
                 failable_component_keys()};
  kind.schema.parameters.insert(
      kind.schema.parameters.begin(),
      names("between", {NameKind::component},
            "The two ends of the link. One end must be a single component. The other end can also "
            "be a name pattern or a set such as `domain:rack-a`. Each matching component then gets "
            "its own link.")
          .required());
  kind.schema.parameters.push_back(latency_key());
  kind.compile = compile_failable_component;
  return kind;
}

}  // namespace nines
