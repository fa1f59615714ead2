// The input of a command: a topology, or configuration files that are imported on the fly.
#pragma once

#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "studies/interfaces/cli/command.hpp"
#include "studies/report/page/page.hpp"
#include "topologies/editing/what_if.hpp"
#include "topologies/importing/import.hpp"

namespace nines::cli {

struct InputOptions {
  std::vector<std::string> files = {};
  ImportOptions import = {};
  WhatIf what_if = {};
};

struct LoadedInput {
  LoadResult loaded;                          ///< its topology is null if there are errors
  std::optional<ImportResult> imported = {};  ///< nullopt if the input is a topology
  WhatIf what_if = {};  ///< as applied to `loaded`: without the removals that the importer made
};

/// Adds the positional files, `--set`, `--without`, `--nodes`, `--zones` and `--entry`.
void add_input_options(Command& command, InputOptions& options);
/// The same, for a command that can do without files.
OptionHandle add_optional_input_options(Command& command, InputOptions& options);
/// Adds `--nodes`, `--zones` and `--entry`.
void add_import_options(Command& command, ImportOptions& options);

/// Loads or imports the files, and prints the diagnostics to standard error. Throws `UsageError` if
/// an option is invalid or has no effect on this input.
LoadedInput load_input_printing_errors(const InputOptions& options,
                                       ComputeHash compute_hash = ComputeHash::yes);

/// Like `load_input_printing_errors`, but the text of a topology includes `--set`, so that it can
/// be edited. Empty failure domains are not reported; see `without_empty_domains`.
LoadedInput load_input_to_change(const InputOptions& options);
/// Like `load_input_printing_errors`, but refuses a topology.
LoadedInput import_input_printing_errors(const InputOptions& options);

/// The first step of `load_input_printing_errors`, which prints nothing and applies no `--set`.
using TopologyOrImport = std::variant<LoadResult, ImportResult>;
TopologyOrImport read_input(const InputOptions& options,
                            ComputeHash compute_hash = ComputeHash::yes);

/// Returns the options for the importer, to which `--without` names optional dependencies.
ImportOptions import_options_of(const InputOptions& options);

/// Loads the topology of an import and applies the `--set` and `--without` that the importer left.
/// Prints the diagnostics of these steps, but not those of the import.
LoadedInput load_import_printing_errors(ImportResult imported, const InputOptions& options);

/// Throws `UsageError` if `--nodes`, `--zones` or `--entry` has no effect on the input. `imported`
/// is null for a topology.
void check_import_options(const ImportOptions& options, const ImportResult* imported);

/// Returns the files and options as shell words, for a command that a report suggests.
std::string input_arguments_text(const InputOptions& options);
/// Returns only `--set` and `--without`, each after a space.
std::string what_if_arguments_text(const WhatIf& what_if);

/// Returns the paths of all files that were read, which no output may overwrite.
std::vector<std::string> input_paths(const LoadedInput& input);

/// Prints JSON or CSV with what was read, assumed and not read: as the key "import" of JSON, and on
/// standard error for CSV. The result for a topology is printed as it is.
void print_result(const std::string& result, const LoadedInput& input,
                  const report::OutputOptions& output);
/// Prints a page as text or Markdown, with those lines at its end.
void print_page(report::Page page, const LoadedInput& input, const report::OutputOptions& output);
/// For output that has no place for these lines. Prints nothing for a topology.
void print_import_summary_to_stderr(const LoadedInput& input);

/// Formats diagnostics of a generated topology. The user cannot see its lines, so those that are
/// not about the text of an option have no location.
std::string format_imported_topology_diagnostics(const std::vector<Diagnostic>& diagnostics,
                                                 const SourceText& source);

}  // namespace nines::cli
