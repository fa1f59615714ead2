// A row of controls that breaks into several where the window is narrow.
#pragma once

#include <vector>

#include <QLayout>

#include "gui/style/theme.hpp"

namespace nines::gui {

class FlowLayout final : public QLayout {
 public:
  explicit FlowLayout(int gap = kSpace) : gap_(gap) { setContentsMargins(0, 0, 0, 0); }
  ~FlowLayout() override;
  FlowLayout(const FlowLayout&) = delete;
  FlowLayout& operator=(const FlowLayout&) = delete;

  /// The items that follow stand at the right, if all fit into one row.
  void add_stretch() { right_from_ = items_.size(); }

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
  /// The height that the rows take.
  int arrange(const QRect& rect, bool move) const;
  std::vector<QLayoutItem*> items_;
  int gap_;
  std::size_t right_from_ = SIZE_MAX;
};

}  // namespace nines::gui
