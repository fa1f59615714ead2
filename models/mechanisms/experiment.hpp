// Experiments: faults on purpose, with a hypothesis that must hold while they last.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "models/compiled/service.hpp"
#include "models/declarations/declaration.hpp"

namespace nines {

/// The keys of an entry of `experiments`.
std::shared_ptr<const Record> experiment_record();
/// What is counted of them, by group.
const std::vector<const Measure*>& experiment_measures();
extern const Measure kExperimentsFailed;

/// The failure mode that the experiment called `name` adds to each member; and what that is called.
std::string mode_name(const std::string& experiment);
Settings mode_by_experiment(const Settings& experiment);

/// `services`: those that pass the group.
void compile_experiment(const std::string& name, CompiledGroup& group, const Settings& experiment,
                        const std::vector<const CompiledService*>& services, ModelBuilder& model);

}  // namespace nines
