// Laws that say how people answer, as ready forms of the language: alerts and on-call rotations.
#pragma once

#include "engine/random/distribution.hpp"

namespace nines {

/// Prometheus and Alertmanager: from a fault until its alert is sent.
struct AlertRule {
  double scrape_s = 60.0;
  double evaluation_s = 60.0;
  double for_s = 0.0;
  double group_wait_s = 30.0;
};
/// Whether it ever holds for so long: each sample counts for five minutes (Prometheus 3.14,
/// query.lookback-delta), and `for` begins anew after a gap.
bool fires(const AlertRule& rule);
LawPtr alert(const AlertRule& rule);

/// From the call of the first level until somebody answers. Each level misses the call with a
/// chance of its own, and hands on after a time.
struct Rotation {
  LawPtr answers;
  double misses = 0.0;
  double after_s = 0.0;
  int levels = 1;
  LawPtr otherwise;  ///< when all have missed it, from then on
};
LawPtr on_call(const Rotation& rotation);

}  // namespace nines
