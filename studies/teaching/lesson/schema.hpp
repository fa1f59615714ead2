// The schema of lesson files, and the metrics that a step can show.
#pragma once

#include <span>
#include <string>
#include <vector>

#include "models/declarations/declaration.hpp"
#include "studies/teaching/lesson/lesson.hpp"

namespace nines {

const MapSchema& lesson_schema();
/// Returns the YAML key that selects `action` in a step.
const char* action_yaml_key(StepAction action);
/// Returns the names that a step can list under `show`.
/// `causes` and `failure_modes` split the downtime by cause and by trigger, and `incident_phases`
/// (which needs a crew) into detection, waiting and repair. The other two are histograms.
const std::vector<std::string>& result_block_names();

/// A result of a step, which an explanation can insert as {name}.
struct LessonMetric {
  /// A `text` metric is only displayed: it cannot be used to grade an answer.
  enum class Unit : std::uint8_t { number, duration, fraction, text };
  const char* name;
  Unit unit;
  std::vector<StepAction> producing_actions;  ///< the step actions that produce this metric
};
std::span<const LessonMetric> lesson_metrics();
/// Returns null if no metric has this name.
const LessonMetric* find_lesson_metric(const std::string& name);

}  // namespace nines
