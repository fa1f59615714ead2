#include "studies/report/lesson/sheets.hpp"

namespace nines::report {
namespace {

class LessonSheetBuilder {
 public:
  LessonSheetBuilder(const Lesson& lesson, Language output_language)
      : i18n(output_language), language(output_language), lesson_(lesson) {
    add_paragraph("# " + escape_all_punctuation(lesson.title));
  }

  void add_paragraph(const std::string& paragraph) {
    if (!paragraph.empty()) sheet.markdown += paragraph + "\n\n";
  }
  void add_labelled_paragraph(const std::string& label, const std::string& text) {
    if (!text.empty())
      add_paragraph(fmt::format("**{}:** {}", label, escape_all_punctuation(text)));
  }
  void add_diagram(const std::string& yaml) {
    const std::string name = fmt::format("drawing:{}", sheet.topology_yaml_by_image_name.size());
    sheet.topology_yaml_by_image_name[name] = yaml;
    add_paragraph(fmt::format("![{}]({})", i18n("The design"), name));
  }
  void add_goals(const LessonStep& step, const Grade* grade) {
    std::string list;
    for (const auto& [text, is_met] : LessonStepFormatter(step, language).goal_lines(grade)) {
      list += fmt::format("{} {}  \n",
                          !is_met   ? "–"
                          : *is_met ? "✓"
                                    : "✗",
                          escape_all_punctuation(text));
    }
    add_paragraph(list);
  }
  void add_introduction() {
    add_paragraph(escape_all_punctuation(lesson_.description));
    add_labelled_paragraph(i18n("Author"), lesson_.author);
  }
  /// Adds what students see before they answer: title, text, diagrams, question, choices and goals.
  void add_task(std::size_t step_index) {
    const LessonStep& step = lesson_.steps[step_index];
    add_paragraph(fmt::format("## {}\\. {}", step_index + 1, escape_all_punctuation(step.title)));
    add_paragraph(step.text);
    // The design of a repeated failure is the solution.
    if (step.design && !step.design_before_fix &&
        (step_index == 0 || step.design != lesson_.steps[step_index - 1].design))
      add_diagram(step.design->yaml);
    if (step.action == StepAction::compare) {
      add_paragraph(i18n("Compared with:"));
      add_diagram(step.comparison_or_solution_design->yaml);
    }
    if (!step.question.empty()) add_paragraph("**" + escape_all_punctuation(step.question) + "**");
    std::string answers;
    for (const LessonStep::Answer& answer : step.answers)
      answers += "□ " + escape_all_punctuation(answer.text) + "  \n";
    for (const OfferedFix& fix : step.fixes)
      answers += "□ " + escape_all_punctuation(fix.text) + "  \n";
    add_paragraph(answers);
    add_goals(step, nullptr);
  }

  Localiser i18n;
  Language language;
  LessonSheet sheet;

 private:
  const Lesson& lesson_;
};

}  // namespace

LessonSheet make_handout(const Lesson& lesson, Language language) {
  LessonSheetBuilder out(lesson, language);
  const std::string blank(48, '_');
  out.add_introduction();
  out.add_labelled_paragraph(out.i18n("Name"), blank);
  for (std::size_t i = 0; i < lesson.steps.size(); ++i) {
    out.add_task(i);
    const StepAction action = lesson.steps[i].action;
    if (action == StepAction::none) continue;
    out.add_labelled_paragraph(is_exercise(action) ? out.i18n("Answer") : out.i18n("Result"),
                               blank);
  }
  return out.sheet;
}

LessonSheet make_teacher_notes(const Lesson& lesson, Language language,
                               const std::atomic<bool>& cancelled) {
  LessonSheetBuilder out(lesson, language);
  const Localiser& i18n = out.i18n;
  out.add_paragraph(i18n("**Notes for the teacher**"));
  out.add_introduction();
  for (std::size_t i = 0; i < lesson.steps.size() && !cancelled; ++i) {
    const LessonStep& step = lesson.steps[i];
    const LessonStepFormatter texts(step, language);
    out.add_task(i);
    for (std::size_t h = 0; h < step.hints.size(); ++h)
      out.add_paragraph(i18n("**Hint {}:** {}", h + 1, step.hints[h]));
    const Grade solution_grade = grade_reference_solution(step, cancelled);
    if (step.action == StepAction::design_exercise) {
      out.add_paragraph(step.comparison_or_solution_design ? i18n("**A solution:**")
                                                           : i18n("**Starting design:**"));
      if (step.comparison_or_solution_design)
        out.add_diagram(step.comparison_or_solution_design->yaml);
      out.add_goals(step, &solution_grade);
    } else if (step.is_scored()) {
      out.add_labelled_paragraph(
          i18n("Correct answer"),
          solution_grade.is_correct ? texts.solution_text(solution_grade.result) : i18n("none"));
    }
    if (step.action != StepAction::find_exercise)
      out.add_labelled_paragraph(i18n("Result"), texts.result_text(solution_grade.result));
    out.add_paragraph(texts.explanation_markdown(solution_grade.result));
  }
  return out.sheet;
}

LessonSheet make_score_sheet(const Lesson& lesson, const HomeworkSubmission& homework,
                             const StepGrades& grades, Language language) {
  LessonSheetBuilder out(lesson, language);
  const Localiser& i18n = out.i18n;
  const Score score = compute_score(lesson, homework, grades);
  out.add_paragraph(
      "## " +
      (homework.student_name.empty() ? "" : escape_all_punctuation(homework.student_name) + ": ") +
      i18n("{} of {} correct", score.points, score.max_points));
  for (std::size_t i = 0; i < lesson.steps.size(); ++i) {
    const LessonStep& step = lesson.steps[i];
    const StudentStepAttempt& attempt = homework.attempts[i];
    const std::optional<Grade>& grade = grades[i];
    if (!step.is_scored()) continue;
    const LessonStepFormatter texts(step, language);
    const char* const mark = earns_point(attempt, grade)                  ? "✓"
                             : counts_towards_score(step, grade) && grade ? "✗"
                                                                          : "–";
    out.add_paragraph(
        fmt::format("### {} {}\\. {}", mark, i + 1, escape_all_punctuation(step.title)));
    out.add_labelled_paragraph(i18n("Question"), step.question);
    out.add_goals(step, grade ? &*grade : nullptr);
    const std::string answer = grade ? texts.answer_text(attempt, *grade) : "";
    const std::string effort = texts.checks_and_hints_text(attempt);
    out.add_labelled_paragraph(i18n("Answer"), (answer.empty() ? i18n("not answered") : answer) +
                                                   (effort.empty() ? "" : " (" + effort + ")"));
    if (!attempt.design_yaml.empty()) out.add_diagram(attempt.design_yaml);
    // Do not reveal the solution of an exercise that the student has not solved.
    if (!grade || (is_exercise(step.action) && !grade->is_correct)) continue;
    if (!grade->is_correct) {
      out.add_labelled_paragraph(i18n("Correct answer"), texts.solution_text(grade->result));
    }
    if (step.action != StepAction::find_exercise)
      out.add_labelled_paragraph(i18n("Result"), texts.result_text(grade->result));
    out.add_paragraph(texts.explanation_markdown(grade->result));
  }
  return out.sheet;
}

}  // namespace nines::report
