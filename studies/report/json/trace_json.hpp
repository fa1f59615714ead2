// The events of `nines trace` as JSON Lines.
#pragma once

#include <string>

#include "studies/teaching/playback/tracer.hpp"

namespace nines::report {

std::string trace_line_json(const TraceLine& line);
std::string trace_output_schema();

}  // namespace nines::report
