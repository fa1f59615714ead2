// Tests `ride_through` and `recharge` against closed forms, and together with other mechanisms.
#include <algorithm>
#include <cmath>
#include <string>
#include <vector>

#include <fmt/format.h>

#include "engine/solve/explore.hpp"
#include "studies/simulation/estimate/period.hpp"
#include "studies/simulation/estimate/single_failures.hpp"
#include "studies/simulation/exact/exact.hpp"
#include "studies/simulation/run/simulate.hpp"
#include "tests/models/campaigns.hpp"
#include "topologies/compiling/symmetry.hpp"
#include "topologies/loading/warnings.hpp"

namespace nines::test::ride_through_test {
namespace {

/// Returns a server behind a UPS. Each argument holds further keys of that entry.
std::string ups_yaml(const std::string& mains, const std::string& ups,
                     const std::string& server = "") {
  return fmt::format(R"(nines: 1
domains:
  mains: {{{}}}
  ups: {{depends_on: mains, {}}}
components:
  users: {{kind: client}}
  server: {{kind: node, domain: ups, {}}}
groups: {{app: {{policy: active_active, members: server}}}}
services: {{site: {{from: users, through: app}}}}
)",
                     mains, ups, server);
}

/// Returns the downtime in one run of ten hours, in minutes, with `faults` as scripted faults.
double minutes_down(const std::string& text, const std::string& faults) {
  const std::string all = faults.empty() ? text : text + "faults: [" + faults + "]\n";
  const double minutes =
      run_topology(all, fixed_runs(10 * kHour_s, 1)).service().unavailability.value * 600.0;
  return std::round(1e6 * minutes) / 1e6;
}

std::string power_cut(const std::string& at, const std::string& duration) {
  return fmt::format("{{at: {}, component: mains, for: {}}}, ", at, duration);
}

ExactSolution solve_with_lumping(const std::string& text, bool lumps = true) {
  const Topology topology = topology_from_yaml(text);
  const auto system = compile(topology);
  ExactSolverOptions options;
  if (lumps) options.interchangeable_sets = find_interchangeable_components(topology, *system);
  return solve_exact(*system, options);
}

TEST(RideThrough, DelaysTheOutageByItsTime) {
  const std::string text = ups_yaml("", "ride_through: 10min");
  EXPECT_EQ(minutes_down(text, power_cut("1h", "9min")), 0);
  EXPECT_EQ(minutes_down(text, power_cut("1h", "10min")), 0);
  EXPECT_EQ(minutes_down(text, power_cut("1h", "25min")), 15);
  EXPECT_EQ(minutes_down(text, power_cut("0s", "25min")), 15);
  EXPECT_EQ(minutes_down(text, power_cut("60min", "9min") + power_cut("70min", "9min")), 0);
  EXPECT_EQ(minutes_down(ups_yaml("", "ride_through: 0s"), power_cut("1h", "25min")), 25);
  EXPECT_EQ(minutes_down(ups_yaml("", "ride_through: never"), power_cut("1h", "25min")), 0);
}

TEST(RideThrough, IsFollowedByARestartOnlyIfItRanOut) {
  const std::string text = ups_yaml("", "ride_through: 10min", "restart: 4min");
  EXPECT_EQ(minutes_down(text, power_cut("1h", "9min")), 0);
  EXPECT_EQ(minutes_down(text, power_cut("1h", "25min")), 19);
  const std::string on_a_node = R"(nines: 1
components:
  users: {kind: client}
  mains: {kind: node}
  server: {kind: node, depends_on: mains, ride_through: 10min, restart: 4min}
groups: {app: {policy: active_active, members: server}}
services: {site: {from: users, through: app}}
)";
  EXPECT_EQ(minutes_down(on_a_node, power_cut("1h", "9min")), 0);
  EXPECT_EQ(minutes_down(on_a_node, power_cut("1h", "25min")), 19);
}

TEST(RideThrough, MatchesTheClosedFormForRandomPowerCuts) {
  const auto result =
      run_topology(ups_yaml("failures: {cut: {mttf: 100h, mttr: 1h}}", "ride_through: 2h"),
                   one_year_steady_state_campaign(quick_or_long(400U, 1600U)));
  expect_agrees(result.service().unavailability, std::exp(-2.0) / 101.0, "unavailability");
  const auto& causes = result.service().downtime_by_cause;
  EXPECT_EQ(keys_of(causes.front().causes), std::vector<std::string>{"domain:mains/cut"});
}

TEST(RideThrough, HasItsRareShortValuesSampledAmongFrequentShortOutages) {
  // A cut of mean 5 h outlasts a reserve R with probability E[exp(-R / 5 h)], and then by 5 h.
  const std::pair<const char*, double> cases[] = {
      {"erlang(k=4 mean=4d)", std::pow(1.0 + 24.0 / 5.0, -4.0)},
      {"erlang(k=8 mean=16d)", std::pow(1.0 + 48.0 / 5.0, -8.0)},
      {"mixture(0.001%=0s 99.999%=30d)", 1e-5}};
  for (const auto& [reserve, outlasted_share] : cases) {
    const LazilyCompiledTopology topology(topology_from_yaml(ups_yaml(
        "failures: {cut: {mttf: 4y, mttr: 5h}}", fmt::format("ride_through: '{}'", reserve),
        "failures: {crash: {mttf: 0.1y, mttr: 0.001ms}}")));
    Campaign campaign = default_campaign(topology);
    campaign.effort = Effort::standard;
    const Estimate found = simulate(topology, campaign).estimates.services[0].unavailability;
    const double exact = (0.25 * outlasted_share * 5 * kHour_s + 1e-5) / kYear_s;
    EXPECT_NEAR(found.value, exact, 4.0 * standard_error(found)) << reserve;
    EXPECT_LT(standard_error(found), 0.15 * exact) << reserve;
  }
}

TEST(RideThrough, GivesTheRareTailOfPowerCutsByDefault) {
  for (const int battery_h : {6, 12, 18}) {
    const LazilyCompiledTopology topology(topology_from_yaml(ups_yaml(
        "failures: {cut: {mttf: 720h, mttr: 1h}}", fmt::format("ride_through: {}h", battery_h))));
    Campaign campaign = default_campaign(topology);
    campaign.effort = Effort::standard;
    const Estimate found = simulate(topology, campaign).estimates.services[0].unavailability;
    const double exact = std::exp(-battery_h) / 721.0;
    EXPECT_NEAR(found.value, exact, 5.0 * standard_error(found)) << battery_h;
    EXPECT_LT(standard_error(found), 0.1 * exact) << battery_h;
  }
}

TEST(RideThrough, IsSolvedExactlyIfItsTimeIsExponential) {
  const ExactSolution solution = solve_with_lumping(
      ups_yaml("failures: {cut: {mttf: 100h, mttr: 1h}}", "ride_through: exponential(mean=3h)"));
  EXPECT_NEAR(solution.services[0].unavailability, 0.25 / 101.0, 1e-12);
}

TEST(RideThrough, KeepsIdenticalMembersLumpable) {
  for (const bool is_on_group : {false, true}) {
    const std::string keys = "depends_on: dns, ride_through: exponential(mean=3h)";
    const std::string text = fmt::format(R"(nines: 1
components:
  users: {{kind: client}}
  sw: {{kind: switch}}
  dns: {{kind: node, failures: {{f: {{mttf: 50h, mttr: 2h}}}}}}
  web-[1..2]: {{kind: node, failures: {{f: {{mttf: 40h, mttr: 1h}}}}, {}}}
links:
  access: {{between: [users, sw]}}
  uplink: {{between: [dns, sw]}}
  cable: {{between: [sw, web-*], failures: {{cut: {{mttf: 60h, mttr: 1h}}}}}}
groups: {{app: {{policy: active_active, members: web-*, {}}}}}
services: {{site: {{from: users, through: app}}}}
)",
                                         is_on_group ? "" : keys, is_on_group ? keys : "");
    const ExactSolution lumped = solve_with_lumping(text);
    const ExactSolution full = solve_with_lumping(text, false);
    EXPECT_LT(lumped.state_count, full.state_count);
    EXPECT_NEAR(lumped.services[0].unavailability, full.services[0].unavailability, 1e-10);
  }
}

TEST(Recharge, MakesPowerCutsInARowAddUp) {
  const std::string text = ups_yaml("", "ride_through: 10min, recharge: 100min");
  // The first cut leaves 2 min, and 30 min of charging add 3 min.
  EXPECT_EQ(minutes_down(text, power_cut("60min", "8min") + power_cut("98min", "8min")), 3);
  EXPECT_EQ(minutes_down(text, power_cut("1h", "8min") + power_cut("5h", "12min")), 2);
  // An empty battery gets no emptier.
  EXPECT_EQ(minutes_down(text, power_cut("1h", "1h") + power_cut("140min", "5min")), 50 + 3);
}

TEST(Recharge, MatchesTheClosedFormOfAFluidQueue) {
  // The used charge y has the density a·exp(z y) during a cut, and an atom a·exp(z C)/mu at C.
  const double lambda = 1 / 10.0;
  const double mu = 1.0;
  const double capacity_h = 2.0;
  const double z = lambda / (capacity_h / 15.0) - mu;
  const double growth = std::exp(z * capacity_h);
  const double exact = lambda / (lambda + mu) * (growth / mu) / ((growth - 1) / z + growth / mu);
  const std::string text =
      ups_yaml("failures: {cut: {mttf: 10h, mttr: 1h}}", "ride_through: 2h, recharge: 15h");
  expect_agrees(run_topology(text, fixed_runs(kYear_s, 64)).service().unavailability, exact,
                "unavailability");
  EXPECT_THROW(solve_with_lumping(text), NotMarkovian);
}

TEST(Recharge, HasItsRareOutagesSampledAmongFrequentShortOnes) {
  // A cut of 8 min leaves 2 min. A second cut that begins t < 72 min later exhausts the battery.
  const LazilyCompiledTopology topology(
      topology_from_yaml(ups_yaml("failures: {cut: {mttf: 10y, time_to_repair: 8min}}",
                                  "ride_through: 10min, recharge: 2h, restart: 2d",
                                  "failures: {crash: {mttf: 0.1y, mttr: 10ms}}")));
  Campaign campaign = default_campaign(topology);
  campaign.effort = Effort::standard;
  const Estimate found = simulate(topology, campaign).estimates.services[0].unavailability;
  const double cuts_per_s = 0.1 / kYear_s;
  const double exact = cuts_per_s * cuts_per_s * 72 * 60.0 * (48 * kHour_s + 180.0) + 0.1 / kYear_s;
  EXPECT_NEAR(found.value, exact, 5.0 * standard_error(found));
  EXPECT_LT(standard_error(found), 0.1 * exact);
}

std::string generator_yaml(const std::string& mains, const std::string& start) {
  return fmt::format(R"(nines: 1
domains: {{ups: {{depends_on: power, ride_through: 30min}}}}
components:
  users: {{kind: client}}
  mains: {{kind: node, {}}}
  generator:
    {{kind: node, depends_on: mains, ride_through: 4h,
     failures: {{f: {{mttf: 20h, time_to_repair: 5h}}}}}}
  server: {{kind: node, domain: ups}}
links: {{access: {{between: [users, server]}}}}
groups:
  power: {{policy: active_standby, members: [mains, generator], dormancy: 0 %,
          failback: automatic, {}}}
  app: {{policy: active_active, members: server}}
services: {{site: {{from: users, through: app}}}}
)",
                     mains, start);
}

TEST(RideThrough, ModelsAGeneratorThatMayNotStartMayBreakAndRunsOutOfFuel) {
  // The generator stops at min(X, 4 h), or at once. The cut outlasts that and the battery with
  // probability E[exp(-(stop + 0.5 h) / 2 h)], and then lasts another 2 h on average.
  const double rate_per_h = 1 / 20.0 + 1 / 2.0;
  const double survival = std::exp(-4.0 * rate_per_h);
  const double outlasts_generator = (1 - survival) / 20.0 / rate_per_h + survival;
  const double exact = (0.1 + 0.9 * outlasts_generator) * std::exp(-0.25) * 2.0 / 2002.0;
  const std::string text =
      generator_yaml("failures: {cut: {mttf: 2000h, mttr: 2h}}", "fails_on_demand: 10 %");
  expect_agrees(run_topology(text, fixed_runs(100 * kYear_s, 64)).service().unavailability, exact,
                "unavailability");
}

TEST(RideThrough, MakesOnlyALongOutageASinglePointOfFailure) {
  const LazilyCompiledTopology topology(topology_from_yaml(generator_yaml(
      "failures: {cut: {mttf: 2000h, mttr: 2h}}", "detection: perfect, failover: 15s")));
  const StructuralAnalysis analysis =
      analyse_structure_with_spofs(topology, 0, {}, simulate_single_failures(topology, nullptr)[0]);
  const auto mains = std::ranges::find_if(analysis.spofs, [&](const Spof& spof) {
    return analysis.basic_events[spof.basic_event_index].name == "mains";
  });
  ASSERT_NE(mains, analysis.spofs.end());
  EXPECT_EQ(mains->reason,
            "the service goes down once the ride-through time of 4h 30min has run out");
  EXPECT_EQ(std::ranges::count(analysis.why_no_probabilities,
                               "'generator' rides through short outages of its dependencies"),
            1);
}

TEST(DomainThatDependsOnAGroup, HasTheCutSetsOfThatGroup) {
  const Topology topology = topology_from_yaml(R"(nines: 1
domains: {room: {depends_on: cooling}}
components:
  users: {kind: client}
  chiller-[1..2]: {kind: node, failures: {f: {mttf: 9h, mttr: 1h}}}
  server: {kind: node, domain: room}
groups:
  cooling: {policy: active_active, members: chiller-*}
  app: {policy: active_active, members: server}
services: {site: {from: users, through: app}}
)");
  const StructuralAnalysis analysis = analyse_structure(topology, 0, {});
  ASSERT_EQ(analysis.cut_sets.sets.size(), 1U);
  EXPECT_EQ(analysis.cut_sets.sets[0].size(), 2U);
}

/// Returns two servers that depend on a store across a link. `keys` go to the entry `holder`.
std::string linked_store_yaml(const std::string& holder, const std::string& policy) {
  const auto keys = [&](const char* entry) {
    return holder == entry ? "depends_on: store, ride_through: 10min" : "";
  };
  return fmt::format(R"(nines: 1
components:
  users: {{kind: client}}
  kv: {{kind: node}}
  db-[1..2]: {{kind: node, {}}}
links:
  front: {{between: [users, db-*]}}
  side: {{between: [users, kv]}}
  back-1: {{between: [kv, db-1]}}
  back-2: {{between: [kv, db-2]}}
groups:
  store: {{policy: active_active, members: kv}}
  db: {{members: db-*, {}, {}}}
services: {{shop: {{from: users, through: db, {}}}}}
)",
                     keys("component"), policy, keys("group"), keys("service"));
}

TEST(RideThrough, CoversAPartitionFromTheDependency) {
  for (const char* holder : {"component", "group"}) {
    SCOPED_TRACE(holder);
    const std::string text = linked_store_yaml(holder, "policy: active_active");
    EXPECT_EQ(minutes_down(text, "{at: 1h, component: kv, for: 25min}"), 15);
    EXPECT_EQ(minutes_down(text, "{at: 1h, component: back-1, for: 1h}"), 0);
    // Each member's time runs from the moment at which it is cut off.
    EXPECT_EQ(minutes_down(text,
                           "{at: 1h, component: back-1, for: 1h}, "
                           "{at: 90min, component: back-2, for: 1h}"),
              20);
  }
  const std::string text = linked_store_yaml("service", "policy: active_active");
  EXPECT_EQ(minutes_down(text, "{at: 1h, component: side, for: 25min}"), 15);
  EXPECT_EQ(minutes_down(text, "{at: 1h, component: kv, for: 9min}"), 0);
}

TEST(RideThrough, PostponesTheFailoverFromAMemberThatIsCutOff) {
  const std::string text =
      linked_store_yaml("group", "policy: active_standby, detection: perfect, failover: 1min");
  EXPECT_EQ(minutes_down(text, "{at: 1h, component: back-1, for: 9min}"), 0);
  EXPECT_EQ(minutes_down(text, "{at: 1h, component: back-1, for: 1h}"), 1);
}

/// Returns a topology in which `dns` is a group of two members and `app` has the keys `app`.
std::string dns_yaml(const std::string& app, const std::string& rest = "",
                     const std::string& web = "") {
  return fmt::format(R"(nines: 1
components:
  users: {{kind: client}}
  ns-[1..2]: {{kind: node}}
  web-[1..3]: {{kind: node, {}}}
groups:
  dns: {{policy: active_active, members: ns-*, detection: {{delay: {{down: 5min}}}}}}
  app: {{members: web-*, depends_on: dns, ride_through: 10min, {}}}
services: {{site: {{from: users, through: app, workload: {{reads: 9/s, writes: 1/s}}}}}}
{})",
                     web, app, rest);
}

TEST(RideThrough, WorksWithEachPolicyAndWithShards) {
  for (const char* policy : {"policy: active_active", "policy: active_standby", "policy: quorum",
                             "policy: quorum, shards: 3, replicas: 3",
                             "policy: primary_replica, replication: {lag: 1s}"}) {
    SCOPED_TRACE(policy);
    EXPECT_EQ(minutes_down(dns_yaml(policy), "{when: {at: 1h}, of: ns-*, for: 9min}"), 0);
    EXPECT_NEAR(minutes_down(dns_yaml(policy), "{when: {at: 1h}, of: ns-*, for: 25min}"), 15, 0.1);
  }
}

TEST(RideThrough, HidesTheErrorsOfADependencyThatIsPartlyDown) {
  const std::string text =
      dns_yaml("policy: active_active", "faults: [{at: 1h, component: ns-1, for: 1h}]\n");
  EXPECT_EQ(run_topology(text, fixed_runs(10 * kHour_s, 1)).summary().failed_requests.x, 0.0);
}

TEST(RideThrough, CoversMaintenanceOfTheDependency) {
  for (const auto& [takes, minutes] : {std::pair("8min", 0), std::pair("30min", 20)}) {
    const std::string maintenance =
        fmt::format("maintenance: {{work: {{of: mains, when: {{at: 1h}}, takes: {}}}}}\n", takes);
    EXPECT_EQ(minutes_down(ups_yaml("", "ride_through: 10min") + maintenance, ""), minutes);
  }
}

TEST(RideThrough, AddsUpAlongAChainAndReachesHostedComponents) {
  const std::string text = R"(nines: 1
domains:
  mains: {}
  ups: {depends_on: mains, ride_through: 10min}
components:
  users: {kind: client}
  host: {kind: node, depends_on: ups, ride_through: 5min}
  vm: {kind: node, runs_on: {hosts: host, moves: false, start: 2min}}
groups: {app: {policy: active_active, members: vm}}
services: {site: {from: users, through: app}}
)";
  EXPECT_EQ(minutes_down(text, power_cut("1h", "14min")), 0);
  EXPECT_EQ(minutes_down(text, power_cut("1h", "25min")), 12);
}

TEST(RideThrough, FollowsAHostedComponentToTheLinksOfItsNewHost) {
  const std::string text = R"(nines: 1
components:
  users: {kind: client}
  kv: {kind: node}
  host-[1..2]: {kind: node}
  vm: {kind: node, runs_on: {hosts: host-*, evicted_after: 1min},
       depends_on: kv, ride_through: 10min}
links:
  front: {between: [users, host-*]}
  back-1: {between: [kv, host-1]}
  back-2: {between: [kv, host-2]}
groups: {app: {policy: active_active, members: vm}}
services: {site: {from: users, through: app}}
)";
  const std::string cut = "{at: 3h, component: back-2, for: 25min}, ";
  const std::string move = "{at: 1h, component: host-1, for: 1h}";
  EXPECT_EQ(minutes_down(text, cut), 0);
  EXPECT_EQ(minutes_down(text, "{at: 3h, component: back-1, for: 25min}"), 15);
  EXPECT_EQ(minutes_down(text, cut + move) - minutes_down(text, move), 15);
}

TEST(EndlessBattery, GetsAWarningWithTheRemedy) {
  const auto warnings = [](const std::string& battery, const std::string& feeds) {
    const Topology topology = topology_from_yaml(fmt::format(R"(nines: 1
domains:
  {}
  rack: {{depends_on_any: [{}]}}
components: {{users: {{kind: client}}, server: {{kind: node, domain: rack}}}}
groups: {{app: {{policy: active_active, members: server}}}}
services: {{site: {{from: users, through: app}}}}
)",
                                                             battery, feeds));
    return collect_warnings(topology, {}, nullptr);
  };
  const auto endless = warnings("grid: {part: mains-us}\n  apc: {part: ups}", "grid, apc");
  ASSERT_EQ(endless.size(), 1U);
  EXPECT_EQ(endless[0].hint.text, "write depends_on: grid, ride_through: 10min in 'apc'");
  EXPECT_EQ(warnings("grid: {}\n  Battery-1: {}", "grid, Battery-1").size(), 1U);
  EXPECT_TRUE(warnings("grid: {}\n  backups: {}", "grid, backups").empty());
  EXPECT_TRUE(warnings("ups-[1..2]: {part: ups}", "ups-1, ups-2").empty());
  EXPECT_TRUE(
      warnings("grid: {}\n  ups: {depends_on: grid, ride_through: 10min}", "grid, ups").empty());
}

TEST(Recharge, ReachesItsSteadyStateBeforeMeasuring) {
  // Cuts take 1/61 of the time, and recharging covers 60/61 × 1/100 of it.
  Campaign campaign = one_year_steady_state_campaign(quick_or_long(256U, 1024U));
  campaign.horizon_s = 48 * kHour_s;
  const std::string text =
      ups_yaml("failures: {cut: {mttf: 1h, mttr: 1min}}", "ride_through: 1h, recharge: 100h");
  expect_agrees(run_topology(text, campaign).service().unavailability, 0.4 / 61, "unavailability");
}

TEST(RideThrough, DoesNotHideADependencyThatCannotBeReached) {
  const LoadResult loaded = load_topology("t.yaml", R"(nines: 1
components: {users: {kind: client}, sw: {kind: switch}, dns: {kind: node}, web: {kind: node}}
links: {a: {between: [users, sw]}, b: {between: [web, sw]}, c: {between: [dns, web]}}
groups: {app: {policy: active_active, members: web}}
services: {s: {from: users, through: app, depends_on: dns, ride_through: 5min}}
)",
                                          "");
  ASSERT_EQ(loaded.errors.size(), 1u);
  EXPECT_NE(loaded.errors[0].message.english().find("is down even when all components are up"),
            std::string::npos);
}

}  // namespace
}  // namespace nines::test::ride_through_test
