// Follows a planner from an empty window to a saved purchase report, by mouse and keyboard only.
#include <QFileDialog>
#include <QListWidget>
#include <QMenu>
#include <QTemporaryDir>
#include <QTextDocumentFragment>
#include <QTimer>

#include "tests/gui/plan/user_input.hpp"

namespace nines::gui::test::purchase_walkthrough_test {
namespace {

constexpr double kWritesPerSecond = 20.0;
constexpr double kLag_s = 2.0;
/// The ready-made database server crashes every 120 days, and its hardware fails every 4 years.
/// After 4.4 % of the crashes, it is back before the failover starts.
constexpr double kFailoversPerYear = 0.956 * 365.0 / 120.0 + 1.0 / 4.0;
constexpr double kLostWritesPerYear = kWritesPerSecond * kLag_s * kFailoversPerYear;  // 126

class PurchaseWalkthrough : public UserInputTest {
 protected:
  void draw_database_pair() {
    auto& palette = visible<QListWidget>("palette");
    const QListWidgetItem* const pair = palette.findItems("Database pair", Qt::MatchExactly).at(0);
    QTest::mouseClick(palette.viewport(), Qt::LeftButton, {},
                      palette.visualItemRect(pair).center());
    type("Writes", "20/s");
    type("Lag", "2s");
  }

  void save_report_as(const QString& path) {
    QTimer typist;
    QObject::connect(&typist, &QTimer::timeout, [&] {
      auto* const dialog = qobject_cast<QFileDialog*>(QApplication::activeModalWidget());
      if (dialog == nullptr) return;
      typist.stop();
      type("fileNameEdit", path);
    });
    typist.start(10);
    click("plan-report");
  }
};

TEST_F(PurchaseWalkthrough, FromADrawnDatabasePairToTheReportOfTheCheapestDesign) {
  draw_database_pair();
  click("what-if");
  click_menu_item("What if: synchronous replication");
  wait_until_idle();

  ASSERT_TRUE(window().compare_page().isVisible());
  const std::vector<ComparedDesign>& compared = window().compare_page().comparison()->designs;
  const double lost_asynchronously = total_lost_writes(compared.at(0).estimates)->value;
  const double lost_synchronously = total_lost_writes(compared.at(1).estimates)->value;
  EXPECT_NEAR(lost_asynchronously, kLostWritesPerYear, 0.05 * kLostWritesPerYear);
  EXPECT_LT(lost_synchronously, 0.01 * kLostWritesPerYear);
  EXPECT_TRUE(contains_text(window(), "Lost writes per year: 130 less."));
  EXPECT_TRUE(contains_text(window(), "db: synchronous replication instead of asynchronous."));

  // A server is down over 2 h a year. One alone misses the objective, and so does a synchronous
  // pair, which needs both. An asynchronous pair loses 5 years × 126 writes × 50 USD = 31,500 USD,
  // and an in-sync set goes on without a failed replica.
  click_tab("Plan");
  paste("quotes", "Name\tPrice\tPrice a month\n" +
                      visible<QTableWidget>("quotes").item(0, 0)->text() + "\t4,000\t50");
  type("costs.lost_write", "50");
  type("objectives.availability", "99.99");
  stop_at_recommendation();

  ASSERT_EQ(chosen_design_labels(), "2 in_sync_set;");
  const PurchaseAnalysis& purchase = *window().plan_page().purchase_analysis();
  EXPECT_TRUE(purchase.is_conclusive);

  const double server_cost = 4000 + 60 * 50;
  EXPECT_NEAR(purchase.designs.at(*purchase.chosen_index).costs.total.value, 2 * server_cost, 330);
  const CandidateDesign& today = purchase.designs.front();
  EXPECT_EQ(today.factor_settings.at(0).level_label, "2 asynchronous");
  EXPECT_NEAR(today.costs.total.value, 2 * server_cost + 5 * 50 * kLostWritesPerYear, 1650);

  save_report_as(path_in_home("purchase.html"));
  const QString report =
      QTextDocumentFragment::fromHtml(read_file_bytes(path_in_home("purchase.html")))
          .toPlainText()
          .replace(QChar(0xA0), ' ');
  EXPECT_TRUE(plan_text().contains("replicate db to an in-sync set")) << plan_text();
  for (const QString& text :
       {QString("2 db with replication to an in-sync set"), QString("asynchronous replication"),
        QString("99.99 %"), QString("8,000 EUR"), QString("14,000 EUR"), QString("Signature")})
    EXPECT_TRUE(report.contains(text)) << to_utf8(text);
}

TEST_F(PurchaseWalkthrough, FromTheStartPageToAnOrderList) {
  window().findChild<QAbstractButton*>("begin-purchase")->click();
  auto* const starters = window().findChild<QMenu*>("starters");
  ASSERT_EQ(starters->actions().size(), 9);
  starters->findChild<QAction*>("starter-file-server")->trigger();
  starters->close();

  type(cell("demand", "share", "Storage"), "130");
  type(cell("quotes", "hdd-24", "Price"), "400");
  EXPECT_TRUE(design_contains("buy: quote"));
  stop_at_recommendation();

  // 130 TB grow to 209 TB, which need 262 TB usable. Two sets of 6+2 disks hold 273 TB.
  EXPECT_TRUE(plan_text().contains("16 × hdd-24")) << plan_text();
  const QTemporaryDir folder;
  QFile order(folder.filePath("order.csv"));
  window().plan_page().save_order(order.fileName());
  ASSERT_TRUE(order.open(QIODevice::ReadOnly));
  EXPECT_TRUE(order.readAll().contains("hdd-24,16,0,false,400"));
}

}  // namespace
}  // namespace nines::gui::test::purchase_walkthrough_test
