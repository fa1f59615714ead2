// Tests replication and placement in the window: labels, selection, playback and the report's SVG.
#include <QFontMetricsF>
#include <QListWidget>

#include "gui/style/formatting.hpp"
#include "studies/report/diagram/diagram_state.hpp"
#include "studies/report/diagram/diagram_text.hpp"
#include "studies/report/diagram/topology_svg.hpp"
#include "tests/gui/run_settings.hpp"
#include "tests/gui/window.hpp"
#include "tests/topologies/layout/unusual_topologies.hpp"

namespace nines::gui::test::replication_drawing_test {
namespace {

constexpr const char* kAsynchronousPair = R"(nines: 1
components:
  users: {kind: client}
  db-1: {kind: node, domain: rack, failures: {crash: {mttf: 100y, mttr: 1h}}}
  db-2: {kind: node, failures: {crash: {mttf: 100y, mttr: 1h}}}
domains: {rack: {failures: {power: {mttf: 100y, mttr: 1h}}}}
groups:
  db: {policy: primary_replica, members: db-*, detection: perfect, failover: 10s,
       replication: {lag: 2s}}
services: {shop: {from: users, through: db, workload: {writes: 10/s}}}
)";

class ReplicationDrawing : public MainWindowTest {
 protected:
  ComponentItem& item(const QString& name) { return *window().scene().component_items().at(name); }
  EdgeItem& arrow(const QString& name) {
    const auto found = window().scene().edges().find(name);
    if (found == window().scene().edges().end()) throw std::runtime_error("no " + to_utf8(name));
    return *found->second;
  }
  bool is_inside(const QString& guest, const QString& host) {
    return item(host).box().contains(
        item(guest).box().translated(item(guest).pos() - item(host).pos()));
  }
  void fail_and_wait(const QString& name) {
    EXPECT_TRUE(window().break_it().begin());
    window().break_it().fail(name);
    window().break_it().skip_to_end_of_effects();
  }
};

TEST_F(ReplicationDrawing, SelectsAStreamByAClickOnItsLabel) {
  window().open_library_topology("two-data-centres");
  QTest::qWait(1);
  EXPECT_EQ(item("near-1").role().text, "primary");
  for (const auto& [name, label] :
       {std::pair{"db→near-2", "sync"}, {"to-far-2", "async, 200 ms"}}) {
    EXPECT_EQ(arrow(name).stream_label(), label);
    const QPointF centre = to_qrect(arrow(name).stream_arrow().label).center();
    QTest::mouseClick(window().canvas().viewport(), Qt::LeftButton, {},
                      window().canvas().mapFromScene(centre));
    EXPECT_EQ(window().scene().selected_names(), QStringList{name});
  }
}

TEST_F(ReplicationDrawing, FollowsAnEditOfTheLag) {
  document().set_text_from_editor(kAsynchronousPair);
  EXPECT_EQ(arrow("db→db-2").stream_label(), "async, 2 s");
  document().set_text_from_editor(
      QString(kAsynchronousPair).replace("lag: 2s", "lag: 5s").toStdString());
  EXPECT_EQ(arrow("db→db-2").stream_label(), "async, 5 s");
}

TEST_F(ReplicationDrawing, TurnsTheArrowAtAFailoverAndCountsLostWritesOnTheOldPrimary) {
  document().set_text_from_editor(kAsynchronousPair);
  BreakIt& panel = window().break_it();
  ASSERT_TRUE(panel.begin());
  const double start_s = panel.playback().now_s();
  EXPECT_EQ(arrow("db→db-2").mark().caption, "20 writes behind");
  const Polyline before = arrow("db→db-2").stream_arrow().route;
  panel.fail("domain:rack");
  EXPECT_EQ(item("db-1").mark().caption, "no power");
  panel.seek(start_s + 30);
  EXPECT_EQ(arrow("db→db-1").stream_arrow().route, Polyline(before.rbegin(), before.rend()));
  EXPECT_EQ(window().scene().edges().size(), 1U);
  EXPECT_EQ(item("db-2").role().text, "primary");
  EXPECT_EQ(item("db-1").role().text, "replica");
  EXPECT_NEAR(item("db-1").lost_writes(), 20.0, 0.01);
  EXPECT_EQ(item("db-2").lost_writes(), 0.0);
  panel.seek(start_s - 1);
  EXPECT_EQ(item("db-1").lost_writes(), 0.0);
  panel.seek(start_s + 30);
  panel.end();
  EXPECT_EQ(arrow("db→db-2").stream_arrow().route, before);
  EXPECT_EQ(item("db-1").role().text, "primary");
  EXPECT_EQ(item("db-1").lost_writes(), 0.0);
}

TEST_F(ReplicationDrawing, MovesThePodOfAFailedWorker) {
  window().open_library_topology("kubernetes-deployment");
  EXPECT_TRUE(is_inside("pod-1", "worker-1"));
  fail_and_wait("worker-1");
  EXPECT_TRUE(is_inside("pod-1", "worker-2") || is_inside("pod-1", "worker-3"));
  window().break_it().end();
  EXPECT_TRUE(is_inside("pod-1", "worker-1"));
}

TEST_F(ReplicationDrawing, MovesTheShardPrimariesOffAFailedBroker) {
  window().open_library_topology("kafka-topic");
  const auto primary_count = [&] {
    return std::ranges::count(item("broker-1").painted_chips(), Chip::Kind::primary_copy,
                              &PaintedChip::kind);
  };
  EXPECT_EQ(primary_count(), 2);
  fail_and_wait("broker-1");
  EXPECT_EQ(primary_count(), 0);
}

TEST_F(ReplicationDrawing, StreamsFollowAComponentThatIsMovedByHand) {
  document().set_text_from_editor(std::string(kAsynchronousPair) +
                                  "layout: {users: [0, -200], db-1: [0, 0], db-2: [300, 0]}\n");
  item("db-2").setPos(0, 300);
  EXPECT_EQ(arrow("db→db-2").stream_arrow().route.back(), (Point{0, 300 - kCardHeight / 2}));
}

TEST_F(ReplicationDrawing, ReportShowsTheSameStreamsInBothLanguages) {
  window().open_library_topology("two-data-centres");
  start_runs(window().results_page(), 16);
  wait_until_idle();
  const auto svg = [&](report::Language language) {
    return to_qstring(
        report::topology_svg(window().results_page().snapshot().report(), language, 0));
  };
  EXPECT_EQ(svg(report::Language::english).count(">async, 200 ms<"), 2);
  EXPECT_EQ(svg(report::Language::english).count(">primary<"), 1);
  EXPECT_EQ(svg(report::Language::korean).count(">동기<"), 1);
}

/// Also checks that no label or line of the key is cut short.
TEST_F(ReplicationDrawing, StartsInTheStateOfTheSimulationForEveryExample) {
  std::map<std::string, LazilyCompiledTopologyPtr> topologies;
  for (const std::string& name : library_topology_names())
    topologies[name] = load_topology_file(library_topology_path(name)).topology;
  for (const auto& [name, yaml] : nines::test::unusual_topologies())
    topologies[name] = load_topology(name, yaml, {}).topology;
  const QFontMetricsF metrics(unscaled_font(FontSize::caption));
  for (const auto& [name, topology] : topologies) {
    SCOPED_TRACE(name);
    ASSERT_TRUE(topology);
    const TableLayout layout =
        compute_table_layout(*topology, {}, report::starting_diagram_state(*topology));
    Playback playback(*topology, 1, 0, 1.0);
    playback.seek(0.0);
    const DiagramState simulated = report::diagram_state(*topology, playback.view());
    EXPECT_EQ(layout.state.host_by_component, simulated.host_by_component);
    EXPECT_EQ(member_roles(*topology, layout.replicated_groups, layout.state),
              member_roles(*topology, layout.replicated_groups, simulated));
    for (const report::Language language : {report::Language::english, report::Language::korean}) {
      const report::Localiser i18n(language);
      const auto expect_fits = [&](const std::string& text, const Box& box) {
        EXPECT_LE(metrics.horizontalAdvance(to_qstring(text)), box.width) << text;
      };
      for (const StreamArrow& stream : layout.streams) {
        if (!stream.route.empty())
          expect_fits(report::stream_label_text(stream.stream.label, i18n), stream.label);
      }
      for (const KeyEntry& entry : layout.key) {
        for (const std::string& line : report::key_lines(*topology, entry, i18n))
          expect_fits(line, entry.text_box);
      }
    }
  }
}

}  // namespace
}  // namespace nines::gui::test::replication_drawing_test
