// Begins and ends lessons in the main window, saves their handouts and notes, and opens the
// teacher's dialogs.
#pragma once

#include "gui/lessons/lesson_flow.hpp"
#include "gui/window/file_controller.hpp"

namespace nines::gui {

class LessonController final : public QObject {
  Q_OBJECT
 public:
  LessonController(QWidget& window, Document& document, Workspace& workspace,
                   FileController& files);

  void begin_lesson(const QString& path);
  /// Returns true if the lesson may end: no answers are unsaved, or the user gives them up.
  bool confirm_discard_exercise_answers();
  bool is_busy() const {
    return flow_.is_grading() || teacher_notes_task_.is_running() || resuming_task_.is_running();
  }

  /// Opens the form that turns the open design into an exercise.
  void set_exercise();
  /// Asks for a folder of homework, and for its lesson unless one is active.
  void grade_folder();

  // Each asks for a file name. A lesson must be active.
  void save_as_one_file();
  void save_handout();
  void save_teacher_notes();

 Q_SIGNALS:
  void status_message(const QString& text);
  void active_changed(bool is_active);
  void action_requested(const QString& name);

 private:
  void connect_progress();
  /// Loads a lesson, with the answers that are remembered for it.
  bool continue_lesson(const QString& path);
  void resume_from(const std::string& homework_file);
  bool load_lesson(const QString& path);
  bool resume_homework(const QString& path);
  void show_lesson_errors(const QString& path, const QString& errors);
  void show_page_for(StepAction action);
  void on_lesson_closed();
  void export_lesson_file(const QString& title, const QString& suffix, const QString& filter,
                          const std::function<void(const Lesson&, const QString& path)>& write);

  QWidget& window_;
  Document& document_;
  Workspace& workspace_;
  FileController& files_;
  LessonPanel& panel_ = workspace_.lesson_panel;
  LessonFlow flow_;
  BackgroundTask teacher_notes_task_;
  BackgroundTask resuming_task_;
  QString document_path_before_lesson_;  ///< the file to reopen when the lesson ends
};

}  // namespace nines::gui
