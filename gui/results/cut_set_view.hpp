// Finds the cut sets of a design in the background, and shows the page of `nines spof`.
#pragma once

#include <memory>

#include "gui/pages/page_view.hpp"
#include "gui/style/retranslator.hpp"
#include "gui/work/task.hpp"
#include "studies/report/run/spof_result.hpp"

namespace nines::gui {

class CutSetView final : public QObject {
  Q_OBJECT

 public:
  CutSetView();

  /// Does nothing if `topology` has been or is being analysed.
  void analyse(const LazilyCompiledTopologyPtr& topology);
  bool is_running() const { return task_.is_running(); }
  /// Returns null until the analysis is done.
  const report::SpofResult* result() const { return result_.get(); }

  PageView& view = *new PageView("spof");  ///< owned by the layout that it is put in

 Q_SIGNALS:
  void finished();

 private:
  void update_view();

  Retranslator retranslator_{view};
  LazilyCompiledTopologyPtr topology_;  ///< which `result_` refers to
  std::shared_ptr<const report::SpofResult> result_;
  QString error_;
  BackgroundTask task_;
};

}  // namespace nines::gui
