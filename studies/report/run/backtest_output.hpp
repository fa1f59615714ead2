// Presents the check of a forecast against history, as a line of the summary.
#pragma once

#include "studies/report/summary/summary.hpp"
#include "studies/simulation/run/backtest.hpp"

namespace nines::report {

SummaryLine backtest_line(const Backtest& backtest, Language language);

}  // namespace nines::report
