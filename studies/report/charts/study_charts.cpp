#include "studies/report/charts/study_charts.hpp"

#include <algorithm>
#include <cmath>

namespace nines::report {

Chart make_pareto_chart(const std::vector<ParetoPoint>& points, const std::string& currency,
                        const RateReportingPeriod& basis, Language language) {
  const Localiser i18n(language);
  Chart chart;
  chart.file_stem = "pareto";
  chart.title = i18n("Cost versus downtime");
  chart.subtitle = i18n(
      "the line is the Pareto front: no other design is estimated to be both cheaper and more "
      "available");
  chart.x.title = basis.is_per_run ? i18n("downtime per run") : i18n("downtime per year");
  chart.x.unit = DisplayUnit::duration;
  chart.y.title = basis.is_per_run ? i18n("{} per run", currency) : i18n("{} per year", currency);
  double min_positive_s = 0.0;
  for (const ParetoPoint& p : points) {
    const double value = p.downtime_per_year_s.value;
    if (value > 0 && (min_positive_s == 0.0 || value < min_positive_s)) min_positive_s = value;
  }
  // Downtimes span decades, so the axis is logarithmic. Zero downtime is drawn at its left end.
  chart.x.is_logarithmic = min_positive_s > 0;
  const double floor_s = min_positive_s / 3.0;
  const double years = basis.period_years();
  const auto to_x = [&](double value) { return years * std::max(floor_s, value); };
  DotAndWhiskerSeries others{"", SeriesColor::muted, {}};
  DotAndWhiskerSeries front{"", SeriesColor::first, {}};
  DotAndWhiskerSeries chosen{"", SeriesColor::good, {}};
  std::vector<LineSeries::Point> front_points;
  for (const ParetoPoint& p : points) {
    const Estimate& e = p.downtime_per_year_s;
    DotAndWhiskerSeries& dots = p.is_chosen ? chosen : p.is_on_pareto_front ? front : others;
    const double cost = years * p.cost_per_year;
    dots.dots.push_back({cost, to_x(e.value), to_x(e.low), to_x(std::min(e.high, kYear_s))});
    if (p.is_on_pareto_front) front_points.push_back({to_x(e.value), cost});
  }
  std::sort(front_points.begin(), front_points.end(),
            [](const LineSeries::Point& a, const LineSeries::Point& b) { return a.x < b.x; });
  chart.lines.push_back({"", SeriesColor::first, std::move(front_points), false, true});
  chart.dot_series = {std::move(others), std::move(front), std::move(chosen)};
  return chart;
}

Chart make_tornado_chart(const std::vector<TornadoBar>& bars, const RateReportingPeriod& basis,
                         Language language) {
  const Localiser i18n(language);
  Chart chart;
  chart.file_stem = "tornado";
  chart.title = i18n("Effect of each factor on downtime");
  chart.subtitle = i18n("factors are varied one at a time from the base design");
  const double period_s = basis.period_years() * kYear_s;
  chart.x.title =
      basis.is_per_run ? i18n("change in downtime per run") : i18n("change in downtime per year");
  chart.x.unit = DisplayUnit::duration;
  BarSeries decreases{"", SeriesColor::good, true, {}};
  BarSeries increases{"", SeriesColor::bad, true, {}};
  for (const TornadoBar& bar : bars) {
    const auto y = static_cast<double>(chart.y.categories.size());
    chart.y.categories.push_back(bar.factor_name);
    const auto add_bar = [&](BarSeries& series, const TornadoBar::BarEnd& end) {
      const Estimate& d = end.difference;
      if (d.value == 0.0) return;
      series.bars.push_back(
          {y - 0.3, y + 0.3, d.value * period_s, d.low * period_s, d.high * period_s});
    };
    add_bar(decreases, bar.low);
    add_bar(increases, bar.high);
  }
  chart.bar_series = {std::move(decreases), std::move(increases)};
  chart.reference_lines.push_back({"", 0.0, true});
  return chart;
}

Comparison to_comparison(const Study& study, const StudyEstimates& estimates,
                         std::size_t max_designs) {
  Comparison comparison;
  for (const EstimatedDesign& design : estimates.designs) {
    if (!design.has_figures() || comparison.designs.size() == max_designs) continue;
    ComparedDesign& compared = comparison.designs.emplace_back();
    compared.name = study.design_label(design.index);
    compared.estimates = design.estimates;
    compared.differences = design.differences_from_reference;
  }
  return comparison;
}

}  // namespace nines::report
