// The Compare page: simulates several designs with common random numbers and shows the differences.
//
// comparison_summary.hpp lays out the page's summary; what_if_menu.hpp offers alternatives to add.
#pragma once

#include <QButtonGroup>
#include <QSpinBox>
#include <QStackedWidget>
#include <QTableWidget>

#include "gui/charts/chart_grid.hpp"
#include "gui/document/document.hpp"
#include "gui/style/painted_page.hpp"
#include "gui/style/retranslator.hpp"
#include "gui/style/style.hpp"
#include "gui/work/task.hpp"

namespace nines::gui {

class ComparePage final : public QWidget {
  Q_OBJECT
 public:
  explicit ComparePage(Document& document, QWidget* parent = nullptr);

  /// Adds a design. The first design is the baseline of the comparison. The user can keep the
  /// design, in place of the open one, only if it has a `yaml` text.
  void add_design(const QString& name, LazilyCompiledTopologyPtr topology, std::string yaml = {});
  void add_design_from_file(const QString& path);
  void add_current_design();
  /// Adds `alternative`, with the open design as the baseline, and starts the comparison.
  void compare_with_what_if_design(const TranslatableText& name, const LoadResult& alternative);
  void clear();
  /// Saves and clears the list of designs during a lesson; `restore_designs` brings it back.
  void stash_designs();
  void restore_designs();
  void set_controls_visible(bool visible);
  const PaintedPage& painted_summary() const { return summary_view_->page(); }
  void set_run_count(int runs) { run_count_box_->setValue(runs); }
  void start_comparison();
  bool is_running() const { return comparison_task_.is_running(); }
  const Comparison* comparison() const { return comparison_.get(); }
  std::vector<Chart> charts() const;

 Q_SIGNALS:
  void status_message(const QString& text);
  void finished();

 protected:
  void changeEvent(QEvent* event) override;
  void showEvent(QShowEvent* event) override;

 private:
  struct DesignEntry {
    QString name;
    LazilyCompiledTopologyPtr topology;
    std::string yaml;                         ///< empty if the design cannot be kept
    int id = 0;                               ///< stays the same when the list is reordered
    bool is_what_if = false;                  ///< added by `compare_with_what_if_design`
    TranslatableText translatable_name = {};  ///< empty once the user renames the design
  };
  QWidget* make_toolbar();
  void fill_add_menu(QMenu& menu);
  void fill_remove_menu(QMenu& menu);
  /// Adds the files and starts comparing. A lone file is compared with the open design.
  void add_files_and_compare(const QStringList& paths);
  void remove_design(std::size_t index);
  /// Replaces the open design with `design` in one undo step. The file name stays.
  void keep_design(const DesignEntry& design);
  void update_summary();
  void update_charts_and_differences_table();
  void update_design_list();
  void rename_design(int row, const QString& name);
  ComparedDesign* find_result(const DesignEntry& design) const;
  /// Returns a note on the services that a design lacks; empty if all can be compared.
  QString comparability_note() const;

  Document& document_;
  BackgroundTask comparison_task_;
  Retranslator retranslator_;
  std::vector<DesignEntry> designs_;
  std::vector<DesignEntry> last_compared_designs_;  ///< in the order of `comparison_->designs`
  std::shared_ptr<Comparison> comparison_;
  std::vector<DesignEntry> stashed_designs_;
  int next_design_id_ = 0;
  QString progress_text_;

  QButtonGroup view_buttons_;
  QWidget* toolbar_;
  QSpinBox* run_count_box_ = nullptr;
  QPushButton* start_button_ = nullptr;
  QStackedWidget* view_stack_;
  PaintedPageView* summary_view_;
  QTableWidget* designs_table_;
  ChartGrid* chart_grid_;
  QTableWidget* differences_table_;
};

}  // namespace nines::gui
