// Tests on generated replicated groups that each acknowledged write survives or is counted as lost.
#include <fmt/format.h>

#include "engine/run/fluids.hpp"
#include "engine/run/simulator.hpp"
#include "models/measures/tallies.hpp"
#include "models/mechanisms/replication/replication.hpp"
#include "tests/engine/run/reference_simulator.hpp"
#include "tests/models/event_recorder.hpp"
#include "tests/models/generated/replication_generator.hpp"
#include "tests/support/support.hpp"
#include "tests/support/test_size.hpp"

namespace nines::test::replication_invariants_test {
namespace {

constexpr double kHorizon_s = 200 * kHour_s;
const auto kTopologyCount = quick_or_long<std::uint64_t>(300, 2000);

/// Counts a group's writes from served rates and reported losses, and checks backlogs against them.
class WriteConservationChecker final : public Observer {
 public:
  explicit WriteConservationChecker(const System& system) : system_(system), model_(*system.model) {
    for (std::size_t f = 0; f < model_.fluids.size(); ++f) {
      if (model_.fluids[f].name.ends_with("/behind")) backlog_fluids_.push_back(f);
      if (model_.fluids[f].name.ends_with("/doomed")) former_primary_writes_fluid_index_ = f;
    }
    const auto find_variable = [&](const std::string& name) {
      for (std::size_t c = 0; c < model_.variables.size(); ++c) {
        if (model_.variables[c].name == name) return c;
      }
      ADD_FAILURE() << name;
      return std::size_t{0};
    };
    primary_index_variable_ = find_variable("db/head");
    former_primary_active_variable_ = find_variable("db/old acts");
    for (const CompiledGroup::Member& member : system.groups[0].members) {
      sync_state_variables_.push_back(find_variable("db/" + member.name() + "/standing"));
      has_data_variables_.push_back(find_variable("db/" + member.name() + "/whole"));
    }
  }
  const Simulator* simulator = nullptr;
  bool promotes_standby = true;
  double acknowledged_writes = 0.0;
  double lost_writes = 0.0;
  double counted_beyond_run = 0.0;  ///< by permanent losses
  double rejected_writes = 0.0;
  double offered_writes = 0.0;
  std::uint64_t loss_events = 0;
  std::uint64_t backlog_check_count = 0;  ///< checks of a disconnected replica's backlog growth

  void on_run_begin(const ObserverRunView& snapshot) override {
    ++snapshot.control.instant_end_subscriber_count;
    acknowledged_writes = lost_writes = rejected_writes = offered_writes = last_update_s_ = 0.0;
    served_per_s_ = former_primary_writes_per_s_ = offered_per_s_ = 0.0;
    counted_beyond_run = 0.0;
    previous_snapshot_.clear();
    former_primary_active_ = false;
  }
  void on_numeric_outputs_change(const ObserverRunView& snapshot, SignalFunctionId id,
                                 std::span<const double> numbers) override {
    for (const WriteSource& source : system_.groups[0].replication_measures->writes) {
      if (source.rate_source != id) continue;
      integrate_until(snapshot.time_s);
      served_per_s_ = numbers[source.served_rate_index];
      former_primary_writes_per_s_ = numbers[*source.former_primary_rate_index];
      offered_per_s_ = numbers[source.served_rate_index - ServiceStateMetrics::kServedRateOffset];
      EXPECT_LE(served_per_s_, offered_per_s_ * (1.0 + 1e-12));
      EXPECT_LE(former_primary_writes_per_s_, served_per_s_ * (1.0 + 1e-12));
    }
  }
  void on_reward(const ObserverRunView& snapshot, MeasureId measure, double amount) override {
    if (measure != system_.groups[0].replication_measures->lost_writes) return;
    integrate_until(snapshot.time_s);
    EXPECT_GE(amount, 0.0);
    // A permanent loss takes all that is left, whatever it counts.
    const bool is_permanent = amount == system_.groups[0].writes_of_lifetime();
    const double taken = is_permanent ? acknowledged_writes - lost_writes : amount;
    lost_writes += taken;
    counted_beyond_run += amount - taken;
    loss_events += amount > 0 ? 1 : 0;
    EXPECT_LE(lost_writes, acknowledged_writes + tolerance())
        << "more writes were lost than acknowledged";
  }
  void on_instant_end(const ObserverRunView& snapshot) override {
    integrate_until(snapshot.time_s);
    check_invariants(snapshot.time_s);
  }
  void on_run_end(const ObserverRunView& snapshot) override { integrate_until(snapshot.time_s); }
  double former_primary_writes() const {
    return fluid_level(former_primary_writes_fluid_index_, simulator->current_state().now_s);
  }

 private:
  struct BacklogSnapshot {
    double t_s;
    int primary;
    bool primary_alive;
    std::vector<int> sync_states;
    std::vector<double> backlogs;
    double primary_writes;  ///< total writes acknowledged by primaries up to `t_s`
  };
  double primary_writes_per_s() const {
    if (!former_primary_active_) return served_per_s_;
    if (promotes_standby) return served_per_s_ - former_primary_writes_per_s_;
    return primary_active_ ? (primary_superseded_ ? former_primary_writes_per_s_
                                                  : served_per_s_ - former_primary_writes_per_s_)
                           : 0.0;
  }
  double tolerance() const { return 1e-9 * acknowledged_writes + 1e-6; }
  double fluid_level(std::size_t fluid, double t_s) const {
    return level_at(simulator->current_state().fluids[fluid], model_.fluids[fluid], t_s);
  }
  void integrate_until(double t_s) {
    acknowledged_writes += served_per_s_ * (t_s - last_update_s_);
    // A primary that has lost its role still counts as the primary until a replica is promoted.
    primary_writes_ += primary_writes_per_s() * (t_s - last_update_s_);
    rejected_writes += (offered_per_s_ - served_per_s_) * (t_s - last_update_s_);
    offered_writes += offered_per_s_ * (t_s - last_update_s_);
    last_update_s_ = t_s;
  }
  void check_invariants(double t_s) {
    const State& now = simulator->current_state();
    BacklogSnapshot sample{
        t_s, now.variables[primary_index_variable_], false, {}, {}, primary_writes_};
    // No replica's backlog may exceed the surviving writes: acknowledged - lost - split-brain.
    const double surviving =
        acknowledged_writes - lost_writes - fluid_level(former_primary_writes_fluid_index_, t_s);
    EXPECT_GE(surviving, -tolerance());
    for (std::size_t m = 0; m < backlog_fluids_.size(); ++m) {
      sample.sync_states.push_back(now.variables[sync_state_variables_[m]]);
      sample.backlogs.push_back(fluid_level(backlog_fluids_[m], t_s));
      EXPECT_GE(sample.backlogs[m], 0.0);
      EXPECT_LE(sample.backlogs[m], surviving + tolerance()) << m;
    }
    EXPECT_NEAR(sample.backlogs[static_cast<std::size_t>(sample.primary)], 0.0, tolerance());
    // A disconnected replica's backlog grows by exactly the writes that the primary acknowledges.
    if (!previous_snapshot_.empty() && previous_snapshot_.back().primary == sample.primary &&
        loss_events == previous_loss_events_) {
      const BacklogSnapshot& previous = previous_snapshot_.back();
      for (std::size_t m = 0; m < backlog_fluids_.size(); ++m) {
        const bool stayed_disconnected =
            previous.sync_states[m] == ReplicationConfig::kDisconnected &&
            sample.sync_states[m] == ReplicationConfig::kDisconnected;
        if (!stayed_disconnected || static_cast<int>(m) == sample.primary) continue;
        EXPECT_NEAR(sample.backlogs[m] - previous.backlogs[m],
                    sample.primary_writes - previous.primary_writes, tolerance())
            << m;
        ++backlog_check_count;
      }
    }
    previous_loss_events_ = loss_events;
    former_primary_active_ = now.variables[former_primary_active_variable_] != 0;
    const CompiledGroup::Member& primary =
        system_.groups[0].members[static_cast<std::size_t>(sample.primary)];
    primary_active_ = now.variables[index(primary.active)] != 0;
    primary_superseded_ = now.variables[index(primary.superseded)] != 0;
    // A primary that accepts writes must have its data.
    if (primary_writes_per_s() > 0) {
      EXPECT_EQ(now.variables[has_data_variables_[static_cast<std::size_t>(sample.primary)]], 1);
    }
    previous_snapshot_.assign(1, sample);
  }

  const System& system_;
  const Model& model_;
  std::vector<std::size_t> backlog_fluids_, sync_state_variables_, has_data_variables_;
  std::size_t former_primary_writes_fluid_index_ = 0;
  std::size_t primary_index_variable_ = 0;
  std::size_t former_primary_active_variable_ = 0;
  bool former_primary_active_ = false;
  bool primary_active_ = true;
  bool primary_superseded_ = false;
  std::vector<BacklogSnapshot> previous_snapshot_;
  std::uint64_t previous_loss_events_ = 0;
  double served_per_s_ = 0.0;
  double former_primary_writes_per_s_ = 0.0;
  double primary_writes_ = 0.0;
  double offered_per_s_ = 0.0;
  double last_update_s_ = 0.0;
};

TEST(GeneratedReplication, AccountsForEveryWrite) {
  double acknowledged = 0.0;
  double lost = 0.0;
  std::uint64_t loss_events = 0;
  std::uint64_t backlog_checks = 0;
  int strict_count = 0;
  int cascading_streams = 0;
  std::uint64_t valid_count = 0;
  std::uint64_t seed = 0;
  while (valid_count < kTopologyCount) {
    ++seed;
    ReplicatedTopologyGenerator generated(seed);
    const std::string text = generated.generate_yaml();
    SCOPED_TRACE(fmt::format("seed {}\n{}", seed, text));
    // Skip topologies that are rejected because a key has no effect in any stream's mode.
    const LoadResult loaded = load_topology("generated.yaml", text, "");
    if (!loaded.topology) continue;
    ++valid_count;
    const auto system = compile(*loaded.topology);
    WriteConservationChecker ledger(*system);
    GroupAndSessionObserver tally(*system->model, system->groups, system->services, {});
    OutageObserver outages(*system->model, system->services, {});
    EventRecorder actual;
    Simulator simulator(*system->model, {seed}, {&ledger, &tally, &outages, &actual}, &actual);
    ledger.simulator = &simulator;
    ledger.promotes_standby = generated.promotes_standby;
    simulator.begin_run(0);
    outages.start_counting(simulator.snapshot(), 0);
    tally.start_counting(simulator.snapshot(), 0);
    simulator.advance(kHorizon_s);
    const double doomed = ledger.former_primary_writes();
    RunsSummary summary;
    summary.groups.resize(system->groups.size());
    summary.services.resize(system->services.size());
    outages.stop_counting(simulator.snapshot());
    tally.count_doomed_writes(simulator.snapshot());
    tally.stop_counting(simulator.snapshot(), summary);
    simulator.end_run();

    EXPECT_NEAR(ledger.offered_writes, ledger.acknowledged_writes + ledger.rejected_writes,
                1e-9 * ledger.offered_writes);
    const auto outage_summary = outages.take_summary();
    EXPECT_NEAR(outage_summary->services[2].failed_requests.x, ledger.rejected_writes,
                1e-6 * ledger.offered_writes);
    // The summary's lost writes are the reported losses plus writes held only by a former primary.
    const double lost_writes = summary.groups[0].lost_writes.x - ledger.counted_beyond_run;
    EXPECT_NEAR(lost_writes, ledger.lost_writes + (generated.promotes_standby ? doomed : 0.0),
                1e-9 * ledger.acknowledged_writes + 1e-6);
    EXPECT_LE(lost_writes, ledger.acknowledged_writes * (1.0 + 1e-9) + 1e-6);
    if (generated.strictly_synchronous) {
      EXPECT_EQ(ledger.lost_writes, 0.0) << "strictly synchronous replication lost writes";
      ++strict_count;
    }
    cascading_streams += generated.cascading_stream_count;
    acknowledged += ledger.acknowledged_writes;
    lost += ledger.lost_writes;
    loss_events += ledger.loss_events;
    backlog_checks += ledger.backlog_check_count;

    EventRecorder expected;
    ReferenceSimulator reference(*system->model, seed, StartCondition::all_components_new,
                                 {&expected}, &expected);
    reference.run(0, kHorizon_s);
    EXPECT_TRUE(actual.trace == expected.trace) << "the simulators differ";
    if (HasFailure()) break;
  }
  fmt::print(
      "{} topologies of seeds 1 to {}: {:.0f} writes acknowledged, {:.0f} lost in {} losses; {} of "
      "the "
      "topologies strictly synchronous; {} stretches of backlog followed, {} streams from copies\n",
      valid_count, seed, acknowledged, lost, loss_events, strict_count, backlog_checks,
      cascading_streams);
  EXPECT_GT(static_cast<std::uint64_t>(20 * cascading_streams), kTopologyCount);
  EXPECT_LT(seed, kTopologyCount * 5 / 4);
  EXPECT_GT(loss_events, 2 * kTopologyCount);
  EXPECT_GT(static_cast<std::uint64_t>(40 * strict_count), kTopologyCount);
}

}  // namespace
}  // namespace nines::test::replication_invariants_test
