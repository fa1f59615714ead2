// `nines plan`: finds the cheapest design that meets the objectives of a topology or study.
#include <array>
#include <cstdio>
#include <filesystem>

#include <fmt/format.h>

#include "engine/base/lists.hpp"
#include "engine/base/text.hpp"
#include "studies/interfaces/cli/input.hpp"
#include "studies/interfaces/cli/interruption.hpp"
#include "studies/interfaces/cli/load_study.hpp"
#include "studies/interfaces/cli/options.hpp"
#include "studies/interfaces/cli/progress.hpp"
#include "studies/interfaces/cli/ranks.hpp"
#include "studies/interfaces/cli/stores.hpp"
#include "studies/planning/plan/plan_store.hpp"
#include "studies/planning/search/architectures.hpp"
#include "studies/planning/search/search.hpp"
#include "studies/report/format/output.hpp"
#include "studies/report/json/plan_json.hpp"
#include "studies/report/purchase/plan_output.hpp"
#include "studies/report/purchase/purchase_html.hpp"
#include "studies/simulation/run/runner.hpp"
#include "studies/sweeps/resume.hpp"
#include "topologies/editing/changes/generator.hpp"
#include "topologies/editing/operations/alternatives.hpp"
#include "topologies/editing/text/yaml_text.hpp"
#include "topologies/language/reader.hpp"

namespace nines::cli {
namespace {

struct PlanCommandOptions {
  std::vector<std::string> inputs;  ///< a study, or topologies
  std::string seed;
  std::string horizon;
  std::string precision;
  std::string report_path;
  std::string language = "en";
  std::string store_path;
  std::string design_path;
  std::string order_path;
  std::string command_line;
  unsigned threads = 0;
  bool analyse_sensitivity = false;
  bool show_details = false;
  bool steady_state = false;
  bool monte_carlo_only = false;
  report::OutputOptions output;
};

void check_output_options(const PlanCommandOptions& options) {
  if (options.report_path == "-") throw report::UsageError("--report: expected a file name");
  if (options.design_path == "-" && !report::wants_text_output(options.output))
    throw report::UsageError("-o -: standard output already takes the JSON or CSV; name a file");
  if (options.order_path == "-") throw report::UsageError("--order: expected a file name");
  check_outputs_differ({{"--report", options.report_path},
                        {"--store", options.store_path},
                        {"--output", options.design_path},
                        {"--order", options.order_path}});
}

struct PlanFiles {
  report::OutputFile report;
  report::OutputFile order;
  report::OutputFile design;
};

PlanFiles checked_plan_files(const PlanCommandOptions& options,
                             const std::vector<std::string>& inputs) {
  return {checked_output(options.report_path, report::kPurchaseReport, options.output, inputs),
          checked_output(options.order_path, report::kOrderList, options.output, inputs),
          checked_output(options.design_path, report::kChosenDesign, options.output, inputs)};
}

void add_follow_up_analyses(const PlanCommandOptions& options, const LoadedStudy& loaded,
                            const Workers& workers, PurchaseAnalysis& purchase) {
  static constexpr std::array kStageLabels{"planning", "forecasting each year",
                                           "analysing sensitivity"};
  StatusLine status(options.output);
  disable_forced_exit();
  run_follow_up_analyses(purchase, loaded,
                         {workers, [&](PurchaseAnalysisOptions::Stage stage, double fraction_done) {
                            status.show(kStageLabels.at(static_cast<std::size_t>(stage)),
                                        fraction_done);
                          }});
}

void report_interruption(const PlanCommandOptions& options, const PlanResult& result,
                         bool is_plan_done) {
  if (is_plan_done) {
    return report::print_stderr(
        "Stopped after choosing a design: the sensitivity analysis is incomplete.\n");
  }
  report::print_stderr("Stopped after {} runs: the result below is inconclusive.\n",
                       report::format_integer(result.total_runs));
  print_resume_hint(options.store_path);
}

bool names_topology(const std::string& name) {
  std::error_code error;
  if (!std::filesystem::exists(name, error))
    return study_library_path(name).empty() && !library_topology_path(name).empty();
  if (!std::filesystem::is_regular_file(name, error)) return false;  // a pipe can be read only once
  Diagnostics ignored;
  const YamlValue root =
      parse_yaml(SourceText(name, read_text_file(name, kMaxDocumentBytes).text), ignored);
  return root.find("nines-study") == nullptr && root.find("components") != nullptr;
}

/// Returns nullopt after errors.
std::optional<LoadedInput> load_architecture_printing_errors(const std::string& name) {
  TopologyOrImport read = read_input({{name}});
  if (auto* const file = std::get_if<LoadResult>(&read);
      file != nullptr && (file->topology || lacks_only_room(*file))) {
    // Too little room is what a plan is for.
    std::erase_if(file->warnings,
                  [](const Diagnostic& d) { return d.kind == DiagnosticKind::host_capacity; });
    report::print_stderr("{}", format_diagnostics(file->warnings, file->source));
    return LoadedInput{std::move(*file)};
  }
  LoadedInput input = load_input_to_change({{name}});
  return without_empty_domains(input.loaded).topology ? std::optional(std::move(input))
                                                      : std::nullopt;
}

/// Gives `workers` the block store, if there is to be one, and puts it in `store`.
std::optional<LoadedStudy> search_printing_errors(const PlanCommandOptions& options,
                                                  Workers& workers,
                                                  std::unique_ptr<BlockSource>& store) {
  std::vector<LoadedInput> architectures;
  for (const std::string& name : options.inputs) {
    std::optional<LoadedInput> input = load_architecture_printing_errors(name);
    if (!input) return std::nullopt;
    checked_plan_files(options, input_paths(*input));  // a search takes long
    for (const LoadedInput& other : architectures)
      check_comparable(any_topology_of(other.loaded), any_topology_of(input->loaded));
    architectures.push_back(std::move(*input));
  }
  store = use_block_store(options.store_path, workers);
  StatusLine status(options.output);
  std::vector<LoadedStudy> searches;
  const DesignSearchOptions settings{
      .seed = options.seed.empty() ? 1 : parse_seed_option(options.seed),
      .samples_rare_events = !options.monte_carlo_only,
      .horizon_s = parse_horizon_option(options.horizon),
      .workers = workers,
      .progress = [&](std::size_t designs) {
        disable_forced_exit();
        status.show("searching: " + report::format_count(designs, "design"), {});
      }};
  for (const LoadedInput& architecture : architectures) {
    try {
      searches.push_back(search_designs(architecture.loaded, settings));
    } catch (const UnplannableError& refusal) {
      status.clear();
      report::print_stderr("{}", format_diagnostics(refusal.errors, architecture.loaded.source));
      return std::nullopt;
    }
  }
  return rank_together(std::move(searches));
}

std::optional<LoadedStudy> load_or_search_printing_errors(const PlanCommandOptions& options,
                                                          Workers& workers,
                                                          std::unique_ptr<BlockSource>& store) {
  const auto other = std::ranges::find_if_not(options.inputs, names_topology);
  if (other == options.inputs.end()) return search_printing_errors(options, workers, store);
  if (options.inputs.size() > 1) {
    throw report::UsageError(
        fmt::format("only topologies can be ranked together, and {} is none", *other));
  }
  return load_study_printing_errors(*other);
}

struct DesignFile {
  std::string path;  ///< empty: none is written
  std::string text;
};

/// By default, the result of a search goes to the current folder, and overwrites nothing.
DesignFile chosen_design_file(const PlanCommandOptions& options, const LoadedStudy& loaded,
                              std::optional<std::size_t> chosen, bool is_undecided) {
  const Study& study = *loaded.study;
  if (!chosen || (options.design_path.empty() &&
                  (!study.search || contains(study.search->designs_as_written, *chosen))))
    return {};
  const LoadResult design = load_design_topology(study, *loaded.base_topology, *chosen);
  std::string text = study.search && design.data_files.contents.empty()
                         ? design.source.text()
                         : text_of_variant(*loaded.base_topology, design);
  if (is_undecided) {
    text.insert(
        0, "# UNDECIDED: the best design when `nines plan` was stopped." + line_ending_of(text));
  }
  std::string path = options.design_path;
  for (int number = 1; path.empty(); ++number) {
    path = fmt::format("{}-chosen{}.yaml", design.topology->name,
                       number > 1 ? fmt::format("-{}", number) : "");
    const auto has_this_design = [&] {
      return !report::would_replace_work(path, report::kChosenDesign) &&
             read_text_file(path, kMaxDocumentBytes).text.starts_with(text);
    };
    if (path == options.report_path || path == options.order_path ||
        (std::filesystem::exists(path) && !has_this_design()))
      path.clear();
  }
  return {path, text};
}

void print_plan(const PlanCommandOptions& options, const PlanFiles& files,
                const LoadedStudy& loaded, const PlanResult& result,
                const PurchaseAnalysis& purchase, double elapsed_s) {
  const bool is_search_cut_short = loaded.study->search && !loaded.study->search->is_complete;
  const bool is_undecided =
      interrupted_exit_code() != 0 && (!result.is_conclusive || is_search_cut_short);
  const DesignFile design = chosen_design_file(options, loaded, result.chosen_index, is_undecided);
  fmt::print("{}",
             options.output.json ? report::plan_json(loaded, result, purchase, design.path)
             : options.output.csv
                 ? report::plan_csv(loaded, result, purchase)
                 : report::plan_text(loaded, result, purchase, report::AnsiStyle(options.output),
                                     options.show_details ? report::SummaryLength::full
                                                          : report::SummaryLength::brief,
                                     elapsed_s));
  if (!options.report_path.empty()) {
    const report::Language language =
        options.language == "ko" ? report::Language::korean : report::Language::english;
    files.report.write(report::purchase_html(purchase, language, options.command_line));
    if (!options.output.quiet) report::print_stderr("{}\n", options.report_path);
  }
  if (!options.order_path.empty()) files.order.write(report::order_csv(purchase));
  std::fflush(stdout);
  if (design.path.empty()) return;
  (options.design_path.empty() ? checked_output(design.path, report::kChosenDesign, {}, {})
                               : files.design)
      .write(design.text);
  if (options.output.quiet) return;
  report::print_stderr("The {} is in {}\n",
                       is_undecided ? "best design so far, which is undecided," : "chosen design",
                       design.path);
}

int execute_plan(const PlanCommandOptions& options, Workers workers) {
  check_output_options(options);
  const std::optional<double> precision = parse_precision_option(options.precision);
  std::unique_ptr<BlockSource> block_store;
  std::optional<LoadedStudy> loaded = load_or_search_printing_errors(options, workers, block_store);
  if (!loaded || !loaded->study) return kBadInput;
  Study& study = *loaded->study;
  if (!options.seed.empty()) study.campaign.seed = parse_seed_option(options.seed);
  loaded->texts.rare_event_sampling_disabled = options.monte_carlo_only;
  if (options.steady_state) {
    loaded->texts.period = StudyPeriod::steady_state;
    study.campaign.steady_state = true;
  }
  loaded->texts.plan_seed = study.campaign.seed;
  loaded->texts.plan_horizon_s = parse_horizon_option(options.horizon);
  study.plan_settings.precision = precision;
  // The store of a study needs each design's input files, which validation adds to `loaded`.
  const bool has_study_store = !options.store_path.empty() && !block_store;
  if (has_study_store) validate_designs(*loaded);
  const PlanFiles files = checked_plan_files(options, loaded->texts.paths());
  StatusLine status(options.output);
  DesignCache designs(*loaded);
  PlanScheduler scheduler(designs, [&](const PlanScheduler::PlanProgress& p) {
    status.show(fmt::format("{} of {} designs remaining, {} runs", p.remaining_designs,
                            p.total_designs, report::format_integer(p.runs)),
                {});
  });
  scheduler.assess_listed_designs();
  scheduler.use_workers(workers);
  if (!has_study_store) {
    run_scheduler(scheduler, workers);
  } else {
    disable_forced_exit();
    Store store = open_plan_store(options.store_path, *loaded);
    const auto archive = restart_unreproducible_designs(
        store, *loaded, designs, make_reproducibility_check_options(options.threads, status));
    status.clear();
    if (archive) print_resimulated_designs_notice(*archive);
    ResumablePlanScheduler resumable(scheduler, designs, store);
    run_scheduler(resumable, workers);
  }
  cancel_pending_forced_exit();
  status.clear();
  const double elapsed_s = status.elapsed_s();
  const PlanResult result = scheduler.result();
  PurchaseAnalysis purchase = make_analysis_from_plan(designs, result);
  if (interrupted_exit_code() == 0) {
    disable_forced_exit();
    status.show("checking the choice", {});
    check_choice(purchase, *loaded, {workers});
    status.clear();
  }
  // Orders that follow from a demand have margins, which say more than any trial of a failure rate.
  if (options.analyse_sensitivity ||
      (!options.report_path.empty() && !purchase.has_orders_by_arithmetic()))
    add_follow_up_analyses(options, *loaded, workers, purchase);
  if (interrupted_exit_code() != 0) report_interruption(options, result, scheduler.is_done());
  print_plan(options, files, *loaded, result, purchase, elapsed_s);
  if (interrupted_exit_code() != 0) return interrupted_exit_code();
  const bool is_met =
      result.chosen_index && purchase.designs[*result.chosen_index].verdict() == Verdict::met;
  return is_met ? kSuccess : kCheckFailed;
}

}  // namespace

void add_plan_command(Command& program) {
  auto options = std::make_shared<PlanCommandOptions>();
  Command command =
      program.add_subcommand("plan", "Find the cheapest design that meets the objectives");
  command.set_footer(
      "Sizes the open ranges and choices of a topology, or else searches its changes, and "
      "simulates\n"
      "the candidates. Also takes the designs of a study. Exits with 1 if none meets the "
      "objectives.\n"
      "Example:\n"
      "  nines plan shop.yaml                       search, and write shop-chosen.yaml\n"
      "  nines plan ceph.yaml san.yaml              rank two architectures together\n"
      "  nines plan extend-cluster                  what to order, and when\n"
      "  nines plan mine.yaml --report mine.html    write a purchase report for sign-off\n"
      "  nines plan mine.yaml --store mine.db       save progress; run it again to resume\n"
      "  mpirun -n 4 nines plan mine.yaml\n");
  command
      .add_files("study", options->inputs,
                 "Topologies with prices, a study file, or the name of a bundled one")
      .required();
  command.add_option("--seed", options->seed, "Random seed; overrides the seed in the study");
  command.add_option("--report", options->report_path, "Write a purchase report to this HTML file");
  command.add_option("--language", options->language, "Language of the report. Default: en")
      .one_of({"en", "ko"})
      .requires_option("--report");
  command.add_flag(
      "--sensitivity", options->analyse_sensitivity,
      "Check whether the choice changes when each failure rate, repair time or load is varied");
  command.add_option(
      "-o,--output", options->design_path,
      "Write the chosen design to this file. Default for a topology: NAME-chosen.yaml");
  command.add_option("--order", options->order_path, "Write the order list to this CSV file");
  command.add_flag("--details", options->show_details,
                   "Also print the objectives, the fill, the costs and the table of designs");
  add_precision_option(command, options->precision);
  add_horizon_option(command, options->horizon);
  add_store_option(command, options->store_path);
  add_force_flag(command, options->output);
  add_threads_option(command, options->threads);
  add_no_rare_events_flag(command, options->monte_carlo_only);
  add_steady_state_flag(command, options->steady_state);
  add_output_options(command, options->output, "all designs");
  add_time_limit_option(command);
  command.set_action([options] {
    options->command_line = command_line_text();
    return run_with_workers(
        options->threads, [&](const Workers& workers) { return execute_plan(*options, workers); });
  });
}

}  // namespace nines::cli
