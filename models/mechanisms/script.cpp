#include "models/mechanisms/script.hpp"

#include <map>

#include <fmt/format.h>

#include "models/mechanisms/failing.hpp"

namespace nines {
namespace {

/// Faults that come at stated times after one moment, which may lie at random.
class Script final : public Reaction {
 public:
  struct Fault {
    std::vector<ModeId> modes;
    TimerId timer;
    LawId after;
    LawId every = kNone<LawId>;  ///< none: it comes once
  };
  Script(std::vector<Fault> faults, TimerId moment, LawId when)
      : faults_(std::move(faults)), moment_(moment), when_(when) {}
  void wake(Context& context, Wake why) const override {
    if (why.by == Wake::By::begin && moment_ != kNone<TimerId>) {
      context.start(moment_, when_);
      return;
    }
    for (const Fault& fault : faults_) {
      if (why.by == Wake::By::begin || why.is(moment_)) {
        context.start(fault.timer, fault.after);
      } else if (why.is(fault.timer)) {
        for (const ModeId mode : fault.modes) context.fail(mode);
        if (fault.every != kNone<LawId>) context.start(fault.timer, fault.every);
      }
    }
  }

  void declare(RandomSources& sources) const override {
    for (const Fault& fault : faults_)
      sources.triggers.push_back({fault.timer, fault.every, {}, fault.modes});
    if (moment_ != kNone<TimerId>) sources.triggers.push_back({moment_});
  }

 private:
  std::vector<Fault> faults_;
  TimerId moment_;
  LawId when_;
};

}  // namespace

std::shared_ptr<const Record> fault_record() {
  static const auto record = [] {
    const Parameter mode = parameter(
        "mode", Type::text,
        "Name of the failure mode that occurs. Default: a failure with the given `effect`.");
    Parameter effect = *find_parameter(*failure_mode_record(), "effect");
    effect.help = "In place of `mode`. " + effect.help;
    effect.default_text.clear();
    return std::make_shared<const Record>(Record{
        "scripted fault",
        "Something that fails at a stated time.",
        {selection(
             "of",
             "Parts that fail together: components, links, domains, or the members of groups."),
         when_key("the fault", "Hours at whose beginning the fault comes."),
         names("component", "component, link or domain",
               "Name of the component, link or domain that fails.")
             .one()
             .older_form_of("of"),
         quantity("at", Dimension::duration, "Time of the fault, from the start of a run.")
             .older_form_of("when"),
         quantity("phase", Dimension::duration,
                  "Longest random delay of the fault. Each run draws a delay, which "
                  "faults with equal phases share.")
             .by_default("0s", "at that very time")
             .older_form_of("when"),
         quantity("every", Dimension::duration,
                  "Time from one occurrence to the next. Without it the fault comes once.")
             .above_zero()
             .older_form_of("when"),
         mode, effect,
         law_of_time("for",
                     "Time until the fault is repaired. Default: the time to repair of the "
                     "failure mode.")}});
  }();
  return record;
}

Settings scripted_mode(const Settings& fault, const Settings* of) {
  Settings mode;
  if (of != nullptr) mode = *of;
  for (const char* key : {"mttf", "afr", "fit", "availability"}) mode.values.erase(key);
  const auto set = [&](const char* key, LawPtr law) {
    Setting setting;
    setting.value = std::move(law);
    mode.values[key] = std::move(setting);
  };
  set("time_to_failure", never());
  if (fault.has("for")) {
    mode.values.erase("mttr");
    set("time_to_repair", fault.law("for"));
  }
  if (of != nullptr) {
    Setting imitates;
    imitates.value = fault.text("mode");
    mode.values[kImitates] = std::move(imitates);
  } else {
    Setting effect;
    effect.value = fault.has("effect") ? fault.text("effect") : std::string("crash");
    mode.values["effect"] = std::move(effect);
  }
  return mode;
}

Settings mode_by_hand() {
  Setting for_ever;
  for_ever.value = never();
  Settings fault;
  fault.values["for"] = std::move(for_ever);
  return scripted_mode(fault, nullptr);
}

void compile_script(const std::vector<ScriptedFault>& faults, ModelBuilder& model) {
  std::map<double, std::vector<const ScriptedFault*>> by_phase;
  for (const ScriptedFault& fault : faults) {
    if (fault.when.phase_s > 0) by_phase[fault.when.phase_s].push_back(&fault);
  }
  const auto every = [&](const ScriptedFault& fault) {
    return fault.when.once() ? kNone<LawId> : model.law(fault.when.every);
  };
  for (const ScriptedFault& fault : faults) {
    if (fault.when.phase_s > 0 && by_phase.at(fault.when.phase_s).size() > 1) continue;
    const TimerId timer = model.timer(fault.name);
    model.counts_as(timer, model.origin(fault.modes.front()));
    const Script::Fault one{fault.modes, timer, model.law(fault.when.first), every(fault)};
    model.reaction(fault.name + "#script",
                   std::make_unique<Script>(std::vector{one}, kNone<TimerId>, kNone<LawId>), {});
  }
  // Those of one phase keep their distance.
  for (const auto& [phase_s, together] : by_phase) {
    if (together.size() < 2) continue;
    const std::string name = fmt::format("phase of {:g} s", phase_s);
    const TimerId moment = model.timer(name);
    model.counts_as(moment, model.origin(together.front()->modes.front()));
    std::vector<Script::Fault> all;
    for (const ScriptedFault* fault : together) {
      all.push_back({fault->modes, model.timer(fault->name),
                     model.law(deterministic(fault->when.first_s)), every(*fault)});
    }
    model.reaction(
        name + "#script",
        std::make_unique<Script>(std::move(all), moment, model.law(uniform(0.0, phase_s))), {});
  }
}

}  // namespace nines
