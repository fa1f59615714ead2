#include "models/mechanisms/repair_start.hpp"

#include <algorithm>

namespace nines {
namespace {

class RepairStarts final : public Reaction {
 public:
  struct Plan {
    ModeId mode{};
    std::vector<SignalId> needs;
    std::vector<SignalId> shown_by;  ///< one of them is down: so it is noticed
    CellId waits{};
    TimerId otherwise = kNone<TimerId>;
    LawId after{};
  };
  explicit RepairStarts(Plan plan) : plan_(std::move(plan)) {}

  void wake(Context& context, Wake why) const override {
    if (why.is(plan_.mode) && context.failed(plan_.mode)) {
      context.set(plan_.waits, 1);
      if (plan_.otherwise != kNone<TimerId>) context.start(plan_.otherwise, plan_.after);
    }
    if (context.cell(plan_.waits) == 0) return;
    const auto up = [&](SignalId signal) { return context.value(signal); };
    // Without anything that shows it or that it needs, it waits for the drill.
    const bool at_once = !plan_.needs.empty() || plan_.otherwise == kNone<TimerId>;
    const bool noticed = plan_.shown_by.empty()
                             ? at_once
                             : !std::all_of(plan_.shown_by.begin(), plan_.shown_by.end(), up);
    const bool can = std::all_of(plan_.needs.begin(), plan_.needs.end(), up);
    const bool found = plan_.otherwise != kNone<TimerId> && why.is(plan_.otherwise);
    if (!(noticed && can) && !found) return;
    context.set(plan_.waits, 0);
    if (plan_.otherwise != kNone<TimerId>) context.cancel(plan_.otherwise);
    context.repair(plan_.mode);
  }

  void declare(RandomSources& sources) const override {
    sources.is_deterministic = plan_.otherwise == kNone<TimerId>;
    if (!sources.is_deterministic) sources.add_duration("wait for the repair", plan_.after);
  }

 private:
  Plan plan_;
};

}  // namespace

Parameter repair_starts_key() {
  return record_of(
      "repair_starts",
      {names("needs", "component, group or domain",
             "Components, groups or domains without which the repair cannot begin: what tells of "
             "the failure, the tools, the way in."),
       names("once_down", "component, group or domain",
             "Components, groups or domains whose failure shows this one, which nobody has noticed "
             "before: a standby or a plan is found out when it is needed."),
       law_of_time(
           "or_after",
           "Time after which the repair begins all the same: somebody has found another "
           "way or, with `inspection`, a drill has shown the failure. Alone, it is the time "
           "from each failure to its repair. Default: never.")},
      "What must be up for the repair to begin. Default: nothing.");
}

void compile_repair_start(const std::string& name, ModeId mode, std::vector<SignalId> needs,
                          std::vector<SignalId> shown_by, const Settings& repair_starts,
                          ModelBuilder& model) {
  RepairStarts::Plan plan;
  plan.mode = mode;
  plan.waits = model.cell({name + "/waits for repair", 0, 1, 0});
  Watches watches;
  watches.modes = {mode};
  for (const SignalId need : needs) watches.follow(need);
  for (const SignalId other : shown_by) watches.follow(other);
  plan.needs = std::move(needs);
  plan.shown_by = std::move(shown_by);
  if (repair_starts.has("or_after")) {
    plan.otherwise = model.timer(name + "/repair begins", "the repair of " + name + " begins");
    plan.after = model.law(repair_starts.law("or_after"));
  }
  model.reaction(name + "#repair", std::make_unique<RepairStarts>(std::move(plan)),
                 std::move(watches));
}

}  // namespace nines
