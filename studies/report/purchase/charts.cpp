// The charts of the purchase report, as inline SVG. Solid bars are spending; hatched ones, losses.
#include <algorithm>
#include <array>
#include <cmath>
#include <tuple>

#include "engine/base/lists.hpp"
#include "engine/base/stable_sort.hpp"
#include "studies/report/purchase/chart_elements.hpp"
#include "studies/report/purchase/sections.hpp"

namespace nines::report::purchase {
namespace {

constexpr double kPanelOffsetX = 146.0;  // horizontal offset between the panels of two designs
constexpr std::array kYearOutcomeColours{"#c9d6dc", "#5f93a8", kMissedObjectiveColour};

/// Returns the best design and the runner-up, stopping at the first that has no yearly forecast.
std::vector<const CandidateDesign*> best_and_runner_up_with_forecasts(
    const PurchaseReportFormatter& p) {
  std::vector<const CandidateDesign*> designs;
  for (const CandidateDesign* const design :
       {p.best_design(), p.design_at(p.purchase.runner_up_index)}) {
    if (design == nullptr || design->year_forecasts.empty()) break;
    designs.push_back(design);
  }
  return designs;
}

/// Returns a design's name for a chart. If it is too wide, the role of the design takes its place.
std::string design_label_html(const PurchaseReportFormatter& p, const CandidateDesign& design,
                              double max_width) {
  const std::string name = p.short_design_name(design);
  if (chart_text_width(escape_html(name)) > max_width && p.has_conclusive_choice()) {
    if (&design == p.best_design()) return p.i18n("chosen", "선택한 안");
    if (&design == p.design_at(p.purchase.runner_up_index)) return p.i18n("runner-up", "차선책");
  }
  return chart_text_within(name, max_width);
}

std::string panel_title_svg(const PurchaseReportFormatter& p, const CandidateDesign& design,
                            double x) {
  return p.is_single_design() ? ""
                              : chart_label_svg({x, 9}, design_label_html(p, design, 138), "start",
                                                &design == p.best_design() ? "pick" : "");
}

/// A scatter plot of designs, with spending on the x axis and downtime on the y axis.
class SpendingVsDowntimePlot {
 public:
  static constexpr Box kPlotArea{44, 18, 232, 124};

  SpendingVsDowntimePlot(const PurchaseReportFormatter& p,
                         const std::vector<const CandidateDesign*>& designs)
      : formatter_(p) {
    double lowest = HUGE_VAL;
    double highest = 0.0;
    for (const CandidateDesign* const d : designs) {
      has_residual_value_ = has_residual_value_ || d->costs.residual_value >= 0.5;
      lowest = std::min(lowest, d->costs.spending_excluding_losses());
      highest = std::max(highest, d->costs.spending_excluding_losses());
      max_downtime_s_ = std::max(max_downtime_s_, 1.15 * d->downtime_per_year_s.value);
    }
    if (p.purchase.yearly_downtime_budget_s.value_or(0.0) > 0)
      max_downtime_s_ = 2 * p.purchase.yearly_downtime_budget_s.value_or(0.0);
    const double spread = std::max({highest - lowest, 0.05 * highest, 4.0});
    spending_tick_step_ = round_up_tick_step(
        1.2 * spread * (chart_text_width(format_money(highest)) + 12) / kPlotArea.width);
    const double margin = 0.5 * (1.2 * spread - (highest - lowest));
    min_spending_ = std::max(0.0, lowest - margin);
    max_spending_ = highest + margin;
  }

  std::string draw_axes() {
    const Localiser& i18n = formatter_.i18n;
    const double bottom = y_of(0);
    std::string out;
    std::string budget_label;
    if (const std::optional<double> budget_s = formatter_.purchase.yearly_downtime_budget_s) {
      const double y = y_of(*budget_s);
      const std::string text =
          i18n("allowed: {}", "허용: {}", formatter_.exact_duration(*budget_s));
      out += svg_rect({kPlotArea.x, kPlotArea.y, kPlotArea.width, y - kPlotArea.y},
                      svg_fill_attribute("#f7e6de")) +
             svg_rect({kPlotArea.x, y - 0.6, kPlotArea.width, 1.2},
                      svg_fill_attribute(kMissedObjectiveColour));
      budget_label =
          chart_label_svg({kPlotArea.x + kPlotArea.width - 3, y - 4}, text, "end", "miss");
      occupied_boxes_.push_back({kPlotArea.x + kPlotArea.width - chart_text_width(text), y - 14,
                                 chart_text_width(text), 15});
    }
    const double step_s = round_up_duration_step_s(max_downtime_s_ / 3);
    for (int i = 0; i * step_s <= max_downtime_s_; ++i) {
      const double y = y_of(i * step_s);
      out += svg_rect({kPlotArea.x, y, kPlotArea.width, i == 0 ? 0.9 : 0.4},
                      svg_fill_attribute(i == 0 ? "#1b2228" : "#cdd4d9")) +
             chart_label_svg({kPlotArea.x - 4, y + 3.5},
                             i == 0 ? "0" : formatter_.exact_duration(i * step_s), "end", "soft");
    }
    for (auto i = std::llround(std::ceil(min_spending_ / spending_tick_step_));
         static_cast<double>(i) * spending_tick_step_ <= max_spending_; ++i) {
      const double amount = static_cast<double>(i) * spending_tick_step_;
      out += svg_rect({x_of(amount), bottom, 0.6, 4}, svg_fill_attribute("#1b2228")) +
             chart_label_svg({x_of(amount), bottom + 14}, format_money(amount), "middle", "soft");
    }
    return out + budget_label +
           chart_label_svg({kPlotArea.x, 9}, formatter_.downtime_label(), "start", "soft") +
           chart_label_svg(
               {kPlotArea.x + kPlotArea.width, bottom + 27},
               i18n("{} spent over {}", "{1} 동안의 지출({0})",
                    escape_html(formatter_.purchase.currency), formatter_.lifetime_text()) +
                   (has_residual_value_ ? i18n(", less residual value", ", 잔존 가치 차감") : ""),
               "end", "soft");
  }

  /// Draws a design as a dot or, if its downtime is off the scale, as a triangle on the top edge.
  std::string draw_marker(const CandidateDesign& design) {
    const Point at = point_of(design);
    const bool is_chosen =
        &design == formatter_.best_design() && formatter_.has_conclusive_choice();
    const char* const colour = is_chosen ? kChosenColour
                               : design.compliance == ObjectiveCompliance::misses
                                   ? kMissedObjectiveColour
                                   : kOtherColour;
    occupied_boxes_.push_back({at.x - 3, at.y - 3, 6, 6});
    if (design.downtime_per_year_s.value <= max_downtime_s_)
      return svg_circle(at, is_chosen ? 5 : 3.4, svg_fill_attribute(colour));
    return svg_path(fmt::format("M{:.1f} {:.1f}l4.5 8h-9z", at.x, at.y - 4),
                    svg_fill_attribute(colour));
  }

  /// Draws the design's name next to its marker. If there is no room, the best design and the
  /// runner-up get a label further away, on a leader line; other designs get none.
  std::string draw_label(const CandidateDesign& design) {
    const Point at = point_of(design);
    const bool is_best = &design == formatter_.best_design();
    const bool is_runner_up = &design == formatter_.design_at(formatter_.purchase.runner_up_index);
    std::string text = design_label_html(formatter_, design, 170);
    const std::string role = formatter_.i18n("runner-up", "차선책");
    if (is_runner_up && formatter_.has_conclusive_choice() && text != role)
      text = role + ": " + text;
    if (design.downtime_per_year_s.value > max_downtime_s_)
      text += ": " + formatter_.rounded_duration_text(design.downtime_per_year_s.value);
    const double width = chart_text_width(text) * (is_best ? 1.06 : 1.0);
    const double centred_x =
        std::clamp(at.x - width / 2, kPlotArea.x, std::max(kPlotArea.x, kChartWidth - width));
    std::vector<Point> corners{{centred_x, at.y - 18},
                               {centred_x, at.y + 6},
                               {at.x + 7, at.y - 6},
                               {at.x - 7 - width, at.y - 6}};
    const std::size_t adjacent_corners = corners.size();
    for (int step = 1; step <= (is_best || is_runner_up ? 10 : 1); ++step) {
      corners.push_back({centred_x, at.y - 18 - 13 * step});
      corners.push_back({centred_x, at.y + 6 + 13 * step});
    }
    for (std::size_t i = 0; i < corners.size(); ++i) {
      const Box box{corners[i].x, corners[i].y, width, 12};
      if (!is_free(box)) continue;
      std::string leader;
      if (i >= adjacent_corners) {
        const double top = box.y < at.y ? box.bottom() : at.y + 5;
        const Box line{at.x - 0.25, top, 0.5, (box.y < at.y ? at.y - 5 : box.y) - top};
        if (!is_best && !is_runner_up && overlaps_occupied(line)) continue;
        occupied_boxes_.push_back(line);
        leader = svg_rect(line, svg_fill_attribute(kOtherColour));
      }
      occupied_boxes_.push_back(box);
      return leader + chart_label_svg({box.x + width / 2, box.y + 9.5}, text, "middle",
                                      is_best ? "pick" : "");
    }
    return {};
  }

 private:
  bool overlaps_occupied(const Box& box) const {
    return std::ranges::any_of(occupied_boxes_, [&](const Box& b) { return b.overlaps(box); });
  }
  bool is_free(const Box& box) const {
    return box.x >= kPlotArea.x && box.right() <= kChartWidth + 1 && box.y >= 11 &&
           box.bottom() <= y_of(0) && !overlaps_occupied(box);
  }
  double x_of(double spending) const {
    return kPlotArea.x +
           kPlotArea.width * (spending - min_spending_) / (max_spending_ - min_spending_);
  }
  double y_of(double downtime_s) const {
    return kPlotArea.y + kPlotArea.height * (1 - std::min(1.0, downtime_s / max_downtime_s_));
  }
  Point point_of(const CandidateDesign& d) const {
    return {x_of(d.costs.spending_excluding_losses()), y_of(d.downtime_per_year_s.value)};
  }

  const PurchaseReportFormatter& formatter_;
  bool has_residual_value_ = false;
  double max_downtime_s_ = 1.0;
  double min_spending_ = 0.0;
  double max_spending_ = 1.0;
  double spending_tick_step_ = 1.0;
  std::vector<Box> occupied_boxes_;
};

double year_cost(const YearForecast& year) { return year.spending + year.monetary_losses; }

/// Splits 100 dots among the shares by largest remainder. A share below half a dot gets none.
std::array<int, 3> split_100_dots_by_share(const std::array<Estimate, 3>& shares) {
  std::array<int, 3> dots{};
  for (int allocated = 0; allocated < 100; ++allocated) {
    const auto remainder = [&](std::size_t i) {
      return shares.at(i).value < 0.005 ? -HUGE_VAL : 100 * shares.at(i).value - dots.at(i);
    };
    std::size_t next = 0;
    for (std::size_t i = 1; i < dots.size(); ++i) next = remainder(i) > remainder(next) ? i : next;
    ++dots.at(next);
  }
  return dots;
}

std::string draw_waffle_chart(const PurchaseReportFormatter& p,
                              const YearlyDowntimeProbabilities& probabilities, double x) {
  const Localiser& i18n = p.i18n;
  const std::optional<double> budget_s = p.purchase.yearly_downtime_budget_s;
  const std::array shares{probabilities.negligible, probabilities.non_negligible_within_budget,
                          probabilities.over_budget};
  const std::array<int, 3> dots = split_100_dots_by_share(shares);
  const std::array legend{
      i18n("up to {} down", "중단 {} 이하",
           p.exact_duration(std::min(kNegligibleYearlyDowntime_s,
                                     budget_s.value_or(kNegligibleYearlyDowntime_s)))),
      budget_s ? i18n("up to {}", "중단 {} 이하", p.exact_duration(*budget_s))
               : i18n("longer", "그 이상"),
      i18n("over the limit", "허용치 초과")};
  std::string out;
  const double count_end_x = x + (p.language == Language::korean ? 37 : 28);
  int drawn = 0;
  double y = 61;
  for (std::size_t outcome = 0; outcome < dots.size(); ++outcome) {
    for (int i = 0; i < dots.at(outcome); ++i, ++drawn) {
      const int row = drawn / 20;
      out += svg_circle({x + 3 + 6.8 * (drawn % 20), 18 + 7.0 * row}, 2.8,
                        svg_fill_attribute(kYearOutcomeColours.at(outcome)));
    }
    if ((outcome == 2 && !budget_s) ||
        (outcome == 1 && budget_s && *budget_s <= kNegligibleYearlyDowntime_s))
      continue;
    const std::string upper_limit =
        fmt::format("&lt;{}", std::max(1.0, std::ceil(100 * shares.at(outcome).high)));
    out +=
        svg_circle({x + 3, y - 3.5}, 2.8, svg_fill_attribute(kYearOutcomeColours.at(outcome))) +
        chart_label_svg({count_end_x, y},
                        i18n("{}", "{}년",
                             dots.at(outcome) > 0 ? std::to_string(dots.at(outcome)) : upper_limit),
                        "end", "bold") +
        chart_label_svg({count_end_x + 4, y}, legend.at(outcome));
    y += 12;
  }
  return out;
}

}  // namespace

PageBlock cost_vs_downtime_chart(const PurchaseReportFormatter& p) {
  const CandidateDesign* const runner_up = p.design_at(p.purchase.runner_up_index);
  std::vector<const CandidateDesign*> designs;
  for (const CandidateDesign& design : p.purchase.designs) {
    const bool is_shown = design.was_resimulated || (p.purchase.comparison_runs_per_design == 0 &&
                                                     design.assessment.is_pareto_optimal);
    const bool is_leading = &design == p.best_design() || &design == runner_up;
    if (design.has_estimates() && (is_shown || is_leading)) designs.push_back(&design);
  }
  if (designs.size() < 2) return {};
  sort_stably(designs, {}, [&](const CandidateDesign* d) {
    return std::tuple(d != p.best_design(), d != runner_up, is_dominated(p, *d),
                      std::fabs(d->costs.spending_excluding_losses() -
                                p.best_design()->costs.spending_excluding_losses()));
  });
  SpendingVsDowntimePlot plot(p, designs);
  std::string shapes = plot.draw_axes();
  for (const CandidateDesign* const design : designs)
    shapes += design == p.best_design() ? "" : plot.draw_marker(*design);
  shapes += plot.draw_marker(*p.best_design());  // drawn last, so that it is on top
  for (const CandidateDesign* const design : designs) shapes += plot.draw_label(*design);
  const std::size_t design_count = p.purchase.designs.size();
  return chart_block(p.i18n("Cost and downtime", "비용과 중단 시간"),
                     designs.size() < design_count ? p.i18n("{} of {} designs", "{1}개 안 중 {0}개",
                                                            designs.size(), design_count)
                                                   : "",
                     172, shapes);
}

PageBlock yearly_downtime_odds_chart(const PurchaseReportFormatter& p) {
  std::string shapes;
  double x = 0.0;
  for (const CandidateDesign* const design : best_and_runner_up_with_forecasts(p)) {
    const std::optional<YearlyDowntimeProbabilities> probabilities =
        design->year_forecasts.at(index_of_year_with_most_downtime(p)).downtime_probabilities;
    if (!probabilities) break;
    shapes += panel_title_svg(p, *design, x) + draw_waffle_chart(p, *probabilities, x);
    x += kPanelOffsetX;
  }
  if (shapes.empty()) return {};
  const std::string title =
      p.purchase.varies_by_year
          ? p.i18n("100 possible outcomes of year {}", "{}년 차를 100번 겪는다면",
                   p.spell_number(index_of_year_with_most_downtime(p) + 1))
          : p.i18n("Downtime in 100 typical years", "중단 시간별 햇수(100년 기준)");
  return chart_block(
      title,
      p.counts_service_hours()
          ? p.i18n("One dot is one year's service hours", "점 하나 = 1년(서비스 시간 기준)")
          : p.i18n("One dot is one possible year", "점 하나 = 1년"),
      88, shapes);
}

PageBlock cost_by_year_chart(const PurchaseReportFormatter& p) {
  constexpr double kBaselineY = 108.0;
  const std::vector<const CandidateDesign*> designs = best_and_runner_up_with_forecasts(p);
  double max_cost = 0.0;
  for (const CandidateDesign* const design : designs) {
    for (const YearForecast& year : design->year_forecasts)
      max_cost = std::max(max_cost, year_cost(year));
  }
  if (!(max_cost > 0) || std::ranges::any_of(designs, [](const CandidateDesign* d) {
        return d->year_forecasts.size() < 2;
      }))
    return {};
  std::string shapes =
      R"svg(<defs><pattern id="expected" width="4" height="4" patternUnits="userSpaceOnUse" )svg"
      R"svg(patternTransform="rotate(45)"><rect width="4" height="4" fill="#f7e6de"/>)svg"
      R"svg(<rect width="1.4" height="4" fill="#b4451c"/></pattern></defs>)svg";
  double x = 0.0;
  for (const CandidateDesign* const design : designs) {
    const std::vector<YearForecast>& years = design->year_forecasts;
    std::size_t costliest_later_year = years.size() - 1;
    for (std::size_t y = years.size() - 1; y > 0; --y) {
      if (year_cost(years[y]) > 1.1 * year_cost(years[costliest_later_year]))
        costliest_later_year = y;
    }
    const double slot_width = 132.0 / static_cast<double>(years.size());
    const auto bar_height = [&](double amount) { return 82.0 * std::max(0.0, amount) / max_cost; };
    for (std::size_t y = 0; y < years.size(); ++y) {
      const double left = x + slot_width * static_cast<double>(y);
      const double spending_height = bar_height(years[y].spending);
      const double top = kBaselineY - spending_height - bar_height(years[y].monetary_losses);
      shapes +=
          svg_rect({left, kBaselineY - spending_height, 0.78 * slot_width, spending_height},
                   svg_fill_attribute(design == p.best_design() ? kChosenColour : kOtherColour)) +
          svg_rect({left, top, 0.78 * slot_width, bar_height(years[y].monetary_losses)},
                   svg_fill_attribute("url(#expected)"));
      if (y == 0 || y == costliest_later_year || y + 1 == years.size()) {
        shapes += chart_label_svg({left + 0.39 * slot_width, kBaselineY + 11},
                                  std::to_string(y + 1), "middle", "soft");
      }
      if (y > 0 && y != costliest_later_year) continue;
      // A label is wider than its bar, so it extends away from a taller neighbour.
      const bool extends_right = y < 2 && y + 1 < years.size();
      shapes += chart_label_svg({extends_right ? left : left + 0.78 * slot_width, top - 3},
                                format_significant(year_cost(years[y]), 3),
                                extends_right ? "start" : "end");
    }
    shapes += panel_title_svg(p, *design, x) +
              svg_rect({x, kBaselineY, 132, 0.8}, svg_fill_attribute("#1b2228"));
    x += kPanelOffsetX;
  }
  const bool has_residual_value = std::ranges::any_of(
      designs, [](const CandidateDesign* d) { return d->costs.residual_value >= 0.5; });
  const std::string residual_note =
      has_residual_value ? p.i18n(". Residual values are not deducted", ". 잔존 가치는 빼지 않음")
                         : "";
  return chart_block(
      p.i18n("Cost by year, {}", "연도별 비용({})", escape_html(p.purchase.currency)),
      (p.has_priced_losses()
           ? p.i18n("Solid: spending. Hatched: expected losses", "단색: 지출, 빗금: 예상 손실")
           : p.i18n("Purchase, running and repair costs", "구매비, 운영비, 수리비")) +
          residual_note,
      122, shapes);
}

PageBlock downtime_by_cause_chart(const PurchaseReportFormatter& p) {
  std::vector<LabelledDowntimeCause> causes = best_design_downtime_causes(p);
  std::erase_if(causes, [](const LabelledDowntimeCause& c) { return c.share.value < 0.005; });
  causes.resize(std::min<std::size_t>(causes.size(), 5));
  double rest = 1.0;
  for (const LabelledDowntimeCause& cause : causes) rest -= cause.share.value;
  if (!causes.empty() && rest >= 0.05)
    causes.push_back({p.i18n("all other causes", "그 밖의 원인"), {rest, rest, rest}});
  std::vector<std::string> notes;
  if (!p.is_single_design()) notes.push_back(p.as_sentence_start(p.design_name(*p.best_design())));
  if (p.counts_service_hours()) notes.push_back(p.i18n("Counting all hours", "모든 시간 기준"));
  return share_bars_chart(p.i18n, p.i18n("Downtime by cause", "원인별 중단 시간"),
                          join(notes, ". "), causes);
}

}  // namespace nines::report::purchase
