// `nines run`: simulates a topology and reports its availability and other metrics.
#include <algorithm>
#include <cmath>
#include <cstdlib>
#include <limits>

#include <fmt/format.h>

#include "engine/base/lists.hpp"
#include "engine/base/text.hpp"
#include "engine/platform/terminal.hpp"
#include "studies/interfaces/cli/check.hpp"
#include "studies/interfaces/cli/history.hpp"
#include "studies/interfaces/cli/input.hpp"
#include "studies/interfaces/cli/interruption.hpp"
#include "studies/interfaces/cli/not_markovian.hpp"
#include "studies/interfaces/cli/options.hpp"
#include "studies/interfaces/cli/progress.hpp"
#include "studies/report/format/output.hpp"
#include "studies/report/json/run_json.hpp"
#include "studies/report/page/renderers.hpp"
#include "studies/report/run/backtest_output.hpp"
#include "studies/report/run/details.hpp"
#include "studies/report/run/run_report.hpp"
#include "studies/report/summary/summary.hpp"
#include "studies/simulation/estimate/measures.hpp"
#include "studies/simulation/estimate/named_estimates.hpp"
#include "studies/simulation/estimate/period.hpp"
#include "studies/simulation/estimate/symmetric_shares.hpp"
#include "studies/simulation/run/simulate.hpp"
#include "studies/simulation/uncertainty/uncertainty.hpp"
#include "topologies/compiling/symmetry.hpp"
#include "topologies/document/write.hpp"
#include "topologies/language/quantity.hpp"
#include "topologies/loading/trim.hpp"

namespace nines::cli {
namespace {

struct RunOptions {
  InputOptions input;
  HistoryOptions history;
  std::uint64_t runs = 0;
  std::string horizon;
  std::string seed = "1";
  unsigned threads = 0;
  bool start_in_steady_state = false;
  bool force_exponential = false;
  bool random_failures_only = false;
  bool monte_carlo_only = false;
  std::string chaos_experiment_name;
  std::string required_share;  ///< value of `--check`; empty if not given
  bool is_strict = false;
  bool show_details = false;
  bool compare_with_exact = false;
  std::vector<std::string> point_availability_times;
  std::string run_ending_event;
  std::string target_precision;
  std::string precision_metric;
  std::string confidence = "95%";
  std::string time_limit;
  std::string simd_width = "auto";
  std::string report_path;
  std::string per_run_csv_path;
  bool omit_charts = false;
  std::size_t input_uncertainty_sample_count = 0;
  std::string command_line;
  report::OutputOptions output;

  bool has_check() const { return !required_share.empty(); }
};

constexpr std::uint64_t kMaxPerRunCsvRows = 20'000'000;  // each row is about 50 bytes

SimulatedEventFilter topology_trim_options(const RunOptions& options) {
  return {options.random_failures_only, options.chaos_experiment_name};
}

/// Returns true to print the short summary: the output is text, and no option needs the full one.
bool should_print_short_summary(const RunOptions& options) {
  return report::wants_text_output(options.output) && !options.show_details &&
         !options.compare_with_exact && options.point_availability_times.empty() &&
         options.run_ending_event.empty();
}

report::RunSummaryText summarise(const RunOptions& options, const LoadedInput& input,
                                 const report::RunReportData& report,
                                 const std::optional<Backtest>& backtest, report::Medium medium) {
  std::vector<std::string> changes;
  for (const std::string& text : options.input.what_if.assignments)
    changes.push_back("--set " + text);
  for (const std::string& name : options.input.what_if.removals)
    changes.push_back("--without " + name);
  if (options.random_failures_only) changes.emplace_back("--failures-only");
  const bool is_brief = medium == report::Medium::terminal && should_print_short_summary(options);
  report::SummaryOptions summary{
      .language = options.output.language,
      .input_arguments = input_arguments_text(options.input),
      .horizon_argument = options.horizon.empty() ? "" : platform::shell_quote(options.horizon),
      .what_if_flags_text = join(changes, " "),
      .medium = medium,
      .length = is_brief ? report::SummaryLength::brief : report::SummaryLength::full,
      .source = &input.loaded.source};
  if (input.imported) summary.import_summary = input.imported->summary;
  if (backtest) summary.history = {report::backtest_line(*backtest, summary.language)};
  return report::make_summary(report, summary);
}

void set_horizon(const RunOptions& options, const Topology& topology, Campaign& campaign) {
  if (!options.chaos_experiment_name.empty()) {
    campaign.horizon_s = experiment_horizon_s(topology, options.chaos_experiment_name);
  }
  if (options.horizon.empty()) return;
  if (!options.chaos_experiment_name.empty()) {
    throw report::UsageError(
        "--horizon cannot be used with --experiment, which sets the length of a run");
  }
  campaign.horizon_s = parse_duration_option("--horizon", options.horizon);
}

void set_effort(const RunOptions& options, Campaign& campaign) {
  const bool needs_plain_runs = !options.run_ending_event.empty() ||
                                !options.chaos_experiment_name.empty() ||
                                !options.per_run_csv_path.empty();
  choose_effort(campaign, options.runs != 0 ? std::optional(options.runs) : std::nullopt,
                options.monte_carlo_only ? RareEvents::off : RareEvents::sampled);
  // Samples of the inputs share the planned runs.
  if (options.input_uncertainty_sample_count > 0)
    campaign.effort = samples_rare_events(campaign.effort) ? Effort::thorough : Effort::fixed_runs;
  if (needs_plain_runs) campaign.effort = Effort::fixed_runs;
}

void check_option_combinations(const RunOptions& options, const Topology& topology,
                               const Campaign& campaign) {
  if (options.input_uncertainty_sample_count > 0) {
    if (topology.uncertainty_ranges.empty()) {
      throw report::UsageError(
          "--input-uncertainty: no input has an uncertainty range\nhint: add one after a value, as "
          "in "
          "mttf: 90d (60d..150d)");
    }
    if (options.force_exponential || campaign.measure_options.until_first_outage ||
        !options.target_precision.empty() || !options.time_limit.empty()) {
      throw report::UsageError(
          "--input-uncertainty cannot be used with --memoryless, --until, --precision or "
          "--time-limit; it divides --runs among the input samples");
    }
  }
  if (options.has_check() && campaign.measure_options.until_first_outage) {
    throw report::UsageError("--check: objectives cannot be checked with --until first-outage");
  }
  if (!options.precision_metric.empty() && options.target_precision.empty()) {
    throw report::UsageError("--measure selects the measure for --precision; add --precision 5%");
  }
}

Campaign make_campaign(const RunOptions& options, const Topology& topology) {
  Campaign campaign = default_campaign(topology);
  campaign.measure_options.record_each_run = !options.per_run_csv_path.empty();
  campaign.seed = parse_seed_option(options.seed);
  campaign.threads = options.threads;
  if (options.start_in_steady_state) use_steady_state(campaign);
  campaign.distribution_form = distribution_form_for(options.force_exponential);
  campaign.charted_service_count = options.report_path.empty() ? 0 : 1;
  campaign.confidence = parse_fraction_option("--confidence", options.confidence);
  campaign.checks_assumptions = true;
  if (options.has_check() && options.required_share != kFlagWithoutValue) {
    campaign.measure_options.objectives.require_share(
        parse_fraction_option("--check", options.required_share));
  }
  campaign.interrupted = &interrupt_flag();
  if (!options.run_ending_event.empty()) {
    if (options.run_ending_event != "first-outage") {
      throw report::UsageError(
          fmt::format("--until is \"{}\"; expected first-outage", options.run_ending_event));
    }
    campaign.measure_options.until_first_outage = true;
    campaign.horizon_s = std::numeric_limits<double>::infinity();
    if (!options.point_availability_times.empty() || !options.target_precision.empty()) {
      throw report::UsageError(
          "--until first-outage cannot be used with --at or --precision; it estimates only the "
          "time to the first outage");
    }
  }
  check_option_combinations(options, topology, campaign);
  set_horizon(options, topology, campaign);
  for (const std::string& at : options.point_availability_times) {
    const ParseResult<double> parsed = parse_quantity(at, Dimension::duration);
    if (!parsed.value || *parsed.value < 0 || *parsed.value >= campaign.horizon_s) {
      throw report::UsageError(
          fmt::format("--at is \"{}\"; expected a duration shorter than a run (--horizon)", at));
    }
    campaign.measure_options.point_availability_times_s.push_back(*parsed.value);
  }
  if (!options.target_precision.empty()) {
    campaign.precision = parse_fraction_option("--precision", options.target_precision);
    if (!options.precision_metric.empty())
      campaign.precision_measure = resolve_measure_key(options.precision_metric);
    if (campaign.precision_measure.empty()) {
      throw report::UsageError(fmt::format(
          "--measure is \"{}\": there is no such measure; {}", options.precision_metric,
          suggestion_for(options.precision_metric, known_measure_keys()).text.english()));
    }
  }
  if (!options.time_limit.empty()) {
    campaign.time_limit_s = parse_duration_option("--time-limit", options.time_limit);
  }
  set_effort(options, campaign);
  campaign.simd_width = options.simd_width == "scalar"   ? SimdWidth::scalar
                        : options.simd_width == "avx2"   ? SimdWidth::avx2
                        : options.simd_width == "avx512" ? SimdWidth::avx512
                                                         : SimdWidth::automatic;
  return campaign;
}

/// Returns the exact solution for `--check-exact`. It covers the steady state and, if the runs
/// start with all components new, also the horizon.
ExactSolution solve_for_exact_check(const Topology& topology, const System& system,
                                    const Campaign& campaign, const RunOptions& options) {
  if (system.has_scripted_faults_growth_or_one_offs ||
      campaign.measure_options.until_first_outage) {
    throw report::UsageError(
        "--check-exact cannot be used with --until first-outage, or with a topology that has "
        "scripted faults, one-off events or load growth");
  }
  StatusLine status(options.output);
  ExactSolverOptions request;
  request.interrupted = &interrupt_flag();
  request.on_progress = status.progress_callback();
  if (!campaign.steady_state) request.horizon_s = campaign.horizon_s;
  request.interchangeable_sets = find_interchangeable_components(topology, system);
  try {
    return solve_exact(system, request);
  } catch (const TooManyStates& error) {
    throw std::runtime_error(
        fmt::format("--check-exact: the Markov chain is too large: {}", error.what()));
  }
}

std::optional<Backtest> check_against_history(const RunOptions& options, const Topology& topology,
                                              const System& system, const Campaign& campaign) {
  if (options.history.files.empty()) return std::nullopt;
  const Backtest observed = read_service_history(options.history, topology);
  StatusLine status(options.output);
  return run_backtest(observed, system, campaign,
                      [&](const Campaign& runs, const Progress& done) { status.show(runs, done); });
}

std::string html_report(const RunOptions& options, const LoadedInput& input,
                        const report::RunReportData& report, const CampaignResult& result,
                        const std::optional<Backtest>& backtest) {
  const LoadResult& loaded = input.loaded;
  return report::run_report_html(
      {.topology = loaded.topology,
       .topology_text = input.what_if.empty()
                            ? loaded.source.text()
                            : to_expanded_yaml_text(*loaded.topology, loaded.data_files),
       .report = report,
       // The reader of a report has no command line at hand.
       .summary = summarise(options, input, report, backtest, report::Medium::window),
       .convergence = result.convergence,
       .language = options.output.language,
       .has_charts = !options.omit_charts,
       .command = options.command_line});
}

std::optional<InputUncertainty> estimate_input_uncertainty(const RunOptions& options,
                                                           const LoadResult& loaded,
                                                           const Campaign& campaign,
                                                           const CampaignResult& result) {
  if (interrupted_exit_code() != 0) return std::nullopt;
  const CampaignOutcome& outcome = result.outcome;
  StatusLine status(options.output);
  status.set_provisional_figure(result.estimates);
  const auto unless_interrupted = [](std::optional<InputUncertainty> uncertainty) {
    if (interrupted_exit_code() == 0) return uncertainty;
    report::print_stderr(
        "Stopped while sampling the inputs; the result does not include input uncertainty.\n");
    return std::optional<InputUncertainty>();
  };
  if (options.input_uncertainty_sample_count == 0) {
    const bool is_reported = !options.report_path.empty() || options.output.json ||
                             report::wants_text_output(options.output);
    if (!is_reported || options.force_exponential || campaign.time_limit_s ||
        campaign.measure_options.until_first_outage)
      return std::nullopt;
    return unless_interrupted(propagate_uncertainty_within_cpu_budget(
        loaded, campaign, outcome,
        [&](double fraction_done) { status.show("sampling inputs", fraction_done); },
        topology_trim_options(options)));
  }
  const auto samples = static_cast<double>(options.input_uncertainty_sample_count);
  const auto show_progress = [&](std::size_t i) {
    status.show("sampling inputs", static_cast<double>(i) / samples);
  };
  return unless_interrupted(
      propagate_uncertainty(loaded, campaign, options.input_uncertainty_sample_count, show_progress,
                            topology_trim_options(options), &outcome));
}

/// Returns a CSV row for each run and service, to show the variation that the means hide.
std::string per_run_csv(const System& system, const RunsSummary& summary) {
  std::vector<ServiceRunTotals> outcomes = summary.outcomes;
  std::ranges::sort(outcomes, {}, [](const ServiceRunTotals& o) {
    return std::pair(o.run_index, o.service_index);
  });
  std::string out = format_csv_line(
      {"run", "subject", "downtime_s", "outages", "longest_outage_s", "failed_requests"});
  for (const ServiceRunTotals& outcome : outcomes) {
    out += format_csv_line({outcome.run_index, system.services[outcome.service_index].name,
                            outcome.downtime_s, outcome.outage_count, outcome.longest_outage_s,
                            outcome.failed_requests});
  }
  return out;
}

void check_per_run_csv_option(const Campaign& campaign, const LoadedInput& input) {
  if (campaign.runs * input.loaded.topology->services.size() > kMaxPerRunCsvRows) {
    throw report::UsageError(
        fmt::format("--outcomes: the file is limited to {} rows (runs × services); reduce --runs",
                    report::format_integer(kMaxPerRunCsvRows)));
  }
}

struct RunFiles {
  report::OutputFile report;
  report::OutputFile outcomes;
};

RunFiles checked_run_files(const RunOptions& options, const LoadedInput& input) {
  check_outputs_differ(
      {{"--report", options.report_path}, {"--outcomes", options.per_run_csv_path}});
  std::vector<std::string> inputs = input_paths(input);
  append(inputs, options.history.files);
  return {checked_output(options.report_path, report::kRunReport, options.output, inputs),
          checked_output(options.per_run_csv_path, report::kRunOutcomes, options.output, inputs)};
}

void check_report_option(const RunOptions& options) {
  if (options.force_exponential || !options.run_ending_event.empty() ||
      options.compare_with_exact || !options.point_availability_times.empty()) {
    throw report::UsageError(
        "--report cannot be used with --memoryless, --until, --at or --check-exact");
  }
}

std::string json_or_csv_result(const RunOptions& options, const report::RunReportData& report,
                               const std::optional<Backtest>& backtest) {
  const report::OutputOptions& output = options.output;
  if (output.json) return report::report_json(report, backtest);
  if (backtest) {
    report::print_stderr("\n{}", report::summary_lines_text(
                                     {report::backtest_line(*backtest, report::Language::english)},
                                     report::AnsiStyle(output)));
  }
  return report::report_csv(report, output.dataframe_csv);
}

report::Page run_page(const RunOptions& options, const LoadedInput& input,
                      const report::RunReportData& report,
                      const std::optional<Backtest>& backtest) {
  report::Page page(options.output.language, report.topology.name);
  // The summary is about a period, which runs that end at the first outage do not have.
  if (!report.campaign.measure_options.until_first_outage) {
    page = summarise(options, input, report, backtest, report::Medium::terminal).page;
  } else if (input.imported) {
    page.add(to_labelled_lines(import_summary_lines(input.imported->summary, page.language)));
  }
  if (!should_print_short_summary(options)) add_run_details(page, report);
  return page;
}

int check_run(const Assessment& assessment, const RunOptions& options) {
  const int exit_code = check_verdicts(assessment);
  if (exit_code != kSuccess || !may_lack_rare_causes(assessment)) return exit_code;
  report::print_stderr(
      "--check: {}the runs may lack rare causes; simulate more, as with --precision 5%\n",
      options.is_strict ? "" : "warning: ");
  return options.is_strict ? kCheckFailed : kSuccess;
}

int execute_run(const RunOptions& options) {
  LoadedInput input = load_input_printing_errors(options.input);
  LoadResult& loaded = input.loaded;
  if (!loaded.topology) return kBadInput;
  const RunFiles files = checked_run_files(options, input);
  if (options.has_check()) require_objectives(*loaded.topology, input.imported.has_value());
  loaded.topology = filter_topology_events(loaded.topology, topology_trim_options(options));
  const LazilyCompiledTopologyPtr& topology = loaded.topology;
  const Campaign campaign = make_campaign(options, *topology);
  if (!options.per_run_csv_path.empty()) check_per_run_csv_option(campaign, input);
  const System& system = topology->system(campaign.distribution_form);

  std::optional<ExactSolution> exact;
  if (options.compare_with_exact) {
    // Solve first, so that a non-Markovian topology is rejected before any simulation.
    try {
      exact = solve_for_exact_check(*topology, system, campaign, options);
    } catch (const NotMarkovian& error) {
      return report_not_markovian(error, input);
    }
  }

  if (!options.report_path.empty()) check_report_option(options);
  const auto backtest = check_against_history(options, *topology, system, campaign);
  StatusLine status(options.output, "simulating");
  CampaignResult result =
      simulate(*topology, campaign, [&](const Progress& progress, const auto& so_far) {
        disable_forced_exit();
        if (!campaign.measure_options.until_first_outage) status.update_provisional_figure(so_far);
        status.show(campaign, progress);
      });
  status.clear();

  if (report::wants_text_output(options.output))
    average_symmetric_shares(*topology, system, result.estimates);
  const CampaignOutcome& outcome = result.outcome;
  const Assessment& estimates = result.estimates;
  const std::optional<InputUncertainty> uncertainty =
      estimate_input_uncertainty(options, loaded, campaign, result);
  report::RunReportData report{*topology, campaign, outcome, estimates, options.force_exponential};
  if (exact) report.exact_solution = &*exact;
  if (uncertainty) report.input_uncertainty = &*uncertainty;
  if (report::wants_text_output(options.output)) {
    report::print_stdout(
        page_for_stdout(run_page(options, input, report, backtest), options.output));
  } else {
    print_result(json_or_csv_result(options, report, backtest), input, options.output);
  }
  if (!options.report_path.empty() && outcome.summary.runs > 0) {
    files.report.write(html_report(options, input, report, result, backtest));
    if (!options.output.quiet) report::print_stderr("{}\n", options.report_path);
  }
  if (!options.per_run_csv_path.empty()) files.outcomes.write(per_run_csv(system, outcome.summary));
  if (interrupted_exit_code() != 0) return interrupted_exit_code();
  if (outcome.summary.runs == 0) throw std::runtime_error("no run finished within --time-limit");
  return options.has_check() ? check_run(estimates, options) : kSuccess;
}

RunOptions completed_options(RunOptions options) {
  options.command_line = command_line_text();
  options.history.records.keeps_planned_work = !options.random_failures_only;
  if (!options.history.files.empty())
    options.history.observation.until = std::exchange(options.run_ending_event, {});
  return options;
}

void add_run_output_options(Command& command, RunOptions& options) {
  command.add_option("--report", options.report_path,
                     "Write a report for sign-off to this HTML file");
  command
      .add_option("--outcomes", options.per_run_csv_path,
                  "Write the downtime, outages and failed requests of each run to this CSV file")
      .excludes("--until");
  add_force_flag(command, options.output);
  command.add_flag("--no-figures", options.omit_charts, "Write the report without charts")
      .requires_option("--report");
  command.add_flag("--details", options.show_details, "Print detailed results after the summary");
  add_language_option(command, options.output);
  add_output_options(command, options.output);
  add_dataframe_csv_flag(command, options.output);
}

}  // namespace

void add_run_command(Command& program) {
  auto options = std::make_shared<RunOptions>();
  Command command = program.add_subcommand(
      "run", "Estimate availability and check SLOs by Monte Carlo simulation");
  command.set_footer(
      "Examples:\n  nines run online-shop --runs 20000 --horizon 1y\n"
      "  nines run shop.yaml --precision 5% --json\n"
      "  helm template shop | nines run - --nodes 6\n");
  add_input_options(command, options->input);
  command
      .add_option("--runs", options->runs,
                  "Number of Monte Carlo runs. Default: automatic (often about 10,000), with "
                  "rare-event sampling if needed")
      .in_range(std::uint64_t{1}, kMaxRuns);
  add_horizon_option(command, options->horizon);
  command.add_option("--seed", options->seed, "Random seed. Default: 1");
  add_threads_option(command, options->threads);
  add_steady_state_flag(command, options->start_in_steady_state);
  add_memoryless_flag(command, options->force_exponential);
  command.add_flag(
      "--failures-only", options->random_failures_only,
      "Simulate failures only: no maintenance, deployments, human error, load surges or growth");
  add_no_rare_events_flag(command, options->monte_carlo_only);
  command.add_option(
      "--experiment", options->chaos_experiment_name,
      "Name of a chaos experiment to simulate on its own, once per run, to test its hypothesis");
  command.add_flag("--check-exact", options->compare_with_exact,
                   "Compare the estimates with the exact solution of the Markov chain");
  command.add_option(
      "--at", options->point_availability_times,
      "Also print the probability of being up at this time, such as 10h. Repeatable");
  command.add_option(
      "--until", options->run_ending_event,
      "first-outage ends each run at its first outage. With --history, the date on which it ends");
  add_precision_option(command, options->target_precision);
  command.add_option(
      "--measure", options->precision_metric,
      "Measure that --precision applies to, by its JSON key. Default: unavailability");
  command.add_option("--confidence", options->confidence,
                     "Confidence level of the confidence intervals. Default: 95%");
  command.add_option("--time-limit", options->time_limit,
                     "Wall-clock time after which to stop and print the result. Default: no limit");
  command.add_flag(
      "--check", options->required_share,
      "Exit with 1 unless every objective is met. A share, as in --check 95%, replaces `met_in`");
  add_strict_flag(command, options->is_strict, "it warns that rare causes may be missing");
  command
      .add_option("--simd", options->simd_width,
                  "SIMD instruction set to use; it does not affect results. Default: auto")
      .one_of({"auto", "scalar", "avx2", "avx512"});
  command
      .add_option("--input-uncertainty", options->input_uncertainty_sample_count,
                  "Number of samples to draw from the inputs' uncertainty ranges, such as 60")
      .in_range(std::size_t{20}, std::size_t{100'000});
  add_run_output_options(command, *options);
  add_backtest_options(command, options->history);
  command.set_action([options] { return execute_run(completed_options(*options)); });
}

}  // namespace nines::cli
