// Tests what happens between a fault and recovery: load balancing, failover and split brain.
#include <optional>

#include "engine/run/simulator.hpp"
#include "tests/models/campaigns.hpp"
#include "tests/models/mechanisms/failover/failover_scenario.hpp"

namespace nines::test::failover_test {
namespace {

Estimate request_error_rate(const SimulatedTopology& result, std::size_t service = 0) {
  const Estimate& served = *result.service(service).request_availability;
  return {1.0 - served.value, 1.0 - served.high, 1.0 - served.low};
}

// ---- Textbook comparison ---------------------------------------------------------------------

std::string two_servers_yaml(const std::string& group) {
  return "nines: 1\n"
         "components:\n"
         "  users: {kind: client}\n"
         "  n-[1..2]: {kind: node, failures: {f: {mttf: 1000h, time_to_repair: 2min}}}\n"
         "groups: {g: {members: n-*, " +
         group +
         "}}\n"
         "services: {s: {from: users, through: g, workload: {reads: 100/s}}}\n";
}

/// Until a failure is detected, an active-active pair fails only the failed server's share of the
/// requests, while an active-standby pair fails all of them.
TEST(Textbook, ActiveActiveFailsSomeRequestsAndActiveStandbyFailsAll) {
  const double mttf_s = 1000 * kHour_s;
  const double repair_s = 120.0;
  const double detection_s = 9.0;  // mean of U(0, 2 s) + 2 * 4 s; refused checks take no time
  const std::string detection =
      "detection: {health_check: {interval: 2s, fast_interval: 4s, fall: 3}}";

  const SimulatedTopology active_active = run_topology(
      two_servers_yaml("policy: active_active, " + detection), fixed_runs(kYear_s, 40'000));
  // Each server is independently healthy, failed but still in the pool (undetected), or out of the
  // pool. It rejoins the pool U(0, 2 s) + 4 s after its repair.
  const double cycle_s = mttf_s + repair_s;
  const double p_undetected = detection_s / cycle_s;
  const double p_out = (repair_s - detection_s + 5.0) / cycle_s;
  const double p_healthy = 1.0 - p_undetected - p_out;
  // Half of the requests fail with one healthy and one undetected server; all if none is healthy.
  const double expected_failed_share = 2.0 * p_healthy * p_undetected * 0.5 +
                                       p_undetected * p_undetected + 2.0 * p_undetected * p_out +
                                       p_out * p_out;
  expect_agrees(request_error_rate(active_active), expected_failed_share, "active-active");
  const std::optional<DurationEstimate>& measured_detection =
      active_active.estimates.groups.front().detection_time;
  expect_agrees(measured_detection->mean_s, detection_s, "detection");

  // The standby is practically always ready: it is under repair for 2 min in 1000 h.
  const double failover_s = 15.0;
  const SimulatedTopology active_standby =
      run_topology(two_servers_yaml("policy: active_standby, takeover: 15s, " + detection),
                   fixed_runs(kYear_s, 40'000));
  const double outage_s = detection_s + failover_s;
  expect_agrees(request_error_rate(active_standby), outage_s / (mttf_s + outage_s),
                "active-standby");
  expect_agrees(*active_standby.service().outage_duration_s, outage_s,
                "outage of the standby pair");
  // The active-active pair almost never has a full outage. It is degraded instead.
  EXPECT_LT(active_active.service().outages_per_year.high, 0.01);
  expect_agrees(*active_active.service().degraded_per_year_s, 2.0 * p_undetected * kYear_s,
                "degraded");
  expect_agrees(active_standby.estimates.groups.front().recovery_time->mean_s, outage_s,
                "recovery");
}

// ---- Load balancing --------------------------------------------------------------------------

/// Returns the share of requests that fail during a 30 min fault of one of three servers, which is
/// never detected.
double failed_share_during_fault(const std::string& group, const std::string& effect,
                                 const std::string& capacity = "") {
  const SimulatedTopology result = run_topology(
      "nines: 1\ncomponents:\n  users: {kind: client}\n  n-[1..3]: {kind: node" + capacity +
          "}\ngroups: {g: {policy: active_active, members: n-*, detection: {delay: {down: 10h}}" +
          group + "}}\nservices: {s: {from: users, through: g, workload: {reads: 90/s}}}\n" +
          "faults: [{at: 10min, component: n-1, effect: " + effect + ", for: 30min}]\n",
      fixed_runs(kHour_s, 1));
  return 2.0 * (1.0 - result.service().request_availability->value);
}

TEST(LoadBalancing, AlgorithmDeterminesTheShareSentToAFailedMember) {
  EXPECT_NEAR(failed_share_during_fault("", "crash"), 1.0 / 3, 1e-9);
  EXPECT_NEAR(failed_share_during_fault(", balance: weighted, weights: [3, 2, 1]", "crash"), 0.5,
              1e-9);
  EXPECT_NEAR(failed_share_during_fault(", balance: source_hash", "crash"), 1.0 / 3, 1e-9);
  // With a skew of 50 %, n-1 receives 1.5 times an even share.
  EXPECT_NEAR(failed_share_during_fault(", balance: sticky, skew: 50 %", "crash"), 0.5, 1e-9);
  // With least connections, a hung member holds one request at a time until the client gives up (30
  // s), and a silent member until the connect timeout (5 s). Requests take no time here, so a
  // member that refuses them receives an even share.
  EXPECT_NEAR(failed_share_during_fault(", balance: least_connections", "hang"), 1 / (90.0 * 30),
              1e-9);
  EXPECT_NEAR(failed_share_during_fault(", balance: least_connections", "silent"), 1 / (90.0 * 5),
              1e-9);
  EXPECT_NEAR(failed_share_during_fault(", balance: least_connections", "crash"), 1.0 / 3, 1e-9);
  // A backup member serves only after all regular members are marked down.
  EXPECT_NEAR(failed_share_during_fault(", backup: [n-2, n-3]", "crash"), 1.0, 1e-9);
  EXPECT_NEAR(failed_share_during_fault(", backup: n-3", "crash"), 0.5, 1e-9);
}

TEST(LoadBalancing, LeastConnectionsSplitsLoadInProportionToCapacity) {
  const auto served_share = [](const std::string& balance) {
    const SimulatedTopology result = run_topology(
        "nines: 1\ncomponents:\n  users: {kind: client}\n"
        "  big: {kind: node, capacity: 100/s}\n  small: {kind: node, capacity: 40/s}\n"
        "groups: {g: {policy: active_active, members: [big, small], detection: health_check, "
        "balance: " +
            balance +
            "}}\n"
            "services: {s: {from: users, through: g, workload: {reads: 105/s}}}\n",
        fixed_runs(kHour_s, 1));
    return result.service().request_availability->value;
  };
  EXPECT_NEAR(served_share("round_robin"), (52.5 + 40.0) / 105.0, 1e-9);
  EXPECT_NEAR(served_share("least_connections"), 1.0, 1e-9);  // 75/s to big, 30/s to small
}

TEST(Redispatch, SavesARequestIfTheRetryPrecedesTheClientTimeout) {
  const std::string on_last_retry = ", redispatch: last";
  // A refused request is retried twice on the same member, 1 s apart, and then on another one.
  EXPECT_NEAR(failed_share_during_fault(on_last_retry, "crash"), 0.0, 1e-9);
  EXPECT_NEAR(failed_share_during_fault(on_last_retry + ", gives_up_after: 1s", "crash"), 1.0 / 3,
              1e-9);
  EXPECT_NEAR(failed_share_during_fault(", redispatch: each, gives_up_after: 1s", "crash"), 0.0,
              1e-9);
  // Each attempt on a silent member takes the connect timeout of 5 s.
  EXPECT_NEAR(failed_share_during_fault(on_last_retry, "silent"), 0.0, 1e-9);
  EXPECT_NEAR(failed_share_during_fault(on_last_retry + ", gives_up_after: 10s", "silent"), 1.0 / 3,
              1e-9);
  EXPECT_NEAR(failed_share_during_fault(", redispatch: each, gives_up_after: 10s", "silent"), 0.0,
              1e-9);
  // A hung member has accepted the request, so the request is not retried.
  EXPECT_NEAR(failed_share_during_fault(on_last_retry, "hang"), 1.0 / 3, 1e-9);
  EXPECT_NEAR(failed_share_during_fault(on_last_retry + ", balance: least_connections", "crash"),
              0.0, 1e-9);
}

TEST(Capacity, RemainingMembersServeUpToTheirCapacityAfterAFailure) {
  // One of three 40/s servers fails and is marked down at once. The other two serve 80 of 90/s.
  const SimulatedTopology result = run_topology(
      "nines: 1\ncomponents:\n  users: {kind: client}\n  n-[1..3]: {kind: node, capacity: 40/s}\n"
      "groups: {g: {policy: active_active, members: n-*, detection: {delay: {down: 0s}}}}\n"
      "services: {s: {from: users, through: g, workload: {reads: 90/s}}}\n"
      "faults: [{at: 10min, component: n-1, for: 30min}]\n",
      fixed_runs(kHour_s, 1));
  EXPECT_NEAR(1.0 - result.service().request_availability->value, 0.5 * 10.0 / 90.0, 1e-9);
}

// ---- Failover and split brain -----------------------------------------------------------------

/// A single simulation run that a test advances to chosen times to inspect its state.
class SteppableFailoverRun {
 public:
  explicit SteppableFailoverRun(const std::string& text, std::uint32_t run = 0)
      : system_(compile(topology_from_yaml(text))), simulator_(*system_->model, {}) {
    simulator_.begin_run(run);
  }
  SteppableFailoverRun& advance_to(double t_s) {
    simulator_.advance(t_s);
    return *this;
  }
  bool is_active(std::size_t member, std::size_t group = 0) {
    const auto& m = system_->groups[group].members[member];
    return simulator_.variable(m.active) != 0;
  }
  bool is_available() { return simulator_.value(system_->services[0].available); }
  bool has_split_brain() {
    return !simulator_.value(system_->groups[0].failover_measures.no_split_brain);
  }

 private:
  std::unique_ptr<System> system_;
  Simulator simulator_;
};

std::string standby_pair_yaml(const std::string& group_keys, const std::string& faults,
                              const std::string& extra_components = "",
                              const std::string& extra_links = "") {
  return "nines: 1\n"
         "components:\n"
         "  users: {kind: client}\n"
         "  left: {kind: switch}\n"
         "  right: {kind: switch}\n"
         "  a: {kind: node, restart: 30s, failures: {f: {time_to_failure: never, mttr: 1h}}}\n"
         "  b: {kind: node, restart: 30s, failures: {f: {time_to_failure: never, mttr: 1h}}}\n" +
         extra_components +
         "links:\n"
         "  to-left: {between: [users, left]}\n"
         "  to-right: {between: [users, right]}\n"
         "  trunk: {between: [left, right]}\n"
         "  l-a: {between: [left, a]}\n"
         "  l-b: {between: [right, b]}\n" +
         extra_links + "groups:\n  g: {policy: active_standby, members: [a, b], " + group_keys +
         "}\nservices: {s: {from: users, through: g}}\nfaults:\n" + faults;
}

const char* const kHeartbeatKeys =
    "detection: {heartbeat: {interval: 1s, misses: 3}}, takeover: 5s";
const char* const kTrunkCutFault = "  - {at: 100s, component: trunk, effect: silent, for: 100s}\n";

TEST(SplitBrain, StartsDuringAPartitionAndEndsWhenItHeals) {
  SteppableFailoverRun run(standby_pair_yaml(kHeartbeatKeys, kTrunkCutFault));
  EXPECT_TRUE(run.advance_to(99).is_active(0));
  EXPECT_FALSE(run.advance_to(101).is_active(1));  // detection takes at least 2 s
  EXPECT_TRUE(run.advance_to(109).is_active(0));   // after detection (<= 3 s) and failover (5 s)
  EXPECT_TRUE(run.is_active(1));
  EXPECT_TRUE(run.has_split_brain());
  EXPECT_TRUE(run.is_available());
  EXPECT_TRUE(run.advance_to(201).is_active(1));  // the newly promoted member stays active
  EXPECT_FALSE(run.is_active(0));
  EXPECT_FALSE(run.has_split_brain());
}

TEST(SplitBrain, IsPreventedByFencing) {
  // Users still reach the active member, so the standby is fenced. After its restart the standby
  // does not fence a peer that it has not heard from since.
  SteppableFailoverRun run(
      standby_pair_yaml(std::string(kHeartbeatKeys) + ", fencing: true", kTrunkCutFault));
  for (const double t_s : {101.0, 110.0, 150.0, 199.0, 300.0}) {
    EXPECT_TRUE(run.advance_to(t_s).is_active(0)) << t_s;
    EXPECT_FALSE(run.is_active(1)) << t_s;
    EXPECT_FALSE(run.has_split_brain()) << t_s;
    EXPECT_TRUE(run.is_available()) << t_s;
  }
  // A fully isolated active member is itself fenced, and the standby takes over.
  SteppableFailoverRun isolated(
      standby_pair_yaml(std::string(kHeartbeatKeys) + ", fencing: true",
                        "  - {at: 100s, component: l-a, effect: silent, for: 100s}\n"));
  EXPECT_FALSE(isolated.advance_to(104).is_active(0));
  EXPECT_FALSE(isolated.is_available());
  EXPECT_TRUE(isolated.advance_to(109).is_active(1));
  EXPECT_FALSE(isolated.has_split_brain());
  EXPECT_TRUE(isolated.is_available());
}

TEST(Vrrp, AdvertisementsDoNotCrossARouter) {
  const auto splits_across = [](const std::string& device_kind) {
    SteppableFailoverRun run(
        "nines: 1\ncomponents:\n  users: {kind: client}\n  left: {kind: switch}\n"
        "  right: {kind: switch}\n  middle: {kind: " +
        device_kind +
        "}\n  lb-1: {kind: load_balancer}\n  lb-2: {kind: load_balancer}\n"
        "links:\n  u: {between: [users, middle]}\n  a: {between: [middle, left]}\n"
        "  b: {between: [middle, right]}\n  c: {between: [left, lb-1]}\n"
        "  d: {between: [right, lb-2]}\n"
        "groups: {edge: {policy: active_standby, members: lb-*, detection: vrrp}}\n"
        "services: {s: {from: users, through: edge}}\n");
    return run.advance_to(60).has_split_brain();
  };
  EXPECT_FALSE(splits_across("switch"));
  EXPECT_TRUE(splits_across("router"));  // VRRP misconfigured across two segments
}

TEST(SplitBrain, IsPreventedByAQuorum) {
  // After the partition each member has one of two votes. Neither has a majority, so both stop.
  SteppableFailoverRun no_witness(
      standby_pair_yaml(std::string(kHeartbeatKeys) + ", quorum: true", kTrunkCutFault));
  EXPECT_TRUE(no_witness.advance_to(99).is_active(0));
  EXPECT_FALSE(no_witness.advance_to(110).is_active(0));
  EXPECT_FALSE(no_witness.is_active(1));
  EXPECT_FALSE(no_witness.is_available());
  EXPECT_TRUE(no_witness.advance_to(230).is_available());

  // The member on the witness's side of the partition wins: b on the right, a on the left.
  const std::string witness = "  w: {kind: node}\n";
  const std::string witness_keys = std::string(kHeartbeatKeys) + ", witness: w";
  SteppableFailoverRun witness_right(
      standby_pair_yaml(witness_keys, kTrunkCutFault, witness, "  l-w: {between: [right, w]}\n"));
  EXPECT_FALSE(witness_right.advance_to(110).is_active(0));
  EXPECT_TRUE(witness_right.is_active(1));
  EXPECT_FALSE(witness_right.has_split_brain());
  EXPECT_TRUE(witness_right.is_available());
  SteppableFailoverRun witness_left(
      standby_pair_yaml(witness_keys, kTrunkCutFault, witness, "  l-w: {between: [left, w]}\n"));
  EXPECT_TRUE(witness_left.advance_to(110).is_active(0));
  EXPECT_FALSE(witness_left.is_active(1));
}

/// As in Proxmox VE, the hosts exchange heartbeats over a dedicated switch, and reboot after a
/// minute without any. Users can reach the hosts throughout.
TEST(Quorum, IsLostWhenTheDedicatedHeartbeatNetworkFails) {
  const auto cluster_yaml = [](const std::string& heartbeat_keys, const std::string& group_keys) {
    return "nines: 1\ncomponents:\n  users: {kind: client}\n  lan: {kind: switch}\n"
           "  ring: {kind: switch}\n  pve-[1..3]: {kind: node" +
           std::string(group_keys.empty() ? "" : ", restart: 4min") +
           "}\n"
           "links:\n  door: {between: [users, lan]}\n  front: {between: [lan, pve-*]}\n"
           "  back: {between: [ring, pve-*]}\n"
           "groups: {vm: {policy: active_standby, members: pve-*, quorum: true, takeover: 1min, "
           "detection: {heartbeat: {interval: 1s, misses: 60" +
           heartbeat_keys + "}}" + group_keys +
           "}}\nservices: {shop: {from: users, through: vm}}\n"
           "faults: [{at: 600s, component: ring, for: 90s}]\n";
  };
  SteppableFailoverRun any_path(cluster_yaml("", ""));
  EXPECT_TRUE(any_path.advance_to(670).is_available());
  SteppableFailoverRun dedicated(cluster_yaml(", over: ring", ""));
  EXPECT_TRUE(dedicated.advance_to(655).is_available());
  EXPECT_FALSE(dedicated.advance_to(665).is_available());
  EXPECT_FALSE(dedicated.advance_to(745).is_available());
  EXPECT_TRUE(dedicated.advance_to(755).is_available());  // restarted after heartbeats resume
  SteppableFailoverRun rebooting(cluster_yaml(", over: ring", ", resets: true"));
  EXPECT_FALSE(rebooting.advance_to(665).is_available());
  EXPECT_FALSE(rebooting.advance_to(755).is_available());  // the reboot must also be detected
  EXPECT_TRUE(rebooting.advance_to(785).is_available());
  EXPECT_FALSE(rebooting.is_active(0));
}

TEST(SplitBrain, OccursWhenTheVrrpDaemonDiesOnARunningHost) {
  const std::string daemon_fault = "  - {at: 100s, component: a, effect: mute, for: 100s}\n";
  SteppableFailoverRun vrrp(standby_pair_yaml("detection: vrrp", daemon_fault));
  EXPECT_TRUE(vrrp.advance_to(110).is_active(0));  // the old master keeps the virtual IP
  EXPECT_TRUE(vrrp.is_active(1));
  EXPECT_TRUE(vrrp.has_split_brain());
  EXPECT_FALSE(vrrp.advance_to(210).has_split_brain());
  EXPECT_TRUE(vrrp.is_active(0));  // the master with the higher priority wins
}

TEST(Vrrp, FailsOverOnlyForTrackedModesOrHostLoss) {
  const auto fails_over = [](const std::string& vrrp_keys, const std::string& mode) {
    const std::string text =
        "nines: 1\ncomponents:\n  users: {kind: client}\n"
        "  lb-[1..2]: {kind: load_balancer, failures: {seen: {time_to_failure: never, mttr: 1h}, "
        "unseen: {time_to_failure: never, mttr: 1h}, host: {effect: silent, time_to_failure: "
        "never, mttr: 1h}}}\n"
        "groups: {g: {policy: active_standby, members: lb-*, detection: {vrrp: {" +
        vrrp_keys + "}}}}\nservices: {s: {from: users, through: g}}\n" +
        "faults: [{at: 100s, component: lb-1, mode: " + mode + ", for: 100s}]\n";
    SteppableFailoverRun run(text);
    EXPECT_TRUE(run.advance_to(99).is_available());
    EXPECT_FALSE(run.advance_to(100.5).is_available());
    return run.advance_to(110).is_available();
  };
  EXPECT_TRUE(fails_over("", "unseen"));
  EXPECT_TRUE(fails_over("tracks: seen", "seen"));
  EXPECT_FALSE(fails_over("tracks: seen", "unseen"));  // the outage lasts until the repair
  EXPECT_TRUE(fails_over("tracks: seen", "host"));
}

TEST(ManualFailover, WaitsForTheOperatorAndIsCancelledIfTheMemberRecovers) {
  const std::string text =
      "nines: 1\ncomponents:\n  users: {kind: client}\n  n-[1..2]: {kind: node}\n"
      "groups: {g: {policy: active_standby, members: n-*, detection: perfect, automatic: 0 %, "
      "otherwise: 20min}}\nservices: {s: {from: users, through: g}}\n";
  SteppableFailoverRun long_fault(text + "faults: [{at: 100s, component: n-1, for: 1h}]\n");
  EXPECT_FALSE(long_fault.advance_to(1290).is_available());
  EXPECT_TRUE(long_fault.advance_to(1301).is_available());
  EXPECT_TRUE(long_fault.advance_to(8000).is_active(1));
  SteppableFailoverRun short_fault(text + "faults: [{at: 100s, component: n-1, for: 5min}]\n");
  EXPECT_FALSE(short_fault.advance_to(399).is_available());
  EXPECT_TRUE(short_fault.advance_to(401).is_available());
  EXPECT_TRUE(short_fault.is_active(0));
  EXPECT_TRUE(short_fault.advance_to(2000).is_active(0));  // the manual failover was cancelled
}

TEST(Failover, CompletesEvenIfTheFailedMemberRecovers) {
  SteppableFailoverRun run(
      "nines: 1\ncomponents:\n  users: {kind: client}\n  n-[1..2]: {kind: node}\n"
      "groups: {g: {policy: active_standby, members: n-*, detection: perfect, takeover: 10min}}\n"
      "services: {s: {from: users, through: g}}\n"
      "faults: [{at: 100s, component: n-1, for: 60s}]\n");
  EXPECT_FALSE(run.advance_to(699).is_available());
  EXPECT_TRUE(run.advance_to(701).is_active(1));
}

TEST(Failover, DoesNotStartIfTheFaultEndsBeforeDetection) {
  SteppableFailoverRun run(
      "nines: 1\ncomponents:\n  users: {kind: client}\n  n-[1..2]: {kind: node}\n"
      "groups: {g: {policy: active_standby, members: n-*, detection: {heartbeat: {misses: 5}}}}\n"
      "services: {s: {from: users, through: g}}\n"
      "faults: [{at: 100s, component: n-1, for: 3s}]\n");
  EXPECT_FALSE(run.advance_to(101).is_available());
  EXPECT_TRUE(run.advance_to(104).is_active(0));
  EXPECT_TRUE(run.advance_to(200).is_active(0));
  EXPECT_FALSE(run.is_active(1));
}

TEST(Failback, ManualFailbackStartsAfterItsDelayAndCausesAnOutage) {
  SteppableFailoverRun run(
      "nines: 1\ncomponents:\n  users: {kind: client}\n  n-[1..2]: {kind: node}\n"
      "groups: {g: {policy: active_standby, members: n-*, detection: perfect, failback: manual, "
      "failback_after: 10min, failback_takes: 20s}}\n"
      "services: {s: {from: users, through: g}}\n"
      "faults: [{at: 100s, component: n-1, for: 60s}]\n");
  EXPECT_TRUE(run.advance_to(700).is_active(1));
  EXPECT_FALSE(run.advance_to(770).is_available());
  EXPECT_TRUE(run.advance_to(781).is_active(0));
}

/// In an N+1 group the standby replaces the first active member that fails. A second failure finds
/// no standby and causes an outage.
TEST(Standby, SharedStandbyReplacesOnlyOneActiveMember) {
  SteppableFailoverRun run(
      "nines: 1\ncomponents:\n  users: {kind: client}\n  n-[1..4]: {kind: node}\n"
      "groups: {g: {policy: active_standby, members: n-*, active: 3, detection: heartbeat, "
      "takeover: 10s}}\nservices: {s: {from: users, through: g}}\n"
      "faults:\n  - {at: 100s, component: n-2, for: 1h}\n  - {at: 500s, component: n-1, for: "
      "1h}\n");
  EXPECT_FALSE(run.advance_to(105).is_available());
  EXPECT_TRUE(run.advance_to(120).is_available());
  EXPECT_TRUE(run.is_active(3));
  EXPECT_FALSE(run.advance_to(520).is_available());
  EXPECT_TRUE(run.advance_to(3800).is_available());  // n-2 is repaired and replaces n-1
}

TEST(Standby, FailureOnDemandExtendsTheOutageUntilItsRepair) {
  const SimulatedTopology result = run_topology(
      "nines: 1\ncomponents:\n  users: {kind: client}\n"
      "  n-[1..2]: {kind: node, failures: {f: {time_to_failure: never, time_to_repair: 1h}}}\n"
      "groups: {g: {policy: active_standby, members: n-*, detection: perfect, fails_on_demand: "
      "20 %}}\nservices: {s: {from: users, through: g}}\n"
      "faults: [{at: 100s, component: n-1, for: 10h}]\n",
      fixed_runs(kHour_s, 40'000));
  // In 20 % of the runs the standby fails on demand, and its 1 h repair outlasts the run.
  expect_agrees(result.service().unavailability, 0.2 * (3600.0 - 100.0) / 3600.0, "unavailability");
  expect_agrees(result.estimates.groups.front().failed_failovers_per_year, 0.2 * 8760.0,
                "failed failovers");
}

/// Disaster recovery to a cold site: 30 min to detect the failure, and 8 h to fail over manually.
TEST(ColdSite, OutageLastsForDetectionPlusManualFailover) {
  const SimulatedTopology result = run_topology(
      "nines: 1\ncomponents:\n  users: {kind: client}\n"
      "  site-[1..2]: {kind: node, failures: {disaster: {effect: silent, mttf: 1y, "
      "time_to_repair: 30d}}}\n"
      "groups: {g: {policy: active_standby, members: site-*, dormancy: 0 %, detection: {delay: "
      "{down: 30min}}, automatic: 0 %, otherwise: 8h}}\n"
      "services: {s: {from: users, through: g}}\n",
      fixed_runs(0.5 * kYear_s, 40'000));
  const Quantiles& outage_durations = *result.service().outage_duration_quantiles_s;
  EXPECT_NEAR(outage_durations.p50.value, 8.5 * kHour_s, 0.001 * 8.5 * kHour_s);
}

TEST(SplitBrain, IsolatedStandbyDoesNotDisturbTheOtherMembers) {
  // The isolated lb-3 becomes a master that no client reaches. The other two members neither fail
  // over nor fail back, and lb-1 keeps serving the requests.
  const std::string text =
      "nines: 1\ncomponents:\n  users: {kind: client}\n  sw: {kind: switch}\n"
      "  lb-[1..3]: {kind: load_balancer}\n"
      "links:\n  u: {between: [users, sw]}\n  l-1: {between: [sw, lb-1]}\n"
      "  l-2: {between: [sw, lb-2]}\n  l-3: {between: [sw, lb-3]}\n"
      "groups: {edge: {policy: active_standby, members: lb-*, detection: vrrp}}\n"
      "services: {s: {from: users, through: edge, workload: {reads: 90/s}}}\n"
      "faults: [{at: 100s, component: l-3, effect: silent, for: 10min}]\n";
  const SimulatedTopology result = run_topology(text, fixed_runs(kHour_s, 200));
  EXPECT_EQ(result.outcome.summary.groups[0].failovers_started.x, 200.0);
  EXPECT_EQ(result.outcome.summary.groups[0].failbacks.x, 0.0);
  EXPECT_EQ(result.summary().downtime_and_outage_sums.x, 0.0);
  EXPECT_EQ(result.summary().failed_requests.x, 0.0);
  SteppableFailoverRun run(text);
  EXPECT_TRUE(run.advance_to(600).is_active(0));
  EXPECT_TRUE(run.is_active(2));
  EXPECT_TRUE(run.has_split_brain());
  EXPECT_FALSE(run.advance_to(701).is_active(2));
}

/// A witness that reaches both members votes only for the currently active one.
TEST(Quorum, CountsEachVoteOnce) {
  const std::string witness = "  w: {kind: node}\n";
  const std::string witness_keys = std::string(kHeartbeatKeys) + ", witness: w";
  // Only the link between a and b is cut. Both still reach the witness.
  SteppableFailoverRun run(
      "nines: 1\ncomponents:\n  users: {kind: client}\n  a: {kind: node}\n  b: {kind: node}\n"
      "  w: {kind: node}\n"
      "links:\n  ua: {between: [users, a]}\n  ub: {between: [users, b]}\n  ab: {between: [a, b]}\n"
      "  aw: {between: [a, w]}\n  bw: {between: [b, w]}\n"
      "groups: {g: {policy: active_standby, members: [a, b], detection: heartbeat, witness: w}}\n"
      "services: {s: {from: users, through: g}}\n"
      "faults: [{at: 100s, component: ab, effect: silent, for: 10min}]\n");
  EXPECT_TRUE(run.advance_to(300).is_active(0));
  EXPECT_FALSE(run.is_active(1));
  EXPECT_FALSE(run.has_split_brain());
  // No run has a split brain: the member that loses quorum stops before the other takes over.
  const SimulatedTopology result = run_topology(
      standby_pair_yaml(witness_keys, kTrunkCutFault, witness, "  l-w: {between: [right, w]}\n"),
      fixed_runs(kHour_s, 2'000));
  EXPECT_EQ(result.outcome.summary.groups[0].split_brain_s.x, 0.0);
  EXPECT_EQ(result.outcome.summary.groups[0].failovers_completed.x, 2'000.0);
}

TEST(Detection, DetectionDependsOnTheSymptomThatTheCheckerObserves) {
  // A layer 4 check misses the hang at 100 s, but detects the loss of the rack at 500 s.
  for (const std::string policy : {"active_standby", "active_active"}) {
    SteppableFailoverRun run(
        "nines: 1\ndomains: {rack: {}}\ncomponents:\n  users: {kind: client}\n"
        "  n-1: {kind: node, domain: rack}\n  n-2: {kind: node}\n"
        "groups: {g: {policy: " +
        policy +
        ", members: [n-1, n-2], detection: {health_check: {layer: 4}}}}\n"
        "services: {s: {from: users, through: g}}\n"
        "faults:\n  - {at: 100s, component: n-1, effect: hang, for: 2h}\n"
        "  - {at: 500s, component: rack, for: 2h}\n");
    EXPECT_TRUE(run.advance_to(499).is_active(0)) << policy;
    EXPECT_FALSE(run.advance_to(515).is_active(0)) << policy;
  }
  // A running server behind a cut link appears silent to the health check.
  const auto detection_s = [](const std::string& failed_component) {
    const SimulatedTopology result = run_topology(
        "nines: 1\ncomponents:\n  users: {kind: client}\n  sw: {kind: switch}\n"
        "  n-[1..2]: {kind: node}\nlinks:\n  u: {between: [users, sw]}\n"
        "  l-1: {between: [sw, n-1]}\n  l-2: {between: [sw, n-2]}\n"
        "groups: {g: {policy: active_active, members: n-*, detection: {health_check: {interval: "
        "10s}}}}\nservices: {s: {from: users, through: g}}\n"
        "faults: [{at: 100s, component: " +
            failed_component + ", effect: silent, for: 30min}]\n",
        fixed_runs(kHour_s, 20'000));
    return result.estimates.groups[0].detection_time->mean_s;
  };
  // 55 s = 5 s until the first check + 2 intervals + 3 timeouts. The timeout equals the interval,
  // as in HAProxy 2.6 without `timeout check`.
  expect_agrees(detection_s("n-1"), 55.0, "a silent server");
  expect_agrees(detection_s("l-1"), 55.0, "a silent link");
}

TEST(RecoveryTime, IsDetectionTimePlusFailoverTime) {
  const std::string components_yaml =
      "nines: 1\ncomponents:\n  users: {kind: client}\n  n-[1..4]: {kind: node}\n";
  const std::string services_yaml = "services: {s: {from: users, through: g}}\n";
  // With perfect detection, the recovery time is just the 10 s failover.
  const SimulatedTopology perfect_detection =
      run_topology(components_yaml +
                       "groups: {g: {policy: active_active, members: n-*, detection: "
                       "perfect, takeover: 10s}}\n" +
                       services_yaml + "faults: [{at: 20d, component: n-1, for: 1h}]\n",
                   fixed_runs(30 * 86400.0, 5));
  EXPECT_NEAR(perfect_detection.estimates.groups[0].recovery_time->mean_s.value, 10.0, 1e-6);
  // Two overlapping failures each take 10 s to detect and 100 s to fail over.
  const SimulatedTopology two_failures =
      run_topology(components_yaml +
                       "groups: {g: {policy: active_standby, members: n-*, active: 2, "
                       "detection: {delay: {down: 10s}}, takeover: 100s}}\n" +
                       services_yaml +
                       "faults:\n  - {at: 100s, component: n-1, for: 1h}\n"
                       "  - {at: 101s, component: n-2, for: 1h}\n",
                   fixed_runs(kHour_s, 5));
  EXPECT_NEAR(two_failures.estimates.groups[0].detection_time->mean_s.value, 10.0, 1e-6);
  EXPECT_NEAR(two_failures.estimates.groups[0].failover_time->mean_s.value, 100.0, 1e-6);
  EXPECT_NEAR(two_failures.estimates.groups[0].recovery_time->mean_s.value, 110.0, 1e-6);
}

TEST(ManualFailover, IsCancelledByRecoveryInActiveStandbyButNotActiveActive) {
  // n-1 is unreachable for a minute. In active-standby it then resumes its active role. An
  // active-active group must be re-formed, and stays down until the operator has done so.
  for (const std::string policy : {"active_standby", "active_active"}) {
    const SimulatedTopology result = run_topology(
        "nines: 1\ncomponents:\n  users: {kind: client}\n  sw: {kind: switch}\n"
        "  n-[1..2]: {kind: node}\nlinks:\n  u: {between: [users, sw]}\n"
        "  l-1: {between: [sw, n-1]}\n  l-2: {between: [sw, n-2]}\n"
        "groups: {g: {policy: " +
            policy +
            ", members: n-*, detection: {delay: {down: 10s}}, automatic: 0 %, otherwise: 2h}}\n"
            "services: {s: {from: users, through: g}}\n"
            "faults: [{at: 100s, component: l-1, effect: silent, for: 1min}]\n",
        fixed_runs(4 * kHour_s, 1));
    EXPECT_NEAR(result.summary().downtime_and_outage_sums.x,
                policy == "active_active" ? 10.0 / 2 + 7200.0 : 60.0, 1e-6)
        << policy;
  }
}

TEST(BackupMembers, OnlyTheFirstOneMarkedUpServes) {
  for (const std::string workload_key : {"", ", workload: {reads: 10/s}"}) {
    SteppableFailoverRun run(
        "nines: 1\ncomponents:\n  users: {kind: client}\n  n-[1..3]: {kind: node}\n"
        "groups: {g: {policy: active_active, members: n-*, backup: [n-2, n-3], detection: {delay: "
        "{down: 60s}}}}\nservices: {s: {from: users, through: g" +
        workload_key +
        "}}\nfaults:\n  - {at: 100s, component: n-1, for: 2h}\n"
        "  - {at: 500s, component: n-2, for: 2h}\n");
    EXPECT_FALSE(run.advance_to(130).is_available()) << workload_key;
    EXPECT_TRUE(run.advance_to(400).is_available()) << workload_key;
    EXPECT_FALSE(run.advance_to(530).is_available()) << workload_key;
    EXPECT_TRUE(run.advance_to(600).is_available()) << workload_key;
  }
}

TEST(Dependency, ComponentIsDownWhileTheGroupItNeedsFailsOver) {
  for (const std::string links :
       {"",
        "links:\n  u: {between: [users, sw]}\n  l-w: {between: [sw, front]}\n"
        "  l-1: {between: [sw, n-1]}\n  l-2: {between: [sw, n-2]}\n"}) {
    SteppableFailoverRun run(
        "nines: 1\ncomponents:\n  users: {kind: client}\n" +
        std::string(links.empty() ? "" : "  sw: {kind: switch}\n") +
        "  n-[1..2]: {kind: node}\n  front: {kind: node, needs: db}\n" + links +
        "groups:\n  web: {policy: active_active, members: front}\n"
        "  db: {policy: active_standby, members: n-*, detection: {delay: {down: 10s}}, "
        "takeover: 20s}\nservices: {s: {from: users, through: web}}\n"
        "faults: [{at: 100s, component: n-1, for: 2h}]\n");
    EXPECT_TRUE(run.advance_to(99).is_available()) << links;
    EXPECT_FALSE(run.advance_to(129).is_available()) << links;
    EXPECT_TRUE(run.advance_to(131).is_available()) << links;
  }
}

TEST(DowntimeAttribution, FalseAlarmsAreASeparateCause) {
  // Every failover takes 10 s and detection at most 1 s. So the share of downtime attributed to
  // false alarms is about the share of failovers that false alarms trigger.
  const SimulatedTopology result = run_topology(
      "nines: 1\ncomponents:\n  users: {kind: client}\n"
      "  n-[1..2]: {kind: node, failures: {crash: {mttf: 30d, mttr: 1min}}}\n"
      "groups: {g: {policy: active_standby, members: n-*, takeover: 10s, detection: "
      "{health_check: {interval: 1s, fall: 1, rise: 2, errs: 0.0003 %}}}}\n"
      "services: {s: {from: users, through: g}}\n",
      fixed_runs(365 * 24 * kHour_s, 2000));
  double false_alarm_share = 0.0;
  for (const CauseShare& share : result.service().downtime_by_cause) {
    if (key_of(share.causes.front()).ends_with("false alarm"))
      false_alarm_share += share.share.value;
  }
  const GroupEstimates& group = result.estimates.groups.front();
  EXPECT_NEAR(false_alarm_share, group.false_alarms_per_year.value / group.failovers_per_year.value,
              0.01);
  EXPECT_GT(false_alarm_share, 0.8);
}

TEST(FailoverToACutOffStandby, IsGivenUpWhateverElseFails) {
  const std::string yaml = R"(nines: 1
components: {users: {kind: client}, sw: {kind: switch}, a: {kind: node}, b: {kind: node},
             "c-[1..2]": {kind: node}}
links: {in: {between: [users, sw]}, to-a: {between: [sw, a]}, to-b: {between: [sw, b]},
        to-c: {between: [sw, c-*]}}
groups:
  g: {policy: active_standby, members: [a, b, c-*], detection: {delay: {down: 5s}}, failover: 30min}
services: {s: {from: users, through: g}}
faults:
  - {of: a, when: {at: 60min}, for: 10h}
  - {of: to-b, when: {at: 70min}, for: 10h}
)";
  for (const char* unrelated : {"", "  - {of: c-2, when: {at: 75min}, for: 10h}\n"}) {
    FailoverScenario run(yaml + unrelated);
    EXPECT_FALSE(run.at(99 * 60).is_up());
    EXPECT_TRUE(run.at(101 * 60).is_up());
  }
}

}  // namespace
}  // namespace nines::test::failover_test
