#include "studies/lesson/homework.hpp"

#include <stdexcept>

#include <fmt/format.h>

#include "engine/base/hash.hpp"
#include "engine/base/lists.hpp"
#include "engine/base/text.hpp"
#include "studies/lesson/files.hpp"
#include "topologies/language/check.hpp"
#include "topologies/language/reader.hpp"

namespace nines {
namespace {

const Record& homework_record() {
  static const Record record{
      "homework",
      "What a pupil has done in a lesson.",
      {language_version("nines-homework", "Version of the language of homework: 1."),
       parameter("lesson", Type::text, "Title of the lesson.").needed(),
       parameter("tasks", Type::text, "Hash of the tasks of the lesson.").needed(),
       parameter("name", Type::text, "Name of the pupil."),
       list_of("steps",
               std::make_shared<Record>(Record{
                   "step",
                   "What was done in one step.",
                   {count("step", 1e6, "", "", "Number of the step.").needed(),
                    count("answer", 1e6, "", "", "Number of the answer that was chosen."),
                    parameter("design", Type::text, "Text of the topology that was checked."),
                    names("found", "component, link, domain or group", "Parts that were selected."),
                    parameter("typed", Type::text, "Figure that was typed."),
                    parameter("checks", Type::count, "Number of checks."),
                    parameter("hints", Type::count, "Number of hints that were shown."),
                    truth("saw_solution", "Whether the solution was shown first.")}}),
               "Steps in which something was done.")}};
  return record;
}

/// The same for a lesson and its translation, and after a teacher has mended a text or a goal.
std::string tasks_of(const Lesson& lesson) {
  const auto answer = [](const LessonStep::Answer& a) {
    return fmt::format("{} {} {} {}", a.right, a.point, a.from, a.below);
  };
  const auto task = [&](const LessonStep& step) {
    return fmt::format("{} {} {} {}", static_cast<int>(step.deed),
                       step.design ? step.design->name : "", step.judged_by,
                       joined(step.answers, ",", answer));
  };
  return fmt::format("{:016x}", stable_hash(joined(lesson.steps, ";", task)));
}

Attempt attempt_in(const Settings& s) {
  const auto whole = [&](const char* key) { return static_cast<std::size_t>(s.number_or(key, 0)); };
  Attempt attempt{.design = s.has("design") ? s.text("design") : "",
                  .typed = s.has("typed") ? s.text("typed") : "",
                  .checks = whole("checks"),
                  .hints = whole("hints"),
                  .saw_solution = s.truth("saw_solution")};
  if (s.has("answer")) attempt.answer = whole("answer") - 1;
  for (const NamedAt& part : s.names("found")) attempt.found.push_back(part.name);
  return attempt;
}

}  // namespace

std::string homework_text(const Lesson& lesson, const Homework& homework) {
  std::string text =
      fmt::format("nines-homework: 1\nlesson: {}\ntasks: \"{}\"\nname: {}\n",
                  in_quotes(lesson.title), tasks_of(lesson), in_quotes(homework.name));
  std::string steps;
  for (std::size_t i = 0; i < homework.attempts.size(); ++i) {
    const Attempt& a = homework.attempts[i];
    if (a.is_empty()) continue;
    steps += fmt::format("  - step: {}\n", i + 1);
    if (a.answer) steps += fmt::format("    answer: {}\n", *a.answer + 1);
    if (!a.answer) steps += fmt::format("    checks: {}\n    hints: {}\n", a.checks, a.hints);
    if (a.saw_solution) steps += "    saw_solution: true\n";
    if (!a.typed.empty()) steps += fmt::format("    typed: {}\n", in_quotes(a.typed));
    if (!a.found.empty())
      steps += fmt::format("    found: [{}]\n", joined(a.found, ", ", in_quotes));
    if (!a.design.empty()) steps += "    design: " + yaml_block(a.design, 4);
  }
  return steps.empty() ? text : text + "steps:\n" + steps;
}

bool is_homework(const std::string& path) { return has_first_key(path, "nines-homework"); }

Homework read_homework(const Lesson& lesson, const std::string& path) {
  const Source source = source_of_file(path);
  Diagnostics diagnostics;
  const Node root = read_document(source, diagnostics);
  Settings s;
  if (diagnostics.empty()) s = Checker(diagnostics, {}).record(root, homework_record(), "homework");
  if (diagnostics.empty() && s.text("tasks") != tasks_of(lesson)) {
    diagnostics.add(
        s.at("lesson").place,
        fmt::format("this is homework for a lesson with other steps or answers than '{}'",
                    lesson.title));
  }
  Homework homework{s.has("name") ? s.text("name") : "", std::vector<Attempt>(lesson.steps.size())};
  for (const Entry& entry : s.table("steps")) {
    if (!diagnostics.empty()) break;
    const auto step = static_cast<std::size_t>(entry.settings.number("step")) - 1;
    const Attempt attempt = attempt_in(entry.settings);
    if (step < lesson.steps.size() &&
        (!attempt.answer || *attempt.answer < lesson.steps[step].answers.size())) {
      homework.attempts[step] = attempt;
    } else {
      diagnostics.add(entry.settings.at("step").place, "the lesson has no such step or answer");
    }
  }
  if (!diagnostics.empty()) throw std::invalid_argument(render(diagnostics.sorted(), source));
  return homework;
}

}  // namespace nines
