// Finds the changes that fix the incidents on which a topology misses its RTO or RPO, or loses its
// data for good. Such a change may save hardly any minutes of an average year.
#pragma once

#include "studies/planning/review/change_trials.hpp"

namespace nines {

struct ChangeToTry {
  const CandidateChange* change = nullptr;
  VariantId variant = kOriginalVariant;  ///< the topology with only this change
};

/// Returns the missed incidents, worst first; nothing if interrupted.
std::vector<MissedIncident> find_incident_fixes(const ChangeTrials& trials,
                                                const std::vector<ChangeToTry>& changes,
                                                const ReviewOptions& options);

}  // namespace nines
