#include "gui/start/thumbnails.hpp"

#include <exception>
#include <utility>

#include <QEvent>
#include <QPainter>

#include "gui/diagram/diagram.hpp"

namespace nines::gui {

QPixmap render_thumbnail(const std::shared_ptr<const Topology>& topology, const Theme& theme,
                         QSize size) {
  QPixmap pixmap(2 * size * text_scale());
  pixmap.setDevicePixelRatio(2);
  pixmap.fill(theme.panel_background);
  if (!topology) return pixmap;
  Diagram diagram;
  diagram.set_theme(theme);
  diagram.set_content({topology});
  const double margin = size.height() * text_scale() / 32;
  QPainter painter(&pixmap);
  diagram.paint_into(
      painter, QRectF({}, QSizeF(size) * text_scale()).adjusted(margin, margin, -margin, -margin),
      0.85 * text_scale());
  painter.end();
  return pixmap;
}

void add_thumbnail(PaintedPage& page, const QRectF& box, const QPixmap& thumbnail) {
  page.add_custom_drawing(box, [box, thumbnail](QPainter& painter) {
    painter.setRenderHint(QPainter::SmoothPixmapTransform);
    if (!thumbnail.isNull()) painter.drawPixmap(box, thumbnail, thumbnail.rect());
  });
}

ThumbnailCache::ThumbnailCache(QWidget& canvas, QSize size, Loader loader)
    : QObject(&canvas), canvas_(canvas), size_(size), loader_(std::move(loader)) {
  canvas.installEventFilter(this);
}

QPixmap ThumbnailCache::request(const QString& key) {
  if (const auto found = thumbnails_.find(key); found != thumbnails_.end()) return found->second;
  if (is_loading()) return {};
  loading_task_.start([this, key](const std::atomic<bool>&) {
    std::shared_ptr<const Topology> topology;
    try {
      topology = loader_(key);
    } catch (const std::exception&) {
      topology = nullptr;  // the error is reported if the user opens the file
    }
    return BackgroundTask::Completion([this, key, topology] {
      thumbnails_[key] = render_thumbnail(topology, theme_of(canvas_.palette()), size_);
      canvas_.update();
    });
  });
  return {};
}

void ThumbnailCache::clear() {
  thumbnails_.clear();
  canvas_.update();
}

bool ThumbnailCache::eventFilter(QObject* watched, QEvent* event) {
  const QEvent::Type type = event->type();
  if (type == QEvent::LanguageChange || type == QEvent::PaletteChange || type == QEvent::FontChange)
    clear();
  return QObject::eventFilter(watched, event);
}

}  // namespace nines::gui
