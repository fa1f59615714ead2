// The page of `nines spof`: single points of failure first, then cut sets and importance.
#pragma once

#include "studies/report/page/page.hpp"
#include "studies/report/run/spof_result.hpp"

namespace nines::report {

Page spof_page(const SpofResult& result, Language language);

/// Says whether a service of `result` has a single point of failure, as far as that is known.
Text spof_answer(const Localiser& i18n, const SpofResult& result, const StructuralAnalysis& s);

}  // namespace nines::report
