#include "gui/forms/value_delegate.hpp"

#include <QComboBox>
#include <QCompleter>
#include <QKeyEvent>
#include <QLineEdit>
#include <QScopedValueRollback>

#include "gui/forms/form.hpp"
#include "gui/style/words.hpp"
#include "topologies/language/law_text.hpp"

namespace nines::gui {
namespace {

constexpr const char* kChosen = "chosen";

/// A combo box that knows whether a key press changed its value, as opposed to a pick in its popup.
class WordList final : public QComboBox {
 public:
  using QComboBox::QComboBox;
  bool is_handling_key() const { return is_handling_key_; }

 protected:
  void keyPressEvent(QKeyEvent* event) override {
    const QScopedValueRollback handling(is_handling_key_, true);
    QComboBox::keyPressEvent(event);
  }

 private:
  bool is_handling_key_ = false;
};

/// A completer's popup passes keys to `event` directly, past the delegate's event filter.
class TextLine final : public QLineEdit {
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
  const auto& at = sheet_.at(sheet_.tree_->itemFromIndex(index));
  const Parameter* p = at.parameter;
  if (p == nullptr || (nests(*p) && p->type != Type::choice)) return nullptr;
  QStringList words;
  if (p->type == Type::word) {
    for (const std::string& word : p->words) words << text(word);
  } else if (p->type == Type::truth) {
    words << "true"
          << "false";
  } else if (p->type == Type::choice) {
    for (const Parameter& choice : p->record->parameters) words << text(choice.key);
  }
  if (!words.isEmpty()) {
    auto* box = new WordList(parent);
    box->addItem(QString());
    box->addItems(words);
    box->setAccessibleName(text(p->key));
    // Only an explicit choice is written. Opening the list must not write its default.
    QObject::connect(box, &QComboBox::activated, box, [this, box] {
      box->setProperty(kChosen, true);
      if (box->is_handling_key()) return;  // the user may be on the way to another word
      auto* self = const_cast<ValueDelegate*>(this);
      Q_EMIT self->commitData(box);
      Q_EMIT self->closeEditor(box);
    });
    return box;
  }
  auto* line = new TextLine(parent);
  line->handle_tab = [this](QEvent* event) { return handle_tab(event); };
  line->setAccessibleName(text(p->key));
  line->setPlaceholderText(text(p->default_text));
  QStringList offers;
  if (p->type == Type::law) {
    for (const LawForm& form : law_forms()) {
      offers << QString::fromUtf8(form.example.data(), static_cast<int>(form.example.size()));
    }
  } else if (p->type == Type::names || p->type == Type::bundles) {
    offers = names_for(*p, sheet_.document_, sheet_.things_);
  }
  if (!offers.isEmpty()) {
    auto* completer = new QCompleter(offers, line);
    completer->setCaseSensitivity(Qt::CaseInsensitive);
    completer->setFilterMode(Qt::MatchContains);
    line->setCompleter(completer);
  }
  return line;
}

void ValueDelegate::setEditorData(QWidget* editor, const QModelIndex& index) const {
  const QTreeWidgetItem* row = sheet_.tree_->itemFromIndex(index);
  const QString value = sheet_.in_field(sheet_.at(row).path);
  if (auto* box = qobject_cast<QComboBox*>(editor)) {
    box->setCurrentText(box->findText(value) < 0 ? row->text(1) : value);
  } else if (auto* line = qobject_cast<QLineEdit*>(editor)) {
    line->setText(value);
  }
}

void ValueDelegate::setModelData(QWidget* editor, QAbstractItemModel*,
                                 const QModelIndex& index) const {
  QTreeWidgetItem* row = sheet_.tree_->itemFromIndex(index);
  const auto* box = qobject_cast<QComboBox*>(editor);
  const auto* line = qobject_cast<QLineEdit*>(editor);
  if (box != nullptr && !box->property(kChosen).toBool()) return;
  // An untouched empty field may mean that the selected parts have different values.
  if (line != nullptr && line->text().isEmpty() && !line->isModified()) return;
  const QString value = box != nullptr ? box->currentText() : line->text().trimmed();
  const PropertySheet::At& at = sheet_.at(row);
  if (at.parameter == nullptr) return;
  // Queued, and addressed by key path, because the write rebuilds all rows of the tree.
  QMetaObject::invokeMethod(
      &sheet_,
      [&sheet = sheet_, path = at.path, type = at.parameter->type, value] {
        sheet.write(path, type, value);
      },
      Qt::QueuedConnection);
}

bool ValueDelegate::eventFilter(QObject* editor, QEvent* event) {
  return handle_tab(event) || QStyledItemDelegate::eventFilter(editor, event);
}

/// Qt would open the next editor first, and the change would then close it by rebuilding the rows.
bool ValueDelegate::handle_tab(QEvent* event) const {
  const int key = event->type() == QEvent::KeyPress ? static_cast<QKeyEvent*>(event)->key() : 0;
  if (key != Qt::Key_Tab && key != Qt::Key_Backtab) return false;
  sheet_.commit();
  sheet_.edit_adjacent(key == Qt::Key_Tab ? PropertySheet::Direction::next
                                          : PropertySheet::Direction::previous);
  return true;
}

}  // namespace nines::gui
