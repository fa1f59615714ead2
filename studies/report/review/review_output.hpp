// Formats the result of `nines review` for a terminal, as Markdown and as JSON.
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

/// Returns reproducible JSON, in English. `stopped_by` is used only if the review is incomplete.
std::string review_json(const Review& review, const ImportResult& imported,
                        const std::string& stopped_by);
std::string review_output_schema();

}  // namespace nines::report
