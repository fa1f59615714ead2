#include "topologies/importing/keepalived/edits.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <string>
#include <utility>

#include "topologies/importing/keepalived/election.hpp"
#include "topologies/importing/keepalived/virtual_servers.hpp"

namespace nines::keepalived {
namespace {

constexpr double kFastDelayLoop_s = 3.0;

template <class Visit>
void for_each_reference(HostConfig& host, Visit visit) {
  for (Instance& instance : host.instances) std::ranges::for_each(instance.tracked, visit);
  for (SyncGroup& group : host.sync_groups) std::ranges::for_each(group.tracked, visit);
}

/// Makes every host of a router run a script, whatever keeps it from doing so.
void run_script_on_every_host(Deployment& deployment, std::size_t router) {
  for (const Candidate& candidate :
       hold_election(deployment, deployment.routers[router]).candidates) {
    HostConfig& host = deployment.hosts[candidate.member->host];
    TrackerKey key = candidate.tracker_key;
    if (candidate.tracking == TrackingState::no_tracker) {
      key = {TrackerKind::script, "chk_process"};
      host.trackers[key] = {.fall = 2};
    }
    host.trackers[key].order = 0;
    if (candidate.tracking == TrackingState::no_tracker ||
        candidate.tracking == TrackingState::not_referenced) {
      host.instances[candidate.member->instances.front()].tracked.push_back({.key = key});
    }
  }
}

/// Without a weight, a host whose script fails gives up the address, whatever the priorities are.
void remove_weight(Deployment& deployment, std::size_t router) {
  for (const Candidate& candidate :
       hold_election(deployment, deployment.routers[router]).candidates) {
    if (candidate.tracker == nullptr) continue;
    HostConfig& host = deployment.hosts[candidate.member->host];
    host.trackers[candidate.tracker_key].weight = 0;
    for_each_reference(host, [&](TrackerReference& reference) {
      if (reference.key == candidate.tracker_key) reference.weight.reset();
    });
  }
}

/// Makes the address of each router move with a failed process. Returns true if it removed a
/// weight.
bool make_addresses_move(Deployment& deployment, const std::vector<std::size_t>& routers) {
  for (const std::size_t router : routers) run_script_on_every_host(deployment, router);
  bool has_removed_weight = false;
  for (const std::size_t router : routers) {
    if (hold_election(deployment, deployment.routers[router]).moves_on_every_process_failure())
      continue;
    remove_weight(deployment, router);
    has_removed_weight = true;
  }
  return has_removed_weight;
}

/// Returns the id, title and edit of the change for a master in this state.
CandidateChange tracking_change(const Candidate& master, bool has_haproxy) {
  const bool is_script = master.tracker_key.first == TrackerKind::script;
  const char* const definition = is_script ? "vrrp_script" : "vrrp_track_process";
  const char* const block = is_script ? "track_script" : "track_process";
  switch (master.tracking) {
    case TrackingState::no_tracker:
      return {.id = "no-script",
              .title = Message("a tracked script"),
              .edit = Message(
                  "a vrrp_script with `script \"/usr/bin/killall -0 {}\"` and `fall 2` above the "
                  "vrrp_instance, and its name in the instance's track_script, on every host",
                  has_haproxy ? "haproxy" : "PROCESS")};
    case TrackingState::not_referenced:
      return {.id = "script-not-tracked",
              .title = Message("tracking the script"),
              .edit = Message(
                  "`{0} {{ {1} }}` in the vrrp_instance, with the {2} above it, on every host",
                  block, printable_name(master.tracker_key.second), definition)};
    case TrackingState::defined_too_late:
      return {.id = "script-defined-too-late",
              .title = Message("moving the script up"),
              .edit = Message("the {} above the block that tracks it, on every host", definition)};
    case TrackingState::active:
    case TrackingState::weight_ignored:
      break;
  }
  return {
      .id = "script-weight",
      .title = Message("a script without weight"),
      .edit = Message("the {} and its {} line without `weight`, on every host", definition, block)};
}

class EditFinder {
 public:
  EditFinder(const Deployment& deployment, const GeneratedTopology& topology,
             const std::vector<SourceText>& sources)
      : deployment_(deployment), topology_(topology), sources_(sources) {}

  std::vector<ConfigEdit<Deployment>> find() {
    add_tracking_edits();
    add_faster_vrrp();
    add_missing_checks();
    add_faster_checks();
    return std::move(edits_);
  }

 private:
  void add_location(const std::string& name, FilePosition at, CandidateChange& change) const {
    const SourceText& source = sources_[at.file];
    ConfigLocation location{printable_name(name), source.path(), source.position(at.offset).line};
    const bool is_known = std::ranges::any_of(change.locations, [&](const ConfigLocation& other) {
      return other.line == location.line && other.path == location.path;
    });
    if (!is_known) change.locations.push_back(std::move(location));
  }

  /// Adds one edit for each reason why addresses stay with a failed process.
  void add_tracking_edits() {
    std::map<std::string, std::pair<CandidateChange, std::vector<std::size_t>>> by_id;
    for (std::size_t r = 0; r < deployment_.routers.size(); ++r) {
      const VirtualRouter& router = deployment_.routers[r];
      const Election election = hold_election(deployment_, router);
      const Message reason = why_address_stays(election, router.name);
      if (!topology_.has_process[r] || reason.empty()) continue;
      CandidateChange first = tracking_change(election.master(), deployment_.haproxy.has_value());
      first.finding = election.moves_on_process_failure()
                          ? reason
                          : Message("{}; a host whose process is dead keeps the address", reason);
      auto& [change, routers] = by_id.try_emplace(first.id, first, 0).first->second;
      routers.push_back(r);
      for (const Candidate& candidate : election.candidates) {
        if (candidate.tracker != nullptr && candidate.tracking != TrackingState::not_referenced) {
          add_location(candidate.tracker_key.second, candidate.tracker->at, change);
        } else {
          add_location(router.name, deployment_.instance_of(*candidate.member).at, change);
        }
      }
    }
    for (auto& [id, entry] : by_id) add_tracking_edit(std::move(entry.first), entry.second);
  }

  void add_tracking_edit(CandidateChange change, const std::vector<std::size_t>& routers) {
    change.rests_on = Message("a guess: the process crashes every 180 days, and is down for 5 min");
    Deployment edited = deployment_;
    if (make_addresses_move(edited, routers)) {
      if (change.id != "script-weight") {
        change.edit =
            Message("{}; also remove its `weight`, which would not move the address", change.edit);
      }
      change.not_counted =
          Message("a script that fails on all hosts, so that none holds the address");
    }
    edits_.push_back({std::move(change), [routers](Deployment& deployment) {
                        make_addresses_move(deployment, routers);
                      }});
  }

  void add_faster_vrrp() {
    CandidateChange change{
        .id = "faster-vrrp",
        .title = Message("intervals of 1 s"),
        .finding =
            Message("a failover waits for scripts or advertisements that are over 1 s apart"),
        .edit = Message("`1` for each longer advert_int and vrrp_script interval, on every host"),
        .rests_on = Message("a guess: a crash every 180 days, a failed host every 2 years"),
        .not_counted = Message("false alarms on a busy host")};
    for (std::size_t r = 0; r < deployment_.routers.size(); ++r) {
      const VirtualRouter& router = deployment_.routers[r];
      const Election election = hold_election(deployment_, router);
      const Candidate& master = election.master();
      const Instance& instance = deployment_.instance_of(*master.member);
      if (topology_.has_process[r] && election.moves_on_process_failure() &&
          master.tracker->interval_s > 1.0) {
        add_location(master.tracker_key.second, master.tracker->at, change);
      }
      if (router.members.size() > 1 && instance.advert_s > 1.0)
        add_location(router.name, instance.at, change);
    }
    if (change.locations.empty()) return;
    edits_.push_back({std::move(change), [](Deployment& deployment) {
                        for (HostConfig& host : deployment.hosts) {
                          for (auto& [key, tracker] : host.trackers) tracker.interval_s = 1.0;
                          for (Instance& instance : host.instances)
                            instance.advert_s = std::min(instance.advert_s, 1.0);
                        }
                      }});
  }

  /// Adds a change that sets `delay_loop` and calls `edit` for each real server, in the virtual
  /// servers of several real servers whose check meets `applies`.
  template <class Applies, class Edit>
  void add_virtual_server_edit(CandidateChange change, Applies applies, Edit edit) {
    std::set<std::string> names;
    for (const VirtualServer* server : topology_.virtual_servers) {
      if (serving_real_servers(*server).size() < 2 || !applies(modelled_check(*server))) continue;
      names.insert(server->name);
      add_location(server->name, server->at, change);
    }
    if (names.empty()) return;
    change.rests_on = Message("a guess: a server crashes every 60 days");
    edits_.push_back({std::move(change), [names, edit](Deployment& deployment) {
                        for (HostConfig& host : deployment.hosts) {
                          for (VirtualServer& server : host.virtual_servers) {
                            if (!names.contains(server.name)) continue;
                            server.timings.delay_loop_s = kFastDelayLoop_s;
                            std::ranges::for_each(server.servers, edit);
                          }
                        }
                      }});
  }

  void add_missing_checks() {
    add_virtual_server_edit(
        {.id = "real-server-check",
         .title = Message("health checks"),
         .finding =
             Message("a real server without a check keeps its share of the requests when it fails"),
         .edit = Message("a TCP_CHECK block (UDP_CHECK for UDP) in each real_server, and "
                         "`delay_loop 3` in the virtual_server, on every host")},
        [](const EffectiveCheck& check) { return check.keyword.empty(); },
        [](RealServer& server) { server.check = "TCP_CHECK"; });
  }

  void add_faster_checks() {
    add_virtual_server_edit(
        {.id = "faster-real-server-check",
         .title = Message("delay_loop 3"),
         .finding = Message("a failed real server gets requests until its next check"),
         .edit = Message("`delay_loop 3` in the virtual_server and none inside it, on every host")},
        [](const EffectiveCheck& check) { return check.interval_s > kFastDelayLoop_s; },
        [](RealServer& server) {
          server.timings.delay_loop_s.reset();
          server.check_timings.delay_loop_s.reset();
        });
  }

  const Deployment& deployment_;
  const GeneratedTopology& topology_;
  const std::vector<SourceText>& sources_;
  std::vector<ConfigEdit<Deployment>> edits_;
};

}  // namespace

std::vector<ConfigEdit<Deployment>> keepalived_edits(const Deployment& deployment,
                                                     const GeneratedTopology& topology,
                                                     const std::vector<SourceText>& sources) {
  return EditFinder(deployment, topology, sources).find();
}

}  // namespace nines::keepalived
