#include "studies/report/charts/study_charts.hpp"

#include <algorithm>
#include <cmath>
#include <numeric>

#include "engine/base/lists.hpp"
#include "studies/report/charts/sweep_charts.hpp"
#include "studies/sweeps/resume.hpp"

namespace nines::report {
namespace {

constexpr std::size_t kMaxChartedChoices = 24;
constexpr std::size_t kMaxChartedDesigns = 2000;
constexpr std::size_t kMaxChartedFactors = 6;
constexpr std::size_t kMaxDesignsWithOwnCharts = 6;

struct ParetoPoint {
  double cost = 0.0;
  Estimate downtime_s;
};

/// Returns the designs that have a cost, the cheapest first.
std::vector<ParetoPoint> pareto_points(const StudyEstimates& estimates, double years) {
  std::vector<ParetoPoint> points;
  for (const EstimatedDesign& design : estimates.designs) {
    if (design.runs == 0 || !design.estimates.costs) continue;
    Estimate worst_s{0.0, 0.0, 0.0};
    for (const ServiceEstimates& s : design.estimates.services) {
      if (!s.parent_service_index && s.downtime_per_year_s.value >= worst_s.value)
        worst_s = s.downtime_per_year_s;
    }
    points.push_back({years * design.estimates.costs->total.value, scaled(worst_s, years)});
  }
  std::ranges::sort(points, {},
                    [](const ParetoPoint& p) { return std::pair(p.cost, p.downtime_s.value); });
  return points;
}

/// Tells for each factor whether changing it alone in `anchor_design` changes the value.
std::vector<bool> factors_with_effect(const Study& study, const StoredResults::Column& values,
                                      std::size_t anchor_design) {
  const auto& anchor = study.designs[anchor_design].level_index_by_factor;
  std::vector<bool> has_effect(anchor.size());
  for (std::size_t d = 0; d < values.size(); ++d) {
    if (!values[d] || values[d]->value == values[anchor_design]->value) continue;
    std::vector<std::size_t> changed;
    for (std::size_t f = 0; f < anchor.size(); ++f) {
      if (study.designs[d].level_index_by_factor[f] != anchor[f]) changed.push_back(f);
    }
    if (changed.size() == 1) has_effect[changed.front()] = true;
  }
  return has_effect;
}

/// Merges the stored blocks of a design again, and returns the first service's estimate over time.
std::vector<ConvergencePoint> stored_convergence(const EstimatedDesign& design,
                                                 const CompiledDesign& compiled,
                                                 const Store& store) {
  Campaign campaign = compiled.campaign;
  campaign.precision_measure = "unavailability";
  std::vector<ConvergencePoint> points;
  RunsSummary so_far;
  std::uint64_t next_check_blocks = 1;
  store.for_each_block(static_cast<std::uint32_t>(design.index), [&](const BlockResult& block) {
    if (block.runs == 0 || so_far.runs == design.runs) return;
    so_far.merge(deserialize_summary(block.serialized_summary));
    if (block.block_index + 1 < next_check_blocks && so_far.runs != design.runs) return;
    next_check_blocks = next_precision_check_block(next_check_blocks);
    const auto runs = static_cast<double>(so_far.runs);
    const Estimate downtime_s =
        estimate_precision_measure(*compiled.system, campaign, so_far, so_far.service(0));
    points.push_back({runs, map_decreasing(downtime_s, [&](double down_s) {
                        return 1.0 - std::min(1.0, down_s * runs / so_far.total_simulated_s);
                      })});
  });
  return points;
}

}  // namespace

std::vector<Chart> make_factor_charts(const Study& study, const StoredResults::Measure& measure,
                                      StoredResults::Column values, std::size_t anchor_design,
                                      Language language) {
  if (study.designs.size() < 2) return {};
  const auto level_count = [&](std::size_t f) { return study.factors[f].levels.size(); };
  const auto is_numeric = [&](std::size_t f) { return has_numeric_levels(study.factors[f]); };
  const std::vector<bool> has_effect = factors_with_effect(study, values, anchor_design);
  std::vector<std::size_t> factors(study.factors.size());
  std::ranges::iota(factors, 0UZ);
  std::ranges::stable_sort(factors, std::greater(), [&](std::size_t f) {
    return std::tuple(has_effect[f], is_numeric(f), level_count(f));
  });
  std::erase_if(factors, [&](std::size_t f) {
    // The tornado chart says all there is to say of two levels.
    return (study.sweep == SweepKind::one_at_a_time && level_count(f) < 3) ||
           (!is_numeric(f) && level_count(f) > kMaxChartedChoices);
  });
  SweepView view{.measure = measure, .anchor_design = anchor_design};
  if (study.sweep != SweepKind::full_factorial) {
    values.resize(std::min(values.size(), kMaxChartedDesigns));
  } else if (factors.size() > 1) {
    view.y_factor = factors[1];
    if (!is_numeric(factors[0]) &&
        level_count(factors[0]) * level_count(factors[1]) > kMaxChartedChoices)
      view.kind = SweepChartKind::heat_map;
    factors.resize(1);
  }
  std::vector<Chart> charts;
  for (const std::size_t factor : first_n(factors, kMaxChartedFactors)) {
    view.x_factor = factor;
    charts.push_back(make_sweep_chart(study, values, view, language).chart);
  }
  return charts;
}

Chart make_pareto_chart(const StudyEstimates& estimates, Language language) {
  const RateReportingPeriod& basis = estimates.designs.front().estimates.rate_basis;
  const std::vector<ParetoPoint> points = pareto_points(estimates, basis.period_years());
  if (points.empty() || points.front().cost == points.back().cost) return {};
  const std::string& currency = std::ranges::find_if(estimates.designs, [](const auto& design) {
                                  return design.estimates.costs.has_value();
                                })->estimates.costs->currency;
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
  const double least = points.front().cost;
  chart.y.is_logarithmic = least > 0 && points.back().cost > 20 * least;
  if (!chart.y.is_logarithmic)
    chart.y.min = std::max(0.0, least - (points.back().cost - least) / 10);
  double min_positive_s = HUGE_VAL;
  for (const ParetoPoint& p : points) {
    if (p.downtime_s.value > 0) min_positive_s = std::min(min_positive_s, p.downtime_s.value);
  }
  // Downtimes span decades, so the axis is logarithmic. Zero downtime is drawn at its left end.
  chart.x.is_logarithmic = std::isfinite(min_positive_s);
  const auto to_x = [&](double down_s) {
    return std::clamp(down_s, chart.x.is_logarithmic ? min_positive_s / 3 : 0.0,
                      basis.period_years() * kYear_s);
  };
  DotAndWhiskerSeries others{"", SeriesColor::muted, {}};
  DotAndWhiskerSeries front{"", SeriesColor::first, {}};
  LineSeries line{"", SeriesColor::first, {}, false, true};
  for (const auto& [cost, e] : points) {
    const bool is_on_front = front.dots.empty() || to_x(e.value) < front.dots.back().value;
    if (is_on_front) line.points.insert(line.points.begin(), {to_x(e.value), cost});
    if (is_on_front || others.dots.size() < kMaxChartedDesigns) {
      (is_on_front ? front : others)
          .dots.push_back({cost, to_x(e.value), to_x(e.low), to_x(e.high)});
    }
  }
  chart.lines = {std::move(line)};
  chart.dot_series = {std::move(others), std::move(front)};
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
    std::vector<std::string> levels;  // in the order of their bars
    const auto add_bar = [&](BarSeries& series, const TornadoBar::BarEnd& end) {
      const Estimate& d = end.difference;
      if (d.value == 0.0) return;
      levels.push_back(end.level_label);
      series.bars.push_back(
          {y - 0.3, y + 0.3, d.value * period_s, d.low * period_s, d.high * period_s});
    };
    add_bar(decreases, bar.low);
    add_bar(increases, bar.high);
    chart.y.categories.push_back(bar.factor_name + (levels.empty() ? "" : ": ") +
                                 join(levels, " / "));
  }
  chart.bar_series = {std::move(decreases), std::move(increases)};
  chart.reference_lines.push_back({"", 0.0, true});
  return chart;
}

std::vector<Chart> make_design_charts(const EstimatedDesign& design, const DesignDriver& merged,
                                      const Store& store, Language language) {
  if (design.index >= kMaxDesignsWithOwnCharts || design.runs == 0) return {};
  const CompiledDesign& compiled = merged.design();
  CampaignResult result;
  result.campaign = compiled.campaign;
  result.outcome = merged.outcome();
  result.estimates = design.estimates;
  for (const CompiledGroup& group : compiled.system->groups)
    result.group_names.push_back(group.name);
  result.convergence = {stored_convergence(design, compiled, store)};
  return without_repeated_breakdowns(make_result_charts(*compiled.topology, result, language, 0));
}

}  // namespace nines::report
