// The result of `nines run` as JSON and CSV.
#pragma once

#include <string>

#include "studies/report/run/report.hpp"
#include "studies/simulation/run/backtest.hpp"

namespace nines::report {

/// Returns reproducible JSON, which contains no timings, host names, thread counts or output flags.
std::string report_json(const RunReportData& report, const std::optional<Backtest>& backtest = {});
std::string run_output_schema();
std::string report_csv(const RunReportData& report, bool dataframe_csv);

}  // namespace nines::report
