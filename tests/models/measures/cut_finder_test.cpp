// Tests that a CutFinder which follows a run, with all its caches, agrees with a new one.
#include "models/measures/cut_finder.hpp"

#include <algorithm>
#include <string>
#include <vector>

#include "engine/run/simulator.hpp"
#include "tests/models/generated/properties.hpp"

namespace nines::test::cut_finder_test {
namespace {

std::vector<CutSet> to_vector(const CutSetList& list) {
  std::vector<CutSet> cuts;
  list.for_each([&](auto cut) { cuts.emplace_back(cut.begin(), cut.end()); });
  return cuts;
}

/// Reads every relevant component, without a `CutFinder`.
CutSet scan_for_down_components(const CompiledService& service, const StateView& state) {
  CutSet down;
  for (const CompiledComponent* const component : service.relevant_components.in_name_order()) {
    const bool is_degraded = std::ranges::any_of(component->failure_modes, [&](const auto& mode) {
      return mode.only_degrades() && state.has_failed(mode.id);
    });
    if (is_degraded || !state.is_up(component->id))
      down.push_back(static_cast<std::uint32_t>(component->id));
  }
  return down;
}

/// Keeps the cut sets of all down services, and asks again only when the finder lists a service.
class CutSetFollower {
 public:
  explicit CutSetFollower(const System& system)
      : system_(system), finder_(*system.model, system.services), cuts_(system.services.size()) {}

  void update(const StateView& state) {
    const bool is_complete = finder_.list_services_with_new_cut_sets(state, listed_);
    for (std::size_t s = 0; s < cuts_.size(); ++s) {
      if (state.value(system_.services[s].available)) {
        cuts_[s].clear();
      } else if (!is_complete || cuts_[s].empty() || std::ranges::count(listed_, s) > 0) {
        cuts_[s] = to_vector(finder_.current_cut_sets(s, state));
        ++request_count_;
      }
    }
  }
  /// Empty if the service is up.
  const std::vector<CutSet>& cuts(std::size_t service) const { return cuts_[service]; }
  CutFinder& finder() { return finder_; }
  int request_count() const { return request_count_; }

 private:
  const System& system_;
  CutFinder finder_;
  std::vector<std::vector<CutSet>> cuts_;
  std::vector<std::size_t> listed_;
  int request_count_ = 0;
};

std::string find_disagreement(const System& system, CutSetFollower& follower,
                              const StateView& state) {
  follower.update(state);
  for (std::size_t s = 0; s < system.services.size(); ++s) {
    const CompiledService& service = system.services[s];
    if (follower.cuts(s).empty()) continue;
    CutFinder fresh(*system.model, system.services);
    if (follower.cuts(s) != fresh.minimal_cuts(s, scan_for_down_components(service, state), state))
      return "other cut sets of " + service.name;
  }
  return "";
}

TEST(CutFinder, AgreesWithANewFinderAtEveryInstantOfGeneratedTopologies) {
  check_property(
      [](const Topology& topology) -> std::string {
        const auto system = compile(topology);
        CutSetFollower follower(*system);
        Simulator trunk(*system->model, {});
        Simulator branch(*system->model, {});
        std::string fault;
        const auto follow = [&](Simulator& simulator, int instants) {
          for (int i = 0; i < instants && fault.empty(); ++i) {
            simulator.process_next_instant(100 * kDay_s);
            fault = find_disagreement(*system, follower, simulator);
          }
        };
        for (std::uint32_t run = 0; run < 2; ++run) {
          trunk.begin_run(run);
          follow(trunk, 60);
          branch.fork_from(trunk, 1);
          follow(branch, 15);
          follow(trunk, 15);
          // Skip more flips than the log holds.
          for (int i = 0; i < 200; ++i) trunk.process_next_instant(100 * kDay_s);
          follow(trunk, 15);
          CutFinder fresh(*system->model, system->services);
          if (follower.finder().current_single_points_of_failure(0, trunk) !=
              fresh.current_single_points_of_failure(0, trunk))
            fault = "other single points of failure";
        }
        return fault;
      },
      quick_or_long(45U, 3000U));
}

TEST(CutFinder, MinimisesEachSetOfDownComponentsOnlyOnce) {
  const auto system =
      compile(topology_from_yaml("nines: 1\n"
                                 "components:\n  u: {kind: client}\n"
                                 "  w-[1..3]: {kind: node, failures: {f: {mttf: 10h, mttr: 5h}}}\n"
                                 "groups: {g: {policy: active_active, members: w-*, need: 2}}\n"
                                 "services: {s: {from: u, through: g}}\n"));
  CutSetFollower follower(*system);
  Simulator simulator(*system->model, {});
  simulator.begin_run(0);
  while (simulator.process_next_instant(100 * kDay_s)) follower.update(simulator);
  EXPECT_GT(follower.request_count(), 100);
  // Three pairs, and three orderings of all three servers.
  EXPECT_EQ(follower.finder().minimisation_count(), 6U);
}

TEST(CutFinder, ListsOnlyTheShardsThatAnEventConcerns) {
  const auto system = compile(topology_from_yaml(
      "nines: 1\n"
      "components:\n  u: {kind: client}\n  b-[1..3]: {kind: node}\n"
      "groups:\n  g: {policy: primary_replica, members: b-*, shards: 90, replicas: 2,\n"
      "      replication: {mode: asynchronous, lag: 1s},\n"
      "      detection: {delay: {down: uniform(7s 9s)}}}\n"
      "services: {s: {from: u, through: g, workload: {writes: 90/s}}}\n"
      "faults: [{at: 1h, component: b-1, for: 1h}]\n"));
  CutSetFollower follower(*system);
  Simulator simulator(*system->model, {});
  simulator.begin_run(0);
  while (simulator.process_next_instant(3 * kHour_s)) follower.update(simulator);
  // 30 shards fail over one by one. Asking for all that are still down would take 465 requests.
  EXPECT_GE(follower.request_count(), 30);
  EXPECT_LT(follower.request_count(), 130);
  EXPECT_EQ(follower.finder().minimisation_count(), 0U);
}

/// Returns the cut sets of every service that is down, at each instant of a run.
std::vector<std::vector<CutSet>> cut_sets_of_run(const Topology& topology,
                                                 std::size_t max_size_without_parts) {
  const auto system = compile(topology, DistributionForm::as_written, AddManualFaultMode::no,
                              {.max_size_without_parts = max_size_without_parts});
  CutSetFollower follower(*system);
  Simulator simulator(*system->model, {});
  simulator.begin_run(0);
  std::vector<std::vector<CutSet>> all;
  while (simulator.process_next_instant(100 * kHour_s)) {
    follower.update(simulator);
    for (std::size_t s = 0; s < system->services.size(); ++s) {
      if (follower.cuts(s).empty()) continue;
      all.push_back(follower.cuts(s));
      CutFinder& finder = follower.finder();
      all.back().push_back(finder.minimal_cut(s, finder.down_components(s, simulator), simulator));
      EXPECT_EQ(all.back().back(), all.back().front());
    }
  }
  return all;
}

TEST(CutFinder, FindsTheSameWithinOneShardAsInTheWholeService) {
  const auto topology = topology_from_yaml(
      "nines: 1\n"
      "domains:\n  rack-[1..3]: {failures: {power: {mttf: 30h, mttr: 2h}}}\n"
      "components:\n  b-[1..6]: {domain: {spread: rack-*}, mttf: 15h, mttr: 3h}\n"
      "groups:\n  g: {policy: primary_replica, members: b-*, shards: 12, replicas: 2,\n"
      "      replication: {mode: asynchronous, lag: 1s},\n"
      "      detection: {delay: {down: uniform(7s 9s)}}}\n"
      "services: {s: {through: g, workload: {writes: 90/s}}}\n");
  const auto by_shard = cut_sets_of_run(topology, 0);
  EXPECT_GT(by_shard.size(), 500U);
  EXPECT_TRUE(by_shard == cut_sets_of_run(topology, SIZE_MAX));
}

TEST(CutFinder, AgreesWithANewFinderIfManyServicesShareAComponent) {
  std::string components =
      "  u: {kind: client}\n  x-[1..2]: {kind: node, failures: &f {f: {mttf: 9h, mttr: 3h}}}\n";
  std::string groups = "  x: {policy: active_active, members: x-*}\n";
  std::string services;
  for (int i = 0; i < 14; ++i) {
    components += fmt::format("  w{}-[1..2]: {{kind: node, failures: *f}}\n", i);
    groups += fmt::format("  g{0}: {{policy: active_active, members: w{0}-*}}\n", i);
    services += fmt::format("  s{0}: {{from: u, through: [x, g{0}]}}\n", i);
  }
  const auto system = compile(topology_from_yaml("nines: 1\ncomponents:\n" + components +
                                                 "groups:\n" + groups + "services:\n" + services));
  CutSetFollower follower(*system);
  Simulator simulator(*system->model, {});
  for (std::uint32_t run = 0; run < 2; ++run) {
    simulator.begin_run(run);
    while (simulator.process_next_instant(4 * kDay_s))
      ASSERT_EQ(find_disagreement(*system, follower, simulator), "");
  }
}

TEST(CutFinder, AgreesWithANewFinderWhileManyPodsMoveBetweenHosts) {
  const auto system = compile(topology_from_yaml(
      "nines: 1\n"
      "components:\n  u: {kind: client}\n"
      "  h-[1..3]: {kind: node, failures: {f: {mttf: 9h, mttr: 3h}}}\n"
      "  p-[1..36]: {kind: node, runs_on: {hosts: h-*, evicted_after: 1h, start: 5min}}\n"
      "groups: {g: {policy: active_active, members: p-*, need: 28}}\n"
      "services: {s: {from: u, through: g}}\n"));
  CutSetFollower follower(*system);
  Simulator simulator(*system->model, {});
  int outage_instants = 0;
  for (std::uint32_t run = 0; run < 2; ++run) {
    simulator.begin_run(run);
    while (simulator.process_next_instant(4 * kDay_s)) {
      ASSERT_EQ(find_disagreement(*system, follower, simulator), "");
      outage_instants += follower.cuts(0).empty() ? 0 : 1;
    }
  }
  EXPECT_GT(outage_instants, 20);
}

TEST(CutFinder, DoesNotMinimiseAgainWhileTheMembersInAFailedZoneAreDetected) {
  const auto system = compile(topology_from_yaml(
      "nines: 1\n"
      "domains: {zone: {}}\n"
      "components:\n  u: {kind: client}\n  w-[1..40]: {kind: node, domain: zone}\n"
      "groups:\n  g: {policy: active_active, members: w-*,\n"
      "      detection: {delay: {down: uniform(7s 9s)}}}\n"
      "services: {s: {from: u, through: g, workload: {reads: 90/s}}}\n"
      "faults: [{at: 1h, component: zone, for: 1h}]\n"));
  CutSetFollower follower(*system);
  Simulator simulator(*system->model, {});
  simulator.begin_run(0);
  while (simulator.process_next_instant(1.5 * kHour_s))
    ASSERT_EQ(find_disagreement(*system, follower, simulator), "");
  EXPECT_GT(simulator.event_count(), 40U);
  EXPECT_EQ(follower.finder().minimisation_count(), 1U);
}

TEST(CutFinder, MinimisesOnceForAllShardsOnTheSameRoute) {
  const auto system = compile(topology_from_yaml(
      "nines: 1\n"
      "components:\n  u: {kind: client}\n  d-[1..6]: {kind: node}\n"
      "groups: {g: {policy: quorum, members: d-*, election: none, shards: 40, copies: 3,\n"
      "             placement: mixed}}\n"
      "services: {s: {from: u, through: g, workload: {writes: 90/s}}}\n"
      "faults: [{at: 1h, component: d-1, for: 1h}, {at: 1h, component: d-2, for: 1h}]\n"));
  CutSetFollower follower(*system);
  Simulator simulator(*system->model, {});
  simulator.begin_run(0);
  while (simulator.process_next_instant(3 * kHour_s))
    ASSERT_EQ(find_disagreement(*system, follower, simulator), "");
  EXPECT_GE(follower.request_count(), 40);
  EXPECT_LE(follower.finder().minimisation_count(), 4U);
}

TEST(PositionSet, FindsMembersAcrossWordsAndGroupsOfWords) {
  const std::vector<std::size_t> members{0, 63, 64, 4095, 4096, 12287};
  PositionSet set(12288);
  for (const std::size_t position : members) set.toggle(position);
  set.toggle(9000);
  set.toggle(9000);
  std::vector<std::size_t> found;
  for (std::size_t i = set.next(0); i != PositionSet::kEnd; i = set.next(i + 1)) found.push_back(i);
  EXPECT_EQ(found, members);
}

TEST(SequenceMap, KeepsInsertionOrderAndStartsEmptyAfterClear) {
  SequenceMap<double> map;
  for (int round = 0; round < 2; ++round) {
    map.clear();
    EXPECT_EQ(map.find(CutSet{7}), nullptr);
    for (std::uint32_t i = 0; i < 300; ++i) map[CutSet(i % 100, 7)] += 1.0;
    ASSERT_EQ(map.size(), 100U);
    std::size_t length = 0;
    for (const auto& [key, value] : map) {
      EXPECT_EQ(key, CutSet(length++, 7));
      EXPECT_EQ(value, 3.0);
    }
  }
}

}  // namespace
}  // namespace nines::test::cut_finder_test
