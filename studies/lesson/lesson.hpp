// Lessons for a class: predict, watch, explain, and exercises. Each is a text file that a teacher
// can write.
#pragma once

#include <cstdint>
#include <limits>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "topologies/loading/prepared.hpp"

namespace nines {

/// What happens in a step.
enum class Deed : std::uint8_t {
  none,
  run,        ///< the topology is simulated
  points,     ///< its single points of failure are lit up
  fail,       ///< it is played back, and `parts` fail
  compare,    ///< it is simulated beside `other`
  design,     ///< exercise: the class changes it until it meets `goals`
  find,       ///< exercise: the class selects its fault
  calculate,  ///< exercise: the class types one of its figures
};
inline bool is_exercise(Deed deed) { return deed >= Deed::design; }

struct LessonDesign {
  std::string name;           ///< of its file: "school.yaml"
  std::string text;           ///< it names no other file
  PreparedPtr topology = {};  ///< null: the text has errors, and can only be looked at
};
using LessonDesignPtr = std::shared_ptr<const LessonDesign>;

/// A key to which the class may give another value.
struct FreeKey {
  std::string key;
  std::string range = {};  ///< as it is written; empty: any value
  double low = 0.0;        ///< in SI units; of a distribution its mean counts
  double high = std::numeric_limits<double>::infinity();
};

struct DesignGoals {
  std::optional<double> availability;  ///< at least
  std::optional<double> most_parts;
  std::optional<double> most_points;
  std::optional<double> budget;  ///< for all purchases
  std::vector<FreeKey> may_change;
};

inline constexpr const char* kFindPoints = "single_points";
inline constexpr const char* kFindCause = "largest_cause";

struct LessonStep {
  struct Answer {
    std::string text;
    bool right = false;      ///< whatever is seen
    std::string point = {};  ///< right if this component is a single point of failure
    double from = -std::numeric_limits<double>::infinity();
    double below = std::numeric_limits<double>::infinity();
  };
  std::string title;
  std::string text;  ///< Markdown, as the explanation and the hints
  std::string question;
  std::vector<Answer> answers;
  /// The figure that decides, or that is calculated; kFindPoints; kFindCause. Empty: the file says
  /// which answer is right, or which `parts` are the fault.
  std::string judged_by;
  Deed deed = Deed::none;
  LessonDesignPtr design;          ///< on the canvas; null: nothing yet
  LessonDesignPtr other;           ///< to compare with; of an exercise its solution
  std::vector<std::string> parts;  ///< that fail, in this order; or that are to be found
  double apart_s = 0.0;            ///< from one failure to the next
  DesignGoals goals;
  std::vector<std::string> hints;
  std::string explanation;  ///< after the deed

  bool is_scored() const { return !answers.empty() || is_exercise(deed); }
};

struct Lesson {
  std::string path;
  std::string text;  ///< of the file
  std::string title;
  std::string about;
  std::string author;
  std::vector<LessonStep> steps;
  std::map<std::string, std::string> pictures;  ///< as data URLs, by their names in the texts
  /// Topologies and pictures that are inside the file or beside it, by name.
  std::map<std::string, std::string> files;
};

/// Throws std::invalid_argument, with each problem at its line, if something is wrong; and
/// std::runtime_error if the file cannot be read.
Lesson read_lesson(const std::string& path);
/// Title, about and author alone: nothing is checked, and no topology is loaded.
Lesson read_lesson_head(const std::string& path);
/// Whether a file is a lesson rather than a topology.
bool is_lesson(const std::string& path);

/// The paths of the lessons that come with nines, in their order. `language`: "en" or "ko".
std::vector<std::string> lesson_paths(const std::string& language);

/// The text of the lesson with its topologies and pictures inside. Throws std::invalid_argument if
/// that is too large to be read again.
std::string packed(const Lesson& lesson);

}  // namespace nines
