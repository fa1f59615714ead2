// The phrases for downtime phases, incident phases and cause categories, in each language.
#pragma once

#include <string>

#include "models/compiled/cause.hpp"
#include "models/mechanisms/operators/queueing_crew.hpp"
#include "studies/report/format/localiser.hpp"
#include "topologies/document/topology.hpp"

namespace nines::report {

/// Returns "db failover" or "web-1 maintenance".
std::string downtime_phase_text(const Localiser& i18n, DowntimePhase phase,
                                const std::string& subject);
std::string incident_phase_text(const Localiser& i18n, IncidentPhase phase);

enum class BuiltInCategory : unsigned char {
  none,  ///< named by the user, even if with one of the program's own words
  deployments,
  load,
  human_error,
  maintenance,
  experiments,
};
BuiltInCategory built_in_category(const CauseCategory& category);
/// Returns "maintenance" or "human error", or "" for a category that the user has named.
std::string built_in_category_text(const Localiser& i18n, const CauseCategory& category);

/// Capitalises English `text`, unless its first word names a component or a group.
std::string capitalise_unless_element_name(const std::string& text, const Topology& topology,
                                           Language language);

}  // namespace nines::report
