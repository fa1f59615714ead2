// GUI benchmark: nines_gui_bench [FRAMES]. Prints the time to load, lay out and paint 10, 100 and
// 1,000 components. Then prints the median and 95th percentile of the frame time while a canvas
// with 500 components is panned during a simulation: first a network of racks, then a cluster with
// pods, replicas and shards, and of the frames of Break it. Last, prints the longest stall of the
// event loop in each of several interactions, as a ratio to the limit of 50 ms, and how soon the
// live figures and the order of a plan follow an edit. nines_gui_bench STORE… prints the time to
// open and chart each store, as a ratio to 2 s.
#include <algorithm>
#include <cstdio>
#include <cstdlib>
#include <fstream>
#include <utility>
#include <vector>

#include <QApplication>
#include <QElapsedTimer>
#include <QScrollBar>
#include <QTemporaryDir>
#include <QTest>

#include "gui/window/main_window.hpp"
#include "tests/bench/rack_network.hpp"
#include "tests/gui/live/shop.hpp"
#include "tests/gui/run_settings.hpp"

namespace nines::gui {
namespace {

/// Measures the longest time between two iterations of the Qt event loop.
class EventLoopStallMeter final : public QObject {
 public:
  EventLoopStallMeter() {
    since_last_tick_.start();
    startTimer(1);
  }
  /// Prints the longest stall since the previous call.
  void report(const char* interaction) {
    constexpr double kLimit_ms = 50.0;
    const auto stall_ms = static_cast<double>(std::exchange(longest_stall_ms_, 0));
    std::printf("longest stall, %s: %.0f ms, %.2f of the limit\n", interaction, stall_ms,
                stall_ms / kLimit_ms);
  }

 protected:
  void timerEvent(QTimerEvent*) override {
    longest_stall_ms_ = std::max(longest_stall_ms_, since_last_tick_.restart());
  }

 private:
  QElapsedTimer since_last_tick_;
  qint64 longest_stall_ms_ = 0;
};

bool stop_simulation(MainWindow& window) {
  window.results_page().job().stop_with_partial_result();
  return QTest::qWaitFor(
      [&] { return window.results_page().job().state() == SimulationJob::State::idle; }, 120'000);
}

/// Returns 500 components: a client, 300 pods on 60 workers, 19 brokers with 38 shards, and 40
/// databases of three replicas each.
QString cluster_yaml() {
  QString components =
      "nines: 1\ntypes: {server: {failures: {crash: {mttf: 1y, mttr: 1h}}}}\n"
      "components:\n  users: {kind: client}\n  worker-[1..60]: {kind: node, type: server}\n"
      "  pod-[1..300]: {kind: node, type: server, runs_on: {hosts: worker-*, start: 20s}}\n"
      "  broker-[1..19]: {kind: node, type: server}\n";
  QString groups =
      "groups:\n  app: {policy: active_active, members: pod-*, min_healthy: 200}\n"
      "  topic: {policy: primary_replica, members: broker-*, shards: 38, replicas: 3, "
      "replication: {mode: synchronous}}\n";
  QString services = "services:\n  shop: {from: users, through: [app, topic, db0]}\n";
  for (int d = 0; d < 40; ++d) {
    components += QStringLiteral("  db%1-[1..3]: {kind: node, type: server}\n").arg(d);
    groups += QStringLiteral(
                  "  db%1: {policy: primary_replica, members: db%1-*, failover: 30s, "
                  "detection: perfect, replication: {lag: 1s}}\n")
                  .arg(d);
    if (d > 0) services += QStringLiteral("  store%1: {from: users, through: db%1}\n").arg(d);
  }
  return components + groups + services;
}

void print_frame_times(std::vector<double> times_ms) {
  std::sort(times_ms.begin(), times_ms.end());
  std::printf("median %.1f ms, one in 20 above %.1f ms\n", times_ms[times_ms.size() / 2],
              times_ms[times_ms.size() * 19 / 20]);
}

/// Pans the open topology at three zoom levels during a simulation. Returns false if a step failed.
bool report_panning(MainWindow& window, int frames) {
  std::printf("%zu components drawn\n", window.scene().component_items().size());
  CanvasView& view = window.canvas();
  bool is_ok = window.document().validated_topology() != nullptr;
  for (const double zoom : {0.0, 0.5, 1.0}) {
    view.zoom_to_whole_diagram();
    if (zoom > 0) view.zoom_by(zoom / view.transform().m11());
    nines::gui::test::start_runs(window.results_page(), 2'000'000'000);
    QTest::qWait(500);
    std::vector<double> frame_times_ms;
    for (int i = 0; i < frames; ++i) {
      const int scroll_step = i % 40 < 20 ? 17 : -17;
      QElapsedTimer timer;
      timer.start();
      view.horizontalScrollBar()->setValue(view.horizontalScrollBar()->value() + scroll_step);
      view.verticalScrollBar()->setValue(view.verticalScrollBar()->value() + scroll_step / 2);
      view.viewport()->repaint();
      frame_times_ms.push_back(1e-6 * static_cast<double>(timer.nsecsElapsed()));
      QTest::qWait(2);
    }
    const bool running = window.results_page().job().state() == SimulationJob::State::running;
    if (!stop_simulation(window)) is_ok = false;
    std::printf("zoom %.2f%s: ", view.transform().m11(), running ? "" : " (no run going on)");
    print_frame_times(std::move(frame_times_ms));
    if (!running) is_ok = false;
  }
  return is_ok;
}

/// Plays Break it at 60 frames a second, and fails or repairs `part` every ten seconds. A frame
/// includes all that the window repaints. Returns false if Break it did not start.
bool report_break_it(MainWindow& window, int frames, const char* part, double limit_ms) {
  constexpr int kFramesPerClick = 600;
  BreakIt& run = window.break_it();
  if (!run.begin()) return false;
  run.pause();
  QTest::qWait(100);
  std::vector<double> frame_times_ms;
  for (int i = 0; i < 10 * frames; ++i) {
    QElapsedTimer timer;
    timer.start();
    if (i % kFramesPerClick == 0) i / kFramesPerClick % 2 == 0 ? run.fail(part) : run.repair(part);
    run.advance(1.0 / 60);
    for (int round = 0; round < 2; ++round) QApplication::processEvents();  // update, then paint
    frame_times_ms.push_back(1e-6 * static_cast<double>(timer.nsecsElapsed()));
  }
  run.end();
  std::printf("Break it, %zu components, limit %.0f ms: longest %.0f ms, ",
              window.scene().component_items().size(), limit_ms, std::ranges::max(frame_times_ms));
  print_frame_times(std::move(frame_times_ms));
  return true;
}

/// Uses a topology of 500 components as a user would. Returns false if a step failed.
bool report_event_loop_stalls(MainWindow& window, const QString& path) {
  std::ofstream(path.toStdString()) << nines::test::rack_network_yaml(500);
  window.files().new_document();
  EventLoopStallMeter meter;
  if (!window.open(path) || !window.document().validated_topology()) return false;
  QTest::qWait(100);
  meter.report("opening");
  nines::gui::test::start_runs(window.results_page(), 100'000);
  QScrollBar& scroll_bar = *window.canvas().horizontalScrollBar();
  for (int i = 0; i < 40; ++i) {
    scroll_bar.setValue(scroll_bar.value() + 20);
    QTest::qWait(20);
  }
  meter.report("panning");
  window.show_page(Page::results);
  QTest::qWait(700);
  meter.report("results");
  window.show_page(Page::design);
  window.scene().select({"s1-1"});
  QTest::qWait(50);
  meter.report("selecting");
  for (const char key : {'#', ' ', 'a'}) {
    QTest::keyClick(&window.editor(), key);
    QTest::qWait(20);
  }
  meter.report("typing");
  if (!stop_simulation(window)) return false;
  window.break_it().begin();
  window.break_it().fail("s1-1");
  QTest::qWait(600);
  window.break_it().end();
  meter.report("Break it");
  return true;
}

/// Makes edits, and prints the longest wait until `is_shown`, and the longest stall meanwhile.
bool report_answers(const char* what, double limit_ms, const std::function<void(int)>& edit,
                    const std::function<bool()>& is_shown) {
  QTest::qWait(300);
  EventLoopStallMeter meter;
  qint64 longest_ms = 0;
  for (int i = 0; i < 5; ++i) {
    QElapsedTimer timer;
    timer.start();
    edit(i);
    while (!is_shown() && timer.elapsed() < 120'000) QTest::qWait(1);
    longest_ms = std::max(longest_ms, timer.elapsed());
    QTest::qWait(700 * i);  // the next edit interrupts another step of the work
  }
  std::printf("%s: after at most %lld ms, %.2f of the limit\n", what, longest_ms,
              static_cast<double>(longest_ms) / limit_ms);
  meter.report(what);
  return is_shown();
}

bool report_live_answers(MainWindow& window) {
  window.action("live")->trigger();
  Document& document = window.document();
  const auto set = [&](const KeyPath& path, const char* unit) {
    return [&document, path, unit](int i) {
      document.apply_edit("Edit", [&](EditableDocument& edit) {
        return edit.set(path, std::to_string(3 + i) + unit);
      });
    };
  };
  const auto has_figures = [&] {
    return window.workspace().live_strip.current_figures() != nullptr;
  };
  window.show_page(Page::design);
  document.open_text_as_unmodified(test::kShopVersions.back(), "shop.yaml");
  bool is_ok = report_answers("figures of the shop", 500, set({"groups", "db", "failover"}, "s"),
                              has_figures);
  document.open_text_as_unmodified(QString::fromStdString(nines::test::rack_network_yaml(500)),
                                   "large.yaml");
  is_ok = report_answers("figures of 500 components", 500, set({"objectives", "rto"}, "h"),
                         has_figures) &&
          is_ok;
  window.open_library_topology("extend-cluster");
  window.show_page(Page::plan);
  return report_answers("order", 200, set({"costs", "lifetime"}, "y"),
                        [&] { return !window.plan_page().planner().is_outdated(); }) &&
         is_ok;
}

bool report_store_opening(MainWindow& window, const QString& path) {
  QElapsedTimer timer;
  timer.start();
  window.open(path);
  const StudiesPage& page = window.workspace().studies;
  if (!QTest::qWaitFor([&] { return !page.job().is_running(); }, 120'000) || !page.job().results())
    return false;
  window.repaint();
  std::printf("%s: %zu designs, %zu charted, after %.2f of 2 s\n", qPrintable(path),
              page.job().results()->statuses.size(), page.shown_chart().points.size(),
              static_cast<double>(timer.elapsed()) / 2000);
  return true;
}

}  // namespace
}  // namespace nines::gui

int main(int argc, char** argv) {
  using namespace nines;
  using namespace nines::gui;
  if (qEnvironmentVariableIsEmpty("QT_QPA_PLATFORM")) qputenv("QT_QPA_PLATFORM", "offscreen");
  QApplication app(argc, argv);
  const int frames = argc > 1 ? std::atoi(argv[1]) : 300;
  QTemporaryDir folder;
  MainWindow window(folder.path());
  window.files().ask_about_changes = [] { return SaveChoice::discard; };
  window.action("live")->trigger();  // until it is measured
  window.resize(1600, 1000);
  window.show();
  if (frames == 0) {
    const auto opens = [&](const char* path) { return report_store_opening(window, path); };
    return std::all_of(argv + 1, argv + argc, opens) ? 0 : 1;
  }
  for (const int component_count : {10, 100, 1000}) {
    QElapsedTimer timer;
    timer.start();
    component_count == 10
        ? void(window.open_library_topology("web-shop"))
        : window.document().open_text_as_unmodified(
              QString::fromStdString(nines::test::rack_network_yaml(component_count)),
              "large.yaml");
    window.canvas().viewport()->repaint();
    std::printf("%zu parts on the screen after %lld ms\n", window.scene().component_items().size(),
                static_cast<long long>(timer.elapsed()));
  }
  window.document().open_text_as_modified(
      QString::fromStdString(nines::test::rack_network_yaml(500)), {}, "large.yaml");
  bool is_ok = report_break_it(window, frames, "s1-1", 33);
  // Expand all collapsed stacks, so that every component is drawn. The dots then stand still.
  for (const char* key : {"domain:rack*", "web"}) window.scene().toggle_expanded(key);
  is_ok = report_panning(window, frames) && report_break_it(window, frames, "s1-1", 33) && is_ok;
  window.document().open_text_as_modified(cluster_yaml(), {}, "cluster.yaml");
  window.scene().toggle_expanded("app");
  is_ok =
      report_panning(window, frames) && report_break_it(window, frames, "worker-1", 33) && is_ok;
  window.document().open_text_as_modified(gui::test::kShopVersions.back(), {}, "shop.yaml");
  is_ok = report_break_it(window, frames, "db-1", 16) && is_ok;
  is_ok = report_event_loop_stalls(window, folder.filePath("large.yaml")) && is_ok;
  return report_live_answers(window) && is_ok ? 0 : 1;
}
