// `nines spof`: finds the single points of failure, cut sets and importance measures of a topology.
#include <fmt/format.h>

#include "engine/base/interrupted.hpp"
#include "studies/interfaces/cli/input.hpp"
#include "studies/interfaces/cli/interruption.hpp"
#include "studies/interfaces/cli/options.hpp"
#include "studies/interfaces/cli/progress.hpp"
#include "studies/report/format/output.hpp"
#include "studies/report/json/spof_json.hpp"
#include "studies/report/run/spof_output.hpp"
#include "studies/simulation/estimate/single_failures.hpp"
#include "topologies/language/quantity.hpp"
#include "topologies/structure/graphviz.hpp"
#include "topologies/structure/structural_analysis.hpp"

namespace nines::cli {
namespace {

struct SpofOptions {
  InputOptions input;
  std::string service_filter;
  std::size_t max_cut_order = 3;
  bool list_path_sets = false;
  std::string evaluation_time;
  bool fail_on_spof = false;
  bool is_strict = false;
  bool print_dot = false;
  std::string svg_path;
  report::OutputOptions output;
};

/// Simulates each single failure. Returns results by service name; an empty map if interrupted.
std::map<std::string, SingleFailureEffects> simulate_single_failures_by_service(
    const LazilyCompiledTopology& topology, StatusLine& status) {
  std::map<std::string, SingleFailureEffects> by_name;
  status.show("simulating each single failure", {});
  try {
    std::vector<SingleFailureEffects> by_service =
        simulate_single_failures(topology, &interrupt_flag());
    for (std::size_t s = 0; s < by_service.size(); ++s)
      by_name[topology.services[s].name] = std::move(by_service[s]);
  } catch (const Interrupted&) {  // the caller then lists all services as skipped
  }
  return by_name;
}

/// Finds the single points of failure and the outages that only ideal defaults prevent.
void add_effects_of_typical_values(report::SpofResult& result, StatusLine& status) {
  result.assumptions = find_assumptions(result.topology);
  std::vector<Assumption> relevant = result.assumptions;
  // A component without failure modes is already failed on trial.
  std::erase_if(relevant, [](const auto& a) {
    return a.idealisation->harm == HiddenHarm::failures || !a.idealisation->can_hide_downtime;
  });
  if (!any_has_typical_values(relevant) || interrupt_flag()) return;
  const LazilyCompiledTopology typical(with_typical_values(result.topology, relevant),
                                       ComputeHash::no);
  result.added_by_typical_values = simulate_single_failures_by_service(typical, status);
  for (auto& [service, added] : result.added_by_typical_values) {
    const SingleFailureEffects& known = result.single_failure_results.at(service);
    std::erase_if(added.spofs, [&](const SimulatedSpof& spof) {
      return std::ranges::count(known.spofs, spof.name, &SimulatedSpof::name) > 0;
    });
    std::erase_if(added.self_recovering_outages, [&](const SelfRecoveringOutage& pause) {
      return std::ranges::any_of(known.self_recovering_outages, [&](const auto& other) {
        return other.component_name == pause.component_name &&
               pause.duration_s < 1.1 * other.duration_s;
      });
    });
  }
}

int execute_spof(const SpofOptions& options) {
  const LoadedInput input = load_input_printing_errors(options.input);
  const LazilyCompiledTopologyPtr& topology = input.loaded.topology;
  if (!topology) return kBadInput;
  const report::OutputFile svg =
      checked_output(options.svg_path, report::kSpofDiagram, options.output, input_paths(input));
  StructuralAnalysisOptions analysis_options;
  analysis_options.max_cut_order = options.max_cut_order;
  analysis_options.list_path_sets = options.list_path_sets;
  if (!options.evaluation_time.empty())
    analysis_options.evaluation_time_s = parse_duration_option("--at", options.evaluation_time);
  StatusLine status(options.output);
  analysis_options.progress = status.progress_callback();
  analysis_options.interrupted = &interrupt_flag();
  analysis_options.wiring = std::make_shared<const TopologyStructureIndex>(*topology);
  report::SpofResult result{*topology, options.max_cut_order, options.evaluation_time,
                            simulate_single_failures_by_service(*topology, status)};
  add_effects_of_typical_values(result, status);
  std::vector<std::string> names;
  for (std::size_t s = 0; s < topology->services.size(); ++s) {
    names.push_back(topology->services[s].name);
    if (!options.service_filter.empty() && names.back() != options.service_filter) continue;
    if (interrupt_flag().load()) {
      result.skipped_services.push_back(names.back());
      continue;
    }
    result.services.push_back(analyse_structure_with_spofs(
        *topology, s, analysis_options, result.single_failure_results.at(names.back())));
    disable_forced_exit();  // from here on, an interruption must let the results be printed
  }
  status.clear();
  if (result.was_interrupted()) result.stopped_by = stop_reason();
  if (result.services.empty() && result.skipped_services.empty()) {
    throw report::UsageError(
        fmt::format("--service: there is no service named '{}'\nhint: {}", options.service_filter,
                    suggestion_for(options.service_filter, names).text.english()));
  }
  std::vector<std::size_t> spof_components;
  bool has_spof = false;
  for (const StructuralAnalysis& s : result.services) {
    for (const Spof& spof : s.spofs) {
      spof_components.push_back(s.basic_events[spof.basic_event_index].component);
    }
    has_spof = has_spof || !spof_components.empty() || s.has_spof_outside_analysis;
    const auto added = result.added_by_typical_values.find(s.service);
    if (!options.fail_on_spof || added == result.added_by_typical_values.end() ||
        added->second.spofs.empty())
      continue;
    has_spof = has_spof || options.is_strict;
    report::print_stderr("--check: {}with typical values, {} is a single point of failure of {}\n",
                         options.is_strict ? "" : "warning: ", added->second.spofs.front().name,
                         s.service);
  }
  if (!options.svg_path.empty()) svg.write(render_svg(format_dot(*topology, spof_components)));
  if (options.print_dot) {
    print_import_summary_to_stderr(input);
    report::print_stdout(format_dot(*topology, spof_components));
  } else {
    print_result(options.output.json  ? format_spof_json(result)
                 : options.output.csv ? format_spof_csv(result)
                                      : format_spof_text(result, report::AnsiStyle(options.output)),
                 input, options.output);
  }
  if (result.was_interrupted()) return interrupted_exit_code();
  return options.fail_on_spof && has_spof ? kCheckFailed : kSuccess;
}

}  // namespace

void add_spof_command(Command& program) {
  auto options = std::make_shared<SpofOptions>();
  Command command = program.add_subcommand(
      "spof",
      "Find single points of failure and minimal cut sets, and rank components by importance");
  command.set_footer(
      "Examples:\n  nines spof san-hidden-spof\n  nines spof shop.yaml --order 4 --svg shop.svg\n");
  add_input_options(command, options->input);
  command.add_option("--service", options->service_filter,
                     "Name of the service to analyse. Default: all services");
  command
      .add_option("--order", options->max_cut_order,
                  "Maximum size of the cut sets to list. Default: 3")
      .in_range(std::size_t{1}, std::size_t{64});
  command.add_flag("--paths", options->list_path_sets, "Also list minimal path sets");
  command.add_option("--at", options->evaluation_time,
                     "Compute probabilities at this time after the start. Default: steady state");
  command.add_flag(
      "--check", options->fail_on_spof,
      "Exit with 1 if there is a single point of failure, or a possible one that was not analysed");
  add_strict_flag(command, options->is_strict,
                  "only an ideal default prevents a single point of failure");
  add_output_options(command, options->output, "the component importance measures");
  command
      .add_flag("--dot", options->print_dot,
                "Print a Graphviz diagram with the single points of failure marked")
      .excludes("--json")
      .excludes("--csv");
  command.add_option("--svg", options->svg_path, "Write that diagram to this SVG file");
  add_force_flag(command, options->output);
  add_time_limit_option(command);
  command.set_action([options] { return execute_spof(*options); });
}

}  // namespace nines::cli
