// Converts the trials of single events to and from the bytes that a store or an MPI message holds.
#pragma once

#include "studies/simulation/incidents/single_events.hpp"

namespace nines {

std::string serialize_single_events(const SingleEvents& events);
/// Throws std::runtime_error if the bytes are corrupt.
SingleEvents deserialize_single_events(std::string_view bytes);

}  // namespace nines
