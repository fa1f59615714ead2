#include "studies/report/run/measure_tables.hpp"

#include <algorithm>
#include <array>
#include <cmath>

#include "engine/base/lists.hpp"

namespace nines::report {
namespace {

/// A reader wants to know that these did not happen, and how often they still might.
constexpr std::array kMeasuresShownIfZero{
    "downtime_per_year_s", "outages_per_year",       "degraded_per_year_s", "stale_reads_per_year",
    "failovers_per_year",  "lost_sessions_per_year", "losses_per_year",     "data_losses_per_year"};
constexpr std::array kAlarmingMeasures{"split_brain_per_year_s", "data_losses_per_year"};

bool is_per_period(const Measure& measure) {
  return measure.kind == Measure::Kind::count_per_year ||
         measure.kind == Measure::Kind::time_per_year ||
         measure.kind == Measure::Kind::money_per_year;
}

EstimateCells measure_cells(const Localiser& i18n, const Measure& measure, const Estimate& e) {
  if (measure.key == "nines") return nines_cells(i18n, e);
  return measure.kind == Measure::Kind::share && measure.more_is_better
             ? success_share_cells(i18n, e)
             : estimate_cells(i18n, e, measure.kind);
}

}  // namespace

MeasureTables::MeasureTables(const DetailsContext& context)
    : context_(context),
      i18n_(context.i18n),
      means_{{{i18n_("Measure"), Table::Align::left}, {i18n_("Mean")}, context.interval_column()}},
      percentiles_{{{i18n_("Distribution of"), Table::Align::left},
                    {i18n_("Median")},
                    {i18n_("95th percentile")},
                    {i18n_("99th percentile")},
                    {i18n_("Largest seen")}}} {}

void MeasureTables::add(const Measure& measure, const MeasureFieldPointers& fields) {
  const std::optional<Estimate> mean = fields.estimate();
  if (mean &&
      (mean->value > 0 || measure.more_is_better || contains(kMeasuresShownIfZero, measure.key))) {
    add_row(label_with_period(measure), measure_cells(i18n_, measure, *mean),
            mean->value > 0 && contains(kAlarmingMeasures, measure.key) ? Tone::bad : Tone::plain);
  }
  if (fields.state == MeasureFieldPointers::State::estimated) add_percentiles(measure, fields);
}

void MeasureTables::add(const MeasureEstimate& measured) {
  constexpr std::size_t kMaxComponents = 3;
  const Measure& measure = *measured.measure;
  add_row(label_with_period(measure), measure_cells(i18n_, measure, measured.estimate));
  std::vector<std::string> parts;
  for (const auto& [name, share] : measured.by_component) {
    if (!(share.value > 0)) break;
    parts.push_back(strip_failure_domain_prefix(name) + " " +
                    estimate_cells(i18n_, share, Measure::Kind::share).value);
  }
  remark_on(measure.key, i18n_.join_names(parts, kMaxComponents));
}

void MeasureTables::add_row(std::string label, EstimateCells cells, Tone tone) {
  means_.rows.push_back({{std::move(label),
                          {std::move(cells.value), tone},
                          {std::move(cells.interval), Tone::faint}}});
}

void MeasureTables::remark_on(std::string_view key, Text text) {
  remarks_.push_back({i18n_.in_context("measure")(find_measure(key)->label), std::move(text)});
}

void MeasureTables::add_remarks(const LabelledLines& lines) { append(remarks_, lines); }

Section MeasureTables::to_section(std::string title, std::string note) const {
  Section section{std::move(title), std::move(note)};
  section.add(means_).add(percentiles_).add(remarks_);
  return section;
}

std::string MeasureTables::label_with_period(const Measure& measure) const {
  const std::string label = i18n_.in_context("measure")(measure.label);
  return is_per_period(measure) ? context_.per_period(label) : label;
}

void MeasureTables::add_percentiles(const Measure& measure, const MeasureFieldPointers& fields) {
  // A very rare event can lift the mean above the largest value that was recorded.
  double largest = fields.max_or_fixed_value != nullptr ? *fields.max_or_fixed_value : 0.0;
  if (measure.kind == Measure::Kind::count_per_year && largest > 0) {
    remark_on(measure.key, i18n_("up to {} in one incident", format_number(largest)));
    largest = 0.0;
  } else if (fields.mean != nullptr && largest < (1.0 - 1e-6) * fields.mean->value) {
    largest = 0.0;
  }
  const Quantiles q = fields.quantiles != nullptr ? *fields.quantiles : Quantiles();
  if (std::max(q.p99.value, largest) <= 1.001 * q.p50.value && std::isfinite(q.p50.value))
    return;  // it does not vary
  Table::Row row{{label_with_period(measure)}};
  if (is_per_period(measure) && !context_.report.has_one_year_runs() &&
      !context_.estimates.rate_basis.is_per_run)
    row.cells.front().note = i18n_("of a run, scaled");
  for (const Estimate& quantile : {q.p50, q.p95, q.p99})
    row.cells.emplace_back(q.p99.value > 0 ? value_or_interval(i18n_, quantile, measure.kind) : "");
  if (largest > 0)
    row.cells.emplace_back(estimate_cells(i18n_, {largest, largest, largest}, measure.kind).value);
  percentiles_.rows.push_back(std::move(row));
}

}  // namespace nines::report
