// The pages of `nines sources`: input values, where they come from, and what depends on them.
#pragma once

#include "studies/report/page/page.hpp"
#include "studies/sweeps/sensitivity.hpp"

namespace nines::report {

/// Without a baseline in `analysis`, the page only lists the inputs.
Page sources_page(const Topology& topology, const InputSensitivityResults& analysis,
                  Language language);

/// Lists the built-in parts with their values. Descriptions and sources are quoted in English.
Page parts_catalogue_page(Language language);

}  // namespace nines::report
