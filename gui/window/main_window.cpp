#include "gui/window/main_window.hpp"

#include <QCloseEvent>
#include <QDir>
#include <QMimeData>
#include <QScreen>
#include <QStandardPaths>
#include <QStyle>

namespace nines::gui {
namespace {

QString settings_file(const QString& folder) {
  const QString base = folder.isEmpty()
                           ? QStandardPaths::writableLocation(QStandardPaths::AppConfigLocation)
                           : folder;
  return base + "/nines-gui.ini";
}

/// Returns the recovery folder, by default in $XDG_STATE_HOME (XDG Base Directory Specification
/// 0.8; in Qt only from 6.7). Migrates a recovery folder found in the application data directory.
QString recovery_folder(const QString& folder) {
  if (!folder.isEmpty()) return folder + "/recovery";
  const QString data_dir = QStandardPaths::writableLocation(QStandardPaths::AppLocalDataLocation);
  QString state_dir = qEnvironmentVariable("XDG_STATE_HOME");
  if (!QDir::isAbsolutePath(state_dir)) state_dir = QDir::homePath() + "/.local/state";
  state_dir += "/" + QDir(data_dir).dirName();
  if (!QDir(state_dir + "/recovery").exists() && QDir(data_dir + "/recovery").exists()) {
    QDir().mkpath(state_dir);
    QDir().rename(data_dir + "/recovery", state_dir + "/recovery");
  }
  return state_dir + "/recovery";
}

}  // namespace

MainWindow::StyleInstaller::StyleInstaller() {
  install_style();
  set_text_scale(1.0);
}

MainWindow::MainWindow(const QString& settings_folder)
    : settings_(settings_file(settings_folder), QSettings::IniFormat),
      workspace_(*this, document_,
                 RecentLessons(QFileInfo(settings_.fileName()).dir().filePath("lessons")),
                 [this] { return files_.confirm_discard_changes(); }),
      files_(*this, document_, workspace_, settings_, recovery_folder(settings_folder)) {
  setObjectName("main");
  setAcceptDrops(true);
  connect(&files_, &FileController::status_message, &status_bar_, &StatusBar::show_message);
  connect(&lessons_, &LessonController::status_message, &status_bar_, &StatusBar::show_message);
  connect(&actions_, &Actions::status_message, &status_bar_, &StatusBar::show_message);
  connect(&menus_, &Menus::status_message, &status_bar_, &StatusBar::show_message);
  // The status message referred to the document before this edit.
  connect(&document_, &Document::changed, &status_bar_, &StatusBar::clear_message);
  connect(&document_, &Document::changed, this, &MainWindow::update_title);
  connect(&document_, &Document::path_changed, this, &MainWindow::update_title);
  connect(&document_.undo_stack(), &QUndoStack::cleanChanged, this, &MainWindow::update_title);
  resize(1366, 768);
  restoreGeometry(settings_.value("geometry").toByteArray());
  fit_to_screen();
  appearance_.restore();
  workspace_.design.next_step_bar.set_suppressed(false);
  workspace_.retranslate();
  menus_.retranslate();
  update_title();
}

MainWindow::~MainWindow() {
  // A field emits its value on losing focus; make that happen before its page is destroyed.
  if (focusWidget() != nullptr) focusWidget()->clearFocus();
  disconnect(&document_, nullptr, this, nullptr);
  disconnect(&document_.undo_stack(), nullptr, this, nullptr);
}

/// Shrinks the window to the screen: its saved size may be from another screen, or maximised.
void MainWindow::fit_to_screen() {
  constexpr int kTitleBarHeight = 40;
  const QRect available_area = screen()->availableGeometry().adjusted(0, kTitleBarHeight, 0, 0);
  resize(size().boundedTo(available_area.size()));
  if (!available_area.contains(geometry()))
    setGeometry(QStyle::alignedRect(Qt::LeftToRight, Qt::AlignCenter, size(), available_area));
}

void MainWindow::update_title() {
  setWindowTitle(QStringLiteral("%1[*] – nines").arg(document_.name()));
  setWindowModified(document_.is_modified());
}

void MainWindow::changeEvent(QEvent* event) {
  if (event->type() == QEvent::LanguageChange) {
    workspace_.retranslate();
    actions_.retranslate();
    menus_.retranslate();
    update_title();
    status_bar_.clear_message();
    scene().set_theme(scene().theme());  // rebuilds the diagram, whose labels are translated
  }
  // On window activation, look for external edits, as network file systems do not report them.
  if (event->type() == QEvent::ActivationChange && isActiveWindow())
    QTimer::singleShot(0, &files_, &FileController::check_for_external_change);
  QMainWindow::changeEvent(event);
}

void MainWindow::resizeEvent(QResizeEvent* event) {
  QMainWindow::resizeEvent(event);
  workspace_.panels.on_window_resized();
}

void MainWindow::closeEvent(QCloseEvent* event) {
  if (!lessons_.confirm_discard_exercise_answers() ||
      !workspace_.studies.confirm_discard_results() || !files_.confirm_discard_changes()) {
    event->ignore();
    return;
  }
  workspace_.results.job().stop_with_partial_result();
  workspace_.design.break_it.pause();
  settings_.setValue("geometry", saveGeometry());
  event->accept();
}

void MainWindow::dragEnterEvent(QDragEnterEvent* event) {
  if (event->mimeData()->hasUrls()) event->acceptProposedAction();
}

void MainWindow::dropEvent(QDropEvent* event) {
  QStringList paths;
  for (const QUrl& url : event->mimeData()->urls()) {
    if (url.isLocalFile()) paths << url.toLocalFile();
  }
  if (!paths.isEmpty() && files_.confirm_discard_changes()) files_.open_files(paths);
}

}  // namespace nines::gui
