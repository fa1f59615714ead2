#include "gui/plan/sheet_table.hpp"

#include <QApplication>
#include <QBoxLayout>
#include <QClipboard>
#include <QHeaderView>
#include <QLineEdit>
#include <QMenu>
#include <QScrollBar>
#include <algorithm>

#include "engine/base/lists.hpp"
#include "gui/style/formatting.hpp"

namespace nines::gui {

class SheetTable::Table final : public QTableWidget {
 public:
  bool is_editing() const { return state() == EditingState; }
  void commit() {
    QWidget* const editor = is_editing() ? indexWidget(currentIndex()) : nullptr;
    if (editor == nullptr) return;
    commitData(editor);
    closeEditor(editor, QAbstractItemDelegate::NoHint);
  }
};

SheetTable::SheetTable(SheetKind kind, EditSheets edit_sheets)
    : kind_(kind), edit_sheets_(std::move(edit_sheets)), table_(new Table) {
  constexpr std::array kNames{"demand", "owned", "quotes", "extras", "choices"};
  table_->setObjectName(kNames.at(std::to_underlying(kind)));
  add_button_->setObjectName("add-" + table_->objectName());
  table_->verticalHeader()->hide();
  table_->horizontalHeader()->setHighlightSections(false);
  table_->setSelectionMode(QAbstractItemView::ExtendedSelection);
  table_->setEditTriggers(QAbstractItemView::AnyKeyPressed | QAbstractItemView::EditKeyPressed |
                          QAbstractItemView::DoubleClicked | QAbstractItemView::SelectedClicked);
  table_->setTabKeyNavigation(false);
  table_->setWordWrap(false);
  table_->setVerticalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
  error_label_->setWordWrap(true);
  auto* const heading = new QHBoxLayout;
  heading->addWidget(title_, 1);
  heading->addWidget(add_button_);
  auto* const column = new QVBoxLayout(this);
  column->setContentsMargins(0, 0, 0, 0);
  column->setSpacing(0);
  column->addLayout(heading);
  column->addWidget(table_);
  column->addWidget(error_label_);
  setTabOrder(add_button_, table_);
  connect(table_, &QTableWidget::itemChanged, this, &SheetTable::on_cell_edited);
  connect(add_button_, &QPushButton::clicked, this, &SheetTable::offer_additions);
  add_shortcuts();
}

void SheetTable::add_shortcuts() {
  table_->setContextMenuPolicy(Qt::ActionsContextMenu);
  const auto add = [&](const QKeySequence& keys, const std::function<void()>& handler) {
    QAction* const action = table_->addAction(QString(), keys, this, handler);
    action->setShortcutContext(Qt::WidgetShortcut);
  };
  add(QKeySequence::Paste, [this] { paste(QApplication::clipboard()->text()); });
  add(QKeySequence::Delete, [this] {
    if (table_->currentColumn() == 0 || table_->selectedItems().size() > 1)
      return remove_selected_rows();
    if (table_->currentItem() != nullptr) table_->currentItem()->setText({});
  });
  add(QKeySequence("Ctrl+Del"), [this] { remove_selected_rows(); });
}

void SheetTable::reset() {
  rejected_.clear();
  revealed_columns_.clear();
  notice_.clear();
}

void SheetTable::commit_pending_edit() { table_->commit(); }

void SheetTable::show_sheet(const QString& title, const Sheet& sheet,
                            std::vector<SheetEditor::RowModel> models) {
  const QSignalBlocker blocker(table_);
  sheet_ = sheet;
  models_ = std::move(models);
  std::erase_if(rejected_, [&](const RejectedCell& cell) {
    return !std::ranges::contains(sheet.rows, cell.entry, &SheetRow::entry);
  });
  shown_columns_ = {""};
  QStringList titles{QString()};
  for (const SheetColumn& column : sheet.columns) {
    const auto has_value = [&](const SheetRow& row) {
      return row.cells.contains(column.id) && !row.cells.at(column.id).value.empty();
    };
    if (column.is_optional && !revealed_columns_.contains(column.id) &&
        std::ranges::none_of(sheet.rows, has_value) &&
        !std::ranges::contains(rejected_, column.id, &RejectedCell::column))
      continue;
    shown_columns_.push_back(column.id);
    titles << column.title;
  }
  table_->setColumnCount(static_cast<int>(titles.size()));
  table_->setRowCount(static_cast<int>(sheet.rows.size()));
  table_->setHorizontalHeaderLabels(titles);
  QHeaderView& header = *table_->horizontalHeader();
  header.setFont(scaled_font(FontSize::caption));
  header.setDefaultAlignment(Qt::AlignRight | Qt::AlignVCenter);
  table_->verticalHeader()->setMinimumSectionSize(1);
  table_->verticalHeader()->setDefaultSectionSize(scaled_px(26));
  header.setSectionResizeMode(QHeaderView::Fixed);  // or each cell would resize all columns
  for (int row = 0; row < table_->rowCount(); ++row) {
    for (int column = 0; column < table_->columnCount(); ++column) fill_cell(row, column);
  }
  header.setSectionResizeMode(QHeaderView::ResizeToContents);
  header.setMinimumSectionSize(scaled_px(kind_ == SheetKind::extras ? 88 : 58));
  header.setSectionResizeMode(kind_ == SheetKind::choices ? 1 : 0, QHeaderView::Stretch);
  table_->setFixedHeight(header.sizeHint().height() + table_->verticalHeader()->length() +
                         2 * table_->frameWidth());
  table_->setVisible(!sheet.rows.empty());
  table_->setAccessibleName(title);
  const QStringList labels{Planning::tr("Paste rows"), Planning::tr("Clear the cell"),
                           Planning::tr("Remove the selected rows")};
  for (int i = 0; i < labels.size(); ++i) table_->actions()[i]->setText(labels[i]);
  title_->setText(title);
  add_button_->setText(Planning::tr("+ Add"));
  add_button_->setAccessibleName(Planning::tr("Add to %1").arg(title));
  add_button_->setVisible(!models_.empty() || !sheet.rows.empty());
  QStringList errors{notice_};
  for (const RejectedCell& cell : rejected_)
    errors << to_qstring(cell.entry.back()) + ": " + cell.error;
  errors.removeAll({});
  error_label_->setText(errors.join('\n'));
  error_label_->setVisible(!errors.isEmpty());
}

void SheetTable::fill_cell(int row_index, int column_index) {
  const SheetRow& row = sheet_.rows[static_cast<std::size_t>(row_index)];
  const std::string& column = shown_columns_[static_cast<std::size_t>(column_index)];
  if (table_->item(row_index, column_index) == nullptr)
    table_->setItem(row_index, column_index, new QTableWidgetItem);
  QTableWidgetItem& item = *table_->item(row_index, column_index);
  if (table_->is_editing() && &item == table_->currentItem()) return;  // keep what is being typed
  const auto cell = row.cells.find(column);
  const bool has_cell = cell != row.cells.end();
  const bool is_placeholder = has_cell && cell->second.is_placeholder;
  const auto rejected = std::ranges::find_if(
      rejected_, [&](const RejectedCell& r) { return r.entry == row.entry && r.column == column; });
  const bool is_rejected = rejected != rejected_.end();
  const Theme& theme = theme_of(palette());
  QFont font = scaled_font(FontSize::body);
  font.setItalic(is_placeholder);
  item.setFont(font);
  item.setText(is_rejected      ? rejected->typed
               : has_cell       ? cell_text(cell->second)
               : column.empty() ? row.name
                                : "");
  item.setFlags(Qt::ItemIsEnabled | Qt::ItemIsSelectable |
                (has_cell || column.empty() ? Qt::ItemIsEditable : Qt::NoItemFlags));
  item.setTextAlignment(
      Qt::AlignVCenter |
      (column.empty() || kind_ == SheetKind::choices ? Qt::AlignLeft : Qt::AlignRight));
  item.setBackground(is_rejected ? QBrush(theme.warning_fill) : QBrush());
  const bool is_inherited = has_cell && kind_ == SheetKind::quotes && !cell->second.value.empty() &&
                            cell->second.stated_path != cell->second.own_path;
  item.setForeground(is_rejected      ? theme.text
                     : is_placeholder ? theme.warning
                     : is_inherited   ? theme.muted_text
                                      : theme.text);
  const QString tip = is_rejected      ? rejected->error
                      : is_placeholder ? Planning::tr("A placeholder. Type your quote over it.")
                      : is_inherited
                          ? Planning::tr("This value comes from %1. Type another over it.")
                                .arg(to_qstring(cell->second.stated_path[1]))
                          : item.text();
  item.setToolTip("<p>" + tip.toHtmlEscaped());
}

void SheetTable::on_cell_edited(const QTableWidgetItem* item) {
  const auto row = static_cast<std::size_t>(item->row());
  RejectedCell cell{sheet_.rows[row].entry,
                    shown_columns_[static_cast<std::size_t>(item->column())],
                    item->text(),
                    {}};
  std::erase_if(rejected_, [&](const RejectedCell& r) {
    return r.entry == cell.entry && r.column == cell.column;
  });
  notice_.clear();
  cell.error =
      edit_sheets_(Planning::tr("Edit %1").arg(sheet_.rows[row].name), [&](SheetEditor& editor) {
        return cell.column.empty() ? editor.rename(kind_, row, cell.typed)
                                   : editor.set(kind_, row, cell.column, cell.typed);
      });
  // Clearing a cell is also the way to give up what it would not take.
  if (cell.typed.isEmpty()) notice_ = cell.error;
  if (!cell.error.isEmpty() && !cell.typed.isEmpty()) rejected_.push_back(std::move(cell));
  Q_EMIT view_changed();
  // The cell itself is renewed only once its editor has closed.
  QMetaObject::invokeMethod(this, &SheetTable::view_changed, Qt::QueuedConnection);
}

void SheetTable::paste(const QString& text) {
  // Whole rows begin with their name, wherever the cursor is.
  const bool starts_with_name = text.contains(QRegularExpression("^\\p{L}[^\n]*\t"));
  const std::vector columns(
      shown_columns_.begin() + (starts_with_name ? 0 : std::max(0, table_->currentColumn())),
      shown_columns_.end());
  PasteResult result;
  notice_ = edit_sheets_(Planning::tr("Paste rows"), [&](SheetEditor& editor) {
    result = paste_rows(editor, kind_, text, columns,
                        static_cast<std::size_t>(std::max(0, table_->currentRow())));
    return result.error;
  });
  if (notice_.isEmpty()) {
    rejected_ = result.rejected;
    notice_ = result.notes.join('\n');
  }
  Q_EMIT view_changed();
  if (result.older_rows.empty()) return;
  table_->setCurrentCell(result.older_rows.front(), 0, QItemSelectionModel::ClearAndSelect);
  for (const int row : result.older_rows) table_->item(row, 0)->setSelected(true);
  table_->setFocus();
}

void SheetTable::offer_additions() {
  auto* const menu = new QMenu(this);
  menu->setAttribute(Qt::WA_DeleteOnClose);
  for (const SheetEditor::RowModel& model : models_) {
    menu->addAction(QString(model.label).replace("&", "&&"), this,
                    [this, model] { add_row(model); });
  }
  if (!models_.empty() && kind_ != SheetKind::choices) {
    menu->addAction(Planning::tr("Paste rows"), this,
                    [this] { paste(QApplication::clipboard()->text()); });
  }
  menu->addSeparator();
  for (const SheetColumn& column : sheet_.columns) {
    const auto applies = [&](const SheetRow& row) { return row.cells.contains(column.id); };
    if (contains(shown_columns_, column.id) || std::ranges::none_of(sheet_.rows, applies)) continue;
    menu->addAction(Planning::tr("Column: %1").arg(column.title), this, [this, id = column.id] {
      reveal_column(id);
      Q_EMIT view_changed();
    });
  }
  if (kind_ == SheetKind::quotes) {
    menu->addAction(Planning::tr("Another column, such as watts…"), this,
                    &SheetTable::new_amount_requested);
  }
  menu->popup(add_button_->mapToGlobal(add_button_->rect().bottomLeft()));
}

void SheetTable::add_row(const SheetEditor::RowModel& model) {
  std::optional<std::size_t> row;
  notice_ = edit_sheets_(model.label, [&](SheetEditor& editor) {
    row = editor.add_row(kind_, model);
    return row ? QString() : Planning::tr("This can be changed only in the YAML tab.");
  });
  Q_EMIT view_changed();
  if (!notice_.isEmpty()) return;
  table_->setFocus();
  table_->setCurrentCell(static_cast<int>(*row),
                         kind_ == SheetKind::owned ? table_->columnCount() - 1 : 0);
  table_->editItem(table_->currentItem());
}

void SheetTable::remove_selected_rows() {
  std::set<std::size_t, std::greater<>> rows;
  for (const QTableWidgetItem* const item : table_->selectedItems())
    rows.insert(static_cast<std::size_t>(item->row()));
  if (rows.empty()) return;
  notice_ = edit_sheets_(
      Planning::tr("Remove %1").arg(sheet_.rows[*rows.rbegin()].name), [&](SheetEditor& editor) {
        QString error;
        for (auto row = rows.begin(); row != rows.end() && error.isEmpty(); ++row)
          error = editor.remove_row(kind_, *row);
        return error;
      });
  if (notice_.isEmpty()) table_->clearSelection();
  Q_EMIT view_changed();
}

}  // namespace nines::gui
