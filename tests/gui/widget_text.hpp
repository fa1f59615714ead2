// Describes what a widget shows as text, for snapshot tests: labels, rows, charts and custom
// painting. Text positions are left out, because they depend on the fonts.
#pragma once

#include <QCategoryAxis>
#include <QGraphicsLayout>
#include <QLegendMarker>
#include <QMenu>
#include <QMetaProperty>
#include <QPaintEngine>
#include <QRegularExpression>
#include <QTextDocumentFragment>

#include "gui/style/formatting.hpp"
#include "gui/window/main_window.hpp"

namespace nines::gui::test {

/// Replaces the light theme's hex colours in `text` with role names, such as "accent" or "bad".
inline QString replace_colors_with_role_names(QString text) {
  const Theme theme = light_theme();
  const QColor colors[] = {theme.panel_background, theme.text,
                           theme.muted_text,       theme.divider,
                           theme.accent,           theme.good,
                           theme.warning,          theme.bad,
                           theme.border,           theme.failure_domain_fill};
  const char* const names[] = {"surface", "text", "faint", "line", "accent",
                               "good",    "warm", "bad",   "edge", "place"};
  for (std::size_t i = 0; i < std::size(colors); ++i) text.replace(colors[i].name(), names[i]);
  return text;
}
inline QString color_name(const QColor& color) {
  return replace_colors_with_role_names(color.name());
}

/// Strips HTML tags and extra whitespace. Coloured text keeps its colour as a prefix: "bad:text".
inline QString to_plain_text(QString text) {
  static const QRegularExpression color_tag("(<[^>]*color:\\s?(#\\w{6})[^>]*>)");
  if (!Qt::mightBeRichText(text)) return text.simplified();
  text = QTextDocumentFragment::fromHtml(text.replace(color_tag, "\\1\\2:")).toPlainText();
  return replace_colors_with_role_names(text.simplified());
}

/// Appends `line` and `items`, wrapped, with long decimals rounded. Samples long lists evenly.
inline void append_wrapped_list(QStringList& out, QString line, const QStringList& items,
                                qsizetype max_items = 99) {
  constexpr qsizetype kMaxLineLength = 180;
  static const QRegularExpression long_decimal("\\d+\\.\\d{5,}(e-?\\d+)?");
  if (items.size() > max_items) line += QStringLiteral(" %1 in all:").arg(items.size());
  for (qsizetype i = 0; i < std::min(items.size(), max_items); ++i) {
    QString item = items[items.size() <= max_items ? i : i * (items.size() - 1) / (max_items - 1)];
    for (qsizetype at = 0; (at = item.indexOf(long_decimal, at)) >= 0; ++at) {
      const QString number = long_decimal.match(item, at).captured();
      item.replace(number, QString::number(number.toDouble(), 'g', 5));
    }
    if (line.size() + item.size() > kMaxLineLength) out << std::exchange(line, "   ");
    line += " " + item + ";";
  }
  out << line;
}

/// Formats to one decimal. Adds 0.0013 so that ties such as 0.25 always round the same way.
inline QByteArray format_pixels(double pixels) {
  return QByteArray::number(pixels + 0.0013, 'f', 1);
}

/// A paint device that records texts and positioned shapes, grouped by colour and line style.
class PaintRecorder final : public QPaintDevice, public QPaintEngine {
 public:
  PaintRecorder() : QPaintEngine(AllFeatures) {}
  QPaintEngine* paintEngine() const override { return const_cast<PaintRecorder*>(this); }
  int metric(PaintDeviceMetric what) const override {
    return what == PdmDevicePixelRatio ? 1 : what == PdmDevicePixelRatioScaled ? 0x10000 : 96;
  }
  bool begin(QPaintDevice*) override { return true; }
  bool end() override { return true; }
  Type type() const override { return User; }
  void updateState(const QPaintEngineState&) override {}
  void drawPixmap(const QRectF& at, const QPixmap&, const QRectF&) override {
    log_draw_call(at, "picture");
  }
  void drawPoints(const QPointF* points, int count) override {
    log_draw_call({*points, *points}, QString::number(count) + " points");
  }
  void drawPath(const QPainterPath& path) override { record_path(path); }
  void drawPolygon(const QPointF* points, int count, PolygonDrawMode) override {
    QPainterPath path;
    path.addPolygon(QList<QPointF>(points, points + count));
    record_path(path);
  }
  /// Logs a text. Lists it in `painted_items_by_style` only if it has a theme colour, which leaves
  /// out group titles, whose elision depends on their width.
  void drawTextItem(const QPointF& at, const QTextItem& item) override {
    const QFont font = item.font();
    log_draw_call({at, at},
                  item.text() + (font.bold() ? " bold " : " ") + QString::number(font.pixelSize()));
    const QString color = color_name(state->pen().color());
    if (!color.startsWith('#')) painted_items_by_style["  text " + color + ":"] << item.text();
  }
  std::map<QString, QStringList> painted_items_by_style;
  QStringList draw_call_log;  ///< every drawing call, in order; depends on the fonts

 private:
  void log_draw_call(const QRectF& local_rect, const QString& description) {
    const QRectF box = state->transform().mapRect(local_rect);
    const QPen& pen = state->pen();
    const QBrush& brush = state->brush();
    draw_call_log << description + QString::asprintf(
                                       " at %s,%s %sx%s pen %d %.2f %08x brush %08x",
                                       format_pixels(box.x()).data(), format_pixels(box.y()).data(),
                                       format_pixels(box.width()).data(),
                                       format_pixels(box.height()).data(), pen.style(),
                                       pen.widthF(), pen.color().rgba(),
                                       brush.style() == Qt::NoBrush ? 0 : brush.color().rgba());
  }

  void record_path(const QPainterPath& path) {
    log_draw_call(path.boundingRect(), "line of " + format_pixels(path.length()));
    const QRectF box = state->transform().mapRect(path.boundingRect());
    const QPen& pen = state->pen();
    const QBrush& brush = state->brush();
    const bool has_outline = pen.style() != Qt::NoPen;
    if (!has_outline && brush.color() == light_theme().panel_background)
      return;  // the background of a text
    const auto format_rounded = [](double value) { return QString::number(std::lround(value)); };
    QString style_key = has_outline ? "  drawn " + color_name(pen.color()) : "  drawn";
    if (pen.style() > Qt::SolidLine) style_key += " dashed";
    if (pen.widthF() > 2.0) style_key += " thick";
    if (brush.style() != Qt::NoBrush) style_key += " on " + color_name(brush.color());
    painted_items_by_style[style_key + ":"]
        << format_rounded(box.center().x()) + "," + format_rounded(box.center().y()) + " " +
               (has_outline ? format_rounded(box.width()) + "x" : "") +
               format_rounded(box.height());
  }
};

inline void append_paint_description(QStringList& out,
                                     const std::function<void(QPainter&)>& paint) {
  PaintRecorder recorder;
  QPainter painter(&recorder);
  paint(painter);
  painter.end();
  for (auto& [style_key, items] : recorder.painted_items_by_style)
    items.sort(), append_wrapped_list(out, style_key, items, 16);
}

/// Appends a chart's title, axes, legend and data, and its overlay painted at a fixed plot size.
inline void append_chart_description(QStringList& out, const ChartView& view) {
  QChart& chart = *view.chart();
  out << "chart " + to_qstring(view.chart_data().file_stem) + ": " + to_plain_text(chart.title());
  for (QAbstractAxis* axis : chart.axes()) {
    out << "  axis " + axis->titleText().replace("<br>", " ") + ": " +
               static_cast<QCategoryAxis*>(axis)->categoriesLabels().join(" | ");
  }
  QStringList legend;
  for (const QLegendMarker* marker : chart.legend()->markers()) {
    if (marker->isVisible()) legend << marker->label() + " " + color_name(marker->brush().color());
  }
  if (chart.legend()->isVisible()) append_wrapped_list(out, "  legend:", legend);
  QStringList data =
      to_qstring(format_chart_csv(view.chart_data())).split("\r\n", Qt::SkipEmptyParts).mid(1);
  append_wrapped_list(out, "  data:", data.replaceInStrings(QRegularExpression(",*$"), ""), 12);
  chart.setPlotArea({0, 0, 400, 200});
  chart.layout()->activate();
  for (QGraphicsItem* child : chart.childItems()) {
    if (child->zValue() != 20) continue;
    append_paint_description(out,
                             [&](QPainter& painter) { child->paint(&painter, nullptr, nullptr); });
  }
}

/// Returns one line per row. Child rows join their parent's line if they fit, or else are indented.
inline QStringList describe_model_rows(const QAbstractItemModel& model,
                                       const QModelIndex& parent = {}) {
  QStringList out;
  for (int row = 0; row < model.rowCount(parent); ++row) {
    QStringList cells;
    for (int column = 0; column < model.columnCount(parent); ++column) {
      const QModelIndex cell = model.index(row, column, parent);
      const QVariant color = cell.data(Qt::ForegroundRole);
      cells << cell.data().toString().simplified();
      if (color.isValid() && !cells.back().isEmpty()) {
        cells.back().prepend(color_name(color.value<QBrush>().color()) + ":");
      }
    }
    while (cells.size() > 1 && cells.back().isEmpty()) cells.removeLast();
    out << cells.join(" | ");
    QStringList child_rows = describe_model_rows(model, model.index(row, 0, parent));
    if (child_rows.isEmpty()) continue;
    const QString one_line = out.back() + " {" + child_rows.join("; ") + "}";
    if (one_line.size() < 180) out.back() = one_line;
    if (one_line.size() >= 180) out += child_rows.replaceInStrings(QRegularExpression("^"), "  ");
  }
  return out;
}

/// Returns "a and b" for each pair of visible components whose boxes overlap.
inline QStringList overlapping_components(const Diagram& scene) {
  QStringList pairs;
  for (const auto& [name, item] : scene.component_items()) {
    for (const auto& [other_name, other_item] : scene.component_items()) {
      const bool overlaps =
          item->box().translated(item->pos() - other_item->pos()).intersects(other_item->box());
      if (name < other_name && overlaps && item->isVisible() && other_item->isVisible())
        pairs << name + " and " + other_name;
    }
  }
  return pairs;
}

inline void append_canvas_description(QStringList& out, const DiagramView& view) {
  auto* scene = static_cast<Diagram*>(view.scene());
  QStringList positions;
  for (const auto& [name, item] : scene->component_items()) {
    positions << QStringLiteral("%1 %2,%3").arg(name).arg(item->x()).arg(item->y());
  }
  if (positions.size() < 20) append_wrapped_list(out, "parts:", positions);
  const QStringList overlaps = overlapping_components(*scene);
  if (!overlaps.isEmpty()) append_wrapped_list(out, "on top of each other:", overlaps, 12);
  const QRectF box = scene->content_rect().adjusted(-20, -20, 20, 20);
  append_paint_description(out, [&](QPainter& painter) { scene->render(&painter, box, box); });
}

/// Returns the name, bounding box and tooltip of each component, edge and area in the diagram.
inline QStringList describe_scene_items(const Diagram& scene) {
  QStringList lines;
  const auto add = [&](const auto& items) {
    for (const auto& [name, item] : items) {
      const QRect box = item->sceneBoundingRect().toRect();
      lines << QStringLiteral("%1 at %2,%3 %4x%5: ")
                       .arg(name)
                       .arg(box.x())
                       .arg(box.y())
                       .arg(box.width())
                       .arg(box.height()) +
                   item->toolTip().simplified();
    }
  };
  add(scene.component_items());
  add(scene.edges());
  add(scene.area_items());
  return lines;
}

inline QStringList describe_widget(const QWidget& widget) {
  QStringList out;
  const QMetaProperty user_property = widget.metaObject()->userProperty();
  if (const auto* label = qobject_cast<const QLabel*>(&widget)) {
    if (!label->text().isEmpty()) out << to_plain_text(label->text());
  } else if (const auto* button = qobject_cast<const QAbstractButton*>(&widget)) {
    const QString caption = button->text().isEmpty() ? button->accessibleName() : button->text();
    out << (button->isEnabled() ? "[" : "[-") + caption.simplified().remove('&') +
               (button->isChecked() ? "]*" : "]");
  } else if (const auto* chart = qobject_cast<const ChartView*>(&widget)) {
    if (!chart->chart_data().title.empty()) append_chart_description(out, *chart);
  } else if (const auto* canvas = qobject_cast<const DiagramView*>(&widget)) {
    append_canvas_description(out, *canvas);
  } else if (const auto* page_view = qobject_cast<const PaintedPageView*>(&widget)) {
    if (!page_view->page().screen_reader_texts().isEmpty())
      append_wrapped_list(out, "", page_view->page().screen_reader_texts());
  } else if (const auto* yaml = qobject_cast<const YamlEditor*>(&widget)) {
    out << "selected: " + yaml->textCursor().selectedText();
    for (const auto& highlight : yaml->extraSelections()) out << highlight.cursor.selectedText();
  } else if (const auto* traffic = qobject_cast<const TrafficChart*>(&widget)) {
    append_paint_description(out, [&](QPainter& p) {
      traffic->paint(p, {700, 300}, light_theme());
    });
  } else if (const auto* items = qobject_cast<const QAbstractItemView*>(&widget)) {
    const QStringList rows = describe_model_rows(*items->model());
    items->inherits("QTableView") ? append_wrapped_list(out, "", rows) : void(out = rows);
  } else if (const auto* menu = qobject_cast<const QMenu*>(&widget)) {
    for (const QAction* action : menu->actions()) {
      const QString caption = (action->isEnabled() ? "" : "-") + action->text();
      if (!action->isSeparator()) out << caption + (action->isChecked() ? "*" : "");
    }
  } else if (const auto* text_edit = qobject_cast<const QTextEdit*>(&widget)) {
    out = text_edit->toPlainText().split('\n', Qt::SkipEmptyParts);
  } else if (user_property.isValid() && user_property.isWritable()) {
    out << "[" + user_property.read(&widget).toString() + "]";  // an input field
  } else {
    for (const QObject* child : widget.children()) {
      const auto* child_widget = qobject_cast<const QWidget*>(child);
      if (child_widget == nullptr || child_widget->isWindow() || child_widget->isHidden()) continue;
      if (!child_widget->inherits("QTabBar") && !child_widget->inherits("QAbstractSlider"))
        out += describe_widget(*child_widget);
    }
  }
  return out;
}

}  // namespace nines::gui::test
