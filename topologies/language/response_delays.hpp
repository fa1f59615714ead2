// Builds the `alert(…)` and `on_call(…)` distributions: the delays until an operator responds.
#pragma once

#include "engine/random/distribution.hpp"

namespace nines {

/// The Prometheus and Alertmanager settings that determine the delay from a fault to its alert.
struct AlertTiming {
  double scrape_interval_s = 60.0;
  double evaluation_interval_s = 60.0;
  double for_duration_s = 0.0;
  double group_wait_s = 30.0;
};
/// Returns true if the alert condition can hold for the whole `for` duration. A sample is valid for
/// five minutes (Prometheus 3.14, query.lookback-delta); a longer scrape gap restarts `for`.
bool can_fire_despite_scrape_gaps(const AlertTiming& rule);
DistributionPtr make_alert_delay(const AlertTiming& rule);

/// Determines the time from the first page until an operator answers. Each level independently
/// misses the page with `miss_probability`, and the next is paged `escalate_after_s` later.
struct EscalationPolicy {
  DistributionPtr answer_time;
  double miss_probability = 0.0;
  double escalate_after_s = 0.0;
  int escalation_level_count = 1;
  DistributionPtr delay_if_unanswered;  ///< further delay after all levels have missed the page
};
DistributionPtr make_page_answer_delay(const EscalationPolicy& policy);

}  // namespace nines
