#include "gui/style/icons.hpp"

#include <algorithm>
#include <cmath>

#include <QGuiApplication>
#include <QPainter>
#include <QPixmapCache>

/// Registers the icons. A static library must do this explicitly, outside any namespace.
static void init_icon_resources() { Q_INIT_RESOURCE(icons); }

namespace nines::gui {

QPixmap icon_pixmap(const QString& name, const QColor& color, int size) {
  const int ratio = std::max(2, static_cast<int>(std::ceil(qGuiApp->devicePixelRatio())));
  const QString key =
      QStringLiteral("nines/%1/%2/%3/%4").arg(name, color.name()).arg(size).arg(ratio);
  QPixmap pixmap;
  if (QPixmapCache::find(key, &pixmap)) return pixmap;
  init_icon_resources();
  const QImage mask(QStringLiteral(":/icons/%1.png").arg(name));
  if (mask.isNull()) return {};
  const QImage alpha = mask.scaledToWidth(ratio * size, Qt::SmoothTransformation);
  // Tinting with a painter's SourceIn leaves channels above the alpha, which overflow when drawn.
  QImage icon(alpha.size(), QImage::Format_ARGB32_Premultiplied);
  icon.fill(color);
  icon.setAlphaChannel(alpha.convertToFormat(QImage::Format_Alpha8));
  pixmap = QPixmap::fromImage(icon);
  pixmap.setDevicePixelRatio(ratio);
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
