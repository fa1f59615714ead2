#include "studies/report/review/review_output.hpp"

#include <algorithm>
#include <string_view>
#include <utility>

#include <fmt/format.h>

#include "studies/report/format/markdown.hpp"
#include "studies/report/review/import_summary.hpp"
#include "studies/report/review/review_text.hpp"
#include "studies/report/summary/summary.hpp"

namespace nines::report {
namespace {

constexpr std::size_t kReviewWidth = 100;
constexpr std::size_t kNoteIndent = 14;

/// Options are neither wrapped nor escaped, so that they can be pasted.
bool is_command_line(const std::string& text) { return text.starts_with("--set "); }

std::string markdown_of(const std::string& text) {
  return is_command_line(text) ? markdown_command(text) : escape_markdown(text);
}

/// Returns `margin`, then `text` wrapped so that it stays to the right of the margin.
std::string hanging_paragraph(const std::string& margin, const std::string& text) {
  if (is_command_line(text)) return margin + text + "\n";
  const std::size_t indent = display_width(margin);
  std::string out = margin;
  for (const char c : wrap_text(text, kReviewWidth - indent, "")) {
    out += c;
    if (c == '\n') out.append(indent, ' ');
  }
  return out + "\n";
}

std::string advice_terminal_text(const ReviewText& text, const AnsiStyle& style) {
  std::size_t saves_width = display_width(text.saves_heading);
  std::size_t label_width = display_width(text.interval_label);
  for (const ReviewAdvice& advice : text.advice) {
    saves_width = std::max(saves_width, display_width(advice.saves));
    for (const ReviewLine& detail : advice.details)
      label_width = std::max(label_width, display_width(detail.label));
  }
  const std::string indent(saves_width + 4, ' ');
  std::string out = style.faint(
      fmt::format("\n  {}  {}\n", pad_right(text.saves_heading, saves_width), text.where_heading));
  for (const ReviewAdvice& advice : text.advice) {
    const std::string padding(saves_width - display_width(advice.saves), ' ');
    const std::string margin = fmt::format("  {}{}  ", padding, style.bold(advice.saves));
    const std::string one_line = fmt::format("{}  {}", advice.where, advice.finding);
    if (advice.where.empty()) {
      out += hanging_paragraph(margin, advice.finding);
    } else if (indent.size() + display_width(one_line) <= kReviewWidth) {
      out += hanging_paragraph(margin, one_line);
    } else {
      out += hanging_paragraph(margin, advice.where);
      out += hanging_paragraph(indent, advice.finding);
    }
    std::vector<ReviewLine> details = advice.details;
    details.push_back({text.interval_label, advice.interval});
    for (const ReviewLine& detail : details) {
      out += hanging_paragraph(
          fmt::format("{}{}  ", indent, style.faint(pad_right(detail.label, label_width))),
          detail.text);
    }
  }
  return out;
}

}  // namespace

std::string review_terminal_text(const Review& review, const ImportResult& imported,
                                 Language language, const AnsiStyle& style) {
  const ReviewText text = word_review(review, imported, language);
  std::string out =
      imported.topology_folder ? "" : import_summary_text(imported.summary, style, language) + "\n";
  out += fmt::format("{}\n", style.bold(wrap_text(text.headline, kReviewWidth, "  ")));
  if (!text.advice.empty()) out += advice_terminal_text(text, style);
  SummaryLines notes;
  for (const ReviewLine& note : text.notes) {
    if (is_command_line(note.text)) {
      out += summary_lines_text(std::exchange(notes, {}), style);
      out += hanging_paragraph(std::string(kNoteIndent, ' '), note.text);
      continue;
    }
    notes.push_back(
        {.label = note.label, .text = note.text, .starts_section = &note == &text.notes.front()});
  }
  return out + summary_lines_text(notes, style);
}

std::string review_markdown(const Review& review, const ImportResult& imported, Language language) {
  const ReviewText text = word_review(review, imported, language);
  std::string out = fmt::format("### nines review\n\n**{}**\n\n", escape_markdown(text.headline));
  for (std::size_t i = 0; i < text.advice.size(); ++i) {
    const ReviewAdvice& advice = text.advice[i];
    out += fmt::format("{}. **{}** ({}: {}): {}\n", i + 1, advice.saves, text.interval_label,
                       advice.interval, escape_markdown(advice.finding));
    if (!advice.where.empty())
      out += fmt::format("   - {}: {}\n", text.where_heading, markdown_code_span(advice.where));
    for (const ReviewLine& detail : advice.details)
      out += fmt::format("   - {}: {}\n", detail.label, markdown_of(detail.text));
  }
  if (!text.advice.empty()) out += "\n";
  for (const ReviewLine& note : text.notes)
    out += fmt::format("- **{}**: {}\n", note.label, markdown_of(note.text));
  return imported.topology_folder ? out : out + import_summary_markdown(imported.summary, language);
}

}  // namespace nines::report
