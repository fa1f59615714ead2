// Controls whose face is a poster: a card that is pressed, and the rows of a list.
#pragma once

#include <QAbstractButton>
#include <QStyledItemDelegate>

#include "gui/style/poster.hpp"

namespace nines::gui {

class Card final : public QAbstractButton {
 public:
  enum class Fill : unsigned char { surface, accent };
  /// `size`: at a text size of 100 %.
  Card(QSize size, Fill fill, Composer composer);
  QSize sizeHint() const override { return size_ * text_scale(); }

 protected:
  void paintEvent(QPaintEvent* event) override;

 private:
  QSize size_;
  Fill fill_;
  Composer composer_;
};

/// For a list whose rows are as wide as the list.
class PosterRows final : public QStyledItemDelegate {
 public:
  using Row = std::function<void(Poster&, const QModelIndex&)>;
  PosterRows(Row row, QAbstractItemView& view);
  void paint(QPainter* painter, const QStyleOptionViewItem& option,
             const QModelIndex& index) const override;
  QSize sizeHint(const QStyleOptionViewItem& option, const QModelIndex& index) const override;

 private:
  Poster poster_of(const QModelIndex& index) const;
  Row row_;
  QAbstractItemView& view_;
};

}  // namespace nines::gui
