// Compares the incidents and permanent losses of one service in two designs.
#pragma once

#include "studies/estimate/estimates.hpp"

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
  /// The share of the new downtime in incidents that used to lose the data for good.
  double downtime_share_of_new_restores = 0.0;
};

/// Returns an entry for each service that has a table of incidents in both designs.
std::vector<IncidentChanges> compare_incidents(const Model& baseline_model,
                                               const Estimates& baseline,
                                               const Estimates& alternative);

/// True if an event newly destroys the data, or permanent losses clearly grow by over `margin`.
bool is_worse_in_permanent_loss(const IncidentChanges& changes, double margin);

}  // namespace nines
