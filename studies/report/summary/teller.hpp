// What the parts of the summary share.
#pragma once

#include "studies/report/summary/headline.hpp"

namespace nines::cli {

/// A result, and how it is to be told.
struct Teller {
  const Report& report;
  const SummaryOptions& options;
  Wording say;
  Estimates estimates;  ///< counted by the year or by the run, as `per` says
  std::vector<const ServiceEstimates*> services = {};  ///< whole ones, down longest first

  bool is_yearly() const { return std::fabs(report.campaign.horizon_s - kYear_s) < 1.0; }
  /// "5 min a year", "5 min a run".
  std::string per(const std::string& amount) const {
    return estimates.per.run ? say("{} a run", "실행당 {}", amount)
                             : say("{} a year", "연간 {}", amount);
  }
  const ServiceDoubt* doubt_of(const ServiceEstimates& service) const;
};

inline bool is_beyond_nine_nines(const ServiceEstimates& s) {
  return s.none_seen ? s.unavailability.high > 0 && is_negligible(s.unavailability.high)
                     : is_negligible(s.unavailability.value);
}

// summary.cpp
Teller teller_of(const Report& report, const SummaryOptions& options);

// verdicts.cpp
SummaryLines verdict_lines(const Teller& teller);
/// Of one among several services; empty: it has no objectives.
SummaryLine verdict_of(const Teller& teller, const ServiceEstimates& service);

/// Its own objectives and those of the whole topology, the worst first.
std::vector<ObjectiveVerdict> verdicts_on(const Teller& teller, const ServiceEstimates& service);

// downtime.cpp
/// Downtime, outages and causes of the only service.
SummaryLines of_the_service(const Teller& teller);
/// Two lines for each of several services.
SummaryLines of_each_service(const Teller& teller);
SummaryLines losses_and_costs(const Teller& teller);

// causes.cpp
void add_share(Estimate& sum, const Estimate& share);
/// Sets that differ only in which members of a group they have get the same words.
std::string words_of_set(const Topology& topology, const Wording& say,
                         const std::vector<std::string>& names);
/// Returns the causes of the downtime, largest first. Equal parts count as one cause; if that
/// leaves too many, so do equal failure modes.
std::vector<Cause> causes_by_share(const Teller& teller, const ServiceEstimates& service);
/// The same for the figure that leads the result: failed requests, or else downtime.
std::vector<Cause> leading_causes(const Teller& teller, const ServiceEstimates& service);
/// Those in one line. Empty: nothing went wrong in any run.
std::string causes_of(const Teller& teller, const ServiceEstimates& service);

// caveats.cpp
std::string scope_of(const Teller& teller);
/// Empty: planned work is left over less than once a year.
std::string unfinished_work(const Wording& say, const Estimates& estimates);
SummaryLines warning_lines(const Teller& teller);
SummaryLines left_out_lines(const Teller& teller);
SummaryLines input_lines(const Teller& teller);

}  // namespace nines::cli
