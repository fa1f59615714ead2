// The reference cases: exact values that nobody here computed, against topologies in our language.
// public.json says of each measure how it was derived. Every measure that nines has is compared.
#include <fmt/format.h>

#include "studies/run/run_campaign.hpp"
#include "tests/bench/large.hpp"
#include "tests/places.hpp"
#include "tests/reference/case.hpp"
#include "tests/reference/topologies.hpp"

namespace nines::test::cases_test {
namespace {

TEST(ReferenceCase, A01_SingleRepairableNode) {
  const Case c("A01");
  const std::string text = one_node("mttf: 1000h, mttr: 4h");
  const Answer a = ask(text, steady(1, 20'000));
  steady_measures(c, a);
  expect_agrees(a.service().nines, c.exact("nines"), "nines");
  c.agrees(a.service().downtime_per_year_s, "downtime_min_per_year", 60.0);
  c.agrees(a.service().outages_per_year, "outage_frequency_per_year");
  const Answer at_10h = ask(text, at_times({10}, 24, 2'000'000));
  c.agrees_as_probability(at_10h.service().available_at[0].second, "A(t=10h)");
  c.agrees_as_probability(at_10h.service().availability, "mean_interval_availability[0,24h]");
  const Answer year = ask(text, years(1, 20'000));
  c.agrees_as_probability(year.service().availability, "mean_interval_availability[0,8760h]");
  if (effort(true, false)) return;  // one year in 6,400 has no outage
  const Answer none = ask(text, first_outage_within(kYear_s, 20'000'000));
  c.agrees_as_probability(none.service().no_outage, "P(no outage in [0,8760h])");
}

TEST(ReferenceCase, A02_WeibullLivesLognormalRepairs) {
  const Case c("A02");
  const Answer a = ask(one_node("time_to_failure: weibull(shape=0.7 scale=4000h), "
                                "time_to_repair: lognormal(median=2h sigma=1.2)"),
                       steady(10, 20'000));
  steady_measures(c, a);
  c.agrees(a.service().outages_per_year, "outage_frequency_per_year");
  const Model& model = *a.system->model;
  EXPECT_NEAR(model.law(model.modes[0].life).mean() / kHour_s, c.exact("MTTF_h"), 1e-9 * 5063);
  EXPECT_NEAR(model.law(model.modes[0].repair).mean() / kHour_s, c.exact("MTTR_h"), 1e-9 * 4.1);
}

TEST(ReferenceCase, A03_LawOfTheNumberOfOutages) {
  const Case c("A03");
  const Answer a = ask(one_node("mttf: 2190h, mttr: 24h"), years(1, 400'000));
  c.agrees_as_probability(a.service().no_outage, "P(N=0)");
  for (const int n : {1, 2, 4, 8}) {
    c.agrees_as_probability(exactly(static_cast<std::uint64_t>(n), a),
                            "P(N=" + std::to_string(n) + ")");
  }
  double up_to_4 = static_cast<double>(a.outcome.summary.runs - a.summary().runs_with_outage);
  for (std::uint64_t n = 1; n <= 4; ++n) {
    up_to_4 += static_cast<double>(a.summary().runs_by_outages.at(n));
  }
  c.agrees_as_probability(share_of(up_to_4, a), "P(N<=4)");
  c.agrees(a.service().outages_per_year, "E[N]");
  // The variance, whose standard error is about variance * sqrt(2 / n) for a law near normal.
  const auto runs = static_cast<double>(a.outcome.summary.runs);
  const double mean = a.summary().counts.x / runs;
  const double variance = a.summary().counts.xx / runs - mean * mean;
  const double error = c.exact("Var[N]") * std::sqrt(2.5 / runs);
  EXPECT_NEAR(variance, c.exact("Var[N]"), 5.0 * error);
  EXPECT_LE(error, 0.02 * c.exact("Var[N]"));
}

TEST(ReferenceCase, A04_LawOfTheYearlyDowntime) {
  const Case c("A04");
  const Answer a = ask(one_node("mttf: 2190h, mttr: 2h") + "objectives: {availability: 99.9 %}\n",
                       years(1, 400'000));
  c.agrees_as_probability(a.service().no_outage, "P(D=0)");
  c.agrees_as_probability(downtime_within(4, a), "P(D<=4 h)");
  c.agrees_as_probability(a.estimates.objectives.at(0).met, "P(D<=8.76 h)");
  c.agrees_as_probability(downtime_within(20, a), "P(D<=20 h)");
  c.agrees(a.service().downtime_quantiles_s.p50, "downtime_quantile_0.5", kHour_s);
  c.agrees(a.service().downtime_quantiles_s.p95, "downtime_quantile_0.95", kHour_s);
  c.agrees(a.service().downtime_quantiles_s.p99, "downtime_quantile_0.99", kHour_s);
  // P(D <= the 90 % quantile) is 90 %.
  expect_agrees(downtime_within(c.exact("downtime_quantile_0.9"), a), 0.9, "quantile 0.9", true);
  c.agrees(a.service().downtime_per_year_s, "E[D]", kHour_s);
}

TEST(ReferenceCase, A05_WeibullNodeNewAgedAndStationary) {
  const Case c("A05");
  const std::string law = "time_to_failure: weibull(shape=2 scale=10000h), time_to_repair: 1ms";
  const auto with_age = [&](const std::string& age) {
    std::string text = one_node(law);
    return text.replace(text.find("kind: node"), 10, "kind: node, age: " + age);
  };
  const std::uint64_t runs = 200'000;
  c.agrees_as_probability(ask(one_node(law), years(1, runs)).service().no_outage,
                          "P(no outage in T | new)");
  c.agrees_as_probability(ask(with_age("5000h"), years(1, runs)).service().no_outage,
                          "P(no outage in T | age 5000, up)");
  c.agrees_as_probability(ask(one_node(law), steady(1, runs)).service().no_outage,
                          "P(no outage in T | stationary, up)");
}

TEST(ReferenceCase, B01_SeriesOfThreeNodes) {
  // P(no outage in [0,8760h]), 1.2e-4, is for the exact solver; that of A01 follows the same law.
  const Case c("B01");
  const std::string text = b01();
  const Answer a = ask(text, steady(1, 40'000));
  steady_measures(c, a);
  c.agrees(a.service().outages_per_year, "outage_frequency_per_year");
  c.agrees(*a.service().time_between_s, "mean_up_time_h", kHour_s);
  c.agrees(*a.service().outage_length_s, "mean_outage_duration_h", kHour_s);
  c.agrees(*ask(text, first_outage(20'000)).service().first_outage_s, "MTTFF_h", kHour_s);
  c.agrees_as_probability(ask(text, at_times({2}, 3, 5'000'000)).service().available_at[0].second,
                          "A(t=2h)");
}

TEST(ReferenceCase, B02_TwoNodesInParallel) {
  const Case c("B02");
  const std::string text = b02();
  const Answer a = ask(text, steady(10, 20'000));
  steady_measures(c, a);
  c.agrees(a.service().outages_per_year, "outage_frequency_per_year");
  c.agrees(*a.service().outage_length_s, "mean_outage_duration_h", kHour_s);
  c.agrees(*a.service().time_between_s, "mean_up_time_h", kHour_s);
  c.agrees(*ask(text, first_outage(20'000)).service().first_outage_s, "MTTFF_h", kHour_s);
  c.agrees_as_probability(ask(text, years(1, 100'000)).service().no_outage,
                          "P(no outage in [0,8760h])");
  const auto outages = static_cast<double>(a.summary().lengths_s.count());
  const double longer = a.summary().lengths_s.survival(10 * kHour_s);
  expect_agrees(share(longer * outages, outages, 0.95), c.exact("P(outage lasts more than 10 h)"),
                "P(outage lasts more than 10 h)", true);
}

/// What all cases of one service are asked.
struct Common {
  std::string id, text;
  double years;
  std::uint64_t runs;
  std::uint64_t first_outages;
};
class CommonMeasures : public testing::TestWithParam<Common> {};
TEST_P(CommonMeasures, AreSimulated) {
  const auto& [id, text, years, runs, first_outages] = GetParam();
  const Case c(id);
  const CaseTable table(id);
  const Answer a = ask(text, steady(years, runs));
  steady_measures(c, a);
  c.agrees(a.service().outages_per_year, "outage_frequency_per_year");
  if (table.has("mean_outage_duration_h")) {
    c.agrees(*a.service().outage_length_s, "mean_outage_duration_h", kHour_s);
  }
  if (!table.has("MTTFF_h")) return;
  c.agrees(*ask(text, first_outage(first_outages)).service().first_outage_s, "MTTFF_h", kHour_s);
}
/// A pair in parallel with repairs of a fixed length, of which one crew does one at a time.
const char* const kFixedRepairs =
    "nines: 1\n"
    "crews: {ops: {size: 1}}\n"
    "components:\n"
    "  users: {kind: client}\n"
    "  n-[1..2]: {kind: node, failures: {f: {mttf: 100h, time_to_repair: 10h, repair: {crew: "
    "ops}}}}\n"
    "groups: {g: {policy: active_active, members: n-*}}\n"
    "services: {s: {from: users, through: g}}\n";
INSTANTIATE_TEST_SUITE_P(ReferenceCase, CommonMeasures,
                         testing::Values(Common{"B03", b03(), 10, 10'000, 20'000},
                                         Common{"B04", b04(), 20, 10'000, 20'000},
                                         Common{"B08", b08(), 10, 10'000, 20'000},
                                         Common{"C01", c01(), 10, 10'000, 10'000},
                                         Common{"C05", c05(), 10, 10'000, 0},
                                         Common{"K02", kFixedRepairs, 1, 20'000, 20'000}),
                         [](const auto& test) { return test.param.id; });

TEST(ReferenceCase, B09_WorkstationsAndFileServer) {
  const Case c("B09");
  const std::string text = b09();
  const Answer a = ask(text, steady(100, 20'000));
  steady_measures(c, a);
  c.agrees(a.service(1).unavailability, "P(file server down)");
  const std::string alone = text.substr(0, text.find("  server: {from"));
  c.agrees(*ask(alone, first_outage(20'000)).service().first_outage_s, "MTTFF_h", kHour_s);
}

TEST(ReferenceCase, B10_OneCrewByOrderOfArrivalOrPriority) {
  const Case c("B10");
  const auto unavailability = [](const std::string& crew, const std::string& a_priority,
                                 const std::string& b_priority) {
    return ask(b10(crew, a_priority, b_priority), steady(10, ample(20'000)))
        .service()
        .unavailability;
  };
  c.agrees(unavailability("discipline: fcfs", "", ""), "U_FCFS");
  c.agrees(unavailability("discipline: preemptive", ", priority: 1", ", priority: 2"),
           "U_priority_A");
  c.agrees(unavailability("discipline: preemptive", ", priority: 2", ", priority: 1"),
           "U_priority_B");
  c.agrees(unavailability("size: 2", "", ""), "U_two_crews");
  c.agrees(unavailability("", "", ""), "U_two_crews");
}

TEST(ReferenceCase, C02_CompleteGraphOfFour) {
  // All-terminal reliability asks whether all nodes reach one another: no service does.
  const Case c("C02");
  const std::string text = c02();
  const Answer a = ask(text, steady(10, 20'000));
  c.agrees(a.service().unavailability, "two_terminal_unreliability");
  c.agrees_as_probability(a.service().availability, "two_terminal_reliability");
}

TEST(ReferenceCase, C03_LadderNetwork) {
  const Case c("C03");
  for (const char* to : {"b4", "a4", "b0"}) {
    const std::string text = c03(to);
    const Answer a = ask(text, steady(1, 4'000));
    c.agrees(a.service().unavailability, std::string("two_terminal_unreliability(a0,") + to + ")");
  }
}

TEST(ReferenceCase, C04_Dodecahedron) {
  // Links that fail less often, down to 2e-12, are for structure.
  const Answer a = ask(c04("mttf: 9h, mttr: 1h"), steady(1, ample(1'500)));
  Case("C04").agrees(a.service().unavailability, "two_terminal_unreliability(q=0.1)");
}

TEST(ReferenceCase, D01_BetaFactor) {
  const Case c("D01");
  const std::string text = d01();
  // A node fails in one way or the other; while it is down neither clock runs, as in the model.
  const Answer a = ask(text, steady(1000, 2'000));
  steady_measures(c, a);
  c.agrees(a.service().outages_per_year, "outage_frequency_per_year");
  c.agrees(a.service(1).unavailability, "node_unavailability");
  const Answer first = ask(text, first_outage(10'000));
  c.agrees(*first.service().first_outage_s, "MTTFF_h", kHour_s);
}

TEST(ReferenceCase, D02_TwoRacks) {
  const Case c("D02");
  const auto answer = [&](int k, const Campaign& campaign) { return ask(d02(k), campaign); };
  const Answer one = answer(1, steady(1000, 8'000));
  c.agrees(one.service().unavailability, "steady_unavailability(k=1)");
  c.agrees(one.service().outages_per_year, "outage_frequency_per_year(k=1)");
  const Answer two = answer(2, steady(1000, 1'000));
  c.agrees(two.service().unavailability, "steady_unavailability(k=2)");
  c.agrees(two.service().outages_per_year, "outage_frequency_per_year(k=2)");
  const Answer three = answer(3, steady(100, 500));
  c.agrees(three.service().unavailability, "steady_unavailability(k=3)");
  c.agrees(three.service().outages_per_year, "outage_frequency_per_year(k=3)");
}

TEST(ReferenceCase, D03_ZonesAndShocks) {
  const Case c("D03");
  const std::string text = d03();
  const Answer a = ask(text, steady(100, 5'000));
  steady_measures(c, a);
  c.agrees(a.service().outages_per_year, "outage_frequency_per_year");
  c.agrees(a.service(1).unavailability, "P(all three down)");
  const Answer first = ask(text, first_outage(10'000));
  c.agrees(*first.service().first_outage_s, "MTTFF_h", kHour_s);
}

/// Requests that were not served, of one service.
Estimate lost_per_year(const Answer& a, double per_year_offered) {
  return map_falling(*a.service().request_availability,
                     [&](double served) { return (1.0 - served) * per_year_offered; });
}

TEST(ReferenceCase, E01_CapacityOfFiveServers) {
  // "Down" below half of the demand has a probability of 1.3e-8: for the exact solver.
  const Case c("E01");
  const Answer a = ask(std::string(kFiveServers) +
                           "services:\n  s: {from: users, through: web, serves_at_least: 50 %, "
                           "workload: {reads: 1000/s}}\n",
                       steady(10, 10'000));
  const double year = c.exact("P(degraded)") * kYear_s;
  expect_agrees(*a.service().degraded_per_year_s, year, "degraded time");
  const double offered = 1000.0 * kYear_s;
  expect_agrees(lost_per_year(a, offered), c.exact("lost_requests_per_year"), "lost requests");
  c.agrees_as_probability(*a.service().request_availability, "expected_served_fraction");
  // The same as an outage: a service that is down as soon as it is overloaded.
  const Answer strict = ask(std::string(kFiveServers) +
                                "services:\n  s: {from: users, through: web, "
                                "serves_at_least: 100 %, workload: {reads: 1000/s}}\n",
                            steady(10, 10'000));
  c.agrees(strict.service().unavailability, "P(capacity<demand)");
  c.agrees_as_probability(strict.service().availability, "P(full)");
  c.agrees(strict.service().outages_per_year, "overload_frequency_per_year");
  c.agrees(*strict.service().outage_length_s, "mean_overload_duration_h", kHour_s);
}

TEST(ReferenceCase, E02_DailyProfile) {
  const Case c("E02");
  const std::string service =
      "services:\n  s: {from: users, through: web, workload: {reads: 1000/s},\n"
      "      profile: {night: {hours: 20:00-08:00, load: 40 %}}";
  // The steady state of the failures, whole days of the profile.
  const Answer a = ask(kFiveServers + service + "}\n", steady(10, ample(8'000)));
  expect_agrees(lost_per_year(a, 700.0 * kYear_s), c.exact("lost_requests_per_year"),
                "lost requests");
  c.agrees_as_probability(*a.service().request_availability, "served_requests/offered_requests");
  const Answer strict =
      ask(kFiveServers + service + ", serves_at_least: 100 %}\n", steady(10, ample(8'000)));
  c.agrees(strict.service().unavailability, "fraction_of_time_capacity<demand");
}

TEST(ReferenceCase, G05_Mirror) {
  // P(data loss in 10 years) = 4e-6 is for the exact solver.
  const Case c("G05");
  const Answer a =
      ask(raid(2, "1000000h", "level: 1, rebuild: exponential(mean=24h)"), first_outage(2'800));
  c.agrees(*a.service().first_outage_s, "MTTDL_h", kHour_s);
}

TEST(ReferenceCase, G07_ReadErrorsWhileRebuilding) {
  // G06, RAID-6 with an MTTDL of 47 million years, is out of reach of simulation; a scaled sibling
  // is held to its closed form in the tests of RAID.
  const Case c("G07");
  const std::string keys = "level: 5, rebuilds: one_at_a_time, rebuild: exponential(mean=24h)";
  const std::string with_errors = keys + ", read_errors: 1e-15, disk_size: 4TB";
  const Answer loss = ask(raid(8, "1000000h", with_errors), first_outage(10'000));
  c.agrees(*loss.service().first_outage_s, "MTTDL_h", kHour_s);
  const Answer five_years =
      ask(raid(8, "1000000h", with_errors), first_outage_within(5 * kYear_s, 200'000));
  const double lost = c.exact("P(data loss in 5 years)");
  expect_agrees(map_falling(five_years.service().no_outage, [](double p) { return 1.0 - p; }), lost,
                "P(data loss in 5 years)");
  const Answer without = ask(raid(8, "1000000h", keys), first_outage(3'000));
  c.agrees(*without.service().first_outage_s, "MTTDL_without_UER_h", kHour_s);
}

// ---- Copies of a database ----------------------------------------------------------------------

const LossEstimates& losses_of(const Answer& a) { return *a.estimates.groups[0].losses; }

TEST(ReferenceCase, G01_AsynchronousReplicaWithAConstantLag) {
  // The case's replica never fails; ours does, for a second, which matters once in 4e6 failures.
  const Case c("G01");
  const Answer a = ask(copies("mttf: 1000h, time_to_repair: 1s",
                              "replication: {lag: 5s}, detection: {delay: {down: 0s}}, takeover: "
                              "60s",
                              "writes: 200/s"),
                       steady(1, 20'000));
  const LossEstimates& losses = losses_of(a);
  c.agrees(a.service().unavailability, "steady_unavailability");
  c.agrees(losses.lost_writes_per_year, "lost_writes_per_year");
  const double accepted = 200.0 * kYear_s * (1.0 - c.exact("steady_unavailability"));  // a year
  const Estimate& lost = losses.lost_writes_per_year;
  c.agrees({lost.value / accepted, lost.low / accepted, lost.high / accepted},
           "lost_fraction_of_accepted_writes");
  // Nearly all failures lose 1,000 writes; the few soon after the last promotion lose fewer, and
  // the standard deviation that they make is w sqrt(E[(L - up time)^2]) = w sqrt(L^3 / (3 MTTF)).
  const double error = 200.0 * std::sqrt(125.0 / (3.0 * 1000.0 * kHour_s)) /
                       std::sqrt(losses.losses_per_year.value * 20'000);
  EXPECT_NEAR(losses.writes->mean_s.value, c.exact("expected_lost_writes_per_failure"),
              5.0 * error);
  EXPECT_LE(losses.largest_loss, 1000.0 + 1e-6);
}

TEST(ReferenceCase, G02_SnapshotsShippedPeriodically) {
  const Case c("G02");
  const auto keys = [](const char* ship) {
    return fmt::format(
        "replication: {{mode: periodic, every: 15min, ship: {}}}, detection: {{delay: {{down: "
        "0s}}}}, takeover: 60s",
        ship);
  };
  // After some hours the snapshots are at a random phase of the failure, which comes but once.
  const auto once = [&](const char* ship) {
    return ask(copies("time_to_failure: shifted(2h uniform(0h 10h)), time_to_repair: 20d",
                      keys(ship), "writes: 50/s"),
               years(1.0 / 365.0, 40'000));
  };
  const Answer a = once("2min");
  const LossEstimates& losses = losses_of(a);
  c.agrees(losses.writes->mean_s, "expected_lost_writes");
  c.agrees(losses.reach_s->mean_s, "mean_loss_window_min", 60.0);
  EXPECT_NEAR(losses.furthest_s, c.exact("max_loss_window_min") * 60.0, 1.0);
  const double runs = static_cast<double>(a.outcome.summary.runs);
  const double longer = a.outcome.summary.groups[0].loss_reach_s.survival(900.0);
  c.agrees(share(longer * runs, runs, 0.95), "P(loss window > 15 min)");
  c.agrees(losses_of(once("0s")).writes->mean_s, "expected_lost_writes_if_shipping_instant");
}

TEST(ReferenceCase, G03_SynchronousPairStrictAndDegrading) {
  const Case c("G03");
  const auto pair = [](const char* keys) {
    return copies("mttf: 1000h, mttr: 4h",
                  fmt::format("reads: any, replication: {{mode: synchronous{}}}", keys),
                  "reads: 100/s, writes: 100/s");
  };
  const Answer strict = ask(pair(""), steady(20, 6'000));
  c.agrees(strict.service(2).availability, "write_availability_strict");
  expect_agrees(map_falling(strict.service(1).availability, [](double x) { return 1.0 - x; }),
                1.0 - c.exact("read_availability_any_node"), "reads");
  EXPECT_EQ(losses_of(strict).lost_writes_per_year.value, 0.0);
  const Answer lenient =
      ask(pair(", degrade_after: 0s}, stale_promotion: at_once, failback: none, detection: "
               "{delay: {down: 0s}"),
          steady(50, 6'000));
  expect_agrees(map_falling(lenient.service(2).availability, [](double x) { return 1.0 - x; }),
                1.0 - c.exact("write_availability_degrade"), "writes");
  c.agrees(losses_of(lenient).losses_per_year, "loss_events_per_year");
  c.agrees(losses_of(lenient).lost_writes_per_year, "lost_writes_per_year");
}

TEST(ReferenceCase, G04_QuorumsOfReadsAndWrites) {
  const Case c("G04");
  struct Row {
    int n, w, r;
  };
  for (const Row& row : {Row{3, 2, 2}, {5, 3, 3}, {5, 4, 2}, {3, 3, 1}}) {
    const Answer a =
        ask(quorum(row.n, "mttf: 1000h, mttr: 10h",
                   fmt::format("election: none, write_quorum: {}, read_quorum: {}", row.w, row.r)),
            steady(50, 6'000));
    const auto check = [&](std::size_t service, const char* what, const std::string& key) {
      const std::string of = fmt::format("(N={},{})", row.n, key);
      const ServiceEstimates& s = a.service(service);
      // Of reads with R = 2 of 5 and R = 1 of 3 unavailability is for the exact solver.
      if (c.exact(what + std::string("_outage_frequency_per_year") + of) < 0.01) return;
      c.agrees(s.unavailability, what + std::string("_unavailability") + of);
      c.agrees(s.outages_per_year, what + std::string("_outage_frequency_per_year") + of);
    };
    check(1, "read", fmt::format("R={}", row.r));
    check(2, "write", fmt::format("W={}", row.w));
  }
}

TEST(ReferenceCase, G08_ThreeRegions) {
  // Of reads the unavailability, 5e-10, is for the exact solver.
  const Case c("G08");
  const Answer a = ask(kThreeRegions, steady(200, 4'000));
  c.agrees(a.service(2).unavailability, "write_unavailability");
  c.agrees(a.service(2).outages_per_year, "write_outage_frequency_per_year");
  c.agrees(a.service(3).unavailability, "region_unavailability");
  c.agrees(a.service(3).outages_per_year, "region_outage_frequency_per_year");
}

TEST(ReferenceCase, G09_ElectionOfALeader) {
  const Case c("G09");
  const Answer a =
      ask(quorum(3, "mttf: 200h, mttr: 2h", "election: {delay: {takes: exponential(mean=2s)}}", ""),
          steady(10, 4'000));
  c.agrees(a.service().unavailability, "steady_unavailability");
  c.agrees(a.service().outages_per_year, "outage_frequency_per_year");
  for (const BlameShare& share : a.service().by_set) {
    if (share.names.front() != "g: election") continue;
    const double u = c.exact("steady_unavailability");
    expect_agrees(share.share, c.exact("P(election in progress)") / u, "election");
  }
}

TEST(ReferenceCase, K05_MirrorWithAFixedRebuild) {
  const Case c("K05");
  const Answer fixed = ask(raid(2, "50000h", "level: 1, rebuild: 100h"), first_outage(8'000));
  c.agrees(*fixed.service().first_outage_s, "MTTDL_h", kHour_s);
  const Answer drawn =
      ask(raid(2, "50000h", "level: 1, rebuild: exponential(mean=100h)"), first_outage(8'000));
  c.agrees(*drawn.service().first_outage_s, "MTTDL_exponential_rebuild_h", kHour_s);
}

// The benchmark models: only means matter to independent renewals, so their exact steady state is
// known whatever the laws.

TEST(BenchmarkModel, MediumHasItsExactUnavailability) {
  std::ifstream file(source_path("tests/bench/medium.yaml"));
  const std::string text(std::istreambuf_iterator<char>(file), {});
  const Answer a = ask(text, steady(10, 20'000));
  EXPECT_TRUE(a.outcome.warm_up.exact);
  expect_agrees(a.service().unavailability, 1.433518e-05, "medium");
  EXPECT_LE(a.service().unavailability.low, 1.433518e-05);
  EXPECT_GE(a.service().unavailability.high, 1.433518e-05);
}

TEST(BenchmarkModel, LargeHasItsExactMeanUnavailability) {
  // The mean over a thousand services that share racks: its error from independent batches.
  constexpr int kBatches = 16;
  const auto system = compile(topology_of(bench::large_text()));
  double sum = 0.0;
  double squares = 0.0;
  for (std::uint64_t seed = 1; seed <= kBatches; ++seed) {
    Campaign e = steady(1, 640);
    e.seed = seed;
    const Outcome outcome = run_campaign(*system, e);
    double down_s = 0.0;
    for (const ServiceSummary& service : outcome.summary.services) down_s += service.down.x;
    const double mean = down_s / outcome.summary.observed_s / 1000.0;
    sum += mean;
    squares += mean * mean;
  }
  const double mean = sum / kBatches;
  const double error = std::sqrt((squares / kBatches - mean * mean) / (kBatches - 1));
  const double half = t_quantile_upper(0.95, kBatches - 1) * error;
  EXPECT_LE(std::fabs(mean - 8.120311e-08), half) << mean << " ± " << half;
  EXPECT_LE(error, effort(0.1, 0.05) * mean);
}

TEST(ReferenceCase, K01_InfantMortalityInTheFirstYear) {
  const Case c("K01");
  const Answer a = ask(one_node("time_to_failure: weibull(shape=0.6 scale=5000h), "
                                "time_to_repair: 4h"),
                       years(1, 200'000));
  c.agrees(a.service().outages_per_year, "E[N]");
  c.agrees(a.service().downtime_per_year_s, "E[D]", kHour_s);
  c.agrees_as_probability(a.service().availability, "mean_interval_availability[0,8760h]");
  c.agrees_as_probability(a.service().no_outage, "P(N=0)");
  c.agrees_as_probability(exactly(1, a), "P(N=1)");
  double four_or_more = 0.0;
  for (const auto& [n, runs] : a.summary().runs_by_outages) {
    if (n >= 4) four_or_more += static_cast<double>(runs);
  }
  c.agrees_as_probability(share_of(four_or_more, a), "P(N>=4)");
  const Model& model = *a.system->model;
  EXPECT_NEAR(model.law(model.modes[0].life).mean() / kHour_s, c.exact("MTTF_h"), 1e-9 * 7523);
}

TEST(ReferenceCase, K04_DeterministicRepairPointAvailability) {
  const Case c("K04");
  const std::string text = one_node("mttf: 10h, time_to_repair: 5h");
  const Answer a = ask(text, at_times({4, 5, 7.5, 10, 15, 40}, 41, 1'000'000));
  const char* const names[] = {"A(t=4h)",  "A(t=5h)",  "A(t=7.5h)",
                               "A(t=10h)", "A(t=15h)", "A(t=40h)"};
  for (std::size_t i = 0; i < std::size(names); ++i) {
    c.agrees_as_probability(a.service().available_at[i].second, names[i]);
  }
  Campaign long_run = steady(1, 2'000);
  expect_agrees(ask(text, long_run).service().availability, c.exact("steady_availability"),
                "steady_availability", true);
}

}  // namespace
}  // namespace nines::test::cases_test
