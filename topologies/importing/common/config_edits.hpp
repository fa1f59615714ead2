// Candidate changes that edit a copy of a parsed configuration, from which the topology is then
// generated again. The same edit made by hand in the file therefore gives the same topology.
#pragma once

#include <functional>
#include <string>
#include <utility>
#include <vector>

#include "engine/base/lists.hpp"
#include "topologies/importing/common/import_result.hpp"

namespace nines {

template <class Config>
struct ConfigEdit {
  CandidateChange change = {};
  std::function<void(Config&)> apply = {};
};

/// Sets the candidate changes of `result`. `to_yaml` generates the topology of a `Config`.
template <class Config, class ToYaml>
void offer_edits(Config config, std::vector<ConfigEdit<Config>> edits, ToYaml to_yaml,
                 ImportResult& result) {
  for (const ConfigEdit<Config>& edit : edits) offer_change(edit.change, result);
  result.topology_yaml_with = [config = std::move(config), edits = std::move(edits),
                               to_yaml](const std::vector<std::string>& ids) {
    Config edited = config;
    for (const ConfigEdit<Config>& edit : edits) {
      if (contains(ids, edit.change.id)) edit.apply(edited);
    }
    return to_yaml(edited);
  };
}

}  // namespace nines
