// GroupSettings: the keys of a group of an imported topology, which start as those of an example.
#pragma once

#include <string>
#include <string_view>

#include "topologies/importing/common/draft.hpp"

namespace nines {

/// A key is a path such as "replication.lag", and a value is YAML.
class GroupSettings {
 public:
  explicit GroupSettings(DraftSettings values = {}) : values_(std::move(values)) {}
  /// Takes the first group of a topology, without its members and sources.
  static GroupSettings of_topology(const char* yaml);

  /// Returns "" if the key is not set.
  std::string value(std::string_view key) const;
  /// These two also remove the keys below `key`.
  GroupSettings& set(const std::string& key, std::string value);
  GroupSettings& erase(const std::string& key);

  /// Returns the keys below `parent`, with nested maps in YAML's flow style.
  DraftSettings nested(const std::string& parent = {}) const;

 private:
  DraftSettings values_;
};

}  // namespace nines
