// Describes what `describe_widget` omits: widget and row states, tooltips, actions, and all
// painting with positions. The output depends on fonts, so use it in a process that has none.
#pragma once

#include <QAreaSeries>
#include <QLineSeries>
#include <QTextBlock>

#include "tests/gui/widget_text.hpp"

namespace nines::gui::test {

/// Returns the object's class name and common Qt properties, omitting empty and false values.
inline QString describe_properties(const QObject& object) {
  QString line = object.metaObject()->className();
  for (const char* name : {"enabled", "checked", "text", "title", "shortcut", "toolTip",
                           "accessibleName", "description", "placeholderText", "styleSheet",
                           "currentIndex", "count", "value", "dragMode", "min", "max", "reverse"}) {
    const QVariant value = object.property(name);
    const QString text = value.typeId() == QMetaType::Double
                             ? QString::number(value.toDouble(), 'g', 5)
                             : value.toString().simplified();
    if (!text.isEmpty() && text != "false") line += QStringLiteral(" %1=%2").arg(name, text);
  }
  return line;
}

inline void append_item_view_rows(QStringList& out, const QAbstractItemView& view,
                                  const QModelIndex& parent) {
  const auto* tree = qobject_cast<const QTreeView*>(&view);
  const QAbstractItemModel& model = *view.model();
  for (int row = 0; row < model.rowCount(parent); ++row) {
    const QModelIndex first = model.index(row, 0, parent);
    const QModelIndex current = view.currentIndex();
    QString line = current.siblingAtColumn(0) == first ? "current" : "row";
    for (QModelIndex cell = first; cell.isValid(); cell = cell.siblingAtColumn(cell.column() + 1)) {
      const auto font = cell.data(Qt::FontRole).value<QFont>();
      line += " | " + cell.data().toString() + (font.bold() ? " bold" : "") +
              (font.italic() ? " italic" : "") +
              (cell.flags().testFlag(Qt::ItemIsEditable) ? " editable " : " ") +
              cell.data(Qt::ToolTipRole).toString();
    }
    append_wrapped_list(out, tree != nullptr && tree->isExpanded(first) ? "open" : "",
                        {line.simplified()});
    if (tree != nullptr) append_item_view_rows(out, view, first);
  }
}

inline void append_series(QStringList& out, const QXYSeries& series) {
  QStringList points;
  for (const QPointF& point : series.points())
    points << QString::asprintf("%.4g,%.4g", point.x(), point.y());
  append_wrapped_list(
      out,
      color_name(series.pen().color()) + (series.pen().style() == Qt::DashLine ? " dashed" : ""),
      points, 40);
}

inline void append_widget_details(QStringList& out, const QWidget& widget) {
  out << describe_properties(widget) + " in " + color_name(widget.palette().windowText().color());
  for (const QAction* action : widget.actions()) out << describe_properties(*action);
  PaintRecorder recorder;
  QPainter painter(&recorder);
  if (const auto* view = qobject_cast<const ChartView*>(&widget)) {
    for (const QAbstractAxis* axis : view->chart()->axes()) out << describe_properties(*axis);
    for (const QAbstractSeries* series : view->chart()->series()) {
      const auto* band = qobject_cast<const QAreaSeries*>(series);
      if (band != nullptr) append_series(out, *band->lowerSeries());
      append_series(
          out, band != nullptr ? *band->upperSeries() : static_cast<const QXYSeries&>(*series));
    }
    for (QGraphicsItem* child : view->chart()->childItems()) {
      if (child->zValue() == 20) child->paint(&painter, nullptr, nullptr);
    }
  } else if (const auto* canvas = qobject_cast<const DiagramView*>(&widget)) {
    out << describe_scene_items(*static_cast<Diagram*>(canvas->scene()))
        << QStringLiteral("pointer %1").arg(canvas->viewport()->cursor().shape());
    const_cast<DiagramView*>(canvas)->render(&painter, canvas->viewport()->rect());
  } else if (const auto* page_view = qobject_cast<const PaintedPageView*>(&widget)) {
    page_view->page().paint(painter);
  } else if (const auto* traffic = qobject_cast<const TrafficChart*>(&widget)) {
    traffic->paint(painter, {700, 300}, light_theme());
  } else if (const auto* yaml = qobject_cast<const YamlEditor*>(&widget)) {
    for (QTextBlock text_block = yaml->document()->begin(); text_block.isValid();
         text_block = text_block.next()) {
      out << (text_block == yaml->textCursor().block() ? "at" : "");
      for (const auto& [start, length, format] : text_block.layout()->formats()) {
        out.back() += " " + color_name(format.foreground().color()) + ":" +
                      text_block.text().mid(start, length);
      }
    }
    yaml->childAt(1, 1)->render(&painter);  // the editor's margin
  } else if (const auto* items = qobject_cast<const QAbstractItemView*>(&widget)) {
    for (int column = 0; column < items->model()->columnCount(); ++column) {
      out.back() += " | " + items->model()->headerData(column, Qt::Horizontal).toString();
    }
    append_item_view_rows(out, *items, {});
  } else if (const auto* tabs = qobject_cast<const QTabBar*>(&widget)) {
    for (int i = 0; i < tabs->count(); ++i)
      out << tabs->tabText(i) + (tabs->tabIcon(i).isNull() ? "" : " !");
    return;
  }
  out += recorder.draw_call_log;
  for (const QWidget* child_widget : widget.findChildren<QWidget*>(Qt::FindDirectChildrenOnly)) {
    const bool is_shown = !child_widget->isHidden() && !child_widget->isWindow() &&
                          !child_widget->inherits("QHeaderView");
    // Qt keeps the scroll bars in "container" widgets, which are skipped.
    if (is_shown && !child_widget->objectName().endsWith("container"))
      append_widget_details(out, *child_widget);
  }
}

}  // namespace nines::gui::test
