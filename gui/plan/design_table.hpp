// The Plan page's sortable table of all designs.
#pragma once

#include <cstddef>

#include <QTableWidget>

#include "studies/planning/purchase/purchase.hpp"

namespace nines::gui {

class DesignTable final : public QTableWidget {
  Q_OBJECT
 public:
  enum class Column : unsigned char {
    rank,
    name,
    cost,
    total_cost,
    downtime,
    lost_writes,
    verdict
  };

  DesignTable();
  /// Returns the text that a screen reader announces, in the current language.
  static QString accessible_name();
  /// Fills the table. Keeps the sort order, and selects the design with the index `selected`.
  void show_designs(const PurchaseAnalysis& purchase, std::size_t selected);
  void select_design(std::size_t design_index);

 Q_SIGNALS:
  void design_selected(std::size_t design_index);
  /// Emitted for Enter or a double click.
  void design_activated(std::size_t design_index);

 protected:
  /// Space sorts by the current column, or reverses the order.
  void keyPressEvent(QKeyEvent* event) override;
  void resizeEvent(QResizeEvent* event) override;

 private:
  std::size_t design_in_row(int row) const;
  void fit_columns_and_rows();
};

}  // namespace nines::gui
