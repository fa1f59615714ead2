#include "models/compiled/cause.hpp"

#include <algorithm>
#include <string_view>

#include "engine/base/check.hpp"

namespace nines {
namespace {

constexpr std::string_view kSurgeKeyPrefix = "surge ";

struct PhaseNames {
  const char* key;
  const char* label = key;
};

PhaseNames names_of_phase(DowntimePhase phase) {
  switch (phase) {
    case DowntimePhase::none:
      break;
    case DowntimePhase::detection:
      return {"detection"};
    case DowntimePhase::failover:
      return {"takeover", "failover"};
    case DowntimePhase::manual_failover:
      return {"by hand", "manual failover"};
    case DowntimePhase::failback:
      return {"failback"};
    case DowntimePhase::return_to_service:
      return {"return"};
    case DowntimePhase::fail_open:
      return {"fail-open"};
    case DowntimePhase::failed_checks:
      return {"failed checks"};
    case DowntimePhase::no_quorum:
      return {"quorum", "no quorum"};
    case DowntimePhase::fencing:
      return {"fencing", "waiting for a fence device"};
    case DowntimePhase::failover_dependency:
      return {"failover dependency", "failover waits for a dependency"};
    case DowntimePhase::no_lease:
      return {"no lease"};
    case DowntimePhase::no_eligible_standby:
      return {"no eligible standby", "no standby may take over"};
    case DowntimePhase::failed_master:
      return {"failed master", "the virtual IP stays on a failed member"};
    case DowntimePhase::no_majority:
      return {"majority", "no majority"};
    case DowntimePhase::election:
      return {"election", "leader election"};
    case DowntimePhase::restore:
      return {"restore"};
    case DowntimePhase::recovery:
      return {"recovery"};
    case DowntimePhase::rebuild:
      return {"rebuild"};
    case DowntimePhase::resync:
      return {"resync"};
    case DowntimePhase::newest_replica:
      return {"newest copy", "waiting for the newest replica"};
    case DowntimePhase::replica_timeout:
      return {"replica timeout"};
    case DowntimePhase::log_full:
      return {"log full"};
    case DowntimePhase::queue_full:
      return {"full", "queue full"};
    case DowntimePhase::paused:
      return {"paused"};
    case DowntimePhase::overload:
      return {"overload"};
    case DowntimePhase::restart:
      return {"restart"};
    case DowntimePhase::bad_deployment:
      return {"bad", "bad deployment"};
    case DowntimePhase::start:
      return {"start"};
    case DowntimePhase::maintenance:
      return {"planned work", "maintenance"};
    case DowntimePhase::no_room:
      return {"no room"};
  }
  return {""};
}

/// Splits "SUBJECT/DETAIL", where the detail is optional.
Cause cause_from_path(Cause::Kind kind, const std::string& path) {
  const std::size_t slash = std::min(path.find('/'), path.size());
  return {kind, path.substr(0, slash), path.substr(std::min(slash + 1, path.size()))};
}

Cause cause_of_timer(const Timer& timer) {
  switch (timer.role) {
    case TimerRole::failover:
      return cause_from_path(Cause::Kind::failover, timer.name.substr(0, timer.name.rfind('/')));
    case TimerRole::maintenance:
      return cause_from_path(Cause::Kind::maintenance,
                             timer.name.substr(maintenance_prefix("").size()));
    case TimerRole::load_surge: {
      const std::size_t slash = timer.name.rfind('/');
      return {Cause::Kind::load_surge, timer.name.substr(0, slash),
              timer.name.substr(slash + 1 + kSurgeKeyPrefix.size())};
    }
    case TimerRole::standalone:
      return {.detail = timer.name};
    case TimerRole::load_profile:
    case TimerRole::load_growth:
    case TimerRole::backup:
    case TimerRole::other:
      break;
  }
  return cause_from_path(Cause::Kind::event, timer.name);
}

}  // namespace

const char* key_of(DowntimePhase phase) { return names_of_phase(phase).key; }
const char* label_of(DowntimePhase phase) { return names_of_phase(phase).label; }

std::string maintenance_prefix(const std::string& name) { return "work/" + name; }

std::string key_of(const Cause& cause) {
  const auto detail_after = [&](const char* separator) {
    return cause.detail.empty() ? "" : separator + cause.detail;
  };
  switch (cause.kind) {
    case Cause::Kind::component:
      return cause.subject;
    case Cause::Kind::phase:
      return cause.subject + ": " + key_of(cause.phase) + detail_after(" ");
    case Cause::Kind::load_only:
      return "load";
    case Cause::Kind::misplaced_role:
      return "roles that nobody moves";
    case Cause::Kind::no_host:
      return "waiting for a host";
    case Cause::Kind::no_members:
      return "waiting for new members";
    case Cause::Kind::other_cut_sets:
      return "one of many sets, each seldom";
    case Cause::Kind::partial_outage:
      return "partial outage";
    case Cause::Kind::event:
      return cause.subject + detail_after("/");
    case Cause::Kind::failover:
      return cause.subject + detail_after("/") + "/" + key_of(DowntimePhase::failover);
    case Cause::Kind::maintenance:
      return maintenance_prefix(cause.subject) + detail_after("/");
    case Cause::Kind::load_surge:
      return cause.subject + "/" + std::string(kSurgeKeyPrefix) + cause.detail;
    case Cause::Kind::random_draw:
      return cause.subject + detail_after(": ");
    case Cause::Kind::other:
      break;
  }
  return cause.detail;
}

std::vector<std::string> keys_of(const std::vector<Cause>& causes) {
  std::vector<std::string> keys;
  keys.reserve(causes.size());
  for (const Cause& cause : causes) keys.push_back(key_of(cause));
  return keys;
}

bool is_down_in(const std::vector<Cause>& cut_set, const std::string& component) {
  return std::ranges::any_of(cut_set, [&](const Cause& cause) {
    return cause.kind == Cause::Kind::component && cause.subject == component;
  });
}

std::string only_failed_component(const std::vector<Cause>& cut_set) {
  return cut_set.size() == 1 && cut_set[0].kind == Cause::Kind::component ? cut_set[0].subject : "";
}

Cause cause_of(const Model& model, EventSourceId event) {
  if (event == kNone<EventSourceId>) return {.detail = model.cause_categories.front().name};
  if (index(event) < model.failure_modes.size()) {
    const FailureMode& mode = model.failure_modes[index(event)];
    const std::string& component = model.components[index(mode.component)].name;
    return {Cause::Kind::event, component, mode.name.substr(component.size() + 1)};
  }
  const std::size_t first_timer = index(model.event_source(TimerId{}));
  if (index(event) < first_timer) return {.detail = model.event_source_name(event)};
  const Timer& timer = model.timers[index(event) - first_timer];
  Cause cause = cause_of_timer(timer);
  CHECK(key_of(cause) == timer.name, "the name of the timer '{}' does not fit its role",
        timer.name);
  return cause;
}

Cause find_trigger(const Model& model, const std::string& key) {
  for (std::uint32_t event = 0; event < model.event_source_count(); ++event) {
    if (model.event_source_name(EventSourceId(event)) == key)
      return cause_of(model, EventSourceId(event));
  }
  return {.detail = key};
}

}  // namespace nines
