// Lessons in the main window: where they show what, and the view for a class.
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
#include "gui/style/words.hpp"
#include "studies/report/output.hpp"

namespace nines::gui {
namespace {

constexpr std::array kLessonActions{"pack-lesson", "handout", "notes"};
constexpr double kForAClass = 1.5;  ///< text, at least, beside its usual size

}  // namespace

void MainWindow::connect_lessons() {
  connect(lessons_, &LessonsPage::begin_lesson, this, &MainWindow::begin_lesson);
  connect(lessons_, &LessonsPage::file_asked, this, [this] { actions_.at("open")->trigger(); });
  flow_ =
      new LessonFlow({*lesson_, *results_, *compare_, *structure_, *playback_, document_, *scene_,
                      [this](const QString& yaml, const QString& name) { show_copy(yaml, name); }},
                     this);
  connect(flow_, &LessonFlow::say, this, &MainWindow::say);
  connect(lesson_, &LessonPanel::step_begins, this, &MainWindow::size_panels);
  connect(&lesson_->exercise(), &ExerciseBox::tool_asked, this, [this](const QString& action) {
    if (action != "undo" && scene_->selected_names().isEmpty())
      return QToolTip::showText(QCursor::pos(), tr("Click a part of the drawing first."), lesson_);
    actions_.at(action)->trigger();
  });
  connect(lesson_, &LessonPanel::finished, this, [this] {
    playback_->end();
    last_page_->show_progress(&lesson_->progress());
    front_->setCurrentWidget(last_page_);
    last_page_->setFocus();
    show_status();
  });
  connect(last_page_, &LastPage::back_asked, this, [this] { show_page(Page::design); });
  const auto end = [this] {
    if (may_lose_homework()) lesson_->end();
  };
  connect(last_page_, &LastPage::end_asked, this, end);
  connect(lesson_, &LessonPanel::end_asked, this, end);
  connect(&notes_, &Task::failed, this,
          [this](const QString& why) { QMessageBox::warning(this, tr("Lesson"), why); });
  connect(flow_, &LessonFlow::shows, this, [this](Deed deed) {
    if (deed == Deed::fail) return show_tray(Tray::playback);
    results_->show_view(ResultsPage::View::summary);
    show_page(deed == Deed::run       ? Page::results
              : deed == Deed::compare ? Page::compare
                                      : Page::design);
  });
  connect(lesson_, &LessonPanel::ended, this, [this] {
    last_page_->show_progress(nullptr);
    for (const char* name : kLessonActions) actions_.at(name)->setEnabled(false);
    present(false);
    playback_->end();
    structure_->clear();
    compare_->take_back();
    // What a class has drawn goes with the lesson.
    if (document_.path().isEmpty()) document_.undo_stack().setClean();
    if (!before_lesson_.isEmpty()) open(before_lesson_);
    show_page(Page::lessons);
  });
}

void MainWindow::begin_lesson(const QString& path) {
  if (lesson_->active() && text(lesson_->lesson().path) == path) return;
  if (may_lose_changes()) teach(path);
}

bool MainWindow::may_lose_homework() {
  if (!lesson_->active() || lesson_->progress().is_kept) return true;
  return QMessageBox::question(this, tr("Lesson"),
                               tr("Your exercises are neither saved nor handed in; the last page "
                                  "does that. End the lesson all the same?"),
                               QMessageBox::Yes | QMessageBox::No,
                               QMessageBox::No) == QMessageBox::Yes;
}

bool MainWindow::teach(const QString& path) {
  Lesson lesson;
  try {
    lesson = read_lesson(utf8(path));
  } catch (const std::exception& error) {
    tell_of_lesson(path, text(error.what()));
    return false;
  }
  if (!may_lose_homework()) return false;
  if (!lesson_->active()) {
    before_lesson_ = document_.path();
    compare_->put_aside();
  }
  lessons_->keep(lesson);
  last_page_->show_progress(nullptr);
  for (const char* name : kLessonActions) actions_.at(name)->setEnabled(true);
  show_page(Page::design);
  present(true);
  lesson_->begin(std::move(lesson));
  return true;
}

/// However many problems there are, the dialog is smaller than the window.
void MainWindow::tell_of_lesson(const QString& path, const QString& problems) {
  QDialog box(this);
  box.setWindowTitle(tr("Lesson"));
  auto* head = new Caption(TypeSize::text, Weight::bold);
  head->setText(tr("%1 cannot be taught yet.").arg(QFileInfo(path).fileName()));
  head->setWordWrap(true);
  auto* list = new QPlainTextEdit(QString(problems).remove(QFileInfo(path).path() + "/"));
  list->setObjectName("lesson-problems");
  list->setReadOnly(true);
  list->setFont(editor_->font());
  auto* buttons = new QDialogButtonBox(QDialogButtonBox::Retry | QDialogButtonBox::Close);
  connect(buttons, &QDialogButtonBox::accepted, &box, &QDialog::accept);
  connect(buttons, &QDialogButtonBox::rejected, &box, &QDialog::reject);
  auto* layout = new QVBoxLayout(&box);
  for (QWidget* widget : std::initializer_list<QWidget*>{head, list, buttons})
    layout->addWidget(widget);
  box.resize(0.75 * size());
  if (box.exec() == QDialog::Accepted) QTimer::singleShot(0, this, [this, path] { teach(path); });
}

/// An exercise lets the class give keys other values, in the form beside the canvas.
bool MainWindow::changes_figures() const {
  return lesson_ != nullptr && lesson_->active() && !lesson_->step().goals.may_change.empty();
}

void MainWindow::save_of_lesson(const QString& title, const QString& ending, const QString& filter,
                                const std::function<void(const Lesson&, const QString&)>& write) {
  const QString stem = QFileInfo(text(lesson_->lesson().path)).completeBaseName();
  const QString path = QFileDialog::getSaveFileName(this, title, stem + ending, filter);
  try {
    if (!path.isEmpty()) write(lesson_->lesson(), path);
  } catch (const std::exception& error) {
    QMessageBox::warning(this, title, told(error.what()));
  }
}

void MainWindow::make_lesson_actions() {
  const auto pack = [](const Lesson& lesson, const QString& path) {
    cli::write_output(utf8(path), packed(lesson));
  };
  const auto handout = [](const Lesson& lesson, const QString& path) {
    save_sheet(lesson, cli::handout_of(lesson, cli::language_of(lesson)), path);
  };
  const auto notes = [this](const Lesson& lesson, const QString& path) {
    notes_.start([this, lesson, path](const std::atomic<bool>& stopped) {
      return Task::Done(
          [this, lesson, path, sheet = cli::notes_of(lesson, cli::language_of(lesson), stopped)] {
            try {
              save_sheet(lesson, sheet, path);
            } catch (const std::exception& error) {
              Q_EMIT notes_.failed(told(error.what()));
            }
          });
    });
  };
  add_action(
      "pack-lesson", "", QKeySequence("Ctrl+Alt+S"), [] { return tr("Save as &one file…"); },
      [=, this] {
        save_of_lesson(tr("Save as one file"), "-packed.yaml", tr("Lessons (*.yaml)"), pack);
      });
  add_action(
      "handout", "", QKeySequence("Ctrl+Alt+H"), [] { return tr("Save the &handout…"); },
      [=, this] {
        save_of_lesson(tr("Save the handout"), "-handout.pdf", tr("PDF (*.pdf);;Web page (*.html)"),
                       handout);
      });
  add_action(
      "notes", "", QKeySequence("Ctrl+Alt+N"),
      [] { return tr("Save the &notes for the teacher…"); },
      [=, this] {
        save_of_lesson(tr("Save the notes"), "-notes.pdf", tr("PDF (*.pdf);;Web page (*.html)"),
                       notes);
      });
  for (const char* name : kLessonActions) actions_.at(name)->setEnabled(false);
}

/// For a class or a meeting: what is looked at, large, and nothing else.
void MainWindow::present(bool on) {
  actions_["present"]->setChecked(on);
  // A result has pages of its own for that, on the whole screen.
  const bool in_room = front_->currentWidget() == room_;
  if (on ? !presenting_ && pages_->currentWidget() == results_ : in_room) {
    if (on && !in_room) before_room_ = windowState();
    front_->setCurrentWidget(on ? static_cast<QWidget*>(room_) : outer_);
    menuBar()->setVisible(!on);
    statusBar()->setVisible(!on);
    setWindowState(on ? before_room_ | Qt::WindowFullScreen : before_room_);
    room_->turn_to(0);
    if (on) room_->setFocus();
    return;
  }
  presenting_ = on;
  for (QWidget* widget : std::initializer_list<QWidget*>{palette_, pages_->cornerWidget(),
                                                         pages_->tabBar(), statusBar()}) {
    widget->setVisible(!on);
  }
  next_step_->set_resting(on || playback_->active());
  playback_->show_controls(!on);
  results_->show_controls(!on);
  compare_->show_controls(!on);
  scene_->clearSelection();
  set_text_size(text_size_);
  playback_->active() ? show_tray(Tray::playback) : close_tray();
  view_->fit();
}

void MainWindow::set_text_size(int percent) {
  text_size_ = percent;
  settings_.setValue("text-size", percent);
  for (const auto& [name, made] : actions_) {
    if (name.startsWith("text-size-")) made->setChecked(made->data().toInt() == percent);
  }
  set_text_scale(std::max(percent / 100.0, presenting_ ? kForAClass : 1.0));
  for (QPushButton* const button : tray_buttons_) button->setFont(scaled_font(TypeSize::note));
  tell_of_new_look(*this);
  size_panels();
  view_->refit();
  QFont font = editor_->font();
  font.setPixelSize(scaled(12));
  editor_->setFont(font);
}

}  // namespace nines::gui
