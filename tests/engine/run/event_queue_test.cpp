// Compares `EventQueue` with a `std::set` for various sizes, bucket widths and event times.
#include <limits>
#include <set>

#include <gtest/gtest.h>

#include "engine/base/hash.hpp"
#include "engine/run/event_queue.hpp"

namespace nines::event_queue_test {
namespace {

struct HashRng {
  std::uint64_t state;
  std::uint64_t next() { return state = hash_mix(state); }
  double uniform() { return static_cast<double>(next() >> 11) * 0x1p-53; }
};

class EventQueueOrder : public testing::TestWithParam<std::tuple<std::size_t, double, double>> {};

TEST_P(EventQueueOrder, MatchesASortedSet) {
  const auto [slots, gap_s, spread] = GetParam();
  const double spread_s = spread;  // a lambda cannot capture a structured binding
  constexpr double kNever = std::numeric_limits<double>::infinity();
  EventQueue queue(slots, gap_s, 1e4);
  std::set<std::pair<double, std::uint32_t>> reference;
  std::vector<double> times(slots, kNever);
  HashRng rng{slots};
  double now = 0.0;
  const auto update_reference = [&](std::uint32_t slot, double time) {
    reference.erase({times[slot], slot});
    times[slot] = time;
    if (time < kNever) reference.insert({time, slot});
  };
  const auto random_time = [&] {
    const double kind = rng.uniform();
    if (kind < 0.1) return kNever;
    if (kind < 0.2) return now;                                   // the current instant
    if (kind < 0.3) return now + 10.0;                            // many simultaneous events
    if (kind < 0.4) return now + spread_s * 1e4 * rng.uniform();  // the far future
    return now + spread_s * rng.uniform();
  };
  for (int round = 0; round < 3; ++round) {
    queue.clear();
    reference.clear();
    now = 0.0;
    for (std::uint32_t s = 0; s < slots; ++s) {
      times[s] = kNever;
      const double time = random_time();
      queue.schedule_new(SlotId(s), time);
      update_reference(s, time);
    }
    for (int step = 0; step < 20'000; ++step) {
      const double expected = reference.empty() ? kNever : reference.begin()->first;
      ASSERT_EQ(queue.next_time_s(), expected) << "step " << step;
      if (expected < kNever) {
        ASSERT_EQ(index(queue.next_slot()), reference.begin()->second) << "step " << step;
        now = expected;
      }
      const double time = random_time();
      const bool move_earliest = rng.uniform() < 0.7 && expected < kNever;
      const auto slot = move_earliest ? reference.begin()->second
                                      : static_cast<std::uint32_t>(rng.next() % slots);
      move_earliest ? queue.reschedule_next(time) : queue.schedule(SlotId(slot), time);
      update_reference(slot, time);
    }
  }
}

INSTANTIATE_TEST_SUITE_P(Grid, EventQueueOrder,
                         testing::Combine(testing::Values(1, 3, 48, 49, 200, 3000),
                                          testing::Values(1e-9, 1.0, 1e9),
                                          testing::Values(1e-3, 100.0, 1e8)));

}  // namespace
}  // namespace nines::event_queue_test
