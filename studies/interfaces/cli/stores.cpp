#include "studies/interfaces/cli/stores.hpp"

#include <filesystem>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "engine/base/json.hpp"
#include "engine/base/lists.hpp"
#include "engine/base/text.hpp"
#include "studies/interfaces/cli/interruption.hpp"
#include "studies/interfaces/cli/options.hpp"
#include "studies/report/charts/study_charts.hpp"
#include "studies/report/format/json_fields.hpp"
#include "studies/report/format/output.hpp"
#include "studies/report/json/study_json.hpp"
#include "studies/report/page/renderers.hpp"
#include "studies/report/run/report.hpp"
#include "studies/report/study/study_findings.hpp"
#include "studies/report/study/study_page.hpp"
#include "studies/sweeps/merge.hpp"
#include "studies/sweeps/resume.hpp"
#include "topologies/document/write.hpp"
#include "topologies/language/text_folding.hpp"

namespace nines::cli {
namespace {

struct StoreCommandOptions {
  std::string store_path;
  std::vector<std::string> shard_paths;
  std::string output_path;
  std::uint64_t design_number = 0;
  unsigned result_archive_number = 0;  ///< 0 if `--archive` was not given
  bool omit_charts = false;
  bool recompute = false;
  report::OutputOptions output;
};

/// Returns the distinct versions of nines that produced the results in `store`.
std::vector<std::string> simulator_versions(const Store& store) {
  std::vector<std::string> names;
  for (const StoredDesignMetadata& design : store.designs()) {
    if (!design.simulator_versions.empty() && !contains(names, design.simulator_versions)) {
      names.push_back(design.simulator_versions);
    }
  }
  return names;
}

/// Returns a text such as "3 designs, 30 blocks, by nines 1.2.3".
std::string describe_archived_results(const Store& archive) {
  return fmt::format("{}, {}, by nines {}",
                     report::format_count(archive.designs().size(), "design"),
                     report::format_count(archive.count_monte_carlo_blocks(), "block"),
                     fmt::join(simulator_versions(archive), "; "));
}

std::string format_archive_export_command(const Store& archive) {
  return fmt::format("nines study export {} --archive {}", shell_quote_path(archive.path()),
                     archive.archive_number());
}

void check_archive_exists(const Store& store, unsigned number) {
  const std::vector<std::uint32_t> numbers = store.archive_numbers();
  if (contains(numbers, number)) return;
  throw report::UsageError(
      fmt::format("--archive is {}; {} has {}", number, store.path(),
                  numbers.empty() ? "no archive"
                                  : fmt::format("these archives: {}", fmt::join(numbers, ", "))));
}

Json archived_results_json(const Store& store) {
  Json archives = Json::array();
  for (const std::uint32_t number : store.archive_numbers()) {
    const Store archive = store.open_archive(number);
    Json designs = Json::array();
    for (const StoredDesignMetadata& design : archive.designs()) {
      designs.push_back({{"design", design.index + 1},
                         {"label", design.label},
                         {"simulator", design.simulator_versions}});
    }
    archives.push_back({{"archive", number},
                        {"blocks", archive.count_monte_carlo_blocks()},
                        {"designs", designs}});
  }
  return archives;
}

int execute_status(const StoreCommandOptions& options) {
  const Store store = Store::open(options.store_path, Store::Access::read);
  const LoadedStudy loaded = load_stored_study(store);
  const Study& study = *loaded.study;
  const std::size_t blocks_done = store.count_monte_carlo_blocks();
  const StoreShard shard = store.shard();
  const std::size_t designs_done = store.count_finished_designs();
  const std::vector<std::string> simulators = simulator_versions(store);
  if (options.output.json) {
    Json json = {{"schema_version", report::kJsonSchemaVersion},
                 {"command", "study status"},
                 {"study", study.name},
                 {"designs", study.designs.size()},
                 {"designs_done", designs_done},
                 {"blocks_done", blocks_done},
                 {"shard", fmt::format("{}/{}", shard.number, shard.count)}};
    json["simulators"] = Json::array();
    for (const std::string& name : simulators) json["simulators"].push_back(name);
    json["archives"] = archived_results_json(store);
    fmt::print("{}\n", json.dump(2));
    return kSuccess;
  }
  const report::AnsiStyle style(options.output);
  fmt::print("{}\n", style.bold(study.title.empty() ? study.name : study.title));
  fmt::print("  {} of {} done; {} of {} runs\n", designs_done,
             report::format_count(study.designs.size(), "design"),
             report::format_count(blocks_done, "block"), kRunsPerBlock);
  if (!simulators.empty() && simulators != std::vector{version_with_commit()}) {
    fmt::print("  simulated by nines {}\n", fmt::join(simulators, "; "));
  }
  if (shard.count > 1) fmt::print("  shard {} of {}\n", shard.number, shard.count);
  if (shard.count == 1 && designs_done < study.designs.size()) {
    fmt::print("  to continue: nines study resume {}\n", shell_quote_path(options.store_path));
  }
  for (const std::uint32_t number : store.archive_numbers()) {
    const Store archive = store.open_archive(number);
    fmt::print("  archive {}: {}\n    {}\n", number, describe_archived_results(archive),
               format_archive_export_command(archive));
  }
  return kSuccess;
}

/// Returns the paths that an export must not overwrite: the store and the files of its study.
std::vector<std::string> store_and_study_paths(const Store& store) {
  std::vector<std::string> paths = store.study_source_texts().paths();
  paths.push_back(store.path());
  return paths;
}

int execute_export(StoreCommandOptions options) {
  if (fold_text(options.output_path).ends_with(".csv") && !options.output.json &&
      !options.output.dataframe_csv)
    options.output.csv = true;
  const Store current = Store::open(options.store_path, Store::Access::read);
  if (options.result_archive_number != 0)
    check_archive_exists(current, options.result_archive_number);
  const Store store = current.open_archive(options.result_archive_number);
  const bool is_csv = options.output.csv || options.output.dataframe_csv;
  const report::OutputKind kind = options.design_number != 0 ? report::kDesignOfStudy
                                  : is_csv                   ? report::kResultsAsCsv
                                                             : report::kResultsAsJson;
  const report::OutputFile file =
      checked_output(options.output_path, kind, options.output, store_and_study_paths(store));
  const LoadedStudy loaded = load_stored_study(store);
  if (options.design_number != 0) {
    if (options.design_number > loaded.study->designs.size()) {
      throw report::UsageError(fmt::format("--design is {}; the study has {}",
                                           options.design_number, loaded.study->designs.size()));
    }
    const LoadResult design =
        load_design_topology(*loaded.study, *loaded.base_topology, options.design_number - 1);
    if (!design.topology) {
      throw StoreError(fmt::format("{}: design {} is not a valid topology:\n{}", options.store_path,
                                   options.design_number,
                                   format_diagnostics(design.errors, design.source)));
    }
    file.write(to_expanded_yaml_text(*design.topology, design.data_files));
    return kSuccess;
  }
  DesignCache designs(loaded);
  const StudyEstimates estimates = estimate_study(
      designs, store, {},
      options.recompute ? FinishedEstimates::recomputed : FinishedEstimates::as_saved);
  if (is_csv || !estimates.is_complete ||
      !std::ranges::all_of(estimates.designs, &EstimatedDesign::is_of_this_release) ||
      loaded.study->solved_form == DistributionForm::memoryless) {
    const report::Localiser english(report::Language::english);
    for (const report::LabelledLine& caveat : report::study_caveats(loaded, estimates, english))
      report::print_stderr("{}: {}\n", caveat.label, caveat.text.words);
  }
  file.write(is_csv ? report::study_csv(loaded, estimates, options.output.dataframe_csv)
                    : report::study_json(loaded, estimates));
  return kSuccess;
}

int execute_report(const StoreCommandOptions& options) {
  StoreCommandOptions resolved = options;
  if (resolved.output_path.empty())
    resolved.output_path = std::filesystem::path(options.store_path).stem().string() + ".html";
  const Store store = Store::open(options.store_path, Store::Access::read);
  const report::OutputFile file = checked_output(resolved.output_path, report::kStudyReport,
                                                 options.output, store_and_study_paths(store));
  const LoadedStudy loaded = load_stored_study(store);
  DesignCache designs(loaded);
  const report::Language language = options.output.language;
  report::StudyReportParts parts{resolved.output_path, store.creator_host(), !options.omit_charts};
  const StudyEstimates estimates = estimate_study(
      designs, store, [&](const EstimatedDesign& design, const DesignDriver& merged) {
        if (!parts.has_charts) return;
        parts.charts_by_design[design.index] =
            report::make_design_charts(design, merged, store, language);
      });
  file.write(report::page_html(
      report::study_page({loaded, estimates, options.store_path, std::move(parts)}, language)));
  if (resolved.output_path != "-" && !options.output.quiet)
    report::print_stderr("{}\n", resolved.output_path);
  return kSuccess;
}

int execute_merge(const StoreCommandOptions& options) {
  std::vector<Store> shards;
  for (const std::string& shard_path : options.shard_paths) {
    shards.push_back(Store::open(shard_path, Store::Access::read));
  }
  StatusLine status(options.output);
  const StoreMergeResult merged =
      merge_stores(options.store_path, shards, make_reproducibility_check_options(0, status));
  status.clear();
  if (!merged.restarted_designs.empty()) {
    print_resimulated_designs_notice(options.store_path, merged.restarted_designs);
    const Store merged_store = Store::open(options.store_path, Store::Access::read);
    for (const std::uint32_t number : merged_store.archive_numbers())
      print_archived_results_notice(merged_store.open_archive(number));
  }
  if (options.output.quiet) return kSuccess;
  const StudyProgress& p = merged.progress;
  report::print_stderr("{}: merged {} from {}; {} of {} done\n", options.store_path,
                       report::format_count(p.blocks_done, "block"),
                       report::format_count(shards.size(), "shard"), p.designs_done,
                       report::format_count(p.total_designs, "design"));
  if (p.designs_done < p.total_designs) {
    report::print_stderr("To run the rest: nines study resume {}\n",
                         shell_quote_path(options.store_path));
  }
  return kSuccess;
}

int execute_prune_archives(const StoreCommandOptions& options) {
  {
    // Read first, so that the file stays as it is if there is nothing to prune.
    const Store store = Store::open(options.store_path, Store::Access::read);
    if (options.result_archive_number != 0)
      check_archive_exists(store, options.result_archive_number);
    if (store.archive_numbers().empty()) {
      report::print_stderr("{} has no archive\n", options.store_path);
      return kSuccess;
    }
  }
  Store store = Store::open(options.store_path, Store::Access::write);
  const std::vector<std::uint32_t> numbers =
      options.result_archive_number != 0 ? std::vector<std::uint32_t>{options.result_archive_number}
                                         : store.archive_numbers();
  std::string messages;
  for (const std::uint32_t number : numbers) {
    messages += fmt::format("Deleted archive {}: {}\n", number,
                            describe_archived_results(store.open_archive(number)));
  }
  store.delete_archives(numbers);
  report::print_stderr("{}", messages);
  return kSuccess;
}

void add_archive_option(Command& command, StoreCommandOptions& options, const std::string& help) {
  command.add_option("--archive", options.result_archive_number, help).in_range(1U, 1'000'000U);
}

}  // namespace

ReplayVerificationOptions make_reproducibility_check_options(unsigned threads, StatusLine& status) {
  return {threads, &interrupt_flag(), [&status](double fraction_done) {
            status.show("checking stored results", fraction_done);
          }};
}

void print_resimulated_designs_notice(const std::string& store_path,
                                      const std::vector<std::uint32_t>& designs) {
  constexpr std::size_t kMaxListed = 10;
  std::vector<std::string> names;
  for (const std::uint32_t design : first_n(designs, kMaxListed)) {
    names.push_back(std::to_string(design + 1));
  }
  const std::size_t unlisted = designs.size() - names.size();
  const bool is_singular = designs.size() == 1;
  report::print_stderr(
      "{}: {} {}{} {} again, because {} stored results are from another version or build.\n",
      store_path, is_singular ? "design" : "designs", fmt::format("{}", fmt::join(names, ", ")),
      unlisted > 0 ? fmt::format(" and {} more", report::format_integer(unlisted)) : "",
      is_singular ? "starts" : "start", is_singular ? "its" : "their");
}

void print_resimulated_designs_notice(const Store& archive) {
  std::vector<std::uint32_t> designs;
  for (const StoredDesignMetadata& design : archive.designs()) designs.push_back(design.index);
  print_resimulated_designs_notice(archive.path(), designs);
  print_archived_results_notice(archive);
}

void print_archived_results_notice(const Store& archive) {
  report::print_stderr("Archive {} keeps the earlier results: {}.\n", archive.archive_number(),
                       describe_archived_results(archive));
  if (!archive.study_source_texts().plan_seed)
    report::print_stderr("To see them: {}\n", format_archive_export_command(archive));
}

void add_store_commands(Command& study) {
  auto options = std::make_shared<StoreCommandOptions>();
  Command status_command = study.add_subcommand("status", "Show the progress of a study");
  status_command.set_footer("Example:\n  nines study status mine.db\n");
  status_command.add_option("store", options->store_path, "Store (results file) of a study")
      .required();
  status_command.add_flag("--json", options->output.json, "Print JSON");
  add_color_option(status_command, options->output);
  status_command.set_action([options] { return execute_status(*options); });

  Command export_command =
      study.add_subcommand("export", "Export the results of a study as JSON or CSV");
  export_command.set_footer("Example:\n  nines study export mine.db --csv > mine.csv\n");
  export_command.add_option("store", options->store_path, "Store (results file) of a study")
      .required();
  export_command.add_flag("--json", options->output.json, "Print JSON (the default)");
  export_command.add_flag("--csv", options->output.csv, "Print CSV").excludes("--json");
  add_dataframe_csv_flag(export_command, options->output);
  export_command
      .add_option("--design", options->design_number,
                  "Print the topology of the design with this number as YAML")
      .in_range(std::uint64_t{1}, std::uint64_t{kMaxDesigns})
      .excludes("--json")
      .excludes("--csv");
  export_command
      .add_flag("--recompute", options->recompute,
                "Estimate from the saved runs with the methods of this version, instead of "
                "printing the saved estimates")
      .excludes("--design");
  add_archive_option(export_command, *options,
                     "Export the archived results with this number; `status` lists the archives");
  export_command.add_option("-o,--output", options->output_path,
                            "Output file. Default: standard output");
  add_force_flag(export_command, options->output);
  export_command.set_action([options] { return execute_export(*options); });

  Command report_command = study.add_subcommand("report", "Write a report as a single HTML file");
  report_command.set_footer("Example:\n  nines study report mine.db -o mine.html\n");
  report_command.add_option("store", options->store_path, "Store (results file) of a study")
      .required();
  report_command.add_option("-o,--output", options->output_path,
                            "Report file. Default: the store's name with the extension .html");
  report_command.add_flag("--no-figures", options->omit_charts, "Omit charts; write only tables");
  report_command.add_flag("--quiet", options->output.quiet, "Do not print status messages");
  add_language_option(report_command, options->output);
  add_force_flag(report_command, options->output);
  report_command.set_action([options] { return execute_report(*options); });

  Command merge_command =
      study.add_subcommand("merge", "Merge the shards of a study into one store");
  merge_command.set_footer("Example:\n  nines study merge all.db shard-1.db shard-2.db\n");
  merge_command.add_option("store", options->store_path, "Path of the new store").required();
  merge_command
      .add_files("parts", options->shard_paths, "Stores of the shards, written by `run --shard`")
      .required();
  merge_command.add_flag("--quiet", options->output.quiet, "Do not print status messages");
  merge_command.set_action([options] { return execute_merge(*options); });

  Command prune_command = study.add_subcommand("prune", "Delete archived results from a store");
  prune_command.set_footer(
      "Results are archived when their design is removed from the study, or when this version of\n"
      "nines does not reproduce them. `nines study status` lists the archives.\n"
      "Example:\n"
      "  nines study prune mine.db --archive 1\n");
  prune_command.add_option("store", options->store_path, "Store (results file) of a study or plan")
      .required();
  add_archive_option(prune_command, *options,
                     "Delete only the archive with this number. Default: all archives");
  prune_command.set_action([options] { return execute_prune_archives(*options); });
}

}  // namespace nines::cli
