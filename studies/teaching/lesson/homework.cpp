#include "studies/teaching/lesson/homework.hpp"

#include <stdexcept>

#include <fmt/format.h>

#include "engine/base/hash.hpp"
#include "engine/base/lists.hpp"
#include "engine/base/text.hpp"
#include "studies/teaching/lesson/files.hpp"
#include "topologies/language/check.hpp"
#include "topologies/language/reader.hpp"

namespace nines {
namespace {

const MapSchema& homework_schema() {
  static const MapSchema schema{
      "homework",
      "A student's answers to a lesson.",
      {language_version_key("nines-homework", "Version of the homework file format: 1."),
       parameter("lesson", ValueType::text, "Title of the lesson.").required(),
       parameter("tasks", ValueType::text, "Hash of the lesson's tasks.").required(),
       parameter("name", ValueType::text, "Name of the student."),
       list_of(
           "steps",
           std::make_shared<MapSchema>(MapSchema{
               "step",
               "The student's answer to one step.",
               {count("step", 1e6, "", "", "Number of the step.").required(),
                count("answer", 1e6, "", "", "Number of the chosen answer."),
                parameter("design", ValueType::text, "YAML of the submitted topology."),
                names("found",
                      {NameKind::component, NameKind::link, NameKind::domain, NameKind::group},
                      "Selected components."),
                parameter("typed", ValueType::text, "Value that the student entered."),
                parameter("checks", ValueType::count, "Number of times the answer was checked."),
                parameter("hints", ValueType::count, "Number of hints shown."),
                boolean("saw_solution",
                        "Whether the student viewed the solution before solving the step.")}}),
           "Steps that the student attempted.")}};
  return schema;
}

/// Returns a hash of the lesson's tasks. Translations and edits to texts or goals do not change it.
std::string hash_tasks(const Lesson& lesson) {
  const auto format_answer = [](const LessonStep::Answer& a) {
    return fmt::format("{} {} {} {}", a.is_declared_correct, a.spof_name, a.lower_bound,
                       a.upper_bound);
  };
  const auto format_task = [&](const LessonStep& step) {
    return fmt::format("{} {} {} {}", static_cast<int>(step.action),
                       step.design ? step.design->file_name : "", step.grading_metric,
                       join(step.answers, ",", format_answer));
  };
  return fmt::format("{:016x}", stable_hash(join(lesson.steps, ";", format_task)));
}

std::optional<std::string> top_level_text(const std::string& path, const char* key) {
  Diagnostics ignored;
  const YamlValue root = parse_yaml(read_source_file(path), ignored);
  const YamlValue* const value = root.find(key);
  return value == nullptr ? std::nullopt : std::optional(value->text);
}

StudentStepAttempt read_attempt(const Settings& s) {
  const auto count_at = [&](const char* key) {
    return static_cast<std::size_t>(s.number_or(key, 0));
  };
  StudentStepAttempt attempt{.design_yaml = s.has("design") ? s.text("design") : "",
                             .entered_answer_text = s.has("typed") ? s.text("typed") : "",
                             .submission_count = count_at("checks"),
                             .hints_shown = count_at("hints"),
                             .saw_solution = s.boolean("saw_solution")};
  if (s.has("answer")) attempt.answer_index = count_at("answer") - 1;
  for (const LocatedName& selected : s.names("found"))
    attempt.selected_names.push_back(selected.name);
  return attempt;
}

}  // namespace

std::string format_homework(const Lesson& lesson, const HomeworkSubmission& homework) {
  std::string text = fmt::format("nines-homework: 1\nlesson: {}\ntasks: \"{}\"\nname: {}\n",
                                 double_quoted(lesson.title), hash_tasks(lesson),
                                 double_quoted(homework.student_name));
  std::string steps;
  for (std::size_t i = 0; i < homework.attempts.size(); ++i) {
    const StudentStepAttempt& a = homework.attempts[i];
    if (a.is_empty()) continue;
    steps += fmt::format("  - step: {}\n", i + 1);
    if (a.answer_index) steps += fmt::format("    answer: {}\n", *a.answer_index + 1);
    if (!a.answer_index)
      steps += fmt::format("    checks: {}\n    hints: {}\n", a.submission_count, a.hints_shown);
    if (a.saw_solution) steps += "    saw_solution: true\n";
    if (!a.entered_answer_text.empty())
      steps += fmt::format("    typed: {}\n", double_quoted(a.entered_answer_text));
    if (!a.selected_names.empty())
      steps += fmt::format("    found: [{}]\n", join(a.selected_names, ", ", double_quoted));
    if (!a.design_yaml.empty()) steps += "    design: " + format_yaml_block(a.design_yaml, 4);
  }
  return steps.empty() ? text : text + "steps:\n" + steps;
}

bool is_homework_file(const std::string& path) { return has_top_level_key(path, "nines-homework"); }

bool is_homework_of(const Lesson& lesson, const std::string& path) {
  return top_level_text(path, "lesson") == lesson.title;
}

bool has_tasks_of(const Lesson& lesson, const std::string& path) {
  return top_level_text(path, "tasks") == hash_tasks(lesson);
}

HomeworkSubmission read_homework(const Lesson& lesson, const std::string& path) {
  const SourceText source = read_source_file(path);
  Diagnostics diagnostics;
  const YamlValue root = parse_yaml(source, diagnostics);
  Settings s;
  if (diagnostics.empty())
    s = SchemaChecker(diagnostics, {}).check_map(root, homework_schema(), "homework");
  if (diagnostics.empty() && s.text("tasks") != hash_tasks(lesson)) {
    diagnostics.add_error(
        s.at("lesson").value_span,
        Message("this homework does not match the steps or answers of lesson '{}'", lesson.title));
  }
  HomeworkSubmission homework{s.has("name") ? s.text("name") : "",
                              std::vector<StudentStepAttempt>(lesson.steps.size())};
  for (const TableEntry& entry : s.table("steps")) {
    if (!diagnostics.empty()) break;
    const auto step = static_cast<std::size_t>(entry.settings.number("step")) - 1;
    const StudentStepAttempt attempt = read_attempt(entry.settings);
    if (step < lesson.steps.size() &&
        (!attempt.answer_index || *attempt.answer_index < lesson.steps[step].answers.size())) {
      homework.attempts[step] = attempt;
    } else {
      diagnostics.add_error(entry.settings.at("step").value_span,
                            "the lesson has no such step or answer");
    }
  }
  if (!diagnostics.empty())
    throw std::invalid_argument(format_diagnostics(diagnostics.sorted(), source));
  return homework;
}

}  // namespace nines
