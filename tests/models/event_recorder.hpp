// Records the event trace of a run, so that tests can compare two simulators.
#pragma once

#include <cstdint>
#include <tuple>
#include <vector>

#include "engine/statistics/observer.hpp"

namespace nines::test {

/// Records, in order, each event as (time, slot, -1) and each reward as (time, measure, amount).
class EventRecorder final : public EventObserver, public Observer {
 public:
  std::vector<std::tuple<double, std::uint32_t, double>> lines;
  void on_event(double t_s, SlotId slot, const StateView&) override {
    lines.emplace_back(t_s, static_cast<std::uint32_t>(slot), -1.0);
  }
  void on_reward(const Snapshot& snapshot, MeasureId measure, double amount) override {
    lines.emplace_back(snapshot.time_s, static_cast<std::uint32_t>(measure), amount);
  }
};

}  // namespace nines::test
