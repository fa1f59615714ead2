// `nines review`: ranks changes of a configuration by the downtime that each saves.
#include "studies/planning/review/review.hpp"

#include <memory>
#include <string>

#include "studies/interfaces/cli/input.hpp"
#include "studies/interfaces/cli/interruption.hpp"
#include "studies/interfaces/cli/options.hpp"
#include "studies/interfaces/cli/progress.hpp"
#include "studies/interfaces/cli/ranks.hpp"
#include "studies/planning/review/topology_changes.hpp"
#include "studies/report/format/output.hpp"
#include "studies/report/json/review_json.hpp"
#include "studies/report/page/renderers.hpp"
#include "studies/report/review/review_page.hpp"
#include "topologies/editing/changes/generator.hpp"

namespace nines::cli {
namespace {

struct ReviewCommandOptions {
  InputOptions input;
  std::string seed = "1";
  std::string confidence = "95%";
  std::string horizon;
  std::string precision;
  std::string store_path;
  unsigned effort = 1;
  unsigned threads = 0;
  bool steady_state = false;
  report::OutputOptions output;
};

int execute_review(const ReviewCommandOptions& options, const Workers& workers) {
  ReviewOptions review_options{
      .seed = parse_seed_option(options.seed),
      .confidence = parse_fraction_option("--confidence", options.confidence),
      .effort = static_cast<double>(options.effort),
      .steady_state = options.steady_state,
      .horizon_s = parse_horizon_option(options.horizon),
      .precision = parse_precision_option(options.precision),
      .workers = workers};
  const LoadedInput input = load_input_to_change(options.input);
  if (!without_empty_domains(input.loaded).topology) return kBadInput;
  const PageReport page_report(options.output, input_paths(input));
  const ImportResult imported = input.imported ? *input.imported : changes_to_review(input.loaded);
  if (input.imported) review_options.what_if = input.what_if;
  const auto store = use_block_store(options.store_path, review_options.workers);
  StatusLine status(options.output, "simulating");
  const std::string activity = report::format_count(imported.candidate_changes.size(), "change");
  const Review review = review_configuration(imported, review_options, [&](double fraction_done) {
    disable_forced_exit();
    status.show(activity, fraction_done);
  });
  status.clear();
  print_resume_hint(options.store_path);
  if (review.entries.empty()) {
    report::print_stderr("Nothing to report: stopped before anything was measured.\n");
    return interrupted_exit_code();
  }
  const report::OutputOptions& output = options.output;
  const report::Page page = report::review_page(review, imported, output.language);
  page_report.write(page);
  report::print_stdout(output.json ? report::review_json(review, imported, stop_reason())
                                   : page_for_stdout(page, output));
  return review.is_complete ? kSuccess : interrupted_exit_code();
}

}  // namespace

void add_review_command(Command& program) {
  auto options = std::make_shared<ReviewCommandOptions>();
  Command command = program.add_subcommand(
      "review", "Rank changes of a topology or configuration by the downtime that each saves");
  command.set_footer(
      "Reads a topology, Kubernetes manifests, a Terraform plan, keepalived.conf or haproxy.cfg.\n"
      "Simulates it with and without each change that may help, and advises at most five.\n"
      "Examples:\n"
      "  helm template shop | nines review -\n"
      "  nines review manifests/ --nodes 6 --zones 3 --markdown\n");
  command
      .add_files("file", options->input.files,
                 "A topology, or configuration files and folders; - is standard input")
      .required();
  add_what_if_options(command, options->input.what_if);
  add_import_options(command, options->input.import);
  command.add_option("--seed", options->seed, "Random seed. Default: 1");
  command.add_option("--confidence", options->confidence,
                     "Confidence level of the intervals. Default: 95%");
  command
      .add_option("--effort", options->effort,
                  "Simulate up to this many times as much, to narrow wide intervals. Default: 1")
      .in_range(1U, 1000U);
  add_precision_option(command, options->precision);
  add_horizon_option(command, options->horizon);
  add_store_option(command, options->store_path);
  add_steady_state_flag(command, options->steady_state);
  add_threads_option(command, options->threads);
  command.add_flag("--json", options->output.json, "Print the result as JSON");
  add_markdown_flag(command, options->output);
  add_page_report_options(command, options->output);
  add_language_option(command, options->output);
  command.add_flag("--quiet", options->output.quiet, "Do not show progress");
  add_color_option(command, options->output);
  add_time_limit_option(command);
  command.set_action([options] {
    return run_with_workers(options->threads, [&](const Workers& workers) {
      return execute_review(*options, workers);
    });
  });
}

}  // namespace nines::cli
