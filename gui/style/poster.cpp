#include "gui/style/poster.hpp"

#include <algorithm>
#include <cmath>

#include <QHelpEvent>
#include <QRegularExpression>
#include <QScrollBar>
#include <QTimer>
#include <QToolTip>

namespace nines::gui {
namespace {

/// Qt would break Korean within a word. A word that is longer than a line is parted.
QStringList lines_of(const QString& words, const QFontMetricsF& metrics, double width) {
  const auto fits = [&](const QString& line) {
    return metrics.horizontalAdvance(line) <= width + 0.5;
  };
  if (fits(words)) return {words};
  QStringList lines{QString()};
  for (QString word : words.split(' ')) {
    const QString longer = lines.back().isEmpty() ? word : lines.back() + ' ' + word;
    if (fits(longer)) {
      lines.back() = longer;
      continue;
    }
    if (lines.back().isEmpty()) lines.removeLast();
    while (word.size() > 1 && !fits(word)) {
      qsizetype head = 1;
      while (fits(word.left(head + 1))) ++head;
      lines << word.left(head);
      word.remove(0, head);
    }
    lines << word;
  }
  return lines;
}

}  // namespace

double Poster::width_of(const QString& words, const Ink& ink) {
  return QFontMetricsF(font_of(ink.size, ink.weight)).horizontalAdvance(words);
}

QRectF Poster::write(const QString& words, const Ink& ink, QPointF at, double width) {
  if (words.isEmpty()) return {at, QSizeF(0, 0)};
  const QFont font = font_of(ink.size, ink.weight);
  const QFontMetricsF metrics(font);
  const double height = line_height(ink.size);
  QRectF all;
  static const QRegularExpression before_unit("(?<=\\d) (?=(%|ms|s|min|h|d|y)(\\W|$))");
  for (const QString& line :
       lines_of(QString(words).replace(before_unit, QChar(0x00A0)), metrics, width)) {
    const double own = metrics.horizontalAdvance(line);
    const double room = ink.align == Qt::AlignLeft ? 0.0 : width - own;
    const QRectF box(at.x() + (ink.align == Qt::AlignRight ? room : room / 2), at.y(), own, height);
    const double base = box.center().y() + 0.36 * font.pixelSize();
    picture(box, [=, color = theme_->*ink.color](QPainter& painter) {
      painter.setFont(font);
      painter.setPen(color);
      painter.drawText(QPointF(box.left(), base), line);
    });
    all |= box;
    at.ry() += height;
  }
  words_ << words;
  return all;
}

void Poster::bar(const QRectF& box, const QColor& color) {
  const bool is_light = color == theme_->shares[0] || color == theme_->shares[1];
  picture(box, [=, frame = theme_->edge](QPainter& painter) {
    painter.setPen(is_light ? QPen(frame) : QPen(Qt::NoPen));
    painter.setBrush(color);
    painter.drawRect(is_light ? box.adjusted(0.5, 0.5, -0.5, -0.5) : box);
  });
}

void Poster::sign(Sign sign, const QRectF& box, QColor Theme::*own) {
  picture(box, [sign, box, color = theme_->*own, &t = *theme_](QPainter& painter) {
    painter.setPen(QPen(color, std::max(1.5, box.width() / 20)));
    painter.setBrush(sign == Sign::down ? QBrush(color) : QBrush());
    painter.drawEllipse(box.adjusted(1, 1, -1, -1));
    const double in = 0.27 * box.width();
    paint_sign(painter, sign, box.adjusted(in, in, -in, -in),
               sign == Sign::down ? t.on_bad : color);
  });
}

void Poster::picture(const QRectF& box, std::function<void(QPainter&)> paint) {
  height_ = std::max(height_, box.bottom());
  pieces_.push_back(std::move(paint));
}

void Poster::paint(QPainter& painter) const {
  painter.setRenderHint(QPainter::Antialiasing);
  for (const auto& piece : pieces_) piece(painter);
}

Poster::Tip Poster::tip_at(QPointF at) const {
  const auto distance = [at](const Tip& tip) {
    return tip.box.contains(at) ? QLineF(at, tip.box.center()).length() : HUGE_VAL;
  };
  const auto nearest = std::ranges::min_element(tips_, {}, distance);
  return nearest != tips_.end() && nearest->box.contains(at) ? *nearest : Tip{};
}

PosterView::PosterView(const QString& name) {
  setObjectName(name);
  setFrameShape(QFrame::NoFrame);
  setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
  verticalScrollBar()->setSingleStep(3 * kSpace);
}

void PosterView::show_poster(Composer composer) {
  composer_ = std::move(composer);
  compose();
}

/// The scroll bar stands in the margin, so that the poster keeps its width when the bar comes.
void PosterView::compose() {
  constexpr double kNarrowest = 240.0;
  poster_ =
      Poster(theme_of(palette()), std::max(kNarrowest, (width() - 2 * margin_) / text_scale()));
  if (composer_) composer_(poster_);
  const int height = static_cast<int>(std::ceil(poster_.height() * text_scale())) + 3 * kSpace;
  if (is_as_high_) setFixedHeight(height - kSpace);
  verticalScrollBar()->setRange(0, is_as_high_ ? 0 : std::max(0, height - viewport()->height()));
  verticalScrollBar()->setPageStep(viewport()->height());
  setAccessibleDescription(poster_.words().join('\n'));
  viewport()->update();
}

QTransform PosterView::placing() const {
  return QTransform::fromTranslate(margin_, kSpace - verticalScrollBar()->value())
      .scale(text_scale(), text_scale());
}

void PosterView::paintEvent(QPaintEvent*) {
  QPainter painter(viewport());
  painter.setTransform(placing(), true);
  poster_.paint(painter);
}

void PosterView::mousePressEvent(QMouseEvent* event) {
  const Poster::Tip tip = poster_.tip_at(placing().inverted().map(event->position()));
  if (tip.click && event->button() == Qt::LeftButton) tip.click();
}

void PosterView::resizeEvent(QResizeEvent*) {
  const int before = height();
  compose();
  // Qt does not lay out the viewport for a new height that comes of a resize.
  if (height() != before) QTimer::singleShot(0, this, [this] { setViewportMargins({}); });
}

void PosterView::changeEvent(QEvent* event) {
  const QEvent::Type type = event->type();
  if (type == QEvent::LanguageChange || type == QEvent::PaletteChange || type == QEvent::FontChange)
    compose();
  QAbstractScrollArea::changeEvent(event);
}

bool PosterView::viewportEvent(QEvent* event) {
  if (event->type() != QEvent::ToolTip) return QAbstractScrollArea::viewportEvent(event);
  const auto& asks = *static_cast<QHelpEvent*>(event);
  const QPointF at = placing().inverted().map(QPointF(asks.pos()));
  QToolTip::showText(asks.globalPos(), poster_.tip_at(at).words.toHtmlEscaped(), this);
  return true;
}

void paint_to_fit(QPainter& painter, const QRectF& box, const Theme& theme,
                  const Composer& composer, double most) {
  for (int step = 0;; ++step) {
    const double scale = most * std::pow(0.95, step);
    Poster poster(theme, box.width() / scale);
    composer(poster);
    if (poster.height() * scale > box.height() && step < 40) continue;
    painter.save();
    painter.translate(box.topLeft());
    painter.scale(scale, scale);
    poster.paint(painter);
    painter.restore();
    return;
  }
}

}  // namespace nines::gui
