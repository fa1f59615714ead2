// The causes of downtime: what starts an outage, and what keeps a service down.
//
// A cause has a key and a label. Keys appear in JSON, CSV and stores, and seed random streams, so
// they must never change. Users' names make keys ambiguous ("work/crash" may be maintenance or the
// crash of a node), so code passes the `Cause` and never takes a key apart.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "engine/contract/model.hpp"

namespace nines {

/// A delay that keeps a group or component out of service, although it needs no repair.
enum class DowntimePhase : std::uint8_t {
  none,
  detection,
  failover,
  manual_failover,
  failback,
  return_to_service,
  fail_open,
  failed_checks,
  no_quorum,
  fencing,
  failover_dependency,
  no_lease,
  no_eligible_standby,
  failed_master,
  no_majority,
  election,
  restore,
  recovery,
  rebuild,
  resync,
  newest_replica,
  replica_timeout,
  log_full,
  queue_full,
  paused,
  overload,
  restart,
  bad_deployment,
  start,
  maintenance,
  no_room,
};
const char* key_of(DowntimePhase phase);
const char* label_of(DowntimePhase phase);

struct PhaseSignal {
  SignalId signal{};  ///< false during the phase
  DowntimePhase phase = DowntimePhase::none;
  std::string deployment = {};  ///< for `bad_deployment`: its name
};

enum class TimerRole : std::uint8_t {
  other,  ///< the default; named "OWNER/…" after a component, group or service
  failover,
  maintenance,  ///< named `maintenance_prefix`, or that and "/…"
  load_surge,   ///< named by the key of its `Cause`
  load_profile,
  load_growth,
  backup,      ///< starts or completes a backup that takes time
  standalone,  ///< belongs to an experiment or an alert
};
/// Returns what the names of the timers and variables of the maintenance `name` start with.
std::string maintenance_prefix(const std::string& name);

struct Cause {
  enum class Kind : std::uint8_t {
    // Elements of cut sets.
    component,  ///< `subject` is down
    phase,      ///< `subject` is in `phase`; `detail` names a bad deployment
    load_only,  ///< this and the next five have no subject; see cut_finder.hpp
    misplaced_role,
    no_host,
    no_members,
    other_cut_sets,
    partial_outage,
    // Triggers.
    event,        ///< the failure mode or timer `detail` of `subject`
    failover,     ///< `subject` ends a failover, to its member `detail` if it has roles
    maintenance,  ///< the maintenance `subject` starts, or reaches the step `detail`
    load_surge,   ///< the surge `detail` of the service `subject`
    // Subjects of sampling warnings.
    random_draw,  ///< the unlikely value `detail` of `subject`, such as "long repair"
    other,        ///< described by `detail` alone
  };
  Kind kind = Kind::other;
  std::string subject = {};
  std::string detail = {};
  DowntimePhase phase = DowntimePhase::none;

  bool operator==(const Cause&) const = default;
  /// True if `subject` is the name of a component, group or service.
  bool has_element_as_subject() const { return kind != Kind::maintenance && !subject.empty(); }
};

/// Returns "db-1", "db: takeover", "db-1/disk" or "work/upgrade".
std::string key_of(const Cause& cause);
std::vector<std::string> keys_of(const std::vector<Cause>& causes);

bool is_down_in(const std::vector<Cause>& cut_set, const std::string& component);
/// Returns the component whose failure is the whole `cut_set`, or "".
std::string only_failed_component(const std::vector<Cause>& cut_set);

/// Returns the trigger that `event` is. kNone stands for a cause that precedes the run.
Cause cause_of(const Model& model, EventSourceId event);
/// Returns the trigger of `model` that has a stored `key`, or else a cause of the kind `other`.
Cause find_trigger(const Model& model, const std::string& key);

}  // namespace nines
