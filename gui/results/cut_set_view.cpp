#include "gui/results/cut_set_view.hpp"

#include "gui/style/formatting.hpp"
#include "studies/report/run/spof_page.hpp"

namespace nines::gui {

CutSetView::CutSetView() {
  retranslator_.add_text_setter([this] { update_view(); });
  connect(&task_, &BackgroundTask::failed, this, [this](const QString& message) {
    error_ = message;
    update_view();
  });
}

void CutSetView::analyse(const LazilyCompiledTopologyPtr& topology) {
  if (!topology || topology == topology_) return;
  result_.reset();
  error_.clear();
  topology_ = topology;
  task_.start([this, topology](const std::atomic<bool>& cancelled) {
    const auto result = std::make_shared<const report::SpofResult>(
        report::analyse_spofs(*topology, {.interrupted = &cancelled}));
    return BackgroundTask::Completion([this, result] {
      result_ = result;
      update_view();
      Q_EMIT finished();
    });
  });
  update_view();
}

void CutSetView::update_view() {
  view.setAccessibleName(tr("Single points of failure and cut sets"));
  view.show_page(
      result_ ? report::spof_page(*result_, ui_language())
              : report::Page(ui_language(), "", to_utf8(is_running() ? tr("Searching…") : error_)));
}

}  // namespace nines::gui
