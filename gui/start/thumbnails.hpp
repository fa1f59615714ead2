// Small pictures of topologies, and a cache that makes them on demand without blocking the window.
#pragma once

#include <functional>
#include <map>
#include <memory>

#include <QObject>
#include <QPixmap>
#include <QWidget>

#include "gui/style/painted_page.hpp"
#include "gui/work/task.hpp"

namespace nines::gui {

/// `size` is in pixels at a text scale of 100 %. A null `topology` gives a blank picture.
QPixmap render_thumbnail(const std::shared_ptr<const Topology>& topology, const Theme& theme,
                         QSize size);
/// Adds `thumbnail` to `page`. If it is null, only reserves `box`.
void add_thumbnail(PaintedPage& page, const QRectF& box, const QPixmap& thumbnail);

class ThumbnailCache final : public QObject {
 public:
  /// Returns the topology that `key` stands for, or null. Runs on a worker thread and may throw.
  using Loader = std::function<std::shared_ptr<const Topology>(const QString& key)>;

  /// `canvas` is the widget on which the thumbnails are painted. They follow its appearance.
  ThumbnailCache(QWidget& canvas, QSize size, Loader loader);
  /// Returns the thumbnail, or null if it is not ready. Call this while painting: it starts on a
  /// missing thumbnail and then repaints the canvas, so only visible ones are made, one at a time.
  QPixmap request(const QString& key);
  bool is_loading() const { return loading_task_.is_running(); }
  std::size_t count() const { return thumbnails_.size(); }
  void clear();

 protected:
  bool eventFilter(QObject* watched, QEvent* event) override;

 private:
  QWidget& canvas_;
  QSize size_;
  Loader loader_;
  std::map<QString, QPixmap> thumbnails_;
  BackgroundTask loading_task_;
};

}  // namespace nines::gui
