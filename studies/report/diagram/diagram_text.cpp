#include "studies/report/diagram/diagram_text.hpp"

#include <algorithm>

#include "engine/base/lists.hpp"
#include "studies/report/format/text.hpp"
#include "topologies/layout/rows.hpp"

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
      return i18n("sync: a write waits for every such replica, unless the label gives a number",
                  "동기: 라벨에 개수가 없으면 모든 동기 복제본이 받은 뒤에 쓰기를 승인합니다");
    case DrawnReplication::semi_synchronous:
      return i18n("semi-sync: a write waits for replication, but only until a timeout",
                  "반동기: 타임아웃까지만 복제를 기다린 뒤 쓰기를 승인합니다");
    case DrawnReplication::asynchronous:
      return i18n("async: a write is acknowledged first and replicated later; the time is the lag",
                  "비동기: 쓰기를 먼저 승인하고 나중에 복제합니다. 시간은 복제 지연입니다");
    case DrawnReplication::periodic:
      break;
  }
  return i18n("periodic: writes are replicated in snapshots, at the interval shown",
              "주기적: 표시된 간격마다 스냅샷으로 복제합니다");
}

std::string explain_acknowledgements(const StreamLabel& label, const Localiser& i18n) {
  return label.is_quorum
             ? i18n("quorum {0} of {1}: a write needs {0} of the {1} votes, including the sender's",
                    "쿼럼 {0}/{1}: 쓰기에는 보내는 쪽을 포함해 {1}표 중 {0}표가 필요합니다",
                    label.needed, label.out_of)
             : i18n("{0} of {1}: a write waits for any {0} of the {1} synchronous replicas",
                    "{1}개 중 {0}개: 동기 복제본 {1}개 중 {0}개만 받으면 쓰기를 승인합니다",
                    label.needed, label.out_of);
}

std::vector<std::string> explain_guests(const Topology& topology, const TopologyComponent& guest,
                                        const Localiser& i18n) {
  const std::string where =
      i18n("{}: runs on the host in which it is drawn", "{}: 자신이 그려진 호스트에서 실행됩니다",
           truncate_text(name_without_numbering(guest.name), kMaxNameWidthInKey));
  const bool is_pinned = guest.candidate_hosts.size() == 1 ||
                         (guest.spec->runs_on && !guest.spec->runs_on->moves.is(true));
  if (is_pinned) {
    return {where, i18n("If that host fails, it waits for the host to return",
                        "호스트가 고장 나면 복구될 때까지 기다립니다")};
  }
  if (!guest.scheduler_group) {
    return {where, i18n("If that host fails, it moves to another host",
                        "호스트가 고장 나면 다른 호스트로 옮겨집니다")};
  }
  return {where, i18n("If that host fails, the '{}' group moves it to another host",
                      "호스트가 고장 나면 {} 그룹이 다른 호스트로 옮깁니다",
                      truncate_text(topology.groups[*guest.scheduler_group].declared_name(),
                                    kMaxNameWidthInKey))};
}

std::vector<std::string> explain_copies(const TopologyGroup& group, const KeyEntry& entry,
                                        const Localiser& i18n) {
  const std::string name = truncate_text(group.declared_name(), kMaxNameWidthInKey);
  std::vector<std::string> lines{
      !group.shard ? i18n("{}: {} copies", "{}: 복제본 {}개", name, group.members.size())
      : group.members.size() == 1
          ? i18n("{}: {} numbered shards, not replicated", "{}: 샤드 {}개(번호로 표시), 복제 없음",
                 name, group.shard->shard_count)
          : i18n("{}: {} numbered shards, {} copies of each",
                 "{}: 샤드 {}개(번호로 표시), 샤드마다 {}벌", name, group.shard->shard_count,
                 group.members.size())};
  const bool has_primary = entry.chips.front().kind == Chip::Kind::primary_copy;
  if (has_primary) {
    lines.push_back(group.policy->uses_replication_streams
                        ? i18n("Filled: the primary. Outlined: a replica",
                               "채운 칸은 프라이머리, 빈 칸은 복제본입니다")
                        : i18n("Filled: the leader. Outlined: a follower",
                               "채운 칸은 리더, 빈 칸은 팔로워입니다"));
  } else if (group.members.size() > 1) {
    lines.push_back(i18n("Every copy takes writes", "모든 복제본이 쓰기를 받습니다"));
  }
  if (entry.stream) {
    lines.push_back(group.shard ? i18n("Writes replicate to copies with the same number",
                                       "쓰기는 번호가 같은 모든 칸으로 복제됩니다")
                                : i18n("Writes replicate to copies with the same name",
                                       "쓰기는 이름이 같은 모든 칸으로 복제됩니다"));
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
    return group.members.size() == 1
               ? i18n("{} shards", "샤드 {}개", shards)
               : i18n("{} shards × {} copies", "샤드 {}개 × {}벌", shards, group.members.size());
  }
  if (members == 1) return i18n("single", "단일");
  if (name == "primary_replica") {
    return members == 2 ? i18n("primary + replica", "프라이머리와 복제본")
                        : i18n("primary, {} replicas", "프라이머리, 복제본 {}개", members - 1);
  }
  if (name == "active_standby") {
    const int active = std::min(members, group.spec.active.value_or(1));
    return i18n("{} active, {} standby", "활성 {}개, 대기 {}개", active, members - active);
  }
  if (const auto set_size = static_cast<int>(group.cut_set_model.members_per_set); set_size > 0) {
    const double level = *group.spec.level;
    return level == 10 ? i18n("RAID 10, {} mirrors", "RAID 10, 미러 {}개", members / set_size)
                       : i18n("RAID {}, {} sets of {}", "RAID {}, {}세트 × {}개", level,
                              members / set_size, set_size);
  }
  if (policy->is_look_aside_cache) return i18n("cache", "캐시");
  if (policy->buffers_writes) return i18n("queue", "큐");
  if (group.spec.dynamic_quorum) return i18n("dynamic quorum", "동적 쿼럼");
  if (group.spec.votes) return i18n("quorum", "쿼럼");
  // A topology with errors has no computed cut set model, so prefer `min_healthy` as written.
  const bool has_explicit_need = name == "active_active" && group.spec.min_healthy;
  const std::string need = has_explicit_need ? group.spec.min_healthy.text
                                             : std::to_string(group.cut_set_model.min_healthy);
  if (need == "all") return i18n("all {} needed", "{}개 모두 필요", members);
  return i18n("{0} of {1} needed", "{1}개 중 {0}개 필요", need.empty() ? "1" : need, members);
}

std::string role_name(MemberRole role, const Localiser& i18n) {
  switch (role) {
    case MemberRole::none:
      break;
    case MemberRole::primary:
      return i18n("primary", "프라이머리");
    case MemberRole::leader:
      return i18n("leader", "리더");
    case MemberRole::active:
      return i18n("active", "활성");
    case MemberRole::replica:
      return i18n("replica", "복제본");
    case MemberRole::follower:
      return i18n("follower", "팔로워");
    case MemberRole::standby:
      return i18n("standby", "대기");
    case MemberRole::witness:
      return i18n("witness", "위트니스");
  }
  return {};
}

std::string stream_label_text(const StreamLabel& label, const Localiser& i18n) {
  if (label.mode == DrawnReplication::periodic)
    return i18n("periodic, {}", "주기적, {}", configured_duration(label.lag_s, i18n));
  if (label.mode == DrawnReplication::asynchronous) {
    if (label.is_two_way) return i18n("async, both ways", "비동기, 양방향");
    return label.lag_s > 0 ? i18n("async, {}", "비동기, {}", configured_duration(label.lag_s, i18n))
                           : i18n("async", "비동기");
  }
  const bool is_strict = label.mode == DrawnReplication::synchronous;
  if (label.out_of == 0) return is_strict ? i18n("sync", "동기") : i18n("semi-sync", "반동기");
  if (label.is_quorum)
    return i18n("sync, quorum {} of {}", "동기, 쿼럼 {}/{}", label.needed, label.out_of);
  return is_strict
             ? i18n("sync, any {0} of {1}", "동기, {1}개 중 {0}개", label.needed, label.out_of)
             : i18n("semi-sync, {0} of {1}", "반동기, {1}개 중 {0}개", label.needed, label.out_of);
}

std::string stream_note(const ReplicationStream& stream, const Localiser& i18n) {
  return stream.is_idle ? i18n("after a failover", "장애 조치 후") : std::string();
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
  return i18n("on {}", "위치: {}", join(names, ", "));
}

std::vector<std::string> key_lines(const Topology& topology, const KeyEntry& entry,
                                   const Localiser& i18n) {
  switch (entry.topic) {
    case KeyEntry::Topic::mode:
      return {explain_replication_mode(entry.label.mode, i18n)};
    case KeyEntry::Topic::acknowledgements:
      return {explain_acknowledgements(entry.label, i18n)};
    case KeyEntry::Topic::guests:
      return explain_guests(topology, topology.components[entry.subject], i18n);
    case KeyEntry::Topic::copies:
      return explain_copies(topology.groups[entry.subject], entry, i18n);
    case KeyEntry::Topic::absent:
      break;
  }
  return {i18n("Dashed: not running until autoscaling adds it",
               "점선: 오토스케일링이 추가하기 전까지는 실행되지 않습니다")};
}

}  // namespace nines::report
