// `nines fit`: fits distributions to a table of observed lifetimes and repair times.
// history.cpp has the part for incident lists and monitoring data.
#include <algorithm>
#include <memory>

#include "engine/base/lists.hpp"
#include "engine/base/text.hpp"
#include "studies/interfaces/cli/history.hpp"
#include "studies/interfaces/cli/options.hpp"
#include "studies/records/table.hpp"
#include "studies/report/charts/survival_plot.hpp"
#include "studies/report/format/output.hpp"
#include "studies/report/run/lifetime_fit.hpp"
#include "studies/simulation/estimate/named_estimates.hpp"
#include "topologies/language/regex.hpp"

namespace nines::cli {
namespace {

using report::FittedTime;

struct FitOptions {
  HistoryOptions history;  ///< includes the files, and how to read a table
  std::string confidence = "95%";
  std::string svg_path;
  report::OutputOptions output;
};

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

/// Fits each group of observations, and collects the page to print and the curves to plot. A group
/// with fewer than two uncensored times gets no fit.
class FitCollector {
 public:
  FitCollector(double confidence, report::Page& page) : confidence_(confidence), page_(page) {}

  void add_group(const std::string& group, FittedTime time,
                 const std::vector<Lifetime>& lifetimes) {
    if (lifetimes.empty()) return;
    const std::string prefix = group.empty() ? "" : group + ": ";
    const bool is_repair = time == FittedTime::to_repair;
    report::LifetimeFit fit{group, time, lifetimes, confidence_};
    if (std::ranges::count_if(lifetimes, &Lifetime::is_uncensored) >= 2) {
      fit.fits = fit_distributions(lifetimes, confidence_);
      fit.recommendation = recommend_fit(fit.fits, is_repair ? "lognormal" : "weibull", lifetimes);
    }
    page_.add(lifetime_fit_section(report::Localiser(page_.language), fit));
    if (fit.fits.empty()) {
      const std::string reason =
          too_few_times_text(report::Localiser(report::Language::english), lifetimes);
      if (first_error_.empty()) first_error_ = prefix + reason;
      json.push_back({{"group", group}, {"key", key_of(time)}, {"problem", reason}});
      return;
    }
    const DistributionFit& recommended = *fit.recommendation.fit;
    json.push_back({{"group", group},
                    {"key", key_of(time)},
                    {"recommended", recommended.yaml_expression},
                    {"distributions", fits_json(fit.fits)}});
    // Repair times are plotted only if no time to failure has been plotted.
    if (is_repair && has_lifetime_curve_) return;
    has_lifetime_curve_ = has_lifetime_curve_ || !is_repair;
    curves.push_back(
        {prefix + recommended.family, kaplan_meier(lifetimes), recommended.distribution});
  }

  void throw_if_no_fit() const {
    if (curves.empty()) throw std::invalid_argument(first_error_);
  }

  Json json = Json::array();
  std::vector<report::FittedSurvivalCurve> curves;

 private:
  bool has_lifetime_curve_ = false;
  double confidence_;
  report::Page& page_;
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

int execute_fit(FitOptions options) {
  if (options.output.json) options.output.language = report::Language::english;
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
  const report::Localiser i18n(options.output.language);
  report::Page page(options.output.language, path, i18n(table.column_usage_summary));
  if (!table.unused_columns.empty())
    page.add(report::Text(i18n("Unused columns: {}", join(table.unused_columns, ", "))));
  FitCollector collector(confidence, page);
  for (const LifetimeGroup& group : table.groups) {
    collector.add_group(group.name, FittedTime::to_failure, group.lifetimes);
    if (group.repair_times.size() > 1 || group.lifetimes.empty())
      collector.add_group(group.name, FittedTime::to_repair, group.repair_times);
  }
  collector.throw_if_no_fit();
  if (!options.svg_path.empty()) svg.write(report::render_survival_plot(collector.curves, i18n));
  print_fit(options.output, page, {{"fits", collector.json}}, options.history.files);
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
      .add_files(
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
  add_language_option(command, options->output);
  add_markdown_flag(command, options->output);
  add_page_report_options(command, options->output);
  add_color_option(command, options->output);
  command.set_action([options] { return execute_fit(*options); });
}

}  // namespace nines::cli
