// The settings that the editor gives to new elements. Each value cites its source in the design, or
// is marked as a round estimate.
#pragma once

#include <string>

#include "topologies/editing/operations/editable_document.hpp"

namespace nines {

inline constexpr const char* kDefaultRackFailures = "{power: {mttf: 3y, mttr: 4h, source: round}}";
inline constexpr const char* kDefaultDataCentre = "{part: zone}";
inline constexpr const char* kDefaultMains = "{part: mains-us}";
inline constexpr const char* kDefaultUps =
    "{part: ups, depends_on: mains, ride_through: 17min, recharge: 3h, source: {"
    "ride_through: \"stated by the maker: APC Smart-UPS SMT1500 at half load; secondary source\", "
    "recharge: \"derived: Eaton support: about ten times the discharge time\"}}";
inline constexpr const char* kDefaultSingleHost =
    "{start: 97s, source: {start: \"measured: Mao and Humphrey, IEEE CLOUD 2012, a Linux VM\"}}";
inline constexpr const char* kDefaultHostCluster =
    "{evicted_after: 15s, start: 97s, source: {"
    "evicted_after: \"VMware vSphere HA: a host has failed after 15 s without heartbeats\", "
    "start: \"measured: Mao and Humphrey, IEEE CLOUD 2012, a Linux VM\"}}";
inline constexpr const char* kDefaultMirrorSettings =
    "replication: {mode: synchronous, degrade_after: 10s}, failover: 30s, source: round";
inline constexpr const char* kDefaultBackup = "{every: 1d, ship: 2h, restore: 4h, source: round}";
inline constexpr const char* kDefaultDataLoss =
    "{mttf: 20y, mttr: 24h, destroys_data: true, source: round}";
inline constexpr const char* kDefaultReplicationLag = "300ms";
inline constexpr const char* kDefaultSnapshotInterval = "15min";

/// Returns the YAML of a new component: its kind, and the catalogue's part for that kind.
std::string new_component_yaml(const std::string& kind);

/// Gives `group` the detection, failover time and replication lag that are typical of its policy
/// and members. Keeps the values that the group already has.
bool add_default_failover_settings(EditableDocument& edit, const std::string& group);

/// Calls `change` once for each entry of the file that declares some of `names`, with its section
/// and key. A name range is split first, unless all of its members are among `names`.
bool edit_entries_of(EditableDocument& edit, const std::vector<std::string>& names,
                     const std::function<bool(const KeyPath& entry)>& change);

/// Writes the typical values of the idealisations with these names, wherever they are assumed.
bool enter_typical_values(EditableDocument& edit, const std::vector<std::string>& idealisations);

/// Switches `group` to a method of failure detection, such as "heartbeat", with typical timers.
bool set_detection_method(EditableDocument& edit, const std::string& group,
                          const std::string& method);

}  // namespace nines
