#include "gui/style/icons.hpp"

#include <QFile>
#include <QPainter>
#include <QPixmapCache>
#include <QSvgRenderer>

/// Registers the icons. A static library must do this explicitly, outside any namespace.
static void init_icon_resources() { Q_INIT_RESOURCE(icons); }

namespace nines::gui {

QPixmap icon_pixmap(const QString& name, const QColor& color, int size) {
  const QString key = QStringLiteral("nines/%1/%2/%3").arg(name, color.name()).arg(size);
  QPixmap pixmap;
  if (QPixmapCache::find(key, &pixmap)) return pixmap;
  init_icon_resources();
  QFile file(QStringLiteral(":/icons/%1.svg").arg(name));
  if (!file.open(QIODevice::ReadOnly)) return {};
  QByteArray svg = file.readAll();
  svg.replace("#445566", color.name().toLatin1());
  QSvgRenderer renderer(svg);
  pixmap = QPixmap(2 * size, 2 * size);
  pixmap.fill(Qt::transparent);
  QPainter painter(&pixmap);
  renderer.render(&painter);
  painter.end();
  pixmap.setDevicePixelRatio(2);
  QPixmapCache::insert(key, pixmap);
  return pixmap;
}

void add_icon(PaintedPage& page, const QString& name, const QRectF& box, QColor Theme::*color) {
  page.add_custom_drawing(box, [box, pixmap = icon_pixmap(name, page.theme().*color,
                                                          scaled_px(24))](QPainter& painter) {
    painter.setRenderHint(QPainter::SmoothPixmapTransform);
    painter.drawPixmap(box, pixmap, pixmap.rect());
  });
}

QIcon themed_icon(const QString& name, const Theme& theme) {
  QIcon out;
  out.addPixmap(icon_pixmap(name, theme.text, 24));
  out.addPixmap(icon_pixmap(name, theme.disabled_color(), 24), QIcon::Disabled);
  out.addPixmap(icon_pixmap(name, theme.text_on_accent, 24), QIcon::Selected);
  return out;
}

}  // namespace nines::gui
