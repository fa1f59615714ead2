#include "models/mechanisms/overload.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <limits>
#include <memory>

#include "models/compiled/serving.hpp"

namespace nines {
namespace {

/// Follows how long a request waits, first in, first out: the queues of all members are taken to be
/// equally long. The wait grows with each second by what is asked for in it, in seconds of work,
/// less the second that passes.
class Overload final : public Reaction {
 public:
  struct Plan {
    EvaluationId use{};
    std::size_t first_of_use = 0;
    FluidId wait{};  ///< in seconds
    double gives_up_s = 0.0;
    CellId in_time{};
    TimerId late{};
    TimerId relieved{};
    TimerId emptied{};
    CellId members{};                 ///< that serve
    CellId busy{};                    ///< not 0 while something waits
    CellId has_room = kNone<CellId>;  ///< with a bound that is below what clients wait
    double longest_s = 0.0;
    TimerId full = kNone<TimerId>;
    CellId serves = kNone<CellId>;  ///< with restarts
    TimerId restart = kNone<TimerId>;
    TimerId back = kNone<TimerId>;
    LawId after{};
    LawId takes{};
    TimerId closes = kNone<TimerId>;  ///< with a circuit breaker
    LawId breaker{};
  };
  explicit Overload(Plan plan) : plan_(plan) {}

  void wake(Context& context, Wake why) const override {
    if (why.is(plan_.late)) {
      context.set(plan_.in_time, 0);
      if (plan_.closes != kNone<TimerId>) context.start(plan_.closes, plan_.breaker);
    }
    if (why.is(plan_.emptied)) context.set(plan_.busy, 0);
    const bool closes = plan_.closes != kNone<TimerId> && why.is(plan_.closes);
    if (closes || why.is(plan_.relieved) || why.is(plan_.emptied)) answer_in_time(context);
    if (plan_.serves != kNone<CellId>) restart(context, why);
    const GroupUse use = GroupUse::read(context, plan_.use, plan_.first_of_use);
    count(context, static_cast<int>(use.members));
    const double grows = use.members > 0 ? use.asked / use.members - 1.0 : -1.0;
    if (context.inflow(plan_.wait) != grows) context.flow(plan_.wait, grows);
    if (plan_.has_room != kNone<CellId>) fill(context, why, grows);
    const bool in_time = context.cell(plan_.in_time) != 0;
    const bool broken = !in_time && plan_.closes != kNone<TimerId>;  // nobody asks until it closes
    if (grows > 0) context.set(plan_.busy, 1);
    // What is rejected before it waits for too long is never late.
    const bool bounded = plan_.has_room != kNone<CellId>;
    await(context, plan_.late, plan_.gives_up_s, in_time && grows > 0 && !bounded);
    await(context, plan_.relieved, plan_.gives_up_s, !in_time && !broken && grows < 0);
    // Also where more members have brought the wait below the time at which it is looked for.
    await(context, plan_.emptied, 0.0, context.cell(plan_.busy) != 0 && !broken && grows < 0);
  }

  void declare(RandomSources& sources) const override {
    const bool has_breaker = plan_.closes != kNone<TimerId>;
    const bool restarts = plan_.restart != kNone<TimerId>;
    if (has_breaker) sources.add_duration("circuit breaker", plan_.breaker);
    if (restarts)
      sources.add_durations("restart after overload", std::array{plan_.after, plan_.takes});
    sources.is_deterministic = !has_breaker && !restarts;
  }

 private:
  void await(Context& context, TimerId timer, double wait_s, bool comes) const {
    if (!comes) {
      context.cancel(timer);
    } else if (!context.pending(timer)) {
      context.when(plan_.wait, wait_s, timer);
    }
  }

  /// Clients whose circuit breaker is open do not see it, and send nothing until that closes.
  void answer_in_time(Context& context) const {
    if (plan_.closes != kNone<TimerId> && context.pending(plan_.closes)) return;
    context.set(plan_.in_time, 1);
  }

  /// A member that is lost takes its queue with it, and the wait at the others stays as it is. A
  /// new member has an empty queue and takes its share of the work.
  void count(Context& context, int members) const {
    const int before = context.cell(plan_.members);
    if (members == before) return;
    if (members > before && before > 0) {
      context.scale(plan_.wait, static_cast<double>(before) / members);
    } else if (members == 0) {
      context.level(plan_.wait, 0.0);
      answer_in_time(context);
      context.set(plan_.busy, 0);
    }
    context.set(plan_.members, members);
  }

  /// What would wait for too long is rejected while the queue stands at its bound.
  void fill(Context& context, Wake why, double grows) const {
    if (why.is(plan_.full)) context.set(plan_.has_room, 0);
    if (grows <= 0) context.set(plan_.has_room, 1);
    await(context, plan_.full, plan_.longest_s, grows > 0 && context.cell(plan_.has_room) != 0);
  }

  /// With the members goes all that waits.
  void restart(Context& context, Wake why) const {
    if (why.is(plan_.back)) context.set(plan_.serves, 1);
    if (why.is(plan_.restart)) {
      context.set(plan_.serves, 0);
      answer_in_time(context);
      context.set(plan_.busy, 0);
      context.level(plan_.wait, 0.0);
      context.start(plan_.back, plan_.takes);
    }
    if (context.cell(plan_.in_time) != 0 || context.cell(plan_.busy) == 0) {
      context.cancel(plan_.restart);
    } else if (!context.pending(plan_.restart)) {
      context.start(plan_.restart, plan_.after);
    }
  }

  Plan plan_;
};

}  // namespace

Parameter overload_key() {
  Parameter tries = count("tries_again", 100, "0", "each request is sent once",
                          "Number of further tries of a request that got no answer in time.");
  tries.low = 0;
  auto record = std::make_shared<Record>();
  record->name = "overload";
  record->help =
      "What happens while more is asked of the members than they can do: requests wait. "
      "Without this key they serve what they can, and the rest fails at once.";
  record->parameters = {
      quantity("gives_up_after", Dimension::duration,
               "Time after which a client waits no more. Members do its request all the same.")
          .needed()
          .above_zero(),
      tries,
      quantity("budget", Dimension::fraction,
               "Largest number of further tries, as a percentage of the requests (Finagle 24, "
               "`RetryBudget`: 20 %). Without it there is no limit."),
      quantity(
          "budget_extra", Dimension::rate,
          "Rate of further tries that are allowed beside `budget`. Finagle allows 10/s for each "
          "client process (`minRetriesPerSec`), and Linkerd, too.")
          .by_default("0/s", "the percentage alone"),
      quantity("longest_wait", Dimension::duration,
               "Longest wait that a member accepts: it rejects at once what would wait longer. "
               "Without it the queue has no limit."),
      quantity("breaker", Dimension::duration,
               "Circuit breaker: time for which clients send nothing after answers came too late. "
               "Then they try again.")
          .above_zero(),
      law_of_time("restarts_after",
                  "Time of overload after which all members are restarted, by their checks or by "
                  "people; what waits is lost. Without it nobody restarts them."),
      law_of_time("restart", "Time for which the members are away then.")
          .by_default("0s", "they are back at once")};
  return record_of("overload", record, record->help);
}

void prepare_overload(CompiledGroup& group, const Settings& settings, ModelBuilder& model) {
  const SignalId in_time = model.flag(model.cell({group.name + "/in time", 0, 1, 1}));
  const double tries = settings.number("tries_again");
  group.tells_use = true;
  const double again = std::min(tries, settings.number_or("budget", tries));
  CompiledGroup::Overload overload;
  overload.in_time = in_time;
  if (settings.has("breaker")) {
    overload.load_if_late = 0.0;  // nobody asks
  } else {
    overload.load_if_late = 1.0 + again;
    overload.more_per_s = settings.number("budget_extra");
    overload.most_if_late = 1.0 + tries;
  }
  overload.busy = model.flag(model.cell({group.name + "/busy", 0, 1, 0}));
  group.waits.emplace_back(in_time, "overload");
  if (settings.number_or("longest_wait", 1e300) <= settings.number("gives_up_after")) {
    overload.has_room = model.flag(model.cell({group.name + "/has room", 0, 1, 1}));
  }
  group.overload = overload;
  if (!settings.has("restarts_after")) return;
  group.overload->serves = model.flag(model.cell({group.name + "/restarted", 0, 1, 1}));
  group.conditions.push_back(group.overload->serves);
  group.waits.emplace_back(group.overload->serves, "restart");
  for (CompiledGroup::Member& member : group.members) {  // checks and sessions miss them, too
    if (member.usable == kNone<SignalId>) continue;
    member.usable = model.gate(fmt::format("{}/{} runs", group.name, member.name()), 2,
                               {member.usable, group.overload->serves});
  }
}

void compile_overload(const CompiledGroup& group, const GroupView& view, const Settings& settings,
                      ModelBuilder& model) {
  const std::string of = group.name + "/overload";
  Overload::Plan plan;
  plan.use = view.use;
  plan.first_of_use = view.first_of_use;
  plan.gives_up_s = settings.number("gives_up_after");
  plan.wait = model.fluid(
      {of, 0.0, settings.number_or("longest_wait", std::numeric_limits<double>::infinity()), 0.0});
  plan.in_time = model.cell_of(group.overload->in_time);
  plan.busy = model.cell_of(group.overload->busy);
  plan.late = model.timer(of + "/late", group.name + " answers too late");
  plan.relieved = model.timer(of + "/relieved", group.name + " answers in time again");
  const auto members = static_cast<int>(group.members.size());
  plan.members = model.cell({of + "/members", 0, members, members});
  plan.emptied = model.timer(of + "/emptied", group.name + " answers in time again");
  if (group.overload->has_room != kNone<SignalId>) {
    plan.has_room = model.cell_of(group.overload->has_room);
    plan.longest_s = settings.number("longest_wait");
    plan.full = model.timer(of + "/full", "the queues of " + group.name + " are full");
  }
  if (settings.has("breaker")) {
    plan.closes = model.timer(of + "/breaker", "clients of " + group.name + " try again");
    plan.breaker = model.law(deterministic(settings.number("breaker")));
  }
  if (group.overload->serves != kNone<SignalId>) {
    plan.serves = model.cell_of(group.overload->serves);
    plan.restart = model.timer(of + "/restart", "all members of " + group.name + " are restarted");
    plan.back = model.timer(of + "/back", "all members of " + group.name + " are back");
    plan.after = model.law(settings.law("restarts_after"));
    plan.takes = model.law(settings.law("restart"));
  }
  Watches watches;
  watches.numbers.push_back(view.use);
  model.reaction(group.name + "#overload", std::make_unique<Overload>(plan), std::move(watches));
}

}  // namespace nines
