#include "models/measures/state_measures.hpp"

namespace nines {

// Defined in the other source files of this folder.
StateMeasure mean_member_count_measure();
StateMeasure time_at_risk_measure();
StateMeasure time_at_scaling_limit_measure();
StateMeasure time_in_maintenance_measure();
StateMeasure utilisation_measure();
StateMeasure busiest_hour_utilisation_measure();
StateMeasure n_minus_one_utilisation_measure();

const std::vector<StateMeasure>& state_measures() {
  static const std::vector<StateMeasure> measures{time_at_risk_measure(),
                                                  time_in_maintenance_measure(),
                                                  utilisation_measure(),
                                                  busiest_hour_utilisation_measure(),
                                                  n_minus_one_utilisation_measure(),
                                                  mean_member_count_measure(),
                                                  time_at_scaling_limit_measure()};
  return measures;
}

bool state_measures_are_affordable(const std::vector<CompiledService>& services) {
  constexpr std::size_t kMaxComponents = 1000;
  std::size_t values = 0;
  for (const CompiledService& service : services) values += service.relevant_components.size();
  return values <= kMaxComponents;
}

StateMeasureProbeSet::StateMeasureProbeSet(const Model& model,
                                           const std::vector<CompiledService>& services)
    : service_measure_pair_count_(services.size() * state_measures().size()) {
  for (const StateMeasure& measure : state_measures()) {
    probes_.push_back(measure.make_probe(model, services));
  }
  for (std::size_t i = 0; i < service_measure_pair_count_; ++i) {
    const std::size_t service = i / probes_.size();
    StateMeasureProbe* const probe = probes_[i % probes_.size()].get();
    const CompiledService& compiled = services[service];
    if (!compiled.parent_service_index && probe->applies_to(compiled))
      service_probes_.push_back({i, service, probe});
  }
}

StateMeasureObserver::StateMeasureObserver(const Model& model,
                                           const std::vector<CompiledService>& services)
    : probes_(model, services) {}

void StateMeasureObserver::start_counting(const ObserverRunView& snapshot) {
  ++snapshot.control.instant_end_subscriber_count;
  in_measurement_window_ = true;
  measurement_start_s_ = snapshot.time_s;
  time_integrals_.assign(probes_.service_measure_pair_count(), {});
  probes_.evaluate(snapshot.state, [&](std::size_t i, const ComponentValues& values) {
    time_integrals_[i] = {values, snapshot.time_s, 0.0, {}};
  });
}

void StateMeasureObserver::TimeIntegrals::accumulate(double t_s) {
  for (const auto& [component, value] : current) integrals[component] += value * (t_s - since_s);
  if (!current.empty()) defined_s += t_s - since_s;
  since_s = t_s;
}

void StateMeasureObserver::on_instant_end(const ObserverRunView& snapshot) {
  if (!in_measurement_window_) return;
  probes_.evaluate(snapshot.state, [&](std::size_t i, const ComponentValues& values) {
    TimeIntegrals& accumulator = time_integrals_[i];
    if (values == accumulator.current) return;
    accumulator.accumulate(snapshot.time_s);
    accumulator.current = values;
  });
}

void StateMeasureObserver::stop_counting(const ObserverRunView& snapshot, RunsSummary& summary) {
  --snapshot.control.instant_end_subscriber_count;
  in_measurement_window_ = false;
  ++summary.runs_with_state_measures;
  const std::vector<StateMeasure>& measures = state_measures();
  const double span_s = snapshot.time_s - measurement_start_s_;
  for (std::size_t i = 0; i < time_integrals_.size(); ++i) {
    time_integrals_[i].accumulate(snapshot.time_s);
    const StateMeasure& measure = measures[i % measures.size()];
    const bool over_defined_time = measure.averaging == StateMeasure::Averaging::defined_time;
    auto& keyed_sums = summary.services[i / measures.size()].extra_measure_sums;
    for (const auto& [component, sum] : time_integrals_[i].integrals) {
      BivariateRunSums& sums = keyed_sums[measure.summary_key()][component];
      if (sum > 0)
        sums.add(sum / span_s, over_defined_time ? time_integrals_[i].defined_s / span_s : 0.0);
    }
  }
}

}  // namespace nines
