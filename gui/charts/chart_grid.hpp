// A scrollable grid of charts: one column, or two if the widget is wide enough.
#pragma once

#include <QGridLayout>
#include <QScrollArea>

#include "gui/charts/chart_view.hpp"

namespace nines::gui {

class ChartGrid final : public QScrollArea {
 public:
  ChartGrid();
  void show_charts(const std::vector<Chart>& charts);

 protected:
  void resizeEvent(QResizeEvent* event) override;

 private:
  void arrange_views();

  QGridLayout* grid_;
  std::vector<ChartView*> views_;
  int visible_count_ = 0;
};

}  // namespace nines::gui
