// A page of text, bars and pictures that is laid out for a given width and painted on screen or on
// paper. Lengths are in pixels at a text scale of 100 %.
#pragma once

#include <functional>
#include <vector>

#include <QAbstractScrollArea>
#include <QPainter>

#include "gui/style/glyphs.hpp"
#include "gui/style/style.hpp"
#include "gui/style/theme.hpp"
#include "topologies/layout/geometry.hpp"

namespace nines::gui {

inline QRectF to_qrect(const Box& box) { return {box.x, box.y, box.width, box.height}; }

class PaintedPage {
 public:
  struct TextStyle {
    FontSize size = FontSize::body;
    QColor Theme::*color = &Theme::text;
    FontWeight weight = FontWeight::normal;
    Qt::AlignmentFlag align = Qt::AlignLeft;
    bool marks_code = false;  ///< shades the text between `backticks`, and hides the backticks
    bool is_monospaced = false;
  };

  struct Drawing {
    QRectF box;
    std::function<void(QPainter&)> paint;
  };

  struct Hotspot {
    QRectF box;
    QString tooltip;
    std::function<void()> on_click;
  };

  /// A push button. A `PaintedPageView` shows it as a real widget; `paint` leaves it out.
  struct Button {
    QString text;
    QString object_name = {};
    ButtonRole role = ButtonRole::outline;
    QString tooltip = {};
    std::function<void()> on_click = {};
    QRectF box = {};  ///< set by `add_button`
  };

  PaintedPage(const Theme& theme, double width) : theme_(&theme), width_(width) {}

  const Theme& theme() const { return *theme_; }
  double width() const { return width_; }
  double height() const { return height_; }
  static double text_width(const QString& text, const TextStyle& style);
  static QString elided(const QString& text, const TextStyle& style, double width);
  static double button_width(const QString& text, ButtonRole role = ButtonRole::outline);

  /// Adds `text`, wrapped at spaces to `width`. Returns the bounding box of the wrapped lines.
  QRectF add_text(const QString& text, const TextStyle& style, QPointF position, double width);
  /// Adds a filled rectangle. The two lightest colours of the heat scale also get a border.
  void add_filled_rect(const QRectF& box, const QColor& color);
  void add_rounded_rect(const QRectF& box, const QColor& color);
  void add_horizontal_rule(QPointF position, double width) {
    add_filled_rect({position, QSizeF(width, 1)}, theme_->divider);
  }
  /// Adds `glyph` inside a circle. The circle is filled for `Glyph::cross`, and dashed for none.
  void add_glyph(Glyph glyph, const QRectF& box, QColor Theme::*color);
  void add_custom_drawing(const QRectF& box, std::function<void(QPainter&)> paint);
  void add_hotspot(const QRectF& box, const QString& tooltip, std::function<void()> on_click = {}) {
    hotspots_.push_back({box, tooltip, std::move(on_click)});
  }
  /// Adds `button` with its top left corner at `position`, and returns its box.
  QRectF add_button(Button button, QPointF position);

  void paint(QPainter& painter) const;
  /// Returns the hotspot that contains `position` and whose centre is nearest, or an empty one.
  Hotspot hotspot_at(QPointF position) const;
  const std::vector<Drawing>& drawings() const { return drawings_; }
  const std::vector<Hotspot>& hotspots() const { return hotspots_; }
  const std::vector<Button>& buttons() const { return buttons_; }
  /// Returns all text on the page, for screen readers.
  const QStringList& screen_reader_texts() const { return texts_; }

 private:
  const Theme* theme_;
  double width_;
  double height_ = 0.0;
  std::vector<Drawing> drawings_;
  std::vector<Hotspot> hotspots_;
  std::vector<Button> buttons_;
  QStringList texts_;
};

using PageLayoutCallback = std::function<void(PaintedPage&)>;

/// Shows a painted page at the widget's width, with a scroll bar if the page is taller.
class PaintedPageView : public QAbstractScrollArea {
  Q_OBJECT
 public:
  explicit PaintedPageView(const QString& object_name);
  void set_layout_callback(PageLayoutCallback layout_callback);
  /// Makes the widget as tall as the page, so that it never scrolls.
  void fit_height_to_page() { fits_height_to_page_ = true; }
  /// Sets whether enlarged text shrinks, to its normal size at most, so that the page fits.
  void set_shrinks_to_fit(bool shrinks) { shrinks_to_fit_ = shrinks; }
  void remove_margins() { margin_ = 0; }
  const PaintedPage& page() const { return page_; }
  QTransform page_to_viewport() const;

 protected:
  void paintEvent(QPaintEvent* event) override;
  void mousePressEvent(QMouseEvent* event) override;
  void resizeEvent(QResizeEvent* event) override;
  void changeEvent(QEvent* event) override;
  bool viewportEvent(QEvent* event) override;
  bool eventFilter(QObject* watched, QEvent* event) override;
  void scrollContentsBy(int dx, int dy) override;

 private:
  void lay_out_page();
  void update_button_widgets();
  void place_button_widgets();
  std::vector<QPushButton*> button_widgets_;  ///< parallel to `page_.buttons()`
  double scale_ = 1.0;
  bool shrinks_to_fit_ = false;
  bool fits_height_to_page_ = false;
  int margin_ = 4 * kSpacing;
  PageLayoutCallback layout_callback_;
  PaintedPage page_{light_theme(), 0.0};
};

/// Lays out a page and paints it at the largest scale, up to `max_scale`, at which it fits `box`.
void paint_page_scaled_to_fit(QPainter& painter, const QRectF& box, const Theme& theme,
                              const PageLayoutCallback& layout_callback, double max_scale);

}  // namespace nines::gui
