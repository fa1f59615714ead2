#include "gui/results/slide_view.hpp"

#include <algorithm>

#include <QDate>
#include <QKeyEvent>

#include "gui/results/result_drawing.hpp"
#include "gui/results/result_summary.hpp"

namespace nines::gui {

SlideView::SlideView() {
  setObjectName("room");
  setFocusPolicy(Qt::StrongFocus);
}

void SlideView::show_snapshot(const DisplayedSimulationResult& snapshot) {
  snapshot_ = snapshot;
  go_to_slide(current_slide_);
}

int SlideView::slide_count() const {
  return !snapshot_.has_estimates() || snapshot_.service_estimates().no_downtime_seen ? 1
         : can_chart_outage_durations(snapshot_)                                      ? 4
                                                                                      : 3;
}

void SlideView::go_to_slide(int slide) {
  current_slide_ = std::clamp(slide, 0, slide_count() - 1);
  update();
}

void SlideView::paint_slide(QPainter& painter, const QRectF& box, const Theme& theme,
                            int slide) const {
  // On a 1366 × 768 projector, everything is drawn at twice its normal size.
  const double scale = 2.0 * std::min(box.width() / 1366, box.height() / 768);
  const QRectF content_box = box.adjusted(32 * scale, 20 * scale, -32 * scale, -28 * scale);
  const auto paint_page = [&](const PageLayoutCallback& layout_callback) {
    paint_page_scaled_to_fit(painter, content_box, theme, layout_callback, scale);
  };
  PaintedPage stale_notice(theme, content_box.width() / scale);
  stale_notice.add_text(snapshot_.stale_reason,
                        {FontSize::caption, &Theme::warning, FontWeight::bold}, {},
                        stale_notice.width());
  painter.save();
  painter.translate(content_box.bottomLeft());
  painter.scale(scale, scale);
  stale_notice.paint(painter);
  painter.restore();
  if (!snapshot_.has_estimates()) {
    return paint_page([](PaintedPage& page) {
      page.add_text(tr("No results yet."), {FontSize::headline}, {}, page.width());
    });
  }
  if (slide == 0)
    return paint_page([&](PaintedPage& page) { lay_out_result_slide(page, snapshot_); });
  if (slide == 2) {
    return paint_page([&](PaintedPage& page) {
      add_downtime_section(page, {0, 0, page.width()}, snapshot_);
    });
  }
  if (slide == 3) {
    return paint_page([&](PaintedPage& page) {
      add_outage_durations_section(page, {0, 0, page.width()}, snapshot_);
    });
  }
  Diagram diagram(Diagram::GroupColorMode::neutral);
  diagram.set_theme(theme);
  diagram.set_content(snapshot_.diagram_content);
  const QString caption = mark_downtime_shares(diagram, snapshot_);
  paint_page(
      [&](PaintedPage& page) { page.add_text(caption, {FontSize::heading}, {}, page.width()); });
  diagram.paint_into(painter, content_box.adjusted(0, 36 * scale, 0, 0), scale);
}

void SlideView::paintEvent(QPaintEvent*) {
  const Theme& theme = theme_of(palette());
  QPainter painter(this);
  paint_slide(painter, rect(), theme, current_slide_);
  painter.setFont(scaled_font(FontSize::caption));
  painter.setPen(theme.muted_text);
  painter.drawText(rect().adjusted(0, 0, -2 * kSpacing, -kSpacing),
                   Qt::AlignRight | Qt::AlignBottom,
                   tr("Page %1 of %2. Arrow keys: change page. Ctrl+P: print. Esc: exit.")
                       .arg(current_slide_ + 1)
                       .arg(slide_count()));
}

void SlideView::print(QPagedPaintDevice& device) const {
  QPainter painter(&device);
  const auto& topology = snapshot_.diagram_content.topology;
  const QString header = (topology ? to_qstring(topology->name) + ", " : QString()) +
                         QDate::currentDate().toString(Qt::ISODate);
  for (int slide = 0; slide < slide_count(); ++slide) {
    if (slide > 0) device.newPage();
    paint_slide(painter, QRectF(0, 0, device.width(), device.height()), light_theme(), slide);
    QFont font = painter.font();
    font.setPixelSize(device.height() / 60);
    painter.setFont(font);
    painter.setPen(light_theme().muted_text);
    painter.drawText(QRectF(0, 0, device.width(), device.height()), Qt::AlignRight | Qt::AlignTop,
                     header);
  }
}

void SlideView::keyPressEvent(QKeyEvent* event) {
  const int key = event->key();
  if (key == Qt::Key_Escape) return Q_EMIT exit_requested();
  if (key == Qt::Key_Right || key == Qt::Key_PageDown || key == Qt::Key_Space)
    return go_to_slide(current_slide_ + 1);
  if (key == Qt::Key_Left || key == Qt::Key_PageUp) return go_to_slide(current_slide_ - 1);
  QWidget::keyPressEvent(event);
}

void SlideView::mousePressEvent(QMouseEvent*) { go_to_slide((current_slide_ + 1) % slide_count()); }

}  // namespace nines::gui
