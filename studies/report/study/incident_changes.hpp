// The part of a comparison that shows permanent losses, and the incidents that changed.
#pragma once

#include "studies/report/format/text.hpp"
#include "studies/run/compare.hpp"

namespace nines::report {

std::string incident_changes_text(const Comparison& comparison, const AnsiStyle& style);

}  // namespace nines::report
