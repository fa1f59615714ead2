#include "gui/window/lesson_controller.hpp"

#include <QDialogButtonBox>
#include <QFileDialog>
#include <QMessageBox>
#include <QPlainTextEdit>
#include <QToolTip>
#include <QVBoxLayout>

#include "gui/style/formatting.hpp"
#include "studies/report/format/output.hpp"

namespace nines::gui {

LessonController::LessonController(QWidget& window, Document& document, Workspace& workspace,
                                   FileController& files)
    : window_(window),
      document_(document),
      workspace_(workspace),
      files_(files),
      flow_({panel_, workspace.results, workspace.compare, workspace.design.structure,
             workspace.design.playback, document, workspace.design.scene,
             std::bind_front(&FileController::open_yaml_as_unsaved_copy, &files)},
            nullptr) {
  files.open_lesson = [this](const QString& path) { return load_lesson(path); };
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
  connect(&panel_, &LessonPanel::last_step_completed, this, [this] {
    workspace_.design.playback.end_playback();
    workspace_.score.show_progress(&panel_.progress());
    workspace_.show_score_page();
  });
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

void LessonController::begin_lesson(const QString& path) {
  if (panel_.is_active() && to_qstring(panel_.lesson().path) == path) return;
  if (files_.confirm_discard_changes()) load_lesson(path);
}

bool LessonController::confirm_discard_exercise_answers() {
  if (!panel_.is_active() || panel_.progress().all_attempts_saved) return true;
  return QMessageBox::question(&window_, tr("Lesson"),
                               tr("Your answers have not been saved or handed in. You can do that "
                                  "at the end of the lesson. End the lesson anyway?"),
                               QMessageBox::Yes | QMessageBox::No,
                               QMessageBox::No) == QMessageBox::Yes;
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
  if (!panel_.is_active()) {
    document_path_before_lesson_ = document_.path();
    workspace_.compare.stash_designs();
  }
  workspace_.lessons.remember_lesson(lesson);
  workspace_.score.show_progress(nullptr);
  Q_EMIT active_changed(true);
  workspace_.show_page(Page::design);
  workspace_.set_presentation_mode(true);
  panel_.begin_lesson(std::move(lesson));
  return true;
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
  if (action == StepAction::inject_failures)
    return workspace_.show_bottom_panel(BottomPanel::playback);
  workspace_.results.show_view(ResultsPage::View::summary);
  if (action == StepAction::simulate) return workspace_.show_page(Page::results);
  workspace_.show_page(action == StepAction::compare ? Page::compare : Page::design);
}

void LessonController::on_lesson_closed() {
  workspace_.score.show_progress(nullptr);
  Q_EMIT active_changed(false);
  workspace_.set_presentation_mode(false);
  workspace_.design.end_analyses();
  workspace_.compare.restore_designs();
  // Discard the student's edits to the lesson's topology without asking to save them.
  if (document_.path().isEmpty()) document_.undo_stack().setClean();
  if (!document_path_before_lesson_.isEmpty()) files_.open(document_path_before_lesson_);
  workspace_.show_page(Page::lessons);
}

void LessonController::export_lesson_file(
    const QString& title, const QString& suffix, const QString& filter,
    const std::function<void(const Lesson&, const QString&)>& write) {
  const QString stem = QFileInfo(to_qstring(panel_.lesson().path)).completeBaseName();
  const QString path = QFileDialog::getSaveFileName(&window_, title, stem + suffix, filter);
  try {
    if (!path.isEmpty()) write(panel_.lesson(), path);
  } catch (const std::exception& error) {
    QMessageBox::warning(&window_, title, translate_message(message_of(error)));
  }
}

void LessonController::save_as_one_file() {
  const auto write = [](const Lesson& lesson, const QString& path) {
    report::write_output(to_utf8(path), to_self_contained_yaml(lesson));
  };
  export_lesson_file(tr("Save as one file"), "-packed.yaml", tr("Lessons (*.yaml)"), write);
}

void LessonController::save_handout() {
  const auto write = [](const Lesson& lesson, const QString& path) {
    save_lesson_sheet(lesson, report::make_handout(lesson, report::detect_language(lesson)), path);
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
              save_lesson_sheet(lesson, sheet, path);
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
