#include "gui/style/painted_page.hpp"

#include <algorithm>
#include <cmath>
#include <utility>

#include <QFontDatabase>
#include <QHelpEvent>
#include <QRegularExpression>
#include <QScrollBar>
#include <QTimer>
#include <QToolTip>

namespace nines::gui {
namespace {

/// Wraps `text` at spaces only, as Qt would break inside Korean words. Overlong words are split.
QStringList wrap_lines(const QString& text, const QFontMetricsF& metrics, double width) {
  const auto fits = [&](const QString& line) {
    return metrics.horizontalAdvance(line) <= width + 0.5;
  };
  if (fits(text)) return {text};
  QStringList lines{QString()};
  for (QString word : text.split(' ')) {
    const QString extended_line = lines.back().isEmpty() ? word : lines.back() + ' ' + word;
    if (fits(extended_line)) {
      lines.back() = extended_line;
      continue;
    }
    if (lines.back().isEmpty()) lines.removeLast();
    while (word.size() > 1 && !fits(word)) {
      qsizetype prefix_length = 1;
      while (fits(word.left(prefix_length + 1))) ++prefix_length;
      lines << word.left(prefix_length);
      word.remove(0, prefix_length);
    }
    lines << word;
  }
  return lines;
}

/// Removes the backticks from `line`, and returns the horizontal extents of the code between them.
/// `is_in_code` carries an open backtick over from one line to the next.
std::vector<std::pair<double, double>> extract_code_extents(QString& line,
                                                            const QFontMetricsF& metrics,
                                                            bool& is_in_code) {
  std::vector<std::pair<double, double>> extents;
  const QStringList parts = std::exchange(line, {}).split('`');
  for (qsizetype i = 0; i < parts.size(); ++i) {
    if (i > 0) is_in_code = !is_in_code;
    const double left = metrics.horizontalAdvance(line);
    line += parts[i];
    if (is_in_code) extents.emplace_back(left, metrics.horizontalAdvance(line));
  }
  return extents;
}

QFont font_of(const PaintedPage::TextStyle& style) {
  const QFont proportional = unscaled_font(style.size, style.weight);
  if (!style.is_monospaced) return proportional;
  QFont font = QFontDatabase::systemFont(QFontDatabase::FixedFont);
  font.setPixelSize(proportional.pixelSize() - 1);  // looks as large
  return font;
}

}  // namespace

double PaintedPage::text_width(const QString& text, const TextStyle& style) {
  return QFontMetricsF(font_of(style)).horizontalAdvance(text);
}

QString PaintedPage::elided(const QString& text, const TextStyle& style, double width) {
  return QFontMetricsF(font_of(style)).elidedText(text, Qt::ElideRight, width);
}

double PaintedPage::button_width(const QString& text, ButtonRole role) {
  return role == ButtonRole::link ? text_width(text, {}) + 2 * kSpacing
                                  : text_width(text, {.weight = FontWeight::bold}) + 4 * kSpacing;
}

QRectF PaintedPage::add_button(Button button, QPointF position) {
  button.box = {position, QSizeF(button_width(button.text, button.role), kControlHeight)};
  height_ = std::max(height_, button.box.bottom());
  return buttons_.emplace_back(std::move(button)).box;
}

QRectF PaintedPage::add_text(const QString& text, const TextStyle& style, QPointF position,
                             double width) {
  if (text.isEmpty()) return {position, QSizeF(0, 0)};
  const QFont font = font_of(style);
  const QFontMetricsF metrics(font);
  const double height = line_height(style.size);
  QRectF bounds;
  static const QRegularExpression space_before_unit("(?<=\\d) (?=(%|ms|s|min|h|d|y)(\\W|$))");
  const bool has_code = style.marks_code && text.contains('`') && text.count('`') % 2 == 0;
  bool is_in_code = false;
  for (QString line :
       wrap_lines(QString(text).replace(space_before_unit, QChar(0x00A0)), metrics, width)) {
    const auto code_extents = has_code ? extract_code_extents(line, metrics, is_in_code)
                                       : std::vector<std::pair<double, double>>();
    const double line_width = metrics.horizontalAdvance(line);
    const double slack = style.align == Qt::AlignLeft ? 0.0 : width - line_width;
    const QRectF box(position.x() + (style.align == Qt::AlignRight ? slack : slack / 2),
                     position.y(), line_width, height);
    for (const auto& [left, right] : code_extents) {
      add_filled_rect({box.left() + left - 1, box.top() + 1, right - left + 2, height - 2},
                      theme_->failure_domain_fill);
    }
    const double baseline = box.center().y() + 0.36 * font.pixelSize();
    add_custom_drawing(box, [=, color = theme_->*style.color](QPainter& painter) {
      painter.setFont(font);
      painter.setPen(color);
      painter.drawText(QPointF(box.left(), baseline), line);
    });
    bounds |= box;
    position.ry() += height;
  }
  texts_ << text;
  return bounds;
}

void PaintedPage::add_filled_rect(const QRectF& box, const QColor& color) {
  const bool is_light = color == theme_->heat_scale[0] || color == theme_->heat_scale[1];
  add_custom_drawing(box, [=, border = theme_->border](QPainter& painter) {
    painter.setPen(is_light ? QPen(border) : QPen(Qt::NoPen));
    painter.setBrush(color);
    painter.drawRect(is_light ? box.adjusted(0.5, 0.5, -0.5, -0.5) : box);
  });
}

void PaintedPage::add_rounded_rect(const QRectF& box, const QColor& color) {
  add_custom_drawing(box, [=](QPainter& painter) {
    painter.setPen(Qt::NoPen);
    painter.setBrush(color);
    painter.drawRoundedRect(box, kGroupCornerRadius, kGroupCornerRadius);
  });
}

void PaintedPage::add_glyph(Glyph glyph, const QRectF& box, QColor Theme::*color) {
  add_custom_drawing(box,
                     [glyph, box, glyph_color = theme_->*color, &t = *theme_](QPainter& painter) {
                       painter.setPen(QPen(glyph_color, std::max(1.5, box.width() / 20),
                                           glyph == Glyph::none ? Qt::DotLine : Qt::SolidLine));
                       painter.setBrush(glyph == Glyph::cross ? QBrush(glyph_color) : QBrush());
                       painter.drawEllipse(box.adjusted(1, 1, -1, -1));
                       const double inset = 0.27 * box.width();
                       paint_glyph(painter, glyph, box.adjusted(inset, inset, -inset, -inset),
                                   glyph == Glyph::cross ? t.text_on_bad : glyph_color);
                     });
}

void PaintedPage::add_custom_drawing(const QRectF& box, std::function<void(QPainter&)> paint) {
  height_ = std::max(height_, box.bottom());
  drawings_.push_back({box, std::move(paint)});
}

void PaintedPage::paint(QPainter& painter) const {
  painter.setRenderHint(QPainter::Antialiasing);
  for (const Drawing& drawing : drawings_) drawing.paint(painter);
}

PaintedPage::Hotspot PaintedPage::hotspot_at(QPointF position) const {
  const auto distance = [position](const Hotspot& hotspot) {
    return hotspot.box.contains(position) ? QLineF(position, hotspot.box.center()).length()
                                          : HUGE_VAL;
  };
  const auto nearest = std::ranges::min_element(hotspots_, {}, distance);
  return nearest != hotspots_.end() && nearest->box.contains(position) ? *nearest : Hotspot{};
}

PaintedPageView::PaintedPageView(const QString& object_name) {
  setObjectName(object_name);
  setFrameShape(QFrame::NoFrame);
  setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
  verticalScrollBar()->setSingleStep(3 * kSpacing);
}

void PaintedPageView::set_layout_callback(PageLayoutCallback layout_callback) {
  layout_callback_ = std::move(layout_callback);
  lay_out_page();
}

/// Lays out the page. The scroll bar sits in the margin, so the page width does not depend on it.
void PaintedPageView::lay_out_page() {
  constexpr double kMinPageWidth = 240.0;
  int height = 0;
  for (scale_ = text_scale();; scale_ = std::max(1.0, 0.95 * scale_)) {
    page_ =
        PaintedPage(theme_of(palette()), std::max(kMinPageWidth, (width() - 2 * margin_) / scale_));
    if (layout_callback_) layout_callback_(page_);
    height = static_cast<int>(std::ceil(page_.height() * scale_)) + 3 * kSpacing;
    if (!shrinks_to_fit_ || scale_ <= 1.0 || height <= viewport()->height()) break;
  }
  if (fits_height_to_page_) setFixedHeight(height - kSpacing);
  verticalScrollBar()->setRange(
      0, fits_height_to_page_ ? 0 : std::max(0, height - viewport()->height()));
  verticalScrollBar()->setPageStep(viewport()->height());
  setAccessibleDescription(page_.screen_reader_texts().join('\n'));
  update_button_widgets();
  viewport()->update();
}

/// Reuses the existing widgets, so that a button keeps the focus when the page is laid out again.
void PaintedPageView::update_button_widgets() {
  const std::vector<PaintedPage::Button>& buttons = page_.buttons();
  while (button_widgets_.size() > buttons.size()) {
    delete button_widgets_.back();
    button_widgets_.pop_back();
  }
  for (std::size_t i = 0; i < buttons.size(); ++i) {
    if (i == button_widgets_.size()) {
      auto* const widget = new QPushButton(viewport());
      widget->installEventFilter(this);
      setTabOrder(i == 0 ? static_cast<QWidget*>(this) : button_widgets_.back(), widget);
      // The callback may lay out the page again and so delete the button; let the click end first.
      connect(widget, &QPushButton::clicked, this, [this, i] {
        if (const auto& on_click = page_.buttons()[i].on_click)
          QMetaObject::invokeMethod(this, on_click, Qt::QueuedConnection);
      });
      button_widgets_.push_back(widget);
    }
    QPushButton& widget = *button_widgets_[i];
    widget.setText(QString(buttons[i].text).replace('&', QLatin1String("&&")));
    widget.setObjectName(buttons[i].object_name);
    widget.setToolTip(buttons[i].tooltip.toHtmlEscaped());
    set_button_role(widget, buttons[i].role);
    widget.show();
  }
  place_button_widgets();
}

void PaintedPageView::place_button_widgets() {
  for (std::size_t i = 0; i < std::min(button_widgets_.size(), page_.buttons().size()); ++i)
    button_widgets_[i]->setGeometry(page_to_viewport().mapRect(page_.buttons()[i].box).toRect());
}

void PaintedPageView::scrollContentsBy(int, int) {
  place_button_widgets();
  viewport()->update();
}

/// Scrolls a button into view when the keyboard focus reaches it.
bool PaintedPageView::eventFilter(QObject* watched, QEvent* event) {
  const auto* const button = qobject_cast<QPushButton*>(watched);
  if (button != nullptr && event->type() == QEvent::FocusIn &&
      !viewport()->rect().contains(button->geometry())) {
    verticalScrollBar()->setValue(verticalScrollBar()->value() + button->geometry().center().y() -
                                  viewport()->height() / 2);
  }
  return QAbstractScrollArea::eventFilter(watched, event);
}

QTransform PaintedPageView::page_to_viewport() const {
  return QTransform::fromTranslate(margin_, kSpacing - verticalScrollBar()->value())
      .scale(scale_, scale_);
}

void PaintedPageView::paintEvent(QPaintEvent*) {
  QPainter painter(viewport());
  painter.setTransform(page_to_viewport(), true);
  page_.paint(painter);
}

void PaintedPageView::mousePressEvent(QMouseEvent* event) {
  const PaintedPage::Hotspot hotspot =
      page_.hotspot_at(page_to_viewport().inverted().map(event->position()));
  if (hotspot.on_click && event->button() == Qt::LeftButton) hotspot.on_click();
}

void PaintedPageView::resizeEvent(QResizeEvent*) {
  const int old_height = height();
  lay_out_page();
  // Qt does not update the viewport when the height changes during a resize event, so force it.
  if (height() != old_height) QTimer::singleShot(0, this, [this] { setViewportMargins({}); });
}

void PaintedPageView::changeEvent(QEvent* event) {
  const QEvent::Type type = event->type();
  if (type == QEvent::LanguageChange || type == QEvent::PaletteChange || type == QEvent::FontChange)
    lay_out_page();
  QAbstractScrollArea::changeEvent(event);
}

bool PaintedPageView::viewportEvent(QEvent* event) {
  if (event->type() != QEvent::ToolTip) return QAbstractScrollArea::viewportEvent(event);
  const auto& help_event = *static_cast<QHelpEvent*>(event);
  const QPointF position = page_to_viewport().inverted().map(QPointF(help_event.pos()));
  QToolTip::showText(help_event.globalPos(), page_.hotspot_at(position).tooltip.toHtmlEscaped(),
                     this);
  return true;
}

void paint_page_scaled_to_fit(QPainter& painter, const QRectF& box, const Theme& theme,
                              const PageLayoutCallback& layout_callback, double max_scale) {
  for (int step = 0;; ++step) {
    const double scale = max_scale * std::pow(0.95, step);
    PaintedPage page(theme, box.width() / scale);
    layout_callback(page);
    if (page.height() * scale > box.height() && step < 40) continue;
    painter.save();
    painter.translate(box.topLeft());
    painter.scale(scale, scale);
    page.paint(painter);
    painter.restore();
    return;
  }
}

}  // namespace nines::gui
