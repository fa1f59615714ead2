// `nines fit`: fits distributions to a table of observed lifetimes and repair times.
// history.cpp has the part for incident lists and monitoring data.
#include <algorithm>
#include <cmath>
#include <memory>

#include <fmt/ranges.h>

#include "engine/base/text.hpp"
#include "studies/interfaces/cli/history.hpp"
#include "studies/interfaces/cli/options.hpp"
#include "studies/records/format.hpp"
#include "studies/records/table.hpp"
#include "studies/report/charts/survival_plot.hpp"
#include "studies/report/format/output.hpp"
#include "studies/report/format/text.hpp"
#include "studies/simulation/estimate/named_estimates.hpp"
#include "topologies/language/regex.hpp"

namespace nines::cli {
namespace {

constexpr std::string_view kTimeToRepairKey = "time_to_repair";

struct FitOptions {
  HistoryOptions history;  ///< includes the files, and how to read a table
  std::string confidence = "95%";
  std::string svg_path;
  report::OutputOptions output;
};

std::string format_interval(const Estimate& estimate) {
  return fmt::format("({} … {})", format_fitted_time(estimate.low),
                     std::isinf(estimate.high) ? "unbounded" : format_fitted_time(estimate.high));
}

/// Returns notes on the recommended fit: extrapolation beyond the data, and the role of censoring.
std::string format_fit_caveats(const FitRecommendation& recommendation, bool is_repair_time,
                               std::size_t censored_count, double uncensored_mean_s,
                               const report::AnsiStyle& style) {
  std::string out;
  const auto add_caveat = [&](const std::string& text) { out += "  " + style.faint(text) + "\n"; };
  const double mean_s = recommendation.fit->mean_s.value;
  if (recommendation.rejected_extrapolating_fit != nullptr) {
    add_caveat(
        fmt::format("{} fits better, but its mean, {}, is far beyond the observed data (longest "
                    "time {}, one event every {})",
                    recommendation.rejected_extrapolating_fit->family,
                    format_fitted_time(recommendation.rejected_extrapolating_fit->mean_s.value),
                    format_fitted_time(recommendation.longest_lifetime_s),
                    format_fitted_time(recommendation.time_at_risk_per_failure_s)));
  } else if (mean_s > 2.0 * recommendation.time_at_risk_per_failure_s) {
    add_caveat(
        fmt::format("the fitted mean is more than twice the observed average of one event every {}",
                    format_fitted_time(recommendation.time_at_risk_per_failure_s)));
  } else if (mean_s > 2.0 * recommendation.longest_lifetime_s) {
    add_caveat(
        fmt::format("the mean is extrapolated beyond the longest observed time, {}, so it depends "
                    "on the choice of distribution",
                    format_fitted_time(recommendation.longest_lifetime_s)));
  }
  if (censored_count > 0 && is_repair_time) {
    add_caveat(fmt::format("without the incidents that are still open, the mean would be {}",
                           format_fitted_time(uncensored_mean_s)));
  } else if (censored_count > 0 && mean_s > uncensored_mean_s) {
    add_caveat(
        fmt::format("without the units that have not failed, the mean would be {} ({:.1f} times "
                    "the failure rate)",
                    format_fitted_time(uncensored_mean_s), mean_s / uncensored_mean_s));
  }
  return out;
}

/// Explains why `recommended` is chosen although `best` has the lowest AIC.
std::string recommendation_reason(const DistributionFit& recommended, const DistributionFit& best,
                                  bool is_repair_time) {
  if (recommended.family == "exponential") {
    return fmt::format("{} fits better, but there are too few {} to justify its extra parameter",
                       best.family, is_repair_time ? "repairs" : "failures");
  }
  return fmt::format("{} fits about as well as {}, and is the usual choice for {} times",
                     recommended.family, best.family, is_repair_time ? "repair" : "failure");
}

std::string format_fits(const std::string& title, std::string_view yaml_key,
                        const std::vector<Lifetime>& lifetimes,
                        const std::vector<DistributionFit>& fits,
                        const FitRecommendation& recommendation, const report::AnsiStyle& style) {
  std::size_t uncensored_count = 0;
  double uncensored_sum_s = 0.0;
  for (const Lifetime& lifetime : lifetimes) {
    uncensored_count += lifetime.is_uncensored ? 1 : 0;
    uncensored_sum_s += lifetime.is_uncensored ? lifetime.time_s : 0.0;
  }
  std::string out = fmt::format("\n  {}   {} observed times", style.bold(title), lifetimes.size());
  if (uncensored_count < lifetimes.size()) {
    const bool is_repair_time = yaml_key == kTimeToRepairKey;
    out += fmt::format(", {} {}, {} censored ({})", uncensored_count,
                       is_repair_time ? "resolved" : "failed", lifetimes.size() - uncensored_count,
                       is_repair_time ? "still open" : "no failure seen");
  }
  const auto delayed_entries = std::ranges::count_if(
      lifetimes, [](const Lifetime& l) { return l.left_truncation_age_s > 0; });
  if (delayed_entries > 0)
    out += fmt::format(", {} with delayed entry (left-truncated)", delayed_entries);
  out += "\n";
  for (const DistributionFit& fit : fits) {
    std::string shape_text;
    if (fit.shape) {
      shape_text = fmt::format("{} {:.3g} ({:.3g} … {:.3g})", fit.shape_parameter_name,
                               fit.shape->value, fit.shape->low, fit.shape->high);
    }
    out += fmt::format(
        "  {}  mean {} {}  {}  {}\n", report::pad_right(fit.family, 12),
        report::pad_right(format_fitted_time(fit.mean_s.value), 7),
        report::pad_right(format_interval(fit.mean_s), 20), report::pad_right(shape_text, 26),
        style.faint(&fit == fits.data() ? "best fit (lowest AIC)"
                                        : fmt::format("AIC {:+.1f}", fit.aic - fits[0].aic)));
  }
  out +=
      fmt::format("\n  recommended  {}\n",
                  style.good(fmt::format("{}: {}", yaml_key, recommendation.fit->yaml_expression)));
  if (recommendation.fit != fits.data() && recommendation.rejected_extrapolating_fit == nullptr) {
    out += "  " +
           style.faint(recommendation_reason(*recommendation.fit, fits.front(),
                                             yaml_key == kTimeToRepairKey)) +
           "\n";
  }
  return out + format_fit_caveats(recommendation, yaml_key == kTimeToRepairKey,
                                  lifetimes.size() - uncensored_count,
                                  uncensored_sum_s / static_cast<double>(uncensored_count), style);
}

Json fits_json(const std::vector<DistributionFit>& fits) {
  Json list = Json::array();
  for (const DistributionFit& fit : fits) {
    Json entry = {{"family", fit.family},
                  {"expression", fit.yaml_expression},
                  {"mean_s", to_row(fit.mean_s).to_json()},
                  {"aic", fit.aic}};
    if (fit.shape) entry[fit.shape_parameter_name] = to_row(*fit.shape).to_json();
    list.push_back(std::move(entry));
  }
  return list;
}

/// Fits each group of observations, and collects the text to print and the curves to plot. A group
/// with fewer than two uncensored times gets no fit.
class FitCollector {
 public:
  FitCollector(double confidence, const report::AnsiStyle& style)
      : confidence_(confidence), style_(style) {}

  void add_group(const std::string& group, const char* title, std::string_view yaml_key,
                 const char* default_family, const std::vector<Lifetime>& lifetimes) {
    if (lifetimes.empty()) return;
    const std::string prefix = group.empty() ? "" : group + ": ";
    const auto uncensored_count = std::ranges::count_if(lifetimes, &Lifetime::is_uncensored);
    if (uncensored_count < 2) {
      const std::string reason = fmt::format(
          "too few completed (uncensored) times to fit a distribution: {} of {}, but at least 2 "
          "are needed",
          uncensored_count, lifetimes.size());
      if (first_error_.empty()) first_error_ = prefix + reason;
      json.push_back({{"group", group}, {"key", std::string(yaml_key)}, {"problem", reason}});
      formatted_fits += fmt::format("\n  {}   {}\n", style_.bold(prefix + title), reason);
      return;
    }
    const std::vector<DistributionFit> fits = fit_distributions(lifetimes, confidence_);
    const FitRecommendation recommendation = recommend_fit(fits, default_family, lifetimes);
    formatted_fits +=
        format_fits(prefix + title, yaml_key, lifetimes, fits, recommendation, style_);
    json.push_back({{"group", group},
                    {"key", std::string(yaml_key)},
                    {"recommended", recommendation.fit->yaml_expression},
                    {"distributions", fits_json(fits)}});
    has_fit_ = true;
    // Repair times are plotted only if no time to failure has been plotted.
    if (yaml_key == kTimeToRepairKey && has_lifetime_curve_) return;
    has_lifetime_curve_ = has_lifetime_curve_ || yaml_key != kTimeToRepairKey;
    curves.push_back({prefix + recommendation.fit->family, kaplan_meier(lifetimes),
                      recommendation.fit->distribution});
  }

  void throw_if_no_fit() const {
    if (!has_fit_) throw std::invalid_argument(first_error_);
  }

  std::string formatted_fits;
  Json json = Json::array();
  std::vector<report::FittedSurvivalCurve> curves;

 private:
  bool has_fit_ = false;
  bool has_lifetime_curve_ = false;
  double confidence_;
  const report::AnsiStyle& style_;
  std::string first_error_;
};

/// True if the text begins with times of day or recent Unix times, as logs of monitoring do.
bool may_be_event_log(const std::string& text) {
  static const std::regex kTimestamp = make_regex(R"(\d\d:\d\d:\d\d|\b[12]\d{9})");
  return std::regex_search(text.substr(0, 1000), kTimestamp);
}

void fit_records(const FitOptions& options, std::string first_text, double confidence) {
  const LifetimeTableOptions& table = options.history.records.table;
  if (table.date_range_meaning == "lifetimes" ||
      !(options.svg_path + table.group_column + table.time_column + table.status_column +
        table.delayed_entry_column + table.failed_status_words)
           .empty()) {
    throw report::UsageError(
        "--by, --svg, --time, --status, --entry and --failed apply only to one table of "
        "lifetimes\n"
        "hint: to fit some of the records, use --only 'web-*' or --where type=outage");
  }
  HistoryOptions history = options.history;
  history.observation.until = table.observation_end_date;
  print_history_fit(history, std::move(first_text), confidence, options.output);
}

int execute_fit(const FitOptions& options) {
  const std::string& path = options.history.files.front();
  std::string text = history::read_record_file(path);
  const report::OutputFile svg = checked_output(options.svg_path, report::kSurvivalPlot,
                                                options.output, options.history.files);
  const double confidence = parse_fraction_option("--confidence", options.confidence);
  if (history::is_json_text(text) || asks_for_history_fit(options.history)) {
    fit_records(options, std::move(text), confidence);
    return kSuccess;
  }
  const ParsedLifetimeTable table =
      read_lifetimes(path, std::move(text), options.history.records.table);
  report::print_stderr("{}", format_diagnostics(table.diagnostics, table.source));
  if (table.is_outage_log) {
    report::print_stderr(
        "hint: for the time to failure, add --components N --since DATE --until DATE: how many "
        "there are, with those that never failed, and the period observed\n");
  } else if (table.groups.empty() && may_be_event_log(table.source.text())) {
    report::print_stderr("hint: if this is monitoring data, {}\n", history::kIncidentCsvHint);
  }
  if (table.groups.empty()) return kBadInput;
  const report::AnsiStyle style(
      {.color = options.output.json ? report::ColorChoice::never : options.output.color});
  FitCollector collector(confidence, style);
  for (const LifetimeGroup& group : table.groups) {
    collector.add_group(group.name, "time to failure", "time_to_failure", "weibull",
                        group.lifetimes);
    if (group.repair_times.size() > 1 || group.lifetimes.empty()) {
      collector.add_group(group.name, "time to repair", kTimeToRepairKey, "lognormal",
                          group.repair_times);
    }
  }
  collector.throw_if_no_fit();
  if (!options.svg_path.empty()) svg.write(report::render_survival_plot(collector.curves));
  std::string header = fmt::format("{}   {}\n", path, table.column_usage_summary);
  if (!table.unused_columns.empty())
    header += fmt::format("  unused columns: {}\n", fmt::join(table.unused_columns, ", "));
  print_fit(options.output, header + collector.formatted_fits, {{"fits", collector.json}});
  return kSuccess;
}

}  // namespace

void add_fit_command(Command& program) {
  auto options = std::make_shared<FitOptions>();
  LifetimeTableOptions& table = options->history.records.table;
  Command command =
      program.add_subcommand("fit", "Fit distributions to observed failure and repair times");
  command.set_footer(
      "Examples:\n"
      "  nines fit incidents.csv --components 20 --since 2025-01-01 --until 2026-01-01\n"
      "  nines fit fleet.csv --svg fleet.svg\n"
      "Include units that are still in service (right-censored data), and mark them in a status "
      "column.\n");
  command
      .add_option(
          "file", options->history.files,
          "CSV of lifetimes or incidents, JSON of Prometheus or of pods, or - for standard input")
      .required();
  command.add_option("--time", table.time_column,
                     "Column with the lifetimes. Default: detected from the header");
  command.add_option(
      "--status", table.status_column,
      "Column that marks each unit as failed or running. Default: detected from the header");
  command.add_option(
      "--entry", table.delayed_entry_column,
      "Column with the age or date at which observation began. Default: detected from the header");
  command
      .add_option("--periods", table.date_range_meaning,
                  "Whether date ranges (columns such as from and to) are outages or lifetimes. "
                  "Default: guessed from their length")
      .one_of({"outages", "lifetimes"});
  command.add_option("--by", table.group_column,
                     "Column to group rows by; each group is fitted separately");
  command.add_option("--until", table.observation_end_date,
                     "Date on which observation ended, for rows without an end date. Default: the "
                     "latest date in the table");
  command.add_option("--repair", table.repair_column,
                     "Column with the repair times. Default: detected from the header");
  command.add_option(
      "--failed", table.failed_status_words,
      "Status values that mean a failure or a closed incident, e.g. scrapped,returned");
  command.add_option("--confidence", options->confidence,
                     "Confidence level of the intervals. Default: 95%");
  command.add_option("--svg", options->svg_path,
                     "Write a plot of the survival curves to this SVG file");
  add_history_fit_options(command, options->history);
  command.add_flag("--json", options->output.json, "Print the result as JSON");
  add_force_flag(command, options->output);
  add_color_option(command, options->output);
  command.set_action([options] { return execute_fit(*options); });
}

}  // namespace nines::cli
