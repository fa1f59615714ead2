// Records the event trace of a run, so that tests can compare two simulators.
#pragma once

#include <cstdint>
#include <tuple>
#include <vector>

#include "engine/statistics/observer.hpp"

namespace nines::test {

/// Records, in order, events as (time, source, -1) and measured amounts as (time, id, amount).
class EventRecorder final : public EventObserver, public Observer {
 public:
  std::vector<std::tuple<double, std::uint32_t, double>> trace;
  void on_event(double t_s, EventSourceId slot, const StateView&) override {
    trace.emplace_back(t_s, static_cast<std::uint32_t>(slot), -1.0);
  }
  void on_reward(const ObserverRunView& snapshot, MeasureId measure, double amount) override {
    trace.emplace_back(snapshot.time_s, static_cast<std::uint32_t>(measure), amount);
  }
};

}  // namespace nines::test
