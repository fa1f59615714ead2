// Charts one below the other, in two columns where the window is wide.
#pragma once

#include <QGridLayout>
#include <QScrollArea>

#include "gui/charts/draw.hpp"

namespace nines::gui {

class ChartGrid final : public QScrollArea {
 public:
  ChartGrid();
  void show_charts(const std::vector<Chart>& charts);

 protected:
  void resizeEvent(QResizeEvent* event) override;

 private:
  void place();

  QGridLayout* grid_;
  std::vector<ChartView*> views_;
  int shown_ = 0;
};

}  // namespace nines::gui
