// `nines sources`: lists a topology's input values, their sources, and their effect on downtime.
#include <algorithm>

#include <fmt/format.h>

#include "engine/base/lists.hpp"
#include "studies/interfaces/cli/input.hpp"
#include "studies/interfaces/cli/interruption.hpp"
#include "studies/interfaces/cli/options.hpp"
#include "studies/interfaces/cli/progress.hpp"
#include "studies/report/format/localiser.hpp"
#include "studies/report/format/output.hpp"
#include "studies/report/json/sources_json.hpp"
#include "studies/report/study/study_output.hpp"
#include "studies/simulation/estimate/period.hpp"
#include "studies/sweeps/sensitivity.hpp"
#include "topologies/document/parts.hpp"

namespace nines::cli {
namespace {

constexpr std::size_t kSourcesTextWidth = 100;

struct SourcesCommandOptions {
  InputOptions input;
  bool list_parts_catalogue = false;
  bool skip_sensitivity_analysis = false;
  bool steady_state = false;
  unsigned threads = 0;
  report::OutputOptions output;
};

std::string format_downtime_ratio(const std::optional<double>& ratio) {
  return !ratio          ? "·"
         : *ratio == 1.0 ? "same"
                         : "× " + report::format_two_significant_digits(*ratio);
}

/// Assigns a number to each distinct source that the inputs cite, and lists them as footnotes.
class CitationFootnotes {
 public:
  std::string cite(const NumericModelInput& input) {
    if (input.citation.empty()) return "none given";
    if (input.citation == "round" || input.citation == "guess") return "round number";
    add_unique(citations_, input.citation);
    return fmt::format("{}[{}]", input.is_guess() ? "round number " : "",
                       std::ranges::find(citations_, input.citation) - citations_.begin() + 1);
  }
  std::string format_footnotes() const {
    std::string out;
    for (std::size_t i = 0; i < citations_.size(); ++i) {
      out += report::wrap_text(fmt::format("[{}] {}", i + 1, citations_[i]), kSourcesTextWidth,
                               "    ") +
             "\n";
    }
    return out;
  }

 private:
  std::vector<std::string> citations_;
};

std::string format_sources_header(const Topology& topology, const InputSensitivityResults& analysis,
                                  const report::AnsiStyle& style) {
  const auto count_inputs = [&](auto predicate) {
    return std::ranges::count_if(analysis.effects, predicate, &InputSensitivity::input);
  };
  const auto sourced_count = count_inputs(&NumericModelInput::cites_evidence);
  const auto guessed_count = count_inputs(&NumericModelInput::is_guess);
  const auto measured_count =
      count_inputs([](const NumericModelInput& input) { return input.has_citation_tag("own"); });
  std::string out = fmt::format(
      "{} has {}: {} with a source{}, {} guessed (round numbers), {} without a source\n",
      style.bold(topology.name), report::format_count(analysis.effects.size(), "input"),
      sourced_count, measured_count > 0 ? fmt::format(" ({} measured)", measured_count) : "",
      guessed_count, std::ssize(analysis.effects) - sourced_count - guessed_count);
  if (analysis.baseline.services.empty()) return out;
  double downtime_s = 0.0;
  for (const ServiceEstimates& s : analysis.baseline.services) {
    if (s.parent_service_index) continue;
    downtime_s += s.downtime_per_year_s.value * analysis.baseline.rate_basis.period_years();
  }
  if (!(downtime_s > 0))
    return out + "No downtime was observed, so the effect of the inputs cannot be measured.\n";
  std::vector<std::string> top_inputs;
  for (const InputSensitivity& effect : first_n(analysis.effects, 3)) {
    if (effect.magnitude() > 0) top_inputs.push_back(effect.input.display_name());
  }
  return out +
         report::wrap_text(
             fmt::format("The downtime{} is {} {}. It depends most on {}.",
                         topology.services.size() > 1 ? " of all services together" : "",

                         report::format_duration(downtime_s), analysis.baseline.rate_basis.label(),
                         top_inputs.empty()
                             ? "no single input"
                             : report::Localiser(report::Language::english).join_names(top_inputs)),
             kSourcesTextWidth, "") +
         "\n";
}

std::string format_input_sources(const Topology& topology, const InputSensitivityResults& analysis,
                                 const report::AnsiStyle& style) {
  constexpr std::size_t kMaxRows = 100;
  constexpr std::size_t kMaxValueWidth = 40;
  const bool has_effects = !analysis.baseline.services.empty();
  CitationFootnotes footnotes;
  std::vector<std::string> headings{"input", "value", "source"};
  if (has_effects) append(headings, std::array{"if smaller", "if larger"});
  report::TextTable table(headings);
  for (const InputSensitivity& effect : first_n(analysis.effects, kMaxRows)) {
    std::vector<std::string> cells{
        effect.input.display_name(),
        report::truncate_text(effect.input.text_as_written, kMaxValueWidth),
        footnotes.cite(effect.input)};
    if (has_effects) {
      append(cells, std::array{format_downtime_ratio(effect.low_and_high_downtime_ratios[0]),
                               format_downtime_ratio(effect.low_and_high_downtime_ratios[1])});
    }
    table.add_row(std::move(cells));
  }
  std::string out =
      format_sources_header(topology, analysis, style) + "\n" + table.render(style, 3) +
      style.and_n_more_line(analysis.effects.size(), kMaxRows, "; --csv lists all") + "\n";
  if (has_effects) {
    out += style.faint(report::wrap_text(
               "The last two columns show how the downtime changes when one input is set to the "
               "low or high end of its uncertainty range (without a range: half or twice its "
               "value). × 2: the downtime doubles. same: no measurable change. ·: not simulated, "
               "or the changed value is invalid.",
               kSourcesTextWidth, "")) +
           "\n";
  }
  return out + footnotes.format_footnotes();
}

/// Formats the built-in parts catalogue with its values and sources. The manual has the same text.
std::string format_catalogue(const report::AnsiStyle& style) {
  std::string out;
  for (const PartsCatalogueEntry& entry : catalogue_entries()) {
    out += fmt::format("{}{}: {}\n", out.empty() ? "" : "\n", style.bold(entry.name),
                       entry.description);
    for (const NumericModelInput& input : entry.inputs) {
      out += fmt::format("  {}: {}\n", input.display_name().substr(entry.name.size() + 1),
                         input.text_as_written);
      out += "    " +
             style.faint(report::wrap_text(input.citation, kSourcesTextWidth - 4, "    ")) + "\n";
    }
  }
  return out;
}

int print_catalogue(const report::OutputOptions& output) {
  InputSensitivityResults analysis;
  for (const PartsCatalogueEntry& entry : catalogue_entries()) {
    for (const NumericModelInput& input : entry.inputs) analysis.effects.push_back({input, true});
  }
  report::print_stdout(
      report::wants_text_output(output)
          ? format_catalogue(report::AnsiStyle(output))
          : report::format_sources_data(nullptr, analysis, SourceText("", ""), output));
  return kSuccess;
}

int execute_sources(const SourcesCommandOptions& options) {
  if (options.list_parts_catalogue) return print_catalogue(options.output);
  if (options.input.files.empty())
    throw report::UsageError("sources: expected a topology, or --parts");
  const LoadedInput input = load_input_printing_errors(options.input);
  const LoadResult& loaded = input.loaded;
  if (!loaded.topology) return kBadInput;
  const Topology& topology = *loaded.topology;
  Campaign campaign = default_campaign(topology);
  campaign.measure_options = {};
  if (options.steady_state) use_steady_state(campaign);
  campaign.effort = Effort::standard;
  campaign.threads = options.threads;
  campaign.interrupted = &interrupt_flag();
  StatusLine status(options.output, "simulating");
  const auto show_progress = [&](double fraction_done) {
    disable_forced_exit();
    status.show("varying each input", fraction_done);
  };
  const InputSensitivityResults analysis =
      options.skip_sensitivity_analysis ? list_inputs_to_vary(topology)
                                        : measure_input_effects(loaded, campaign, show_progress);
  status.clear();
  print_result(
      report::wants_text_output(options.output)
          ? format_input_sources(topology, analysis, report::AnsiStyle(options.output))
          : report::format_sources_data(&topology, analysis, loaded.source, options.output),
      input, options.output);
  return interrupted_exit_code();
}

}  // namespace

void add_sources_command(Command& program) {
  auto options = std::make_shared<SourcesCommandOptions>();
  Command command = program.add_subcommand(
      "sources", "List the input values and their sources, ranked by sensitivity analysis");
  command.set_footer("Examples:\n  nines sources online-shop\n  nines sources --parts\n");
  add_optional_input_options(command, options->input);
  add_steady_state_flag(command, options->steady_state);
  command.add_flag("--list", options->skip_sensitivity_analysis,
                   "List the inputs without running the sensitivity analysis");
  command
      .add_flag("--parts", options->list_parts_catalogue,
                "List the built-in parts catalogue, with its values and sources")
      .excludes("file");
  add_threads_option(command, options->threads);
  add_output_options(command, options->output, "the list");
  add_time_limit_option(command);
  command.set_action([options] { return execute_sources(*options); });
}

}  // namespace nines::cli
