// The `stream` kind: a replication stream, which carries writes to a replica and can itself fail.
#include "models/components/kind.hpp"
#include "models/mechanisms/replication/replication.hpp"

namespace nines {

ComponentKind stream_kind() {
  ComponentKind kind;
  kind.role = NetworkRole::stream;
  kind.schema = {"stream",
                 "A replication stream: a process that sends writes to a replica over the network "
                 "links. It can have its own failure modes.",
                 independent_component_keys()};
  std::vector<Parameter>& keys = kind.schema.parameters;
  keys.insert(keys.begin(),
              {names("to", {NameKind::component},
                     "Name of the replica that receives the writes. It must be a member of a "
                     "`primary_replica` group.")
                   .required()
                   .single_name(),
               names("from", {NameKind::component},
                     "Name of the member that sends the writes. Default: the current primary.")
                   .single_name()});
  for (Parameter& key : replication_stream_keys()) {
    key.default_text.clear();  // an omitted key inherits the group's setting
    key.default_rationale.clear();
    keys.push_back(std::move(key));
  }
  kind.compile = compile_failable_component;
  return kind;
}

}  // namespace nines
