#include "gui/charts/chart_grid.hpp"

namespace nines::gui {

ChartGrid::ChartGrid() {
  setWidgetResizable(true);
  setFrameShape(QFrame::NoFrame);
  setWidget(new QWidget);
  grid_ = new QGridLayout(widget());
  grid_->setContentsMargins(2 * kSpace, 0, 2 * kSpace, 0);
}

void ChartGrid::show_charts(const std::vector<Chart>& charts) {
  while (views_.size() < charts.size()) views_.push_back(new ChartView);
  for (std::size_t i = 0; i < charts.size(); ++i) views_[i]->show_chart(charts[i]);
  shown_ = static_cast<int>(charts.size());
  place();
}

void ChartGrid::resizeEvent(QResizeEvent* event) {
  QScrollArea::resizeEvent(event);
  place();
}

/// The last of an odd number is as wide as two.
void ChartGrid::place() {
  const int columns = width() < scaled(900) ? 1 : 2;
  for (int i = 0; i < static_cast<int>(views_.size()); ++i) {
    ChartView* const view = views_[static_cast<std::size_t>(i)];
    const bool left_over = i == shown_ - 1 && i % columns == 0;
    const auto rows = static_cast<int>(view->chart_shown().y.categories.size());
    view->setMinimumHeight(scaled(std::max(260, 150 + 24 * rows)));
    grid_->addWidget(view, i / columns, i % columns, 1, left_over ? columns : 1);
    view->setVisible(i < shown_);
  }
}

}  // namespace nines::gui
