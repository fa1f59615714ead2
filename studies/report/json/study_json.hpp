// The results of studies and comparisons as JSON and CSV.
#pragma once

#include "engine/base/json.hpp"
#include "studies/report/study/study_output.hpp"

namespace nines::report {

/// Returns reproducible JSON, which does not depend on how the study was split up or resumed.
std::string study_json(const LoadedStudy& loaded, const StudyEstimates& estimates);
/// Returns CSV. `dataframe_csv` selects the standard columns, and adds the levels in SI units.
std::string study_csv(const LoadedStudy& loaded, const StudyEstimates& estimates,
                      bool dataframe_csv);

/// Returns JSON. `stopped_by` ("time" or "interrupt") is included only if the result is partial.
std::string comparison_json(const Comparison& comparison,
                            const std::vector<SkippedInvalidDesign>& skipped,
                            const DesignOrigins& origins, const Campaign& campaign,
                            const std::string& stopped_by);
/// Returns the same JSON for designs that were not simulated: no runs, estimates or differences.
std::string unsimulated_comparison_json(const DesignOrigins& origins, const Campaign& campaign);
std::string comparison_csv(const Comparison& comparison, bool dataframe_csv);

/// These functions return the JSON Schemas of the outputs that list designs.
std::string compare_output_schema();
std::string plan_output_schema();
std::string study_export_schema();

std::string trace_output_schema();
/// Returns a row with the design's 1-based number and its level of each factor.
Row design_levels_row(const Study& study, std::size_t design);

/// Adds the keys of imported designs to the list "designs" of the JSON output.
void add_design_origins_json(Json& designs, const DesignOrigins& origins);
/// Returns the schemas of these keys, by key.
Json design_origin_schemas();

}  // namespace nines::report
