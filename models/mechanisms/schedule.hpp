// When: the beginnings of what is planned or expected. Work, experiments, surges and scripted
// faults say it alike.
#pragma once

#include <cmath>
#include <string>

#include "engine/random/distribution.hpp"
#include "models/declarations/declaration.hpp"

namespace nines {

/// The key `when`. `what`: "the work"; `hours`: what `hours` means to it.
Parameter when_key(const std::string& what, std::string hours);

struct Schedule {
  double first_s = 0.0;  ///< the first beginning, without its phase; 0 if it is at random
  double phase_s = 0.0;
  LawPtr first;         ///< from the start of a run to the first beginning
  LawPtr every;         ///< from one beginning to the next
  double open_s = 0.0;  ///< how long its hours last
  /// After how long the beginnings repeat. 0: they come at random; infinite: there is one.
  double period_s = 0.0;
  bool at_random() const { return period_s == 0; }
  bool once() const { return std::isinf(period_s); }
};
/// Of a map that has `when`, or is a scripted fault with `at` in its place.
Schedule schedule_of(const Settings& planned);

/// The key that has the days of a `when`: `days`, or its older form.
inline const char* days_key(const Settings& when) { return when.says("days") ? "days" : "day"; }

}  // namespace nines
