#include "engine/platform/signals.hpp"

#include <algorithm>
#include <bit>
#include <csignal>
#include <cstdint>

#include "engine/platform/windows/handle.hpp"

namespace nines::platform {
namespace {

void (*g_on_stop)(int) = nullptr;
void (*g_on_alarm)() = nullptr;
PTP_TIMER g_alarm_timer = nullptr;

BOOL WINAPI on_console_event(DWORD event) {
  const bool is_key = event == CTRL_C_EVENT || event == CTRL_BREAK_EVENT;
  g_on_stop(is_key ? SIGINT : SIGTERM);
  // The console is closing. Windows ends the process when this returns, or else after 5 s, which
  // leaves time to save results (Microsoft, "HandlerRoutine callback function").
  if (!is_key) Sleep(INFINITE);
  return TRUE;
}

}  // namespace

void install_signal_handlers(void (*on_stop)(int signal), void (*on_alarm)()) {
  g_on_stop = on_stop;
  g_on_alarm = on_alarm;
  g_alarm_timer = CreateThreadpoolTimer(
      [](PTP_CALLBACK_INSTANCE, void*, PTP_TIMER) { g_on_alarm(); }, nullptr, nullptr);
  SetConsoleCtrlHandler(on_console_event, TRUE);
}

void set_alarm(double seconds) {
  // In units of 100 ns. A negative time counts from now.
  auto due = std::bit_cast<FILETIME>(-static_cast<std::int64_t>(std::min(1e7 * seconds, 1e18)));
  SetThreadpoolTimer(g_alarm_timer, seconds > 0 ? &due : nullptr, 0, 0);
}

void write_to_stderr(std::string_view text) {
  DWORD written = 0;
  WriteFile(GetStdHandle(STD_ERROR_HANDLE), text.data(), static_cast<DWORD>(text.size()), &written,
            nullptr);
}

}  // namespace nines::platform
