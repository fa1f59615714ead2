// Tests write loss in quorum groups: scripted faults, closed forms and an independent ledger.
#include <cmath>
#include <map>
#include <numeric>
#include <random>
#include <set>

#include <fmt/format.h>

#include "engine/run/fluids.hpp"
#include "engine/run/simulator.hpp"
#include "studies/simulation/exact/exact.hpp"
#include "studies/simulation/rare_events/estimates/combine.hpp"
#include "studies/simulation/run/run_campaign.hpp"
#include "tests/engine/run/reference_simulator.hpp"
#include "tests/models/campaigns.hpp"
#include "tests/models/event_recorder.hpp"
#include "tests/models/replica_fixtures.hpp"
#include "tests/support/test_size.hpp"

namespace nines::test::quorum_data_test {
namespace {

// ---- Scripted faults ---------------------------------------------------------------------------

std::string quorum_yaml(int members, const std::string& group_keys, const std::string& faults) {
  return fmt::format(
      "nines: 1\n"
      "components:\n"
      "  users: {{kind: client}}\n"
      "  n-[1..{}]: {{kind: node, failures: {{crash: {{mttf: 1e9h, mttr: 1h}}, "
      "disk: {{mttf: 1e9h, mttr: 1h, destroys_data: true}}}}}}\n"
      "groups: {{g: {{policy: quorum, members: n-*, {}}}}}\n"
      "services: {{s: {{from: users, through: g, workload: {{writes: 10/s}}}}}}\n"
      "faults:\n{}",
      members, group_keys, faults);
}

std::string fault_yaml(const std::string& component, const std::string& mode, double at_s,
                       double duration_s) {
  return fmt::format("  - {{at: {}s, component: {}, mode: {}, for: {}s}}\n", at_s, component, mode,
                     duration_s);
}

TEST(QuorumDurability, LosesAWriteWhenItsLastReplicaIsDestroyed) {
  // n-2 goes down, and 30 s later n-1's disk is destroyed: the 300 writes in between are lost.
  const ReplicationRunResult run = simulate_replica_run(
      quorum_yaml(2, "election: none, write_quorum: 1, read_quorum: 1",
                  fault_yaml("n-2", "crash", 100, 50) + fault_yaml("n-1", "disk", 130, 5)),
      1000);
  ASSERT_EQ(run.writes_per_loss.size(), 1U);
  EXPECT_NEAR(run.writes_per_loss[0], 300.0, 1e-9);
  EXPECT_EQ(run.total_data_loss_count, 0);
}

TEST(QuorumDurability, ReturningMemberReceivesTheWritesItMissed) {
  // n-2 resyncs as soon as it returns, so losing n-1's disk 1 s later loses no writes.
  const ReplicationRunResult run = simulate_replica_run(
      quorum_yaml(2, "election: none, write_quorum: 1, read_quorum: 1",
                  fault_yaml("n-2", "crash", 100, 50) + fault_yaml("n-1", "disk", 151, 5)),
      1000);
  EXPECT_TRUE(run.writes_per_loss.empty());
}

TEST(QuorumDurability, CrashedMemberKeepsItsWrites) {
  // With a write quorum of 1, only n-1 takes writes for 40 s, then crashes. The others return
  // stale, but those writes are lost only if n-1's disk is destroyed while n-1 is down.
  const std::string quorum_of_one = "election: none, write_quorum: 1, read_quorum: 1";
  const std::string sole_writer_faults = fault_yaml("n-2", "crash", 100, 50) +
                                         fault_yaml("n-3", "crash", 100, 50) +
                                         fault_yaml("n-1", "crash", 140, 100);
  EXPECT_TRUE(simulate_replica_run(quorum_yaml(3, quorum_of_one, sole_writer_faults), 1000)
                  .writes_per_loss.empty());
  const ReplicationRunResult run = simulate_replica_run(
      quorum_yaml(3, quorum_of_one, sole_writer_faults + fault_yaml("n-1", "disk", 200, 5)), 1000);
  ASSERT_EQ(run.writes_per_loss.size(), 1U);
  EXPECT_NEAR(run.loss_times_s[0], 200.0, 1e-9);
  EXPECT_NEAR(run.writes_per_loss[0], 400.0, 1e-9);
}

TEST(QuorumDurability, TotalDataLossLosesTheWritesSinceTheLastBackup) {
  const ReplicationRunResult run = simulate_replica_run(
      quorum_yaml(2,
                  "election: none, write_quorum: 1, read_quorum: 1, "
                  "backup: {every: 400s, restore: 60s}",
                  fault_yaml("n-1", "disk", 1000, 100) + fault_yaml("n-2", "disk", 1010, 20)),
      5000);
  EXPECT_EQ(run.total_data_loss_count, 1);
  ASSERT_EQ(run.writes_per_loss.size(), 1U);
  EXPECT_NEAR(run.writes_per_loss[0], 210 * 10.0, 1e-9);  // writes since the backup at 800 s
  EXPECT_NEAR(run.loss_times_s[0], 1010.0, 1e-9);
}

TEST(QuorumDurability, NewLeaderRollsBackTheWritesItDoesNotHave) {
  // Two members, a witness and a write quorum of 1 (MongoDB with an arbiter). n-1 takes 500 writes
  // while n-2 is down, then crashes. n-2 wins with the witness's vote, and the 500 are lost.
  std::string yaml =
      quorum_yaml(2, "witness: w, write_quorum: 1, recovery: 1h, election: {delay: {takes: 2s}}",
                  fault_yaml("n-2", "crash", 100, 100) + fault_yaml("n-1", "crash", 150, 250));
  yaml.replace(yaml.find("  n-["), 0, "  w: {kind: node}\n");
  const ReplicationRunResult run = simulate_replica_run(yaml, 5000);
  ASSERT_EQ(run.writes_per_loss.size(), 1U);
  EXPECT_NEAR(run.loss_times_s[0], 202.0, 1e-9);
  EXPECT_NEAR(run.writes_per_loss[0], 500.0, 1e-9);
  // With no witness and a write quorum of 2, n-2 has to wait for n-1, and no writes are lost.
  std::string no_witness_yaml = yaml;
  no_witness_yaml.replace(no_witness_yaml.find("witness: w, write_quorum: 1"), 27,
                          "write_quorum: 2");
  no_witness_yaml.replace(no_witness_yaml.find("  w: {kind: node}\n"), 18, "");
  EXPECT_TRUE(simulate_replica_run(no_witness_yaml, 5000).writes_per_loss.empty());
}

TEST(QuorumDurability, ReadsDoNotCountAsLostWrites) {
  // Reads and writes both go to the leader, but only writes can count as lost.
  std::string yaml = quorum_yaml(3, "recovery: 1h, election: {delay: {takes: 1min}}",
                                 fault_yaml("n-3", "crash", 3600, 6 * 3600) +
                                     fault_yaml("n-1", "disk", 7200, 3600) +
                                     fault_yaml("n-2", "disk", 7200, 3600));
  yaml.replace(yaml.find("{writes: 10/s}"), 14, "{reads: 5/s, writes: 10/s}");
  const ReplicationRunResult run = simulate_replica_run(yaml, 86'400);
  ASSERT_EQ(run.writes_per_loss.size(), 1U);
  EXPECT_NEAR(run.writes_per_loss[0], 36'000.0, 1e-6);
}

TEST(QuorumDurability, AttributesDowntimeToManualRecoveryRatherThanResync) {
  const ExactSolution exact = solve_exact(
      *compile(
          topology_from_yaml("nines: 1\n"
                             "components:\n"
                             "  users: {kind: client}\n"
                             "  n-[1..3]: {kind: node, failures: {disk: {mttf: 500h, mttr: 1h, "
                             "destroys_data: true}}}\n"
                             "groups: {g: {policy: quorum, members: n-*, recovery: 100h, "
                             "election: {delay: {takes: 1s}}}}\n"
                             "services: {s: {from: users, through: g, workload: {writes: "
                             "10/s}}}\n"),
          DistributionForm::memoryless),
      {});
  ASSERT_FALSE(exact.services[0].downtime_by_cut_set.empty());
  EXPECT_EQ(keys_of(exact.services[0].downtime_by_cut_set[0].causes),
            std::vector<std::string>{"g: recovery"});
}

TEST(QuorumDurability, MembersWithoutDataCannotElectALeader) {
  // Two of three disks are destroyed. The survivor has all writes but cannot win an election, so an
  // operator re-forms the group once two machines are up.
  const auto system = compile(topology_from_yaml(
      quorum_yaml(3, "recovery: 600s, election: {delay: {takes: 2s}}",
                  fault_yaml("n-1", "disk", 1000, 100) + fault_yaml("n-2", "disk", 1010, 300))));
  class SignalChangeRecorder final : public Observer {
   public:
    explicit SignalChangeRecorder(SignalId signal) : signal_(signal) {}
    void on_signal_change(const ObserverRunView& snapshot, SignalId signal, bool,
                          EventSourceId) override {
      if (signal == signal_) at_s.push_back(snapshot.time_s);
    }
    std::vector<double> at_s;

   private:
    SignalId signal_;
  } changes(system->services[0].available);
  Simulator simulator(*system->model, {}, {&changes});
  simulator.begin_run(0);
  simulator.advance(5000);
  simulator.end_run();
  // The service goes down (leader lost), up (election), down (majority lost), then up (recovery).
  ASSERT_EQ(changes.at_s.size(), 4U);
  EXPECT_DOUBLE_EQ(changes.at_s[0], 1000.0);
  EXPECT_DOUBLE_EQ(changes.at_s[1], 1002.0);
  EXPECT_DOUBLE_EQ(changes.at_s[2], 1010.0);
  EXPECT_DOUBLE_EQ(changes.at_s[3], 1100.0 + 600.0 + 2.0);
}

// ---- Closed forms and exact solutions ----------------------------------------------------------

/// Each of n replicas loses its data and is replaced, fully synced, at constant rates. After a
/// total loss the group is restored. This birth-death chain gives the mean time between losses
/// (Trivedi and Bobbio, "Reliability and Availability Engineering", 2017, section 10.2).
TEST(QuorumDurability, MeanTimeToDataLossMatchesABirthDeathChain) {
  const double failures_per_h = 1.0 / 1000.0;
  const double repairs_per_h = 1.0 / 10.0;
  for (const int n : {2, 3, 4}) {
    const std::string yaml = fmt::format(
        "nines: 1\n"
        "components:\n"
        "  users: {{kind: client}}\n"
        "  n-[1..{}]: {{kind: node, failures: {{disk: {{mttf: 1000h, mttr: 10h, destroys_data: "
        "true}}}}}}\n"
        "groups: {{g: {{policy: quorum, members: n-*, election: none, write_quorum: 1, "
        "read_quorum: 1, backup: {{every: 1d, restore: 0s}}}}}}\n"
        "services: {{s: {{from: users, through: g, workload: {{writes: 10/s}}}}}}\n",
        n);
    const ExactSolution exact =
        solve_exact(*compile(topology_from_yaml(yaml), DistributionForm::memoryless), {});
    // The machines are independent, and data is lost whenever the last one fails. So the loss
    // frequency is P(exactly one machine is up) times the failure rate.
    const double p_down = failures_per_h / (failures_per_h + repairs_per_h);
    const double losses_per_h = n * std::pow(p_down, n - 1) * (1.0 - p_down) * failures_per_h;
    EXPECT_NEAR(*exact.groups.at(0).data_losses_per_s * kHour_s / losses_per_h, 1.0, 1e-9) << n;
  }
}

TEST(QuorumDurability, SimulatedLostWritesMatchTheExactSolution) {
  for (const std::string group_keys :
       {"election: none, write_quorum: 1, read_quorum: 1, replication: {data: 100GB, resync: "
        "20MB/s}",
        "election: none", "recovery: 2h", "recovery: 2h, write_quorum: 1",
        "recovery: 2h, election: {delay: {takes: 1min}}, replication: {data: 1TB, resync: "
        "50MB/s}"}) {
    SCOPED_TRACE(group_keys);
    const Topology topology = topology_from_yaml(fmt::format(
        "nines: 1\n"
        "components:\n"
        "  users: {{kind: client}}\n"
        "  n-[1..3]: {{kind: node, failures: {{crash: {{mttf: 50h, mttr: 5h}}, disk: {{effect: "
        "silent, mttf: 200h, mttr: 10h, destroys_data: true}}}}}}\n"
        "groups: {{g: {{policy: quorum, members: n-*, {}, backup: {{every: 1d, restore: 2h}}}}}}\n"
        "services: {{s: {{from: users, through: g, workload: {{writes: "
        "1/s}}}}}}\n",
        group_keys));
    const auto system = compile(topology, DistributionForm::memoryless);
    const ExactSolution exact = solve_exact(*system, {});
    Campaign campaign = fixed_runs(5'500 * kHour_s, 300);
    campaign.confidence = 0.9999;
    const Estimates simulated = estimate(*system, campaign, run_campaign(*system, campaign));
    const Estimate& lost = simulated.groups[0].losses->lost_writes_per_year;
    const double exact_lost_per_year = *exact.groups.at(0).lost_writes_per_s * kYear_s;
    EXPECT_GT(lost.value, 0.0);
    EXPECT_LE(lost.low, exact_lost_per_year);
    EXPECT_GE(lost.high, exact_lost_per_year);
  }
}

// ---- Write accounting on random topologies -----------------------------------------------------

constexpr double kHorizon_s = 400 * kHour_s;
const auto kTopologyCount = quick_or_long<std::uint64_t>(250, 2000);

class QuorumTopologyGenerator {
 public:
  explicit QuorumTopologyGenerator(std::uint64_t seed) : random_(seed) {}
  int member_count = 0;
  std::vector<int> votes_by_member;
  int write_quorum = 0;
  int votes_for_majority = 0;
  bool elects_leader = false;

  std::string generate_yaml() {
    member_count = one_of({2, 3, 3, 3, 4, 5});
    elects_leader = chance(0.5);
    const bool has_witness = elects_leader && chance(0.3);
    votes_by_member.assign(static_cast<std::size_t>(member_count), 1);
    const bool weighted = chance(0.3);
    if (weighted) {
      for (int& member_votes : votes_by_member) member_votes = one_of({0, 1, 1, 2});
      votes_by_member[0] = one_of({1, 2});
    }
    const int total_votes = std::accumulate(votes_by_member.begin(), votes_by_member.end(), 0);
    votes_for_majority = (total_votes + (has_witness ? 1 : 0)) / 2 + 1;
    write_quorum =
        std::min(total_votes, elects_leader
                                  ? one_of({1, votes_for_majority, votes_for_majority, total_votes})
                                  : one_of({1, 2, votes_for_majority}));
    const bool networked = elects_leader && chance(0.4);
    std::string yaml_text = "nines: 1\n";
    const bool has_racks = chance(0.4);
    if (has_racks) {
      yaml_text +=
          "domains:\n  rack-[1..2]: {failures: {fire: {mttf: 300h, strike: {mode: disk, "
          "probability: 60 %}}}}\n";
    }
    yaml_text += "components:\n  users: {kind: client}\n";
    if (networked)
      yaml_text += "  r-[1..2]: {kind: router, failures: {f: {mttf: 120h, mttr: 2h}}}\n";
    if (has_witness) yaml_text += "  w: {kind: node, failures: {f: {mttf: 100h, mttr: 3h}}}\n";
    const int crash_mttf_h = one_of({20, 40, 100});
    const int mttr_h = one_of({1, 5, 20});
    const int disk_mttf_h = one_of({60, 150});
    for (int m = 1; m <= member_count; ++m) {
      yaml_text += fmt::format(
          "  n-{}: {{kind: node{}, failures: {{crash: {{mttf: {}h, mttr: {}h}}, disk: {{effect: "
          "silent, mttf: {}h, mttr: {}h, destroys_data: true}}}}}}\n",
          m, has_racks ? fmt::format(", domain: rack-{}", 1 + m % 2) : "", crash_mttf_h, mttr_h,
          disk_mttf_h, mttr_h);
    }
    if (networked) {
      yaml_text +=
          "links:\n  u-1: {between: [users, r-1]}\n  u-2: {between: [users, r-2]}\n"
          "  trunk: {between: [r-1, r-2], failures: {cut: {mttf: 80h, mttr: 2h}}}\n";
      for (int m = 1; m <= member_count; ++m) {
        yaml_text += fmt::format("  l-{}: {{between: [r-{}, n-{}]}}\n", m, 1 + (m + 1) % 2, m);
      }
      if (has_witness) yaml_text += "  l-w: {between: [r-1, w]}\n";
    }
    std::string group_keys = fmt::format("write_quorum: {}", write_quorum);
    if (!elects_leader) group_keys += ", election: none";
    if (has_witness) group_keys += ", witness: w";
    std::string vote_list;
    for (const int member_votes : votes_by_member)
      vote_list += (vote_list.empty() ? "" : ", ") + std::to_string(member_votes);
    if (weighted) group_keys += ", votes: [" + vote_list + "]";
    if (elects_leader)
      group_keys += chance(0.5) ? ", recovery: 5h" : ", recovery: exponential(mean=20h)";
    if (elects_leader && chance(0.5)) group_keys += ", election: {delay: {takes: 10min}}";
    const bool has_resync = chance(0.6);
    const bool has_catch_up = !elects_leader && !weighted && chance(0.4);
    if (has_resync || has_catch_up) {
      group_keys += fmt::format(
          ", replication: {{{}{}{}{}}}", has_resync ? "data: 100GB, resync: 20MB/s" : "",
          has_resync && has_catch_up ? ", " : "", has_catch_up ? "catch_up: 2h" : "",
          has_catch_up && chance(0.5) ? ", hint_window: 6h, repair: uniform(0h 60h)" : "");
    }
    has_backup = chance(0.4);
    if (has_backup) group_keys += ", backup: {every: 24h, restore: 2h}";
    return yaml_text + "groups: {g: {policy: quorum, members: n-*, " + group_keys +
           "}}\nservices: {s: {from: users, through: g, workload: {reads: 5/s, writes: 10/s}}}\n";
  }
  bool has_backup = false;

 private:
  int one_of(std::vector<int> values) {
    return values[std::uniform_int_distribution<std::size_t>(0, values.size() - 1)(random_)];
  }
  bool chance(double p) { return std::uniform_real_distribution<double>(0.0, 1.0)(random_) < p; }
  std::mt19937_64 random_;
};

/// Tracks which members hold each batch of writes, independently of the model's own accounting. It
/// uses only which members are up, which one is the leader, and which disks have failed.
class ReferenceWriteLedger final : public Observer {
 public:
  ReferenceWriteLedger(const System& system, const QuorumTopologyGenerator& topology)
      : system_(system), topology_(topology) {
    for (const CompiledGroup::Member& member : system.groups[0].members) {
      const std::string prefix = "g/" + member.name();
      for (std::size_t c = 0; c < system.model->variables.size(); ++c) {
        if (system.model->variables[c].name == prefix + "/whole")
          has_data_variable_indices_.push_back(c);
        if (system.model->variables[c].name == prefix + "/lacks")
          missing_writes_variable_indices_.push_back(c);
      }
      for (const CompiledFailureMode& mode : member.component->failure_modes) {
        if (mode.name == "disk") disk_failure_modes_.push_back(mode.id);
      }
    }
  }
  const Simulator* simulator = nullptr;
  double offered_writes = 0.0;
  double acknowledged_writes = 0.0;
  double rejected_writes = 0.0;
  double reported_lost_writes = 0.0;
  double lost_writes = 0.0;  ///< by the ledger's count; excludes total data losses
  std::uint64_t lost_batch_count = 0;
  std::uint64_t write_loss_event_count = 0;
  std::uint64_t total_data_loss_count = 0;
  std::uint64_t rolled_back_batches = 0;  ///< batches that a new leader did not have

  void on_run_begin(const ObserverRunView& snapshot) override {
    ++snapshot.control.instant_end_subscriber_count;
    in_sync_members_ = all_members();
    for (std::size_t m = 0; m < has_data_variable_indices_.size(); ++m)
      members_with_data_.insert(m);
  }
  void on_numeric_outputs_change(const ObserverRunView& snapshot, SignalFunctionId id,
                                 std::span<const double> numbers) override {
    for (const WriteSource& source : system_.groups[0].replication_measures->writes) {
      if (source.rate_source != id) continue;
      accumulate_writes(snapshot.time_s);
      acknowledged_per_s_ = numbers[source.served_rate_index];
      offered_per_s_ = numbers[source.served_rate_index - ServiceStateMetrics::kServedRateOffset];
      EXPECT_LE(acknowledged_per_s_, offered_per_s_);
    }
  }
  void on_reward(const ObserverRunView& snapshot, MeasureId measure, double amount) override {
    const CompiledGroup::ReplicationMeasures& measures = *system_.groups[0].replication_measures;
    if (measure == measures.data_losses) {
      accumulate_writes(snapshot.time_s);
      is_restoring_backup_ = true;
      ++total_data_loss_count;
      writes_by_batch_.clear();
    }
    if (measure != measures.lost_writes || is_restoring_backup_) return;
    reported_lost_writes += amount;
    write_loss_event_count += amount > 0 ? 1 : 0;
  }
  void on_instant_end(const ObserverRunView& snapshot) override {
    accumulate_writes(snapshot.time_s);
    const State& now = simulator->current_state();
    std::set<std::size_t> with_data;
    std::set<std::size_t> newly_destroyed;
    for (std::size_t m = 0; m < has_data_variable_indices_.size(); ++m) {
      if (now.variables[has_data_variable_indices_[m]] != 0) with_data.insert(m);
      if (now.mode_failed[index(disk_failure_modes_[m])] == 0) continue;
      EXPECT_EQ(now.variables[has_data_variable_indices_[m]], 0);
      if (members_with_data_.count(m) != 0) newly_destroyed.insert(m);
    }
    destroy_data_of(newly_destroyed);
    if (is_restoring_backup_ && !with_data.empty()) is_restoring_backup_ = false;
    // A member is in sync if it is running, has its data and can reach the leader (if any).
    in_sync_members_.clear();
    const CompiledGroup& group = system_.groups[0];
    std::set<std::size_t> running;
    bool resynced_without_leader = false;  // a member got its data back with no leader in reach
    for (const std::size_t m : with_data) {
      if (now.signal_values[index(group.members[m].component->usable)] == 0) continue;
      running.insert(m);
      if (topology_.elects_leader) {
        bool reaches_leader = false;
        for (std::size_t l : with_data) {
          const CompiledGroup::Member& leader = group.members[l];
          if (now.variables[index(leader.active)] == 0) continue;
          if (now.signal_values[index(leader.component->usable)] == 0) continue;
          reaches_leader = reaches_leader || l == m || can_reach(now, l, m);
        }
        resynced_without_leader =
            resynced_without_leader || (!reaches_leader && members_with_data_.count(m) == 0);
        if (!reaches_leader) continue;
      }
      in_sync_members_.insert(m);
    }
    members_with_data_ = with_data;
    std::set<std::size_t> caught_up = in_sync_members_;
    std::erase_if(caught_up, [&](std::size_t m) {
      return !missing_writes_variable_indices_.empty() &&
             now.variables[missing_writes_variable_indices_[m]];
    });
    sync_members(resynced_without_leader ? running : caught_up);
    if (topology_.elects_leader && topology_.write_quorum < topology_.votes_for_majority &&
        !in_sync_members_.empty())
      roll_back_writes_missing_on_leader();
    if (acknowledged_per_s_ > 0) {
      EXPECT_GE(votes_of(in_sync_members_), topology_.write_quorum)
          << "writes were acknowledged without a write quorum";
    }
  }
  void on_run_end(const ObserverRunView& snapshot) override { accumulate_writes(snapshot.time_s); }
  double partly_replicated_writes() const {
    double sum = 0.0;
    for (const auto& [batch, amount] : writes_by_batch_) sum += amount;
    return sum;
  }
  double fully_replicated_writes = 0.0;  ///< acknowledged writes that all members hold

 private:
  struct WriteBatch {
    std::set<std::size_t> storing_members;
    std::set<std::size_t> wiped_members;  ///< stored the batch until their disk was destroyed
    bool operator<(const WriteBatch& other) const {
      return std::tie(storing_members, wiped_members) <
             std::tie(other.storing_members, other.wiped_members);
    }
  };
  std::set<std::size_t> all_members() const {
    std::set<std::size_t> members;
    for (std::size_t m = 0; m < has_data_variable_indices_.size(); ++m) members.insert(m);
    return members;
  }
  int votes_of(const std::set<std::size_t>& members) const {
    int sum = 0;
    for (const std::size_t m : members) sum += topology_.votes_by_member[m];
    return sum;
  }
  bool can_reach(const State& now, std::size_t a, std::size_t b) const {
    if (!system_.groups[0].has_network) return true;
    const auto up = [&](const std::string& name) {
      for (const CompiledComponent& c : system_.components) {
        if (c.name == name) return now.signal_values[index(c.usable)] != 0;
      }
      return false;
    };
    const auto router = [](std::size_t m) { return m % 2 == 0 ? "r-1" : "r-2"; };
    return up(router(a)) && up(router(b)) && (a % 2 == b % 2 || up("trunk"));
  }
  void accumulate_writes(double t_s) {
    const double elapsed_s = t_s - last_update_s_;
    last_update_s_ = t_s;
    offered_writes += offered_per_s_ * elapsed_s;
    acknowledged_writes += acknowledged_per_s_ * elapsed_s;
    rejected_writes += (offered_per_s_ - acknowledged_per_s_) * elapsed_s;
    if (!(acknowledged_per_s_ * elapsed_s > 0)) return;
    if (in_sync_members_ == all_members()) {
      fully_replicated_writes += acknowledged_per_s_ * elapsed_s;
    } else {
      writes_by_batch_[{in_sync_members_, {}}] += acknowledged_per_s_ * elapsed_s;
    }
  }
  void destroy_data_of(const std::set<std::size_t>& newly_destroyed) {
    std::map<WriteBatch, double> updated;
    for (const auto& [old_batch, amount] : writes_by_batch_) {
      WriteBatch batch = old_batch;
      for (const std::size_t m : newly_destroyed) {
        if (batch.storing_members.erase(m) > 0) batch.wiped_members.insert(m);
      }
      if (!batch.storing_members.empty()) {
        updated[batch] += amount;
        continue;
      }
      lost_writes += amount;
      ++lost_batch_count;
      const int total_votes = votes_of(all_members());
      EXPECT_GE(votes_of(batch.wiped_members), topology_.write_quorum);
      if (2 * topology_.write_quorum > total_votes) {
        EXPECT_GE(votes_of(batch.wiped_members), total_votes - topology_.write_quorum + 1);
      }
    }
    writes_by_batch_ = std::move(updated);
  }
  /// Counts as lost every batch that neither the leader nor any of its followers holds.
  void roll_back_writes_missing_on_leader() {
    std::map<WriteBatch, double> updated;
    for (const auto& [batch, amount] : writes_by_batch_) {
      const bool any_holds_batch = std::any_of(
          in_sync_members_.begin(), in_sync_members_.end(),
          [&holders = batch.storing_members](std::size_t m) { return holders.count(m) != 0; });
      if (any_holds_batch) {
        updated[batch] += amount;
        continue;
      }
      lost_writes += amount;
      ++rolled_back_batches;
    }
    writes_by_batch_ = std::move(updated);
  }
  void sync_members(const std::set<std::size_t>& peers) {
    std::map<WriteBatch, double> updated;
    for (const auto& [old_batch, amount] : writes_by_batch_) {
      WriteBatch batch = old_batch;
      const bool any_holds_batch = std::any_of(peers.begin(), peers.end(), [&](std::size_t m) {
        return batch.storing_members.count(m) != 0;
      });
      if (any_holds_batch) batch.storing_members.insert(peers.begin(), peers.end());
      if (batch.storing_members == all_members()) {
        fully_replicated_writes += amount;
      } else {
        updated[batch] += amount;
      }
    }
    writes_by_batch_ = std::move(updated);
  }

  const System& system_;
  const QuorumTopologyGenerator& topology_;
  std::vector<std::size_t> has_data_variable_indices_;
  std::vector<std::size_t> missing_writes_variable_indices_;  ///< empty if members catch up at once
  std::vector<FailureModeId> disk_failure_modes_;
  std::map<WriteBatch, double> writes_by_batch_;
  std::set<std::size_t> in_sync_members_;
  std::set<std::size_t> members_with_data_;
  bool is_restoring_backup_ = false;
  double acknowledged_per_s_ = 0.0;
  double offered_per_s_ = 0.0;
  double last_update_s_ = 0.0;
};

TEST(GeneratedQuorums, WriteAccountingMatchesAnIndependentLedger) {
  double acknowledged_writes = 0.0;
  double lost_writes = 0.0;
  std::uint64_t lost_batch_count = 0;
  std::uint64_t write_loss_event_count = 0;
  std::uint64_t total_data_loss_count = 0;
  std::uint64_t rolled_back_batches = 0;
  for (std::uint64_t seed = 1; seed <= kTopologyCount; ++seed) {
    QuorumTopologyGenerator generated(seed);
    const std::string yaml = generated.generate_yaml();
    SCOPED_TRACE(fmt::format("seed {}\n{}", seed, yaml));
    const Topology topology = topology_from_yaml(yaml);
    const auto system = compile(topology);
    ReferenceWriteLedger ledger(*system, generated);
    EventRecorder events;
    Simulator simulator(*system->model, {seed}, {&ledger, &events}, &events);
    ledger.simulator = &simulator;
    simulator.begin_run(0);
    simulator.advance(kHorizon_s);
    double partly_replicated = 0.0;
    for (std::size_t f = 0; f < system->model->fluids.size(); ++f) {
      if (system->model->fluids[f].name.find("/only ") == std::string::npos) continue;
      partly_replicated +=
          level_at(simulator.current_state().fluids[f], system->model->fluids[f], kHorizon_s);
    }
    simulator.end_run();
    const double tolerance = 1e-9 * ledger.acknowledged_writes + 1e-6;
    EXPECT_NEAR(ledger.offered_writes, ledger.acknowledged_writes + ledger.rejected_writes,
                tolerance);
    EXPECT_NEAR(ledger.reported_lost_writes, ledger.lost_writes, tolerance);
    EXPECT_NEAR(partly_replicated, ledger.partly_replicated_writes(), tolerance);
    if (ledger.total_data_loss_count == 0) {
      EXPECT_NEAR(ledger.acknowledged_writes,
                  ledger.fully_replicated_writes + partly_replicated + ledger.reported_lost_writes,
                  tolerance);
    }
    acknowledged_writes += ledger.acknowledged_writes;
    lost_writes += ledger.lost_writes;
    lost_batch_count += ledger.lost_batch_count;
    write_loss_event_count += ledger.write_loss_event_count;
    total_data_loss_count += ledger.total_data_loss_count;
    rolled_back_batches += ledger.rolled_back_batches;

    EventRecorder reference_events;
    ReferenceSimulator reference(*system->model, seed, StartCondition::all_components_new,
                                 {&reference_events}, &reference_events);
    reference.run(0, kHorizon_s);
    EXPECT_TRUE(events.trace == reference_events.trace) << "the simulators differ";
    if (HasFailure()) break;
  }
  fmt::print(
      "{} topologies of seeds 1 to {}: {:.0f} writes acknowledged, {:.0f} in {} lots lost in {} "
      "losses, {} times all data; {} lots rolled back\n",
      kTopologyCount, kTopologyCount, acknowledged_writes, lost_writes, lost_batch_count,
      write_loss_event_count, total_data_loss_count, rolled_back_batches);
  EXPECT_GT(100 * rolled_back_batches, kTopologyCount);
  EXPECT_GT(10 * write_loss_event_count, kTopologyCount);
}

}  // namespace
}  // namespace nines::test::quorum_data_test
