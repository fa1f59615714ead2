// Tests placement rules, restart priority and planned moves of components that run on hosts.
#include <algorithm>
#include <string>
#include <vector>

#include <fmt/format.h>

#include "engine/base/lists.hpp"
#include "tests/models/campaigns.hpp"
#include "tests/models/hosts_at.hpp"

namespace nines::test::placement_test {
namespace {

/// Returns a topology whose service needs one of `web-*`. `rest` adds sections or groups.
std::string cluster_yaml(const std::string& components, const std::string& rest = "",
                         const std::string& group_keys = "") {
  return "nines: 1\nservices: {site: {from: users, through: web}}\n"
         "components:\n  users: {kind: client}\n" +
         components + "groups:\n  web: {policy: active_active, members: web-*" + group_keys +
         "}\n" + rest;
}

std::string guests(const std::string& names, const std::string& keys) {
  return "  " + names + ": {kind: node, runs_on: {hosts: h-*, evicted_after: 10s" +
         (keys.empty() ? "" : ", ") + keys + "}}\n";
}

const std::string kTwoHosts = "  h-[1..2]: {kind: node}\n";
const std::string kThreeHosts = "  h-[1..3]: {kind: node}\n";
const std::string kSixHostsInThreeZones = "  h-[1..6]: {kind: node, domain: {spread: zone-*}}\n";
const std::string kZones = "domains: {'zone-[1..3]': {}}\n";

std::string loss_of(const std::string& name) {
  return "faults: [{at: 100s, component: '" + name + "', for: 1000s}]\n";
}

TEST(AntiAffinity, KeepsAReplicaWaitingIfRequiredAndNotIfPreferred) {
  const auto hosts = [](const std::string& strength) {
    return hosts_at(cluster_yaml(kTwoHosts + guests("web-[1..2]", "anti_affinity: " + strength),
                                 loss_of("h-1")),
                    {0, 200, 1200});
  };
  EXPECT_EQ(hosts("required"), "12 -2 12");
  EXPECT_EQ(hosts("preferred"), "12 22 22");
}

TEST(AntiAffinity, OutweighsTheNumberOfComponentsOnAHost) {
  const std::string others = guests("batch-[1..2]", "first_host: h-3");
  const auto hosts = [&](const std::string& keys) {
    return hosts_at(cluster_yaml(kThreeHosts + guests("web-[1..2]", keys) + others, loss_of("h-1")),
                    {200});
  };
  EXPECT_EQ(hosts(""), "2233");
  EXPECT_EQ(hosts("anti_affinity: preferred"), "3233");
}

TEST(AntiAffinity, BindsThePeersThatItNames) {
  const std::string components =
      kTwoHosts + guests("web-1", "") + guests("batch", "anti_affinity: {required: {peers: web}}");
  EXPECT_EQ(hosts_at(cluster_yaml(components, loss_of("h-1")), {0, 200}), "12 -2");
}

TEST(AntiAffinity, AppliesToTheGroupOfAComponentWithoutNumberedReplicas) {
  const std::string components = kTwoHosts + guests("web-a", "anti_affinity: required") +
                                 guests("web-b", "anti_affinity: required");
  EXPECT_EQ(hosts_at(cluster_yaml(components), {0}), "12");
}

TEST(AntiAffinity, AcrossZonesAllowsAnotherHostOnlyInAFreeZone) {
  const std::string components =
      kSixHostsInThreeZones + guests("web-[1..3]", "anti_affinity: {required: {across: zone-*}}");
  EXPECT_EQ(hosts_at(cluster_yaml(components, kZones + loss_of("h-1")), {0, 200}), "123 423");
  EXPECT_EQ(hosts_at(cluster_yaml(components, kZones + loss_of("zone-1")), {200}), "-23");
}

/// The service is down exactly while both hosts are: (mttr / (mttf + mttr))^2.
TEST(AntiAffinity, MakesTwoReplicasOnTwoHostsAParallelSystem) {
  const SimulatedTopology result = run_topology(
      cluster_yaml("  h-[1..2]: {kind: node, failures: {f: {mttf: 90h, mttr: 10h}}}\n" +
                   guests("web-[1..2]", "anti_affinity: required")),
      one_year_steady_state_campaign(400));
  expect_agrees(result.service().unavailability, 0.01, "unavailability");
}

/// Kubernetes counts the failed zone with its zero pods, unless `nodeTaintsPolicy` is `Honor`.
TEST(Spread, LeavesReplicasWaitingAfterAZoneLossUnlessTheSkewAllowsThem) {
  const auto waiting = [](const std::string& rule) {
    const std::string hosts =
        hosts_at(cluster_yaml(kSixHostsInThreeZones + guests("web-[1..6]", "spread: " + rule),
                              kZones + loss_of("zone-1")),
                 {200});
    return std::ranges::count(hosts, '-');
  };
  EXPECT_EQ(waiting("{required: {across: zone-*}}"), 2);
  EXPECT_EQ(waiting("{required: {across: zone-*, max_skew: 2}}"), 2);
  EXPECT_EQ(waiting("{required: {across: zone-*, max_skew: 3}}"), 0);
  EXPECT_EQ(waiting("{required: {across: zone-*, counts_down_hosts: false}}"), 0);
  EXPECT_EQ(waiting("{preferred: {across: zone-*}}"), 0);
}

TEST(Spread, StartsDifferentApplicationsOnDifferentHosts) {
  const std::string components = "  h-[1..4]: {kind: node}\n" +
                                 guests("web-[1..2]", "spread: preferred") +
                                 guests("api-[1..2]", "spread: preferred");
  EXPECT_EQ(hosts_at(cluster_yaml(components), {0}), "3412");
}

TEST(Affinity, MovesComponentsToTheSameHost) {
  const std::string components =
      kThreeHosts + guests("web-1", "") + guests("cache", "affinity: {required: {peers: web-1}}");
  const std::string mutual = kThreeHosts + guests("web-[1..2]", "affinity: required");
  for (const std::string& text : {components, mutual}) {
    for (std::uint32_t run = 0; run < 8; ++run) {
      const std::string hosts = hosts_at(cluster_yaml(text, loss_of("h-1")), {0, 200}, run);
      EXPECT_TRUE(hosts == "11 22" || hosts == "11 33") << hosts;
    }
  }
}

TEST(InitialPlacement, FindsRoomWhereRoundRobinOverfillsAHost) {
  // Only 3 + 3 and 2 + 2 + 2 fit, which placing each on the emptiest host misses.
  const std::string components = "  h-[1..2]: {kind: node, room: {cpu: 6}}\n" +
                                 guests("web-[1..2]", "cpu: 3") + guests("api-[1..3]", "cpu: 2");
  EXPECT_EQ(hosts_at(cluster_yaml(components), {0}), "11222");
}

const std::string kHostsWithRoomForThree = "  h-[1..2]: {kind: node, room: {components: 3}}\n";

TEST(RestartPriority, GivesTheLastRoomToTheHigherPriority) {
  const auto hosts = [](const std::string& web, const std::string& lab) {
    return hosts_at(
        cluster_yaml(kHostsWithRoomForThree + guests("web-[1..2]", web) + guests("lab-[1..2]", lab),
                     loss_of("h-1")),
        {200, 1200});
  };
  EXPECT_EQ(hosts("priority: 1", ""), "22-2 2212");
  EXPECT_EQ(hosts("priority: -1", ""), "-222 1222");
}

TEST(RestartPriority, HoldsRoomForAHigherPriorityThatIsEvictedLater) {
  const std::string components =
      kHostsWithRoomForThree + guests("lab-[1..2]", "") +
      "  web-[1..2]: {kind: node, runs_on: {hosts: h-*, evicted_after: 60s, priority: 1}}\n";
  EXPECT_EQ(hosts_at(cluster_yaml(components, loss_of("h-1")), {130, 170}), "-212 -222");
}

TEST(RestartPriority, BreaksTiesAtRandom) {
  const auto system = compile(topology_from_yaml(
      cluster_yaml(kHostsWithRoomForThree + guests("web-[1..2]", "") + guests("lab-[1..2]", ""),
                   loss_of("h-1"))));
  int wins = 0;
  for (std::uint32_t run = 0; run < 400; ++run) wins += hosts_at(*system, {200}, run) == "22-2";
  EXPECT_NEAR(wins, 200, 50);  // 5 standard deviations
}

TEST(Preemption, EvictsOnlyAsManyOfTheLowestPriorityAsNeeded) {
  const auto hosts = [](const std::string& keys) {
    return hosts_at(cluster_yaml(kHostsWithRoomForThree + guests("web-1", "priority: 9" + keys) +
                                     guests("api-[1..2]", "priority: 5, first_host: h-2") +
                                     guests("lab", "first_host: h-2"),
                                 loss_of("h-1")),
                    {200, 1200});
  };
  EXPECT_EQ(hosts(""), "-222 1222");
  EXPECT_EQ(hosts(", preempt: true"), "222- 2221");
}

TEST(PreferredHosts, AreChosenFirstAndReturnedToAfterTheFailbackDelay) {
  const auto hosts = [](const std::string& keys) {
    return hosts_at(
        cluster_yaml(kTwoHosts + guests("web-1", "preferred_hosts: h-2" + keys), loss_of("h-2")),
        {0, 200, 1150, 1170});
  };
  EXPECT_EQ(hosts(""), "2 1 1 1");
  EXPECT_EQ(hosts(", failback_after: 60s"), "2 1 1 2");
}

TEST(LiveMigration, MakesAFailbackCostNoDowntime) {
  const auto downtime = [](const std::string& keys) {
    return downtime_of_one_run_s(
        cluster_yaml(
            kTwoHosts +
                guests("web-1", "preferred_hosts: h-2, start: 30s, failback_after: 0s" + keys),
            loss_of("h-2")),
        2000);
  };
  EXPECT_NEAR(downtime(""), 10 + 30 + 30, 1e-6);
  EXPECT_NEAR(downtime(", live_migration: true"), 10 + 30, 1e-6);
}

const std::string kPatching =
    "  pool: {policy: active_active, members: h-*}\n"
    "maintenance: {patch: {of: pool, when: {at: 100s}, takes: 600s}}\n";

TEST(LiveMigration, DrainsAHostWithoutDowntimeAndWaitsForRoom) {
  const auto downtime = [](const std::string& components) {
    return downtime_of_one_run_s(cluster_yaml(components, kPatching), 2000);
  };
  EXPECT_NEAR(downtime(kTwoHosts + guests("web-1", "start: 30s")), 2 * 30, 1e-6);
  EXPECT_NEAR(downtime(kTwoHosts + guests("web-1", "start: 30s, live_migration: true")), 0, 1e-6);
  const std::string apart = guests("web-[1..2]", "anti_affinity: required, live_migration: true");
  EXPECT_EQ(hosts_at(cluster_yaml(kTwoHosts + apart, kPatching), {200, 2000}), "12 12");
  const LoadResult loaded =
      load_topology("test.yaml", cluster_yaml(kTwoHosts + apart, kPatching), "");
  ASSERT_EQ(loaded.warnings.size(), 1U);
  EXPECT_TRUE(
      loaded.warnings[0].message.english().starts_with("a drain of 'h-1' may never finish"));
}

TEST(Affinity, MakesComponentsFailBackTogether) {
  const std::string back = "preferred_hosts: h-2, failback_after: 0s";
  const std::string mutual = kTwoHosts + guests("web-[1..2]", back + ", affinity: required");
  const std::string led =
      kTwoHosts + guests("web-1", back) + guests("cache", "affinity: {required: {peers: web-1}}");
  for (const std::string& text : {mutual, led})
    EXPECT_EQ(hosts_at(cluster_yaml(text, loss_of("h-2")), {0, 200, 1200}), "22 11 22");
}

TEST(Affinity, SettlesIfComponentsPreferDifferentHosts) {
  const std::string keys = "affinity: required, failback_after: 0s, preferred_hosts: ";
  const std::string text =
      kTwoHosts + guests("web-1", keys + "h-1") + guests("web-2", keys + "h-2");
  EXPECT_EQ(hosts_at(cluster_yaml(text, loss_of("h-1")), {0, 200, 1200}), "11 22 22");
}

TEST(Affinity, MigratesComponentsToAHostWithRoomForAllOfThem) {
  const std::string text = cluster_yaml(
      "  h-[1..2]: {kind: node, room: {components: 3}}\n  h-3: {kind: node, room: {components: "
      "1}}\n" +
          guests("web-[1..2]", "affinity: required, live_migration: true, first_host: h-1") +
          guests("lab", "first_host: h-2"),
      kPatching);
  EXPECT_EQ(hosts_at(text, {200}), "222");
}

TEST(Hosts, ComponentWithOneHostIsEvictedAndRestartsThere) {
  const std::string text =
      cluster_yaml("  h-1: {kind: node}\n" + guests("web-1", "start: 30s"), kPatching);
  EXPECT_NEAR(downtime_of_one_run_s(text, 2000), 600 + 30, 1e-6);
}

TEST(LiveMigration, GivesWayToADrainDeadline) {
  const std::string text = cluster_yaml(
      kTwoHosts + guests("web-[1..2]", "anti_affinity: required, live_migration: true"),
      "maintenance: {patch: {of: h-1, when: {at: 100s}, takes: 600s, deadline: {force_after: "
      "60s}}}\n");
  EXPECT_EQ(hosts_at(text, {159, 161, 761}), "12 -2 12");
}

TEST(LiveMigration, CutsOffNoRequestInFlight) {
  const auto failed_requests = [](const std::string& keys) {
    const std::string text =
        "nines: 1\ncomponents:\n  users: {kind: client}\n" + kTwoHosts + guests("web-1", keys) +
        "groups: {web: {policy: active_active, members: web-1}}\n"
        "services: {site: {from: users, through: web, workload: {reads: 10/s}}}\n"
        "maintenance: {patch: {of: h-1, when: {at: 100s}, takes: 600s, request_duration: 2s}}\n";
    return run_topology(text, fixed_runs(kYear_s, 1)).service().failed_requests_per_year->value;
  };
  EXPECT_NEAR(failed_requests(""), 10 * 2, 1e-3);
  EXPECT_NEAR(failed_requests("live_migration: true"), 0, 1e-3);
}

TEST(AntiAffinity, KeepsADrainedReplicaWaitingAndTheBudgetProtectsTheOther) {
  const std::string text =
      cluster_yaml(kTwoHosts + guests("web-[1..2]", "anti_affinity: required, start: 30s"),
                   kPatching, ", budget: {min_available: 1}");
  EXPECT_EQ(hosts_at(text, {200, 710, 740, 2000}), "-2 12 1- 12");
  EXPECT_NEAR(downtime_of_one_run_s(text, 2000), 0, 1e-6);
}

TEST(AntiAffinity, MakesTheClusterAutoscalerAddAHostInTheRightZoneAndKeepIt) {
  const std::string text = cluster_yaml(
      "  h-[1..6]: {kind: node, domain: {spread: zone-*}, room: {components: 9}}\n" +
          guests("web-[1..3]", "anti_affinity: {required: {across: zone-*}}"),
      "  pool: {policy: active_active, members: h-*, provisioning: {min: 3, start: 100s}}\n" +
          kZones + "faults: [{at: 100s, component: h-3, for: 1d}]\n");
  EXPECT_EQ(hosts_at(text, {0, 200, 230, 50'000}), "123 12- 126 126");
}

TEST(AntiAffinity, LeavesAnAutoscaledReplicaWithoutAHostWaiting) {
  const std::string text =
      "nines: 1\ncomponents:\n  users: {kind: client}\n" + kTwoHosts +
      "  web-[1..4]: {kind: node, capacity: 100/s, runs_on: {hosts: h-*, anti_affinity: "
      "required}}\n"
      "groups: {web: {policy: active_active, members: web-*, scaling: {min: 3, start: 1s}}}\n"
      "services: {site: {from: users, through: web, workload: {reads: 10/s}}}\n";
  EXPECT_EQ(hosts_at(text, {1, 1000}), "12-- 12--");
}

TEST(Placement, DoesNotDependOnTheOrderOfDeclarations) {
  const auto host = [](const char* name) {
    return fmt::format(
        "  {}: {{kind: node, room: {{components: 3}}, "
        "failures: {{f: {{mttf: 100h, mttr: 20h}}}}}}\n",
        name);
  };
  for (const char* keys : {"start: 1min", "start: 1min, priority: 1, spread: preferred"}) {
    std::vector<std::string> lines{host("h-1"),  guests("lab-[1..2]", ""),
                                   host("h-10"), guests("web-[1..3]", keys),
                                   host("h-2"),  guests("api", "")};
    const auto downtime = [&] {
      return downtime_of_one_run_s(cluster_yaml(join(lines, ""), "", ", min_healthy: 2"), kYear_s);
    };
    const double expected = downtime();
    EXPECT_GT(expected, 0.0);
    for (int i = 0; i < 6; ++i) {
      std::rotate(lines.begin(), lines.begin() + i, lines.end());
      std::ranges::reverse(lines);
      EXPECT_DOUBLE_EQ(downtime(), expected) << keys;
    }
  }
}

}  // namespace
}  // namespace nines::test::placement_test
