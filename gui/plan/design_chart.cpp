#include "gui/plan/design_chart.hpp"

#include <algorithm>
#include <cmath>
#include <vector>

#include "gui/charts/chart.hpp"
#include "gui/plan/planning_text.hpp"
#include "gui/plan/purchase_summary.hpp"
#include "gui/style/formatting.hpp"

namespace nines::gui {
namespace {

using report::purchase::PurchaseReportFormatter;

constexpr PaintedPage::TextStyle kSmallLabelStyle{FontSize::caption, &Theme::muted_text};
constexpr double kMarkerSize = 18.0;

/// Maps cost to the x axis (linear) and downtime to the y axis (logarithmic), and draws the axes.
class CostDowntimeAxes {
 public:
  CostDowntimeAxes(const PurchaseAnalysis& purchase, const QRectF& box) : box_(box) {
    double min_downtime_s = HUGE_VAL;
    double max_downtime_s = 0.0;
    const auto include = [&](double downtime_s) {
      min_downtime_s = std::min(min_downtime_s, downtime_s);
      max_downtime_s = std::max(max_downtime_s, downtime_s);
    };
    for (const CandidateDesign& design : purchase.designs) {
      if (!design.has_estimates()) continue;
      include(design.downtime_per_year_s.value);
      min_cost_ = std::min(min_cost_, design.costs.spending_excluding_losses());
      max_cost_ = std::max(max_cost_, design.costs.spending_excluding_losses());
    }
    if (purchase.yearly_downtime_budget_s) include(*purchase.yearly_downtime_budget_s);
    min_downtime_s_ = std::max(1.0, min_downtime_s) / 2;
    max_downtime_s_ = std::max(1.0, max_downtime_s) * 2;
    const double margin = 0.08 * std::max({max_cost_ - min_cost_, 0.1 * max_cost_, 10.0});
    min_cost_ -= margin;
    max_cost_ += margin;
  }

  double cost_to_x(double cost) const {
    return box_.left() + box_.width() * (cost - min_cost_) / (max_cost_ - min_cost_);
  }
  double downtime_to_y(double downtime_s) const {
    const double log_ratio =
        std::log(std::clamp(downtime_s, min_downtime_s_, max_downtime_s_) / min_downtime_s_);
    return box_.bottom() - box_.height() * log_ratio / std::log(max_downtime_s_ / min_downtime_s_);
  }

  void add_axes(PaintedPage& page) const {
    constexpr double kMinTickDistance = 32.0;
    for (const double tick_s :
         round_logarithmic_ticks(DisplayUnit::duration, min_downtime_s_, max_downtime_s_,
                                 static_cast<int>(box_.height() / kMinTickDistance))) {
      const double y = downtime_to_y(tick_s);
      page.add_horizontal_rule({box_.left(), y}, box_.width());
      page.add_text(format_tick(tick_s, DisplayUnit::duration),
                    {FontSize::caption, &Theme::muted_text, FontWeight::normal, Qt::AlignRight},
                    {0, y - 8}, box_.left() - kSpacing);
    }
    page.add_filled_rect({box_.bottomLeft(), QSizeF(box_.width(), 1)}, page.theme().border);
    const double label_width =
        24 + PaintedPage::text_width(format_rounded_integer(max_cost_), kSmallLabelStyle);
    for (const double cost :
         round_ticks(DisplayUnit::number, std::max(0.0, min_cost_), max_cost_,
                     std::max(2, static_cast<int>(box_.width() / label_width)))) {
      const double x = cost_to_x(cost);
      if (x + label_width / 2 - kSpacing > page.width()) break;
      page.add_filled_rect({x, box_.bottom(), 1, 4}, page.theme().border);
      page.add_text(format_rounded_integer(cost),
                    {FontSize::caption, &Theme::muted_text, FontWeight::normal, Qt::AlignHCenter},
                    {x - label_width / 2, box_.bottom() + 4}, label_width);
    }
  }

 private:
  QRectF box_;
  double min_cost_ = HUGE_VAL;
  double max_cost_ = 0.0;
  double min_downtime_s_ = 1.0;
  double max_downtime_s_ = 1.0;
};

void add_design_marker(PaintedPage& page, const PurchaseReportFormatter& formatter,
                       const CandidateDesign& design, const QRectF& box) {
  const Theme& theme = page.theme();
  const bool is_chosen = &design == formatter.best_design() && formatter.has_conclusive_choice();
  const bool misses = design.compliance == ObjectiveCompliance::misses;
  const QColor color = is_chosen ? theme.accent : misses ? theme.bad : theme.muted_text;
  const QBrush fill = design.compliance == ObjectiveCompliance::meets ? QBrush(color) : QBrush();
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

/// Puts labels beside marks, where they cover neither a mark nor another label.
class MarkLabelPlacer {
 public:
  MarkLabelPlacer(PaintedPage& page, const QRectF& area) : page_(page), area_(area) {}

  void reserve(const QRectF& box) { occupied_.push_back(box); }

  void add_mark(QPointF center) {
    marks_.push_back(center);
    reserve({center - QPointF(5, 5), QSizeF(10, 10)});
  }

  /// Returns false, and adds nothing, if there is no room.
  bool add_label(const QString& text, const PaintedPage::TextStyle& style, QPointF mark) {
    constexpr double kMaxWidth = 190.0;
    constexpr double kGap = 14.0;
    const QSizeF size =
        PaintedPage(page_.theme(), kMaxWidth).add_text(text, style, {}, kMaxWidth).size();
    const double w = size.width();
    const double h = size.height();
    for (const QPointF offset :
         {QPointF(kGap, -h / 2), QPointF(-kGap - w, -h / 2), QPointF(-w / 2, -kGap - h),
          QPointF(-w / 2, kGap), QPointF(kGap - w, -kGap - h), QPointF(-kGap, -kGap - h),
          QPointF(kGap / 2, -h - kGap / 2), QPointF(kGap / 2, kGap / 2),
          QPointF(-w - kGap / 2, kGap / 2), QPointF(-w - kGap / 2, -h - kGap / 2)}) {
      const QRectF box(mark + offset, size);
      const auto is_covered = [&](const QRectF& other) { return other.intersects(box); };
      if (!area_.contains(box) || std::ranges::any_of(occupied_, is_covered)) continue;
      // A label that is as close to another mark would seem to name that one.
      const QRectF nearby = box.adjusted(-kGap, -kGap, kGap, kGap);
      const auto is_rival = [&](QPointF other) {
        return QLineF(other, mark).length() > kGap / 2 && nearby.contains(other);
      };
      if (std::ranges::any_of(marks_, is_rival)) continue;
      reserve(box.adjusted(-2, 0, 2, 0));
      page_.add_custom_drawing(box,
                               [box, color = page_.theme().panel_background](QPainter& painter) {
                                 painter.fillRect(box, color);  // hides the grid lines
                               });
      page_.add_text(text, style, box.topLeft(), kMaxWidth);
      return true;
    }
    return false;
  }

 private:
  PaintedPage& page_;
  QRectF area_;
  std::vector<QRectF> occupied_;
  std::vector<QPointF> marks_;
};

/// Labels the leading designs, or all of a few, with their names. A design for whose name there is
/// no room gets its number in the table.
void add_design_labels(MarkLabelPlacer& placer, const PurchaseReportFormatter& formatter,
                       std::size_t selected, const std::vector<QPointF>& centers) {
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
    if ((is_leading(i) || ranking.size() <= kMaxNamedDesigns) &&
        placer.add_label(strip_html(formatter.design_name(purchase.designs[i])), style, centers[i]))
      continue;
    const auto number = std::ranges::find(ranking, i) - ranking.begin() + 1;
    placer.add_label(QStringLiteral("#%1").arg(number), style, centers[i]);
  }
}

void add_selection_mark(PaintedPage& page, const CostDowntimeAxes& axes,
                        const CandidateDesign& design, const QRectF& marker) {
  const QPointF center = marker.center();
  const double high_y = axes.downtime_to_y(design.downtime_per_year_s.high);
  page.add_filled_rect(
      {center.x() - 0.5, high_y, 1, axes.downtime_to_y(design.downtime_per_year_s.low) - high_y},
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
  if (formatter.best_design() == nullptr) return;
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
  const QRectF box(56, top, page.width() - 56, std::max(120.0, height - top - 40 - legend_height));
  const CostDowntimeAxes axes(purchase, box);
  axes.add_axes(page);
  MarkLabelPlacer placer(page, box);
  if (purchase.yearly_downtime_budget_s) {
    const QRectF line(box.left(), axes.downtime_to_y(*purchase.yearly_downtime_budget_s) - 1,
                      box.width(), 2);
    page.add_filled_rect(line, page.theme().bad);
    placer.reserve(line);
  }
  std::vector<QPointF> centers;
  for (const CandidateDesign& design : purchase.designs) {
    centers.emplace_back(axes.cost_to_x(design.costs.spending_excluding_losses()),
                         axes.downtime_to_y(design.downtime_per_year_s.value));
    if (design.has_estimates()) placer.add_mark(centers.back());
  }
  add_design_labels(placer, formatter, selected, centers);
  for (std::size_t i = 0; i < purchase.designs.size(); ++i) {
    const CandidateDesign& design = purchase.designs[i];
    if (!design.has_estimates()) continue;
    const QRectF marker(centers[i] - QPointF(kMarkerSize, kMarkerSize) / 2,
                        QSizeF(kMarkerSize, kMarkerSize));
    if (i == selected) add_selection_mark(page, axes, design, marker);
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
