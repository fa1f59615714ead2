// Formats the result of `nines spof` as text.
#pragma once

#include <string>

#include "studies/report/format/text.hpp"
#include "studies/report/run/spof_result.hpp"

namespace nines::report {

std::string format_spof_text(const SpofResult& result, const AnsiStyle& style);

}  // namespace nines::report
