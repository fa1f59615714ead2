// Tests the Plan page, which recommends a design to buy: its inputs, results and saved reports.
#include <cmath>

#include <QProcess>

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
  void open_design(const QByteArray& yaml) {
    write_file_bytes(path_in_home("shop.yaml"), yaml);
    ASSERT_TRUE(window().open(path_in_home("shop.yaml")));
    window().show_page(Page::plan);
  }
  void open_design_with(const char* servers) {
    open_design(QByteArray(kYamlWithoutServers) + servers);
  }
  void plan_for(const char* availability) {
    type("objectives.availability", availability);
    stop_at_recommendation();
  }
};

TEST_F(PurchasePlanning, ServerCountMatchesTheClosedFormHoweverServersAreDeclared) {
  for (const char* servers : {kServersAsRange, kServersListedSeparately}) {
    open_design_with(servers);
    plan_for("99.9 %");
    ASSERT_EQ(chosen_design_labels(), "2;");
    for (const CandidateDesign& design : page().purchase_analysis()->designs)
      EXPECT_EQ(design.costs.upfront, 1000 * std::stod(design.factor_settings[0].level_label));
    EXPECT_NEAR(page().purchase_analysis()->designs[0].downtime_per_year_s.value / kYear_s, 1e-4,
                1e-5);
    type("objectives.availability", "99.999");
    EXPECT_EQ(page().purchase_analysis(), nullptr);
    stop_at_recommendation();
    EXPECT_EQ(chosen_design_labels(), "3;");
  }
}

TEST_F(PurchasePlanning, ComparesTheChoicesOfTheFile) {
  open_design_with(
      "  web-[1..2]: {kind: node, type: server}\nchoices:\n  repair:\n    slow: {}\n    fast: "
      "{types.server.failures.hardware.mttr: 5h}\n");
  type(cell("choices", "repair: fast", "Changes"),
       "{types.server.failures.hardware.mttr: 2h, types.server.cost.buy: 1250 USD}");
  plan_for("99.999");
  ASSERT_TRUE(chosen_design_labels().contains("fast")) << chosen_design_labels();
  const PurchaseAnalysis& analysis = *page().purchase_analysis();
  EXPECT_EQ(analysis.designs.at(*analysis.chosen_index).costs.upfront, 2500);
}

TEST_F(PurchasePlanning, ListsAllDesignsAndOpensOneOnTheCanvas) {
  open_design_with(kServersListedSeparately);
  plan_for("99.999 %");
  EXPECT_TRUE(contains_text(page(), "Recommended") && contains_text(page(), "Misses"))
      << plan_text();
  click("draw-design");
  ASSERT_TRUE(document().validated_topology());
  EXPECT_EQ(document().validated_topology()->groups.front().members_across_shards().size(), 3U);
  EXPECT_TRUE(document().path().isEmpty());
}

TEST_F(PurchasePlanning, TheCommandLineGivesTheSameReport) {
  open_design_with(kServersListedSeparately);
  type("objectives.availability", "99.9 %");
  ASSERT_TRUE(window().files().save());
  wait_until_idle();
  page().save_report(path_in_home("window.html"));
  QProcess nines;
  nines.start(to_qstring(nines::test::nines_executable_path()),
              {"plan", path_in_home("shop.yaml"), "--quiet", "--language", "en", "--report",
               path_in_home("command.html")});
  ASSERT_TRUE(nines.waitForFinished(kHangTimeout_ms));
  ASSERT_EQ(nines.exitCode(), 0);
  const auto first_page = [&](const char* name) {
    return QString::fromUtf8(read_file_bytes(path_in_home(name))).section("Signature", 0, 0);
  };
  EXPECT_TRUE(read_file_bytes(path_in_home("window.html")).contains("Signature"));
  EXPECT_EQ(to_utf8(first_page("window.html")), to_utf8(first_page("command.html")));
}

TEST_F(PurchasePlanning, PlansAStudyFile) {
  open_design_with(kServersAsRange);
  write_file_bytes(path_in_home("buy.yaml"),
                   "nines-study: 1\ntopology: shop.yaml\nfactors: {web: {count: web, values: [1, "
                   "2, 3]}}\nobjectives: {availability: 99.9 %}\n");
  page().use_study_file(path_in_home("buy.yaml"));
  stop_at_recommendation();
  EXPECT_EQ(chosen_design_labels(), "2;");
  click("leave-study");
  EXPECT_EQ(page().purchase_analysis(), nullptr);
}

TEST_F(PurchasePlanning, InvalidInputStaysInItsFieldWithTheReason) {
  open_design_with(kServersListedSeparately);
  const std::string original = document().text();
  for (const auto& [field, text] : {std::pair("objectives.availability", "much"),
                                    {"objectives.availability", "100"},
                                    {"costs.lifetime", "0"},
                                    {"objectives.budget", "-4"},
                                    {"objectives.budget", "4 EUR"},
                                    {"services.shop.downtime_cost", "{a: b}"}}) {
    type(field, text);
    EXPECT_TRUE(page().findChild<PlanInputs*>()->has_rejected_text()) << text;
    EXPECT_EQ(text_of(field), text);
    EXPECT_EQ(document().text(), original) << text;
    QTest::keyClick(&visible<QLineEdit>(field), Qt::Key_Escape);
    EXPECT_FALSE(page().findChild<PlanInputs*>()->has_rejected_text()) << text;
  }
}

TEST_F(PurchasePlanning, PricesAndObjectivesAreStoredInTheDesignAndCanBeUndone) {
  open_design(kDatabasePair);
  const std::string original = document().text();
  type(cell("quotes", "db-[1..2]", "Price"), "12,000");
  type(cell("demand", "shop", "Writes"), "30");
  EXPECT_TRUE(design_contains("buy: 12000 USD") && design_contains("writes: 30/s"))
      << document().text();
  for (const auto& [field, text, stored] :
       {std::tuple("costs.lifetime", "4", "lifetime: 4y"),
        {"costs.lost_write", "2", "lost_write: 2 USD"},
        {"costs.data_loss", "50k", "data_loss: 50000 USD"},
        {"services.shop.downtime_cost", "800", "downtime_cost: 800 USD/h"},
        {"objectives.availability", "99.95", "availability: 99.95 %"},
        {"objectives.rto", "15 Minutes", "rto: 15min"},
        {"objectives.rpo", "0", "rpo: 0 writes"},
        {"currency", "KRW", "buy: 12000 KRW"}}) {
    type(field, text);
    EXPECT_TRUE(design_contains(stored)) << stored << document().text();
  }
  EXPECT_EQ(document().undo_stack().count(), 10);
  document().undo_stack().setIndex(0);
  EXPECT_EQ(document().text(), original);
  EXPECT_EQ(to_utf8(cell("quotes", "db-[1..2]", "Price").text()) + text_of("objectives.rpo"),
            "1,000");
  QTest::keyClicks(&visible<QLineEdit>("costs.lost_write"), "7");  // saving must not lose it
  ASSERT_TRUE(window().files().save());
  EXPECT_TRUE(read_file_bytes(path_in_home("shop.yaml")).contains("lost_write: 7 USD"));
}

TEST_F(PurchasePlanning, PastedQuotesAreMatchedByTheirHeadersAndCompete) {
  window().open_library_topology("vm-cluster");
  window().show_page(Page::plan);
  paste("quotes",
        "Model\tVendor\tRAM (GB)\tvCPUs\tUnit price\r\nDell "
        "R660\tDell\t512\t192\t€8,400.00\r\nsmall\t\t256\t\task\r\n");
  EXPECT_EQ(cell("quotes", "Dell-R660", "Memory").text(), "512 GB");
  EXPECT_EQ(cell("quotes", "small", "Memory").text(), "256 GB");
  EXPECT_EQ(cell("quotes", "small", "Price").text(), "ask");
  EXPECT_TRUE(contains_text(page(), "Columns that were not used: Vendor."));
  EXPECT_EQ(document().undo_stack().count(), 1);
  EXPECT_TRUE(contains_text(page(), "Your quotes replace the placeholders large."));
  wait_until_idle();
  EXPECT_FALSE(plan_text().contains("Dell-R660")) << "a price is still marked";
  type(cell("quotes", "small", "Price"), "9000");
  stop_at_recommendation();
  EXPECT_TRUE(plan_text().contains("4 × Dell-R660")) << plan_text();
}

TEST_F(PurchasePlanning, SumsAndShippingAreNoQuotesAndARepeatedNameIsTwo) {
  window().open_library_topology("web-tier");
  window().show_page(Page::plan);
  paste("quotes",
        "Server\tReq/s\tPrice\t\t\nR360\t3000\t3000\t\t\nR360\t3000\t3900\nShipping\t\t250\n"
        "Total\t6000\t7150\n");
  EXPECT_EQ(cell("quotes", "R360", "Price").text(), "3,000");
  EXPECT_EQ(cell("quotes", "R360-2", "Price").text(), "3,900");
  EXPECT_EQ(visible<QTableWidget>("quotes").rowCount(), 3) << "with the balancer";
  EXPECT_TRUE(contains_text(page(), "size: Shipping, Total."));
  EXPECT_EQ(cell("quotes", "R360", "A year").text(), "0");
  EXPECT_FALSE(contains_text(page(), "not used"));
}

TEST_F(PurchasePlanning, PastedCellsAreNeverGuessedAt) {
  window().open_library_topology("extend-cluster");
  window().show_page(Page::plan);
  paste("quotes", "R760\t32\t512\t9900\n");
  EXPECT_TRUE(contains_text(page(), "Copy them with their line of headers."));
  EXPECT_EQ(document().undo_stack().count(), 0);
  paste("quotes",
        "Offer of 3 May\nModel\tCores\tRAM (TB)\t\"Unit\nprice\"\n\"R760\"\t32\t1,5\t9900\n");
  EXPECT_EQ(cell("quotes", "R760", "Price").text(), "9,900");
  EXPECT_EQ(cell("quotes", "R760", "Memory").text(), "1.5 TB");
  EXPECT_EQ(cell("quotes", "R760", "vCPUs").text(), "128");
  EXPECT_TRUE(contains_text(page(), "4 vCPUs for each core"));
  paste("demand", "VM\tQty\tGrowth\nsql\t2\t0.1\n");
  EXPECT_TRUE(contains_text(page(), "may be a fraction or a percentage"));
}

TEST_F(PurchasePlanning, TheDemandOfAStarterCanBeReplaced) {
  window().open_library_topology("extend-cluster");
  window().show_page(Page::plan);
  paste("demand", "VM\tvCPU\tRAM (GB)\tDisk (GB)\tQty\tGrowth\nweb\t2\t4\t50\t20\t10%\n");
  auto& demand = visible<QTableWidget>("demand");
  EXPECT_TRUE(design_contains("through: web")) << "its guests must count";
  EXPECT_TRUE(contains_text(page(), "These rows still count: office, database."));
  demand.actions().back()->trigger();
  ASSERT_EQ(demand.rowCount(), 1) << document().text();
  EXPECT_EQ(demand.item(0, 0)->text(), "web");
  stop_at_recommendation();
  EXPECT_TRUE(plan_text().contains("Order nothing")) << plan_text();

  window().open_library_topology("web-tier");
  window().show_page(Page::plan);
  paste("demand", "Service\tPeak req/s\tGrowth\nstore\t12000\t0%\n");
  EXPECT_EQ(cell("demand", "store", "Reads").text(), "12000/s");
}

TEST_F(PurchasePlanning, OnlyPricesThatArePaidCountAsPlaceholdersAndFreePartsAreOrdered) {
  window().open_library_topology("web-tier");
  window().show_page(Page::plan);
  paste("quotes", "Name\tReq/s\tPrice\tA year\nR360\t3000\t3000\t100\nbalancer\t\t0\t\n");
  stop_at_recommendation();
  EXPECT_TRUE(plan_text().contains("2 × balancer")) << plan_text();
  EXPECT_FALSE(plan_text().contains("placeholder prices")) << plan_text();
}

TEST_F(PurchasePlanning, EachChangeThatIsOfferedForASmallBudgetLeadsToAnOrder) {
  for (const char* button : {"raise-budget", "allow-fuller"}) {
    // Six servers cost 66,000 USD. Five do, if they may be busier.
    window().open_library_topology("web-tier");
    window().show_page(Page::plan);
    type("objectives.budget", "60000");
    wait_until_idle();
    EXPECT_TRUE(plan_text().starts_with("No order within 60,000 USD")) << plan_text();
    click(button);
    wait_for([&] { return !page().planner().is_outdated(); });
    EXPECT_FALSE(page().planner().answer().over_budget) << plan_text();
    EXPECT_EQ(first_broken_rule(page().planner().answer().rules), nullptr) << plan_text();
  }
}

TEST_F(PurchasePlanning, TheRecommendationAppearsBeforeTheSensitivityStepEnds) {
  open_design_with(kServersAsRange);
  type("objectives.availability", "99.98");
  while (page().purchase_analysis() == nullptr && page().is_running())
    QCoreApplication::processEvents(QEventLoop::WaitForMoreEvents);
  EXPECT_TRUE(page().is_running());
  EXPECT_EQ(chosen_design_labels(), "2;");
  wait_until_idle();
  // With a repair time of 14.2 h, two servers are down 0.02 % of the time.
  EXPECT_TRUE(plan_text().contains("time to repair of server, 10h: the choice changes at 14h"))
      << plan_text();
}

TEST_F(PurchasePlanning, StoppingKeepsThePartialResult) {
  open_design_with(kServersAsRange);
  type("objectives.availability", "99.9 %");
  wait_for([&] { return !page().planner().answer().progress.isEmpty(); });
  window().findChild<QPushButton*>("stop-plan")->click();
  wait_until_idle();
  ASSERT_NE(page().purchase_analysis(), nullptr) << plan_text();
  page().save_report(path_in_home("page.html"));
  EXPECT_TRUE(read_file_bytes(path_in_home("page.html")).contains("</html>\n"));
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
