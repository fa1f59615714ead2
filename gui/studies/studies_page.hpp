// The Studies page: the designs of a study or store as a chart and a table. Start here.
#pragma once

#include <QComboBox>
#include <QListWidget>
#include <QMessageBox>
#include <QProgressBar>
#include <QPushButton>
#include <QSortFilterProxyModel>
#include <QTableView>

#include "gui/charts/chart_view.hpp"
#include "gui/forms/vary_dialog.hpp"
#include "gui/studies/study_job.hpp"
#include "gui/studies/study_table_model.hpp"
#include "gui/style/style.hpp"
#include "studies/report/charts/sweep_charts.hpp"

namespace nines::gui {

class StudiesPage final : public QWidget {
  Q_OBJECT
 public:
  StudiesPage();
  ~StudiesPage() override { job_.disconnect(this); }

  /// Shows a store, or runs a study file. Neither file is changed.
  void open(const QString& path);
  /// Runs a study that has no file yet.
  void run_sweep(LoadedStudy sweep, const VariedValue& varied);
  /// A sweep of another design is marked as out of date.
  void set_open_design(LazilyCompiledTopologyPtr design);
  /// Returns true if the results may go: none are unsaved, or the user saves or gives them up.
  bool confirm_discard_results();
  /// Asks what to do with unsaved results. Tests replace it.
  std::function<QMessageBox::StandardButton()> ask_about_results = [this] {
    return show_results_dialog();
  };
  const StudyJob& job() const { return job_; }
  const report::SweepChart& shown_chart() const { return shown_chart_; }

 Q_SIGNALS:
  /// `anchor` is the button below which to offer the inputs.
  void new_study_requested(QWidget* anchor);
  void rerun_requested(const nines::gui::VariedValue& varied);
  void open_design_requested(const QString& yaml, const QString& file_name);
  void status_message(const QString& text);

 protected:
  void changeEvent(QEvent* event) override;
  bool eventFilter(QObject* watched, QEvent* event) override;

 private:
  QLayout* make_toolbar();
  void list_bundled_studies();
  QMessageBox::StandardButton show_results_dialog();
  void prompt_export();
  void set_up_table();
  void update_toolbar();
  void update_choices();
  void update_table();
  void update_chart();
  void add_slo_line();
  StoredResults::Measure measure() const;
  std::optional<std::size_t> design_at(QPoint chart_position) const;
  void open_design(std::size_t design);
  void save_with_dialog(const QString& default_name, const QString& filter,
                        void (StudiesPage::*write)(const QString&));
  void save_study(const QString& path);
  void export_results(const QString& path);

  ThemedLabel* title_ = new ThemedLabel(FontSize::large, FontWeight::bold);
  ThemedLabel* answer_ = new ThemedLabel(FontSize::heading);
  ThemedLabel* status_ = new ThemedLabel(FontSize::body, FontWeight::normal, &Theme::muted_text);
  QProgressBar* progress_ = new QProgressBar;
  QPushButton* new_button_ = make_button(ButtonRole::primary, "study-new");
  QPushButton* rerun_button_ = make_button(ButtonRole::outline, "study-rerun");
  ThemedLabel* outdated_ = new ThemedLabel(FontSize::body, FontWeight::bold, &Theme::warning);
  QPushButton* open_button_ = make_button(ButtonRole::link, "study-open");
  QPushButton* save_button_ = make_button(ButtonRole::link, "study-save");
  QPushButton* export_button_ = make_button(ButtonRole::normal, "study-export");
  QPushButton* stop_button_ = make_button(ButtonRole::outline, "study-stop");
  QPushButton* examples_button_ = make_button(ButtonRole::link, "study-examples");
  QListWidget* examples_ = new QListWidget;
  QWidget* content_ = new QWidget;
  QComboBox* measure_box_ = new QComboBox;
  QComboBox* kind_box_ = new QComboBox;
  QComboBox* x_box_ = new QComboBox;
  QComboBox* y_box_ = new QComboBox;
  ChartView* chart_view_ = new ChartView;
  QTableView* table_ = new QTableView;
  StudyTableModel model_;
  QSortFilterProxyModel sorted_model_;

  std::shared_ptr<const StoredResults> results_;
  std::vector<StoredResults::Measure> measures_;          ///< the entries of `measure_box_`
  std::optional<StoredResults::Measure> chosen_measure_;  ///< nullopt: the most interesting one
  std::size_t selected_design_ = 0;
  std::optional<VariedValue> varied_;  ///< set for a sweep that has no file
  LazilyCompiledTopologyPtr open_design_;
  std::size_t exported_design_count_ = 0;  ///< finished when the figures were last exported
  report::SweepChart shown_chart_;
  StudyJob job_;
};

}  // namespace nines::gui
