#include "studies/report/purchase/plan_page.hpp"

#include <algorithm>

#include "engine/base/lists.hpp"
#include "studies/report/purchase/alternatives.hpp"
#include "studies/report/purchase/design_notes.hpp"
#include "studies/report/purchase/fill_history.hpp"
#include "studies/report/purchase/names.hpp"
#include "studies/report/purchase/order_list.hpp"
#include "studies/report/purchase/sections.hpp"
#include "studies/report/summary/verdict_output.hpp"

namespace nines::report {
namespace {

using purchase::PurchaseReportFormatter;

std::string money_text(const PurchaseReportFormatter& p, double amount) {
  return purchase::with_currency(p.i18n, format_money(amount), p.purchase.currency);
}

bool has_choice_that_is_met(const PurchaseReportFormatter& p) {
  return p.has_conclusive_choice() && p.best_design()->verdict() == Verdict::met;
}

/// Returns nothing unless the orders follow from a demand.
std::string lasting_text(const PurchaseReportFormatter& p, const std::vector<Order>& orders) {
  if (!has_choice_that_is_met(p) || !p.purchase.has_orders_by_arithmetic()) return {};
  if (orders.size() > 1) return p.i18n("That lasts until month {}.", orders[1].month - 1);
  const bool has_demand =
      !FillHistory(p.i18n, *p.best_design()->compiled->topology).demand_text().empty();
  return has_demand ? p.i18n("That lasts all {}.", p.lifetime_text()) : "";
}

/// Returns that of the worst stage.
Estimate worst_downtime_s(const CandidateDesign& design) {
  Estimate worst = design.downtime_per_year_s;
  for (const StageFigures& stage : design.assessment.estimates.earlier_stages) {
    if (stage.downtime_per_year_s.value > worst.value) worst = stage.downtime_per_year_s;
  }
  return worst;
}

SummaryLine met_line(const PurchaseReportFormatter& p) {
  const CandidateDesign& design = *p.best_design();
  std::vector<std::string> texts;
  for (const RuleVerdict& rule : design.assessment.estimates.rules) {
    if (rule.reason() == VerdictReason::none && rule.rule < PurchaseRule::measure_limits)
      texts.push_back(p.i18n(rule.name));
  }
  for (const ObjectiveResult& o : design.assessment.objectives) {
    if (o.verdict != Verdict::met || design.verdict() != Verdict::met) continue;
    const bool is_slo = p.is_downtime_objective(o) && !p.availability_target_text().empty();
    add_unique(texts, is_slo ? p.i18n("availability {}", p.availability_target_text())
                             : p.measure_label(o.measure) + " " + p.limit_text(o));
  }
  const std::string label = texts.empty() ? p.i18n("Downtime") : p.i18n("Met");
  const std::string downtime = p.rounded_duration_text(worst_downtime_s(design));
  texts.push_back(p.i18n(p.counts_service_hours() ? "{0} is down {1} a year in service hours"
                                                  : "{0} is down {1} a year",
                         p.purchase.reported_service_name, downtime));
  return {label, join(texts, "; ")};
}

/// Lists the objectives that the best design misses, and the edits that would accept it.
SummaryLines obstacle_notes(const PurchaseReportFormatter& p) {
  SummaryLines lines = unmet_notes(p.i18n, p.purchase);
  if (lines.empty() || (p.purchase.chosen_index && !p.purchase.is_conclusive)) return {};
  const std::optional<BudgetChanges>& changes = p.purchase.budget_changes;
  if (!changes) {
    append(lines, acceptance_lines(p.i18n, p.purchase.checked_assessment()));
    return lines;
  }
  const std::string budget = money_text(p, changes->least_budget);
  lines.push_back({p.i18n("To keep the rules"),
                   changes->least_utilisation
                       ? p.i18n("raise the budget to {0}, or allow {1} full", budget,
                                p.i18n.rounded_percent(*changes->least_utilisation))
                       : p.i18n("raise the budget to {}", budget)});
  return lines;
}

Figures key_figures(const PurchaseReportFormatter& p, const std::vector<Order>& orders) {
  const Localiser& i18n = p.i18n;
  const CandidateDesign& design = *p.best_design();
  const LifetimeCosts costs = costs_of_plan(design.costs);
  Figures block;
  if (!p.purchase.currency.empty()) {
    double yearly = costs.repairs.value / p.lifetime_years();
    const int first_month = first_possible_delivery(*design.compiled->topology);
    for (const PartCosts& part : design.costs.parts) {
      if (part.month > (orders.empty() ? first_month : orders.front().month)) continue;
      yearly += part.is_on_demand
                    ? part.running_costs / p.lifetime_years()
                    : static_cast<double>(part.quantity_to_buy()) * part.unit_running_cost_per_year;
    }
    const bool is_later = !orders.empty() && orders.front().month_placed > 0;
    block.figures = {
        {is_later ? i18n("To pay in month {}", orders.front().month_placed) : i18n("To pay now"),
         money_text(p, orders.empty() ? 0.0 : orders.front().price)},
        {i18n("To pay each year"), money_text(p, yearly)},
        {capitalise(i18n("total over {}", p.lifetime_text())),
         {money_text(p, costs.total.value), Tone::plain,
          orders.size() > 1 ? i18n("with the later orders") : ""}}};
  }
  const std::optional<double> budget_s = p.purchase.yearly_downtime_budget_s;
  block.figures.push_back(
      {i18n(p.counts_service_hours() ? "Down a year, service hours" : "Down a year"),
       {p.rounded_duration_text(worst_downtime_s(design)), Tone::plain,
        budget_s ? i18n("allowed: {}", p.exact_duration(*budget_s)) : ""}});
  return block;
}

Section half_section(const std::string& title, Block block) {
  return Section{.title = title, .placement = Section::Placement::beside}.add(std::move(block));
}

}  // namespace

std::string plan_headline(const PurchaseReportFormatter& p) {
  const Localiser& i18n = p.i18n;
  if (!p.purchase.is_conclusive || p.best_design() == nullptr) {
    return p.purchase.is_conclusive ? i18n("No design meets the objectives")
                                    : i18n("Not decided yet");
  }
  if (p.best_design()->verdict() == Verdict::not_shown)
    return i18n("No design is shown to meet the objectives");
  if (!has_choice_that_is_met(p)) return i18n("No design meets the objectives");
  const CandidateDesign& design = *p.best_design();
  const PricedDesign priced(p.purchase);
  if (std::string order = order_headline(i18n, priced); !order.empty()) return order;
  const bool stays = p.purchase.search &&
                     contains(p.purchase.search->designs_as_written, *p.purchase.chosen_index);
  return stays || (orders_of(priced).empty() && priced.is_by_arithmetic)
             ? i18n("Order nothing")
             : i18n("Choose {}", design.title);
}

Page plan_page(const PurchaseReportFormatter& p) {
  const Localiser& i18n = p.i18n;
  Page page(p.language, plan_headline(p) + ".");
  if (p.best_design() == nullptr) return page;
  const std::vector<Order> orders = orders_of(PricedDesign(p.purchase));
  if (has_choice_that_is_met(p) && !orders.empty() && orders.front().month_placed == 0 &&
      orders.front().price > 0)
    page.title = i18n("{0}, for {1}.", plan_headline(p), money_text(p, orders.front().price));
  if (const std::string lasting = lasting_text(p, orders);
      !lasting.empty() && (orders.empty() || orders.front().month_placed == 0))
    page.title += " " + lasting;
  page.add(to_labelled_lines(obstacle_notes(p)));
  if (!has_choice_that_is_met(p)) page.add(Text(i18n("The closest design:")));
  const FillHistory fill(i18n, *p.best_design()->compiled->topology);
  page.add(order_table(i18n, PricedDesign(p.purchase))).add(fill.table());
  SummaryLines lines = design_notes(i18n, p.purchase);
  if (const std::string why = fill.why_now_text(); !why.empty())
    lines.push_back({i18n("Why"), why});
  if (const std::string uneven = fill.uneven_load_text(); !uneven.empty())
    lines.push_back({i18n("Why"), uneven});
  lines.push_back(met_line(p));
  append(lines, choice_notes(i18n, p.purchase));
  append(lines, search_notes(i18n, p.purchase));
  page.add(to_labelled_lines(lines));
  return page;
}

Page approval_page(const PurchaseReportFormatter& p) {
  constexpr std::size_t kMaxParts = 7;
  constexpr std::size_t kMaxDemands = 3;
  constexpr std::size_t kMaxRowsBesideAllCharts = 11;
  constexpr std::size_t kMaxObstacles = 4;
  const Localiser& i18n = p.i18n;
  Page page(p.language);
  if (p.best_design() == nullptr) return page;
  const std::vector<Order> orders = orders_of(PricedDesign(p.purchase));
  const FillHistory fill(i18n, *p.best_design()->compiled->topology);
  std::vector<std::string> lead;
  if (!has_choice_that_is_met(p)) lead.push_back(i18n("The figures are for the closest design."));
  if (!fill.demand_text().empty()) lead.push_back(i18n("The demand is {}.", fill.demand_text()));
  if (!fill.why_now_text().empty()) lead.push_back(capitalise(fill.why_now_text()) + ".");
  if (has_choice_that_is_met(p) && orders.size() > 1)
    lead.push_back(i18n("The first order lasts until month {}.", orders[1].month - 1));
  const SummaryLines obstacles = unmet_notes(i18n, p.purchase);
  page.add(Text(join(lead, " ")))
      .add(to_labelled_lines(SummaryLines(std::from_range, first_n(obstacles, kMaxObstacles))));
  const Table table = order_table(i18n, PricedDesign(p.purchase), kMaxParts);
  page.add(key_figures(p, orders)).add(table);
  SummaryLines lines = design_notes(i18n, p.purchase);
  lines.push_back(met_line(p));
  page.add(to_labelled_lines(lines));
  const bool has_arithmetic = p.purchase.has_orders_by_arithmetic();
  Section row;
  for (Chart& chart : has_arithmetic ? fill.charts() : std::vector<Chart>())
    row.add(half_section("", std::move(chart)));
  row.blocks.empty() ? page.add(fill.table()) : page.add(row);
  if (!p.purchase.chosen_index) return page;
  Section why;
  why.add(half_section(i18n("Why this choice"),
                       to_labelled_lines(alternative_notes(i18n, p.purchase))));
  if (has_arithmetic && table.rows.size() + lines.size() + p.purchase.margins.demands.size() <=
                            kMaxRowsBesideAllCharts)
    why.add(half_section("", quotes_chart(i18n, p.purchase)));
  if (!has_arithmetic && p.purchase.is_conclusive && !p.is_single_design())
    why.add(half_section("", Picture{cost_vs_downtime_chart(p).html}));
  page.add(why);
  SummaryLines margins = margin_notes(i18n, p.purchase, kMaxDemands);
  append(margins, assumption_notes(i18n, p.purchase));
  page.add(half_section(i18n("What it rests on"), to_labelled_lines(margins)));
  page.add(half_section(i18n("What remains"), to_labelled_lines(risk_notes(i18n, p.purchase))));
  return page;
}

}  // namespace nines::report
