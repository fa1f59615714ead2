// The assessment of a design: its estimates, their causes, the assumptions on which they rest, and
// the verdicts. Outputs take this type, so that none can show a figure without its caveats.
//
// `assess` simulates nothing, so it gives the same result wherever the blocks ran. Invariants:
//  - An assessment with runs has the estimates of every service, in the order of the system.
//  - It names every assumption of the topology, whether or not its effect was measured.
//  - No objective is shown to be met while an assumption with typical values is unchecked.
//  - Downtime, lost writes and cost are not negative, and lie within their confidence intervals.
//  - A figure includes the rare causes, allows for their worst case, or has a warning.
#pragma once

#include <optional>

#include "studies/assessment/assumption_effects.hpp"
#include "studies/assessment/rules.hpp"
#include "studies/estimate/named_estimates.hpp"
#include "topologies/features/fill.hpp"

namespace nines {

struct SingleEvents;

struct Assessment : Estimates {
  AssumptionEffects assumption_effects = {};
  std::vector<Fill> fill = {};
  std::vector<RuleVerdict> rules = {};
  /// Of a design that was solved. `services` then holds only their downtime and outages.
  std::vector<NamedEstimate> exact_figures = {};
};

/// The first plain runs of a design, as written and with typical values.
struct TypicalRunSums {
  const RunsSummary& as_written;
  const RunsSummary& typical;
  const System& typical_system;
};

/// A design, and the merged blocks that were simulated of it.
struct SimulatedDesign {
  const Topology* topology;  ///< null: the assumptions and cut sets are not known
  const System& system;
  const Campaign& campaign;
  const CampaignOutcome& outcome;
  /// The result of `check_for_rare_causes`. It adds warnings, and changes no estimate.
  std::optional<CampaignOutcome> rare_cause_check = {};
  std::optional<TypicalRunSums> typical_runs = {};
  const SingleEvents* single_events = nullptr;  ///< null: there is no table of incidents
};

Assessment assess(const SimulatedDesign& design, EstimateDetail detail = EstimateDetail::all);

/// Takes the mean life of each service that is never repaired from `runs`, which end at the first
/// outage. Takes its reliability too, if `lives` has the horizon of the assessment.
void add_lifetimes(const System& system, const Campaign& lives, const RunsSummary& runs,
                   double horizon_s, Assessment& assessment);

/// Returns the figures of `assess` without its caveats, to decide what to simulate next. No output
/// takes this type.
Estimates interim_estimates(const System& system, const Campaign& campaign,
                            const CampaignOutcome& outcome,
                            EstimateDetail detail = EstimateDetail::means);
Estimates interim_estimates(const System& system, const Campaign& campaign,
                            const RunsSummary& plain_runs,
                            EstimateDetail detail = EstimateDetail::means);
/// Returns those of the plain runs, then those of rare-event sampling.
std::pair<Estimates, Estimates> interim_estimates_by_sampler(const System& system,
                                                             const Campaign& campaign,
                                                             const CampaignOutcome& outcome);

/// True if a confidence interval of a top-level service or a group may be too narrow.
bool may_lack_rare_causes(const Assessment& assessment);

/// Returns an RTO or RPO that a single event misses, or null.
const ObjectiveEstimate* find_objective_missed_on_some_event(const Estimates& estimates);

/// Returns an objective that passes but is not shown to be met, or null.
const ObjectiveEstimate* find_objective_not_shown(const Assessment& assessment);

/// Returns the rows of `flatten_estimates`, then the strict verdicts, the assumptions, fill and
/// rules.
std::vector<NamedEstimate> flatten_assessment(const Assessment& assessment);

}  // namespace nines
