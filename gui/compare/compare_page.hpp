// Compare: several topologies under common random numbers.
#pragma once

#include <QButtonGroup>
#include <QSpinBox>
#include <QStackedWidget>
#include <QTableWidget>

#include "gui/charts/chart_grid.hpp"
#include "gui/document/document.hpp"
#include "gui/style/poster.hpp"
#include "gui/style/style.hpp"
#include "gui/style/texts.hpp"
#include "gui/work/task.hpp"

namespace nines::gui {

class ComparePage final : public QWidget {
  Q_OBJECT
 public:
  explicit ComparePage(Document& document, QWidget* parent = nullptr);

  /// Adds a design. The first design is the baseline of the comparison.
  void add(const QString& name, PreparedPtr topology);
  void add_file(const QString& path);
  void add_current();
  /// An alternative beside the open design and its other alternatives; the comparison starts.
  void what_if(const Words& name, PreparedPtr alternative);
  void clear();
  /// The designs of a lesson take the place of these until it ends.
  void put_aside();
  void take_back();
  void show_controls(bool shown) { bar_->setVisible(shown); }
  const Poster& poster() const { return poster_->poster(); }
  void set_runs(int runs) { runs_->setValue(runs); }
  void start();
  bool running() const { return task_.running(); }
  const Comparison* comparison() const { return comparison_.get(); }
  std::vector<Chart> charts() const;

 Q_SIGNALS:
  void say(const QString& text);
  void finished();

 protected:
  void changeEvent(QEvent* event) override;
  void showEvent(QShowEvent* event) override;

 private:
  struct Listed {
    QString name;
    PreparedPtr topology;
    int number = 0;           ///< its own, wherever it stands in the list
    bool is_what_if = false;  ///< a question has listed it
    Words words = {};         ///< its name, as long as that is ours
  };
  QWidget* make_bar();
  /// Beside the open design, if none is listed; the comparison starts.
  void add_and_start(const QStringList& paths);
  void remove(std::size_t design);
  void show_poster();
  void show_details();
  void show_designs();
  void rename(int row, const QString& name);
  ComparedDesign* compared(const Listed& design) const;
  /// What a reader has to know of the designs before the figures.
  QString note() const;

  Document& document_;
  Task task_;
  Texts texts_;
  std::vector<Listed> designs_;
  std::vector<Listed> compared_;  ///< those of the comparison, in its order
  std::shared_ptr<Comparison> comparison_;
  std::vector<Listed> aside_;
  int next_ = 0;
  QString progress_;

  QButtonGroup views_;
  QWidget* bar_;
  QSpinBox* runs_ = nullptr;
  QPushButton* start_ = nullptr;
  QStackedWidget* stack_;
  PosterView* poster_;
  QTableWidget* list_;
  ChartGrid* charts_;
  QTableWidget* table_;
};

}  // namespace nines::gui
