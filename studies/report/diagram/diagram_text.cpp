#include "studies/report/diagram/diagram_text.hpp"

#include <algorithm>

#include "engine/base/lists.hpp"
#include "models/compiled/pool_layout.hpp"
#include "studies/report/format/text.hpp"
#include "studies/report/summary/findings.hpp"
#include "topologies/language/names.hpp"

namespace nines::report {
namespace {

constexpr std::size_t kMaxNameWidthInKey = 20;

/// Formats a configured duration without a needless decimal: "2 s", not "2.0 s".
std::string configured_duration(double seconds, const Localiser& i18n) {
  std::string text = i18n.duration(seconds);
  const std::size_t point = text.find(".0");
  if (point != std::string::npos && text.find_first_of("0123456789", point + 2) != point + 2)
    text.erase(point, 2);
  return text;
}

std::string explain_replication_mode(DrawnReplication mode, const Localiser& i18n) {
  switch (mode) {
    case DrawnReplication::synchronous:
      return i18n("sync: a write waits for every such replica, unless the label gives a number");
    case DrawnReplication::semi_synchronous:
      return i18n("semi-sync: a write waits for replication, but only until a timeout");
    case DrawnReplication::asynchronous:
      return i18n("async: a write is acknowledged first and replicated later; the time is the lag");
    case DrawnReplication::periodic:
      break;
  }
  return i18n("periodic: writes are replicated in snapshots, at the interval shown");
}

std::string explain_acknowledgements(const StreamLabel& label, const Localiser& i18n) {
  return label.is_quorum
             ? i18n("quorum {0} of {1}: a write needs {0} of the {1} votes, including the sender's",
                    label.needed, label.out_of)
             : i18n("{0} of {1}: a write waits for any {0} of the {1} synchronous replicas",
                    label.needed, label.out_of);
}

std::vector<std::string> explain_guests(const Topology& topology, const KeyEntry& entry,
                                        const Localiser& i18n) {
  const TopologyComponent& guest = topology.components[entry.subject];
  const std::string name = truncate_text(name_without_numbering(guest.name), kMaxNameWidthInKey);
  const std::string where = entry.other_family_count == 0
                                ? i18n("{}: runs on the host in which it is drawn", name)
                                : i18n("{} and {} more: each runs on the host in which it is drawn",
                                       name, entry.other_family_count);
  if (is_pinned_to_host(guest)) {
    return {where, i18n("If that host fails, it waits for the host to return")};
  }
  if (!guest.scheduler_group) {
    return {where, i18n("If that host fails, it moves to another host")};
  }
  return {where, i18n("If that host fails, the '{}' group moves it to another host",
                      truncate_text(topology.groups[*guest.scheduler_group].declared_name(),
                                    kMaxNameWidthInKey))};
}

std::vector<std::string> explain_copies(const TopologyGroup& group, const KeyEntry& entry,
                                        const Localiser& i18n) {
  const std::string name = truncate_text(group.declared_name(), kMaxNameWidthInKey);
  std::vector<std::string> lines{
      !group.shard ? i18n("{}: {} copies", name, group.members.size())
      : group.members.size() == 1
          ? i18n("{}: {} numbered shards, not replicated", name, group.shard->shard_count)
          : i18n("{}: {} numbered shards, {} copies of each", name, group.shard->shard_count,
                 group.members.size())};
  const bool has_primary = entry.chips.front().kind == Chip::Kind::primary_copy;
  if (has_primary) {
    lines.push_back(group.policy->uses_replication_streams
                        ? i18n("Filled: the primary. Outlined: a replica")
                        : i18n("Filled: the leader. Outlined: a follower"));
  } else if (group.members.size() > 1) {
    lines.push_back(i18n("Every copy takes writes"));
  }
  if (entry.stream) {
    lines.push_back(group.shard ? i18n("Writes replicate to copies with the same number")
                                : i18n("Writes replicate to copies with the same name"));
  }
  return lines;
}

}  // namespace

std::string describe_redundancy(const TopologyGroup& group, const Localiser& i18n) {
  const auto members = static_cast<int>(group.members_across_shards().size());
  const Policy* const policy = group.policy;
  if (policy == nullptr) return {};
  const std::string& name = policy->schema.name;
  if (group.shard) {
    const std::size_t shards = group.shard->shard_count;
    return group.members.size() == 1 ? i18n("{} shards", shards)
                                     : i18n("{} shards × {} copies", shards, group.members.size());
  }
  if (group.fleet) return guest_count_text(i18n, group.guest_count);
  if (members == 1) return i18n("single");
  if (name == "primary_replica") {
    return members == 2 ? i18n("primary + replica") : i18n("primary, {} replicas", members - 1);
  }
  if (name == "active_standby") {
    const int active = std::min(members, group.spec.active.value_or(1));
    return i18n("{} active, {} standby", active, members - active);
  }
  if (group.pool_layout) {
    const RedundancyScheme& scheme = group.pool_layout->scheme();
    return group.spec.copies ? i18n("pool, {} copies", scheme.width())
                             : i18n("pool, {} + {}", scheme.data_pieces, scheme.parity_pieces);
  }
  if (const auto set_size = static_cast<int>(group.cut_set_model.members_per_set); set_size > 0) {
    if (const int parity = group.spec.parity.value_or(0); parity > 0)
      return i18n("{} × ({} + {})", members / set_size, set_size - parity, parity);
    const double level = *group.spec.level;
    return level == 10 ? i18n("RAID 10, {} mirrors", members / set_size)
                       : i18n("RAID {}, {} sets of {}", level, members / set_size, set_size);
  }
  if (policy->is_look_aside_cache) return i18n("cache");
  if (policy->buffers_writes) return i18n("queue");
  if (group.spec.dynamic_quorum) return i18n("dynamic quorum");
  if (group.spec.votes) return i18n("quorum");
  // A topology with errors has no computed cut set model, so prefer `min_healthy` as written.
  const bool has_explicit_need = name == "active_active" && group.spec.min_healthy;
  const std::string need = has_explicit_need ? std::to_string(*group.spec.min_healthy)
                                             : std::to_string(group.cut_set_model.min_healthy);
  if (need == "all") return i18n("all {} needed", members);
  return i18n("{0} of {1} needed", need.empty() ? "1" : need, members);
}

std::string role_name(MemberRole role, const Localiser& i18n) {
  switch (role) {
    case MemberRole::none:
      break;
    case MemberRole::primary:
      return i18n("primary");
    case MemberRole::leader:
      return i18n("leader");
    case MemberRole::active:
      return i18n("active");
    case MemberRole::replica:
      return i18n("replica");
    case MemberRole::follower:
      return i18n("follower");
    case MemberRole::standby:
      return i18n("standby");
    case MemberRole::witness:
      return i18n("witness");
  }
  return {};
}

std::string stream_label_text(const StreamLabel& label, const Localiser& i18n) {
  if (label.mode == DrawnReplication::periodic)
    return i18n("periodic, {}", configured_duration(label.lag_s, i18n));
  if (label.mode == DrawnReplication::asynchronous) {
    if (label.is_two_way) return i18n("async, both ways");
    return label.lag_s > 0 ? i18n("async, {}", configured_duration(label.lag_s, i18n))
                           : i18n("async");
  }
  const bool is_strict = label.mode == DrawnReplication::synchronous;
  if (label.out_of == 0) return is_strict ? i18n("sync") : i18n("semi-sync");
  if (label.is_quorum) return i18n("sync, quorum {} of {}", label.needed, label.out_of);
  return is_strict ? i18n("sync, any {0} of {1}", label.needed, label.out_of)
                   : i18n("semi-sync, {0} of {1}", label.needed, label.out_of);
}

std::string stream_note(const ReplicationStream& stream, const Localiser& i18n) {
  return stream.is_idle ? i18n("after a failover") : std::string();
}

std::string describe_row_without_cards(const Topology& topology, const TableLayout& layout,
                                       const TableLayout::Row& row, const Localiser& i18n) {
  constexpr std::size_t kMaxNames = 6;
  if (!row.group) return {};
  std::vector<std::string> names;
  for (const ComponentOrGroupRef member : topology.groups[*row.group].members_across_shards()) {
    for (const std::size_t c : topology.leaf_components(member)) {
      const auto card = layout.card_by_component[c];
      if (names.size() > kMaxNames) break;
      if (card) add_unique(names, layout.cards[*card].name);
      if (topology.components[c].has_network_role(NetworkRole::link))
        names.push_back(topology.components[c].name);
    }
  }
  if (names.size() > kMaxNames) names.back() = "…";
  return i18n("on {}", join(names, ", "));
}

std::vector<std::string> key_lines(const Topology& topology, const KeyEntry& entry,
                                   const Localiser& i18n) {
  switch (entry.topic) {
    case KeyEntry::Topic::mode:
      return {explain_replication_mode(entry.label.mode, i18n)};
    case KeyEntry::Topic::acknowledgements:
      return {explain_acknowledgements(entry.label, i18n)};
    case KeyEntry::Topic::guests:
      return explain_guests(topology, entry, i18n);
    case KeyEntry::Topic::copies:
      return explain_copies(topology.groups[entry.subject], entry, i18n);
    case KeyEntry::Topic::gauge:
      return {i18n("How full a pool, or the hosts of a fleet, are today")};
    case KeyEntry::Topic::absent:
      break;
  }
  return {i18n("Dashed: not running until autoscaling adds it")};
}

}  // namespace nines::report
