// Tests that a cluster recovers no sooner than it can know that it may.
#include <string>

#include <fmt/format.h>

#include "tests/models/replica_fixtures.hpp"

namespace nines::test::cluster_knowledge_test {
namespace {

double down_s(const std::string& components, const std::string& groups, const std::string& faults) {
  return simulate_replica_run(fmt::format(R"(nines: 1
{}
  users: {{kind: client}}
groups: {{{}}}
services: {{s: {{from: users, through: db, workload: {{writes: 10/s}}}}}}
faults: [{}]
)",
                                          components, groups, faults))
      .down_s;
}

TEST(DestroyedPrimary, LooksLikeASilentOneUntilItRunsAgain) {
  const auto outage_s = [](const char* destroys_data, const char* stale_promotion) {
    return down_s(
        fmt::format("components:\n  db-[1..2]: {{kind: node, failures: {{fire: {{time_to_failure: "
                    "never, time_to_repair: 500s, effect: silent, destroys_data: {}}}}}}}",
                    destroys_data),
        fmt::format("db: {{policy: primary_replica, members: db-*, replication: {{lag: 1s}}, "
                    "stale_promotion: {}}}",
                    stale_promotion),
        "{of: db-1, mode: fire, when: {at: 100s}}");
  };
  for (const char* destroys_data : {"false", "true"}) {
    EXPECT_NEAR(outage_s(destroys_data, "{after: 60s}"), 60, 1e-9);
    EXPECT_NEAR(outage_s(destroys_data, "never"), 500, 1e-9);
  }
}

TEST(InSyncSet, CannotShrinkWithoutItsController) {
  const auto outage_s = [](const char* failed) {
    return down_s("components:\n  db-[1..2]: {kind: node}\n  controller: {kind: node}",
                  "db: {policy: primary_replica, members: db-*, replication: {mode: in_sync_set}, "
                  "detection: {delay: {down: 9s}}, failover_depends_on: controller}",
                  fmt::format("{{of: {}, when: {{at: 100s}}, for: 300s}}", failed));
  };
  EXPECT_NEAR(outage_s("db-2"), 9, 1e-9);
  EXPECT_EQ(outage_s("controller"), 0);
  EXPECT_NEAR(outage_s("[db-2, controller]"), 300, 1e-9);
}

const char* const kGalera =
    "db: {policy: quorum, members: db-*, dynamic_quorum: galera, recovery: 200s}";

TEST(Galera, NeedsABootstrapAfterACleanStopButNotAfterAPowerCut) {
  const auto outage_s = [](const char* shuts_down) {
    return down_s(
        fmt::format(
            "domains:\n  mains: {{}}\n  ups: {{depends_on: mains, ride_through: 20s, "
            "shuts_down: {}}}\ncomponents:\n  db-[1..3]: {{kind: node, domain: ups, restart: 3s}}",
            shuts_down),
        kGalera, "{of: mains, when: {at: 100s}, for: 60s}");
  };
  EXPECT_NEAR(outage_s("false"), 40 + 3, 1e-9);
  EXPECT_NEAR(outage_s("true"), 40 + 3 + 200, 1e-9);
}

TEST(Galera, NeedsABootstrapIfAnExpelledMemberReturnsBeforeTheLastView) {
  const auto outage_s = [](double db_3_down_s) {
    return down_s(
        "components:\n  db-[1..3]: {kind: node}", kGalera,
        fmt::format("{{of: db-3, when: {{at: 5s}}, for: {}s}}, {{of: db-2, when: {{at: 20s}}, "
                    "for: 40s}}, {{of: db-1, when: {{at: 35s}}, for: 17s}}",
                    db_3_down_s));
  };
  EXPECT_NEAR(outage_s(65), 5 + 40, 1e-9);
  EXPECT_NEAR(outage_s(40), 5 + 32 + 200, 1e-9);
}

}  // namespace
}  // namespace nines::test::cluster_knowledge_test
