#include "gui/start/library_view.hpp"

#include <QCoreApplication>
#include <QFile>
#include <QPainter>

#include "gui/diagram/diagram.hpp"
#include "gui/style/words.hpp"
#include "topologies/loading/load.hpp"

namespace nines::gui {

QPixmap library_picture(const QString& name, const Theme& theme, QSize size) {
  QPixmap pixmap(2 * size * text_scale());
  pixmap.setDevicePixelRatio(2);
  pixmap.fill(theme.surface);
  const Loaded loaded = load_topology_file(library_path(name.toStdString()), Hashed::no);
  if (!loaded.topology) return pixmap;
  Diagram diagram;
  diagram.set_theme(theme);
  diagram.draw({loaded.topology});
  QPainter painter(&pixmap);
  diagram.paint_into(
      painter, QRectF({}, QSizeF(size) * text_scale()).adjusted(kSpace, kSpace, -kSpace, -kSpace),
      0.85 * text_scale());
  return pixmap;
}

LibraryText library_text(const QString& name) {
  LibraryText out;
  QFile file(text(library_path(name.toStdString())));
  if (!file.open(QIODevice::ReadOnly)) return out;
  bool sources = false;
  while (!file.atEnd()) {
    const QString line = QString::fromUtf8(file.readLine()).trimmed();
    if (line.startsWith("nines:")) sources = true;  // comments within the topology
    if (line.startsWith("title:")) out.title = line.mid(6).trimmed();
    if (!line.startsWith("#") || line.contains("yaml-language-server")) continue;
    if (line.startsWith("# Sources")) sources = true;
    if (sources) continue;
    const QString words = line.mid(1).trimmed();
    out.about += words.isEmpty() ? (out.about.isEmpty() ? "" : "\n") : words + " ";
  }
  // In another language what it teaches is said by a translation, if there is one.
  out.title = QCoreApplication::translate("Library", out.title.toUtf8().constData());
  const QByteArray key = ("about " + name).toUtf8();
  const QString translated = QCoreApplication::translate("Library", key.constData());
  if (translated != QString::fromUtf8(key)) out.about = translated;
  return out;
}

}  // namespace nines::gui
