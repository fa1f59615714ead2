// A progress bar on standard error.
#pragma once

#include <chrono>
#include <optional>
#include <string>

#include "studies/estimate/campaign.hpp"
#include "studies/report/text.hpp"

namespace nines::cli {

/// One line on standard error that says what is being done.
class StatusLine {
 public:
  /// It is shown on a terminal, unless the look is quiet.
  explicit StatusLine(const Look& look);
  ~StatusLine() { clear(); }
  StatusLine(const StatusLine&) = delete;
  StatusLine& operator=(const StatusLine&) = delete;
  /// Drawn at most ten times a second. `share`: how much of it is done, where that is known.
  void show(const std::string& what, std::optional<double> share);
  /// The same as a bar, of runs that began when the line was made.
  void show(const Campaign& campaign, const Progress& progress);
  /// Calls `show`.
  auto teller() {
    return [this](const std::string& what, std::optional<double> share) { show(what, share); };
  }
  double spent_s() const { return std::chrono::duration<double>(Clock::now() - begun_).count(); }
  void clear();

 private:
  using Clock = std::chrono::steady_clock;
  bool is_due() const { return shown_ && Clock::now() - last_ >= std::chrono::milliseconds(100); }
  bool shown_;
  Paint paint_;
  bool drawn_ = false;
  Clock::time_point begun_ = Clock::now();
  Clock::time_point last_ = begun_;
};

}  // namespace nines::cli
