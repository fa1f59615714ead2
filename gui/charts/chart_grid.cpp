#include "gui/charts/chart_grid.hpp"

namespace nines::gui {

ChartGrid::ChartGrid() {
  setWidgetResizable(true);
  setFrameShape(QFrame::NoFrame);
  setWidget(new QWidget);
  grid_ = new QGridLayout(widget());
  grid_->setContentsMargins(2 * kSpacing, 0, 2 * kSpacing, 0);
}

void ChartGrid::show_charts(const std::vector<Chart>& charts) {
  while (views_.size() < charts.size()) views_.push_back(new ChartView);
  for (std::size_t i = 0; i < charts.size(); ++i) views_[i]->show_chart(charts[i]);
  visible_count_ = static_cast<int>(charts.size());
  arrange_views();
}

void ChartGrid::resizeEvent(QResizeEvent* event) {
  QScrollArea::resizeEvent(event);
  arrange_views();
}

/// Places the views in the grid. A chart that is alone in the last row spans all columns.
void ChartGrid::arrange_views() {
  const int columns = width() < scaled_px(900) ? 1 : 2;
  for (int i = 0; i < static_cast<int>(views_.size()); ++i) {
    ChartView* const view = views_[static_cast<std::size_t>(i)];
    const bool is_alone_in_row = i == visible_count_ - 1 && i % columns == 0;
    const auto category_count = static_cast<int>(view->chart_data().y.categories.size());
    view->setMinimumHeight(scaled_px(std::max(260, 150 + 24 * category_count)));
    grid_->addWidget(view, i / columns, i % columns, 1, is_alone_in_row ? columns : 1);
    view->setVisible(i < visible_count_);
  }
}

}  // namespace nines::gui
