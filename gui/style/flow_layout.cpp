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
  QSize least;
  for (const QLayoutItem* item : items_) least = least.expandedTo(item->minimumSize());
  return least;
}

QSize FlowLayout::sizeHint() const {
  QSize size(0, 0);
  for (const QLayoutItem* item : items_) {
    if (item->isEmpty()) continue;
    const QSize own = item->sizeHint();
    size = {size.width() + own.width() + gap_, std::max(size.height(), own.height())};
  }
  return size;
}

void FlowLayout::setGeometry(const QRect& rect) {
  QLayout::setGeometry(rect);
  arrange(rect, true);
}

int FlowLayout::arrange(const QRect& rect, bool move) const {
  int x = rect.x();
  int y = rect.y();
  int row = 0;  // its height
  std::vector<std::pair<QLayoutItem*, QRect>> placed;
  const auto end_row = [&] {
    for (const auto& [item, at] : placed) {
      if (move) item->setGeometry(at.translated(0, (row - at.height()) / 2));
    }
    placed.clear();
  };
  for (QLayoutItem* item : items_) {
    if (right_from_ < items_.size() && item == items_[right_from_])
      x += std::max(0, rect.width() + gap_ - sizeHint().width());
    if (item->isEmpty()) continue;
    const QSize size = item->sizeHint().expandedTo(item->minimumSize());
    if (!placed.empty() && x + size.width() > rect.x() + rect.width()) {
      end_row();
      x = rect.x();
      y += row + gap_;
      row = 0;
    }
    placed.emplace_back(item, QRect(QPoint(x, y), size));
    x += size.width() + gap_;
    row = std::max(row, size.height());
  }
  end_row();
  return y + row - rect.y();
}

}  // namespace nines::gui
