#include "models/mechanisms/experiment.hpp"

#include <algorithm>
#include <array>
#include <cmath>

#include "models/mechanisms/failing.hpp"
#include "models/mechanisms/schedule.hpp"

namespace nines {

const Measure kExperimentsBegun{"experiments_per_year", "Number of experiments a year."};
const Measure kExperimentsFailed{"experiments_failed_per_year",
                                 "Number of experiments a year whose hypothesis did not hold."};
const Measure kVictims{"victims_per_year", "Number of members a year that experiments take down."};

const std::vector<const Measure*>& experiment_measures() {
  static const std::vector<const Measure*> measures{&kExperimentsBegun, &kExperimentsFailed,
                                                    &kVictims};
  return measures;
}

namespace {

class OnPurpose final : public Reaction {
 public:
  struct Member {
    SignalId usable{};
    ModeId mode{};
  };
  struct Service {
    SignalId available{};
    EvaluationId evaluation = kNone<EvaluationId>;
    std::size_t first = 0;  ///< of its numbers
  };
  struct Plan {
    std::vector<Member> members;
    std::vector<Service> services;
    HowMany victims;
    double serves = 0.0;
    CellId running{};
    CellId broken{};
    TimerId begins{};
    TimerId ends{};
    LawId first{};
    LawId every{};
    LawId lasts = kNone<LawId>;  ///< none: each victim has a time of its own
    MeasureId begun{};
    MeasureId failed{};
    MeasureId taken{};
  };
  explicit OnPurpose(Plan plan) : plan_(std::move(plan)) {}

  void wake(Context& context, Wake why) const override {
    if (why.by == Wake::By::begin) {
      context.start(plan_.begins, plan_.first);
    } else if (why.is(plan_.begins)) {
      context.start(plan_.begins, plan_.every);
      if (context.cell(plan_.running) == 0) begin(context);
    }
    const auto is_away = [&](const Member& member) { return context.failed(member.mode); };
    if (plan_.lasts != kNone<LawId> ? why.is(plan_.ends)
                                    : std::ranges::none_of(plan_.members, is_away)) {
      context.set(plan_.running, 0);
      context.set(plan_.broken, 0);
    }
    if (context.cell(plan_.running) == 0 || context.cell(plan_.broken) != 0) return;
    if (holds(context)) return;
    context.set(plan_.broken, 1);
    context.earn(plan_.failed, {});
  }

  void declare(RandomSources& sources) const override {
    sources.picks_at_random = true;
    sources.add_duration("length", plan_.lasts);
    RandomSources::Trigger trigger{plan_.begins, plan_.every};
    for (const Member& member : plan_.members) trigger.fails.push_back(member.mode);
    sources.triggers.push_back(std::move(trigger));
  }

 private:
  void begin(Context& context) const {
    std::vector<ModeId> there;
    for (const Member& member : plan_.members) {
      if (context.value(member.usable)) there.push_back(member.mode);
    }
    context.earn(plan_.begun, {});
    context.set(plan_.running, 1);
    if (plan_.lasts != kNone<LawId>) context.start(plan_.ends, plan_.lasts);
    std::size_t left = how_many(context, there.size());
    if (left > 0) context.earn(plan_.taken, {static_cast<double>(left)});
    // One by one whether it is among them (Knuth, TAOCP 2, algorithm 3.4.2 S): an exact solution
    // then follows each set of victims once, and not each order of them.
    for (std::size_t i = 0; left > 0; ++i) {
      const auto rest = static_cast<double>(there.size() - i);
      const auto taken = static_cast<double>(left);
      if (taken < rest && context.choose(std::array{rest - taken, taken}) == 0) continue;
      context.fail(there[i]);
      --left;
    }
  }

  /// Chaos Mesh rounds percentages up since 2.2 (pkg/selector/generic/mode.go);
  /// `random-max-percent` draws a whole one, 0 among them.
  std::size_t how_many(Context& context, std::size_t there) const {
    const HowMany& victims = plan_.victims;
    const auto of = [there](HowMany part) {
      return std::min(there, static_cast<std::size_t>(part.of(there, Rounding::up)));
    };
    if (!victims.at_most) return of(victims);
    std::vector<double> percents(of(victims) + 1, 0.0);  // that give so many victims
    for (int percent = 0; percent <= victims.of(100, Rounding::down); ++percent) {
      percents[of({percent / 100.0, true})] += 1.0;
    }
    return percents.size() == 1 ? 0 : context.choose(percents);
  }

  bool holds(const Reading& r) const {
    return std::ranges::all_of(plan_.services, [&](const Service& service) {
      if (!r.value(service.available)) return false;
      if (service.evaluation == kNone<EvaluationId>) return true;
      const double offered = r.number(service.evaluation, service.first);
      const double served = r.number(service.evaluation, service.first + ServiceNumbers::kServed);
      return served >= plan_.serves * offered * (1.0 - 1e-12);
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
  victims.words = {"up to"};
  return victims;
}

}  // namespace

std::shared_ptr<const Record> experiment_record() {
  static const auto record = std::make_shared<const Record>(
      Record{"experiment",
             "Faults on purpose, and what must hold while they last.",
             {selection("of",
                        "Parts among which the victims are: the members of groups, components, "
                        "links or domains."),
              when_key("the experiment", "Hours at whose beginning it begins."), victims_key(),
              law_of_time("for",
                          "Time until a victim is back. The experiment lasts until all are, and is "
                          "not begun again meanwhile.")
                  .needed(),
              *find_parameter(*failure_mode_record(), "effect"),
              quantity("serves", Dimension::fraction,
                       "Share of the requests that each service must still serve. Services must be "
                       "available in any case.")
                  .by_default("0 %", "that they are available is enough")}});
  return record;
}

std::string mode_name(const std::string& experiment) { return "experiment " + experiment; }

Settings mode_by_experiment(const Settings& experiment) {
  Settings mode = mode_brought_about("experiments", experiment.at("for"));
  mode.values["effect"] = experiment.at("effect");
  mode.values.erase(kIsCause);  // the experiment is
  return mode;
}

void compile_experiment(const std::string& name, CompiledGroup& group, const Settings& experiment,
                        const std::vector<const CompiledService*>& services, ModelBuilder& model) {
  const std::string of = "experiment/" + name;
  OnPurpose::Plan plan;
  Watches watches;
  for (const CompiledGroup::Member& member : group.members) {
    const CompiledComponent& component = *member.component;
    for (const CompiledMode& mode : component.modes) {
      if (mode.name == mode_name(name)) plan.members.push_back({component.usable, mode.id});
    }
    model.govern(component.id);
  }
  plan.serves = experiment.number("serves");
  for (const CompiledService* service : services) {
    const bool counts = plan.serves > 0 && service->with_load;
    plan.services.push_back({service->available, counts ? service->evaluation : kNone<EvaluationId>,
                             service->first_number});
    watches.follow(service->available);
    if (counts) watches.numbers.push_back(service->evaluation);
  }
  plan.victims = experiment.how_many("victims");
  plan.running = model.cell({of + "/running", 0, 1, 0});
  plan.broken = model.cell({of + "/broken", 0, 1, 0});
  const Schedule schedule = schedule_of(experiment);
  // The timer of the end is made first: an experiment that ends when the next is due makes room.
  plan.ends = model.timer(of + "/ends", "experiment " + name + " ends");
  plan.begins = model.timer(of, "experiment " + name + " begins on " + group.name);
  model.spontaneous(plan.begins, "experiments");
  plan.first = model.law(schedule.first);
  plan.every = model.law(schedule.every);
  if (experiment.law("for")->cv() == 0) {
    plan.lasts = model.law(experiment.law("for"));
  } else {
    for (const OnPurpose::Member& member : plan.members) watches.modes.push_back(member.mode);
  }
  plan.begun = group.count(kExperimentsBegun, model);
  plan.failed = group.count(kExperimentsFailed, model);
  plan.taken = group.count(kVictims, model);
  model.reaction(of + "#experiment", std::make_unique<OnPurpose>(std::move(plan)),
                 std::move(watches));
}

}  // namespace nines
