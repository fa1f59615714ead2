#include "gui/style/poster_controls.hpp"

#include <QAbstractItemView>

namespace nines::gui {

Card::Card(QSize size, Fill fill, Composer composer)
    : size_(size), fill_(fill), composer_(std::move(composer)) {
  setAttribute(Qt::WA_Hover);
  setCursor(Qt::PointingHandCursor);
  setFocusPolicy(Qt::TabFocus);
}

void Card::paintEvent(QPaintEvent*) {
  const Theme& theme = theme_of(palette());
  const bool is_main = fill_ == Fill::accent;
  const bool is_lit =
      underMouse() || (hasFocus() && window()->testAttribute(Qt::WA_KeyboardFocusChange));
  QPainter painter(this);
  painter.setRenderHint(QPainter::Antialiasing);
  painter.setPen(QPen(is_lit    ? is_main ? theme.text : theme.accent
                      : is_main ? theme.accent
                                : theme.edge,
                      is_lit ? 2 : 1));
  painter.setBrush(is_main ? theme.accent : theme.surface);
  const double in = painter.pen().widthF() / 2;
  painter.drawRoundedRect(QRectF(rect()).adjusted(in, in, -in, -in), scaled(kCorner),
                          scaled(kCorner));
  painter.scale(text_scale(), text_scale());
  Poster poster(theme, size_.width());
  composer_(poster);
  poster.paint(painter);
}

PosterRows::PosterRows(Row row, QAbstractItemView& view)
    : QStyledItemDelegate(&view), row_(std::move(row)), view_(view) {
  view.setItemDelegate(this);
  view.setFrameShape(QFrame::NoFrame);
  view.setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
  view.setVerticalScrollMode(QAbstractItemView::ScrollPerPixel);
  view.viewport()->setAttribute(Qt::WA_Hover);
}

Poster PosterRows::poster_of(const QModelIndex& index) const {
  Poster poster(theme_of(view_.palette()),
                std::max(24.0, view_.viewport()->width() / text_scale() - 2 * kSpace));
  row_(poster, index);
  return poster;
}

void PosterRows::paint(QPainter* painter, const QStyleOptionViewItem& option,
                       const QModelIndex& index) const {
  const Theme& theme = theme_of(view_.palette());
  const bool is_lit = index.flags().testFlag(Qt::ItemIsEnabled) &&
                      option.state.testAnyFlags(QStyle::State_HasFocus | QStyle::State_MouseOver);
  if (is_lit) painter->fillRect(option.rect, theme.accent_ground);
  painter->save();
  painter->translate(option.rect.topLeft());
  painter->scale(text_scale(), text_scale());
  painter->translate(kSpace, 6);
  poster_of(index).paint(*painter);
  painter->restore();
}

QSize PosterRows::sizeHint(const QStyleOptionViewItem&, const QModelIndex& index) const {
  return {view_.viewport()->width(), scaled(static_cast<int>(poster_of(index).height()) + 12)};
}

}  // namespace nines::gui
