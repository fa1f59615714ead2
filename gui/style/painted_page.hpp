// A page of text, bars and pictures that is laid out for a given width and painted on screen or on
// paper. Lengths are in pixels at a text scale of 100 %.
#pragma once

#include <functional>
#include <vector>

#include <QAbstractScrollArea>
#include <QPainter>

#include "gui/style/glyphs.hpp"
#include "gui/style/theme.hpp"

namespace nines::gui {

class PaintedPage {
 public:
  struct TextStyle {
    FontSize size = FontSize::body;
    QColor Theme::*color = &Theme::text;
    FontWeight weight = FontWeight::normal;
    Qt::AlignmentFlag align = Qt::AlignLeft;
  };

  struct Hotspot {
    QRectF box;
    QString tooltip;
    std::function<void()> on_click;
  };

  PaintedPage(const Theme& theme, double width) : theme_(&theme), width_(width) {}

  const Theme& theme() const { return *theme_; }
  double width() const { return width_; }
  double height() const { return height_; }
  static double text_width(const QString& text, const TextStyle& style);

  /// Adds `text`, wrapped at spaces to `width`. Returns the bounding box of the wrapped lines.
  QRectF add_text(const QString& text, const TextStyle& style, QPointF position, double width);
  /// Adds a filled rectangle. The two lightest colours of the heat scale also get a border.
  void add_filled_rect(const QRectF& box, const QColor& color);
  void add_horizontal_rule(QPointF position, double width) {
    add_filled_rect({position, QSizeF(width, 1)}, theme_->divider);
  }
  /// Adds `glyph` inside a circle. The circle is filled for `Glyph::cross`.
  void add_glyph(Glyph glyph, const QRectF& box, QColor Theme::*color);
  void add_custom_drawing(const QRectF& box, std::function<void(QPainter&)> paint);
  void add_hotspot(const QRectF& box, const QString& tooltip, std::function<void()> on_click = {}) {
    hotspots_.push_back({box, tooltip, std::move(on_click)});
  }

  void paint(QPainter& painter) const;
  /// Returns the hotspot that contains `position` and whose centre is nearest, or an empty one.
  Hotspot hotspot_at(QPointF position) const;
  const std::vector<Hotspot>& hotspots() const { return hotspots_; }
  /// Returns all text on the page, for screen readers.
  const QStringList& screen_reader_texts() const { return texts_; }

 private:
  const Theme* theme_;
  double width_;
  double height_ = 0.0;
  std::vector<std::function<void(QPainter&)>> paint_calls_;
  std::vector<Hotspot> hotspots_;
  QStringList texts_;
};

using PageLayoutCallback = std::function<void(PaintedPage&)>;

/// Shows a painted page at the widget's width, with a scroll bar if the page is taller.
class PaintedPageView final : public QAbstractScrollArea {
  Q_OBJECT
 public:
  explicit PaintedPageView(const QString& object_name);
  void set_layout_callback(PageLayoutCallback layout_callback);
  /// Makes the widget as tall as the page, so that it never scrolls.
  void fit_height_to_page() { fits_height_to_page_ = true; }
  void remove_margins() { margin_ = 0; }
  const PaintedPage& page() const { return page_; }
  QTransform page_to_viewport() const;

 protected:
  void paintEvent(QPaintEvent* event) override;
  void mousePressEvent(QMouseEvent* event) override;
  void resizeEvent(QResizeEvent* event) override;
  void changeEvent(QEvent* event) override;
  bool viewportEvent(QEvent* event) override;

 private:
  void lay_out_page();
  bool fits_height_to_page_ = false;
  int margin_ = 4 * kSpacing;
  PageLayoutCallback layout_callback_;
  PaintedPage page_{light_theme(), 0.0};
};

/// Lays out a page and paints it at the largest scale, up to `max_scale`, at which it fits `box`.
void paint_page_scaled_to_fit(QPainter& painter, const QRectF& box, const Theme& theme,
                              const PageLayoutCallback& layout_callback, double max_scale);

}  // namespace nines::gui
