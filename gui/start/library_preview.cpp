#include "gui/start/library_preview.hpp"

#include <QCoreApplication>
#include <QFile>
#include <QPainter>

#include "gui/diagram/diagram.hpp"
#include "gui/style/formatting.hpp"
#include "topologies/loading/load.hpp"

namespace nines::gui {

QPixmap render_library_thumbnail(const QString& name, const Theme& theme, QSize size) {
  QPixmap pixmap(2 * size * text_scale());
  pixmap.setDevicePixelRatio(2);
  pixmap.fill(theme.panel_background);
  const LoadResult loaded =
      load_topology_file(library_topology_path(name.toStdString()), ComputeHash::no);
  if (!loaded.topology) return pixmap;
  Diagram diagram;
  diagram.set_theme(theme);
  diagram.set_content({loaded.topology});
  QPainter painter(&pixmap);
  diagram.paint_into(
      painter,
      QRectF({}, QSizeF(size) * text_scale()).adjusted(kSpacing, kSpacing, -kSpacing, -kSpacing),
      0.85 * text_scale());
  return pixmap;
}

LibraryTopologyDescription read_library_description(const QString& name) {
  LibraryTopologyDescription out;
  QFile file(to_qstring(library_topology_path(name.toStdString())));
  if (!file.open(QIODevice::ReadOnly)) return out;
  bool is_past_description = false;
  while (!file.atEnd()) {
    const QString line = QString::fromUtf8(file.readLine()).trimmed();
    if (line.startsWith("nines:")) is_past_description = true;  // ignore later comments
    if (line.startsWith("title:")) out.title = line.mid(6).trimmed();
    if (!line.startsWith("#") || line.contains("yaml-language-server")) continue;
    if (line.startsWith("# Sources")) is_past_description = true;
    if (is_past_description) continue;
    const QString text = line.mid(1).trimmed();
    out.description += text.isEmpty() ? (out.description.isEmpty() ? "" : "\n") : text + " ";
  }
  // Use the translated title and description if the current UI language has them.
  out.title = QCoreApplication::translate("Library", out.title.toUtf8().constData());
  const QByteArray key = ("about " + name).toUtf8();
  const QString translated = QCoreApplication::translate("Library", key.constData());
  if (translated != QString::fromUtf8(key)) out.description = translated;
  return out;
}

}  // namespace nines::gui
