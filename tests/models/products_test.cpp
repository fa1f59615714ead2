// Rules of products that are not those of others, each with what its manual says comes of it.
#include <fmt/format.h>

#include "studies/rare_events/combine.hpp"
#include "studies/run/run_campaign.hpp"
#include "tests/models/runs.hpp"

namespace nines::test::products_test {
namespace {

/// What an hour with scripted faults says.
ServiceEstimates hour(const std::string& components, const std::string& group,
                      const std::string& service, const std::string& faults) {
  const Answer answer =
      ask(fmt::format("nines: 1\ncomponents:\n  users: {{kind: client}}\n{}groups: {{g: {{{}}}}}\n"
                      "services: {{s: {{from: users, through: g{}}}}}\nfaults:\n{}",
                      components, group, service, faults),
          runs_of(kHour_s, 640));
  return answer.service();
}

double down_s(const ServiceEstimates& service) {
  return (1.0 - service.availability.value) * kHour_s;
}

/// MySQL 8.0, `rpl_semi_sync_source_wait_for_replica_count`: one replica is enough.
TEST(MySql, WaitsForOneOfItsReplicas) {
  const auto failed = [](const char* more) {
    return hour("  db-[1..3]: {kind: node}\n",
                fmt::format("policy: primary_replica, members: db-*, detection: perfect, "
                            "replication: {{mode: semi_synchronous{}}}",
                            more),
                ", workload: {writes: 20/s}",
                "  - {at: 10min, component: db-3, effect: crash, for: 5min}\n")
        .failed_requests_per_year->value;
  };
  EXPECT_EQ(failed(""), 0.0);
  // If it waits for both: ten seconds, rpl_semi_sync_source_timeout.
  EXPECT_NEAR(failed(", acknowledged_by: 2") * kHour_s / kYear_s, 200.0, 1.0);
}

/// Ceph 17, OSDMonitor.cc, `prepare_pool_size`: of 4 + 2 parts five must be there.
TEST(Ceph, StopsAtTheSecondLostPartOfAnErasureCode) {
  const auto down = [](const char* need) {
    return down_s(
        hour("  part-[1..6]: {kind: node, failures: {disk: {time_to_failure: never, "
             "time_to_repair: 1h, destroys_data: true}}}\n",
             fmt::format("policy: raid, parity: 2, rebuild: 1h, restore: 1h, members: "
                         "part-*{}",
                         need),
             "",
             "  - {at: 10min, component: part-1, for: 10min}\n"
             "  - {at: 15min, component: part-2, for: 10min}\n"));
  };
  EXPECT_NEAR(down(", need: 5"), 300.0, 1e-6);
  EXPECT_EQ(down(""), 0.0);
}

/// NGINX 1.22, ngx_http_upstream_module: "If there is only a single server in a group, max_fails …
/// parameters are ignored".
TEST(Nginx, NeverLeavesASingleServerOut) {
  EXPECT_NEAR(down_s(hour("  web: {kind: node}\n",
                          "policy: active_active, members: web, redispatch: each, detection: "
                          "passive",
                          ", workload: {reads: 100/s}",
                          "  - {at: 10min, component: web, effect: crash, for: 20s}\n")),
              20.0, 0.1);
}

/// A partition of 43 s under 22 writes a second: what is lost when the other side takes over, and
/// what the former primary took until the line was back, is one incident.
TEST(Losses, OfOnePartitionAreOneIncident) {
  const auto met = [](const std::string& objective) {
    Campaign campaign = runs_of(kHour_s, 640);
    const Topology topology = topology_of(
        "nines: 1\ncomponents:\n  here: {kind: client}\n  hub-[1..3]: {kind: router}\n"
        "  east: {kind: node}\n  west: {kind: node}\n  voter: {kind: node}\n"
        "links:\n  a: {between: [here, hub-1]}\n  b: {between: [hub-1, east]}\n"
        "  c: {between: [hub-2, west]}\n  d: {between: [hub-3, voter]}\n"
        "  line: {between: [hub-1, hub-2]}\n  e: {between: [hub-2, hub-3]}\n"
        "groups: {db: {policy: primary_replica, members: [east, west], witness: voter, goes_on: "
        "true, replication: {lag: 0s}, detection: {heartbeat: {interval: 5s, misses: 2}}, "
        "takeover: "
        "5s}}\n"
        "services: {s: {from: here, through: db, workload: {writes: 22/s}}}\n"
        "faults:\n  - {at: 10min, component: line, for: 43s}\nobjectives: {" +
        objective + "}\n");
    campaign.questions = campaign_for(topology).questions;
    const auto system = compile(topology);
    const Outcome outcome = run_campaign(*system, campaign);
    return estimate(*system, campaign, outcome).objectives.at(0).met.value;
  };
  EXPECT_EQ(met("rpo: 940 writes"), 0.0);
  EXPECT_EQ(met("rpo: 950 writes"), 1.0);
  EXPECT_EQ(met("rpo_time: 42s"), 0.0);
  EXPECT_EQ(met("rpo_time: 44s"), 1.0);
}

/// Patroni 3: the primary's own agent restarts PostgreSQL for up to `primary_start_timeout`, 5 min,
/// before it gives the leader key up; a host that is silent loses the key when its ttl is over.
TEST(Patroni, LeavesAnEndedProcessToItsOwnAgent) {
  const auto down = [](const char* more, const char* fault) {
    return down_s(hour("  db-[1..2]: {kind: node}\n",
                       fmt::format("policy: active_standby, members: db-*, takeover: 0s, "
                                   "detection: {{heartbeat: {{interval: 10s, misses: 3{}}}}}",
                                   more),
                       "",
                       fmt::format("  - {{at: 10min, component: db-1{}, for: 3min}}\n", fault)));
  };
  // Between 20 and 30 s after the last beat that came.
  EXPECT_NEAR(down("", ", effect: crash"), 25.0, 0.5);
  EXPECT_NEAR(down(", process_ends: 5min", ", effect: crash"), 180.0, 1e-6);
  EXPECT_NEAR(down(", process_ends: 5min", ", effect: silent"), 25.0, 0.5);
  // The others must agree first.
  EXPECT_NEAR(down(", agreement: 4s", ", effect: silent"), 29.0, 0.5);
}

/// What is handed over needs no vote against the one who has it.
TEST(Failback, GoesWithAQuorumToo) {
  const ServiceEstimates service = hour("  db-[1..3]: {kind: node}\n",
                                        "policy: active_standby, members: db-*, detection: "
                                        "{heartbeat: {interval: 1s}}, quorum: true, "
                                        "failback: automatic, failback_takes: 10s",
                                        "", "  - {at: 10min, component: db-1, for: 10min}\n");
  // Noticed in 2 to 3 s; and ten seconds when it goes back.
  EXPECT_NEAR(down_s(service), 12.5, 0.1);
}

}  // namespace
}  // namespace nines::test::products_test
