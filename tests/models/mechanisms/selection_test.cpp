// Tests the keys that maintenance, experiments and faults share: targets, schedule and duration.
#include <fmt/format.h>

#include "tests/models/campaigns.hpp"
#include "tests/models/generated/properties.hpp"
#include "tests/models/usable.hpp"

namespace nines::test::selection_test {
namespace {

/// Returns a topology of two regions, with `section` appended. One server can run the service.
std::string two_regions_yaml(const std::string& section, const std::string& failures = "{}",
                             int servers_per_region = 2) {
  return fmt::format(
      "nines: 1\ndomains: {{east: {{}}, west: {{}}}}\ncomponents:\n  users: {{kind: client}}\n"
      "  e-[1..{2}]: {{kind: node, domain: east, failures: {1}}}\n"
      "  w-[1..{2}]: {{kind: node, domain: west, failures: {1}}}\n"
      "groups: {{g: {{policy: active_active, members: [e-*, w-*]}}}}\n"
      "services: {{s: {{from: users, through: g}}}}\n{0}\n",
      section, failures, servers_per_region);
}

std::string server_usable_flags_at(const std::string& section, std::vector<double> hours) {
  for (double& t : hours) t *= kHour_s;
  return usable_flags_at(two_regions_yaml(section), {"e-1", "e-2", "w-1", "w-2"}, hours);
}

TEST(TargetSelection, DrainsARegionForADayEachQuarter) {
  EXPECT_EQ(server_usable_flags_at("work: {drain: {of: east, when: {every: 91d}, takes: 1d}}",
                                   {1, 23, 25, 91 * 24 + 1, 92 * 24 + 1}),
            "0011 0011 1111 0011 1111");
}

TEST(TargetSelection, MaintainsDomainsAsAWholeAndGroupsMemberByMember) {
  const auto usable_flags = [](const char* targets, const char* extra_keys = "") {
    return server_usable_flags_at(
        fmt::format("work: {{w: {{of: {}, when: {{at: 1h}}, takes: 1h{}}}}}", targets, extra_keys),
        {1.5, 2.5, 3.5});
  };
  EXPECT_EQ(usable_flags("[west, east]"), "1100 0011 1111");
  EXPECT_EQ(usable_flags("[east, w-2]"), "0011 1110 1111");
  EXPECT_EQ(usable_flags("w-*"), "1101 1110 1111");
  EXPECT_EQ(usable_flags("g", ", at_a_time: 74 %"), "0011 1100 1111");
  EXPECT_EQ(usable_flags("g", ", at_a_time: 1 %"), "0111 1011 1101");
  EXPECT_EQ(usable_flags("g", ", members: 26 %"), "0111 1011 1111");
  EXPECT_EQ(usable_flags("[east, west]", ", at_a_time: all"), "0000 1111 1111");
}

/// The west is down with probability q, independently of the east. The east is drained for a
/// fraction f of the time, and otherwise also down with probability q.
TEST(TargetSelection, DrainingARegionExposesFailuresOfTheOther) {
  const double q = 1.0 / 101.0;
  const double f = 0.25;
  const SimulatedTopology result =
      run_topology(two_regions_yaml("work: {drain: {of: east, when: {every: 20d}, takes: 5d}}",
                                    "{f: {mttf: 100h, mttr: 1h}}", 1),
                   fixed_runs(400 * kDay_s, 1024));
  expect_agrees(result.service().unavailability, q * (f + (1 - f) * q), "unavailability");
}

std::string single_link_yaml(const std::string& section) {
  return "nines: 1\ncomponents: {users: {kind: client}, n: {kind: node}}\n"
         "links: {line: {between: [users, n]}}\n"
         "groups: {g: {policy: active_active, members: n}}\n"
         "services: {s: {from: users, through: g}}\n" +
         section + "\n";
}

double hours_down_in_four_weeks(const std::string& section) {
  const SimulatedTopology result =
      run_topology(single_link_yaml(section), fixed_runs(28 * kDay_s, 1));
  return result.service().unavailability.value * 28 * 24;
}

TEST(ScheduleKey, MeansTheSameInMaintenanceExperimentsAndFaults) {
  for (const auto& [when, occurrences] :
       {std::pair("at: 3d", 1), std::pair("every: 7d, days: sun, hours: 02:00-06:00", 4),
        std::pair("every: 1d, days: mon-fri, hours: 09:00-12:00", 20),
        std::pair("every: 1d, days: sat-mon", 12), std::pair("every: 10d, first: 9d", 2),
        std::pair("every: 7d, phase: 6d", 4)}) {
    for (const char* section_format : {"work: {{x: {{of: line, when: {{{}}}, takes: 1h}}}}",
                                       "experiments: {{x: {{of: line, when: {{{}}}, for: 1h}}}}",
                                       "faults: [{{of: line, when: {{{}}}, for: 1h}}]"}) {
      const std::string yaml = fmt::format(fmt::runtime(section_format), when);
      EXPECT_NEAR(hours_down_in_four_weeks(yaml), occurrences, 1e-9) << yaml;
    }
  }
}

/// Faults arrive at rate λ, last m on average, and are skipped while one is active. Unavailability
/// is λm / (1 + λm) for any duration distribution (Erlang's loss formula for one server).
TEST(DurationKey, AcceptsADistributionInExperimentsAndFaults) {
  for (const char* section :
       {"experiments: {x: {of: line, when: {mean: 8h}, for: lognormal(mean=2h cv=1)}}",
        "faults: [{of: line, when: {mean: 8h}, for: exponential(mean=2h)}]"}) {
    const SimulatedTopology result =
        run_topology(single_link_yaml(section), fixed_runs(kYear_s, 64));
    expect_agrees(result.service().unavailability, 0.2, section);
  }
}

TEST(TargetSelection, ExperimentFailsOneWholeDomainAtATime) {
  const std::string flags =
      server_usable_flags_at("experiments: {x: {of: [east, west], when: {every: 2h}, for: 1h}}",
                             {0.5, 2.5, 4.5, 6.5, 8.5, 10.5, 12.5, 14.5, 16.5, 18.5});
  for (std::size_t offset = 0; offset < flags.size(); offset += 5) {
    EXPECT_TRUE(flags.substr(offset, 4) == "0011" || flags.substr(offset, 4) == "1100") << flags;
  }
  EXPECT_NE(flags.find("0011"), std::string::npos);
  EXPECT_NE(flags.find("1100"), std::string::npos);
}

TEST(TargetSelection, FaultFailsAllItsTargetsAtOnce) {
  EXPECT_EQ(server_usable_flags_at("faults: [{of: [east, w-1], when: {at: 1h}, for: 1h}]",
                                   {0.5, 1.5, 2.5}),
            "1111 0001 1111");
  EXPECT_EQ(server_usable_flags_at("faults: [{of: g, when: {at: 1h}, for: 1h}]", {1.5}), "0000");
}

TEST(LegacyScheduleKeys, GiveTheSameResultsAsTheCurrentOnes) {
  const auto fingerprint = [](const char* section) {
    return result_fingerprint(
        topology_from_yaml(two_regions_yaml(section, "{f: {mttf: 10h, mttr: 5h}}", 1)));
  };
  EXPECT_EQ(fingerprint("faults: [{component: east, at: 2d, phase: 1h, every: 3d, for: 4h}]"),
            fingerprint("faults: [{of: east, when: {first: 2d, phase: 1h, every: 3d}, for: 4h}]"));
  EXPECT_EQ(fingerprint("work: {w: {of: g, when: {every: 7d, day: wed}, takes: 4h}}"),
            fingerprint("work: {w: {of: g, when: {every: 7d, days: wed}, takes: 4h}}"));
}

}  // namespace
}  // namespace nines::test::selection_test
