#include "models/mechanisms/load/overload.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <limits>
#include <memory>

#include "models/serving/serving.hpp"

namespace nines {
namespace {

/// Tracks the queueing delay as a continuous level, assuming equal FIFO queues at all members. The
/// delay changes at the rate (offered work per member, in seconds per second) - 1.
class OverloadTracker final : public Reaction {
 public:
  struct Config {
    SignalFunctionId usage_source{};
    std::size_t usage_offset = 0;
    FluidId queue_delay{};  ///< in seconds
    double client_timeout_s = 0.0;
    VariableId answers_in_time{};
    TimerId timeouts_begin_timer{};
    TimerId timeouts_end_timer{};
    TimerId queue_empty_timer{};
    VariableId serving_count{};  ///< number of members that are serving
    VariableId has_backlog{};    ///< not 0 while requests are queued
    /// 0 while the queue is full; kNone unless the longest wait is at most the client timeout.
    VariableId queue_has_space = kNone<VariableId>;
    double max_wait_s = 0.0;
    TimerId queue_full_timer = kNone<TimerId>;
    /// 0 during a restart; kNone: overload never causes one.
    VariableId is_running = kNone<VariableId>;
    TimerId restart_timer = kNone<TimerId>;
    TimerId restart_done_timer = kNone<TimerId>;
    DistributionId restart_delay{};
    DistributionId restart_time{};
    TimerId breaker_timer = kNone<TimerId>;  ///< kNone: no circuit breaker
    DistributionId breaker_open_time{};
  };
  explicit OverloadTracker(Config config) : config_(config) {}

  void wake(ReactionContext& context, WakeReason why) const override {
    if (why.is(config_.timeouts_begin_timer)) {
      context.set(config_.answers_in_time, 0);
      if (config_.breaker_timer != kNone<TimerId>)
        context.start(config_.breaker_timer, config_.breaker_open_time);
    }
    if (why.is(config_.queue_empty_timer)) context.set(config_.has_backlog, 0);
    const bool breaker_closes =
        config_.breaker_timer != kNone<TimerId> && why.is(config_.breaker_timer);
    if (breaker_closes || why.is(config_.timeouts_end_timer) || why.is(config_.queue_empty_timer))
      mark_responses_in_time(context);
    if (config_.is_running != kNone<VariableId>) restart_if_due(context, why);
    const GroupUsage usage =
        GroupUsage::read_from_state(context, config_.usage_source, config_.usage_offset);
    set_serving_member_count(context, static_cast<int>(usage.up_member_count));
    const double delay_growth_rate =
        usage.up_member_count > 0 ? usage.demanded_member_equivalents / usage.up_member_count - 1.0
                                  : -1.0;
    if (context.inflow_per_s(config_.queue_delay) != delay_growth_rate)
      context.set_flow_rate(config_.queue_delay, delay_growth_rate);
    if (config_.queue_has_space != kNone<VariableId>)
      update_queue_full(context, why, delay_growth_rate);
    const bool answers_in_time = context.variable(config_.answers_in_time) != 0;
    // While the circuit breaker is open, clients send no requests.
    const bool breaker_open = !answers_in_time && config_.breaker_timer != kNone<TimerId>;
    if (delay_growth_rate > 0) context.set(config_.has_backlog, 1);
    // A bounded queue rejects requests before they can time out.
    const bool bounded = config_.queue_has_space != kNone<VariableId>;
    update_queue_delay_timer(context, config_.timeouts_begin_timer, config_.client_timeout_s,
                             answers_in_time && delay_growth_rate > 0 && !bounded);
    update_queue_delay_timer(context, config_.timeouts_end_timer, config_.client_timeout_s,
                             !answers_in_time && !breaker_open && delay_growth_rate < 0);
    // This timer also ends the overload if new members made the delay jump below the timeout.
    update_queue_delay_timer(
        context, config_.queue_empty_timer, 0.0,
        context.variable(config_.has_backlog) != 0 && !breaker_open && delay_growth_rate < 0);
    if (config_.is_running != kNone<VariableId>) update_restart_timer(context);
  }

  void declare_randomness(DeclaredRandomness& sources) const override {
    const bool has_breaker = config_.breaker_timer != kNone<TimerId>;
    const bool restarts = config_.restart_timer != kNone<TimerId>;
    if (has_breaker) sources.add_duration("circuit breaker", config_.breaker_open_time);
    if (restarts) {
      sources.add_durations("restart after overload",
                            std::array{config_.restart_delay, config_.restart_time});
    }
    sources.is_deterministic = !has_breaker && !restarts;
  }

 private:
  void update_queue_delay_timer(ReactionContext& context, TimerId timer, double threshold_s,
                                bool is_approaching) const {
    if (!is_approaching) {
      context.cancel(timer);
    } else if (!context.is_pending(timer)) {
      context.fire_timer_at_level(config_.queue_delay, threshold_s, timer);
    }
  }

  /// Records that responses beat the client timeout again, unless the circuit breaker is open.
  void mark_responses_in_time(ReactionContext& context) const {
    if (config_.breaker_timer != kNone<TimerId> && context.is_pending(config_.breaker_timer))
      return;
    context.set(config_.answers_in_time, 1);
  }

  /// Adjusts the delay to a new number of members. A lost member takes its queue with it, so the
  /// delay is unchanged. A new member starts empty and takes its share of the backlog.
  void set_serving_member_count(ReactionContext& context, int serving) const {
    const int old_count = context.variable(config_.serving_count);
    if (serving == old_count) return;
    if (serving > old_count && old_count > 0) {
      context.scale_level(config_.queue_delay, static_cast<double>(old_count) / serving);
    } else if (serving == 0) {
      context.set_level(config_.queue_delay, 0.0);
      mark_responses_in_time(context);
      context.set(config_.has_backlog, 0);
    }
    context.set(config_.serving_count, serving);
  }

  /// Tracks whether the delay is at `max_wait_s`, where further requests are rejected.
  void update_queue_full(ReactionContext& context, WakeReason why, double delay_growth_rate) const {
    if (why.is(config_.queue_full_timer)) context.set(config_.queue_has_space, 0);
    if (delay_growth_rate <= 0) context.set(config_.queue_has_space, 1);
    update_queue_delay_timer(
        context, config_.queue_full_timer, config_.max_wait_s,
        delay_growth_rate > 0 && context.variable(config_.queue_has_space) != 0);
  }

  /// Restarts all members after `restart_delay` of overload, which discards the queued requests.
  void restart_if_due(ReactionContext& context, WakeReason why) const {
    if (why.is(config_.restart_done_timer)) context.set(config_.is_running, 1);
    if (why.is(config_.restart_timer)) {
      context.set(config_.is_running, 0);
      mark_responses_in_time(context);
      context.set(config_.has_backlog, 0);
      context.set_level(config_.queue_delay, 0.0);
      context.start(config_.restart_done_timer, config_.restart_time);
    }
  }
  void update_restart_timer(ReactionContext& context) const {
    if (context.variable(config_.answers_in_time) != 0 ||
        context.variable(config_.has_backlog) == 0) {
      context.cancel(config_.restart_timer);
    } else if (!context.is_pending(config_.restart_timer)) {
      context.start(config_.restart_timer, config_.restart_delay);
    }
  }

  Config config_;
};

}  // namespace

Parameter overload_key() {
  Parameter retries = count("tries_again", 100, "0", "each request is sent once",
                            "Number of times a client retries a request that timed out.")
                          .labelled("wait before a retry");
  retries.min = 0;
  auto schema = std::make_shared<MapSchema>();
  schema->name = "overload";
  schema->help =
      "Overload behaviour: requests are queued when the load exceeds the members' capacity. "
      "Without this key, members serve up to their capacity and excess requests fail immediately.";
  schema->parameters = {
      quantity("gives_up_after", Dimension::duration,
               "Client timeout. Members still process a request after its client has timed out.")
          .labelled("time until giving up")
          .required()
          .above_zero(),
      retries,
      quantity("budget", Dimension::fraction,
               "Retry budget: maximum retries as a percentage of requests (Finagle 24, "
               "`RetryBudget`: 20 %). Default: unlimited.")
          .labelled("retry budget"),
      quantity("budget_extra", Dimension::rate,
               "Rate of extra retries that are allowed in addition to the `budget` percentage. "
               "Finagle (`minRetriesPerSec`) and Linkerd allow 10/s per client process.")
          .labelled("extra retry budget")
          .by_default("0/s", "only the `budget` percentage applies"),
      quantity("longest_wait", Dimension::duration,
               "Maximum queueing time. A member immediately rejects requests that would wait "
               "longer. Default: the queue is unbounded.")
          .labelled("longest wait"),
      quantity("breaker", Dimension::duration,
               "How long the circuit breaker stays open after requests time out. Clients send no "
               "requests during this time, then try again.")
          .labelled("circuit breaker")
          .above_zero(),
      random_time_key("restarts_after",
                      "How long an overload lasts before health checks or operators restart all "
                      "members. Queued requests are lost. Default: members are never restarted.")
          .labelled("wait before a restart"),
      random_time_key("restart",
                      "How long the members are down during a restart caused by overload.")
          .labelled("restart time")
          .by_default("0s", "the restart is instant")};
  return map_of("overload", schema, schema->help).labelled("overload");
}

void prepare_overload(CompiledGroup& group, const OverloadSpec& spec, ModelBuilder& model) {
  const SignalId answers_in_time =
      model.nonzero_signal(model.add_variable({group.name + "/in time", 0, 1, 1}));
  const double retries = *spec.tries_again;
  group.needs_utilisation = true;
  const double budgeted_retries = std::min(retries, spec.budget.value_or(retries));
  CompiledGroup::RetryStormState overload;
  overload.on_time = answers_in_time;
  if (spec.breaker_s) {
    overload.retry_load_factor = 0.0;  // clients send nothing while the breaker is open
  } else {
    overload.retry_load_factor = 1.0 + budgeted_retries;
    overload.extra_retries_per_s = *spec.budget_extra_per_s;
    overload.max_load_factor = 1.0 + retries;
  }
  overload.has_backlog = model.nonzero_signal(model.add_variable({group.name + "/busy", 0, 1, 0}));
  group.downtime_phases.push_back({answers_in_time, DowntimePhase::overload});
  if (spec.longest_wait_s.value_or(1e300) <= *spec.gives_up_after_s) {
    overload.queue_has_space =
        model.nonzero_signal(model.add_variable({group.name + "/has room", 0, 1, 1}));
  }
  group.overload = overload;
  if (!spec.restarts_after) return;
  group.overload->not_restarting =
      model.nonzero_signal(model.add_variable({group.name + "/restarted", 0, 1, 1}));
  group.availability_conditions.push_back(group.overload->not_restarting);
  group.downtime_phases.push_back({group.overload->not_restarting, DowntimePhase::restart});
  // Health checks and sessions also see the members as down during the restart.
  for (CompiledGroup::Member& member : group.members) {
    if (member.usable == kNone<SignalId>) continue;
    member.usable = model.add_gate(fmt::format("{}/{} runs", group.name, member.name()), 2,
                                   {member.usable, group.overload->not_restarting});
  }
}

void compile_overload(CompiledGroup& group, const PolicyInputs& inputs, const OverloadSpec& spec,
                      ModelBuilder& model) {
  const std::string prefix = group.name + "/overload";
  OverloadTracker::Config config;
  config.usage_source = inputs.group_usage_function;
  config.usage_offset = inputs.group_usage_output_offset;
  config.client_timeout_s = *spec.gives_up_after_s;
  config.queue_delay = group.overload->queue_delay = model.add_fluid(
      {prefix, 0.0, spec.longest_wait_s.value_or(std::numeric_limits<double>::infinity()), 0.0});
  config.answers_in_time = model.variable_tested_by(group.overload->on_time);
  config.has_backlog = model.variable_tested_by(group.overload->has_backlog);
  config.timeouts_begin_timer = model.add_timer(
      prefix + "/late", Message("{} is overloaded, and requests time out", group.name));
  config.timeouts_end_timer = model.add_timer(
      prefix + "/relieved", Message("{} responds within the timeout again", group.name));
  const auto member_count = static_cast<int>(group.members.size());
  config.serving_count = model.add_variable({prefix + "/members", 0, member_count, member_count});
  config.queue_empty_timer = model.add_timer(
      prefix + "/emptied", Message("{} responds within the timeout again", group.name));
  if (group.overload->queue_has_space != kNone<SignalId>) {
    config.queue_has_space = model.variable_tested_by(group.overload->queue_has_space);
    config.max_wait_s = *spec.longest_wait_s;
    config.queue_full_timer =
        model.add_timer(prefix + "/full", Message("the queues of {} are full", group.name));
  }
  if (spec.breaker_s) {
    config.breaker_timer = model.add_timer(
        prefix + "/breaker", Message("the circuit breaker for {} closes", group.name));
    config.breaker_open_time = model.add_distribution(deterministic(*spec.breaker_s));
  }
  if (group.overload->not_restarting != kNone<SignalId>) {
    config.is_running = model.variable_tested_by(group.overload->not_restarting);
    config.restart_timer = model.add_timer(prefix + "/restart",
                                           Message("all members of {} are restarted", group.name));
    config.restart_done_timer =
        model.add_timer(prefix + "/back", Message("all members of {} are up again", group.name));
    config.restart_delay = model.add_distribution(*spec.restarts_after);
    config.restart_time = model.add_distribution(*spec.restart);
  }
  WatchList watches;
  watches.signal_functions.push_back(inputs.group_usage_function);
  model.add_reaction(group.name + "#overload", std::make_unique<OverloadTracker>(config),
                     std::move(watches));
}

}  // namespace nines
