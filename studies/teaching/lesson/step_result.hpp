// Computes the result of a lesson step's action, and decides from it which answers are correct.
#pragma once

#include <atomic>
#include <span>

#include "studies/simulation/run/compare.hpp"
#include "studies/teaching/lesson/lesson.hpp"
#include "studies/teaching/playback/playback.hpp"
#include "topologies/structure/structural_analysis.hpp"

namespace nines {

inline constexpr std::uint64_t kLessonRuns = 10'000;

struct LessonStepResult {
  std::map<std::string, double> metrics = {};  ///< keyed by `LessonMetric::name`
  /// Names of the single points of failure, the largest downtime causes, or the components to find.
  std::vector<std::string> weak_point_names = {};
  /// Set if an exercise had no exact solution and was simulated instead.
  std::optional<Estimate> simulated_availability = {};
  bool no_failure_injected = false;  ///< no target could be made to fail, so no answer is correct
  /// Downtime per year with its confidence interval, if the step shows the results of a run.
  std::optional<Estimate> simulated_downtime_s = {};
};

LessonStepResult to_step_result(const Estimates& estimates);
LessonStepResult to_step_result(const Topology& topology,
                                std::span<const StructuralAnalysis> structures);
LessonStepResult to_step_result(const Comparison& comparison);

/// Returns a run without random failures, at the start of `failure`, which it has yet to inject.
std::unique_ptr<Playback> begin_lesson_run(const Topology& topology, const FailureScript& failure);
/// Injects `failure` into such a run, and moves back to the first injection. Returns false if
/// nothing could be injected.
bool inject_script(const FailureScript& failure, Playback& playback);
/// Returns a run into which `failure` was injected, at the time when its effects are over.
std::unique_ptr<Playback> play_script(const Topology& topology, const FailureScript& failure);
/// Returns the metrics of the first service in a run that `play_script` has returned.
LessonStepResult to_step_result(const Playback& playback);

/// Finds the single points of failure of the first `max_services` services.
LessonStepResult compute_spof_result(const LazilyCompiledTopology& topology,
                                     const std::atomic<bool>& cancelled,
                                     std::size_t max_services = SIZE_MAX);
/// Returns the metrics of the least available service: exact if the Markov chain can be solved,
/// else simulated. `weak_point_names` holds the largest cause of downtime, and any tied with it.
LessonStepResult compute_least_available_service_result(const LazilyCompiledTopology& topology,
                                                        const std::atomic<bool>& cancelled);
/// Performs the action of a step without the GUI. The step must not be an exercise.
LessonStepResult compute_step_result(const LessonStep& step, const std::atomic<bool>& cancelled);

std::optional<std::size_t> first_correct_answer(const LessonStep& step,
                                                const LessonStepResult& result);
/// Returns true if `result` makes the given answer correct. Several answers may be correct.
bool is_correct_answer(const LessonStep& step, std::size_t answer_index,
                       const LessonStepResult& result);

}  // namespace nines
