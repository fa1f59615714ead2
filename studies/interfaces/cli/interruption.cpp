#include "studies/interfaces/cli/interruption.hpp"

#include <chrono>
#include <cstdlib>

#include "engine/platform/signals.hpp"
#include "studies/interfaces/cli/options.hpp"

namespace nines::cli {
namespace {

/// timeout(1) signals a process and then its group, so signals this close together count as one.
constexpr double kDuplicateSignalWindow_s = 0.3;
/// Just under a second, to leave the process time to exit within a second of a stop request.
constexpr double kForcedExitDelay_s = 0.8;

std::atomic<bool> g_interrupted = false;
std::atomic<int> g_exit_code = 0;
std::atomic<bool> g_graceful_stop = false;
std::atomic<double> g_stop_requested_at_s = 0.0;

// Signal handlers call the functions below, so they must be async-signal-safe (signal-safety(7)).

double monotonic_now_s() {
  return std::chrono::duration<double>(std::chrono::steady_clock::now().time_since_epoch()).count();
}

[[noreturn]] void exit_immediately() {
  platform::write_to_stderr("\n");
  print_stop_notice(PartialResult::none);
  std::_Exit(g_exit_code);
}

void request_stop(int exit_code) {
  g_stop_requested_at_s = monotonic_now_s();
  g_exit_code = exit_code;
  g_interrupted = true;
  platform::set_alarm(kForcedExitDelay_s);
}

void on_signal(int signal) {
  if (!g_interrupted) {
    request_stop(128 + signal);
  } else if (monotonic_now_s() - g_stop_requested_at_s > kDuplicateSignalWindow_s) {
    exit_immediately();
  }
}

/// Either the time limit has expired, or the forced exit is due.
void on_alarm() {
  if (!g_interrupted) {
    request_stop(kCouldNotFinish);
  } else if (!g_graceful_stop) {
    exit_immediately();
  }
}

}  // namespace

const std::atomic<bool>& interrupt_flag() { return g_interrupted; }
int interrupted_exit_code() { return g_exit_code; }
std::string stop_reason() { return g_exit_code == kCouldNotFinish ? "time" : "interrupt"; }

void print_stop_notice(PartialResult result) {
  const bool is_at_time_limit = g_exit_code == kCouldNotFinish;
  if (result == PartialResult::written) {
    if (is_at_time_limit) platform::write_to_stderr("nines: stopped at the time limit\n");
    return;
  }
  platform::write_to_stderr(is_at_time_limit
                                ? "nines: stopped at the time limit before the result was written\n"
                                : "nines: stopped before the result was written\n");
}

void install_signal_handlers() {
  static_assert(std::atomic<double>::is_always_lock_free);
  platform::install_signal_handlers(on_signal, on_alarm);
}

void request_interruption() {
  if (!g_interrupted) request_stop(kTerminated);
}

void cancel_pending_forced_exit() {
  if (g_interrupted) platform::set_alarm(0.0);  // 0 disarms the timer
}

void disable_forced_exit() { g_graceful_stop = true; }

void add_time_limit_option(Command& command) {
  command.add_option(
      "--time-limit",
      [](const std::string& text) {
        platform::set_alarm(parse_duration_option("--time-limit", text));
      },
      "Wall-clock time after which to stop with exit code 4. Default: no limit");
}

}  // namespace nines::cli
