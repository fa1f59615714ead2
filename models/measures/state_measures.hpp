// State measures: functions of the current state, such as utilisation, that are reported as time
// averages. They are too expensive to compute in every run, so only a sample of the runs does so.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "engine/statistics/observer.hpp"
#include "models/declarations/measure.hpp"
#include "models/measures/outages.hpp"

namespace nines {

/// Pairs of a component index and a value. The index `kWholeService` stands for the service itself.
using ComponentValues = std::vector<std::pair<std::uint32_t, double>>;
inline constexpr std::uint32_t kWholeService = 0xFFFFFFFFU;

/// True if the service has a load, and a member on its paths has a capacity limit.
bool has_utilisation(const CompiledService& service);

/// Computes one state measure in a given state. Implementations may cache their results.
class StateMeasureProbe {
 public:
  virtual ~StateMeasureProbe() = default;
  /// False if the measure never has a value for `service`; `evaluate` is then not called for it.
  virtual bool applies_to(const CompiledService& service) const = 0;
  /// Returns the values, which stay valid until the next call; empty if the measure is undefined.
  virtual const ComponentValues& evaluate(std::size_t service, const StateView& state) = 0;
};

struct StateMeasure : Measure {
  enum class Averaging : unsigned char {
    all_time,      ///< over the whole run, counting 0 while the measure is undefined
    defined_time,  ///< over the time in which the measure is defined
  };
  std::function<std::unique_ptr<StateMeasureProbe>(const Model&,
                                                   const std::vector<CompiledService>&)>
      make_probe;
  Averaging averaging = Averaging::all_time;
  /// Returns the key in `extra_measure_sums`. A `defined_time` mean gets a suffix, because old
  /// stored summaries hold an `all_time` mean under the plain key.
  std::string summary_key() const {
    return std::string(key) + (averaging == Averaging::defined_time ? " in its time" : "");
  }
};
const std::vector<StateMeasure>& state_measures();

/// The probes of all state measures for all top-level services.
class StateMeasureProbeSet {
 public:
  StateMeasureProbeSet(const Model& model, const std::vector<CompiledService>& services);
  /// Calls `visit(position, values)` for each service and each measure that applies to it.
  template <class Visit>
  void evaluate(const StateView& state, const Visit& visit) {
    for (const ServiceProbe& query : service_probes_)
      visit(query.position, query.probe->evaluate(query.service, state));
  }
  std::size_t service_measure_pair_count() const { return service_measure_pair_count_; }

 private:
  struct ServiceProbe {
    std::size_t position;  ///< service * number of measures + measure
    std::size_t service;
    StateMeasureProbe* probe;
  };
  std::vector<std::unique_ptr<StateMeasureProbe>> probes_;
  std::vector<ServiceProbe> service_probes_;
  std::size_t service_measure_pair_count_;
};

/// True for the runs in which state measures are computed.
constexpr bool run_computes_state_measures(std::uint32_t run) { return run % 256 == 0; }
/// False if the system is so large that computing the state measures in the sampled runs would take
/// longer than all the other runs together.
bool state_measures_are_affordable(const std::vector<CompiledService>& services);

/// Integrates the state measures over one run, and adds their time averages to a summary.
class StateMeasureObserver final : public Observer {
 public:
  StateMeasureObserver(const Model& model, const std::vector<CompiledService>& services);
  void start_counting(const ObserverRunView& snapshot);
  void stop_counting(const ObserverRunView& snapshot, RunsSummary& summary);
  bool wants_signal(SignalId) const override { return false; }
  void on_instant_end(const ObserverRunView& snapshot) override;

 private:
  /// The time integrals of one measure for one service.
  struct TimeIntegrals {
    ComponentValues current;
    double since_s = 0.0;
    double defined_s = 0.0;                     ///< time in which the measure had a value
    std::map<std::uint32_t, double> integrals;  ///< by component, up to `since_s`
    void accumulate(double t_s);
  };
  StateMeasureProbeSet probes_;
  std::vector<TimeIntegrals> time_integrals_;
  double measurement_start_s_ = 0.0;
  bool in_measurement_window_ = false;
};

}  // namespace nines
