// The right side of the Plan page: the order, the fill over the years, and a card for each quote.
#pragma once

#include <optional>

#include "gui/plan/planner.hpp"
#include "gui/style/painted_page.hpp"
#include "studies/report/purchase/order_list.hpp"

namespace nines::gui {

class PlanAnswerView final : public PaintedPageView {
  Q_OBJECT

 public:
  explicit PlanAnswerView(Planner& planner);

  /// A `caveat` says why the answer is not that of the inputs. It is then faint, and has no ticks.
  void show_answer(const QString& caveat);

 Q_SIGNALS:
  void rule_change_requested(const std::string& id, const QString& value);
  void quote_chosen(const nines::Offering::Pick& quote);
  void open_design_requested(std::size_t design_index);

 private:
  void lay_out(PaintedPage& page);
  const OrderMargins* margins() const;
  const OrderMargins::Alternative* previewed() const;
  std::optional<report::PricedDesign> shown_design() const;
  QString headline(const std::optional<report::PricedDesign>& design) const;
  double add_verdicts(PaintedPage& page, double y);
  double add_notice(PaintedPage& page, double y);
  double add_fill_charts(PaintedPage& page, double y, const report::PricedDesign& design);
  double add_cards(PaintedPage& page, double y);
  void add_card(PaintedPage& page, const OrderMargins::Alternative& alternative, const QRectF& box);
  void add_evidence(PaintedPage& page, double y);

  Planner& planner_;
  PlanAnswer answer_;
  QString caveat_;
  std::optional<Offering::Pick> previewed_pick_;
  bool shows_all_charts_ = false;
};

}  // namespace nines::gui
