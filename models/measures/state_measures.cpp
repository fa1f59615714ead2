#include "models/measures/state_measures.hpp"

namespace nines {

// Defined in the other source files of this folder.
StateMeasure mean_member_count();
StateMeasure time_at_risk();
StateMeasure time_at_scaling_limit();
StateMeasure time_in_maintenance();
StateMeasure utilisation();
StateMeasure utilisation_in_busiest_hour();
StateMeasure utilisation_with_one_lost();

const std::vector<StateMeasure>& state_measures() {
  static const std::vector<StateMeasure> measures{time_at_risk(),
                                                  time_in_maintenance(),
                                                  utilisation(),
                                                  utilisation_in_busiest_hour(),
                                                  utilisation_with_one_lost(),
                                                  mean_member_count(),
                                                  time_at_scaling_limit()};
  return measures;
}

bool can_sample_states(const std::vector<CompiledService>& services) {
  constexpr std::size_t kMaxComponents = 1000;
  std::size_t values = 0;
  for (const CompiledService& service : services) values += service.support.size();
  return values <= kMaxComponents;
}

StateProbeSet::StateProbeSet(const Model& model, const std::vector<CompiledService>& services)
    : count_(services.size() * state_measures().size()) {
  for (const StateMeasure& measure : state_measures()) {
    probes_.push_back(measure.make_probe(model, services));
  }
  for (std::size_t i = 0; i < count_; ++i) {
    const std::size_t service = i / probes_.size();
    StateProbe* const probe = probes_[i % probes_.size()].get();
    const CompiledService& compiled = services[service];
    if (!compiled.parent && probe->applies_to(compiled)) queries_.push_back({i, service, probe});
  }
}

StateObserver::StateObserver(const Model& model, const std::vector<CompiledService>& services)
    : probes_(model, services) {}

void StateObserver::start_counting(const Snapshot& snapshot) {
  ++snapshot.control.instant_subscribers;
  counting_ = true;
  start_s_ = snapshot.time_s;
  accumulators_.assign(probes_.count(), {});
  probes_.evaluate(snapshot.state, [&](std::size_t i, const ComponentValues& values) {
    accumulators_[i] = {values, snapshot.time_s, 0.0, {}};
  });
}

void StateObserver::Accumulator::accumulate(double t_s) {
  for (const auto& [component, value] : current) integrals[component] += value * (t_s - since_s);
  if (!current.empty()) defined_s += t_s - since_s;
  since_s = t_s;
}

void StateObserver::on_instant(const Snapshot& snapshot) {
  if (!counting_) return;
  probes_.evaluate(snapshot.state, [&](std::size_t i, const ComponentValues& values) {
    Accumulator& accumulator = accumulators_[i];
    if (values == accumulator.current) return;
    accumulator.accumulate(snapshot.time_s);
    accumulator.current = values;
  });
}

void StateObserver::stop_counting(const Snapshot& snapshot, RunsSummary& summary) {
  --snapshot.control.instant_subscribers;
  counting_ = false;
  ++summary.sampled_runs;
  const std::vector<StateMeasure>& measures = state_measures();
  const double span_s = snapshot.time_s - start_s_;
  for (std::size_t i = 0; i < accumulators_.size(); ++i) {
    accumulators_[i].accumulate(snapshot.time_s);
    const StateMeasure& measure = measures[i % measures.size()];
    const bool over_defined_time = measure.averaging == StateMeasure::Averaging::defined_time;
    auto& keyed_sums = summary.services[i / measures.size()].keyed_sums;
    for (const auto& [component, sum] : accumulators_[i].integrals) {
      PairSums& sums = keyed_sums[measure.summary_key()][component];
      if (sum > 0)
        sums.add(sum / span_s, over_defined_time ? accumulators_[i].defined_s / span_s : 0.0);
    }
  }
}

}  // namespace nines
