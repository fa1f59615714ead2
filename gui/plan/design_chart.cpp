#include "gui/plan/design_chart.hpp"

#include <algorithm>
#include <vector>

#include "gui/charts/painted_plot.hpp"
#include "gui/plan/planning_text.hpp"
#include "gui/plan/purchase_summary.hpp"
#include "gui/style/formatting.hpp"

namespace nines::gui {
namespace {

using report::LabelPlacer;
using report::purchase::PurchaseReportFormatter;

constexpr PaintedPage::TextStyle kSmallLabelStyle{FontSize::caption, &Theme::muted_text};
constexpr double kMarkerSize = 18.0;

/// Returns a chart with cost on a linear x axis, and downtime on a logarithmic y axis.
report::Chart cost_and_downtime_axes(const PurchaseAnalysis& purchase) {
  report::Chart chart;
  std::vector<double> costs;
  std::vector<double> downtimes_s;
  for (const CandidateDesign& design : purchase.designs) {
    if (!design.has_estimates()) continue;
    costs.push_back(design.costs.spending_excluding_losses());
    downtimes_s.push_back(design.downtime_per_year_s.value);
  }
  if (const std::optional<double> budget_s = purchase.yearly_downtime_budget_s) {
    downtimes_s.push_back(*budget_s);
    chart.reference_lines.push_back({"", *budget_s});
  }
  const auto [min_cost, max_cost] = std::ranges::minmax(costs);
  const auto [min_s, max_s] = std::ranges::minmax(downtimes_s);
  const double margin = 0.08 * std::max({max_cost - min_cost, 0.1 * max_cost, 50.0});
  chart.x = {.min = std::max(0.0, min_cost - margin), .max = max_cost + margin};
  chart.y = {.unit = DisplayUnit::duration,
             .is_logarithmic = true,
             .min = std::max(1.0, min_s) / 2,
             .max = std::max(1.0, max_s) * 2};
  return chart;
}

void add_design_marker(PaintedPage& page, const PurchaseReportFormatter& formatter,
                       const CandidateDesign& design, const QRectF& box) {
  const Theme& theme = page.theme();
  const bool is_chosen = &design == formatter.best_design() && formatter.has_conclusive_choice();
  const bool misses = design.verdict() == Verdict::missed;
  const QColor color = is_chosen ? theme.accent : misses ? theme.bad : theme.muted_text;
  const QBrush fill = design.verdict() == Verdict::met ? QBrush(color) : QBrush();
  page.add_custom_drawing(box, [=](QPainter& painter) {
    const QPointF center = box.center();
    painter.setPen(QPen(color, 2));
    painter.setBrush(fill);
    if (misses) {
      painter.drawLine(center + QPointF(-4, -4), center + QPointF(4, 4));
      painter.drawLine(center + QPointF(-4, 4), center + QPointF(4, -4));
    } else {
      painter.drawEllipse(center, is_chosen ? 6 : 4, is_chosen ? 6 : 4);
    }
  });
}

/// Returns false, and adds nothing, if there is no room.
bool add_mark_label(PaintedPage& page, LabelPlacer& placer, const QString& text,
                    const PaintedPage::TextStyle& style, Point mark,
                    LabelPlacer::Priority priority) {
  constexpr double kMaxWidth = 190.0;
  const QRectF size = PaintedPage(page.theme(), kMaxWidth).add_text(text, style, {}, kMaxWidth);
  const auto placement = placer.place(mark, size.width(), size.height(), priority);
  if (!placement) return false;
  if (placement->leader_line)
    page.add_filled_rect(to_qrect(*placement->leader_line), page.theme().muted_text);
  const QRectF box = to_qrect(placement->box);
  page.add_custom_drawing(box, [box, color = page.theme().panel_background](QPainter& painter) {
    painter.fillRect(box, color);  // hides the grid lines
  });
  page.add_text(text, style, box.topLeft(), kMaxWidth);
  return true;
}

/// Labels the leading designs, or all of a few, with their names. A design for whose name there is
/// no room gets its number in the table.
void add_design_labels(PaintedPage& page, LabelPlacer& placer,
                       const PurchaseReportFormatter& formatter, std::size_t selected,
                       const std::vector<Point>& centers) {
  constexpr std::size_t kMaxNamedDesigns = 12;
  const PurchaseAnalysis& purchase = formatter.purchase;
  const std::vector<std::size_t> ranking = rank_designs(purchase);
  const auto is_leading = [&](std::size_t i) {
    return i == selected || i == purchase.chosen_or_closest_design_index ||
           i == purchase.runner_up_index;
  };
  std::vector<std::size_t> order = ranking;
  std::stable_partition(order.begin(), order.end(), is_leading);
  for (const std::size_t i : order) {
    if (!purchase.designs[i].has_estimates()) continue;
    const PaintedPage::TextStyle style{FontSize::caption,
                                       is_leading(i) ? &Theme::text : &Theme::muted_text,
                                       i == selected ? FontWeight::bold : FontWeight::normal};
    const auto add_label = [&](const QString& text) {
      return add_mark_label(
          page, placer, text, style, centers[i],
          is_leading(i) ? LabelPlacer::Priority::essential : LabelPlacer::Priority::normal);
    };
    if ((is_leading(i) || ranking.size() <= kMaxNamedDesigns) &&
        add_label(strip_html(formatter.design_name(purchase.designs[i]))))
      continue;
    add_label(QStringLiteral("#%1").arg(std::ranges::find(ranking, i) - ranking.begin() + 1));
  }
}

void add_selection_mark(PaintedPage& page, const report::Plot& plot, const CandidateDesign& design,
                        const QRectF& marker) {
  const QPointF center = marker.center();
  const double high_y = plot.point(0, design.downtime_per_year_s.high).y;
  page.add_filled_rect(
      {center.x() - 0.5, high_y, 1, plot.point(0, design.downtime_per_year_s.low).y - high_y},
      page.theme().text);
  page.add_custom_drawing(marker, [center, color = page.theme().text](QPainter& painter) {
    painter.setPen(QPen(color, 1.5));
    painter.setBrush(Qt::NoBrush);
    painter.drawEllipse(center, 10, 10);
  });
}

}  // namespace

void lay_out_design_chart(PaintedPage& page, double height, const PurchaseAnalysis& purchase,
                          std::size_t selected, const std::function<void(std::size_t)>& on_select) {
  const PurchaseReportFormatter formatter(purchase, ui_language());
  if (formatter.best_design() == nullptr || !formatter.best_design()->has_estimates()) return;
  const QString title =
      purchase.yearly_downtime_budget_s
          ? Planning::tr("Mean downtime per year; the line is the error budget: %1")
                .arg(format_duration(*purchase.yearly_downtime_budget_s))
          : Planning::tr("Mean downtime per year");
  const QString legend =
      Planning::tr("Dot: meets the objectives. Cross: misses them. Ring: inconclusive.");
  const double legend_height = PaintedPage(page.theme(), page.width())
                                   .add_text(legend, kSmallLabelStyle, {}, page.width())
                                   .height();
  const double top = page.add_text(title, kSmallLabelStyle, {}, page.width()).bottom() + 12;
  const Box box{56, top, page.width() - 56, std::max(120.0, height - top - 40 - legend_height)};
  const report::Plot plot =
      add_plot(page, cost_and_downtime_axes(purchase), {box.x, box.y, box.width - 24, box.height});
  LabelPlacer placer(box, 14.0, LabelPlacer::Preference::beside);
  for (const Box& line : plot.reference_lines) placer.reserve({line.x, line.y - 1, line.width, 2});
  std::vector<Point> centers;
  for (const CandidateDesign& design : purchase.designs) {
    centers.push_back(
        plot.point(design.costs.spending_excluding_losses(), design.downtime_per_year_s.value));
    if (design.has_estimates()) placer.add_mark(centers.back());
  }
  add_design_labels(page, placer, formatter, selected, centers);
  for (std::size_t i = 0; i < purchase.designs.size(); ++i) {
    const CandidateDesign& design = purchase.designs[i];
    if (!design.has_estimates()) continue;
    const QRectF marker(centers[i].x - kMarkerSize / 2, centers[i].y - kMarkerSize / 2, kMarkerSize,
                        kMarkerSize);
    if (i == selected) add_selection_mark(page, plot, design, marker);
    add_design_marker(page, formatter, design, marker);
    page.add_hotspot(marker, strip_html(formatter.design_name(design)),
                     [on_select, i] { on_select(i); });
  }
  const double y =
      page.add_text(Planning::tr("%1 spent over %2")
                        .arg(to_qstring(purchase.currency), strip_html(formatter.lifetime_text())),
                    {FontSize::caption, &Theme::muted_text, FontWeight::normal, Qt::AlignRight},
                    {0, box.bottom() + 22}, page.width())
          .bottom();
  page.add_text(legend, kSmallLabelStyle, {0, y}, page.width());
}

}  // namespace nines::gui
