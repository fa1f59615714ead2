// What to fix first: the changes of a topology's review in one order, each with its gain and harm.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "studies/planning/review/review.hpp"
#include "studies/report/page/page.hpp"

namespace nines::report {

struct Fix {
  CandidateChange change;
  ReviewedVariant variant;
  std::string service = {};  ///< the service with the largest saving
  Estimate saved_s = {};     ///< of its yearly downtime
  /// The most downtime that it adds to a service in a year; nullopt if it adds none measurably.
  std::optional<Estimate> added_s = {};
  std::string harmed_service = {};
  Estimate lost_writes = {};        ///< a year, with the change
  std::string cured_incident = {};  ///< the label of the worst missed incident that it fixes
};

/// A cause of over a fifth of a service's downtime.
struct MajorCause {
  std::string label;
  double share = 0.0;
  std::optional<std::size_t> fix = {};  ///< index of the first advised fix that halves it
  std::string why_no_fix = {};
  std::string subject = {};  ///< the component or group whose inputs decide it; may be empty
};

struct RankedFixes {
  /// By the downtime that they save, then by the lost writes, then those for rare incidents.
  std::vector<Fix> advised = {};
  std::vector<Fix> others = {};  ///< they gain too little, do harm, or repeat an advised one
  std::vector<MajorCause> major_causes = {};  ///< of the least available service
};

/// `review` must be of a topology, not of an import.
RankedFixes rank_fixes(const Review& review, const ImportResult& reviewed, Language language);

/// Returns "79 min less downtime", with the harm or else the resulting figure as the note.
Text gain_text(const Localiser& i18n, const Review& review, const Fix& fix);

/// Returns a line for each major cause that has no fix, with the reason.
LabelledLines unfixed_cause_lines(const Localiser& i18n, const RankedFixes& fixes);

}  // namespace nines::report
