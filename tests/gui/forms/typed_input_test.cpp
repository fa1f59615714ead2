// Tests that the forms neither misread nor lose what is typed, and save no outdated or wrong file.
#include <QMessageBox>
#include <QTimer>

#include "studies/report/json/plan_json.hpp"
#include "studies/simulation/exact/exact.hpp"
#include "tests/gui/plan/user_input.hpp"
#include "topologies/features/objectives/costs.hpp"

namespace nines::gui::test::typed_input_test {
namespace {

constexpr const char* kCourseYaml = R"(nines: 1
components:
  lb: {part: load-balancer-appliance}
  web-[1..2]: {part: server-x86, failures: {software: {mttf: 60d, mttr: 5min}}}
  db-1: {failures: {crash: {mttf: 90d, mttr: 1h}}}
  db-2: {failures: {crash: {mttf: 90d, mttr: 1h}}}
groups:
  web: {policy: active_active, members: web-*}
  db: {policy: active_active, members: db-*}
services: {site: {through: [lb, web, db]}}
)";

class TypedInput : public UserInputTest {
 protected:
  void open_course() {
    write_file_bytes(path_in_home("course.yaml"), kCourseYaml);
    window().files().open(path_in_home("course.yaml"));
    wait_until_idle();
  }
  void select(const QStringList& names) {
    window().scene().select(names);
    wait_until_idle();
  }
  void open_starter() {
    window().open_library_topology("vm-cluster");
    click_tab("Plan");
  }
  /// Calls `act`, which must open a message box, and returns the text of that.
  static std::string message_after(const std::function<void()>& act) {
    QString text;
    QTimer closer;
    QObject::connect(&closer, &QTimer::timeout, [&] {
      auto* const box = qobject_cast<QMessageBox*>(QApplication::activeModalWidget());
      if (box != nullptr) text = box->text();
      if (QApplication::activeModalWidget() != nullptr) QApplication::activeModalWidget()->close();
    });
    closer.start(10);
    act();
    return to_utf8(text);
  }
};

TEST_F(TypedInput, AvailabilitiesGiveTheProductFormula) {
  open_course();
  select({"lb"});
  type("Availability", "99.9 %");
  select({"web-1", "web-2"});
  type("Availability", "99");
  select({"db-1", "db-2"});
  type("Availability", "0.9");
  type("Availability", "0.995");
  EXPECT_EQ(text_of("Availability"), "99.5 %");
  ASSERT_TRUE(document().validated_topology()) << document().text();
  const ExactSolution exact =
      solve_exact(document().validated_topology()->system(DistributionForm::memoryless), {});
  EXPECT_NEAR(1.0 - exact.services[0].unavailability,
              0.999 * (1 - 0.01 * 0.01) * (1 - 0.005 * 0.005), 1e-9)
      << document().text();
}

TEST_F(TypedInput, AnAvailabilityIsNotTakenForAFailureRate) {
  open_course();
  select({"db-1"});
  type("crash mttf", "99.9 %");
  EXPECT_EQ(document().text(), kCourseYaml);
  EXPECT_EQ(text_of("crash mttf"), "99.9 %");
  EXPECT_TRUE(contains_text(window(), "chance of a failure within a year"));
  type("crash mttf", "2 %");
  EXPECT_TRUE(design_contains("afr: 2"));
}

TEST_F(TypedInput, OwnedHostsStayWhenTheDemandGrows) {
  open_starter();
  paste("owned", "Name\tvCPUs\tMemory\tCount\nold\t64\t256\t3");
  type(cell("demand", "vm", "Count"), "75");
  type(cell("demand", "vm", "Memory"), "24GB");
  type(cell("demand", "vm", "Count"), "120");
  EXPECT_TRUE(design_contains("count: 120") && !design_contains("added")) << document().text();
  EXPECT_TRUE(design_contains("owned: 3")) << document().text();
}

TEST_F(TypedInput, ADotBeforeThreeDigitsIsQuestionedAndStaysInItsCell) {
  open_starter();
  const std::string before = document().text();
  for (QTableWidgetItem* const item :
       {&cell("quotes", "small", "Price"), &cell("demand", "vm", "Storage")}) {
    type(*item, "9.500");
    wait_until_idle();
    EXPECT_EQ(item->text(), "9.500");
    EXPECT_TRUE(item->toolTip().contains("thousands or decimals")) << to_utf8(item->toolTip());
  }
  EXPECT_EQ(document().text(), before);
}

TEST_F(TypedInput, ACorrectedQuoteStaysAQuote) {
  open_starter();
  for (const char* model : {"small", "large", "ssd-4", "ssd-8", "switch", "small"}) {
    QTableWidgetItem& price = cell("quotes", model, "Price");
    type(price, price.text().remove(',') + "0");
  }
  wait_for([&] {
    return window().plan_page().planner().answer().design &&
           !window().plan_page().planner().is_outdated();
  });
  EXPECT_FALSE(has_placeholder_prices(*window().plan_page().planner().answer().design->topology))
      << document().text();
}

TEST_F(TypedInput, AnOrderMarksOnlyPlaceholdersAndIsNotSavedWithOldPrices) {
  open_starter();
  type(cell("quotes", "switch", "Price"), "4100");
  stop_at_recommendation();
  const std::string order = report::order_csv(*window().plan_page().purchase_analysis());
  EXPECT_NE(order.find("4100,8200,0,EUR,false"), std::string::npos) << order;
  EXPECT_NE(order.find("EUR,true"), std::string::npos) << order;
  type(cell("quotes", "switch", "Price"), "4200");
  for (const char* button : {"plan-order", "plan-report"})
    EXPECT_FALSE(visible(button).isEnabled());
}

TEST_F(TypedInput, ALessonLeavesTheSettingsOfLaterRunsAlone) {
  MainWindow& w = window();
  w.lessons().begin_lesson(lesson_paths_for_ui_language()[0]);
  while (w.lesson_panel().step().action != StepAction::simulate) w.lesson_panel().next_step();
  w.lesson_panel().select_answer(0);
  w.lesson_panel().findChild<QPushButton*>("deed")->click();
  wait_until_idle();
  ResultsPage& results = w.workspace().results;
  ASSERT_TRUE(results.snapshot().result);
  ASSERT_EQ(results.snapshot().result->campaign.effort, Effort::fixed_runs);
  w.lesson_panel().end_lesson();
  w.open_library_topology("one-server");
  results.start_simulation();
  wait_until_idle();
  EXPECT_EQ(results.snapshot().result->campaign.effort, Effort::standard);
}

TEST_F(TypedInput, AReportIsNotSavedAsPdfByName) {
  window().open_library_topology("one-server");
  ResultsPage& results = window().workspace().results;
  results.start_simulation();
  wait_until_idle();
  const QString pdf = path_in_home("report.pdf");
  const std::string refusal = message_after([&] {
    results.save_report(pdf);
    wait_until_idle();
  });
  EXPECT_NE(refusal.find("name it report.html"), std::string::npos) << refusal;
  EXPECT_FALSE(QFile::exists(pdf));
}

}  // namespace
}  // namespace nines::gui::test::typed_input_test
