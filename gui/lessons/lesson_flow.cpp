#include "gui/lessons/lesson_flow.hpp"

#include <utility>

#include "engine/base/lists.hpp"
#include "gui/style/formatting.hpp"

namespace nines::gui {

namespace {

using FailureStage = LessonPanel::FailureStage;

constexpr int kHelpDelay_ms = 15'000;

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
  connect(&grading_task_, &BackgroundTask::running_changed, &widgets_.lesson,
          &LessonPanel::set_grading_in_progress);
  connect(exercise, &ExerciseBox::fix_chosen, this, &LessonFlow::choose_fix);
  // The chart must show the failure that the explanation describes.
  widgets_.break_it_input.is_locked = [this] {
    return running_step_action_ == StepAction::inject_failures;
  };
  help_timer_.setSingleShot(true);
  help_timer_.setInterval(kHelpDelay_ms);
  connect(&help_timer_, &QTimer::timeout, this, [this] {
    if (widgets_.lesson.is_active() &&
        widgets_.lesson.failure_stage() == FailureStage::awaits_click)
      widgets_.lesson.set_failure_stage(FailureStage::awaits_button);
  });
  // Without its run, a step has nothing to click, so its button must start one.
  connect(&widgets_.break_it, &BreakIt::active_changed, this, [this](bool is_active) {
    if (!is_active && widgets_.lesson.is_active() &&
        widgets_.lesson.failure_stage() == FailureStage::awaits_click)
      widgets_.lesson.set_failure_stage(FailureStage::awaits_button);
  });
  connect(&grading_task_, &BackgroundTask::failed, this, &LessonFlow::status_message);
  connect(&widgets_.document, &Document::changed, &widgets_.lesson,
          [this] { on_design_changed(); });
  // Track file opening, so that the opened text is not stored as the student's exercise design.
  connect(&widgets_.document, &Document::about_to_open, &widgets_.lesson,
          [this] { is_opening_document_ = true; });
  connect(&widgets_.document, &Document::opened, &widgets_.lesson,
          [this] { is_opening_document_ = false; });
  connect(&widgets_.break_it, &BreakIt::scenario_finished, this, [this] {
    if (running_step_action_ == StepAction::inject_failures) finish_failure();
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
  const LessonStep& step = progress.current_step();
  if (!step.design) return;
  open_design(progress.current_design_yaml());
  if (step.action == StepAction::design_exercise) grade_starting_design();
  if (step.action == StepAction::inject_failures &&
      (step.answers.empty() || progress.current_attempt().answer_index))
    await_failure();
}

/// Lets requests flow, until the student clicks what the step breaks first.
void LessonFlow::await_failure() {
  const FailureScript& failure = widgets_.lesson.step().failure;
  if (!widgets_.document.validated_topology()) return finish_failure();
  widgets_.break_it.begin(begin_lesson_run(*widgets_.document.validated_topology(), failure));
  show_run_before_fix();
  const QString first = to_qstring(failure.causes.front().subject);
  const Cause::Kind kind = failure.causes.front().kind;
  const bool is_clickable = (kind == Cause::Kind::component || kind == Cause::Kind::event) &&
                            widgets_.break_it_input.await_click(first, [this] { play_failure(); });
  widgets_.lesson.set_failure_stage(is_clickable ? FailureStage::awaits_click
                                                 : FailureStage::awaits_button);
  if (!is_clickable) return;
  widgets_.banner.set_prompt(
      [first] { return tr("Click %1 to break it.").arg(display_name(to_utf8(first))); });
  widgets_.canvas.setFocus();
  help_timer_.start();
}

/// Restarts the run, so that the step's figures do not depend on the time of the click.
void LessonFlow::play_failure() {
  const FailureScript& failure = widgets_.lesson.step().failure;
  if (!widgets_.document.validated_topology()) return finish_failure();
  std::unique_ptr<Playback> playback =
      begin_lesson_run(*widgets_.document.validated_topology(), failure);
  if (!inject_script(failure, *playback)) return finish_failure();
  widgets_.break_it_input.await_click({});
  widgets_.banner.set_prompt({});
  widgets_.break_it.begin(std::move(playback));
  show_run_before_fix();
  running_step_action_ = StepAction::inject_failures;
  widgets_.lesson.set_failure_stage(FailureStage::playing);
}

void LessonFlow::show_run_before_fix() {
  const LessonStep& step = widgets_.lesson.step();
  if (step.design_before_fix) {
    widgets_.time_panel.show_run_before_fix(
        *play_script(*step.design_before_fix->topology, step.failure));
  }
}

/// The figures are those of the step's own failures, whatever the student has done since.
void LessonFlow::finish_failure() {
  running_step_action_ = StepAction::none;
  const LessonStep& step = widgets_.lesson.step();
  const LazilyCompiledTopologyPtr design =
      load_topology(step.design->file_name, widgets_.lesson.progress().current_design_yaml(), {})
          .topology;
  widgets_.lesson.grade_answer_against_result(
      design ? to_step_result(*play_script(*design, step.failure))
             : LessonStepResult{.no_failure_injected = true});
}

void LessonFlow::choose_fix(std::size_t index) {
  const OfferedFix& fix = widgets_.lesson.step().fixes[index];
  widgets_.document.replace_text(to_qstring(fix.text), fix.design->yaml);
  widgets_.lesson.exercise_box().show_chosen_fix(widgets_.lesson.step(), widgets_.document.text());
}

void LessonFlow::grade_starting_design() {
  const LessonStep& step = widgets_.lesson.step();
  widgets_.lesson.exercise_box().show_chosen_fix(step, widgets_.document.text());
  grading_task_.start([this, step,
                       yaml = widgets_.document.text()](const std::atomic<bool>& cancelled) {
    return BackgroundTask::Completion(
        [this, yaml, grade = grade_attempt(step, {.design_yaml = yaml}, cancelled)] {
          const bool is_draft = yaml != widgets_.lesson.step().design->yaml;
          is_draft&& grade.is_correct ? widgets_.lesson.record_attempt({.design_yaml = yaml}, grade)
                                      : widgets_.lesson.show_starting_grade(grade);
        });
  });
}

void LessonFlow::on_design_changed() {
  if (is_opening_lesson_design_ || !widgets_.lesson.is_active() ||
      widgets_.lesson.step().action != StepAction::design_exercise)
    return;
  LessonProgress& progress = widgets_.lesson.progress();
  grading_task_.cancel();
  widgets_.scene.label_links();
  widgets_.lesson.clear_grade();
  widgets_.lesson.exercise_box().show_chosen_fix(widgets_.lesson.step(), widgets_.document.text());
  if (is_opening_document_) return;
  progress.edited_yaml_by_step[progress.step_index] = widgets_.document.text();
  Q_EMIT widgets_.lesson.progress_changed();
  check_exercise();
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
          if (step.action == StepAction::design_exercise) {
            open_design(step.comparison_or_solution_design->yaml);
            widgets_.lesson.exercise_box().show_chosen_fix(step, widgets_.document.text());
          }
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
  if (widgets_.lesson.failure_stage() == FailureStage::playing)
    return widgets_.break_it.skip_to_end_of_effects();
  running_step_action_ = StepAction::none;
  // Restore the step's design if the user has edited it.
  const std::string& design = widgets_.lesson.progress().current_design_yaml();
  if (widgets_.document.text() != design) open_design(design);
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
      return widgets_.lesson.failure_stage() == FailureStage::none &&
                     !widgets_.lesson.progress().current_grade()
                 ? await_failure()
                 : play_failure();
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
