// The base of the Plan form's sections: a grid of fields, each of which can show its own error.
#pragma once

#include <functional>
#include <string>

#include <QGridLayout>
#include <QLineEdit>

#include "gui/document/document.hpp"
#include "gui/style/style.hpp"

namespace nines::gui {

/// A text field that stores its value when the user leaves it, or else shows why it cannot.
class PlanField final : public QLineEdit {
  Q_OBJECT
 public:
  struct Spec {
    QString object_name;
    QString label;
    QString placeholder;
    std::function<QString()> read;
    /// Stores the typed text. Returns an error message, or an empty string on success.
    std::function<QString(const QString&)> write;
  };
  explicit PlanField(Spec spec);

  /// The label that shows the field's error. The caller adds it to a layout.
  ThemedLabel* error_label() const { return error_label_; }
  /// Marks the field. An empty `message` removes the mark.
  void set_error(const QString& message);
  bool has_error() const { return !error_label_->isHidden(); }
  /// True while the field holds text that it could not store.
  bool is_rejected() const { return is_rejected_; }
  /// Stores the text if the user has changed it, or if it was rejected before.
  void commit();
  /// Shows the stored value, unless the field holds text that is not stored yet.
  void refresh();

 protected:
  void paintEvent(QPaintEvent* event) override;
  void keyPressEvent(QKeyEvent* event) override;

 private:
  Spec spec_;
  ThemedLabel* error_label_;
  bool is_rejected_ = false;
};

class PlanSection : public QWidget {
  Q_OBJECT
 public:
  /// `currency` is the currency of new prices, which the form keeps up to date.
  PlanSection(Document& document, const std::string& currency);

  /// Shows the design's current values. Keeps the widgets unless the rows have changed.
  void sync_with_design();
  /// Forgets what was entered for the previous document.
  virtual void reset() { remove_rows(); }
  /// Removes all widgets, which must not outlive the valid design that they edit.
  void remove_rows();
  /// Returns the focusable widgets in reading order.
  const QList<QWidget*>& controls() const { return controls_; }
  QList<PlanField*> fields() const;
  PlanField* find_field(const QString& object_name) const;

 Q_SIGNALS:
  /// Emitted when the user changes something, whether or not it is stored in the design.
  void edited();
  void rebuilt();

 protected:
  /// Returns texts that change whenever `add_rows` would add different widgets.
  virtual QStringList row_keys() = 0;
  virtual void add_rows() = 0;

  const Topology& topology() const { return *document_.validated_topology(); }
  /// Returns the text at `path` in the design, or an empty string.
  QString design_value(const KeyPath& path) const;
  /// Applies `edit` as one undo step. If that would make the design invalid, changes nothing and
  /// returns the reason.
  QString edit_design(const QString& description,
                      const std::function<bool(EditableDocument&)>& edit);
  /// Calls `edit_design` to set the key at `path`, or to remove it if `value` is empty.
  QString set_design_value(const QString& label, const KeyPath& path, const std::string& value);
  /// Returns a field for an amount of money, per `period` if that is not empty. `write` receives
  /// the amount with its currency, or an empty string.
  PlanField::Spec make_price_spec(const QString& object_name, const QString& label,
                                  const std::string& period, std::function<std::string()> read,
                                  std::function<QString(const std::string&)> write) const;

  int next_row() const { return grid_->rowCount(); }
  void add_heading(const QString& title, const QString& note);
  QLabel* add_label(const QString& text, int row, int column, int column_span = 1,
                    FontSize size = FontSize::body);
  /// Gives a control that the caller lays out its place in the tab order.
  void register_control(QWidget* control) { controls_ << control; }
  void add_control(QWidget* control, int row, int column);
  /// Adds a field, and a row below the existing ones for its error.
  PlanField* add_field(PlanField::Spec spec, int row, int column);
  /// Adds a row with the field's label in the first `label_columns` columns.
  PlanField* add_labelled_field(PlanField::Spec spec, int label_columns = 1);
  QGridLayout& grid() { return *grid_; }

  Document& document_;
  const std::string& currency_;

 private:
  void rebuild();

  QWidget* content_ = nullptr;
  QGridLayout* grid_ = nullptr;
  QList<QWidget*> controls_;
  QStringList row_keys_;
};

}  // namespace nines::gui
