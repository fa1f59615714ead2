// nines_gui_models FILE [results]: simulates and, without the second word, plans a topology in a
// window, and prints what the Results and Plan pages then hold of it, as lines of
// "page,measure,value,low,high". See commands_agree_test.py.
#include <fmt/format.h>
#include <QApplication>
#include <QDir>

#include "tests/gui/window.hpp"

namespace {

void print_assessment(const char* page, const nines::Assessment& assessment) {
  for (const auto& [subject, measure, e] : flatten_assessment(assessment)) {
    if (subject.find('/') == std::string::npos)
      fmt::print("{},{},{},{},{}\n", page, measure, e.value, e.low, e.high);
  }
}

void print_todays_design(const char* page, const nines::PurchaseAnalysis& purchase) {
  print_assessment(page, purchase.designs.front().assessment.estimates);
  fmt::print("{},{}\n", page, key_of(purchase.designs.front().verdict()));
}

}  // namespace

int main(int argc, char** argv) {
  using namespace nines::gui;
  qputenv("QT_QPA_PLATFORM", "offscreen");
  QApplication app(argc, argv);
  MainWindow window(QDir::currentPath());
  window.action("live")->trigger();
  window.show();
  window.open(QApplication::arguments().value(1));
  const auto is_idle = [&] { return !window.is_busy(); };
  if (!test::wait_for(is_idle)) return 1;
  window.action("run")->trigger();
  if (!test::wait_for(is_idle)) return 1;
  print_assessment("GUI results",
                   window.results_page().result_without_symmetry_averaging()->estimates);
  if (QApplication::arguments().value(2) == "results") return 0;
  PlanPage& plan = window.plan_page();
  window.show_page(Page::plan);
  test::wait_for([&] { return plan.purchase_analysis() != nullptr || !plan.is_running(); });
  if (plan.purchase_analysis() == nullptr) return 1;
  print_todays_design("GUI plan", *plan.purchase_analysis());
  print_todays_design("purchase report", *plan.purchase_analysis());
}
