// The Results page: starts a simulation and shows its estimates as they come in.
//
// Start reading this folder here. result_snapshot.hpp holds the data that the page's views share;
// result_summary.hpp lays out the default view.
#pragma once

#include <QButtonGroup>
#include <QComboBox>
#include <QStackedWidget>

#include "gui/charts/chart_grid.hpp"
#include "gui/results/exact_view.hpp"
#include "gui/results/result_drawing.hpp"
#include "gui/results/run_controls.hpp"

namespace nines::gui {

class ResultsPage final : public QWidget {
  Q_OBJECT
 public:
  enum class View : unsigned char {
    summary,
    downtime_shares,
    spofs,
    load,
    diagram,
    charts,
    estimates,
    exact
  };
  explicit ResultsPage(Document& document, QWidget* parent = nullptr);

  void start();
  /// Sets the run controls to these values and starts the simulation. Lessons use this.
  void start(std::uint64_t runs, const QString& horizon, std::uint64_t seed);
  void solve_exactly();
  void show_view(View view);
  /// Shows or hides the toolbar, which is hidden while presenting.
  void set_controls_visible(bool visible) { toolbar_->setVisible(visible); }
  SimulationJob& job() { return job_; }
  const ResultSnapshot& snapshot() const { return snapshot_; }
  /// Returns the result without averaging over symmetric components, for JSON and CSV export.
  std::shared_ptr<const RunResult> raw_result() const {
    return snapshot_.result ? raw_result_ : nullptr;
  }
  const PaintedPage& summary_page() const { return summary_view_->page(); }
  ResultDrawing& drawing() const { return *drawing_; }
  QTableWidget* estimates_table() const { return estimates_table_; }
  std::vector<Chart> charts() const;
  QString exact_note() const { return exact_view_->note(); }
  void save_all_charts(QWidget* dialog_parent);
  /// Writes the HTML report of `nines run --report` to `path`, in the background.
  void save_report(const QString& path);
  bool is_writing_report() const { return report_task_.is_running(); }

 Q_SIGNALS:
  void status_message(const QString& text);
  void snapshot_changed();
  void finished();

 protected:
  void changeEvent(QEvent* event) override;
  void showEvent(QShowEvent* event) override;

 private:
  QWidget* make_toolbar();
  void on_result(const std::shared_ptr<const RunResult>& result, bool is_final);
  void update_view();
  void update_stale_notice();

  Document& document_;
  SimulationJob job_;
  BackgroundTask report_task_;
  Retranslator retranslator_;
  ResultSnapshot snapshot_;
  std::shared_ptr<const RunResult> raw_result_;
  std::shared_ptr<FinalSummaries> summaries_;  ///< written by the worker thread
  std::string simulated_hash_;                 ///< `input_hash` of the simulated document
  QString simulated_settings_;
  std::shared_ptr<const LoadResult> simulated_design_;
  TrimOptions trim_options_;
  View current_view_ = View::summary;
  QTimer refresh_timer_;

  QButtonGroup view_buttons_;
  QWidget* toolbar_;
  QComboBox* service_box_ = nullptr;
  QPushButton* report_button_ = nullptr;
  RunControls* controls_;
  ThemedLabel* stale_label_;
  QStackedWidget* view_stack_;
  PaintedPageView* summary_view_;
  ResultDrawing* drawing_;
  ChartGrid* chart_grid_;
  QTableWidget* estimates_table_;
  ExactView* exact_view_;
};

}  // namespace nines::gui
