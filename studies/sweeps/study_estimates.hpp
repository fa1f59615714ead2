// Computes the estimates of every design of a study from the blocks in its store.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "studies/simulation/assessment/assessment.hpp"
#include "studies/simulation/run/design_driver.hpp"
#include "studies/sweeps/study_scheduler.hpp"

namespace nines {

struct EstimatedDesign {
  std::size_t index = 0;  ///< zero-based index in the study
  std::uint64_t runs = 0;
  Message invalid_reason;  ///< empty if the design is valid
  std::string
      other_simulator_versions;  ///< empty if only this version of nines simulated the design
  bool is_of_this_release = true;
  /// What another version saved of a finished design. Exports list these rows, and not `estimates`.
  std::vector<NamedEstimate> saved_rows;
  bool is_complete = false;
  StopReason stop_reason = StopReason::interrupt;
  Assessment estimates;
  /// Paired differences from the reference design. Empty for that design, and if there are no runs.
  std::vector<DesignDifference> differences_from_reference;

  bool has_figures() const { return runs > 0 || !estimates.exact_figures.empty(); }
};

struct StudyEstimates {
  std::vector<EstimatedDesign> designs;  ///< all designs of the study or archive, in order
  bool is_complete = true;
  /// Returns the index of the first valid design, with which all others are compared.
  std::size_t reference_design_index() const;
  /// Returns the other versions of nines that simulated any design, separated by semicolons.
  std::string format_other_simulator_versions() const;
};

/// Where the estimates of a finished design come from. They differ if another version saved them.
enum class FinishedEstimates : unsigned char { as_saved, recomputed };

/// Merges the blocks of each design in a store. Calls `on_design` while that design's
/// `DesignDriver` still exists. Throws `StoreError` if the store holds only one shard.
StudyEstimates estimate_study(
    DesignCache& designs, const Store& store,
    const std::function<void(const EstimatedDesign&, const DesignDriver&)>& on_design = {},
    FinishedEstimates finished = FinishedEstimates::as_saved);

/// Returns the rows that a store keeps of a design. It simulates nothing, so the warnings of a
/// check for rare causes come only with an export.
std::vector<NamedEstimate> rows_to_store(const DesignCache& designs, const DesignDriver& result);

/// Returns the rows that exports list of a design.
std::vector<NamedEstimate> rows_to_export(const Study& study, const EstimatedDesign& design);

/// True if the study is to report `measure`. Selecting a measure includes its quantiles.
bool reports_measure(const Study& study, const std::string& measure);

/// Returns the label of each factor's level in a design; nullopt where the base value is kept.
std::vector<std::optional<std::string>> level_labels(const Study& study, std::size_t design);

/// One bar of a tornado chart: the extreme effects of one factor in a one-at-a-time study.
struct TornadoBar {
  std::string factor_name;
  struct BarEnd {
    std::string level_label;
    Estimate difference;
  };
  BarEnd low, high;  ///< the smallest and largest difference from the base design, including 0
};
/// Returns one bar per factor, widest first, or none if the base design is invalid.
std::vector<TornadoBar> make_tornado_bars(const Study& study, const StudyEstimates& estimates,
                                          ComparedMeasure measure, const std::string& service);

}  // namespace nines
