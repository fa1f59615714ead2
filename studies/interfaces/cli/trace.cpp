// `nines trace`: prints one run as a readable timeline, or as JSON Lines.
#include <cmath>
#include <cstdio>

#include <fmt/format.h>

#include <algorithm>
#include "engine/run/simulator.hpp"
#include "studies/interfaces/cli/input.hpp"
#include "studies/interfaces/cli/interruption.hpp"
#include "studies/interfaces/cli/options.hpp"
#include "studies/report/format/text.hpp"
#include "studies/report/json/trace_json.hpp"
#include "studies/teaching/playback/tracer.hpp"

namespace nines::cli {
namespace {

struct TraceOptions {
  InputOptions input;
  std::uint32_t run_index = 0;
  std::string seed = "1";
  std::string horizon = "1y";
  bool memoryless = false;
  bool skip_to_run_with_outage = false;
  report::OutputOptions output;
};

/// Formats simulated time as a day number and time of day. A run starts on day 1, Monday, 00:00.
std::string format_simulated_time(double t_s) {
  const double day = std::floor(t_s / 86400.0);
  const double time_of_day_s = t_s - day * 86400.0;
  const int hours = static_cast<int>(time_of_day_s / 3600.0);
  const int minutes = static_cast<int>((time_of_day_s - hours * 3600.0) / 60.0);
  const double seconds = time_of_day_s - hours * 3600.0 - minutes * 60.0;
  return fmt::format("day {:>4}  {:02}:{:02}:{:06.3f}", static_cast<std::int64_t>(day) + 1, hours,
                     minutes, std::floor(seconds * 1000.0) / 1000.0);
}

/// Describes the start of a downtime phase whose name alone is unclear; "" for other lines.
std::string describe_phase_start(const TraceLine& line) {
  if (std::string_view(line.event_type) != "waits") return {};
  if (line.detail == "resync") return "waiting for a replica to resynchronise its data";
  if (line.detail == "paused") return "a member pauses because it cannot reach a majority";
  if (line.detail == "fail-open") return "members that are marked down get requests and fail them";
  if (line.detail == "failed checks") return "failed health checks keep a member out of rotation";
  if (line.detail == "overload") return "overloaded, requests time out";
  if (line.detail == "restore") return "data is lost and must be restored";
  if (line.detail == "rebuild") return "a disk must be rebuilt";
  return {};
}

/// Formats the sentence of `line`, and colours the text as good or bad news.
std::string format_trace_message(const TraceLine& line, const report::AnsiStyle& style) {
  std::string text = line.is_effect_of_previous_event ? "  " : "";
  text += line.sentence.format({.format_figure = [](Message::Figure figure) {
    return figure.unit == Message::Figure::Unit::seconds ? report::format_duration(figure.value)
                                                         : report::format_number(figure.value);
  }});
  if (const std::string phase = describe_phase_start(line); !phase.empty())
    text = "  " + line.subject + ": " + phase;
  text = report::strip_failure_domain_prefix(text);
  switch (line.tone) {
    case TraceLine::Tone::good:
      return style.good(text);
    case TraceLine::Tone::warning:
      return style.warning(text);
    case TraceLine::Tone::bad:
      return style.bad(text);
    case TraceLine::Tone::plain:
      break;
  }
  return text;
}

void print_trace_line(const TraceLine& line, bool as_json, const report::AnsiStyle& style) {
  if (as_json) {
    fmt::print("{}", report::trace_line_json(line));
  } else if (!line.sentence.empty()) {
    fmt::print("{}  {}\n", style.faint(format_simulated_time(line.t_s)),
               format_trace_message(line, style));
  }
}

/// Stops the run as soon as any service goes down.
class StopAtOutageObserver final : public Observer {
 public:
  explicit StopAtOutageObserver(const System& system) : system_(system) {}
  bool has_outage = false;
  void on_run_begin(const ObserverRunView&) override { has_outage = false; }
  void on_signal_change(const ObserverRunView& snapshot, SignalId signal, bool up,
                        EventSourceId) override {
    const auto matches = [&](const CompiledService& s) { return s.available == signal; };
    if (up || std::ranges::none_of(system_.services, matches)) return;
    has_outage = true;
    snapshot.control.stop_requested = true;
  }

 private:
  const System& system_;
};

/// Returns the first run from `first_run` on in which a service goes down. Tries up to 10^6 runs.
std::uint32_t first_run_with_outage(const System& system, const SimulatorOptions& options,
                                    std::uint32_t first_run) {
  StopAtOutageObserver detector(system);
  Simulator simulator(*system.model, options, {&detector});
  for (std::uint32_t run = first_run; run - first_run < 1'000'000; ++run) {
    simulator.begin_run(run);
    simulator.advance(options.typical_horizon_s);
    if (detector.has_outage || interrupt_flag().load()) return run;  // the caller checks the flag
  }
  throw std::runtime_error("--with-outage: no outage found in 1,000,000 runs");
}

int execute_trace(const TraceOptions& options) {
  const LoadedInput input = load_input_printing_errors(options.input);
  const LazilyCompiledTopologyPtr& topology = input.loaded.topology;
  if (!topology) return kBadInput;
  print_import_summary_to_stderr(input);
  const double horizon_s = parse_duration_option("--horizon", options.horizon);
  const System& system = topology->system(distribution_form_for(options.memoryless));
  const report::AnsiStyle style(options.output);
  Tracer tracer(system,
                [&](const TraceLine& line) { print_trace_line(line, options.output.json, style); });
  const SimulatorOptions simulator_options{parse_seed_option(options.seed),
                                           StartCondition::all_components_new, SimdWidth::automatic,
                                           horizon_s};
  const std::uint32_t run =
      options.skip_to_run_with_outage
          ? first_run_with_outage(system, simulator_options, options.run_index)
          : options.run_index;
  if (interrupt_flag().load()) return interrupted_exit_code();
  Simulator simulator(*system.model, simulator_options, {&tracer}, &tracer);
  if (!options.output.json) {
    fmt::print("{}   run {} of seed {}, {}\n", style.bold(topology->name), run, options.seed,
               report::format_period(horizon_s));
  }
  simulator.begin_run(run);
  while (simulator.process_next_instant(horizon_s)) {
    if (interrupt_flag().load()) return interrupted_exit_code();
  }
  if (!options.output.json) {
    fmt::print("{}  end; {} event{}\n", style.faint(format_simulated_time(horizon_s)),
               simulator.event_count(), simulator.event_count() == 1 ? "" : "s");
  }
  return kSuccess;
}

}  // namespace

void add_trace_command(Command& program) {
  auto options = std::make_shared<TraceOptions>();
  Command command =
      program.add_subcommand("trace", "Print the event timeline of one simulated run");
  command.set_footer("Example:\n  nines trace online-shop --run 7 --horizon 1y\n");
  add_input_options(command, options->input);
  command.add_option("--run", options->run_index,
                     "Run to trace, numbered from 0 as in `nines run`. Default: 0");
  command.add_option("--seed", options->seed, "Random seed, as in `nines run`. Default: 1");
  command.add_option("--horizon", options->horizon, "Simulated duration of the run. Default: 1y");
  add_memoryless_flag(command, options->memoryless);
  command.add_flag("--with-outage", options->skip_to_run_with_outage,
                   "Trace the first run with an outage, searching from --run");
  command.add_flag("--json", options->output.json, "Print JSON Lines, one event per line");
  add_time_limit_option(command);
  add_color_option(command, options->output);
  command.set_action([options] { return execute_trace(*options); });
}

}  // namespace nines::cli
