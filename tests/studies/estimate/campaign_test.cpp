// Experiments: the same bits however they are run, sensible stops, and laws of each mechanism.
#include "studies/estimate/campaign.hpp"

#include <algorithm>
#include <cmath>
#include <limits>

#include <gtest/gtest.h>

#include "engine/base/hash.hpp"
#include "studies/estimate/measures.hpp"
#include "studies/estimate/rows.hpp"
#include "studies/exact/exact.hpp"
#include "studies/nines.hpp"
#include "studies/rare_events/combine.hpp"
#include "studies/report/report.hpp"
#include "studies/run/run_campaign.hpp"
#include "tests/effort.hpp"
#include "tests/engine/reference_simulator.hpp"
#include "tests/files.hpp"
#include "tests/program.hpp"
#include "tests/support.hpp"
#include "topologies/loading/trimmed.hpp"

namespace nines::test::campaign_test {
namespace {

/// nines.hpp asks what `nines run` asks, and finds topologies as it does.
TEST(Library, GivesTheFiguresOfTheProgram) {
  const Loaded loaded = load_topology_file(topology_path("web-shop"));
  Campaign campaign = campaign_for(*loaded.topology);
  campaign.runs = 640;
  const auto system = compile(*loaded.topology);
  const Estimates right = estimate(*system, campaign, run_campaign(*system, campaign));
  const Results results = Simulation("web-shop").run({.runs = 640});
  EXPECT_EQ(results.runs, 640U);
  EXPECT_EQ(results.at("shop", "unavailability").value, right.services[0].unavailability.value);
  EXPECT_EQ(results.at("shop", "unavailability").high, right.services[0].unavailability.high);
  EXPECT_THROW(results.at("shop", "nothing"), std::out_of_range);
  EXPECT_THROW(Simulation("web-shpo"), std::runtime_error);
  EXPECT_THROW(Simulation::from_text("nines: 1\n"), std::runtime_error);
}

/// For an ordinary design, and for one of ten nines that plain runs never see down.
TEST(Library, RunsAsNeededWithTheRowsOfTheProgram) {
  for (const std::string name : {"etcd-three", "three-of-everything"}) {
    const Results results = Simulation(name).run_as_needed();
    const std::string rows = nines("run " + name + " --csv --quiet").out;
    std::size_t count = 0;
    for (const auto& [subject, figures] : results.figures) {
      for (const auto& [measure, range] : figures) {
        const std::string row =
            fmt::format("\n{},{},{},{},{}\r", subject, measure, csv_cell(range.value),
                        csv_cell(range.low), csv_cell(range.high));
        EXPECT_NE(rows.find(row), std::string::npos) << name << row;
        ++count;
      }
    }
    EXPECT_EQ(std::ranges::count(rows, '\n'), count + 1) << name;
    const auto has_downtime = [](const auto& subject) {
      return subject.second.contains("unavailability") &&
             subject.second.at("unavailability").value > 0;
    };
    EXPECT_TRUE(std::ranges::any_of(results.figures, has_downtime)) << name;
  }
}

/// Who asks for what there is not is told what there is: services first, then the figures of one.
TEST(Library, NamesWhatThereIs) {
  Results results;
  results.figures["shop"]["downtime_per_year_s"] = {};
  results.figures["shop"]["unavailability"] = {};
  results.figures["till"]["outages_per_year"] = {};
  const auto told = [&](const std::string& subject, const std::string& figure) -> std::string {
    try {
      results.at(subject, figure);
    } catch (const std::out_of_range& error) {
      return error.what();
    }
    return "";
  };
  EXPECT_EQ(told("shop", "nines"),
            "'shop' has no figure 'nines'; there are: downtime_per_year_s, unavailability");
  EXPECT_EQ(told("shpo", "nines"), "no service or group is called 'shpo'; there are: shop, till");
}

/// Parts that are new do not fail yet; in the long run they do.
TEST(Library, StartsInTheLongRunIfAsked) {
  const Simulation simulation = Simulation::from_text(
      "nines: 1\n"
      "components: {users: {kind: client}, a: {kind: node, failures: {worn: {time_to_failure: "
      "weibull(shape=5 mean=100d), mttr: 1d}}}}\n"
      "groups: {g: {policy: active_active, members: a}}\n"
      "services: {s: {from: users, through: g}}\n");
  const double day_s = 86400.0;
  const auto outages = [&](bool steady_state) {
    return simulation.run({.runs = 1280, .horizon_s = 20 * day_s, .steady_state = steady_state})
        .at("s", "outages_per_year")
        .value;
  };
  EXPECT_LT(outages(false), 0.5);
  EXPECT_GT(outages(true), 2.5);  // 365 / 101
}

/// None of the options is forgotten: each has another value than it has by itself.
TEST(Library, AsksWhatItsOptionsSay) {
  const Loaded loaded = load_topology_file(topology_path("one-server"));
  Campaign campaign = campaign_for(*loaded.topology);
  campaign.runs = 640;
  campaign.horizon_s = 720.0 * kHour_s;
  campaign.seed = 7;
  campaign.confidence = 0.5;
  campaign.steady_state = true;
  const auto system = compile(*loaded.topology);
  const Estimates right = estimate(*system, campaign, run_campaign(*system, campaign));
  const Results results = Simulation("one-server")
                              .run({.runs = 640,
                                    .horizon_s = 720.0 * kHour_s,
                                    .seed = 7,
                                    .confidence = 0.5,
                                    .threads = 1,
                                    .steady_state = true});
  const Estimate& unavailability = right.services[0].unavailability;
  EXPECT_GT(unavailability.low, 0.0);  // else it says little of the interval
  EXPECT_EQ(results.at("site", "unavailability").value, unavailability.value);
  EXPECT_EQ(results.at("site", "unavailability").low, unavailability.low);
  EXPECT_EQ(results.at("site", "unavailability").high, unavailability.high);
}

std::string library_text(const std::string& name) { return content(library_path(name)); }

std::string json(const std::string& text, const Campaign& campaign) {
  const Topology topology = topology_of(text);
  const auto system = compile(topology);
  Campaign complete = campaign;
  complete.questions.availability_objective = topology.objectives.availability;
  complete.questions.rto_s = topology.objectives.rto_s;
  const Outcome outcome = run_campaign(*system, complete);
  const Estimates estimates = estimate(*system, complete, outcome);
  return cli::report_json({topology, complete, outcome, estimates, false});
}

/// Down for an hour of ten, five hours apart: never together, and no product of two says so.
TEST(SteadyState, IsNotToldOfThoseThatGoByTheClock) {
  const std::string text =
      "nines: 1\ncomponents:\n  users: {kind: client}\n"
      "  a: {kind: node, failures: {u: {time_to_failure: 9h, time_to_repair: 1h}}}\n"
      "  b: {kind: node, age: 5h, failures: {u: {time_to_failure: 9h, time_to_repair: 1h}}}\n"
      "groups: {g: {policy: active_active, members: [a, b]}}\n"
      "services: {s: {from: users, through: g}}\n";
  Campaign e;
  e.runs = 64;
  EXPECT_TRUE(ask(text, e).service().none_seen);
  e.steady_state = true;
  EXPECT_THROW(ask(text, e), std::invalid_argument);
}

/// The first patch of a run comes within days and the next after months: as means, too.
/// It would lie in the start that is dropped. What `--experiment` asks for comes long after that.
TEST(SteadyState, HasNoPlaceForWhatHasOneStatedTime) {
  const std::string text =
      "nines: 1\ncomponents: {u: {kind: client}, \"w-[1..2]\": {kind: node, failures: {f: {mttf: "
      "30d, mttr: 1h}}}}\ngroups: {g: {policy: active_active, members: w-*}}\n"
      "services: {s: {from: u, through: g}}\n";
  Campaign campaign;
  campaign.steady_state = true;
  campaign.runs = 64;
  const std::string kill = "experiments: {k: {of: g, victims: all, when: {at: 1h}, for: 5min}}\n";
  for (const std::string& once :
       {kill, std::string("work: {k: {of: g, when: {at: 1h}, takes: 5min}}\n")}) {
    EXPECT_THROW(prepare(*compile(topology_of(text + once)), campaign), std::invalid_argument);
  }
  const Topology topology = topology_of(text + kill);
  campaign.horizon_s = horizon_of_experiment_s(topology, "k");
  const auto system = compile(*trimmed(std::make_shared<Prepared>(topology), {false, "k"}));
  const Outcome outcome = run_campaign(*system, campaign);
  EXPECT_EQ(outcome.summary.services[0].runs_with_outage, 64u);
}

TEST(SteadyState, HasNoMoreOfWhatIsPlannedThanTheLongRun) {
  const auto system =
      compile(topology_of("nines: 1\ncomponents:\n  users: {kind: client}\n  web: {kind: node}\n"
                          "groups: {g: {policy: active_active, members: web}}\n"
                          "services: {s: {from: users, through: g}}\n"
                          "work: {patch: {of: g, when: {every: 90d}, takes: 8h}}\n"),
              Laws::memoryless);
  Campaign e;
  e.runs = effort<std::uint64_t>(20'000, 80'000);
  e.horizon_s = 90 * 86400.0;
  e.steady_state = true;
  const Estimates estimates = estimate(*system, e, run_campaign(*system, e));
  expect_agrees(estimates.services[0].unavailability, solve(*system, {}).services[0].unavailability,
                "patches in the long run");
}

/// Nobody ever switches by hand, but the grid comes back by itself: down for 1 h of 1001, if the
/// generator does not take over, which is one time in twenty.
TEST(SteadyState, EndsWithAReturnWhereNobodyComes) {
  Campaign e;
  e.runs = effort<std::uint64_t>(2000, 8000);
  e.horizon_s = 10 * kYear_s;
  e.steady_state = true;
  expect_agrees(
      ask("nines: 1\ncomponents:\n  users: {kind: client}\n"
          "  grid: {kind: node, failures: {f: {mttf: 1000h, mttr: 1h}}}\n"
          "  diesel: {kind: node}\n"
          "groups: {power: {policy: active_standby, members: [grid, diesel], automatic: 95 "
          "%, otherwise: never, failback: automatic}}\n"
          "services: {s: {from: users, through: power}}\n",
          e)
          .service()
          .unavailability,
      0.05 / 1001, "by return alone");
}

/// How long a run may be, so that it has no more events than that: a group that scales has hundreds
/// a day.
double span_of(const System& system, double longest_s, double most_events) {
  constexpr int kParts = 480;
  Simulator simulator(*system.model, {4});
  simulator.begin(0);
  int parts = 0;
  while (parts < kParts && static_cast<double>(simulator.events()) < most_events) {
    simulator.advance(longest_s * ++parts / kParts);
  }
  return longest_s * parts / kParts;
}

/// A year, or as much of it as is quickly simulated.
Campaign short_campaign(const std::string& text) {
  Campaign campaign;
  campaign.horizon_s = span_of(*compile(topology_of(text)), campaign.horizon_s, effort(2e3, 1e9));
  return campaign;
}

class Library : public testing::TestWithParam<std::string> {};

TEST_P(Library, HasTheSameBytesForAnyThreadsAndWidths) {
  const std::string text = library_text(GetParam());
  Campaign e = short_campaign(text);
  e.runs = effort<std::uint64_t>(170, 1500);  // several blocks, the last not full
  e.questions.at_s = {3600.0, 1e6};
  e.threads = 1;
  const std::string golden = json(text, e);
  for (const unsigned threads : effort<std::vector<unsigned>>({7}, {2, 7})) {
    e.threads = threads;
    EXPECT_EQ(json(text, e), golden) << threads << " threads";
  }
  for (const Width width : {Width::scalar, Width::avx2, Width::avx512}) {
    e.width = width;
    EXPECT_EQ(json(text, e), golden) << lanes(width).name;
  }
  e.seed = 2;
  EXPECT_NE(json(text, e), golden);
}

TEST_P(Library, HasTheSameBytesWhenStoppedByPrecision) {
  const std::string text = library_text(GetParam());
  Campaign e = short_campaign(text);
  e.runs = effort<std::uint64_t>(450, 4000);
  e.precision = 0.2;
  e.threads = 1;
  const std::string golden = json(text, e);
  e.threads = 7;
  EXPECT_EQ(json(text, e), golden);
}

TEST_P(Library, HasTheSameBytesInSteadyState) {
  const std::string text = library_text(GetParam());
  if (compile(topology_of(text))->scripted) return;  // it has no steady state
  Campaign e = short_campaign(text);
  const bool busy = e.horizon_s < kYear_s;
  e.runs = busy ? 65 : effort<std::uint64_t>(130, 4000);  // several blocks
  e.steady_state = true;
  e.pilot_events = busy ? 300.0 : effort(2e4, 5e6);
  e.threads = 1;
  const std::string golden = json(text, e);
  e.threads = 7;
  EXPECT_EQ(json(text, e), golden);
}

struct Events final : EventObserver {
  std::vector<std::pair<double, std::uint32_t>> lines;
  void fired(double t_s, SlotId slot, const Reading&) override {
    lines.emplace_back(t_s, static_cast<std::uint32_t>(slot));
  }
};

/// What observers are told: signals and the numbers of evaluations.
struct Told final : Observer {
  struct Change {
    double t_s;
    std::uint32_t what;
    std::uint32_t origin;
    std::vector<double> values;
    bool operator==(const Change&) const = default;
  };
  std::vector<Change> changes;
  void signal_changed(const Moment& m, SignalId signal, bool value, SlotId origin) override {
    changes.push_back({m.t_s,
                       static_cast<std::uint32_t>(signal),
                       static_cast<std::uint32_t>(origin),
                       {value ? 1.0 : 0.0}});
  }
  void evaluated(const Moment& m, EvaluationId id, std::span<const double> numbers) override {
    changes.push_back({m.t_s, static_cast<std::uint32_t>(id), 0, {numbers.begin(), numbers.end()}});
  }
};

TEST_P(Library, IsToldAlikeByTheReferenceSimulator) {
  const auto system = compile(topology_of(library_text(GetParam())));
  OutageObserver watch(*system->model, system->services, {});
  Events fast, slow;
  Told fast_told, slow_told;
  Simulator simulator(*system->model, {4}, {&watch, &fast_told}, &fast);
  ReferenceSimulator reference(*system->model, 4, Start::all_new, {&slow_told}, &slow);
  // The slow one looks at everything at every event.
  const bool large = system->model->cells.size() > 300;
  const std::uint32_t runs = large ? effort(1U, 3U) : effort(5U, 30U);
  const double long_s = (large ? effort(3, 10) : 10) * kYear_s;
  const double looks = static_cast<double>(system->model->signals.size());
  const bool scales = std::any_of(system->groups.begin(), system->groups.end(),
                                  [](const CompiledGroup& group) { return group.tells_use; });
  const double most_events = std::max(300.0, effort(3e5, 1e8) / looks);
  const double span_s = scales || large ? span_of(*system, long_s, most_events) : long_s;
  for (std::uint32_t run = 0; run < runs; ++run) {
    simulator.begin(run);
    watch.open(simulator.moment(), run);
    simulator.advance(span_s);
    simulator.end();
    reference.run(run, span_s);
  }
  EXPECT_GT(fast.lines.size(), 100u);
  EXPECT_EQ(fast.lines, slow.lines);
  EXPECT_TRUE(fast_told.changes == slow_told.changes);

  // And without anyone who watches events, through the loop for plain modes: the same story, told
  // by the states that it reaches.
  Simulator quiet(*system->model, {4});
  Simulator watched(*system->model, {4}, {}, &fast);
  for (std::uint32_t run = 0; run < effort(large ? 2U : 4U, 30U); ++run) {
    quiet.begin(run);
    watched.begin(run);
    const double part_s = std::min(kYear_s, span_s);
    for (int part = 1; part <= 10; ++part) {
      quiet.advance(part * part_s);
      watched.advance(part * part_s);
      const State& a = quiet.now();
      const State& b = watched.now();
      ASSERT_EQ(a.failed, b.failed);
      ASSERT_EQ(a.cells, b.cells);
      ASSERT_EQ(a.signal, b.signal);
      ASSERT_EQ(a.count, b.count);
      for (std::size_t i = 0; i < a.slots.size(); ++i) {
        ASSERT_EQ(a.slots[i].since_s, b.slots[i].since_s)
            << system->model->slot_name(SlotId(static_cast<std::uint32_t>(i)));
        ASSERT_EQ(a.slots[i].left_s, b.slots[i].left_s);
        ASSERT_EQ(a.slots[i].ordinal, b.slots[i].ordinal);
      }
    }
  }
}

TEST_P(Library, KeepsItsFailureTimesWhenAComponentIsAdded) {
  const double span_s = span_of(*compile(topology_of(library_text(GetParam()))), 5 * kYear_s, 1e4);
  const auto times = [&](const std::string& text) {
    const auto system = compile(topology_of(text));
    Events events;
    Simulator simulator(*system->model, {6}, {}, &events);
    std::vector<std::pair<double, std::string>> told;
    for (std::uint32_t run = 0; run < 20; ++run) {
      simulator.begin(run);
      simulator.advance(span_s);
    }
    for (const auto& [t, slot] : events.lines) {
      const std::string name = system->model->slot_name(SlotId(slot));
      if (!name.starts_with("a-stranger")) told.emplace_back(t, name);
    }
    return told;
  };
  std::string text = library_text(GetParam());
  const auto alone = times(text);
  text.insert(text.find("components:\n") + 12,
              "  a-stranger-[1..9]: {kind: node, failures: {f: {mttf: 9d, mttr: 1d}}}\n");
  EXPECT_GT(alone.size(), 50u);
  EXPECT_EQ(times(text), alone);
}

/// Everyday one in three: those among which none is so large that it takes half of the time.
std::vector<std::string> some_of_the_library() {
  const std::vector<std::string> all = library_names();
  std::vector<std::string> some;
  for (std::size_t i = effort<std::size_t>(2, 0); i < all.size(); i += effort<std::size_t>(3, 1))
    some.push_back(all[i]);
  return some;
}

INSTANTIATE_TEST_SUITE_P(All, Library, testing::ValuesIn(some_of_the_library()), test_name);

TEST(Mser5, DropsTheTransientAndNoMore) {
  std::vector<double> series;
  for (int i = 0; i < 500; ++i) {
    const double noise = static_cast<double>(mix(static_cast<std::uint64_t>(i)) % 1000) / 1000.0;
    series.push_back(i < 60 ? 10.0 * (60 - i) / 60.0 + noise : noise);
  }
  const auto drop = mser5(series);
  ASSERT_TRUE(drop);
  EXPECT_GE(*drop, 40u);
  EXPECT_LE(*drop, 120u);
  for (double& x : series) x = 1.0;
  EXPECT_EQ(mser5(series), 0u);
  for (std::size_t i = 0; i < series.size(); ++i) series[i] = static_cast<double>(i);
  EXPECT_FALSE(mser5(series)) << "a trend without end has no steady state";
}

const char* const kPair =
    "nines: 1\n"
    "components:\n"
    "  users: {kind: client}\n"
    "  n-[1..2]: {kind: node, capacity: 60/s, failures: {f: {mttf: 1000h, mttr: 10h}}}\n"
    "groups: {g: {policy: active_active, members: n-*}}\n"
    "services: {s: {from: users, through: g, workload: {reads: 100/s}}}\n";

TEST(Served, IsTheShareOfEachMemberUpToItsCapacity) {
  // Both up: 100 of 100. One up: 60 of 100, degraded. None: down. Steady state, u = 10/1010.
  Campaign e;
  e.runs = 40'000;
  e.steady_state = true;
  const Answer a = ask(kPair, e);
  const double u = 10.0 / 1010.0;
  const double degraded = 2 * u * (1 - u);
  expect_agrees(*a.service().degraded_per_year_s, degraded * kYear_s, "degraded time");
  Estimate unserved =
      map_falling(*a.service().request_availability, [](double r) { return 1.0 - r; });
  expect_agrees(unserved, u * u + degraded * 0.4, "requests not served");
}

TEST(Degraded, LeavesTheFractionOfTheCapacity) {
  // One node of 100/s, half of it while degraded, 10 h in 1000 h; demand 80/s.
  Campaign e;
  e.runs = 20'000;
  e.steady_state = true;
  const Answer a =
      ask("nines: 1\ncomponents:\n  users: {kind: client}\n"
          "  n: {kind: node, capacity: 100/s, failures: {slow: {mttf: 1000h, mttr: 10h, degraded: "
          "50 %}}}\n"
          "groups: {g: {policy: active_active, members: n}}\n"
          "services: {s: {from: users, through: g, workload: {writes: 80/s}}}\n",
          e);
  EXPECT_TRUE(a.service().none_seen) << "degraded is not down";
  const double share = 10.0 / 1010.0;
  expect_agrees(*a.service().degraded_per_year_s, share * kYear_s, "degraded time");
  expect_agrees(map_falling(*a.service().request_availability, [](double r) { return 1.0 - r; }),
                share * 30.0 / 80.0, "requests not served");
}

TEST(Blame, GoesToTheCauseInProportionToItsOutages) {
  // Two modes in series: the shares of downtime are MTTR/MTTF of each over their sum.
  Campaign e;
  e.runs = 20'000;
  const Answer a =
      ask("nines: 1\ncomponents:\n  users: {kind: client}\n"
          "  n: {kind: node, failures: {a: {mttf: 500h, mttr: 3h}, b: {mttf: 800h, mttr: 9h}}}\n"
          "groups: {g: {policy: active_active, members: n}}\nservices: {s: {from: users, through: "
          "g}}\n",
          e);
  const double a_load = 3.0 / 500, b_load = 9.0 / 800;
  for (const BlameShare& share : a.service().by_cause) {
    const double exact = (share.names[0] == "n/a" ? a_load : b_load) / (a_load + b_load);
    expect_agrees(share.share, exact, share.names[0], true);
  }
  // Competing modes, clocks in operating time: A = 1 / (1 + sum of MTTR / MTTF).
  expect_agrees(map_falling(a.service().availability, [](double x) { return 1.0 - x; }),
                1.0 - 1.0 / (1.0 + a_load + b_load), "unavailability");
}

TEST(Dormancy, OfHalfHalvesTheFailuresInStandby) {
  // Warm standby with two crews (own repair): a birth–death chain on the number failed, with rates
  // (1 + d) l, l and m, 2 m (Trivedi, section 8): U = p2.
  const double l = 1.0 / 500, m = 1.0 / 20, d = 0.5;
  const double p1 = (1 + d) * l / m, p2 = p1 * l / (2 * m);
  const double exact = p2 / (1 + p1 + p2);
  Campaign e;
  e.runs = effort<std::uint64_t>(6'000, 20'000);
  e.horizon_s = 10 * kYear_s;
  e.steady_state = true;
  const Answer a =
      ask("nines: 1\ncomponents:\n  users: {kind: client}\n"
          "  n-[1..2]: {kind: node, failures: {f: {mttf: 500h, mttr: 20h}}}\n"
          "groups: {g: {policy: active_standby, members: n-*, dormancy: 50 %}}\n"
          "services: {s: {from: users, through: g}}\n",
          e);
  expect_agrees(a.service().unavailability, exact, "unavailability");
}

/// Three machines that fail every 100 h, with one crew of that discipline.
TEST(Crew, OfAnyDisciplineIsTheMachineRepairmanForAlikeMachines) {
  // Exponential lives and repairs, alike machines: the number failed is the same birth–death chain
  // whatever the order, shared included. p_i ~ n!/(n-i)! rho^i.
  const double rho = 0.1;
  const double p[] = {1.0, 3 * rho, 6 * rho * rho, 6 * rho * rho * rho};
  Campaign e;
  e.runs = effort<std::uint64_t>(1'500, 20'000);
  e.horizon_s = 2 * kYear_s;
  e.steady_state = true;
  for (const char* discipline : {"fcfs", "random", "shared", "priority", "preemptive"}) {
    const Answer a = ask(std::string("nines: 1\ncrews: {ops: {discipline: ") + discipline +
                             "}}\n"
                             "components:\n  users: {kind: client}\n"
                             "  n-[1..3]: {kind: node, failures: {f: {mttf: 100h, mttr: 10h, "
                             "repair: {crew: ops}}}}\n"
                             "groups: {g: {policy: active_active, members: n-*}}\n"
                             "services: {s: {from: users, through: g}}\n",
                         e);
    expect_agrees(a.service().unavailability, p[3] / (p[0] + p[1] + p[2] + p[3]), discipline);
  }
}

/// While one of two machines is repaired the other waits, in any order: without preemption priority
/// changes nothing, and the chain is that of first come, first served (reference case B10).
TEST(Crew, OfPriorityWithoutPreemptionFinishesWhatItHasBegun) {
  Campaign e;
  e.runs = 20'000;
  e.horizon_s = 2 * kYear_s;
  e.steady_state = true;
  const Answer a =
      ask("nines: 1\ncrews: {ops: {discipline: priority}}\ncomponents:\n  users: {kind: client}\n"
          "  a: {kind: node, failures: {f: {mttf: 1000h, mttr: 10h, repair: {crew: ops, priority: "
          "1}}}}\n"
          "  b: {kind: node, failures: {f: {mttf: 300h, mttr: 40h, repair: {crew: ops, priority: "
          "2}}}}\n"
          "groups: {g: {policy: active_active, members: [a, b]}}\n"
          "services: {s: {from: users, through: g}}\n",
          e);
  expect_agrees(a.service().unavailability, 0.004841390273863718, "priority");
}

TEST(Rto, IsJudgedByWholeOutagesAlsoWhenTheHorizonCutsThem) {
  // One failure, at a uniform time within the horizon (a Weibull of shape 1 over a short horizon is
  // as good as that), lasts 10 h; the objective is 5 h: no run with an outage meets it.
  Campaign e;
  e.runs = 4000;
  e.horizon_s = 20 * kHour_s;
  const Answer a = ask(
      "nines: 1\ncomponents:\n  users: {kind: client}\n"
      "  n: {kind: node, failures: {f: {mttf: 40h, time_to_repair: 10h}}}\n"
      "groups: {g: {policy: active_active, members: n}}\nservices: {s: {from: users, through: g}}\n"
      "objectives: {rto: 5h}\n",
      e);
  EXPECT_EQ(a.estimates.objectives.at(0).met.value, a.service().no_outage.value);
  EXPECT_LT(a.service().no_outage.value, 0.9);
}

TEST(Precision, StopsOnceTheIntervalIsNarrowEnough) {
  Campaign e;
  e.runs = 10'000'000;
  e.precision = 0.05;
  const Answer a = ask(kPair, e);
  EXPECT_EQ(a.outcome.stopped_by, StoppedBy::precision);
  const Estimate& u = a.service().unavailability;
  EXPECT_LE(0.5 * (u.high - u.low), 0.05 * u.value);
  EXPECT_GE(a.summary().runs_with_outage, 100u);
  EXPECT_LT(a.outcome.summary.runs, 1'000'000u);
}

TEST(Precision, MayBeThatOfAnyMeasure) {
  for (const char* const key : {"time_at_risk", "no_outage_probability"}) {
    Campaign e;
    e.runs = 10'000'000;
    e.precision = 0.1;
    e.precision_of = key;
    const Answer a = ask(kPair, e);
    EXPECT_EQ(a.outcome.stopped_by, StoppedBy::precision) << key;
    const std::optional<Estimate> of = estimates_of(a.estimates, key).at(0);
    EXPECT_LE(0.5 * (of->high - of->low), 0.1 * of->value) << key;
  }
}

TEST(NoneSeen, IsABoundAndNeverAHundredPercent) {
  Campaign e;
  e.runs = 100;
  const Answer a =
      ask("nines: 1\ncomponents:\n  users: {kind: client}\n"
          "  n-[1..4]: {kind: node, failures: {f: {mttf: 10y, mttr: 6h}}}\n"
          "groups: {g: {policy: active_active, members: n-*}}\nservices: {s: {from: users, "
          "through: g}}\n",
          e);
  const ServiceEstimates& s = a.service();
  EXPECT_TRUE(s.none_seen);
  // -ln(0.025) / 100 a year, each of six hours.
  EXPECT_NEAR(s.unavailability.high, 3.688879 / 100 * 6 * kHour_s / kYear_s, 1e-9);
  EXPECT_LT(s.availability.low, 1.0);
  EXPECT_TRUE(std::isfinite(s.nines.low));
}

TEST(UntilFirstOutage, OfAServiceThatCannotFailIsRefused) {
  Campaign e;
  e.questions.until_first_outage = true;
  e.horizon_s = std::numeric_limits<double>::infinity();
  const auto system =
      compile(topology_of("nines: 1\ncomponents:\n  users: {kind: client}\n  n: {kind: node}\n"
                          "groups: {g: {policy: active_active, members: n}}\nservices: {s: {from: "
                          "users, through: g}}\n"));
  EXPECT_THROW(run_campaign(*system, e), std::invalid_argument);
}

TEST(Memory, OfARunDoesNotGrowWithTheHorizon) {
  // A hundred times the horizon, a hundred times the events, the same state.
  const auto system = compile(topology_of(library_text("web-shop")));
  const auto bytes = [&](double years) {
    Simulator simulator(*system->model, {1});
    simulator.begin(0);
    simulator.advance(years * kYear_s);
    const State& s = simulator.now();
    return s.slots.capacity() * sizeof(Slot) + s.cells.capacity() + s.signal.capacity() +
           s.failed.capacity() + s.timers.capacity() * sizeof(TimerState);
  };
  EXPECT_EQ(bytes(1), bytes(100));
}

}  // namespace
}  // namespace nines::test::campaign_test
