// nines trace: one run as a readable timeline, or as JSON Lines.
#include <cmath>
#include <cstdio>

#include <fmt/format.h>
#include "engine/base/json.hpp"
#include "engine/run/simulate.hpp"
#include "studies/cli/interruption.hpp"
#include "studies/cli/options.hpp"
#include "studies/playback/playback.hpp"
#include "studies/report/text.hpp"
#include "topologies/compiling/compile.hpp"

namespace nines::cli {
namespace {

struct TraceOptions {
  std::string file;
  WhatIf what_if;
  std::uint32_t run = 0;
  std::string seed = "1";
  std::string horizon = "1y";
  bool memoryless = false;
  bool with_outage = false;
  Look look;
};

/// Day and time of day since the start, which is a Monday, 00:00.
std::string clock_text(double t_s) {
  const double day = std::floor(t_s / 86400.0);
  const double rest = t_s - day * 86400.0;
  const int hours = static_cast<int>(rest / 3600.0);
  const int minutes = static_cast<int>((rest - hours * 3600.0) / 60.0);
  const double seconds = rest - hours * 3600.0 - minutes * 60.0;
  return fmt::format("day {:>4}  {:02}:{:02}:{:06.3f}", static_cast<long>(day) + 1, hours, minutes,
                     std::floor(seconds * 1000.0) / 1000.0);
}

/// A sentence in English, painted.
std::string sentence(const StoryLine& line, const Paint& paint) {
  std::string text = line.follows ? "  " : "";
  std::size_t next = 0;
  for (std::size_t i = 0; i < line.pattern.size(); ++i) {
    if (line.pattern.compare(i, 2, "{}") != 0) {
      text += line.pattern[i];
      continue;
    }
    const StoryLine::Argument& argument = line.arguments[next++];
    text += argument.span_s  ? duration(*argument.span_s)
            : argument.count ? number(*argument.count)
                             : argument.text;
    ++i;
  }
  text = without_domain(text);
  switch (line.tone) {
    case StoryLine::Tone::good:
      return paint.good(text);
    case StoryLine::Tone::warm:
      return paint.warm(text);
    case StoryLine::Tone::bad:
      return paint.bad(text);
    case StoryLine::Tone::plain:
      break;
  }
  return text;
}

void print(const StoryLine& line, bool json, const Paint& paint) {
  if (json) {
    Json out{{"t_s", line.t_s}, {"event", line.event}, {"name", line.name}};
    if (!line.detail.empty()) out["detail"] = line.detail;
    fmt::print("{}\n", out.dump());
  } else if (!line.pattern.empty()) {
    fmt::print("{}  {}\n", paint.faint(clock_text(line.t_s)), sentence(line, paint));
  }
}

/// The first run from `first` on in which a service goes down.
std::uint32_t outage_from(const System& system, std::uint64_t seed, std::uint32_t first,
                          double horizon_s) {
  const auto run = run_with_outage(system, seed, first, horizon_s, 1'000'000, interrupted());
  if (interrupted().load()) return first;  // the caller ends as interrupted
  if (!run) throw std::runtime_error("--with-outage: a million runs have no outage");
  return *run;
}

int trace(const TraceOptions& options) {
  const PreparedPtr topology = load_and_say(options.file, options.what_if).topology;
  if (!topology) return kBadInput;
  const double horizon_s = duration_option("--horizon", options.horizon);
  const System& system = topology->system(laws_of(options.memoryless));
  const Paint paint(options.look);
  StoryTeller teller(system, [&](const StoryLine& line) { print(line, options.look.json, paint); });
  const SimulatorOptions how{seed_option(options.seed), Start::all_new, Width::automatic,
                             horizon_s};
  const std::uint32_t run =
      options.with_outage ? outage_from(system, how.seed, options.run, horizon_s) : options.run;
  if (interrupted().load()) return interrupted_exit_code();
  Simulator simulator(*system.model, how, {&teller}, &teller);
  if (!options.look.json) {
    fmt::print("{}   run {} of seed {}, {}\n", paint.bold(topology->name), run, options.seed,
               span(horizon_s));
  }
  simulator.begin(run);
  while (simulator.step(horizon_s)) {
    if (interrupted().load()) return interrupted_exit_code();
  }
  if (!options.look.json) {
    fmt::print("{}  end; {} event{}\n", paint.faint(clock_text(horizon_s)), simulator.events(),
               simulator.events() == 1 ? "" : "s");
  }
  return kDone;
}

}  // namespace

void add_trace(Command& program) {
  auto options = std::make_shared<TraceOptions>();
  Command command = program.command("trace", "Print one run, event by event");
  command.footer("Example:\n  nines trace web-shop --run 7 --horizon 1y\n");
  add_topology(command, options->file, options->what_if);
  command.option("--run", options->run, "Number of the run, as `nines run` counts them (0)");
  command.option("--seed", options->seed, "Seed of that `nines run` (1)");
  command.option("--horizon", options->horizon, "Length of the run (1y)");
  add_memoryless(command, options->memoryless);
  command.flag("--with-outage", options->with_outage,
               "Take the first run, from --run on, in which a service goes down");
  command.flag("--json", options->look.json, "Print JSON Lines, one event per line");
  add_time_limit(command);
  add_color(command, options->look);
  command.action([options] { return trace(*options); });
}

}  // namespace nines::cli
