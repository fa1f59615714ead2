#include "gui/window/file_controller.hpp"

#include <algorithm>

#include <QApplication>
#include <QDir>
#include <QFileDialog>
#include <QLocale>
#include <QMessageBox>

#include "engine/base/lists.hpp"
#include "engine/platform/files.hpp"
#include "gui/review/import_form.hpp"
#include "gui/start/library_preview.hpp"
#include "gui/style/formatting.hpp"
#include "gui/work/configuration_path.hpp"
#include "topologies/importing/import.hpp"
#include "topologies/loading/open_ranges.hpp"

namespace nines::gui {

FileController::FileController(QWidget& window, Document& document, Workspace& workspace,
                               QSettings& settings, const QString& recovery_folder)
    : window_(window),
      document_(document),
      workspace_(workspace),
      settings_(settings),
      crash_recovery_(document, recovery_folder) {
  connect(&file_watcher_, &FileWatcher::file_touched, this,
          &FileController::check_for_external_change);
  connect(&workspace.start, &StartPage::open_file_requested, this,
          &FileController::confirm_and_open);
  connect(&workspace.start, &StartPage::open_topology_requested, this,
          &FileController::open_library_topology);
  connect(&workspace.start, &StartPage::purchase_requested, this, [this](const QString& name) {
    if (open_library_topology(name)) workspace_.show_page(Page::plan);
  });

  connect(&workspace.library, &LibraryPage::open_topology_requested, this,
          &FileController::open_library_topology);
  connect(&workspace.lessons, &LessonsPage::open_file_requested, this,
          &FileController::prompt_open);
  const auto open_design = [this](const QString& yaml, const QString& name) {
    if (confirm_discard_changes()) open_yaml_as_unsaved_copy(yaml, name);
  };
  connect(&workspace.plan, &PlanPage::open_design_requested, this, open_design);
  connect(&workspace.studies, &StudiesPage::open_design_requested, this, open_design);
  const auto forget = [this](const QString& path) {
    QStringList recent = recent_files();
    recent.removeAll(path);
    set_recent_files(recent);
  };
  connect(&workspace.start, &StartPage::forget_file_requested, this, forget, Qt::QueuedConnection);
  connect(&workspace.review, &ReviewPage::about_to_open_topology, &workspace.design.break_it,
          &BreakIt::end);
  connect(&workspace.review, &ReviewPage::topology_opened, this, [this](const QStringList& paths) {
    if (paths.size() == 1 && !platform::is_pipe_path(to_utf8(paths.front())))
      add_recent_file(paths.front());
    workspace_.fix_finder.leave_to_import_review();
    workspace_.design.next_step_bar.show_default_failure_rates_notice();
    workspace_.design.canvas.zoom_to_fit_legibly();
  });
}

bool FileController::confirm_discard_changes() {
  workspace_.commit_pending_edits();
  if (!document_.is_modified()) return true;
  switch (ask_about_changes()) {
    case SaveChoice::save:
      return save();
    case SaveChoice::discard:
      return true;
    case SaveChoice::cancel:
      break;
  }
  return false;
}

SaveChoice FileController::show_changes_dialog() {
  QMessageBox box(QMessageBox::Question, tr("Unsaved changes"),
                  tr("%1 has unsaved changes.").arg(document_.name()),
                  QMessageBox::Save | QMessageBox::Discard | QMessageBox::Cancel, &window_);
  box.button(QMessageBox::Discard)->setText(tr("Do not save"));
  const int answer = box.exec();
  if (answer == QMessageBox::Save) return SaveChoice::save;
  return answer == QMessageBox::Discard ? SaveChoice::discard : SaveChoice::cancel;
}

void FileController::new_document() {
  workspace_.design.break_it.end();
  document_.new_document();
  workspace_.show_page(Page::design);
}

bool FileController::open(const QString& path) {
  if (is_study_or_store(path)) {
    workspace_.studies.open(path);
    workspace_.show_page(Page::studies);
    add_recent_file(path);
    return true;
  }
  if (is_lesson_file(to_utf8(path)) || is_homework_file(to_utf8(path))) return open_lesson(path);
  // A configuration may hold passwords, so its text must never become the document.
  if (is_configuration_path(path)) {
    import_configuration({path});
    return true;
  }
  workspace_.design.break_it.end();
  try {
    document_.open(path);
  } catch (const std::exception& error) {
    Q_EMIT status_message(translate_message(message_of(error)));
    return false;
  }
  add_recent_file(document_.path());
  if (show_opened_document() == Page::plan) return true;
  if (workspace_.design.problems.diagnostics().size() > 1)
    workspace_.show_bottom_panel(BottomPanel::problems);
  if (!document_.is_valid_yaml())
    workspace_.design.go_to_problem(0);  // nothing but the text can be shown
  return true;
}

bool FileController::open_files(const QStringList& paths) {
  if (paths.size() < 2 || std::ranges::none_of(paths, is_configuration_path))
    return open(paths.value(0));
  import_configuration(paths);
  return true;
}

void FileController::import_configuration(QStringList paths) {
  if (paths.isEmpty()) return;
  for (QString& path : paths) path = QDir::cleanPath(QFileInfo(path).absoluteFilePath());
  paths.removeDuplicates();
  workspace_.review.start_import({paths});
  workspace_.show_page(Page::review);
}

void FileController::open_yaml_as_unsaved_copy(const QString& yaml, const QString& name) {
  workspace_.design.break_it.end();
  document_.open_text_as_unmodified(yaml, name);
  show_opened_document();
}

/// A file that leaves its quantities to the plan opens on that page.
Page FileController::show_opened_document() {
  const LoadResult& design = document_.load_result();
  const bool is_purchase =
      (design.topology || lacks_only_room(design)) && has_purchase_options(design.root);
  workspace_.design.canvas.zoom_to_fit_legibly();
  workspace_.show_page(is_purchase ? Page::plan : Page::design);
  return workspace_.current_page();
}

void FileController::confirm_and_open(const QString& path) {
  if (confirm_discard_changes()) open(path);
}

bool FileController::open_as_unsaved_copy(const QString& path) {
  if (!confirm_discard_changes()) return false;
  QFile file(path);
  if (!file.open(QIODevice::ReadOnly)) {
    Q_EMIT status_message(path + ": " + file.errorString());
    return false;
  }
  open_yaml_as_unsaved_copy(QString::fromUtf8(file.readAll()), QFileInfo(path).fileName());
  return true;
}

bool FileController::open_library_topology(const QString& name) {
  return open_as_unsaved_copy(to_qstring(library_topology_path(to_utf8(name))));
}

void FileController::prompt_open() {
  if (!confirm_discard_changes()) return;
  const QString path = QFileDialog::getOpenFileName(
      &window_, tr("Open a topology, a configuration or a lesson"), {},
      tr("Topologies, configurations and lessons (*.yaml *.yml *.json *.conf *.cfg *.db);;All "
         "files (*)"));
  if (!path.isEmpty()) open(path);
}

void FileController::prompt_import_files() {
  if (!confirm_discard_changes()) return;
  import_configuration(QFileDialog::getOpenFileNames(&window_, tr("Import a configuration"), {},
                                                     ImportForm::configuration_file_filter()));
}

void FileController::prompt_import_folder() {
  if (!confirm_discard_changes()) return;
  const QString folder = QFileDialog::getExistingDirectory(&window_, tr("Import a folder"));
  if (!folder.isEmpty()) import_configuration({folder});
}

bool FileController::save() {
  workspace_.commit_pending_edits();
  if (document_.path().isEmpty()) return prompt_save_as();
  return document_.is_modified_on_disk() ? resolve_file_conflict() : save_as(document_.path());
}

bool FileController::prompt_save_as() {
  const QString path = QFileDialog::getSaveFileName(
      &window_, tr("Save topology"),
      document_.path().isEmpty() ? "topology.yaml" : document_.path(), tr("Topologies (*.yaml)"));
  if (!path.isEmpty()) save_as(path);
  return !document_.is_modified();
}

bool FileController::save_as(const QString& path) {
  workspace_.commit_pending_edits();
  if (is_protected_from_saving(path)) {
    QMessageBox box(QMessageBox::Warning, tr("Save"),
                    tr("%1 is a configuration, which nines never overwrites. Save the topology "
                       "under another name.")
                        .arg(QFileInfo(path).fileName()),
                    QMessageBox::Ok, &window_);
    box.setTextFormat(Qt::PlainText);
    box.exec();
    return false;
  }
  try {
    document_.save(path);
  } catch (const std::exception& error) {
    QMessageBox::warning(&window_, tr("Save"), to_qstring(error.what()));
    return false;
  }
  add_recent_file(document_.path());
  Q_EMIT status_message(tr("Saved."));
  return true;
}

/// Returns true if `path` is a configuration, or a file that the last import read.
bool FileController::is_protected_from_saving(const QString& path) const {
  const QFileInfo file(path);
  if (!file.isFile()) return false;
  const ImportedFiles* const imported = workspace_.review.imported_files();
  const auto is_same_file = [&](const SourceText& source) {
    return QFileInfo(to_qstring(source.path())) == file;
  };
  return is_configuration_path(path) ||
         (imported != nullptr && imported->succeeded() &&
          std::ranges::any_of(imported->result.sources, is_same_file));
}

void FileController::check_for_external_change() {
  // Skip while a dialog is open: closing it activates the window, which checks again.
  if (QApplication::activeModalWidget() != nullptr || !document_.is_modified_on_disk()) return;
  workspace_.commit_pending_edits();
  if (!document_.is_modified()) return reload();
  if (window_.isActiveWindow() &&
      file_hash_at_last_conflict_prompt_ != document_.current_file_hash())
    resolve_file_conflict();
}

/// Asks the user whether to reload, overwrite or save elsewhere. Returns true if it saved.
bool FileController::resolve_file_conflict() {
  file_hash_at_last_conflict_prompt_ = document_.current_file_hash();
  switch (ask_about_conflict()) {
    case FileConflictChoice::reload:
      reload();
      return false;
    case FileConflictChoice::save_as:
      return prompt_save_as();
    case FileConflictChoice::overwrite:
      return save_as(document_.path());
    case FileConflictChoice::cancel:
      break;
  }
  return false;
}

FileConflictChoice FileController::show_conflict_dialog() {
  QMessageBox box(
      QMessageBox::Warning, tr("Changed by another program"),
      tr("%1 has been changed by another program, and differs from the design in this window.")
          .arg(document_.name()),
      QMessageBox::Cancel, &window_);
  box.setTextFormat(Qt::PlainText);
  const std::map<QAbstractButton*, FileConflictChoice> choices{
      {box.addButton(tr("Reload"), QMessageBox::AcceptRole), FileConflictChoice::reload},
      {box.addButton(tr("Save as…"), QMessageBox::AcceptRole), FileConflictChoice::save_as},
      {box.addButton(tr("Overwrite"), QMessageBox::DestructiveRole),
       FileConflictChoice::overwrite}};
  box.setDefaultButton(QMessageBox::Cancel);
  box.exec();
  const auto chosen = choices.find(box.clickedButton());
  return chosen == choices.end() ? FileConflictChoice::cancel : chosen->second;
}

void FileController::reload() {
  if (is_configuration_path(document_.path())) {
    Q_EMIT status_message(
        tr("%1 was not reloaded, because it is now a configuration.").arg(document_.name()));
    return;
  }
  try {
    document_.reload();
    Q_EMIT status_message(
        tr("%1 was reloaded, because another program changed it.").arg(document_.name()));
  } catch (const std::exception& error) {
    Q_EMIT status_message(translate_message(message_of(error)));
  }
}

bool FileController::offer_crash_recovery() {
  for (const Recovery::Snapshot& snapshot : crash_recovery_.orphaned_snapshots()) {
    const QString name =
        snapshot.document_path.isEmpty() ? tr("an untitled topology") : snapshot.document_path;
    QMessageBox box(QMessageBox::Question, tr("Recovery"),
                    tr("nines exited with unsaved changes to %1 (autosaved %2). Restore them?")
                        .arg(name, QLocale().toString(snapshot.saved_at, QLocale::ShortFormat)),
                    QMessageBox::Yes | QMessageBox::No | QMessageBox::Ignore, &window_);
    box.setTextFormat(Qt::PlainText);
    box.button(QMessageBox::Yes)->setText(tr("Restore"));
    box.button(QMessageBox::No)->setText(tr("Discard changes"));
    box.button(QMessageBox::Ignore)->setText(tr("Ask next time"));
    box.setDefaultButton(QMessageBox::Yes);
    box.setEscapeButton(QMessageBox::Ignore);
    const int answer = box.exec();
    if (answer == QMessageBox::Ignore) continue;
    if (answer == QMessageBox::Yes) {
      document_.open_text_as_modified(snapshot.text, snapshot.document_path, {},
                                      snapshot.base_file_hash);
      crash_recovery_.save_snapshot();
      Recovery::discard(snapshot);
      if (document_.is_modified_on_disk()) resolve_file_conflict();
      return true;
    }
    Recovery::discard(snapshot);
  }
  return false;
}

void FileController::add_recent_file(const QString& path) {
  constexpr int kMaxRecentFiles = 8;
  QStringList recent = recent_files();
  recent.removeAll(path);
  recent.prepend(path);
  set_recent_files(recent.mid(0, kMaxRecentFiles));
}

void FileController::set_recent_files(const QStringList& paths) {
  settings_.setValue("recent", paths);
  Q_EMIT recent_files_changed();
}

}  // namespace nines::gui
