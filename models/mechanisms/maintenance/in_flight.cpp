#include "models/mechanisms/maintenance/in_flight.hpp"

#include <algorithm>

#include <fmt/format.h>

#include "engine/random/arithmetic.hpp"
#include "engine/random/numerics.hpp"
#include "models/mechanisms/schedule.hpp"

namespace nines {
namespace {

constexpr const char* kProbeName = "request rate probe";
/// Small enough to keep the service available, large enough to stay clear of rounding errors.
constexpr double kProbeErrorShare = 1.0 / 1024;

auto find_probe(const CompiledComponent& component) {
  return std::ranges::find(component.bad_release_errors, kProbeName,
                           &CompiledComponent::BadReleaseErrors::release);
}

/// Returns the requests that one stop cuts off, for each request per second. A request is no older
/// than the time since its member last stopped, which is exponential for a random schedule.
double mean_overrun_s(const MaintenanceSpec& spec, double rollouts_per_stop) {
  // New requests keep arriving until the clients have followed.
  const double time_to_finish_s = std::max(0.0, *spec.grace_s - *spec.clients_follow_s);
  const auto older_than = [&](double age_s) {
    return spec.request_duration->tail_integral(time_to_finish_s + age_s);
  };
  const Schedule schedule = schedule_of(*spec.when);
  if (schedule.is_one_off()) return older_than(0.0);
  const double uptime_s = rollouts_per_stop * schedule.interval->mean();
  if (!schedule.is_random()) return older_than(0.0) - older_than(uptime_s);
  // Integrate over the logarithm of the age, because requests can be far shorter than the uptime.
  constexpr double kLogOfOldest = 3.0;
  constexpr double kLogRange = 24.0;
  const auto at_log_distance = [&](double distance) {
    const double age = arithmetic::exp(kLogOfOldest - distance);
    return older_than(age * uptime_s) * age * arithmetic::exp(-age);
  };
  return older_than(0.0) - integrate_piecewise(at_log_distance, kLogRange);
}

}  // namespace

Parameter request_duration_key() {
  return random_time_key("request_duration",
                         "How long a request or connection lasts. Requests in flight fail if they "
                         "are unfinished when "
                         "their member stops, at the end of the `grace` period. Default: no "
                         "request in flight fails.")
      .labelled("request duration");
}

void prepare_request_rate_probe(CompiledComponent& component, ModelBuilder& model) {
  if (find_probe(component) != component.bad_release_errors.end()) return;
  const VariableId is_off = model.add_variable({component.name + "/" + kProbeName, 0, 1, 1});
  component.bad_release_errors.push_back(
      {kProbeName, model.nonzero_signal(is_off), kProbeErrorShare, DowntimePhase::maintenance});
}

InFlightRequests::Probe InFlightRequests::probe_of(const CompiledComponent& component,
                                                   SignalId is_on_host, const ModelBuilder& model) {
  return {model.variable_tested_by(find_probe(component)->is_ok), is_on_host};
}

InFlightRequests::InFlightRequests(const std::string& name, const MaintenanceSpec& spec,
                                   double rollouts_per_stop, TimerId start_timer,
                                   std::vector<CompiledService>& services, ModelBuilder& model)
    : mean_overrun_s_(mean_overrun_s(spec, rollouts_per_stop)) {
  for (CompiledService& service : services) {
    if (!service.has_workload) continue;
    const MeasureId failed = model.add_measure(fmt::format("{}/cut off by {}", service.name, name));
    service.in_flight_failures.push_back({failed, start_timer});
    services_.push_back({service.metrics_source,
                         service.metrics_offset + ServiceStateMetrics::kServedRateOffset, failed});
  }
}

void InFlightRequests::count_failures(ReactionContext& context,
                                      const std::vector<Probe>& probes) const {
  if (!(mean_overrun_s_ > 0)) return;
  for (const Probe& probe : probes) {
    if (probe.is_on_host != kNone<SignalId> && !context.value(probe.is_on_host)) continue;
    for (const Service& service : services_) {
      const auto served_per_s = [&] {
        return context.numeric_output(service.metrics_source, service.served_rate_index);
      };
      const double total_per_s = served_per_s();
      context.set(probe.is_off, 0);
      const double component_per_s = (total_per_s - served_per_s()) / kProbeErrorShare;
      context.set(probe.is_off, 1);
      if (component_per_s > 0)
        context.add_reward(service.failed_requests, {component_per_s * mean_overrun_s_});
    }
  }
}

}  // namespace nines
