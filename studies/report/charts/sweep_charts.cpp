#include "studies/report/charts/sweep_charts.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <map>

#include "engine/base/lists.hpp"
#include "studies/report/format/text.hpp"
#include "studies/simulation/estimate/rows.hpp"
#include "studies/sweeps/study_estimates.hpp"
#include "topologies/language/distribution_parser.hpp"
#include "topologies/language/quantity.hpp"

namespace nines::report {
namespace {

using SweepMeasure = StoredResults::Measure;
constexpr std::size_t kMaxCurves = 8;  // four colours, solid and dashed
constexpr double kMinSpanOfLogarithmicAxis = 50.0;
constexpr double kMinSpanOfLogarithmicLevels = 15.0;  // such levels usually grow by a factor
constexpr std::array<std::pair<const char*, const char*>, 8> kUsualMeasures{
    {{"downtime_per_year_s", "downtime a year"},
     {"lost_writes_per_year", "lost writes a year"},
     {"failed_requests_per_year", "failed requests a year"},
     {"cost_per_year", "cost a year"},
     {"outages_per_year", "outages a year"},
     {"response_time_s", "response time"},
     {"data_losses_per_year", "total data losses a year"},
     {"availability", "availability"}}};

bool is_share_that_is_met(const std::string& key) {
  return key.ends_with("_met") || key == "no_outage_probability" ||
         key.starts_with("availability") || key == "request_availability";
}

DisplayUnit unit_of_measure(const std::string& key) {
  if (is_share_that_is_met(key)) return DisplayUnit::percent;
  const bool is_time = (key.ends_with("_s") && !key.ends_with("_per_s")) || key.contains("_s_p");
  return is_time ? DisplayUnit::duration : DisplayUnit::number;
}

std::pair<double, double> range_of_values(const StoredResults::Column& column) {
  std::pair range(HUGE_VAL, -HUGE_VAL);
  for (const std::optional<Estimate>& e : column) {
    if (e && std::isfinite(e->value))
      range = {std::min(range.first, e->value), std::max(range.second, e->value)};
  }
  return range;
}

ChartAxis axis_of_levels(const Factor& factor) {
  ChartAxis axis{factor.display_name()};
  for (const FactorLevel& level : factor.levels) axis.categories.push_back(level.display_name());
  return axis;
}

/// Returns the number of a level, or the mean of a distribution.
std::optional<double> value_of_level(const FactorLevel& level) {
  if (level.numeric_value || !level.label.ends_with(')')) return level.numeric_value;
  const auto no_file = [](const std::string&, Message&) { return std::optional<std::string>(); };
  const DistributionPtr distribution = parse_distribution(level.label, no_file).distribution;
  return distribution ? std::optional(distribution->mean()) : std::nullopt;
}

/// The axis of a factor whose levels are numbers, in the unit in which the user wrote them.
struct FactorAxis {
  explicit FactorAxis(const Factor& factor) : axis{factor.display_name()} {
    std::map<double, std::string> label_by_value;
    for (const FactorLevel& level : factor.levels) {
      if (const auto value = value_of_level(level)) label_by_value[*value] = level.label;
    }
    if (label_by_value.empty()) return;
    const double first = label_by_value.begin()->first;
    const auto& [last, label] = *label_by_value.rbegin();
    const std::string unit = label.substr(number_prefix_length(label));
    const double number =
        parse_number(label.substr(0, label.size() - unit.size())).value.value_or(0);
    axis.is_logarithmic = first > 0 && last > kMinSpanOfLogarithmicLevels * first;
    if (label.ends_with('%')) {
      axis.unit = DisplayUnit::percent;
    } else if (label.ends_with(')') ||
               (!unit.empty() && parse_quantity(label, Dimension::duration).value)) {
      axis.unit = DisplayUnit::duration;
    } else if (!unit.empty() && !factor.counts_members && number > 0) {
      axis.title += " (" + unit.substr(unit.starts_with(' ') ? 1 : 0) + ")";
      scale = number / last;
    } else if (last - first < 12 && std::ranges::all_of(label_by_value, [](const auto& level) {
                 return level.first == std::floor(level.first);
               })) {
      // A few whole numbers, such as counts of servers, get no ticks between them.
      for (int i = 0; i <= last - first; ++i) axis.categories.push_back(format_number(first + i));
      axis.is_logarithmic = false;
      origin = first;
    }
  }
  double position_of(const FactorLevel& level) const {
    return scale * *value_of_level(level) - origin;
  }

  ChartAxis axis;
  double scale = 1.0;
  double origin = 0.0;
};

class SweepChartBuilder {
 public:
  SweepChartBuilder(const Study& study, StoredResults::Column values, const SweepView& view,
                    Language language)
      : study_(study), view_(view), i18n_(language), values_(std::move(values)) {
    for (std::size_t d = 0; d < values_.size(); ++d) {
      if (values_[d] && (!std::isfinite(values_[d]->value) || !is_in_slice(d))) values_[d].reset();
    }
    std::tie(least_, most_) = range_of_values(values_);
    value_axis_ = {.unit = unit_of_measure(view.measure.key),
                   .is_logarithmic = least_ > 0 && most_ > kMinSpanOfLogarithmicAxis * least_};
    if (!value_axis_.is_logarithmic && value_axis_.unit != DisplayUnit::percent)
      value_axis_.min = 0.0;
  }

  SweepChart build() {
    chart().file_stem = view_.measure.key;
    chart().title = sweep_measure_title(i18n_, view_.measure);
    if (view_.kind == SweepChartKind::tornado) {
      add_tornado();
    } else if (view_.kind == SweepChartKind::heat_map && view_.y_factor) {
      add_heat_map();
    } else if (!study_.factors.empty() && has_numeric_levels(study_.factors[view_.x_factor])) {
      add_curves();
    } else {
      add_dots();
    }
    for (std::size_t f = 0; f < study_.factors.size(); ++f) {
      if (is_held(f)) chart().subtitle += "; " + setting_text(f, *level(view_.anchor_design, f));
    }
    return std::move(result_);
  }

 private:
  Chart& chart() { return result_.chart; }
  std::optional<std::size_t> level(std::size_t design, std::size_t factor) const {
    return study_.designs[design].level_index_by_factor[factor];
  }
  std::string setting_text(std::size_t factor, std::size_t level_index) const {
    const Factor& varied = study_.factors[factor];
    return varied.display_name() + " = " + varied.levels[level_index].display_name();
  }
  bool is_held(std::size_t factor) const {
    return study_.sweep == SweepKind::full_factorial && factor != view_.x_factor &&
           factor != view_.y_factor;
  }
  bool is_in_slice(std::size_t design) const {
    for (std::size_t f = 0; f < study_.factors.size() && view_.kind != SweepChartKind::tornado;
         ++f) {
      if (is_held(f) ? level(design, f) != level(view_.anchor_design, f)
                     : f == view_.x_factor && !level(design, f))
        return false;
    }
    return true;
  }
  /// Returns the estimate with limits that the axis can show.
  Estimate plotted(std::size_t design) const {
    const Estimate& e = *values_[design];
    return {e.value, std::max(e.low, value_axis_.is_logarithmic ? least_ / 3 : 0.0),
            std::min(e.high, 3 * most_)};
  }
  std::string value_text(std::size_t design) const {
    return sweep_value_text(i18n_, view_.measure, values_[design]->value, *values_[design]);
  }
  std::string interval_note() const {
    return i18n_("with {} confidence intervals", i18n_.exact_percent(study_.campaign.confidence));
  }

  void add_curves() {
    const Factor& factor = study_.factors[view_.x_factor];
    const FactorAxis x_axis(factor);
    chart().x = x_axis.axis;
    chart().y = value_axis_;
    const bool is_scatter =
        study_.sweep == SweepKind::latin_hypercube || study_.sweep == SweepKind::table;
    chart().subtitle = is_scatter ? i18n_("the other factors vary too") : interval_note();
    std::map<std::size_t, std::multimap<double, std::size_t>> curves;
    const std::size_t stride =
        view_.y_factor ? 1 + (study_.factors[*view_.y_factor].levels.size() - 1) / kMaxCurves : 1;
    for (std::size_t d = 0; d < values_.size(); ++d) {
      const std::size_t curve = view_.y_factor ? *level(d, *view_.y_factor) : 0;
      if (values_[d] && curve % stride == 0)
        curves[curve].emplace(x_axis.position_of(factor.levels[*level(d, view_.x_factor)]), d);
    }
    for (const auto& [curve, designs] : curves) {
      const auto color = static_cast<SeriesColor>(curve / stride % 4);
      LineSeries line{view_.y_factor ? setting_text(*view_.y_factor, curve) : "",
                      color,
                      {},
                      curve / stride >= 4};
      BandSeries band{color, {}};
      DotAndWhiskerSeries dots{"", color, {}};
      for (const auto& [x, d] : designs) {
        const Estimate e = plotted(d);
        line.points.push_back({x, e.value});
        band.ranges.push_back({x, e.low, e.high});
        dots.dots.push_back({e.value, x, x, x});
        result_.points.push_back({x, e.value, d});
      }
      chart().dot_series.push_back(std::move(dots));
      if (is_scatter) continue;
      chart().lines.push_back(std::move(line));
      chart().bands.push_back(std::move(band));
    }
  }

  /// Choices have no order, so no line joins them.
  void add_dots() {
    chart().x = value_axis_;
    chart().subtitle = interval_note();
    DotAndWhiskerSeries& dots = chart().dot_series.emplace_back();
    std::vector<std::string>& rows = chart().y.categories;
    for (std::size_t d = 0; d < values_.size(); ++d) {
      if (!values_[d]) continue;
      const auto name_in = [&](std::size_t f) {
        return study_.factors[f].levels[*level(d, f)].display_name();
      };
      std::string name = study_.factors.empty() ? study_.name : name_in(view_.x_factor);
      if (view_.y_factor) name += ", " + name_in(*view_.y_factor);
      add_unique(rows, name);
      const auto y = static_cast<double>(std::ranges::find(rows, name) - rows.begin());
      const Estimate e = plotted(d);
      dots.dots.push_back({y, e.value, e.low, e.high});
      result_.points.push_back({e.value, y, d});
    }
  }

  void add_heat_map() {
    chart().x = axis_of_levels(study_.factors[view_.x_factor]);
    chart().y = axis_of_levels(study_.factors[*view_.y_factor]);
    const auto scaled = [&](double value) {
      return value_axis_.is_logarithmic ? std::log(value) : value;
    };
    for (std::size_t d = 0; d < values_.size(); ++d) {
      if (!values_[d]) continue;
      const double value = values_[d]->value;
      const double heat =
          most_ > least_ ? std::fabs(scaled(value) -
                                     scaled(is_more_better(view_.measure.key) ? most_ : least_)) /
                               (scaled(most_) - scaled(least_))
                         : 0.0;
      const auto x = static_cast<double>(*level(d, view_.x_factor));
      const auto y = static_cast<double>(*level(d, *view_.y_factor));
      chart().cells.push_back({x, y, value, heat, value_text(d)});
      result_.points.push_back({x, y, d});
    }
    if (chart().cells.empty()) return;
    const auto [least, most] = std::ranges::minmax(chart().cells, {}, &HeatCell::value);
    chart().subtitle = i18n_("from {} to {}; a stronger colour is worse", least.label, most.label);
  }

  void add_tornado() {
    if (!values_.front()) return;
    const auto change = [&](std::size_t design) {
      return values_[design]->value - values_.front()->value;
    };
    std::vector<std::array<std::size_t, 3>> rows;  // the factor, and its lowest and highest design
    for (std::size_t f = 0; f < study_.factors.size(); ++f) {
      auto& [factor, lowest, highest] = rows.emplace_back(std::array<std::size_t, 3>{f, 0, 0});
      for (std::size_t d = 0; d < values_.size(); ++d) {
        if (values_[d] && level(d, f) && change(d) < change(lowest)) lowest = d;
        if (values_[d] && level(d, f) && change(d) > change(highest)) highest = d;
      }
    }
    std::ranges::stable_sort(rows, {},
                             [&](const auto& row) { return change(row[1]) - change(row[2]); });
    chart().subtitle = i18n_("change from {}, with one factor varied at a time", value_text(0));
    chart().x.unit = value_axis_.unit;
    chart().reference_lines.push_back({"", 0.0, true});
    chart().bar_series = {{"", SeriesColor::first, true, {}}, {"", SeriesColor::second, true, {}}};
    for (const auto& [factor, lowest, highest] : rows) {
      const auto y = static_cast<double>(chart().y.categories.size());
      std::string& category =
          chart().y.categories.emplace_back(study_.factors[factor].display_name());
      for (const std::size_t d : {lowest, highest}) {
        if (d == 0) continue;
        // The levels are named in the order of their bars.
        category += (d == highest && lowest != 0 ? " / " : ": ") +
                    study_.factors[factor].levels[*level(d, factor)].display_name();
        chart()
            .bar_series[(d == lowest) == is_more_better(view_.measure.key) ? 0 : 1]
            .bars.push_back({y - 0.3, y + 0.3, change(d), {}, {}});
        result_.points.push_back({change(d), y, d});
      }
    }
  }

  const Study& study_;
  const SweepView& view_;
  Localiser i18n_;
  StoredResults::Column values_;  ///< of the designs that are shown
  double least_ = 0.0;
  double most_ = 0.0;
  ChartAxis value_axis_;
  SweepChart result_;
};

}  // namespace

std::vector<SweepChartKind> suitable_chart_kinds(const Study& study) {
  using Kind = SweepChartKind;
  if (study.sweep == SweepKind::one_at_a_time) return {Kind::tornado, Kind::curves};
  if (study.sweep == SweepKind::full_factorial && study.factors.size() > 1)
    return {Kind::heat_map, Kind::curves};
  return {Kind::curves};
}

bool has_numeric_levels(const Factor& factor) {
  return std::ranges::all_of(factor.levels,
                             [](const FactorLevel& l) { return value_of_level(l) || l.error; });
}

bool is_more_better(const std::string& key) {
  return is_share_that_is_met(key) || key == "nines" || key.starts_with("time_between") ||
         key.starts_with("time_to_first");
}

SweepChart make_sweep_chart(const Study& study, StoredResults::Column values, const SweepView& view,
                            Language language) {
  return SweepChartBuilder(study, std::move(values), view, language).build();
}

std::string level_text(const Localiser& i18n, const FactorLevel& level) {
  const std::optional<double> value = value_of_level(level);
  return value && !level.numeric_value ? i18n.rough_duration(*value) : level.display_name();
}

std::vector<SweepMeasure> measures_by_interest(const StoredResults& results) {
  std::multimap<std::tuple<bool, bool, bool, std::ptrdiff_t>, SweepMeasure> ranked;
  for (const auto& [measure, column] : results.columns) {
    const auto usual = std::ranges::find(kUsualMeasures, measure.key,
                                         [](const auto& m) { return std::string(m.first); });
    // The few runs of an unfinished design differ from the others by chance.
    StoredResults::Column finished;
    for (std::size_t d = 0; d < column.size(); ++d) {
      if (results.statuses[d] == StoredResults::Status::finished) finished.push_back(column[d]);
    }
    const auto [least, most] = range_of_values(finished);
    ranked.emplace(
        std::tuple(!reports_measure(results.study(), measure.key), usual == kUsualMeasures.end(),
                   !(most > 1.05 * least), usual - kUsualMeasures.begin()),
        measure);
  }
  std::vector<SweepMeasure> measures;
  for (const auto& [rank, measure] : ranked) measures.push_back(measure);
  return measures;
}

std::string sweep_measure_title(const Localiser& i18n, const SweepMeasure& measure) {
  std::string name = measure.key;  // as in the exports and the manual
  for (const auto& [key, label] : kUsualMeasures) {
    if (measure.key == key) name = i18n.in_context("measure")(label);
  }
  return measure.subject.empty() ? name : measure.subject + ": " + name;
}

std::string supported_digits_text(const Localiser& i18n, DisplayUnit unit, double value,
                                  const Estimate& e) {
  const double half_width = std::isfinite(e.high) ? 0.5 * (e.high - e.low) : e.value;
  if (unit == DisplayUnit::duration)
    return half_width > 0 ? i18n.duration_within(value, e.low, e.high) : i18n.duration(value);
  if (unit == DisplayUnit::percent)
    return i18n("{} %", format_percent_digits(value, std::min(10 * half_width, value)));
  if (!(half_width > 0 && value > 0)) return format_number(value);
  const double last_digit = std::pow(10.0, std::floor(std::log10(std::min(half_width, value))));
  return format_number(std::round(value / last_digit) * last_digit);
}

std::string sweep_value_text(const Localiser& i18n, const SweepMeasure& measure, double value,
                             const Estimate& estimate) {
  if (!std::isfinite(value)) return "∞";
  const DisplayUnit unit = unit_of_measure(measure.key);
  if (unit == DisplayUnit::percent && estimate.low == estimate.high)
    return format_percent(i18n, value);
  return supported_digits_text(i18n, unit, value, estimate);
}

std::string stored_results_csv(const StoredResults& results) {
  Json::array_t header{"design"};
  for (const Factor& factor : results.study().factors) header.emplace_back(factor.name);
  for (const char* const name : {"finished", "subject", "measure", "value", "low", "high"})
    header.emplace_back(name);
  if (!results.other_release.empty()) header.emplace_back("simulator");
  std::string out = format_csv_line(header);
  for (std::size_t d = 0; d < results.statuses.size(); ++d) {
    Json::array_t levels{Json(d + 1)};
    for (const std::optional<std::string>& label : level_labels(results.study(), d))
      levels.emplace_back(label.value_or(""));
    levels.emplace_back(results.statuses[d] == StoredResults::Status::finished);
    for (const auto& [measure, column] : results.columns) {
      if (!column[d]) continue;
      Json::array_t cells = levels;
      append(cells, Json::array_t{measure.subject, measure.key, column[d]->value, column[d]->low,
                                  column[d]->high});
      if (!results.other_release.empty()) cells.emplace_back(results.other_release);
      out += format_csv_line(cells);
    }
  }
  return out;
}

}  // namespace nines::report
