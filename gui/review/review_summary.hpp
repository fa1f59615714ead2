// Builds the page of the Review tab: that of `nines review`, with the warnings or errors of the
// import. No line of an imported file is shown, since it may hold a password.
#pragma once

#include "gui/review/imported_files.hpp"
#include "studies/planning/review/review.hpp"
#include "studies/report/page/page.hpp"

namespace nines::gui {

/// `review` is null until the user has asked for it.
report::Page page_about_import(const ImportedFiles& files, const Review* review);

}  // namespace nines::gui
