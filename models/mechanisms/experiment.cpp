#include "models/mechanisms/experiment.hpp"

#include <algorithm>
#include <array>
#include <cmath>

#include "models/mechanisms/failure_modes.hpp"
#include "models/mechanisms/schedule.hpp"

namespace nines {

const Measure kExperimentsStarted{"experiments_per_year", "Number of experiments a year."};
const Measure kExperimentsFailed{"experiments_failed_per_year",
                                 "Number of experiments a year whose hypothesis did not hold."};
const Measure kExperimentVictims{"victims_per_year",
                                 "Number of members a year that experiments take down."};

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
    ModeId mode{};
  };
  struct Service {
    SignalId available{};
    EvaluationId evaluation = kNone<EvaluationId>;
    std::size_t first_number = 0;  ///< index of the service's first number in `evaluation`
  };
  struct Plan {
    std::vector<Member> members;
    std::vector<Service> services;
    HowMany victim_count;
    double min_served_share = 0.0;
    CellId is_running{};
    CellId hypothesis_failed{};
    TimerId start_timer{};
    TimerId end_timer{};
    DistributionId first_start{};
    DistributionId interval{};
    DistributionId duration = kNone<DistributionId>;  ///< kNone: runs until the last victim is back
    MeasureId started_measure{};
    MeasureId failed_measure{};
    MeasureId victims_measure{};
  };
  explicit ChaosExperiment(Plan plan) : plan_(std::move(plan)) {}

  void wake(Context& context, Wake why) const override {
    if (why.by == Wake::By::begin) {
      context.start(plan_.start_timer, plan_.first_start);
    } else if (why.is(plan_.start_timer)) {
      context.start(plan_.start_timer, plan_.interval);
      if (context.cell(plan_.is_running) == 0) inject_faults(context);
    }
    const auto is_victim = [&](const Member& member) { return context.has_failed(member.mode); };
    if (plan_.duration != kNone<DistributionId> ? why.is(plan_.end_timer)
                                                : std::ranges::none_of(plan_.members, is_victim)) {
      context.set(plan_.is_running, 0);
      context.set(plan_.hypothesis_failed, 0);
    }
    if (context.cell(plan_.is_running) == 0 || context.cell(plan_.hypothesis_failed) != 0) return;
    if (hypothesis_holds(context)) return;
    context.set(plan_.hypothesis_failed, 1);
    context.add_reward(plan_.failed_measure, {});
  }

  void declare_randomness(RandomSources& sources) const override {
    sources.picks_at_random = true;
    sources.add_duration("length", plan_.duration);
    RandomSources::Trigger trigger{plan_.start_timer, plan_.interval};
    for (const Member& member : plan_.members) trigger.failed_modes.push_back(member.mode);
    sources.triggers.push_back(std::move(trigger));
  }

 private:
  void inject_faults(Context& context) const {
    std::vector<ModeId> candidates;
    for (const Member& member : plan_.members) {
      if (context.value(member.usable)) candidates.push_back(member.mode);
    }
    context.add_reward(plan_.started_measure, {});
    context.set(plan_.is_running, 1);
    if (plan_.duration != kNone<DistributionId>) context.start(plan_.end_timer, plan_.duration);
    std::size_t victims_left = draw_victim_count(context, candidates.size());
    if (victims_left > 0)
      context.add_reward(plan_.victims_measure, {static_cast<double>(victims_left)});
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
  std::size_t draw_victim_count(Context& context, std::size_t candidates) const {
    const HowMany& victim_count = plan_.victim_count;
    const auto count_for = [candidates](HowMany amount) {
      return std::min(candidates,
                      static_cast<std::size_t>(amount.count_of(candidates, Rounding::up)));
    };
    if (!victim_count.is_upper_bound) return count_for(victim_count);
    std::vector<double> weights(count_for(victim_count) + 1, 0.0);  // by number of victims
    for (int percent = 0; percent <= victim_count.count_of(100, Rounding::down); ++percent) {
      weights[count_for({percent / 100.0, true})] += 1.0;
    }
    return weights.size() == 1 ? 0 : context.choose(weights);
  }

  bool hypothesis_holds(const StateView& state) const {
    return std::ranges::all_of(plan_.services, [&](const Service& service) {
      if (!state.value(service.available)) return false;
      if (service.evaluation == kNone<EvaluationId>) return true;
      const double offered = state.number(service.evaluation, service.first_number);
      const double served =
          state.number(service.evaluation, service.first_number + ServiceNumbers::kServed);
      return served >= plan_.min_served_share * offered * (1.0 - 1e-12);
    });
  }

  Plan plan_;
};

Parameter victims_key() {
  Parameter victims =
      how_many("victims",
               "Members that fail, drawn from those that are up: a number, `all`, a percentage, "
               "or `up to 50 %`, a whole percentage drawn anew each time. Percentages are "
               "rounded up.")
          .by_default("1", "Chaos Mesh, mode `one`");
  victims.keywords = {"up to"};
  return victims;
}

}  // namespace

std::shared_ptr<const MapSchema> experiment_schema() {
  static const auto schema = std::make_shared<const MapSchema>(MapSchema{
      "experiment",
      "Faults on purpose, and what must hold while they last.",
      {selection("of",
                 "Parts among which the victims are: the members of groups, components, "
                 "links or domains."),
       when_key("the experiment", "Hours at whose beginning it begins."), victims_key(),
       random_time("for",
                   "Time until a victim is back. The experiment lasts until all are, and is "
                   "not begun again meanwhile.")
           .required(),
       *find_parameter(*failure_mode_schema(), "effect"),
       quantity("serves", Dimension::fraction,
                "Share of the requests that each service must still serve. Services must be "
                "available in any case.")
           .by_default("0 %", "that they are available is enough")}});
  return schema;
}

std::string experiment_mode_name(const std::string& experiment) {
  return "experiment " + experiment;
}

Settings experiment_mode_settings(const Settings& experiment) {
  Settings mode = induced_mode_settings("experiments", experiment.at("for"));
  mode.values["effect"] = experiment.at("effect");
  mode.values.erase(kIsCauseKey);  // downtime is attributed to the experiment's timer instead
  return mode;
}

void compile_experiment(const std::string& name, CompiledGroup& group, const Settings& experiment,
                        const std::vector<const CompiledService*>& services, ModelBuilder& model) {
  const std::string prefix = "experiment/" + name;
  ChaosExperiment::Plan plan;
  WatchList watches;
  for (const CompiledGroup::Member& member : group.members) {
    const CompiledComponent& component = *member.component;
    for (const CompiledMode& mode : component.modes) {
      if (mode.name == experiment_mode_name(name))
        plan.members.push_back({component.usable, mode.id});
    }
    model.mark_controlled(component.id);
  }
  plan.min_served_share = experiment.number("serves");
  for (const CompiledService* service : services) {
    const bool checks_share = plan.min_served_share > 0 && service->has_load;
    plan.services.push_back({service->available,
                             checks_share ? service->evaluation : kNone<EvaluationId>,
                             service->first_number});
    watches.add_signal(service->available);
    if (checks_share) watches.evaluations.push_back(service->evaluation);
  }
  plan.victim_count = experiment.how_many("victims");
  plan.is_running = model.add_cell({prefix + "/running", 0, 1, 0});
  plan.hypothesis_failed = model.add_cell({prefix + "/broken", 0, 1, 0});
  const Schedule schedule = schedule_of(experiment);
  // Create the end timer first, so that it fires before a next start that is due at the same time.
  plan.end_timer = model.add_timer(prefix + "/ends", "experiment " + name + " ends");
  plan.start_timer = model.add_timer(prefix, "experiment " + name + " begins on " + group.name);
  model.mark_spontaneous(plan.start_timer, "experiments");
  plan.first_start = model.add_distribution(schedule.first_start);
  plan.interval = model.add_distribution(schedule.interval);
  if (experiment.distribution("for")->cv() == 0) {
    plan.duration = model.add_distribution(experiment.distribution("for"));
  } else {
    for (const ChaosExperiment::Member& member : plan.members) watches.modes.push_back(member.mode);
  }
  plan.started_measure = group.add_measure(kExperimentsStarted, model);
  plan.failed_measure = group.add_measure(kExperimentsFailed, model);
  plan.victims_measure = group.add_measure(kExperimentVictims, model);
  model.add_reaction(prefix + "#experiment", std::make_unique<ChaosExperiment>(std::move(plan)),
                     std::move(watches));
}

}  // namespace nines
