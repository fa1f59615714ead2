// Presents the check of a forecast against history, as a line of the summary and as JSON.
#pragma once

#include "engine/base/json.hpp"
#include "studies/report/summary/summary.hpp"
#include "studies/simulation/run/backtest.hpp"

namespace nines::report {

SummaryLine backtest_line(const Backtest& backtest, Language language);
Json backtest_json(const Backtest& backtest);
Json backtest_schema();

}  // namespace nines::report
