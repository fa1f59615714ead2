#include "models/measures/objectives.hpp"

#include <array>

#include "engine/base/check.hpp"

namespace nines {

const char* key_of(ObjectiveKind kind) {
  constexpr std::array kKeys{"availability", "rto_s",       "rpo_writes", "rpo_s",
                             "requests",     "experiments", "durability"};
  return kKeys.at(static_cast<std::size_t>(kind));
}

double Objective::allowed_downtime_s(double period_s) const {
  CHECK(kind == ObjectiveKind::availability, "the objective {} does not limit downtime",
        key_of(kind));
  return error_budget_of(target, period_s) * (service_hours ? service_hours->share_of_week() : 1.0);
}

ServiceObjectives Objectives::overrides_of(const std::string& service) const {
  const auto own = overrides.find(service);
  return own == overrides.end() ? ServiceObjectives{} : own->second;
}

std::optional<Objective> Objectives::find(ObjectiveKind kind, const std::string& service) const {
  std::optional<double> target;
  switch (kind) {
    case ObjectiveKind::availability:
      target = for_service(service).availability;
      break;
    case ObjectiveKind::requests:
      target = for_service(service).min_served_share;
      break;
    case ObjectiveKind::rto:
      target = for_service(service).rto_s;
      break;
    case ObjectiveKind::rpo_writes:
      target = rpo_writes;
      break;
    case ObjectiveKind::rpo_time:
      target = rpo_s;
      break;
    case ObjectiveKind::durability:
      target = durability;
      break;
    case ObjectiveKind::experiments:
      break;
  }
  if (!target) return std::nullopt;
  Objective objective{kind, *target, service};
  if (objective.is_slo()) {
    objective.window_s = window_s;
    objective.required_share =
        required_share_for_slos.value_or(window_s ? kDefaultRequiredShare : 0.0);
  } else if (objective.is_rto_or_rpo()) {
    objective.required_share = required_share_for_others;
    objective.covers = covers;
  }
  if (kind == ObjectiveKind::availability) objective.service_hours = service_hours;
  return objective;
}

std::optional<Objective> Objectives::find_any(ObjectiveKind kind) const {
  std::optional<Objective> found = find(kind);
  for (auto own = overrides.begin(); !found && own != overrides.end(); ++own)
    found = find(kind, own->first);
  return found;
}

}  // namespace nines
