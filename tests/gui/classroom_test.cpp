// What a class in the last row and people in a meeting have to see.
#include <cmath>

#include <QTabBar>
#include <QTextBrowser>

#include "gui/playback/timeline.hpp"
#include "gui/style/icons.hpp"
#include "tests/gui/window.hpp"

namespace nines::gui::test::classroom_test {
namespace {

using Classroom = Window;

/// On a projector of 1366 × 768.
TEST_F(Classroom, ReadsLessonsFromTheLastRow) {
  MainWindow& w = window();
  w.resize(1366, 768);
  const int usual = QFontInfo(QApplication::font()).pixelSize();
  for (const QString& path : lesson_paths()) {
    w.begin_lesson(path);
    QTest::qWait(50);
    ASSERT_TRUE(w.lesson().active());
    EXPECT_LE(w.width(), 1366) << path.toStdString();
    const auto* text = w.lesson().findChild<QTextBrowser*>("lesson");
    EXPECT_GE(text->fontInfo().pixelSize(), std::lround(1.5 * usual)) << path.toStdString();
    // Names grow against the zoom, as far as there is room in their box.
    const double zoom = w.canvas().zoom();
    EXPECT_GE(zoom * readable_font(TypeSize::text, Weight::usual, zoom, 32).pixelSize(), 15.0)
        << path.toStdString();
    EXPECT_FALSE(w.palette_list().isVisible());
    EXPECT_FALSE(w.sheet().isVisible());
  }
  w.lesson().findChild<QPushButton*>("end-lesson")->click();
  EXPECT_EQ(QFontInfo(QApplication::font()).pixelSize(), usual);
}

TEST_F(Classroom, PlaysOnInSecondsAfterAFaultByHand) {
  MainWindow& w = window();
  w.open_library("web-shop");
  PlaybackPanel& panel = w.playback();
  w.show_tray(MainWindow::Tray::playback);
  ASSERT_TRUE(panel.begin());
  panel.seek(90 * 86400.0);
  panel.fail("db-1");
  EXPECT_EQ(panel.speed(), 1.0);
  // The timeline has gone to the fault: twenty seconds are no pixel of ninety days any more.
  auto* timeline = panel.findChild<Timeline*>();
  double t_s = 0.0;
  QObject::connect(timeline, &Timeline::seek, timeline, [&](double to_s) { t_s = to_s; });
  QTest::mouseClick(timeline->viewport(), Qt::LeftButton, Qt::NoModifier,
                    {timeline->viewport()->width() / 2, 30});
  EXPECT_GT(t_s, 90 * 86400.0 - 2.0);
  EXPECT_LT(t_s, 90 * 86400.0 + 3600.0);
  // Steps by key, wherever the keyboard is.
  w.palette_list().setFocus();
  const double before_s = panel.playback()->now_s();
  QTest::keyClick(&w, Qt::Key_Period);
  EXPECT_GT(panel.playback()->now_s(), before_s);
  QTest::keyClick(&w, Qt::Key_Comma);
  EXPECT_LE(panel.playback()->now_s(), before_s);
  // Back before the fault there is all of it to see again.
  panel.seek(10 * 86400.0);
  QTest::mouseClick(timeline->viewport(), Qt::LeftButton, Qt::NoModifier,
                    {timeline->viewport()->width() / 2, 30});
  EXPECT_LT(t_s, 80 * 86400.0);
}

TEST_F(Classroom, HearsThatNothingCanFail) {
  MainWindow& w = window();
  document().take(
      "nines: 1\ncomponents: {users: {kind: client}, n: {kind: node}}\n"
      "groups: {g: {policy: active_active, members: n}}\n"
      "services: {s: {from: users, through: g}}\n",
      {}, "safe.yaml");
  w.results().start(640, "1y", 1);
  ASSERT_TRUE(wait_for([&] { return w.results().job().state() == RunJob::State::idle; }));
  EXPECT_TRUE(says(w.results(), "is never down"));
  EXPECT_FALSE(says(w.results(), "above 100 %"));
  // And one press gives all parts the usual failures.
  w.show_page(MainWindow::Page::design);
  ASSERT_TRUE(w.next_step_bar().button()->isVisible());
  w.next_step_bar().button()->click();
  EXPECT_NE(document().text().find("failures"), std::string::npos);
}

/// Relative luminance and contrast as WCAG 2.1 defines them; 3 is what it asks of parts of
/// controls.
double contrast(const QColor& a, const QColor& b) {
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

TEST_F(Classroom, SeesWhatIsDisabledInTheDark) {
  for (const Theme& theme : {light_theme(), dark_theme()}) {
    const QPalette palette = palette_of(theme);
    EXPECT_GE(contrast(palette.color(QPalette::Disabled, QPalette::ButtonText),
                       palette.color(QPalette::Button)),
              2.4)
        << theme.dark;
    EXPECT_GE(contrast(theme.disabled(), theme.ground), 2.4) << theme.dark;
    EXPECT_GE(contrast(theme.on_accent, theme.accent), 4.5) << theme.dark;
    // Icons have these colours, too.
    const auto drawn = [&](QIcon::Mode mode) {
      return icon("stop", theme).pixmap(32, mode).toImage().convertToFormat(QImage::Format_ARGB32);
    };
    EXPECT_NE(drawn(QIcon::Disabled), drawn(QIcon::Normal));
    EXPECT_NE(drawn(QIcon::Selected), drawn(QIcon::Normal));
  }
}

}  // namespace
}  // namespace nines::gui::test::classroom_test
