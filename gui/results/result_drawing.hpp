// Shows a result on the diagram: downtime shares, single points of failure, or utilisation.
#pragma once

#include <QWidget>

#include "gui/diagram/diagram_view.hpp"
#include "gui/results/result_snapshot.hpp"
#include "gui/style/painted_page.hpp"
#include "gui/style/style.hpp"

namespace nines::gui {

// Each of these functions marks `diagram` and returns a caption that explains the marks.
QString mark_downtime_shares(Diagram& diagram, const DisplayedSimulationResult& snapshot);
QString mark_spofs(Diagram& diagram, const StructuralAnalysis& structure);
QString mark_utilisation(Diagram& diagram, const DisplayedSimulationResult& snapshot);

bool has_utilisation(const DisplayedSimulationResult& snapshot);

class ResultDrawing final : public QWidget {
  Q_OBJECT
 public:
  enum class ResultOverlay : unsigned char { downtime_shares, spofs, load };
  ResultDrawing();

  /// Draws the snapshot's topology with `overlay`. Downtime and load appear once there is a result.
  void show_snapshot(const DisplayedSimulationResult& snapshot, ResultOverlay overlay);
  bool is_busy() const { return spof_task_.is_running(); }
  Diagram& diagram() { return diagram_; }

 Q_SIGNALS:
  void edit_element_requested(const QString& name);

 protected:
  void changeEvent(QEvent* event) override;

 private:
  void update_marks();
  void show_context_menu(QPoint viewport_position);
  void lay_out_legend(PaintedPage& page) const;

  Diagram diagram_{Diagram::GroupColorMode::neutral};
  BackgroundTask spof_task_;
  DisplayedSimulationResult snapshot_;
  ResultOverlay overlay_ = ResultOverlay::downtime_shares;
  std::optional<StructuralAnalysis> spof_analysis_;
  ThemedLabel* caption_label_;
  DiagramView* view_;
  PaintedPageView* legend_view_;
};

}  // namespace nines::gui
