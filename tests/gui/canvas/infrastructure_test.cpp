// Tests that a company's infrastructure can be drawn by mouse and keyboard, and comes out right.
#include <random>
#include <set>

#include "engine/base/lists.hpp"
#include "tests/gui/plan/user_input.hpp"
#include "tests/gui/run_settings.hpp"
#include "tests/support/paths.hpp"
#include "topologies/editing/operations/relation_edits.hpp"
#include "topologies/layout/cable_routing.hpp"
#include "topologies/structure/structural_analysis.hpp"

namespace nines::gui::test::infrastructure_test {
namespace {

using NameSets = std::set<std::set<std::string>>;

NameSets cut_sets_of(const Topology& topology, std::size_t max_order = 3) {
  const StructuralAnalysis analysis =
      analyse_structure(topology, 0, {.max_cut_order = max_order, .compute_probabilities = false});
  NameSets sets;
  for (const auto& set : analysis.cut_sets.sets) {
    std::set<std::string> names;
    for (const auto event : set) names.insert(analysis.basic_events[event].name);
    sets.insert(names);
  }
  return sets;
}

class Infrastructure : public UserInputTest {
 protected:
  void SetUp() override {
    UserInputTest::SetUp();
    window().resize(1366, 744);
    window().files().new_document();
    window().activateWindow();
  }

  /// Drags an entry that the palette lists. Each gesture below counts as one action.
  void drop(const QString& label, QPointF at = {-2000, -2000}) {
    const auto items = visible<QListWidget>("palette").findItems(label, Qt::MatchExactly);
    ASSERT_EQ(items.size(), 1) << to_utf8(label);
    drop_from_palette(items.front()->data(Qt::UserRole).toString(), at);
    finish_action();
  }
  void choose(const QString& entry) {
    click_menu_item(entry);
    finish_action();
  }
  void answer(const QString& entry) {
    ASSERT_EQ(to_utf8(window().next_step_bar().button()->text()), "Where does it belong?");
    click("next-step");
    finish_action();
    choose(entry);
  }
  void drag(QPointF from, QPointF to) {
    drag_on_canvas(from, to);
    finish_action();
  }
  void press(const char* keys) {
    window().canvas().setFocus();
    QTest::keySequence(&window().canvas(), QKeySequence(keys));
    finish_action();
  }
  void search(const QString& words) {
    type("list-search", words);
    finish_action();
  }
  void finish_action() {
    ++action_count_;
    wait_until_idle();
  }

  QPointF title_of(const QString& group) {
    return window().scene().area_items().at(group)->title_box().center();
  }
  QPointF middle_of_cable(const std::string& link) {
    for (const TableLayout::Edge& edge : window().scene().table_layout().edges) {
      if (edge.connection.name != link) continue;
      return {(edge.route[0].x + edge.route[1].x) / 2, (edge.route[0].y + edge.route[1].y) / 2};
    }
    throw std::runtime_error("no cable is named " + link);
  }
  std::string problems() {
    const LoadResult& design = document().load_result();
    return format_diagnostics(design.errors_or_warnings(), design.source);
  }
  const Topology& topology() { return document().displayed_topology(); }
  double downtime_s() {
    start_runs(window().results_page(), 4000);
    wait_until_idle();
    window().show_page(Page::design);
    return window().results_page().snapshot().service_estimates().downtime_per_year_s.value;
  }

  void draw_company() {
    drop("Web servers");
    drop("Database pair");
    drop("VM cluster");
    drag(title_of("web"), component_position("host-1"));
    choose("Run web on host-1…3");
    drag(component_position("db-1"), component_position("host-2"));
    choose("Run db on host-2, host-1, host-3");
    drop("NAS");
    answer("Keep the data of web, db on nas");
    drop("Switch");
    answer("Put switch-1 between users and host-1…3, nas");
    drop("Firewall pair", middle_of_cable("users--switch-1"));
    drop("Internet lines", middle_of_cable("users--fw-1"));
    drop("Nightly backup");
    press("Ctrl+F");
    search("db");
    press("Ctrl+J, B");
    search("backup");
  }

  int action_count_ = 0;
};

TEST_F(Infrastructure, TheCompanyTakesFewActionsAndHasTheCutSetsOfItsDescription) {
  draw_company();
  ASSERT_EQ(problems(), "");
  std::printf("%d actions\n", action_count_);
  EXPECT_LE(action_count_, 40);
  const LoadResult described = load_topology_file(
      nines::test::source_path("tests/gui/canvas/company_from_description.yaml"));
  ASSERT_TRUE(described.topology);
  EXPECT_EQ(cut_sets_of(topology()), cut_sets_of(*described.topology));
  EXPECT_EQ(cut_sets_of(topology(), 1), (NameSets{{"nas"}, {"switch-1"}}));
  EXPECT_TRUE(design_contains("by: backup"));
  for (const NumericModelInput& input : topology().resolved_document->inputs_in_use())
    EXPECT_NE(input.citation, "") << input.key_path;
}

TEST_F(Infrastructure, TheCompanyFillsTheWindowAndNoCableCrossesABox) {
  draw_company();
  EXPECT_GE(window().canvas().zoom(), 0.95);
  for (const bool has_ups : {false, true}) {
    if (has_ups) {
      drop("UPS");
      answer("Put host-1…3, nas, switch-1, fw, backup on ups");
    }
    const TableLayout& layout = window().scene().table_layout();
    EXPECT_GT(layout.bounds.width * window().canvas().zoom(), 0.9 * window().canvas().width());
    std::vector<Polyline> lines = layout.request_arrows;
    for (const TableLayout::Edge& edge : layout.edges) {
      if (!edge.is_hidden) lines.push_back(edge.route);
    }
    EXPECT_EQ(lines.size(), 9U) << "four arrows, and the cables of three hosts and two boxes";
    for (const Polyline& line : lines) {
      for (std::size_t i = 1; i < line.size(); ++i) {
        for (const Box& box : solid_boxes(layout))
          EXPECT_FALSE(segment_crosses_box(box, line[i - 1], line[i])) << box.x << ", " << box.y;
      }
    }
  }
}

TEST_F(Infrastructure, TheSecondInternetLineTakesOverAfter65Seconds) {
  document().open_text_as_unmodified(
      "nines: 1\ncomponents: {users: {kind: client}, app: {kind: node, failures: {}}}\n"
      "services: {site: {from: users, through: app}}\n",
      "app.yaml");
  drop("Internet lines");
  answer("Put isp between users and app");
  // The active line fails every 180 d, and both are down for (4 h / 180 d)² of the time.
  const double expected_s = 65.0 * 365 / 180 + kYear_s / (1081.0 * 1081.0);
  EXPECT_NEAR(downtime_s(), expected_s, 0.06 * expected_s);
}

TEST_F(Infrastructure, TheUpsBridgesOnlyTheShortPowerCuts) {
  document().open_text_as_unmodified(
      "nines: 1\ncomponents: {users: {kind: client}, app: {kind: node, failures: {}}}\n"
      "services: {site: {from: users, through: app}}\n",
      "app.yaml");
  drop("UPS");
  answer("Put app on ups");
  // Cuts come every 270 d and last 4.5 h, exponentially distributed; the battery lasts 17 min.
  const double expected_s = 365.0 / 270 * 4.5 * 3600 * std::exp(-17.0 / 270);
  EXPECT_NEAR(downtime_s(), expected_s, 0.06 * expected_s);
}

TEST_F(Infrastructure, APartFromThePaletteFailsAndShowsItsSource) {
  drop("Web servers");
  drop("Switch");
  EXPECT_TRUE(contains_text(visible("brief"), "Gill et al., SIGCOMM 2011"));
  answer("Put switch-1 between users and web");
  EXPECT_EQ(cut_sets_of(topology(), 1), NameSets{{"switch-1"}});
  EXPECT_FALSE(
      topology().components[find_element(topology(), "switch-1")->index].failure_modes().empty());
}

TEST_F(Infrastructure, ReplicasOnOneHostAreMarkedAndCanBeSpread) {
  draw_company();
  drag(component_position("web-2"), component_position("host-1") - QPointF(0, 30));
  choose("Run web-2 on host-1…3");
  EXPECT_TRUE(window().next_step_bar().message().contains("both start on 'host-1'"));
  EXPECT_EQ(window().scene().area_items().at("web")->mark().style, StatusMark::Style::warning);
  click("next-step");
  EXPECT_EQ(problems(), "");
}

TEST_F(Infrastructure, ADeviceOnTheCanvasCanBeDraggedOntoACable) {
  drop("Web servers");
  drop("Switch");
  answer("Put switch-1 between users and web");
  drop("Switch");
  drag(component_position("switch-2"), middle_of_cable("users--switch-1"));
  EXPECT_EQ(cut_sets_of(topology(), 1), (NameSets{{"switch-1"}, {"switch-2"}})) << problems();
}

TEST_F(Infrastructure, AServiceStopsWaitingForAFirewallPairThatACableBypasses) {
  draw_company();
  press("Ctrl+F");
  search("users");
  press("Ctrl+J, L");
  search("switch-1");
  EXPECT_FALSE(design_contains("depends_on"));
  EXPECT_NE(problems(), "");
}

TEST_F(Infrastructure, WhatUsersNeedIsDrawnAtOnce) {
  drop("Web servers");
  drop("NAS");
  answer("Keep the data of web on nas");
  ASSERT_TRUE(document().apply_edit("need", [](EditableDocument& edit) {
    return add_relation(edit, {RelationEdit::Kind::needs, {"users"}, {"nas"}});
  }));
  EXPECT_TRUE(window().scene().edges().contains("needs:users"));
}

TEST_F(Infrastructure, ARedundantNasIsAMirrorAndNoSinglePointOfFailure) {
  draw_company();
  window().scene().select({"nas"});
  press("Ctrl+T");
  ASSERT_EQ(problems(), "");
  EXPECT_EQ(cut_sets_of(topology(), 1), NameSets{{"switch-1"}});
}

TEST_F(Infrastructure, AllClientsOfAGroupGetItsNewDatabaseAndDeletionsLeaveNothingBehind) {
  drop("Web servers");
  drop("Users");
  answer("Let users-1 send requests to web");
  drop("Database pair");
  for (const TopologyService& service : topology().services)
    EXPECT_EQ(service.paths.front().groups().size(), 2U);
  drop("VM cluster");
  answer("Run web, db on host-1…3");
  window().scene().select({"users", "db-1", "db-2", "host-1", "host-2", "host-3"});
  press("Del");
  EXPECT_EQ(problems(), "");
  EXPECT_EQ(topology().services.size(), 1U);
  EXPECT_EQ(topology().components.front().failure_modes().size(), 2U) << "software and hardware";
}

TEST_F(Infrastructure, AFormAcceptsWordsAndKeepsAWrongValueBesideItsHint) {
  drop("Web servers");
  for (const auto& [typed, written] : {std::pair("every two years", "mttf: 2y"),
                                       {"half an hour", "mttf: 0.5h"},
                                       {"once a year", "mttf: 1y"},
                                       {"1 day 2 hours", "mttf: 26h"}}) {
    type("software mttf", typed);
    EXPECT_TRUE(design_contains(written)) << typed << "\n" << document().text();
  }
  type("software mttf", "soon");
  EXPECT_EQ(text_of("software mttf"), "soon");
  EXPECT_TRUE(contains_text(visible("brief"), "expected a duration"));
  type("software mttf", "2 years");
  EXPECT_FALSE(contains_text(visible("brief"), "expected a duration"));
  drop("Switch");
  type("outage afr", "3 years");
  EXPECT_TRUE(design_contains("outage: {mttf: 3y}"));
  type("Price", "cheap");
  EXPECT_EQ(text_of("Price"), "cheap");
  EXPECT_TRUE(contains_text(visible("brief"), "is not a price"));
}

/// Looks for a state in which `part` alone decides whether a service is up, by failing the others
/// in random order for as long as the service survives. Shares no code with the warning.
bool can_decide_a_service(const Topology& topology, std::size_t part, std::mt19937& random) {
  std::vector<std::size_t> others;
  for (std::size_t c = 0; c < topology.components.size(); ++c) {
    if (c != part && !topology.components[c].failure_modes().empty()) others.push_back(c);
  }
  for (std::size_t s = 0; s < topology.services.size(); ++s) {
    const StructureFunction structure(topology, s);
    for (int attempt = 0; attempt < 200; ++attempt) {
      std::ranges::shuffle(others, random);
      ComponentStates up(topology.components.size(), 1);
      for (const std::size_t c : others) {
        up[c] = 0;
        up[c] = structure.is_available(up) ? 0 : 1;
      }
      up[part] = 0;
      if (!structure.is_available(up)) return true;
    }
  }
  return false;
}

/// A backup decides no outage, but what a restore brings back.
bool serves_a_backup(const Topology& topology, std::size_t part) {
  return std::ranges::any_of(topology.groups, [&](const TopologyGroup& group) {
    return std::ranges::any_of(group.backup_keepers, [&](const auto& keeper) {
      return keeper && contains(topology.leaf_components(*keeper), part);
    });
  });
}

class FollowedFixes : public Infrastructure {
 protected:
  /// Clicks the bar's button until no problem is left, and answers each question at random.
  void follow_fixes() {
    constexpr int kMaxClicks = 30;
    const Problems& list = window().workspace().design.problems;
    for (int clicks = 0; !list.diagnostics().empty() || !document().validated_topology();
         ++clicks) {
      const std::string before = document().text();
      ASSERT_LT(clicks, kMaxClicks) << problems() << before;
      click("next-step");
      if (auto* const menu = qobject_cast<QMenu*>(QApplication::activePopupWidget())) {
        QList<QAction*> answers = menu->actions();
        if (const QMenu* const more = menu->findChild<QMenu*>()) answers << more->actions();
        const auto is_removal = [](const QAction* a) { return a->text().startsWith("Remove"); };
        answers.removeIf([](const QAction* a) { return a->isSeparator() || a->menu() != nullptr; });
        if (answers.size() > 1) answers.removeIf(is_removal);
        menu->hide();
        answers[static_cast<qsizetype>(random_() % static_cast<unsigned>(answers.size()))]
            ->trigger();
        menu->close();
        ++question_count_;
      }
      wait_until_idle();
      ASSERT_NE(document().text(), before) << "no way forward: " << problems() << before;
    }
  }

  std::mt19937 random_;
  int question_count_ = 0;
};

TEST_F(FollowedFixes, EachProblemHasAWayForwardAndNoPartIsLeftWithoutEffect) {
  const QStringList kinds{"part:web-servers",
                          "part:database-pair",
                          "part:load-balancer-pair",
                          "part:internet-lines",
                          "part:firewall-pair",
                          "part:vm-cluster",
                          "part:nas",
                          "part:nightly-backup",
                          "ups",
                          "rack",
                          "node",
                          "switch",
                          "firewall",
                          "internet",
                          "router",
                          "storage",
                          "client"};
  const unsigned design_count = qEnvironmentVariableIsSet("NINES_LONG") ? 200 : 20;
  for (unsigned seed = 1; seed <= design_count; ++seed) {
    random_.seed(seed);
    window().files().new_document();
    QStringList dropped;
    for (int count = 0; count < 6; ++count) {
      dropped << kinds[static_cast<qsizetype>(random_() % static_cast<unsigned>(kinds.size()))];
      SCOPED_TRACE(testing::Message() << "seed " << seed << ": " << to_utf8(dropped.join(", ")));
      drop_from_palette(dropped.back(), {-2000, -2000});
      wait_until_idle();
      if (count == 5 || random_() % 2 == 0) follow_fixes();
    }
    for (std::size_t c = 0; document().validated_topology() && c < topology().components.size();
         ++c) {
      const TopologyComponent& part = topology().components[c];
      if (!part.is_network_node() || part.has_network_role(NetworkRole::client)) continue;
      EXPECT_TRUE(serves_a_backup(topology(), c) || can_decide_a_service(topology(), c, random_))
          << "seed " << seed << ": " << part.name << "\n"
          << document().text();
    }
  }
  std::printf("%u designs, %d questions\n", design_count, question_count_);
  EXPECT_GT(question_count_, 40);
}

}  // namespace
}  // namespace nines::gui::test::infrastructure_test
