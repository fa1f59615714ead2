#include "gui/style/icons.hpp"

#include <QPainter>

#include <gtest/gtest.h>

namespace nines::gui::test::icons_test {
namespace {

TEST(Icons, InWhiteOnlyBrightenTheirBackground) {
  QImage image(30, 30, QImage::Format_RGB32);
  image.fill(QColor(178, 56, 10));
  const QPixmap icon = icon_pixmap("node", Qt::white, 32);
  QPainter painter(&image);
  painter.setRenderHint(QPainter::SmoothPixmapTransform);
  painter.drawPixmap(QRectF(3.3, 3.3, 24, 24), icon, icon.rect());
  painter.end();
  int white_count = 0;
  for (int y = 0; y < image.height(); ++y) {
    for (int x = 0; x < image.width(); ++x) {
      ASSERT_GE(qRed(image.pixel(x, y)), 177) << x << ", " << y;
      white_count += qBlue(image.pixel(x, y)) > 200 ? 1 : 0;
    }
  }
  EXPECT_GT(white_count, 20);
}

}  // namespace
}  // namespace nines::gui::test::icons_test
