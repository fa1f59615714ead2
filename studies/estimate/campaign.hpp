// Campaign: many runs of one system, and what they say.
#pragma once

#include <atomic>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>

#include "engine/run/blocks.hpp"
#include "engine/run/simulate.hpp"
#include "models/measures/outages.hpp"
#include "topologies/compiling/compile.hpp"

namespace nines {

inline constexpr std::uint64_t kMostRuns = 0xC0000000ULL;  ///< pilot runs are numbered from here

/// How many plain runs are made, and whether rare-event sampling follows them. With a precision or
/// a time limit, that decides the number of runs.
enum class Sampling : unsigned char {
  fixed,             ///< exactly `Campaign::runs` plain runs
  plain_as_needed,   ///< plain runs until the downtime is known to `kKnown`: a few seconds at most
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
  unsigned threads = 0;  ///< 0: as many as there are usable cores
  bool steady_state = false;
  double pilot_events = 5e6;  ///< about what the search for the end of the transient may cost
  Questions questions;
  std::optional<double> precision;              ///< relative half-width at which to stop
  std::string precision_of = "unavailability";  ///< the key of a measure
  bool ends_in_doubt = false;  ///< as it did once: a precise result ends the runs, sound or not
  std::uint64_t branch_blocks = 0;  ///< of rare-event sampling; 0: as many as the result needs
  double confidence = 0.95;
  std::optional<double> time_limit_s;
  Width width = Width::automatic;
  Laws laws = Laws::as_written;      ///< selects the system that `simulate` runs
  std::size_t charted_services = 0;  ///< `simulate` records the convergence of the first so many
  const std::atomic<bool>* interrupted = nullptr;
};

/// How the transient was kept out of a steady-state estimate.
struct WarmUp {
  bool exact = true;      ///< every component starts in equilibrium; nothing to wait for
  double length_s = 0.0;  ///< dropped from the start of every run
  bool found = true;      ///< false: the pilot was too short to see an end; half of it was taken
};

struct Outcome {
  RunsSummary summary;
  std::optional<RunsSummary> branches;  ///< see rare_events/branch_summary.hpp
  std::uint64_t branch_blocks = 0;
  /// The campaign has to account for its rare causes. If the branches do not, `estimate` adds the
  /// possible harm of these causes to the upper limits.
  bool owes_check = false;
  StoppedBy stopped_by = StoppedBy::runs;
  WarmUp warm_up;
};

struct Progress {
  std::uint64_t runs_done = 0;
  std::uint64_t runs_at_most = 0;
  const RunsSummary* so_far = nullptr;
  const RunsSummary* block = nullptr;  ///< the one that has come last
  /// Runs of rare-event sampling so far. None: `block` is plain. 0: there is nothing to force.
  std::optional<std::uint64_t> runs_with_copies = {};
};

/// What `nines run` asks of a topology: its objectives, with all else as it is by default.
Campaign campaign_for(const Topology& topology);

/// Checks what a campaign asks of a system, and finds its warm-up. Throws std::invalid_argument
/// if a service can never go down and the runs were to last until it does, or if there is no steady
/// state.
WarmUp prepare(const System& system, const Campaign& campaign);

/// Whether no failure, and nothing that is planned, can take the service down.
bool is_never_down(const System& system, std::size_t service);

inline constexpr double kKnown = 0.1;  ///< half-width of an interval, as a share of the figure

/// Simulates blocks of the runs of a campaign; what it gives is a RunsSummary. All three must
/// outlive it.
std::unique_ptr<BlockWorker> make_worker(const System& system, const Campaign& campaign,
                                         const WarmUp& warm_up);

/// The end of the initial transient of a series: MSER-5 (White, Cobb, Spratt, "A comparison of five
/// steady-state truncation heuristics for simulation", WSC 2000). The number of values to drop, a
/// multiple of 5, at most half of them; nullopt if the minimum lies at that bound.
std::optional<std::size_t> mser5(const std::vector<double>& series);

}  // namespace nines
