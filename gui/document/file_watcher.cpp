#include "gui/document/file_watcher.hpp"

#include <QFileInfo>

namespace nines::gui {

FileWatcher::FileWatcher(const Document& document) : document_(document) {
  constexpr int kSettle_ms = 200;
  settling_.setSingleShot(true);
  settling_.setInterval(kSettle_ms);
  connect(&document_, &Document::path_changed, this, &FileWatcher::watch);
  connect(&watcher_, &QFileSystemWatcher::fileChanged, this, [this] { settling_.start(); });
  // A busy folder must not postpone the signal indefinitely.
  connect(&watcher_, &QFileSystemWatcher::directoryChanged, this, [this] {
    if (!settling_.isActive()) settling_.start();
  });
  connect(&settling_, &QTimer::timeout, this, [this] {
    watch();
    Q_EMIT touched();
  });
}

/// Watches the folder too: editors and git replace a file, which ends the watch on it.
void FileWatcher::watch() {
  const QStringList watched = watcher_.files() + watcher_.directories();
  if (!watched.isEmpty()) watcher_.removePaths(watched);
  if (document_.path().isEmpty()) return;
  for (const QString& path : {document_.path(), QFileInfo(document_.path()).absolutePath()}) {
    if (QFileInfo::exists(path)) watcher_.addPath(path);
  }
}

}  // namespace nines::gui
