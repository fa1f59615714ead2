// The result of a run: as text for people, as JSON and CSV for programs.
#pragma once

#include <string>

#include "studies/estimate/figures.hpp"
#include "studies/estimate/objectives.hpp"
#include "studies/exact/exact.hpp"
#include "studies/report/text.hpp"
#include "studies/uncertainty/uncertainty.hpp"
#include "studies/version/version.hpp"
#include "topologies/structure/structure.hpp"

namespace nines::cli {

struct Report {
  const Topology& topology;
  const Campaign& campaign;
  const Outcome& outcome;
  const Estimates& estimates;
  bool memoryless = false;
  const Exact* exact = nullptr;       ///< with --check-exact: what the figures should be
  const InputDoubt* doubt = nullptr;  ///< with --input-uncertainty
  double gate = kDefaultGate;         ///< share of the runs that must meet each objective
};

/// An estimate and what it should be.
struct Checked {
  std::string measure;
  Estimate estimate;
  double exact = 0.0;
  bool inside() const { return estimate.low <= exact && exact <= estimate.high; }
};

/// Of the horizon, where the runs begin with all new and the chain tells of that; else of the long
/// run.
std::vector<Checked> checked(const Report& report, std::size_t service);

/// How the JSON of each command begins. `before`: what stands before the name of the topology.
Json json_head(const char* command, const Topology& topology, const Row& before = {});
inline Json json_of(const Estimate& estimate) { return row_of(estimate).json(); }
/// `table`: with the columns that all commands share. Else the first one is called `subject`.
inline Row csv_row(const Figure& figure, bool table, const char* subject = "service") {
  return table ? table_row_of(figure) : row_of(figure, subject);
}

/// Adds the list `pauses` to the JSON of a service, for `run` and `spof`.
void add_pauses(Json& service, const SingleFailures& failures);

/// How much hangs on an element; null where that is not known.
Row importance_of(const Structure& structure, std::uint32_t element);

/// `seconds` is how long it took; it stands in the text only.
std::string report_text(const Report& report, const Paint& paint, double seconds);
/// Equal runs give equal bytes: no times, hosts, threads or output flags.
std::string report_json(const Report& report);
std::string report_csv(const Report& report, bool table);

/// The JSON Schemas of what commands print with --json.
std::string result_schema();
std::string solve_schema();
std::string spof_schema();
std::string compare_schema();
std::string plan_schema();
std::string export_schema();
std::string trace_schema();
std::string sources_schema();

}  // namespace nines::cli
