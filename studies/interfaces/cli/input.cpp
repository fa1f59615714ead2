#include "studies/interfaces/cli/input.hpp"

#include <algorithm>
#include <filesystem>

#include <fmt/format.h>

#include "engine/base/lists.hpp"
#include "engine/base/text.hpp"
#include "engine/platform/files.hpp"
#include "engine/platform/resources.hpp"
#include "engine/platform/terminal.hpp"
#include "studies/interfaces/cli/options.hpp"
#include "studies/report/format/output.hpp"
#include "studies/report/json/parts_json.hpp"
#include "studies/report/page/renderers.hpp"
#include "studies/report/review/import_summary.hpp"
#include "studies/report/summary/summary.hpp"
#include "topologies/editing/changes/generator.hpp"
#include "topologies/editing/operations/alternatives.hpp"
#include "topologies/importing/input_format.hpp"
#include "topologies/language/reader.hpp"

namespace nines::cli {
namespace {

constexpr int kMaxNodesOption = 5000;  // Kubernetes: "Considerations for large clusters"
constexpr int kMaxZonesOption = 100;

void reserve_heap_for_file(const std::string& path) {
  // Heap use per byte of a document in which every component is written out individually.
  constexpr std::uintmax_t kHeapBytesPerFileByte = 80;
  std::error_code size_error;  // set if the input has no size, e.g. a pipe
  const std::uintmax_t bytes = std::filesystem::file_size(path, size_error);
  if (!size_error) platform::reserve_heap(kHeapBytesPerFileByte * bytes);
}

/// Rejects `nines run a.yaml b.yaml` for topologies as a usage error rather than as bad input.
void reject_arguments_after_topology(const std::vector<std::string>& files) {
  const std::string path = resolve_topology_path(files.front());
  std::error_code error;
  if (!std::filesystem::is_regular_file(path, error) ||
      detect_format(read_text_file(path, kMaxDocumentBytes).text) != InputFormat::topology)
    return;
  throw report::UsageError(
      fmt::format("unexpected argument '{}' after the topology '{}'\nhint: only configuration "
                  "files can be combined; `nines compare` takes several topologies",
                  files[1], files[0]));
}

LoadedInput finish_import(ImportResult imported, const InputOptions& options) {
  if (!imported.topology_yaml.empty()) check_import_options(options.import, &imported);
  report::print_stderr("{}", format_diagnostics(imported));
  return load_import_printing_errors(std::move(imported), options);
}

}  // namespace

void add_input_options(Command& command, InputOptions& options) {
  add_optional_input_options(command, options).required();
}

OptionHandle add_optional_input_options(Command& command, InputOptions& options) {
  const OptionHandle files = command.add_files(
      "file", options.files,
      "Topology file, the name of an example from `nines list`, or configuration files "
      "and folders to import; - is standard input");
  add_what_if_options(command, options.what_if);
  add_import_options(command, options.import);
  return files;
}

void add_import_options(Command& command, ImportOptions& options) {
  command
      .add_option("--nodes", options.node_count,
                  "Number of Kubernetes nodes, if the manifests list none. Default: 3")
      .in_range(1, kMaxNodesOption);
  command
      .add_option("--zones", options.zone_count,
                  "Number of zones of an imported system, if its files do not say")
      .in_range(1, kMaxZonesOption);
  command
      .add_option("--entry", options.entries,
                  "Where requests enter an imported system, such as a Service. Repeatable")
      .one_value_per_occurrence();
}

ImportOptions import_options_of(const InputOptions& options) {
  ImportOptions import = options.import;
  import.optional_dependencies = options.what_if.removals;
  return import;
}

void check_import_options(const ImportOptions& options, const ImportResult* imported) {
  const InputFormat format =
      imported == nullptr ? InputFormat::topology : detect_format(imported->sources.front().text());
  const auto reject = [&](const char* option, const char* inputs) {
    throw report::UsageError(fmt::format("{} has no effect on {}; it applies to {}", option,
                                         format_name(format).english(), inputs));
  };
  if (format == InputFormat::kubernetes) return;
  if (options.node_count != 0) reject("--nodes", "Kubernetes manifests");
  if (format == InputFormat::terraform) return;
  if (options.zone_count != 0) reject("--zones", "Kubernetes manifests and Terraform plans");
  if (!options.entries.empty()) reject("--entry", "Kubernetes manifests and Terraform plans");
}

LoadedInput load_import_printing_errors(ImportResult imported, const InputOptions& options) {
  const std::string path = imported_topology_name(options.files.front()) + ".imported";
  if (imported.topology_yaml.empty()) return {{SourceText(path, "")}, std::move(imported)};
  WhatIf what_if = options.what_if;
  std::erase_if(what_if.removals, [&](const std::string& name) {
    return contains(imported.removed_dependencies, name);
  });
  WhatIfResult changed = apply_what_if(load_topology(path, imported.topology_yaml, {}), what_if);
  print_removed_entries(changed.removed_labels);
  std::string messages = format_imported_topology_diagnostics(changed.loaded.errors_or_warnings(),
                                                              changed.loaded.source);
  if (!changed.loaded.topology && !what_if.empty()) {
    const InputOptions unchanged{
        options.files, options.import, {{}, imported.removed_dependencies}};
    messages += fmt::format(
        "hint:{} refers to the imported topology; `nines import {}` shows its names and keys\n",
        what_if_arguments_text(what_if), input_arguments_text(unchanged));
  }
  print_what_if_messages(messages, changed.has_invalid_option);
  return {std::move(changed.loaded), std::move(imported), std::move(what_if)};
}

LoadedInput import_input_printing_errors(const InputOptions& options) {
  return finish_import(import_files(options.files, import_options_of(options)), options);
}

TopologyOrImport read_input(const InputOptions& options, ComputeHash compute_hash) {
  const std::vector<std::string>& files = options.files;
  std::error_code error;
  if (files.size() > 1) reject_arguments_after_topology(files);
  if (files.size() > 1 || (files[0] != "-" && std::filesystem::is_directory(files[0], error)))
    return import_files(files, import_options_of(options));
  const std::string path = resolve_topology_path(files[0]);
  reserve_heap_for_file(path);
  TextFile file = read_text_file(path, kMaxDocumentBytes);
  if (is_configuration(file.text)) {
    return import_configuration({SourceText(path, std::move(file.text))},
                                import_options_of(options));
  }
  LoadResult loaded = load_text_file(path, std::move(file), compute_hash);
  // The errors of the topology reader quote the text, which may be a file of passwords.
  if (!loaded.topology && is_unrelated_text(loaded.source.text()))
    return import_configuration({std::move(loaded.source)});
  return loaded;
}

LoadedInput load_input_printing_errors(const InputOptions& options, ComputeHash compute_hash) {
  TopologyOrImport read = read_input(options, compute_hash);
  if (auto* const imported = std::get_if<ImportResult>(&read))
    return finish_import(std::move(*imported), options);
  LoadResult& loaded = std::get<LoadResult>(read);
  // An empty or oversized file may have been meant as a configuration; its own error says more.
  if (loaded.topology) check_import_options(options.import, nullptr);
  return {apply_what_if_printing_errors(std::move(loaded), options.what_if), std::nullopt,
          options.what_if};
}

LoadedInput load_input_to_change(const InputOptions& options) {
  TopologyOrImport read = read_input(options);
  if (auto* const imported = std::get_if<ImportResult>(&read))
    return finish_import(std::move(*imported), options);
  const LoadResult& file = std::get<LoadResult>(read);
  if (file.topology) check_import_options(options.import, nullptr);
  const LoadResult today = without_empty_domains(file);
  const LoadResult changed =
      apply_what_if_printing_errors(today.topology ? today : file, options.what_if);
  if (!changed.topology) return {{file.source}};
  if (options.what_if.empty()) return {file};
  return {load_topology(file.source.path(), text_of_variant(file, changed), file.data_files)};
}

std::string what_if_arguments_text(const WhatIf& what_if) {
  std::string out;
  for (const std::string& text : what_if.assignments)
    out += " --set " + platform::shell_quote(text);
  for (const std::string& name : what_if.removals)
    out += " --without " + platform::shell_quote(name);
  return out;
}

std::string input_arguments_text(const InputOptions& options) {
  const bool has_one_pipe = std::ranges::count_if(options.files, platform::is_pipe_path) == 1;
  std::string out = join(options.files, " ", [&](const std::string& path) {
    return !platform::is_pipe_path(path) ? shell_quote_path(path) : has_one_pipe ? "-" : "FILE";
  });
  const ImportOptions& import = options.import;
  if (import.node_count != 0) out += fmt::format(" --nodes {}", import.node_count);
  if (import.zone_count != 0) out += fmt::format(" --zones {}", import.zone_count);
  for (const std::string& entry : import.entries) out += " --entry " + platform::shell_quote(entry);
  return out + what_if_arguments_text(options.what_if);
}

std::vector<std::string> input_paths(const LoadedInput& input) {
  std::vector<std::string> paths;
  if (input.imported) {
    for (const SourceText& source : input.imported->sources) paths.push_back(source.path());
    return paths;
  }
  const ReferencedDataFiles& data = input.loaded.data_files;
  paths.push_back(input.loaded.source.path());
  for (const auto& [name, content] : data.contents)
    paths.push_back((std::filesystem::path(data.directory) / name).string());
  return paths;
}

void print_result(const std::string& result, const LoadedInput& input,
                  const report::OutputOptions& output) {
  if (!input.imported) return report::print_stdout(result);
  const ImportSummary& summary = input.imported->summary;
  if (output.json) {
    Json json = Json::parse(result);
    json["import"] = report::import_summary_json(summary);
    report::print_stdout(json.dump(2) + "\n");
  } else {
    print_import_summary_to_stderr(input);
    report::print_stdout(result);
  }
}

void print_page(report::Page page, const LoadedInput& input, const report::OutputOptions& output) {
  if (input.imported) page.add(report::import_section(input.imported->summary, page.language));
  report::print_stdout(page_for_stdout(page, output));
}

void print_import_summary_to_stderr(const LoadedInput& input) {
  if (!input.imported) return;
  const auto lines =
      report::import_summary_lines(input.imported->summary, report::Language::english);
  report::print_stderr("{}", report::summary_lines_text(lines, report::AnsiStyle(false)));
}

std::string format_imported_topology_diagnostics(const std::vector<Diagnostic>& diagnostics,
                                                 const SourceText& source) {
  constexpr std::size_t kMaxShown = 10;
  std::string out;
  std::vector<Message> shown_messages;
  for (const Diagnostic& diagnostic : diagnostics) {
    if (shown_messages.size() == kMaxShown || contains(shown_messages, diagnostic.message))
      continue;
    shown_messages.push_back(diagnostic.message);
    if (source.is_in_cli_option(diagnostic.span)) {
      out += format_diagnostic(diagnostic, source);
      continue;
    }
    out += fmt::format("nines: {}: in the imported topology: {}\n",
                       diagnostic.is_warning ? "warning" : "error", diagnostic.message.english());
    if (!diagnostic.hint.empty()) out += fmt::format("hint: {}\n", diagnostic.hint.text.english());
  }
  return out;
}

}  // namespace nines::cli
