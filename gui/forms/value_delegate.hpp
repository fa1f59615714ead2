// Creates the property sheet's editors: a combo box for keyword values, otherwise a line edit.
#pragma once

#include <QStyledItemDelegate>

#include "gui/forms/property_sheet.hpp"

namespace nines::gui {

class ValueDelegate final : public QStyledItemDelegate {
 public:
  explicit ValueDelegate(PropertySheet& sheet) : QStyledItemDelegate(&sheet), sheet_(sheet) {}

  QWidget* createEditor(QWidget* parent, const QStyleOptionViewItem& option,
                        const QModelIndex& index) const override;
  void setEditorData(QWidget* editor, const QModelIndex& index) const override;
  void setModelData(QWidget* editor, QAbstractItemModel* model,
                    const QModelIndex& index) const override;

 protected:
  bool eventFilter(QObject* editor, QEvent* event) override;

 private:
  /// Commits and moves to the adjacent row on Tab or Shift+Tab. Returns false for other events.
  bool handle_tab(QEvent* event) const;

  PropertySheet& sheet_;
};

}  // namespace nines::gui
