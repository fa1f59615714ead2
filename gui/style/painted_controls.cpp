#include "gui/style/painted_controls.hpp"

#include <QAbstractItemView>

namespace nines::gui {

CardButton::CardButton(QSize size, Fill fill, PageLayoutCallback layout_callback)
    : size_(size), fill_(fill), layout_callback_(std::move(layout_callback)) {
  setAttribute(Qt::WA_Hover);
  setCursor(Qt::PointingHandCursor);
  setFocusPolicy(Qt::TabFocus);
}

void CardButton::paintEvent(QPaintEvent*) {
  const Theme& theme = theme_of(palette());
  const bool is_primary = fill_ == Fill::accent;
  const bool is_highlighted =
      underMouse() || (hasFocus() && window()->testAttribute(Qt::WA_KeyboardFocusChange));
  QPainter painter(this);
  painter.setRenderHint(QPainter::Antialiasing);
  painter.setPen(QPen(is_highlighted ? is_primary ? theme.text : theme.accent
                      : is_primary   ? theme.accent
                                     : theme.border,
                      is_highlighted ? 2 : 1));
  painter.setBrush(is_primary ? theme.accent : theme.panel_background);
  const double inset = painter.pen().widthF() / 2;
  painter.drawRoundedRect(QRectF(rect()).adjusted(inset, inset, -inset, -inset),
                          scaled_px(kCornerRadius), scaled_px(kCornerRadius));
  painter.scale(text_scale(), text_scale());
  PaintedPage page(theme, size_.width());
  layout_callback_(page);
  page.paint(painter);
}

PaintedRowDelegate::PaintedRowDelegate(RowLayoutCallback layout_callback, QAbstractItemView& view)
    : QStyledItemDelegate(&view), layout_callback_(std::move(layout_callback)), view_(view) {
  view.setItemDelegate(this);
  view.setFrameShape(QFrame::NoFrame);
  view.setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
  view.setVerticalScrollMode(QAbstractItemView::ScrollPerPixel);
  view.viewport()->setAttribute(Qt::WA_Hover);
}

PaintedPage PaintedRowDelegate::lay_out_row(const QModelIndex& index) const {
  PaintedPage page(theme_of(view_.palette()),
                   std::max(24.0, view_.viewport()->width() / text_scale() - 2 * kSpacing));
  layout_callback_(page, index);
  return page;
}

void PaintedRowDelegate::paint(QPainter* painter, const QStyleOptionViewItem& option,
                               const QModelIndex& index) const {
  const Theme& theme = theme_of(view_.palette());
  const bool is_highlighted =
      index.flags().testFlag(Qt::ItemIsEnabled) &&
      option.state.testAnyFlags(QStyle::State_HasFocus | QStyle::State_MouseOver);
  if (is_highlighted) painter->fillRect(option.rect, theme.accent_fill);
  painter->save();
  painter->translate(option.rect.topLeft());
  painter->scale(text_scale(), text_scale());
  painter->translate(kSpacing, 6);
  lay_out_row(index).paint(*painter);
  painter->restore();
}

QSize PaintedRowDelegate::sizeHint(const QStyleOptionViewItem&, const QModelIndex& index) const {
  return {view_.viewport()->width(), scaled_px(static_cast<int>(lay_out_row(index).height()) + 12)};
}

}  // namespace nines::gui
