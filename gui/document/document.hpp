// The open topology file: its YAML text, the parsed result and the undo stack. Start here. The rest
// of this folder is the text editor, the problem list, the file watcher and crash recovery.
#pragma once

#include <functional>
#include <memory>

#include <QDeadlineTimer>
#include <QObject>
#include <QString>
#include <QUndoStack>

#include "topologies/editing/operations/topology_edits.hpp"
#include "topologies/loading/load.hpp"

namespace nines::gui {

/// The text is the single source of truth. The canvas, forms and text editor display it, and change
/// it only through undo commands.
class Document final : public QObject {
  Q_OBJECT
 public:
  explicit Document(QObject* parent = nullptr);

  void new_document();
  /// Opens a file. On failure, throws std::runtime_error (path and system error); nothing changes.
  void open(const QString& path);
  /// Opens recovered text, which counts as modified. `path` may be empty.
  /// `base_file_hash` is the hash of the file version that the text was edited from.
  void open_text_as_modified(const QString& text, const QString& path, const QString& name,
                             const QByteArray& base_file_hash = {});
  /// Opens an imported topology with no file. It counts as modified.
  void open_imported(LoadResult topology, const QString& name);
  /// Opens `text`, such as a library topology, with no file. It counts as unmodified until edited.
  void open_text_as_unmodified(const QString& text, const QString& name);
  void save(const QString& path);
  bool is_modified_on_disk() const;
  /// Replaces the text with the file's contents, as an undo command. Throws like `open`.
  void reload();
  /// Returns a hash of the file as it is now; empty if there is no file.
  QByteArray current_file_hash() const;
  /// Returns the hash that the file had when this document last read or saved it.
  const QByteArray& file_hash_at_last_load_or_save() const {
    return file_hash_at_last_load_or_save_;
  }

  const std::string& text() const { return load_result_.source.text(); }
  const LoadResult& load_result() const { return load_result_; }
  /// Returns the topology to draw: the current one, even with errors, or else the last readable.
  const Topology& displayed_topology() const { return *displayed_topology_; }
  const std::map<std::string, Position>& component_positions() const {
    return component_positions_;
  }
  DiagramContent diagram_content() const {
    return {displayed_topology_, component_positions_, load_result_.unreachable_replicas};
  }
  /// Returns false while the text does not parse. Only the text editor can change it then.
  bool is_valid_yaml() const { return is_valid_yaml_; }
  /// Returns the validated topology, or null if the text has errors.
  const LazilyCompiledTopologyPtr& validated_topology() const { return load_result_.topology; }

  const QString& path() const { return path_; }
  QString name() const;
  bool is_modified() const { return !undo_stack_.isClean() || opened_as_modified_; }
  QUndoStack& undo_stack() { return undo_stack_; }

  /// Runs `edit` as one undo command. Returns false, with no change, if `edit` fails, cannot be
  /// written into the text or leaves it the same. Edits in quick succession with the same non-empty
  /// `merge_key` are merged.
  bool apply_edit(const QString& description, const std::function<bool(EditableDocument&)>& edit,
                  const QString& merge_key = {});
  /// Replaces the whole design with `yaml`, as one undo command.
  void replace_text(const QString& description, const std::string& yaml);
  /// Replaces the text with the text editor's contents, as an undo command.
  void set_text_from_editor(const std::string& text);
  /// The clock that decides whether two edits are close enough in time to merge. Tests replace it.
  std::function<qint64()> now_ms = [] { return QDeadlineTimer::current().deadline(); };

 Q_SIGNALS:
  /// Emitted after the text has changed and has been parsed again.
  void changed();
  void path_changed();
  void about_to_open();
  /// Emitted after a different document has replaced the current one.
  void opened();
  /// Emitted when an edit cannot be applied to the text as it is written.
  void edit_rejected(const QString& description);

 private:
  friend class TextEditCommand;
  void set_text(std::string text);
  /// Replaces the document and clears the undo stack. `preloaded` avoids parsing `text` again.
  void reset(std::string text, const QString& path, const QString& name, bool starts_modified,
             LoadResult* preloaded = nullptr);
  void set_load_result(LoadResult loaded);
  std::string directory() const;

  LoadResult load_result_;
  std::shared_ptr<const Topology> displayed_topology_;
  std::map<std::string, Position> component_positions_;
  bool is_valid_yaml_ = true;
  bool opened_as_modified_ = false;
  bool uses_crlf_ = false;
  QString path_;
  QByteArray file_hash_at_last_load_or_save_;
  QString name_;
  QUndoStack undo_stack_;
};

}  // namespace nines::gui
