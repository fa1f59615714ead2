#include "models/mechanisms/failures/scripted_faults.hpp"

#include <map>

#include <fmt/format.h>

#include "models/mechanisms/failures/failure_modes.hpp"

namespace nines {
namespace {

/// Injects faults at scheduled times, counted from the run's start or from a shared random delay.
class ScriptedFaultInjector final : public Reaction {
 public:
  struct Fault {
    std::vector<FailureModeId> modes;
    TimerId timer;
    DistributionId first_delay;
    DistributionId interval = kNone<DistributionId>;  ///< kNone: the fault occurs once
  };
  ScriptedFaultInjector(std::vector<Fault> faults, TimerId jitter_timer, DistributionId jitter)
      : faults_(std::move(faults)), jitter_timer_(jitter_timer), jitter_(jitter) {}
  void wake(ReactionContext& context, WakeReason why) const override {
    if (why.kind == WakeReason::Kind::run_start && jitter_timer_ != kNone<TimerId>) {
      context.start(jitter_timer_, jitter_);
      return;
    }
    for (const Fault& fault : faults_) {
      if (why.kind == WakeReason::Kind::run_start || why.is(jitter_timer_)) {
        context.start(fault.timer, fault.first_delay);
      } else if (why.is(fault.timer)) {
        for (const FailureModeId mode : fault.modes) context.fail(mode);
        if (fault.interval != kNone<DistributionId>) context.start(fault.timer, fault.interval);
      }
    }
  }

  void declare_randomness(DeclaredRandomness& sources) const override {
    for (const Fault& fault : faults_)
      sources.disruption_timers.push_back({fault.timer, fault.interval, {}, fault.modes});
    if (jitter_timer_ != kNone<TimerId>) sources.disruption_timers.push_back({jitter_timer_});
  }

 private:
  std::vector<Fault> faults_;
  TimerId jitter_timer_;
  DistributionId jitter_;
};

}  // namespace

std::shared_ptr<const MapSchema> scripted_fault_schema() {
  static const auto schema = [] {
    const Parameter mode = parameter("mode", ValueType::text,
                                     "Name of the failure mode that occurs. If you omit `mode`, "
                                     "the fault is a generic failure with the given `effect`.");
    Parameter effect = *find_parameter(*failure_mode_schema(), "effect");
    effect.help = "Set this key instead of `mode`. " + effect.help;
    effect.default_text.clear();
    return std::make_shared<const MapSchema>(MapSchema{
        "scripted fault",
        "A fault injected at a scheduled time.",
        {component_selection_key(
             "of", "Targets that fail together: components, links, domains or group members."),
         schedule_key(
             "the fault",
             "Time window for the fault. The fault occurs at the beginning of the window."),
         mode, effect,
         random_time_key("for",
                         "Time until the fault is repaired. Default: the time to repair of the "
                         "failure mode.")
             .labelled("duration")}});
  }();
  return schema;
}

FailureSpec scripted_failure_mode(const FaultSpec& fault, const FailureSpec* imitated_mode) {
  FailureSpec mode;
  if (imitated_mode != nullptr) {
    mode = *imitated_mode;
    mode.imitated_mode = *fault.mode;
  } else {
    mode.effect.set(fault.effect.value_or(FailureEffectKind::crash));
  }
  mode.time_to_failure.set(never());  // takes precedence over `mttf` and the other rates
  if (fault.duration) {
    mode.mttr = mode.time_to_repair = {};
    mode.repair_rate_per_s = {};
    mode.time_to_repair.set(*fault.duration);
  }
  return mode;
}

FailureSpec manually_injected_mode() {
  FaultSpec fault;
  fault.duration.set(never());
  return scripted_failure_mode(fault, nullptr);
}

void compile_scripted_faults(const std::vector<ScriptedFault>& faults, ModelBuilder& model) {
  std::map<double, std::vector<const ScriptedFault*>> by_phase;
  for (const ScriptedFault& fault : faults) {
    if (fault.schedule.max_jitter_s > 0) by_phase[fault.schedule.max_jitter_s].push_back(&fault);
  }
  const auto interval_of = [&](const ScriptedFault& fault) {
    return fault.schedule.is_one_off() ? kNone<DistributionId>
                                       : model.add_distribution(fault.schedule.interval);
  };
  for (const ScriptedFault& fault : faults) {
    if (fault.schedule.max_jitter_s > 0 && by_phase.at(fault.schedule.max_jitter_s).size() > 1)
      continue;
    const TimerId timer = model.add_timer(fault.name);
    model.set_cause_category(timer, model.cause_category_of(fault.failure_modes.front()));
    const ScriptedFaultInjector::Fault single_fault{
        fault.failure_modes, timer, model.add_distribution(fault.schedule.time_to_first_start),
        interval_of(fault)};
    model.add_reaction(fault.name + "#script",
                       std::make_unique<ScriptedFaultInjector>(
                           std::vector{single_fault}, kNone<TimerId>, kNone<DistributionId>),
                       {});
  }
  // Faults with the same `phase` share one random delay, so their spacing is preserved.
  for (const auto& [phase_s, same_phase] : by_phase) {
    if (same_phase.size() < 2) continue;
    const std::string name = fmt::format("phase of {:g} s", phase_s);
    const TimerId jitter_timer = model.add_timer(name);
    model.set_cause_category(jitter_timer,
                             model.cause_category_of(same_phase.front()->failure_modes.front()));
    std::vector<ScriptedFaultInjector::Fault> script_faults;
    for (const ScriptedFault* fault : same_phase) {
      script_faults.push_back({fault->failure_modes, model.add_timer(fault->name),
                               model.add_distribution(deterministic(fault->schedule.first_start_s)),
                               interval_of(*fault)});
    }
    model.add_reaction(
        name + "#script",
        std::make_unique<ScriptedFaultInjector>(std::move(script_faults), jitter_timer,
                                                model.add_distribution(uniform(0.0, phase_s))),
        {});
  }
}

}  // namespace nines
