#include "studies/interfaces/cli/progress.hpp"

#include <algorithm>
#include <cmath>
#include <condition_variable>
#include <cstdio>
#include <cstdlib>
#include <mutex>

#include <fmt/format.h>

#include "engine/platform/terminal.hpp"
#include "studies/report/format/output.hpp"
#include "studies/report/format/text.hpp"

namespace nines::cli {
namespace {

bool is_progress_wanted(const report::OutputOptions& output) {
  const char* const variable = std::getenv("NINES_PROGRESS");
  const std::string_view choice = variable != nullptr ? variable : "";
  return choice == "always" ||
         (choice != "never" && !output.quiet && platform::is_terminal(stderr));
}

}  // namespace

StatusLine::StatusLine(const report::OutputOptions& output)
    : is_enabled_(is_progress_wanted(output)), style_(report::wants_color(output.color, stderr)) {}

StatusLine::StatusLine(const report::OutputOptions& output, std::string activity)
    : StatusLine(output) {
  if (!is_enabled_) return;
  counter_ = std::jthread([this, activity = std::move(activity)](const std::stop_token& stop) {
    std::mutex mutex;
    std::unique_lock lock(mutex);
    std::condition_variable_any never_notified;
    while (!never_notified.wait_for(lock, stop, std::chrono::seconds(1),
                                    [&] { return stop.stop_requested(); }))
      draw(fmt::format("{}: {:.0f} s", activity, elapsed_s()));
  });
}

void StatusLine::show(const Campaign& campaign, const Progress& progress) {
  if (!is_redraw_due()) return;
  const double seconds_elapsed = std::chrono::duration<double>(Clock::now() - start_time_).count();
  double fraction_done =
      static_cast<double>(progress.runs_done) / static_cast<double>(progress.max_runs);
  if (campaign.time_limit_s)
    fraction_done = std::max(fraction_done, seconds_elapsed / *campaign.time_limit_s);
  constexpr int kBarWidth = 10;
  const int filled = static_cast<int>(std::floor(std::min(1.0, fraction_done) * kBarWidth));
  std::string bar;
  for (int i = 0; i < kBarWidth; ++i) bar += i < filled ? "━" : "╌";
  const std::string remaining_text =
      progress.rare_event_runs ? "and rare events"
      : campaign.precision     ? "until precise"
                               : report::format_duration(seconds_elapsed * (1.0 - fraction_done) /
                                                         std::max(fraction_done, 1e-9)) +
                                 " left";
  show(fmt::format("{} {} runs  {}", style_.good(bar), report::format_integer(progress.runs_done),
                   style_.faint(remaining_text)),
       {});
}

void StatusLine::show(const std::string& text, std::optional<double> fraction_done) {
  if (!is_redraw_due()) return;
  counter_ = {};
  last_draw_time_ = Clock::now();
  const std::string percent_text =
      fraction_done ? style_.good(fmt::format("{:3.0f} % ", 100.0 * *fraction_done))
                    : std::string();
  draw(percent_text + text + figure_);
}

void StatusLine::update_provisional_figure(const std::function<CampaignResult()>& result_so_far) {
  constexpr int kWaitPerUpdateTime = 10;
  const Clock::time_point start = Clock::now();
  if (!is_redraw_due() || start < next_figure_time_) return;
  set_provisional_figure(result_so_far().estimates);
  next_figure_time_ = start + kWaitPerUpdateTime * (Clock::now() - start);
}

void StatusLine::set_provisional_figure(const Estimates& estimates) {
  double most_s = 0.0;
  for (const ServiceEstimates& service : estimates.services) {
    if (!service.parent_service_index) most_s = std::max(most_s, service.downtime_per_year_s.value);
  }
  figure_ = most_s > 0
                ? fmt::format("  provisional: {} down a year", report::format_duration(most_s))
                : "  provisional: no downtime yet";
}

void StatusLine::draw(const std::string& text) {
  report::print_stderr("\r\x1b[K{}", text);
  std::fflush(stderr);
  is_drawn_ = true;
}

void StatusLine::clear() {
  counter_ = {};
  if (is_drawn_) report::print_stderr("\r\x1b[K");
  std::fflush(stderr);
  is_drawn_ = false;
}

}  // namespace nines::cli
