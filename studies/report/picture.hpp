// The result on the drawing, for reports: the picture that the front end shows, as SVG.
#pragma once

#include "studies/report/summary/headline.hpp"

namespace nines::cli {

/// Each part is tinted by its share of the downtime of a service. It stands within a page, light
/// or dark as that is. Empty: the drawing is too large for a page.
std::string picture_svg(const Report& report, Language language, std::size_t service);

}  // namespace nines::cli
