// Normalises the text of table cells, so that it compares equal across spellings.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace nines {

/// Normalises `text` for comparison: lower case, ä as ae, full-width letters as ASCII, Hangul
/// syllables composed, and no surrounding spaces or trailing full stops.
std::string fold_text(std::string_view text);

/// Splits a name into folded words: "ageDays", "age_days" and "Age (days)" all give {age, days}.
std::vector<std::string> split_folded_words(std::string_view name);

}  // namespace nines
