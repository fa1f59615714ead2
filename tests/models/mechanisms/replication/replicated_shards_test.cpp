// Tests that replicated groups do only the work that an event calls for.
#include <cstdint>
#include <string>

#include <fmt/format.h>

#include "engine/run/fluids.hpp"
#include "engine/run/simulator.hpp"
#include "studies/simulation/exact/exact.hpp"
#include "tests/models/generated/replication_generator.hpp"
#include "tests/support/support.hpp"

namespace nines::test::replicated_shards_test {
namespace {

/// Returns a group in which each shard has three members of its own.
std::string shards_yaml(int shards, const std::string& group_keys) {
  return fmt::format(
      "nines: 1\n"
      "components:\n"
      "  users: {{kind: client}}\n"
      "  n-[1..{}]: {{kind: node, failures: {{f: {{mttf: 1e9h, time_to_repair: 1h, "
      "destroys_data: true}}}}}}\n"
      "groups:\n"
      "  g: {{members: n-*, shards: {}, replicas: 3, backup: {{every: 1h, restore: 1h}}, {}}}\n"
      "services: {{s: {{from: users, through: g, workload: {{writes: 64/s}}}}}}\n",
      3 * shards, shards, group_keys);
}

/// Returns the events and reaction calls of a day in which the first member fails once.
std::uint64_t work_of_one_failure(const std::string& yaml) {
  const auto system = compile(topology_from_yaml(yaml));
  Simulator simulator(*system->model, {});
  simulator.begin_run(0);
  simulator.advance(10.0);
  const std::uint64_t before = simulator.event_and_wake_count();
  simulator.inject_failure(system->groups[0].members[0].component->failure_modes[0].id);
  simulator.advance(24 * kHour_s);
  return simulator.event_and_wake_count() - before;
}

TEST(ReplicatedShards, AFailureWakesOnlyTheShardsOfThatMember) {
  for (const char* keys :
       {"policy: quorum, recovery: 1h", "policy: quorum, election: none",
        "policy: primary_replica, replication: {mode: in_sync_set}, detection: {delay: {down: 9s}}",
        "policy: primary_replica, replication: {}, detection: heartbeat, voters: primaries"}) {
    const std::uint64_t work = work_of_one_failure(shards_yaml(4, keys));
    EXPECT_GT(work, 0U) << keys;
    EXPECT_EQ(work_of_one_failure(shards_yaml(16, keys)), work) << keys;
  }
}

TEST(ReplicatedShards, MoreThanAThousandShardsLoad) {
  EXPECT_EQ(topology_from_yaml(shards_yaml(1024, "policy: quorum, election: none")).groups.size(),
            1024U);
}

/// Returns the members of the group "db" that are in sync, as a bit mask.
std::size_t members_in_sync(const Model& model, const State& state) {
  std::size_t members = 0;
  std::size_t bit = 1;
  for (std::size_t v = 0; v < model.variables.size(); ++v) {
    if (!model.variables[v].name.ends_with("/in step")) continue;
    members |= state.variables[v] != 0 ? bit : 0;
    bit *= 2;
  }
  return members;
}

// The tracker relies on this to skip most of its counters when a member returns.
TEST(QuorumWriteCounters, NoWriteIsHeldByOnlySomeOfTheMembersInSync) {
  int nonzero_counters = 0;
  for (std::uint64_t seed = 1; seed <= 40; ++seed) {
    const std::string text = generate_backed_up_quorum_yaml(seed);
    const LoadResult loaded = load_topology("generated.yaml", text, "");
    if (!loaded.topology) continue;
    const auto system = compile(*loaded.topology);
    const Model& model = *system->model;
    Simulator simulator(model, {seed});
    simulator.begin_run(0);
    while (simulator.process_next_instant(500 * kHour_s)) {
      const State& state = simulator.current_state();
      const std::size_t in_sync = members_in_sync(model, state);
      std::size_t holders = 0;  // the counters are in the order of their bit masks
      for (std::size_t f = 0; f < model.fluids.size(); ++f) {
        if (!model.fluids[f].name.starts_with("db/only")) continue;
        const std::size_t holders_in_sync = ++holders & in_sync;
        if (level_at(state.fluids[f], model.fluids[f], state.now_s + 1.0) == 0) continue;
        ++nonzero_counters;
        ASSERT_TRUE(holders_in_sync == 0 || holders_in_sync == in_sync) << text << state.now_s;
      }
    }
  }
  EXPECT_GT(nonzero_counters, 1000);
}

TEST(QuorumWriteCounters, CountersThatStayEmptyCanBeSolvedExactly) {
  const auto system = compile(topology_from_yaml(
      "nines: 1\n"
      "components:\n"
      "  users: {kind: client}\n"
      "  n-[1..2]: {kind: node}\n"
      "  n-3: {kind: node, failures: {f: {mttf: 100h, mttr: 1h, destroys_data: true}}}\n"
      "groups:\n"
      "  g: {policy: quorum, members: n-*, election: none,\n"
      "      backup: {every: exponential(mean=1d), restore: exponential(mean=1h)}}\n"
      "services: {s: {from: users, through: g, workload: {writes: 1/s}}}\n"));
  EXPECT_EQ(solve_exact(*system, {}).services[0].unavailability, 0.0);
}

}  // namespace
}  // namespace nines::test::replicated_shards_test
