// The Results page: simulates the design while it is open, and shows the estimates as they come in.
//
// Start reading this folder here. result_snapshot.hpp holds the data that the page's views share;
// result_summary.hpp lays out the default view.
#pragma once

#include <string>
#include <vector>

#include <QButtonGroup>
#include <QComboBox>
#include <QStackedWidget>
#include <QTableWidget>

#include "gui/charts/chart_grid.hpp"
#include "gui/results/cut_set_view.hpp"
#include "gui/results/exact_view.hpp"
#include "gui/results/fix_section.hpp"
#include "gui/results/remedies.hpp"
#include "gui/results/result_drawing.hpp"
#include "gui/results/run_controls.hpp"

namespace nines::gui {

class ResultsPage final : public QWidget {
  Q_OBJECT
 public:
  /// The second to fourth are "On the diagram", and the rest are "All metrics".
  enum class View : unsigned char {
    summary,
    downtime_shares,
    spofs,
    load,
    estimates,
    charts,
    cut_sets,
    exact
  };

  ResultsPage(Document& document, FixFinder& fix_finder, Estimator& estimator);

  void start_simulation();
  /// Simulates so many plain runs. It neither reads nor changes the run controls, as a lesson
  /// needs.
  void start_simulation_of_exactly(std::uint64_t runs);
  void solve_markov_chain();
  void show_view(View view);
  /// Shows or hides the toolbar and the buttons of findings, which are hidden while presenting.
  void set_controls_visible(bool visible);
  /// Reduces the summary to the sections in `names` (see `lay_out_result_blocks`), shrunk to fit
  /// the page. With no names, the whole summary returns.
  void show_only_blocks(std::vector<std::string> names);
  /// A lesson decides when to simulate, so that the page gives no answer away.
  void set_starts_by_itself(bool starts) { starts_by_itself_ = starts; }

  FixSection& fixes() { return fixes_; }
  CutSetView& cut_sets() { return cut_sets_; }
  SimulationJob& job() { return job_; }
  const DisplayedSimulationResult& snapshot() const { return snapshot_; }
  /// Returns the result for export, without averaging downtime shares over equivalent components.
  std::shared_ptr<const CampaignResult> result_without_symmetry_averaging() const {
    return snapshot_.result ? result_without_symmetry_averaging_ : nullptr;
  }
  const PaintedPage& painted_summary() const { return summary_view_->page(); }
  ResultDrawing& result_diagram() const { return *result_diagram_; }
  QTableWidget* estimates_table() const { return estimates_table_; }
  std::vector<Chart> charts() const;
  QString markov_solver_note() const { return markov_solution_view_->solver_note_text(); }
  void save_all_charts(QWidget* dialog_parent);
  /// Writes the HTML report of `nines run --report` to `path`, in the background.
  void save_report(const QString& path);
  bool is_writing_report() const { return report_task_.is_running(); }

 Q_SIGNALS:
  void status_message(const QString& text);
  void snapshot_changed();
  void finished();
  void incident_selected(const nines::Incident& incident);
  /// Asks to show an element on the Design page, with its basic or with all of its properties.
  void edit_element_requested(const QString& name, bool in_all_properties);

 protected:
  void showEvent(QShowEvent* event) override;
  void hideEvent(QHideEvent* event) override;

 private:
  QWidget* make_toolbar();
  /// Starts a simulation of at least `min_runs` runs, whatever the run controls say.
  void start_simulation_of_at_least(std::uint64_t min_runs);
  void start_campaign(const SimulatedEventFilter& filter,
                      const std::function<Campaign(const Topology&)>& make_campaign);
  void connect_views();
  void on_design_changed();
  void start_if_outdated();
  void update_view_buttons();
  void update_summary();
  void follow_remedy(const report::Remedy& remedy);
  void on_result(const std::shared_ptr<const CampaignResult>& result, bool is_final);
  void update_view();
  void update_stale_reason();

  Document& document_;
  SimulationJob job_;
  BackgroundTask report_task_;
  Retranslator retranslator_{*this};
  Remedies remedies_;
  FixSection fixes_;
  CutSetView cut_sets_;
  DisplayedSimulationResult snapshot_;
  std::shared_ptr<const CampaignResult> result_without_symmetry_averaging_;
  std::shared_ptr<BilingualRunSummary> summaries_;  ///< written by the worker thread
  std::string simulated_topology_hash_;
  QString simulated_settings_fingerprint_;
  std::shared_ptr<const LoadResult> simulated_design_;
  View current_view_ = View::summary;
  std::vector<std::string> only_blocks_;
  QTimer refresh_timer_;

  bool starts_by_itself_ = true;
  bool is_summary_expanded_ = false;
  QButtonGroup tab_buttons_;  ///< by their first view
  QButtonGroup view_buttons_;
  QWidget* toolbar_;
  QComboBox* service_box_ = nullptr;
  QPushButton* settings_button_ = nullptr;
  QPushButton* report_button_ = nullptr;
  RunControls* controls_;
  ThemedLabel* stale_label_ = new ThemedLabel(FontSize::body, FontWeight::bold, &Theme::warning);
  QStackedWidget* view_stack_;
  PaintedPageView* summary_view_;
  ResultDrawing* result_diagram_;
  ChartGrid* chart_grid_;
  QTableWidget* estimates_table_;
  ExactView* markov_solution_view_;
};

}  // namespace nines::gui
