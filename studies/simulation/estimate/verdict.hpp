// The verdict on an objective or on a buyer's rule, and its reason. `judge` in objectives.hpp gives
// it, and every output and exit code shows that value.
#pragma once

#include <array>
#include <cstddef>

#include "engine/statistics/confidence_interval.hpp"

namespace nines {

/// Ordered, so that the verdict on several objectives is their maximum.
enum class Verdict : unsigned char { met, not_shown, missed };

enum class VerdictReason : unsigned char {
  none,  ///< the objective is met
  // It is not shown.
  mean_undecided,         ///< the confidence interval of the mean spans the limit
  share_undecided,        ///< so does that of the share of years or windows
  event_undecided,        ///< so does that of the share of some event's occurrences
  too_few_runs,           ///< the runs, or the trials of events, may lack what would miss it
  typical_values,         ///< typical values in place of ideal defaults would miss it
  unchecked_defaults,     ///< the typical values were not tried, or too briefly
  not_simulated,          ///< an ideal default leaves out the only way to miss it
  unknown_outage_length,  ///< the RTO rests on a part of which only the availability is known
  not_computed,           ///< the command cannot judge it
  // It is missed.
  mean,
  share,  ///< too few years or windows meet it
  event,  ///< a covered single event misses it
  rule,
};

constexpr Verdict verdict_for(VerdictReason reason) {
  return reason == VerdictReason::none  ? Verdict::met
         : reason < VerdictReason::mean ? Verdict::not_shown
                                        : Verdict::missed;
}

/// Judges an upper limit. Only a confidence interval that lies wholly on one side decides.
inline Verdict verdict_on_limit(const Estimate& figure, double limit) {
  const double rounded_limit = limit + 1e-9 * (limit < 0 ? -limit : limit);
  return figure.high <= rounded_limit ? Verdict::met
         : figure.low > rounded_limit ? Verdict::missed
                                      : Verdict::not_shown;
}

// The identifiers in JSON, Python and the C++ API.
inline constexpr std::array kVerdictKeys{"met", "not_shown", "missed"};
inline constexpr std::array kVerdictReasonKeys{"none",
                                               "mean_undecided",
                                               "share_undecided",
                                               "event_undecided",
                                               "too_few_runs",
                                               "typical_values",
                                               "unchecked_defaults",
                                               "not_simulated",
                                               "unknown_outage_length",
                                               "not_computed",
                                               "mean",

                                               "share",
                                               "event",
                                               "rule"};
static_assert(kVerdictReasonKeys.size() == static_cast<std::size_t>(VerdictReason::rule) + 1);

inline const char* key_of(Verdict verdict) {
  return kVerdictKeys.at(static_cast<std::size_t>(verdict));
}
inline const char* key_of(VerdictReason reason) {
  return kVerdictReasonKeys.at(static_cast<std::size_t>(reason));
}

}  // namespace nines
