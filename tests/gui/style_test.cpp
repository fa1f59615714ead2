// No text of any screen is cut off, or lies over another.
#include <QAbstractScrollArea>
#include <QPaintEngine>
#include <QScrollBar>

#include "gui/results/figures_table.hpp"
#include "gui/style/words.hpp"
#include "studies/report/picture.hpp"
#include "tests/effort.hpp"
#include "tests/gui/screens.hpp"
#include "tests/gui/window.hpp"

namespace nines::gui::test::look_test {
namespace {

using Look = Window;

struct Painted {
  QString words;
  QRectF box;  ///< from the base line to the height of a capital
};

/// Takes down where texts are painted.
class Page final : public QPaintDevice, public QPaintEngine {
 public:
  explicit Page(QSize size) : QPaintEngine(AllFeatures), size_(size) {}
  QPaintEngine* paintEngine() const override { return const_cast<Page*>(this); }
  int metric(PaintDeviceMetric what) const override {
    return what == PdmWidth                    ? size_.width()
           : what == PdmHeight                 ? size_.height()
           : what == PdmDevicePixelRatio       ? 1
           : what == PdmDevicePixelRatioScaled ? 0x10000
                                               : 96;
  }
  bool begin(QPaintDevice*) override { return true; }
  bool end() override { return true; }
  Type type() const override { return User; }
  void updateState(const QPaintEngineState&) override {}
  void drawPixmap(const QRectF&, const QPixmap&, const QRectF&) override {}
  void drawPath(const QPainterPath&) override {}
  void drawPolygon(const QPointF*, int, PolygonDrawMode) override {}
  void drawTextItem(const QPointF& at, const QTextItem& item) override {
    const double height = 0.75 * item.font().pixelSize();
    if (item.text().trimmed().isEmpty() && !item.text().isEmpty()) return;
    texts.push_back({item.text(), state->transform().mapRect(
                                      QRectF(at.x(), at.y() - height, item.width(), height))});
  }
  std::vector<Painted> texts;

 private:
  QSize size_;
};

/// The directions in which a widget is scrolled, by itself or by one around it.
Qt::Orientations scrolled(const QWidget* widget) {
  Qt::Orientations ways;
  for (; widget != nullptr; widget = widget->parentWidget()) {
    const auto* const area = qobject_cast<const QAbstractScrollArea*>(widget);
    if (area != nullptr && area->horizontalScrollBar()->isVisible()) ways |= Qt::Horizontal;
    if (area != nullptr && area->verticalScrollBar()->isVisible()) ways |= Qt::Vertical;
  }
  return ways;
}

QStringList faults_of(QWidget& window, int& texts) {
  QStringList faults;
  for (QWidget* const widget : window.findChildren<QWidget*>()) {
    // A field scrolls under the cursor, and a form shows long values in its help.
    const bool is_field =
        widget->inherits("QLineEdit") || widget->parentWidget()->objectName() == "properties";
    if (!widget->isVisible() || is_field) continue;
    Page page(widget->size());
    QPainter painter(&page);
    widget->render(&painter, {}, {}, {});
    painter.end();
    QRectF seen = widget->rect();
    for (QWidget* around = widget->parentWidget();
         around != nullptr && around->window() == widget->window(); around = around->parentWidget())
      seen &= QRectF(widget->mapFrom(around, QPoint()), around->size());
    const Qt::Orientations ways = scrolled(widget);
    for (const Painted& one : page.texts) {
      ++texts;
      const auto fault = [&](const QString& what) {
        faults << QStringLiteral("'%1' %2 in %3 %4")
                      .arg(one.words, what, widget->metaObject()->className(),
                           widget->objectName() + widget->parentWidget()->objectName());
      };
      const QRectF& box = one.box;
      if (!ways.testFlag(Qt::Horizontal) && !seen.isEmpty() &&
          (box.left() < seen.left() - 1 || box.right() > seen.right() + 1))
        fault("is cut at a side");
      if (!ways.testFlag(Qt::Vertical) &&
          (box.top() < seen.top() - 1 || box.bottom() > seen.bottom() + 1))
        fault("is cut at the top or bottom");
      const bool asks_more =
          widget->inherits("QAbstractButton") || widget->parentWidget()->objectName() == "palette";
      if (one.words.contains(QChar(0x2026)) && !asks_more && !one.words.contains(" … ") &&
          widget->parentWidget()->objectName() != "recent")
        fault("is shortened");
      for (const Painted& other : page.texts) {
        if (&one < &other && one.box.adjusted(1, 1, -1, -1).intersects(other.box))
          fault("lies over '" + other.words + "'");
      }
    }
  }
  return faults;
}

TEST_F(Look, NoTextIsCutOffOrLiesOverAnother) {
  // The colours change no place; the small screen is the tight one.
  std::vector<Appearance> appearances = all_appearances();
  std::erase_if(appearances, [](const Appearance& a) {
    return nines::test::effort(a.dark || a.size.width() > 1366, false);
  });
  int texts = 0;
  visit_screens(window(), home_, [&](const QString& screen) {
    for (const Appearance& appearance : appearances) {
      appearance.apply_to(window());
      QStringList faults = faults_of(window(), texts);
      if (window().width() > appearance.size.width() ||
          window().height() > appearance.size.height()) {
        faults
            << QStringLiteral("the window is %1 × %2").arg(window().width()).arg(window().height());
      }
      EXPECT_TRUE(faults.isEmpty())
          << utf8(screen + " " + appearance.name() + ": " + faults.mid(0, 6).join("; "));
    }
    std::ranges::reverse(appearances);  // the next screen begins with what there is
  });
  EXPECT_GT(texts, 2000);
  Appearance{}.apply_to(window());
}

TEST_F(Look, FindsATextThatIsCutOff) {
  auto* label = new QLabel("a text that is longer than its label", &window());
  label->setGeometry(0, 0, 60, 20);
  label->show();
  int texts = 0;
  EXPECT_EQ(faults_of(window(), texts).filter("is cut at a side").size(), 1);
}

TEST_F(Look, HasWordsForEveryMeasure) {
  for (const std::string& measure : known_measures()) EXPECT_TRUE(has_words(measure)) << measure;
  EXPECT_EQ(utf8(measure_in_words("downtime_per_year_s_p95")), "downtime a year, 95th percentile");
  EXPECT_EQ(utf8(measure_in_words("blame:domain:rack-a/power")),
            "share of the downtime: rack-a power");
}

TEST_F(Look, OfAReportsPictureIsThatOfTheWindow) {
  window().open_library("web-shop-in-use");
  window().results().start(128, "1y", 1);
  settle();
  const std::string svg =
      cli::picture_svg(window().results().answer().report(), cli::Language::english, 0);
  for (const Theme& theme : {light_theme(), dark_theme()}) {
    for (const QColor& color : {theme.surface, theme.place, theme.edge, theme.text, theme.shares[1],
                                theme.shares[2], theme.shares[3], theme.on_shares[3]})
      EXPECT_NE(svg.find(utf8(color.name())), std::string::npos) << utf8(color.name());
  }
  window().results().show_view(ResultsPage::View::shares);
  for (const auto& [name, item] : window().results().drawing().diagram().components()) {
    std::size_t step = 0;
    while (look_of_step(step) != item->mark().look) ++step;
    EXPECT_NE(svg.find(fmt::format("<g class=\"s{}\"><title>{}:", step, utf8(name))),
              std::string::npos)
        << utf8(name);
  }
}

}  // namespace
}  // namespace nines::gui::test::look_test
