// Detects that another program may have changed the document's file.
#pragma once

#include <QFileSystemWatcher>
#include <QTimer>

#include "gui/document/document.hpp"

namespace nines::gui {

class FileWatcher final : public QObject {
  Q_OBJECT
 public:
  explicit FileWatcher(const Document& document);

 Q_SIGNALS:
  /// Emitted shortly after the file or its folder was written to, possibly by this program.
  void file_touched();

 private:
  void watch_current_path();

  const Document& document_;
  QFileSystemWatcher watcher_;
  QTimer debounce_timer_;  ///< gives the writing program time to finish
};

}  // namespace nines::gui
