// Says what the results of a study lack, once for all designs.
#include <algorithm>
#include <cmath>
#include <set>

#include <fmt/format.h>

#include "studies/report/study/study_output.hpp"
#include "studies/report/summary/assumed.hpp"

namespace nines::report {
namespace {

bool may_lack_rare_causes(const EstimatedDesign& design) {
  const auto may_lack_outages = [](const ServiceEstimates& s) {
    return !s.parent_service_index &&
           (may_underestimate_downtime(s) || (s.no_downtime_seen && std::isfinite(s.nines.low)));
  };
  const auto may_lack_losses = [](const GroupEstimates& g) {
    return !sampling_warnings_of(g).empty();
  };
  return std::ranges::any_of(design.estimates.services, may_lack_outages) ||
         std::ranges::any_of(design.estimates.groups, may_lack_losses);
}

AssumptionList assumptions_of_any_design(const StudyEstimates& estimates) {
  AssumptionList all;
  std::set<std::pair<const Idealisation*, std::string>> listed;
  for (const EstimatedDesign& design : estimates.designs) {
    for (const Assumption* const a : notable_assumptions(design.estimates)) {
      if (listed.emplace(a->idealisation, a->subject).second) all.push_back(a);
    }
  }
  return all;
}

}  // namespace

SummaryLines study_caveats(const LoadedStudy& loaded, const StudyEstimates& estimates) {
  const std::vector<EstimatedDesign>& designs = estimates.designs;
  const std::string total = format_count(designs.size(), "design");
  SummaryLines lines;
  if (!estimates.is_complete) {
    lines.push_back(
        {"Incomplete",
         fmt::format("runs are missing in {} of {}",
                     std::ranges::count(designs, false, &EstimatedDesign::is_complete), total),
         SummaryTone::warning});
  }
  const auto lacking = std::ranges::count_if(designs, may_lack_rare_causes);
  if (lacking > 0 && !samples_rare_events(loaded.study->campaign.sampling) &&
      loaded.study->event_selection.only_experiment_name.empty()) {
    lines.push_back({"Warning",
                     fmt::format("rare causes may be missing in {} of {}; to sample them, write "
                                 "`precision: 10 %`, without `runs` or --no-rare-events",
                                 lacking, total),
                     SummaryTone::warning});
  }
  if (const AssumptionList assumed = assumptions_of_any_design(estimates); !assumed.empty()) {
    lines.push_back({"Assumed", unchecked_claims_text(Localiser(Language::english), assumed),
                     SummaryTone::warning});
  }
  return lines;
}

}  // namespace nines::report
