// A dialog that asks for one value of the design, such as an objective, and sets it.
#pragma once

#include <functional>

#include <QDialog>
#include <QLineEdit>

#include "gui/document/document.hpp"
#include "gui/style/style.hpp"
#include "gui/style/typed_values.hpp"

namespace nines::gui {

struct ValueQuestion {
  QString title;
  QString prompt;
  QString example;  ///< the value that the field starts with
  std::function<TypedValue(const QString& typed)> read;
  KeyPath path;
};

/// Accepts only a value that leaves the design valid, and sets it in one undo step. The dialog
/// deletes itself when it closes.
class ValueDialog final : public QDialog {
  Q_OBJECT
 public:
  ValueDialog(Document& document, ValueQuestion question, QWidget& parent);
  void accept() override;

 private:
  Document& document_;
  ValueQuestion question_;
  QLineEdit* field_;
  ThemedLabel* error_label_;
};

}  // namespace nines::gui
