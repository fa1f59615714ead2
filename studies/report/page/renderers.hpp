// Draws a page for the terminal, as Markdown or as HTML.
#pragma once

#include <string>

#include "studies/report/format/text.hpp"
#include "studies/report/page/page.hpp"

namespace nines::report {

/// Wraps to 100 columns, except for commands, listings and tables with too many figures.
std::string page_text(const Page& page, const AnsiStyle& style);

/// Returns GitHub Flavored Markdown.
std::string page_markdown(const Page& page);

/// Returns a self-contained document without scripts, for print and for light and dark screens.
std::string page_html(const Page& page);

/// Returns the blocks of a page as a part of a printed report, from which they take their type.
std::string page_html_on_paper(const Page& page);

/// Returns the text or the Markdown, as `options` ask.
inline std::string page_for_stdout(const Page& page, const OutputOptions& options) {
  return options.markdown ? page_markdown(page) : page_text(page, AnsiStyle(options));
}

}  // namespace nines::report
