#include "models/mechanisms/failures/experiment.hpp"

#include <algorithm>
#include <array>
#include <cmath>

#include "models/mechanisms/failures/failure_modes.hpp"
#include "models/mechanisms/schedule.hpp"

namespace nines {

const Measure kExperimentsStarted{"experiments_per_year", "chaos experiments",
                                  "Number of chaos experiments per year."};
const Measure kExperimentsFailed{
    "experiments_failed_per_year", "failed chaos experiments",
    "Number of chaos experiments per year whose hypothesis did not hold."};
const Measure kExperimentVictims{"victims_per_year", "members failed by experiments",
                                 "Number of members taken down by chaos experiments per year."};

const std::vector<const Measure*>& experiment_measures() {
  static const std::vector<const Measure*> measures{&kExperimentsStarted, &kExperimentsFailed,
                                                    &kExperimentVictims};
  return measures;
}

namespace {

class ChaosExperiment final : public Reaction {
 public:
  struct Member {
    SignalId usable{};
    FailureModeId mode{};
  };
  struct CheckedService {
    SignalId available{};
    SignalFunctionId request_rate_source = kNone<SignalFunctionId>;
    /// Index of this service's first value among the outputs of `request_rate_source`.
    std::size_t request_rate_offset = 0;
  };
  struct Config {
    std::vector<Member> members;
    std::vector<CheckedService> services;
    CountOrShare victim_count;
    double min_served_share = 0.0;
    VariableId is_running{};
    VariableId hypothesis_failed{};
    TimerId start_timer{};
    TimerId end_timer{};
    DistributionId first_start{};
    DistributionId interval{};
    /// kNone: the experiment lasts until all victims recover.
    DistributionId duration = kNone<DistributionId>;
    MeasureId started_measure{};
    MeasureId failed_measure{};
    MeasureId victims_measure{};
  };
  explicit ChaosExperiment(Config config) : config_(std::move(config)) {}

  void wake(ReactionContext& context, WakeReason why) const override {
    if (why.kind == WakeReason::Kind::run_start) {
      context.start(config_.start_timer, config_.first_start);
    } else if (why.is(config_.start_timer)) {
      context.start(config_.start_timer, config_.interval);
      if (context.variable(config_.is_running) == 0) inject_faults(context);
    }
    const auto is_victim = [&](const Member& member) { return context.has_failed(member.mode); };
    if (config_.duration != kNone<DistributionId>
            ? why.is(config_.end_timer)
            : std::ranges::none_of(config_.members, is_victim)) {
      context.set(config_.is_running, 0);
      context.set(config_.hypothesis_failed, 0);
    }
    if (context.variable(config_.is_running) == 0 ||
        context.variable(config_.hypothesis_failed) != 0)
      return;
    if (hypothesis_holds(context)) return;
    context.set(config_.hypothesis_failed, 1);
    context.add_reward(config_.failed_measure, {});
  }

  void declare_randomness(DeclaredRandomness& sources) const override {
    sources.picks_random_targets = true;
    sources.add_duration("length", config_.duration);
    DeclaredRandomness::DisruptionTimer trigger{config_.start_timer, config_.interval};
    for (const Member& member : config_.members) trigger.failed_modes.push_back(member.mode);
    sources.disruption_timers.push_back(std::move(trigger));
  }

 private:
  void inject_faults(ReactionContext& context) const {
    std::vector<FailureModeId> candidates;
    for (const Member& member : config_.members) {
      if (context.value(member.usable)) candidates.push_back(member.mode);
    }
    context.add_reward(config_.started_measure, {});
    context.set(config_.is_running, 1);
    if (config_.duration != kNone<DistributionId>)
      context.start(config_.end_timer, config_.duration);
    std::size_t victims_left = draw_victim_count(context, candidates.size());
    if (victims_left > 0)
      context.add_reward(config_.victims_measure, {static_cast<double>(victims_left)});
    // Selection sampling (Knuth, TAOCP 2, algorithm 3.4.2 S), so that the exact solver explores
    // each set of victims once, not each ordering.
    for (std::size_t i = 0; victims_left > 0; ++i) {
      const auto candidates_left = static_cast<double>(candidates.size() - i);
      const auto needed = static_cast<double>(victims_left);
      if (needed < candidates_left &&
          context.choose(std::array{candidates_left - needed, needed}) == 0)
        continue;
      context.fail(candidates[i]);
      --victims_left;
    }
  }

  /// Rounds percentages up, as Chaos Mesh does since 2.2 (pkg/selector/generic/mode.go). For `up
  /// to`, draws a whole percentage, possibly 0, as its mode `random-max-percent` does.
  std::size_t draw_victim_count(ReactionContext& context, std::size_t candidates) const {
    const CountOrShare& victim_count = config_.victim_count;
    const auto count_for = [candidates](CountOrShare amount) {
      return std::min(candidates,
                      static_cast<std::size_t>(amount.to_count(candidates, Rounding::up)));
    };
    if (!victim_count.is_max_of_random_share) return count_for(victim_count);
    std::vector<double> weights(count_for(victim_count) + 1, 0.0);  // by number of victims
    for (int percent = 0; percent <= victim_count.to_count(100, Rounding::down); ++percent) {
      weights[count_for({percent / 100.0, true})] += 1.0;
    }
    return weights.size() == 1 ? 0 : context.choose(weights);
  }

  bool hypothesis_holds(const StateView& state) const {
    return std::ranges::all_of(config_.services, [&](const CheckedService& service) {
      if (!state.value(service.available)) return false;
      if (service.request_rate_source == kNone<SignalFunctionId>) return true;
      const double offered =
          state.numeric_output(service.request_rate_source, service.request_rate_offset);
      const double served = state.numeric_output(
          service.request_rate_source,
          service.request_rate_offset + ServiceStateMetrics::kServedRateOffset);
      return served >= config_.min_served_share * offered * (1.0 - 1e-12);
    });
  }

  Config config_;
};

Parameter victim_count_key() {
  Parameter victims =
      member_count_or_share(
          "victims",
          "How many members to take down. They are chosen at random from the members that are up. "
          "Give a number, a percentage, `all`, or a limit such as `up to 50 %`. With a limit, each "
          "experiment draws a random whole percentage up to that limit. The resulting number of "
          "members is rounded up.")
          .labelled("members affected")
          .by_default("1", "Chaos Mesh, mode `one`");
  victims.allowed_keywords = {"up to"};
  return victims;
}

}  // namespace

std::shared_ptr<const MapSchema> experiment_schema() {
  static const auto schema = std::make_shared<const MapSchema>(MapSchema{
      "experiment",
      "A chaos experiment takes some members down on purpose and checks that the services keep "
      "working.",
      {component_selection_key("of",
                               "Targets that the experiment may take down: group members, "
                               "components, links or domains."),
       schedule_key(
           "the experiment",
           "Time window for the experiment. The experiment starts at the beginning of the window."),
       victim_count_key(),
       random_time_key("for",
                       "How long each chosen member stays down. The experiment ends when all of "
                       "these members have recovered. It cannot start again until it has ended.")
           .labelled("duration")
           .required(),
       *find_parameter(*failure_mode_schema(), "effect"),
       quantity("serves", Dimension::fraction,
                "Minimum fraction of requests that each service must serve for the experiment to "
                "pass. Every service must also stay up.")
           .by_default("0 %", "services only need to stay available")}});
  return schema;
}

std::string experiment_failure_mode_name(const std::string& experiment) {
  return "experiment " + experiment;
}

FailureSpec experiment_failure_mode(const std::string& name, const ExperimentSpec& experiment) {
  FailureSpec mode =
      induced_failure_mode(experiment_failure_mode_name(name), "experiments", experiment.duration);
  mode.effect = experiment.effect;
  mode.is_root_cause = false;  // downtime is attributed to the experiment's timer instead
  return mode;
}

void compile_experiment(const std::string& name, CompiledGroup& group,
                        const ExperimentSpec& experiment,
                        const std::vector<const CompiledService*>& services, ModelBuilder& model) {
  const std::string prefix = "experiment/" + name;
  ChaosExperiment::Config config;
  WatchList watches;
  for (const CompiledGroup::Member& member : group.members) {
    const CompiledComponent& component = *member.component;
    for (const CompiledFailureMode& mode : component.failure_modes) {
      if (mode.name == experiment_failure_mode_name(name))
        config.members.push_back({component.usable, mode.id});
    }
    model.allow_reaction_control(component.id);
  }
  config.min_served_share = *experiment.serves;
  for (const CompiledService* service : services) {
    const bool checks_share = config.min_served_share > 0 && service->has_workload;
    config.services.push_back({service->available,
                               checks_share ? service->metrics_source : kNone<SignalFunctionId>,
                               service->metrics_offset});
    watches.add_signal(service->available);
    if (checks_share) watches.signal_functions.push_back(service->metrics_source);
  }
  config.victim_count = *experiment.victims;
  config.is_running = model.add_variable({prefix + "/running", 0, 1, 0});
  config.hypothesis_failed = model.add_variable({prefix + "/broken", 0, 1, 0});
  const Schedule schedule = schedule_of(*experiment.when);
  // Create the end timer first, so that it fires before a next start that is due at the same time.
  config.end_timer = model.add_timer(prefix + "/ends", Message("experiment {} ends", name));
  config.start_timer =
      model.add_timer(prefix, Message("experiment {} starts on {}", name, group.name));
  model.mark_as_root_cause(config.start_timer, "experiments");
  config.first_start = model.add_distribution(schedule.time_to_first_start);
  config.interval = model.add_distribution(schedule.interval);
  if (experiment.duration->cv() == 0) {
    config.duration = model.add_distribution(*experiment.duration);
  } else {
    for (const ChaosExperiment::Member& member : config.members)
      watches.failure_modes.push_back(member.mode);
  }
  config.started_measure = group.add_measure(kExperimentsStarted, model);
  config.failed_measure = group.add_measure(kExperimentsFailed, model);
  config.victims_measure = group.add_measure(kExperimentVictims, model);
  model.set_role_of_new_timers(TimerRole::standalone);
  model.add_reaction(prefix + "#experiment", std::make_unique<ChaosExperiment>(std::move(config)),
                     std::move(watches));
}

}  // namespace nines
