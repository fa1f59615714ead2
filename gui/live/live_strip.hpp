// The strip below the canvas: the figures of the design, renewed after each edit, and its history.
#pragma once

#include <QPushButton>
#include <QTimer>
#include <QWidget>

#include "gui/live/fix_finder.hpp"
#include "gui/live/version_cards.hpp"
#include "gui/style/painted_page.hpp"

namespace nines::gui {

/// It asks for simulations only while it is visible.
class LiveStrip final : public QWidget {
  Q_OBJECT

 public:
  LiveStrip(const Document& document, History& history, Estimator& estimator, FixFinder& fixes);

  void set_cards_visible(bool visible);
  /// Returns the figures that are shown as those of the open design; null while older ones are.
  DesignFiguresPtr current_figures() const { return is_outdated_ ? nullptr : shown_; }
  bool is_waiting_for_more_edits() const { return debounce_.isActive(); }
  const PaintedPage& painted_figures() const { return figures_view_->page(); }

 Q_SIGNALS:
  void results_requested();
  void plan_requested();
  /// `version_id` is nullopt for the default comparison.
  void comparison_requested(std::optional<int> version_id);

 protected:
  void showEvent(QShowEvent* event) override;
  void hideEvent(QHideEvent* event) override;
  void changeEvent(QEvent* event) override;
  void paintEvent(QPaintEvent* event) override;

 private:
  struct Cell {
    QString value;
    QString note;
  };

  void request_figures();
  void update_view();
  std::vector<Cell> make_cells() const;
  QString state_note() const;
  void add_figures(PaintedPage& page, const std::vector<Cell>& cells);
  void add_verdicts(PaintedPage& page, double room);
  void add_obstacle(PaintedPage& page);
  void add_history_heading(PaintedPage& page);

  const Document& document_;
  History& history_;
  Estimator& estimator_;
  FixFinder& fixes_;
  DesignFiguresPtr shown_;
  bool is_outdated_ = false;  ///< `shown_` is of an earlier version
  QTimer debounce_;
  PaintedPageView* figures_view_ = new PaintedPageView("live-figures");
  QWidget* cards_row_ = new QWidget;
  VersionCards* cards_;
  QPushButton* compare_button_ = make_button(ButtonRole::normal, "compare-versions");
};

}  // namespace nines::gui
