// The first page of the report of a run: one design, for the person who accepts it.
#pragma once

#include "studies/report/purchase/purchase_html.hpp"
#include "studies/report/report.hpp"

namespace nines::cli {

/// `topology` is that of the report. Runs of single years follow for the odds, no more than the
/// result has. Empty: the runs do not tell of a year, since they are shorter or end with an outage.
std::string first_page_of_run(const PreparedPtr& topology, const Report& report, Language language,
                              Drawings drawings);

}  // namespace nines::cli
