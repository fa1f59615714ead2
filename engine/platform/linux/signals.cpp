#include "engine/platform/signals.hpp"

#include <csignal>
#include <ctime>

#include <unistd.h>

namespace nines::platform {
namespace {

timer_t g_alarm_timer{};
void (*g_on_alarm)() = nullptr;

}  // namespace

void install_signal_handlers(void (*on_stop)(int signal), void (*on_alarm)()) {
  g_on_alarm = on_alarm;
  timer_create(CLOCK_MONOTONIC, nullptr, &g_alarm_timer);  // the timer raises SIGALRM
  std::signal(SIGALRM, [](int) { g_on_alarm(); });
  std::signal(SIGINT, on_stop);
  std::signal(SIGTERM, on_stop);
  // If SIGHUP was ignored at start-up, as under nohup(1), keep ignoring it.
  if (std::signal(SIGHUP, on_stop) == SIG_IGN) std::signal(SIGHUP, SIG_IGN);
}

void set_alarm(double seconds) {
  itimerspec timer_spec{};
  timer_spec.it_value.tv_sec = static_cast<time_t>(seconds);
  timer_spec.it_value.tv_nsec =
      static_cast<long>(1e9 * (seconds - static_cast<double>(timer_spec.it_value.tv_sec)));
  timer_settime(g_alarm_timer, 0, &timer_spec, nullptr);
}

void write_to_stderr(std::string_view text) {
  [[maybe_unused]] const ssize_t written = write(STDERR_FILENO, text.data(), text.size());
}

}  // namespace nines::platform
