// Finds the figures and verdicts of a page in each medium, so that tests can compare them.
#pragma once

#include <algorithm>
#include <regex>
#include <string>
#include <vector>

#include <gtest/gtest.h>

#include "engine/base/lists.hpp"
#include "studies/report/page/renderers.hpp"

namespace nines::test {

/// Returns the numbers and verdicts in `text`, sorted, since a terminal interleaves wrapped cells.
inline std::vector<std::string> figures_and_verdicts(const std::string& text) {
  static const std::regex token(R"(\d+(?:[.,]\d+)*|MISSED|SHOWN|\bmet\b|미달|충족)");
  std::vector<std::string> found(std::sregex_token_iterator(text.begin(), text.end(), token), {});
  std::ranges::sort(found);
  return found;
}

/// Returns what a browser shows of `html`, without the drawings.
inline std::string visible_text_of_html(const std::string& html) {
  std::string text;
  for (std::size_t at = html.find("<body"); at < html.size(); ++at) {
    if (html.compare(at, 7, "<figure") == 0) at = html.find("</figure", at);
    text += html[at] == '<' ? ' ' : html[at];
    if (html[at] == '<') at = html.find('>', at);
  }
  return text;
}

/// Returns the lines of a page as "label: text", and the rows of its tables as "cell | cell".
inline std::string unwrapped_text(const report::Section& section) {
  std::string text;
  for (const report::Block& block : section.blocks) {
    if (const auto* const inner = std::get_if<report::Section>(&block))
      text += unwrapped_text(*inner);
    if (const auto* const table = std::get_if<report::Table>(&block)) {
      for (const auto& row : table->rows)
        text += join(row.cells, " | ", &report::Text::words) + "\n";
    }
    if (const auto* const lines = std::get_if<report::LabelledLines>(&block)) {
      for (const auto& [label, words, actions] : *lines) {
        text += fmt::format("{}: {}{}\n", label, words.words,
                            join(actions, "", &report::Action::command));
      }
    }
  }
  return text;
}

inline void expect_same_figures_in_each_medium(const report::Page& page) {
  const auto expected = figures_and_verdicts(page_text(page, report::AnsiStyle(false)));
  EXPECT_FALSE(expected.empty());
  const std::regex zero_width_space("&#8203;");
  EXPECT_EQ(figures_and_verdicts(std::regex_replace(page_markdown(page), zero_width_space, "")),
            expected);
  EXPECT_EQ(figures_and_verdicts(visible_text_of_html(page_html(page))), expected);
}

}  // namespace nines::test
