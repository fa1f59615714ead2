#include "gui/pages/page_layout.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <numeric>
#include <ranges>
#include <span>
#include <utility>

#include <QCoreApplication>

#include "engine/base/lists.hpp"
#include "gui/charts/chart_view.hpp"
#include "gui/style/formatting.hpp"

namespace nines::gui {
namespace {

using report::Tone;
using PageActions = std::vector<report::Action>;

constexpr double kPageGutter = 4 * kSpacing;  ///< between sections, and between columns
constexpr double kMaxProseWidth = 1000.0;
constexpr double kMinSectionWidth = 340.0;
constexpr PaintedPage::TextStyle kPageNoteStyle{
    .size = FontSize::caption, .color = &Theme::muted_text, .marks_code = true};
constexpr PaintedPage::TextStyle kListingStyle{.is_monospaced = true};

double width_of_words(const std::string& words, const PaintedPage::TextStyle& style) {
  return PaintedPage::text_width(to_qstring(words), style);
}

PaintedPage::TextStyle style_of_tone(Tone tone, FontSize size = FontSize::body) {
  const bool is_bold = tone == Tone::strong || tone == Tone::bad;
  return {.size = size,
          .color = tone_color(tone),
          .weight = is_bold ? FontWeight::bold : FontWeight::normal,
          .marks_code = true};
}

bool has_sign(const report::Text& text) {
  return contains(std::array{Tone::good, Tone::warning, Tone::bad}, text.tone);
}

ButtonRole role_of(const report::Action& action) {
  constexpr std::array kRoles{ButtonRole::normal, ButtonRole::primary, ButtonRole::link};
  return kRoles.at(std::to_underlying(action.look));
}

/// Returns the widths at which the columns fit `room`. Those with the most to wrap give up most.
std::vector<double> fitted_column_widths(const report::Table& table, double room) {
  constexpr double kMinWrappedWidth = 120.0;
  std::vector<double> widths;
  std::vector<double> slacks;
  for (const auto& [c, column] : std::views::enumerate(table.columns)) {
    double width = 1.0;
    double words_width = 1.0;  // notes may wrap in any column
    for (const report::Table::Row& row : table.rows) {
      const report::Text cell = c < std::ssize(row.cells) ? row.cells.begin()[c] : "";
      words_width =
          std::max(words_width, width_of_words(cell.words, style_of_tone(cell.tone)) +
                                    (column.has_signs && has_sign(cell) ? kSignWidth : 0.0));
      width = std::max({width, words_width, width_of_words(cell.note, kPageNoteStyle)});
    }
    const bool wraps = column.align == report::Table::Align::left;
    double least = wraps ? std::min(width, kMinWrappedWidth) : std::max(words_width, 0.6 * width);
    for (const QString& word : to_qstring(column.title).split(' '))
      least = std::max(least, PaintedPage::text_width(word, kPageNoteStyle));
    widths.push_back(std::max(width, width_of_words(column.title, kPageNoteStyle)));
    slacks.push_back(widths.back() - least);
  }
  const double total = std::reduce(widths.begin(), widths.end());
  const double slack = std::reduce(slacks.begin(), slacks.end());
  const double given_up = std::clamp(total - room, 0.0, slack);
  for (auto [width, own_slack] : std::views::zip(widths, slacks)) {
    if (given_up > 0) width -= given_up * own_slack / slack;
    width *= std::min(table.fills_width ? HUGE_VAL : 1.0, room / (total - given_up));
  }
  return widths;
}

/// Adds blocks to a column of the page, from the top down. A copy with another `x` and `width`
/// fills a part of the column.
struct BlockFlow {
  Q_DECLARE_TR_FUNCTIONS(BlockFlow)
 public:
  /// A page that begins with a paragraph leads with that, and has a small title.
  void add_page(const report::Page& page) {
    const auto* const lead =
        page.blocks.empty() ? nullptr : std::get_if<report::Text>(&page.blocks.front());
    add_title(page, lead != nullptr ? FontSize::body : FontSize::headline);
    if (lead != nullptr) {
      const bool is_short = width_of_words(lead->words, {FontSize::headline}) < 1.5 * width;
      add_words(*lead,
                style_of_tone(lead->tone, is_short ? FontSize::headline : FontSize::heading));
      y += 2 * kSpacing;
    }
    add_blocks(std::span(page.blocks).subspan(lead != nullptr ? 1 : 0));
  }

  void add_blocks(std::span<const report::Block> blocks) {
    const auto are_one_row = [&](const report::Block& a, const report::Block& b) {
      return controls != nullptr && is_beside(a) && is_beside(b);
    };
    for (const auto row : blocks | std::views::chunk_by(are_one_row)) {
      add_grid(row, kMinSectionWidth, kPageGutter, [](BlockFlow& flow, const report::Block& block) {
        std::visit([&](const auto& content) { flow.add(content); }, block);
      });
    }
  }

  static bool is_beside(const report::Block& block) {
    const auto* const section = std::get_if<report::Section>(&block);
    return section != nullptr && section->placement == report::Section::Placement::beside;
  }

  /// Puts as many `items` into each row as fit. Leaves a gap below.
  void add_grid(const auto& items, double min_width, double gap, const auto& add_item) {
    const double columns = std::clamp(std::floor((width + gap) / (min_width + gap)), 1.0,
                                      static_cast<double>(items.size()));
    const double column_width = (width + gap) / columns - gap;
    for (const auto row : items | std::views::chunk(std::lround(columns))) {
      BlockFlow next = part(0, column_width);
      for (const auto& item : row) {
        BlockFlow flow = next;
        add_item(flow, item);
        if (flow.y > next.y) y = std::max(y, flow.y + (flow.has_gap_below ? 0 : 1.5 * kSpacing));
        next.x += column_width + gap;
      }
    }
    has_gap_below = true;
  }

  void add(const report::Section& section) {
    if (!section.title.empty()) y += level == 0 ? 1.5 * kSpacing : 0.5 * kSpacing;
    const FontSize size = level == 0 ? FontSize::heading : FontSize::large;
    path += "/" + section.title;
    if (controls != nullptr && section.placement == report::Section::Placement::folded) {
      if (!add_fold(section, size)) return;
    } else {
      add_title(section, size);
    }
    level += section.title.empty() ? 0 : 1;
    add_blocks(section.blocks);
  }

  void add_title(const report::Section& section, FontSize size) {
    if (section.title.empty() && section.note.empty()) return;
    const double top = y;
    add_words({section.title, Tone::strong, section.note}, style_of_tone(Tone::strong, size));
    y += 0.5 * kSpacing;
    keep_on_one_sheet(top, y + kControlHeight);
  }

  /// Adds the title with a button that opens and closes the section. Returns true if it is open.
  bool add_fold(const report::Section& section, FontSize size) {
    const bool is_open = controls->open_folds.contains(path);
    const QString label = is_open ? tr("Hide") : tr("Show");
    BlockFlow title = part(0, width - PaintedPage::button_width(label, ButtonRole::link));
    const QRectF box = title.add_words({section.title, Tone::strong, section.note},
                                       style_of_tone(Tone::strong, size));
    painted.add_button({.text = label,
                        .object_name = "fold",
                        .role = ButtonRole::link,
                        .tooltip = to_qstring(section.title),
                        .on_click = std::bind(controls->toggle_fold, path)},
                       {box.right(), y + 0.5 * (line_height(size) - kControlHeight) + 1});
    y = title.y + 0.5 * kSpacing;
    return is_open;
  }

  void add(const report::Text& paragraph) {
    if (has_sign(paragraph)) add_sign(painted, paragraph.tone, {x, y});
    add_indented(paragraph, has_sign(paragraph) ? kSignWidth : 0);
  }

  void add(const report::BulletList& list) {
    for (const report::Text& item : list.items) {
      painted.add_rounded_rect({x + 4, y + 8, 5, 5}, painted.theme().border);
      add_indented(item, 2 * kSpacing);
      y += 0.5 * kSpacing;
    }
  }

  void add(const report::LabelledLines& lines) {
    const PaintedPage::TextStyle label_style = style_of_tone(Tone::faint);
    double label_width = 0.0;
    for (const report::LabelledLine& line : lines)
      label_width = std::max(label_width, width_of_words(line.label, label_style));
    label_width = std::min(std::max(label_width, 96.0), 0.3 * width);
    const double indent = lines.front().label.empty() ? 0.0 : label_width + 2 * kSpacing;
    std::string previous_label;
    for (const auto& [label, text, actions] : lines) {
      BlockFlow heading = part(0, label_width);
      BlockFlow content = part(label.empty() ? indent : label_width + 2 * kSpacing, kMaxProseWidth);
      const double reserved = text.empty() ? 0.0 : content.room_for_buttons(actions);
      if (reserved > 0) content.y = heading.y = y + 6;  // level with the text of the buttons
      if (std::exchange(previous_label, label) != label) heading.add_words(label, label_style);
      BlockFlow words = content.part(0, content.width - reserved);
      const QRectF box = words.add_words(text, style_of_tone(text.tone));
      content.y = words.y;
      content.add_actions(actions,
                          reserved > 0 ? std::optional(QPointF(box.right(), y)) : std::nullopt);
      y = std::max(heading.y, content.y) + 0.5 * kSpacing;
    }
  }

  void add(const report::Figures& block) {
    constexpr double kMaxPanelWidth = 380.0;
    double value_width = 140.0;
    for (const auto& [label, value] : block.figures)
      value_width = std::max(value_width, width_of_words(value.words, {FontSize::heading}));
    BlockFlow panels = part(0, kMaxPanelWidth * static_cast<double>(block.figures.size()));
    const auto add_panel = [&](BlockFlow& panel, const report::Figures::Figure& figure) {
      PaintedPage scratch(painted.theme(), panel.width);  // to find the height of the tallest
      for (const report::Figures::Figure& other : block.figures)
        BlockFlow{scratch, nullptr, nullptr, panel.width}.add_figure(other);
      const QRectF box(panel.x, panel.y, panel.width, scratch.height() + 1.5 * kSpacing);
      painted.add_rounded_rect(box, painted.theme().background);
      panel.add_figure(figure);
      panel.y = box.bottom();
    };
    panels.add_grid(block.figures, value_width + 4 * kSpacing, 1.5 * kSpacing, add_panel);
    y = panels.y;
    has_gap_below = true;
  }

  void add_figure(const report::Figures::Figure& figure) const {
    BlockFlow inner = part(2 * kSpacing, width - 4 * kSpacing);
    inner.y += 1.5 * kSpacing;
    inner.add_words(figure.label, style_of_tone(Tone::faint));
    inner.add_words(figure.value.words, style_of_tone(figure.value.tone, FontSize::heading));
    inner.add_words(figure.value.note, kPageNoteStyle);
  }

  void add(const report::Table& table) {
    double buttons_width = 0.0;
    for (const report::Table::Row& row : table.rows)
      buttons_width = std::max(buttons_width, room_for_buttons(row.actions));
    const bool has_bars =
        std::ranges::any_of(table.rows, [](const auto& row) { return !!row.share; });
    const double bar_width = has_bars ? std::min(240.0, 0.2 * width) : 0.0;
    const double count = static_cast<double>(table.columns.size());
    const double gap = std::min(kPageGutter, 0.15 * width / count);
    const double others_width = gap * (has_bars ? count : count - 1) + bar_width + buttons_width;
    const std::vector<double> widths = fitted_column_widths(table, width - others_width);
    BlockFlow rows = part(0, std::reduce(widths.begin(), widths.end(), others_width));
    report::Table::Row titles;
    for (const report::Table::Column& column : table.columns)
      titles.cells.emplace_back("", Tone::plain, column.title);
    rows.add_cells(table, titles, widths, gap);
    keep_on_one_sheet(y, rows.y + kControlHeight);
    for (const report::Table::Row& row : table.rows) {
      const double top = rows.y += 0.75 * kSpacing;
      painted.add_horizontal_rule({x, top}, rows.width);
      rows.y += buttons_width > 0 ? 11 : 7;
      const double buttons_x = x + rows.width - buttons_width;
      if (row.share) add_bar({buttons_x - bar_width, rows.y + 4, bar_width, 12}, row);
      rows.add_cells(table, row, widths, gap);
      rows.add_actions(row.actions, room_for_buttons(row.actions) > 0
                                        ? std::optional(QPointF(buttons_x, top + 5))
                                        : std::nullopt);
      keep_on_one_sheet(top, rows.y);
    }
    y = rows.y;
  }

  /// The note of a cell is below its words.
  void add_cells(const report::Table& table, const report::Table::Row& row,
                 const std::vector<double>& widths, double gap) {
    BlockFlow next = *this;
    for (const auto& [cell, column, own_width] :
         std::views::zip(row.cells, table.columns, widths)) {
      BlockFlow flow = next.part(0, own_width);
      if (column.has_signs && has_sign(cell)) {
        const bool is_left = column.align == report::Table::Align::left;
        add_sign(painted, cell.tone, {is_left ? flow.x : flow.x + own_width - 18, flow.y});
        flow.x += is_left ? kSignWidth : 0.0;
        flow.width -= kSignWidth;
      }
      for (auto [words, style] : {std::pair(cell.words, style_of_tone(cell.tone)),
                                  std::pair(cell.note, kPageNoteStyle)}) {
        if (column.align == report::Table::Align::right) style.align = Qt::AlignRight;
        flow.add_words(words, style);
      }
      y = std::max(y, flow.y);
      next.x += own_width + gap;
    }
  }

  void add_bar(const QRectF& box, const report::Table::Row& row) {
    const Theme& theme = painted.theme();
    const auto up_to = [&](double share) {
      return QRectF(box.topLeft(), QSizeF(box.width() * std::clamp(share, 0.0, 1.0), box.height()));
    };
    painted.add_filled_rect(box, theme.background);
    if (row.former_share > *row.share) {
      painted.add_custom_drawing(
          box, [saved = up_to(row.former_share), color = theme.border](QPainter& painter) {
            painter.setPen(QPen(color, 1, Qt::DashLine));
            painter.setBrush(Qt::NoBrush);
            painter.drawRect(saved.adjusted(0.5, 0.5, -0.5, -0.5));
          });
    }
    painted.add_filled_rect(up_to(*row.share),
                            row.share > 0.5 ? theme.heat_scale.back() : theme.border);
  }

  void add(const report::Listing& listing) {
    constexpr double kIndent = 1.5 * kSpacing;
    for (const QString& line : to_qstring(listing.text).split('\n')) {
      const QRectF box = painted.add_text(line, kListingStyle, {x + kIndent, y}, width - kIndent);
      const double height = std::max<double>(box.height(), line_height(kListingStyle.size));
      painted.add_filled_rect({x, y, 3, height}, painted.theme().divider);
      y += height;
    }
  }

  void add(const report::Chart& chart) {
    const int height = std::max(300, 150 + 24 * static_cast<int>(chart.y.categories.size()));
    const QRectF box(x, y, std::min(width, 800.0), height);
    y = box.bottom();
    if (controls != nullptr) {
      keep_on_one_sheet(box.top(), box.bottom());
      return controls->place_chart(chart, box);
    }
    painted.add_custom_drawing(box, [box, &chart, &theme = painted.theme()](QPainter& painter) {
      painter.save();
      painter.translate(box.topLeft());
      paint_chart(chart, theme, painter, box.size().toSize());
      painter.restore();
    });
  }

  void add(const report::Picture&) {}

  bool has_button(const report::Action& action) const {
    return controls != nullptr && !action.button.empty();
  }

  /// Returns the width that the buttons need beside a text, or 0 if they must go below it.
  double room_for_buttons(const PageActions& actions) const {
    double room = 0.0;
    for (const report::Action& action : actions) {
      if (has_button(action)) {
        room +=
            2 * kSpacing + PaintedPage::button_width(to_qstring(action.button), role_of(action));
      }
    }
    return room < 0.4 * width ? room : 0.0;
  }

  /// Adds the buttons to the right of `beside`, or else here; then the commands that have none.
  void add_actions(const PageActions& actions, std::optional<QPointF> beside) {
    QPointF at = beside ? *beside + QPointF(2 * kSpacing, 0) : QPointF(x, y + 0.5 * kSpacing);
    for (const report::Action& action : actions) {
      if (!has_button(action)) continue;
      const QString label = to_qstring(action.button);
      if (at.x() > x && at.x() + PaintedPage::button_width(label, role_of(action)) > x + width + 1)
        at = {x, y + kSpacing};
      const QRectF box = painted.add_button(
          {.text = label,
           .object_name = action.name.empty() ? next_action_name() : to_qstring(action.name),
           .role = role_of(action),
           .on_click = std::bind(controls->send_request, action.request)},
          at);
      at.rx() = box.right() + kSpacing;
      y = std::max(y, box.bottom());
    }
    for (const report::Action& action : actions) {
      if (!has_button(action) && !action.command.empty()) add_command(action.command);
    }
  }

  void add_command(const std::string& command) {
    const QString label = tr("Copy");
    const double button_width =
        controls != nullptr ? PaintedPage::button_width(label, ButtonRole::link) : 0.0;
    const double text_width = width_of_words(command, kListingStyle);
    BlockFlow listing = part(0, std::min(width - button_width, text_width + 2 * kSpacing));
    listing.y += 6;  // level with the text of the button
    listing.add(report::Listing{command});
    if (controls != nullptr) {
      painted.add_button({.text = label,
                          .object_name = next_action_name(),
                          .role = ButtonRole::link,
                          .tooltip = to_qstring(command),
                          .on_click = std::bind(controls->copy_command, to_qstring(command))},
                         {x + listing.width, y});
    }
    y = listing.y + 6;
  }

  QString next_action_name() const { return QStringLiteral("action-%1").arg(++*action_count); }

  void add_indented(const report::Text& text, double indent) {
    BlockFlow flow = part(indent, kMaxProseWidth);
    flow.add_words(text, style_of_tone(text.tone));
    y = flow.y;
  }

  /// Adds the words, and their note beside them if it fits, or else below. Returns the box of both.
  QRectF add_words(const report::Text& text, const PaintedPage::TextStyle& style) {
    QRectF box = painted.add_text(to_qstring(text.words), style, {x, y}, width);
    const int height = line_height(style.size);
    const double note_x = box.right() + kSpacing;
    const bool is_on_one_line = !text.words.empty() && box.height() < 1.5 * height &&
                                note_x + width_of_words(text.note, kPageNoteStyle) <= x + width;
    // This offset puts the note on the baseline of the words.
    const double drop = 0.5 * (height - line_height(kPageNoteStyle.size)) +
                        0.36 * (unscaled_font(style.size).pixelSize() -
                                unscaled_font(kPageNoteStyle.size).pixelSize());
    if (!text.note.empty()) {
      box |= painted.add_text(to_qstring(text.note), kPageNoteStyle,
                              is_on_one_line ? QPointF(note_x, y + drop) : QPointF(x, box.bottom()),
                              width);
    }
    y = box.bottom();
    return box;
  }

  /// A sheet of paper ends only where it cuts no drawing, so this adds an invisible one.
  void keep_on_one_sheet(double top, double bottom) {
    painted.add_custom_drawing({x, top, width, bottom - top}, [](QPainter&) {});
  }

  /// Returns a flow that starts `indent` further right.
  BlockFlow part(double indent, double max_width) const {
    BlockFlow flow = *this;
    flow.x += indent;
    flow.width = std::min(width - indent, max_width);
    flow.has_gap_below = false;
    return flow;
  }

  PaintedPage& painted;
  const PageControls* controls;
  int* action_count;
  double width;
  double x = 0.0;
  double y = 0.0;
  int level = 0;               ///< of the next heading
  std::string path = {};       ///< the titles of the enclosing sections, which identify a fold
  bool has_gap_below = false;  ///< `y` already includes the gap that follows a block
};

}  // namespace

void lay_out_blocks(PaintedPage& painted, const report::Page& page, const PageControls* controls,
                    double top) {
  int action_count = 0;
  BlockFlow{painted, controls, &action_count, painted.width(), 0.0, top}.add_page(page);
}

double lay_out_block(PaintedPage& painted, const report::Block& block, PageColumn column,
                     const std::function<void(const std::any&)>& on_request) {
  const PageControls controls{.send_request = on_request};
  int action_count = 0;
  BlockFlow flow{painted, on_request ? &controls : nullptr, &action_count, column.width, column.x,
                 column.y};
  flow.add_blocks({&block, 1});
  return flow.y;
}

void call_request(const std::any& request) { std::any_cast<std::function<void()>>(request)(); }

void add_sign(PaintedPage& painted, report::Tone tone, QPointF top_left) {
  constexpr std::array kGlyphs{Glyph::none,  Glyph::check, Glyph::warning,
                               Glyph::cross, Glyph::none,  Glyph::none};  // by `Tone`
  painted.add_glyph(kGlyphs.at(std::to_underlying(tone)),
                    {top_left + QPointF(0, 1), QSizeF(18, 18)}, tone_color(tone));
}

QColor Theme::*tone_color(report::Tone tone) {
  constexpr std::array kColors{&Theme::text, &Theme::good, &Theme::warning,
                               &Theme::bad,  &Theme::text, &Theme::muted_text};
  return kColors.at(std::to_underlying(tone));
}

}  // namespace nines::gui
