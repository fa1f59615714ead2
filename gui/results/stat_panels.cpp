#include "gui/results/stat_panels.hpp"

#include <algorithm>
#include <utility>

#include "gui/results/summary_sections.hpp"
#include "gui/style/formatting.hpp"
#include "studies/report/summary/verdict_output.hpp"

namespace nines::gui {
namespace {

constexpr double kPanelGap = 16.0;
constexpr double kPanelPadding = 16.0;
constexpr double kPanelTopPadding = 12.0;
constexpr double kMinPanelWidth = 180.0;
constexpr double kUnitGap = 8.0;
constexpr PaintedPage::TextStyle kUnitStyle{FontSize::large, &Theme::muted_text};

/// Returns the largest font in which every number fits on one line with its unit.
FontSize fitting_value_size(std::span<const report::KeyFigure> figures, double width) {
  for (const FontSize size : {FontSize::display, FontSize::headline}) {
    const bool all_fit = std::ranges::all_of(figures, [&](const report::KeyFigure& figure) {
      return !figure.is_number ||
             PaintedPage::text_width(to_qstring(figure.value), {size}) + kUnitGap +
                     PaintedPage::text_width(to_qstring(figure.unit), kUnitStyle) <=
                 width;
    });
    if (all_fit) return size;
  }
  return FontSize::heading;
}

/// Returns the y at which to add text of `size`, so that it shares the baseline of a line of text
/// of `line_size` at `line_y`.
double y_on_baseline_of(double line_y, FontSize line_size, FontSize size) {
  const auto ascent = [](FontSize s) {
    return 0.5 * line_height(s) + 0.36 * unscaled_font(s).pixelSize();
  };
  return line_y + ascent(line_size) - ascent(size);
}

/// Adds the title, the value and the notes. Returns the bottom y.
double add_figure(PaintedPage& page, PageColumn column, const report::KeyFigure& figure,
                  FontSize number_size) {
  double y =
      page.add_text(to_qstring(figure.title), {FontSize::large, &Theme::text, FontWeight::bold},
                    {column.x, column.y}, column.width)
          .bottom();
  const QString value = to_qstring(figure.value);
  FontSize size = figure.is_number ? number_size : std::max(number_size, FontSize::headline);
  if (PaintedPage::text_width(value, {size}) > column.width) size = FontSize::heading;
  const QRectF value_box =
      page.add_text(value, {size, figure.is_number ? &Theme::text : &Theme::muted_text},
                    {column.x, y_on_baseline_of(y, number_size, size)}, column.width);
  const QString unit = to_qstring(figure.unit);
  const bool unit_fits =
      value_box.width() + kUnitGap + PaintedPage::text_width(unit, kUnitStyle) <= column.width;
  const QPointF unit_position =
      unit_fits
          ? QPointF(value_box.right() + kUnitGap, y_on_baseline_of(y, number_size, kUnitStyle.size))
          : value_box.bottomLeft();
  y = std::max({y + line_height(number_size), value_box.bottom(),
                page.add_text(unit, kUnitStyle, unit_position, column.width).bottom()});
  constexpr PaintedPage::TextStyle kNoteStyle{FontSize::body, &Theme::muted_text};
  QStringList notes;
  for (const std::string& note : figure.notes) notes << to_qstring(note);
  const QString one_line = notes.join(QStringLiteral("  ·  "));
  if (PaintedPage::text_width(one_line, kNoteStyle) <= column.width) notes = QStringList{one_line};
  for (const QString& note : notes)
    y = page.add_text(note, kNoteStyle, {column.x, y}, column.width).bottom();
  return y;
}

/// Adds the objective and, beside it if there is room, its outcome. Returns the bottom y.
double add_verdict(PaintedPage& page, PageColumn column, const report::ObjectiveVerdict& verdict) {
  constexpr double kIndent = 28.0;
  const report::Tone tone = report::tone_of(verdict.verdict);
  const Glyph glyph = verdict.verdict == Verdict::met      ? Glyph::check
                      : verdict.verdict == Verdict::missed ? Glyph::cross
                                                           : Glyph::warning;
  page.add_glyph(glyph, {column.x, column.y + 2, 20, 20}, tone_color(tone));
  const double width = column.width - kIndent;
  const QRectF objective = page.add_text(to_qstring(verdict.objective_text),
                                         {FontSize::large, &Theme::text, FontWeight::bold},
                                         {column.x + kIndent, column.y}, width);
  const QString outcome = to_qstring(verdict.outcome_text);
  const PaintedPage::TextStyle style{FontSize::large, tone_color(tone)};
  const bool is_beside =
      objective.width() + kSpacing + PaintedPage::text_width(outcome, style) <= width;
  return page
      .add_text(outcome, style,
                is_beside ? objective.topRight() + QPointF(kSpacing, 0) : objective.bottomLeft(),
                width)
      .bottom();
}

double add_objectives(PaintedPage& page, PageColumn column, const report::KeyFigure& figure) {
  for (const report::ObjectiveVerdict& verdict : figure.verdicts)
    column.y = add_verdict(page, column, verdict) + 2;
  return column.y;
}

/// Adds the contents of panels that stand side by side. Returns their common bottom y.
double add_panel_contents(PaintedPage& page, double y, std::span<const report::KeyFigure> figures,
                          double panel_width, FontSize number_size) {
  const auto column_at = [&](std::size_t i, double top) {
    return PageColumn{static_cast<double>(i) * (panel_width + kPanelGap) + kPanelPadding, top,
                      panel_width - 2 * kPanelPadding};
  };
  double figures_bottom = y;
  for (std::size_t i = 0; i < figures.size(); ++i) {
    figures_bottom = std::max(figures_bottom, add_figure(page, column_at(i, y + kPanelTopPadding),
                                                         figures[i], number_size));
  }
  const double objectives_top = figures_bottom + kSpacing;
  double bottom = objectives_top;
  for (std::size_t i = 0; i < figures.size(); ++i) {
    bottom = std::max(bottom, add_objectives(page, column_at(i, objectives_top), figures[i]));
  }
  return bottom + (bottom > objectives_top ? 10 : 4);
}

}  // namespace

double add_stat_panels(PaintedPage& page, double y, std::span<const report::KeyFigure> figures) {
  const auto total = static_cast<double>(figures.size());
  const double shared_width = (page.width() + kPanelGap) / total - kPanelGap;
  const std::size_t per_row = shared_width >= kMinPanelWidth ? figures.size() : 1;
  const double width = per_row == 1 ? page.width() : shared_width;
  const FontSize number_size = fitting_value_size(figures, width - 2 * kPanelPadding);
  for (std::size_t first = 0; first < figures.size(); first += per_row) {
    const std::span row = figures.subspan(first, per_row);
    // The backgrounds must be painted first, so measure the contents on a scratch page.
    PaintedPage scratch(page.theme(), page.width());
    const double height = add_panel_contents(scratch, 0, row, width, number_size);
    for (std::size_t i = 0; i < per_row; ++i) {
      const QRectF box(static_cast<double>(i) * (width + kPanelGap), y, width, height);
      page.add_rounded_rect(box, page.theme().background);
    }
    y = add_panel_contents(page, y, row, width, number_size) + kSpacing;
  }
  return y - kSpacing;
}

}  // namespace nines::gui
