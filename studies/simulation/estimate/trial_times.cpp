#include "studies/simulation/estimate/trial_times.hpp"

#include <algorithm>
#include <cmath>
#include <deque>
#include <map>

#include "models/measures/failed_share.hpp"
#include "studies/simulation/estimate/failure_trial.hpp"

namespace nines {
namespace {

// One member is a large share of a small group only.
constexpr std::size_t kSmallestSizesTried = 3;

/// A period in which no load changes, with the state at its end.
struct LoadStep {
  double start_s = 0.0;
  double end_s = 0.0;
  std::vector<double> offered_per_s = {};  ///< by service, then of all together
  std::vector<bool> is_served = {};        ///< likewise
  std::ptrdiff_t scaled_members = 0;
};

LoadStep describe_step(const System& system, const Simulator& run, double start_s, double end_s) {
  LoadStep step{start_s, end_s};
  double total_per_s = 0.0;
  for (const CompiledService& service : system.services) {
    if (service.parent_service_index) continue;
    step.offered_per_s.push_back(
        service.has_load ? run.numeric_output(service.metrics_source, service.metrics_offset) : 0);
    step.is_served.push_back(start_s < kLoadProfileWeek_s || !is_impaired(service, run));
    total_per_s += step.offered_per_s.back();
  }
  step.offered_per_s.push_back(total_per_s);
  step.is_served.push_back(std::ranges::count(step.is_served, false) == 0);
  step.scaled_members = std::ranges::count_if(system.components, [&](const CompiledComponent& c) {
    return c.is_provisioned != kNone<SignalId> && run.value(c.is_provisioned);
  });
  return step;
}

/// The highest lasting loads of the first week, or of one year.
class Peaks {
 public:
  /// `recent` are the steps of the last `kLastingOutage_s`, of which the lowest has lasted so long.
  void add(const std::deque<LoadStep>& recent) {
    const std::size_t count = recent.back().offered_per_s.size();
    for (std::size_t s = 0; s < count; ++s) {
      const LoadStep& step = *std::ranges::min_element(
          recent, {}, [&](const LoadStep& other) { return other.offered_per_s[s]; });
      serves_all_load_ = serves_all_load_ && step.is_served[s];
      if (!step.is_served[s]) continue;
      const auto raise = [&](Peak& peak) {
        // Guests and data grow without any load, so a later week wins a tie.
        const bool wins_tie = step.start_s > peak.time_s + kLoadProfileWeek_s;
        if (step.offered_per_s[s] > peak.per_s || (step.offered_per_s[s] == peak.per_s && wins_tie))
          peak = {step.offered_per_s[s], step.start_s};
      };
      raise(by_service_[s]);
      if (s + 1 == count) raise(by_size_[step.scaled_members]);
    }
  }

  TrialTimes times() const {
    std::set<double> times;
    for (const auto& [service, peak] : by_service_) times.insert(peak.time_s);
    auto size = by_size_.begin();
    for (std::size_t i = 0; i < kSmallestSizesTried && size != by_size_.end(); ++i, ++size)
      times.insert(size->second.time_s);
    return {std::move(times), serves_all_load_};
  }

 private:
  struct Peak {
    double per_s = -1.0;
    double time_s = 0.0;
  };
  std::map<std::size_t, Peak> by_service_;
  std::map<std::ptrdiff_t, Peak> by_size_;
  bool serves_all_load_ = true;
};

}  // namespace

std::vector<TrialTimes> trial_times_by_year(const System& system, double end_s) {
  const Model& model = *system.model;
  const std::vector<EventSourceId> changes = load_change_events(model);
  if (changes.empty()) return {TrialTimes{}};
  DeterministicDrawHook draws(model);
  Simulator run(model, kWithoutFailures);
  begin_healthy_run(model, draws, run);
  const State& state = run.current_state();
  std::vector<Peaks> peaks(1);
  std::deque<LoadStep> recent;
  // A year ends with a step of growth, which belongs to the next one.
  for (double start_s = 0.0; start_s + 1.0 < std::max(end_s, kLoadProfileWeek_s);) {
    double change_s = std::max(end_s, kLoadProfileWeek_s);
    for (const EventSourceId event : changes) {
      const ScheduledEvent& scheduled = state.scheduled_events[index(event)];
      if (scheduled.is_pending())
        change_s = std::min(change_s, fire_time_s(scheduled, state.clock_speeds[index(event)]));
    }
    while (run.next_event_time_s() < change_s) run.process_next_instant(kNever);
    recent.push_back(describe_step(system, run, start_s, change_s));
    while (recent.front().end_s < change_s - kLastingOutage_s) recent.pop_front();
    const auto year = static_cast<std::size_t>(
        start_s < kLoadProfileWeek_s ? 0.0 : std::ceil((start_s + 1.0) / kYear_s));
    peaks.resize(year + 1);
    peaks.back().add(recent);
    run.process_next_instant(std::nextafter(change_s, kNever));
    start_s = change_s;
  }
  std::vector<TrialTimes> times(peaks.size());
  std::ranges::transform(peaks, times.begin(), &Peaks::times);
  times.front().times_s.insert(0.0);
  return times;
}

}  // namespace nines
