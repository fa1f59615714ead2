// `nines run`: simulates a topology and reports its availability and other metrics.
#include <algorithm>
#include <cmath>
#include <cstdlib>
#include <filesystem>
#include <limits>

#include <fmt/format.h>

#include "engine/base/lists.hpp"
#include "engine/base/text.hpp"
#include "studies/cli/interruption.hpp"
#include "studies/cli/not_markovian.hpp"
#include "studies/cli/options.hpp"
#include "studies/cli/progress.hpp"
#include "studies/estimate/measures.hpp"
#include "studies/estimate/named_estimates.hpp"
#include "studies/estimate/symmetric_shares.hpp"
#include "studies/report/output.hpp"
#include "studies/report/report.hpp"
#include "studies/report/run_report.hpp"
#include "studies/report/summary/summary.hpp"
#include "studies/run/simulate.hpp"
#include "studies/uncertainty/perturbed_inputs.hpp"
#include "topologies/compiling/symmetry.hpp"
#include "topologies/document/write.hpp"
#include "topologies/language/quantity.hpp"
#include "topologies/loading/trim.hpp"

namespace nines::cli {
namespace {

struct RunOptions {
  std::string file = "web-shop";
  WhatIf what_if;
  std::uint64_t runs = 0;
  std::string horizon;
  std::string seed = "1";
  unsigned threads = 0;
  bool steady_state = false;
  bool memoryless = false;
  bool failures_only = false;
  bool plain_runs_only = false;
  std::string experiment;
  std::string check_share;  ///< value of `--check`; empty if not given
  bool show_details = false;
  std::string language = "en";
  bool check_exact = false;
  std::vector<std::string> time_points;
  std::string stop_event;
  std::string precision;
  std::string measure;
  std::string confidence = "95%";
  std::string time_limit;
  std::string simd_width = "auto";
  std::string report_path;
  std::string outcomes_path;
  bool omit_charts = false;
  std::size_t input_samples = 0;
  std::string command_line;
  report::OutputOptions output;
};

constexpr std::uint64_t kMaxOutcomeRows = 20'000'000;  // each row is about 50 bytes

TrimOptions trim_options(const RunOptions& options) {
  return {options.failures_only, options.experiment};
}

/// Returns the fraction of runs that must meet each objective; nullopt without `--check`.
std::optional<double> parse_required_share(const RunOptions& options) {
  if (options.check_share.empty()) return std::nullopt;
  return options.check_share == kFlagWithoutValue
             ? kDefaultRequiredShare
             : parse_fraction_option("--check", options.check_share);
}

/// Returns true if the short summary is printed: text output, and no option that needs the details.
bool prints_summary(const RunOptions& options) {
  return report::is_text(options.output) && !options.show_details && !options.check_exact &&
         options.time_points.empty() && options.stop_event.empty();
}

report::SummaryOptions summary_options(const RunOptions& options) {
  std::vector<std::string> changes;
  for (const std::string& text : options.what_if.assignments) changes.push_back("--set " + text);
  for (const std::string& name : options.what_if.removals) changes.push_back("--without " + name);
  if (options.failures_only) changes.emplace_back("--untouched");
  const bool has_share = options.check_share != kFlagWithoutValue;
  return {options.language == "ko" ? report::Language::korean : report::Language::english,
          options.file, join(changes, " "),
          has_share ? parse_required_share(options) : std::nullopt};
}

void set_horizon(const RunOptions& options, const Topology& topology, Campaign& campaign) {
  if (!options.experiment.empty()) {
    campaign.horizon_s = experiment_horizon_s(topology, options.experiment);
  }
  if (options.horizon.empty()) return;
  if (!options.experiment.empty()) {
    throw report::UsageError("--experiment says itself how long a run is: leave --horizon out");
  }
  campaign.horizon_s = parse_duration_option("--horizon", options.horizon);
}

void set_runs(const RunOptions& options, Campaign& campaign) {
  // Without `--runs`, a stopping rule (`--precision`, `--time-limit`) decides the number of runs.
  campaign.runs = options.runs != 0                             ? options.runs
                  : campaign.precision || campaign.time_limit_s ? kMaxRuns
                                                                : campaign.runs;
  const bool may_choose_sampling = options.runs == 0 && options.stop_event.empty() &&
                                   options.experiment.empty() && options.outcomes_path.empty();
  const bool is_adaptive = may_choose_sampling && !campaign.precision && !campaign.time_limit_s &&
                           options.input_samples == 0;
  if (may_choose_sampling && !options.plain_runs_only) {
    campaign.sampling = is_adaptive ? Sampling::as_needed : Sampling::with_rare_events;
  } else if (is_adaptive) {
    campaign.sampling = Sampling::plain_as_needed;
  }
  if (campaign.runs > kMaxRuns)
    throw report::UsageError(fmt::format("--runs: at most {}", kMaxRuns));
}

void check_option_combinations(const RunOptions& options, const Topology& topology,
                               const Campaign& campaign) {
  if (options.input_samples > 0) {
    if (topology.input_ranges.empty()) {
      throw report::UsageError(
          "--input-uncertainty: no input has a range of doubt\nhint: write one behind its value: "
          "mttf: 90d (60d..150d)");
    }
    if (options.memoryless || campaign.measure_options.until_first_outage ||
        !options.precision.empty() || !options.time_limit.empty()) {
      throw report::UsageError(
          "--input-uncertainty shares --runs out among the draws: leave out --memoryless, --until, "
          "--precision and --time-limit");
    }
  }
  if (parse_required_share(options) && !topology.has_objectives()) {
    throw report::UsageError("--check: the topology states no objectives");
  }
  if (parse_required_share(options) && campaign.measure_options.until_first_outage) {
    throw report::UsageError("--check: objectives are not judged with --until first-outage");
  }
  if (!options.measure.empty() && options.precision.empty()) {
    throw report::UsageError("--measure says what --precision is about: add --precision 5%");
  }
}

Campaign make_campaign(const RunOptions& options, const Topology& topology) {
  Campaign campaign = default_campaign(topology);
  campaign.measure_options.record_each_run = !options.outcomes_path.empty();
  campaign.seed = parse_seed_option(options.seed);
  campaign.threads = options.threads;
  campaign.steady_state = options.steady_state;
  campaign.distribution_form = distribution_form_for(options.memoryless);
  campaign.charted_services = options.report_path.empty() ? 0 : 1;
  campaign.confidence = parse_fraction_option("--confidence", options.confidence);
  campaign.interrupted = &interrupt_flag();
  if (!options.stop_event.empty()) {
    if (options.stop_event != "first-outage") {
      throw report::UsageError(
          fmt::format("--until is \"{}\"; expected first-outage", options.stop_event));
    }
    campaign.measure_options.until_first_outage = true;
    campaign.horizon_s = std::numeric_limits<double>::infinity();
    if (!options.time_points.empty() || !options.precision.empty()) {
      throw report::UsageError(
          "--until first-outage gives the time to the first outage only: leave --at "
          "and --precision out");
    }
  }
  check_option_combinations(options, topology, campaign);
  set_horizon(options, topology, campaign);
  for (const std::string& at : options.time_points) {
    const ParseResult<double> parsed = parse_quantity(at, Dimension::duration);
    if (!parsed.value || *parsed.value < 0 || *parsed.value >= campaign.horizon_s) {
      throw report::UsageError(
          fmt::format("--at is \"{}\"; expected a duration within the horizon", at));
    }
    campaign.measure_options.sample_times_s.push_back(*parsed.value);
  }
  if (!options.precision.empty()) {
    campaign.precision = parse_fraction_option("--precision", options.precision);
    if (!options.measure.empty()) campaign.precision_measure = resolve_measure_key(options.measure);
    if (campaign.precision_measure.empty()) {
      throw report::UsageError(fmt::format("--measure is \"{}\": there is no such measure; {}",
                                           options.measure,
                                           suggestion_for(options.measure, known_measure_keys())));
    }
  }
  if (!options.time_limit.empty()) {
    campaign.time_limit_s = parse_duration_option("--time-limit", options.time_limit);
  }
  set_runs(options, campaign);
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
  if (system.has_scripted_events || campaign.measure_options.until_first_outage) {
    throw report::UsageError(
        "--check-exact goes with neither scripted faults nor --until first-outage");
  }
  StatusLine status(options.output);
  ExactRequest request;
  request.interrupted = &interrupt_flag();
  request.on_progress = status.progress_callback();
  if (!campaign.steady_state) request.horizon_s = campaign.horizon_s;
  request.interchangeable_sets = find_interchangeable(topology, system);
  try {
    return solve_exact(system, request);
  } catch (const TooManyStates& error) {
    throw std::runtime_error(fmt::format("--check-exact: {}, which is the limit", error.what()));
  }
}

LoadedStudy make_report_study(const RunOptions& options, const LoadResult& loaded,
                              const Campaign& campaign) {
  if (options.memoryless || campaign.measure_options.until_first_outage || options.check_exact ||
      !options.time_points.empty() || !options.time_limit.empty() ||
      campaign.seed > (std::uint64_t{1} << 53U)) {
    throw report::UsageError(
        "--report goes with plain runs: leave out --memoryless, --until, --at, --check-exact and "
        "--time-limit, and take a seed below 2^53");
  }
  std::string text =
      options.what_if.empty() ? loaded.source.text() : write_yaml(*loaded.topology, loaded.files);
  return report::run_as_study(loaded, std::move(text), campaign,
                              {options.failures_only, options.experiment}, options.measure);
}

void write_report(const RunOptions& options, const LoadedStudy& study,
                  const report::RunReport& report, const report::RunSummary& summary,
                  report::ChartRenderer* chart_renderer) {
  report::write_output(
      options.report_path,
      report::run_report_html(study, report, summary, summary_options(options).language,
                              chart_renderer, options.command_line));
  if (!options.output.quiet) report::print_stderr("{}\n", options.report_path);
}

std::optional<InputUncertainty> estimate_uncertainty(const RunOptions& options,
                                                     const LoadResult& loaded,
                                                     const Campaign& campaign,
                                                     const CampaignOutcome& outcome) {
  if (interrupted_exit_code() != 0) return std::nullopt;
  StatusLine status(options.output);
  if (options.input_samples == 0) {
    const bool is_reported = !options.report_path.empty() || prints_summary(options);
    if (!is_reported || options.memoryless || campaign.time_limit_s) return std::nullopt;
    return propagate_uncertainty_quickly(
        loaded, campaign, outcome,
        [&](double fraction_done) { status.show("drawing inputs", fraction_done); },
        trim_options(options));
  }
  Campaign draw_campaign = campaign;
  draw_campaign.branch_blocks =
      scaled_down_campaign(loaded.topology->system(), campaign, outcome, 1.0 / 20).branch_blocks;
  const auto samples = static_cast<double>(options.input_samples);
  const auto show_progress = [&](std::size_t i) {
    status.show("drawing inputs", static_cast<double>(i) / samples);
  };
  InputUncertainty uncertainty = propagate_uncertainty(loaded, draw_campaign, options.input_samples,
                                                       show_progress, trim_options(options));
  if (interrupted_exit_code() == 0) return uncertainty;
  report::print_stderr("Stopped while inputs were drawn: their effect is not known.\n");
  return std::nullopt;
}

/// Writes a CSV row for each run and service, to show the variation that the means hide.
void write_outcomes(const std::string& path, const System& system, const RunsSummary& summary) {
  std::vector<RunOutcome> outcomes = summary.outcomes;
  std::ranges::sort(outcomes, {}, [](const RunOutcome& o) { return std::pair(o.run, o.service); });
  std::string out = format_csv_line(
      {"run", "subject", "downtime_s", "outages", "longest_outage_s", "failed_requests"});
  for (const RunOutcome& outcome : outcomes) {
    out += format_csv_line({outcome.run, system.services[outcome.service].name, outcome.downtime_s,
                            outcome.outages, outcome.longest_outage_s, outcome.failed_requests});
  }
  report::write_output(path, out);
}

void check_outcomes_option(const RunOptions& options, const Campaign& campaign,
                           const LoadResult& loaded) {
  report::check_output_path(options.outcomes_path, {loaded.source.path()});
  if (campaign.runs * loaded.topology->services.size() > kMaxOutcomeRows) {
    throw report::UsageError(fmt::format("--outcomes: at most {} runs of all services together",
                                         report::format_integer(kMaxOutcomeRows)));
  }
}

/// Returns the paths of the topology file and of the files that it refers to.
std::vector<std::string> input_paths(const LoadResult& loaded) {
  std::vector<std::string> inputs{loaded.source.path()};
  for (const auto& [name, content] : loaded.files.contents) {
    inputs.push_back((std::filesystem::path(loaded.files.directory) / name).string());
  }
  return inputs;
}

std::string format_result(const RunOptions& options, report::RunReport report, double elapsed_s) {
  const report::OutputOptions& output = options.output;
  if (options.input_samples == 0) report.uncertainty = nullptr;  // estimated only for `--report`
  return output.json ? report::report_json(report)
         : report::is_text(output)
             ? report::report_text(report, report::AnsiStyle(output), elapsed_s)
             : report::report_csv(report, output.dataframe_csv);
}

int execute_run(const RunOptions& options) {
  LoadResult loaded = load_and_report(options.file, options.what_if);
  if (!loaded.topology) return kBadInput;
  loaded.topology = trim_topology(loaded.topology, trim_options(options));
  const PreparedTopologyPtr& topology = loaded.topology;
  const Campaign campaign = make_campaign(options, *topology);
  if (!options.outcomes_path.empty()) check_outcomes_option(options, campaign, loaded);
  const System& system = topology->system(campaign.distribution_form);

  std::optional<ExactSolution> exact;
  if (options.check_exact) {
    // Solve first, so that a non-Markovian topology is rejected before any simulation.
    try {
      exact = solve_for_exact_check(*topology, system, campaign, options);
    } catch (const NotMarkovian& error) {
      return report_not_markovian(error, loaded);
    }
  }

  std::optional<LoadedStudy> study;
  if (!options.report_path.empty()) {
    report::check_output_path(options.report_path, input_paths(loaded));
    if (!options.omit_charts) report::find_chart_program();  // throws now, not after the runs
    study = make_report_study(options, loaded, campaign);
  }
  StatusLine status(options.output);
  RunResult result = simulate(*topology, campaign, [&](const Progress& progress, const auto&) {
    enable_graceful_stop();
    status.show(campaign, progress);
  });
  const double elapsed_s = status.elapsed_s();
  status.clear();

  if (report::is_text(options.output))
    average_symmetric_shares(*topology, system, result.estimates);
  const CampaignOutcome& outcome = result.outcome;
  const Estimates& estimates = result.estimates;
  const std::optional<InputUncertainty> uncertainty =
      estimate_uncertainty(options, loaded, campaign, outcome);
  report::RunReport report{*topology, campaign, outcome, estimates, options.memoryless};
  report.required_share = parse_required_share(options).value_or(kDefaultRequiredShare);
  if (exact) report.exact = &*exact;
  if (uncertainty) report.uncertainty = &*uncertainty;
  const bool has_report = study && outcome.summary.runs > 0;
  std::optional<report::ChartRenderer> chart_renderer;
  if (has_report && !options.omit_charts) {
    chart_renderer.emplace(std::vector<std::string>{"--run", study->study->label(0)},
                           serialize_chart_data(result));
  }
  const report::RunSummary summary = has_report || prints_summary(options)
                                         ? report::make_summary(report, summary_options(options))
                                         : report::RunSummary{};
  report::write_output("-", prints_summary(options)
                                ? report::summary_text(summary, report::AnsiStyle(options.output))
                                : format_result(options, report, elapsed_s));
  if (has_report)
    write_report(options, *study, report, summary, chart_renderer ? &*chart_renderer : nullptr);
  if (!options.outcomes_path.empty())
    write_outcomes(options.outcomes_path, system, outcome.summary);
  if (interrupted_exit_code() != 0) return interrupted_exit_code();
  if (outcome.summary.runs == 0) throw std::runtime_error("no run has ended within --time-limit");
  if (!parse_required_share(options)) return kSuccess;
  const auto is_missed = [&](const auto& o) {
    return fails_check(objective_status(o, report.required_share));
  };
  return std::ranges::any_of(estimates.objectives, is_missed) ? kCheckFailed : kSuccess;
}

}  // namespace

void add_run_command(Command& program) {
  auto options = std::make_shared<RunOptions>();
  Command command = program.add_subcommand("run", "Simulate a topology");
  command.set_footer(
      "Example:\n  nines run web-shop --runs 20000 --horizon 1y\n"
      "  nines run shop.yaml --precision 5% --json\n");
  add_topology_options(command, options->file, options->what_if);
  command
      .add_option("--runs", options->runs,
                  "Number of simulated runs (default: as needed, often about 10000)")
      .in_range(std::uint64_t{1}, kMaxRuns);
  command.add_option("--horizon", options->horizon, "Length of each run (1y)");
  command.add_option("--seed", options->seed, "Seed of the random numbers (1)");
  add_threads_option(command, options->threads);
  command.add_flag("--steady-state", options->steady_state,
                   "Start in the long-run state, not with all components new");
  add_memoryless_flag(command, options->memoryless);
  command.add_flag("--untouched", options->failures_only,
                   "Leave out planned work, mistakes, surges and growth: failures alone");
  add_plain_flag(command, options->plain_runs_only);
  command.add_option("--experiment", options->experiment,
                     "Simulate this experiment of the topology alone, once a run: does it hold?");
  command.add_flag("--check-exact", options->check_exact,
                   "Print the exact result of the Markov chain next to each figure");
  command.add_option("--at", options->time_points,
                     "Print the availability at this time; may be repeated");
  command.add_option("--until", options->stop_event, "Event that ends each run: first-outage");
  command.add_option("--precision", options->precision,
                     "Relative half-width of the interval at which to stop, such as 5%");
  command.add_option("--measure", options->measure,
                     "Measure that --precision applies to, as JSON names it (unavailability)");
  command.add_option("--confidence", options->confidence, "Confidence of the intervals (95%)");
  command.add_option("--time-limit", options->time_limit, "Stop after this time");
  command.add_flag(
      "--check", options->check_share,
      "Exit with 1 if an objective is missed in most runs; --check 95%: unless each is "
      "met in that share of them");
  command
      .add_option("--simd", options->simd_width,
                  "Width of the vector arithmetic; results stay the same")
      .one_of({"auto", "scalar", "avx2", "avx512"});
  command
      .add_option("--input-uncertainty", options->input_samples,
                  "Number of draws of the inputs that have a range of doubt")
      .in_range(std::size_t{20}, std::size_t{100'000});
  command.add_option("--report", options->report_path,
                     "Write a report to this file, as one HTML page");
  command
      .add_option("--outcomes", options->outcomes_path,
                  "Write the downtime, outages and failed requests of each run to this CSV file")
      .excludes("--until");
  command.add_flag("--no-figures", options->omit_charts, "Write the report without figures")
      .requires_option("--report");
  command.add_flag("--details", options->show_details, "Print all results in place of the summary");
  command.add_option("--language", options->language, "Language of the summary (en)")
      .one_of({"en", "ko"});
  add_output_options(command, options->output);
  add_table_flag(command, options->output);
  command.set_action([options] {
    options->command_line = command_line_text();
    return execute_run(*options);
  });
}

}  // namespace nines::cli
