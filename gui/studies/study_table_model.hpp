// The designs of a study as a table: their levels, and one measure with its confidence interval.
#pragma once

#include <memory>

#include <QAbstractTableModel>

#include "studies/planning/plan/stored_results.hpp"

namespace nines::gui {

/// Row i is design i. `Qt::UserRole` has the number by which a cell sorts.
class StudyTableModel final : public QAbstractTableModel {
  Q_OBJECT
 public:
  /// `results` may be null, and may lack `measure`.
  void show_results(std::shared_ptr<const StoredResults> results,
                    const StoredResults::Measure& measure);

  int rowCount(const QModelIndex& parent) const override;
  int columnCount(const QModelIndex& parent) const override;
  QVariant data(const QModelIndex& index, int role) const override;
  QVariant headerData(int column, Qt::Orientation orientation, int role) const override;

 private:
  int value_column() const { return 1 + static_cast<int>(results_->study().factors.size()); }

  std::shared_ptr<const StoredResults> results_;
  StoredResults::Measure measure_;
  const StoredResults::Column* values_ = nullptr;
};

}  // namespace nines::gui
