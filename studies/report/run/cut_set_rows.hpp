// Shortens a long list of cut sets to rules, such as "any 3 of the 25 host-*".
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "engine/solve/minimal_sets.hpp"
#include "studies/report/format/localiser.hpp"

namespace nines::report {

struct CutSetRow {
  std::string text;
  std::vector<std::size_t> sets;  ///< indices of the cut sets that the row describes
};

/// Returns a row for each set, in order. If these are more than `max_rows`, sets that differ only
/// by the numbers in their `names` share a row, provided that every such combination is in `sets`.
std::vector<CutSetRow> cut_set_rows(const Localiser& i18n, const std::vector<ElementSet>& sets,
                                    const std::vector<std::string>& names, std::size_t max_rows);

}  // namespace nines::report
