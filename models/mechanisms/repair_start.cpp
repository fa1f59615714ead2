#include "models/mechanisms/repair_start.hpp"

#include <algorithm>

namespace nines {
namespace {

class DelayedRepair final : public Reaction {
 public:
  struct Plan {
    ModeId mode{};
    std::vector<SignalId> dependencies;
    std::vector<SignalId> revealed_by;  ///< the failure is noticed when one of these is false
    CellId is_waiting{};
    TimerId deadline_timer = kNone<TimerId>;
    DistributionId max_wait{};
  };
  explicit DelayedRepair(Plan plan) : plan_(std::move(plan)) {}

  void wake(Context& context, Wake why) const override {
    if (why.is(plan_.mode) && context.has_failed(plan_.mode)) {
      context.set(plan_.is_waiting, 1);
      if (plan_.deadline_timer != kNone<TimerId>)
        context.start(plan_.deadline_timer, plan_.max_wait);
    }
    if (context.cell(plan_.is_waiting) == 0) return;
    const auto is_up = [&](SignalId signal) { return context.value(signal); };
    // If `or_after` is the only key given, the repair always waits for that timer.
    const bool known_at_once =
        !plan_.dependencies.empty() || plan_.deadline_timer == kNone<TimerId>;
    const bool noticed = plan_.revealed_by.empty() ? known_at_once
                                                   : !std::all_of(plan_.revealed_by.begin(),
                                                                  plan_.revealed_by.end(), is_up);
    const bool can_start = std::all_of(plan_.dependencies.begin(), plan_.dependencies.end(), is_up);
    const bool deadline_passed =
        plan_.deadline_timer != kNone<TimerId> && why.is(plan_.deadline_timer);
    if (!(noticed && can_start) && !deadline_passed) return;
    context.set(plan_.is_waiting, 0);
    if (plan_.deadline_timer != kNone<TimerId>) context.cancel(plan_.deadline_timer);
    context.start_repair(plan_.mode);
  }

  void declare_randomness(RandomSources& sources) const override {
    sources.is_deterministic = plan_.deadline_timer == kNone<TimerId>;
    if (!sources.is_deterministic) sources.add_duration("wait for the repair", plan_.max_wait);
  }

 private:
  Plan plan_;
};

}  // namespace

Parameter repair_starts_key() {
  return map_of(
      "repair_starts",
      {names("needs", "component, group or domain",
             "Components, groups or domains without which the repair cannot begin: what tells of "
             "the failure, the tools, the way in."),
       names("once_down", "component, group or domain",
             "Components, groups or domains whose failure shows this one, which nobody has noticed "
             "before: a standby or a plan is found out when it is needed."),
       random_time(
           "or_after",
           "Time after which the repair begins all the same: somebody has found another "
           "way or, with `inspection`, a drill has shown the failure. Alone, it is the time "
           "from each failure to its repair. Default: never.")},
      "What must be up for the repair to begin. Default: nothing.");
}

void compile_repair_start(const std::string& name, ModeId mode, std::vector<SignalId> dependencies,
                          std::vector<SignalId> revealed_by, const Settings& settings,
                          ModelBuilder& model) {
  DelayedRepair::Plan plan;
  plan.mode = mode;
  plan.is_waiting = model.add_cell({name + "/waits for repair", 0, 1, 0});
  WatchList watches;
  watches.modes = {mode};
  for (const SignalId dependency : dependencies) watches.add_signal(dependency);
  for (const SignalId signal : revealed_by) watches.add_signal(signal);
  plan.dependencies = std::move(dependencies);
  plan.revealed_by = std::move(revealed_by);
  if (settings.has("or_after")) {
    plan.deadline_timer =
        model.add_timer(name + "/repair begins", "the repair of " + name + " begins");
    plan.max_wait = model.add_distribution(settings.distribution("or_after"));
  }
  model.add_reaction(name + "#repair", std::make_unique<DelayedRepair>(std::move(plan)),
                     std::move(watches));
}

}  // namespace nines
