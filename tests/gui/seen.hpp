// What a widget shows, as text: words, rows, charts, and what is painted by hand. Places of texts
// are left out, since they hang on fonts.
#pragma once

#include <QCategoryAxis>
#include <QGraphicsLayout>
#include <QLegendMarker>
#include <QMenu>
#include <QMetaProperty>
#include <QPaintEngine>
#include <QRegularExpression>
#include <QTextDocumentFragment>

#include "gui/main_window.hpp"
#include "gui/style/words.hpp"

namespace nines::gui::test {

/// Colours by what they mean.
inline QString named_colors(QString words) {
  const Theme t = light_theme();
  const QColor colors[] = {t.surface, t.text, t.faint, t.line, t.accent,
                           t.good,    t.warm, t.bad,   t.edge, t.place};
  const char* const names[] = {"surface", "text", "faint", "line", "accent",
                               "good",    "warm", "bad",   "edge", "place"};
  for (std::size_t i = 0; i < std::size(colors); ++i) words.replace(colors[i].name(), names[i]);
  return words;
}
inline QString name_of(const QColor& color) { return named_colors(color.name()); }

/// Without tags, but with colours.
inline QString plain(QString words) {
  static const QRegularExpression colored("(<[^>]*color:\\s?(#\\w{6})[^>]*>)");
  if (!Qt::mightBeRichText(words)) return words.simplified();
  words = QTextDocumentFragment::fromHtml(words.replace(colored, "\\1\\2:")).toPlainText();
  return named_colors(words.simplified());
}

/// Items behind a head, in lines that can be read; of many those at equal distances.
inline void add_list(QStringList& out, QString line, const QStringList& items,
                     qsizetype most = 99) {
  constexpr qsizetype kWide = 180;
  static const QRegularExpression exact("\\d+\\.\\d{5,}(e-?\\d+)?");
  if (items.size() > most) line += QStringLiteral(" %1 in all:").arg(items.size());
  for (qsizetype i = 0; i < std::min(items.size(), most); ++i) {
    QString item = items[items.size() <= most ? i : i * (items.size() - 1) / (most - 1)];
    for (qsizetype at = 0; (at = item.indexOf(exact, at)) >= 0; ++at) {
      const QString number = exact.match(item, at).captured();
      item.replace(number, QString::number(number.toDouble(), 'g', 5));
    }
    if (line.size() + item.size() > kWide) out << std::exchange(line, "   ");
    line += " " + item + ";";
  }
  out << line;
}

/// Halves and tenths are common, and must not lie where the last bit decides.
inline QByteArray rounded(double pixels) { return QByteArray::number(pixels + 0.0013, 'f', 1); }

/// Takes down by their colours shapes with their places, and texts.
class Sheet final : public QPaintDevice, public QPaintEngine {
 public:
  Sheet() : QPaintEngine(AllFeatures) {}
  QPaintEngine* paintEngine() const override { return const_cast<Sheet*>(this); }
  int metric(PaintDeviceMetric what) const override {
    return what == PdmDevicePixelRatio ? 1 : what == PdmDevicePixelRatioScaled ? 0x10000 : 96;
  }
  bool begin(QPaintDevice*) override { return true; }
  bool end() override { return true; }
  Type type() const override { return User; }
  void updateState(const QPaintEngineState&) override {}
  void drawPixmap(const QRectF& at, const QPixmap&, const QRectF&) override {
    note_exactly(at, "picture");
  }
  void drawPoints(const QPointF* points, int count) override {
    note_exactly({*points, *points}, QString::number(count) + " points");
  }
  void drawPath(const QPainterPath& path) override { note(path); }
  void drawPolygon(const QPointF* points, int count, PolygonDrawMode) override {
    QPainterPath path;
    path.addPolygon(QList<QPointF>(points, points + count));
    note(path);
  }
  /// But titles of groups, in colours of their own: they are cut where a font is wide.
  void drawTextItem(const QPointF& at, const QTextItem& item) override {
    const QFont font = item.font();
    note_exactly({at, at},
                 item.text() + (font.bold() ? " bold " : " ") + QString::number(font.pixelSize()));
    const QString color = name_of(state->pen().color());
    if (!color.startsWith('#')) by_look["  text " + color + ":"] << item.text();
  }
  std::map<QString, QStringList> by_look;
  QStringList exactly;  ///< everything, in its order; depends on fonts

 private:
  void note_exactly(const QRectF& own, const QString& what) {
    const QRectF box = state->transform().mapRect(own);
    const QPen& pen = state->pen();
    const QBrush& brush = state->brush();
    exactly << what + QString::asprintf(" at %s,%s %sx%s pen %d %.2f %08x brush %08x",
                                        rounded(box.x()).data(), rounded(box.y()).data(),
                                        rounded(box.width()).data(), rounded(box.height()).data(),
                                        pen.style(), pen.widthF(), pen.color().rgba(),
                                        brush.style() == Qt::NoBrush ? 0 : brush.color().rgba());
  }

  void note(const QPainterPath& path) {
    note_exactly(path.boundingRect(), "line of " + rounded(path.length()));
    const QRectF box = state->transform().mapRect(path.boundingRect());
    const QPen& pen = state->pen();
    const QBrush& brush = state->brush();
    const bool border = pen.style() != Qt::NoPen;
    if (!border && brush.color() == light_theme().surface) return;  // behind a text
    const auto whole = [](double value) { return QString::number(std::lround(value)); };
    QString look = border ? "  drawn " + name_of(pen.color()) : "  drawn";
    if (pen.style() > Qt::SolidLine) look += " dashed";
    if (pen.widthF() > 2.0) look += " thick";
    if (brush.style() != Qt::NoBrush) look += " on " + name_of(brush.color());
    by_look[look + ":"] << whole(box.center().x()) + "," + whole(box.center().y()) + " " +
                               (border ? whole(box.width()) + "x" : "") + whole(box.height());
  }
};

inline void add_painted(QStringList& out, const std::function<void(QPainter&)>& paint) {
  Sheet sheet;
  QPainter painter(&sheet);
  paint(painter);
  painter.end();
  for (auto& [look, items] : sheet.by_look) items.sort(), add_list(out, look, items, 16);
}

/// Its data, its axes, and what is drawn by hand into a plot of one size.
inline void add_chart(QStringList& out, const ChartView& view) {
  QChart& chart = *view.chart();
  out << "chart " + text(view.chart_shown().key) + ": " + plain(chart.title());
  for (QAbstractAxis* axis : chart.axes()) {
    out << "  axis " + axis->titleText() + ": " +
               static_cast<QCategoryAxis*>(axis)->categoriesLabels().join(" | ");
  }
  QStringList legend;
  for (const QLegendMarker* marker : chart.legend()->markers()) {
    if (marker->isVisible()) legend << marker->label() + " " + name_of(marker->brush().color());
  }
  if (chart.legend()->isVisible()) add_list(out, "  legend:", legend);
  QStringList data = text(csv_of(view.chart_shown())).split("\r\n", Qt::SkipEmptyParts).mid(1);
  add_list(out, "  data:", data.replaceInStrings(QRegularExpression(",*$"), ""), 12);
  chart.setPlotArea({0, 0, 400, 200});
  chart.layout()->activate();
  for (QGraphicsItem* child : chart.childItems()) {
    if (child->zValue() != 20) continue;
    add_painted(out, [&](QPainter& painter) { child->paint(&painter, nullptr, nullptr); });
  }
}

/// Each row with those below it: in one line, if that is short.
inline QStringList rows_of(const QAbstractItemModel& model, const QModelIndex& parent = {}) {
  QStringList out;
  for (int row = 0; row < model.rowCount(parent); ++row) {
    QStringList cells;
    for (int column = 0; column < model.columnCount(parent); ++column) {
      const QModelIndex at = model.index(row, column, parent);
      const QVariant color = at.data(Qt::ForegroundRole);
      cells << at.data().toString().simplified();
      if (color.isValid() && !cells.back().isEmpty()) {
        cells.back().prepend(name_of(color.value<QBrush>().color()) + ":");
      }
    }
    while (cells.size() > 1 && cells.back().isEmpty()) cells.removeLast();
    out << cells.join(" | ");
    QStringList below = rows_of(model, model.index(row, 0, parent));
    if (below.isEmpty()) continue;
    const QString all = out.back() + " {" + below.join("; ") + "}";
    if (all.size() < 180) out.back() = all;
    if (all.size() >= 180) out += below.replaceInStrings(QRegularExpression("^"), "  ");
  }
  return out;
}

/// Parts that hide each other.
inline QStringList hidden_in(const Diagram& scene) {
  QStringList all;
  for (const auto& [name, item] : scene.components()) {
    for (const auto& [other, above] : scene.components()) {
      const bool hides =
          item->box().translated(item->pos() - above->pos()).intersects(above->box());
      if (name < other && hides && item->isVisible() && above->isVisible())
        all << name + " and " + other;
    }
  }
  return all;
}

inline void add_canvas(QStringList& out, const DiagramView& view) {
  auto* scene = static_cast<Diagram*>(view.scene());
  QStringList parts;
  for (const auto& [name, item] : scene->components()) {
    parts << QStringLiteral("%1 %2,%3").arg(name).arg(item->x()).arg(item->y());
  }
  if (parts.size() < 20) add_list(out, "parts:", parts);
  const QStringList hidden = hidden_in(*scene);
  if (!hidden.isEmpty()) add_list(out, "on top of each other:", hidden, 12);
  const QRectF box = scene->drawn().adjusted(-20, -20, 20, 20);
  add_painted(out, [&](QPainter& painter) { scene->render(&painter, box, box); });
}

/// Where everything in a drawing stands, with what is told about it.
inline QStringList places_in(const Diagram& scene) {
  QStringList all;
  const auto add = [&](const auto& items) {
    for (const auto& [name, item] : items) {
      const QRect box = item->sceneBoundingRect().toRect();
      all << QStringLiteral("%1 at %2,%3 %4x%5: ")
                     .arg(name)
                     .arg(box.x())
                     .arg(box.y())
                     .arg(box.width())
                     .arg(box.height()) +
                 item->toolTip().simplified();
    }
  };
  add(scene.components());
  add(scene.edges());
  add(scene.areas());
  return all;
}

inline QStringList seen(const QWidget& widget) {
  QStringList out;
  const QMetaProperty value = widget.metaObject()->userProperty();
  if (const auto* label = qobject_cast<const QLabel*>(&widget)) {
    if (!label->text().isEmpty()) out << plain(label->text());
  } else if (const auto* button = qobject_cast<const QAbstractButton*>(&widget)) {
    const QString words = button->text().isEmpty() ? button->accessibleName() : button->text();
    out << (button->isEnabled() ? "[" : "[-") + words.simplified().remove('&') +
               (button->isChecked() ? "]*" : "]");
  } else if (const auto* chart = qobject_cast<const ChartView*>(&widget)) {
    if (!chart->chart_shown().title.empty()) add_chart(out, *chart);
  } else if (const auto* canvas = qobject_cast<const DiagramView*>(&widget)) {
    add_canvas(out, *canvas);
  } else if (const auto* poster = qobject_cast<const PosterView*>(&widget)) {
    if (!poster->poster().words().isEmpty()) add_list(out, "", poster->poster().words());
  } else if (const auto* yaml = qobject_cast<const YamlEditor*>(&widget)) {
    out << "selected: " + yaml->textCursor().selectedText();
    for (const auto& marked : yaml->extraSelections()) out << marked.cursor.selectedText();
  } else if (const auto* line = qobject_cast<const Timeline*>(&widget)) {
    add_painted(out, [&](QPainter& p) { line->paint(p, {700, 300}, light_theme()); });
  } else if (const auto* items = qobject_cast<const QAbstractItemView*>(&widget)) {
    const QStringList rows = rows_of(*items->model());
    items->inherits("QTableView") ? add_list(out, "", rows) : void(out = rows);
  } else if (const auto* menu = qobject_cast<const QMenu*>(&widget)) {
    for (const QAction* action : menu->actions()) {
      const QString words = (action->isEnabled() ? "" : "-") + action->text();
      if (!action->isSeparator()) out << words + (action->isChecked() ? "*" : "");
    }
  } else if (const auto* words = qobject_cast<const QTextEdit*>(&widget)) {
    out = words->toPlainText().split('\n', Qt::SkipEmptyParts);
  } else if (value.isValid() && value.isWritable()) {
    out << "[" + value.read(&widget).toString() + "]";  // a field
  } else {
    for (const QObject* child : widget.children()) {
      const auto* inside = qobject_cast<const QWidget*>(child);
      if (inside == nullptr || inside->isWindow() || inside->isHidden()) continue;
      if (!inside->inherits("QTabBar") && !inside->inherits("QAbstractSlider"))
        out += seen(*inside);
    }
  }
  return out;
}

}  // namespace nines::gui::test
