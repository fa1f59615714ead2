// The part of a comparison that shows the incidents that changed, permanent losses and objectives.
#pragma once

#include "studies/report/page/page.hpp"
#include "studies/simulation/run/compare.hpp"

namespace nines::report {

void add_incident_changes(Page& page, const Comparison& comparison);
/// Returns a sentence for each of the worst incidents of `service` that changed in `design`.
std::vector<std::string> incident_change_sentences(const Localiser& i18n,
                                                   const ComparedDesign& design,
                                                   const std::string& service);

/// Returns "photos loses its data for good on home fire", or "" if that risk is no higher.
std::string new_permanent_loss_text(const Localiser& i18n, const ComparedDesign& design);
/// Returns a remark if `d` is an improvement only because lost data needs no long restore.
std::string permanent_loss_remark(const Localiser& i18n, const ComparedDesign& design,
                                  const DesignDifference& d);

}  // namespace nines::report
