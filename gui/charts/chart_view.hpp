// Draws charts with Qt Charts, on screen and into files.
#pragma once

#include <QChartView>
#include <QPainter>
#include <QString>

#include "gui/style/theme.hpp"
#include "studies/report/page/chart.hpp"

namespace nines::gui {

using report::Chart;

/// A widget that shows a chart in the current theme. Its context menu saves, copies and prints it.
class ChartView final : public QChartView {
  Q_OBJECT
 public:
  explicit ChartView(QWidget* parent = nullptr);
  void show_chart(const Chart& chart);
  const Chart& chart_data() const { return data_; }
  /// Returns where a point of the data lies in the viewport.
  QPoint pixel_of(double x, double y) const;

 protected:
  void changeEvent(QEvent* event) override;
  void contextMenuEvent(QContextMenuEvent* event) override;

 private:
  void rebuild();
  void save_as();
  Chart data_;
};

inline constexpr QSize kChartExportSize{960, 540};

/// Paints `chart` into a rectangle of `size` at the painter's origin.
void paint_chart(const Chart& chart, const Theme& theme, QPainter& painter, QSize size);

/// Saves `chart` as PNG, SVG, PDF or CSV, depending on the extension of `path`. Throws
/// std::runtime_error with the path and the reason on failure.
void save_chart(const Chart& chart, const Theme& theme, const QString& path,
                QSize size = kChartExportSize);

/// Saves what `paint` draws as PNG, SVG or PDF, by the extension of `path`. Throws on failure.
void save_picture(const QString& path, QSize size, const QString& title,
                  const std::function<void(QPainter&)>& paint);

/// Returns the file dialog filter for the formats that `save_picture` supports.
QString picture_file_filter();

}  // namespace nines::gui
