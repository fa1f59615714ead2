#include "models/mechanisms/overload.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <limits>
#include <memory>

#include "models/compiled/serving.hpp"

namespace nines {
namespace {

/// Tracks the queueing delay as a fluid, assuming equally long FIFO queues at all members. The
/// delay changes at the rate (offered work per member, in seconds per second) - 1.
class OverloadTracker final : public Reaction {
 public:
  struct Plan {
    EvaluationId usage{};
    std::size_t first_usage_number = 0;
    FluidId queue_delay{};  ///< in seconds
    double client_timeout_s = 0.0;
    CellId answers_in_time{};
    TimerId late_timer{};
    TimerId recovery_timer{};
    TimerId empty_timer{};
    CellId serving_count{};                  ///< number of members that are serving
    CellId has_backlog{};                    ///< not 0 while requests are queued
    CellId queue_has_space = kNone<CellId>;  ///< kNone unless `longest_wait` <= the client timeout
    double max_wait_s = 0.0;
    TimerId full_timer = kNone<TimerId>;
    CellId is_running = kNone<CellId>;  ///< 0 during a restart; kNone: no `restarts_after`
    TimerId restart_timer = kNone<TimerId>;
    TimerId restart_done_timer = kNone<TimerId>;
    DistributionId restart_delay{};
    DistributionId restart_time{};
    TimerId breaker_timer = kNone<TimerId>;  ///< kNone: no circuit breaker
    DistributionId breaker_open_time{};
  };
  explicit OverloadTracker(Plan plan) : plan_(plan) {}

  void wake(Context& context, Wake why) const override {
    if (why.is(plan_.late_timer)) {
      context.set(plan_.answers_in_time, 0);
      if (plan_.breaker_timer != kNone<TimerId>)
        context.start(plan_.breaker_timer, plan_.breaker_open_time);
    }
    if (why.is(plan_.empty_timer)) context.set(plan_.has_backlog, 0);
    const bool breaker_closes =
        plan_.breaker_timer != kNone<TimerId> && why.is(plan_.breaker_timer);
    if (breaker_closes || why.is(plan_.recovery_timer) || why.is(plan_.empty_timer))
      resume_timely_answers(context);
    if (plan_.is_running != kNone<CellId>) update_restart(context, why);
    const GroupUsage usage = GroupUsage::read(context, plan_.usage, plan_.first_usage_number);
    set_serving_count(context, static_cast<int>(usage.serving));
    const double slope = usage.serving > 0 ? usage.demand / usage.serving - 1.0 : -1.0;
    if (context.inflow_per_s(plan_.queue_delay) != slope)
      context.set_flow(plan_.queue_delay, slope);
    if (plan_.queue_has_space != kNone<CellId>) update_queue_limit(context, why, slope);
    const bool answers_in_time = context.cell(plan_.answers_in_time) != 0;
    // While the circuit breaker is open, clients send no requests.
    const bool breaker_open = !answers_in_time && plan_.breaker_timer != kNone<TimerId>;
    if (slope > 0) context.set(plan_.has_backlog, 1);
    // A bounded queue rejects requests before they can time out.
    const bool bounded = plan_.queue_has_space != kNone<CellId>;
    watch_level(context, plan_.late_timer, plan_.client_timeout_s,
                answers_in_time && slope > 0 && !bounded);
    watch_level(context, plan_.recovery_timer, plan_.client_timeout_s,
                !answers_in_time && !breaker_open && slope < 0);
    // Also ends the overload if added members made the delay jump below the client timeout.
    watch_level(context, plan_.empty_timer, 0.0,
                context.cell(plan_.has_backlog) != 0 && !breaker_open && slope < 0);
  }

  void declare_randomness(RandomSources& sources) const override {
    const bool has_breaker = plan_.breaker_timer != kNone<TimerId>;
    const bool restarts = plan_.restart_timer != kNone<TimerId>;
    if (has_breaker) sources.add_duration("circuit breaker", plan_.breaker_open_time);
    if (restarts)
      sources.add_durations("restart after overload",
                            std::array{plan_.restart_delay, plan_.restart_time});
    sources.is_deterministic = !has_breaker && !restarts;
  }

 private:
  void watch_level(Context& context, TimerId timer, double level_s, bool is_approaching) const {
    if (!is_approaching) {
      context.cancel(timer);
    } else if (!context.is_pending(timer)) {
      context.start_at_level(plan_.queue_delay, level_s, timer);
    }
  }

  /// Marks answers as in time again, unless the clients' circuit breaker is still open.
  void resume_timely_answers(Context& context) const {
    if (plan_.breaker_timer != kNone<TimerId> && context.is_pending(plan_.breaker_timer)) return;
    context.set(plan_.answers_in_time, 1);
  }

  /// Adjusts the delay to a new number of members. A lost member takes its queue with it, so the
  /// delay is unchanged. A new member starts empty and takes its share of the backlog.
  void set_serving_count(Context& context, int serving) const {
    const int old_count = context.cell(plan_.serving_count);
    if (serving == old_count) return;
    if (serving > old_count && old_count > 0) {
      context.scale_level(plan_.queue_delay, static_cast<double>(old_count) / serving);
    } else if (serving == 0) {
      context.set_level(plan_.queue_delay, 0.0);
      resume_timely_answers(context);
      context.set(plan_.has_backlog, 0);
    }
    context.set(plan_.serving_count, serving);
  }

  /// Tracks whether the delay is at `max_wait_s`, where further requests are rejected.
  void update_queue_limit(Context& context, Wake why, double slope) const {
    if (why.is(plan_.full_timer)) context.set(plan_.queue_has_space, 0);
    if (slope <= 0) context.set(plan_.queue_has_space, 1);
    watch_level(context, plan_.full_timer, plan_.max_wait_s,
                slope > 0 && context.cell(plan_.queue_has_space) != 0);
  }

  /// Restarts all members after `restart_delay` of overload, which discards the queued requests.
  void update_restart(Context& context, Wake why) const {
    if (why.is(plan_.restart_done_timer)) context.set(plan_.is_running, 1);
    if (why.is(plan_.restart_timer)) {
      context.set(plan_.is_running, 0);
      resume_timely_answers(context);
      context.set(plan_.has_backlog, 0);
      context.set_level(plan_.queue_delay, 0.0);
      context.start(plan_.restart_done_timer, plan_.restart_time);
    }
    if (context.cell(plan_.answers_in_time) != 0 || context.cell(plan_.has_backlog) == 0) {
      context.cancel(plan_.restart_timer);
    } else if (!context.is_pending(plan_.restart_timer)) {
      context.start(plan_.restart_timer, plan_.restart_delay);
    }
  }

  Plan plan_;
};

}  // namespace

Parameter overload_key() {
  Parameter retries = count("tries_again", 100, "0", "each request is sent once",
                            "Number of further tries of a request that got no answer in time.");
  retries.min = 0;
  auto schema = std::make_shared<MapSchema>();
  schema->name = "overload";
  schema->help =
      "What happens while more is asked of the members than they can do: requests wait. "
      "Without this key they serve what they can, and the rest fails at once.";
  schema->parameters = {
      quantity("gives_up_after", Dimension::duration,
               "Time after which a client waits no more. Members do its request all the same.")
          .required()
          .above_zero(),
      retries,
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
      random_time("restarts_after",
                  "Time of overload after which all members are restarted, by their checks or by "
                  "people; what waits is lost. Without it nobody restarts them."),
      random_time("restart", "Time for which the members are away then.")
          .by_default("0s", "they are back at once")};
  return map_of("overload", schema, schema->help);
}

void prepare_overload(CompiledGroup& group, const Settings& settings, ModelBuilder& model) {
  const SignalId answers_in_time =
      model.nonzero_signal(model.add_cell({group.name + "/in time", 0, 1, 1}));
  const double retries = settings.number("tries_again");
  group.needs_usage = true;
  const double budgeted_retries = std::min(retries, settings.number_or("budget", retries));
  CompiledGroup::OverloadState overload;
  overload.on_time = answers_in_time;
  if (settings.has("breaker")) {
    overload.retry_load_factor = 0.0;  // clients send nothing while the breaker is open
  } else {
    overload.retry_load_factor = 1.0 + budgeted_retries;
    overload.extra_retries_per_s = settings.number("budget_extra");
    overload.max_load_factor = 1.0 + retries;
  }
  overload.has_backlog = model.nonzero_signal(model.add_cell({group.name + "/busy", 0, 1, 0}));
  group.waits.emplace_back(answers_in_time, "overload");
  if (settings.number_or("longest_wait", 1e300) <= settings.number("gives_up_after")) {
    overload.queue_has_space =
        model.nonzero_signal(model.add_cell({group.name + "/has room", 0, 1, 1}));
  }
  group.overload = overload;
  if (!settings.has("restarts_after")) return;
  group.overload->not_restarting =
      model.nonzero_signal(model.add_cell({group.name + "/restarted", 0, 1, 1}));
  group.conditions.push_back(group.overload->not_restarting);
  group.waits.emplace_back(group.overload->not_restarting, "restart");
  // Health checks and sessions also see the members as down during the restart.
  for (CompiledGroup::Member& member : group.members) {
    if (member.usable == kNone<SignalId>) continue;
    member.usable = model.add_gate(fmt::format("{}/{} runs", group.name, member.name()), 2,
                                   {member.usable, group.overload->not_restarting});
  }
}

void compile_overload(const CompiledGroup& group, const PolicyInputs& inputs,
                      const Settings& settings, ModelBuilder& model) {
  const std::string prefix = group.name + "/overload";
  OverloadTracker::Plan plan;
  plan.usage = inputs.usage_evaluation;
  plan.first_usage_number = inputs.first_usage_number;
  plan.client_timeout_s = settings.number("gives_up_after");
  plan.queue_delay = model.add_fluid(
      {prefix, 0.0, settings.number_or("longest_wait", std::numeric_limits<double>::infinity()),
       0.0});
  plan.answers_in_time = model.cell_of_flag(group.overload->on_time);
  plan.has_backlog = model.cell_of_flag(group.overload->has_backlog);
  plan.late_timer = model.add_timer(prefix + "/late", group.name + " answers too late");
  plan.recovery_timer =
      model.add_timer(prefix + "/relieved", group.name + " answers in time again");
  const auto member_count = static_cast<int>(group.members.size());
  plan.serving_count = model.add_cell({prefix + "/members", 0, member_count, member_count});
  plan.empty_timer = model.add_timer(prefix + "/emptied", group.name + " answers in time again");
  if (group.overload->queue_has_space != kNone<SignalId>) {
    plan.queue_has_space = model.cell_of_flag(group.overload->queue_has_space);
    plan.max_wait_s = settings.number("longest_wait");
    plan.full_timer =
        model.add_timer(prefix + "/full", "the queues of " + group.name + " are full");
  }
  if (settings.has("breaker")) {
    plan.breaker_timer =
        model.add_timer(prefix + "/breaker", "clients of " + group.name + " try again");
    plan.breaker_open_time = model.add_distribution(deterministic(settings.number("breaker")));
  }
  if (group.overload->not_restarting != kNone<SignalId>) {
    plan.is_running = model.cell_of_flag(group.overload->not_restarting);
    plan.restart_timer =
        model.add_timer(prefix + "/restart", "all members of " + group.name + " are restarted");
    plan.restart_done_timer =
        model.add_timer(prefix + "/back", "all members of " + group.name + " are back");
    plan.restart_delay = model.add_distribution(settings.distribution("restarts_after"));
    plan.restart_time = model.add_distribution(settings.distribution("restart"));
  }
  WatchList watches;
  watches.evaluations.push_back(inputs.usage_evaluation);
  model.add_reaction(group.name + "#overload", std::make_unique<OverloadTracker>(plan),
                     std::move(watches));
}

}  // namespace nines
