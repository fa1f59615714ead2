// Files in the main window: opened, saved, recovered, printed; and that nothing is lost on the way.
#include <algorithm>

#include <QApplication>
#include <QCloseEvent>
#include <QDir>
#include <QFileInfo>
#include <QLocale>
#include <QMenu>
#include <QMessageBox>
#include <QMimeData>
#include <QPainter>
#include <QPrintDialog>
#include <QPrinter>
#include <QPushButton>

#include "gui/main_window.hpp"
#include "gui/style/words.hpp"
#include "gui/work/export.hpp"
#include "topologies/importing/import.hpp"
#include "topologies/loading/load.hpp"

namespace nines::gui {
namespace {

constexpr int kMostRecent = 8;

}  // namespace

bool MainWindow::may_lose_changes() {
  commit();
  if (!document_.is_changed()) return true;
  switch (ask_about_changes()) {
    case Answer::save:
      return save();
    case Answer::discard:
      return true;
    case Answer::cancel:
      break;
  }
  return false;
}

void MainWindow::start_new() {
  playback_->end();
  structure_->clear();
  document_.start_new();
  show_page(Page::design);
}

bool MainWindow::open(const QString& path) {
  if (is_lesson(utf8(path))) return teach(path);
  if (path.endsWith(".cfg")) return import_from(path);
  playback_->end();
  structure_->clear();
  try {
    document_.open(path);
  } catch (const std::exception& error) {
    say(told(error.what()));
    return false;
  }
  note_recent(document_.path());
  view_->fit();
  show_page(Page::design);
  if (found_.all().size() > 1) show_tray(Tray::problems);
  return true;
}

bool MainWindow::import_from(const QString& path) {
  std::optional<Imported> imported;
  try {
    imported = import_file(path.toStdString());
  } catch (const std::exception& error) {
    say(told(error.what()));
    return false;
  }
  if (!imported->diagnostics.empty()) {
    QStringList remarks;
    for (const Diagnostic& diagnostic : imported->diagnostics) {
      const std::size_t line = imported->source.position(diagnostic.place.begin).line;
      remarks += tr("Line %1: %2.").arg(line).arg(told(diagnostic.message));
    }
    const bool good = !imported->topology.empty();
    auto* box =
        new QMessageBox(good ? QMessageBox::Information : QMessageBox::Warning, tr("Import"),
                        good ? tr("%1 is drawn. Look at this:").arg(QFileInfo(path).fileName())
                             : tr("%1 cannot be imported.").arg(QFileInfo(path).fileName()),
                        QMessageBox::Ok, this);
    box->setObjectName("import-remarks");
    box->setAttribute(Qt::WA_DeleteOnClose);
    box->setInformativeText(remarks.join("\n"));
    box->open();
    if (!good) return false;
  }
  playback_->end();
  structure_->clear();
  document_.take(text(imported->topology), {}, QFileInfo(path).completeBaseName() + ".yaml");
  next_step_->tell_of_import();
  view_->fit();
  show_page(Page::design);
  return true;
}

bool MainWindow::open_library(const QString& name) {
  return open_copy(text(library_path(name.toStdString())));
}

bool MainWindow::open_copy(const QString& path) {
  if (!may_lose_changes()) return false;
  QFile file(path);
  if (!file.open(QIODevice::ReadOnly)) {
    say(path + ": " + file.errorString());
    return false;
  }
  show_copy(QString::fromUtf8(file.readAll()), QFileInfo(path).fileName());
  return true;
}

void MainWindow::show_copy(const QString& yaml, const QString& name) {
  playback_->end();
  structure_->clear();
  document_.copy(yaml, name);
  view_->fit();
  show_page(Page::design);
}

bool MainWindow::save() {
  commit();
  if (document_.path().isEmpty()) {
    actions_["save-as"]->trigger();
    return !document_.is_changed();
  }
  return document_.is_changed_outside() ? resolve_conflict() : save_as(document_.path());
}

/// Reloads a file that another program has changed, or asks if the design has changes of its own.
void MainWindow::check_file() {
  // The window is activated, and checks again, when a dialog closes.
  if (QApplication::activeModalWidget() != nullptr || !document_.is_changed_outside()) return;
  commit();
  if (!document_.is_changed()) return reload();
  if (isActiveWindow() && asked_about_ != document_.fingerprint()) resolve_conflict();
}

/// Returns whether the design was saved.
bool MainWindow::resolve_conflict() {
  asked_about_ = document_.fingerprint();
  switch (ask_about_conflict()) {
    case Conflict::reload:
      reload();
      return false;
    case Conflict::save_as:
      actions_["save-as"]->trigger();
      return !document_.is_changed();
    case Conflict::overwrite:
      return save_as(document_.path());
    case Conflict::cancel:
      break;
  }
  return false;
}

MainWindow::Conflict MainWindow::show_conflict_dialog() {
  QMessageBox box(
      QMessageBox::Warning, tr("Changed by another program"),
      tr("%1 has been changed by another program, and differs from the design in this window.")
          .arg(document_.name()),
      QMessageBox::Cancel, this);
  box.setTextFormat(Qt::PlainText);
  const std::map<QAbstractButton*, Conflict> choices{
      {box.addButton(tr("Reload"), QMessageBox::AcceptRole), Conflict::reload},
      {box.addButton(tr("Save as…"), QMessageBox::AcceptRole), Conflict::save_as},
      {box.addButton(tr("Overwrite"), QMessageBox::DestructiveRole), Conflict::overwrite}};
  box.setDefaultButton(QMessageBox::Cancel);
  box.exec();
  const auto chosen = choices.find(box.clickedButton());
  return chosen == choices.end() ? Conflict::cancel : chosen->second;
}

void MainWindow::reload() {
  try {
    document_.reload();
    say(tr("%1 was reloaded, because another program changed it.").arg(document_.name()));
  } catch (const std::exception& error) {
    say(told(error.what()));
  }
}

bool MainWindow::save_as(const QString& path) {
  commit();
  try {
    document_.save(path);
  } catch (const std::exception& error) {
    QMessageBox::warning(this, tr("Save"), text(error.what()));
    return false;
  }
  note_recent(document_.path());
  say(tr("Saved."));
  return true;
}

void MainWindow::note_recent(const QString& path) {
  QStringList recent = settings_.value("recent").toStringList();
  recent.removeAll(path);
  recent.prepend(path);
  while (recent.size() > kMostRecent) recent.removeLast();
  settings_.setValue("recent", recent);
  show_recent();
}

void MainWindow::show_recent() {
  if (recent_ == nullptr) return;
  recent_->clear();
  const QStringList paths = settings_.value("recent").toStringList();
  start_->show_recent(paths);
  for (const QString& path : paths) {
    recent_->addAction(QDir::toNativeSeparators(path), this, [this, path] {
      if (may_lose_changes()) open(path);
    });
  }
  recent_->setEnabled(!recent_->isEmpty());
}

bool MainWindow::offer_recoveries() {
  for (const Recovery::Left& left : recovery_->left()) {
    const QString name = left.path.isEmpty() ? tr("a topology that was never saved") : left.path;
    const auto answer =
        QMessageBox::question(this, tr("Recovery"),
                              tr("The program ended without saving %1, of %2. Take it back?")
                                  .arg(name, QLocale().toString(left.when, QLocale::ShortFormat)),
                              QMessageBox::Yes | QMessageBox::No | QMessageBox::Ignore);
    if (answer == QMessageBox::Ignore) continue;
    if (answer == QMessageBox::Yes) {
      document_.take(left.text, left.path, {}, left.based_on);
      recovery_->keep_now();
      Recovery::forget(left);
      if (document_.is_changed_outside()) resolve_conflict();
      return true;
    }
    Recovery::forget(left);
  }
  return false;
}

void MainWindow::closeEvent(QCloseEvent* event) {
  if (!may_lose_homework() || !may_lose_changes()) {
    event->ignore();
    return;
  }
  results_->job().stop();
  playback_->pause();
  settings_.setValue("geometry", saveGeometry());
  event->accept();
}

void MainWindow::dragEnterEvent(QDragEnterEvent* event) {
  if (event->mimeData()->hasUrls()) event->acceptProposedAction();
}

void MainWindow::dropEvent(QDropEvent* event) {
  for (const QUrl& url : event->mimeData()->urls()) {
    if (!url.isLocalFile() || !may_lose_changes()) continue;
    open(url.toLocalFile());
    return;
  }
}

void MainWindow::save_canvas(const QString& path) {
  try {
    const bool of_result = pages_->currentWidget() == results_ && results_->drawing().isVisible();
    save_diagram(of_result ? results_->drawing().diagram() : *scene_, path, document_.name());
    say(tr("Saved."));
  } catch (const std::exception& error) {
    QMessageBox::warning(this, tr("Save the drawing"), text(error.what()));
  }
}

/// The result where that is looked at; else the drawing.
void MainWindow::print() {
  QPrinter printer(QPrinter::HighResolution);
  printer.setPageOrientation(QPageLayout::Landscape);
  QPrintDialog dialog(&printer, this);
  if (dialog.exec() != QDialog::Accepted) return;
  if (pages_->currentWidget() == results_) return room_->print(printer);
  Diagram light;
  light.draw(document_.drawn());
  QPainter painter(&printer);
  light.paint_into(painter, QRectF(0, 0, printer.width(), printer.height()),
                   printer.resolution() / 72.0);
}

}  // namespace nines::gui
