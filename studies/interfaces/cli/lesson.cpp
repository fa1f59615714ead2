// `nines lesson`: dry-runs a lesson, grades homework, and packs a lesson into one file.
#include "studies/interfaces/cli/lesson.hpp"

#include <algorithm>
#include <filesystem>

#include "engine/base/interrupted.hpp"
#include "engine/base/lists.hpp"
#include "engine/base/text.hpp"
#include "engine/platform/terminal.hpp"
#include "studies/interfaces/cli/interruption.hpp"
#include "studies/interfaces/cli/options.hpp"
#include "studies/report/format/output.hpp"
#include "studies/report/format/text.hpp"
#include "studies/report/lesson/grade_table.hpp"
#include "studies/report/lesson/step_text.hpp"
#include "topologies/language/reader.hpp"

namespace nines::cli {
namespace {

struct LessonOptions {
  std::string lesson_path_or_name;
  std::vector<std::string> submitted_files;
  unsigned step_number = 0;  ///< 1-based; 0 if `--step` was not given
  std::string output_path;
  report::OutputOptions output;
};

/// Returns `name` if that file exists, else the path of the bundled lesson with that name or
/// number. An unknown name is returned unchanged.
std::string resolve_lesson_path(const std::string& name) {
  if (std::filesystem::exists(name)) return name;
  for (const std::string& path : bundled_lesson_paths("en")) {
    const std::string stem = std::filesystem::path(path).stem().string();
    if (stem == name || stem.starts_with(name + "-")) return path;
  }
  return name;
}

std::string with_pass_fail_mark(const report::AnsiStyle& style, bool is_good,
                                const std::string& text) {
  return is_good ? style.good("✓") + " " + text : style.bad("✗") + " " + text;
}

std::string format_goals(const report::LessonStepFormatter& step_text, const Grade& grade,
                         const report::AnsiStyle& style) {
  std::string out;
  for (const auto& [text, is_met] : step_text.goal_lines(&grade))
    out += "      " + (is_met ? with_pass_fail_mark(style, *is_met, text) : "- " + text) + "\n";
  return out;
}

/// Prints the question, solution and explanation of a step. Returns false if the step is faulty,
/// e.g. no answer is correct or the initial design already meets all goals.
bool self_check_lesson_step(const LessonStep& step, report::Language language,
                            const report::AnsiStyle& style) {
  const report::LessonStepFormatter step_text(step, language);
  const Grade solution_grade = grade_reference_solution(step, interrupt_flag());
  bool is_good = !solution_grade.result.no_failure_injected &&
                 (solution_grade.is_correct || !step.is_scored());
  std::string out;
  const auto add_line = [&](const char* label, const std::string& text) {
    if (!text.empty())
      out += fmt::format("   {:<12}{}\n", label, report::wrap_text(text, 84, std::string(15, ' ')));
  };
  add_line("question", step.question);
  if (step.action == StepAction::design_exercise) {
    const Grade initial_grade =
        grade_attempt(step, {.design_yaml = step.design->yaml}, interrupt_flag());
    out += "   starting design\n" + format_goals(step_text, initial_grade, style);
    for (const OfferedFix& fix : step.fixes) {
      if (fix.design == step.comparison_or_solution_design) continue;
      const Grade grade = grade_attempt(step, {.design_yaml = fix.design->yaml}, interrupt_flag());
      out += "   " + fix.text + "\n" + format_goals(step_text, grade, style);
    }
    if (step.comparison_or_solution_design)
      out += "   solution\n" + format_goals(step_text, solution_grade, style);
    is_good = !initial_grade.is_correct &&
              (solution_grade.is_correct || !step.comparison_or_solution_design);
    add_line("problem", initial_grade.is_correct ? "the starting design already meets all goals"
                        : is_good                ? ""
                                                 : "the solution misses a goal");
    if (!step.comparison_or_solution_design) {
      add_line("note", step.fixes.empty()
                           ? "the step has no 'solution', so the goals may be impossible to meet"
                           : "no choice is marked 'right', so students cannot view a solution");
    }
  } else {
    if (step.action != StepAction::find_exercise)
      add_line("result", step_text.result_text(solution_grade.result));
    add_line(is_good ? "answer" : "problem",
             is_good                    ? step_text.solution_text(solution_grade.result)
             : is_exercise(step.action) ? "the topology has nothing to find or calculate"
                                        : "none of the answers is correct");
  }
  std::string explanation = step_text.explanation_markdown(solution_grade.result);
  std::ranges::replace(explanation, '\n', ' ');
  add_line("explanation", explanation);
  if (!interrupt_flag()) fmt::print("{}", out);
  return is_good;
}

int self_check_lesson(const Lesson& lesson, const report::OutputOptions& output) {
  const report::AnsiStyle style(output);
  fmt::print("{}\n", style.bold(lesson.title));
  std::vector<std::string> bad_steps;
  for (std::size_t i = 0; i < lesson.steps.size() && !interrupt_flag(); ++i) {
    fmt::print("\n{}. {}\n", i + 1, style.bold(lesson.steps[i].title));
    if (!self_check_lesson_step(lesson.steps[i], report::detect_language(lesson), style))
      bad_steps.push_back(std::to_string(i + 1));
  }
  if (interrupt_flag()) return interrupted_exit_code();
  fmt::print("\n{}\n",
             with_pass_fail_mark(style, bad_steps.empty(),
                                 bad_steps.empty() ? "all steps passed the check"
                                                   : "steps to fix: " + join(bad_steps, ", ")));
  return bad_steps.empty() ? kSuccess : kCheckFailed;
}

/// Returns the index of the design exercise that a submitted topology is graded against.
std::size_t design_exercise_step_index(const Lesson& lesson, unsigned requested_step) {
  std::vector<std::string> step_numbers;
  for (const std::size_t step : design_exercise_steps(lesson))
    step_numbers.push_back(std::to_string(step + 1));
  if (step_numbers.empty())
    throw report::UsageError("the lesson has no design exercise to grade a topology against");
  if (requested_step == 0 && step_numbers.size() == 1) return std::stoul(step_numbers.front()) - 1;
  if (contains(step_numbers, std::to_string(requested_step))) return requested_step - 1;
  throw report::UsageError(
      fmt::format("--step must be the number of a design exercise: {}", join(step_numbers, ", ")));
}

std::string format_step_grade(const LessonStep& step, std::size_t index,
                              const GradedSubmission& submission, const Grade& grade,
                              const report::AnsiStyle& style) {
  const StudentStepAttempt& attempt = submission.homework.attempts[index];
  const report::LessonStepFormatter step_text(step, report::Language::english);
  const std::string answer = step_text.answer_text(attempt, grade);
  const std::string effort = submission.is_topology ? "" : step_text.checks_and_hints_text(attempt);
  const std::string line =
      fmt::format("{}. {}: {}{}", index + 1, step.title,
                  answer.empty() ? "not answered" : without_control_characters(answer),
                  effort.empty() ? "" : " (" + effort + ")");
  return "  " + with_pass_fail_mark(style, earns_point(attempt, grade), line) + "\n" +
         (step.action == StepAction::design_exercise && !answer.empty()
              ? format_goals(step_text, grade, style)
              : "");
}

std::string format_grades(const GradedSubmission& submission, const report::AnsiStyle& style) {
  const Lesson& lesson = *submission.lesson;
  const std::string& name = submission.homework.student_name;
  std::string out = fmt::format(
      "{}{}: {} of {}\n", style.bold(submission.file),
      name.empty() ? "" : " (" + report::truncate_text(without_control_characters(name), 60) + ")",
      submission.score.points, submission.score.max_points);
  for (std::size_t i = 0; i < submission.grades.size(); ++i) {
    const std::optional<Grade>& grade = submission.grades[i];
    if (grade && counts_towards_score(lesson.steps[i], grade))
      out += format_step_grade(lesson.steps[i], i, submission, *grade, style);
  }
  return out;
}

int execute_lesson_check(const Lesson& lesson, const LessonOptions& options) {
  if (options.submitted_files.empty()) {
    if (options.output.csv || options.step_number > 0)
      throw report::UsageError("--csv and --step require files to grade");
    return self_check_lesson(lesson, options.output);
  }
  disable_forced_exit();
  SubmissionGrader grader(lesson, interrupt_flag());
  std::vector<GradedSubmission> submissions;
  int exit_code = kSuccess;
  for (const std::string& file : options.submitted_files) {
    try {
      const GradedSubmission graded =
          is_homework_file(file) ? grader.grade_homework(file)
                                 : grader.grade_topology(file, design_exercise_step_index(
                                                                   lesson, options.step_number));
      if (interrupt_flag()) throw Interrupted();
      if (graded.score.points < graded.score.max_points)
        exit_code = std::max<int>(exit_code, kCheckFailed);
      options.output.csv
          ? submissions.push_back(graded)
          : fmt::print("{}", format_grades(graded, report::AnsiStyle(options.output)));
    } catch (const report::UsageError&) {
      throw;
    } catch (const Interrupted&) {
      exit_code = interrupted_exit_code();
      break;
    } catch (const std::exception& error) {  // keep grading after a damaged file
      const std::string_view message = error.what();
      report::print_stderr("{}{}", message, message.ends_with('\n') ? "" : "\n");
      exit_code = kBadInput;
    }
  }
  // Grades that are redirected to a file go to a spreadsheet.
  const std::string grades = report::grades_csv(submissions);
  report::print_stdout(platform::is_regular_file(stdout)
                           ? report::with_byte_order_mark_unless_ascii(grades)
                           : grades);
  return exit_code;
}

int with_loaded_lesson(const std::string& name, const std::function<int(const Lesson&)>& action) {
  Lesson lesson;
  try {
    lesson = read_lesson(resolve_lesson_path(name));
  } catch (const std::invalid_argument& error) {
    report::print_stderr("{}", error.what());
    return kBadInput;
  }
  return action(lesson);
}

}  // namespace

int validate_lesson(const std::string& file, bool quiet) {
  return with_loaded_lesson(file, [&](const Lesson& lesson) {
    if (!quiet) {
      fmt::print("{}: valid lesson with {}\n", file,
                 report::format_count(lesson.steps.size(), "step"));
    }
    return int{kSuccess};
  });
}

void add_lesson_command(Command& program) {
  auto options = std::make_shared<LessonOptions>();
  Command lesson = program.add_subcommand(
      "lesson", "Test a lesson, grade homework, or pack a lesson into one file");
  lesson.require_subcommand();
  lesson.set_footer("Example:\n  nines lesson check school-lesson.yaml\n");
  add_list_lessons_command(lesson);
  Command check = lesson.add_subcommand(
      "check", "Grade homework or, if no files are given, test each step of the lesson");
  check.set_footer(
      "Examples:\n  nines lesson check school-lesson.yaml\n"
      "  nines lesson check school-lesson.yaml homework/*.yaml --csv\n");
  check
      .add_option("lesson", options->lesson_path_or_name,
                  "Lesson file, or the number of a bundled lesson")
      .required();
  check.add_files("files", options->submitted_files, "Homework files or topologies to grade");
  check
      .add_option("--step", options->step_number,
                  "Step number of the design exercise to grade topologies against")
      .in_range(1U, 1'000'000U);
  check.add_flag("--csv", options->output.csv, "Print the grades as CSV");
  add_color_option(check, options->output);
  check.set_action([options] {
    return with_loaded_lesson(options->lesson_path_or_name, [&](const Lesson& loaded) {
      return execute_lesson_check(loaded, *options);
    });
  });
  Command pack =
      lesson.add_subcommand("pack", "Pack a lesson with its topologies and images into one file");
  pack.set_footer("Example:\n  nines lesson pack school-lesson.yaml --output for-the-class.yaml\n");
  pack.add_option("lesson", options->lesson_path_or_name,
                  "Lesson file, or the number of a bundled lesson")
      .required();
  pack.add_option("--output,-o", options->output_path,
                  "Write the packed lesson to this file. Default: standard output");
  add_force_flag(pack, options->output);
  pack.set_action([options] {
    return with_loaded_lesson(options->lesson_path_or_name, [&](const Lesson& loaded) {
      checked_output(options->output_path, report::kPackedLesson, options->output,
                     input_paths_of(loaded))
          .write(to_self_contained_yaml(loaded));
      return int{kSuccess};
    });
  });
}

}  // namespace nines::cli
