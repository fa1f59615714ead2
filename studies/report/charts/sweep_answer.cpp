#include "studies/report/charts/sweep_answer.hpp"

#include <algorithm>
#include <ranges>
#include <vector>

#include <boost/algorithm/string/predicate.hpp>

#include "engine/base/lists.hpp"
#include "studies/report/format/text.hpp"

namespace nines::report {
namespace {

class SweepAnswerWriter {
 public:
  SweepAnswerWriter(const Localiser& i18n, const StoredResults& results, const SweepView& view,
                    const SweepChart& chart)
      : i18n_(i18n), results_(results), view_(view), is_one_curve_(chart.chart.lines.size() == 1) {
    std::vector<SweepChart::DesignPoint> points = chart.points;
    std::ranges::stable_sort(points, {}, &SweepChart::DesignPoint::x);
    for (const SweepChart::DesignPoint& point : points) {
      if (results.statuses[point.design] == StoredResults::Status::finished)
        designs_.push_back(point.design);
    }
  }

  std::string write() const {
    if (designs_.size() < 2) return {};
    const std::string objectives = objectives_sentence();
    return objectives + (objectives.empty() ? "" : " ") + trend_sentence();
  }

 private:
  const Factor& factor() const { return results_.study().factors[view_.x_factor]; }
  const Estimate& value_of(std::size_t design) const {
    return *results_.columns.at(view_.measure)[design];
  }
  std::string value_text(std::size_t design) const {
    return sweep_value_text(i18n_, view_.measure, value_of(design).value, value_of(design));
  }
  std::string level_of(std::size_t design) const {
    const auto& levels = results_.study().designs[design].level_index_by_factor;
    return level_text(i18n_, factor().levels[*levels[view_.x_factor]]);
  }

  /// Returns nullopt if the design has no objectives.
  std::optional<bool> meets_objectives(std::size_t design) const {
    const auto column = results_.columns.find({"", "objectives_met"});
    if (column == results_.columns.end() || !column->second[design]) return std::nullopt;
    return column->second[design]->value == 1.0;
  }

  std::string objectives_sentence() const {
    if (!meets_objectives(designs_.front()).has_value()) return {};
    const auto is_met = [&](std::size_t design) { return meets_objectives(design) == true; };
    const auto met = designs_ | std::views::filter(is_met) | std::ranges::to<std::vector>();
    if (met.empty()) return i18n_("None of these designs is shown to meet the objectives.");
    if (met.size() == designs_.size()) return i18n_("All of these designs meet the objectives.");
    if (is_one_curve_ && boost::ends_with(designs_, met)) {
      return i18n_("The objectives are met if {0} is {1} or more.", factor().display_name(),
                   level_of(met.front()));
    }
    if (is_one_curve_ && boost::starts_with(designs_, met)) {
      return i18n_("The objectives are met if {0} is {1} or less.", factor().display_name(),
                   level_of(met.back()));
    }
    std::vector<std::string> names;
    for (const std::size_t design : met) names.push_back(results_.study().design_title(design));
    return i18n_("The objectives are met by: {}.", i18n_.join_names(names, 2));
  }

  std::string trend_sentence() const {
    const std::string title = sweep_measure_title(i18n_, view_.measure);
    auto [best, worst] =
        std::ranges::minmax(designs_, {}, [&](std::size_t d) { return value_of(d).value; });
    if (value_of(best).high >= value_of(worst).low)
      return i18n_("{0} is about {1} throughout.", title, value_text(best));
    if (is_more_better(view_.measure.key)) std::swap(best, worst);
    if (!is_one_curve_) {
      return i18n_("{0} is best, {1}, with {2}.", title, value_text(best),
                   results_.study().design_title(best));
    }
    const std::size_t first = designs_.front();
    const std::size_t last = designs_.back();
    std::string text =
        i18n_("{0} goes from {1} to {2} as {3} goes from {4} to {5}.", title, value_text(first),
              value_text(last), factor().display_name(), level_of(first), level_of(last));
    const auto is_clearly_worse = [&](std::size_t d) {
      return value_of(d).low > value_of(best).high || value_of(d).high < value_of(best).low;
    };
    if (!is_clearly_worse(first) || !is_clearly_worse(last)) return text;
    return text + " " + i18n_("It is best, {0}, at {1}.", value_text(best), level_of(best));
  }

  const Localiser& i18n_;
  const StoredResults& results_;
  const SweepView& view_;
  bool is_one_curve_;
  std::vector<std::size_t> designs_;  ///< the finished ones, from left to right
};

}  // namespace

std::string sweep_answer(const Localiser& i18n, const StoredResults& results, const SweepView& view,
                         const SweepChart& chart) {
  return SweepAnswerWriter(i18n, results, view, chart).write();
}

}  // namespace nines::report
