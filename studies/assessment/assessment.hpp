// The assessment of a design: its estimates, their causes, the assumptions on which they rest, and
// the verdicts. Outputs take this type, so that none can show a figure without its caveats.
//
// `assess` simulates nothing, so it gives the same result wherever the blocks ran. Invariants:
//  - An assessment with runs has the estimates of every service, in the order of the system.
//  - It names every assumption of the topology, whether or not its effect was measured.
//  - No objective is shown to be met while an assumption with typical values is unchecked. Only
//    `check_assumptions` (run/assumption_check.hpp) lifts that.
#pragma once

#include <optional>

#include "studies/assessment/assumption_effects.hpp"
#include "studies/estimate/estimates.hpp"

namespace nines {

struct Assessment : Estimates {
  AssumptionEffects assumption_effects = {};
};

/// A design, and the merged blocks that were simulated of it.
struct SimulatedDesign {
  const Topology* topology;  ///< null: the assumptions and cut sets are not known
  const System& system;
  const Campaign& campaign;
  const CampaignOutcome& outcome;
  /// The result of `check_for_rare_causes`. It adds warnings, and changes no estimate.
  std::optional<CampaignOutcome> rare_cause_check = {};
};

Assessment assess(const SimulatedDesign& design, EstimateDetail detail = EstimateDetail::all);

}  // namespace nines
