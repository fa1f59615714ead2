// Drives a lesson: runs each step's action (simulate, compare, …) and passes on its result.
//
// Start reading this folder here. lesson_panel.hpp shows the current step, lessons_page.hpp lists
// the lessons, and lesson_score_page.hpp shows the student's score sheet.
#pragma once

#include <functional>

#include <QObject>

#include "gui/break_it/canvas_input.hpp"
#include "gui/break_it/situation_panel.hpp"
#include "gui/break_it/time_panel.hpp"
#include "gui/compare/compare_page.hpp"
#include "gui/lessons/lesson_panel.hpp"
#include "gui/results/results_page.hpp"

namespace nines::gui {

class LessonFlow final : public QObject {
  Q_OBJECT
 public:
  /// The parts of the main window that a lesson controls.
  struct ControlledWidgets {
    LessonPanel& lesson;
    ResultsPage& results;
    ComparePage& compare;
    BreakIt& break_it;
    CanvasInput& break_it_input;
    BreakItBanner& banner;
    TimePanel& time_panel;
    Document& document;
    CanvasScene& scene;
    QWidget& canvas;
    /// Opens the topology whose YAML is `text` on the canvas, as a document called `name`.
    std::function<void(const QString& text, const QString& name)> open_design;
  };
  LessonFlow(ControlledWidgets widgets, QObject* parent);
  bool is_grading() const { return grading_task_.is_running(); }

 Q_SIGNALS:
  /// Asks the main window to switch to the page on which `action` is shown.
  void show_page_for_action_requested(nines::StepAction action);
  void status_message(const QString& text);

 private:
  void open_design(const std::string& design);
  void begin_step();
  void begin_step_action();
  void await_failure();
  void play_failure();
  void show_run_before_fix();
  void finish_failure();
  void choose_fix(std::size_t index);
  void grade_starting_design();
  void check_exercise();
  void reveal_solution();
  void on_design_changed();
  void finish_step_action(const LessonStepResult& result);

  ControlledWidgets widgets_;
  BackgroundTask grading_task_;
  QTimer help_timer_;  ///< offers to do what the student has not clicked
  bool is_opening_lesson_design_ = false;
  bool is_opening_document_ = false;
  StepAction running_step_action_ = StepAction::none;
};

}  // namespace nines::gui
