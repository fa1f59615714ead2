// Charts any measure of a study against its factors: as curves, a heat map or a tornado.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "studies/planning/plan/stored_results.hpp"
#include "studies/report/format/localiser.hpp"
#include "studies/report/page/chart.hpp"

namespace nines::report {

enum class SweepChartKind : std::uint8_t { curves, heat_map, tornado };
/// Returns the kinds that suit the study, the best first.
std::vector<SweepChartKind> suitable_chart_kinds(const Study& study);

bool has_numeric_levels(const Factor& factor);
/// True for the key of a measure such as the availability.
bool is_more_better(const std::string& key);

struct SweepView {
  StoredResults::Measure measure;
  SweepChartKind kind = SweepChartKind::curves;
  std::size_t x_factor = 0;
  std::optional<std::size_t> y_factor =
      {};                         ///< the rows of a heat map, or one curve for each level
  std::size_t anchor_design = 0;  ///< gives the levels of the factors on no axis
};

struct SweepChart {
  struct DesignPoint {
    double x = 0.0;
    double y = 0.0;
    std::size_t design = 0;
  };
  Chart chart;
  std::vector<DesignPoint> points = {};
};
/// `values` are those of `view.measure`.
SweepChart make_sweep_chart(const Study& study, StoredResults::Column values, const SweepView& view,
                            Language language);

/// Returns the name of a level, or the mean if it is a distribution.
std::string level_text(const Localiser& i18n, const FactorLevel& level);

/// Returns all measures: those that the study names, then the usual ones, then the rest. A usual
/// measure that no factor changes goes after the others.
std::vector<StoredResults::Measure> measures_by_interest(const StoredResults& results);
/// Returns "shop: downtime a year".
std::string sweep_measure_title(const Localiser& i18n, const StoredResults::Measure& measure);
/// Formats `value` to the digits that the confidence interval of `estimate` supports.
std::string supported_digits_text(const Localiser& i18n, DisplayUnit unit, double value,
                                  const Estimate& estimate);
/// The same, in the unit of `measure`.
std::string sweep_value_text(const Localiser& i18n, const StoredResults::Measure& measure,
                             double value, const Estimate& estimate);
/// Returns one row for each design and measure.
std::string stored_results_csv(const StoredResults& results);

}  // namespace nines::report
