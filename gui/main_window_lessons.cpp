// Lesson support in the main window, and the presentation mode that lessons use.
#include <array>

#include <QDialogButtonBox>
#include <QFileDialog>
#include <QFileInfo>
#include <QMenuBar>
#include <QMessageBox>
#include <QPlainTextEdit>
#include <QStatusBar>
#include <QTabBar>
#include <QToolTip>

#include "gui/main_window.hpp"
#include "gui/style/formatting.hpp"
#include "studies/report/format/output.hpp"

namespace nines::gui {
namespace {

constexpr std::array kLessonActions{"pack-lesson", "handout", "notes"};
constexpr double kMinPresentationTextScale = 1.5;

}  // namespace

void MainWindow::connect_lesson_signals() {
  connect(lessons_page_, &LessonsPage::lesson_requested, this, &MainWindow::begin_lesson);
  connect(lessons_page_, &LessonsPage::open_file_requested, this,
          [this] { actions_.at("open")->trigger(); });
  lesson_flow_ = new LessonFlow(
      {*lesson_panel_, *results_page_, *compare_page_, *structure_panel_, *playback_panel_,
       document_, *scene_,
       [this](const QString& yaml, const QString& name) { open_yaml_as_unsaved_copy(yaml, name); }},
      this);
  connect(lesson_flow_, &LessonFlow::status_message, this, &MainWindow::show_status_message);
  connect(lesson_panel_, &LessonPanel::step_started, this, &MainWindow::resize_panels);
  connect(&lesson_panel_->exercise_box(), &ExerciseBox::window_action_requested, this,
          [this](const QString& action_name) {
            if (action_name != "undo" && scene_->selected_names().isEmpty()) {
              return QToolTip::showText(
                  QCursor::pos(), tr("Select a component in the diagram first."), lesson_panel_);
            }
            actions_.at(action_name)->trigger();
          });
  connect(lesson_panel_, &LessonPanel::last_step_completed, this, [this] {
    playback_panel_->end_playback();
    lesson_score_page_->show_progress(&lesson_panel_->progress());
    central_stack_->setCurrentWidget(lesson_score_page_);
    lesson_score_page_->setFocus();
    update_status_bar();
  });
  connect(lesson_score_page_, &LessonScorePage::back_requested, this,
          [this] { show_page(Page::design); });
  const auto end_lesson = [this] {
    if (confirm_discard_exercise_answers()) lesson_panel_->end_lesson();
  };
  connect(lesson_score_page_, &LessonScorePage::end_lesson_requested, this, end_lesson);
  connect(lesson_panel_, &LessonPanel::end_lesson_requested, this, end_lesson);
  connect(&teacher_notes_task_, &BackgroundTask::failed, this,
          [this](const QString& message) { QMessageBox::warning(this, tr("Lesson"), message); });
  connect(lesson_flow_, &LessonFlow::show_page_for_action_requested, this,
          [this](StepAction step_action) {
            if (step_action == StepAction::inject_failures)
              return show_bottom_panel(BottomPanel::playback);
            results_page_->show_view(ResultsPage::View::summary);
            show_page(step_action == StepAction::simulate  ? Page::results
                      : step_action == StepAction::compare ? Page::compare
                                                           : Page::design);
          });
  connect(lesson_panel_, &LessonPanel::lesson_closed, this, [this] {
    lesson_score_page_->show_progress(nullptr);
    for (const char* name : kLessonActions) actions_.at(name)->setEnabled(false);
    set_presentation_mode(false);
    playback_panel_->end_playback();
    structure_panel_->clear();
    compare_page_->restore_designs();
    // Discard the student's edits to the lesson's topology without asking to save them.
    if (document_.path().isEmpty()) document_.undo_stack().setClean();
    if (!document_path_before_lesson_.isEmpty()) open(document_path_before_lesson_);
    show_page(Page::lessons);
  });
}

void MainWindow::begin_lesson(const QString& path) {
  if (lesson_panel_->is_active() && to_qstring(lesson_panel_->lesson().path) == path) return;
  if (confirm_discard_changes()) load_lesson(path);
}

bool MainWindow::confirm_discard_exercise_answers() {
  if (!lesson_panel_->is_active() || lesson_panel_->progress().all_attempts_saved) return true;
  return QMessageBox::question(this, tr("Lesson"),
                               tr("Your answers have not been saved or handed in. You can do that "
                                  "at the end of the lesson. End the lesson anyway?"),
                               QMessageBox::Yes | QMessageBox::No,
                               QMessageBox::No) == QMessageBox::Yes;
}

bool MainWindow::load_lesson(const QString& path) {
  Lesson lesson;
  try {
    lesson = read_lesson(to_utf8(path));
  } catch (const std::exception& error) {
    show_lesson_errors(path, to_qstring(error.what()));
    return false;
  }
  if (!confirm_discard_exercise_answers()) return false;
  if (!lesson_panel_->is_active()) {
    document_path_before_lesson_ = document_.path();
    compare_page_->stash_designs();
  }
  lessons_page_->remember_lesson(lesson);
  lesson_score_page_->show_progress(nullptr);
  for (const char* name : kLessonActions) actions_.at(name)->setEnabled(true);
  show_page(Page::design);
  set_presentation_mode(true);
  lesson_panel_->begin_lesson(std::move(lesson));
  return true;
}

/// Shows the errors in a scrolling dialog, so that a long list cannot outgrow the window.
void MainWindow::show_lesson_errors(const QString& path, const QString& errors) {
  QDialog dialog(this);
  dialog.setWindowTitle(tr("Lesson"));
  auto* heading = new ThemedLabel(FontSize::body, FontWeight::bold);
  heading->setText(tr("The lesson %1 has errors.").arg(QFileInfo(path).fileName()));
  heading->setWordWrap(true);
  auto* error_list = new QPlainTextEdit(QString(errors).remove(QFileInfo(path).path() + "/"));
  error_list->setObjectName("lesson-problems");
  error_list->setReadOnly(true);
  error_list->setFont(editor_->font());
  auto* buttons = new QDialogButtonBox(QDialogButtonBox::Retry | QDialogButtonBox::Close);
  connect(buttons, &QDialogButtonBox::accepted, &dialog, &QDialog::accept);
  connect(buttons, &QDialogButtonBox::rejected, &dialog, &QDialog::reject);
  auto* layout = new QVBoxLayout(&dialog);
  for (QWidget* widget : std::initializer_list<QWidget*>{heading, error_list, buttons})
    layout->addWidget(widget);
  dialog.resize(0.75 * size());
  if (dialog.exec() == QDialog::Accepted)
    QTimer::singleShot(0, this, [this, path] { load_lesson(path); });
}

bool MainWindow::exercise_allows_property_edits() const {
  return lesson_panel_ != nullptr && lesson_panel_->is_active() &&
         !lesson_panel_->step().goals.editable_keys.empty();
}

void MainWindow::export_lesson_file(
    const QString& title, const QString& suffix, const QString& filter,
    const std::function<void(const Lesson&, const QString&)>& write) {
  const QString stem = QFileInfo(to_qstring(lesson_panel_->lesson().path)).completeBaseName();
  const QString path = QFileDialog::getSaveFileName(this, title, stem + suffix, filter);
  try {
    if (!path.isEmpty()) write(lesson_panel_->lesson(), path);
  } catch (const std::exception& error) {
    QMessageBox::warning(this, title, translate_message(error.what()));
  }
}

void MainWindow::make_lesson_actions() {
  const auto write_packed = [](const Lesson& lesson, const QString& path) {
    report::write_output(to_utf8(path), to_self_contained_yaml(lesson));
  };
  const auto write_handout = [](const Lesson& lesson, const QString& path) {
    save_lesson_sheet(lesson, report::make_handout(lesson, report::detect_language(lesson)), path);
  };
  const auto write_notes = [this](const Lesson& lesson, const QString& path) {
    teacher_notes_task_.start([this, lesson, path](const std::atomic<bool>& cancelled) {
      return BackgroundTask::Completion(
          [this, lesson, path,
           sheet = report::make_teacher_notes(lesson, report::detect_language(lesson), cancelled)] {
            try {
              save_lesson_sheet(lesson, sheet, path);
            } catch (const std::exception& error) {
              Q_EMIT teacher_notes_task_.failed(translate_message(error.what()));
            }
          });
    });
  };
  add_action(
      "pack-lesson", "", QKeySequence("Ctrl+Alt+S"), [] { return tr("Save as &one file…"); },
      [=, this] {
        export_lesson_file(tr("Save as one file"), "-packed.yaml", tr("Lessons (*.yaml)"),
                           write_packed);
      });
  add_action(
      "handout", "", QKeySequence("Ctrl+Alt+H"), [] { return tr("Save the &handout…"); },
      [=, this] {
        export_lesson_file(tr("Save the handout"), "-handout.pdf",
                           tr("PDF (*.pdf);;Web page (*.html)"), write_handout);
      });
  add_action(
      "notes", "", QKeySequence("Ctrl+Alt+N"), [] { return tr("Save teacher's &notes…"); },
      [=, this] {
        export_lesson_file(tr("Save teacher's notes"), "-notes.pdf",
                           tr("PDF (*.pdf);;Web page (*.html)"), write_notes);
      });
  for (const char* name : kLessonActions) actions_.at(name)->setEnabled(false);
}

void MainWindow::set_presentation_mode(bool enabled) {
  actions_["present"]->setChecked(enabled);
  // The results page has its own full-screen view; other pages only hide their controls.
  const bool is_fullscreen = central_stack_->currentWidget() == slide_view_;
  if (enabled ? !is_in_presentation_mode_ && page_tabs_->currentWidget() == results_page_
              : is_fullscreen) {
    if (enabled && !is_fullscreen) state_before_fullscreen_ = windowState();
    central_stack_->setCurrentWidget(enabled ? static_cast<QWidget*>(slide_view_)
                                             : lesson_and_pages_splitter_);
    menuBar()->setVisible(!enabled);
    statusBar()->setVisible(!enabled);
    setWindowState(enabled ? state_before_fullscreen_ | Qt::WindowFullScreen
                           : state_before_fullscreen_);
    slide_view_->go_to_slide(0);
    if (enabled) slide_view_->setFocus();
    return;
  }
  is_in_presentation_mode_ = enabled;
  for (QWidget* widget : std::initializer_list<QWidget*>{
           component_palette_, page_tabs_->cornerWidget(), page_tabs_->tabBar(), statusBar()}) {
    widget->setVisible(!enabled);
  }
  next_step_bar_->set_suppressed(enabled || playback_panel_->is_in_playback_mode());
  playback_panel_->set_advanced_controls_visible(!enabled);
  results_page_->set_controls_visible(!enabled);
  compare_page_->set_controls_visible(!enabled);
  scene_->clearSelection();
  set_text_size_percent(text_size_percent_);
  playback_panel_->is_in_playback_mode() ? show_bottom_panel(BottomPanel::playback)
                                         : close_bottom_panel();
  canvas_view_->zoom_to_fit_legibly();
}

void MainWindow::set_text_size_percent(int percent) {
  text_size_percent_ = percent;
  settings_.setValue("text-size", percent);
  for (const auto& [name, size_action] : actions_) {
    if (name.startsWith("text-size-"))
      size_action->setChecked(size_action->data().toInt() == percent);
  }
  set_text_scale(
      std::max(percent / 100.0, is_in_presentation_mode_ ? kMinPresentationTextScale : 1.0));
  for (QPushButton* const button : bottom_panel_buttons_)
    button->setFont(scaled_font(FontSize::caption));
  notify_appearance_changed(*this);
  resize_panels();
  canvas_view_->refit_if_auto_fit();
  QFont font = editor_->font();
  font.setPixelSize(scaled_px(12));
  editor_->setFont(font);
}

}  // namespace nines::gui
