// Tests failure detection. Compares the delay distributions with simulations of individual health
// checks, VRRP advertisements and heartbeats, and with the behaviour of real products.
#include <algorithm>
#include <cmath>
#include <random>

#include <fmt/format.h>

#include "models/mechanisms/failover/detection.hpp"
#include "tests/models/campaigns.hpp"
#include "tests/support/kolmogorov.hpp"

namespace nines::test::detection_test {
namespace {

constexpr std::size_t kSampleCount = 20'000;
constexpr double kSignificanceLevel = 1e-4;  // probability of rejecting a correct distribution

std::vector<double> draw_samples(const DistributionPtr& distribution, std::uint64_t seed) {
  std::mt19937_64 random(seed);
  std::vector<double> values;
  for (std::size_t i = 0; i < kSampleCount; ++i) {
    values.push_back(distribution->draw(std::uniform_real_distribution<>(1e-15, 1.0)(random)));
  }
  return values;
}

void expect_same_distribution(const DistributionPtr& distribution,
                              const std::vector<double>& reference_samples,
                              const std::string& label) {
  // The tolerance of 1e-9 absorbs rounding errors between samples that should be equal.
  EXPECT_LE(ks_distance(draw_samples(distribution, 7), reference_samples, 1e-9),
            ks_critical_value(kSampleCount, reference_samples.size(), kSignificanceLevel))
      << label;
}

/// Reference implementation that simulates every individual health check of one server.
class HealthCheckSimulator {
 public:
  HealthCheckSimulator(const HealthCheck& check, std::uint64_t seed)
      : check_(check), random_(seed) {}

  struct MarkDownAndUpDelays {
    double down_s = -1.0;  ///< from the start of the fault until marked down; < 0: never
    double up_s = -1.0;    ///< from the end of the fault until marked up
  };
  MarkDownAndUpDelays simulate_fault(ObservedSymptom symptom) {
    const double cycle_s = check_.interval_s + check_.timeout_s;
    fault_start_s_ = uniform(40 * cycle_s, 50 * cycle_s);
    fault_end_s_ = fault_start_s_ + uniform(2000 * cycle_s, 2100 * cycle_s);
    symptom_ = symptom;
    double start_s = uniform(0.0, check_.interval_s);
    bool marked_up = true;
    int consecutive_checks = 0;
    MarkDownAndUpDelays delays;
    while (delays.up_s < 0.0) {
      const auto [passed, end_s] = run_check(start_s);
      consecutive_checks = passed == marked_up ? 0 : consecutive_checks + 1;
      if (marked_up && consecutive_checks == check_.failures_to_mark_down) {
        marked_up = false;
        consecutive_checks = 0;
        delays.down_s = end_s - fault_start_s_;
      } else if (!marked_up && consecutive_checks == check_.successes_to_mark_up) {
        marked_up = true;
        delays.up_s = end_s - fault_end_s_;
      }
      if (end_s > fault_end_s_ + 100 * cycle_s) break;  // the fault was never detected
      const double gap_s = consecutive_checks > 0 ? check_.interval_while_transitioning_s
                           : marked_up            ? check_.interval_s
                                                  : check_.interval_while_down_s;
      start_s = std::max(end_s, (check_.interval_from_check_start ? start_s : end_s) + gap_s);
    }
    return delays;
  }

  /// Returns the time until a healthy server is wrongly marked down, and how long it stays so.
  MarkDownAndUpDelays simulate_false_alarm() {
    double at_s = uniform(0.0, check_.interval_s);
    bool marked_up = true;
    int consecutive_checks = 0;
    MarkDownAndUpDelays delays;
    while (true) {
      const bool passed = uniform(0.0, 1.0) >= check_.false_failure_probability;
      consecutive_checks = passed == marked_up ? 0 : consecutive_checks + 1;
      if (marked_up && consecutive_checks == check_.failures_to_mark_down) {
        marked_up = false;
        consecutive_checks = 0;
        delays.down_s = at_s;
      } else if (!marked_up && consecutive_checks == check_.successes_to_mark_up) {
        delays.up_s = at_s - delays.down_s;
        return delays;
      }
      at_s += consecutive_checks > 0 ? check_.interval_while_transitioning_s
              : marked_up            ? check_.interval_s
                                     : check_.interval_while_down_s;
    }
  }

 private:
  double uniform(double low, double high) {
    return std::uniform_real_distribution<>(low, high)(random_);
  }
  bool is_healthy(double t_s) const { return t_s < fault_start_s_ || t_s >= fault_end_s_; }
  /// Returns whether a check that starts at `start_s` passes, and the time at which it ends.
  std::pair<bool, double> run_check(double start_s) const {
    if (is_healthy(start_s)) return {true, start_s};
    if (symptom_ == ObservedSymptom::refused) return {false, start_s};
    if (symptom_ == ObservedSymptom::hangs && check_.osi_layer == 4) return {true, start_s};
    const double end_s = start_s + check_.failed_check_duration_s(symptom_);
    // A hung process that resumes answers the pending check. A silent host has dropped the packet.
    if (symptom_ == ObservedSymptom::hangs && fault_end_s_ < end_s) return {true, fault_end_s_};
    return {false, end_s};
  }

  HealthCheck check_;
  std::mt19937_64 random_;
  double fault_start_s_ = 0.0;
  double fault_end_s_ = 0.0;
  ObservedSymptom symptom_ = ObservedSymptom::refused;
};

struct HealthCheckCase {
  std::string name;
  HealthCheck check;
};

std::vector<HealthCheckCase> health_check_cases() {
  std::vector<HealthCheckCase> cases;
  HealthCheck haproxy;  // `HealthCheck` has HAProxy's defaults
  cases.push_back({"HAProxy", haproxy});
  HealthCheck fast = haproxy;
  fast.interval_while_transitioning_s = 0.5;
  fast.interval_while_down_s = 5.0;
  fast.timeout_s = 1.0;
  fast.successes_to_mark_up = 3;
  cases.push_back({"HAProxy with fastinter, downinter and a time-out", fast});
  HealthCheck kubernetes;
  kubernetes.connect_timeout_s = 1.0;
  kubernetes.interval_s = kubernetes.interval_while_transitioning_s =
      kubernetes.interval_while_down_s = 10.0;
  kubernetes.timeout_s = 1.0;
  kubernetes.successes_to_mark_up = 1;
  kubernetes.interval_from_check_start = true;
  cases.push_back({"Kubernetes", kubernetes});
  HealthCheck single_check;
  single_check.failures_to_mark_down = 1;
  single_check.successes_to_mark_up = 1;
  cases.push_back({"one check", single_check});
  return cases;
}

TEST(HealthCheckDelay, SLOW_MatchesACheckByCheckSimulation) {
  for (const HealthCheckCase& c : health_check_cases()) {
    for (const ObservedSymptom symptom :
         {ObservedSymptom::refused, ObservedSymptom::hangs, ObservedSymptom::silent}) {
      HealthCheckSimulator checker(c.check, 11);
      std::vector<double> mark_down_delays_s;
      std::vector<double> mark_up_delays_s;
      for (std::size_t i = 0; i < kSampleCount; ++i) {
        const HealthCheckSimulator::MarkDownAndUpDelays delays = checker.simulate_fault(symptom);
        mark_down_delays_s.push_back(delays.down_s);
        mark_up_delays_s.push_back(delays.up_s);
      }
      const std::string label = fmt::format("{}, looks {}", c.name, static_cast<int>(symptom));
      expect_same_distribution(c.check.detection_delay(symptom), mark_down_delays_s,
                               label + ": down");
      expect_same_distribution(c.check.mark_up_delay(symptom), mark_up_delays_s, label + ": up");
    }
  }
}

TEST(HealthCheckDelay, Layer4CheckNeverDetectsAHang) {
  HealthCheck check;
  check.osi_layer = 4;
  EXPECT_EQ(check.detection_delay(ObservedSymptom::hangs), nullptr);
  HealthCheckSimulator checker(check, 3);
  EXPECT_LT(checker.simulate_fault(ObservedSymptom::hangs).down_s, 0.0);
  EXPECT_GT(checker.simulate_fault(ObservedSymptom::silent).down_s, 0.0);
}

TEST(HealthCheckDelay, FalseAlarmTimesMatchACheckByCheckSimulation) {
  HealthCheck check;
  check.false_failure_probability = 0.12;
  check.interval_while_down_s = 3.0;
  check.interval_while_transitioning_s = 2.0;
  HealthCheckSimulator checker(check, 5);
  std::vector<double> times_to_alarm_s;
  std::vector<double> alarm_durations_s;
  for (std::size_t i = 0; i < kSampleCount; ++i) {
    const HealthCheckSimulator::MarkDownAndUpDelays delays = checker.simulate_false_alarm();
    times_to_alarm_s.push_back(delays.down_s);
    alarm_durations_s.push_back(delays.up_s);
  }
  // A false alarm takes (1 - p^fall) / ((1 - p) p^fall) = 656 checks on average, 2 s apart.
  expect_same_distribution(check.time_to_false_alarm(), times_to_alarm_s, "false alarm");
  expect_same_distribution(check.false_alarm_duration(), alarm_durations_s,
                           "back after a false alarm");
}

TEST(VrrpDelay, MatchesASimulationOfIndividualAdvertisements) {
  std::mt19937_64 random(13);
  const auto uniform = [&](double low, double high) {
    return std::uniform_real_distribution<>(low, high)(random);
  };
  for (const int version : {2, 3}) {
    for (const double advertisement_s : {1.0, 0.1, 4.0}) {
      Vrrp vrrp;
      vrrp.version = version;
      vrrp.advertisement_interval_s = advertisement_s;
      vrrp.track_script_interval_s = 2.0;
      vrrp.track_script_failure_limit = 3;
      const double priority = 100.0;
      std::vector<double> master_loss_delays_s;
      std::vector<double> script_delays_s;
      for (std::size_t i = 0; i < kSampleCount; ++i) {
        const double failure_time_s = uniform(20 * advertisement_s, 30 * advertisement_s);
        double master_down_s =
            vrrp.master_down_interval_s(priority);  // expiry of the backup's timer
        for (double t = uniform(0.0, advertisement_s); t < failure_time_s; t += advertisement_s) {
          master_down_s =
              t + vrrp.master_down_interval_s(priority);  // each advertisement resets the timer
        }
        master_loss_delays_s.push_back(master_down_s - failure_time_s);
        // The tracked script fails on every run after the fault. After `script_fall` failures the
        // master advertises priority 0, and the backup waits only for its skew time.
        int failed_script_runs = 0;
        double t = uniform(0.0, vrrp.track_script_interval_s);
        const double script_failure_time_s = uniform(20.0, 30.0);
        while (failed_script_runs < vrrp.track_script_failure_limit) {
          t += vrrp.track_script_interval_s;
          if (t >= script_failure_time_s) ++failed_script_runs;
        }
        script_delays_s.push_back(t + vrrp.skew_time_s(priority) - script_failure_time_s);
      }
      const std::string label = fmt::format("version {}, {} s", version, advertisement_s);
      expect_same_distribution(vrrp.detection_delay(priority), master_loss_delays_s, label);
      expect_same_distribution(vrrp.script_detection_delay(priority), script_delays_s,
                               label + ", tracked");
    }
  }
}

TEST(HeartbeatDelay, MatchesASimulationOfIndividualHeartbeats) {
  const Topology topology = topology_from_yaml(
      "nines: 1\ncomponents:\n  users: {kind: client}\n"
      "  n-[1..2]: {kind: node, failures: {f: {mttf: 90d, mttr: 4h}}}\n"
      "groups: {g: {policy: active_standby, members: n-*, detection: {heartbeat: {interval: 2s, "
      "misses: 5}}}}\n"
      "services: {s: {from: users, through: g}}\n");
  const DetectionConfig detection = detection_of(topology.groups.front().spec, 2);
  std::mt19937_64 random(17);
  const auto uniform = [&](double low, double high) {
    return std::uniform_real_distribution<>(low, high)(random);
  };
  std::vector<double> detection_delays_s;
  for (std::size_t i = 0; i < kSampleCount; ++i) {
    const double failure_time_s = uniform(40.0, 60.0);
    double last_heartbeat_s = 0.0;
    for (double t = uniform(0.0, 2.0); t < failure_time_s; t += 2.0) last_heartbeat_s = t;
    detection_delays_s.push_back(last_heartbeat_s + 5 * 2.0 - failure_time_s);
  }
  expect_same_distribution(detection.detection_delay(1, ObservedSymptom::silent),
                           detection_delays_s, "heartbeat");
}

DetectionConfig detection_from_yaml(const std::string& policy, const std::string& detection,
                                    int members) {
  const Topology topology = topology_from_yaml(
      fmt::format("nines: 1\ncomponents:\n  users: {{kind: client}}\n"
                  "  n-[1..{}]: {{kind: node, failures: {{f: {{mttf: 90d, mttr: 4h}}}}}}\n"
                  "groups: {{g: {{policy: {}, members: n-*, detection: {}}}}}\n"
                  "services: {{s: {{from: users, through: g}}}}\n",
                  members, policy, detection));
  return detection_of(topology.groups.front().spec, static_cast<std::size_t>(members));
}

/// Measured with corosync 3.1.7 (defaults, two nodes on one machine, one killed five times): the
/// survivor formed its own cluster after 6.58, 6.19, 6.43, 6.05 and 6.20 s.
TEST(Corosync, DetectionTakesTheTokenTimeoutPlusTheConsensusTimeout) {
  const DistributionPtr distribution = detection_from_yaml("active_standby", "heartbeat", 2)
                                           .detection_delay(1, ObservedSymptom::silent);
  EXPECT_NEAR(distribution->mean(), 6.29, 0.1);
  EXPECT_LE(distribution->quantile(0.01), 6.12);
  EXPECT_GE(distribution->quantile(0.99), 6.58);
  // corosync.conf(5): the token timeout grows by 650 ms for each node beyond two, and the consensus
  // timeout is 1.2 times the token timeout.
  EXPECT_NEAR(detection_from_yaml("active_standby", "heartbeat", 4)
                  .detection_delay(1, ObservedSymptom::silent)
                  ->quantile(1),
              2.2 * 4.3, 1e-9);
  // An explicit `interval` turns off the Corosync defaults: detection takes at most 3 * 1 s.
  EXPECT_NEAR(detection_from_yaml("active_standby", "{heartbeat: {interval: 1s}}", 2)
                  .detection_delay(1, ObservedSymptom::silent)
                  ->quantile(1),
              3.0, 1e-9);
}

/// repmgr tries to connect to the primary 7 times, 10 s apart. A powered-off host does not answer,
/// so each attempt takes Linux's connect timeout of 63 s. The mean detection delay is 7 * 63 s + 6
/// * 10 s, plus 5 s on average until the first attempt.
TEST(HealthCheckDelay, IncludesTheConnectTimeoutForASilentHost) {
  for (const char* layer : {"4", "7"}) {
    const DetectionConfig detection = detection_from_yaml(
        "active_standby",
        fmt::format("{{health_check: {{interval: 10s, timeout: 63s, fall: 7, layer: {}}}}}", layer),
        2);
    EXPECT_NEAR(detection.detection_delay(0, ObservedSymptom::silent)->mean(), 506.0, 1e-9)
        << layer;
  }
  // `connect_timeout` applies to a silent host, while `timeout` still applies to a hung process.
  const DetectionConfig with_connect_timeout = detection_from_yaml(
      "active_active",
      "{health_check: {interval: 10s, fast_interval: 1s, timeout: 4s, connect_timeout: 2s}}", 2);
  EXPECT_NEAR(with_connect_timeout.detection_delay(0, ObservedSymptom::silent)->mean(),
              5 + 2 * 1 + 3 * 2, 1e-9);
  EXPECT_NEAR(with_connect_timeout.detection_delay(0, ObservedSymptom::hangs)->mean(),
              5 + 2 * 1 + 3 * 4, 1e-9);
}

/// Measured with HAProxy 2.6.12 (inter 400 ms, fall 3): a server that stops accepting connections
/// is marked down after 2.21 s on average with `timeout check 100ms`, and after 2.19 s without.
TEST(Haproxy, ShortCheckTimeoutDoesNotShortenTheConnectTimeout) {
  for (const char* timeout : {"", ", timeout: 100ms, connect_timeout: 400ms"}) {
    const DetectionConfig detection = detection_from_yaml(
        "active_active", fmt::format("{{health_check: {{interval: 400ms{}}}}}", timeout), 2);
    EXPECT_NEAR(detection.detection_delay(0, ObservedSymptom::silent)->mean(), 2.2, 0.02)
        << timeout;
  }
}

TEST(Kubernetes, DetectsHostLossAndProcessExitWithoutProbes) {
  const DetectionConfig detection = detection_from_yaml(
      "active_active",
      "{health_check: {interval: 10s, timeout: 1s, rise: 1, paced: start, process_ends: 1s, "
      "host_is_lost: uniform(40s 45s)}}",
      3);
  EXPECT_EQ(detection.detection_delay(0, ObservedSymptom::refused)->mean(), 1.0);
  EXPECT_EQ(detection.detection_delay(0, ObservedSymptom::silent)->mean(), 42.5);
  EXPECT_NEAR(detection.detection_delay(0, ObservedSymptom::hangs)->mean(), 26.0, 1e-9);
}

TEST(PassiveDetectionDelay, MatchesASimulationOfPoissonRequests) {
  std::mt19937_64 random(19);
  for (const int error_limit : {1, 10}) {
    std::exponential_distribution<> interarrival_time(30.0);
    std::vector<double> detection_delays_s;
    for (std::size_t i = 0; i < kSampleCount; ++i) {
      double t = 0.0;
      for (int k = 0; k < error_limit; ++k) t += interarrival_time(random);
      detection_delays_s.push_back(t + 5.0);  // a request fails after the 5 s connect timeout
    }
    expect_same_distribution(failed_request_detection_delay(error_limit, 30.0, 5.0),
                             detection_delays_s, fmt::format("{} errors", error_limit));
  }
}

TEST(PassiveDetectionDelay, DependsOnTheRequestRateOfTheFailedMember) {
  const auto detection_s = [](const std::string& detection, const std::string& effect) {
    const SimulatedTopology result = run_topology(
        "nines: 1\ncomponents:\n  users: {kind: client}\n  n-[1..3]: {kind: node}\n"
        "groups: {g: {policy: active_active, members: n-*, redispatch: each, detection: " +
            detection +
            "}}\nservices: {s: {from: users, through: g, workload: {reads: 90/s}}}\n"
            "faults: [{at: 10min, component: n-1, effect: " +
            effect + ", for: 30min}]\n",
        fixed_runs(kHour_s, 20'000));
    return result.estimates.groups.front().detection_time->mean_s;
  };
  // The failed member receives a third of the 90 requests/s, so one every 1/30 s.
  expect_agrees(detection_s("passive", "crash"), 1.0 / 30, "passive, refused");
  expect_agrees(detection_s("passive", "silent"), 5.0 + 1.0 / 30, "passive, silent");
  const std::string infrequent_checks =
      "{health_check: {interval: 10min, fall: 1, observed_errors: 10}}";
  // The tenth failed request (after 1/3 s) comes long before the next health check, U(0, 600 s).
  expect_agrees(detection_s(infrequent_checks, "crash"), 1.0 / 3, "observed errors");
}

/// Returns the mean number of failed requests in a one-hour run of the topology `text`.
Estimate failed_requests_per_hour(const std::string& text) {
  return rescale_to_one_run(
      *run_topology(text, fixed_runs(kHour_s, 5000)).service().failed_requests_per_year, kHour_s);
}

/// A refused request is redispatched, but error responses reach the client until they are detected.
TEST(FailureEffect, ErrorResponsesAreNotRetried) {
  const auto failed_requests = [](const char* effect, const char* group_keys) {
    return failed_requests_per_hour(
        fmt::format("nines: 1\ncomponents:\n  users: {{kind: client}}\n  n-[1..2]: {{kind: node}}\n"
                    "groups: {{g: {{policy: active_active, members: n-*, redispatch: last, {}}}}}\n"
                    "services: {{s: {{from: users, through: g, workload: {{reads: 10/s}}}}}}\n"
                    "faults: [{{at: 1min, phase: 2s, component: n-1, effect: {}, for: 10min}}]\n",
                    group_keys, effect));
  };
  const char* const checks = "detection: {health_check: {interval: 2s, fall: 2, rise: 1}}";
  EXPECT_EQ(failed_requests("crash", checks).value, 0.0);
  // Half of the 10 requests/s fail from the fault until the second failed check: U(2 s, 4 s).
  expect_agrees(failed_requests("errors", checks), 5.0 * 3.0, "noticed by checks");
  // A layer 4 check only opens a connection, so it never detects error responses.
  EXPECT_NEAR(failed_requests("errors", "detection: {health_check: {layer: 4}}").value, 5.0 * 600,
              1e-6);
  // A layer 6 check (TLS handshake) misses error responses, but detects a hang in U(6 s, 8 s).
  EXPECT_NEAR(failed_requests("errors", "detection: {health_check: {layer: 6}}").value, 5.0 * 600,
              1e-6);
  expect_agrees(
      failed_requests("hang",
                      "detection: {health_check: {interval: 2s, fall: 2, rise: 1, layer: 6}}"),
      5.0 * 7.0, "noticed by handshakes");
  // Observing live requests detects error responses at layer 7, but not at layer 4.
  const std::string observed =
      "detection: {health_check: {interval: 2s, fall: 2, rise: 1, observed_errors: 1";
  expect_agrees(failed_requests("errors", (observed + "}}").c_str()), 1.0, "observed answers");
  expect_agrees(failed_requests("errors", (observed + ", observed_layer: 4}}").c_str()), 5.0 * 3.0,
                "observed connections");
  EXPECT_NEAR(failed_requests("errors", "detection: passive").value, 5.0 * 600, 1e-6);
}

/// A request that a member refuses or does not answer is retried on that member, as in HAProxy
/// without `redispatch`, or when no other member is eligible.
TEST(Retries, RetryingTheSameMemberHidesAShortOutage) {
  const auto failed_requests = [](const std::string& group, const char* effect,
                                  const char* duration) {
    return failed_requests_per_hour(
        fmt::format("nines: 1\ncomponents:\n  users: {{kind: client}}\n  n-[1..2]: {{kind: node}}\n"
                    "groups: {{g: {{policy: active_active, members: n-*, connect_timeout: 4s, "
                    "detection: {{health_check: {{interval: 2s}}}}, {}}}}}\n"
                    "services: {{s: {{from: users, through: g, workload: {{reads: 10/s}}}}}}\n"
                    "faults: [{{at: 1min, phase: 2s, component: n-1, effect: {}, for: {}}}]\n",
                    group, effect, duration));
  };
  // Half of the requests go to the failed member, and each is retried for 3 s. The member is marked
  // down after U(4 s, 6 s), which does not help the requests that are already retrying.
  const std::string retry_same_member = "retries: 3";
  EXPECT_EQ(failed_requests(retry_same_member, "crash", "2s").value, 0.0);
  EXPECT_NEAR(failed_requests(retry_same_member, "crash", "3500ms").value, 5.0 * 0.5, 1e-6);
  expect_agrees(failed_requests(retry_same_member, "crash", "10min"), 5.0 * 5.0,
                "refused, and never served");
  // A request to a silent member gets four attempts of 4 s. Each failed health check takes 2 s.
  EXPECT_EQ(failed_requests(retry_same_member, "silent", "15s").value, 0.0);
  expect_agrees(failed_requests(retry_same_member, "silent", "10min"), 5.0 * 11.0,
                "not heard, and never served");
  // A hung member has accepted the request, so the request is not retried.
  expect_agrees(failed_requests(retry_same_member, "hang", "10min"), 5.0 * 11.0,
                "taken, and never served");
  // With `once_down`, requests still retrying at mark-down (the last 3 s) move to the backup.
  const std::string redispatch_to_backup = "backup: n-2, redispatch: once_down";
  expect_agrees(failed_requests(redispatch_to_backup, "crash", "10min"), 10.0 * 2.0,
                "refused, until the backup serves");
  EXPECT_EQ(failed_requests(redispatch_to_backup, "silent", "10min").value, 0.0);
}

/// Returns the downtime in each run when both members fail together. Each entry of `faults` is
/// {start, duration} in seconds, with the start counted from t = 60 s.
std::vector<double> downtime_per_run_s(const std::string& group_keys, const std::string& node_keys,
                                       const std::vector<std::pair<double, double>>& faults,
                                       int runs) {
  std::string text =
      "nines: 1\ncomponents:\n  users: {kind: client}\n  n-[1..2]: {kind: node" + node_keys +
      "}\ngroups: {g: {members: n-*, " + group_keys +
      "}}\nservices: {s: {from: users, through: g, workload: {reads: 1000/s}}}\nfaults:\n";
  for (const auto& [at_s, duration_s] : faults) {
    for (const int member : {1, 2}) {
      text += fmt::format("  - {{at: {}s, component: n-{}, for: {}s}}\n", 60 + at_s, member,
                          duration_s);
    }
  }
  const auto system = compile(topology_from_yaml(text));
  Simulator simulator(*system->model, {});
  std::vector<double> downtimes_s;
  for (int run = 0; run < runs; ++run) {
    constexpr double kStep_s = 0.05;
    simulator.begin_run(static_cast<std::uint32_t>(run));
    downtimes_s.push_back(0.0);
    for (double t_s = 60.0 + kStep_s / 2; t_s < 120.0; t_s += kStep_s) {
      simulator.advance(t_s);
      if (!simulator.value(system->services.front().available)) downtimes_s.back() += kStep_s;
    }
  }
  return downtimes_s;
}

/// `fail_timeout` (ngx_http_upstream_module) runs in whole seconds from the failed request, even if
/// the server recovers or fails again in the meantime.
TEST(Nginx, EjectsAFailedServerForTheWholeFailTimeout) {
  const std::string group =
      "policy: active_active, redispatch: each, detection: {passive: {errors: 1, for: 10s}}";
  const auto expect_downtime_between = [&](const std::vector<std::pair<double, double>>& faults,
                                           double min_s, double max_s) {
    for (const double downtime_s : downtime_per_run_s(group, "", faults, 20)) {
      EXPECT_GE(downtime_s, min_s - 0.1) << faults.size();
      EXPECT_LE(downtime_s, max_s + 0.1) << faults.size();
    }
  };
  expect_downtime_between({{0, 1}}, 10, 11);
  expect_downtime_between({{0, 1}, {5, 2}}, 10, 11);  // a second fault does not extend the ejection
  expect_downtime_between({{0, 15}}, 21, 22);  // the first retry fails, so it is ejected again
}

/// With checks every 10 min, a 2 min crash is detected one time in five, after 1 min on average.
/// The member then stays marked down until the next check, 10 min later.
TEST(HealthCheck, NextCheckRunsAFullIntervalAfterAFailedOne) {
  const SimulatedTopology result = run_topology(
      "nines: 1\ncomponents: {users: {kind: client}, n: {kind: node}}\n"
      "groups: {g: {policy: active_active, members: n, detection: {health_check: {interval: 10min, "
      "fall: 1, rise: 1}}}}\n"
      "services: {s: {from: users, through: g}}\n"
      "faults: [{at: 1h, phase: 10min, component: n, for: 2min}]\n",
      fixed_runs(2 * kHour_s, 20'000));
  expect_agrees(result.service().unavailability, 60 * (0.8 * 2 + 0.2 * (1 + 10)) / (2 * kHour_s),
                "time out of view");
}

/// A host is silent for 1.9 s, and its process then takes 1.9 s to restart. Neither phase alone is
/// long enough to miss three heartbeats or fail two checks, but together they trigger a failover.
TEST(Detection, DetectionKeepsItsProgressWhenTheSymptomChanges) {
  for (const char* group_keys :
       {"policy: active_standby, detection: {heartbeat: {interval: 1s, misses: 3}}",
        "policy: active_standby, detection: {health_check: {interval: 1s, timeout: "
        "500ms, fall: 2}}"}) {
    const SimulatedTopology result = run_topology(
        fmt::format(
            "nines: 1\ncomponents:\n  users: {{kind: client}}\n"
            "  n-[1..2]: {{kind: node, restart: 1.9s}}\n"
            "groups: {{g: {{members: n-*, {}}}}}\n"
            "services: {{s: {{from: users, through: g}}}}\n"
            "faults: [{{at: 1min, phase: 5s, component: n-1, effect: silent, for: 1.9s}}]\n",
            group_keys),
        fixed_runs(300.0, 200));
    EXPECT_NEAR(result.estimates.groups.front().failovers_per_year.value, kYear_s / 300.0, 1.0)
        << group_keys;
  }
}

/// Clients keep using the failed member until their cached DNS record expires.
TEST(DnsFailover, ClientsSwitchUniformlyOverTheTtl) {
  for (const auto& [after_key, mean_update_delay_s] :
       {std::pair{"", 0.0}, {", after: 90s", 90.0}, {", after: uniform(20s 40s)", 30.0}}) {
    const SimulatedTopology result = run_topology(
        fmt::format("nines: 1\ncomponents:\n  users: {{kind: client}}\n  n-[1..2]: {{kind: node}}\n"
                    "groups: {{g: {{policy: active_active, members: n-*, detection: {{dns: {{ttl: "
                    "5min{}}}}}}}}}\n"
                    "services: {{s: {{from: users, through: g, workload: {{reads: 10/s}}}}}}\n"
                    "faults: [{{at: 1h, phase: 10min, component: n-1, effect: silent, for: 1h}}]\n",
                    after_key),
        fixed_runs(4 * kHour_s, 20'000));
    // Half of the requests fail until the DNS record is updated, plus half a TTL on average.
    const double failed_requests = 0.5 * 10.0 * (mean_update_delay_s + 150.0);
    const double offered_requests = 10.0 * 4 * kHour_s;
    const Estimate& served = *result.service().request_availability;
    expect_agrees({1 - served.value, 1 - served.high, 1 - served.low},
                  failed_requests / offered_requests, after_key);
  }
}

}  // namespace
}  // namespace nines::test::detection_test
