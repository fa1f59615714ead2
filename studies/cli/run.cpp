// nines run: simulate a topology and say what it is worth.
#include <algorithm>
#include <cmath>
#include <cstdlib>
#include <filesystem>
#include <limits>

#include <fmt/format.h>

#include "engine/base/lists.hpp"
#include "engine/base/text.hpp"
#include "studies/cli/interruption.hpp"
#include "studies/cli/options.hpp"
#include "studies/cli/progress.hpp"
#include "studies/cli/refusal.hpp"
#include "studies/estimate/equal_blame.hpp"
#include "studies/estimate/figures.hpp"
#include "studies/estimate/measures.hpp"
#include "studies/report/output.hpp"
#include "studies/report/report.hpp"
#include "studies/report/run_report.hpp"
#include "studies/report/summary/summary.hpp"
#include "studies/run/simulate.hpp"
#include "studies/uncertainty/other_inputs.hpp"
#include "topologies/compiling/symmetry.hpp"
#include "topologies/document/write.hpp"
#include "topologies/language/quantity.hpp"
#include "topologies/loading/trimmed.hpp"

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
  bool untouched = false;
  bool plain = false;
  std::string experiment;
  std::string check;  ///< empty: not asked for
  bool details = false;
  std::string language = "en";
  bool check_exact = false;
  std::vector<std::string> at;
  std::string until;
  std::string precision;
  std::string measure;
  std::string confidence = "95%";
  std::string time_limit;
  std::string width = "auto";
  std::string report;
  std::string outcomes;
  bool no_figures = false;
  std::size_t input_samples = 0;
  std::string command;  ///< as it was typed
  Look look;
};

constexpr std::uint64_t kMostOutcomes = 20'000'000;  // rows, of some 50 bytes

Trim trim_of(const RunOptions& options) { return {options.untouched, options.experiment}; }

/// The share of the runs that must meet each objective.
std::optional<double> gate_of(const RunOptions& options) {
  if (options.check.empty()) return std::nullopt;
  return options.check == kBareFlag ? kDefaultGate : fraction_option("--check", options.check);
}

/// Some options ask for what no summary has.
bool prints_summary(const RunOptions& options) {
  return is_text(options.look) && !options.details && !options.check_exact && options.at.empty() &&
         options.until.empty();
}

SummaryOptions summary_options(const RunOptions& options) {
  std::vector<std::string> changes;
  for (const std::string& text : options.what_if.set) changes.push_back("--set " + text);
  for (const std::string& name : options.what_if.without) changes.push_back("--without " + name);
  if (options.untouched) changes.emplace_back("--untouched");
  const bool has_share = options.check != kBareFlag;
  return {options.language == "ko" ? Language::korean : Language::english, options.file,
          joined(changes, " "), has_share ? gate_of(options) : std::nullopt};
}

void set_horizon(const RunOptions& options, const Topology& topology, Campaign& e) {
  if (!options.experiment.empty()) {
    e.horizon_s = horizon_of_experiment_s(topology, options.experiment);
  }
  if (options.horizon.empty()) return;
  if (!options.experiment.empty()) {
    throw UsageError("--experiment says itself how long a run is: leave --horizon out");
  }
  e.horizon_s = duration_option("--horizon", options.horizon);
}

void set_runs(const RunOptions& options, Campaign& e) {
  // With a stopping rule, the number of runs is up to the rule unless it is given too.
  e.runs = options.runs != 0 ? options.runs : e.precision || e.time_limit_s ? kMostRuns : e.runs;
  const bool is_open = options.runs == 0 && options.until.empty() && options.experiment.empty() &&
                       options.outcomes.empty();
  const bool adapts = is_open && !e.precision && !e.time_limit_s && options.input_samples == 0;
  if (is_open && !options.plain) {
    e.sampling = adapts ? Sampling::as_needed : Sampling::with_rare_events;
  } else if (adapts) {
    e.sampling = Sampling::plain_as_needed;
  }
  if (e.runs > kMostRuns) throw UsageError(fmt::format("--runs: at most {}", kMostRuns));
}

Campaign campaign_of(const RunOptions& options, const Topology& topology) {
  Campaign e = campaign_for(topology);
  e.questions.each_run = !options.outcomes.empty();
  e.seed = seed_option(options.seed);
  e.threads = options.threads;
  e.steady_state = options.steady_state;
  e.laws = laws_of(options.memoryless);
  e.charted_services = options.report.empty() ? 0 : 1;
  e.confidence = fraction_option("--confidence", options.confidence);
  e.interrupted = &interrupted();
  if (!options.until.empty()) {
    if (options.until != "first-outage") {
      throw UsageError(fmt::format("--until is \"{}\"; expected first-outage", options.until));
    }
    e.questions.until_first_outage = true;
    e.horizon_s = std::numeric_limits<double>::infinity();
    if (!options.at.empty() || !options.precision.empty()) {
      throw UsageError(
          "--until first-outage gives the time to the first outage only: leave --at "
          "and --precision out");
    }
  }
  if (options.input_samples > 0) {
    if (topology.doubts.empty()) {
      throw UsageError(
          "--input-uncertainty: no input has a range of doubt\nhint: write one behind its value: "
          "mttf: 90d (60d..150d)");
    }
    if (options.memoryless || e.questions.until_first_outage || !options.precision.empty() ||
        !options.time_limit.empty()) {
      throw UsageError(
          "--input-uncertainty shares --runs out among the draws: leave out --memoryless, --until, "
          "--precision and --time-limit");
    }
  }
  if (gate_of(options) && !topology.has_objectives()) {
    throw UsageError("--check: the topology states no objectives");
  }
  if (gate_of(options) && e.questions.until_first_outage) {
    throw UsageError("--check: objectives are not judged with --until first-outage");
  }
  if (!options.measure.empty() && options.precision.empty()) {
    throw UsageError("--measure says what --precision is about: add --precision 5%");
  }
  set_horizon(options, topology, e);
  for (const std::string& at : options.at) {
    const Parsed<double> parsed = parse_quantity(at, Dimension::duration);
    if (!parsed.value || *parsed.value < 0 || *parsed.value >= e.horizon_s) {
      throw UsageError(fmt::format("--at is \"{}\"; expected a duration within the horizon", at));
    }
    e.questions.at_s.push_back(*parsed.value);
  }
  if (!options.precision.empty()) {
    e.precision = fraction_option("--precision", options.precision);
    if (!options.measure.empty()) e.precision_of = measure_called(options.measure);
    if (e.precision_of.empty()) {
      throw UsageError(fmt::format("--measure is \"{}\": there is no such measure; {}",
                                   options.measure, suggest(options.measure, known_measures())));
    }
  }
  if (!options.time_limit.empty()) {
    e.time_limit_s = duration_option("--time-limit", options.time_limit);
  }
  set_runs(options, e);
  e.width = options.width == "scalar"   ? Width::scalar
            : options.width == "avx2"   ? Width::avx2
            : options.width == "avx512" ? Width::avx512
                                        : Width::automatic;
  return e;
}

/// What the runs should say: until the horizon where they begin with all new, and one chain tells
/// of that; else in the long run.
Exact exact_of(const Topology& topology, const System& system, const Campaign& campaign,
               const RunOptions& options) {
  if (system.scripted || campaign.questions.until_first_outage) {
    throw UsageError("--check-exact goes with neither scripted faults nor --until first-outage");
  }
  StatusLine status(options.look);
  ExactQuestion question;
  question.interrupted = &interrupted();
  question.progress = status.teller();
  if (!campaign.steady_state) question.horizon_s = campaign.horizon_s;
  question.interchangeable = interchangeable(topology, system);
  try {
    return solve(system, question);
  } catch (const TooManyStates& error) {
    throw std::runtime_error(fmt::format("--check-exact: {}, which is the limit", error.what()));
  }
}

LoadedStudy as_study(const RunOptions& options, const Loaded& loaded, const Campaign& campaign) {
  if (options.memoryless || campaign.questions.until_first_outage || options.check_exact ||
      !options.at.empty() || !options.time_limit.empty() ||
      campaign.seed > (std::uint64_t{1} << 53U)) {
    throw UsageError(
        "--report goes with plain runs: leave out --memoryless, --until, --at, --check-exact and "
        "--time-limit, and take a seed below 2^53");
  }
  std::string text =
      options.what_if.empty() ? loaded.source.text() : write_yaml(*loaded.topology, loaded.files);
  return run_as_study(loaded, std::move(text), campaign, {options.untouched, options.experiment},
                      options.measure);
}

void write_report(const RunOptions& options, const LoadedStudy& study, const Report& report,
                  const RunSummary& summary, Drawing* drawing) {
  write_output(options.report,
               run_report_html(study, report, summary, summary_options(options).language, drawing,
                               options.command));
  if (!options.look.quiet) say("{}\n", options.report);
}

std::optional<InputDoubt> doubt_of(const RunOptions& options, const Loaded& loaded,
                                   const Campaign& campaign, const Outcome& outcome) {
  if (interrupted_exit_code() != 0) return std::nullopt;
  StatusLine status(options.look);
  if (options.input_samples == 0) {
    const bool is_told = !options.report.empty() || prints_summary(options);
    if (!is_told || options.memoryless || campaign.time_limit_s) return std::nullopt;
    return doubt_about(
        loaded, campaign, outcome, [&](double share) { status.show("drawing inputs", share); },
        trim_of(options));
  }
  Campaign shared = campaign;
  shared.branch_blocks =
      share_of(loaded.topology->system(), campaign, outcome, 1.0 / 20).branch_blocks;
  const auto samples = static_cast<double>(options.input_samples);
  const auto show = [&](std::size_t i) {
    status.show("drawing inputs", static_cast<double>(i) / samples);
  };
  InputDoubt doubt = run_with_doubt(loaded, shared, options.input_samples, show, trim_of(options));
  if (interrupted_exit_code() == 0) return doubt;
  say("Stopped while inputs were drawn: their effect is not known.\n");
  return std::nullopt;
}

/// A row for each run and service: what a year may be like, and not the mean of many.
void write_outcomes(const std::string& path, const System& system, const RunsSummary& summary) {
  std::vector<RunOutcome> all = summary.outcomes;
  std::ranges::sort(all, {}, [](const RunOutcome& o) { return std::pair(o.run, o.service); });
  std::string out = "run,subject,downtime_s,outages,longest_outage_s,failed_requests\r\n";
  for (const RunOutcome& each : all) {
    out +=
        fmt::format("{},{},{},{},{},{}\r\n", each.run, csv_text(system.services[each.service].name),
                    each.downtime_s, each.outages, each.longest_s, each.failed_requests);
  }
  write_output(path, out);
}

void check_outcomes(const RunOptions& options, const Campaign& campaign, const Loaded& loaded) {
  check_output(options.outcomes, {loaded.source.path()});
  if (campaign.runs * loaded.topology->services.size() > kMostOutcomes) {
    throw UsageError(fmt::format("--outcomes: at most {} runs of all services together",
                                 grouped(kMostOutcomes)));
  }
}

/// The topology and the files that it names.
std::vector<std::string> inputs_of(const Loaded& loaded) {
  std::vector<std::string> inputs{loaded.source.path()};
  for (const auto& [name, content] : loaded.files.contents) {
    inputs.push_back((std::filesystem::path(loaded.files.directory) / name).string());
  }
  return inputs;
}

std::string result_of(const RunOptions& options, Report report, double spent_s) {
  const Look& look = options.look;
  if (options.input_samples == 0) report.doubt = nullptr;  // it was found for the report
  return look.json       ? report_json(report)
         : is_text(look) ? report_text(report, Paint(look), spent_s)
                         : report_csv(report, look.table);
}

int run(const RunOptions& options) {
  Loaded loaded = load_and_say(options.file, options.what_if);
  if (!loaded.topology) return kBadInput;
  loaded.topology = trimmed(loaded.topology, trim_of(options));
  const PreparedPtr& topology = loaded.topology;
  const Campaign campaign = campaign_of(options, *topology);
  if (!options.outcomes.empty()) check_outcomes(options, campaign, loaded);
  const System& system = topology->system(campaign.laws);

  std::optional<Exact> exact;
  if (options.check_exact) {
    // First: where it is not applicable, that is said before any run.
    try {
      exact = exact_of(*topology, system, campaign, options);
    } catch (const NotMarkovian& error) {
      return refuse_laws(error, loaded);
    }
  }

  std::optional<LoadedStudy> study;
  if (!options.report.empty()) {
    check_output(options.report, inputs_of(loaded));
    if (!options.no_figures) figures_program();  // missed now rather than after the runs
    study = as_study(options, loaded, campaign);
  }
  StatusLine bar(options.look);
  RunResult result = simulate(*topology, campaign, [&](const Progress& progress, const auto&) {
    take_time_to_stop();
    bar.show(campaign, progress);
  });
  const double spent_s = bar.spent_s();
  bar.clear();

  if (is_text(options.look)) share_blame_among_equals(*topology, system, result.estimates);
  const Outcome& outcome = result.outcome;
  const Estimates& estimates = result.estimates;
  const std::optional<InputDoubt> doubt = doubt_of(options, loaded, campaign, outcome);
  Report report{*topology, campaign, outcome, estimates, options.memoryless};
  report.gate = gate_of(options).value_or(kDefaultGate);
  if (exact) report.exact = &*exact;
  if (doubt) report.doubt = &*doubt;
  const bool reports = study && outcome.summary.runs > 0;
  std::optional<Drawing> drawing;
  if (reports && !options.no_figures) {
    drawing.emplace(std::vector<std::string>{"--run", study->study->label(0)},
                    charted_bytes(result));
  }
  const RunSummary summary = reports || prints_summary(options)
                                 ? summary_of(report, summary_options(options))
                                 : RunSummary{};
  write_output("-", prints_summary(options) ? summary_text(summary, Paint(options.look))
                                            : result_of(options, report, spent_s));
  if (reports) write_report(options, *study, report, summary, drawing ? &*drawing : nullptr);
  if (!options.outcomes.empty()) write_outcomes(options.outcomes, system, outcome.summary);
  if (interrupted_exit_code() != 0) return interrupted_exit_code();
  if (outcome.summary.runs == 0) throw std::runtime_error("no run has ended within --time-limit");
  if (!gate_of(options)) return kDone;
  const auto is_missed = [&](const auto& o) { return fails_check(status_of(o, report.gate)); };
  return std::ranges::any_of(estimates.objectives, is_missed) ? kAnswerIsNo : kDone;
}

}  // namespace

void add_run(Command& program) {
  auto options = std::make_shared<RunOptions>();
  Command command = program.command("run", "Simulate a topology");
  command.footer(
      "Example:\n  nines run web-shop --runs 20000 --horizon 1y\n"
      "  nines run shop.yaml --precision 5% --json\n");
  add_topology(command, options->file, options->what_if);
  command
      .option("--runs", options->runs,
              "Number of simulated runs (default: as needed, often about 10000)")
      .between(std::uint64_t{1}, kMostRuns);
  command.option("--horizon", options->horizon, "Length of each run (1y)");
  command.option("--seed", options->seed, "Seed of the random numbers (1)");
  add_threads(command, options->threads);
  command.flag("--steady-state", options->steady_state,
               "Start in the long-run state, not with all components new");
  add_memoryless(command, options->memoryless);
  command.flag("--untouched", options->untouched,
               "Leave out planned work, mistakes, surges and growth: failures alone");
  add_plain(command, options->plain);
  command.option("--experiment", options->experiment,
                 "Simulate this experiment of the topology alone, once a run: does it hold?");
  command.flag("--check-exact", options->check_exact,
               "Print the exact result of the Markov chain next to each figure");
  command.option("--at", options->at, "Print the availability at this time; may be repeated");
  command.option("--until", options->until, "Event that ends each run: first-outage");
  command.option("--precision", options->precision,
                 "Relative half-width of the interval at which to stop, such as 5%");
  command.option("--measure", options->measure,
                 "Measure that --precision applies to, as JSON names it (unavailability)");
  command.option("--confidence", options->confidence, "Confidence of the intervals (95%)");
  command.option("--time-limit", options->time_limit, "Stop after this time");
  command.flag("--check", options->check,
               "Exit with 1 if an objective is missed in most runs; --check 95%: unless each is "
               "met in that share of them");
  command.option("--simd", options->width, "Width of the vector arithmetic; results stay the same")
      .one_of({"auto", "scalar", "avx2", "avx512"});
  command
      .option("--input-uncertainty", options->input_samples,
              "Number of draws of the inputs that have a range of doubt")
      .between(std::size_t{20}, std::size_t{100'000});
  command.option("--report", options->report, "Write a report to this file, as one HTML page");
  command
      .option("--outcomes", options->outcomes,
              "Write the downtime, outages and failed requests of each run to this CSV file")
      .excludes("--until");
  command.flag("--no-figures", options->no_figures, "Write the report without figures")
      .needs("--report");
  command.flag("--details", options->details, "Print all results in place of the summary");
  command.option("--language", options->language, "Language of the summary (en)")
      .one_of({"en", "ko"});
  add_look(command, options->look);
  add_table(command, options->look);
  command.action([options] {
    options->command = typed_command();
    return run(*options);
  });
}

}  // namespace nines::cli
