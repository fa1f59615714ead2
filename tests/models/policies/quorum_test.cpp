// Tests quorum groups: leader elections, majorities, network partitions and weighted votes.
#include <random>

#include <fmt/format.h>

#include "engine/run/simulator.hpp"
#include "studies/simulation/exact/exact.hpp"
#include "tests/models/replica_fixtures.hpp"
#include "tests/support/enumeration.hpp"
#include "tests/support/kolmogorov.hpp"

namespace nines::test::quorum_test {
namespace {

std::string quorum_group_yaml(const std::string& keys, const std::string& faults, int members = 3) {
  return fmt::format(
      "nines: 1\n"
      "components:\n"
      "  users: {{kind: client}}\n"
      "  n-[1..{}]: {{kind: node}}\n"
      "groups:\n"
      "  g: {{policy: quorum, members: n-*{}}}\n"
      "services: {{s: {{from: users, through: g}}}}\n"
      "faults:\n{}",
      members, keys, faults);
}

/// Returns, for each run, the length of the first outage after `from_s`, or -1 if none ended.
std::vector<double> first_outage_lengths_s(const std::string& text, double from_s,
                                           std::uint32_t runs, std::size_t service = 0) {
  const auto system = compile(topology_from_yaml(text));
  class FirstOutageDurationRecorder final : public Observer {
   public:
    explicit FirstOutageDurationRecorder(SignalId signal) : signal_(signal) {}
    void on_signal_change(const ObserverRunView& snapshot, SignalId signal, bool value,
                          EventSourceId) override {
      if (signal != signal_ || snapshot.time_s < from_s) return;
      if (!value) outage_start_s = snapshot.time_s;
      if (value && length_s < 0) length_s = snapshot.time_s - outage_start_s;
    }
    double from_s = 0.0;
    double outage_start_s = 0.0;
    double length_s = -1.0;

   private:
    SignalId signal_;
  } recorder(system->services[service].available);
  recorder.from_s = from_s;
  Simulator simulator(*system->model, {}, {&recorder});
  std::vector<double> lengths_s;
  for (std::uint32_t run = 0; run < runs; ++run) {
    recorder.length_s = -1.0;
    simulator.begin_run(run);
    simulator.advance(from_s + 1'000.0);
    simulator.end_run();
    lengths_s.push_back(recorder.length_s);
  }
  return lengths_s;
}

/// Returns a random time from leader failure to the winning candidacy. Each follower draws a
/// timeout from [timeout_s, 2 timeout_s) after a heartbeat or a split vote. The first to time out
/// wins, unless a second one times out within `window_s`.
double sample_raft_election_s(std::mt19937_64& random, int followers, double heartbeat_s,
                              double timeout_s, double window_s) {
  std::uniform_real_distribution<double> uniform(0.0, 1.0);
  double now_s = -heartbeat_s * uniform(random);  // time of the last heartbeat
  for (;;) {
    std::vector<double> expiries_s;
    for (int i = 0; i < followers; ++i)
      expiries_s.push_back(now_s + timeout_s * (1 + uniform(random)));
    std::sort(expiries_s.begin(), expiries_s.end());
    if (followers == 1 || expiries_s[1] - expiries_s[0] > window_s) return expiries_s[0];
    now_s = expiries_s[0];
  }
}

TEST(Elections, DurationMatchesAReferenceSimulationOfRaftTimeouts) {
  struct RaftConfig {
    int members;
    double heartbeat_s, timeout_s, window_s;
  };
  for (const RaftConfig& config : {RaftConfig{3, 0.1, 1.0, 0.05},
                                   {5, 0.1, 1.0, 0.05},
                                   {3, 0.5, 1.0, 0.0},
                                   {5, 0.05, 0.15, 0.01}}) {
    SCOPED_TRACE(fmt::format("{} members, window {}", config.members, config.window_s));
    std::mt19937_64 random(7);
    std::vector<double> reference_s;
    for (int i = 0; i < 20'000; ++i) {
      reference_s.push_back(sample_raft_election_s(random, config.members - 1, config.heartbeat_s,
                                                   config.timeout_s, config.window_s));
    }
    const std::string keys =
        fmt::format(", election: {{raft: {{heartbeat: {}s, timeout: {}s, vote_window: {}s}}}}",
                    config.heartbeat_s, config.timeout_s, config.window_s);
    const std::vector<double> simulated_s = first_outage_lengths_s(
        quorum_group_yaml(keys, scripted_fault_yaml("n-1", 100, 500), config.members), 0.0, 20'000);
    EXPECT_LT(ks_distance(reference_s, simulated_s, 0.0),
              ks_critical_value(reference_s.size(), simulated_s.size(), 0.001));
  }
}

TEST(Elections, FollowerFailuresCauseAnElectionOnlyAfterALongQuorumLoss) {
  const std::vector<double> one_follower_down =
      first_outage_lengths_s(quorum_group_yaml("", scripted_fault_yaml("n-2", 100, 50)), 0.0, 50);
  for (const double length_s : one_follower_down) EXPECT_EQ(length_s, -1.0);
  // With both followers down there is no majority. One returns after 0.5 s, before the leader's
  // timeout makes it step down, so no election is needed.
  for (const double length_s :
       first_outage_lengths_s(quorum_group_yaml("", scripted_fault_yaml("n-2", 100, 50) +
                                                        scripted_fault_yaml("n-3", 149.5, 50)),
                              0.0, 50)) {
    EXPECT_NEAR(length_s, 0.5, 1e-9);
  }
  // After a long loss of majority the leader has stepped down. The election waits for the residual
  // of a timeout that is uniform on [E, 2 E], which has mean 7/9 E.
  const std::vector<double> long_quorum_loss =
      first_outage_lengths_s(quorum_group_yaml("", scripted_fault_yaml("n-2", 100, 50) +
                                                       scripted_fault_yaml("n-3", 120, 50)),
                             0.0, 4'000);
  double sum_s = 0.0;
  for (const double length_s : long_quorum_loss) sum_s += length_s - 30.0;
  EXPECT_NEAR(sum_s / 4'000, 7.0 / 9.0, 0.03);
}

TEST(Elections, WriteQuorumCanExceedTheMajority) {
  // Writes need four of five members. With two down, the leader remains but accepts no writes.
  const std::string quorum_of_four = ", write_quorum: 4, election: {delay: {takes: 2s}}";
  EXPECT_EQ(first_outage_lengths_s(
                quorum_group_yaml(quorum_of_four, scripted_fault_yaml("n-2", 100, 50), 5), 0.0, 1)
                .front(),
            -1.0);
  EXPECT_EQ(first_outage_lengths_s(
                quorum_group_yaml(
                    quorum_of_four,
                    scripted_fault_yaml("n-2", 100, 50) + scripted_fault_yaml("n-3", 110, 70), 5),
                0.0, 1)
                .front(),
            40.0);
  // If the leader fails first, the first outage is only the 2 s election.
  EXPECT_EQ(first_outage_lengths_s(
                quorum_group_yaml(
                    quorum_of_four,
                    scripted_fault_yaml("n-1", 100, 50) + scripted_fault_yaml("n-3", 110, 70), 5),
                0.0, 1)
                .front(),
            2.0);
}

TEST(Elections, MajoritySideOfAPartitionHasTheLeader) {
  // The partition isolates the leader. The other two elect a new one, which the clients can reach.
  const std::string text =
      "nines: 1\n"
      "components:\n"
      "  users: {kind: client}\n"
      "  near: {kind: switch}\n"
      "  far: {kind: switch}\n"
      "  n-[1..3]: {kind: node}\n"
      "links:\n"
      "  u-1: {between: [users, near]}\n"
      "  u-2: {between: [users, far]}\n"
      "  a: {between: [near, n-1]}\n"
      "  b: {between: [far, n-2]}\n"
      "  c: {between: [far, n-3]}\n"
      "  trunk: {between: [near, far]}\n"
      "groups: {g: {policy: quorum, members: n-*, election: {delay: {takes: 3s}}}}\n"
      "services: {s: {from: users, through: g}}\n"
      "faults: [{at: 100s, component: trunk, for: 50s}]\n";
  EXPECT_EQ(first_outage_lengths_s(text, 0.0, 1).front(), 3.0);
  // A leader on the majority side of the partition keeps serving.
  std::string leader_in_majority = text;
  leader_in_majority.replace(leader_in_majority.find("[far, n-2]"), 10, "[near, n-2]");
  EXPECT_EQ(first_outage_lengths_s(leader_in_majority, 0.0, 1).front(), -1.0);
}

TEST(Leaderless, QuorumMustBeReachableFromOneMember) {
  const std::string text =
      "nines: 1\n"
      "components:\n"
      "  users: {kind: client}\n"
      "  near: {kind: switch}\n"
      "  far: {kind: switch}\n"
      "  n-[1..4]: {kind: node}\n"
      "links:\n"
      "  u-1: {between: [users, near]}\n"
      "  u-2: {between: [users, far]}\n"
      "  a: {between: [near, n-1]}\n"
      "  b: {between: [near, n-2]}\n"
      "  c: {between: [far, n-3]}\n"
      "  d: {between: [far, n-4]}\n"
      "  trunk: {between: [near, far]}\n"
      "groups: {g: {policy: quorum, members: n-*, election: none, write_quorum: 3, read_quorum: "
      "2}}\n"
      "services: {s: {from: users, through: g, workload: {reads: 1/s, writes: 1/s}}}\n"
      "faults: [{at: 100s, component: trunk, for: 50s}]\n";
  // The clients reach all four members, but no member reaches the three that a write needs.
  EXPECT_EQ(first_outage_lengths_s(text, 0.0, 1, 1).front(), -1.0);  // reads
  EXPECT_EQ(first_outage_lengths_s(text, 0.0, 1, 2).front(), 50.0);  // writes
}

/// The downtime breakdown by cut set names the failed components, also if they are switches.
TEST(Quorum, AttributesDowntimeToTheSwitchesThatBreakTheMajority) {
  for (const char* election : {"none", "{delay: {takes: exponential(mean=1s)}}"}) {
    const ExactSolution exact =
        solve_exact(*compile(topology_from_yaml(
                        std::string("nines: 1\n"
                                    "components:\n"
                                    "  users: {kind: client}\n"
                                    "  core: {kind: switch}\n"
                                    "  sw-[1..3]: {kind: switch, failures: {f: {mttf: 100h, "
                                    "mttr: 10h}}}\n"
                                    "  n-[1..3]: {kind: node}\n"
                                    "links:\n"
                                    "  u: {between: [users, core]}\n"
                                    "  c: {between: [core, sw-*]}\n"
                                    "  a: {between: [sw-1, n-1]}\n"
                                    "  b: {between: [sw-2, n-2]}\n"
                                    "  d: {between: [sw-3, n-3]}\n"
                                    "groups: {g: {policy: quorum, members: n-*, election: ") +
                        election +
                        "}}\n"
                        "services: {s: {from: users, through: g}}\n")),
                    {});
    // An outage needs two of three switches down, each with probability 1/11. Elections add little.
    const double q = 1.0 / 11.0;
    EXPECT_NEAR(exact.services[0].unavailability, 3 * q * q * (1 - q) + q * q * q, 1e-5);
    double pair_fraction = 0.0;
    for (const ExactService::CutSetShare& share : exact.services[0].downtime_by_cut_set) {
      if (share.causes.size() == 2) pair_fraction += share.downtime_fraction;
    }
    EXPECT_GT(pair_fraction, 0.999);
  }
}

/// Two data members and a witness. With one data member down no write is acknowledged, but the
/// group still has a leader, which serves reads.
TEST(Quorum, LeaderServesReadsWithoutAWriteQuorum) {
  for (const char* links :
       {"",
        "links: {u: {between: [users, sw]}, v: {between: [sw, n-*]}, w: {between: [sw, x]}}\n"}) {
    const std::string text =
        std::string(
            "nines: 1\n"
            "components:\n"
            "  users: {kind: client}\n"
            "  n-[1..2]: {kind: node, failures: {f: {mttf: 2160h, mttr: 8h}}}\n"
            "  x: {kind: node}\n") +
        (*links == 0 ? "" : "  sw: {kind: switch}\n") + links +
        "groups:\n"
        "  g: {policy: quorum, members: n-*, witness: x, write_quorum: 2, election: {delay: "
        "{takes: 12s}}}\n"
        "services: {s: {from: users, through: g, workload: {reads: 90/s, writes: 10/s}}}\n";
    const ExactSolution exact =
        solve_exact(*compile(topology_from_yaml(text), DistributionForm::memoryless), {});
    const double u = 8.0 / 2168.0;
    // Writes need both data members. Reads need one, and also fail for one election per 2160 h.
    EXPECT_NEAR(exact.services[2].unavailability, 1 - (1 - u) * (1 - u), 1e-5);
    const double election_fraction = 12.0 / kHour_s / 2160.0;
    EXPECT_NEAR(exact.services[1].unavailability, u * u + election_fraction, 1e-7) << links;
  }
}

TEST(Quorum, ResponseTimeIncludesTheSlowestRequiredAcknowledgement) {
  // The leader is 3 ms from n-2 and 30 ms from n-3, so a third acknowledgement is slow.
  const auto response_s = [](const std::string& keys, const std::string& failed_component) {
    const auto system = compile(topology_from_yaml(
        "nines: 1\n"
        "components:\n"
        "  users: {kind: client}\n"
        "  here: {kind: switch}\n"
        "  there: {kind: switch}\n"
        "  n-[1..3]: {kind: node, failures: {f: {mttf: 100h, mttr: 1h}}}\n"
        "links:\n"
        "  u: {between: [users, here], latency: 5ms}\n"
        "  a: {between: [here, n-1], latency: 1ms}\n"
        "  b: {between: [here, n-2], latency: 2ms}\n"
        "  c: {between: [there, n-3], latency: 1ms}\n"
        "  w: {between: [here, there], latency: 28ms}\n"
        "groups: {g: {policy: quorum, members: n-*, " +
        keys +
        "}}\n"
        "services: {s: {from: users, through: g, workload: {reads: 1/s, writes: 1/s}}}\n"));
    WhatIfState state(*system->model);
    for (const CompiledComponent& component : system->components) {
      if (component.name == failed_component) state.set_down(component.id, true);
    }
    std::vector<double> times_s;
    for (const CompiledService& service : system->services) {
      const double* service_values =
          state.numeric_outputs(service.metrics_source).data() + service.metrics_offset;
      times_s.push_back(ServiceStateMetrics::read(service_values).mean_response_s);
    }
    return times_s;
  };
  const std::string with_leader = "election: {delay: {takes: 2s}}";
  // Round trip of 5 + 1 ms to the leader and 1 + 2 ms on to the nearest follower.
  EXPECT_NEAR(response_s(with_leader, "")[0], 2 * (0.006 + 0.003), 1e-12);
  const std::vector<double> write_to_all = response_s(with_leader + ", write_quorum: 3", "");
  EXPECT_NEAR(write_to_all[1], 2 * (0.006 + 0.003), 1e-12);  // reads need only a majority
  EXPECT_NEAR(write_to_all[2], 2 * (0.006 + 0.030), 1e-12);
  // The distant member is awaited only if the other two lack a majority of the votes.
  EXPECT_NEAR(response_s(with_leader + ", votes: [2, 1, 3]", "")[0], 2 * (0.006 + 0.030), 1e-12);
  EXPECT_NEAR(response_s(with_leader + ", votes: [3, 1, 3]", "")[0], 2 * (0.006 + 0.003), 1e-12);
  // With the nearest follower down, the leader waits for the distant one.
  EXPECT_NEAR(response_s(with_leader, "n-2")[0], 2 * (0.006 + 0.030), 1e-12);
  // Leaderless: any member coordinates a request. Writes need two members, and reads need one.
  const std::vector<double> leaderless =
      response_s("election: none, write_quorum: 2, read_quorum: 1", "");
  const double to_member_s = (0.006 + 0.007 + 0.034) / 3;
  EXPECT_NEAR(leaderless[1], 2 * to_member_s, 1e-12);
  EXPECT_NEAR(leaderless[2], 2 * (to_member_s + (0.003 + 0.003 + 0.030) / 3), 1e-12);
}

// ---- Weighted votes -----------------------------------------------------------------------------

/// The voting scheme is from Gifford, "Weighted voting for replicated data", 1979.
TEST(Votes, QuorumsCountWeightedVotes) {
  const auto unavailability_with = [](const std::string& keys, int members) {
    return solve_exact(
               *compile(topology_from_yaml(fmt::format(
                   "nines: 1\n"
                   "components:\n"
                   "  users: {{kind: client}}\n"
                   "  n-[1..{}]: {{kind: node, failures: {{f: {{mttf: 100h, mttr: 10h}}}}}}\n"
                   "groups: {{g: {{policy: quorum, members: n-*, {}}}}}\n"
                   "services: {{s: {{from: users, through: g, workload: {{reads: 1/s, writes: "
                   "1/s}}}}}}\n",
                   members, keys))),
               {})
        .services[0]
        .unavailability;
  };
  const double q = 1.0 / 11.0;
  const double p = 1.0 - q;
  // n-1 has two of the four votes, so a majority of three needs n-1 and one other member.
  EXPECT_NEAR(unavailability_with("election: none, votes: [2, 1, 1]", 3), 1.0 - p * (1.0 - q * q),
              1e-12);
  // The larger of the read and write quorums determines the availability.
  EXPECT_NEAR(
      unavailability_with("election: none, votes: [2, 1, 1], write_quorum: 2, read_quorum: 3", 3),
      1.0 - p * (1.0 - q * q), 1e-12);
  EXPECT_NEAR(
      unavailability_with("election: none, votes: [2, 1, 1], write_quorum: 2, read_quorum: 1", 3),
      q * (1.0 - p * p), 1e-12);
  // Non-voting replicas do not affect the availability.
  const std::string election = "election: {delay: {takes: exponential(mean=1min)}}";
  EXPECT_NEAR(unavailability_with(election + ", votes: [1, 0, 1, 0, 1]", 5),
              unavailability_with(election, 3), 1e-12);
  // With near-instant elections, a group with a leader is as available as a leaderless one.
  EXPECT_NEAR(
      unavailability_with("votes: [2, 1, 1], election: {delay: {takes: exponential(mean=1ms)}}", 3),
      1.0 - p * (1.0 - q * q), 1e-6);
}

}  // namespace
}  // namespace nines::test::quorum_test
