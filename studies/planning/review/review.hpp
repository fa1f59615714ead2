// Review: measures what each candidate change of an imported configuration saves, and picks the few
// that are worth making. Start here. change_trials.hpp simulates the changed topologies, and
// report/review/review_page.hpp words the result.
//
// All figures are failed requests, expressed as the seconds of full outage a year that would fail
// as many: the share of failed requests times a year.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "studies/simulation/assessment/assessment.hpp"
#include "studies/simulation/run/runner.hpp"
#include "topologies/editing/what_if.hpp"
#include "topologies/importing/common/import_result.hpp"

namespace nines {

struct ReviewOptions {
  WhatIf what_if = {};  ///< applied to the topology with and without each change
  std::uint64_t seed = 1;
  double confidence = 0.95;
  /// Multiplies the limit on simulated events. Four times the effort halves the wide intervals.
  double effort = 1.0;
  bool steady_state = false;
  std::optional<double> horizon_s = {};  ///< nullopt: as for `nines run`
  /// If set, it replaces the default of 4 % of each saving, and there is no limit on the work.
  std::optional<double> precision = {};
  Workers workers = {};
};

/// A place where requests come in: a service of the topology.
struct ReviewedEntry {
  std::string name = {};
  Estimate failed_s = {};  ///< with the files as they are
  /// With all advised changes together; nullopt if there are none, or if the review was stopped.
  std::optional<Estimate> failed_with_changes_s = {};
};

/// A topology with some changes, and its figures.
struct ReviewedVariant {
  std::vector<std::string> change_ids = {};
  LazilyCompiledTopologyPtr topology = {};  ///< null if it was not measured, or is of an import
  std::shared_ptr<const Assessment> estimates = {};
};

enum class ChangeVerdict : unsigned char {
  advised,
  over_limit,    ///< worth making, but `kMaxAdvisedChanges` others save more
  overlaps,      ///< worth making alone, but adds little to the advised changes that save more
  little_gain,   ///< saves too little to be worth making, or nothing
  unclear,       ///< the confidence interval includes both no gain and a gain worth having
  worse,         ///< fails more requests
  not_measured,  ///< the review was stopped, or the changed topology is invalid
};

struct ReviewedChange {
  CandidateChange change = {};
  ChangeVerdict verdict = ChangeVerdict::not_measured;
  /// What the change saves if made alone, or on top of the change that it follows. Parallel to
  /// `Review::entries`; empty if not measured.
  std::vector<Estimate> saved_s = {};
  std::size_t main_entry = 0;  ///< index of the entry whose saving decided the verdict
  /// The changes that this one follows, first to last.
  std::vector<CandidateChange> prerequisites = {};
  /// True if the prerequisites are not advised by themselves. `saved_s` then includes them.
  bool includes_prerequisites = false;
  std::string error = {};                    ///< why the changed topology is invalid; usually empty
  std::optional<Estimate> lost_writes = {};  ///< a year, with this change; only for a topology
  bool may_lack_rare_causes = false;
  ReviewedVariant variant = {};
};

inline constexpr std::size_t kMaxAdvisedChanges = 5;
/// A change is worth making if it saves an entry at least `kMinWorthwhileSaving_s` a year, and
/// either the first share of the entry's failed requests or the second share of those that the
/// better changes leave.
inline constexpr double kMinWorthwhileSaving_s = 60.0;
inline constexpr double kWorthwhileShareOfOriginal = 0.05;
inline constexpr double kWorthwhileShareOfRest = 0.2;

/// The effect of a change that protects data. The figures come from the same runs.
struct ReviewedDataChange {
  CandidateChange change = {};
  Estimate lost_writes_before = {};  ///< a year, in the scenario that the change follows, if any
  Estimate lost_writes_after = {};
  Estimate saved_s = {};  ///< of the entry that it helps least; negative if more requests fail
  Estimate saved_writes = {};
  bool may_lack_rare_causes = false;
  ReviewedVariant variant = {};
};

/// A plausible value of a guessed input, at which another change saves more than the first advice.
struct RateReversal {
  std::string input_name;  ///< "pod crash mttf"
  std::string value_text;  ///< an end of its uncertainty range
  std::string nominal_text;
  CandidateChange better_change;
};

/// A single event that misses an RTO or RPO. With the kind `durability`, it loses data for good.
struct MissedIncident {
  struct Fix {
    CandidateChange change;
    std::size_t fixed_count = 0;     ///< of all missed incidents
    ReviewedDataChange effect = {};  ///< on the yearly figures; only for the first fix
  };
  EventVerdict verdict;
  std::vector<Fix> fixes = {};  ///< those that fix the most incidents first, then the cheapest
};

struct Review {
  std::vector<ReviewedEntry> entries = {};  ///< worst first; empty if stopped before any result
  /// Every candidate change: by verdict in the order above, then by saving.
  std::vector<ReviewedChange> changes = {};
  std::optional<Estimate> lost_writes = {};  ///< a year; nullopt if no group counts them
  std::vector<ReviewedDataChange> data_changes = {};
  std::vector<MissedIncident> missed_incidents = {};  ///< worst first; only for a topology
  std::optional<RateReversal> rate_reversal = {};
  LazilyCompiledTopologyPtr topology = {};  ///< of the files as they are
  Assessment original = {};                 ///< of the files as they are
  ReviewOptions options = {};               ///< without `workers`
  std::uint64_t simulated_years = 0;        ///< of the files as they are
  bool is_complete = true;                  ///< false if interrupted
};

/// Receives the fraction of the work that is done. Called from any thread, one call at a time.
using OnReviewProgress = std::function<void(double fraction_done)>;

/// Reviews a successful import. If interrupted, returns what is known by then. Throws
/// std::invalid_argument if the topology is invalid after `options.what_if`.
Review review_configuration(const ImportResult& imported, const ReviewOptions& options = {},
                            const OnReviewProgress& on_progress = {});

}  // namespace nines
