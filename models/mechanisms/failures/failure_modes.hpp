// Failure modes, and the other keys shared by all components that can fail: age, restart, domains,
// dependencies and capacity.
//
// This folder holds the mechanisms: the behaviours that policies and the topology compiler add to a
// model, such as detection, failover, repair crews, maintenance and autoscaling. A typical file
// declares its YAML keys, defines a `Reaction` whose config holds its variables and timers,
// and adds both to the model in a `compile_…` function. Start with this file, then read
// scripted_faults.cpp (a short example) and detection.hpp.
#pragma once

#include "models/compiled/compiled.hpp"
#include "models/declarations/declaration.hpp"
#include "models/mechanisms/operators/crew.hpp"
#include "models/specs/component_spec.hpp"

namespace nines {

const std::shared_ptr<const MapSchema>& failure_mode_schema();
/// Returns the keys of a failure mode that may also stand directly on a component.
const MapSchema& short_failure_schema();
inline constexpr const char* kShortFailureModeName = "failure";
/// The MTTR of a mode that states only its `availability`. It is arbitrary, so outputs name it.
inline constexpr const char* kAssumedMttr = "1h";
/// A higher AFR is more likely an availability under the wrong key.
inline constexpr double kMaxPlausibleAfr = 0.5;

/// Returns the mode's distribution, from whichever key is given: `mttf`, `afr`, `fit` and so on.
DistributionPtr time_to_failure_of(const FailureSpec& mode);
DistributionPtr time_to_repair_of(const FailureSpec& mode);
bool takes_component_down(const FailureSpec& mode);
/// Returns the name of the crew given by `repair` or `by(…)`; empty if the repair needs no crew.
const std::string& repair_crew_name(const FailureSpec& mode);

/// Returns a mode that fails only when a reaction calls `ReactionContext::fail`.
FailureSpec induced_failure_mode(std::string name, std::string downtime_category,
                                 const TimeField& repair_time);

/// Returns the purchase that `cost` describes. `price` is one of its fields.
Asset asset_from_cost(const CostSpec& cost, const Field<double>& price);
Asset component_asset(const ComponentSpec& component);

/// Returns the keys of every component that can fail: `failures`, `age`, `restart` and `cost`.
std::vector<Parameter> independent_component_keys();
/// Returns those keys, and the keys for domains and dependencies.
std::vector<Parameter> failable_component_keys();
/// Returns `failable_component_keys()` plus the keys of a server: `capacity`, `maxconn` and so on.
std::vector<Parameter> serving_component_keys();
/// True if the failure rate of `mode` depends on the age of the component.
bool has_ageing(const FailureSpec& mode);
/// Returns the fixed age at which the part is replaced or expires; 0 if there is none.
double renewal_cycle_s(const FailureSpec& mode);
/// Declares the `latency` key of a component that requests pass through.
Parameter latency_key();

/// Adds a component and its failure modes to `model`. Times to failure count operating time. Modes
/// that are repaired by a crew are appended to `jobs`.
CompiledComponent compile_failable_component(const std::string& name, const ComponentSpec& spec,
                                             ModelBuilder& model, std::vector<CrewJob>& jobs);

}  // namespace nines
