// Escaping for GitHub Flavored Markdown, so that text from an input cannot act as markup, a link or
// an @mention.
#pragma once

#include <string>
#include <string_view>

namespace nines::report {

/// A code span that can be copied into a shell as it is. It is not safe in a table.
std::string markdown_command(std::string_view command);
std::string markdown_code_span(std::string_view name);

/// Escapes a sentence and puts it on one line. Parts between backticks remain code spans.
std::string escape_markdown(std::string_view text);

}  // namespace nines::report
