#include "studies/report/format/objective_label.hpp"

#include <cmath>

#include "studies/report/format/text.hpp"

namespace nines::report {

std::string objective_label(const Localiser& i18n, const Objective& objective) {
  const double target = objective.target;
  switch (objective.kind) {
    case ObjectiveKind::availability:
      return "SLO " + i18n.exact_percent(target);
    case ObjectiveKind::requests:
      return i18n("Request SLO {}", i18n.exact_percent(target));
    case ObjectiveKind::rto:
      return "RTO " + i18n.duration(target);
    case ObjectiveKind::rpo_time:
      return "RPO " + i18n.duration(target);
    case ObjectiveKind::rpo_writes:
      return i18n("RPO {} write{}", format_number(target), target == 1 ? "" : "s");
    case ObjectiveKind::durability:
      return i18n("Durability {} nines", fmt::format("{:.3g}", -std::log10(1.0 - target)));
    case ObjectiveKind::experiments:
      break;
  }
  return i18n("Experiments on {}", truncate_text(objective.subject, 20));
}

std::string slo_windows_text(const Localiser& i18n, double window_s) {
  return std::fmod(window_s, 86400.0) == 0
             ? i18n("{}-day windows", format_number(window_s / 86400.0))
             : i18n("windows of {}", i18n.duration(window_s));
}

}  // namespace nines::report
