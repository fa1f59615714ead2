// Tests that leaving guarded gates out of the propagation of signals changes no run.
#include <cstddef>
#include <memory>
#include <string>
#include <vector>

#include "engine/contract/guarded_gate.hpp"
#include "tests/engine/contract/contract_fixtures.hpp"

namespace nines::contract_test {
namespace {

struct MovingGuests {
  std::shared_ptr<const Model> model;
  std::vector<SignalId> on_usable_host;  ///< one gate for each guest and host
};

/// Each guest picks one of three hosts, or none, whenever it fails or is repaired.
MovingGuests make_moving_guests() {
  ModelBuilder b;
  const auto add_component = [&](const std::string& name) {
    return b.up_signal(b.add_component(name, {{"f", exponential(40), exponential(20)}}));
  };
  const std::vector<SignalId> hosts{add_component("a"), add_component("b"), add_component("c")};
  MovingGuests guests;
  for (std::size_t g = 0; g < kMinReadersToGuard; ++g) {
    const std::string name = "guest" + std::to_string(g);
    const VariableId host = b.add_variable({name + "/host", 0, 3, static_cast<int>(g % 4)});
    std::vector<SignalId> ways;
    for (std::size_t h = 0; h < hosts.size(); ++h) {
      ways.push_back(b.all_of(name, {b.equals_signal(host, static_cast<int>(h) + 1), hosts[h]}));
      guests.on_usable_host.push_back(ways.back());
    }
    b.mark_observed(b.any_of(name + "/runs", ways));
    const SignalId up = add_component(name);
    b.add_reaction(name + "#move", make_reaction([=](ReactionContext& context, WakeReason) {
                     const double weights[] = {1.0, 1.0, 1.0, 1.0};
                     context.set(host, static_cast<int>(context.choose(weights)));
                   }),
                   {{up}, {}});
  }
  guests.model = b.build();
  return guests;
}

TEST(GuardedGates, ChangeNoRun) {
  const MovingGuests guests = make_moving_guests();
  ASSERT_TRUE(is_guarded(*guests.model, guests.model->gates.front()));
  EXPECT_GT(run_both_simulators(*guests.model, 2000).outputs.signal_changes.size(), 1000u);
}

TEST(GuardedGates, StayRightInLaterRunsAndInLoadedAndForkedStates) {
  const MovingGuests guests = make_moving_guests();
  const Model& model = *guests.model;
  Simulator trunk(model, {1});
  Simulator loaded(model, {1});
  Simulator forked(model, {1});
  for (std::uint32_t run = 0; run < 3; ++run) {
    trunk.begin_run(run);
    for (int t = 30; t < 600; t += 30) {
      loaded.load(trunk.current_state());
      forked.fork_from(trunk, 1);
      for (Simulator* simulator : {&trunk, &loaded, &forked}) {
        simulator->advance(t);
        for (const SignalId gate : guests.on_usable_host) {
          const auto& inputs = model.gates[model.signals[index(gate)].producer_index].inputs;
          const int sum =
              int{simulator->value(inputs[0].signal)} + int{simulator->value(inputs[1].signal)};
          ASSERT_EQ(simulator->value(gate), sum == 2) << run << " " << t;
          ASSERT_EQ(simulator->gate_sum(gate), sum) << run << " " << t;
        }
      }
    }
  }
}

}  // namespace
}  // namespace nines::contract_test
