// Document: the text that is edited, what it means, and how to undo every change of it.
#pragma once

#include <functional>
#include <memory>

#include <QDeadlineTimer>
#include <QObject>
#include <QString>
#include <QUndoStack>

#include "gui/editing/changes.hpp"
#include "topologies/loading/load.hpp"

namespace nines::gui {

/// The text is all there is: canvas, forms and editor show what it says, and change it by commands
/// on the undo stack.
class Document final : public QObject {
  Q_OBJECT
 public:
  explicit Document(QObject* parent = nullptr);

  /// An empty topology without a file.
  void start_new();
  /// Throws std::runtime_error, with the path and the system's words; then nothing has changed.
  void open(const QString& path);
  /// A text that came from elsewhere, as a recovery: it has no file, or this one, and counts as
  /// changed.
  /// `based_on` is the `saved_fingerprint` that the text was made from.
  void take(const QString& text, const QString& path, const QString& name,
            const QByteArray& based_on = {});
  /// A copy of what stays as it is, as of the library: nothing is lost until somebody changes it.
  void copy(const QString& text, const QString& name);
  void save(const QString& path);
  /// Another program has changed its file since it was read or saved here.
  bool is_changed_outside() const;
  /// Replaces the text with that of its file, as a step that can be undone. Throws like `open`.
  void reload();
  /// Returns a hash of the file as it is now; empty if there is no file.
  QByteArray fingerprint() const;
  /// Returns the hash that the file had when it was last read or saved here.
  const QByteArray& saved_fingerprint() const { return on_disk_; }

  const std::string& text() const { return loaded_.source.text(); }
  const Loaded& loaded() const { return loaded_; }
  /// What there is to draw: of the text or, where that is no YAML at all, of the last that was.
  const Topology& shown() const { return *shown_; }
  const std::map<std::string, Position>& positions() const { return positions_; }
  Drawn drawn() const { return {shown_, positions_, loaded_.never_reached}; }
  /// False while the text is no YAML: then only the text can be edited.
  bool can_be_drawn() const { return readable_; }
  /// The topology, if nothing is wrong with it.
  const PreparedPtr& topology() const { return loaded_.topology; }

  const QString& path() const { return path_; }
  QString name() const;
  bool is_changed() const { return !stack_.isClean() || taken_; }
  QUndoStack& undo_stack() { return stack_; }

  /// One change by drawing or by a form, as one command. False, and nothing has happened, where the
  /// edit says so or changes nothing. Changes that name the same thing in `merge` become one.
  bool change(const QString& what, const std::function<bool(DocumentEdit&)>& edit,
              const QString& merge = {});
  /// The text as somebody has typed it.
  void type(const std::string& text);
  /// Clock that decides whether a change follows another soon enough to join it. Tests replace it.
  std::function<qint64()> now_ms = [] { return QDeadlineTimer::current().deadline(); };

 Q_SIGNALS:
  /// The text is another, and everything that follows from it.
  void changed();
  void path_changed();
  /// Another document is about to come.
  void opening();
  /// Another document is here.
  void opened();
  /// A change that the text as it is written does not allow.
  void refused(const QString& what);

 private:
  friend class TextChange;
  void set_text(std::string text);
  /// `read`: what the text was read as, if it was.
  void put(std::string text, const QString& path, const QString& name, bool taken,
           Loaded* read = nullptr);
  void show(Loaded loaded);
  std::string directory() const;

  Loaded loaded_;
  std::shared_ptr<const Topology> shown_;
  std::map<std::string, Position> positions_;
  bool readable_ = true;
  bool taken_ = false;
  bool windows_lines_ = false;  ///< the file ends its lines by \r\n
  QString path_;
  QByteArray on_disk_;
  QString name_;
  QUndoStack stack_;
};

}  // namespace nines::gui
