// A campaign is many independent runs of one system. This folder simulates them in blocks and turns
// their sums into estimates with confidence intervals. Start here, then read estimates.hpp (the
// results) and measures.hpp (the table of measures behind every output).
#pragma once

#include <atomic>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>

#include "engine/run/blocks.hpp"
#include "engine/run/simulator.hpp"
#include "models/measures/outages.hpp"
#include "topologies/compiling/compile.hpp"

namespace nines {

inline constexpr std::uint64_t kMaxRuns = 0xC0000000ULL;  ///< higher numbers are for pilot runs

/// Selects the number of plain Monte Carlo runs, and whether rare-event sampling follows them. If
/// the campaign has a precision or a time limit, that decides the number of runs instead.
enum class Sampling : unsigned char {
  fixed,             ///< exactly `Campaign::runs` plain runs
  plain_as_needed,   ///< plain runs until downtime reaches `kDefaultPrecision`, for seconds at most
  with_rare_events,  ///< `Campaign::runs` plain runs, then rare-event sampling
  as_needed,         ///< up to `Campaign::runs` plain runs, then rare-event sampling
};
inline bool samples_rare_events(Sampling sampling) {
  return sampling == Sampling::with_rare_events || sampling == Sampling::as_needed;
}

struct Campaign {
  Sampling sampling = Sampling::fixed;
  std::uint64_t runs = 10'000;
  double horizon_s = kYear_s;
  std::uint64_t seed = 1;
  unsigned threads = 0;  ///< 0: all usable cores
  bool steady_state = false;
  double pilot_event_budget = 5e6;  ///< approximate cost of finding the warm-up length
  MeasureOptions measure_options;
  std::optional<double> precision;                   ///< target relative half-width
  std::string precision_measure = "unavailability";  ///< key of the measure to check
  /// For stores of older releases: stop at `precision` even if a cause is undersampled.
  bool uses_legacy_stopping = false;
  std::uint64_t branch_blocks = 0;  ///< blocks of rare-event sampling; 0: as many as needed
  double confidence = 0.95;
  std::optional<double> time_limit_s;
  SimdWidth simd_width = SimdWidth::automatic;
  /// Selects the compiled system that `simulate` runs.
  DistributionForm distribution_form = DistributionForm::as_written;
  std::size_t charted_services = 0;  ///< `simulate` records convergence for the first N services
  const std::atomic<bool>* interrupted = nullptr;
};

/// The warm-up period, which keeps the initial transient out of a steady-state estimate.
struct WarmUp {
  bool starts_in_equilibrium = true;  ///< all components do, so no warm-up is needed
  double length_s = 0.0;              ///< discarded from the start of every run
  bool transient_end_found = true;  ///< false: the pilot was too short, so half its length is used
};

struct CampaignOutcome {
  RunsSummary summary;
  std::optional<RunsSummary> branches;  ///< sums of rare-event sampling, if any
  std::uint64_t branch_blocks = 0;
  /// If set, `estimate` raises the upper confidence limits by the possible harm of each rare cause
  /// that rare-event sampling has not checked.
  bool needs_rare_cause_check = false;
  StopReason stop_reason = StopReason::run_limit;
  WarmUp warm_up;
};

struct Progress {
  std::uint64_t runs_done = 0;
  std::uint64_t max_runs = 0;
  const RunsSummary* summary_so_far = nullptr;
  const RunsSummary* last_block = nullptr;
  /// Runs of rare-event sampling so far. nullopt during plain runs; 0 if no failure can be forced.
  std::optional<std::uint64_t> runs_with_branches = {};
};

/// Returns the default campaign of `nines run`, with the objectives of `topology`.
Campaign default_campaign(const Topology& topology);

/// Checks that `campaign` suits `system`, and returns its warm-up. Throws std::invalid_argument if
/// runs must last until an outage that cannot happen, or if there is no steady state to sample.
WarmUp prepare_campaign(const System& system, const Campaign& campaign);

/// True if no failure and no planned or scripted event can take the service down.
bool is_never_down(const System& system, std::size_t service);

inline constexpr double kDefaultPrecision = 0.1;  ///< target relative half-width

/// Returns a worker that simulates blocks of plain runs, each into a `RunsSummary`. `system` and
/// `campaign` must outlive the worker.
std::unique_ptr<BlockWorker> make_worker(const System& system, const Campaign& campaign,
                                         const WarmUp& warm_up);

/// Returns how many leading values of `series` belong to the initial transient: a multiple of 5, or
/// nullopt if the transient fills half of the series. Uses MSER-5 (White, Cobb, Spratt, "A
/// comparison of five steady-state truncation heuristics for simulation", WSC 2000).
std::optional<std::size_t> mser5_truncation_point(const std::vector<double>& series);

}  // namespace nines
