// Compares `EventQueue` with a `std::set` for various sizes and event times.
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

class EventQueueOrder : public testing::TestWithParam<std::tuple<std::size_t, double>> {};

TEST_P(EventQueueOrder, MatchesASortedSet) {
  const auto [source_count, spread] = GetParam();
  const double event_time_spread_s = spread;  // a lambda cannot capture a structured binding
  constexpr double kNever = std::numeric_limits<double>::infinity();
  EventQueue queue(source_count);
  std::set<std::pair<double, std::uint32_t>> reference_queue;
  std::vector<double> time_by_source(source_count, kNever);
  HashRng rng{source_count};
  double now = 0.0;
  const auto update_reference = [&](std::uint32_t source, double time) {
    reference_queue.erase({time_by_source[source], source});
    time_by_source[source] = time;
    if (time < kNever) reference_queue.insert({time, source});
  };
  const auto random_time = [&] {
    const double kind = rng.uniform();
    if (kind < 0.1) return kNever;
    if (kind < 0.2) return now;         // the current instant
    if (kind < 0.3) return now + 10.0;  // many simultaneous events
    if (kind < 0.4) return now + event_time_spread_s * 1e4 * rng.uniform();  // the far future
    return now + event_time_spread_s * rng.uniform();
  };
  for (int round = 0; round < 3; ++round) {
    reference_queue.clear();
    now = 0.0;
    for (std::uint32_t s = 0; s < source_count; ++s) {
      time_by_source[s] = kNever;
      update_reference(s, random_time());
    }
    queue.schedule_all([&](std::size_t source) { return time_by_source[source]; });
    for (int step = 0; step < 20'000; ++step) {
      queue.settle();
      const double expected = reference_queue.empty() ? kNever : reference_queue.begin()->first;
      ASSERT_EQ(queue.next_time_s(), expected) << "step " << step;
      if (expected < kNever) {
        ASSERT_EQ(index(queue.next_source()), reference_queue.begin()->second) << "step " << step;
        now = expected;
      }
      const double time = random_time();
      const bool move_earliest = rng.uniform() < 0.7 && expected < kNever;
      const auto source = move_earliest ? reference_queue.begin()->second
                                        : static_cast<std::uint32_t>(rng.next() % source_count);
      rng.uniform() < 0.5 ? queue.schedule(EventSourceId(source), time)
                          : queue.schedule_lazily(EventSourceId(source), time);
      update_reference(source, time);
    }
  }
}

INSTANTIATE_TEST_SUITE_P(Grid, EventQueueOrder,
                         testing::Combine(testing::Values(1, 3, 64, 65, 200, 3000),
                                          testing::Values(1e-3, 100.0, 1e8)));

}  // namespace
}  // namespace nines::event_queue_test
