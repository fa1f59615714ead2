// `nines validate` checks input files; `nines schema` prints schemas and references.
#include <algorithm>
#include <cstdio>
#include <filesystem>
#include <iterator>

#include <fmt/format.h>

#include "engine/base/text.hpp"
#include "studies/interfaces/cli/complete.hpp"
#include "studies/interfaces/cli/input.hpp"
#include "studies/interfaces/cli/lesson.hpp"
#include "studies/interfaces/cli/load_study.hpp"
#include "studies/interfaces/cli/options.hpp"
#include "studies/planning/orders/order_ladder.hpp"
#include "studies/report/format/text.hpp"
#include "studies/report/json/plan_json.hpp"
#include "studies/report/json/review_json.hpp"
#include "studies/report/json/run_json.hpp"
#include "studies/report/json/solve_json.hpp"
#include "studies/report/json/sources_json.hpp"
#include "studies/report/json/spof_json.hpp"
#include "studies/report/json/study_json.hpp"
#include "studies/report/json/trace_json.hpp"
#include "studies/sweeps/definition/study.hpp"
#include "studies/teaching/lesson/lesson.hpp"
#include "topologies/document/library.hpp"
#include "topologies/document/schema.hpp"
#include "topologies/document/write.hpp"
#include "topologies/language/reader.hpp"

namespace nines::cli {
namespace {

struct ValidateOptions {
  std::vector<std::string> files;
  ImportOptions import;
  WhatIf what_if;
  bool print_resolved_yaml = false;
  bool quiet = false;
};

/// Validates a file with open ranges or choices, and returns the exit code; nullopt for others.
std::optional<int> validate_purchase(const std::string& name, const ValidateOptions& options) {
  std::error_code error;
  const std::string path =
      std::filesystem::exists(name, error) ? name : library_topology_path(name);
  // A pipe can be read only once.
  if (!std::filesystem::is_regular_file(path, error) || options.print_resolved_yaml ||
      !options.what_if.empty())
    return std::nullopt;
  Diagnostics reported_later;
  if (!has_purchase_options(parse_yaml(
          SourceText(path, read_text_file(path, kMaxDocumentBytes).text), reported_later)))
    return std::nullopt;
  const LoadResult file = load_topology_file(path, ComputeHash::no);
  if (!file.topology && !lacks_only_room(file)) return std::nullopt;
  const OrderLadder ladder(file, {});
  if (!ladder.options().errors.empty()) {
    report::print_stderr("{}", format_diagnostics(ladder.options().errors, file.source));
    return kBadInput;
  }
  if (!options.quiet) {
    fmt::print("{}: valid: {} to plan\n", name,
               report::format_count(ladder.offerings().size(), "combination"));
  }
  return kSuccess;
}

int execute_validate(const ValidateOptions& options) {
  int exit_code = kSuccess;
  for (const std::string& file : options.files) {
    if (is_lesson_file(file) && !options.print_resolved_yaml && options.what_if.empty()) {
      exit_code = std::max(exit_code, validate_lesson(file, options.quiet));
      continue;
    }
    if (names_study(file) && !options.print_resolved_yaml && options.what_if.empty()) {
      exit_code = std::max(exit_code, validate_study(file, options.quiet));
      continue;
    }
    if (const std::optional<int> of_purchase = validate_purchase(file, options)) {
      exit_code = std::max(exit_code, *of_purchase);
      continue;
    }
    const LoadedInput input = load_input_printing_errors(
        {{file}, options.import, options.what_if},
        options.print_resolved_yaml ? ComputeHash::yes : ComputeHash::no);
    const LoadResult& loaded = input.loaded;
    if (!loaded.topology) {
      exit_code = kBadInput;
      continue;
    }
    if (!options.quiet) print_import_summary_to_stderr(input);
    const Topology* const topology = loaded.topology.get();
    if (options.print_resolved_yaml) {
      fmt::print("{}", to_expanded_yaml_text(*topology, loaded.data_files));
    } else if (!options.quiet) {
      std::size_t links = 0;
      std::size_t domains = 0;
      for (const TopologyComponent& component : topology->components) {
        links += component.has_network_role(NetworkRole::link) ? 1 : 0;
        domains += component.has_network_role(NetworkRole::domain) ? 1 : 0;
      }
      std::string network_counts;
      if (links > 0) network_counts += ", " + report::format_count(links, "link");
      if (domains > 0) network_counts += ", " + report::format_count(domains, "domain");
      fmt::print("{}: valid: {}{}, {}, {}\n", file,
                 report::format_count(topology->components.size() - links - domains, "component"),
                 network_counts, report::format_count(topology->groups.size(), "group"),
                 report::format_count(topology->services.size(), "service"));
    }
  }
  return exit_code;
}

}  // namespace

void add_validate_command(Command& program) {
  auto options = std::make_shared<ValidateOptions>();
  Command command = program.add_subcommand(
      "validate", "Check topologies, studies and lessons without running them");
  command.set_footer("Example:\n  nines validate shop.yaml\n");
  command
      .add_files(
          "files", options->files,
          "Topology, study or lesson files, names of examples from `nines list`, or configuration "
          "files and folders. Each is checked on its own")
      .required();
  add_what_if_options(command, options->what_if);
  add_import_options(command, options->import);
  command.add_flag("--write", options->print_resolved_yaml,
                   "Print the topology with its types and name ranges expanded");
  command.add_flag("--quiet", options->quiet, "Print nothing for valid files");
  command.set_action([options] { return execute_validate(*options); });
}

namespace {

struct CommandOutputSchema {
  const char* command;
  std::string (*generate)();
};
constexpr CommandOutputSchema kResultSchemas[] = {
    {"run", report::run_output_schema},      {"solve", report::solve_output_schema},
    {"spof", report::spof_output_schema},    {"compare", report::compare_output_schema},
    {"plan", report::plan_output_schema},    {"study", report::study_export_schema},
    {"trace", report::trace_output_schema},  {"sources", report::sources_output_schema},
    {"review", report::review_output_schema}};

/// Returns the JSON Schema of the output of `command`. An empty `command` means `nines run`.
std::string result_schema_for(const std::string& command) {
  const auto* const it =
      std::find_if(std::begin(kResultSchemas), std::end(kResultSchemas),
                   [&](const CommandOutputSchema& r) { return r.command == command; });
  return it == std::end(kResultSchemas) ? report::run_output_schema() : it->generate();
}

}  // namespace

void add_schema_command(Command& program) {
  std::vector<std::string> command_names;
  for (const CommandOutputSchema& entry : kResultSchemas) command_names.emplace_back(entry.command);
  auto wants_reference = std::make_shared<bool>(false);
  auto result_command = std::make_shared<std::string>();
  Command command = program.add_subcommand("schema", "Print the JSON Schema for topology files");
  command.set_footer("Example:\n  nines schema > topology.schema.json\n");
  auto wants_study = std::make_shared<bool>(false);
  command.add_flag("--study", *wants_study, "Print the JSON Schema for study files instead");
  command.add_flag("--reference", *wants_reference,
                   "Print a Markdown reference of all topology keys");
  auto wants_manual = std::make_shared<bool>(false);
  command.add_flag("--manual", *wants_manual, "Print the man page");
  const OptionHandle result_option =
      command
          .add_option("--result", *result_command,
                      "Print the JSON Schema of this command's --json output. Default: run")
          .allow_missing_value()
          .one_of(command_names)
          .excludes("--reference");
  command.set_action(
      [program, wants_reference, wants_study, wants_manual, result_command, result_option] {
        fmt::print("{}", *wants_manual  ? format_manual_page(program.info(), "nines " + version())
                         : *wants_study ? study_json_schema()
                         : *wants_reference          ? make_language_reference()
                         : result_option.was_given() ? result_schema_for(*result_command)
                                                     : topology_json_schema());
        return int{kSuccess};
      });
}

}  // namespace nines::cli
