#include "tests/gui/screens.hpp"

#include <QFile>
#include <QMenu>
#include <QTest>

#include "gui/review/review_page.hpp"
#include "gui/style/formatting.hpp"
#include "studies/teaching/playback/incident_replay.hpp"
#include "tests/bench/rack_network.hpp"
#include "tests/gui/live/shop.hpp"
#include "tests/gui/review/sample_manifests.hpp"
#include "tests/gui/run_settings.hpp"
#include "tests/gui/window.hpp"
#include "tests/support/paths.hpp"

namespace nines::gui::test {
namespace {

using ScreenCallback = std::function<void(const QString&)>;

void wait_until_idle(const MainWindow& window) {
  if (!wait_for([&] { return !window.is_busy(); })) qFatal("the window stays busy");
}

/// The strip starts a review of each design, so only some screens wait for it.
void show_strip(MainWindow& w, bool is_shown) {
  if (w.action("live")->isChecked() != is_shown) w.action("live")->trigger();
}

/// Puts each part into the first place that the window would offer.
void draw_company(MainWindow& w) {
  w.files().new_document();
  for (const char* entry : {"part:web-servers", "part:database-pair"})
    w.canvas().add_palette_entry_to_design(entry);
  for (const char* entry : {"part:vm-cluster", "part:nas", "switch", "part:firewall-pair",
                            "part:internet-lines", "part:nightly-backup"}) {
    const std::string part = to_utf8(w.canvas().add_palette_entry_to_design(entry));
    RelationChoices places = list_places_for(w.document().displayed_topology(), part);
    std::erase_if(places, [&](const RelationEdit& place) {
      return !try_relation(w.document().load_result(), place).text;
    });
    w.workspace().design.relation_picker.offer({places.front()}, w, {});
  }
}

void visit_design_screens(MainWindow& w, const ScreenCallback& on_screen) {
  w.files().new_document();
  show_strip(w, true);
  on_screen("empty");
  for (const char* palette_entry :
       {"part:load-balancer-pair", "part:web-servers", "part:database-pair", "rack", "rack"})
    w.canvas().add_palette_entry_to_design(palette_entry);
  w.scene().select({"web-2"});
  on_screen("design");
  w.scene().select({"db-2"});
  w.canvas().remove_selected();
  on_screen("problem");
  show_strip(w, false);
  draw_company(w);
  w.scene().select({"switch-1"});
  on_screen("company");
  w.open_library_topology("two-data-centres");
  w.scene().select({"db"});
  on_screen("replication");
  w.open_library_topology("two-regions");
  on_screen("regions");
  w.open_library_topology("kubernetes-autoscaling");
  w.scene().toggle_expanded("workers");
  on_screen("stacks");
  w.document().open_text_as_unmodified(to_qstring(nines::test::rack_network_yaml(100)),
                                       "hundred.yaml");
  on_screen("hundred");
  w.document().open_text_as_unmodified(to_qstring(nines::test::rack_network_yaml(1000)),
                                       "thousand.yaml");
  on_screen("thousand");
  w.open_library_topology("web-shop-two-racks");
  w.scene().select({"web-1"});
  w.workspace().show_side_tab(SideTab::properties);
  on_screen("properties");
  w.workspace().show_side_tab(SideTab::brief);
  w.scene().clearSelection();
}

/// Shows Break it `after_s` after `cause`.
void break_and_pause(MainWindow& w, const Cause& cause, double after_s) {
  BreakIt& run = w.break_it();
  w.show_page(Page::design);
  run.begin();
  run.inject({cause});
  run.seek(run.playback().now_s() + after_s);
  run.pause();
}

void visit_break_it_screens(MainWindow& w, const ScreenCallback& on_screen) {
  using enum Cause::Kind;
  w.document().open_text_as_unmodified(kShopVersions.back(), "shop.yaml");
  break_and_pause(w, {component, "db-1"}, 17);
  on_screen("break-it");
  break_and_pause(w, {component, "web-2"}, 8);
  on_screen("break-it-balancer");
  w.open_library_topology("split-brain");
  break_and_pause(w, {component, "trunk"}, 40);
  on_screen("break-it-partition");
  w.open_library_topology("retry-storm");
  break_and_pause(w, list_disruptions(w.document().displayed_topology()).front(), 600);
  on_screen("break-it-overload");
  w.open_library_topology("backup-never-tried");
  break_and_pause(w, {event, "domain:cluster", "removal"}, 7200);
  on_screen("break-it-restore");
  w.break_it().end();
}

/// Goes through the lesson on load balancers, with the wrong prediction and the right fix.
void visit_lesson_screens(MainWindow& w, const ScreenCallback& on_screen) {
  LessonPanel& panel = w.lesson_panel();
  const auto finish_step = [&] {
    do {
      panel.findChild<QPushButton*>("deed")->click();
      wait_until_idle(w);
    } while (panel.failure_stage() != LessonPanel::FailureStage::none);
  };
  w.lessons().begin_lesson(lesson_paths_for_ui_language()[1]);
  panel.select_answer(0);
  on_screen("lesson-predict");
  for (; panel.step().fixes.empty(); panel.next_step()) finish_step();
  Q_EMIT panel.exercise_box().fix_chosen(1);
  on_screen("lesson-fix");
  panel.next_step();
  finish_step();
  w.break_it().seek(w.break_it().playback().now_s() + 20);
  w.break_it().pause();
  on_screen("lesson");
  panel.end_lesson();
}

void visit_live_screens(MainWindow& w, const ScreenCallback& on_screen) {
  w.document().open_text_as_unmodified(kShopVersions[0], "shop.yaml");
  w.show_page(Page::design);
  for (const QString& version : kShopVersions.mid(1))
    w.document().replace_text("Edit", to_utf8(version));
  w.scene().select({"web-3"});
  show_strip(w, true);
  on_screen("live");
  w.show_page(Page::results);
  on_screen("results");
  w.findChild<QPushButton*>("apply-fix")->click();
  QTest::qWait(1);
  w.show_page(Page::compare);
  on_screen("comparison");
  show_strip(w, false);
}

void visit_result_screens(MainWindow& w, const ScreenCallback& on_screen) {
  using View = ResultsPage::View;
  w.open_library_topology("web-shop-in-use");
  w.show_page(Page::results);
  start_runs(w.results_page(), 640);
  for (const auto& [view, name] :
       {std::pair(View::summary, "causes"), std::pair(View::estimates, "figures"),
        std::pair(View::load, "load"), std::pair(View::downtime_shares, "shares")}) {
    w.results_page().show_view(view);
    on_screen(name);
  }
  w.workspace().set_presentation_mode(true);
  for (int page = 0; page < w.slide_view().slide_count(); ++page) {
    w.slide_view().go_to_slide(page);
    on_screen(QStringLiteral("room-%1").arg(page + 1));
  }
  w.workspace().set_presentation_mode(false);
  QMenu menu;
  w.menus().add_what_if_actions(menu, "db-2");
  menu.actions().front()->trigger();
  on_screen("what-if");
  w.findChild<QSpinBox*>("runs")->setValue(0);
  w.open_library_topology("san-hidden-spof");
  w.workspace().run_simulation();
  w.results_page().show_view(View::spofs);
  on_screen("single-points");
  w.results_page().show_view(View::summary);
}

void visit_planning_screens(MainWindow& w, const ScreenCallback& on_screen) {
  w.document().open_text_as_unmodified(R"(nines: 1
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
  w.show_page(Page::plan);
  on_screen("search");
  w.open_library_topology("extend-cluster");
  w.show_page(Page::plan);
  on_screen("plan");
  w.findChild<PlanInputs*>()->set_rule("objectives.budget", "10000");
  on_screen("over-budget");
  w.open(to_qstring(nines::test::source_path("studies/library/health-check-interval.yaml")));
  on_screen("studies");
}

void visit_exercise_screens(MainWindow& w, const ScreenCallback& on_screen) {
  w.lessons().begin_lesson(lesson_paths_for_ui_language()[11]);
  while (w.lesson_panel().step().action != StepAction::design_exercise)
    w.lesson_panel().next_step();
  w.scene().select({"lb-1"});
  w.findChild<QPushButton*>("exercise-twin")->click();
  on_screen("exercise");
  for (int step = 0; step < 2; ++step) w.lesson_panel().next_step();
  on_screen("last-page");
  w.lesson_panel().end_lesson();
}

void visit_review_screens(MainWindow& w, const QString& folder, const ScreenCallback& on_screen) {
  const auto import_text = [&](const QString& name, const QByteArray& text) {
    QFile file(folder + "/" + name);
    if (file.open(QIODevice::WriteOnly)) file.write(text);
    file.close();
    w.files().import_configuration({file.fileName()});
  };
  import_text("haproxy.cfg",
              "listen shop :80\n  server web-1 10.0.0.1:80\n  server web-2 10.0.0.2:80\n");
  on_screen("import");
  import_text("shop.yaml", sample_manifests());
  wait_until_idle(w);
  w.workspace().review.review_effort = 0.3;
  w.workspace().review.start_review();
  on_screen("review");
}

}  // namespace

QString WindowAppearance::name() const {
  return QStringLiteral("%1-%2-%3-%4")
      .arg(language, dark ? "dark" : "light")
      .arg(size.width())
      .arg(text_scale_percent);
}

void WindowAppearance::apply_to(MainWindow& window) const {
  if (is_korean_ui() != (language == "ko")) window.set_language(language);
  if (window.appearance().is_dark() != dark) window.appearance().set_dark_theme(dark);
  window.setWindowState({});
  // `size` includes the title bar, which the window manager draws outside the widget.
  constexpr int kTitleBarHeight_px = 24;
  const bool text_size_changes =
      !window.action(QStringLiteral("text-size-%1").arg(text_scale_percent))->isChecked();
  if (text_size_changes) window.appearance().set_text_size_percent(text_scale_percent);
  for (int round = 0; round < 3; ++round) {
    window.resize(size - QSize(0, kTitleBarHeight_px));
    QTest::qWait(1);
  }
  // Fit the panels to the new size.
  if (text_size_changes) window.appearance().set_text_size_percent(text_scale_percent);
  QTest::qWait(1);
}

std::vector<WindowAppearance> all_appearances() {
  std::vector<WindowAppearance> all;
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

void visit_screens(MainWindow& w, const QString& folder, const ScreenCallback& on_screen) {
  const ScreenCallback when_ready = [&](const QString& name) {
    wait_until_idle(w);
    on_screen(name);
  };

  w.open_library_topology("web-shop");
  w.files().save_as(folder + "/new-office.yaml");
  w.workspace().show_start_page();
  when_ready("start");
  visit_design_screens(w, when_ready);
  visit_break_it_screens(w, when_ready);
  visit_live_screens(w, when_ready);
  visit_result_screens(w, when_ready);
  visit_planning_screens(w, when_ready);
  w.show_page(Page::library);
  QTest::qWait(300);  // wait for the gallery's first thumbnails
  when_ready("gallery");
  visit_lesson_screens(w, when_ready);
  visit_exercise_screens(w, when_ready);
  visit_review_screens(w, folder, when_ready);
}

}  // namespace nines::gui::test
