// Entry point of `nines`: registers the commands, runs one, and maps exceptions to exit codes.
#include <cstdio>
#include <exception>
#include <string_view>
#include <utility>

#include "engine/base/text.hpp"
#include "engine/platform/terminal.hpp"
#include "studies/interfaces/cli/command.hpp"
#include "studies/interfaces/cli/interruption.hpp"
#include "studies/interfaces/cli/lesson.hpp"
#include "studies/interfaces/cli/options.hpp"
#include "studies/report/format/output.hpp"
#include "studies/report/run/report.hpp"
#include "studies/sweeps/replay.hpp"

namespace nines::cli {
namespace {

/// Adds only the command that `first_word` names, because adding all takes as long as loading a
/// small topology. Help, errors, `schema --manual` and `completion` need all commands.
void add_commands(Command& program, std::string_view first_word) {
  constexpr std::pair<std::string_view, void (*)(Command&)> kCommands[] = {
      {"list", add_list_command},         {"init", add_init_command},
      {"run", add_run_command},           {"solve", add_solve_command},
      {"spof", add_spof_command},         {"sources", add_sources_command},
      {"validate", add_validate_command}, {"import", add_import_command},
      {"fit", add_fit_command},           {"trace", add_trace_command},
      {"compare", add_compare_command},   {"review", add_review_command},
      {"study", add_study_command},       {"plan", add_plan_command},
      {"lesson", add_lesson_command},
  };
  for (const auto& [name, add_command] : kCommands) {
    if (name == first_word) return add_command(program);
  }
  for (const auto& [name, add_command] : kCommands) add_command(program);
  add_schema_command(program);
  add_completion_command(program);
}

int run_program(int argc, char** argv) {
  platform::prepare_standard_streams();
  command_line_arguments().assign(argv + 1, argv + argc);
  install_signal_handlers();
  CommandLine command_line(
      "nines",
      "nines is a Monte Carlo simulator for high-availability systems. It estimates "
      "availability,\nchecks SLO, RTO and RPO targets, and finds single points of failure.",
      "nines " + version_with_commit());
  Command program = command_line.root_command();
  program.require_subcommand();
  program.set_footer(
      "Examples:\n"
      "  nines init                          write an example topology to checkout.yaml\n"
      "  nines list                          list the example topologies\n"
      "  nines run checkout.yaml             estimate availability and check the SLO\n"
      "  nines run online-shop --json        simulate an example and print JSON\n"
      "  nines review manifests.yaml         rank the changes that save failed requests\n"
      "  nines spof online-shop              find single points of failure and cut sets\n"
      "  nines sources online-shop           find the inputs that matter most\n"
      "  nines solve checkout --memoryless   solve exactly, as a Markov chain\n"
      "  nines trace online-shop --run 3     print the events of one run\n"
      "  nines run --help                    show all options of a command\n");
  add_commands(program, argc > 1 ? argv[1] : "");
  try {
    const int exit_code = command_line.run(argc, argv);
    // Fail if the output is incomplete, so that a calling script does not rely on it.
    if (std::fflush(stdout) != 0 || std::ferror(stdout) != 0) {
      throw std::runtime_error("cannot write to standard output");
    }
    if (exit_code != kSuccess && exit_code == interrupted_exit_code())
      print_stop_notice(PartialResult::written);
    return exit_code;
  } catch (const report::UsageError& error) {
    report::print_stderr("nines: {}\n", printable(error.what()));
    return kUsageError;
  } catch (const ReplayInterrupted& error) {
    report::print_stderr("nines: {}; no results were changed\n", printable(error.what()));
    print_stop_notice(PartialResult::none);
    return interrupted_exit_code();
  } catch (const std::invalid_argument& error) {
    report::print_stderr("nines: {}\n", printable(error.what()));
    return kBadInput;
  } catch (const std::bad_alloc&) {
    report::print_stderr("nines: out of memory\n");
    return kCouldNotFinish;
  } catch (const std::exception& error) {
    report::print_stderr("nines: {}\n", printable(error.what()));
    return kCouldNotFinish;
  }
}

}  // namespace
}  // namespace nines::cli

int main(int argc, char** argv) { return nines::cli::run_program(argc, argv); }
