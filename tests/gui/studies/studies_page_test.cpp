// Tests the Studies page, and the sweeps that "Vary this…" starts.
#include <QContextMenuEvent>
#include <QDir>
#include <QFileDialog>
#include <QProcess>
#include <QTimer>

#include "tests/gui/plan/user_input.hpp"
#include "tests/support/paths.hpp"

namespace nines::gui::test {
namespace {

constexpr const char* kLaggingPair = R"(nines: 1
components:
  users: {kind: client}
  db-[1..2]: {kind: node, failures: {crash: {mttf: 10d, mttr: 1min}}}
groups:
  db: {policy: primary_replica, members: db-*, replication: {lag: 2s}, failover: 0s}
services:
  orders: {from: users, through: db, workload: {writes: 10/s}}
)";

class StudiesInGui : public UserInputTest {
 protected:
  StudiesPage& page() { return window().workspace().studies; }
  const StoredResults& results() { return *page().job().results(); }
  static QString source_file(const QString& path) {
    return to_qstring(nines::test::source_path(to_utf8(path)));
  }

  void start_to_vary(const QString& group, const QString& field) {
    window().canvas().setFocus();
    window().activateWindow();
    QTest::qWait(1);
    QTest::keyClick(&window().canvas(), Qt::Key_F, Qt::ControlModifier);
    type("list-search", group);
    QContextMenuEvent right_click(QContextMenuEvent::Mouse, {4, 4}, {4, 4});
    QApplication::sendEvent(&visible<QLineEdit>(field), &right_click);
    click_menu_item("Vary this…");
  }
  void set_range(const QString& from, const QString& to) {
    QTest::keyClick(&visible("vary-from"), Qt::Key_A, Qt::ControlModifier);
    QTest::keyClicks(&visible("vary-from"), from);
    type("vary-to", to);
  }
  void click_and_save_as(const QString& button, const QString& name) {
    QTimer answer;
    answer.callOnTimeout([&] {
      if (qobject_cast<QFileDialog*>(QApplication::activeModalWidget()) == nullptr) return;
      answer.stop();
      type("fileNameEdit", path_in_home(name));
    });
    answer.start(20);
    click(button);
  }
  void open_lagging_pair() {
    write_file_bytes(path_in_home("pair.yaml"), kLaggingPair);
    window().open(path_in_home("pair.yaml"));
  }
  void expect_opens_unchanged(const QString& path) {
    SCOPED_TRACE(to_utf8(path));
    const QByteArray before = read_file_bytes(path);
    const QStringList neighbours = QFileInfo(path).dir().entryList();
    ASSERT_TRUE(window().open(path));
    EXPECT_TRUE(wait_for(
        [&] { return !page().job().is_running() || !page().shown_chart().points.empty(); }));
    EXPECT_EQ(to_utf8(page().job().error()), "");
    EXPECT_FALSE(page().shown_chart().points.empty());
    EXPECT_TRUE(read_file_bytes(path) == before);
    EXPECT_EQ(QFileInfo(path).dir().entryList(), neighbours);
  }
};

TEST_F(StudiesInGui, AStoppedAndResumedSweepEqualsTheCommandLineRunOfItsFile) {
  open_lagging_pair();
  start_to_vary("db", "Lag");
  set_range("1s", "16s");
  click("study-stop");
  wait_until_idle();
  EXPECT_LT(results().done_count(), 5U);
  click("study-stop");
  wait_until_idle();
  // 36.5 failovers a year each lose the writes of one lag.
  ASSERT_EQ(page().shown_chart().points.size(), 5U);
  for (const auto& [lag_s, lost_writes, design] : page().shown_chart().points)
    EXPECT_NEAR(lost_writes / (36.5 * 10 * lag_s), 1.0, 0.05) << design;
  EXPECT_EQ(page().shown_chart().chart.bands.size(), 1U);
  click_and_save_as("study-export", "gui.csv");
  click_and_save_as("study-save", "lag.yaml");
  QProcess nines;
  nines.start(to_qstring(nines::test::nines_executable_path()),
              {"study", "run", path_in_home("lag.yaml"), "--store", path_in_home("lag.db")});
  ASSERT_TRUE(nines.waitForFinished(kHangTimeout_ms));
  ASSERT_EQ(nines.exitCode(), 0) << nines.readAllStandardError().toStdString();
  expect_opens_unchanged(path_in_home("lag.db"));
  EXPECT_EQ(read_file_bytes(path_in_home("gui.csv")).toStdString(),
            report::stored_results_csv(results()));

  auto& chart = static_cast<ChartView&>(visible("study-chart"));
  const report::SweepChart::DesignPoint last = page().shown_chart().points.back();
  QTest::mouseClick(chart.viewport(), Qt::LeftButton, {}, chart.pixel_of(last.x, last.y));
  EXPECT_TRUE(design_contains("lag: 16s")) << document().text();
}

TEST_F(StudiesInGui, ANewStudyTakesThreeActionsAndAnswersInASentence) {
  // Each server is down 1 % of the time, so two miss the objective and three meet it.
  document().open_text_as_unmodified(R"(nines: 1
components: {"web-[1..2]": {mttf: 990h, mttr: 10h}}
groups: {web: {policy: active_active, members: web-*}}
services: {shop: {through: web}}
objectives: {availability: 99.999 %}
)",
                                     "shop.yaml");
  window().show_page(Page::studies);
  click("study-new");
  type("list-search", "number of web");
  QTest::keyClick(&visible("vary-to"), Qt::Key_Return);
  QTest::qWait(1);
  wait_until_idle();
  EXPECT_EQ(page().shown_chart().points.size(), 5U);
  const QString answer = visible<QLabel>("study-answer").text();
  EXPECT_TRUE(answer.startsWith("The objectives are met if number of web is 3 or more."))
      << to_utf8(answer);
  ASSERT_EQ(page().shown_chart().chart.reference_lines.size(), 1U);
  EXPECT_NEAR(page().shown_chart().chart.reference_lines[0].axis_value, 315.4, 0.5);

  const auto is_marked_as_outdated = [&] {
    return std::ranges::any_of(page().findChildren<QLabel*>(), [](const QLabel* label) {
      return label->isVisible() && label->text().contains("The open design has changed");
    });
  };
  EXPECT_FALSE(is_marked_as_outdated());
  document().apply_edit("Edit", [](EditableDocument& edit) {
    return edit.set({"components", "web-[1..2]", "mttr"}, "1h");
  });
  EXPECT_TRUE(is_marked_as_outdated());
  page().ask_about_results = [] { return QMessageBox::Discard; };
  click("study-rerun");
  QTest::keyClick(&visible("vary-to"), Qt::Key_Return);
  QTest::qWait(1);
  wait_until_idle();
  EXPECT_FALSE(is_marked_as_outdated());
  EXPECT_TRUE(visible<QLabel>("study-answer").text().contains("is 2 or more"));
}

TEST_F(StudiesInGui, AValueOfTheCatalogueCanBeVaried) {
  document().open_text_as_unmodified(
      "nines: 1\ncomponents: {a: {part: server-x86}}\nservices: {shop: {through: a}}\n",
      "shop.yaml");
  window().show_page(Page::studies);
  click("study-new");
  type("list-search", "hardware time to repair");
  QTest::keyClick(&visible("vary-to"), Qt::Key_Return);
  QTest::qWait(1);
  wait_until_idle();
  const auto& points = page().shown_chart().points;
  ASSERT_EQ(points.size(), 5U);
  EXPECT_NEAR(points.back().y / points.front().y, 16.0, 3.0);
}

TEST_F(StudiesInGui, AFailureRateOfAGroupIsEditedAndVariedForAllMembers) {
  open_lagging_pair();
  window().scene().select({"db"});
  type("crash mttf", "20d");
  EXPECT_TRUE(design_contains("db-[1..2]: {kind: node, failures: {crash: {mttf: 20d"));
  start_to_vary("db", "crash mttf");
  set_range("many", "80d");
  EXPECT_EQ(page().job().own_study(), nullptr);
  set_range("5d", "80d");
  wait_until_idle();
  const StoredResults::Column& lost = results().columns.at({"db", "lost_writes_per_year"});
  EXPECT_NEAR(lost.front().value().value / lost.back().value().value, 16.0, 1.5);
}

TEST_F(StudiesInGui, OpensEveryBundledStudyAndReleasedStoreWithoutChangingIt) {
  for (const QFileInfo& study : QDir(source_file("studies/library")).entryInfoList({"*.yaml"}))
    expect_opens_unchanged(study.filePath());
  const QFileInfoList stores =
      QDir(source_file("tests/studies/files/released")).entryInfoList({"*.db"});
  ASSERT_GE(stores.size(), 3);
  for (const QFileInfo& store : stores) {
    QFile::copy(store.filePath(), path_in_home(store.fileName()));
    expect_opens_unchanged(path_in_home(store.fileName()));
  }
}

TEST_F(StudiesInGui, ADamagedStoreGivesAMessageAndLeavesTheDesign) {
  open_lagging_pair();
  write_file_bytes(
      path_in_home("cut.db"),
      read_file_bytes(source_file("tests/studies/files/released/b106e1a.db")).left(600));
  window().open(path_in_home("cut.db"));
  wait_until_idle();
  EXPECT_TRUE(page().job().error().contains("cut.db")) << to_utf8(page().job().error());
  EXPECT_EQ(document().text(), kLaggingPair);
}

TEST_F(StudiesInGui, ListsTheBundledStudiesAndAsksBeforeItDiscardsResults) {
  click_tab("Studies");
  auto& examples = visible<QListWidget>("bundled-studies");
  ASSERT_EQ(examples.count(), std::ssize(study_library_names()));
  const QListWidgetItem* const item =
      examples.findItems("Health-check", Qt::MatchStartsWith).front();
  QTest::mouseClick(examples.viewport(), Qt::LeftButton, {},
                    examples.visualItemRect(item).center());
  wait_until_idle();
  ASSERT_GT(results().done_count(), 0U);
  int question_count = 0;
  page().ask_about_results = [&] {
    ++question_count;
    return QMessageBox::Cancel;
  };
  EXPECT_FALSE(window().close());
  page().open(source_file("studies/library/two-racks.yaml"));
  EXPECT_EQ(question_count, 2);
  EXPECT_EQ(results().study().name, "health-check-interval");
  click_and_save_as("study-export", "figures.csv");
  EXPECT_TRUE(window().close());
  EXPECT_EQ(question_count, 2);
}

}  // namespace
}  // namespace nines::gui::test
