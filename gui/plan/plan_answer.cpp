#include "gui/plan/plan_answer.hpp"

#include <QPainter>
#include <algorithm>

#include "engine/base/lists.hpp"
#include "gui/charts/painted_plot.hpp"
#include "gui/live/figure_text.hpp"
#include "gui/pages/page_layout.hpp"
#include "gui/plan/sheets.hpp"
#include "gui/style/formatting.hpp"
#include "studies/report/format/objective_label.hpp"
#include "studies/report/purchase/alternatives.hpp"
#include "studies/report/purchase/design_notes.hpp"
#include "studies/report/purchase/fill_history.hpp"
#include "studies/report/purchase/plan_page.hpp"
#include "studies/report/summary/rule_output.hpp"
#include "studies/report/summary/verdict_output.hpp"

namespace nines::gui {
namespace {

constexpr PaintedPage::TextStyle kPlanTitleStyle{FontSize::large, &Theme::text, FontWeight::bold};
constexpr PaintedPage::TextStyle kPlanNoteStyle{FontSize::caption, &Theme::muted_text};

QString money_in(const Topology& topology, double amount) {
  return format_rounded_integer(amount) + " " + to_qstring(topology.costs.currency);
}

/// Adds a bar across the page, with `text` and `buttons`. Returns the bottom y.
double add_notice_bar(PaintedPage& page, double y, const QString& text,
                      std::vector<PaintedPage::Button> buttons) {
  double x = page.width() - kSpacing;
  for (const PaintedPage::Button& button : buttons)
    x -= PaintedPage::button_width(button.text, button.role) + kSpacing;
  const bool is_beside = x > 200;
  const double width = (is_beside ? x : page.width()) - 3 * kSpacing;
  PaintedPage scratch(page.theme(), page.width());
  const double text_height = scratch.add_text(text, {}, {}, width).height();
  const double height = is_beside ? std::max(48.0, text_height + 16) : text_height + 56;
  page.add_rounded_rect({0, y, page.width(), height}, page.theme().warning_fill);
  page.add_text(text, {}, {2 * kSpacing, y + (is_beside ? (height - text_height) / 2 : kSpacing)},
                width);
  QPointF at(is_beside ? x : kSpacing,
             is_beside ? y + (height - kControlHeight) / 2 : y + height - 40);
  for (PaintedPage::Button& button : buttons)
    at.setX(page.add_button(std::move(button), at + QPointF(kSpacing, 0)).right());
  return y + height + kSpacing;
}

/// On a wide page, the later orders and the total stand beside the first. Returns the bottom y.
double add_orders(PaintedPage& page, double y, report::Table orders) {
  constexpr std::size_t kDetails = 2;  // the column
  orders.fills_width = true;
  const auto starts_group = [](const report::Table::Row& row) {
    return !row.cells.front().words.empty();
  };
  const auto later = std::ranges::find_if(orders.rows | std::views::drop(1), starts_group);
  if (page.width() < 720 || orders.rows.end() - later < 3)
    return lay_out_block(page, report::Section().add(orders), {0, y, page.width()});
  report::Table rest{
      .columns = orders.columns, .rows = {later, orders.rows.end()}, .fills_width = true};
  orders.rows.erase(later, orders.rows.end());
  for (report::Table::Row& row : orders.rows) row.cells[1].note = row.cells[kDetails].words;
  for (report::Table::Row& row : rest.rows) {
    if (row.cells[1].empty()) row.cells[1] = row.cells[kDetails];
  }
  PageColumn column{0, y, 0.5 * page.width() - 2 * kSpacing};
  for (report::Table* const table : {&orders, &rest}) {
    table->columns.erase(table->columns.begin() + kDetails);
    for (report::Table::Row& row : table->rows) row.cells.erase(row.cells.begin() + kDetails);
    y = std::max(y, lay_out_block(page, *table, column));
    column.x = page.width() - column.width;
  }
  return y;
}

/// Adds one chart of the fill, with a band from each order to its delivery. Returns the bottom y.
double add_fill_chart(PaintedPage& page, PageColumn column, const report::Chart& chart,
                      const std::vector<report::Order>& orders) {
  const double y = page.add_text(to_qstring(chart.title), {.weight = FontWeight::bold},
                                 {column.x + 44, column.y}, column.width)
                       .bottom() +
                   kSpacing;
  const Box area{column.x + 44, y, column.width - 56, 140};
  PaintedPage scratch(page.theme(), page.width());  // the bands lie behind the curves
  const report::Plot plot = add_plot(scratch, chart, area);
  for (const report::Order& order : orders) {
    const double from = plot.point(order.month_placed, 0).x;
    page.add_filled_rect({from, area.y, plot.point(order.month, 0).x - from, area.height},
                         page.theme().accent_fill);
  }
  add_plot(page, chart, area);
  for (const auto& [month, share] : chart.lines.front().points) {
    page.add_hotspot({plot.point(month, 0).x - 8, area.y, 16, area.height},
                     Planning::tr("Month %1: %2 full").arg(month).arg(format_whole_percent(share)));
  }
  double legend_x = area.x;
  double legend_y = area.bottom() + 26;
  for (const report::LineSeries& line : chart.lines) {
    const QString name = to_qstring(line.name);
    if (legend_x > area.x &&
        legend_x + 22 + PaintedPage::text_width(name, kPlanNoteStyle) > area.right()) {
      legend_x = area.x;
      legend_y += 16;
    }
    for (const double offset : {0.0, 6.0, 12.0}) {
      page.add_filled_rect({legend_x + offset, legend_y + 7, line.is_dashed ? 3.0 : 6.0, 2},
                           page.theme().color_of(line.color));
    }
    legend_x =
        page.add_text(name, kPlanNoteStyle, {legend_x + 22, legend_y}, column.width).right() + 12;
  }
  return legend_y + 16;
}

report::Text verdict_of_candidate(const report::purchase::PurchaseReportFormatter& p,
                                  const CandidateDesign& design) {
  if (!design.assessment.invalid_reason.empty())
    return {p.i18n(design.assessment.invalid_reason), report::Tone::bad};
  if (&design == p.best_design() && p.has_conclusive_choice() && design.verdict() == Verdict::met)
    return {to_utf8(Planning::tr("Recommended")), report::Tone::good};
  if (design.verdict() != Verdict::missed && design.assessment.status == DesignStatus::costs_more)
    return to_utf8(Planning::tr("Costs more"));
  if (design.verdict() == Verdict::met) return to_utf8(Planning::tr("Meets the objectives"));
  std::vector<std::string> labels;
  for (const auto& [label, verdict] : verdicts_by_label(design.assessment.estimates)) {
    if (verdict == design.verdict()) labels.push_back(label);
  }
  return {to_utf8(design.verdict() == Verdict::missed ? Planning::tr("Misses")
                                                      : Planning::tr("Not shown")),
          report::tone_of(design.verdict()), join(labels, "; ")};
}

/// The request of each Open button is the index of its design.
report::Table candidates_table(const PurchaseAnalysis& purchase) {
  constexpr std::size_t kMaxDesigns = 30;
  const report::purchase::PurchaseReportFormatter p(purchase, ui_language());
  auto order = std::views::iota(0UZ, purchase.designs.size()) | std::ranges::to<std::vector>();
  std::ranges::stable_sort(order, {}, [&](std::size_t i) {
    const CandidateDesign& design = purchase.designs[i];
    return std::tuple(&design != p.best_design(), !design.has_estimates(),
                      design.verdict() == Verdict::missed, design.costs.total.value);
  });
  constexpr auto kLeft = report::Table::Align::left;
  report::Table table{.columns = {{to_utf8(Planning::tr("Design")), kLeft},
                                  {to_utf8(Planning::tr("Total cost"))},
                                  {to_utf8(Planning::tr("Down a year"))},
                                  {"", kLeft, true}},
                      .fills_width = true};
  for (const std::size_t index : first_n(order, kMaxDesigns)) {
    const CandidateDesign& design = purchase.designs[index];
    report::Table::Row& row = table.rows.emplace_back(
        report::Table::Row{{design.title, "", "", verdict_of_candidate(p, design)}});
    if (!design.has_estimates()) continue;
    row.cells[1] = to_utf8(format_rounded_integer(report::costs_of_plan(design.costs).total.value));
    row.cells[2] =
        p.i18n.rough_duration(worse_earlier_stage(design.assessment.estimates) != nullptr
                                  ? worst_downtime_per_year_s(design.assessment.estimates).value
                                  : design.downtime_per_year_s.value);
    row.actions.push_back(
        {"", to_utf8(Planning::tr("Open")), index, report::Action::Look::link, "draw-design"});
  }
  return table;
}

}  // namespace

PlanAnswerView::PlanAnswerView(Planner& planner) : PaintedPageView("plan"), planner_(planner) {}

void PlanAnswerView::show_answer(const QString& caveat) {
  const bool stays_veiled = planner_.is_outdated() && caveat == caveat_ && answer_.design &&
                            answer_.design == planner_.answer().design;
  if (stays_veiled) return;
  answer_ = planner_.answer();
  caveat_ = caveat;
  if (!caveat.isEmpty()) previewed_pick_.reset();
  setAccessibleName(Planning::tr("Recommendation"));
  set_layout_callback([this](PaintedPage& page) { lay_out(page); });
}

const OrderMargins* PlanAnswerView::margins() const {
  if (answer_.analysis) return &answer_.analysis->margins;
  return answer_.margins ? &*answer_.margins : nullptr;
}

const OrderMargins::Alternative* PlanAnswerView::previewed() const {
  if (margins() == nullptr) return nullptr;
  const auto found =
      std::ranges::find(margins()->alternatives, previewed_pick_, &OrderMargins::Alternative::pick);
  return found != margins()->alternatives.end() && found->design && !found->is_chosen ? &*found
                                                                                      : nullptr;
}

std::optional<report::PricedDesign> PlanAnswerView::shown_design() const {
  if (previewed() != nullptr) return report::PricedDesign(*previewed()->design->topology);
  if (answer_.analysis && answer_.analysis->chosen_or_closest_design_index)
    return report::PricedDesign(*answer_.analysis);
  if (answer_.design) return report::PricedDesign(*answer_.design->topology);
  return std::nullopt;
}

QString PlanAnswerView::headline(const std::optional<report::PricedDesign>& design) const {
  if (answer_.over_budget) {
    return Planning::tr("No order within %1 keeps the rules.")
        .arg(money_in(design->topology, *design->topology.rules.budget));
  }
  const bool is_simulated = answer_.analysis && previewed() == nullptr;
  if (!is_simulated && !design) return Planning::tr("What should we buy?");
  if (!is_simulated && previewed() == nullptr && first_broken_rule(answer_.rules) != nullptr)
    return Planning::tr("No order keeps the rules.");
  const std::string order = is_simulated ? report::plan_headline({*answer_.analysis, ui_language()})
                                         : report::order_headline(ui_localiser(), *design);
  QString text = order.empty() ? Planning::tr("Order nothing.") : to_qstring(order) + ".";
  if (!design || order != report::order_headline(ui_localiser(), *design)) return text;
  const std::vector<report::Order> orders = report::orders_of(*design);
  if (orders.size() < 2 || orders.front().month_placed > 0) return text;
  return text + " " + to_qstring(ui_localiser()("That lasts until month {}.", orders[1].month - 1));
}

void PlanAnswerView::lay_out(PaintedPage& page) {
  const std::optional<report::PricedDesign> design = shown_design();
  const QString title = headline(design);
  const bool fits = PaintedPage::text_width(title, {FontSize::headline}) <= page.width();
  double y = page.add_text(title, {fits ? FontSize::headline : FontSize::heading}, {}, page.width())
                 .bottom() +
             kSpacing;
  const double title_bottom = y;
  if (design) y = add_verdicts(page, y) + kSpacing;
  y = add_notice(page, y);
  const double top = y;
  if (design) {
    y = add_orders(page, y, report::order_table(ui_localiser(), *design));
    if (design->is_by_arithmetic) y = add_fill_charts(page, y, *design);
  }
  if (design && margins() != nullptr) {
    y = add_cards(page, y);
    report::SummaryLines lines;
    for (const Message& reason : margins()->decided_by)
      lines.push_back({ui_localiser()("Decided by"), ui_localiser()(reason)});
    append(lines, report::demand_notes(ui_localiser(), *margins(), 2));
    if (previewed() == nullptr && !lines.empty())
      y = lay_out_block(page, report::to_labelled_lines(lines), {0, y, page.width()}) - kSpacing;
  }
  if (answer_.analysis && previewed() == nullptr) add_evidence(page, y);
  if (caveat_.isEmpty()) return;
  QColor veil = page.theme().panel_background;
  veil.setAlphaF(0.55F);
  page.add_filled_rect({0, 0, page.width(), title_bottom}, veil);
  page.add_filled_rect({0, top, page.width(), page.height() - top}, veil);
}

/// The rules are arithmetic, but an objective has a tick only once the simulation has shown it.
double PlanAnswerView::add_verdicts(PaintedPage& page, double y) {
  const report::Localiser i18n = ui_localiser();
  const Topology& topology = shown_design()->topology;
  const bool is_simulated = previewed() == nullptr && answer_.analysis &&
                            answer_.analysis->chosen_or_closest_design_index;
  std::vector<LabelledVerdict> verdicts;
  QString note;
  if (is_simulated) {
    const Assessment& assessment = answer_.analysis->checked_assessment();
    verdicts = verdicts_by_label(assessment);
    note = Planning::tr("down %1 a year")
               .arg(to_qstring(i18n.rough_duration(worst_downtime_per_year_s(assessment).value)));
  } else {
    for (const RuleVerdict& rule : previewed() != nullptr ? judge_rules(topology) : answer_.rules) {
      verdicts.push_back({rule.is_met ? i18n(rule.name) : report::broken_rule_text(i18n, rule),
                          verdict_for(rule.reason())});
    }
    verdicts.push_back({to_utf8(Planning::tr("Availability")), Verdict::not_shown});
    note = planner_.is_simulating() && previewed() == nullptr ? Planning::tr("simulating…")
                                                              : Planning::tr("not simulated");
  }
  for (LabelledVerdict& v : verdicts)
    v.verdict = caveat_.isEmpty() ? v.verdict : Verdict::not_shown;
  const QRectF signs = add_verdict_signs(page, verdicts, {0, y}, page.width());
  const PaintedPage::TextStyle style{.color = &Theme::muted_text};
  const bool is_beside = signs.right() + 12 + PaintedPage::text_width(note, style) <= page.width();
  return std::max(signs.bottom(), page.add_text(note, style,
                                                is_beside ? QPointF(signs.right() + 12, y)
                                                          : QPointF(0, signs.bottom()),
                                                page.width())
                                      .bottom());
}

double PlanAnswerView::add_notice(PaintedPage& page, double y) {
  if (!caveat_.isEmpty() || !answer_.error.isEmpty()) {
    // A bar that comes and goes with each edit would move all that is below it.
    if (planner_.is_outdated() && planner_.is_running()) return y;
    return add_notice_bar(page, y, caveat_.isEmpty() ? answer_.error : caveat_, {});
  }
  if (const OrderMargins::Alternative* const other = previewed()) {
    std::vector<PaintedPage::Button> buttons;
    if (other->pick.kind == Offering::Pick::Kind::quote) {
      buttons.push_back({Planning::tr("Use this quote"),
                         "use-quote",
                         ButtonRole::normal,
                         {},
                         [this, pick = other->pick] { Q_EMIT quote_chosen(pick); }});
    }
    return add_notice_bar(page, y,
                          Planning::tr("This is the plan with %1, which costs %2 more.")
                              .arg(to_qstring(other->pick.name),
                                   money_in(*other->design->topology, other->extra_cost)),
                          buttons);
  }
  if (const std::optional<BudgetChanges>& changes = answer_.over_budget) {
    std::vector<PaintedPage::Button> buttons;
    const auto offer = [&](const QString& label, const char* name, const std::string& rule,
                           const QString& value) {
      buttons.push_back({label.arg(value), name, ButtonRole::normal, {}, [=, this] {
                           Q_EMIT rule_change_requested(rule, value);
                         }});
    };
    offer(Planning::tr("Raise the budget to %1"), "raise-budget", "objectives.budget",
          money_in(*answer_.design->topology, changes->least_budget));
    if (changes->least_utilisation) {
      offer(Planning::tr("Allow %1 full"), "allow-fuller", "objectives.utilisation",
            format_whole_percent(*changes->least_utilisation));
    }
    return add_notice_bar(
        page, y,
        buttons.size() > 1 ? Planning::tr("Either change will do:") : Planning::tr("This will do:"),
        buttons);
  }
  const auto& analysis = answer_.analysis;
  if (!analysis || !analysis->chosen_index || !analysis->has_orders_by_arithmetic() ||
      analysis->search->sizes_by_design[*analysis->chosen_index].position == 0)
    return y;
  return add_notice_bar(
      page, y,
      Planning::tr("The simulation has replaced the cheapest order that keeps the rules: it misses "
                   "an objective, or its outages cost more."),
      {});
}

double PlanAnswerView::add_fill_charts(PaintedPage& page, double y,
                                       const report::PricedDesign& design) {
  const report::FillHistory fill(ui_localiser(), design.topology);
  std::vector<report::Chart> charts = fill.charts(SIZE_MAX);
  if (charts.empty())
    return lay_out_block(page, report::Section().add(fill.table()), {0, y, page.width()});
  const QRectF title =
      page.add_text(Planning::tr("How full"), kPlanTitleStyle, {0, y}, page.width());
  page.add_text(
      Planning::tr("by month; the grey area is with all parts up, and a band is a delivery time"),
      kPlanNoteStyle, title.topRight() + QPointF(12, 5), page.width() - title.right() - 120);
  if (charts.size() > 2) {
    const QString label = shows_all_charts_ ? Planning::tr("Show fewer") : Planning::tr("Show all");
    page.add_button({label,
                     "all-charts",
                     ButtonRole::link,
                     {},
                     [this] {
                       shows_all_charts_ = !shows_all_charts_;
                       show_answer(caveat_);
                     }},
                    {page.width() - PaintedPage::button_width(label, ButtonRole::link), y - 4});
    if (!shows_all_charts_) charts.resize(2);
  }
  y = page.height();
  const int columns = page.width() < 560 || charts.size() == 1 ? 1 : 2;
  const std::vector<report::Order> orders = report::orders_of(design);
  for (const auto row : charts | std::views::chunk(columns)) {
    PageColumn column{0, y, page.width() / columns};
    for (const report::Chart& chart : row) {
      y = std::max(y, add_fill_chart(page, column, chart, orders));
      column.x += column.width;
    }
  }
  return y + kSpacing;
}

double PlanAnswerView::add_cards(PaintedPage& page, double y) {
  constexpr QSizeF kCard(140, 72);
  const std::vector<OrderMargins::Alternative>& all = margins()->alternatives;
  std::vector<std::string> subjects;
  for (const OrderMargins::Alternative& alternative : all)
    add_unique(subjects, alternative.pick.subject);
  QPointF at(0, y + 26);
  double bottom = y;
  for (const std::string& subject : subjects) {
    auto cards = all | std::views::filter([&](const auto& a) { return a.pick.subject == subject; });
    const auto count = static_cast<double>(std::ranges::distance(cards));
    if (count < 2) continue;
    if (at.x() > 0 && at.x() + count * (kCard.width() + kSpacing) - kSpacing > page.width())
      at = {0, bottom + 26};
    page.add_text(to_qstring(subject).remove(QRegularExpression("-?\\[.*\\]")), kPlanTitleStyle,
                  at - QPointF(0, 26), page.width());
    const double first_y = at.y();
    for (const OrderMargins::Alternative& alternative : cards) {
      if (at.x() + kCard.width() > page.width()) at = {0, bottom};
      add_card(page, alternative, {at, kCard});
      at.rx() += kCard.width() + kSpacing;
      bottom = at.y() + kCard.height() + kSpacing;
    }
    // Beside a second line of cards, there is no room for a title.
    at.rx() += at.y() > first_y ? page.width() : kSpacing;
  }
  return bottom;
}

void PlanAnswerView::add_card(PaintedPage& page, const OrderMargins::Alternative& alternative,
                              const QRectF& box) {
  const bool is_shown =
      previewed() != nullptr ? &alternative == previewed() : alternative.is_chosen;
  page.add_rounded_rect(box, is_shown ? page.theme().accent_fill : page.theme().background);
  const QString name = to_qstring(alternative.pick.name);
  const auto show = [this, pick = alternative.pick] {
    previewed_pick_ = pick;
    show_answer(caveat_);
  };
  page.add_hotspot(box, name, show);
  const double width = box.width() - 2 * kSpacing;
  page.add_button(
      {PaintedPage::elided(name, {}, width), "card-" + name, ButtonRole::link, name, show},
      box.topLeft() - QPointF(0, 2));
  const QString cost =
      alternative.is_chosen ? Planning::tr("Cheapest")
      : !alternative.design ? Planning::tr("Does not fit")
      : alternative.extra_cost < 0.5
          ? Planning::tr("Costs the same")
          : Planning::tr("%1 more").arg(format_rounded_integer(alternative.extra_cost));
  page.add_text(PaintedPage::elided(cost, kPlanTitleStyle, width), kPlanTitleStyle,
                box.topLeft() + QPointF(kSpacing, 26), width);
  const auto price =
      std::ranges::find(margins()->prices, alternative.pick.name, &OrderMargins::Price::quote);
  if (price == margins()->prices.end()) return;
  const QString margin =
      (price->is_chosen ? Planning::tr("up to %1 each") : Planning::tr("wins at %1 each"))
          .arg(format_number(price->highest));
  page.add_text(PaintedPage::elided(margin, kPlanNoteStyle, width), kPlanNoteStyle,
                box.topLeft() + QPointF(kSpacing, 50), width);
}

/// Adds what only the simulation can say.
void PlanAnswerView::add_evidence(PaintedPage& page, double y) {
  const PurchaseAnalysis& purchase = *answer_.analysis;
  const report::Localiser i18n = ui_localiser();
  report::SummaryLines lines;
  if (purchase.chosen_or_closest_design_index) {
    lines = report::unmet_notes(i18n, purchase);
    append(lines, report::design_notes(i18n, purchase));
    append(lines, report::choice_notes(i18n, purchase));
  }
  append(lines, report::search_notes(i18n, purchase));
  // The cards and the lines above them say this already.
  std::erase_if(lines, [&](const report::SummaryLine& line) {
    return purchase.has_orders_by_arithmetic() &&
           contains(std::array{i18n("Prices"), i18n("Growth"), i18n("Demand")}, line.label);
  });
  report::Section evidence;
  evidence.add(report::to_labelled_lines(lines))
      .add(report::Section{.title = to_utf8(Planning::tr("Simulated designs"))}.add(
          candidates_table(purchase)));
  lay_out_block(page, evidence, {0, y, page.width()}, [this](const std::any& index) {
    Q_EMIT open_design_requested(std::any_cast<std::size_t>(index));
  });
}

}  // namespace nines::gui
