// The form on the Plan page: the parameters to sweep, and the objectives that a design must meet.
#pragma once

#include <QComboBox>
#include <QLineEdit>
#include <QVBoxLayout>

#include "gui/document/document.hpp"
#include "gui/editing/purchase_study_request.hpp"
#include "gui/style/retranslator.hpp"

namespace nines::gui {

class PlanForm final : public QWidget {
  Q_OBJECT
 public:
  explicit PlanForm(Document& document);

  PurchaseStudyRequest study_request() const;
  /// Offers the current design's parameters to sweep, and removes rows for any it no longer has.
  void sync_with_design();

 Q_SIGNALS:
  void edited();

 protected:
  void changeEvent(QEvent* event) override;

 private:
  struct ParameterRow {
    SweepParameter parameter;
    QWidget* widget;
    QLineEdit* values_edit;
  };
  void add_objective_field(QVBoxLayout& column, const char* key, const char* example,
                           TranslatableText title_text);
  void add_parameter_row(const SweepParameter& parameter);
  void remove_parameter_rows(const std::function<bool(const ParameterRow&)>& should_remove);
  void update_parameter_choices();
  static QString parameter_title(const SweepParameter& parameter);

  Document& document_;
  Retranslator retranslator_;
  std::vector<SweepParameter> available_parameters_;
  std::vector<ParameterRow> parameter_rows_;
  std::vector<QLineEdit*> objective_edits_;  ///< each has the objective's key as its object name
  bool needs_reset_for_new_document_ = true;
  QVBoxLayout* parameter_rows_layout_;
  QComboBox* add_parameter_box_;
};

}  // namespace nines::gui
