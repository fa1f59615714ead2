// Controls that display a `PaintedPage`: a card-shaped button and a delegate for list rows.
#pragma once

#include <QAbstractButton>
#include <QStyledItemDelegate>

#include "gui/style/painted_page.hpp"

namespace nines::gui {

class CardButton final : public QAbstractButton {
 public:
  enum class Fill : unsigned char { surface, accent };
  /// `size` is in pixels at a text scale of 100 %.
  CardButton(QSize size, Fill fill, PageLayoutCallback layout_callback);
  QSize sizeHint() const override { return size_ * text_scale(); }

 protected:
  void paintEvent(QPaintEvent* event) override;

 private:
  QSize size_;
  Fill fill_;
  PageLayoutCallback layout_callback_;
};

/// Paints each row of a list as a `PaintedPage` of the list's full width.
class PaintedRowDelegate final : public QStyledItemDelegate {
 public:
  using RowLayoutCallback = std::function<void(PaintedPage&, const QModelIndex&)>;
  PaintedRowDelegate(RowLayoutCallback layout_callback, QAbstractItemView& view);
  void paint(QPainter* painter, const QStyleOptionViewItem& option,
             const QModelIndex& index) const override;
  QSize sizeHint(const QStyleOptionViewItem& option, const QModelIndex& index) const override;

 private:
  PaintedPage lay_out_row(const QModelIndex& index) const;
  RowLayoutCallback layout_callback_;
  QAbstractItemView& view_;
};

}  // namespace nines::gui
