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

#include <memory>
#include <optional>

#include "studies/simulation/assessment/assumption_effects.hpp"
#include "studies/simulation/assessment/rules.hpp"
#include "studies/simulation/estimate/named_estimates.hpp"
#include "studies/simulation/exact/occupancy.hpp"
#include "topologies/features/replication/fill.hpp"

namespace nines {

struct ExactSolution;
struct SingleEvents;

/// What the runs of an earlier stage of a topology showed.
struct StageFigures {
  int first_month = 0;
  int last_month = 0;
  Verdict verdict = Verdict::met;     ///< on the objectives that need runs
  std::string unmet_objective = {};   ///< its key
  Estimate downtime_per_year_s = {};  ///< of the least available service
  std::optional<CostEstimates> costs = {};
};

struct Assessment : Estimates {
  AssumptionEffects assumption_effects = {};
  std::vector<Fill> fill = {};
  std::vector<RuleVerdict> rules = {};
  /// The estimates are those of the last stage, but the verdicts and the costs include these.
  std::vector<StageFigures> earlier_stages = {};
  /// Of a design that was solved. `services` then holds only their downtime and outages.
  std::vector<NamedEstimate> exact_figures = {};
  /// The exact means over the period of the runs; null unless `add_quick_solution` found them.
  std::shared_ptr<const ExactSolution> quick_solution = {};
  Occupancy occupancy = {};  ///< as simulated; empty unless `Campaign::checks_assumptions`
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
  /// See `DesignDriver::request_rare_cause_check`. It adds warnings, and changes no estimate.
  std::optional<CampaignOutcome> rare_cause_check = {};
  std::optional<TypicalRunSums> typical_runs = {};
  const SingleEvents* single_events = nullptr;  ///< null: there is no table of incidents
  const std::vector<StageFigures>* earlier_stages = nullptr;  ///< null: they were not simulated
};

Assessment assess(const SimulatedDesign& design, EstimateDetail detail = EstimateDetail::all);

/// Judges the objectives and rules by the steady state. The result has no other figures.
Assessment assess_solution(const Topology& topology, const ExactSolution& solution);

/// Solves a simulated design, if that is quick, and judges the mean of each availability SLO by the
/// solution. The estimates stay as simulated.
void add_quick_solution(const Topology& topology, const System& system, const Campaign& campaign,
                        Assessment& assessment);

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

struct NamedVerdict {
  std::string key;  ///< of the objective or rule: "rto_s:shop", "no_spof"
  VerdictReason reason = VerdictReason::none;

  Verdict verdict() const { return verdict_for(reason); }
};
/// Returns those of the objectives, then those of the rules.
std::vector<NamedVerdict> verdicts_of(const Assessment& assessment);
/// Returns the worst of them.
Verdict verdict_of(const Assessment& assessment);
/// Returns the objectives that are not met. One for all services together is left out if a
/// service's own explains it.
std::vector<const ObjectiveEstimate*> unmet_objectives(const Estimates& estimates);

/// Returns the earlier stage with the most downtime, if that is clearly more than in the last.
const StageFigures* worse_earlier_stage(const Assessment& assessment);
/// Returns the yearly downtime of the least available service in its worst stage.
Estimate worst_downtime_per_year_s(const Assessment& assessment);
/// Returns the figures of `stage`, whose runs gave `assessment`.
StageFigures figures_of_stage(const Topology& stage, const Assessment& assessment);

/// Returns a row for each verdict: 1 if met, 0 if missed, and from 0 to 1 if not shown.
std::vector<NamedEstimate> verdict_rows(const Assessment& assessment);
/// Returns the rows of `flatten_estimates`, then the verdicts, the assumptions and the fill.
std::vector<NamedEstimate> flatten_assessment(const Assessment& assessment);

}  // namespace nines
