// The page of `nines review`: the downtime now, and the changes that save the most of it.
#pragma once

#include <string>

#include "studies/planning/review/review.hpp"
#include "studies/report/page/page.hpp"

namespace nines::report {

/// The request of the button beside what an advised change says to write.
struct CopyAdvice {
  std::string edit;  ///< quotes its code in `backticks`
  Section advice;    ///< the whole change
};

Page review_page(const Review& review, const ImportResult& imported, Language language);

/// Returns "shop.yaml:22", or the name of an object that has no path.
std::string format_location(const ConfigLocation& location);

}  // namespace nines::report
