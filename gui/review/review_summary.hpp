// Lays out the Review page: the advised changes, what the import read and assumed, and its warnings
// or errors. No line of an imported file is shown, since it may hold a password.
#pragma once

#include <functional>

#include "gui/review/imported_files.hpp"
#include "gui/style/painted_page.hpp"
#include "studies/planning/review/review.hpp"

namespace nines::gui {

/// Receives the pieces of code that a change says to write, and the whole change as plain text.
using OnCopyChange = std::function<void(const QStringList& code, const QString& whole_text)>;

/// `review` is null until the user has asked for it.
void lay_out_review(PaintedPage& page, const ImportedFiles& files, const Review* review,
                    const OnCopyChange& on_copy);

}  // namespace nines::gui
