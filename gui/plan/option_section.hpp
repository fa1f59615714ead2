// The Plan form's options: the choices whose combinations the search compares.
#pragma once

#include <string>
#include <vector>

#include <QMenu>

#include "gui/plan/plan_section.hpp"
#include "studies/planning/search/design_options.hpp"

namespace nines::gui {

class OptionSection final : public PlanSection {
  Q_OBJECT
 public:
  using PlanSection::PlanSection;

  void reset() override;
  /// Returns the options that are ticked.
  std::vector<DesignOption> chosen_options() const;
  /// Shows `error` at its option. Returns the control to focus; null if the option is gone.
  QWidget* show_error(const DesignOptionError& error);
  void clear_errors();

 protected:
  QStringList row_keys() override;
  void add_rows() override;

 private:
  struct Row {
    DesignOption option;
    bool is_chosen = false;
    bool has_typed_values = false;  ///< otherwise the values follow the design
    ThemedLabel* error_label = nullptr;
  };
  /// Lists the options of the design's groups, and drops added options that no longer apply.
  void update_rows_from_design();
  Row* find_row(const QString& id);
  void add_option_rows(Row& row);
  void add_indented_field(PlanField::Spec spec);
  void add_extra_price_rows(const QString& id, const QString& title);
  void offer_more_options(QWidget& button);
  QString option_label(const DesignOption& option) const;

  std::vector<Row> rows_;
};

}  // namespace nines::gui
