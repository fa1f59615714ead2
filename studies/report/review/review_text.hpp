// Words a review in English or Korean. The terminal, Markdown and the GUI lay out the same words;
// see review_output.hpp for the first two.
#pragma once

#include <string>
#include <vector>

#include "studies/planning/review/review.hpp"
#include "studies/report/format/localiser.hpp"

namespace nines::report {

/// A line of plain text after a short label: "write", "replicas: 2".
struct ReviewLine {
  std::string label = {};
  std::string text = {};
};

/// An advised change. Its texts may quote code in `backticks`.
struct ReviewAdvice {
  std::string saves = {};     ///< "118 min"
  std::string interval = {};  ///< its confidence interval: "112 to 124 min"
  std::string where = {};     ///< "shop.yaml:22 and 9 more"
  std::string finding = {};
  std::vector<ReviewLine> details = {};  ///< whose minutes, what to write, what it rests on
  std::vector<ConfigLocation> locations = {};
};

/// A review in words, without the "Read", "Assumed" and "Not read" lines of import_summary.hpp.
struct ReviewText {
  std::string headline = {};
  std::string saves_heading = {};  ///< the column headings above `advice`
  std::string where_heading = {};
  std::string interval_label = {};        ///< "95 % CI"
  std::vector<ReviewAdvice> advice = {};  ///< best first
  std::vector<ReviewLine> notes = {};     ///< "Little gain", "Remains" and the like
};

/// Returns "shop.yaml:22", or the name of an object that has no path.
std::string format_location(const ConfigLocation& location);

ReviewText word_review(const Review& review, const ImportResult& imported, Language language);

}  // namespace nines::report
