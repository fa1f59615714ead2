// The form on the Plan page: the factors to vary, and the objectives that a design must meet.
#pragma once

#include <QComboBox>
#include <QLineEdit>
#include <QVBoxLayout>

#include "gui/document/document.hpp"
#include "gui/editing/plan_request.hpp"
#include "gui/style/retranslator.hpp"

namespace nines::gui {

class PlanForm final : public QWidget {
  Q_OBJECT
 public:
  explicit PlanForm(Document& document);

  PlanRequest question() const;
  /// Offers the variables of the current design, and removes factors that it no longer has.
  void sync_with_design();

 Q_SIGNALS:
  void edited();

 protected:
  void changeEvent(QEvent* event) override;

 private:
  struct FactorRow {
    PlanVariable variable;
    QWidget* widget;
    QLineEdit* values_edit;
  };
  void add_objective(QVBoxLayout& column, const char* key, const char* example,
                     TranslatableText title_text);
  void add_factor(const PlanVariable& variable);
  void remove_factors(const std::function<bool(const FactorRow&)>& should_remove);
  void update_factor_choices();
  static QString variable_title(const PlanVariable& variable);

  Document& document_;
  Retranslator retranslator_;
  std::vector<PlanVariable> variables_;
  std::vector<FactorRow> factor_rows_;
  std::vector<QLineEdit*> objective_edits_;  ///< each has the objective's key as its object name
  bool needs_reset_ = true;
  QVBoxLayout* factors_layout_;
  QComboBox* add_factor_box_;
};

}  // namespace nines::gui
