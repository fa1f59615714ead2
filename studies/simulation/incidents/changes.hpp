// Compares the incidents and permanent losses of one service in two designs.
#pragma once

#include "studies/simulation/estimate/estimates.hpp"

namespace nines {

struct IncidentChanges {
  /// One side is unset if the event does no harm there.
  struct Row {
    std::optional<Incident> before, after;
  };
  std::string service;
  std::vector<Row> rows = {};  ///< those that changed clearly, worst first
  /// Per year, before and after. Unset unless both designs store data, and one can lose it for
  /// good.
  std::optional<std::pair<Estimate, Estimate>> permanent_losses = {};
  /// A single event that the data survived before, and no longer does.
  std::optional<Incident> newly_permanent = {};
  /// Restores that protect the data are no regression: those that take the place of permanent
  /// losses, and those from an added backup.
  struct Restores {
    double added_downtime_per_year_s = 0.0;  ///< at most
    // The shares that their incidents have in the alternative.
    double downtime_share = 0.0;
    double lost_writes_share = 0.0;
  };
  Restores restores = {};
};

/// True if both are the same events, in two designs. A lone server corresponds to the active one of
/// a pair.
bool is_same_incident(const Incident& a, const Incident& b);

/// Returns an entry for each service that has a table of incidents in both designs.
std::vector<IncidentChanges> compare_incidents(const System& baseline_system,
                                               const Estimates& baseline,
                                               const System& alternative_system,
                                               const Estimates& alternative);

/// True if an event newly destroys the data, or permanent losses clearly grow by over `margin`.
bool is_worse_in_permanent_loss(const IncidentChanges& changes, double margin);

}  // namespace nines
