// The Plan page: finds the cheapest design that meets the objectives, and shows the evidence.
//
// plan_form.hpp is the page's input form; purchase_summary.hpp lays out its result.
#pragma once

#include <QLabel>
#include <QPushButton>

#include "gui/plan/plan_form.hpp"
#include "gui/style/painted_page.hpp"
#include "gui/work/task.hpp"
#include "studies/purchase/purchase.hpp"

namespace nines::gui {

class PlanPage final : public QWidget {
  Q_OBJECT
 public:
  explicit PlanPage(Document& document);
  ~PlanPage() override;

  /// Runs the study file at `path` instead of the form. An empty `path` switches back to the form.
  void use_study_file(const QString& path);
  void start_cheapest_design_search();
  bool is_running() const { return analysis_task_.is_running(); }
  const PurchaseAnalysis* purchase_analysis() const { return purchase_analysis_.get(); }
  const PaintedPage& painted_summary() const { return summary_view_->page(); }

  // Both functions throw std::runtime_error on failure.
  void save_report(const QString& path) const;
  void save_study(const QString& path) const;

 Q_SIGNALS:
  void status_message(const QString& text);
  /// Asks the main window to open one of the candidate designs on the canvas.
  void open_design_requested(const QString& yaml, const QString& name);

 protected:
  void changeEvent(QEvent* event) override;
  void showEvent(QShowEvent* event) override;

 private:
  QWidget* make_sidebar();
  QLayout* make_toolbar();
  /// Returns a function that loads the study from the file or the form; any thread may call it.
  std::function<LoadedStudy()> make_study_loader() const;
  void show_progress(PurchaseAnalysisOptions::Stage stage, double fraction_done);
  void update_view();
  void populate_design_selector();
  void open_selected_design();
  void save_with_dialog(const QString& title, const QString& default_name,
                        void (PlanPage::*write)(const QString&) const);

  Document& document_;
  Retranslator retranslator_;
  QString study_path_;
  std::shared_ptr<const LoadedStudy> study_;  ///< the source of `purchase_analysis_`
  std::shared_ptr<const PurchaseAnalysis> purchase_analysis_;
  std::shared_ptr<std::atomic<bool>> stop_requested_ = std::make_shared<std::atomic<bool>>();
  bool is_result_stale_ = false;  ///< the design or the form has changed since the search started
  QString progress_text_;
  QString error_text_;

  PlanForm* form_;
  PaintedPageView* summary_view_;
  QLabel* study_file_label_ = nullptr;
  QComboBox* design_selector_ = nullptr;
  QPushButton* start_button_ = nullptr;
  QPushButton* open_study_button_ = nullptr;
  QPushButton* save_study_button_ = nullptr;
  QPushButton* open_design_button_ = nullptr;
  QPushButton* report_button_ = nullptr;
  BackgroundTask analysis_task_;  ///< declared last, so that its thread is joined first
};

}  // namespace nines::gui
