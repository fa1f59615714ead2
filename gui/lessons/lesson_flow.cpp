#include "gui/lessons/lesson_flow.hpp"

#include <utility>

#include "engine/base/lists.hpp"
#include "gui/style/words.hpp"

namespace nines::gui {

LessonFlow::LessonFlow(Stage stage, QObject* parent) : QObject(parent), stage_(std::move(stage)) {
  ExerciseBox* const exercise = &stage_.lesson.exercise();
  connect(&stage_.lesson, &LessonPanel::step_begins, this, &LessonFlow::begin_step);
  connect(&stage_.lesson, &LessonPanel::deed_asked, this, &LessonFlow::begin_deed);
  connect(exercise, &ExerciseBox::solution_asked, this, &LessonFlow::solve);
  connect(&stage_.lesson, &LessonPanel::ended, this, [this] {
    waiting_ = Deed::none;
    checking_.cancel();
  });
  connect(exercise, &ExerciseBox::check_asked, this, &LessonFlow::check);
  connect(&checking_, &Task::running_changed, exercise, &ExerciseBox::set_checking);
  connect(&checking_, &Task::failed, this, &LessonFlow::say);
  connect(&stage_.document, &Document::changed, &stage_.lesson, [this] { design_changed(); });
  // Another file on the canvas does not replace the draft, until it is changed.
  connect(&stage_.document, &Document::opening, &stage_.lesson, [this] { is_other_ = true; });
  connect(&stage_.document, &Document::opened, &stage_.lesson, [this] { is_other_ = false; });
  connect(&stage_.playback, &PlaybackPanel::watched, this, [this] {
    if (waiting_ == Deed::fail) done(seen_after_failures(stage_.lesson.step(), 0));
  });
  connect(&stage_.results, &ResultsPage::finished, this, [this] {
    if (waiting_ == Deed::run) done(seen_in(stage_.results.result()->estimates));
  });
  connect(&stage_.compare, &ComparePage::finished, this, [this] {
    if (waiting_ == Deed::compare) done(seen_in(*stage_.compare.comparison()));
  });
  connect(&stage_.structure, &StructurePanel::finished, this, [this] {
    if (waiting_ == Deed::points)
      done(seen_in(stage_.document.shown(), first_of(stage_.structure.structures(), 1)));
  });
}

void LessonFlow::done(const Seen& seen) {
  if (std::exchange(waiting_, Deed::none) == stage_.lesson.step().deed)
    stage_.lesson.deed_done(seen);
}

void LessonFlow::open(const std::string& design) {
  is_opening_ = true;
  stage_.open(text(design), text(stage_.lesson.step().design->name));
  is_opening_ = false;
  stage_.scene.name_links();
}

void LessonFlow::begin_step() {
  waiting_ = Deed::none;
  checking_.cancel();
  stage_.results.job().stop();
  LessonProgress& progress = stage_.lesson.progress();
  const std::string& draft = progress.drafts[progress.step];
  if (progress.now().design) open(draft.empty() ? progress.now().design->text : draft);
}

void LessonFlow::design_changed() {
  if (is_opening_ || !stage_.lesson.active() || stage_.lesson.step().deed != Deed::design) return;
  LessonProgress& progress = stage_.lesson.progress();
  if (!is_other_) progress.drafts[progress.step] = stage_.document.text();
  checking_.cancel();
  stage_.scene.name_links();
  stage_.lesson.forget_check();
}

void LessonFlow::check() {
  const LessonStep& step = stage_.lesson.step();
  Attempt attempt;
  if (step.deed == Deed::design) attempt.design = stage_.document.text();
  if (step.deed == Deed::calculate) attempt.typed = stage_.lesson.exercise().typed();
  for (const QString& name :
       step.deed == Deed::find ? stage_.scene.selected_names() : QStringList())
    attempt.found.push_back(utf8(name));
  checking_.start([this, step, attempt,
                   before = stage_.lesson.progress().marking()](const std::atomic<bool>& stopped) {
    return Task::Done(
        [this, attempt, marking = marked(step, attempt, stopped, before ? &*before : nullptr)] {
          stage_.lesson.checked(attempt, marking);
        });
  });
}

void LessonFlow::solve() {
  checking_.start([this, step = stage_.lesson.step()](const std::atomic<bool>& stopped) {
    return Task::Done([this, step, solution = marked_solution(step, stopped)] {
      if (step.deed == Deed::design) open(step.other->text);
      QStringList fault;
      for (const std::string& name : solution.seen.names) fault << text(name);
      if (step.deed == Deed::find) stage_.scene.select(fault);
      stage_.lesson.show_solution(solution);
    });
  });
}

void LessonFlow::begin_deed() {
  const LessonStep& step = stage_.lesson.step();
  waiting_ = Deed::none;
  // The class may have changed the drawing.
  if (stage_.document.text() != step.design->text) open(step.design->text);
  Q_EMIT shows(step.deed);
  switch (step.deed) {
    case Deed::run:
      stage_.results.start(kLessonRuns, "1y", 1);
      if (stage_.results.job().state() != RunJob::State::idle) waiting_ = step.deed;
      return;
    case Deed::points:
      waiting_ = step.deed;
      stage_.structure.show_on_canvas(StructurePanel::Show::points);
      stage_.structure.start();
      return;
    case Deed::fail:
      waiting_ = step.deed;
      stage_.playback.watch([&](Playback& playback) { fail_in_turn(step, playback); });
      return;
    case Deed::compare:
      waiting_ = step.deed;
      stage_.compare.clear();
      for (const LessonDesignPtr& design : {step.design, step.other})
        stage_.compare.add(text(design->topology->name), design->topology);
      stage_.compare.start();
      return;
    default:
      return;
  }
}

}  // namespace nines::gui
