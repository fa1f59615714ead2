#include "studies/cli/progress.hpp"

#include <algorithm>
#include <cmath>
#include <cstdio>

#include <unistd.h>

#include <fmt/format.h>

#include "studies/report/output.hpp"
#include "studies/report/text.hpp"

namespace nines::cli {

StatusLine::StatusLine(const Look& look)
    : shown_(!look.quiet && isatty(STDERR_FILENO) != 0),
      paint_(wants_color(look.color, STDERR_FILENO)) {}

void StatusLine::show(const Campaign& campaign, const Progress& progress) {
  if (!is_due()) return;
  const double spent_s = std::chrono::duration<double>(Clock::now() - begun_).count();
  double done =
      static_cast<double>(progress.runs_done) / static_cast<double>(progress.runs_at_most);
  if (campaign.time_limit_s) done = std::max(done, spent_s / *campaign.time_limit_s);
  constexpr int kWidth = 30;
  const int filled = static_cast<int>(std::floor(std::min(1.0, done) * kWidth));
  std::string bar;
  for (int i = 0; i < kWidth; ++i) bar += i < filled ? "━" : "╌";
  const std::string left =
      progress.runs_with_copies
          ? fmt::format("and {} of rare-event sampling", grouped(*progress.runs_with_copies))
      : campaign.precision ? "until precise"
                           : duration(spent_s * (1.0 - done) / std::max(done, 1e-9)) + " left";
  show(fmt::format("{} {} runs  {}", paint_.good(bar), grouped(progress.runs_done),
                   paint_.faint(left)),
       {});
}

void StatusLine::show(const std::string& what, std::optional<double> share) {
  if (!is_due()) return;
  last_ = Clock::now();
  const std::string done =
      share ? paint_.good(fmt::format("{:3.0f} % ", 100.0 * *share)) : std::string();
  say("\r\x1b[K{}{}", done, what);
  std::fflush(stderr);
  drawn_ = true;
}

void StatusLine::clear() {
  if (drawn_) say("\r\x1b[K");
  std::fflush(stderr);
  drawn_ = false;
}

}  // namespace nines::cli
