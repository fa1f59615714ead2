#include "gui/plan/plan_poster.hpp"

#include <algorithm>
#include <array>
#include <cmath>

#include <QCoreApplication>
#include <QTextDocumentFragment>

#include "gui/results/answer.hpp"
#include "gui/style/words.hpp"
#include "studies/report/purchase/sections.hpp"

namespace nines::gui {
namespace {

struct Planning {
  Q_DECLARE_TR_FUNCTIONS(Planning)
};

using cli::sheet::Phrasing;

constexpr Poster::Ink kAxis{TypeSize::note, &Theme::faint};
constexpr double kMark = 18.0;

/// The words of the report without their markup.
QString plain(const std::string& html) {
  return QTextDocumentFragment::fromHtml(text(html)).toPlainText();
}

/// Payments to the right, downtime upwards on a logarithmic scale.
class Plane {
 public:
  Plane(const Purchase& purchase, const QRectF& box) : box_(box) {
    double least_s = HUGE_VAL;
    double most_s = 0.0;
    const auto take = [&](double down_s) {
      least_s = std::min(least_s, down_s);
      most_s = std::max(most_s, down_s);
    };
    for (const Candidate& design : purchase.designs) {
      if (!design.has_figures()) continue;
      take(design.down_s.value);
      left_ = std::min(left_, design.costs.paid());
      right_ = std::max(right_, design.costs.paid());
    }
    if (purchase.allowance_s) take(*purchase.allowance_s);
    bottom_s_ = std::max(1.0, least_s) / 2;
    top_s_ = std::max(1.0, most_s) * 2;
    const double margin = 0.08 * std::max({right_ - left_, 0.1 * right_, 10.0});
    left_ -= margin;
    right_ += margin;
  }

  double x_of(double paid) const {
    return box_.left() + box_.width() * (paid - left_) / (right_ - left_);
  }
  double y_of(double down_s) const {
    const double share = std::log(std::clamp(down_s, bottom_s_, top_s_) / bottom_s_);
    return box_.bottom() - box_.height() * share / std::log(top_s_ / bottom_s_);
  }

  void add_axes(Poster& poster) const {
    constexpr std::array kTicks_s{1.0,      3.0,      10.0,      30.0,     60.0,    180.0,
                                  600.0,    1800.0,   3600.0,    10800.0,  28800.0, 86400.0,
                                  259200.0, 864000.0, 2592000.0, 8640000.0};
    double last = HUGE_VAL;
    for (const double tick_s : kTicks_s) {
      const double y = y_of(tick_s);
      if (tick_s < bottom_s_ || tick_s > top_s_ || last - y < 28) continue;
      last = y;
      poster.rule({box_.left(), y}, box_.width());
      poster.write(duration(tick_s), {TypeSize::note, &Theme::faint, Weight::usual, Qt::AlignRight},
                   {0, y - 8}, box_.left() - kSpace);
    }
    poster.bar({box_.bottomLeft(), QSizeF(box_.width(), 1)}, poster.theme().edge);
    constexpr double kLabel = 96.0;
    const double least = (right_ - left_) * kLabel / box_.width();
    const double power = std::pow(10.0, std::floor(std::log10(least)));
    const double step = power * (least <= 2 * power ? 2 : least <= 5 * power ? 5 : 10);
    for (auto i = std::llround(std::ceil(std::max(0.0, left_) / step));; ++i) {
      const double x = x_of(static_cast<double>(i) * step);
      if (x + kLabel / 3 > poster.width()) break;
      poster.bar({x, box_.bottom(), 1, 4}, poster.theme().edge);
      poster.write(whole(static_cast<double>(i) * step),
                   {TypeSize::note, &Theme::faint, Weight::usual, Qt::AlignHCenter},
                   {x - kLabel / 2, box_.bottom() + 4}, kLabel);
    }
  }

 private:
  QRectF box_;
  double left_ = HUGE_VAL;
  double right_ = 0.0;
  double bottom_s_ = 1.0;
  double top_s_ = 1.0;
};

QString standing_of(const Phrasing& p, const Candidate& design) {
  if (!design.has_figures()) return told(design.planned.problem);
  if (&design == p.lead() && p.is_decided()) return Planning::tr("Recommended");
  if (design.fitness == Fitness::meets) return Planning::tr("Meets the objectives");
  if (design.fitness == Fitness::unclear) return Planning::tr("Too close to an objective to tell");
  QStringList missed;
  for (const std::string& one : cli::sheet::missed_objectives(p, design)) missed << plain(one);
  return Planning::tr("Misses: %1").arg(missed.join("; "));
}

void add_mark(Poster& poster, const Phrasing& p, const Candidate& design, const QRectF& box) {
  const Theme& theme = poster.theme();
  const bool is_chosen = &design == p.lead() && p.is_decided();
  const bool misses = design.fitness == Fitness::misses;
  const QColor color = is_chosen ? theme.accent : misses ? theme.bad : theme.faint;
  const QBrush fill = design.fitness == Fitness::meets ? QBrush(color) : QBrush();
  poster.picture(box, [=](QPainter& painter) {
    const QPointF at = box.center();
    painter.setPen(QPen(color, 2));
    painter.setBrush(fill);
    if (misses) {
      painter.drawLine(at + QPointF(-4, -4), at + QPointF(4, 4));
      painter.drawLine(at + QPointF(-4, 4), at + QPointF(4, -4));
    } else {
      painter.drawEllipse(at, is_chosen ? 6 : 4, is_chosen ? 6 : 4);
    }
  });
}

double add_plane(Poster& poster, double y, const Phrasing& p, const Candidate& shown,
                 const std::function<void(std::size_t)>& pick) {
  const Purchase& purchase = p.purchase;
  const Theme& theme = poster.theme();
  const QString above =
      purchase.allowance_s
          ? Planning::tr("Down in an average year; the line is what is allowed: %1")
                .arg(duration(*purchase.allowance_s))
          : Planning::tr("Down in an average year");
  y = poster.write(above, kAxis, {0, y}, poster.width()).bottom() + 12;
  const QRectF box(64, y, poster.width() - 64, 250);
  const Plane plane(purchase, box);
  plane.add_axes(poster);
  if (purchase.allowance_s)
    poster.bar({box.left(), plane.y_of(*purchase.allowance_s) - 1, box.width(), 2}, theme.bad);
  for (std::size_t i = 0; i < purchase.designs.size(); ++i) {
    const Candidate& design = purchase.designs[i];
    if (!design.has_figures()) continue;
    const QPointF at(plane.x_of(design.costs.paid()), plane.y_of(design.down_s.value));
    const QRectF mark(at - QPointF(kMark, kMark) / 2, QSizeF(kMark, kMark));
    if (&design == &shown) {
      const double high = plane.y_of(design.down_s.high);
      poster.bar({at.x() - 0.5, high, 1, plane.y_of(design.down_s.low) - high}, theme.text);
      poster.picture(mark, [at, color = theme.text](QPainter& painter) {
        painter.setPen(QPen(color, 1.5));
        painter.setBrush(Qt::NoBrush);
        painter.drawEllipse(at, 11, 11);
      });
    }
    add_mark(poster, p, design, mark);
    poster.add_tip(mark, plain(p.name(design)), [pick, i] { pick(i); });
  }
  y = poster
          .write(Planning::tr("%1 paid in %2").arg(text(purchase.currency), plain(p.lifetime())),
                 {TypeSize::note, &Theme::faint, Weight::usual, Qt::AlignRight},
                 {0, box.bottom() + 22}, poster.width())
          .bottom();
  return poster
      .write(Planning::tr("A dot meets the objectives, a cross misses them, a ring is too close to "
                          "tell. Click one for its figures."),
             kAxis, {0, y}, poster.width())
      .bottom();
}

void add_figures(Poster& poster, double y, const Phrasing& p, const Candidate& design) {
  poster.rule({0, y}, poster.width());
  y = poster.write(plain(p.name(design)), {TypeSize::heading}, {0, y + kSpace}, poster.width())
          .bottom();
  const Poster::Ink ink{TypeSize::text,
                        design.fitness == Fitness::misses ? &Theme::bad : &Theme::faint};
  y = poster.write(standing_of(p, design), ink, {0, y}, poster.width()).bottom() + kSpace;
  if (!design.has_figures()) return;
  std::vector figures{
      std::pair(Planning::tr("To pay now"), p.price(design.costs.now)),
      std::pair(Planning::tr("Paid in %1").arg(plain(p.lifetime())), p.money(design.costs.paid())),
      std::pair(Planning::tr("Down in an average year"), p.time(design.down_s))};
  if (p.has_losses())
    figures.emplace_back(Planning::tr("With what is lost"), p.money(design.costs.all));
  const std::size_t across = poster.width() < 640 ? 2 : figures.size();
  const double width = poster.width() / static_cast<double>(across);
  for (std::size_t i = 0; i < figures.size(); ++i) {
    if (i == across) y = poster.height() + kSpace;
    const double x = static_cast<double>(i % across) * width;
    const double below = poster.write(figures[i].first, kAxis, {x, y}, width - kSpace).bottom();
    poster.write(plain(figures[i].second), {TypeSize::room, &Theme::text, Weight::bold}, {x, below},
                 width - kSpace);
  }
}

}  // namespace

QString name_of_design(const Purchase& purchase, std::size_t design) {
  return plain(Phrasing(purchase, language_of_window()).name(purchase.designs[design]));
}

void compose_plan(Poster& poster, const Purchase& purchase, std::size_t shown, const QString& note,
                  const std::function<void(std::size_t)>& pick) {
  const Phrasing p(purchase, language_of_window());
  const cli::sheet::Answer answer = cli::sheet::answer_in_words(p);
  double y = 0.0;
  if (!note.isEmpty())
    y = poster.write(note, {TypeSize::text, &Theme::warm}, {}, poster.width()).bottom();
  y = poster.write(plain(answer.headline), {TypeSize::sentence}, {0, y}, poster.width()).bottom();
  QStringList sentences;
  for (const std::string& sentence : answer.sentences) sentences << plain(sentence);
  y = poster.write(sentences.join(' '), {}, {0, y}, poster.width()).bottom() + 12;
  if (p.lead() != nullptr) y = add_plane(poster, y, p, purchase.designs[shown], pick) + kSpace;
  add_figures(poster, y, p, purchase.designs[shown]);
}

}  // namespace nines::gui
