// Load that changes by itself, beside its profile: growth over months, and surges.
#pragma once

#include <string>
#include <utility>
#include <vector>

#include "engine/contract/builder.hpp"
#include "models/declarations/declaration.hpp"

namespace nines {

/// The keys `surges` and `growth` of a service.
std::vector<Parameter> load_keys();

/// Factor by which the load of a service has grown in the month before a time of a run.
double growth_until(const Settings& settings, double t_s);

/// Factors of the load of a service, each in force while its signal is true.
std::vector<std::pair<SignalId, double>> compile_load(const std::string& service,
                                                      const Settings& settings,
                                                      ModelBuilder& model);

}  // namespace nines
