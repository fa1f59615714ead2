// Ride-through: a reserve that bridges an outage of a dependency for a limited time, such as a UPS
// battery, the fuel of a generator, the thermal mass of a room, or a lease that is still valid.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "engine/contract/builder.hpp"
#include "models/declarations/declaration.hpp"
#include "models/specs/dependency_spec.hpp"

namespace nines {

/// Returns `keys` with the keys of a reserve inserted after those for dependencies.
std::vector<Parameter> with_reserve_keys(std::vector<Parameter> keys);

/// Declares `shuts_down`, which only components and domains have.
Parameter orderly_shutdown_key();

/// One reserve. It is used while `dependencies_met` is false.
/// A group has one for each shard or, if it reaches its dependencies over links, for each member.
/// Only the reserve of a component or domain causes a restart.
struct ReserveWiring {
  std::string name;        ///< unique, in the form "owner/…"
  std::string owner_name;  ///< shown in traces
  VariableId is_left{};    ///< initially 1; 0 from when the reserve runs out until the outage ends
  SignalId dependencies_met{};
  /// Restarts at the end of an outage that outlasted the reserve; kNone: nothing restarts.
  ComponentId restarted_component = kNone<ComponentId>;
  /// With `recharge`: the failures that rare-event sampling forces while the reserve refills.
  std::vector<FailureModeId> draining_modes = {};
  std::shared_ptr<const void> kept_alive = {};  ///< data that must live as long as the model
};

/// Adds the reaction that uses up and refills a reserve.
/// A run starts with a full reserve, and an outage that lasts exactly as long has no effect.
/// Without `recharge`, a random time is drawn for each outage. With it, `--memoryless` changes
/// neither of the two times.
void compile_reserve(const DependencySpec& spec, ReserveWiring wiring, ModelBuilder& model);

/// Adds the state variable for `ReserveWiring::is_left`.
VariableId add_reserve_variable(const std::string& reserve_name, ModelBuilder& model);
/// True if any reserve of `model` has run out in `state`.
bool has_any_reserve_run_out(const Model& model, const StateView& state);

}  // namespace nines
