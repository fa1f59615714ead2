// Shared by all commands: exit codes, common options and option parsing.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "studies/interfaces/cli/command.hpp"
#include "studies/report/format/output_file.hpp"
#include "studies/report/page/page.hpp"
#include "topologies/editing/what_if.hpp"

namespace nines::cli {

enum ExitCode : int {
  kSuccess = 0,
  kCheckFailed = 1,  ///< `--check` or `lesson check` failed, or `plan` found no design
  kUsageError = 2,
  kBadInput = 3,
  kCouldNotFinish = 4,
  kInterrupted = 130,
  kTerminated = 143,
};

/// Returns the arguments of this process, without the name of the program. `main` sets them.
std::vector<std::string>& command_line_arguments();
/// Returns the command line of this process, shell-quoted and starting with "nines".
std::string command_line_text();

double parse_duration_option(const std::string& name, const std::string& text);
std::uint64_t parse_seed_option(const std::string& text);
double parse_fraction_option(const std::string& name, const std::string& text);
/// These return nullopt if the option was not given.
std::optional<double> parse_horizon_option(const std::string& text);
std::optional<double> parse_precision_option(const std::string& text);

/// Throws `UsageError` if two of these options, each given with its path, name the same file.
void check_outputs_differ(const std::vector<std::pair<const char*, std::string>>& path_by_option);
/// Returns the file at `path`, which `--force` decides about. See `report::OutputFile`.
report::OutputFile checked_output(const std::string& path, report::OutputKind kind,
                                  const report::OutputOptions& output,
                                  std::vector<std::string> inputs);

/// Applies `what_if`. Prints the diagnostics and the names of removed components to standard error.
/// Throws `UsageError` if a `--set` or `--without` is invalid.
LoadResult apply_what_if_printing_errors(LoadResult original, const WhatIf& what_if);
void print_removed_entries(std::vector<std::string> labels);
/// Prints formatted diagnostics or, if they are about an invalid option, throws `UsageError`.
void print_what_if_messages(const std::string& messages, bool has_invalid_option);

/// Adds `--set` and `--without`.
void add_what_if_options(Command& command, WhatIf& what_if);
void add_memoryless_flag(Command& command, bool& memoryless);
inline DistributionForm distribution_form_for(bool memoryless) {
  return memoryless ? DistributionForm::memoryless : DistributionForm::as_written;
}
/// Adds `--force`, for a command that writes files.
void add_force_flag(Command& command, report::OutputOptions& output);
/// Adds `--threads`. If it is omitted, `threads` stays 0, which means all usable cores.
void add_threads_option(Command& command, unsigned& threads);
/// Adds `--json`, `--csv`, `--quiet` and `--color`. `csv_contents` goes into the help of `--csv`.
void add_output_options(Command& command, report::OutputOptions& output,
                        const std::string& csv_contents = "the result");
/// Adds `--table`. Call this after `--json` and `--csv` have been added, since it excludes them.
void add_dataframe_csv_flag(Command& command, report::OutputOptions& output);
void add_color_option(Command& command, report::OutputOptions& output);
void add_language_option(Command& command, report::OutputOptions& output);
/// Adds `--report` and `--force` to a command whose report is just its page.
void add_page_report_options(Command& command, report::OutputOptions& output);
/// The file of that option. Create it before the work starts.
class PageReport {
 public:
  PageReport(const report::OutputOptions& output, std::vector<std::string> inputs);
  /// Does nothing without the option.
  void write(const report::Page& page) const;

 private:
  std::optional<report::OutputFile> file_;
};
/// Adds `--markdown`, which excludes those of `--json`, `--csv` and `--table` that the command has.
void add_markdown_flag(Command& command, report::OutputOptions& output);

/// Each of these functions registers one subcommand of `nines`.
void add_list_command(Command& program);
void add_list_lessons_command(Command& lesson);
void add_init_command(Command& program);
void add_run_command(Command& program);
void add_validate_command(Command& program);
void add_import_command(Command& program);
void add_fit_command(Command& program);
void add_trace_command(Command& program);
void add_solve_command(Command& program);
void add_spof_command(Command& program);
void add_schema_command(Command& program);
void add_completion_command(Command& program);
void add_study_command(Command& program);
void add_plan_command(Command& program);
void add_compare_command(Command& program);
void add_review_command(Command& program);
void add_sources_command(Command& program);

/// Adds `--strict`, after `--check`. `condition` says what else then fails the check.
void add_strict_flag(Command& command, bool& is_strict, const std::string& condition);
void add_steady_state_flag(Command& command, bool& steady_state);
void add_horizon_option(Command& command, std::string& horizon);
void add_precision_option(Command& command, std::string& precision);
void add_store_option(Command& command, std::string& path);
void add_no_rare_events_flag(Command& command, bool& monte_carlo_only);

}  // namespace nines::cli
