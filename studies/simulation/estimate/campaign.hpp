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

/// Higher run numbers are reserved for pilot runs.
inline constexpr std::uint64_t kMaxRuns = 0xC0000000ULL;

/// How much to simulate. If the campaign has a precision or a time limit, that decides the number
/// of runs, up to `Campaign::runs`.
enum class Effort : unsigned char {
  fixed_runs,  ///< exactly `Campaign::runs` plain Monte Carlo runs
  plain_runs,  ///< plain runs until the downtime reaches `kDefaultPrecision`, for seconds at most
  standard,    ///< up to `Campaign::runs` plain runs, then rare-event sampling if it is affordable
  thorough,    ///< `Campaign::runs` plain runs, then rare-event sampling, however slow it is
  /// Like `thorough`, for one of many designs with a precision. A single design gets a minimum of
  /// work, which sharpens its other figures; this one stops as soon as it is precise.
  sweep,
  screening,  ///< like `standard`, with brief sampling, for side work or a variant of a review
};
inline bool samples_rare_events(Effort effort) { return effort >= Effort::standard; }
/// True if a slow model gets fewer runs, and perhaps no rare-event sampling.
inline bool is_limited_to_seconds(Effort effort) {
  return effort == Effort::standard || effort == Effort::screening;
}

/// The warm-up period, which keeps the initial transient out of a steady-state estimate.
struct WarmUp {
  /// True if all components start in steady state, so no warm-up is needed.
  bool starts_in_equilibrium = true;
  double length_s = 0.0;  ///< discarded from the start of every run
  /// If above 0, something repeats with this period or a shorter one. Each run then warms up for a
  /// further, random time, so that the runs start at all points of each cycle.
  double cycle_s = 0.0;
  bool ends_on_monday = false;  ///< at 00:00, so that all runs have the same service hours
  /// False if the pilot runs ended before the transient did; the warm-up is then half their length.
  bool transient_end_found = true;
  std::uint64_t pilot_event_count = 0;  ///< what it cost to find the length

  double length_of_run_s(std::uint64_t seed, std::uint32_t run) const;
  double mean_length_s() const { return length_s + 2.0 * cycle_s; }
};

class BlockSource;

struct Campaign {
  Effort effort = Effort::fixed_runs;
  std::uint64_t runs = 10'000;
  double horizon_s = kYear_s;
  bool judges_each_year = false;  ///< see `years_of`
  std::uint64_t seed = 1;
  unsigned threads = 0;  ///< 0: all usable cores
  bool steady_state = false;
  /// Approximate number of events that pilot runs may simulate to find the warm-up length.
  double pilot_event_budget = 5e6;
  /// If set, it replaces the pilot runs, so that variants of one system get the same warm-up.
  std::optional<WarmUp> known_warm_up;
  MeasureOptions measure_options;
  /// Stop once the confidence interval's half-width is at most this fraction of the estimate.
  std::optional<double> precision;
  /// Key of the measure to which `precision` applies.
  std::string precision_measure = "unavailability";
  /// Blocks of runs of rare-event sampling; 0: as many as needed.
  std::uint64_t rare_event_blocks = 0;
  double confidence = 0.95;
  std::optional<double> time_limit_s;
  SimdWidth simd_width = SimdWidth::automatic;
  /// Whether `simulate` uses the distributions as written, or exponential ones of the same means.
  DistributionForm distribution_form = DistributionForm::as_written;
  /// `simulate` records convergence for the first N services.
  std::size_t charted_service_count = 0;
  /// Whether `simulate` keeps what `compare_results` needs to pair its runs with those of another.
  bool keeps_block_means = false;
  /// Whether the assumptions that matter are named, and the table of incidents is complete.
  bool checks_assumptions = false;
  const std::atomic<bool>* interrupted = nullptr;
  BlockSource* block_source = nullptr;  ///< see `Workers`
};

enum class RareEvents : unsigned char { sampled, off };
/// Sets the effort and the runs from what a user gave: `runs`, if any, and the campaign's precision
/// and time limit.
void choose_effort(Campaign& campaign, std::optional<std::uint64_t> runs,
                   RareEvents rare_events = RareEvents::sampled);

/// True if the branches are tuned for half as long, and try every rare cause in fewer runs.
bool has_brief_rare_event_sampling(const Campaign& campaign);

struct BranchPlan;

/// The largest totals of one kind of impact among the plain runs.
struct WorstRuns {
  double threshold = 0.0;
  std::vector<double> totals;  ///< of exactly the runs that exceed `threshold`
};

enum class RareEventSampling : unsigned char { not_tried, begun, nothing_to_force, too_costly };

struct CampaignOutcome {
  RunsSummary summary;
  std::vector<WorstRuns> worst_runs = {};         ///< by impact index; see `merge_plain_block`
  std::optional<RunsSummary> rare_event_summary;  ///< sums of rare-event sampling, if any
  std::uint64_t rare_event_blocks = 0;
  RareEventSampling rare_event_sampling = RareEventSampling::not_tried;
  std::shared_ptr<const BranchPlan> branch_plan = {};  ///< null unless this process made one
  /// If set, `estimate` raises the upper confidence limits by the worst-case downtime or loss of
  /// each rare cause that rare-event sampling has not covered.
  bool needs_rare_cause_check = false;
  StopReason stop_reason = StopReason::run_limit;
  WarmUp warm_up;
};

struct Progress {
  std::uint64_t runs_done = 0;
  std::uint64_t max_runs = 0;
  const RunsSummary* summary_so_far = nullptr;
  /// Runs of rare-event sampling so far. nullopt during plain runs; 0 if no failure can be forced.
  std::optional<std::uint64_t> rare_event_runs = {};
};

/// Checks that `campaign` suits `system`, and returns its warm-up. Throws std::invalid_argument if
/// runs must last until an outage that cannot happen, or if there is no steady state to sample.
WarmUp check_campaign_and_find_warm_up(const System& system, const Campaign& campaign);

/// True if no failure and no planned or scripted event can take the service down.
bool can_never_go_down(const System& system, std::size_t service);

/// Target half-width of a confidence interval, relative to the estimate.
inline constexpr double kDefaultPrecision = 0.1;

/// Whether the summary of a block may have `RunsSummary::representatives`.
enum class EqualServices : std::uint8_t { copied, represented };

/// Returns a worker that simulates blocks of plain runs, each into a `RunsSummary`. `system` and
/// `campaign` must outlive the worker.
std::unique_ptr<BlockWorker> make_plain_run_worker(
    const System& system, const Campaign& campaign, const WarmUp& warm_up,
    EqualServices equal_services = EqualServices::copied);

}  // namespace nines
