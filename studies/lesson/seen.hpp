// What the deed of a step has shown: the figures by which an answer is judged.
#pragma once

#include <atomic>
#include <span>

#include "studies/lesson/lesson.hpp"
#include "studies/playback/playback.hpp"
#include "studies/run/compare.hpp"
#include "topologies/structure/structure.hpp"

namespace nines {

/// When the first part fails that a step names.
inline constexpr double kFailsAt_s = 60.0;
inline constexpr std::uint64_t kLessonRuns = 10'000;

struct Seen {
  std::map<std::string, double> numbers = {};  ///< by the words of `lesson_figures`
  /// Single points of failure, or the fault that is to be found; as `Topology` calls them.
  std::vector<std::string> names = {};
  /// The availability of an exercise that has no exact one.
  std::optional<Estimate> simulated = {};
  bool is_nothing = false;  ///< no part has failed: the step is not judged
};

Seen seen_in(const Estimates& estimates);
Seen seen_in(const Topology& topology, std::span<const Structure> structures);
Seen seen_in(const Comparison& comparison);

/// Makes the parts of a step fail in a new playback, which then stands at the first failure. False:
/// none of them was up.
bool fail_in_turn(const LessonStep& step, Playback& playback);
/// To the end of what follows these failures, whether somebody has watched so long or not.
Seen seen_after_failures(const LessonStep& step, std::uint32_t run);

/// Of so many services, from the first on.
Seen single_points_of(const Prepared& topology, const std::atomic<bool>& stopped,
                      std::size_t services = SIZE_MAX);
/// Of the service that is down longest: exact where the Markov chain can be solved, else simulated.
/// `names` has the largest cause of the downtime, and all causes that are as large.
Seen long_run_of(const Prepared& topology, const std::atomic<bool>& stopped);
/// Does the deed of a step that is no exercise, without a window.
Seen seen_in_step(const LessonStep& step, const std::atomic<bool>& stopped);

/// The first answer that is right after what was seen; none: no answer is.
std::optional<std::size_t> right_answer(const LessonStep& step, const Seen& seen);
/// Several answers may be right.
bool is_right(const LessonStep& step, std::size_t answer, const Seen& seen);

}  // namespace nines
