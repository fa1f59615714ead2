// The settings that the editor gives to new elements. Each value cites its source in the design, or
// is marked as a round estimate.
#pragma once

#include <string>

#include "topologies/editing/text/document_edit.hpp"

namespace nines {

inline constexpr const char* kDefaultRackFailures = "{power: {mttf: 3y, mttr: 4h, source: round}}";
inline constexpr const char* kDefaultServerFailures =
    "{software: {mttf: 60d, mttr: 5min, source: round}, "
    "hardware: {effect: silent, mttf: 4y, mttr: 8h, source: round}}";
inline constexpr const char* kDefaultDataCentre = "{part: zone}";
inline constexpr const char* kDefaultReplicationLag = "300ms";
inline constexpr const char* kDefaultSnapshotInterval = "15min";

/// Gives `group` the detection, failover time and replication lag that are typical of its policy
/// and members. Keeps the values that the group already has.
bool add_default_failover_settings(EditableYamlText& edit, const std::string& group);

/// Calls `change` once for each entry of the file that declares some of `names`, with its section
/// and key. A name range is split first, unless all of its members are among `names`.
bool edit_entries_of(EditableYamlText& edit, const std::vector<std::string>& names,
                     const std::function<bool(const KeyPath& entry)>& change);

/// Writes the typical values of the idealisations with these names, wherever they are assumed.
bool enter_typical_values(EditableYamlText& edit, const std::vector<std::string>& idealisations);

/// Switches `group` to a method of failure detection, such as "heartbeat", with typical timers.
bool set_detection_method(EditableYamlText& edit, const std::string& group,
                          const std::string& method);

}  // namespace nines
