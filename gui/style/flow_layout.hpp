// A layout that places widgets in a row and wraps to further rows when the width runs out.
#pragma once

#include <vector>

#include <QLayout>

#include "gui/style/theme.hpp"

namespace nines::gui {

class FlowLayout final : public QLayout {
 public:
  explicit FlowLayout(int gap = kSpacing) : gap_(gap) { setContentsMargins(0, 0, 0, 0); }
  ~FlowLayout() override;
  FlowLayout(const FlowLayout&) = delete;
  FlowLayout& operator=(const FlowLayout&) = delete;

  /// Right-aligns the items that are added after this call, provided that all items fit in one row.
  void add_stretch() { first_right_aligned_index_ = items_.size(); }

  void addItem(QLayoutItem* item) override { items_.push_back(item); }
  int count() const override { return static_cast<int>(items_.size()); }
  QLayoutItem* itemAt(int i) const override;
  QLayoutItem* takeAt(int i) override;
  bool hasHeightForWidth() const override { return true; }
  int heightForWidth(int width) const override { return arrange({0, 0, width, 0}, false); }
  Qt::Orientations expandingDirections() const override { return {}; }
  QSize minimumSize() const override;
  QSize sizeHint() const override;
  void setGeometry(const QRect& rect) override;

 private:
  /// Returns the height of the items laid out in `rect`. Moves them only if `apply_geometry`.
  int arrange(const QRect& rect, bool apply_geometry) const;
  std::vector<QLayoutItem*> items_;
  int gap_;
  std::size_t first_right_aligned_index_ = SIZE_MAX;
};

}  // namespace nines::gui
