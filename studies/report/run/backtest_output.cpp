#include "studies/report/run/backtest_output.hpp"

#include "engine/base/lists.hpp"
#include "studies/report/format/localiser.hpp"
#include "studies/report/format/text.hpp"

namespace nines::report {

SummaryLine backtest_line(const Backtest& backtest, Language language) {
  const Localiser i18n(language);
  const auto& [service, period_s, outages, downtime_s] = backtest;
  const auto count = [](double value) { return format_integer(static_cast<std::uint64_t>(value)); };
  std::string text =
      (outages.observed == 1 ? i18n("observed 1 outage")
                             : i18n("observed {} outages", count(outages.observed))) +
      i18n(" and {} in {}; the model expects {} to {} and {}", i18n.duration(downtime_s.observed),
           i18n.duration(period_s), count(outages.low), count(outages.high),
           i18n.duration_range(downtime_s.low, downtime_s.high));
  std::vector<std::string> findings;
  if (outages.is_above()) findings.push_back(i18n("more outages than forecast"));
  if (downtime_s.is_above()) findings.push_back(i18n("more downtime than forecast"));
  if (downtime_s.is_below()) findings.push_back(i18n("less downtime than forecast"));
  if (outages.is_below())
    findings.push_back(i18n("fewer outages than forecast (do the records miss short ones?)"));
  if (!findings.empty())
    text += i18n(". That is unlikely under the model: {}", join(findings, ", "));
  return {i18n("History"), text, findings.empty() ? Tone::plain : Tone::warning};
}

}  // namespace nines::report
