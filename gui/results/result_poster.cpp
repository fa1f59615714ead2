#include "gui/results/result_poster.hpp"

#include <algorithm>
#include <cmath>

#include "engine/base/lists.hpp"
#include "gui/style/words.hpp"

namespace nines::gui {
namespace {

constexpr double kGutter = 32.0;

/// As many equal columns as the poster has room for, three at most.
std::vector<Column> columns_in(const Poster& poster, double y) {
  const int count = std::clamp(static_cast<int>((poster.width() + kGutter) / 320), 1, 3);
  const double width = (poster.width() + kGutter) / count - kGutter;
  std::vector<Column> columns;
  for (int i = 0; i < count; ++i) columns.push_back({i * (width + kGutter), y, width});
  return columns;
}

QColor Theme::*color_of(cli::Tone tone) {
  constexpr std::array kColors{&Theme::text, &Theme::good, &Theme::warm, &Theme::bad};
  return kColors.at(static_cast<std::size_t>(tone));
}

/// The figure that a result leads with: of the requests if they fail far more than it is down.
struct Leading {
  Estimate nines;
  Estimate availability;
  bool none_seen = false;
};
Leading leading_figure(const ServiceEstimates& s) {
  if (!is_led_by_requests(s) || !s.request_availability)
    return {s.nines, s.availability, s.none_seen};
  return {map_rising(*s.request_availability,
                     [](double served) { return 0.0 - std::log10(1.0 - served); }),
          *s.request_availability, false};
}

double add_figure(Poster& poster, Column at, const Answer& answer) {
  const Leading s = leading_figure(answer.estimates());
  if (std::isinf(s.nines.low)) return at.y;
  if (s.none_seen) {
    at.y =
        poster
            .write(Results::tr("at least"), {TypeSize::room, &Theme::faint}, {at.x, at.y}, at.width)
            .bottom();
  }
  const QRectF figure = poster.write(figure_of(answer), {TypeSize::figure}, {at.x, at.y}, at.width);
  poster.write(Results::tr("nines"), {TypeSize::sentence}, {figure.right() + 12, at.y + 38},
               at.width - figure.width());
  if (s.none_seen || s.nines.value > kMostNines) return figure.bottom();
  const QString range =
      s.nines.high <= kMostNines
          ? range_text(QString::number(s.nines.low, 'f', 2), QString::number(s.nines.high, 'f', 2))
          : Results::tr("at least %1").arg(s.nines.low, 0, 'f', 2);
  const QRectF first = poster.write(range, {TypeSize::room, &Theme::text, Weight::bold},
                                    {at.x, figure.bottom()}, at.width);
  const int decimals = std::clamp(static_cast<int>(s.nines.value), 1, 10);
  const QString share = QString::number(
      std::floor(s.availability.value * std::pow(10.0, decimals + 2)) / std::pow(10.0, decimals),
      'f', decimals);
  const QString words = !answer.summaries ? Results::tr("so far")
                        : is_led_by_requests(answer.estimates())
                            ? Results::tr("%1 % of requests succeed").arg(share)
                            : Results::tr("%1 % available").arg(share);
  return poster
      .write(words, {TypeSize::room, &Theme::faint}, {first.right() + 12, first.top()},
             at.width - first.width() - 12)
      .bottom();
}

double add_verdict(Poster& poster, Column at, const cli::ObjectiveVerdict& verdict) {
  constexpr double kSign = 56.0;
  poster.sign(verdict.tone == cli::Tone::bad ? Sign::down : Sign::met, {at.x, at.y + 6, 40, 40},
              color_of(verdict.tone));
  poster.add_tip({at.x, at.y, at.width, 52}, text(verdict.objective));
  const Poster::Ink large{TypeSize::heading};
  const QString objective =
      Results::tr("Goal: %1").arg(text(verdict.objective).section('(', 0, 0).trimmed());
  const bool fits = Poster::width_of(objective, large) <= at.width - kSign;
  const double y =
      poster
          .write(objective, fits ? large : Poster::Ink{TypeSize::room, &Theme::text, Weight::bold},
                 {at.x + kSign, at.y + (fits ? 0 : 3)}, at.width - kSign)
          .bottom();
  return poster
      .write(text(verdict.outcome), {TypeSize::room, color_of(verdict.tone)}, {at.x + kSign, y},
             at.width - kSign)
      .bottom();
}

/// What the figure must not be read without.
double add_warnings(Poster& poster, double y, const Answer& answer) {
  const cli::RunSummary* const summary = answer.summary();
  if (summary == nullptr) return y;
  for (const cli::SummaryLine& line : summary->lines) {
    if (!line.is_urgent) continue;
    poster.sign(Sign::warning, {0, y + 2, 20, 20}, &Theme::warm);
    y = poster
            .write(text(line.text), {TypeSize::room, color_of(line.tone)}, {28, y},
                   poster.width() - 28)
            .bottom() +
        4;
  }
  return y;
}

double add_top(Poster& poster, const Answer& answer, const cli::Headline& headline) {
  // A line breaks between the sentences, if it must.
  const QString sentence = text(headline.sentence);
  const bool fits = Poster::width_of(sentence, {TypeSize::sentence}) <= poster.width();
  double top = 0.0;
  for (const QString& line :
       fits ? QStringList{sentence} : QString(sentence).replace(". ", ".\n").split('\n'))
    top = poster.write(line, {TypeSize::sentence}, {0, top}, poster.width()).bottom();
  top += kSpace;
  std::vector<Column> columns = columns_in(poster, top);
  columns[0].y = add_figure(poster, columns[0], answer) + kSpace;
  // The objectives stand beside the figure.
  const std::span<Column> beside = std::span(columns).subspan(columns.size() > 1 ? 1 : 0);
  if (columns.size() > 1 && headline.verdicts.size() <= beside.size()) {
    for (Column& column : beside) column.y += 3 * kSpace;
  }
  for (std::size_t i = 0; i < headline.verdicts.size(); ++i) {
    Column& column = beside[i % beside.size()];
    column.y = add_verdict(poster, column, headline.verdicts[i]) + kSpace;
  }
  return add_warnings(poster, std::ranges::max(columns, {}, &Column::y).y, answer) + kSpace;
}

void add_lines(Poster& poster, double y, const cli::RunSummary& summary) {
  poster.rule({0, y}, poster.width());
  y = poster
          .write(Results::tr("In words"), {TypeSize::heading}, {0, y + 2 * kSpace}, poster.width())
          .bottom();
  y = poster
          .write(QStringLiteral("%1: %2 (%3)")
                     .arg(text(summary.name), text(summary.scope), text(summary.runs)),
                 {TypeSize::text, &Theme::faint}, {0, y}, poster.width())
          .bottom() +
      kSpace;
  const Poster::Ink label{TypeSize::room, &Theme::faint};
  double left = 0.0;
  for (const cli::SummaryLine& line : summary.lines)
    left = std::max(left, Poster::width_of(text(line.label), label) + 24);
  std::string last;
  for (const cli::SummaryLine& line : summary.lines) {
    if (std::exchange(last, line.label) != line.label)
      poster.write(text(line.label), label, {0, y}, left);
    y = poster
            .write(text(line.text), {TypeSize::room, color_of(line.tone)}, {left, y},
                   poster.width() - left)
            .bottom() +
        4;
  }
}

}  // namespace

QString figure_of(const Answer& answer) {
  const Estimate nines = leading_figure(answer.estimates()).nines;
  if (std::isfinite(nines.value) && nines.value > kMostNines) return QStringLiteral(">9");
  if (!std::isfinite(nines.value))
    return QString::number(std::floor(10.0 * std::min(kMostNines, nines.low)) / 10.0, 'f', 1);
  const double width = nines.high - nines.low;
  const int decimals = answer.summaries || width < 0.03 ? 2 : width < 0.3 ? 1 : 0;
  // 3.996 nines are not four.
  return QString::number(
      std::min(nines.value, std::floor(nines.value) + 1.0 - std::pow(0.1, decimals)), 'f',
      decimals);
}

void compose_result(Poster& poster, const Answer& answer) {
  const cli::Headline headline =
      cli::headline_of(answer.report(), language_of_window(), answer.service);
  std::vector<Column> columns = columns_in(poster, add_top(poster, answer, headline));
  std::vector<std::function<double(Column)>> blocks;
  if (!headline.causes.empty())
    blocks.emplace_back([&](Column at) { return add_causes(poster, at, answer, headline.causes); });
  if (!answer.estimates().none_seen)
    blocks.emplace_back([&](Column at) { return add_odds(poster, at, answer); });
  if (has_lengths(answer))
    blocks.emplace_back([&](Column at) { return add_lengths(poster, at, answer); });
  double y = columns[0].y;
  double bottom = y;
  for (std::size_t i = 0; i < blocks.size(); ++i) {
    if (i % columns.size() == 0) y = bottom;
    const Column& column = columns[i % columns.size()];
    poster.rule({column.x, y}, column.width);
    bottom = std::max(bottom, blocks[i]({column.x, y + 2 * kSpace, column.width}) + 3 * kSpace);
  }
  if (const cli::RunSummary* const summary = answer.summary()) add_lines(poster, bottom, *summary);
}

void compose_for_a_room(Poster& poster, const Answer& answer) {
  const cli::Headline headline =
      cli::headline_of(answer.report(), language_of_window(), answer.service);
  double y = add_top(poster, answer, headline);
  const double words = 0.45 * poster.width();
  for (const cli::Cause& cause : first_of(headline.causes, 3)) {
    if (cause.share.value < 0.01) break;
    poster.rule({0, y}, poster.width());
    poster.write(share_text(cause.share.value),
                 {TypeSize::heading, &Theme::text, Weight::bold, Qt::AlignRight}, {0, y + 4}, 64);
    poster.bar(
        {80 + words, y + 6,
         (poster.width() - 80 - words) * cause.share.value / headline.causes[0].share.value, 24},
        poster.theme().shares[cli::step_of_share(cause.share.value)]);
    y = poster
            .write(capitalised(cause.words, *answer.drawn.topology), {TypeSize::room}, {80, y + 6},
                   words - kSpace)
            .bottom() +
        6;
  }
}

}  // namespace nines::gui
