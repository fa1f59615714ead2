#include "studies/report/study/study_output.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <string_view>

#include <fmt/format.h>

#include "engine/base/lists.hpp"
#include "studies/report/format/cause_label.hpp"
#include "studies/report/format/quantities.hpp"
#include "studies/simulation/estimate/data_loss.hpp"
#include "studies/simulation/estimate/measures.hpp"
#include "studies/simulation/estimate/named_estimates.hpp"

namespace nines::report {
namespace {

constexpr std::size_t kMaxTerminalRows = 60;

std::vector<std::string> column_headers(const OptionalTableColumns& columns,
                                        const RateReportingPeriod& basis) {
  const std::string period = std::string(" ") + basis.label();
  std::vector<std::string> headers{"nines", "downtime" + period, "confidence interval",
                                   "outages" + period};
  if (columns.has_lost_writes) headers.push_back("lost writes" + period);
  if (!columns.currency.empty()) headers.push_back(columns.currency + period);
  return headers;
}

/// Marks a confidence interval that may be too narrow because rare outages were undersampled.
constexpr const char* kUndersamplingMark = " !";

/// Returns the default table cells of a service. `estimates` must already be scaled to the period.
std::vector<std::string> default_table_cells(const Estimates& estimates, const ServiceEstimates& s,
                                             const OptionalTableColumns& columns) {
  const Estimate& downtime = s.downtime_per_year_s;
  std::vector<std::string> cells{
      std::isinf(s.nines.low) ? "never down"
      : s.no_downtime_seen    ? "≥ " + fmt::format("{:.2f}", std::min(kMaxNines, s.nines.low))
                              : format_nines(s.nines.value),
      format_duration(downtime.value),
      fmt::format("{} … {}{}", format_duration(downtime.low), format_duration(downtime.high),
                  may_underestimate_downtime(s) ? kUndersamplingMark : ""),
      format_number(s.outages_per_year.value)};
  const bool may_lack_losses = std::ranges::any_of(
      estimates.groups, [](const auto& g) { return !sampling_warnings_of(g).empty(); });
  if (columns.has_lost_writes) {
    cells.push_back(format_number(total_lost_writes(estimates).value_or(Estimate{}).value) +
                    (may_lack_losses ? kUndersamplingMark : ""));
  }
  if (columns.currency.empty()) return cells;
  const std::optional<CostEstimates>& costs = estimates.costs;
  cells.push_back(costs ? format_money(costs->total.value) : "");
  if (costs && ((may_lack_losses && (costs->lost_writes.high > 0 || costs->data_losses)) ||
                (may_underestimate_downtime(s) && costs->downtime.high > 0)))
    cells.back() += kUndersamplingMark;
  return cells;
}

std::vector<std::string> column_headers(const std::vector<std::string>& measures,
                                        const RateReportingPeriod& basis) {
  std::vector<std::string> headers;
  for (const std::string& measure : measures) {
    headers.push_back(
        format_measure_name(basis.is_per_run ? per_run_key(measure).value_or(measure) : measure));
  }
  return headers;
}

/// Returns a table cell per measure: the service's value, else a request class's or a group's.
std::vector<std::string> selected_measure_cells(const std::vector<NamedEstimate>& estimates,
                                                const std::vector<std::string>& measures,
                                                const RateReportingPeriod& basis,
                                                const ServiceEstimates& service) {
  constexpr std::array<std::string_view, 4> kDowntimeMeasures{"unavailability", "availability",
                                                              "nines", "downtime_per_year_s"};
  std::vector<std::string> cells;
  for (const std::string& requested : measures) {
    const std::string measure =
        basis.is_per_run ? per_run_key(requested).value_or(requested) : requested;
    // For a service measure, only a request class of this service may supply the value.
    const bool is_service_measure =
        std::ranges::count(service_measures(), requested, &Measure::key) > 0;
    const NamedEstimate* found = nullptr;
    for (const NamedEstimate& f : estimates) {
      if (f.measure != measure) continue;
      const bool applies =
          !is_service_measure || f.service_or_group.starts_with(service.name + "/");
      if (f.service_or_group == service.name || (found == nullptr && applies)) found = &f;
    }
    if (found == nullptr) {
      cells.emplace_back("–");
      continue;
    }
    const Estimate& e = found->estimate;
    const double half_width = 0.5 * (e.high - e.low);
    std::string cell =
        std::isfinite(e.value) ? format_measure_value(measure, e.value, half_width) : "no bound";
    if (e.value > 0 && std::isfinite(half_width)) {
      cell += half_width > e.value ? std::string(" ±>100 %")
              : 200.0 * half_width < e.value
                  ? std::string(" ±<1 %")
                  : fmt::format(" ±{:.0f} %", 100.0 * half_width / e.value);
    }
    cells.push_back(cell +
                    (contains(kDowntimeMeasures, requested) && may_underestimate_downtime(service)
                         ? kUndersamplingMark
                         : ""));
  }
  return cells;
}

/// Returns the footnote on confidence intervals that may be too narrow, naming the undersampled
/// causes. Returns "" if there is no such interval.
template <class Designs>
std::string undersampling_footnote(const Designs& designs, const std::string& service,
                                   const AnsiStyle& style) {
  constexpr std::size_t kMaxCausesNamed = 3;
  std::vector<std::string> undersampled;
  bool any_narrow = false;
  const auto add = [&](const std::vector<SamplingWarning>& warnings, const char* prefix) {
    for (const SamplingWarning& warning : warnings) {
      any_narrow = true;
      if (warning.reason == SamplingWarning::Reason::check_skipped) continue;
      const std::string name = prefix + format_outage_cause(warning.causes);
      const auto is_same_cause = [&](const std::string& listed) {
        return listed.starts_with(name + ",");
      };
      if (std::ranges::any_of(undersampled, is_same_cause)) continue;
      undersampled.push_back(fmt::format("{}, once in {}", name,
                                         format_duration(warning.mean_time_between_occurrences_s)));
    }
  };
  for (const auto& design : designs) {
    for (const ServiceEstimates& s : design.estimates.services) {
      if (s.parent_service_index || (!service.empty() && s.name != service)) continue;
      any_narrow = any_narrow || may_underestimate_downtime(s);
      add(s.warnings, "");
    }
    for (const GroupEstimates& group : design.estimates.groups)
      add(sampling_warnings_of(group), "data loss from ");
  }
  if (!any_narrow) return {};
  std::string out = "  " + style.warning(kUndersamplingNote) + "\n";
  for (const std::string& cause : first_n(undersampled, kMaxCausesNamed)) {
    out += "    " + style.warning("rarely sampled: " + cause) + "\n";
  }
  return out;
}

/// Reports the variance reduction from common random numbers; "" if the median is below 1.05.
std::string variance_reduction_text(const std::vector<const DesignDifference*>& differences) {
  std::vector<double> reductions;
  for (const DesignDifference* d : differences) {
    if (d->measure == ComparedMeasure::unavailability && d->variance_reduction) {
      reductions.push_back(*d->variance_reduction);
    }
  }
  if (reductions.empty()) return {};
  std::ranges::sort(reductions);
  if (reductions[reductions.size() / 2] < 1.05) return {};
  const std::string median = fmt::format("{:.3g}", reductions[reductions.size() / 2]);
  const std::string lowest = fmt::format("{:.3g}", reductions.front());
  return fmt::format(
      "All designs were simulated with the same random failures. Independent simulations would "
      "need\n{} times as many runs to measure the downtime differences this precisely{}.\n",
      median, median == lowest ? "" : " (median; lowest " + lowest + ")");
}

}  // namespace

const char* significance_text(const DesignDifference& d) {
  if (d.is_significant())
    return d.difference.value < 0 ? "significantly less" : "significantly more";
  return d.uses_separate_intervals ? "no clear difference; more runs may show one"
                                   : "not significant";
}

std::string format_measure_value(const std::string& measure, double value, double half_width) {
  using Kind = Measure::Kind;
  std::string key = measure.substr(0, measure.find(':'));
  for (const char* const quantile : {"_p50", "_p95", "_p99"}) {
    if (key.ends_with(quantile)) key.resize(key.size() - 4);
  }
  if (const std::size_t at = key.find("_per_run"); at != std::string::npos) {
    key.replace(at, 8, "_per_year");
  }
  const Measure* const definition = find_measure(key);
  // A key with no definition names an objective, whose value is a share.
  switch (definition == nullptr ? Kind::share : definition->kind) {
    case Kind::share:
      return format_percent_digits(value, half_width) + " %";
    case Kind::time:
    case Kind::time_per_year:
      return format_duration(value);
    case Kind::money_per_year:
      return format_money(value);
    case Kind::count_per_year:
    case Kind::amount:
      break;
  }
  return format_number(value);
}

std::string format_measure_name(std::string measure) {
  if (measure.ends_with("_s")) measure.resize(measure.size() - 2);
  if (measure.ends_with("_per_year")) measure.replace(measure.size() - 9, 9, " a year");
  if (measure.ends_with("_per_run")) measure.replace(measure.size() - 8, 8, " a run");
  std::ranges::replace(measure, '_', ' ');
  return measure;
}

std::string TextTable::render(const AnsiStyle& style, std::size_t text_columns) const {
  std::vector<std::size_t> widths;
  for (const auto& row : rows_) {
    widths.resize(std::max(widths.size(), row.size()));
    for (std::size_t c = 0; c < row.size(); ++c)
      widths[c] = std::max(widths[c], display_width(row[c]));
  }
  std::string out;
  for (std::size_t r = 0; r < rows_.size(); ++r) {
    std::string line;
    for (std::size_t c = 0; c < rows_[r].size(); ++c) {
      const std::string& cell = rows_[r][c];
      const std::string pad(widths[c] - display_width(cell), ' ');
      const bool is_last = c + 1 == rows_[r].size();
      line += "  ";
      const bool is_text = c < text_columns || (is_last && rows_[0].back().empty());
      line += is_text ? cell + (is_last ? "" : pad) : pad + cell;
    }
    while (line.ends_with(' ')) line.pop_back();
    out += (r == 0 ? style.faint(line) : line) + "\n";
  }
  return out;
}

const char* study_solution_text(const Study& study) {
  return study.solved_form == DistributionForm::memoryless
             ? "exact steady state, with all times made exponential"
             : "exact steady state";
}

namespace {

std::string study_header_text(const LoadedStudy& loaded, const StudyEstimates& estimates,
                              const AnsiStyle& style) {
  const Study& study = *loaded.study;
  std::vector<const EstimatedDesign*> valid_designs;
  for (const EstimatedDesign& design : estimates.designs) {
    if (design.invalid_reason.empty()) valid_designs.push_back(&design);
  }
  if (valid_designs.empty()) valid_designs.push_back(&estimates.designs.front());
  const auto [fewest_runs, most_runs] =
      std::ranges::minmax(valid_designs, {}, &EstimatedDesign::runs);
  std::string out = style.bold(study.title.empty() ? study.name : study.title) + "\n";
  if (study.solved_form) {
    return out + style.faint(fmt::format(
                     "{} of {} · {}\n\n", format_count(estimates.designs.size(), "design"),
                     loaded.base_topology->topology->name, study_solution_text(study)));
  }
  out += style.faint(fmt::format(
      "{} of {} · {} runs of {} per design · seed {} · {:.4g} % confidence intervals (simulation "
      "error only)\n\n",
      format_count(estimates.designs.size(), "design"), loaded.base_topology->topology->name,
      fewest_runs->runs == most_runs->runs
          ? format_integer(most_runs->runs)
          : format_integer(fewest_runs->runs) + " to " + format_integer(most_runs->runs),
      format_period(study.campaign.horizon_s), study.campaign.seed,
      100.0 * study.campaign.confidence));
  if (const std::string other_releases = estimates.format_other_simulator_versions();
      !other_releases.empty()) {
    const bool are_all_from_others = std::ranges::none_of(
        valid_designs, [](const auto* d) { return d->other_simulator_versions.empty(); });
    out += fmt::format("  {} results were simulated by nines {}.\n\n",
                       are_all_from_others ? "These" : "Some", other_releases);
  }
  if (!study.campaign.precision) return out;
  const auto imprecise_count = static_cast<std::uint64_t>(std::ranges::count_if(
      valid_designs, [](const auto* d) { return d->stop_reason != StopReason::precision; }));
  if (imprecise_count == 0) return out;
  return out +
         style.warning(fmt::format(
             "  {} hit the run limit before reaching a precision of {:.4g} %.",
             format_count(imprecise_count, "design"), 100.0 * *study.campaign.precision)) +
         "\n\n";
}

std::string designs_table_text(const LoadedStudy& loaded, const StudyEstimates& estimates,
                               const std::string& service, const AnsiStyle& style) {
  const Study& study = *loaded.study;
  const OptionalTableColumns columns = optional_columns_needed_by(estimates.designs);
  std::vector<std::string> headers{loaded.base_topology->topology->services.size() > 1 ? service
                                                                                       : "design"};
  for (const Factor& factor : study.factors) headers.push_back(factor.name);
  const RateReportingPeriod& basis = estimates.designs.front().estimates.rate_basis;
  append(headers, study.reported_measures.empty() ? column_headers(columns, basis)
                                                  : column_headers(study.reported_measures, basis));
  TextTable table(headers);
  for (const EstimatedDesign& design : first_n(estimates.designs, kMaxTerminalRows)) {
    std::vector<std::string> cells{fmt::format("{}", design.index + 1)};
    for (const auto& label : level_labels(study, design.index))
      cells.push_back(label.value_or("·"));
    const Estimates scaled = scale_to_period(design.estimates, basis.period_years());
    for (const ServiceEstimates& s : scaled.services) {
      if (s.name != service) continue;
      append(cells, study.reported_measures.empty()
                        ? default_table_cells(scaled, s, columns)
                        : selected_measure_cells(rows_to_export(study, design),
                                                 study.reported_measures, basis, s));
    }
    table.add_row(cells);
  }
  return table.render(style, 1 + study.factors.size()) +
         undersampling_footnote(estimates.designs, service, style) + "\n";
}

std::string factor_effects_text(const Study& study, const StudyEstimates& estimates,
                                const std::string& service, const AnsiStyle& style) {
  constexpr ComparedMeasure kMeasure = ComparedMeasure::unavailability;
  const DesignDifferenceFormatter formatter(estimates.designs.front().estimates.rate_basis);
  TextTable table({"factor", formatter.measure_name(kMeasure) + ": lowest change",
                   "confidence interval", "highest change", "confidence interval"});
  for (const TornadoBar& bar : make_tornado_bars(study, estimates, kMeasure, service)) {
    const auto cell = [&](const TornadoBar::BarEnd& end) {
      return fmt::format("{} ({})", formatter.signed_value_text(kMeasure, end.difference.value),
                         end.level_label);
    };
    const auto interval = [&](const TornadoBar::BarEnd& end) {
      const Estimate& e = end.difference;
      return e.low == e.high ? "" : formatter.interval_text(kMeasure, e);
    };
    table.add_row(
        {bar.factor_name, cell(bar.low), interval(bar.low), cell(bar.high), interval(bar.high)});
  }
  return table.render(style) + "\n";
}

}  // namespace

std::string study_text(const LoadedStudy& loaded, const StudyEstimates& estimates,
                       const AnsiStyle& style) {
  const Study& study = *loaded.study;
  std::string out = study_header_text(loaded, estimates, style);
  const auto& services = loaded.base_topology->topology->services;
  for (const TopologyService& service : services) {
    out += designs_table_text(loaded, estimates, service.name, style);
  }
  if (estimates.designs.size() > kMaxTerminalRows) {
    out += fmt::format("  … and {} more; `nines study export` lists all designs.\n\n",
                       estimates.designs.size() - kMaxTerminalRows);
  }
  for (const EstimatedDesign& design : estimates.designs) {
    if (design.invalid_reason.empty()) continue;
    out += fmt::format("Design {} ({}) is invalid: {}\n\n", design.index + 1,
                       study.design_title(design.index), design.invalid_reason.english());
  }
  if (const SummaryLines caveats = study_caveats(loaded, estimates); !caveats.empty())
    out += summary_lines_text(caveats, style) + "\n";
  const bool one_at_a_time = study.sweep == SweepKind::one_at_a_time;
  const bool is_base_valid = estimates.designs.front().invalid_reason.empty();
  if (one_at_a_time && !is_base_valid) {
    out += "Cannot estimate the effect of each factor: the base design is invalid.\n\n";
  }
  for (const TopologyService& service : services) {
    if (!one_at_a_time || !is_base_valid) break;
    const std::string title = "ffect of each factor, relative to the base design\n";
    out += style.bold(services.size() > 1 ? service.name + ": e" + title : "E" + title);
    out += factor_effects_text(study, estimates, service.name, style);
  }
  std::vector<const DesignDifference*> all_differences;
  for (const EstimatedDesign& design : estimates.designs) {
    for (const DesignDifference& d : design.differences_from_reference)
      all_differences.push_back(&d);
  }
  return out + variance_reduction_text(all_differences);
}

}  // namespace nines::report
