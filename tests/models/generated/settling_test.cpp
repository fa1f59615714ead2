// Tests that every reaction settles: waking it again, when nothing has changed, changes nothing.
// Otherwise an unrelated event would decide when its remaining work gets done.
#include <cmath>

#include "engine/run/fluids.hpp"
#include "tests/engine/run/reference_simulator.hpp"
#include "tests/models/generated/failover_generator.hpp"
#include "tests/models/generated/properties.hpp"
#include "tests/models/generated/replication_generator.hpp"
#include "tests/support/files.hpp"
#include "tests/support/paths.hpp"

namespace nines::test::settling_test {
namespace {

bool is_near(double a, double b) { return a == b || std::abs(a - b) <= 1e-9 * (1.0 + std::abs(a)); }

/// Returns the name of something that differs between two states at one instant, or "".
std::string first_difference(const Model& model, const State& a, const State& b) {
  for (std::size_t v = 0; v < a.variables.size(); ++v) {
    if (a.variables[v] != b.variables[v]) return model.variables[v].name;
  }
  for (std::uint32_t e = 0; e < a.scheduled_events.size(); ++e) {
    if (a.scheduled_events[e].distribution != b.scheduled_events[e].distribution ||
        !is_near(fire_time_s(a.scheduled_events[e], a.clock_speeds[e]),
                 fire_time_s(b.scheduled_events[e], b.clock_speeds[e])))
      return model.event_source_name(EventSourceId(e));
  }
  for (std::size_t f = 0; f < a.fluids.size(); ++f) {
    if (!is_near(a.fluids[f].inflow_per_s(), b.fluids[f].inflow_per_s()) ||
        !is_near(level_at(a.fluids[f], model.fluids[f], a.now_s),
                 level_at(b.fluids[f], model.fluids[f], a.now_s)))
      return model.fluids[f].name;
  }
  return a.aging_speeds == b.aging_speeds ? "" : "an ageing speed";
}

/// Wakes every reaction after every instant of a run.
class SettlingChecker final : public Observer {
 public:
  explicit SettlingChecker(const Model& model)
      : model_(model), simulator_(model, 1, StartCondition::all_components_new, {this}) {}

  /// Returns the first change that a needless call makes, or "".
  std::string find_violation() {
    simulator_.run(0, 20 * kYear_s);
    return violation_;
  }

  void on_run_begin(const ObserverRunView& view) override {
    ++view.control.instant_end_subscriber_count;
  }
  void on_reward(const ObserverRunView&, MeasureId measure, double amount) override {
    if (amount != 0) rewarded_ = model_.measure_names[index(measure)];
  }
  void on_instant_end(const ObserverRunView& view) override {
    const State before = simulator_.current_state();
    for (std::uint32_t r = 0; r < model_.reactions.size() && violation_.empty(); ++r) {
      rewarded_.clear();
      // The exact solver also wakes reactions for numbers that have not changed.
      simulator_.wake_again(ReactionId(r), {WakeReason::Kind::signal_function, 0});
      const std::string changed =
          first_difference(model_, before, simulator_.current_state()) + rewarded_;
      if (!changed.empty()) {
        violation_ =
            fmt::format("{} changes '{}' at {} s", model_.reactions[r].name, changed, view.time_s);
      }
    }
    if (!violation_.empty() || --instants_left_ == 0) view.control.stop_requested = true;
  }

 private:
  const Model& model_;
  ReferenceSimulator simulator_;
  int instants_left_ = 400;
  std::string rewarded_;
  std::string violation_;
};

std::string find_unsettled_reaction(const Topology& topology) {
  return SettlingChecker(*compile(topology)->model).find_violation();
}

TEST(Reactions, SLOW_SettleInGeneratedTopologies) { check_property(find_unsettled_reaction); }

TEST(Reactions, SettleInGeneratedFailoversAndReplication) {
  for (std::uint64_t seed = 1; seed <= quick_or_long(60U, 1500U); ++seed) {
    for (const std::string& text : {FailoverTopologyGenerator(seed).generate_yaml(),
                                    ReplicatedTopologyGenerator(seed).generate_yaml(),
                                    generate_backed_up_quorum_yaml(seed)}) {
      const LoadResult loaded = load_topology("generated.yaml", text, "");
      if (!loaded.topology) continue;  // the generators also combine keys that exclude each other
      EXPECT_EQ(find_unsettled_reaction(*loaded.topology), "") << text;
    }
  }
}

/// These topologies have the keys that the generators do not reach.
TEST(Reactions, SettleInTheTopologiesOfTheSnapshots) {
  const std::string all = file_contents(source_path("tests/snapshots/written.yaml"));
  for (std::size_t begin = all.find("\n--- "); begin != std::string::npos;) {
    const std::size_t end = all.find("\n--- ", begin + 1);
    const std::string text = all.substr(begin, end - begin);
    EXPECT_EQ(find_unsettled_reaction(topology_from_yaml(text)), "") << text;
    begin = end;
  }
}

}  // namespace
}  // namespace nines::test::settling_test
