// The Plan page's result: the recommendation above a chart and a table of all designs.
#pragma once

#include <cstddef>
#include <memory>
#include <optional>

#include <QBoxLayout>
#include <QScrollArea>

#include "gui/plan/design_table.hpp"
#include "gui/plan/purchase_summary.hpp"
#include "gui/style/style.hpp"

namespace nines::gui {

class PurchaseView final : public QScrollArea {
  Q_OBJECT
 public:
  PurchaseView();

  /// Shows `text` in place of a result.
  void show_message(const QString& text, QColor Theme::*color);
  /// Shows a result, with `note` as a warning above it. The selection follows the recommendation
  /// until the user selects a design.
  void show_analysis(std::shared_ptr<const PurchaseAnalysis> analysis, SearchState state,
                     const QString& note);
  const PaintedPage& painted_summary() const { return summary_view_->page(); }

 Q_SIGNALS:
  void open_design_requested(std::size_t design_index);

 protected:
  void resizeEvent(QResizeEvent* event) override;
  void changeEvent(QEvent* event) override;

 private:
  std::size_t selected_design() const;
  void show_table();
  void show_selection();
  void arrange_chart_and_table();

  std::shared_ptr<const PurchaseAnalysis> analysis_;
  std::optional<std::size_t> design_selected_by_user_;
  PaintedPageView* summary_view_;
  QWidget* designs_area_;
  QBoxLayout* chart_and_table_;
  PaintedPageView* chart_view_;
  ThemedLabel* table_caption_;
  DesignTable* table_;
  PaintedPageView* details_view_;
  QPushButton* open_button_;
};

}  // namespace nines::gui
