// Crash recovery: saves snapshots of unsaved changes, and finds those left by an earlier crash.
#pragma once

#include <memory>

#include <QDateTime>
#include <QLockFile>
#include <QString>
#include <QTimer>

#include "gui/document/document.hpp"

namespace nines::gui {

class Recovery final : public QObject {
  Q_OBJECT
 public:
  struct Snapshot {
    QString snapshot_path;
    QString document_path;  ///< empty if the document was never saved
    QString text;
    QDateTime saved_at;
    QByteArray base_file_hash;  ///< hash of the file that was being edited; empty if unknown
  };

  /// Saves a snapshot of the modified document in `folder` shortly after each change.
  Recovery(Document& document, QString folder, QObject* parent = nullptr);
  ~Recovery() override;

  /// Returns the snapshots of instances that are no longer running, newest first.
  std::vector<Snapshot> orphaned_snapshots() const;
  static void discard(const Snapshot& snapshot);
  void save_snapshot();

 private:
  Document& document_;
  QString folder_;
  QString snapshot_path_;
  std::unique_ptr<QLockFile> lock_;
  QTimer autosave_timer_;
};

}  // namespace nines::gui
