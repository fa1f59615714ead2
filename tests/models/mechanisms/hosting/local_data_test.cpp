// Tests data that stays behind when its component moves to another host.
#include <string>

#include <fmt/format.h>

#include "tests/models/hosts_at.hpp"

namespace nines::test::local_data_test {
namespace {

/// The first host fails after 1,030 s, for `outage_s`. A pod is evicted after 40 s.
double lost_writes(int pods, int outage_s, const char* group_keys = "") {
  const SimulatedTopology simulated = run_topology(fmt::format(R"(nines: 1
components:
  users: {{kind: client}}
  h-[1..2]: {{kind: node}}
  db-[1..{0}]:
    {{kind: node, runs_on: {{hosts: h-*, evicted_after: 40s, start: 20s, destroys_data: true}}}}
groups: {{db: {{policy: primary_replica, members: db-*, replication: {{lag: 2s}}{2}}}}}
services: {{s: {{from: users, through: db, workload: {{writes: 10/s}}}}}}
faults: [{{of: h-1, when: {{at: 1030s}}, for: {1}s}}]
)",
                                                               pods, outage_s, group_keys),
                                                   fixed_runs(kYear_s, 1));
  return simulated.estimates.groups[0].losses->lost_writes_per_year.value;
}

TEST(LocalData, SurvivesAnOutageThatEndsBeforeTheEviction) { EXPECT_EQ(lost_writes(1, 30), 0); }

TEST(LocalData, IsLostInAMove) { EXPECT_NEAR(lost_writes(1, 100), 10 * 5 * kYear_s, 1); }

TEST(LocalData, IsRestoredFromABackup) {
  EXPECT_NEAR(lost_writes(1, 100, ", backup: {every: 500s, restore: 1min}"), 10 * 30, 1);
}

TEST(LocalData, SurvivesOnAReplica) { EXPECT_NEAR(lost_writes(2, 100), 10 * 2, 1); }

}  // namespace
}  // namespace nines::test::local_data_test
