// Tests sharded groups, in which each shard holds a part of the keys.
#include <cmath>

#include "studies/simulation/exact/exact.hpp"
#include "tests/models/replica_fixtures.hpp"
#include "topologies/structure/structural_analysis.hpp"

namespace nines::test::shards_test {
namespace {

/// Returns a leaderless group with quorums of 1, whose nodes are each down 1/11 of the time.
std::string leaderless_yaml(int nodes, const std::string& keys, const std::string& service = {}) {
  return fmt::format(
      "nines: 1\n"
      "components:\n"
      "  users: {{kind: client}}\n"
      "  n-[1..{}]: {{kind: node, failures: {{f: {{mttf: 100h, mttr: 10h}}}}}}\n"
      "groups:\n"
      "  g: {{policy: quorum, members: n-*, election: none, write_quorum: 1, read_quorum: 1, {}}}\n"
      "services: {{s: {{from: users, through: g{}}}}}\n",
      nodes, keys, service);
}

double exact_availability(const std::string& text) {
  return 1.0 - solve_exact(*compile(topology_from_yaml(text)), {}).services[0].unavailability;
}

constexpr double kNodeUnavailability = 1.0 / 11.0;
constexpr double kNodeAvailability = 1.0 - kNodeUnavailability;

TEST(Shards, AreAllRequiredUnlessAMinServedShareIsSet) {
  const std::string keys = "shards: 3, copies: 2";
  const std::string load = ", workload: {reads: 30/s, writes: 3/s}";
  const double p =
      1.0 - kNodeUnavailability * kNodeUnavailability;  // a shard is up if either of its nodes is
  EXPECT_NEAR(exact_availability(leaderless_yaml(6, keys)), p * p * p, 1e-12);
  EXPECT_NEAR(exact_availability(leaderless_yaml(6, keys, load)), p * p * p, 1e-12);
  for (const std::string& workload : {load, std::string()}) {
    EXPECT_NEAR(exact_availability(leaderless_yaml(6, keys, workload + ", serves_at_least: 0 %")),
                p * p * p, 1e-12);
  }
  EXPECT_NEAR(exact_availability(leaderless_yaml(6, keys, load + ", serves_at_least: 60 %")),
              p * p * p + 3 * p * p * (1 - p), 1e-12);
  EXPECT_NEAR(exact_availability(leaderless_yaml(6, keys, load + ", serves_at_least: 30 %")),
              1 - std::pow(1 - p, 3), 1e-12);
}

TEST(Shards, OnARingShareMembersWithTheirNeighbours) {
  const std::string ring_keys = "placement: neighbours, copies: 2, shards: ";
  // Adjacent nodes share a shard, so no two adjacent nodes may be down.
  EXPECT_NEAR(exact_availability(leaderless_yaml(3, ring_keys + "3")),
              std::pow(kNodeAvailability, 3) +
                  3 * kNodeAvailability * kNodeAvailability * kNodeUnavailability,
              1e-12);
  EXPECT_NEAR(
      exact_availability(leaderless_yaml(4, ring_keys + "4")),
      std::pow(kNodeAvailability, 4) + 4 * std::pow(kNodeAvailability, 3) * kNodeUnavailability +
          2 * kNodeAvailability * kNodeAvailability * kNodeUnavailability * kNodeUnavailability,
      1e-12);
  // Shards 5 to 8 place their replicas two nodes apart, so any two nodes share a shard.
  EXPECT_NEAR(
      exact_availability(leaderless_yaml(4, ring_keys + "8")),
      std::pow(kNodeAvailability, 4) + 4 * std::pow(kNodeAvailability, 3) * kNodeUnavailability,
      1e-12);
  // Without `copies`, every member holds every shard, so one member is enough.
  EXPECT_NEAR(exact_availability(leaderless_yaml(3, "shards: 2")),
              1 - std::pow(kNodeUnavailability, 3), 1e-12);
}

// ---- Mixed replica placement --------------------------------------------------------------------

/// Returns a Dynamo-like store in which two of the three replicas of a key must respond.
std::string virtual_node_store_yaml(int nodes, const std::string& service = {},
                                    const std::string& keys = {}, const std::string& domains = {},
                                    const std::string& node_keys = {}) {
  return fmt::format(
      "nines: 1\n{}components:\n  users: {{kind: client}}\n"
      "  n-[1..{}]: {{kind: node, {}failures: {{f: {{mttf: 100h, mttr: 10h}}}}}}\n"
      "groups:\n  g: {{policy: quorum, members: n-*, election: none, shards: {}, copies: 3{}}}\n"
      "services: {{s: {{from: users, through: g{}}}}}\n",
      domains, nodes, node_keys, nodes, keys, service);
}
constexpr const char* kLoad = ", workload: {reads: 90/s, writes: 10/s}";

/// Returns the binomial probability that exactly `down` of `total` nodes are down.
double probability_of_k_down(int down, int total) {
  double sets = 1.0;
  for (int i = 0; i < down; ++i) sets = sets * (total - i) / (i + 1);
  return sets * std::pow(kNodeUnavailability, down) * std::pow(kNodeAvailability, total - down);
}

TEST(VirtualNodeShards, LoseSomeKeysWhenAnyTwoMembersFail) {
  for (const char* load : {"", kLoad}) {
    EXPECT_NEAR(exact_availability(virtual_node_store_yaml(8, load)),
                probability_of_k_down(0, 8) + probability_of_k_down(1, 8), 1e-12);
  }
  // With quorums of 1, an outage needs three failed members.
  EXPECT_NEAR(
      exact_availability(virtual_node_store_yaml(8, kLoad, ", read_quorum: 1, write_quorum: 1")),
      probability_of_k_down(0, 8) + probability_of_k_down(1, 8) + probability_of_k_down(2, 8),
      1e-12);
  const Topology topology = topology_from_yaml(virtual_node_store_yaml(8, kLoad));
  const StructuralAnalysis structure = analyse_structure(topology, 0, {});
  EXPECT_EQ(structure.cut_sets.sets.size(), 28U);  // 8 choose 2
  EXPECT_NEAR(structure.unavailability_high,
              1.0 - probability_of_k_down(0, 8) - probability_of_k_down(1, 8), 1e-12);
}

TEST(VirtualNodeShards, NeedTheSameQuorumsOverANetwork) {
  for (const char* quorums : {"", ", read_quorum: 1, write_quorum: 3"}) {
    const std::string network =
        "links: {up: {between: [users, sw]}, all: {between: [sw, n-*]}}\ngroups:";
    std::string linked = virtual_node_store_yaml(6, kLoad, quorums);
    linked.insert(linked.find("  n-["), "  sw: {kind: switch}\n");
    linked.replace(linked.find("groups:"), 7, network);
    EXPECT_NEAR(exact_availability(linked),
                exact_availability(virtual_node_store_yaml(6, kLoad, quorums)), 1e-12)
        << quorums;
  }
}

TEST(VirtualNodeShards, ServeTheKeysThatHaveEnoughReplicas) {
  // Served fraction by number of members down. Of the 20 possible replica sets, 4 lose their quorum
  // with two members down, 10 with three, 16 with four, and all with more.
  const double served[] = {1.0, 1.0, 0.8, 0.5, 0.2, 0.0, 0.0};
  double served_fraction = 0.0;
  for (int down = 0; down <= 6; ++down)
    served_fraction += probability_of_k_down(down, 6) * served[down];
  const ExactSolution exact =
      solve_exact(*compile(topology_from_yaml(virtual_node_store_yaml(6, kLoad))), {});
  EXPECT_NEAR(exact.services[0].load->unserved_fraction, 1.0 - served_fraction, 1e-12);
  EXPECT_NEAR(
      exact_availability(
          virtual_node_store_yaml(6, std::string(kLoad) + ", serves_at_least: 75 %")),
      probability_of_k_down(0, 6) + probability_of_k_down(1, 6) + probability_of_k_down(2, 6),
      1e-12);
}

TEST(VirtualNodeShards, PlaceReplicasInDifferentRacks) {
  const std::string racks = "domains: {\"rack-[1..3]\": {}}\n";
  // With one replica per rack, any members of a single rack may be down, but not members of two
  // different racks.
  const double p_rack_intact = kNodeAvailability * kNodeAvailability;
  for (const char* load : {"", kLoad}) {
    EXPECT_NEAR(
        exact_availability(virtual_node_store_yaml(6, load, "", racks,
                                                   "domain: {spread: [rack-1, rack-2, rack-3]}, ")),
        std::pow(p_rack_intact, 3) + 3 * p_rack_intact * p_rack_intact * (1 - p_rack_intact),
        1e-12);
  }
}

TEST(VirtualNodeShards, CountAMemberAsDownUntilItHasResynced) {
  const std::string text =
      "nines: 1\ncomponents:\n  users: {kind: client}\n"
      "  n-[1..6]: {kind: node, failures: {disk: {time_to_failure: never, time_to_repair: 10s, "
      "destroys_data: true}}}\n"
      "groups:\n  g: {policy: quorum, members: n-*, election: none, shards: 6, copies: 3, "
      "replication: {data: 10GB, resync: 100MB/s}}\n"
      "services: {s: {from: users, through: g, workload: {writes: 10/s}}}\n"
      "faults:\n" +
      scripted_fault_yaml("n-1", 100, 10, ", mode: disk");
  EXPECT_EQ(simulate_replica_run(text).down_s, 0.0);
  // n-1 finishes its resync at 210 s, so the outage lasts from 150 s to 210 s.
  EXPECT_NEAR(simulate_replica_run(text + scripted_fault_yaml("n-4", 150, 100)).down_s, 60.0, 1e-9);
}

// ---- Failover by a vote of the primaries --------------------------------------------------------

/// Returns primary-replica pairs as in Redis Cluster. A failure is detected after 1 to 2 s, and the
/// replica is promoted 1 s later.
std::string redis_cluster_yaml(int shards, const std::string& faults, const std::string& keys = {},
                               const std::string& service = {}) {
  return fmt::format(
      "nines: 1\ncomponents:\n  users: {{kind: client}}\n  r-[1..{}]: {{kind: node}}\n"
      "groups:\n  g: {{policy: primary_replica, members: r-*, shards: {}, copies: 2, "
      "replication: {{}}, detection: {{heartbeat: {{interval: 1s, misses: 2}}}}, takeover: 1s{}}}\n"
      "services: {{s: {{from: users, through: g, workload: {{writes: 30/s}}{}}}}}\n"
      "faults:\n{}",
      2 * shards, shards, keys, service, faults);
}

TEST(VotingShards, FailOverOnlyWithAMajorityOfPrimaries) {
  const auto down_s = [](const std::string& faults, const std::string& keys = {}) {
    return simulate_replica_run(redis_cluster_yaml(3, faults, keys)).down_s;
  };
  const std::string first_failure = scripted_fault_yaml("r-1", 100, 500);
  EXPECT_NEAR(down_s(first_failure), 2.5, 0.5);
  // Two of three primaries fail together: no replica is promoted until one of them is back.
  EXPECT_NEAR(down_s(first_failure + scripted_fault_yaml("r-3", 100, 500)), 500.0, 1e-9);
  EXPECT_NEAR(down_s(first_failure + scripted_fault_yaml("r-3", 100, 500), ", voters: none"), 2.5,
              0.5);
  // Sequential failures: the first failover restores three primaries before the second failure.
  EXPECT_NEAR(down_s(first_failure + scripted_fault_yaml("r-3", 200, 500)), 5.0, 1.0);
  // With fencing, failover needs no vote of the primaries.
  EXPECT_NEAR(down_s(first_failure + scripted_fault_yaml("r-3", 100, 500), ", fencing: true"), 2.5,
              0.5);
}

TEST(VotingShards, StopServingWithoutAMajorityOfPrimaries) {
  std::string three_failures;
  for (const char* primary : {"r-1", "r-3", "r-5"})
    three_failures += scripted_fault_yaml(primary, 100, 500);
  const std::string threshold = ", serves_at_least: 30 %";
  // The two surviving primaries of five keep serving for one second, and then stop.
  EXPECT_NEAR(simulate_replica_runs(redis_cluster_yaml(5, three_failures, "", threshold), 1)[0]
                  .rejected_requests,
              30.0 * (500 - 0.4), 0.5);
  EXPECT_LT(simulate_replica_runs(
                redis_cluster_yaml(5, three_failures, ", voters: none", threshold), 1)[0]
                .rejected_requests,
            60.0);
}

TEST(VotingShards, MachineThatCanHostTwoPrimariesIsASinglePointOfFailure) {
  const auto spofs_with = [](const std::string& keys) {
    std::string text = redis_cluster_yaml(3, "", keys);
    text.erase(text.find("faults:"));
    const std::string nodes = "  r-[1..6]: {kind: node}\n";
    std::string on_machines;
    const int machine[] = {1, 2, 2, 3, 3, 1};
    for (int i = 0; i < 6; ++i) {
      on_machines += fmt::format("  r-{}: {{kind: node, domain: m-{}}}\n", i + 1, machine[i]);
    }
    text.replace(text.find(nodes), nodes.size(), on_machines);
    text += "domains: {\"m-[1..3]\": {failures: {power: {mttf: 30d, mttr: 1h}}}}\n";
    const Topology topology = topology_from_yaml(text);
    return analyse_structure(topology, 0, {}).spofs;
  };
  EXPECT_EQ(spofs_with("").size(), 3U);
  EXPECT_EQ(
      spofs_with("").front().reason,
      "2 of the 3 primaries of 'g' can be lost together, leaving no majority to promote a replica");
  EXPECT_EQ(spofs_with(", voters: none").size(), 0U);
}

TEST(Shards, ReceiveEqualSharesOfTheWrites) {
  // The first shard gets 100 of the 200 writes/s, so 100 ms of lag loses 10 writes.
  const std::string keys =
      "replication: {lag: 100ms}, detection: {delay: {down: 1s}}, shards: 2, copies: 2";
  const std::vector<ReplicationRunResult> runs = simulate_replica_runs(
      primary_replica_yaml(keys, scripted_fault_yaml("db-1", 100, 900), {}, "writes: 200/s", 4), 1);
  ASSERT_EQ(runs[0].writes_per_loss.size(), 1U);
  EXPECT_NEAR(runs[0].writes_per_loss[0], 10.0, 1e-9);
  EXPECT_NEAR(runs[0].rejected_requests, 100.0, 1e-9);
  EXPECT_NEAR(runs[0].down_s, 1.0, 1e-9);
  // A failure of the second shard's primary loses no writes of the first shard.
  EXPECT_TRUE(
      simulate_replica_runs(
          primary_replica_yaml(keys, scripted_fault_yaml("db-3", 100, 900), {}, "writes: 200/s", 4),
          1)[0]
          .writes_per_loss.empty());
}

TEST(Shards, ShorthandIsEquivalentToExplicitGroups) {
  const std::string preamble =
      "nines: 1\n"
      "components:\n"
      "  users: {kind: client}\n"
      "  n-[1..4]: {kind: node, failures: {f: {mttf: 100h, mttr: 1h}}}\n"
      "groups:\n";
  const std::string keys =
      "replication: {lag: 1s}, detection: {delay: {down: exponential(mean=20min)}}}\n";
  const std::string load = ", workload: {reads: 10/s, writes: 2/s}, serves_at_least: 50 %}}\n";
  const std::string shorthand_yaml =
      preamble + "  g: {policy: primary_replica, members: n-*, shards: 2, copies: 2, " + keys +
      "services: {s: {from: users, through: g" + load;
  const std::string explicit_yaml = preamble +
                                    "  a: {policy: primary_replica, members: [n-1, n-2], " + keys +
                                    "  b: {policy: primary_replica, members: [n-3, n-4], " + keys +
                                    "services: {s: {from: users, through: {shards: [a, b]}" + load;
  const ExactSolution shorthand =
      solve_exact(*compile(topology_from_yaml(shorthand_yaml), DistributionForm::memoryless), {});
  const ExactSolution explicit_groups =
      solve_exact(*compile(topology_from_yaml(explicit_yaml), DistributionForm::memoryless), {});
  ASSERT_EQ(shorthand.services.size(), explicit_groups.services.size());
  for (std::size_t s = 0; s < shorthand.services.size(); ++s) {
    EXPECT_NEAR(shorthand.services[s].unavailability / explicit_groups.services[s].unavailability,
                1.0, 1e-9);
  }
  ASSERT_EQ(shorthand.groups.size(), 2U);
  for (std::size_t g = 0; g < 2; ++g) {
    EXPECT_NEAR(
        *shorthand.groups[g].lost_writes_per_s / *explicit_groups.groups[g].lost_writes_per_s, 1.0,
        1e-9);
  }
  EXPECT_EQ(shorthand.groups[1].name, "g.2");
  // With `serves_at_least: 50 %`, the service is down only if both shards are.
  const double shard_unavailability = shorthand.services[1].unavailability;
  EXPECT_NEAR(shorthand.services[0].unavailability / (shard_unavailability * shard_unavailability),
              1.0, 1e-6);
}

TEST(Shards, HaveOneCutSetEachIfAllAreRequired) {
  const auto cut_set_count = [](const std::string& service) {
    const Topology topology =
        topology_from_yaml(leaderless_yaml(4, "shards: 2, copies: 2", service));
    return analyse_structure(topology, 0, {}).cut_sets.sets.size();
  };
  EXPECT_EQ(cut_set_count(", workload: {reads: 1/s}"), 2U);
  EXPECT_EQ(cut_set_count(", workload: {reads: 1/s}, serves_at_least: 50 %"),
            0U);  // cut sets of more than 3 components are not listed
}

}  // namespace
}  // namespace nines::test::shards_test
