#include "gui/forms/value_delegate.hpp"

#include <QComboBox>
#include <QCompleter>
#include <QKeyEvent>
#include <QLineEdit>
#include <QScopedValueRollback>

#include "gui/forms/form.hpp"
#include "gui/style/formatting.hpp"
#include "topologies/language/distribution_parser.hpp"

namespace nines::gui {
namespace {

constexpr const char* kUserPickedProperty = "chosen";

/// A combo box that can tell a change made by a key press from a pick in its popup.
class KeywordComboBox final : public QComboBox {
 public:
  using QComboBox::QComboBox;
  bool is_handling_key_press() const { return is_handling_key_press_; }

 protected:
  void keyPressEvent(QKeyEvent* event) override {
    const QScopedValueRollback handling(is_handling_key_press_, true);
    QComboBox::keyPressEvent(event);
  }

 private:
  bool is_handling_key_press_ = false;
};

/// Handles Tab itself, because a completer's popup bypasses the delegate's event filter.
class TabAwareLineEdit final : public QLineEdit {
 public:
  using QLineEdit::QLineEdit;
  std::function<bool(QEvent*)> handle_tab;

 protected:
  bool event(QEvent* event) override {
    return (handle_tab && handle_tab(event)) || QLineEdit::event(event);
  }
};

}  // namespace

QWidget* ValueDelegate::createEditor(QWidget* parent, const QStyleOptionViewItem&,
                                     const QModelIndex& index) const {
  if (index.column() != 1) return nullptr;
  const auto& info = sheet_.row_info(sheet_.tree_->itemFromIndex(index));
  const Parameter* p = info.parameter;
  if (p == nullptr || (has_children(*p) && p->type != ValueType::choice)) return nullptr;
  QStringList keywords;
  if (p->type == ValueType::keyword) {
    for (const std::string& keyword : p->allowed_keywords) keywords << to_qstring(keyword);
  } else if (p->type == ValueType::boolean) {
    keywords << "true"
             << "false";
  } else if (p->type == ValueType::choice) {
    for (const Parameter& choice : p->nested_schema->parameters) keywords << to_qstring(choice.key);
  }
  if (!keywords.isEmpty()) {
    auto* box = new KeywordComboBox(parent);
    box->addItem(QString());
    box->addItems(keywords);
    box->setAccessibleName(to_qstring(p->key));
    // Write to the document only what the user picks, not the default shown when the list opens.
    QObject::connect(box, &QComboBox::activated, box, [this, box] {
      box->setProperty(kUserPickedProperty, true);
      if (box->is_handling_key_press()) return;  // the user may still be stepping through the items
      auto* self = const_cast<ValueDelegate*>(this);
      Q_EMIT self->commitData(box);
      Q_EMIT self->closeEditor(box);
    });
    return box;
  }
  auto* line_edit = new TabAwareLineEdit(parent);
  line_edit->handle_tab = [this](QEvent* event) { return handle_tab(event); };
  line_edit->setAccessibleName(to_qstring(p->key));
  line_edit->setPlaceholderText(to_qstring(p->default_text));
  QStringList completions;
  if (p->type == ValueType::distribution) {
    for (const DistributionSyntaxHelp& syntax : distribution_syntaxes()) {
      completions << QString::fromUtf8(syntax.example.data(),
                                       static_cast<int>(syntax.example.size()));
    }
  } else if (p->type == ValueType::names || p->type == ValueType::tagged_names) {
    completions = autocomplete_names(*p, sheet_.document_, sheet_.selected_names_);
  }
  if (!completions.isEmpty()) {
    auto* completer = new QCompleter(completions, line_edit);
    completer->setCaseSensitivity(Qt::CaseInsensitive);
    completer->setFilterMode(Qt::MatchContains);
    line_edit->setCompleter(completer);
  }
  return line_edit;
}

void ValueDelegate::setEditorData(QWidget* editor, const QModelIndex& index) const {
  const QTreeWidgetItem* row = sheet_.tree_->itemFromIndex(index);
  const QString value = sheet_.editor_text(sheet_.row_info(row).path);
  if (auto* box = qobject_cast<QComboBox*>(editor)) {
    box->setCurrentText(box->findText(value) < 0 ? row->text(1) : value);
  } else if (auto* line_edit = qobject_cast<QLineEdit*>(editor)) {
    line_edit->setText(value);
  }
}

void ValueDelegate::setModelData(QWidget* editor, QAbstractItemModel*,
                                 const QModelIndex& index) const {
  QTreeWidgetItem* row = sheet_.tree_->itemFromIndex(index);
  const auto* box = qobject_cast<QComboBox*>(editor);
  const auto* line_edit = qobject_cast<QLineEdit*>(editor);
  if (box != nullptr && !box->property(kUserPickedProperty).toBool()) return;
  // Skip an untouched empty field: it may mean that the selected elements have different values.
  if (line_edit != nullptr && line_edit->text().isEmpty() && !line_edit->isModified()) return;
  const QString value = box != nullptr ? box->currentText() : line_edit->text().trimmed();
  const PropertySheet::RowInfo& info = sheet_.row_info(row);
  if (info.parameter == nullptr) return;
  // Queued, and addressed by key path, because the write rebuilds all rows of the tree.
  QMetaObject::invokeMethod(
      &sheet_,
      [&sheet = sheet_, path = info.path, type = info.parameter->type, value] {
        sheet.write_value(path, type, value);
      },
      Qt::QueuedConnection);
}

bool ValueDelegate::eventFilter(QObject* editor, QEvent* event) {
  return handle_tab(event) || QStyledItemDelegate::eventFilter(editor, event);
}

/// Replaces Qt's Tab handling, which opens the next editor before the commit rebuilds the rows.
bool ValueDelegate::handle_tab(QEvent* event) const {
  const int key = event->type() == QEvent::KeyPress ? static_cast<QKeyEvent*>(event)->key() : 0;
  if (key != Qt::Key_Tab && key != Qt::Key_Backtab) return false;
  sheet_.commit_pending_edit();
  sheet_.edit_adjacent_row(key == Qt::Key_Tab ? PropertySheet::Direction::next
                                              : PropertySheet::Direction::previous);
  return true;
}

}  // namespace nines::gui
