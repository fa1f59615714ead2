// Notices when the file of a document may have been changed by another program.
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
  /// The file or its folder was written to a moment ago, perhaps by this program.
  void touched();

 private:
  void watch();

  const Document& document_;
  QFileSystemWatcher watcher_;
  QTimer settling_;  ///< lets the writer finish
};

}  // namespace nines::gui
