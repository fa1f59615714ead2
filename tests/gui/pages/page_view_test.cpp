// Tests that a page says on screen and on paper what it says in the other media, and its controls.
#include "gui/pages/page_view.hpp"

#include <QClipboard>
#include <QDialog>
#include <QProcess>
#include <QRegularExpression>
#include <QScrollBar>

#include "gui/charts/chart_view.hpp"
#include "gui/pages/page_file.hpp"
#include "gui/review/review_page.hpp"
#include "gui/style/formatting.hpp"
#include "tests/gui/review/sample_manifests.hpp"
#include "tests/gui/run_settings.hpp"
#include "tests/gui/window.hpp"
#include "tests/support/page_media.hpp"

namespace nines::gui::test::page_view_test {
namespace {

using nines::test::figures_and_verdicts;
using report::Section;
using report::Table;
using report::Tone;

constexpr const char* kCommand = "nines compare a.yaml b.yaml --runs 7000";

report::Page page_with_every_block() {
  report::Page page(report::Language::english, "Shop", "1,000 runs");
  page.add(report::Text("It misses 1 of 2 objectives", Tone::bad));
  page.add(report::Figures{
      {{"Downtime", {"50 min", Tone::plain, "48 to 52"}}, {"Availability", "99.990 %"}}});
  page.add(report::Text("The `detection` of db takes 0 s", Tone::warning, "line 14"));
  page.add(report::LabelledLines{{"Next", "add a server", {{.command = kCommand}}},
                                 {"Next", "or wait", {{.button = "Wait", .request = 5}}}});
  Section causes{.title = "Causes", .note = "of 50 min", .placement = Section::Placement::beside};
  causes.add(Table{{{"cause", Table::Align::left}, {"time"}},
                   {{{"db crash", {"40 min", Tone::plain, "39 to 41"}},
                     0.75,
                     {{.button = "Play", .request = 6}}},
                    {{"power", "9 s"}, 0.25}}});
  Section verdicts{.title = "Objectives", .placement = Section::Placement::beside};
  verdicts.add(report::BulletList{{{"RTO met", Tone::good}, {"RPO MISSED", Tone::bad}}});
  report::Chart chart;
  chart.title = "Years";
  chart.lines.push_back({.name = "now", .points = {{0, 1}, {1, 0.5}, {2, 0.1}}});
  Section input{.title = "Input", .placement = Section::Placement::folded};
  input.add(report::Listing{"db:\n\n  mttf: 30d"}).add(chart).add(report::Picture{"<svg/>"});
  page.add(causes).add(verdicts).add(input);
  return page;
}

report::Page page_of_several_sheets() {
  report::Page page = page_with_every_block();
  std::string words;
  for (int i = 0; i < 9; ++i) words += "장애 조치 and a failover ";
  Table table{{{"event", Table::Align::left}, {"time"}}};
  for (int row = 0; row < 40; ++row)
    table.rows.push_back({{words, {std::to_string(row) + " min", Tone::plain, "roughly"}}});
  page.add(Section{.title = "Events"}.add(table));
  return page;
}

std::vector<std::string> figures_in_terminal(const report::Page& page) {
  return figures_and_verdicts(page_text(page, report::AnsiStyle(false)));
}

void expect_same_figures_on_screen(const PageView& view) {
  nines::test::expect_same_figures_in_each_medium(view.shown_page());
  EXPECT_EQ(figures_and_verdicts(to_utf8(view.accessibleDescription())),
            figures_in_terminal(view.shown_page()));
}

class PageOnScreen : public testing::Test {
 protected:
  void SetUp() override {
    view_.show_page(page_with_every_block());
    view_.resize(1100, 500);
    view_.show();
    EXPECT_TRUE(QTest::qWaitForWindowExposed(&view_));
  }
  void press(const char* name) {
    QTest::keyClick(view_.findChild<QPushButton*>(name), Qt::Key_Space);
    QTest::qWait(1);
  }

  std::vector<int> requests_;
  PageView view_{"page", [this](const std::any& r) { requests_.push_back(std::any_cast<int>(r)); }};
};

TEST_F(PageOnScreen, ShowsEveryBlockWithinAnyWidth) {
  press("fold");
  for (const int width : {320, 600, 1100, 2000}) {
    view_.resize(width, 500);
    expect_same_figures_on_screen(view_);
    for (const auto& [box, paint] : view_.page().drawings())
      EXPECT_LE(box.right(), view_.page().width() + 1) << width;
    for (const PaintedPage::Button& button : view_.page().buttons())
      EXPECT_LE(button.box.right(), view_.page().width() + 1) << width;
  }
}

TEST_F(PageOnScreen, PutsSectionsSideBySideWhereThereIsRoom) {
  const double wide_height = view_.page().height();
  view_.resize(700, 500);
  EXPECT_GT(view_.page().height(), wide_height + 60);
}

TEST_F(PageOnScreen, HandsRequestsToItsOwnerAndCopiesCommands) {
  for (const char* const name : {"action-1", "action-3", "action-2"}) press(name);
  EXPECT_EQ(requests_, (std::vector{6, 5}));
  EXPECT_EQ(to_utf8(QApplication::clipboard()->text()), kCommand);
}

TEST_F(PageOnScreen, KeepsASectionOpenWhenThePageIsRenewed) {
  EXPECT_FALSE(view_.accessibleDescription().contains("mttf"));
  press("fold");
  view_.show_page(page_with_every_block());
  EXPECT_TRUE(view_.accessibleDescription().contains("mttf"));
  const ChartView* const chart = view_.findChildren<ChartView*>().back();
  ASSERT_TRUE(chart->isVisible());
  view_.verticalScrollBar()->setValue(view_.verticalScrollBar()->maximum());
  EXPECT_TRUE(view_.viewport()->rect().contains(chart->geometry()));
  press("fold");
  EXPECT_FALSE(chart->isVisible());
}

TEST(PageOnPaper, EndsASheetBetweenRows) {
  const report::Page page = page_of_several_sheets();
  PaintedPage painted(light_theme(), 700);
  lay_out_blocks(painted, page, nullptr);
  EXPECT_TRUE(painted.buttons().empty());
  for (const double sheet_height : {400.0, 777.0, 1000.0}) {
    const std::vector<double> tops = sheet_tops(painted, sheet_height);
    EXPECT_GT(tops.size(), 2U);
    for (const auto& [box, paint] : painted.drawings()) {
      const auto next = std::ranges::upper_bound(tops, box.top());
      EXPECT_LE(box.bottom(), next[-1] + sheet_height + 0.1);
      EXPECT_TRUE(next == tops.end() || box.bottom() <= *next + 0.1) << box.top();
    }
  }
}

TEST(PageOnPaper, IsAPdfOfA4SheetsWithText) {
  const QTemporaryDir folder;
  report::Page page = page_of_several_sheets();
  std::get<Section>(page.blocks.end()[-2]).blocks.resize(1);  // a chart has figures of its own
  save_page(page, folder.filePath("page.pdf"));
  const QByteArray pdf = read_file_bytes(folder.filePath("page.pdf"));
  const qsizetype sheet_count = pdf.count("/MediaBox [0 0 595.000000 842.000000]");
  EXPECT_GT(sheet_count, 1);
  EXPECT_TRUE(pdf.contains("/ToUnicode") && !pdf.contains("/Subtype /Image"));
  QProcess reader;
  reader.start("pdftotext", {"-layout", folder.filePath("page.pdf"), "-"});
  ASSERT_TRUE(reader.waitForFinished(kHangTimeout_ms));
  QString text = QString::fromUtf8(reader.readAllStandardOutput());
  text.remove(QRegularExpression("\\d+ */ *\\d+"));  // the numbers of the sheets
  EXPECT_EQ(figures_and_verdicts(to_utf8(text)), figures_in_terminal(page));
}

TEST(PageOnPaper, IsSavedAsHtmlButNeverOverAnInput) {
  const QTemporaryDir folder;
  const QString path = folder.filePath("page.html");
  const report::Page page = page_with_every_block();
  save_page(page, path);
  EXPECT_TRUE(read_file_bytes(path).startsWith(page_html(page).c_str()));
  EXPECT_ANY_THROW(save_page(page, path, {to_utf8(path)}));
  EXPECT_ANY_THROW(save_page(page, folder.filePath("page.yaml")));
  EXPECT_FALSE(QFile::exists(folder.filePath("page.yaml")));
}

class PagesOfCommands : public MainWindowTest {
 protected:
  /// Calls `show` in each language, and expects the view named `name` to say `english` only in one.
  void expect_page(
      const char* name, const char* english, const std::function<void()>& show = [] {}) {
    for (const QString language : {"ko", "en"}) {
      window().set_language(language);
      wait_until_idle();
      show();
      const PageView* const view = window().findChildren<PageView*>(name).back();
      expect_same_figures_on_screen(*view);
      EXPECT_EQ(view->accessibleDescription().contains(english), language == "en")
          << to_utf8(view->accessibleDescription());
    }
  }
};

TEST_F(PagesOfCommands, ReviewHasTheSameFiguresInEachMedium) {
  write_file_bytes(path_in_home("shop.yaml"), sample_manifests());
  window().open(path_in_home("shop.yaml"));
  wait_until_idle();
  window().workspace().review.review_effort = 0.02;
  window().workspace().review.start_review();
  expect_page("review", "storefront is down for");
}

TEST_F(PagesOfCommands, SolveHasTheSameFiguresInEachMedium) {
  document().open_text_as_unmodified(R"(nines: 1
components: {db: {mttf: 30d, mttr: 6h}, web: {mttf: 10d, mttr: 1h}}
services: {shop: {through: [web, db]}, api: {through: db}}
objectives: {availability: 99 %}
)",
                                     "shop.yaml");
  start_runs(window().results_page(), 640);
  wait_until_idle();
  window().results_page().solve_markov_chain();
  EXPECT_TRUE(
      wait_for([&] { return !window().results_page().markov_solver_note().endsWith("…"); }));
  expect_page("exact", "simulated");
}

TEST_F(PagesOfCommands, SpofHasTheSameFiguresInEachMedium) {
  window().open_library_topology("spof-moved");
  window().results_page().show_view(ResultsPage::View::cut_sets);
  window().show_page(Page::results);
  expect_page("spof", "has 1 single point of failure");
}

}  // namespace
}  // namespace nines::gui::test::page_view_test
