#include "studies/interfaces/cli/options.hpp"

#include <charconv>
#include <filesystem>
#include <map>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "engine/base/text.hpp"
#include "engine/platform/terminal.hpp"
#include "studies/report/format/output.hpp"
#include "studies/report/format/text.hpp"
#include "studies/report/page/renderers.hpp"
#include "topologies/language/quantity.hpp"
#include "topologies/language/text_folding.hpp"

namespace nines::cli {
namespace {

double parse_positive_quantity(const std::string& name, const std::string& text,
                               Dimension dimension) {
  const ParseResult<double> value = parse_quantity(text, dimension);
  if (value.value && *value.value > 0) return *value.value;
  throw report::UsageError(
      fmt::format("{} is \"{}\"; expected {}{}", name, text,
                  value.value ? "more than 0" : value.expected_description.english(),
                  value.hint.empty() ? "" : "\nhint: " + value.hint.text.english()));
}

}  // namespace

std::vector<std::string>& command_line_arguments() {
  static std::vector<std::string> words;
  return words;
}

std::string command_line_text() {
  std::string out = "nines";
  for (const std::string& word : command_line_arguments()) out += " " + platform::shell_quote(word);
  return out;
}

double parse_duration_option(const std::string& name, const std::string& text) {
  return parse_positive_quantity(name, text, Dimension::duration);
}

std::uint64_t parse_seed_option(const std::string& text) {
  std::uint64_t seed = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), seed);
  if (error == std::errc() && end == text.data() + text.size()) return seed;
  throw report::UsageError(
      fmt::format("--seed is \"{}\"; expected a whole number from 0 to 2^64 - 1", text));
}

double parse_fraction_option(const std::string& name, const std::string& text) {
  const double value = parse_positive_quantity(name, text, Dimension::fraction);
  if (value < 1.0) return value;
  throw report::UsageError(fmt::format("{} is \"{}\"; expected less than 100 %", name, text));
}

void check_outputs_differ(const std::vector<std::pair<const char*, std::string>>& path_by_option) {
  namespace fs = std::filesystem;
  std::map<std::string, const char*> option_by_path;  // folded: many file systems ignore case
  for (const auto& [option, path] : path_by_option) {
    // A pipe, such as /dev/stdout, has no canonical path.
    if (path.empty() || path == "-" || fs::is_other(path)) continue;
    const auto [other, is_new] = option_by_path.emplace(
        fold_text(fs::weakly_canonical(fs::absolute(path)).string()), option);
    if (!is_new)
      throw report::UsageError(fmt::format("{} and {} name the same file", other->second, option));
  }
}

report::OutputFile checked_output(const std::string& path, report::OutputKind kind,
                                  const report::OutputOptions& output,
                                  std::vector<std::string> inputs) {
  return {path, kind, output.force ? report::Overwrite::forced : report::Overwrite::own_output,
          std::move(inputs)};
}

LoadResult apply_what_if_printing_errors(LoadResult original, const WhatIf& what_if) {
  auto [loaded, removed, has_invalid_option] = apply_what_if(std::move(original), what_if);
  print_removed_entries(std::move(removed));
  print_what_if_messages(format_diagnostics(loaded.errors_or_warnings(), loaded.source),
                         has_invalid_option);
  return std::move(loaded);
}

void print_removed_entries(std::vector<std::string> labels) {
  constexpr std::size_t kMaxListed = 24;
  if (labels.empty()) return;
  const std::size_t unlisted = labels.size() - std::min(labels.size(), kMaxListed);
  labels.resize(labels.size() - unlisted);
  report::print_stderr(
      "{}\n",
      report::wrap_text(fmt::format("removed: {}{}", fmt::join(labels, ", "),
                                    unlisted > 0 ? fmt::format(", and {} more", unlisted) : ""),
                        100, "  "));
}

void print_what_if_messages(const std::string& messages, bool has_invalid_option) {
  // Strip the leading "nines: " and the final newline, which `run_program` adds again.
  if (has_invalid_option) throw report::UsageError(messages.substr(7, messages.size() - 8));
  report::print_stderr("{}", messages);
}

void add_what_if_options(Command& command, WhatIf& what_if) {
  command
      .add_option("--set", what_if.assignments,
                  "Override a value, as PATH=VALUE: \"web-*.failures.crash.mttf=30d\". Repeatable")
      .one_value_per_occurrence();
  command
      .add_option("--without", what_if.removals,
                  "Remove this component and everything that depends on it; for imported files, "
                  "treat this dependency as optional. Repeatable")
      .one_value_per_occurrence();
}

void add_memoryless_flag(Command& command, bool& memoryless) {
  command.add_flag("--memoryless", memoryless,
                   "Replace each distribution with an exponential one of the same mean");
}

void add_output_options(Command& command, report::OutputOptions& output,
                        const std::string& csv_contents) {
  command.add_flag("--json", output.json, "Print the result as JSON");
  command.add_flag("--csv", output.csv, "Print " + csv_contents + " as CSV").excludes("--json");
  command.add_flag("--quiet", output.quiet, "Do not show progress");
  add_color_option(command, output);
}

void add_force_flag(Command& command, report::OutputOptions& output) {
  command.add_flag("--force", output.force,
                   "Let an output replace any file. Default: only an unedited output of its kind");
}

void add_threads_option(Command& command, unsigned& threads) {
  command.add_option("--threads", threads, "Number of threads. Default: one per core")
      .in_range(1U, 1024U);
}

void add_dataframe_csv_flag(Command& command, report::OutputOptions& output) {
  command
      .add_flag("--table", output.dataframe_csv,
                "Print CSV for data frames, with SI units and one row per result")
      .excludes("--json")
      .excludes("--csv");
}

void add_color_option(Command& command, report::OutputOptions& output) {
  command
      .add_option(
          "--color",
          [&output](const std::string& word) {
            output.color = word == "always"  ? report::ColorChoice::always
                           : word == "never" ? report::ColorChoice::never
                                             : report::ColorChoice::automatic;
          },
          "When to colour the output. Default: auto (only on a terminal)")
      .one_of({"auto", "always", "never"});
}

void add_language_option(Command& command, report::OutputOptions& output) {
  command
      .add_option(
          "--language",
          [&output](const std::string& code) {
            output.language = code == "ko" ? report::Language::korean : report::Language::english;
          },
          "Language of the text and of reports. Default: en")
      .one_of({"en", "ko"});
}

void add_page_report_options(Command& command, report::OutputOptions& output) {
  command.add_option("--report", output.page_path, "Also write the result to this HTML file");
  add_force_flag(command, output);
}

PageReport::PageReport(const report::OutputOptions& output, std::vector<std::string> inputs) {
  if (output.page_path == "-") throw report::UsageError("--report: expected a file name");
  if (!output.page_path.empty())
    file_ = checked_output(output.page_path, report::kPageOfCommand, output, std::move(inputs));
}

void PageReport::write(const report::Page& page) const {
  if (file_) file_->write(report::page_html(page));
}

void add_markdown_flag(Command& command, report::OutputOptions& output) {
  OptionHandle flag = command.add_flag("--markdown", output.markdown, "Print the text as Markdown");
  for (const CommandInfo::Argument& argument : command.info().arguments) {
    for (const char* const format : {"--json", "--csv", "--table"}) {
      if (std::ranges::contains(argument.names, format)) flag.excludes(format);
    }
  }
}

void add_strict_flag(Command& command, bool& is_strict, const std::string& condition) {
  command.add_flag("--strict", is_strict, "With --check, also exit with 1 if " + condition)
      .requires_option("--check");
}

void add_steady_state_flag(Command& command, bool& steady_state) {
  command.add_flag("--steady-state", steady_state,
                   "Start each run in the steady state instead of with all components new");
}

std::optional<double> parse_horizon_option(const std::string& text) {
  return text.empty() ? std::nullopt : std::optional(parse_duration_option("--horizon", text));
}

std::optional<double> parse_precision_option(const std::string& text) {
  return text.empty() ? std::nullopt : std::optional(parse_fraction_option("--precision", text));
}

void add_precision_option(Command& command, std::string& precision) {
  command.add_option(
      "--precision", precision,
      "Stop when the confidence interval is within this share of the estimate, such as 5%");
}

void add_store_option(Command& command, std::string& path) {
  command.add_option("--store", path, "Save runs to this file, and resume from it if it exists");
}

void add_horizon_option(Command& command, std::string& horizon) {
  command.add_option("--horizon", horizon,
                     "Simulated time per run. Default: 1y, or costs.lifetime if the years differ");
}

void add_no_rare_events_flag(Command& command, bool& monte_carlo_only) {
  command.add_flag("--no-rare-events", monte_carlo_only,
                   "Turn off rare-event sampling and use plain Monte Carlo only");
}

}  // namespace nines::cli
