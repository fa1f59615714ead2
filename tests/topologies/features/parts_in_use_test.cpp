// Tests the warnings about parts that cannot affect a service and about replicas on one host, and
// the assumption that a single point of failure never fails.
#include "topologies/features/services/parts_in_use.hpp"

#include <random>

#include <fmt/format.h>
#include <gtest/gtest.h>

#include "engine/base/lists.hpp"
#include "topologies/assumptions/assumptions.hpp"
#include "topologies/loading/load.hpp"
#include "topologies/structure/structure_function.hpp"

namespace nines::test::parts_in_use_test {
namespace {

LoadResult load_shop(const std::string& components, const std::string& links) {
  return load_topology("shop.yaml",
                       "nines: 1\ncomponents:\n  users: {kind: client}\n"
                       "  web-[1..2]: {kind: node, mttf: 1y, mttr: 1h}\n" +
                           components + (links.empty() ? "" : "links:\n" + links) +
                           "groups: {web: {policy: active_active, members: web-*}}\n"
                           "services: {shop: {from: users, through: web}}\n",
                       "");
}

std::string warnings_of(const LoadResult& loaded) {
  EXPECT_TRUE(loaded.topology) << format_diagnostics(loaded.errors, loaded.source);
  return join(loaded.warnings, "; ", [](const Diagnostic& d) { return d.message.english(); });
}

constexpr const char* kSwitchAndFirewall = "  sw: {kind: switch}\n  fw: {kind: firewall}\n";

TEST(PartsInUse, AServerThatNothingNamesIsReportedOncePerRange) {
  EXPECT_EQ(warnings_of(load_shop("  spare-[1..3]: {kind: node}\n", "")),
            "node 'spare-1' and 2 more cannot affect any service");
}

TEST(PartsInUse, ADeviceAtADeadEndOrBesideAPerfectLinkIsReported) {
  const std::string lan = "  a: {between: [sw, web-*]}\n  b: {between: [sw, fw]}\n";
  const std::string unused = "firewall 'fw' cannot affect any service";
  const std::string through_it = "  c: {between: [users, fw]}\n";
  const std::string around_it = "  d: {between: [users, sw]}\n";
  EXPECT_EQ(warnings_of(load_shop(kSwitchAndFirewall, lan + through_it)), "");
  EXPECT_EQ(warnings_of(load_shop(kSwitchAndFirewall, lan + around_it)), unused);
  EXPECT_EQ(warnings_of(load_shop(kSwitchAndFirewall, lan + through_it + around_it)), unused);
  EXPECT_EQ(warnings_of(
                load_shop(kSwitchAndFirewall,
                          lan + through_it + "  d: {between: [users, sw], mttf: 1y, mttr: 1h}\n")),
            "");
}

TEST(PartsInUse, ADetourAroundADeviceThatIsNeededAnywayIsReported) {
  const LoadResult loaded = load_topology("detour.yaml", R"(nines: 1
components:
  users: {kind: client}
  web: {kind: node}
  db: {kind: node}
  core: {kind: switch}
  spare: {kind: switch}
links:
  a: {between: [users, core]}
  b: {between: [core, web]}
  c: {between: [core, db]}
  d: {between: [spare, web]}
  e: {between: [spare, db]}
services: {shop: {from: users, through: [web, db]}}
)",
                                          "");
  EXPECT_EQ(warnings_of(loaded), "switch 'spare' cannot affect any service");
}

TEST(PartsInUse, AMemberThatNoRequestReachesIsReported) {
  EXPECT_EQ(warnings_of(load_shop("",
                                  "  a: {between: [users, web-1]}\n"
                                  "  b: {between: [web-1, web-2]}\n")),
            "no request can reach 'web-2', even when all components are up");
}

/// Tries every state of the other network nodes.
bool can_decide_availability(const Topology& topology, std::size_t part, std::size_t node_count) {
  const StructureFunction structure(topology, 0);
  ComponentStates up(topology.components.size(), 1);
  for (unsigned state = 0; state < 1U << node_count; ++state) {
    for (std::size_t c = 1; c < node_count; ++c) up[c] = (state >> c) & 1U;
    up[part] = 1;
    const bool is_available_with_it = structure.is_available(up);
    up[part] = 0;
    if (is_available_with_it != structure.is_available(up)) return true;
  }
  return false;
}

TEST(PartsInUse, ASwitchOfARandomNetworkIsReportedExactlyIfItNeverDecides) {
  const std::vector<std::string> names{"users", "web-1", "web-2", "s-1", "s-2", "s-3", "s-4"};
  std::mt19937 random(1);
  int idle_count = 0;
  for (int round = 0; round < 400; ++round) {
    std::string links;
    for (int link = 0; link < 8; ++link) {
      const std::size_t a = random() % names.size();
      const std::size_t b = 3 + random() % 4;
      if (a != b) links += fmt::format("  l{}: {{between: [{}, {}]}}\n", link, names[a], names[b]);
    }
    const LoadResult loaded = load_shop("  s-[1..4]: {kind: switch}\n", links);
    if (!loaded.topology) continue;
    const std::vector<std::size_t> reported = find_parts_without_effect(*loaded.topology);
    for (std::size_t part = 3; part < names.size(); ++part) {
      const bool is_idle = !can_decide_availability(*loaded.topology, part, names.size());
      EXPECT_EQ(contains(reported, part), is_idle) << names[part] << "\n" << links;
      idle_count += is_idle ? 1 : 0;
    }
  }
  EXPECT_GT(idle_count, 100);
}

TEST(PartsInUse, ReplicasThatStartOnOneHostAreReportedAndStayThere) {
  const auto load = [](const char* second_keys) {
    return load_topology("vms.yaml",
                         fmt::format("nines: 1\ncomponents:\n  h-[1..2]: {{kind: node}}\n"
                                     "  a: {{kind: node, runs_on: {{hosts: h-*}}}}\n"
                                     "  b: {{kind: node, runs_on: {{hosts: h-*{}}}}}\n"
                                     "groups: {{app: {{policy: active_active, members: [a, b]}}}}\n"
                                     "services: {{shop: {{through: app}}}}\n",
                                     second_keys),
                         "");
  };
  const LoadResult together = load("");
  EXPECT_EQ(warnings_of(together),
            "'a' and 'b' of group 'app' both start on 'h-1', so its failure stops both");
  EXPECT_EQ(together.topology->components[3].initial_host_index, 0U);
  EXPECT_EQ(warnings_of(load(", first_host: h-2")), "");
}

TEST(PartsInUse, OnlyASinglePointOfFailureIsAssumedNeverToFail) {
  const auto perfect_spofs = [](const std::string& switches) {
    const LoadResult loaded =
        load_shop(switches,
                  "  a: {between: [users, sw-*]}\n  b: {between: [web-1, sw-*]}\n"
                  "  c: {between: [web-2, sw-*]}\n");
    std::vector<Assumption> found = find_assumptions(*loaded.topology);
    std::erase_if(found, [](const Assumption& assumption) {
      return std::string_view(assumption.idealisation->name) != "perfect_spof";
    });
    // The catalogue's switch fails in 5 % of years.
    const Topology typical = with_typical_values(*loaded.topology, found);
    EXPECT_EQ(typical.components[3].failure_modes().size(), found.size());
    return join(found, ", ", &Assumption::subject);
  };
  EXPECT_EQ(perfect_spofs("  sw-1: {kind: switch}\n"), "sw-1");
  EXPECT_EQ(perfect_spofs("  sw-1: {kind: switch, failures: {}}\n"), "");
  EXPECT_EQ(perfect_spofs("  sw-[1..2]: {kind: switch}\n"), "");
}

}  // namespace
}  // namespace nines::test::parts_in_use_test
