#include "topologies/language/response_delays.hpp"

#include <cmath>

#include "engine/random/composed.hpp"

namespace nines {

namespace {

/// Returns the `for` duration, rounded up to a whole number of evaluation intervals.
double pending_duration_s(const AlertTiming& rule) {
  return std::ceil(rule.for_duration_s / rule.evaluation_interval_s - 1e-9) *
         rule.evaluation_interval_s;
}

}  // namespace

bool can_fire_despite_scrape_gaps(const AlertTiming& rule) {
  constexpr double kLookback_s = 300.0;
  return rule.scrape_interval_s <= kLookback_s || pending_duration_s(rule) < kLookback_s;
}

DistributionPtr make_alert_delay(const AlertTiming& rule) {
  // Scrapes and rule evaluations are periodic, so the wait for each is uniform over its interval.
  return sum_of({uniform(0.0, rule.scrape_interval_s), uniform(0.0, rule.evaluation_interval_s),
                 deterministic(pending_duration_s(rule) + rule.group_wait_s)});
}

DistributionPtr make_page_answer_delay(const EscalationPolicy& policy) {
  if (policy.miss_probability == 0.0) return policy.answer_time;
  std::vector<MixtureTerm> parts;
  double unanswered = 1.0;
  for (int level = 0; level < policy.escalation_level_count; ++level) {
    const double paged_at_s = level * policy.escalate_after_s;
    parts.push_back({unanswered * (1.0 - policy.miss_probability),
                     level == 0 ? policy.answer_time : shifted(paged_at_s, policy.answer_time)});
    unanswered *= policy.miss_probability;
  }
  parts.push_back({unanswered, shifted(policy.escalation_level_count * policy.escalate_after_s,
                                       policy.delay_if_unanswered)});
  return mixture(std::move(parts));
}

}  // namespace nines
