// Lessons in the main window: where they show what, and the view for a class.
#include <QFileInfo>
#include <QMenuBar>
#include <QMessageBox>
#include <QStatusBar>
#include <QTabBar>

#include "gui/look/words.hpp"
#include "gui/main_window.hpp"

namespace nines::gui {
namespace {

constexpr double kForAClass = 1.5;  ///< text, at least, beside its usual size

}  // namespace

void MainWindow::connect_lessons() {
  connect(lessons_, &LessonsPage::begin_lesson, this, &MainWindow::begin_lesson);
  flow_ = new LessonFlow(
      {*lesson_, *results_, *compare_, *structure_, *playback_,
       [this](const QString& topology, LessonFlow::Drawing drawing) {
         const bool there = document_.path().isEmpty() && !document_.is_changed() &&
                            document_.name() == QFileInfo(topology).fileName() &&
                            document_.topology();
         return (there && drawing == LessonFlow::Drawing::may_stay) || open_copy(topology);
       }},
      this);
  connect(flow_, &LessonFlow::shows, this, [this](Deed deed) {
    if (deed == Deed::fail) return show_tray(Tray::playback);
    results_->show_view(ResultsPage::View::summary);
    show_page(deed == Deed::run       ? Page::results
              : deed == Deed::compare ? Page::compare
                                      : Page::design);
  });
  connect(lesson_, &LessonPanel::ended, this, [this] {
    present(false);
    playback_->end();
    structure_->clear();
    compare_->take_back();
    if (!before_lesson_.isEmpty()) open(before_lesson_);
    show_page(Page::lessons);
  });
}

void MainWindow::begin_lesson(const QString& path) {
  if (lesson_->active() && lesson_->lesson().path == path) return;
  if (may_lose_changes()) teach(path);
}

bool MainWindow::teach(const QString& path) {
  try {
    Lesson lesson = read_lesson(path);
    if (!lesson_->active()) {
      before_lesson_ = document_.path();
      compare_->put_aside();
    }
    show_page(Page::design);
    present(true);
    lesson_->begin(std::move(lesson));
  } catch (const std::exception& error) {
    QMessageBox box(QMessageBox::Warning, tr("Lesson"),
                    tr("%1 cannot be taught yet.").arg(QFileInfo(path).fileName()), QMessageBox::Ok,
                    this);
    box.setInformativeText(QStringLiteral("<pre>%1</pre>").arg(text(error.what()).toHtmlEscaped()));
    box.exec();
    return false;
  }
  outer_->setSizes({2 * width() / 5, 3 * width() / 5});
  return true;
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
