// Playback: the same run as everywhere, forwards and backwards, with faults by hand.
#include <gtest/gtest.h>

#include "studies/playback/playback.hpp"
#include "tests/support.hpp"

namespace nines::playback_test {
namespace {

constexpr double kDay_s = 86400.0;

Topology of_library(const std::string& name) {
  Loaded loaded = load_topology_file(library_path(name));
  if (!loaded.topology) throw std::invalid_argument(render(loaded.diagnostics, loaded.source));
  return *loaded.topology;
}

std::size_t component_called(const Topology& topology, const std::string& name) {
  for (std::size_t c = 0; c < topology.components.size(); ++c) {
    if (topology.components[c].name == name) return c;
  }
  ADD_FAILURE() << "no component is called " << name;
  return 0;
}

struct Told {
  double t_s;
  std::string event, name, detail;
  bool operator==(const Told&) const = default;
};

std::vector<Told> told(const std::vector<StoryLine>& story) {
  std::vector<Told> out;
  for (const StoryLine& line : story) out.push_back({line.t_s, line.event, line.name, line.detail});
  return out;
}

TEST(Playback, IsTheRunThatTraceTells) {
  for (const char* name : {"web-shop", "postgresql-patroni", "etcd-three", "split-brain"}) {
    const Topology topology = of_library(name);
    const auto system = compile(topology);
    std::vector<StoryLine> story;
    StoryTeller teller(*system, [&](const StoryLine& line) { story.push_back(line); });
    Simulator simulator(*system->model, {7}, {&teller}, &teller);
    simulator.begin(3);
    while (simulator.step(730 * kDay_s)) {
    }
    Playback playback(topology, 7, 3, 730 * kDay_s);
    while (playback.step()) {
    }
    EXPECT_FALSE(story.empty()) << name;
    EXPECT_EQ(told(playback.story()), told(story)) << name;
  }
}

TEST(Playback, StepsBackToTheSameStateBitForBit) {
  for (const std::string& name : library_names()) {
    Playback playback(of_library(name), 1, 0, 30 * kDay_s);
    std::vector<State> states{playback.state()};
    std::vector<std::size_t> lines{playback.story().size()};
    while (states.size() < 150 && playback.step()) {
      states.push_back(playback.state());
      lines.push_back(playback.story().size());
    }
    const std::vector<Told> whole = told(playback.story());
    if (playback.now_s() == playback.horizon_s()) playback.back();
    for (std::size_t i = states.size() - 1; i-- > 0;) {
      ASSERT_TRUE(playback.back());
      ASSERT_EQ(playback.position(), i);
      ASSERT_TRUE(playback.state() == states[i]) << name << ", event " << i;
      ASSERT_EQ(playback.story().size(), lines[i]) << name << ", event " << i;
    }
    EXPECT_FALSE(playback.back());
    for (std::size_t i = 1; i < states.size(); ++i) {
      ASSERT_TRUE(playback.step());
      ASSERT_TRUE(playback.state() == states[i]) << name << ", event " << i;
    }
    EXPECT_EQ(told(playback.story()), whole) << name;
  }
}

const char* const kPair = R"(
nines: 1
components:
  users: {kind: client}
  a: {kind: node, failures: {crash: {mttf: 30d, mttr: 1h}}}
  b: {kind: node, failures: {crash: {mttf: 30d, mttr: 1h}}}
groups:
  pair:
    policy: active_standby
    members: [a, b]
    detection: {heartbeat: {interval: 1s, misses: 3}}
    takeover: 10s
services:
  app: {from: users, through: [pair]}
)";

TEST(Playback, ShowsDetectionAndTakeoverOfWhoIsKilled) {
  const Topology topology = test::topology_of(kPair);
  Playback playback(topology, 1, 0, 365 * kDay_s);
  playback.seek(3600.0);
  ASSERT_TRUE(playback.fails_by_hand(component_called(topology, "a")));
  EXPECT_EQ(playback.view().components[component_called(topology, "a")], Standing::failed);
  EXPECT_FALSE(playback.view().services[0].available);
  EXPECT_FALSE(playback.view().groups[0].members[1].serves);
  while (!playback.view().services[0].available) ASSERT_TRUE(playback.step());
  EXPECT_TRUE(playback.view().groups[0].members[1].serves);
  EXPECT_GT(playback.now_s(), 3600.0 + 10.0);
  EXPECT_LT(playback.now_s(), 3600.0 + 10.0 + 4.0);
  // Nobody repairs what was failed by hand, until a person does.
  EXPECT_EQ(playback.view().components[component_called(topology, "a")], Standing::failed);
  ASSERT_TRUE(playback.mend_all(component_called(topology, "a")));
  EXPECT_EQ(playback.view().components[component_called(topology, "a")], Standing::up);
}

TEST(Playback, LooksAheadAndStaysWhereItIs) {
  const Topology topology = test::topology_of(kPair);
  Playback playback(topology, 1, 0, 365 * kDay_s);
  playback.seek(3600.0);
  ASSERT_TRUE(playback.fails_by_hand(component_called(topology, "a")));
  const State before = playback.state();
  EXPECT_EQ(playback.next_told_s(3601.0), std::nullopt);
  const std::optional<double> next_s = playback.next_told_s(7200.0);
  ASSERT_TRUE(next_s);
  EXPECT_EQ(playback.now_s(), 3600.0);
  EXPECT_EQ(playback.recorded_s(), 3600.0);
  EXPECT_TRUE(playback.state() == before);
  while (playback.now_s() <= 3600.0) ASSERT_TRUE(playback.step_told());
  EXPECT_EQ(playback.now_s(), *next_s);
}

TEST(Playback, LeavesTheLuckOfOthersAsItWas) {
  const Topology topology = test::topology_of(kPair);
  const auto failures_of_b = [&](bool fail_a) {
    Playback playback(topology, 5, 2, 365 * kDay_s);
    playback.seek(kDay_s);
    if (fail_a) {
      playback.fails_by_hand(component_called(topology, "a"));
      playback.seek(kDay_s + 7200);
      playback.mend_all(component_called(topology, "a"));
    }
    playback.seek(365 * kDay_s);
    std::vector<double> times;
    for (const StoryLine& line : playback.story()) {
      if (line.event == "fails" && line.name == "b") times.push_back(line.t_s);
    }
    return times;
  };
  EXPECT_FALSE(failures_of_b(false).empty());
  EXPECT_EQ(failures_of_b(true), failures_of_b(false));
}

TEST(Playback, GoesOverFaultsByHandAgainAndForgetsThemForAnotherFuture) {
  const Topology topology = test::topology_of(kPair);
  const std::size_t a = component_called(topology, "a");
  Playback playback(topology, 1, 0, 365 * kDay_s);
  playback.seek(1000.0);
  playback.fails_by_hand(a);
  playback.seek(2000.0);
  const State later = playback.state();
  playback.seek(500.0);
  EXPECT_EQ(playback.view().components[a], Standing::up);
  EXPECT_EQ(playback.recorded_s() >= 1000.0, true);
  playback.seek(2000.0);
  EXPECT_TRUE(playback.state() == later);
  playback.seek(500.0);
  playback.fails_by_hand(component_called(topology, "b"));
  playback.seek(2000.0);
  EXPECT_EQ(playback.view().components[a], Standing::up);
}

/// Repaired while the feed is away: it restarts when there is power, and nobody says so before.
TEST(Playback, NothingRestartsWithoutPower) {
  const Topology topology = nines::test::topology_of(
      "nines: 1\ndomains: {feed: {}}\ncomponents:\n  users: {kind: client}\n"
      "  n: {kind: node, domain: feed, restart: 30s}\n"
      "groups: {g: {policy: active_active, members: n}}\n"
      "services: {s: {from: users, through: g}}\nfaults:\n"
      "  - {at: 100s, component: 'domain:feed', for: 1000s}\n"
      "  - {at: 200s, component: n, for: 100s}\n");
  Playback playback(topology, 1, 0, 3600);
  playback.seek(310.0);
  EXPECT_EQ(playback.view().components[component_called(topology, "n")], Standing::masked);
  while (playback.step()) {
  }
  std::vector<double> restarted_s;
  for (const StoryLine& line : playback.story()) {
    EXPECT_NE(line.pattern, "{} is repaired ({}) and restarts");
    if (line.event == "restarted") restarted_s.push_back(line.t_s);
  }
  EXPECT_EQ(restarted_s, std::vector<double>{1130.0});
}

/// A role is taken from whoever had it last, however long ago another has failed; and where there
/// is no fencing nobody is switched off.
TEST(Playback, TellsOnlyWhatFollowsFromWhat) {
  const auto sentences = [](const std::string& text, double until_s) {
    Playback playback(nines::test::topology_of(text), 1, 0, until_s);
    while (playback.step()) {
    }
    return playback.story();
  };
  const std::string group = "groups: {g: {policy: quorum, members: n-*}}\n";
  const auto etcd = sentences(
      "nines: 1\ncomponents:\n  users: {kind: client}\n  n-[1..3]: {kind: node}\n" + group +
          "services: {s: {from: users, through: g}}\nfaults:\n"
          "  - {at: 1min, component: n-1, for: 300d}\n  - {at: 100d, component: n-2, for: 1min}\n"
          "  - {at: 110d, component: n-3, for: 1min}\n",
      120 * kDay_s);
  std::size_t taken = 0;
  for (const StoryLine& line : etcd) {
    if (line.pattern.find("failed") == std::string::npos || line.event == "fails") continue;
    for (const StoryLine::Argument& a : line.arguments) {
      if (!a.span_s) continue;
      ++taken;
      EXPECT_LT(*a.span_s, 70.0) << line.pattern;
    }
  }
  EXPECT_GE(taken, 1U);
  const auto cut = sentences(
      "nines: 1\ncomponents:\n  users: {kind: client}\n  sw-[1..2]: {kind: switch}\n"
      "  n-[1..2]: {kind: node}\nlinks:\n  u-1: {between: [users, sw-1]}\n"
      "  u-2: {between: [users, sw-2]}\n  trunk: {between: [sw-1, sw-2]}\n"
      "  l-1: {between: [sw-1, n-1]}\n  l-2: {between: [sw-2, n-2]}\n"
      "groups: {g: {policy: active_standby, members: n-*, detection: heartbeat, takeover: 15s}}\n"
      "services: {s: {from: users, through: g}}\nfaults:\n"
      "  - {at: 1min, component: trunk, for: 1d}\n"
      "  - {at: 1h, component: n-2, effect: silent, for: 1h}\n"
      "  - {at: 3h, component: n-1, effect: silent, for: 1h}\n",
      2 * kDay_s);
  EXPECT_GT(cut.size(), 8U);
  for (const StoryLine& line : cut) EXPECT_NE(line.pattern, "{} is switched off by {}");
}

TEST(Playback, TrafficTakesTheWayThatIsLeft) {
  const Topology topology = test::topology_of(R"(
nines: 1
components:
  users: {kind: client}
  s1: {kind: switch}
  s2: {kind: switch}
  web: {kind: node}
links:
  u1: {between: [users, s1]}
  u2: {between: [users, s2]}
  w1: {between: [s1, web]}
  w2: {between: [s2, web]}
groups: {g: {policy: active_active, members: [web]}}
services: {app: {from: users, through: [g], workload: {reads: 8/s}}}
)");
  Playback playback(topology, 1, 0, kDay_s);
  const auto over = [&](const char* link) {
    return playback.view().traffic_per_s[component_called(topology, link)];
  };
  EXPECT_EQ(over("u1") + over("u2"), 8.0);
  ASSERT_TRUE(playback.fails_by_hand(component_called(topology, "w1")));
  EXPECT_EQ(over("u1"), 0.0);
  EXPECT_EQ(over("w2"), 8.0);
  ASSERT_TRUE(playback.fails_by_hand(component_called(topology, "w2")));
  EXPECT_EQ(over("w2"), 0.0);
  EXPECT_FALSE(playback.view().services[0].available);
}

TEST(Playback, ShowsWhatAStreamHasUnderWay) {
  // 20 writes a second, 300 ms behind: six, also long after the last event.
  Playback playback(of_library("two-sites-asynchronous"), 1, 0, 30 * kDay_s);
  const auto backlog = [&] { return playback.view().groups[0].members[1].backlog; };
  playback.seek(600.0);
  EXPECT_NEAR(backlog(), 6.0, 1e-6);
  const Topology& topology = playback.topology();
  ASSERT_TRUE(playback.fails_by_hand(component_called(topology, "db-2")));
  playback.seek(660.0);
  EXPECT_GT(backlog(), 1000.0);  // what it misses while it is away, and no more than that
  EXPECT_LT(backlog(), 20.0 * 60.0 + 7.0);
}

TEST(Playback, ShowsWhatWasWrittenSinceTheLastSnapshot) {
  const Topology topology = test::topology_of(R"(nines: 1
components: {users: {kind: client}, "db-[1..2]": {kind: node, failures: {f: {mttf: 9y, mttr: 1h}}}}
groups: {db: {policy: primary_replica, members: db-*, replication: {mode: periodic, every: 1h}}}
services: {app: {from: users, through: db, workload: {writes: 2/s}}}
)");
  Playback playback(topology, 1, 0, kDay_s);
  const auto backlog_at = [&](double t_s) {
    playback.seek(t_s);
    return playback.view().groups[0].members[1].backlog;
  };
  EXPECT_NEAR(backlog_at(600.0), 1200.0, 1e-6);
  EXPECT_NEAR(backlog_at(3600.0 + 60.0), 120.0, 1e-6);
}

/// Something that can be repaired is, though another repair of the same part has to wait.
TEST(Playback, MendsWhatItCanThoughSomethingElseWaits) {
  const Topology topology = test::topology_of(
      "nines: 1\ncomponents:\n  users: {kind: client}\n"
      "  a: {kind: node, failures: {first: {mttf: 900y, mttr: 1h, repair_starts: {needs: b}}, "
      "second: {mttf: 900y, mttr: 1h}}}\n"
      "  b: {kind: node, failures: {crash: {mttf: 900y, mttr: 1h}}}\n"
      "groups: {pair: {policy: active_active, members: [a, b]}}\n"
      "services: {app: {from: users, through: pair}}\n");
  const std::size_t a = component_called(topology, "a");
  Playback playback(topology, 1, 0, 365 * kDay_s);
  playback.seek(1000.0);
  ASSERT_TRUE(playback.fails_by_hand(component_called(topology, "b")));
  ASSERT_TRUE(playback.fail(a, 0));  // waits for b
  ASSERT_TRUE(playback.fail(a, 1));
  EXPECT_FALSE(playback.mend_all(a));
  EXPECT_TRUE(playback.fail(a, 1));  // it had been mended, so it can fail again
}

/// A group may lose writes at two places in one event. Here each loss is told twice.
TEST(Story, AddsUpWhatAGroupLosesInOneEvent) {
  const Topology topology = test::topology_of(
      "nines: 1\ncomponents:\n  users: {kind: client}\n  db-[1..2]: {kind: node}\n"
      "groups:\n  data: {policy: primary_replica, members: db-*, replication: {lag: 9s}, "
      "detection: perfect, takeover: 0s}\n"
      "services: {s: {from: users, through: data, workload: {writes: 10/s}}}\n"
      "faults: [{at: 1d, component: db-1, for: 1h}]\n");
  const auto system = compile(topology);
  std::vector<StoryLine> lost;
  StoryTeller teller(*system, [&](const StoryLine& line) {
    if (line.event == "writes_lost") lost.push_back(line);
  });
  Simulator simulator(*system->model, {1}, {&teller, &teller}, &teller);
  simulator.begin(0);
  while (simulator.step(2 * kDay_s)) {
  }
  EXPECT_EQ(told(lost), (std::vector<Told>{{kDay_s, "writes_lost", "data", "180"}}));
}

}  // namespace
}  // namespace nines::playback_test
