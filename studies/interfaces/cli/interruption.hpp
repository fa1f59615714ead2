// Stops a command on SIGINT, SIGTERM, SIGHUP or `--time-limit`. By default the process is forced to
// exit within a second; a command with partial results to write can ask for more time.
#pragma once

#include <atomic>
#include <string>

#include "studies/interfaces/cli/command.hpp"

namespace nines::cli {

/// Returns the flag that is set once the command has been asked to stop.
const std::atomic<bool>& interrupt_flag();
/// Returns 128 + the signal number, `kCouldNotFinish` after the time limit, or 0 if not stopped.
int interrupted_exit_code();
/// Returns the value of `stopped_by` in JSON output: "time" or "interrupt".
std::string stop_reason();
enum class PartialResult : unsigned char { none, written };
/// Tells on standard error why a stopped command ends, because the time limit shares its exit code
/// with failures. Callers such as the Python package match the whole line.
void print_stop_notice(PartialResult result);
void install_signal_handlers();
/// Stops the command as SIGTERM does, unless it has been stopped.
void request_interruption();
/// Cancels the forced exit if an interruption has already scheduled it, so that partial results can
/// be written. A second signal still ends the process.
void cancel_pending_forced_exit();
/// Disables the forced exit from now on, because there are results to write, a store to close or
/// MPI ranks to notify. A second signal still ends the process.
void disable_forced_exit();

/// Adds `--time-limit`, which interrupts the command and makes it exit with `kCouldNotFinish`.
void add_time_limit_option(Command& command);

}  // namespace nines::cli
