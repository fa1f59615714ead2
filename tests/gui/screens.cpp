#include "tests/gui/screens.hpp"

#include <QFile>
#include <QMenu>
#include <QMessageBox>
#include <QTest>

#include "gui/style/words.hpp"
#include "tests/bench/large_topology.hpp"

namespace nines::gui::test {
namespace {

using Look = std::function<void(const QString&)>;

void wait_until_idle(const MainWindow& window) {
  if (!QTest::qWaitFor([&] { return !window.is_busy(); }, 120'000)) qFatal("the window stays busy");
}

void visit_designs(MainWindow& w, const Look& look) {
  w.start_new();
  look("empty");
  for (const char* part :
       {"part:load-balancer-pair", "part:web-servers", "part:database-pair", "rack", "rack"})
    w.canvas().add(part);
  w.scene().select({"web-2"});
  look("design");
  w.scene().select({"db-2"});
  w.canvas().remove_selected();
  look("problem");
  w.open_library("two-regions");
  look("regions");
  w.open_library("kubernetes-autoscaling");
  w.scene().toggle("workers");
  look("stacks");
  w.document().copy(text(nines::test::large_topology(100)), "hundred.yaml");
  look("hundred");
  w.document().copy(text(nines::test::large_topology(1000)), "thousand.yaml");
  look("thousand");
  w.open_library("web-shop-two-racks");
  w.scene().select({"web-1"});
  w.show_side(MainWindow::Side::properties);
  look("properties");
  w.show_side(MainWindow::Side::brief);
  w.scene().clearSelection();
  w.show_tray(MainWindow::Tray::playback);
  w.playback().begin();
  w.playback().seek(3600.0);
  w.playback().fail("db-1");
  w.playback().seek(3610.0);
  look("playback");
  w.playback().end();
  w.close_tray();
}

void visit_results(MainWindow& w, const Look& look) {
  using View = ResultsPage::View;
  w.open_library("web-shop-in-use");
  w.show_page(MainWindow::Page::results);
  w.results().start(640, "1y", 1);
  for (const auto& [view, name] :
       {std::pair(View::summary, "results"), std::pair(View::figures, "figures"),
        std::pair(View::load, "load"), std::pair(View::shares, "shares")}) {
    w.results().show_view(view);
    look(name);
  }
  w.present(true);
  for (int page = 0; page < w.room().pages(); ++page) {
    w.room().turn_to(page);
    look(QStringLiteral("room-%1").arg(page + 1));
  }
  w.present(false);
  QMenu menu;
  w.add_what_ifs(menu, "db-2");
  w.compare_page().set_runs(640);
  menu.actions().front()->trigger();
  look("comparison");
  menu.actions().back()->trigger();
  look("comparison-of-three");
  w.compare_page().clear();
  w.open_library("san-hidden-spof");
  w.run();
  w.results().show_view(View::single_points);
  look("single-points");
  w.results().show_view(View::summary);
}

void visit_plan(MainWindow& w, const Look& look) {
  w.document().copy(R"(nines: 1
title: Web shop
types:
  server:
    failures: {hardware: {mttf: 1y, mttr: 3d}}
    cost: {buy: 4200 USD, run: 60 USD/month}
  database: {like: server, cost: {buy: 9000 USD, run: 90 USD/month}}
components:
  users: {kind: client}
  web-[1..3]: {kind: node, type: server}
  db-[1..2]: {kind: node, type: database}
groups:
  web: {policy: active_active, members: web-*, need: 2}
  db: {policy: active_active, members: db-*}
services:
  shop: {from: users, through: [web, db], objectives: {availability: 99.98 %}}
costs: {lifetime: 5y}
)",
                    "shop.yaml");
  w.show_page(MainWindow::Page::plan);
  look("question");
  w.plan_page().start();
  look("plan");
}

void visit_exercise(MainWindow& w, const Look& look) {
  w.begin_lesson(lesson_paths()[11]);
  while (w.lesson().progress().step + 1 < w.lesson().lesson().steps.size()) w.lesson().next();
  w.scene().select({"lb-1"});
  for (const char* button : {"exercise-twin", "check"}) w.findChild<QPushButton*>(button)->click();
  look("exercise");
  w.lesson().next();
  look("last-page");
  w.lesson().end();
}

}  // namespace

QString Appearance::name() const {
  return QStringLiteral("%1-%2-%3-%4")
      .arg(language, dark ? "dark" : "light")
      .arg(size.width())
      .arg(text_percent);
}

void Appearance::apply_to(MainWindow& window) const {
  if (speaks_korean() != (language == "ko")) window.set_language(language);
  if (window.dark() != dark) window.set_dark(dark);
  window.setWindowState({});
  // The title bar belongs to the desktop.
  constexpr int kTitleBar = 24;
  const bool is_other =
      !window.action(QStringLiteral("text-size-%1").arg(text_percent))->isChecked();
  if (is_other) window.set_text_size(text_percent);
  for (int round = 0; round < 3; ++round) {
    window.resize(size - QSize(0, kTitleBar));
    QTest::qWait(1);
  }
  if (is_other) window.set_text_size(text_percent);  // the panels are sized for this window
  QTest::qWait(1);
}

std::vector<Appearance> all_appearances() {
  std::vector<Appearance> all;
  for (const char* language : {"en", "ko"}) {
    for (const bool dark : {false, true}) {
      for (const int percent : {100, 200}) {
        for (const QSize size : {QSize(1366, 768), QSize(1920, 1080)})
          all.push_back({language, dark, size, percent});
      }
    }
  }
  return all;
}

void visit_screens(MainWindow& w, const QString& folder, const Look& look) {
  const Look when_ready = [&](const QString& name) {
    wait_until_idle(w);
    look(name);
  };
  w.open_library("web-shop");
  w.save_as(folder + "/new-office.yaml");
  w.show_start();
  when_ready("start");
  visit_designs(w, when_ready);
  visit_results(w, when_ready);
  visit_plan(w, when_ready);
  w.show_page(MainWindow::Page::lessons);
  w.lessons_page().gallery()->setCurrentRow(0);
  QTest::qWait(300);  // the first pictures of the gallery
  when_ready("gallery");
  w.begin_lesson(lesson_paths()[2]);
  when_ready("lesson");
  w.lesson().end();
  visit_exercise(w, when_ready);
  QFile configuration(folder + "/haproxy.cfg");
  if (configuration.open(QIODevice::WriteOnly)) {
    configuration.write(
        "listen shop :80\n  server web-1 10.0.0.1:80\n  server web-2 10.0.0.2:80\n");
  }
  configuration.close();
  w.import_from(configuration.fileName());
  when_ready("dialog");
  delete w.findChild<QMessageBox*>();
}

}  // namespace nines::gui::test
