// The result of `nines sources` as JSON and CSV.
#pragma once

#include "studies/report/format/output_options.hpp"
#include "studies/sweeps/sensitivity.hpp"

namespace nines::report {

/// Returns JSON or CSV, as `output` asks. `topology` is null for the parts catalogue.
std::string format_sources_data(const Topology* topology, const InputSensitivityResults& analysis,
                                const SourceText& file, const OutputOptions& output);
std::string sources_output_schema();

}  // namespace nines::report
