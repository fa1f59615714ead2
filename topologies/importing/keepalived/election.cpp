// The rules are those of keepalived 2.2.7: `vrrp_complete_instance` and `vrrp_state_backup` in
// vrrp.c, and `alloc_track_script` in vrrp_track.c.
#include "topologies/importing/keepalived/election.hpp"

#include <algorithm>
#include <cstdlib>
#include <set>
#include <tuple>
#include <utility>

namespace nines::keepalived {
namespace {

/// A line of a `track_…` block, with the tracker that it names.
struct ResolvedReference {
  const TrackerReference* reference = nullptr;
  const Tracker* tracker = nullptr;  ///< null if undefined, or not a script or a process
  TrackingState state = TrackingState::active;
  int weight = 0;
  bool is_reversed = false;

  bool tests_process() const {
    return tracker != nullptr && tracker->tests_process && !is_reversed;
  }
};

ResolvedReference resolve_reference(const HostConfig& host, const TrackerReference& reference,
                                    bool allows_weight) {
  ResolvedReference resolved{&reference};
  const TrackerKind kind = reference.key.first;
  if (const auto found = host.trackers.find(reference.key); found != host.trackers.end())
    resolved.tracker = &found->second;
  const Tracker* const tracker = resolved.tracker;
  resolved.weight = reference.weight.value_or(tracker != nullptr ? tracker->weight : 0);
  resolved.is_reversed = reference.is_reversed.value_or(tracker != nullptr && tracker->is_reversed);
  if (tracker == nullptr && (kind == TrackerKind::script || kind == TrackerKind::process)) {
    resolved.state = TrackingState::no_tracker;
  } else if (tracker != nullptr && tracker->order > reference.order) {
    resolved.state = TrackingState::defined_too_late;
  } else if (resolved.weight != 0 && !allows_weight) {
    resolved.state = TrackingState::weight_ignored;
  }
  return resolved;
}

/// Returns what a host tracks, each tracker once. In a sync group, a fault of one instance moves
/// all.
std::vector<ResolvedReference> resolve_references(const Deployment& deployment,
                                                  const RouterMember& member) {
  const HostConfig& host = deployment.hosts[member.host];
  const bool is_owner = base_priority(deployment.instance_of(member)) == kOwnerPriority;
  const SyncGroup* const group =
      member.sync_group ? &host.sync_groups[*member.sync_group] : nullptr;
  std::vector<ResolvedReference> all;
  std::set<std::pair<TrackerKey, TrackingState>> seen;
  const auto add = [&](const TrackerReference& reference, bool may_have_weight) {
    const ResolvedReference resolved = resolve_reference(host, reference, may_have_weight);
    if (seen.emplace(reference.key, resolved.state).second) all.push_back(resolved);
  };
  if (group != nullptr) {
    for (const TrackerReference& reference : group->tracked) add(reference, !is_owner);
  }
  const bool allows_weight = group == nullptr || group->allows_weights;
  for (const std::size_t i : member.instances) {
    for (const TrackerReference& reference : host.instances[i].tracked) {
      // A sync group removes only weighted scripts, not weighted processes.
      const bool is_process = reference.key.first == TrackerKind::process;
      add(reference, !is_owner && (allows_weight || is_process));
    }
  }
  return all;
}

/// Returns what a tracker adds to the priority of a healthy host. A tracked file is assumed to hold
/// 0.
int healthy_weight(const ResolvedReference& resolved) {
  if (resolved.state != TrackingState::active || resolved.is_reversed ||
      resolved.reference->key.first == TrackerKind::file) {
    return 0;
  }
  return std::max(0, resolved.weight);
}

/// The model has one process per host. Chooses the tracker that is taken to test it.
void choose_tracker(const HostConfig& host, const std::vector<ResolvedReference>& references,
                    Candidate& candidate) {
  const auto preference = [](const ResolvedReference& it) {
    return std::tuple(it.tests_process(), it.tests_process() && it.tracker->mentions_haproxy,
                      it.state == TrackingState::active);
  };
  const auto best = std::ranges::max_element(references, {}, preference);
  if (best != references.end() && best->tests_process()) {
    candidate.tracking = best->state;
    candidate.tracker_key = best->reference->key;
    candidate.tracker = best->tracker;
    candidate.weight = best->tracker->stops_keepalived ? 0 : best->weight;
    return;
  }
  for (const auto& [key, tracker] : host.trackers) {
    const auto names_tracker = [&wanted = key](const ResolvedReference& it) {
      return it.reference->key == wanted;
    };
    if (!tracker.tests_process || tracker.is_reversed ||
        std::ranges::any_of(references, names_tracker)) {
      continue;
    }
    candidate.tracking = TrackingState::not_referenced;
    candidate.tracker_key = key;
    candidate.tracker = &tracker;
    return;
  }
}

Candidate candidate_of(const Deployment& deployment, const RouterMember& member) {
  const HostConfig& host = deployment.hosts[member.host];
  const Instance& instance = deployment.instance_of(member);
  const std::vector<ResolvedReference> references = resolve_references(deployment, member);
  Candidate candidate{&member};
  choose_tracker(host, references, candidate);
  int total = base_priority(instance);
  const bool is_owner = total == kOwnerPriority;
  for (const ResolvedReference& resolved : references) total += healthy_weight(resolved);
  candidate.healthy_priority = is_owner ? kOwnerPriority : std::min(total, kOwnerPriority - 1);
  candidate.failed_priority = std::clamp(total - std::abs(candidate.weight), 1, kOwnerPriority - 1);
  // `state MASTER` cancels both keywords. In strict mode, only priority 255 starts as master.
  const bool is_strict = instance.is_strict.value_or(host.is_strict);
  const bool starts_as_master = is_owner || (instance.starts_as_master && !is_strict);
  candidate.preempts = starts_as_master || !instance.nopreempt;
  if (!starts_as_master && !is_strict && !instance.nopreempt)
    candidate.preempt_delay_s = instance.preempt_delay_s;
  return candidate;
}

void warn_about_reference(const ResolvedReference& resolved, Messages& messages) {
  const FilePosition at = resolved.reference->at;
  const auto& [kind, name] = resolved.reference->key;
  if (kind == TrackerKind::interface) {
    messages.note_unread(Message("track_interface (the model has no network failures)"));
  } else if (kind == TrackerKind::file || kind == TrackerKind::bfd) {
    const char* const keyword = kind == TrackerKind::file ? "track_file" : "track_bfd";
    messages.warn(at, "skipped {}: the model assumes that it never moves the address", keyword);
    messages.note_unread(Message("{}", keyword));
  } else if (resolved.state == TrackingState::no_tracker) {
    messages.warn(at, "keepalived ignores a tracked script or process that is not defined");
  } else if (resolved.state == TrackingState::defined_too_late) {
    messages.warn(resolved.tracker->at,
                  "keepalived ignores {}: it is defined below the block that tracks it", name,
                  "move the definition of {} to the top of the file");
  } else if (resolved.state == TrackingState::weight_ignored) {
    messages.warn(at,
                  "keepalived ignores {}: a weight is not allowed in an instance of a sync group, "
                  "or at priority 255, which is the default for 'state MASTER'",
                  name, "remove the weight of {}");
  }
}

void warn_about_member(const Deployment& deployment, const Candidate& candidate,
                       const std::string& router_name, Messages& messages) {
  const HostConfig& host = deployment.hosts[candidate.member->host];
  const Instance& instance = deployment.instance_of(*candidate.member);
  for (const ResolvedReference& resolved : resolve_references(deployment, *candidate.member)) {
    warn_about_reference(resolved, messages);
    if (resolved.state != TrackingState::active || resolved.tracker == nullptr ||
        resolved.tracker == candidate.tracker) {
      continue;
    }
    messages.warn(resolved.tracker->at,
                  "the model leaves out failures of {}: each host has one process, and at most one "
                  "script that tests it",
                  resolved.reference->key.second);
  }
  if (instance.nopreempt && candidate.preempts) {
    messages.warn(instance.at,
                  "keepalived ignores 'nopreempt' in {}: the instance starts as MASTER",
                  router_name, "write state BACKUP and a priority below 255 on every host");
  }
  if (vrrp_version(host, instance) == 2 && advert_interval_s(host, instance) != instance.advert_s) {
    messages.warn(instance.at,
                  "keepalived rounds 'advert_int' of {} to whole seconds in VRRP version 2",
                  router_name, "write version 3 on every host");
  }
  if (instance.is_strict.value_or(host.is_strict)) {
    messages.warn(instance.at,
                  "in strict mode, keepalived may drop packets to the addresses of {}, and refuses "
                  "unicast peers; the model assumes that requests arrive",
                  router_name);
  }
}

bool behave_alike(const Deployment& deployment, const Candidate& a, const Candidate& b) {
  const auto behaviour = [&](const Candidate& it) {
    const bool is_active = it.tracking == TrackingState::active;
    const Tracker tracker = is_active ? *it.tracker : Tracker{};
    return std::tuple(
        is_active, is_active ? it.weight : 0, tracker.interval_s, tracker.fall, tracker.delay_s,
        advert_interval_s(deployment.hosts[it.member->host], deployment.instance_of(*it.member)));
  };
  return behaviour(a) == behaviour(b);
}

/// Returns the host that takes the address from `failed`, whose weighted script fails, or null.
const Candidate* find_preemptor(const Election& election, const Candidate& failed) {
  for (const Candidate& other : election.candidates) {
    if (&other != &failed && other.preempts && other.healthy_priority > failed.failed_priority)
      return &other;
  }
  return nullptr;
}

}  // namespace

bool Election::moves_on_process_failure() const {
  if (candidates.size() < 2 || master().tracking != TrackingState::active) return false;
  return master().weight == 0 || find_preemptor(*this, master()) != nullptr;
}

bool Election::moves_on_every_process_failure() const {
  if (!moves_on_process_failure()) return false;
  // A master that preempts takes the address back, so its successor does not keep it.
  return master().weight == 0 || master().preempts ||
         find_preemptor(*this, *find_preemptor(*this, master())) != nullptr;
}

Election hold_election(const Deployment& deployment, const VirtualRouter& router) {
  Election election;
  for (const RouterMember& member : router.members)
    election.candidates.push_back(candidate_of(deployment, member));
  std::ranges::stable_sort(election.candidates, {},
                           [](const Candidate& it) { return -it.healthy_priority; });
  return election;
}

void warn_about_election(const Deployment& deployment, const VirtualRouter& router,
                         bool has_process, Messages& messages) {
  const Election election = hold_election(deployment, router);
  for (const Candidate& candidate : election.candidates) {
    if (deployment.hosts[candidate.member->host].is_assumed) continue;
    warn_about_member(deployment, candidate, router.name, messages);
    if (behave_alike(deployment, election.master(), candidate)) continue;
    messages.warn(deployment.instance_of(*candidate.member).at,
                  "the hosts of {} differ in their scripts or timings: the model uses "
                  "those of the host with the highest priority",
                  router.name);
  }
  if (election.candidates.size() < 2) return;
  const Candidate& master = election.master();
  const FilePosition at = deployment.instance_of(*master.member).at;
  if (election.candidates[1].healthy_priority == master.healthy_priority) {
    messages.warn(at,
                  "the hosts of {} have equal priorities: keepalived then prefers the higher IP "
                  "address, and the model the first member",
                  router.name);
  }
  if (!has_process && master.tracking == TrackingState::active) {
    messages.warn(at,
                  "the model assumes that the scripts of {} never fail: the kernel forwards the "
                  "requests to a virtual server",
                  router.name);
  }
  if (!has_process) return;
  if (election.moves_on_process_failure()) {
    if (master.weight == 0 || !deployment.hosts[election.candidates[1].member->host].is_assumed)
      return;
    messages.warn(master.tracker->at,
                  "the model assumes that {} moves the address, which it does only if the peer's "
                  "priority differs by less than the script's weight",
                  master.tracker_key.second);
  } else if (master.tracking == TrackingState::active) {
    messages.warn(master.tracker->at,
                  "the address of {} stays with a failed process: with the script's weight, no "
                  "standby has a higher priority and may preempt",
                  router.name, "remove the weight");
  } else if (master.tracking == TrackingState::no_tracker ||
             master.tracking == TrackingState::not_referenced) {
    messages.warn(at,
                  "no script tests the process behind {}, so the address stays with a failed one",
                  router.name);
  }
}

Message why_address_stays(const Election& election, const std::string& router_name) {
  if (election.candidates.size() < 2 || election.moves_on_every_process_failure()) return {};
  const Candidate& master = election.master();
  const std::string name = printable_name(master.tracker_key.second);
  switch (master.tracking) {
    case TrackingState::no_tracker:
      return Message("{} tracks no script that tests its process", router_name);
    case TrackingState::not_referenced:
      return Message("{0} is defined, but {1} does not track it", name, router_name);
    case TrackingState::defined_too_late:
      return Message("{} is defined below the instance that tracks it, so keepalived never runs it",
                     name);
    case TrackingState::weight_ignored:
      return Message("{} has a weight, so keepalived ignores it in a sync group or at priority 255",
                     name);
    case TrackingState::active:
      break;
  }
  if (election.moves_on_process_failure()) {
    return Message(
        "{} moves the address only once, because the first host has nopreempt and does not take it "
        "back when the second fails later",
        name);
  }
  if (!election.candidates[1].preempts) {
    return Message("{} only lowers the priority, and a standby with nopreempt never takes over",
                   name);
  }
  return Message("when {} fails, the priority falls to {}, which is not below the standby's {}",
                 name, master.failed_priority, election.candidates[1].healthy_priority);
}

}  // namespace nines::keepalived
