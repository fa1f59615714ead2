// Tests that an audience can follow the GUI on a projector: text size and contrast.
#include <cmath>

#include <QTabBar>
#include <QTextBrowser>

#include "gui/style/icons.hpp"
#include "tests/gui/run_settings.hpp"
#include "tests/gui/window.hpp"

namespace nines::gui::test::classroom_test {
namespace {

using ClassroomDisplay = MainWindowTest;

/// Assumes a projector resolution of 1366 × 768.
TEST_F(ClassroomDisplay, LessonsUseLargeTextAndFitAProjector) {
  MainWindow& w = window();
  w.resize(1366, 768);
  const int default_font_px = QFontInfo(QApplication::font()).pixelSize();
  for (const QString& path : lesson_paths_for_ui_language()) {
    w.lessons().begin_lesson(path);
    QTest::qWait(50);
    ASSERT_TRUE(w.lesson_panel().is_active());
    EXPECT_LE(w.width(), 1366) << path.toStdString();
    const auto* text = w.lesson_panel().findChild<QTextBrowser*>("lesson");
    EXPECT_GE(text->fontInfo().pixelSize(), std::lround(1.5 * default_font_px))
        << path.toStdString();
    // Component names are enlarged to compensate for zooming out, up to the size of their box.
    const double zoom = w.canvas().zoom();
    EXPECT_GE(
        zoom * font_readable_at_zoom(FontSize::body, FontWeight::normal, zoom, 32).pixelSize(),
        15.0)
        << path.toStdString();
    EXPECT_FALSE(w.workspace().design.palette.isVisible());
    EXPECT_FALSE(w.property_sheet().isVisible());
  }
  w.lesson_panel().findChild<QPushButton*>("end-lesson")->click();
  EXPECT_EQ(QFontInfo(QApplication::font()).pixelSize(), default_font_px);
}

TEST_F(ClassroomDisplay, ReportsThatADesignWithoutFailureModesIsNeverDown) {
  MainWindow& w = window();
  document().open_text_as_modified(
      "nines: 1\ncomponents: {users: {kind: client}, n: {kind: node}}\n"
      "groups: {g: {policy: active_active, members: n}}\n"
      "services: {s: {from: users, through: g}}\n",
      {}, "safe.yaml");
  start_runs(w.results_page(), 640);
  w.show_page(Page::results);
  ASSERT_TRUE(
      wait_for([&] { return w.results_page().job().state() == SimulationJob::State::idle; }));
  EXPECT_TRUE(contains_text(w.results_page(), "is never down"));
  EXPECT_FALSE(contains_text(w.results_page(), "above 100 %"));
  // One click on the next-step button adds the default failure modes.
  w.show_page(Page::design);
  ASSERT_TRUE(w.next_step_bar().button()->isVisible());
  w.next_step_bar().button()->click();
  EXPECT_NE(document().text().find("part: server-x86"), std::string::npos);
}

/// Returns the contrast ratio of two colours, computed from relative luminance as in WCAG 2.1.
/// WCAG requires a ratio of 3 for user interface components.
double contrast_ratio(const QColor& a, const QColor& b) {
  const auto luminance = [](const QColor& color) {
    const auto linear = [](double c) {
      return c <= 0.04045 ? c / 12.92 : std::pow((c + 0.055) / 1.055, 2.4);
    };
    return 0.2126 * linear(color.redF()) + 0.7152 * linear(color.greenF()) +
           0.0722 * linear(color.blueF());
  };
  const double x = luminance(a) + 0.05;
  const double y = luminance(b) + 0.05;
  return std::max(x, y) / std::min(x, y);
}

TEST_F(ClassroomDisplay, DisabledControlsHaveEnoughContrastInBothThemes) {
  for (const Theme& theme : {light_theme(), dark_theme()}) {
    const QPalette palette = palette_of(theme);
    EXPECT_GE(contrast_ratio(palette.color(QPalette::Disabled, QPalette::ButtonText),
                             palette.color(QPalette::Button)),
              2.4)
        << theme.is_dark;
    EXPECT_GE(contrast_ratio(theme.disabled_color(), theme.background), 2.4) << theme.is_dark;
    EXPECT_GE(contrast_ratio(theme.text_on_accent, theme.accent), 4.5) << theme.is_dark;
    // Icons also change colour when they are disabled or selected.
    const auto icon_image = [&](QIcon::Mode mode) {
      return themed_icon("stop", theme)
          .pixmap(32, mode)
          .toImage()
          .convertToFormat(QImage::Format_ARGB32);
    };
    EXPECT_NE(icon_image(QIcon::Disabled), icon_image(QIcon::Normal));
    EXPECT_NE(icon_image(QIcon::Selected), icon_image(QIcon::Normal));
  }
}

}  // namespace
}  // namespace nines::gui::test::classroom_test
