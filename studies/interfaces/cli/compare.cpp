// `nines compare`: simulates several designs side by side with common random numbers.
#include <algorithm>

#include <fmt/format.h>

#include "engine/base/lists.hpp"
#include "studies/interfaces/cli/compare_input.hpp"
#include "studies/interfaces/cli/interruption.hpp"
#include "studies/interfaces/cli/options.hpp"
#include "studies/interfaces/cli/progress.hpp"
#include "studies/interfaces/cli/ranks.hpp"
#include "studies/planning/review/check_findings.hpp"
#include "studies/report/format/markdown.hpp"
#include "studies/report/format/output.hpp"
#include "studies/report/json/study_json.hpp"
#include "studies/report/page/renderers.hpp"
#include "studies/report/study/comparison_page.hpp"
#include "studies/report/study/regression_check.hpp"
#include "studies/simulation/estimate/period.hpp"
#include "studies/simulation/run/compare.hpp"
#include "topologies/language/quantity.hpp"

namespace nines::cli {
namespace {

struct CompareOptions {
  InputOptions input;
  std::uint64_t runs = 0;  ///< 0 if `--runs` was not given
  bool monte_carlo_only = false;
  bool steady_state = false;
  std::string horizon;
  std::string precision;
  std::string store_path;
  std::string seed = "1";
  std::string confidence = "95%";
  unsigned threads = 0;
  bool is_strict = false;
  std::string regression_tolerance;  ///< value of `--check`; empty if not given
  std::vector<std::string> accepted_findings;
  report::OutputOptions output;
};

bool check_prices_share_currency(const LoadedDesigns& inputs) {
  std::string currency;
  for (std::size_t i = 0; i < inputs.topologies.size(); ++i) {
    const std::string& design_currency = inputs.topologies[i]->costs.currency;
    if (currency.empty()) currency = design_currency;
    if (design_currency.empty() || design_currency == currency) continue;
    report::print_stderr(
        "nines: {} has prices in {}, but earlier topologies use {}\n"
        "hint: write all prices in one currency; nines does not convert currencies\n",
        inputs.files[i], design_currency, currency);
    return false;
  }
  return true;
}

void warn_of_missing_services(const LoadedDesigns& inputs) {
  for (std::size_t i = 1; i < inputs.topologies.size(); ++i) {
    for (const std::string& name :
         services_missing_from_alternative(*inputs.topologies[0], *inputs.topologies[i])) {
      report::print_stderr("warning: {} has no service '{}' to compare with the one in {}\n",
                           inputs.designs[i].name, name, inputs.designs[0].name);
    }
  }
}

Campaign make_campaign(const CompareOptions& options, const LoadedDesigns& inputs,
                       const Workers& workers) {
  Campaign campaign = default_campaign(*inputs.topologies.front());
  for (const auto& topology : inputs.topologies) cover_period_of(*topology, campaign);
  if (options.steady_state) use_steady_state(campaign);
  campaign.measure_options = {};  // each design has its own objectives
  campaign.checks_assumptions = true;
  campaign.precision = parse_precision_option(options.precision);
  choose_effort(campaign, options.runs != 0 ? std::optional(options.runs) : std::nullopt,
                options.monte_carlo_only ? RareEvents::off : RareEvents::sampled);
  campaign.seed = parse_seed_option(options.seed);
  campaign.threads = workers.threads;
  campaign.block_source = workers.source;
  campaign.confidence = parse_fraction_option("--confidence", options.confidence);
  campaign.interrupted = &interrupt_flag();
  campaign.horizon_s = parse_horizon_option(options.horizon).value_or(campaign.horizon_s);
  return campaign;
}

/// Returns the fraction by which a design may be worse than the first; nullopt without `--check`.
std::optional<double> parse_regression_tolerance(const CompareOptions& options) {
  if (options.regression_tolerance.empty()) return std::nullopt;
  if (options.regression_tolerance == kFlagWithoutValue) return 0.1;
  const std::optional<double> tolerance =
      parse_quantity(options.regression_tolerance, Dimension::fraction).value;
  if (tolerance) return tolerance;
  throw report::UsageError(
      fmt::format("--check is \"{}\"; expected a percentage\nhint: write --check 10%",
                  options.regression_tolerance));
}

Comparison simulate_designs(const CompareOptions& options, std::vector<DesignToCompare> designs,
                            const Campaign& campaign) {
  for (DesignToCompare& design : designs) design.judges_own_objectives = true;
  StatusLine status(options.output, "simulating");
  const auto show_progress = [&](double fraction_done) {
    disable_forced_exit();
    status.show(fmt::format("{} topologies", designs.size()), fraction_done);
  };
  Comparison comparison =
      compare_designs(designs, campaign, show_progress,
                      options.runs == 0 ? parse_regression_tolerance(options) : std::nullopt);
  status.clear();
  return comparison;
}

/// `comparison` has no designs if none needed a simulation.
void print_comparison(const CompareOptions& options, const LoadedDesigns& inputs,
                      const Comparison& comparison, const Campaign& campaign,
                      const PageReport& page_report) {
  const report::OutputOptions& output = options.output;
  const report::Localiser i18n(output.language);
  report::Page page(output.language);
  if (inputs.is_first_plan) {
    page.add(report::Text(
        i18n("Nothing to compare: before this plan there is nothing to simulate. `nines run` and "
             "`nines review` judge the plan on its own.")));
  } else {
    page = report::comparison_page({comparison, inputs.invalid_designs, inputs.origins, campaign,
                                    parse_regression_tolerance(options), output.markdown},
                                   output.language);
  }
  page_report.write(page);
  if (report::wants_text_output(output))
    return report::print_stdout(report::page_for_stdout(page, output));
  // CSV has no place for what an import assumes, or for the reason that it has no rows.
  if (comparison.designs.empty() || (inputs.has_import && !output.json))
    report::print_stderr("{}", report::page_text(page, report::AnsiStyle(false)));
  report::print_stdout(!output.json ? report::comparison_csv(comparison, output.dataframe_csv)
                       : comparison.designs.empty()
                           ? report::unsimulated_comparison_json(inputs.origins, campaign)
                           : report::comparison_json(comparison, inputs.invalid_designs,
                                                     inputs.origins, campaign, stop_reason()));
}

int report_too_few_valid_designs(const CompareOptions& options, const LoadedDesigns& inputs) {
  if (!inputs.has_import) {
    report::print_stderr("Nothing to compare: fewer than two topologies are valid.\n");
    return kBadInput;
  }
  for (const report::SkippedInvalidDesign& design : inputs.invalid_designs) {
    const std::string name = report::markdown_code_span(design.name);
    report::print_stderr("Nothing to compare: {} cannot be simulated.\n", name);
    // A pull request must not get an empty comment, or keep that of an earlier commit.
    if (!options.output.markdown) continue;
    report::print_stdout(
        fmt::format("**nines: nothing was checked**, because {} cannot be simulated: {}\n\n", name,
                    report::escape_markdown(design.reason)));
  }
  return kBadInput;
}

/// Adds the new single points of failure if there is a check, and drops the accepted findings.
/// Returns the names after `--accept` that match none of them.
std::vector<std::string> settle_findings(const CompareOptions& options, LoadedDesigns& inputs) {
  std::vector<std::string> unused = options.accepted_findings;
  for (std::size_t i = 1; i < inputs.origins.size(); ++i) {
    report::DesignOrigin& origin = inputs.origins[i];
    append(origin.accepted_findings, options.accepted_findings);
    inputs.designs[i].accepted_findings = origin.accepted_findings;
    if (!options.regression_tolerance.empty() &&
        inputs.topologies[i]->input_hash != inputs.fair_baselines[i]->input_hash)
      append(origin.findings, find_new_spofs(*inputs.fair_baselines[i], *inputs.topologies[i]));
    if (!inputs.has_import)
      origin.omitted_keys = find_omitted_keys(*inputs.topologies[0], *inputs.topologies[i]);
    std::erase_if(origin.findings, [&](const CheckFinding& finding) {
      std::erase(unused, finding.name);
      return contains(origin.accepted_findings, finding.name);
    });
  }
  return unused;
}

void warn_of_unused_names(const std::vector<std::string>& unused) {
  for (const std::string& name : unused)
    report::print_stderr("warning: --accept {}: there is no such finding\n", name);
}

/// Finds the services that are no worse than in the first design once that has the same volumes.
void find_costs_of_new_volumes(const CompareOptions& options, double tolerance,
                               const Campaign& campaign, LoadedDesigns& inputs, std::size_t i) {
  const auto& fair = inputs.fair_baselines[i];
  if (fair->input_hash == inputs.topologies[0]->input_hash) return;
  std::vector<std::string>& names = inputs.origins[i].costs_of_new_volumes;
  for (const TopologyService& service : fair->services) {
    names.push_back(
        regression_name({ComparedMeasure::unavailability, service.name, {}, {}, {}, {}}));
  }
  if (fair->input_hash != inputs.topologies[i]->input_hash) {
    const Comparison comparison = simulate_designs(
        options, {{"", &fair->system(), fair.get(), true}, inputs.designs[i]}, campaign);
    for (const DesignDifference& d : comparison.designs[1].differences) {
      if (judge_regression(d, tolerance) != RegressionVerdict::within_margin)
        std::erase(names, regression_name(d));
    }
  }
  append(inputs.designs[i].accepted_findings, names);
}

/// Prints what only `--strict` rejects, and returns the exit code.
int report_doubts(const std::vector<std::string>& doubts, const CompareOptions& options) {
  for (const std::string& message : doubts) {
    report::print_stderr("{}{}{}\n", options.regression_tolerance.empty() ? "" : "--check: ",
                         options.is_strict ? "" : "warning: ", message);
  }
  return options.is_strict && !doubts.empty() ? kCheckFailed : kSuccess;
}

/// Without `--check`, every finding is only a warning.
int warn_of_findings(const LoadedDesigns& inputs, const CompareOptions& options) {
  const report::Localiser i18n(options.output.language);
  auto all = report::finding_sentences(i18n, inputs.origins, CheckFinding::Harm::destroys_data);
  append(all, report::finding_sentences(i18n, inputs.origins, CheckFinding::Harm::possible));
  return report_doubts(all, options);
}

int check_comparison(const report::CheckOutcome& outcome, const LoadedDesigns& inputs,
                     const CompareOptions& options) {
  const report::Localiser i18n(options.output.language);
  const std::vector<std::string>& regressions = outcome.regressions;
  for (const CheckFinding& finding : outcome.accepted)
    report::print_stderr("--check: accepted: {}\n", i18n(finding.text));
  for (const std::string& message : regressions) report::print_stderr("--check: {}\n", message);
  std::vector<std::string> doubts =
      report::finding_sentences(i18n, inputs.origins, CheckFinding::Harm::possible);
  append(doubts, outcome.doubts);
  const int code_of_doubts = report_doubts(doubts, options);
  if (regressions.empty()) return code_of_doubts;
  for (const report::DesignOrigin& origin : inputs.origins) {
    const std::string causes =
        origin.difference ? report::because_of_sentence(i18n, *origin.difference) : "";
    if (causes.empty()) continue;
    const std::string design =
        inputs.origins.size() > 2 ? report::markdown_code_span(origin.name) + ": " : "";
    report::print_stderr("--check: {}{}\n", design, causes);
  }
  return kCheckFailed;
}

int execute_compare(const CompareOptions& options, Workers workers) {
  const report::Localiser i18n(options.output.language);
  const std::optional<double> tolerance = parse_regression_tolerance(options);
  LoadedDesigns inputs = load_designs(options.input);
  const PageReport page_report(options.output, inputs.files);
  if (inputs.designs.size() < 2 && !inputs.is_first_plan)
    return report_too_few_valid_designs(options, inputs);
  if (!check_prices_share_currency(inputs)) return kBadInput;
  warn_of_missing_services(inputs);
  const auto store = use_block_store(options.store_path, workers);
  const Campaign campaign = make_campaign(options, inputs, workers);
  std::vector<std::string> unused_names = settle_findings(options, inputs);
  if (inputs.invalid_designs.empty() && report::have_same_topology(inputs.origins)) {
    warn_of_unused_names(unused_names);
    print_comparison(options, inputs, {}, campaign, page_report);
    return tolerance ? check_comparison(
                           report::judge_comparison(i18n, {}, {}, inputs.origins, *tolerance),
                           inputs, options)
                     : warn_of_findings(inputs, options);
  }
  for (std::size_t i = 1; tolerance && i < inputs.designs.size(); ++i)
    find_costs_of_new_volumes(options, *tolerance, campaign, inputs, i);
  const Comparison comparison = simulate_designs(options, inputs.designs, campaign);
  print_resume_hint(options.store_path);
  if (std::ranges::any_of(comparison.designs, [](const ComparedDesign& design) {
        return design.outcome.summary.runs == 0;
      })) {
    report::print_stderr(
        "Nothing to compare: stopped before every topology had completed a run.\n");
    return interrupted_exit_code();
  }
  print_comparison(options, inputs, comparison, campaign, page_report);
  if (interrupted_exit_code() != 0) return interrupted_exit_code();
  const report::CheckOutcome outcome = report::judge_comparison(
      i18n, comparison, inputs.invalid_designs, inputs.origins, tolerance.value_or(kNever));
  for (const CheckFinding& finding : outcome.accepted) std::erase(unused_names, finding.name);
  warn_of_unused_names(unused_names);
  if (!tolerance) return warn_of_findings(inputs, options);
  return check_comparison(outcome, inputs, options);
}

}  // namespace

void add_compare_command(Command& program) {
  auto options = std::make_shared<CompareOptions>();
  Command command = program.add_subcommand(
      "compare", "Compare topologies or configurations using common random numbers");
  command.set_footer(
      "Components with the same name fail at the same times in all topologies, so fewer runs are\n"
      "needed to detect a difference.\n"
      "Examples:\n"
      "  nines compare active-standby active-active\n"
      "  nines compare online-shop --without web-4\n"
      "  nines compare main/ branch/ --markdown --check --strict\n"
      "  terraform show -json tfplan | nines compare - --check --strict\n");
  command
      .add_files("files", options->input.files,
                 "Topology files, names of bundled topologies, configuration files or folders (one "
                 "per design), or a single Terraform plan; - is standard input")
      .required();
  add_what_if_options(command, options->input.what_if);
  add_import_options(command, options->input.import);
  command
      .add_option("--runs", options->runs,
                  "Number of runs per topology, in blocks of 64. Default: as for `nines run`")
      .in_range(std::uint64_t{1280}, std::uint64_t{0xC0000000});
  add_precision_option(command, options->precision);
  add_horizon_option(command, options->horizon);
  add_store_option(command, options->store_path);
  add_steady_state_flag(command, options->steady_state);
  command.add_option("--seed", options->seed, "Random seed. Default: 1");
  add_threads_option(command, options->threads);
  add_no_rare_events_flag(command, options->monte_carlo_only);
  command.add_option("--confidence", options->confidence,
                     "Confidence level of the intervals. Default: 95%");
  add_output_options(command, options->output, "the differences");
  add_dataframe_csv_flag(command, options->output);
  add_markdown_flag(command, options->output);
  add_page_report_options(command, options->output);
  add_language_option(command, options->output);
  command.add_flag("--check", options->regression_tolerance,
                   "Exit with 1 if a topology is significantly worse than the first by more than "
                   "this margin, as in --check 25%. Default: 10%. Without --runs, simulates until "
                   "that is decided");
  add_strict_flag(command, options->is_strict,
                  "the comparison stays undecided, passes only through an ideal default, or has "
                  "a finding, such as a new single point of failure");
  command
      .add_option("--accept", options->accepted_findings,
                  "Accept a reason for which the check fails by its name, such as spof:web or "
                  "downtime:shop. Repeatable")
      .one_value_per_occurrence();
  add_time_limit_option(command);
  command.set_action([options] {
    return run_with_workers(options->threads, [&](const Workers& workers) {
      return execute_compare(*options, workers);
    });
  });
}

}  // namespace nines::cli
