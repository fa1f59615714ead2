// "What to fix first" in the summary: the fixes of the review, each with its gain, harm and price.
#pragma once

#include <QObject>
#include <any>

#include "gui/compare/compare_page.hpp"
#include "gui/live/fix_finder.hpp"
#include "gui/pages/page_layout.hpp"

namespace nines::gui {

class FixSection final : public QObject {
  Q_OBJECT

 public:
  FixSection(FixFinder& finder, Estimator& estimator);

  /// While it is active, it reviews the design, and simulates the first fixes in full.
  void set_active(bool is_active);
  /// Returns the figures of the design with the first fix, or null.
  DesignFiguresPtr figures_with_first_fix() const;

  /// `now` are the figures without a fix. Returns the bottom y.
  double add_to(PaintedPage& page, PageColumn column, const Assessment& now);

 Q_SIGNALS:
  void changed();
  void comparison_requested(const nines::gui::DesignChoice& design);
  void edit_element_requested(const QString& name);
  void import_review_requested();

 private:
  void request_figures();
  report::Table::Row make_row(const report::Fix& fix, const Assessment& now);
  report::LabelledLines make_unfixed_lines();

  FixFinder& finder_;
  Estimator& estimator_;
  bool is_active_ = false;
  bool shows_all_ = false;
};

}  // namespace nines::gui
