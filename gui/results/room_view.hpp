// A result for the last row and for paper: one question a page.
#pragma once

#include <QPagedPaintDevice>
#include <QWidget>

#include "gui/results/answer.hpp"
#include "gui/style/theme.hpp"

namespace nines::gui {

class RoomView final : public QWidget {
  Q_OBJECT
 public:
  RoomView();
  void show_answer(const Answer& answer);
  /// The summary, the drawing, the odds of a year, the lengths of outages: those that are known.
  int pages() const;
  void turn_to(int page);
  /// All pages, light.
  void print(QPagedPaintDevice& paper) const;

 Q_SIGNALS:
  void left();

 protected:
  void paintEvent(QPaintEvent* event) override;
  void keyPressEvent(QKeyEvent* event) override;
  void mousePressEvent(QMouseEvent* event) override;

 private:
  void paint_page(QPainter& painter, const QRectF& box, const Theme& theme, int page) const;

  Answer answer_;
  int page_ = 0;
};

}  // namespace nines::gui
