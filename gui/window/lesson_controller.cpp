#include "gui/window/lesson_controller.hpp"

#include <QDialogButtonBox>
#include <QFileDialog>
#include <QMessageBox>
#include <QPlainTextEdit>
#include <QToolTip>
#include <QVBoxLayout>

#include "gui/lessons/exercise_dialog.hpp"
#include "gui/lessons/grading_dialog.hpp"
#include "gui/style/formatting.hpp"
#include "gui/style/saved_file.hpp"

namespace nines::gui {

LessonController::LessonController(QWidget& window, Document& document, Workspace& workspace,
                                   FileController& files)
    : window_(window),
      document_(document),
      workspace_(workspace),
      files_(files),
      flow_({panel_, workspace.results, workspace.compare, workspace.design.break_it,
             workspace.design.break_it_input, workspace.design.break_it_banner,
             workspace.design.time_panel, document, workspace.design.scene, workspace.design.canvas,
             std::bind_front(&FileController::open_yaml_as_unsaved_copy, &files)},
            nullptr) {
  files.open_lesson = [this](const QString& path) {
    return is_homework_file(to_utf8(path)) ? resume_homework(path) : continue_lesson(path);
  };
  connect(&workspace.lessons, &LessonsPage::action_requested, this,
          &LessonController::action_requested);
  connect(&resuming_task_, &BackgroundTask::running_changed, &panel_, &QWidget::setDisabled);
  connect(&resuming_task_, &BackgroundTask::failed, this, &LessonController::status_message);
  connect(&panel_, &LessonPanel::save_requested, this, [this] {
    workspace_.commit_pending_edits();
    workspace_.score.show_progress(&panel_.progress());
    Q_EMIT status_message(workspace_.score.save_answers());
  });
  connect(&workspace.lessons, &LessonsPage::lesson_requested, this,
          &LessonController::begin_lesson);
  connect(&flow_, &LessonFlow::status_message, this, &LessonController::status_message);
  connect(&flow_, &LessonFlow::show_page_for_action_requested, this,
          &LessonController::show_page_for);
  connect(&panel_, &LessonPanel::step_started, &workspace.panels, &PanelLayout::resize_panels);
  connect(&panel_.exercise_box(), &ExerciseBox::window_action_requested, this,
          [this](const QString& name) {
            if (name != "undo" && workspace_.design.scene.selected_names().isEmpty()) {
              return QToolTip::showText(QCursor::pos(),
                                        tr("Select a component in the diagram first."), &panel_);
            }
            Q_EMIT action_requested(name);
          });
  connect_progress();
  connect(&workspace.score, &LessonScorePage::back_requested, this,
          [this] { workspace_.show_page(Page::design); });
  const auto end_lesson = [this] {
    if (confirm_discard_exercise_answers()) panel_.end_lesson();
  };
  connect(&workspace.score, &LessonScorePage::end_lesson_requested, this, end_lesson);
  connect(&panel_, &LessonPanel::end_lesson_requested, this, end_lesson);
  connect(&panel_, &LessonPanel::lesson_closed, this, &LessonController::on_lesson_closed);
  connect(&teacher_notes_task_, &BackgroundTask::failed, this, [this](const QString& message) {
    QMessageBox::warning(&window_, tr("Lesson"), message);
  });
}

void LessonController::connect_progress() {
  const SavedProgress& saved = workspace_.lessons.saved_progress();
  connect(&panel_, &LessonPanel::progress_changed, this,
          [this, &saved] { panel_.progress().all_attempts_saved = saved.save(panel_.progress()); });
  connect(&panel_, &LessonPanel::restart_requested, this, [this, &saved] {
    if (QMessageBox::question(&window_, tr("Lesson"),
                              tr("Forget your answers, and start this lesson again?")) !=
        QMessageBox::Yes)
      return;
    saved.forget_answers(panel_.lesson());
    workspace_.score.show_progress(nullptr);
    panel_.begin_lesson(Lesson(panel_.lesson()));
  });
  connect(&panel_, &LessonPanel::last_step_completed, this, [this, &saved] {
    workspace_.design.break_it.end();
    saved.mark_finished(panel_.lesson());
    if (std::ranges::none_of(panel_.lesson().steps, &LessonStep::is_scored))
      return panel_.end_lesson();
    workspace_.score.show_progress(&panel_.progress());
    workspace_.show_score_page();
  });
  connect(&workspace_.score, &LessonScorePage::lesson_requested, this,
          &LessonController::begin_lesson);
}

void LessonController::begin_lesson(const QString& path) {
  if (panel_.is_active() && to_qstring(panel_.lesson().path) == path) return;
  // The edits of a lesson's design are among its answers.
  const bool has_lesson_design = panel_.is_active() && document_.path().isEmpty();
  if (has_lesson_design || files_.confirm_discard_changes()) continue_lesson(path);
}

bool LessonController::continue_lesson(const QString& path) {
  if (!load_lesson(path)) return false;
  const QString answers = workspace_.lessons.saved_progress().homework_path(panel_.lesson());
  if (QFile::exists(answers) && has_tasks_of(panel_.lesson(), to_utf8(answers)))
    resume_from(to_utf8(answers));
  return true;
}

void LessonController::resume_from(const std::string& homework_file) {
  resuming_task_.start(
      [this, lesson = panel_.lesson(), homework_file](const std::atomic<bool>& cancelled) {
        return BackgroundTask::Completion(
            [this, saved = SubmissionGrader(lesson, cancelled).grade_homework(homework_file)] {
              workspace_.score.set_student_name(to_qstring(saved.homework.student_name));
              panel_.resume(saved);
            });
      });
}

bool LessonController::confirm_discard_exercise_answers() {
  if (!panel_.is_active() || panel_.progress().all_attempts_saved) return true;
  return QMessageBox::question(
             &window_, tr("Lesson"),
             tr("Your answers have not been saved or handed in. End the lesson anyway?"),
             QMessageBox::Yes | QMessageBox::No, QMessageBox::No) == QMessageBox::Yes;
}

bool LessonController::load_lesson(const QString& path) {
  Lesson lesson;
  try {
    lesson = read_lesson(to_utf8(path));
  } catch (const std::exception& error) {
    show_lesson_errors(path, to_qstring(error.what()));
    return false;
  }
  if (!confirm_discard_exercise_answers()) return false;
  if (!panel_.is_active()) document_path_before_lesson_ = document_.path();
  workspace_.results.set_starts_by_itself(false);
  resuming_task_.cancel();
  workspace_.lessons.remember_lesson(lesson);
  workspace_.score.show_progress(nullptr);
  Q_EMIT active_changed(true);
  workspace_.show_page(Page::design);
  workspace_.set_presentation_mode(true);
  panel_.begin_lesson(std::move(lesson));
  return true;
}

/// A homework file contains only answers, so its lesson is looked up on the Lessons page.
bool LessonController::resume_homework(const QString& path) {
  const std::string file = to_utf8(path);
  for (const QString& lesson_path : workspace_.lessons.lesson_paths()) {
    try {
      if (!is_homework_of(read_lesson_metadata(to_utf8(lesson_path)), file)) continue;
      read_homework(read_lesson(to_utf8(lesson_path)), file);
    } catch (const std::exception&) {
      continue;  // another lesson may have the same title
    }
    if (!load_lesson(lesson_path)) return false;
    resume_from(file);
    return true;
  }
  Q_EMIT status_message(
      tr("%1 holds the answers to a lesson that is not listed here. Open that lesson first.")
          .arg(QFileInfo(path).fileName()));
  return false;
}

void LessonController::set_exercise() {
  workspace_.commit_pending_edits();
  if (!document_.validated_topology()) {
    Q_EMIT status_message(tr("An exercise starts from the open design. Draw or open one first."));
    return;
  }
  auto* const dialog = new ExerciseDialog(document_.load_result(), window_);
  connect(dialog, &ExerciseDialog::saved, this, [this](const QString& path) {
    workspace_.lessons.remember_lesson(read_lesson(to_utf8(path)));
    Q_EMIT status_message(
        tr("Saved %1. Give this file to your students; you can try it under Lessons.")
            .arg(QFileInfo(path).fileName()));
  });
  dialog->open();
}

void LessonController::grade_folder() {
  const QString path =
      panel_.is_active() ? to_qstring(panel_.lesson().path)
                         : QFileDialog::getOpenFileName(&window_, tr("Choose the lesson to grade"),
                                                        {}, tr("Lessons (*.yaml)"));
  if (path.isEmpty()) return;
  try {
    Lesson lesson = panel_.is_active() ? panel_.lesson() : read_lesson(to_utf8(path));
    const QString folder =
        QFileDialog::getExistingDirectory(&window_, tr("Choose the folder of answers"));
    if (!folder.isEmpty()) (new GradingDialog(std::move(lesson), folder, window_))->open();
  } catch (const std::exception& error) {
    show_lesson_errors(path, to_qstring(error.what()));
  }
}

/// Shows the errors in a scrolling dialog, so that a long list cannot outgrow the window.
void LessonController::show_lesson_errors(const QString& path, const QString& errors) {
  QDialog dialog(&window_);
  dialog.setWindowTitle(tr("Lesson"));
  auto* heading = new ThemedLabel(FontSize::body, FontWeight::bold);
  heading->setText(tr("The lesson %1 has errors.").arg(QFileInfo(path).fileName()));
  heading->setWordWrap(true);
  auto* error_list = new QPlainTextEdit(QString(errors).remove(QFileInfo(path).path() + "/"));
  error_list->setObjectName("lesson-problems");
  error_list->setReadOnly(true);
  error_list->setFont(workspace_.design.editor.font());
  auto* buttons = new QDialogButtonBox(QDialogButtonBox::Retry | QDialogButtonBox::Close);
  connect(buttons, &QDialogButtonBox::accepted, &dialog, &QDialog::accept);
  connect(buttons, &QDialogButtonBox::rejected, &dialog, &QDialog::reject);
  auto* layout = new QVBoxLayout(&dialog);
  for (QWidget* widget : std::initializer_list<QWidget*>{heading, error_list, buttons})
    layout->addWidget(widget);
  dialog.resize(0.75 * window_.size());
  if (dialog.exec() == QDialog::Accepted)
    QTimer::singleShot(0, this, [this, path] { load_lesson(path); });
}

void LessonController::show_page_for(StepAction action) {
  workspace_.results.show_view(ResultsPage::View::summary);
  if (action == StepAction::simulate || action == StepAction::show_spofs)
    return workspace_.show_page(Page::results);
  workspace_.show_page(action == StepAction::compare ? Page::compare : Page::design);
}

void LessonController::on_lesson_closed() {
  resuming_task_.cancel();
  workspace_.score.show_progress(nullptr);
  Q_EMIT active_changed(false);
  workspace_.set_presentation_mode(false);
  workspace_.design.break_it.end();
  workspace_.lessons.populate_lesson_list();
  workspace_.results.set_starts_by_itself(true);
  // Discard the student's edits to the lesson's topology without asking to save them.
  if (document_.path().isEmpty()) document_.undo_stack().setClean();
  if (!document_path_before_lesson_.isEmpty()) files_.open(document_path_before_lesson_);
  workspace_.show_page(Page::lessons);
}

void LessonController::export_lesson_file(
    const QString& title, const QString& suffix, const QString& filter,
    const std::function<void(const Lesson&, const QString&)>& write) {
  const QString stem = QFileInfo(to_qstring(panel_.lesson().path)).completeBaseName();
  ask_and_save(&window_, title, stem + suffix, filter,
               [&](const QString& path) { write(panel_.lesson(), path); });
}

void LessonController::save_as_one_file() {
  const auto write = [](const Lesson& lesson, const QString& path) {
    confirmed_output(path, report::kPackedLesson).write(to_self_contained_yaml(lesson));
  };
  export_lesson_file(tr("Save as one file"), "-packed.yaml", tr("Lessons (*.yaml)"), write);
}

void LessonController::save_handout() {
  const auto write = [](const Lesson& lesson, const QString& path) {
    save_lesson_sheet(lesson, report::make_handout(lesson, report::detect_language(lesson)), path,
                      report::kHandout);
  };
  export_lesson_file(tr("Save the handout"), "-handout.pdf", tr("PDF (*.pdf);;Web page (*.html)"),
                     write);
}

void LessonController::save_teacher_notes() {
  const auto write = [this](const Lesson& lesson, const QString& path) {
    teacher_notes_task_.start([this, lesson, path](const std::atomic<bool>& cancelled) {
      return BackgroundTask::Completion(
          [this, lesson, path,
           sheet = report::make_teacher_notes(lesson, report::detect_language(lesson), cancelled)] {
            try {
              save_lesson_sheet(lesson, sheet, path, report::kTeacherNotes);
            } catch (const std::exception& error) {
              Q_EMIT teacher_notes_task_.failed(translate_message(message_of(error)));
            }
          });
    });
  };
  export_lesson_file(tr("Save teacher's notes"), "-notes.pdf", tr("PDF (*.pdf);;Web page (*.html)"),
                     write);
}

}  // namespace nines::gui
