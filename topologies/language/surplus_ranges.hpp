// Finds the uncertainty ranges that a distribution cannot have: it may have one, on a time.
#pragma once

#include <cstddef>
#include <optional>
#include <string>

namespace nines {

struct SurplusUncertaintyRanges {
  std::size_t range_count = 0;
  std::string text_without_them;  ///< keeps the first range on a time
};

/// Looks in a distribution for any "(low..high)" other than the first one that follows a time.
std::optional<SurplusUncertaintyRanges> find_surplus_uncertainty_ranges(const std::string& text);

}  // namespace nines
