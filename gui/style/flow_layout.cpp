#include "gui/style/flow_layout.hpp"

#include <algorithm>

namespace nines::gui {

FlowLayout::~FlowLayout() {
  for (const QLayoutItem* item : items_) delete item;
}

QLayoutItem* FlowLayout::itemAt(int i) const {
  return i >= 0 && i < count() ? items_[static_cast<std::size_t>(i)] : nullptr;
}

QLayoutItem* FlowLayout::takeAt(int i) {
  QLayoutItem* const item = itemAt(i);
  if (item != nullptr) items_.erase(items_.begin() + i);
  return item;
}

QSize FlowLayout::minimumSize() const {
  QSize size;
  for (const QLayoutItem* item : items_) size = size.expandedTo(item->minimumSize());
  return size;
}

QSize FlowLayout::sizeHint() const {
  QSize size(0, 0);
  for (const QLayoutItem* item : items_) {
    if (item->isEmpty()) continue;
    const QSize item_size = item->sizeHint();
    size = {size.width() + item_size.width() + gap_, std::max(size.height(), item_size.height())};
  }
  return size;
}

void FlowLayout::setGeometry(const QRect& rect) {
  QLayout::setGeometry(rect);
  arrange(rect, true);
}

int FlowLayout::arrange(const QRect& rect, bool apply_geometry) const {
  int x = rect.x();
  int y = rect.y();
  int row_height = 0;
  std::vector<std::pair<QLayoutItem*, QRect>> row_items;
  const auto end_row = [&] {
    for (const auto& [item, geometry] : row_items) {
      if (apply_geometry)
        item->setGeometry(geometry.translated(0, (row_height - geometry.height()) / 2));
    }
    row_items.clear();
  };
  for (QLayoutItem* item : items_) {
    if (first_right_aligned_index_ < items_.size() && item == items_[first_right_aligned_index_])
      x += std::max(0, rect.width() + gap_ - sizeHint().width());
    if (item->isEmpty()) continue;
    const QSize size = item->sizeHint().expandedTo(item->minimumSize());
    if (!row_items.empty() && x + size.width() > rect.x() + rect.width()) {
      end_row();
      x = rect.x();
      y += row_height + gap_;
      row_height = 0;
    }
    row_items.emplace_back(item, QRect(QPoint(x, y), size));
    x += size.width() + gap_;
    row_height = std::max(row_height, size.height());
  }
  end_row();
  return y + row_height - rect.y();
}

}  // namespace nines::gui
