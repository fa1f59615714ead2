// The form on the Plan page: prices, options and objectives, side by side if there is room.
#pragma once

#include <array>
#include <string>

#include <QBoxLayout>
#include <QScrollArea>
#include <QTimer>

#include "gui/plan/objective_section.hpp"
#include "gui/plan/option_section.hpp"
#include "gui/plan/price_section.hpp"

namespace nines::gui {

class PlanForm final : public QScrollArea {
  Q_OBJECT
 public:
  explicit PlanForm(Document& document);

  /// Stores the text that the user is typing.
  void commit_pending_edit();
  /// Marks all missing or wrong input, and focuses the first. Returns true if there is none.
  /// Mistakes in options show only when the study is built; pass those to `show_error`.
  bool check_input();
  void show_error(const DesignOptionError& error);
  /// Returns the request as of the last `check_input`, which must have succeeded.
  PurchaseStudyRequest study_request() const;

 Q_SIGNALS:
  void edited();

 protected:
  void changeEvent(QEvent* event) override;
  void showEvent(QShowEvent* event) override;
  void resizeEvent(QResizeEvent* event) override;

 private:
  std::array<PlanSection*, 3> sections() const { return {prices_, options_, objectives_}; }
  QList<PlanField*> fields() const;
  void sync_with_design();
  void update_no_design_label();
  void clear_errors();
  void mark_missing_input();
  void focus_and_reveal(QWidget* control);
  void update_tab_order();
  void arrange_sections();

  Document& document_;
  std::string currency_ = "USD";  ///< the design's, or else the user's choice for the first price
  QTimer rebuild_timer_;          ///< started when the language or the text size changes
  ThemedLabel* no_design_label_;
  PriceSection* prices_;
  OptionSection* options_;
  ObjectiveSection* objectives_;
  QBoxLayout* outer_layout_;  ///< the prices, then `inner_layout_`
  QBoxLayout* inner_layout_;  ///< the options, then the objectives
};

}  // namespace nines::gui
