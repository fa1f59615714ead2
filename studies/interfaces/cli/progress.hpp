// A progress bar on standard error.
#pragma once

#include <chrono>
#include <functional>
#include <optional>
#include <string>
#include <thread>

#include "studies/report/format/text.hpp"
#include "studies/simulation/run/run_result.hpp"

namespace nines::cli {

/// A line on standard error that shows the current activity and is redrawn in place.
class StatusLine {
 public:
  /// The line is shown if standard error is a terminal and `output.quiet` is false, unless the
  /// variable NINES_PROGRESS says "always" or "never".
  explicit StatusLine(const report::OutputOptions& output);
  /// Counts the seconds of `activity` until the first `show`, as one block of runs may take long.
  StatusLine(const report::OutputOptions& output, std::string activity);
  ~StatusLine() { clear(); }
  StatusLine(const StatusLine&) = delete;
  StatusLine& operator=(const StatusLine&) = delete;
  /// Shows `text`, after a percentage if `fraction_done` is set. Draws at most ten times a second.
  void show(const std::string& text, std::optional<double> fraction_done);
  /// Shows a progress bar for the runs of `campaign`, timed from the construction of this object.
  void show(const Campaign& campaign, const Progress& progress);
  /// Adds the downtime so far to every later text. Calls `result_so_far` only now and then, so that
  /// it takes at most a tenth of the time.
  void update_provisional_figure(const std::function<CampaignResult()>& result_so_far);
  void set_provisional_figure(const Estimates& estimates);
  /// Returns a callback that forwards to `show`. It must not outlive this object.
  auto progress_callback() {
    return [this](const std::string& text, std::optional<double> fraction_done) {
      show(text, fraction_done);
    };
  }
  double elapsed_s() const {
    return std::chrono::duration<double>(Clock::now() - start_time_).count();
  }
  void clear();

 private:
  using Clock = std::chrono::steady_clock;
  bool is_redraw_due() const {
    return is_enabled_ && Clock::now() - last_draw_time_ >= std::chrono::milliseconds(100);
  }
  void draw(const std::string& text);

  bool is_enabled_;
  report::AnsiStyle style_;
  bool is_drawn_ = false;
  Clock::time_point start_time_ = Clock::now();
  Clock::time_point last_draw_time_ = start_time_;
  std::string figure_;
  Clock::time_point next_figure_time_ = start_time_ + std::chrono::milliseconds(200);
  std::jthread counter_;  ///< joined before anything else draws
};

}  // namespace nines::cli
