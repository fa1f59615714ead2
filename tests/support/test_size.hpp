// Selects quick or long test sizes. `scripts/test.sh --long` sets NINES_LONG=1 for the long ones.
// A statistical test allows a deviation of five standard errors. The standard error may be at most
// 4 % of the value in a quick test, and 2 % in a long one.
#pragma once

#include <cstdlib>

namespace nines::test {

/// Returns `long_value` if the environment variable NINES_LONG is set, otherwise `quick_value`.
template <class Number>
Number quick_or_long(const Number& quick_value, const Number& long_value) {
  return std::getenv("NINES_LONG") != nullptr ? long_value : quick_value;
}

}  // namespace nines::test
