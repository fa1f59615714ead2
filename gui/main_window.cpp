#include "gui/main_window.hpp"

#include <algorithm>
#include <cmath>

#include <QApplication>
#include <QDir>
#include <QInputDialog>
#include <QLibraryInfo>
#include <QMenuBar>
#include <QMessageBox>
#include <QScreen>
#include <QStandardPaths>
#include <QStyle>
#include <QToolTip>

#include "gui/compare/what_if_menu.hpp"
#include "gui/style/icons.hpp"
#include "gui/style/phrases.hpp"
#include "gui/style/words.hpp"
#include "models/catalogue/catalogue.hpp"
#include "studies/version/version.hpp"
#include "topologies/document/document.hpp"

namespace nines::gui {
namespace {

QString settings_file(const QString& folder) {
  const QString base = folder.isEmpty()
                           ? QStandardPaths::writableLocation(QStandardPaths::AppConfigLocation)
                           : folder;
  return base + "/nines-gui.ini";
}

/// With the state of programs (XDG Base Directory Specification 0.8; Qt knows it from 6.7 on), and
/// what an earlier release left among their data comes along.
QString recovery_folder(const QString& folder) {
  if (!folder.isEmpty()) return folder + "/recovery";
  const QString data = QStandardPaths::writableLocation(QStandardPaths::AppLocalDataLocation);
  QString state = qEnvironmentVariable("XDG_STATE_HOME");
  if (!QDir::isAbsolutePath(state)) state = QDir::homePath() + "/.local/state";
  state += "/" + QDir(data).dirName();
  if (!QDir(state + "/recovery").exists() && QDir(data + "/recovery").exists()) {
    QDir().mkpath(state);
    QDir().rename(data + "/recovery", state + "/recovery");
  }
  return state + "/recovery";
}

}  // namespace

MainWindow::MainWindow(const QString& settings_folder)
    : settings_(settings_file(settings_folder), QSettings::IniFormat) {
  use_style();
  set_text_scale(1.0);
  setObjectName("main");
  setAcceptDrops(true);
  ask_about_changes = [this] {
    QMessageBox box(QMessageBox::Question, tr("Unsaved changes"),
                    tr("%1 has changes that are not saved.").arg(document_.name()),
                    QMessageBox::Save | QMessageBox::Discard | QMessageBox::Cancel, this);
    box.button(QMessageBox::Discard)->setText(tr("Do not save"));
    const int answer = box.exec();
    return answer == QMessageBox::Save      ? Answer::save
           : answer == QMessageBox::Discard ? Answer::discard
                                            : Answer::cancel;
  };
  ask_about_conflict = [this] { return show_conflict_dialog(); };
  ask_name = [this](const QString& title, const QString& before) {
    bool yes = false;
    const QString name =
        QInputDialog::getText(this, title, tr("Its name:"), QLineEdit::Normal, before, &yes);
    return yes ? name.trimmed() : QString();
  };
  scene_ = new CanvasScene(document_, this);
  make_pages();
  make_actions();
  make_lesson_actions();
  make_menus();
  recovery_ = std::make_unique<Recovery>(document_, recovery_folder(settings_folder));

  connect(&document_, &Document::changed, this, [this] {
    said_->clear();  // it was about the text before
    show_outline();
    show_title();
  });
  connect(&file_watcher_, &FileWatcher::touched, this, &MainWindow::check_file);
  connect(&found_, &Problems::changed, this, &MainWindow::show_problems);
  connect(&found_, &Problems::show_in_text, this, &MainWindow::show_problem);
  connect(&document_, &Document::path_changed, this, &MainWindow::show_title);
  connect(&document_.undo_stack(), &QUndoStack::cleanChanged, this, &MainWindow::show_title);
  resize(1366, 768);
  restoreGeometry(settings_.value("geometry").toByteArray());
  fit_to_screen();
  set_dark(settings_.value("dark", false).toBool());
  set_text_size(settings_.value("text-size", 100).toInt());
  const QString language = settings_.value("language").toString();
  speak(!language.isEmpty()                               ? language
        : QLocale::system().language() == QLocale::Korean ? "ko"
                                                          : "en");
  next_step_->set_resting(false);
  show_problems();
  show_outline();
  show_title();
  show_recent();
}

/// A saved size may be that of another screen, or of the window while it was maximised.
void MainWindow::fit_to_screen() {
  constexpr int kTitleBar = 40;
  const QRect free = screen()->availableGeometry().adjusted(0, kTitleBar, 0, 0);
  resize(size().boundedTo(free.size()));
  if (!free.contains(geometry()))
    setGeometry(QStyle::alignedRect(Qt::LeftToRight, Qt::AlignCenter, size(), free));
}

MainWindow::~MainWindow() {
  // A field signals its value when it loses the focus, which must happen while its page is whole.
  if (focusWidget() != nullptr) focusWidget()->clearFocus();
  disconnect(&document_, nullptr, this, nullptr);
  disconnect(&found_, nullptr, this, nullptr);
  delete centralWidget();  // its pages refer to the document
  disconnect(&document_.undo_stack(), nullptr, this, nullptr);
  qApp->removeTranslator(&translator_);
  qApp->removeTranslator(&library_translator_);
  qApp->removeTranslator(&qt_translator_);
}

// ---- Settings --------------------------------------------------------------------------------

void MainWindow::set_language(const QString& language) {
  settings_.setValue("language", language);
  speak(language);
}

/// Until somebody chooses a language, that of the system counts.
void MainWindow::speak(const QString& language) {
  language_ = language;
  for (QTranslator* t : {&translator_, &library_translator_, &qt_translator_}) {
    qApp->removeTranslator(t);
  }
  read_phrases(":/translations/phrases_" + language + ".txt");
  if (language != "en") {
    if (translator_.load(":/translations/nines_" + language)) qApp->installTranslator(&translator_);
    if (library_translator_.load(":/translations/library_" + language)) {
      qApp->installTranslator(&library_translator_);
    }
    if (qt_translator_.load("qtbase_" + language,
                            QLibraryInfo::path(QLibraryInfo::TranslationsPath))) {
      qApp->installTranslator(&qt_translator_);
    }
  }
  actions_["english"]->setChecked(language == "en");
  actions_["korean"]->setChecked(language == "ko");
}

void MainWindow::set_dark(bool dark) {
  dark_ = dark;
  settings_.setValue("dark", dark);
  actions_["dark"]->setChecked(dark);
  const Theme theme = dark ? dark_theme() : light_theme();
  // Style sheets would keep the size of text from the widgets.
  qApp->setPalette(palette_of(theme));
  QToolTip::setPalette(palette_of(theme));
  refresh_theme();
}

void MainWindow::refresh_theme() {
  const Theme theme = dark_ ? dark_theme() : light_theme();
  for (const auto& [made, name] : icons_) made->setIcon(icon(name, theme));
  run_->setIcon(icon_pixmap("run", theme.on_accent, 24));
  tell_of_new_look(*this);
  scene_->set_theme(theme);
  show_problems();
  show_outline();
}

void MainWindow::changeEvent(QEvent* event) {
  if (event->type() == QEvent::LanguageChange) {
    texts_.again();
    said_->clear();
    show_recent();
    scene_->set_theme(scene_->theme());  // it says what is wrong, too
  }
  // Network file systems do not report changes.
  if (event->type() == QEvent::ActivationChange && isActiveWindow()) {
    QTimer::singleShot(0, this, &MainWindow::check_file);
  }
  QMainWindow::changeEvent(event);
}

// ---- What is said ----------------------------------------------------------------------------

void MainWindow::say(const QString& what) {
  said_->setText(what);
  said_->setToolTip(what);
}

void MainWindow::show_title() {
  setWindowTitle(QStringLiteral("%1[*] – nines").arg(document_.name()));
  setWindowModified(document_.is_changed());
}

void MainWindow::thing_selected(const QStringList& names) {
  sheet_->show_things(names);
  brief_->show_things(names);
  if (selecting_ || names.size() != 1) return;
  selecting_ = true;
  for (int row = 0; row < outline_->rowCount(); ++row) {
    if (outline_->item(row, 1)->data(Qt::UserRole).toString() == names.front()) {
      outline_->setCurrentCell(row, 1);
    }
  }
  selecting_ = false;
}

void MainWindow::rename(const QString& name) {
  if (!written_at(document_.loaded().root, name.toStdString())) return;  // it has no name to change
  QString plain = name;
  plain.remove("domain:");
  rename_to(name, ask_name(tr("Rename %1").arg(plain), plain));
}

void MainWindow::rename_to(const QString& name, const QString& by) {
  QString plain = name;
  plain.remove("domain:");
  if (by.isEmpty() || by == plain) return;
  const std::string why = why_no_name(document_.loaded().root, by.toStdString());
  if (!why.empty()) {
    say(told(why));
    return;
  }
  const bool done = document_.change(tr("Rename %1 to %2").arg(plain, by), [&](DocumentEdit& edit) {
    return rename_thing(edit, name.toStdString(), by.toStdString());
  });
  if (!done) return;
  const QString now = (name.startsWith("domain:") ? "domain:" : "") + by;
  scene_->select({now});
  sheet_->show_thing(now);
}

void MainWindow::context_menu(const QString& name, QPoint global) {
  if (playback_->active()) {
    if (name.isEmpty()) return;
    QMenu* menu = playback_->menu_for(name);
    if (menu->isEmpty()) {
      delete menu;
      return;
    }
    menu->popup(global);
    return;
  }
  auto* menu = new QMenu(this);
  menu->setAttribute(Qt::WA_DeleteOnClose);
  add_what_ifs(*menu, name);
  for (const char* key : {"", "twin", "cut", "copy", "paste", "duplicate", "delete", "", "link",
                          "group", "domain", "service", "", "layout"}) {
    *key == '\0' ? void(menu->addSeparator()) : menu->addAction(actions_.at(key));
  }
  menu->popup(global);
}

void MainWindow::add_what_ifs(QMenu& menu, const QString& thing) {
  gui::add_what_ifs(menu, document_, thing, [this](const Words& name, const Loaded& alternative) {
    if (!alternative.topology) {
      const QString why = alternative.diagnostics.empty()
                              ? QString()
                              : told(alternative.diagnostics.front().message);
      return say(tr("%1: that design does not work. %2").arg(name(), why));
    }
    compare_->what_if(name, alternative.topology);
    show_page(Page::compare);
  });
}

void MainWindow::about() {
  QMessageBox::about(
      this, tr("About nines"),
      QStringLiteral("<h3>nines %1</h3><p>%2</p><p>Qt %3</p><p>%4</p>")
          .arg(QString::fromStdString(version_with_commit()),
               tr("How many nines will it have? A simulator of high-availability "
                  "topologies."),
               qVersion(), tr("The front end is under the GPL 3, as Qt Charts is.")));
}

// ---- Pages -----------------------------------------------------------------------------------

void MainWindow::show_page(Page page) {
  if (front_->currentWidget() == room_) present(false);
  front_->setCurrentWidget(outer_);
  pages_->setCurrentIndex(static_cast<int>(page));
  show_status();
}
void MainWindow::show_start() {
  if (front_->currentWidget() == room_) present(false);
  front_->setCurrentWidget(start_);
  show_status();
}
void MainWindow::show_tray(Tray tray) {
  show_page(Page::design);
  tray_->setCurrentIndex(static_cast<int>(tray));
  if (tray_->isHidden()) {
    tray_->show();
    size_panels();
  }
  if (outline_is_old_) show_outline();
  show_status();
}
void MainWindow::close_tray() {
  tray_->hide();
  if (is_narrow_) size_panels();
  show_status();
}
void MainWindow::show_side(Side side) {
  show_page(Page::design);
  if (side_->isHidden() && !presenting_) close_tray();
  side_->setCurrentIndex(static_cast<int>(side));
}

void MainWindow::commit() {
  sheet_->commit();
  brief_->commit();
}

bool MainWindow::is_busy() const {
  return results_->job().state() != RunJob::State::idle || results_->drawing().is_busy() ||
         compare_->running() || plan_->running() || playback_->is_seeking() ||
         results_->is_reporting() || structure_->running() || found_.is_busy() ||
         start_->is_busy() || flow_->is_checking() || notes_.running();
}

void MainWindow::run() {
  commit();
  if (!document_.topology()) {
    show_page(Page::design);
    say(found_.all().empty() ? next_step_->words()
                             : tr("Something is wrong with the topology: see the problems."));
    if (found_.all().size() > 1) show_tray(Tray::problems);
    return;
  }
  show_page(Page::results);
  results_->start();
}

}  // namespace nines::gui
