// Results: starts a run, and shows what it says while it says it.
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
    shares,
    single_points,
    load,
    plain,
    charts,
    figures,
    exact
  };
  explicit ResultsPage(Document& document, QWidget* parent = nullptr);

  void start();
  /// The same with other settings: for lessons.
  void start(std::uint64_t runs, const QString& horizon, std::uint64_t seed);
  void solve_exactly();
  void show_view(View view);
  /// A class sees the result alone.
  void show_controls(bool shown) { bar_->setVisible(shown); }
  RunJob& job() { return job_; }
  const Answer& answer() const { return answer_; }
  /// As the runs gave it: for files that programs read.
  std::shared_ptr<const RunResult> result() const { return answer_.result ? as_counted_ : nullptr; }
  const Poster& poster() const { return summary_->poster(); }
  ResultDrawing& drawing() const { return *drawing_; }
  QTableWidget* numbers() const { return numbers_; }
  std::vector<Chart> charts() const;
  QString exact_note() const { return exact_->note(); }
  void save_all(QWidget* over);
  /// The page of `nines run --report`, made in the background.
  void save_report(const QString& path);
  bool is_reporting() const { return reporting_.running(); }

 Q_SIGNALS:
  void say(const QString& text);
  void answer_changed();
  void finished();

 protected:
  void changeEvent(QEvent* event) override;
  void showEvent(QShowEvent* event) override;

 private:
  QWidget* make_bar();
  void show_result(const std::shared_ptr<const RunResult>& result, bool final);
  void show_answer();
  void show_age();

  Document& document_;
  RunJob job_;
  Task reporting_;
  Texts texts_;
  Answer answer_;
  std::shared_ptr<const RunResult> as_counted_;
  std::shared_ptr<Summaries> summaries_;  ///< the thread of the runs writes them
  std::string from_;                      ///< input hash of the document that was simulated
  QString question_;                      ///< and the settings
  std::shared_ptr<const Loaded> loaded_;  ///< what was simulated
  Trim trim_;
  View view_ = View::summary;
  QTimer renewal_;

  QButtonGroup views_;
  QWidget* bar_;
  QComboBox* services_ = nullptr;
  QPushButton* report_ = nullptr;
  RunControls* controls_;
  Caption* stale_;
  QStackedWidget* stack_;
  PosterView* summary_;
  ResultDrawing* drawing_;
  ChartGrid* charts_;
  QTableWidget* numbers_;
  ExactView* exact_;
};

}  // namespace nines::gui
