// What the runs have hardly met: failures, alone or together, that are rarer than the runs are
// long, and so heavy that the figure hangs on them.
#pragma once

#include "studies/estimate/estimates.hpp"
#include "topologies/document/topology.hpp"

namespace nines {

/// The minimal cut sets of a service that are found within milliseconds, each in the order of its
/// components: of up to three parts, in large topologies of two, or none.
std::vector<CutSet> small_cut_sets(const Topology& topology, const System& system,
                                   std::size_t service);

/// Compares the downtime of each service with what its minimal cut sets predict, unless rare-event
/// sampling has checked it. Failures that all runs together expect only a few times, and that are
/// short of their share, make the interval too narrow: they are added to
/// `ServiceEstimates::seldom`. Takes milliseconds; in large topologies it looks only at single
/// failures and pairs, or nothing.
void note_seldom_seen(const Topology& topology, const System& system, const Campaign& campaign,
                      const RunsSummary& summary, Estimates& estimates);

/// About how many runs it takes until no service has an interval that is too narrow; 0: none has
/// one now.
double runs_past_doubt(const Topology& topology, const System& system, const Campaign& campaign,
                       const RunsSummary& summary);

}  // namespace nines
