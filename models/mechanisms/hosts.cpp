#include "models/mechanisms/hosts.hpp"

#include <algorithm>
#include <limits>
#include <memory>

namespace nines {
namespace {

class Rescheduler final : public Reaction {
 public:
  struct Host {
    SignalId usable{};
    SignalId not_leaving = kNone<SignalId>;  ///< false while the host is drained
    struct Neighbour {                       ///< another component that may run on this host
      CellId host_number{};
      int this_host_number = 0;  ///< value of `host_number` while the neighbour is on this host
      HostResources requests{};
    };
    std::vector<Neighbour> neighbours;
    HostResources capacity{};
  };
  struct Plan {
    std::vector<Host> hosts;
    CellId host_number{};  ///< 1 + index into `hosts`; 0: evicted and waiting for a host
    CellId is_ready{};
    CellId placement_state{};  ///< a `PlacementState`
    TimerId eviction_timer{};
    TimerId start_timer{};
    DistributionId eviction_delay{};
    DistributionId start_time{};
    DistributionId move_time{};
    DistributionId scale_out_time = kNone<DistributionId>;  ///< kNone: no autoscaling
    double start_failure_probability = 0.0;
    bool can_move = true;
    SignalId scheduler_up = kNone<SignalId>;
    CellId blocks_drain = kNone<CellId>;  ///< see `HostedComponent::blocks_drain`
    std::vector<HostedComponent::DisruptionBudget> budgets;
    SignalId is_present = kNone<SignalId>;  ///< false while scaled in; kNone: no autoscaling
    HostResources requests{};
    CellId capacity_freed = kNone<CellId>;
    TimerId initial_fit_timer = kNone<TimerId>;  ///< checks that the first host has capacity
    DistributionId zero_delay{};
  };
  explicit Rescheduler(Plan plan) : plan_(std::move(plan)) {}

  void wake(Context& context, Wake why) const override {
    if (plan_.is_present != kNone<SignalId> && !context.value(plan_.is_present)) {
      on_scaled_in(context);
      return;
    }
    if (why.by == Wake::By::begin) {
      if (!has_usable_host(context)) on_host_lost(context);
      // Check the first host's capacity only after autoscaling has set the initial members.
      if (plan_.initial_fit_timer != kNone<TimerId>)
        context.start(plan_.initial_fit_timer, plan_.zero_delay);
      return;
    }
    if (plan_.initial_fit_timer != kNone<TimerId> && why.is(plan_.initial_fit_timer) &&
        context.cell(plan_.host_number) > 0 &&
        !fits_on(context,
                 plan_.hosts[static_cast<std::size_t>(context.cell(plan_.host_number) - 1)])) {
      leave_host(context);
    }
    if (why.is(plan_.eviction_timer)) context.set(plan_.placement_state, kEvictionDue);
    if (why.is(plan_.start_timer)) {
      const bool is_new = context.cell(plan_.placement_state) == kNewStarting;
      const double weights[] = {1.0 - plan_.start_failure_probability,
                                plan_.start_failure_probability};
      if (is_new && plan_.start_failure_probability > 0 && context.choose(weights) == 1) {
        // A failed start is retried, and takes the full start-up time again.
        context.start(plan_.start_timer, plan_.scale_out_time);
        return;
      }
      context.set(plan_.is_ready, 1);
      if (is_new) context.set(plan_.placement_state, kPlaced);
    }
    // Eviction needs the scheduler. If the host returns before the scheduler, the component stays.
    if (context.cell(plan_.placement_state) == kEvictionDue && scheduler_is_up(context) &&
        !has_usable_host(context)) {
      leave_host(context);
    }
    if (context.cell(plan_.host_number) == 0) {
      reschedule(context);
      return;
    }
    if (!has_usable_host(context)) {
      on_host_lost(context);
      return;
    }
    if (plan_.can_move && host_is_draining(context) && budgets_allow_eviction(context)) {
      leave_host(context);
      reschedule(context);
      return;
    }
    const bool must_restart = plan_.blocks_drain != kNone<CellId> && handle_drain_in_place(context);
    if (is_placed(context) && !must_restart) return;
    begin_startup(context, plan_.start_time);
  }

  void declare_randomness(RandomSources& sources) const override {
    sources.picks_at_random = true;
    sources.add_duration("eviction", plan_.eviction_delay);
    sources.add_durations("start",
                          std::array{plan_.start_time, plan_.move_time, plan_.scale_out_time});
    sources.add_adverse_outcome(
        {"failed start", plan_.start_failure_probability, {plan_.scale_out_time}});
  }

 private:
  /// After its host is lost, a component is kHostLost, then kEvictionDue after `eviction_delay`. A
  /// member that autoscaling adds is kNewUnplaced, then kNewStarting once it has a host.
  enum PlacementState : unsigned char {
    kPlaced,
    kHostLost,
    kEvictionDue,
    kNewUnplaced,
    kNewStarting
  };
  bool is_placed(const StateView& state) const {
    const int placement_state = state.cell(plan_.placement_state);
    return placement_state == kPlaced || placement_state == kNewStarting;
  }

  bool scheduler_is_up(const StateView& state) const {
    return plan_.scheduler_up == kNone<SignalId> || state.value(plan_.scheduler_up);
  }
  bool has_usable_host(const StateView& state) const {
    const int host_number = state.cell(plan_.host_number);
    return host_number > 0 &&
           state.value(plan_.hosts[static_cast<std::size_t>(host_number - 1)].usable);
  }

  static bool is_not_leaving(const StateView& state, const Host& host) {
    return host.not_leaving == kNone<SignalId> || state.value(host.not_leaving);
  }
  bool host_is_draining(const StateView& state) const {
    const int host_number = state.cell(plan_.host_number);
    return host_number > 0 &&
           !is_not_leaving(state, plan_.hosts[static_cast<std::size_t>(host_number - 1)]);
  }
  /// Stops a component that cannot move when its host is drained and its budgets allow it. Returns
  /// true if the component was stopped and the drain is over, so that it must restart.
  bool handle_drain_in_place(Context& context) const {
    const bool stopped = context.cell(plan_.blocks_drain) == 0;
    if (!host_is_draining(context)) {
      context.set(plan_.blocks_drain, 1);
      return stopped;
    }
    if (stopped || !budgets_allow_eviction(context)) return false;
    context.cancel(plan_.start_timer);
    context.set(plan_.is_ready, 0);
    context.set(plan_.blocks_drain, 0);
    return false;
  }
  /// Returns true if every budget still holds without this component, as for API-initiated eviction
  /// in Kubernetes 1.36. Evicting an unhealthy component does not lower the healthy count.
  bool budgets_allow_eviction(const StateView& state) const {
    return std::ranges::all_of(plan_.budgets, [&](const auto& budget) {
      const auto healthy = std::ranges::count_if(
          budget.healthy, [&](SignalId member) { return state.value(member); });
      const auto present = std::ranges::count_if(
          budget.is_present, [&](SignalId member) { return state.value(member); });
      const auto member_count =
          budget.is_present.empty() ? budget.healthy.size() : static_cast<std::size_t>(present);
      return healthy - (state.value(budget.self_healthy) ? 1 : 0) >=
             budget.min_healthy(member_count);
    });
  }

  /// Unplaces the component, and wakes the components that wait for host capacity.
  void leave_host(Context& context) const {
    if (context.cell(plan_.host_number) == 0) return;
    context.set(plan_.host_number, 0);
    if (plan_.capacity_freed != kNone<CellId>)
      context.set(plan_.capacity_freed, 1 - context.cell(plan_.capacity_freed));
  }
  void on_scaled_in(Context& context) const {
    leave_host(context);
    context.cancel(plan_.eviction_timer);
    context.cancel(plan_.start_timer);
    context.set(plan_.placement_state,
                plan_.scale_out_time == kNone<DistributionId> ? kPlaced : kNewUnplaced);
    context.set(plan_.is_ready, 1);
  }
  bool fits_on(const StateView& state, const Host& host) const {
    if (plan_.capacity_freed == kNone<CellId>) return true;
    HostResources used = plan_.requests;
    for (const Host::Neighbour& neighbour : host.neighbours) {
      if (state.cell(neighbour.host_number) != neighbour.this_host_number) continue;
      for (std::size_t k = 0; k < used.size(); ++k) used[k] += neighbour.requests[k];
    }
    constexpr double kRelativeTolerance = 1e-9;
    return std::equal(used.begin(), used.end(), host.capacity.begin(),
                      [](double amount, double capacity) {
                        return amount <= capacity * (1.0 + kRelativeTolerance);
                      });
  }

  void on_host_lost(Context& context) const {
    // Set `is_ready`, so that the downtime is attributed to the host and not to start-up.
    context.set(plan_.is_ready, 1);
    context.cancel(plan_.start_timer);
    if (!is_placed(context)) return;
    context.set(plan_.placement_state, kHostLost);
    if (plan_.can_move) context.start(plan_.eviction_timer, plan_.eviction_delay);
  }

  void begin_startup(Context& context, DistributionId start_time) const {
    context.cancel(plan_.eviction_timer);
    context.cancel(plan_.start_timer);
    context.set(plan_.placement_state, kPlaced);
    context.set(plan_.is_ready, 0);
    context.start(plan_.start_timer, start_time);
  }

  /// Moves the component to the eligible host with the fewest components, breaking ties at random
  /// (Kubernetes documentation 1.31, kube-scheduler: node selection). Does nothing if there is no
  /// such host or the scheduler is down.
  void reschedule(Context& context) const {
    if (!scheduler_is_up(context)) return;
    std::vector<int> best_hosts;
    std::ptrdiff_t fewest = 0;
    for (std::size_t h = 0; h < plan_.hosts.size(); ++h) {
      const Host& host = plan_.hosts[h];
      if (!context.value(host.usable) || !is_not_leaving(context, host) || !fits_on(context, host))
        continue;
      const auto occupants = std::ranges::count_if(host.neighbours, [&](const auto& neighbour) {
        return context.cell(neighbour.host_number) == neighbour.this_host_number;
      });
      if (!best_hosts.empty() && occupants > fewest) continue;
      if (occupants < fewest) best_hosts.clear();
      best_hosts.push_back(static_cast<int>(h) + 1);
      fewest = occupants;
    }
    if (best_hosts.empty()) return;
    const std::vector<double> equal_weights(best_hosts.size(), 1.0);
    context.set(plan_.host_number,
                best_hosts.size() == 1 ? best_hosts[0] : best_hosts[context.choose(equal_weights)]);
    const bool is_new = context.cell(plan_.placement_state) == kNewUnplaced;
    begin_startup(context, is_new ? plan_.scale_out_time : plan_.move_time);
    if (is_new) context.set(plan_.placement_state, kNewStarting);
  }

  Plan plan_;
};

}  // namespace

Parameter runs_on_key() {
  auto schema = std::make_shared<MapSchema>();
  schema->name = "runs_on";
  schema->help =
      "Hosts, on one of which the component runs. It moves to another when its host is lost.";
  schema->parameters = {
      names("hosts", "component", "Hosts on which the component may run.").required(),
      names("first_host", "component",
            "Host on which the component runs when a simulation begins. Default: the first of "
            "`hosts`; components of a range are on them in turn.")
          .single(),
      random_time("evicted_after",
                  "Time from the loss of the host until the component may start elsewhere.")
          .by_default("340s",
                      "Kubernetes: 40 s (node-monitor-grace-period) and 5 min (tolerationSeconds "
                      "of not-ready)"),
      random_time(
          "start",
          "Time to start on another host, or on the component's own host when that returns.")
          .by_default("0s", "ready as soon as it is placed"),
      quantity("reattach", Dimension::duration,
               "Additional time to start on another host, where a volume is "
               "detached and attached there.")
          .by_default("0s", "it keeps nothing, as a Deployment"),
      boolean("moves",
              "Whether the component may move to another host. `false`: it waits for "
              "its own host, as with a local volume.")
          .by_default("true", "Kubernetes, Deployment"),
      names("scheduler", "group",
            "Name of the group that must be available for the component to be moved.")
          .single(),
      quantity("memory", Dimension::size, "Memory that the component takes of its host's `room`.")
          .by_default("0B", "a pod without `requests`"),
      parameter("cpu", ValueType::number, "Processors that it takes, such as 0.5.")
          .by_default("0", "a pod without `requests`")};
  return map_of("runs_on", schema, schema->help);
}

Parameter host_capacity_key() {
  return map_of(
      "room",
      {count("components", 1e6, "", "", "Number of components that may run here."),
       parameter("cpu", ValueType::number, "Processors for them.").above_zero(),
       quantity("memory", Dimension::size, "Memory for them.").above_zero()},
      "What the component has room for as a host: of `runs_on`. Those that find no room wait. "
      "Without this key there is no bound.");
}

HostResources host_capacity_of(const Settings& host) {
  constexpr double kUnlimited = std::numeric_limits<double>::infinity();
  if (!host.has("room")) return {kUnlimited, kUnlimited, kUnlimited};
  const Settings& capacity = host.map("room");
  return {capacity.number_or("components", kUnlimited), capacity.number_or("cpu", kUnlimited),
          capacity.number_or("memory", kUnlimited)};
}

HostResources resource_requests_of(const Settings& runs_on) {
  return {1.0, runs_on.number("cpu"), runs_on.number("memory")};
}

HostedComponent place_on_host(CompiledComponent& component,
                              std::vector<const CompiledComponent*> hosts, std::size_t first_host,
                              ModelBuilder& model) {
  HostedComponent hosted;
  hosted.component = &component;
  const int host_count = static_cast<int>(hosts.size());
  std::vector<ModeId> host_labels;
  for (const CompiledComponent* host : hosts) {
    if (!host->modes.empty()) host_labels.push_back(host->modes.front().id);
  }
  if (host_labels.size() < hosts.size()) host_labels.clear();
  hosted.host_number = model.add_cell({component.name + "/host", 0, host_count,
                                       static_cast<int>(first_host) + 1, std::move(host_labels)});
  std::vector<SignalId> runs_on_host;
  for (std::size_t h = 0; h < hosts.size(); ++h) {
    const SignalId is_on_host = model.equals_signal(hosted.host_number, static_cast<int>(h) + 1);
    hosted.is_on_host.push_back(is_on_host);
    runs_on_host.push_back(model.add_gate(component.name + "/on " + hosts[h]->name, 2,
                                          {is_on_host, hosts[h]->usable}));
    component.depends_on.push_back(hosts[h]);
  }
  hosted.hosts = std::move(hosts);
  component.placed_on = hosted.is_on_host;
  hosted.is_ready = model.add_cell({component.name + "/ready", 0, 1, 1});
  component.host_usable = model.any_of(component.name + "/host", runs_on_host);
  component.started_on_host = model.nonzero_signal(hosted.is_ready);
  component.waits.emplace_back(component.started_on_host, "start");
  return hosted;
}

void compile_rescheduling(const HostedComponent& hosted,
                          const std::vector<const HostedComponent*>& all_hosted,
                          SignalId scheduler_up, const std::vector<HostResources>& capacities,
                          CellId capacity_freed, const Settings& settings, ModelBuilder& model) {
  const std::string& name = hosted.component->name;
  Rescheduler::Plan plan;
  WatchList watches;
  for (std::size_t h = 0; h < hosted.hosts.size(); ++h) {
    Rescheduler::Host host{
        hosted.hosts[h]->usable, hosted.hosts[h]->not_leaving, {}, capacities[h]};
    watches.add_signal(host.not_leaving);
    for (const HostedComponent* other : all_hosted) {
      if (other == &hosted) continue;
      for (std::size_t k = 0; k < other->hosts.size(); ++k) {
        if (other->hosts[k] == hosted.hosts[h]) {
          host.neighbours.push_back({other->host_number, static_cast<int>(k) + 1, other->requests});
        }
      }
    }
    watches.signals.push_back(host.usable);
    plan.hosts.push_back(std::move(host));
  }
  plan.host_number = hosted.host_number;
  plan.budgets = hosted.budgets;
  plan.blocks_drain = hosted.blocks_drain;
  plan.is_present = hosted.component->is_present;
  watches.add_signal(plan.is_present);
  plan.requests = hosted.requests;
  plan.capacity_freed = capacity_freed;
  if (capacity_freed != kNone<CellId>) watches.cells.push_back(capacity_freed);
  for (const HostedComponent::DisruptionBudget& budget : plan.budgets) {
    for (const SignalId member : budget.healthy) watches.add_signal(member);
    for (const SignalId member : budget.is_present) watches.add_signal(member);
  }
  plan.scheduler_up = scheduler_up;
  if (scheduler_up != kNone<SignalId>) watches.signals.push_back(scheduler_up);
  plan.is_ready = hosted.is_ready;
  if (hosted.scale_out_time) plan.scale_out_time = model.add_distribution(hosted.scale_out_time);
  plan.start_failure_probability = hosted.start_failure_probability;
  plan.placement_state = model.add_cell({name + "/lost", 0, hosted.scale_out_time ? 4 : 2, 0});
  plan.eviction_timer =
      model.add_timer(name + "/eviction", name + " is evicted from its lost host");
  plan.start_timer = model.add_timer(name + "/start", name + " has started");
  if (capacity_freed != kNone<CellId> && plan.is_present != kNone<SignalId>) {
    plan.initial_fit_timer = model.add_timer(name + "/settles");
    plan.zero_delay = model.add_distribution(deterministic(0.0));
  }
  plan.eviction_delay = model.add_distribution(settings.distribution("evicted_after"));
  plan.start_time = model.add_distribution(settings.distribution("start"));
  const double reattach_s = settings.number("reattach");
  plan.move_time = reattach_s > 0
                       ? model.add_distribution(shifted(reattach_s, settings.distribution("start")))
                       : plan.start_time;
  plan.can_move = settings.boolean("moves");
  watches.coalesce_wakes = true;
  model.add_reaction(name + "#host", std::make_unique<Rescheduler>(std::move(plan)),
                     std::move(watches));
}

}  // namespace nines
