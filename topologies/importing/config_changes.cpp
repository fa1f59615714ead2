#include "topologies/importing/config_changes.hpp"

#include <algorithm>
#include <array>
#include <map>
#include <set>

#include "engine/base/lists.hpp"

namespace nines {
namespace {

/// What one configuration says about an object or a key. A key may have several values, in any
/// order, such as one for each container.
struct SettingsOnOneSide {
  std::multiset<std::string> values = {};
  bool is_simulated = false;
};
using SettingsOnBothSides = std::array<SettingsOnOneSide, 2>;

struct ComparedObject {
  SettingsOnBothSides whole = {};
  std::map<std::string, SettingsOnBothSides> keys = {};
};

void add_changes_of_object(const std::string& name, const ComparedObject& object,
                           std::vector<ConfigChange>& changes) {
  using enum ConfigChange::Kind;
  const auto& [before, after] = object.whole;
  if (before.values.empty() || after.values.empty()) {
    changes.push_back({.kind = before.values.empty() ? added : removed,
                       .object = name,
                       .is_simulated = before.is_simulated || after.is_simulated});
    return;
  }
  if (before.is_simulated != after.is_simulated)
    changes.push_back({before.is_simulated ? no_longer_simulated : newly_simulated, name});
  for (const auto& [key, sides] : object.keys) {
    if (sides[0].values == sides[1].values) continue;
    changes.push_back({changed, name, key, join(sides[0].values, ", "), join(sides[1].values, ", "),
                       sides[0].is_simulated || sides[1].is_simulated});
  }
}

}  // namespace

std::vector<ConfigChange> find_config_changes(const std::vector<ConfigSetting>& before,
                                              const std::vector<ConfigSetting>& after) {
  std::map<std::string, ComparedObject> objects;
  for (const std::size_t side : {0U, 1U}) {
    for (const ConfigSetting& setting : side == 0 ? before : after) {
      ComparedObject& object = objects[setting.object];
      for (SettingsOnOneSide* entry : {&object.whole[side], &object.keys[setting.key][side]}) {
        entry->values.insert(setting.value);
        entry->is_simulated = entry->is_simulated || setting.is_simulated;
      }
    }
  }
  std::vector<ConfigChange> changes;
  for (const auto& [name, object] : objects) add_changes_of_object(name, object, changes);
  std::ranges::stable_sort(changes, {}, &ConfigChange::kind);
  return changes;
}

}  // namespace nines
