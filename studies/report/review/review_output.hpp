// Formats the result of `nines review` for a terminal and as Markdown.
#pragma once

#include <string>

#include "studies/planning/review/review.hpp"
#include "studies/report/format/localiser.hpp"
#include "studies/report/format/text.hpp"

namespace nines::report {

std::string review_terminal_text(const Review& review, const ImportResult& imported,
                                 Language language, const AnsiStyle& style);

/// Returns GitHub Flavored Markdown, for a pull request or an issue.
std::string review_markdown(const Review& review, const ImportResult& imported, Language language);

}  // namespace nines::report
