// Opens, imports, saves and reloads the document, and restores it after a crash.
#pragma once

#include <QSettings>

#include "gui/document/file_watcher.hpp"
#include "gui/document/recovery.hpp"
#include "gui/window/workspace.hpp"

namespace nines::gui {

/// The user's reply when unsaved changes would be lost.
enum class SaveChoice : unsigned char { save, discard, cancel };
/// The user's reply when both the document and its file have changed.
enum class FileConflictChoice : unsigned char { reload, save_as, overwrite, cancel };

class FileController final : public QObject {
  Q_OBJECT
 public:
  FileController(QWidget& window, Document& document, Workspace& workspace, QSettings& settings,
                 const QString& recovery_folder);

  /// Offers to save unsaved changes. Returns true if the document may be replaced.
  bool confirm_discard_changes();

  // These replace the document without asking.
  void new_document();
  /// Opens a topology or a lesson, or starts importing a configuration or a folder. On failure,
  /// shows the error and returns false.
  bool open(const QString& path);
  /// Starts importing all `paths` together if any is a configuration. Otherwise opens the first.
  bool open_files(const QStringList& paths);
  /// Starts importing files and folders in the background. The Review page shows the outcome.
  void import_configuration(QStringList paths);
  void open_yaml_as_unsaved_copy(const QString& yaml, const QString& name);

  // These call `confirm_discard_changes` first.
  void confirm_and_open(const QString& path);
  /// Opens a file's contents as a new unsaved document, so that the file is never overwritten.
  bool open_as_unsaved_copy(const QString& path);
  bool open_library_topology(const QString& name);
  void prompt_open();
  void prompt_import_files();
  void prompt_import_folder();

  bool save();
  bool save_as(const QString& path);
  /// Returns true if no changes remain unsaved.
  bool prompt_save_as();
  /// Reloads the file if another program changed it. With unsaved edits, asks the user instead.
  void check_for_external_change();
  /// Offers to restore unsaved work left by a crash. Returns true if a document was restored.
  bool offer_crash_recovery();
  QStringList recent_files() const { return settings_.value("recent").toStringList(); }

  std::function<bool(const QString& path)> open_lesson;  ///< set by `LessonController`
  // The dialogs, which tests replace.
  std::function<SaveChoice()> ask_about_changes = [this] { return show_changes_dialog(); };
  std::function<FileConflictChoice()> ask_about_conflict = [this] {
    return show_conflict_dialog();
  };

 Q_SIGNALS:
  void status_message(const QString& text);
  void recent_files_changed();

 private:
  SaveChoice show_changes_dialog();
  FileConflictChoice show_conflict_dialog();
  bool resolve_file_conflict();
  Page show_opened_document();
  void reload();
  bool is_protected_from_saving(const QString& path) const;
  void add_recent_file(const QString& path);
  void set_recent_files(const QStringList& paths);

  QWidget& window_;
  Document& document_;
  Workspace& workspace_;
  QSettings& settings_;
  FileWatcher file_watcher_{document_};
  Recovery crash_recovery_;
  QByteArray file_hash_at_last_conflict_prompt_;
};

}  // namespace nines::gui
