// Stopping rules: when the runs are enough, and which kind of runs comes next. Ask them only at the
// block counts of `next_look`, so that results do not depend on the number of threads. `topology`
// lets the cut sets show what plain runs may have missed; it may be null.
#pragma once

#include "studies/estimate/estimates.hpp"

namespace nines {

inline constexpr std::uint64_t kPilotRuns = 10'000;  ///< plain runs before rare-event sampling

/// Whether every estimate of that measure is as precise as the campaign asks. Of a service, an
/// interval that is too narrow is not precise. Throws std::invalid_argument if nothing has the
/// measure.
bool precise_enough(const System& system, const Campaign& campaign, const RunsSummary& summary,
                    const Topology* topology);

/// About how many plain runs it takes until the downtime of all services is known to `kKnown`.
double runs_until_known(const System& system, const Campaign& campaign, const RunsSummary& summary,
                        const Topology* topology);
/// Whether a measure counts lost writes or losses, by its key.
bool is_of_losses(const std::string& measure);
/// Whether a group may lose writes or all data, and the runs have seen too few such losses.
bool has_rare_losses(const System& system, const RunsSummary& summary);

/// Whether the plain runs are enough for rare-event sampling to begin: `kPilotRuns`, or fewer that
/// have taken long.
bool is_pilot_over(const System& system, const RunsSummary& summary);

/// Whether the result has reached the precision of the campaign, with all that its intervals allow
/// for.
bool is_precise(const System& system, const Campaign& campaign, const Outcome& outcome,
                const Topology* topology);

/// Whether the check of the rare causes needs more branches and may still take time for them.
bool is_check_open(const Outcome& outcome, double longest_s = 60.0);

enum class NextRuns : unsigned char { none, plain, rare };
/// Decides how an outcome with branches goes on. The rare causes are always checked first. With a
/// precision or a time limit, the more efficient estimator then continues. Otherwise rare-event
/// sampling continues until downtime and losses are known, or for a few seconds.
NextRuns next_runs(const System& system, const Campaign& campaign, const Outcome& outcome);

}  // namespace nines
