// nines: how many nines a topology will have, how often and how long it is down, and why.
#include <cstdio>
#include <exception>

#include <fcntl.h>
#include <unistd.h>

#include <fmt/format.h>

#include "studies/cli/command.hpp"
#include "studies/cli/interruption.hpp"
#include "studies/cli/lesson.hpp"
#include "studies/cli/options.hpp"
#include "studies/report/output.hpp"
#include "studies/report/report.hpp"
#include "studies/study/replay.hpp"

namespace nines::cli {
namespace {

/// Started without a standard stream, the next file that is opened would take its place, and get
/// what is said (stdio(3)). Now writing there fails, and who writes learns of it.
void hold_standard_streams() {
  for (const int stream : {STDIN_FILENO, STDOUT_FILENO, STDERR_FILENO}) {
    if (fcntl(stream, F_GETFD) < 0) open("/dev/null", O_RDONLY);
  }
}

int main_of(int argc, char** argv) {
  hold_standard_streams();
  catch_signals();
  CommandLine line("nines",
                   "nines simulates highly available topologies: how many nines, how long and how "
                   "often down, and what takes it down.",
                   "nines " + version_with_commit());
  Command program = line.program();
  program.require_command();
  program.footer(
      "Examples:\n"
      "  nines run web-shop                  a topology of the library\n"
      "  nines run shop.yaml --json          yours, for a program to read\n"
      "  nines solve web-shop --memoryless   exactly, with exponential times\n"
      "  nines spof web-shop                 single points of failure\n"
      "  nines sources web-shop              what the result rests on\n"
      "  nines trace web-shop --run 3        one history, event by event\n"
      "  nines run --help                    all options of a command\n");
  add_run(program);
  add_solve(program);
  add_spof(program);
  add_sources(program);
  add_validate(program);
  add_import(program);
  add_fit(program);
  add_trace(program);
  add_compare(program);
  add_study(program);
  add_plan(program);
  add_lesson(program);
  add_schema(program);
  add_completion(program);
  try {
    const int exit_code = line.run(argc, argv);
    // A script that reads it must learn that not all of it has come.
    if (std::fflush(stdout) != 0 || std::ferror(stdout) != 0) {
      throw std::runtime_error("standard output: cannot be written");
    }
    return exit_code;
  } catch (const UsageError& error) {
    say("nines: {}\n", error.what());
    return kWrongUsage;
  } catch (const ReplayInterrupted& error) {
    say("nines: {}; no result has changed\n", error.what());
    return interrupted_exit_code();
  } catch (const std::invalid_argument& error) {
    say("nines: {}\n", error.what());
    return kBadInput;
  } catch (const std::bad_alloc&) {
    say("nines: out of memory\n");
    return kCouldNotFinish;
  } catch (const std::exception& error) {
    say("nines: {}\n", error.what());
    return kCouldNotFinish;
  }
}

}  // namespace
}  // namespace nines::cli

int main(int argc, char** argv) { return nines::cli::main_of(argc, argv); }
