#include "gui/document/file_watcher.hpp"

#include <QFileInfo>

namespace nines::gui {

FileWatcher::FileWatcher(const Document& document) : document_(document) {
  constexpr int kDebounce_ms = 200;
  debounce_timer_.setSingleShot(true);
  debounce_timer_.setInterval(kDebounce_ms);
  connect(&document_, &Document::path_changed, this, &FileWatcher::watch_current_path);
  connect(&watcher_, &QFileSystemWatcher::fileChanged, this, [this] { debounce_timer_.start(); });
  // Do not restart a running timer: a busy folder must not postpone `file_touched` indefinitely.
  connect(&watcher_, &QFileSystemWatcher::directoryChanged, this, [this] {
    if (!debounce_timer_.isActive()) debounce_timer_.start();
  });
  connect(&debounce_timer_, &QTimer::timeout, this, [this] {
    watch_current_path();
    Q_EMIT file_touched();
  });
}

/// Watches the file and its folder. Editors and git replace a file, which ends the watch on it.
void FileWatcher::watch_current_path() {
  const QStringList watched = watcher_.files() + watcher_.directories();
  if (!watched.isEmpty()) watcher_.removePaths(watched);
  if (document_.path().isEmpty()) return;
  for (const QString& path : {document_.path(), QFileInfo(document_.path()).absolutePath()}) {
    if (QFileInfo::exists(path)) watcher_.addPath(path);
  }
}

}  // namespace nines::gui
