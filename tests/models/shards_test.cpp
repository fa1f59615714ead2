// Shards: groups that have each a part of the keys.
#include <cmath>

#include "studies/exact/exact.hpp"
#include "tests/models/copies.hpp"
#include "topologies/structure/structure.hpp"

namespace nines::test::shards_test {
namespace {

/// Nodes that are down one eleventh of the time.
std::string ring(int nodes, const std::string& keys, const std::string& service = {}) {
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

double availability(const std::string& text) {
  return 1.0 - solve(*compile(topology_of(text)), {}).services[0].unavailability;
}

constexpr double kDown = 1.0 / 11.0;
constexpr double kUp = 1.0 - kDown;

TEST(Shards, AreAllNeededUnlessLessWillDo) {
  const std::string keys = "shards: 3, copies: 2";
  const std::string load = ", workload: {reads: 30/s, writes: 3/s}";
  const double p = 1.0 - kDown * kDown;  // of each: one of its two nodes
  EXPECT_NEAR(availability(ring(6, keys)), p * p * p, 1e-12);
  EXPECT_NEAR(availability(ring(6, keys, load)), p * p * p, 1e-12);
  EXPECT_NEAR(availability(ring(6, keys, load + ", serves_at_least: 60 %")),
              p * p * p + 3 * p * p * (1 - p), 1e-12);
  EXPECT_NEAR(availability(ring(6, keys, load + ", serves_at_least: 30 %")), 1 - std::pow(1 - p, 3),
              1e-12);
}

TEST(Shards, OnARingShareTheirMembers) {
  const std::string ring_of = "placement: neighbours, copies: 2, shards: ";
  // Those of neighbours overlap: no two neighbours may be down.
  EXPECT_NEAR(availability(ring(3, ring_of + "3")), std::pow(kUp, 3) + 3 * kUp * kUp * kDown,
              1e-12);
  EXPECT_NEAR(availability(ring(4, ring_of + "4")),
              std::pow(kUp, 4) + 4 * std::pow(kUp, 3) * kDown + 2 * kUp * kUp * kDown * kDown,
              1e-12);
  // A second round has its copies one member further away: then any two share a shard.
  EXPECT_NEAR(availability(ring(4, ring_of + "8")), std::pow(kUp, 4) + 4 * std::pow(kUp, 3) * kDown,
              1e-12);
  // All on all: any member will do.
  EXPECT_NEAR(availability(ring(3, "shards: 2")), 1 - std::pow(kDown, 3), 1e-12);
}

// ---- Copies on any members ----------------------------------------------------------------------

/// A Dynamo-like store in which two of the three copies of a key must answer.
std::string mixed(int nodes, const std::string& service = {}, const std::string& keys = {},
                  const std::string& domains = {}, const std::string& of_nodes = {}) {
  return fmt::format(
      "nines: 1\n{}components:\n  users: {{kind: client}}\n"
      "  n-[1..{}]: {{kind: node, {}failures: {{f: {{mttf: 100h, mttr: 10h}}}}}}\n"
      "groups:\n  g: {{policy: quorum, members: n-*, election: none, shards: {}, copies: 3{}}}\n"
      "services: {{s: {{from: users, through: g{}}}}}\n",
      domains, nodes, of_nodes, nodes, keys, service);
}
constexpr const char* kLoad = ", workload: {reads: 90/s, writes: 10/s}";

/// With so many down of so many.
double odds(int down, int all) {
  double sets = 1.0;
  for (int i = 0; i < down; ++i) sets = sets * (all - i) / (i + 1);
  return sets * std::pow(kDown, down) * std::pow(kUp, all - down);
}

TEST(MixedShards, LoseSomeKeysWithAnyTwoMembers) {
  for (const char* load : {"", kLoad}) {
    EXPECT_NEAR(availability(mixed(8, load)), odds(0, 8) + odds(1, 8), 1e-12);
  }
  // A single copy is enough: three must be lost.
  EXPECT_NEAR(availability(mixed(8, kLoad, ", read_quorum: 1, write_quorum: 1")),
              odds(0, 8) + odds(1, 8) + odds(2, 8), 1e-12);
  const Topology topology = topology_of(mixed(8, kLoad));
  const Structure structure = structure_of(topology, 0, {});
  EXPECT_EQ(structure.cuts.sets.size(), 28U);  // the pairs of eight
  EXPECT_NEAR(structure.unavailability_high, 1.0 - odds(0, 8) - odds(1, 8), 1e-12);
}

TEST(MixedShards, AskAsManyCopiesOverANetwork) {
  for (const char* quorums : {"", ", read_quorum: 1, write_quorum: 3"}) {
    const std::string network =
        "links: {up: {between: [users, sw]}, all: {between: [sw, n-*]}}\ngroups:";
    std::string linked = mixed(6, kLoad, quorums);
    linked.insert(linked.find("  n-["), "  sw: {kind: switch}\n");
    linked.replace(linked.find("groups:"), 7, network);
    EXPECT_NEAR(availability(linked), availability(mixed(6, kLoad, quorums)), 1e-12) << quorums;
  }
}

TEST(MixedShards, ServeTheKeysThatHaveEnoughCopies) {
  // Of the sets of three among six, those with two or three of the members that are down: with two
  // down 4 of 20, with three 10, with four 16, with more all.
  const double served[] = {1.0, 1.0, 0.8, 0.5, 0.2, 0.0, 0.0};
  double all = 0.0;
  for (int down = 0; down <= 6; ++down) all += odds(down, 6) * served[down];
  const Exact exact = solve(*compile(topology_of(mixed(6, kLoad))), {});
  EXPECT_NEAR(exact.services[0].load->unserved, 1.0 - all, 1e-12);
  EXPECT_NEAR(availability(mixed(6, std::string(kLoad) + ", serves_at_least: 75 %")),
              odds(0, 6) + odds(1, 6) + odds(2, 6), 1e-12);
}

TEST(MixedShards, HaveTheirCopiesInDifferentRacks) {
  const std::string racks = "domains: {\"rack-[1..3]\": {}}\n";
  // With as many racks as copies any members of one of them may be down, and no two of different
  // ones.
  const double whole = kUp * kUp;
  for (const char* load : {"", kLoad}) {
    EXPECT_NEAR(
        availability(mixed(6, load, "", racks, "domain: {spread: [rack-1, rack-2, rack-3]}, ")),
        std::pow(whole, 3) + 3 * whole * whole * (1 - whole), 1e-12);
  }
}

/// A member that runs, and has not got its data back, is missing.
TEST(MixedShards, MissAMemberUntilItHasItsData) {
  const std::string text =
      "nines: 1\ncomponents:\n  users: {kind: client}\n"
      "  n-[1..6]: {kind: node, failures: {disk: {time_to_failure: never, time_to_repair: 10s, "
      "destroys_data: true}}}\n"
      "groups:\n  g: {policy: quorum, members: n-*, election: none, shards: 6, copies: 3, "
      "replication: {data: 10GB, resync: 100MB/s}}\n"
      "services: {s: {from: users, through: g, workload: {writes: 10/s}}}\n"
      "faults:\n" +
      fault("n-1", 100, 10, ", mode: disk");
  EXPECT_EQ(story(text).down_s, 0.0);
  // Whole again at 210 s.
  EXPECT_NEAR(story(text + fault("n-4", 150, 100)).down_s, 60.0, 1e-9);
}

// ---- Primaries that vote ------------------------------------------------------------------------

/// As Redis Cluster: pairs that watch one another; a failure is noticed after a second or two, and
/// a copy is promoted a second later.
std::string cluster(int shards, const std::string& faults, const std::string& keys = {},
                    const std::string& service = {}) {
  return fmt::format(
      "nines: 1\ncomponents:\n  users: {{kind: client}}\n  r-[1..{}]: {{kind: node}}\n"
      "groups:\n  g: {{policy: primary_replica, members: r-*, shards: {}, copies: 2, "
      "replication: {{}}, detection: {{heartbeat: {{interval: 1s, misses: 2}}}}, takeover: 1s{}}}\n"
      "services: {{s: {{from: users, through: g, workload: {{writes: 30/s}}{}}}}}\n"
      "faults:\n{}",
      2 * shards, shards, keys, service, faults);
}

TEST(VotingShards, FollowOnlyWhileMostPrimariesAreLeft) {
  const auto down_s = [](const std::string& faults, const std::string& keys = {}) {
    return story(cluster(3, faults, keys)).down_s;
  };
  const std::string first = fault("r-1", 100, 500);
  EXPECT_NEAR(down_s(first), 2.5, 0.5);
  // Two of three at once: nobody is promoted until one is back.
  EXPECT_NEAR(down_s(first + fault("r-3", 100, 500)), 500.0, 1e-9);
  EXPECT_NEAR(down_s(first + fault("r-3", 100, 500), ", voters: none"), 2.5, 0.5);
  // One after the other: there are three again when the second fails.
  EXPECT_NEAR(down_s(first + fault("r-3", 200, 500)), 5.0, 1.0);
  // Somebody else decides.
  EXPECT_NEAR(down_s(first + fault("r-3", 100, 500), ", fencing: true"), 2.5, 0.5);
}

TEST(VotingShards, StopWithoutMostPrimaries) {
  std::string three;
  for (const char* who : {"r-1", "r-3", "r-5"}) three += fault(who, 100, 500);
  const std::string least = ", serves_at_least: 30 %";
  // Two of five primaries go on for a second.
  EXPECT_NEAR(stories(cluster(5, three, "", least), 1)[0].rejected, 30.0 * (500 - 0.4), 0.5);
  EXPECT_LT(stories(cluster(5, three, ", voters: none", least), 1)[0].rejected, 60.0);
}

TEST(VotingShards, MakeAMachineWithTwoPrimariesASinglePoint) {
  const auto points = [](const std::string& keys) {
    std::string text = cluster(3, "", keys);
    text.erase(text.find("faults:"));
    const std::string nodes = "  r-[1..6]: {kind: node}\n";
    std::string on_machines;
    const int machine[] = {1, 2, 2, 3, 3, 1};
    for (int i = 0; i < 6; ++i) {
      on_machines += fmt::format("  r-{}: {{kind: node, domain: m-{}}}\n", i + 1, machine[i]);
    }
    text.replace(text.find(nodes), nodes.size(), on_machines);
    text += "domains: {\"m-[1..3]\": {failures: {power: {mttf: 30d, mttr: 1h}}}}\n";
    const Topology topology = topology_of(text);
    return structure_of(topology, 0, {}).single_points;
  };
  EXPECT_EQ(points("").size(), 3U);
  EXPECT_EQ(points("").front().why,
            "2 of the 3 primaries of 'g' may be gone, and no copy is promoted");
  EXPECT_EQ(points(", voters: none").size(), 0U);
}

TEST(Shards, HaveAnEqualPartOfTheWritesEach) {
  // Of 200/s half go to the first: with 100 ms of lag its master takes 10 with it.
  const std::string keys =
      "replication: {lag: 100ms}, detection: {delay: {down: 1s}}, shards: 2, copies: 2";
  const std::vector<Story> seen =
      stories(pair_of(keys, fault("db-1", 100, 900), {}, "writes: 200/s", 4), 1);
  ASSERT_EQ(seen[0].amounts.size(), 1U);
  EXPECT_NEAR(seen[0].amounts[0], 10.0, 1e-9);
  EXPECT_NEAR(seen[0].rejected, 100.0, 1e-9);
  EXPECT_NEAR(seen[0].down_s, 1.0, 1e-9);
  // That of the other shard loses nothing of this one.
  EXPECT_TRUE(stories(pair_of(keys, fault("db-3", 100, 900), {}, "writes: 200/s", 4), 1)[0]
                  .amounts.empty());
}

TEST(Shards, AreTheSameWrittenOut) {
  const std::string head =
      "nines: 1\n"
      "components:\n"
      "  users: {kind: client}\n"
      "  n-[1..4]: {kind: node, failures: {f: {mttf: 100h, mttr: 1h}}}\n"
      "groups:\n";
  const std::string keys =
      "replication: {lag: 1s}, detection: {delay: {down: exponential(mean=20min)}}}\n";
  const std::string load = ", workload: {reads: 10/s, writes: 2/s}, serves_at_least: 50 %}}\n";
  const std::string by_key = head +
                             "  g: {policy: primary_replica, members: n-*, shards: 2, copies: 2, " +
                             keys + "services: {s: {from: users, through: g" + load;
  const std::string by_hand = head + "  a: {policy: primary_replica, members: [n-1, n-2], " + keys +
                              "  b: {policy: primary_replica, members: [n-3, n-4], " + keys +
                              "services: {s: {from: users, through: {shards: [a, b]}" + load;
  const Exact one = solve(*compile(topology_of(by_key), Laws::memoryless), {});
  const Exact other = solve(*compile(topology_of(by_hand), Laws::memoryless), {});
  ASSERT_EQ(one.services.size(), other.services.size());
  for (std::size_t s = 0; s < one.services.size(); ++s) {
    EXPECT_NEAR(one.services[s].unavailability / other.services[s].unavailability, 1.0, 1e-9);
  }
  ASSERT_EQ(one.groups.size(), 2U);
  for (std::size_t g = 0; g < 2; ++g) {
    EXPECT_NEAR(*one.groups[g].lost_writes_per_s / *other.groups[g].lost_writes_per_s, 1.0, 1e-9);
  }
  EXPECT_EQ(one.groups[1].name, "g.2");
  // Half a service is down only with both its shards.
  const double each = one.services[1].unavailability;
  EXPECT_NEAR(one.services[0].unavailability / (each * each), 1.0, 1e-6);
}

TEST(Shards, AreCutOneByOne) {
  const auto cuts = [](const std::string& service) {
    const Topology topology = topology_of(ring(4, "shards: 2, copies: 2", service));
    return structure_of(topology, 0, {}).cuts.sets.size();
  };
  EXPECT_EQ(cuts(", workload: {reads: 1/s}"), 2U);
  EXPECT_EQ(cuts(", workload: {reads: 1/s}, serves_at_least: 50 %"), 0U);  // up to three at once
}

}  // namespace
}  // namespace nines::test::shards_test
