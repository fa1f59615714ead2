// The question of a plan as a form: what may vary, and what a design must meet.
#pragma once

#include <QComboBox>
#include <QLineEdit>
#include <QVBoxLayout>

#include "gui/document/document.hpp"
#include "gui/editing/question.hpp"
#include "gui/style/texts.hpp"

namespace nines::gui {

class PlanForm final : public QWidget {
  Q_OBJECT
 public:
  explicit PlanForm(Document& document);

  Question question() const;
  /// Offers what the design has now. Factors that it no longer has go.
  void follow_design();

 Q_SIGNALS:
  void edited();

 protected:
  void changeEvent(QEvent* event) override;

 private:
  struct Row {
    Variable variable;
    QWidget* widget;
    QLineEdit* values;
  };
  void add_objective(QVBoxLayout& column, const char* key, const char* example, Words words);
  void add_factor(const Variable& variable);
  void remove_factors(const std::function<bool(const Row&)>& goes);
  void offer();
  static QString title_of(const Variable& variable);

  Document& document_;
  Texts texts_;
  std::vector<Variable> variables_;
  std::vector<Row> rows_;
  std::vector<QLineEdit*> objectives_;  ///< each is called by its key
  bool is_of_new_design_ = true;
  QVBoxLayout* factors_;
  QComboBox* adding_;
};

}  // namespace nines::gui
