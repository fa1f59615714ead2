// One editable table of the Plan page, with its title, its + button and its errors.
#pragma once

#include <QTableWidget>
#include <functional>
#include <set>

#include "gui/document/document.hpp"
#include "gui/plan/sheet_paste.hpp"
#include "gui/style/style.hpp"

namespace nines::gui {

/// Runs `edit`, and makes its outcome one undo step. Returns why that failed, or "".
using EditSheets = std::function<QString(const QString& description,
                                         const std::function<QString(SheetEditor&)>& edit)>;

class SheetTable final : public QWidget {
  Q_OBJECT

 public:
  SheetTable(SheetKind kind, EditSheets edit_sheets);

  /// `models` are what the + button offers.
  void show_sheet(const QString& title, const Sheet& sheet,
                  std::vector<SheetEditor::RowModel> models);
  void commit_pending_edit();
  bool has_rejected_cells() const { return !rejected_.empty(); }
  /// Forgets what was entered for the previous document.
  void reset();
  void clear_notice() { notice_.clear(); }
  void reveal_column(const std::string& id) { revealed_columns_.insert(id); }
  void paste(const QString& text);

 Q_SIGNALS:
  /// Emitted when something changes that is not in the document.
  void view_changed();
  void new_amount_requested();

 private:
  class Table;

  void fill_cell(int row, int column);
  void on_cell_edited(const QTableWidgetItem* item);
  void offer_additions();
  void add_row(const SheetEditor::RowModel& model);
  void remove_selected_rows();
  void add_shortcuts();

  SheetKind kind_;
  EditSheets edit_sheets_;
  Sheet sheet_;
  std::vector<SheetEditor::RowModel> models_;
  std::vector<std::string> shown_columns_;  ///< the first, "", is the name
  std::set<std::string> revealed_columns_;
  std::vector<RejectedCell> rejected_;
  QString notice_;  ///< about the last action
  ThemedLabel* title_ = new ThemedLabel(FontSize::large, FontWeight::bold);
  QPushButton* add_button_ = make_button(ButtonRole::link);
  Table* table_;
  ThemedLabel* error_label_ =
      new ThemedLabel(FontSize::caption, FontWeight::normal, &Theme::warning);
};

}  // namespace nines::gui
