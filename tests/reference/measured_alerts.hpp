// Simulates the trials with Prometheus and Alertmanager: the delays until a fault and its
// resolution are notified.
#pragma once

#include <functional>
#include <optional>
#include <random>
#include <string>
#include <vector>

#include "engine/run/simulator.hpp"
#include "tests/reference/measured.hpp"
#include "topologies/loading/load.hpp"

namespace nines::test {

/// Simulates alerting trials, each of which injects a server fault at a random time.
class AlertSimulator {
 public:
  struct AlertTimes {
    std::optional<double> notified_s;  ///< measured from the fault; nullopt: no notification
    std::optional<double> resolved_s;  ///< measured from the end of the fault
  };
  explicit AlertSimulator(const std::string& file) {
    std::ifstream in(file);
    const LoadResult loaded =
        load_topology(file, std::string(std::istreambuf_iterator<char>(in), {}), {});
    if (!loaded.topology)
      throw std::runtime_error(format_diagnostics(loaded.errors, loaded.source));
    system_ = compile(*loaded.topology);
    for (std::uint32_t i = 0; i < system_->model->variables.size(); ++i) {
      if (system_->model->variables[i].name == "alert/down/s-2/told")
        notified_variable_ = VariableId(i);
    }
  }

  /// Fails the second server in mode `fault` for `draw_duration_s()` seconds. If that function is
  /// empty, the fault ends 0.2 s to 15 s after the notification, as in the real trials. With
  /// `alert_group_is_firing`, the first server has failed long before.
  std::vector<AlertTimes> run_trials(const std::string& fault, bool alert_group_is_firing,
                                     const std::function<double()>& draw_duration_s) {
    Simulator simulator(*system_->model, {});
    std::vector<AlertTimes> all;
    for (std::uint32_t run = 0; run < 20'000; ++run) {
      simulator.begin_run(run);
      if (alert_group_is_firing) {
        simulator.advance(uniform_(random_) * 60.0);
        simulator.inject_failure(find_mode("s-1/kill"));
      }
      const double fault_start_s = 200.0 + uniform_(random_) * 60.0;
      simulator.advance(fault_start_s);
      simulator.inject_failure(find_mode("s-2/" + fault));
      AlertTimes trial;
      const auto run_until = [&](bool notified, double until_s) {
        while ((simulator.variable(notified_variable_) != 0) != notified &&
               simulator.process_next_instant(until_s)) {
        }
        return simulator.current_state().now_s;
      };
      double fault_end_s = fault_start_s + (draw_duration_s ? draw_duration_s() : 0.0);
      const double notified_at_s =
          run_until(true, draw_duration_s ? fault_end_s : fault_start_s + 60.0);
      if (!draw_duration_s) fault_end_s = notified_at_s + 0.2 + 14.8 * uniform_(random_);
      if (simulator.variable(notified_variable_) != 0)
        trial.notified_s = notified_at_s - fault_start_s;
      simulator.advance(fault_end_s);
      simulator.finish_repair(find_mode("s-2/" + fault));
      if (!trial.notified_s) {  // a notification may still be pending
        const double late_notification_s = run_until(true, fault_end_s + 30.0);
        if (simulator.variable(notified_variable_) != 0)
          trial.notified_s = late_notification_s - fault_start_s;
      }
      trial.resolved_s = run_until(false, fault_end_s + 60.0) - fault_end_s;
      simulator.end_run();
      all.push_back(trial);
    }
    return all;
  }

 private:
  FailureModeId find_mode(const std::string& name) const {
    const std::vector<FailureMode>& modes = system_->model->failure_modes;
    const auto at = std::find_if(modes.begin(), modes.end(),
                                 [&](const FailureMode& mode) { return mode.name == name; });
    return FailureModeId(static_cast<std::uint32_t>(at - modes.begin()));
  }

  std::unique_ptr<System> system_;
  VariableId notified_variable_{};
  std::mt19937_64 random_{1};
  std::uniform_real_distribution<double> uniform_{0.0, 1.0};
};

inline std::vector<MeasuredVsSimulatedSamples> compare_with_measured_alerts(
    const std::string& directory) {
  struct AlertScenario {
    const char* csv_key;
    const char* fault;
    const char* description;
  };
  AlertSimulator trials(directory + "/prometheus.yaml");
  std::vector<MeasuredVsSimulatedSamples> all;
  for (const AlertScenario& scenario :
       {AlertScenario{"new_group", "kill", "Prometheus, one server killed"},
        AlertScenario{"new_group", "hang", "Prometheus, one server stopped"},
        AlertScenario{"firing_group", "kill", "Prometheus, a second one killed"}}) {
    std::vector<double> notification_delays;
    std::vector<double> resolved;
    for (const auto& trial :
         trials.run_trials(scenario.fault, scenario.csv_key == std::string("firing_group"), {})) {
      notification_delays.push_back(trial.notified_s.value());
      resolved.push_back(trial.resolved_s.value());
    }
    const auto measured = [&](const char* name) {
      return read_csv_column(directory + "/prometheus.csv", {scenario.csv_key, scenario.fault},
                             name);
    };
    const auto unit = MeasuredVsSimulatedSamples::MeasuredUnit::seconds;
    all.push_back({scenario.description, "until the notice, s", unit, measured("notice_s"),
                   notification_delays});
    all.push_back({scenario.description, "until the notice of its end, s", unit,
                   measured("resolved_notice_s"), resolved});
  }
  // Up to Alertmanager 0.31, a resolved group lingers for up to 30 s, which delays the notification
  // of a repeated fault. For such faults, compare the time at which the alert fires instead.
  std::vector<double> firing_delays = all.front().simulated;
  for (double& delay_s : firing_delays) delay_s -= 1.0;  // subtract `group_wait`
  all.push_back({"Prometheus, the same server killed again", "until the alert fires, s",
                 MeasuredVsSimulatedSamples::MeasuredUnit::seconds,
                 read_csv_column(directory + "/prometheus.csv", {"again", "kill"}, "fired_s"),
                 firing_delays});
  return all;
}

}  // namespace nines::test
