// What a decision rests on: objectives by service, doubt about inputs, and the lines of the
// summary.
#include <regex>

#include <fmt/format.h>
#include <gtest/gtest.h>

#include "models/measures/summary_bytes.hpp"
#include "studies/rare_events/combine.hpp"
#include "studies/report/summary/summary.hpp"
#include "studies/run/run_campaign.hpp"
#include "studies/study/bottleneck.hpp"
#include "studies/study/sensitivity.hpp"
#include "tests/support.hpp"
#include "topologies/structure/blind_spots.hpp"

namespace nines::test::decision_test {
namespace {

Loaded loaded_from(const std::string& text) {
  Loaded loaded = load_topology("test.yaml", "nines: 1\n" + text, "");
  if (!loaded.topology) throw std::invalid_argument(render(loaded.diagnostics, loaded.source));
  return loaded;
}

Estimate met(const Estimates& estimates, const std::string& name, const std::string& of) {
  for (const ObjectiveEstimate& o : estimates.objectives) {
    if (o.name == name && o.of == of) return o.met;
  }
  throw std::invalid_argument("no objective " + name + " of " + of);
}

/// Outages of 10 min come once a year to `a`, those of 20 min once in two years to `b`. `c` loses
/// half of its requests for 20 min once a year, and is up.
const char* const kThreeServices = R"(components:
  users: {kind: client}
  a: {kind: node, failures: {f: {mttf: 1y, time_to_repair: 10min}}}
  b: {kind: node, failures: {f: {mttf: 2y, time_to_repair: 20min}}}
  c: {kind: node, capacity: 100/s, failures: {f: {mttf: 1y, time_to_repair: 20min, degraded: 25 %}}}
groups:
  ga: {policy: active_active, members: a}
  gb: {policy: active_active, members: b}
  gc: {policy: active_active, members: c}
services:
  a: {from: users, through: ga, objectives: {availability: 99.995 %}}
  b: {from: users, through: gb, objectives: {rto: 15min}}
  c: {from: users, through: gc, workload: {reads: 50/s}}
objectives: {availability: 99.999 %, requests: 99.997 %, rto: 30min}
)";

TEST(Objectives, OfEachServiceHavePoissonOdds) {
  const Loaded loaded = loaded_from(kThreeServices);
  const System& system = loaded.topology->system();
  Campaign campaign = campaign_for(*loaded.topology);
  campaign.runs = 20'000;
  const Estimates e = estimate(system, campaign, run_campaign(system, campaign));
  const double two_at_most = 2.5 * std::exp(-1.0);  // 26 min are allowed
  expect_agrees(met(e, "availability", "a"), two_at_most, "own availability", true);
  expect_agrees(met(e, "availability", "b"), std::exp(-0.5), "that of the topology", true);
  expect_agrees(met(e, "availability", ""), two_at_most * std::exp(-0.5), "all at once", true);
  expect_agrees(met(e, "rto_s", "b"), std::exp(-0.5), "own rto", true);
  expect_agrees(met(e, "rto_s", ""), std::exp(-0.5), "rto of all", true);
  expect_agrees(met(e, "requests", "c"), 2.0 * std::exp(-1.0), "16 min of requests", true);
  EXPECT_EQ(met(e, "requests", "").value, met(e, "requests", "c").value);
  EXPECT_EQ(met(e, "rto_s", "a").value, 1.0);
  EXPECT_EQ(met(e, "availability", "c").value, 1.0);
  EXPECT_THROW(met(e, "requests", "a"), std::invalid_argument);
}

TEST(Objectives, OfSingleServicesAreNotToldOfRunsThatDidNotCountThem) {
  const Loaded loaded = loaded_from(kThreeServices);
  const System& system = loaded.topology->system();
  Campaign campaign = campaign_for(*loaded.topology);
  campaign.runs = 64;
  const RunsSummary now = run_campaign(system, campaign).summary;
  RunsSummary earlier = now;
  for (ServiceSummary& service : earlier.services) service.figures.erase(kMissedRuns);
  EXPECT_THROW(met(estimate(system, campaign, earlier), "availability", "a"),
               std::invalid_argument);
}

/// Down for (mttr / mttf)² of the time: far too seldom for plain runs.
std::string pair_with(const std::string& mode) {
  return fmt::format(R"(components:
  users: {{kind: client}}
  lb: {{kind: node, failures: {{f: {{mttf: 1e9y (1e8y..1e10y), mttr: 1s}}}}}}
  n-[1..2]: {{kind: node, failures: {{f: {{{}}}}}}}
groups: {{edge: {{policy: active_active, members: lb}}, g: {{policy: active_active, members: n-*}}}}
services: {{app: {{from: users, through: [edge, g]}}}}
)",
                     mode);
}

Campaign as_needed() {
  Campaign campaign;
  campaign.sampling = Sampling::as_needed;
  return campaign;
}

TEST(DoubtAbout, ARareOutageIsTheRangeOfItsFormula) {
  const Loaded loaded = loaded_from(pair_with("mttf: 4y (1y..16y), mttr: 1h (59min..61min)"));
  const Outcome outcome =
      run_campaign(loaded.topology->system(), as_needed(), {}, loaded.topology.get());
  const ServiceDoubt doubt =
      doubt_about(loaded, as_needed(), outcome).value_or(InputDoubt{}).services.at(0);
  // One in 20 of a triangular law between -1 and 1 lies beyond 1 - sqrt(0.1).
  const double usual = std::pow(kHour_s / (4 * kYear_s), 2);
  const double times = std::pow(4.0, 2 * (1.0 - std::sqrt(0.1)));
  // A stretch of the hypercube is a sixtieth: a factor of 1.16 there.
  EXPECT_NEAR(std::log(doubt.unavailability.p95 / usual), std::log(times), 0.25);
  EXPECT_NEAR(std::log(doubt.unavailability.p05 / usual), -std::log(times), 0.25);
  ASSERT_EQ(doubt.matter_most.size(), 1U);
  EXPECT_EQ(doubt.matter_most[0], loaded.source.text().find("4y (1y"));
}

TEST(DoubtAbout, ARangeThatMakesNoTopologyLeavesTheResult) {
  const Loaded loaded = loaded_from(R"(components:
  users: {kind: client}
  a: {kind: node, capacity: 100/s (30/s..200/s), failures: {f: {mttf: 1y, mttr: 1h}}}
groups: {g: {policy: active_active, members: a}}
services: {s: {from: users, through: g, serves_at_least: 90 %, workload: {reads: 50/s}}}
)");
  Campaign campaign;
  campaign.runs = 64;
  EXPECT_FALSE(doubt_about(loaded, campaign, run_campaign(loaded.topology->system(), campaign)));
}

TEST(InputEffects, OfAPairAreSquares) {
  const InputEffects all = try_inputs(
      loaded_from(pair_with("mttf: 1y, time_to_repair: lognormal(median=3h p95=9h)")), as_needed());
  ASSERT_EQ(all.effects.size(), 4U);
  for (const InputEffect& effect : all.effects) {
    const double larger = effect.input.name() == "n-[1..2] f mttf" ? 0.25
                          : effect.input.path.ends_with("repair")  ? 4.0
                                                                   : 1.0;
    EXPECT_NEAR(effect.times[1].value_or(0.0), larger, 0.15 * larger) << effect.input.path;
    EXPECT_NEAR(effect.times[0].value_or(0.0), 1.0 / larger, 0.15 / larger) << effect.input.path;
    EXPECT_EQ(effect.weight() > 0, &effect < &all.effects[2]);
  }
}

std::string in_zones(const std::string& zone, const std::string& more = "") {
  return fmt::format(R"(domains: {{"zone-[1..2]": {}}}
components:
  users: {{kind: client}}
  web-[1..6]: {{kind: node, type: server, capacity: 200/s}}
  db-[1..2]: {{kind: node, type: server}}
types:
  server: {{domain: {{spread: [zone-1, zone-2]}}, failures: {{f: {{mttf: 1y, mttr: 1h}}}}}}
groups:
  web: {{policy: active_active, members: web-*}}
  db: {{policy: active_standby, members: db-*{}}}
services: {{shop: {{from: users, through: [web, db], workload: {{reads: 850/s}}}}}}
)",
                     zone, more);
}

TEST(BlindSpots, EndWithWhatTheFileGets) {
  const Loaded idle = loaded_from(in_zones("{}"));
  EXPECT_EQ(blind_spots_of(*idle.topology).never_fail,
            (std::vector<std::string>{"zone-1", "zone-2"}));
  EXPECT_TRUE(blind_spots_of(*idle.topology).nothing_fails_together);
  const Loaded failing = loaded_from(in_zones("{part: zone}"));
  const BlindSpots spots = blind_spots_of(*failing.topology);
  EXPECT_TRUE(spots.never_fail.empty() && !spots.nothing_fails_together);
  ASSERT_EQ(spots.independent.size(), 1U);
  EXPECT_EQ(spots.independent[0]->name, "db");
  const Loaded erring =
      loaded_from(in_zones("{part: zone}", ", mistakes: {share: 1 %, strikes: all, takes: 1h}"));
  EXPECT_TRUE(blind_spots_of(*erring.topology).independent.empty());
}

TEST(Shortfall, NamesTheLossThatLeavesLeast) {
  const Shortfall found =
      shortfall_of(*loaded_from(in_zones("{}")).topology, kYear_s).value_or(Shortfall{});
  EXPECT_EQ(found.without + ": " + found.left.text(), "zone-1: 850/s against 600/s in 'web'");
  const std::string enough = std::regex_replace(in_zones("{}"), std::regex("850/s"), "600/s");
  EXPECT_FALSE(shortfall_of(*loaded_from(enough).topology, kYear_s));
}

TEST(Summary, OfEachTopologyOfTheLibraryIsShortInBothLanguages) {
  const std::regex english("\\b(the|of|in|and|down|year|with)\\b(?!-)");
  for (const std::string& name : library_names()) {
    const Loaded loaded = load_topology_file(library_path(name));
    const Prepared& topology = *loaded.topology;
    Campaign campaign = campaign_for(topology);
    campaign.runs = 4;
    campaign.horizon_s = kYear_s / 4;
    const Outcome outcome = run_campaign(topology.system(), campaign);
    const Estimates estimates = estimate(topology.system(), campaign, outcome);
    const std::size_t services = topology.services.size();
    for (const cli::Language language : {cli::Language::english, cli::Language::korean}) {
      const cli::RunSummary summary =
          cli::summary_of({topology, campaign, outcome, estimates}, {language});
      EXPECT_LE(1 + summary.lines.size(), 12 + (services > 1 ? 2 * services : 0)) << name;
      for (const cli::SummaryLine& line : summary.lines) {
        EXPECT_FALSE(language == cli::Language::korean && std::regex_search(line.text, english))
            << name << ": " << line.text;
      }
    }
  }
}

}  // namespace
}  // namespace nines::test::decision_test
