// Tests product-specific behaviour (MySQL, Ceph, NGINX, Patroni) against the products' manuals.
#include <fmt/format.h>

#include "studies/simulation/estimate/period.hpp"
#include "studies/simulation/rare_events/estimates/combine.hpp"
#include "studies/simulation/run/run_campaign.hpp"
#include "tests/models/campaigns.hpp"

namespace nines::test::products_test {
namespace {

/// Simulates one hour of one group with scripted faults, and returns the service's estimates.
ServiceEstimates simulate_one_hour(const std::string& components, const std::string& group,
                                   const std::string& service, const std::string& faults) {
  const SimulatedTopology result = run_topology(
      fmt::format("nines: 1\ncomponents:\n  users: {{kind: client}}\n{}groups: {{g: {{{}}}}}\n"
                  "services: {{s: {{from: users, through: g{}}}}}\nfaults:\n{}",
                  components, group, service, faults),
      fixed_runs(kHour_s, 640));
  return result.service();
}

double downtime_in_one_hour_s(const ServiceEstimates& service) {
  return (1.0 - service.availability.value) * kHour_s;
}

/// MySQL 8.0, `rpl_semi_sync_source_wait_for_replica_count`: one acknowledgement is enough.
TEST(MySql, SemiSynchronousPrimaryWaitsForOnlyOneReplica) {
  const auto failed_per_year = [](const char* extra_keys) {
    return simulate_one_hour(
               "  db-[1..3]: {kind: node}\n",
               fmt::format("policy: primary_replica, members: db-*, detection: perfect, "
                           "replication: {{mode: semi_synchronous{}}}",
                           extra_keys),
               ", workload: {writes: 20/s}",
               "  - {at: 10min, component: db-3, effect: crash, for: 5min}\n")
        .failed_requests_per_year->value;
  };
  EXPECT_EQ(failed_per_year(""), 0.0);
  // With two acknowledgements required, writes fail for 10 s (`rpl_semi_sync_source_timeout`).
  EXPECT_NEAR(failed_per_year(", acknowledged_by: 2") * kHour_s / kYear_s, 200.0, 1.0);
}

/// Ceph 17, OSDMonitor.cc, `prepare_pool_size`: a 4 + 2 erasure-coded pool needs five chunks.
TEST(Ceph, ErasureCodedPoolStopsAtTheSecondLostChunk) {
  const auto downtime_s = [](const char* need) {
    return downtime_in_one_hour_s(
        simulate_one_hour("  part-[1..6]: {kind: node, failures: {disk: {time_to_failure: never, "
                          "time_to_repair: 1h, destroys_data: true}}}\n",
                          fmt::format("policy: raid, parity: 2, rebuild: 1h, restore: 1h, members: "
                                      "part-*{}",
                                      need),
                          "",
                          "  - {at: 10min, component: part-1, for: 10min}\n"
                          "  - {at: 15min, component: part-2, for: 10min}\n"));
  };
  EXPECT_NEAR(downtime_s(", need: 5"), 300.0, 1e-6);
  EXPECT_EQ(downtime_s(""), 0.0);
}

/// NGINX 1.22, ngx_http_upstream_module: "If there is only a single server in a group, max_fails …
/// parameters are ignored".
TEST(Nginx, NeverMarksItsOnlyServerAsDown) {
  EXPECT_NEAR(downtime_in_one_hour_s(simulate_one_hour(
                  "  web: {kind: node}\n",
                  "policy: active_active, members: web, redispatch: each, detection: "
                  "passive",
                  ", workload: {reads: 100/s}",
                  "  - {at: 10min, component: web, effect: crash, for: 20s}\n")),
              20.0, 0.1);
}

/// A 43 s partition at 22 writes/s. The writes lost at the failover and those that the old primary
/// accepts until the partition heals count as one incident against the RPO.
TEST(LostWrites, OfOnePartitionCountAsOneIncident) {
  const auto met_probability = [](const std::string& objective) {
    Campaign campaign = fixed_runs(kHour_s, 640);
    const Topology topology = topology_from_yaml(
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
    campaign.measure_options = default_campaign(topology).measure_options;
    const auto system = compile(topology);
    const CampaignOutcome outcome = run_campaign(*system, campaign);
    return estimate(*system, campaign, outcome).objectives.at(0).met_probability.value;
  };
  EXPECT_EQ(met_probability("rpo: 940 writes"), 0.0);
  EXPECT_EQ(met_probability("rpo: 950 writes"), 1.0);
  EXPECT_EQ(met_probability("rpo_time: 42s"), 0.0);
  EXPECT_EQ(met_probability("rpo_time: 44s"), 1.0);
}

/// Patroni 3: the agent on the primary tries to restart PostgreSQL for `primary_start_timeout`
/// (5 min) before it releases the leader key. A silent host loses the key when its TTL expires.
TEST(Patroni, RestartsACrashedPrimaryBeforeFailingOver) {
  const auto downtime_s = [](const char* extra_keys, const char* fault) {
    return downtime_in_one_hour_s(simulate_one_hour(
        "  db-[1..2]: {kind: node}\n",
        fmt::format("policy: active_standby, members: db-*, takeover: 0s, "
                    "detection: {{heartbeat: {{interval: 10s, misses: 3{}}}}}",
                    extra_keys),
        "", fmt::format("  - {{at: 10min, component: db-1{}, for: 3min}}\n", fault)));
  };
  // Detection comes 30 s after the last heartbeat, which is 20 to 30 s after the failure.
  EXPECT_NEAR(downtime_s("", ", effect: crash"), 25.0, 0.5);
  EXPECT_NEAR(downtime_s(", process_ends: 5min", ", effect: crash"), 180.0, 1e-6);
  EXPECT_NEAR(downtime_s(", process_ends: 5min", ", effect: silent"), 25.0, 0.5);
  // `agreement` adds the time that the other members take to agree on the failure.
  EXPECT_NEAR(downtime_s(", agreement: 4s", ", effect: silent"), 29.0, 0.5);
}

/// A failback is a voluntary handover, so it needs no quorum vote against the active member.
TEST(Failback, WorksInAGroupThatRequiresAQuorum) {
  const ServiceEstimates service =
      simulate_one_hour("  db-[1..3]: {kind: node}\n",
                        "policy: active_standby, members: db-*, detection: "
                        "{heartbeat: {interval: 1s}}, quorum: true, "
                        "failback: automatic, failback_takes: 10s",
                        "", "  - {at: 10min, component: db-1, for: 10min}\n");
  // Detection takes 2 to 3 s, and the failback takes 10 s.
  EXPECT_NEAR(downtime_in_one_hour_s(service), 12.5, 0.1);
}

}  // namespace
}  // namespace nines::test::products_test
