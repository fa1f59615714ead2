// Chaos experiments: faults injected on purpose, with a hypothesis that must hold while they last.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "models/declarations/declaration.hpp"
#include "models/services/service.hpp"
#include "models/specs/failure_spec.hpp"
#include "models/specs/fault_spec.hpp"

namespace nines {

/// Returns the schema of an entry of `experiments`.
std::shared_ptr<const MapSchema> experiment_schema();
/// Returns the per-group measures of experiments.
const std::vector<const Measure*>& experiment_measures();
extern const Measure kExperimentsFailed;

/// Returns the name of the failure mode that an experiment adds to each member of its group.
std::string experiment_failure_mode_name(const std::string& experiment);
FailureSpec experiment_failure_mode(const std::string& name, const ExperimentSpec& experiment);

/// Adds a chaos experiment on `group`. It fails if any of `services` stops serving meanwhile.
void compile_experiment(const std::string& name, CompiledGroup& group,
                        const ExperimentSpec& experiment,
                        const std::vector<const CompiledService*>& services, ModelBuilder& model);

}  // namespace nines
