// What `seen` leaves out: states of widgets and rows, tool tips, actions, and all that is painted,
// with its place. The text depends on fonts, so it is for a program that runs without any.
#pragma once

#include <QAreaSeries>
#include <QLineSeries>
#include <QTextBlock>

#include "tests/gui/seen.hpp"

namespace nines::gui::test {

/// A line with those of these properties that the object has, unless they are empty or false.
inline QString state_of(const QObject& object) {
  QString line = object.metaObject()->className();
  for (const char* name : {"enabled", "checked", "text", "title", "shortcut", "toolTip",
                           "accessibleName", "description", "placeholderText", "styleSheet",
                           "currentIndex", "count", "value", "dragMode", "min", "max", "reverse"}) {
    const QVariant value = object.property(name);
    const QString words = value.typeId() == QMetaType::Double
                              ? QString::number(value.toDouble(), 'g', 5)
                              : value.toString().simplified();
    if (!words.isEmpty() && words != "false") line += QStringLiteral(" %1=%2").arg(name, words);
  }
  return line;
}

inline void add_cells(QStringList& out, const QAbstractItemView& view, const QModelIndex& parent) {
  const auto* tree = qobject_cast<const QTreeView*>(&view);
  const QAbstractItemModel& model = *view.model();
  for (int row = 0; row < model.rowCount(parent); ++row) {
    const QModelIndex first = model.index(row, 0, parent);
    const QModelIndex current = view.currentIndex();
    QString line = current.siblingAtColumn(0) == first ? "current" : "row";
    for (QModelIndex at = first; at.isValid(); at = at.siblingAtColumn(at.column() + 1)) {
      const auto font = at.data(Qt::FontRole).value<QFont>();
      line += " | " + at.data().toString() + (font.bold() ? " bold" : "") +
              (font.italic() ? " italic" : "") +
              (at.flags().testFlag(Qt::ItemIsEditable) ? " editable " : " ") +
              at.data(Qt::ToolTipRole).toString();
    }
    add_list(out, tree != nullptr && tree->isExpanded(first) ? "open" : "", {line.simplified()});
    if (tree != nullptr) add_cells(out, view, first);
  }
}

inline void add_series(QStringList& out, const QXYSeries& series) {
  QStringList points;
  for (const QPointF& at : series.points())
    points << QString::asprintf("%.4g,%.4g", at.x(), at.y());
  add_list(out,
           name_of(series.pen().color()) + (series.pen().style() == Qt::DashLine ? " dashed" : ""),
           points, 40);
}

inline void add_details(QStringList& out, const QWidget& widget) {
  out << state_of(widget) + " in " + name_of(widget.palette().windowText().color());
  for (const QAction* action : widget.actions()) out << state_of(*action);
  Sheet sheet;
  QPainter painter(&sheet);
  if (const auto* view = qobject_cast<const ChartView*>(&widget)) {
    for (const QAbstractAxis* axis : view->chart()->axes()) out << state_of(*axis);
    for (const QAbstractSeries* series : view->chart()->series()) {
      const auto* band = qobject_cast<const QAreaSeries*>(series);
      if (band != nullptr) add_series(out, *band->lowerSeries());
      add_series(out,
                 band != nullptr ? *band->upperSeries() : static_cast<const QXYSeries&>(*series));
    }
    for (QGraphicsItem* child : view->chart()->childItems()) {
      if (child->zValue() == 20) child->paint(&painter, nullptr, nullptr);
    }
  } else if (const auto* canvas = qobject_cast<const DiagramView*>(&widget)) {
    out << places_in(*static_cast<Diagram*>(canvas->scene()))
        << QStringLiteral("pointer %1").arg(canvas->viewport()->cursor().shape());
    const_cast<DiagramView*>(canvas)->render(&painter, canvas->viewport()->rect());
  } else if (const auto* poster = qobject_cast<const PosterView*>(&widget)) {
    poster->poster().paint(painter);
  } else if (const auto* line = qobject_cast<const Timeline*>(&widget)) {
    line->paint(painter, {700, 300}, light_theme());
  } else if (const auto* yaml = qobject_cast<const YamlEditor*>(&widget)) {
    for (QTextBlock at = yaml->document()->begin(); at.isValid(); at = at.next()) {
      out << (at == yaml->textCursor().block() ? "at" : "");
      for (const auto& [start, length, format] : at.layout()->formats()) {
        out.back() +=
            " " + name_of(format.foreground().color()) + ":" + at.text().mid(start, length);
      }
    }
    yaml->childAt(1, 1)->render(&painter);  // the margin
  } else if (const auto* items = qobject_cast<const QAbstractItemView*>(&widget)) {
    for (int column = 0; column < items->model()->columnCount(); ++column) {
      out.back() += " | " + items->model()->headerData(column, Qt::Horizontal).toString();
    }
    add_cells(out, *items, {});
  } else if (const auto* tabs = qobject_cast<const QTabBar*>(&widget)) {
    for (int i = 0; i < tabs->count(); ++i)
      out << tabs->tabText(i) + (tabs->tabIcon(i).isNull() ? "" : " !");
    return;
  }
  out += sheet.exactly;
  for (const QWidget* inside : widget.findChildren<QWidget*>(Qt::FindDirectChildrenOnly)) {
    const bool shown =
        !inside->isHidden() && !inside->isWindow() && !inside->inherits("QHeaderView");
    if (shown && !inside->objectName().endsWith("container"))
      add_details(out, *inside);  // scroll bars
  }
}

}  // namespace nines::gui::test
