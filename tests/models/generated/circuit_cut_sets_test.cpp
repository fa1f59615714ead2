// Tests the cut sets that are found gate by gate against those of the general search.
#include "topologies/structure/circuit_cut_sets.hpp"

#include <cstdint>
#include <string>

#include <fmt/format.h>

#include "tests/models/generated/properties.hpp"
#include "topologies/document/library.hpp"
#include "topologies/structure/structural_analysis.hpp"

namespace nines::test::circuit_cut_sets_test {
namespace {

std::string find_difference(const Topology& topology) {
  for (std::size_t s = 0; s < topology.services.size(); ++s) {
    const auto cut_sets = [&](std::size_t min_events) {
      return analyse_structure(
                 topology, s,
                 {.compute_probabilities = false, .min_events_for_circuit_cut_sets = min_events})
          .cut_sets;
    };
    const MinimalCutOrPathSets by_gate = cut_sets(0);
    const MinimalCutOrPathSets searched = cut_sets(SIZE_MAX);
    if (by_gate.sets != searched.sets || by_gate.is_complete != searched.is_complete) {
      return fmt::format("{}: {} cut sets by gate, {} by search", topology.services[s].name,
                         by_gate.sets.size(), searched.sets.size());
    }
  }
  return "";
}

TEST(CircuitCutSets, SLOW_EqualThoseOfTheSearchInGeneratedTopologies) {
  check_property(find_difference, quick_or_long(600U, 5000U));
}

TEST(CircuitCutSets, EqualThoseOfTheSearchInTheLibrary) {
  for (const std::string& name : library_topology_names()) {
    EXPECT_EQ(find_difference(topology_from_yaml(read_library_entry(name).text)), "") << name;
  }
}

TEST(CircuitCutSets, OfAThousandTiersAreTheTiersAndTheZones) {
  std::string components, groups, path;
  for (int tier = 0; tier < 1000; ++tier) {
    components += fmt::format("  t{}-[1..3]: {{kind: node, type: pod}}\n", tier);
    groups += fmt::format("  t{0}: {{policy: active_active, members: t{0}-*}}\n", tier);
    path += fmt::format("t{}, ", tier);
  }
  const Topology topology = topology_from_yaml(fmt::format(R"(nines: 1
types: {{pod: {{failures: {{crash: {{mttf: 20d, mttr: 1min}}}}, runs_on: {{hosts: host-*}}}}}}
domains: {{"zone-[1..3]": {{failures: {{outage: {{mttf: 10y, mttr: 1h}}}}}}}}
components:
  users: {{kind: client}}
  host-[1..12]: {{kind: node, domain: {{spread: zone-*}}, failures: {{f: {{mttf: 1y, mttr: 1h}}}}}}
{}groups:
{}services: {{site: {{from: users, through: [{}]}}}}
)",
                                                           components, groups, path));
  EXPECT_EQ(analyse_structure(topology, 0, {}).cut_sets.sets.size(), 1001U);
}

}  // namespace
}  // namespace nines::test::circuit_cut_sets_test
