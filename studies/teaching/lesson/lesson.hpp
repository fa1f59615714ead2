// Lessons: YAML files in which a teacher sets out questions, demonstrations and exercises.
//
// This folder reads and grades lessons. Start with the types here; read_lesson.cpp builds them,
// step_result.hpp computes what a step shows, and grading.hpp grades a student's attempt.
#pragma once

#include <cstdint>
#include <limits>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "models/compiled/cause.hpp"
#include "topologies/loading/lazily_compiled.hpp"

namespace nines {

/// The demonstration or exercise of a step. `is_exercise` relies on the order of the values.
enum class StepAction : std::uint8_t {
  none,
  simulate,
  show_spofs,            ///< highlight the single points of failure (SPOFs)
  inject_failures,       ///< the student breaks the design, and watches the effects
  compare,               ///< simulate two designs side by side
  design_exercise,       ///< the student edits the topology until it meets `goals`
  find_exercise,         ///< the student selects the weak points of the topology
  calculation_exercise,  ///< the student calculates a metric and types it in
};
inline bool is_exercise(StepAction action) { return action >= StepAction::design_exercise; }

struct LessonTopology {
  std::string file_name;
  std::string yaml;  ///< self-contained: refers to no other file
  /// Null if the YAML has errors; it can then only be displayed.
  LazilyCompiledTopologyPtr topology = {};
};
using LessonTopologyPtr = std::shared_ptr<const LessonTopology>;

/// A topology key whose value the student may change in a design exercise.
struct EditableKey {
  std::string key;
  std::string range_text = {};  ///< as written, such as "4h..24h"; empty: any value
  double min_value = 0.0;       ///< in SI units; a distribution is compared by its mean
  double max_value = std::numeric_limits<double>::infinity();
};

struct DesignGoals {
  std::optional<double> min_availability;
  std::optional<double> max_components;
  std::optional<double> max_spofs;
  std::optional<double> budget;  ///< limit on the sum of all purchase prices
  std::vector<EditableKey> editable_keys;
  std::map<std::string, double> failure_limits = {};  ///< by metric, in the step's `failure`
};

/// One of the changes among which the student chooses in a design exercise.
struct OfferedFix {
  std::string text;
  LessonTopologyPtr design;
};

/// The failures, surges and deployments that a step injects, one after another.
struct FailureScript {
  std::vector<Cause> causes = {};  ///< as for `Playback::inject`
  double start_s = 60.0;
  double interval_s = 0.0;
  bool operator==(const FailureScript&) const = default;
};

inline constexpr const char* kFindSpofs = "single_points";
inline constexpr const char* kFindLargestCause = "largest_cause";

struct LessonStep {
  struct Answer {
    std::string text;
    bool is_declared_correct = false;  ///< `right: true`; ignored if an earlier answer is correct
    std::string spof_name = {};        ///< correct if this component is a single point of failure
    // The answer is correct if lower_bound <= the step's `grading_metric` < upper_bound.
    double lower_bound = -std::numeric_limits<double>::infinity();
    double upper_bound = std::numeric_limits<double>::infinity();
  };
  std::string title;
  std::string text;  ///< Markdown, like `explanation` and `hints`
  std::string question;
  std::vector<Answer> answers;
  /// The metric that decides the correct answer or that the student calculates, or `kFindSpofs` or
  /// `kFindLargestCause`. Empty if the answers or the listed components define what is correct.
  std::string grading_metric;
  StepAction action = StepAction::none;
  LessonTopologyPtr design;  ///< the topology on the canvas; null if no step has named one yet
  LessonTopologyPtr
      comparison_or_solution_design;  ///< null unless the step compares or has a solution
  std::vector<std::string> components_to_find;
  /// In a design exercise, and in a step that breaks its result again: the latest one before it.
  FailureScript failure;
  LessonTopologyPtr
      design_before_fix;  ///< set if the step repeats `failure`: where it first struck
  std::vector<OfferedFix> fixes;
  /// Blocks of the results that a simulating step shows, from `result_block_names`; empty: all.
  std::vector<std::string> shown_result_blocks;
  DesignGoals goals;
  std::vector<std::string> hints;
  std::string explanation;  ///< shown after the demonstration or exercise

  bool is_scored() const { return !answers.empty() || is_exercise(action); }
};

struct Lesson {
  std::string path;
  std::string source_text;
  std::string title;
  std::string description;
  std::string author;
  std::vector<LessonStep> steps;
  std::map<std::string, std::string> image_data_urls;  ///< data URLs, by their name in the Markdown
  /// Contents, by name, of the topologies and images that are embedded or in the lesson's folder.
  std::map<std::string, std::string> file_contents_by_name;
};

/// Reads and validates a lesson. Throws std::invalid_argument with all errors and their lines, or
/// std::runtime_error if the file cannot be read.
Lesson read_lesson(const std::string& path);
/// Reads only the title, description and author. Validates nothing and loads no topology.
Lesson read_lesson_metadata(const std::string& path);
bool is_lesson_file(const std::string& path);
/// Returns the paths of the lesson, and of the topologies and images that it names.
std::vector<std::string> input_paths_of(const Lesson& lesson);

/// Returns the paths of the lessons shipped with nines, by number. `language` is "en" or "ko".
std::vector<std::string> bundled_lesson_paths(const std::string& language);

/// Returns the editions of a bundled lesson that earlier releases shipped, for which students may
/// have homework. Any other lesson has none.
std::vector<std::string> earlier_edition_paths(const std::string& lesson_path);

/// Returns the lesson's YAML with its topologies and images embedded under `files`. Throws
/// std::invalid_argument if the result would be too large to read back.
std::string to_self_contained_yaml(const Lesson& lesson);

}  // namespace nines
