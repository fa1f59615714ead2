// Requests to stop, and an alarm clock. A handler may interrupt any code, or run on a thread of its
// own, so it must be async-signal-safe (signal-safety(7)). `set_alarm` and `write_to_stderr` are.
#pragma once

#include <string_view>

namespace nines::platform {

/// `on_stop` gets SIGINT for Ctrl-C, and SIGTERM or SIGHUP for other requests to stop.
void install_signal_handlers(void (*on_stop)(int signal), void (*on_alarm)());
/// Replaces the earlier alarm. 0 only cancels it.
void set_alarm(double seconds);
void write_to_stderr(std::string_view text);

}  // namespace nines::platform
