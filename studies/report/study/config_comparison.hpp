// The parts of a comparison that are specific to imported configurations: which settings differ,
// and which changes the simulation cannot judge.
#pragma once

#include <array>
#include <optional>
#include <string>
#include <vector>

#include "studies/report/format/text.hpp"
#include "studies/simulation/run/compare.hpp"
#include "topologies/document/topology.hpp"
#include "topologies/importing/config_changes.hpp"
#include "topologies/importing/data_findings.hpp"

namespace nines::report {

/// In the order of `ConfigChange::Kind`.
inline constexpr std::array<const char*, 5> kChangeKindKeys{"changed", "no_longer_simulated",
                                                            "removed", "newly_simulated", "added"};

inline const char* change_kind_key(const ConfigChange& change) {
  return kChangeKindKeys.at(static_cast<std::size_t>(change.kind));
}

/// How an imported design differs from the baseline, which is imported too.
struct ConfigDifference {
  bool has_same_topology = false;
  std::vector<ConfigChange> changes = {};
  std::vector<std::string> newly_not_read = {};
  std::vector<std::string> new_warnings = {};
  /// What has dropped out of the model. That improves the figures, whether it was
  /// removed on purpose or broken, so it fails `--check`.
  std::vector<CheckFinding> dropped = {};
  std::string options_text = {};  ///< the `--set` and `--without` that only this design has
};

ConfigDifference compare_configurations(const ImportResult& baseline,
                                        const Topology& baseline_topology,
                                        const ImportResult& design,
                                        const Topology& design_topology);

struct DesignOrigin {
  std::string name = {};
  std::optional<ImportSummary> summary = {};        ///< nullopt if the design is a topology
  std::optional<ConfigDifference> difference = {};  ///< nullopt for the baseline
  std::vector<CheckFinding> findings = {};          ///< without the accepted ones
  std::vector<std::string> accepted_findings = {};
  std::vector<CheckFinding> omitted_keys = {};  ///< they fail the check if a figure improves
  /// The names of regressions that vanish if the baseline has the design's new volumes too.
  std::vector<std::string> costs_of_new_volumes = {};
};
/// Parallel to `Comparison::designs`.
using DesignOrigins = std::vector<DesignOrigin>;

/// Returns the summary of the last imported design, or null if all designs are topologies.
const ImportSummary* latest_import_summary(const DesignOrigins& origins);

/// True if all designs are imported and have the same topology, so that nothing need be simulated.
bool have_same_topology(const DesignOrigins& origins);
/// Returns the result for such designs: one line, and more only for what was not simulated.
std::string same_topology_text(const DesignOrigins& origins);
std::string same_topology_markdown(const DesignOrigins& origins);

std::string with_way_to_accept(const CheckFinding& finding);
/// Returns a sentence for each finding of this harm, with the way to accept it.
std::vector<std::string> finding_sentences(const DesignOrigins& origins, CheckFinding::Harm harm);

/// Returns "Because of: …" on one line, or "" if no simulated setting differs.
std::string because_of_sentence(const ConfigDifference& difference);
/// Returns the lists "Because of", "Not simulated" and so on. They include the new warnings, since
/// the reader of a pull request does not see standard error.
std::string config_difference_markdown(const ConfigDifference& difference);

/// The largest change in failed requests, in the unit of `nines run` and `nines review`.
struct FailedRequestsHeadline {
  std::string change;  ///< "Failed requests of `shop`: equal to 8 min → 52 min of downtime a year"
  std::string remarks;  ///< " (4.84 → 4.01 nines)"
};
std::optional<FailedRequestsHeadline> failed_requests_headline(const ComparedDesign& baseline,
                                                               const ComparedDesign& design);

/// Returns the lines above the tables in a terminal, or "" if all designs are topologies.
std::string config_comparison_text(const Comparison& comparison, const DesignOrigins& origins,
                                   const AnsiStyle& style);

}  // namespace nines::report
