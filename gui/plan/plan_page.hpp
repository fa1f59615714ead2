// The Plan page: the inputs of a purchase beside its answer, which each edit renews.
//
// Start here. plan_inputs.hpp is the left side, and sheets.hpp and sheet_editor.hpp its model.
// planner.hpp does the work, and plan_answer.hpp shows it.
#pragma once

#include <QButtonGroup>
#include <QWidget>

#include "gui/plan/plan_answer.hpp"
#include "gui/plan/plan_inputs.hpp"
#include "gui/style/retranslator.hpp"

namespace nines::gui {

/// It plans only while it is visible.
class PlanPage final : public QWidget {
  Q_OBJECT

 public:
  explicit PlanPage(Document& document);

  /// Plans the study file at `path`. An empty `path` returns to the open design.
  void use_study_file(const QString& path);
  void commit_pending_edit() { inputs_->commit_pending_edit(); }
  bool is_running() const { return planner_.is_running(); }
  const Planner& planner() const { return planner_; }

  /// Returns the simulated plan of the inputs as they are now, or null.
  const PurchaseAnalysis* purchase_analysis() const;
  const PaintedPage& painted_summary() const { return answer_view_->page(); }

  // These throw std::runtime_error on failure.
  void save_report(const QString& path) const;
  void save_order(const QString& path) const;

  QWidget& export_buttons = *new QWidget;  ///< for the owner to put beside the tabs

 Q_SIGNALS:
  /// Emitted for a study that is no purchase, which the Studies page shows instead.
  void sweep_opened(const QString& path);
  void status_message(const QString& text);
  /// Asks the main window to open one of the candidate designs on the canvas.
  void open_design_requested(const QString& yaml, const QString& name);

 protected:
  void showEvent(QShowEvent* event) override;
  void resizeEvent(QResizeEvent* event) override;

 private:
  void add_export_buttons();
  void connect_parts();
  void plan_if_outdated();
  /// Says why the design cannot be planned, or "".
  QString obstacle() const;
  void update_view();
  void arrange_sides();
  void open_design(std::size_t index);
  void use_quote(const Offering::Pick& quote);

  Document& document_;
  QString study_path_;
  Planner planner_;
  Retranslator retranslator_{*this};
  PlanInputs* inputs_;
  PlanAnswerView* answer_view_;
  QButtonGroup side_buttons_;  ///< in a narrow window, they choose the side that is shown
  ThemedLabel* progress_label_ =
      new ThemedLabel(FontSize::caption, FontWeight::normal, &Theme::muted_text);
  QPushButton* stop_button_ = make_button(ButtonRole::compact, "stop-plan");
  QPushButton* leave_study_button_ = make_button(ButtonRole::compact, "leave-study");
  QPushButton* order_button_ = make_button(ButtonRole::normal, "plan-order");
  QPushButton* report_button_ = make_button(ButtonRole::primary, "plan-report");
};

}  // namespace nines::gui
