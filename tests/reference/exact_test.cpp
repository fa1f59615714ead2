// The reference cases solved: the Markov chain of the same topologies, to a relative 1e-9.
#include <cmath>

#include <fmt/format.h>

#include "engine/solve/interval_laws.hpp"
#include "studies/exact/exact.hpp"
#include "tests/reference/case.hpp"
#include "tests/reference/topologies.hpp"
#include "topologies/compiling/symmetry.hpp"

namespace nines::test::exact_test {
namespace {

constexpr double kTight = 1e-9;

Exact solved(const std::string& text, const ExactQuestion& question = {},
             Laws laws = Laws::as_written) {
  const auto system = compile(topology_of(text), laws);
  return solve(*system, question);
}

ExactQuestion at(const std::vector<double>& hours) {
  ExactQuestion question;
  for (const double h : hours) question.at_s.push_back(h * kHour_s);
  return question;
}

ExactQuestion until(double hours) {
  ExactQuestion question;
  question.horizon_s = hours * kHour_s;
  return question;
}

/// A case whose values ours must be, `unit` of ours being one of theirs.
class Exactly : public Case {
 public:
  using Case::Case;
  void is(double ours, const std::string& measure, double unit = 1.0,
          double tolerance = kTight) const {
    const double theirs = exact(measure) * unit;
    EXPECT_NEAR(ours, theirs, tolerance * std::abs(theirs)) << measure;
  }
  void steady(const ExactService& s) const {
    is(s.unavailability, "steady_unavailability");
    is(1.0 - s.unavailability, "steady_availability");
  }
  void frequency(const ExactService& s) const {
    is(s.outages_per_s * kYear_s, "outage_frequency_per_year");
  }
  void first_outage(const ExactService& s) const { is(*s.first_outage_s, "MTTFF_h", kHour_s); }
};

double share_of(const ExactService& s, const std::vector<std::string>& names) {
  for (const ExactService::Share& share : s.by_set) {
    if (share.names == names) return share.of_downtime * s.unavailability;
  }
  return 0.0;
}

TEST(Crews, ThatShareTheirTimeWorkOnAsManyAsTheyAre) {
  // The machine repairman: four machines, two in the crew; down with two of four (Kleinrock,
  // "Queueing Systems", volume 1, 1975, section 3.8).
  const ExactService s =
      solved(
          "nines: 1\n"
          "crews: {night: {size: 2, discipline: shared}}\n"
          "components:\n"
          "  users: {kind: client}\n"
          "  n-[1..4]: {kind: node, failures: {f: {mttf: 100h, mttr: 10h, repair: {crew: "
          "night}}}}\n"
          "groups: {g: {policy: active_active, members: n-*, need: 3}}\n"
          "services: {s: {from: users, through: g}}\n")
          .services[0];
  double weight = 1.0;
  double all = 0.0;
  double down = 0.0;
  for (int failed = 0; failed <= 4; ++failed) {
    all += weight;
    if (failed >= 2) down += weight;
    weight *= (4 - failed) * 0.1 / std::min(failed + 1, 2);
  }
  EXPECT_NEAR(s.unavailability, down / all, kTight);
}

TEST(ExactCase, A01_SingleRepairableNode) {
  const Exactly c("A01");
  const std::string text = one_node("mttf: 1000h, mttr: 4h");
  const ExactService s = solved(text, at({10})).services[0];
  c.steady(s);
  c.frequency(s);
  c.is(-std::log10(s.unavailability), "nines");
  c.is(s.unavailability * kYear_s, "downtime_min_per_year", 60.0);
  c.is(1.0 - s.unavailable_at[0], "A(t=10h)");
  const ExactService day = solved(text, until(24)).services[0];
  c.is(1.0 - day.horizon->unavailability, "mean_interval_availability[0,24h]");
  const ExactService year = solved(text, until(8760)).services[0];
  c.is(1.0 - year.horizon->unavailability, "mean_interval_availability[0,8760h]");
  c.is(1.0 - year.horizon->some_outage, "P(no outage in [0,8760h])");
}

/// The chain of a topology of one service, and where that is down.
struct DownMarks final : StateVisitor {
  explicit DownMarks(const std::string& text) : system(compile(topology_of(text))) {
    Modules modules(*system->model);
    modules.join_all();
    chain = explore(*system->model, modules, modules.list().front(), {}, *this)->chain;
  }
  void visit(StateId, const Reading& reading,
             const std::function<std::span<const double>(EvaluationId)>&) override {
    marks.push_back(reading.value(system->services[0].available) ? 0 : 1);
  }
  std::unique_ptr<System> system;
  std::vector<std::uint8_t> marks;
  MarkovChain chain;
};

TEST(ExactCase, A03_LawOfTheNumberOfOutages) {
  const Exactly c("A03");
  const DownMarks down(one_node("mttf: 2190h, mttr: 24h"));
  const Vector law = law_of_entries(down.chain, down.marks, kYear_s, 40);
  double up_to_4 = 0.0;
  double mean = 0.0;
  double squares = 0.0;
  for (std::size_t n = 0; n < law.size(); ++n) {
    const auto count = static_cast<double>(n);
    if (n <= 4) up_to_4 += law[n];
    mean += count * law[n];
    squares += count * count * law[n];
  }
  for (const int n : {0, 1, 2, 4, 8}) {
    c.is(law[static_cast<std::size_t>(n)], "P(N=" + std::to_string(n) + ")");
  }
  c.is(up_to_4, "P(N<=4)");
  c.is(mean, "E[N]");
  c.is(squares - mean * mean, "Var[N]");
}

TEST(ExactCase, A04_LawOfTheYearlyDowntime) {
  const Exactly c("A04");
  const DownMarks down(one_node("mttf: 2190h, mttr: 2h"));
  const std::pair<const char*, double> quantiles[] = {{"downtime_quantile_0.5", 0.5},
                                                      {"downtime_quantile_0.9", 0.9},
                                                      {"downtime_quantile_0.95", 0.95},
                                                      {"downtime_quantile_0.99", 0.99}};
  std::vector<double> at_s{0.0, 4 * kHour_s, 8.76 * kHour_s, 20 * kHour_s};
  for (const auto& [name, p] : quantiles) at_s.push_back(c.exact(name) * kHour_s);
  const Vector law = law_of_time(down.chain, down.marks, kYear_s, at_s);
  c.is(law[0], "P(D=0)");
  c.is(law[1], "P(D<=4 h)");
  c.is(law[2], "P(D<=8.76 h)");
  c.is(law[3], "P(D<=20 h)");
  for (std::size_t k = 0; k < 4; ++k) EXPECT_NEAR(law[4 + k], quantiles[k].second, 1e-9);
  ExactQuestion year = until(8760);
  year.availability_objective = 0.999;
  const ExactService s = solved(one_node("mttf: 2190h, mttr: 2h"), year).services[0];
  c.is(s.horizon->unavailability * kYear_s, "E[D]", kHour_s);
  c.is(*s.horizon->objective_met, "P(D<=8.76 h)");
}

TEST(ExactCase, B01_SeriesOfThreeNodes) {
  const Exactly c("B01");
  ExactQuestion question = at({2});
  question.horizon_s = kYear_s;
  const ExactService s = solved(b01(), question).services[0];
  c.steady(s);
  c.frequency(s);
  c.first_outage(s);
  c.is(s.mean_up_s(), "mean_up_time_h", kHour_s);
  c.is(s.mean_outage_s(), "mean_outage_duration_h", kHour_s);
  c.is(1.0 - s.unavailable_at[0], "A(t=2h)");
  c.is(1.0 - s.horizon->some_outage, "P(no outage in [0,8760h])");
}

TEST(ExactCase, B02_TwoNodesInParallel) {
  const Exactly c("B02");
  const ExactService s = solved(b02(), until(8760)).services[0];
  c.steady(s);
  c.frequency(s);
  c.first_outage(s);
  c.is(s.mean_up_s(), "mean_up_time_h", kHour_s);
  c.is(s.mean_outage_s(), "mean_outage_duration_h", kHour_s);
  c.is(1.0 - s.horizon->some_outage, "P(no outage in [0,8760h])");
}

/// Crews, spares, a switch that may fail, and networks: what all cases of one service are asked.
TEST(ExactCase, B03_B04_B08_B11_C01_C05_CommonMeasures) {
  for (const auto& [id, text] : {std::pair{"B03", b03()},
                                 {"B04", b04()},
                                 {"B08", b08()},
                                 {"B11", b11()},
                                 {"C01", c01()},
                                 {"C05", c05()}}) {
    SCOPED_TRACE(id);
    const Exactly c(id);
    const CaseTable table(id);
    const ExactService s = solved(text).services[0];
    c.steady(s);
    c.frequency(s);
    if (table.has("MTTFF_h")) c.first_outage(s);
    if (table.has("mean_outage_duration_h")) {
      c.is(s.mean_outage_s(), "mean_outage_duration_h", kHour_s);
    }
  }
}

/// Trivedi lets nothing else fail or be repaired during a failover; ours does, which is up
/// to 1.4e-4 of his values. His own chain is held to 1e-9 in the tests of the engine.
TEST(ExactCase, B05_ActiveActiveWithImperfectCoverage) {
  const Exactly c("B05");
  const ExactService s = solved(b05()).services[0];
  constexpr double kHis = 1.5e-4;
  c.is(s.unavailability, "steady_unavailability", 1.0, kHis);
  c.is(s.outages_per_s * kYear_s, "outage_frequency_per_year", 1.0, kHis);
  c.is(s.unavailability * kYear_s, "downtime_min_per_year", 60.0, kHis);
  c.is(share_of(s, {"g: takeover"}), "P(failover state)", 1.0, kHis);
  c.is(share_of(s, {"g: by hand"}), "P(reboot state)", 1.0, kHis);
  c.is(share_of(s, {"n-1", "n-2"}), "P(both down)", 1.0, kHis);
}

TEST(ExactCase, B07_FailbackWithAnOutageOfItsOwn) {
  const Exactly c("B07");
  const ExactService s = solved(b07()).services[0];
  c.steady(s);
  c.frequency(s);
  c.is(share_of(s, {"g: failback"}), "P(failback in progress)");
  c.is(share_of(s, {"g: takeover"}), "P(takeover in progress)");
  c.is(share_of(s, {"p", "s"}), "P(both nodes down)");
}

TEST(ExactCase, B09_WorkstationsAndFileServer) {
  const Exactly c("B09");
  const Exact exact = solved(b09());
  c.steady(exact.services[0]);
  c.first_outage(exact.services[0]);
  c.is(exact.services[1].unavailability, "P(file server down)");
}

TEST(ExactCase, B10_OneCrewByOrderOfArrivalOrPriority) {
  const Exactly c("B10");
  const auto unavailability = [](const std::string& crew, const char* a, const char* b) {
    return solved(b10(crew, a, b)).services[0].unavailability;
  };
  c.is(unavailability("discipline: fcfs", "", ""), "U_FCFS");
  c.is(unavailability("discipline: preemptive", ", priority: 1", ", priority: 2"), "U_priority_A");
  c.is(unavailability("discipline: preemptive", ", priority: 2", ", priority: 1"), "U_priority_B");
  c.is(unavailability("size: 2", "", ""), "U_two_crews");
  c.is(unavailability("", "", ""), "U_two_crews");
}

TEST(ExactCase, C02_CompleteGraphOfFour) {
  const Exactly c("C02");
  const ExactService s = solved(c02()).services[0];
  c.is(s.unavailability, "two_terminal_unreliability");
  c.is(1.0 - s.unavailability, "two_terminal_reliability");
}

TEST(ExactCase, C03_LadderNetwork) {
  const Exactly c("C03");
  for (const char* to : {"b4", "a4", "b0"}) {
    c.is(solved(c03(to)).services[0].unavailability,
         std::string("two_terminal_unreliability(a0,") + to + ")");
  }
}

/// Components that are never repaired, at a time: one hour is their unit.
TEST(ExactCase, C06_PublishedFaultTree) {
  const Exactly c("C06");
  ExactQuestion question = at({1});
  const ExactService s = solved(c06(), question).services[0];
  c.is(s.unavailable_at[0], "P(failed by t=1)");
  c.is(*s.first_outage_s, "MTTF", kHour_s);
  EXPECT_NEAR(s.unavailability, 1.0, 1e-12);
}

TEST(ExactCase, D01_BetaFactor) {
  const Exactly c("D01");
  const Exact exact = solved(d01());
  c.steady(exact.services[0]);
  c.frequency(exact.services[0]);
  c.first_outage(exact.services[0]);
  c.is(exact.services[1].unavailability, "node_unavailability");
}

TEST(ExactCase, D02_TwoRacks) {
  const Exactly c("D02");
  for (const int k : {1, 2, 3}) {
    const ExactService s = solved(d02(k)).services[0];
    const std::string of = "(k=" + std::to_string(k) + ")";
    c.is(s.unavailability, "steady_unavailability" + of);
    c.is(s.outages_per_s * kYear_s, "outage_frequency_per_year" + of);
  }
}

TEST(ExactCase, D03_ZonesAndShocks) {
  const Exactly c("D03");
  const Exact exact = solved(d03());
  c.steady(exact.services[0]);
  c.frequency(exact.services[0]);
  c.first_outage(exact.services[0]);
  c.is(exact.services[1].unavailability, "P(all three down)");
}

TEST(ExactCase, E01_CapacityOfFiveServers) {
  const Exactly c("E01");
  const auto service = [](const std::string& at_least) {
    return solved(std::string(kFiveServers) + "services:\n  s: {from: users, through: web, " +
                  "serves_at_least: " + at_least + ", workload: {reads: 1000/s}}\n")
        .services[0];
  };
  const ExactService half = service("50 %");
  c.is(half.load->degraded, "P(degraded)");
  c.is(half.unavailability, "P(down)");
  c.is(1.0 - half.load->unserved, "expected_served_fraction");
  c.is(half.load->failed_per_s * kYear_s, "lost_requests_per_year");
  const ExactService all = service("100 %");
  c.is(all.unavailability, "P(capacity<demand)");
  c.is(1.0 - all.unavailability, "P(full)");
  c.is(all.outages_per_s * kYear_s, "overload_frequency_per_year");
  c.is(all.mean_outage_s(), "mean_overload_duration_h", kHour_s);
}

/// The profile goes by the clock, and nothing that fails hears of it: shares of time are products,
/// whatever the law of its steps, and so exponential steps tell the same.
TEST(ExactCase, E02_DailyProfile) {
  const Exactly c("E02");
  const auto service = [](const std::string& more) {
    return solved(std::string(kFiveServers) +
                      "services:\n  s: {from: users, through: web, workload: {reads: 1000/s},\n"
                      "      profile: {night: {hours: 20:00-08:00, load: 40 %}}" +
                      more + "}\n",
                  {}, Laws::memoryless)
        .services[0];
  };
  const ExactService s = service("");
  c.is(s.load->failed_per_s * kYear_s, "lost_requests_per_year");
  c.is(1.0 - s.load->unserved, "served_requests/offered_requests");
  const ExactService strict = service(", serves_at_least: 100 %");
  c.is(strict.unavailability, "fraction_of_time_capacity<demand");
}

/// As B05.
TEST(ExactCase, E03_ThreeTiersWithImperfectCoverage) {
  const Exactly c("E03");
  const ExactService s = solved(e03()).services[0];
  constexpr double kHis = 1.5e-4;
  c.is(s.unavailability, "steady_unavailability", 1.0, kHis);
  c.is(s.outages_per_s * kYear_s, "outage_frequency_per_year", 1.0, kHis);
  c.is(s.mean_outage_s(), "mean_outage_duration_h", kHour_s, kHis);
  c.is(*s.first_outage_s, "MTTFF_h", kHour_s, kHis);
}

TEST(ExactCase, E04_StalePool) {
  const Exactly c("E04");
  const ExactService s = solved(e04()).services[0];
  c.is(s.load->unserved, "failed_request_fraction");
  c.is(s.load->failed_per_s * kYear_s, "failed_requests_per_year");
}

TEST(ExactCase, G05_Mirror) {
  const Exactly c("G05");
  const ExactService s =
      solved(raid(2, "1000000h", "level: 1, rebuild: exponential(mean=24h)"), until(87600))
          .services[0];
  c.is(*s.first_outage_s, "MTTDL_h", kHour_s);
  c.is(s.horizon->some_outage, "P(data loss in 10 years)");
}

TEST(ExactCase, G06_RaidSix) {
  const Exactly c("G06");
  for (const char* how : {"serial", "parallel"}) {
    const std::string rebuilds = how == std::string("serial") ? "one_at_a_time" : "parallel";
    const ExactService s =
        solved(
            raid(8, "500000h", "level: 6, rebuild: exponential(mean=30h), rebuilds: " + rebuilds),
            until(43800))
            .services[0];
    c.is(*s.first_outage_s, std::string("MTTDL_h(") + how + ")", kHour_s);
    c.is(s.horizon->some_outage, std::string("P(data loss in 5 years)(") + how + ")");
  }
}

TEST(ExactCase, G07_ReadErrorsWhileRebuilding) {
  const Exactly c("G07");
  const std::string keys = "level: 5, rebuilds: one_at_a_time, rebuild: exponential(mean=24h)";
  const ExactService s =
      solved(raid(8, "1000000h", keys + ", read_errors: 1e-15, disk_size: 4TB"), until(43800))
          .services[0];
  c.is(*s.first_outage_s, "MTTDL_h", kHour_s);
  c.is(s.horizon->some_outage, "P(data loss in 5 years)");
  const ExactService without = solved(raid(8, "1000000h", keys)).services[0];
  c.is(*without.first_outage_s, "MTTDL_without_UER_h", kHour_s);
}

TEST(ExactCase, G03_SynchronousPairStrictAndDegrading) {
  const Exactly c("G03");
  const auto pair = [](const char* keys) {
    return solved(copies("mttf: 1000h, mttr: 4h",
                         fmt::format("reads: any, replication: {{mode: synchronous{}", keys),
                         "reads: 100/s, writes: 100/s"));
  };
  const Exact strict = pair("}");
  c.is(1.0 - strict.services[1].unavailability, "read_availability_any_node");
  c.is(1.0 - strict.services[2].unavailability, "write_availability_strict");
  EXPECT_EQ(*strict.groups[0].lost_writes_per_s, 0.0);
  const Exact lenient = pair(", degrade_after: 0s}, stale_promotion: at_once");
  c.is(1.0 - lenient.services[2].unavailability, "write_availability_degrade");
  c.is(*lenient.groups[0].lost_writes_per_s * kYear_s, "lost_writes_per_year");
}

/// The same with a lag whose law has no memory, of which G01 has the mean: what is unsent is capped
/// by what was written since the promotion, w E[min(lag, up time)] = w / (1/lag + 1/MTTF).
TEST(ExactCase, G01_WithAnExponentialLag) {
  const Exact exact = solved(copies("mttf: 1000h, mttr: 1s",
                                    "replication: {lag: exponential(mean=5s)}, "
                                    "detection: perfect",
                                    "writes: 200/s"));
  const double per_failure = *exact.groups[0].lost_writes_per_s / exact.groups[0].begun_per_s;
  EXPECT_GT(exact.groups[0].begun_per_s * kYear_s, 8.0);
  EXPECT_NEAR(per_failure, 200.0 / (1.0 / 5.0 + 1.0 / 3.6e6), 1e-3);
}

TEST(ExactCase, G04_QuorumsOfReadsAndWrites) {
  const Exactly c("G04");
  struct Row {
    int n, w, r;
  };
  for (const Row& row : {Row{3, 2, 2}, {5, 3, 3}, {5, 4, 2}, {3, 3, 1}}) {
    const Exact exact = solved(
        quorum(row.n, "mttf: 1000h, mttr: 10h",
               fmt::format("election: none, write_quorum: {}, read_quorum: {}", row.w, row.r)));
    const auto check = [&](const ExactService& s, const char* what, const std::string& key) {
      const std::string of = fmt::format("({}={},{})", "N", row.n, key);
      c.is(s.unavailability, what + std::string("_unavailability") + of);
      c.is(s.outages_per_s * kYear_s, what + std::string("_outage_frequency_per_year") + of);
    };
    check(exact.services[1], "read", fmt::format("R={}", row.r));
    check(exact.services[2], "write", fmt::format("W={}", row.w));
  }
}

TEST(ExactCase, G08_ThreeRegions) {
  const Exactly c("G08");
  const Exact exact = solved(kThreeRegions);
  c.is(exact.services[1].unavailability, "read_unavailability");
  c.is(exact.services[2].unavailability, "write_unavailability");
  c.is(exact.services[2].outages_per_s * kYear_s, "write_outage_frequency_per_year");
  c.is(exact.services[3].unavailability, "region_unavailability");
  c.is(exact.services[3].outages_per_s * kYear_s, "region_outage_frequency_per_year");
}

TEST(ExactCase, G09_ElectionOfALeader) {
  const Exactly c("G09");
  const ExactService s = solved(quorum(3, "mttf: 200h, mttr: 2h",
                                       "election: {delay: {takes: exponential(mean=2s)}}", ""))
                             .services[0];
  c.is(s.unavailability, "steady_unavailability");
  c.frequency(s);
  c.is(share_of(s, {"g: election"}), "P(election in progress)");
  c.is(s.unavailability - share_of(s, {"g: election"}), "P(no majority)");
}

TEST(ExactCase, H01_FourReplicas) {
  const Exactly c("H01");
  const ExactService s = solved(h01(), until(8760)).services[0];
  c.is(s.unavailability, "steady_unavailability");
  c.is(-std::log10(s.unavailability), "nines");
  c.frequency(s);
  c.first_outage(s);
  c.is(s.horizon->some_outage, "P(outage in [0,8760h])");
  // And as four independent modules.
  ExactQuestion apart;
  apart.most_states_of_whole = 1;
  const Exact modules = solved(h01(), apart);
  EXPECT_EQ(modules.modules, 4U);
  EXPECT_FALSE(modules.whole);
  c.is(modules.services[0].unavailability, "steady_unavailability");
  c.frequency(modules.services[0]);
}

TEST(ExactCase, H02_LargeHighlyReliableSystem) {
  const Exactly c("H02");
  for (const int s : {1, 100}) {
    const Exact exact = solved(h02(s));
    EXPECT_EQ(exact.modules, 32U);
    EXPECT_FALSE(exact.whole);
    const std::string of = "(s=" + std::to_string(s) + ")";
    c.is(exact.services[0].unavailability, "steady_unavailability" + of);
    c.is(exact.services[0].outages_per_s * kYear_s, "outage_frequency_per_year" + of);
  }
}

TEST(ExactCase, H03_OneSharedCrew) {
  const Exactly c("H03");
  const ExactService s = solved(h03(), until(100)).services[0];
  c.is(s.unavailability, "steady_unavailability");
  c.frequency(s);
  c.first_outage(s);
  c.is(s.horizon->some_outage, "P(outage in [0,100h])");
}

TEST(ExactCase, J01_StickySessionsOfAConstantPopulation) {
  const Exactly c("J01");
  c.is(*solved(j01()).services[0].lost_sessions_per_s * kYear_s, "lost_sessions_per_year");
}

TEST(ExactCase, J02_SessionsPinnedToServers) {
  const Exactly c("J02");
  const ExactService s = solved(j02()).services[0];
  c.is(*s.lost_sessions_per_s * kYear_s, "lost_sessions_per_year");
  c.is(*s.session_lost, "P(session lost)");
  // Whoever lives ends at rate 1 / length, so as many live as end in that time.
  const double begun_per_s = *s.lost_sessions_per_s / *s.session_lost;
  c.is((begun_per_s - *s.lost_sessions_per_s) * 1800.0, "mean_sessions_alive");
}

/// A spare that does not age while it stands by, and one repairman: what keeps both down is what is
/// left of a repair when the other fails, so that only the transform of the repair enters.
double cold_pair_unavailability(double failures_per_h, double repair_h, double transform) {
  const double left_h = repair_h - (1.0 - transform) / failures_per_h;
  return left_h / (repair_h + transform / failures_per_h);
}

std::string cold_pair(const std::string& repair) {
  return "nines: 1\n"
         "components:\n"
         "  users: {kind: client}\n"
         "  n-[1..2]: {kind: node, failures: {f: {mttf: 1000h, time_to_repair: " +
         repair +
         ", repair: {crew: joe}}}}\n"
         "crews: {joe: {size: 1}}\n"
         "groups: {g: {policy: active_standby, members: n-*, dormancy: 0 %}}\n"
         "services: {s: {from: users, through: g}}\n";
}

/// Parts that have nothing to do with one another are chains of their own.
TEST(Failbacks, AreCountedApartFromTakeovers) {
  const std::string fails = "failures: {f: {mttf: 1000h, mttr: 10h}}";
  const auto pair = [&](const std::string& standby, const std::string& keys) {
    return solved(
               fmt::format(
                   "nines: 1\n"
                   "components:\n"
                   "  users: {{kind: client}}\n"
                   "  n-1: {{kind: node, {}}}\n"
                   "  n-2: {{kind: node{}}}\n"
                   "groups: {{g: {{policy: active_standby, members: n-*, detection: perfect{}}}}}\n"
                   "services: {{s: {{from: users, through: g}}}}\n",
                   fails, standby, keys))
        .groups.front();
  };
  // The standby never fails: each failure is followed by a takeover and a return.
  const ExactGroup returns = pair("", ", failback: automatic");
  EXPECT_NEAR(returns.begun_per_s * 1010.0 * kHour_s, 1.0, 1e-9);
  EXPECT_NEAR(returns.returned_per_s * 1010.0 * kHour_s, 1.0, 1e-9);
  const ExactGroup stays = pair(", " + fails, "");
  EXPECT_GT(stays.begun_per_s, 0.0);
  EXPECT_EQ(stays.returned_per_s, 0.0);
}

TEST(Parts, ThatAreIndependentAreSolvedApart) {
  const auto solved = [](const std::string& groups, const std::string& services) {
    const Topology topology = topology_of(
        "nines: 1\ncomponents:\n  users: {kind: client}\n"
        "  a-[1..2]: {kind: node, failures: {crash: {mttf: 120d, mttr: 5min}}}\n"
        "  b-[1..2]: {kind: node, failures: {crash: {mttf: 120d, mttr: 5min}}}\n" +
        groups + services);
    return solve(*compile(topology, Laws::memoryless), ExactQuestion{});
  };
  const std::string keys =
      "{policy: primary_replica, detection: perfect, replication: {lag: 300ms}, members: ";
  const Exact two = solved("groups:\n  a: " + keys + "a-*}\n  b: " + keys + "b-*}\n",
                           "services:\n  s: {from: users, through: a, workload: {writes: 10/s}}\n"
                           "  t: {from: users, through: b, workload: {writes: 10/s}}\n");
  const Exact one = solved("groups:\n  a: " + keys + "a-*}\n",
                           "services:\n  s: {from: users, through: a, workload: {writes: 10/s}}\n");
  ASSERT_EQ(two.services.size(), 2U);
  for (const ExactService& service : two.services) {
    EXPECT_NEAR(service.unavailability, one.services[0].unavailability,
                1e-9 * one.services[0].unavailability);
  }
  EXPECT_NEAR(*two.groups[1].lost_writes_per_s, *one.groups[0].lost_writes_per_s,
              1e-9 * *one.groups[0].lost_writes_per_s);
}

TEST(Parts, AreMultipliedHoweverManyTheyAre) {
  std::string groups;
  std::string through;
  for (int i = 1; i <= 50; ++i) {
    groups += fmt::format("  g-{0}: {{policy: active_active, members: [a-{0}, b-{0}]}}\n", i);
    through += fmt::format("{}g-{}", i == 1 ? "" : ", ", i);
  }
  const Topology topology = topology_of(
      "nines: 1\ncomponents:\n  users: {kind: client}\n"
      "  a-[1..50]: {kind: node, failures: {own: {mttf: 99999h, mttr: 1h}}}\n"
      "  b-[1..50]: {kind: node, failures: {own: {mttf: 99999h, mttr: 1h}}}\ngroups:\n" +
      groups + "services: {s: {from: users, through: [" + through + "]}}\n");
  const auto system = compile(topology);
  ExactQuestion question;
  question.interchangeable = interchangeable(topology, *system);
  question.apart_if_small = true;
  const double exact = -std::expm1(50 * std::log1p(-1e-10));
  EXPECT_NEAR(solve(*system, question).services[0].unavailability, exact, 1e-9 * exact);
}

/// Of parts that are alike what may happen to one is followed for all: a pool has as many states as
/// members, and two events in each. Each is down with 1 %: a binomial law.
TEST(Parts, OfAPoolAreFollowedTogether) {
  const Topology topology = topology_of(
      "nines: 1\ncomponents:\n  users: {kind: client}\n"
      "  a-[1..400]: {kind: node, failures: {own: {mttf: 99h, mttr: 1h}}}\n"
      "groups: {g: {policy: active_active, members: a-*, need: 390}}\n"
      "services: {s: {from: users, through: g}}\n");
  const auto system = compile(topology);
  ExactQuestion question;
  question.interchangeable = interchangeable(topology, *system);
  const Exact exact = solve(*system, question);
  EXPECT_EQ(exact.states, 401U);
  double term = std::exp(400 * std::log(0.99));  // so many are down
  double up = 0.0;
  for (int down = 0; down <= 10; ++down) {
    up += term;
    term *= (400.0 - down) / (down + 1) / 99.0;
  }
  EXPECT_NEAR(exact.services[0].unavailability, 1.0 - up, 1e-9 * (1.0 - up));
}

TEST(Phases, OfErlangAndHyperexponentialLawsAreExact) {
  const auto solved = [](const std::string& repair) {
    return solve(*compile(topology_of(cold_pair(repair))), {}).services[0].unavailability;
  };
  const double erlang = cold_pair_unavailability(1e-3, 100.0, std::pow(1.0 + 0.1 / 3.0, -3));
  EXPECT_NEAR(solved("erlang(k=3 mean=100h)"), erlang, 1e-11 * erlang);
  const double mixed =
      cold_pair_unavailability(1e-3, 0.9 * 20 + 0.1 * 820, 0.9 / 1.02 + 0.1 / 1.82);
  EXPECT_NEAR(solved("hyperexponential(90%=20h 10%=820h)"), mixed, 1e-11 * mixed);
}

TEST(Phases, ComeNearerToOtherLawsTheMoreThereAre) {
  const auto off = [](const std::string& repair, double mean_h, double transform, int phases) {
    ExactQuestion question;
    question.phases = phases;
    const double u =
        solve(*compile(topology_of(cold_pair(repair))), question).services[0].unavailability;
    return std::abs(u / cold_pair_unavailability(1e-3, mean_h, transform) - 1.0);
  };
  // The transform of a lognormal law, by its definition.
  const double sigma = std::sqrt(std::log(1.0 + 1.2 * 1.2));
  const double median_h = 100.0 / std::sqrt(1.0 + 1.2 * 1.2);
  double lognormal = 0.0;
  for (double z = -9.0; z <= 9.0; z += 1e-3) {
    lognormal += std::exp(-0.5 * z * z - 1e-3 * median_h * std::exp(sigma * z)) * 1e-3;
  }
  lognormal /= std::sqrt(2.0 * std::acos(-1.0));
  EXPECT_LT(off("lognormal(mean=100h cv=1.2)", 100.0, lognormal, 10), 0.01);
  EXPECT_LT(off("lognormal(mean=100h cv=1.2)", 100.0, lognormal, 30), 0.002);
  const double gamma = std::pow(1.0 + 0.4, -0.25);
  EXPECT_LT(off("gamma(mean=100h cv=2)", 100.0, gamma, 10), 0.02);
  EXPECT_LT(off("gamma(mean=100h cv=2)", 100.0, gamma, 20), 0.001);
  const double uniform = (std::exp(-0.01) - std::exp(-0.19)) / 0.18;
  EXPECT_LT(off("uniform(10h 190h)", 100.0, uniform, 20), 0.002);
  const double fixed = std::exp(-0.1);
  EXPECT_LT(off("100h", 100.0, fixed, 60), 0.02);
}

}  // namespace
}  // namespace nines::test::exact_test
