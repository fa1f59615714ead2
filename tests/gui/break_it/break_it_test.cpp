// Tests Break it in the window: clicks and keys, the clock, the chart and the sentences.
#include "gui/break_it/traffic_chart.hpp"
#include "tests/gui/live/shop.hpp"
#include "tests/gui/plan/user_input.hpp"

namespace nines::gui::test::break_it_test {
namespace {

class BreakingThings : public UserInputTest {
 protected:
  BreakIt& run() { return window().break_it(); }
  /// The tests move the clock themselves.
  void enter() {
    window().show_page(Page::design);
    click("break-it");
    ASSERT_TRUE(run().is_active());
    run().pause();
  }
  void enter_shop() {
    document().open_text_as_unmodified(kShopVersions.back(), "shop.yaml");
    enter();
  }
  void click_at(QPointF position) { drag_on_canvas(position, position); }
  void click_part(const QString& name) { click_at(component_position(name)); }
  ComponentItem& item(const QString& name) { return *window().scene().find_component_item(name); }
  ServiceHarm harm() {
    return run().playback().history(0).harm_between(run().origin_s(), run().playback().now_s());
  }
  std::string panel_text() {
    return to_utf8(visible<PaintedPageView>("situation").page().screen_reader_texts().join('|'));
  }
  const CanvasOverlay& overlay() { return window().workspace().design.break_it_overlay; }
  /// Returns the share of the requests on the lanes that end at `name`.
  double share_drawn_to(const QString& name) {
    const QRectF box = item(name).box().translated(item(name).pos()).adjusted(-2, -2, 2, 2);
    double share = 0.0;
    for (const TrafficLanes::Lane& lane : overlay().lanes().lanes)
      share += box.contains(lane.route.back()) ? lane.share : 0.0;
    return share;
  }
  /// Plays at 50 frames a second until nothing more will happen. Returns the wall time.
  double play_to_the_end() {
    double wall_s = 0.0;
    for (; run().forecast().next_event_s; wall_s += 0.02) run().advance(0.02);
    return wall_s;
  }
};

#define EXPECT_HAS(text, part) EXPECT_PRED_FORMAT2(testing::IsSubstring, part, text)

/// 20 writes a second with a lag of 300 ms leave six on their way.
TEST_F(BreakingThings, ClickOnThePrimaryShowsFailedRequestsAFailoverAndSixLostWrites) {
  enter_shop();
  const std::string design = document().text();
  EXPECT_NEAR(share_drawn_to("db-1"), 1.0, 1e-9);
  EXPECT_TRUE(overlay().lanes().failures.empty());
  ASSERT_EQ(overlay().unsent_writes().size(), 1U);
  click_part("db-1");
  EXPECT_EQ(item("db-1").mark().caption, "failed");
  ASSERT_EQ(overlay().lanes().failures.size(), 1U);
  EXPECT_NEAR(overlay().lanes().failures.front().share, 1.0, 1e-9);
  EXPECT_EQ(run().period().phase, DowntimePhase::detection);
  EXPECT_HAS(panel_text(), "6 about to be lost");
  EXPECT_EQ(harm().lost_writes, 0.0);
  const double wall_s = play_to_the_end();
  EXPECT_GT(wall_s, 10.0);
  EXPECT_LT(wall_s, 30.0);
  EXPECT_EQ(item("db-2").role().text, "primary");
  EXPECT_NEAR(share_drawn_to("db-2"), 1.0, 1e-9);
  EXPECT_EQ(share_drawn_to("db-1"), 0.0);
  EXPECT_NEAR(harm().lost_writes, 6.0, 1e-6);
  EXPECT_NEAR(harm().failed_requests, 400 * harm().outage_s, 1e-6);
  EXPECT_HAS(panel_text(), "db-2 becomes active");
  click_part("db-1");
  EXPECT_NE(item("db-1").mark().caption, "failed");
  EXPECT_TRUE(window().canvas().is_read_only());
  QTest::keyClick(&window(), Qt::Key_Escape);
  EXPECT_FALSE(window().canvas().is_read_only());
  EXPECT_EQ(item("db-1").mark(), StatusMark{});
  EXPECT_EQ(document().text(), design);
}

TEST_F(BreakingThings, ClickOnARackTakesItsServersDown) {
  enter_shop();
  click_at(window().scene().area_items().at("domain:rack-2")->title_box().center());
  EXPECT_EQ(item("web-2").mark().caption, "no power");
  click("repair-all");
  play_to_the_end();
  EXPECT_TRUE(run().period().is_calm());
}

TEST_F(BreakingThings, CutCableLeadsToASplitBrain) {
  window().open_library_topology("split-brain");
  enter();
  click_at(window().scene().edges().find("trunk")->second->route().boundingRect().center());
  ASSERT_TRUE(run().has_failed(run().find_component("trunk").value_or(0)));
  play_to_the_end();
  EXPECT_EQ(to_utf8(window().scene().area_items().begin()->second->mark().caption),
            "split brain: two active");
  EXPECT_HAS(panel_text(), "plit brain");
}

TEST_F(BreakingThings, SaysHowManyMembersAQuorumLacks) {
  window().open_library_topology("etcd-three");
  enter();
  for (const char* name : {"etcd-2", "etcd-3"}) click_part(name);
  EXPECT_HAS(panel_text(), "etcd needs 2 members, and has only 1.");
  play_to_the_end();
  EXPECT_HAS(panel_text(), "etcd needs 2 members, and has only 1.");
}

TEST_F(BreakingThings, RequestsForPodsGoAroundTheControlPlane) {
  window().open_library_topology("kubernetes-deployment");
  enter();
  EXPECT_NEAR(share_drawn_to("worker-2"), 1.0 / 3, 1e-9);
  for (const TrafficLanes::Lane& lane : overlay().lanes().lanes) {
    for (qsizetype i = 1; i < lane.route.size(); ++i) {
      const QRectF box = QRectF(lane.route[i - 1], lane.route[i]).normalized();
      EXPECT_FALSE(box.adjusted(-20, -20, 20, 20).contains(component_position("control-2")));
    }
  }
}

TEST_F(BreakingThings, DoubleClickBreaksAPartOnce) {
  enter_shop();
  const QPoint at = window().canvas().mapFromScene(component_position("web-1"));
  QTest::mouseClick(window().canvas().viewport(), Qt::LeftButton, {}, at);
  QTest::mouseDClick(window().canvas().viewport(), Qt::LeftButton, {}, at);
  EXPECT_EQ(item("web-1").mark().caption, "failed");
}

TEST_F(BreakingThings, ContextMenuPartitionsTwoRacks) {
  window().open_library_topology("web-shop-two-racks");
  enter();
  const QMenu* const menu =
      window().workspace().design.break_it_input.make_context_menu("domain:rack-a");
  const QList<QAction*> actions = menu->actions();
  const auto partition = std::ranges::find(actions, "Partition from rack-b", &QAction::text);
  ASSERT_NE(partition, actions.end());
  (*partition)->trigger();
  EXPECT_TRUE(std::ranges::any_of(window().scene().edges(), [](const auto& edge) {
    return edge.second->mark().style == StatusMark::Style::down;
  }));
}

TEST_F(BreakingThings, KeysChooseBreakPauseAndStep) {
  enter_shop();
  window().canvas().setFocus();
  const auto press = [&](Qt::Key key) { QTest::keyClick(&window().canvas(), key); };
  press(Qt::Key_Tab);
  press(Qt::Key_Return);
  EXPECT_EQ(run().playback().injections().size(), 1U);
  std::vector<State> states{run().playback().state()};
  while (run().forecast().next_event_s) {
    press(Qt::Key_Period);
    states.push_back(run().playback().state());
  }
  ASSERT_GE(states.size(), 3U);
  for (const State& state : states | std::views::reverse | std::views::drop(1)) {
    press(Qt::Key_Comma);
    EXPECT_TRUE(run().playback().state() == state);
  }
  press(Qt::Key_Space);
  EXPECT_TRUE(run().is_playing());
}

TEST_F(BreakingThings, ChartRewindsAndAClickThereDiscardsTheFuture) {
  enter_shop();
  click_part("db-1");
  const double failure_s = run().playback().now_s();
  play_to_the_end();
  auto& chart = visible<TrafficChart>("traffic-chart");
  QTest::mouseClick(&chart, Qt::LeftButton, {}, {1, chart.height() / 2});
  EXPECT_LT(run().playback().now_s(), failure_s);
  EXPECT_EQ(item("db-1").role().text, "primary");
  click_part("web-1");
  play_to_the_end();
  EXPECT_EQ(harm().lost_writes, 0.0);
  EXPECT_EQ(run().playback().injections().size(), 1U);
}

TEST_F(BreakingThings, ClockSkipsTheHoursOfARestore) {
  window().open_library_topology("backup-never-tried");
  enter();
  run().inject({{Cause::Kind::event, "domain:cluster", "removal"}});
  EXPECT_LT(play_to_the_end(), 30.0);
  EXPECT_GT(harm().outage_s, 3600.0);
  EXPECT_TRUE(run().period().is_available);
}

TEST_F(BreakingThings, RandomFailuresLetTheYearHappen) {
  enter_shop();
  EXPECT_EQ(run().forecast().next_event_s, std::nullopt);
  click("random-failures");
  EXPECT_EQ(window().focusWidget(), &window().canvas()) << "Space would clear the box";
  run().step_forward();
  EXPECT_TRUE(std::ranges::contains(run().view().components, ComponentStatus::failed));
}

TEST_F(BreakingThings, ChartAndDrawingSaveAsPictures) {
  enter_shop();
  click_part("db-1");
  run().step_forward();
  window().workspace().design.time_panel.save_charts(path_in_home("chart.svg"));
  EXPECT_TRUE(read_file_bytes(path_in_home("chart.svg")).contains("etect"));
  window().workspace().design.time_panel.save_charts(path_in_home("chart.png"));
  EXPECT_GE(QImage(path_in_home("chart.png")).width(), 960);
}

TEST_F(BreakingThings, EveryExampleRecoversFromEachKindOfFailureOrSaysWhyNot) {
  for (const std::string& name : library_topology_names()) {
    window().open_library_topology(to_qstring(name));
    ASSERT_TRUE(run().begin()) << name;
    std::map<std::string, QString> part_by_kind;
    for (const TopologyComponent& part : run().playback().topology().components) {
      if (!part.has_network_role(NetworkRole::client))
        part_by_kind.emplace(part.kind->schema.name, to_qstring(part.name));
    }
    for (const QString& part : part_by_kind | std::views::values) {
      SCOPED_TRACE(name + ": " + to_utf8(part));
      run().fail(part);
      EXPECT_TRUE(run().has_failed(run().find_component(part).value_or(0)));
      run().skip_to_end_of_effects();
      run().repair(part);
      run().skip_to_end_of_effects();
      EXPECT_EQ(run().forecast().next_event_s, std::nullopt);
      const bool is_healthy = run().period().is_available && run().period().failed_share == 0;
      EXPECT_TRUE(is_healthy || run().situation().tone != TraceLine::Tone::good);
      EXPECT_HAS(panel_text(), to_utf8(translate_message(run().situation().sentences.front())));
    }
  }
}

}  // namespace
}  // namespace nines::gui::test::break_it_test
