// Tests the Plan page, which recommends a design to buy: its form, results and saved reports.
#include <cmath>

#include <QComboBox>
#include <QProcess>

#include "gui/plan/design_table.hpp"
#include "tests/gui/plan/user_input.hpp"
#include "tests/gui/run_settings.hpp"
#include "tests/support/paths.hpp"

namespace nines::gui::test::plan_test {
namespace {

// Each server is down 1 % of the time, so a group of n servers has unavailability 0.01^n.
constexpr const char* kYamlWithoutServers = R"(nines: 1
types:
  server:
    failures: {hardware: {mttf: 990h, mttr: 10h}}
    cost: {buy: 1000 USD}
costs: {lifetime: 1y}
groups:
  web: {policy: active_active, members: web-*}
services:
  shop: {from: users, through: web}
components:
  users: {kind: client}
)";
constexpr const char* kServersAsRange = "  web-[1..2]: {kind: node, type: server}\n";
constexpr const char* kServersListedSeparately =
    "  web-1: {kind: node, type: server}\n  web-2: {kind: node, type: server}\n";

// The primary fails 10 times a year, and each failover loses 2 s of writes: 400 writes a year.
constexpr const char* kDatabasePair = R"(nines: 1
components:
  users: {kind: client}
  db-[1..2]: {kind: node, failures: {crash: {mttf: 36.5d, mttr: 1h}}, cost: {buy: 1000 USD}}
groups:
  db:  # the only group
    {policy: primary_replica, members: db-*, detection: perfect, failover: 20s,
     replication: {lag: 2s}}
services:
  shop: {from: users, through: db, workload: {writes: 20/s}}
costs: {lifetime: 1y}
)";

class PurchasePlanning : public UserInputTest {
 protected:
  PlanPage& page() { return window().plan_page(); }
  DesignTable& table() { return visible<DesignTable>("planned-designs"); }
  void open_design(const QByteArray& yaml) {
    write_file_bytes(path_in_home("shop.yaml"), yaml);
    ASSERT_TRUE(window().open(path_in_home("shop.yaml")));
    window().show_page(Page::plan);
    wait_until_idle();
  }
  void open_design_with(const char* servers) {
    open_design(QByteArray(kYamlWithoutServers) + servers);
  }
  void run_planning_for(const char* availability) {
    click("plan-inputs");
    type("availability", availability);
    find_cheapest();
  }
  std::string table_column(DesignTable::Column column) {
    QStringList cells;
    for (int row = 0; row < table().rowCount(); ++row)
      cells << table().item(row, static_cast<int>(column))->text().replace(QChar(0xA0), ' ');
    return to_utf8(cells.join("|"));
  }
  double upfront_cost_of_choice() {
    const PurchaseAnalysis& analysis = *page().purchase_analysis();
    return analysis.designs.at(analysis.chosen_index.value()).costs.upfront;
  }
};

TEST_F(PurchasePlanning, ServerCountMatchesTheClosedFormHoweverServersAreDeclared) {
  for (const char* servers : {kServersAsRange, kServersListedSeparately}) {
    open_design_with(servers);
    run_planning_for("99.9 %");
    ASSERT_EQ(chosen_design_labels(), "2;");
    for (const CandidateDesign& design : page().purchase_analysis()->designs)
      EXPECT_EQ(design.costs.upfront, 1000 * std::stod(design.factor_settings[0].level_label));
    EXPECT_NEAR(page().purchase_analysis()->designs[0].downtime_per_year_s.value / kYear_s, 1e-4,
                1e-5);
    click("plan-inputs");
    type("Number of web", " 1,2 , 3, 4,");
    EXPECT_TRUE(contains_text(page(), "Out of date"));
    run_planning_for("99.999 %");
    EXPECT_EQ(chosen_design_labels(), "3;");
    EXPECT_FALSE(contains_text(page(), "Out of date"));
  }
}

TEST_F(PurchasePlanning, ComparesDesignsWithDifferentRepairTimes) {
  open_design_with(kServersAsRange);
  click("size groups.web");
  click("add-option");
  type("list-search", "repair server");
  const QString option = "input types.server.failures.hardware.mttr";
  type("values " + option, "100h, soon");
  run_planning_for("99.9 %");
  EXPECT_TRUE(error_at("values " + option).starts_with("“soon” cannot be used here."));
  type("values " + option, "100h, 10h");
  run_planning_for("99.9 %");
  EXPECT_EQ(chosen_design_labels(), "10h;");
  click("plan-inputs");
  type("values " + option, "10h, 2h");
  type("buy " + option, "500");
  run_planning_for("99.999");
  EXPECT_EQ(chosen_design_labels(), "2h;");
  EXPECT_EQ(upfront_cost_of_choice(), 2500);
}

TEST_F(PurchasePlanning, ShowsTheClickedDesignAndOpensItOnTheCanvas) {
  open_design_with(kServersListedSeparately);
  run_planning_for("99.9 %");
  EXPECT_TRUE(contains_text(page(), "Recommended"));
  auto* const view = page().findChild<PaintedPageView*>("plan-chart");
  const auto click_mark = [&](std::size_t design) {
    const QPointF at =
        view->page_to_viewport().map(view->page().hotspots().at(design).box.center());
    QTest::mouseClick(view->viewport(), Qt::LeftButton, {}, at.toPoint());
  };
  for (int row = 0; row < 3; ++row)
    EXPECT_TRUE(view->page().screen_reader_texts().contains(table().item(row, 1)->text()));
  click_mark(1);
  EXPECT_TRUE(contains_text(page(), "SLO 99.9 %: MISSED"));
  click_mark(2);
  EXPECT_EQ(table().currentRow(), 1);
  EXPECT_TRUE(contains_text(page(), "3,000"));
  click("draw-design");
  ASSERT_TRUE(document().validated_topology());
  EXPECT_EQ(document().validated_topology()->groups.front().members_across_shards().size(), 3U);
  EXPECT_TRUE(document().path().isEmpty());
}

TEST_F(PurchasePlanning, TheCommandLineAndTheSavedStudyGiveTheSameResult) {
  open_design_with(kServersListedSeparately);
  type("availability", "99.9 %");
  click("start-plan");
  wait_until_idle();
  ASSERT_TRUE(window().files().save());
  page().save_report(path_in_home("window.html"));
  page().save_study(path_in_home("buy.yaml"));
  EXPECT_THROW(page().save_study(path_in_home("shop.yaml")), std::runtime_error);
  QProcess nines;
  nines.start(to_qstring(nines::test::nines_executable_path()),
              {"plan", path_in_home("shop.yaml"), "--quiet", "--language", "en", "--report",
               path_in_home("command.html")});
  ASSERT_TRUE(nines.waitForFinished(kHangTimeout_ms));
  ASSERT_EQ(nines.exitCode(), 0);
  const auto first_page = [&](const char* name) {
    return QString::fromUtf8(read_file_bytes(path_in_home(name))).section("</section>", 0, 0);
  };
  EXPECT_TRUE(first_page("window.html").contains("Signature"));
  EXPECT_EQ(to_utf8(first_page("window.html")), to_utf8(first_page("command.html")));
  window().files().new_document();
  page().use_study_file(path_in_home("buy.yaml"));
  window().show_page(Page::plan);
  stop_at_recommendation();
  EXPECT_EQ(chosen_design_labels(), "2;");
}

TEST_F(PurchasePlanning, MarksMissingOrInvalidInputAtItsField) {
  open_design(QByteArray(kYamlWithoutServers).replace("cost: {buy: 1000 USD}", "") +
              kServersListedSeparately);
  const std::string original = document().text();
  find_cheapest();
  EXPECT_EQ(error_at("buy web"), "Enter a purchase price or a running cost for at least one part.");
  EXPECT_EQ(error_at("availability"), "Enter an objective, or the cost of an hour of downtime.");
  for (const auto& [field, text] : {std::pair("availability", "much"),
                                    {"availability", "0.999"},
                                    {"availability", "100"},
                                    {"rto", "15"},
                                    {"buy web", "-4"},
                                    {"run web", "4 EUR"},
                                    {"lifetime", "0"},
                                    {"downtime cost shop", "{a: b}"},
                                    {"outages_per_year", "few"}}) {
    type(field, text);
    EXPECT_TRUE(error_at(field).starts_with(fmt::format("“{}” is not", text))) << error_at(field);
    EXPECT_EQ(text_of(field), text);
    QTest::keyClick(&visible<QLineEdit>(field), Qt::Key_Escape);
    EXPECT_EQ(error_at(field), "");
  }
  type("salvage web", "100");
  EXPECT_EQ(error_at("salvage web"), "Enter a purchase price first.");
  EXPECT_EQ(document().text(), original);
  type("buy web", "1000");
  type("Number of web", "2, many");
  run_planning_for("99 %");
  EXPECT_EQ(error_at("salvage web"), "");
  EXPECT_EQ(error_at("Number of web"), "“many” is not a whole number from 1 to 34.");
  EXPECT_EQ(page().purchase_analysis(), nullptr);
  EXPECT_FALSE(contains_text(page(), "hint"));
}

TEST_F(PurchasePlanning, PricesAndObjectivesAreStoredInTheDesignAndCanBeUndone) {
  open_design(kDatabasePair);
  const std::string original = document().text();
  for (const auto& [field, text, stored] :
       {std::tuple("buy db", "12,000", "buy: 12000 USD"),
        {"run db", "90", "run: 90 USD/month"},
        {"lifetime db", "6", "lifetime: 6y"},
        {"salvage db", "400", "salvage: 400 USD"},
        {"lifetime", "4", "lifetime: 4y"},
        {"lost write", "2", "lost_write: 2 USD"},
        {"data loss", "50k", "data_loss: 50000 USD"},
        {"writes shop", "30", "writes: 30/s"},
        {"downtime cost shop", "800", "downtime_cost: 800 USD/h"},
        {"availability", "99.95", "availability: 99.95 %"},
        {"rto", "15 Minutes", "rto: 15min"},
        {"rpo", "0", "rpo: 0 writes"}}) {
    type(field, text);
    EXPECT_TRUE(design_contains(stored)) << stored << error_at(field) << document().text();
  }
  QTest::keyClicks(&visible<QComboBox>("currency"), "K");
  EXPECT_EQ(document().validated_topology()->costs.currency, "KRW");
  EXPECT_EQ(text_of("buy db"), "12,000");
  EXPECT_EQ(document().undo_stack().count(), 13);
  document().undo_stack().setIndex(0);
  EXPECT_EQ(document().text(), original);
  EXPECT_EQ(text_of("buy db") + text_of("rpo"), "1,000");
  QTest::keyClicks(&visible<QLineEdit>("run db"), "7");  // saving must not lose pending text
  ASSERT_TRUE(window().files().save());
  EXPECT_TRUE(read_file_bytes(path_in_home("shop.yaml")).contains("run: 7 USD/month"));
}

TEST_F(PurchasePlanning, MembersCanHaveTheirOwnPricesAndTabVisitsEveryField) {
  open_design_with(kServersListedSeparately);
  click("expand web");
  type("buy web-2", "2500");
  EXPECT_EQ(text_of("buy web") + "|" + text_of("buy web-1"), "|1,000");
  window().activateWindow();
  ASSERT_TRUE(QTest::qWaitForWindowActive(&window()));
  visible("salvage web-2").setFocus();
  QStringList visited;
  for (int i = 0; i < 6; ++i) {
    QTest::keyClick(QApplication::focusWidget(), Qt::Key_Tab);
    visited << QApplication::focusWidget()->objectName();
  }
  EXPECT_EQ(
      to_utf8(visited.join("|")),
      "downtime cost shop|size groups.web|values size groups.web|add-option|availability|rto");
}

TEST_F(PurchasePlanning, SynchronousReplicationIsChosenOnlyIfLostWritesCostMoreThanItDoes) {
  open_design(kDatabasePair);
  click("size groups.db");
  type("buy replication groups.db", "2000");
  type("lost write", "2");  // 800 USD a year
  find_cheapest();
  EXPECT_EQ(chosen_design_labels(), "2 asynchronous;");
  EXPECT_NEAR(page().purchase_analysis()->designs[0].lost_writes_per_year()->value, 400, 20);
  click("plan-inputs");
  type("lost write", "10");  // 4,000 USD a year
  find_cheapest();
  EXPECT_EQ(chosen_design_labels(), "2 in_sync_set;");
  EXPECT_EQ(upfront_cost_of_choice(), 4000);
}

TEST_F(PurchasePlanning, AnOptionalPartIsBoughtOnlyIfTheObjectiveNeedsIt) {
  open_design(QByteArray(kYamlWithoutServers).replace("web-*", "[fibre, lte]") +
              "  fibre: {kind: node, type: server}\n  lte: {kind: node, type: server}\n");
  click("size groups.web");
  click("add-option");
  type("list-search", "without lte");
  run_planning_for("98");
  EXPECT_EQ(chosen_design_labels(), "1;without;");
  run_planning_for("99.9");
  EXPECT_EQ(chosen_design_labels(), "2;with;");
}

TEST_F(PurchasePlanning, TheTableListsAllDesignsAndWorksByKeyboard) {
  using Column = DesignTable::Column;
  open_design_with(kServersAsRange);
  run_planning_for("99.9 %");
  EXPECT_EQ(table_column(Column::cost), "2,000 USD|3,000 USD|1,000 USD");
  EXPECT_EQ(table_column(Column::verdict), "Recommended|Meets|Misses");
  for (const Qt::Key key : {Qt::Key_Right, Qt::Key_Right, Qt::Key_Space, Qt::Key_Space})
    QTest::keyClick(&table(), key);
  EXPECT_EQ(table_column(Column::cost), "3,000 USD|2,000 USD|1,000 USD");
  QTest::keyClick(&table(), Qt::Key_Down);
  QTest::keyClick(&table(), Qt::Key_Return);
  EXPECT_EQ(document().validated_topology()->groups.front().members.size(), 1U);
}

TEST_F(PurchasePlanning, TheRecommendationAppearsBeforeTheSensitivityStepEnds) {
  open_design_with(kServersAsRange);
  type("availability", "99.98");
  click("start-plan");
  while (page().purchase_analysis() == nullptr && page().is_running())
    QCoreApplication::processEvents(QEventLoop::WaitForMoreEvents);
  EXPECT_TRUE(page().is_running());
  EXPECT_EQ(chosen_design_labels(), "2;");
  EXPECT_TRUE(contains_text(page(), "Checking whether"));
  wait_until_idle();
  // With a repair time of 14.2 h, two servers are down 0.02 % of the time.
  const QString findings = page().painted_summary().screen_reader_texts().join(' ');
  EXPECT_TRUE(
      findings.contains("Time to repair of server: 10 h. Above about 14 h, the choice is 3 web."))
      << to_utf8(findings);
}

TEST_F(PurchasePlanning, StoppingKeepsThePartialResult) {
  open_design_with(kServersAsRange);
  type("availability", "99.9 %");
  QPushButton& start_or_stop = visible<QPushButton>("start-plan");
  for (int i = 0; i < 2; ++i) QTest::mouseClick(&start_or_stop, Qt::LeftButton);
  wait_until_idle();
  ASSERT_NE(page().purchase_analysis(), nullptr) << chosen_design_labels();
  EXPECT_TRUE(contains_text(page(), "The search was stopped"));
  EXPECT_GE(table().rowCount(), 1);
  page().save_report(path_in_home("page.html"));
  EXPECT_TRUE(read_file_bytes(path_in_home("page.html")).contains("</html>\n"));
}

TEST_F(PurchasePlanning, KeepThisOneTakesTheDesignOverInOneUndoStep) {
  open_design(kDatabasePair);
  const std::string original = document().text();
  window().compare_page().set_run_count(640);
  for (const auto& [what_if, name, stored] :
       {std::tuple("What if: twice the load", "Twice the load", "writes: 40/s"),
        {"What if: without db-2", "Without db-2", "db-1: "},
        {"What if: synchronous replication", "Synchronous replication", "mode: synchronous"}}) {
    QMenu menu;
    window().menus().add_what_if_actions(menu, "db-2");
    menu.popup({});
    click_menu_item(what_if);
    wait_until_idle();
    click(QString("keep ") + name);
    EXPECT_TRUE(design_contains(stored) && design_contains("# the only group"))
        << document().text();
    EXPECT_TRUE(document().validated_topology());
    EXPECT_EQ(document().path(), path_in_home("shop.yaml"));
    EXPECT_NO_THROW(visible("keep shop"));
    document().undo_stack().undo();
    EXPECT_EQ(document().text(), original);
  }
}

TEST_F(PurchasePlanning, CompareSaysNoDifferenceBetweenFiguresThatReadTheSame) {
  open_design(kDatabasePair);
  ComparePage& compare = window().compare_page();
  // Other names give other random numbers, and so slightly different figures.
  write_file_bytes(path_in_home("twin.yaml"), QByteArray(kDatabasePair).replace("db-", "pg-"));
  compare.add_current_design();
  compare.add_design_from_file(path_in_home("twin.yaml"));
  compare.set_run_count(6400);
  click_tab("Compare");
  click("compare");
  wait_until_idle();
  const QStringList& texts = compare.painted_summary().screen_reader_texts();
  const qsizetype row = texts.indexOf("Lost writes per year");
  ASSERT_GE(row, 0) << to_utf8(texts.join("|"));
  EXPECT_EQ(to_utf8(texts.mid(row, 5).join("|")),
            "Lost writes per year|400|Lost writes per year|400|no difference");
}

TEST_F(PurchasePlanning, SavesAnHtmlReportForASingleSimulatedDesign) {
  open_design_with(kServersAsRange);
  start_runs(window().results_page(), 640);
  wait_until_idle();
  window().results_page().save_report(path_in_home("run.html"));
  wait_until_idle();
  const QByteArray html = read_file_bytes(path_in_home("run.html"));
  EXPECT_TRUE(html.contains("One design, no alternative compared"));
  EXPECT_TRUE(html.contains("<figure"));
}

}  // namespace
}  // namespace nines::gui::test::plan_test
