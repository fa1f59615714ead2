#include "gui/results/room_view.hpp"

#include <algorithm>

#include <QKeyEvent>

#include "gui/results/result_drawing.hpp"
#include "gui/results/result_poster.hpp"

namespace nines::gui {

RoomView::RoomView() {
  setObjectName("room");
  setFocusPolicy(Qt::StrongFocus);
}

void RoomView::show_answer(const Answer& answer) {
  answer_ = answer;
  turn_to(page_);
}

int RoomView::pages() const {
  return !answer_.is_known() || answer_.estimates().none_seen ? 1 : has_lengths(answer_) ? 4 : 3;
}

void RoomView::turn_to(int page) {
  page_ = std::clamp(page, 0, pages() - 1);
  update();
}

void RoomView::paint_page(QPainter& painter, const QRectF& box, const Theme& theme,
                          int page) const {
  // On a projector of 1366 × 768 all type is twice as large.
  const double scale = 2.0 * std::min(box.width() / 1366, box.height() / 768);
  const QRectF inside = box.adjusted(32 * scale, 20 * scale, -32 * scale, -28 * scale);
  const auto show = [&](const Composer& composer) {
    paint_to_fit(painter, inside, theme, composer, scale);
  };
  Poster age(theme, inside.width() / scale);
  age.write(answer_.why_old, {TypeSize::note, &Theme::warm, Weight::bold}, {}, age.width());
  painter.save();
  painter.translate(inside.bottomLeft());
  painter.scale(scale, scale);
  age.paint(painter);
  painter.restore();
  if (!answer_.is_known()) {
    return show([](Poster& poster) {
      poster.write(tr("There is no result yet."), {TypeSize::sentence}, {}, poster.width());
    });
  }
  if (page == 0) return show([&](Poster& poster) { compose_for_a_room(poster, answer_); });
  if (page == 2)
    return show([&](Poster& poster) { add_odds(poster, {0, 0, poster.width()}, answer_); });
  if (page == 3)
    return show([&](Poster& poster) { add_lengths(poster, {0, 0, poster.width()}, answer_); });
  Diagram diagram(Diagram::Hues::resting);
  diagram.set_theme(theme);
  diagram.draw(answer_.drawn);
  const QString sentence = mark_shares(diagram, answer_);
  show([&](Poster& poster) { poster.write(sentence, {TypeSize::heading}, {}, poster.width()); });
  diagram.paint_into(painter, inside.adjusted(0, 36 * scale, 0, 0), scale);
}

void RoomView::paintEvent(QPaintEvent*) {
  const Theme& theme = theme_of(palette());
  QPainter painter(this);
  paint_page(painter, rect(), theme, page_);
  painter.setFont(scaled_font(TypeSize::note));
  painter.setPen(theme.faint);
  painter.drawText(rect().adjusted(0, 0, -2 * kSpace, -kSpace), Qt::AlignRight | Qt::AlignBottom,
                   tr("Page %1 of %2. Arrow keys turn, Ctrl+P prints, Esc returns.")
                       .arg(page_ + 1)
                       .arg(pages()));
}

void RoomView::print(QPagedPaintDevice& paper) const {
  QPainter painter(&paper);
  for (int page = 0; page < pages(); ++page) {
    if (page > 0) paper.newPage();
    paint_page(painter, QRectF(0, 0, paper.width(), paper.height()), light_theme(), page);
  }
}

void RoomView::keyPressEvent(QKeyEvent* event) {
  const int key = event->key();
  if (key == Qt::Key_Escape) return Q_EMIT left();
  if (key == Qt::Key_Right || key == Qt::Key_PageDown || key == Qt::Key_Space)
    return turn_to(page_ + 1);
  if (key == Qt::Key_Left || key == Qt::Key_PageUp) return turn_to(page_ - 1);
  QWidget::keyPressEvent(event);
}

void RoomView::mousePressEvent(QMouseEvent*) { turn_to((page_ + 1) % pages()); }

}  // namespace nines::gui
