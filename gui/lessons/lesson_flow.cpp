#include "gui/lessons/lesson_flow.hpp"

#include <utility>

#include "engine/base/lists.hpp"
#include "gui/style/formatting.hpp"

namespace nines::gui {

namespace {

DesignChoice choice_of(const LazilyCompiledTopologyPtr& design) {
  return {[name = to_qstring(design->name)] { return name; }, design};
}

}  // namespace

LessonFlow::LessonFlow(ControlledWidgets widgets, QObject* parent)
    : QObject(parent), widgets_(std::move(widgets)) {
  ExerciseBox* const exercise = &widgets_.lesson.exercise_box();
  connect(&widgets_.lesson, &LessonPanel::step_started, this, &LessonFlow::begin_step);
  connect(&widgets_.lesson, &LessonPanel::step_action_requested, this,
          &LessonFlow::begin_step_action);
  connect(exercise, &ExerciseBox::solution_requested, this, &LessonFlow::reveal_solution);
  connect(&widgets_.lesson, &LessonPanel::lesson_closed, this, [this] {
    running_step_action_ = StepAction::none;
    grading_task_.cancel();
    widgets_.results.show_only_blocks({});
  });
  connect(exercise, &ExerciseBox::check_requested, this, &LessonFlow::check_exercise);
  connect(&grading_task_, &BackgroundTask::running_changed, exercise,
          &ExerciseBox::set_grading_in_progress);
  connect(&grading_task_, &BackgroundTask::failed, this, &LessonFlow::status_message);
  connect(&widgets_.document, &Document::changed, &widgets_.lesson,
          [this] { on_design_changed(); });
  // Track file opening, so that the opened text is not stored as the student's exercise design.
  connect(&widgets_.document, &Document::about_to_open, &widgets_.lesson,
          [this] { is_opening_document_ = true; });
  connect(&widgets_.document, &Document::opened, &widgets_.lesson,
          [this] { is_opening_document_ = false; });
  connect(&widgets_.playback, &PlaybackPanel::scenario_finished, this, [this] {
    if (running_step_action_ == StepAction::inject_failures)
      finish_step_action(simulate_injected_failures(widgets_.lesson.step(), 0));
  });
  connect(&widgets_.results, &ResultsPage::finished, this, [this] {
    if (running_step_action_ == StepAction::simulate) {
      finish_step_action(
          to_step_result(widgets_.results.result_without_symmetry_averaging()->estimates));
    }
  });
  connect(&widgets_.compare, &ComparePage::finished, this, [this] {
    if (running_step_action_ == StepAction::compare)
      finish_step_action(to_step_result(*widgets_.compare.comparison()));
  });
  connect(&widgets_.results.cut_sets(), &CutSetView::finished, this, [this] {
    if (running_step_action_ == StepAction::show_spofs) {
      finish_step_action(
          to_step_result(widgets_.document.displayed_topology(),
                         first_n(widgets_.results.cut_sets().result()->services, 1)));
    }
  });
}

void LessonFlow::finish_step_action(const LessonStepResult& result) {
  if (std::exchange(running_step_action_, StepAction::none) == widgets_.lesson.step().action)
    widgets_.lesson.grade_answer_against_result(result);
}

void LessonFlow::open_design(const std::string& design) {
  is_opening_lesson_design_ = true;
  widgets_.open_design(to_qstring(design), to_qstring(widgets_.lesson.step().design->file_name));
  is_opening_lesson_design_ = false;
  widgets_.scene.label_links();
}

void LessonFlow::begin_step() {
  running_step_action_ = StepAction::none;
  grading_task_.cancel();
  widgets_.results.job().stop_with_partial_result();
  LessonProgress& progress = widgets_.lesson.progress();
  widgets_.results.show_only_blocks(progress.current_step().shown_result_blocks);
  const std::string& draft = progress.edited_yaml_by_step[progress.step_index];
  if (progress.current_step().design)
    open_design(draft.empty() ? progress.current_step().design->yaml : draft);
}

void LessonFlow::on_design_changed() {
  if (is_opening_lesson_design_ || !widgets_.lesson.is_active() ||
      widgets_.lesson.step().action != StepAction::design_exercise)
    return;
  LessonProgress& progress = widgets_.lesson.progress();
  if (!is_opening_document_) {
    progress.edited_yaml_by_step[progress.step_index] = widgets_.document.text();
    progress.all_attempts_saved = false;
  }
  grading_task_.cancel();
  widgets_.scene.label_links();
  widgets_.lesson.clear_grade();
}

void LessonFlow::check_exercise() {
  const LessonStep& step = widgets_.lesson.step();
  StudentStepAttempt attempt;
  if (step.action == StepAction::design_exercise) attempt.design_yaml = widgets_.document.text();
  if (step.action == StepAction::calculation_exercise)
    attempt.entered_answer_text = widgets_.lesson.exercise_box().typed_answer();
  for (const QString& name :
       step.action == StepAction::find_exercise ? widgets_.scene.selected_names() : QStringList())
    attempt.selected_names.push_back(to_utf8(name));
  grading_task_.start([this, step, attempt,
                       previous_grade = widgets_.lesson.progress().current_grade()](
                          const std::atomic<bool>& cancelled) {
    return BackgroundTask::Completion(
        [this, attempt,
         grade =
             grade_attempt(step, attempt, cancelled, previous_grade ? &*previous_grade : nullptr)] {
          widgets_.lesson.record_attempt(attempt, grade);
        });
  });
}

void LessonFlow::reveal_solution() {
  grading_task_.start([this, step = widgets_.lesson.step()](const std::atomic<bool>& cancelled) {
    return BackgroundTask::Completion(
        [this, step, solution = grade_reference_solution(step, cancelled)] {
          if (step.action == StepAction::design_exercise)
            open_design(step.comparison_or_solution_design->yaml);
          QStringList culprits;
          for (const std::string& name : solution.result.weak_point_names)
            culprits << to_qstring(name);
          if (step.action == StepAction::find_exercise) widgets_.scene.select(culprits);
          widgets_.lesson.show_solution(solution);
        });
  });
}

void LessonFlow::begin_step_action() {
  const LessonStep& step = widgets_.lesson.step();
  running_step_action_ = StepAction::none;
  // Restore the step's design if the user has edited it.
  if (widgets_.document.text() != step.design->yaml) open_design(step.design->yaml);
  Q_EMIT show_page_for_action_requested(step.action);
  switch (step.action) {
    case StepAction::simulate:
      widgets_.results.start_simulation_of_exactly(kLessonRuns);
      if (widgets_.results.job().state() != SimulationJob::State::idle)
        running_step_action_ = step.action;
      return;
    case StepAction::show_spofs:
      running_step_action_ = step.action;
      widgets_.results.show_view(ResultsPage::View::spofs);
      widgets_.results.cut_sets().analyse(widgets_.document.validated_topology());
      if (!widgets_.results.cut_sets().is_running()) Q_EMIT widgets_.results.cut_sets().finished();
      return;
    case StepAction::inject_failures:
      running_step_action_ = step.action;
      widgets_.playback.play_injected_failures(
          [&](Playback& playback) { inject_step_failures(step, playback); });
      return;
    case StepAction::compare:
      running_step_action_ = step.action;
      widgets_.compare.compare_pair(choice_of(step.design->topology),
                                    choice_of(step.comparison_or_solution_design->topology));
      return;
    default:
      return;
  }
}

}  // namespace nines::gui
