#include "models/mechanisms/hosts.hpp"

#include <algorithm>
#include <limits>
#include <memory>

namespace nines {
namespace {

class Moves final : public Reaction {
 public:
  struct Host {
    SignalId usable{};
    SignalId stays = kNone<SignalId>;  ///< false: it is drained
    struct Other {                     ///< who may run on it
      CellId on{};
      int here = 0;  ///< what that is then
      Room takes{};
    };
    std::vector<Other> others;
    Room room{};
  };
  struct Plan {
    std::vector<Host> hosts;
    CellId on{};  ///< number of its host, from 1; 0: evicted, it may start elsewhere
    CellId ready{};
    CellId lost{};  ///< its host was lost
    TimerId eviction{};
    TimerId starting{};
    LawId evicted_after{};
    LawId starts{};
    LawId starts_elsewhere{};
    LawId starts_new = kNone<LawId>;  ///< where scaling brings it; none: it never does
    double fails_to_start = 0.0;
    bool moves = true;
    SignalId scheduler = kNone<SignalId>;
    CellId holds = kNone<CellId>;  ///< see HostedComponent
    std::vector<HostedComponent::Budget> budgets;
    SignalId there = kNone<SignalId>;  ///< its group has not scaled it away
    Room takes{};
    CellId freed = kNone<CellId>;
    TimerId settles = kNone<TimerId>;  ///< where it may start on a full host
    LawId at_once{};
  };
  explicit Moves(Plan plan) : plan_(std::move(plan)) {}

  void wake(Context& context, Wake why) const override {
    if (plan_.there != kNone<SignalId> && !context.value(plan_.there)) {
      give_up(context);
      return;
    }
    if (why.by == Wake::By::begin) {
      if (!stands(context)) lose(context);
      // Scaling says who is there first; then who finds no room waits.
      if (plan_.settles != kNone<TimerId>) context.start(plan_.settles, plan_.at_once);
      return;
    }
    if (plan_.settles != kNone<TimerId> && why.is(plan_.settles) && context.cell(plan_.on) > 0 &&
        !has_room(context, plan_.hosts[static_cast<std::size_t>(context.cell(plan_.on) - 1)])) {
      leave(context);
    }
    if (why.is(plan_.eviction)) context.set(plan_.lost, kOverdue);
    if (why.is(plan_.starting)) {
      const bool is_new = context.cell(plan_.lost) == kBegins;
      const double odds[] = {1.0 - plan_.fails_to_start, plan_.fails_to_start};
      if (is_new && plan_.fails_to_start > 0 && context.choose(odds) == 1) {
        context.start(plan_.starting, plan_.starts_new);  // all of it once more
        return;
      }
      context.set(plan_.ready, 1);
      if (is_new) context.set(plan_.lost, kNot);
    }
    // Whoever is overdue is evicted by those who decide; if its host is back before them, it stays.
    if (context.cell(plan_.lost) == kOverdue && decided(context) && !stands(context)) {
      leave(context);
    }
    if (context.cell(plan_.on) == 0) {
      move(context);
      return;
    }
    if (!stands(context)) {
      lose(context);
      return;
    }
    if (plan_.moves && is_drained(context) && may_be_evicted(context)) {
      leave(context);
      move(context);
      return;
    }
    const bool comes_back = plan_.holds != kNone<CellId> && waits_for_drain(context);
    if (is_well(context) && !comes_back) return;
    start(context, plan_.starts);
  }

  void declare(RandomSources& sources) const override {
    sources.picks_at_random = true;
    sources.add_duration("eviction", plan_.evicted_after);
    sources.add_durations("start",
                          std::array{plan_.starts, plan_.starts_elsewhere, plan_.starts_new});
    sources.add_chance({"failed start", plan_.fails_to_start, {plan_.starts_new}});
  }

 private:
  /// Of its host: lost, and when it was. Of a member that scaling brings: it has no host yet, or it
  /// starts there.
  enum Lost : unsigned char { kNot, kWaits, kOverdue, kNew, kBegins };
  bool is_well(const Reading& r) const {
    const int lost = r.cell(plan_.lost);
    return lost == kNot || lost == kBegins;
  }

  bool decided(const Reading& r) const {
    return plan_.scheduler == kNone<SignalId> || r.value(plan_.scheduler);
  }
  /// Whether it has a host, and that is usable.
  bool stands(const Reading& r) const {
    const int on = r.cell(plan_.on);
    return on > 0 && r.value(plan_.hosts[static_cast<std::size_t>(on - 1)].usable);
  }

  static bool stays(const Reading& r, const Host& host) {
    return host.stays == kNone<SignalId> || r.value(host.stays);
  }
  /// Its host is to leave for planned work, and still runs.
  bool is_drained(const Reading& r) const {
    const int on = r.cell(plan_.on);
    return on > 0 && !stays(r, plan_.hosts[static_cast<std::size_t>(on - 1)]);
  }
  /// What does not move stops on a host that is drained, as soon as its budgets allow it. Returns
  /// whether it had stopped, and its host stays after all.
  bool waits_for_drain(Context& context) const {
    const bool stopped = context.cell(plan_.holds) == 0;
    if (!is_drained(context)) {
      context.set(plan_.holds, 1);
      return stopped;
    }
    if (stopped || !may_be_evicted(context)) return false;
    context.cancel(plan_.starting);
    context.set(plan_.ready, 0);
    context.set(plan_.holds, 0);
    return false;
  }
  /// Kubernetes 1.36, API-initiated eviction: refused where the budget would be broken. Who is not
  /// healthy is not missed.
  bool may_be_evicted(const Reading& r) const {
    return std::ranges::all_of(plan_.budgets, [&](const auto& budget) {
      const auto healthy =
          std::ranges::count_if(budget.healthy, [&](SignalId member) { return r.value(member); });
      const auto there =
          std::ranges::count_if(budget.there, [&](SignalId member) { return r.value(member); });
      const auto members =
          budget.there.empty() ? budget.healthy.size() : static_cast<std::size_t>(there);
      return healthy - (r.value(budget.self) ? 1 : 0) >= budget.required(members);
    });
  }

  /// Others may wait for its room.
  void leave(Context& context) const {
    if (context.cell(plan_.on) == 0) return;
    context.set(plan_.on, 0);
    if (plan_.freed != kNone<CellId>) context.set(plan_.freed, 1 - context.cell(plan_.freed));
  }
  /// It does not exist any more.
  void give_up(Context& context) const {
    leave(context);
    context.cancel(plan_.eviction);
    context.cancel(plan_.starting);
    context.set(plan_.lost, plan_.starts_new == kNone<LawId> ? kNot : kNew);
    context.set(plan_.ready, 1);
  }
  bool has_room(const Reading& r, const Host& host) const {
    if (plan_.freed == kNone<CellId>) return true;
    Room taken = plan_.takes;
    for (const Host::Other& other : host.others) {
      if (r.cell(other.on) != other.here) continue;
      for (std::size_t k = 0; k < taken.size(); ++k) taken[k] += other.takes[k];
    }
    constexpr double kRounding = 1e-9;
    return std::equal(taken.begin(), taken.end(), host.room.begin(),
                      [](double t, double room) { return t <= room * (1.0 + kRounding); });
  }

  void lose(Context& context) const {
    // It is the host that is missed, not that it starts.
    context.set(plan_.ready, 1);
    context.cancel(plan_.starting);
    if (!is_well(context)) return;
    context.set(plan_.lost, kWaits);
    if (plan_.moves) context.start(plan_.eviction, plan_.evicted_after);
  }

  void start(Context& context, LawId takes) const {
    context.cancel(plan_.eviction);
    context.cancel(plan_.starting);
    context.set(plan_.lost, kNot);
    context.set(plan_.ready, 0);
    context.start(plan_.starting, takes);
  }

  /// To the host on which fewest others run; when there is none, or nobody to decide it, later.
  /// Among equals at random (Kubernetes documentation 1.31, kube-scheduler: node selection).
  void move(Context& context) const {
    if (!decided(context)) return;
    std::vector<int> best;
    std::ptrdiff_t fewest = 0;
    for (std::size_t h = 0; h < plan_.hosts.size(); ++h) {
      const Host& host = plan_.hosts[h];
      if (!context.value(host.usable) || !stays(context, host) || !has_room(context, host))
        continue;
      const auto there = std::ranges::count_if(
          host.others, [&](const auto& other) { return context.cell(other.on) == other.here; });
      if (!best.empty() && there > fewest) continue;
      if (there < fewest) best.clear();
      best.push_back(static_cast<int>(h) + 1);
      fewest = there;
    }
    if (best.empty()) return;
    const std::vector<double> alike(best.size(), 1.0);
    context.set(plan_.on, best.size() == 1 ? best[0] : best[context.choose(alike)]);
    const bool is_new = context.cell(plan_.lost) == kNew;
    start(context, is_new ? plan_.starts_new : plan_.starts_elsewhere);
    if (is_new) context.set(plan_.lost, kBegins);
  }

  Plan plan_;
};

}  // namespace

Parameter runs_on_key() {
  auto record = std::make_shared<Record>();
  record->name = "runs_on";
  record->help =
      "Hosts, on one of which the component runs. It moves to another when its host is lost.";
  record->parameters = {
      names("hosts", "component", "Hosts on which the component may run.").needed(),
      names("first_host", "component",
            "Host on which the component runs when a simulation begins. Default: the first of "
            "`hosts`; components of a range are on them in turn.")
          .one(),
      law_of_time("evicted_after",
                  "Time from the loss of the host until the component may start elsewhere.")
          .by_default("340s",
                      "Kubernetes: 40 s (node-monitor-grace-period) and 5 min (tolerationSeconds "
                      "of not-ready)"),
      law_of_time(
          "start",
          "Time to start on another host, or on the component's own host when that returns.")
          .by_default("0s", "ready as soon as it is placed"),
      quantity("reattach", Dimension::duration,
               "Additional time to start on another host, where a volume is "
               "detached and attached there.")
          .by_default("0s", "it keeps nothing, as a Deployment"),
      truth("moves",
            "Whether the component may move to another host. `false`: it waits for "
            "its own host, as with a local volume.")
          .by_default("true", "Kubernetes, Deployment"),
      names("scheduler", "group",
            "Name of the group that must be available for the component to be moved.")
          .one(),
      quantity("memory", Dimension::size, "Memory that the component takes of its host's `room`.")
          .by_default("0B", "a pod without `requests`"),
      parameter("cpu", Type::number, "Processors that it takes, such as 0.5.")
          .by_default("0", "a pod without `requests`")};
  return record_of("runs_on", record, record->help);
}

Parameter room_key() {
  return record_of(
      "room",
      {count("components", 1e6, "", "", "Number of components that may run here."),
       parameter("cpu", Type::number, "Processors for them.").above_zero(),
       quantity("memory", Dimension::size, "Memory for them.").above_zero()},
      "What the component has room for as a host: of `runs_on`. Those that find no room wait. "
      "Without this key there is no bound.");
}

Room room_of(const Settings& host) {
  constexpr double kNoBound = std::numeric_limits<double>::infinity();
  if (!host.has("room")) return {kNoBound, kNoBound, kNoBound};
  const Settings& room = host.record("room");
  return {room.number_or("components", kNoBound), room.number_or("cpu", kNoBound),
          room.number_or("memory", kNoBound)};
}

Room taken_by(const Settings& runs_on) {
  return {1.0, runs_on.number("cpu"), runs_on.number("memory")};
}

HostedComponent place_on_host(CompiledComponent& component,
                              std::vector<const CompiledComponent*> hosts, std::size_t first,
                              ModelBuilder& model) {
  HostedComponent hosted;
  hosted.component = &component;
  const int count = static_cast<int>(hosts.size());
  std::vector<ModeId> names;
  for (const CompiledComponent* host : hosts) {
    if (!host->modes.empty()) names.push_back(host->modes.front().id);
  }
  if (names.size() < hosts.size()) names.clear();
  hosted.on = model.cell(
      {component.name + "/host", 0, count, static_cast<int>(first) + 1, std::move(names)});
  std::vector<SignalId> runs;
  for (std::size_t h = 0; h < hosts.size(); ++h) {
    const SignalId here = model.equals(hosted.on, static_cast<int>(h) + 1);
    hosted.here.push_back(here);
    runs.push_back(
        model.gate(component.name + "/on " + hosts[h]->name, 2, {here, hosts[h]->usable}));
    component.depends.push_back(hosts[h]);
  }
  hosted.hosts = std::move(hosts);
  component.placed_on = hosted.here;
  hosted.ready = model.cell({component.name + "/ready", 0, 1, 1});
  component.host = model.any_of(component.name + "/host", runs);
  component.ready = model.flag(hosted.ready);
  component.waits.emplace_back(component.ready, "start");
  return hosted;
}

void compile_moves(const HostedComponent& hosted, const std::vector<const HostedComponent*>& others,
                   SignalId scheduler, const std::vector<Room>& room, CellId freed,
                   const Settings& settings, ModelBuilder& model) {
  const std::string& name = hosted.component->name;
  Moves::Plan plan;
  Watches watches;
  for (std::size_t h = 0; h < hosted.hosts.size(); ++h) {
    Moves::Host host{hosted.hosts[h]->usable, hosted.hosts[h]->stays, {}, room[h]};
    watches.follow(host.stays);
    for (const HostedComponent* other : others) {
      if (other == &hosted) continue;
      for (std::size_t k = 0; k < other->hosts.size(); ++k) {
        if (other->hosts[k] == hosted.hosts[h]) {
          host.others.push_back({other->on, static_cast<int>(k) + 1, other->takes});
        }
      }
    }
    watches.signals.push_back(host.usable);
    plan.hosts.push_back(std::move(host));
  }
  plan.on = hosted.on;
  plan.budgets = hosted.budgets;
  plan.holds = hosted.holds;
  plan.there = hosted.component->there;
  watches.follow(plan.there);
  plan.takes = hosted.takes;
  plan.freed = freed;
  if (freed != kNone<CellId>) watches.cells.push_back(freed);
  for (const HostedComponent::Budget& budget : plan.budgets) {
    for (const SignalId member : budget.healthy) watches.follow(member);
    for (const SignalId member : budget.there) watches.follow(member);
  }
  plan.scheduler = scheduler;
  if (scheduler != kNone<SignalId>) watches.signals.push_back(scheduler);
  plan.ready = hosted.ready;
  if (hosted.starts_new) plan.starts_new = model.law(hosted.starts_new);
  plan.fails_to_start = hosted.fails_to_start;
  plan.lost = model.cell({name + "/lost", 0, hosted.starts_new ? 4 : 2, 0});
  plan.eviction = model.timer(name + "/eviction", name + " is evicted from its lost host");
  plan.starting = model.timer(name + "/start", name + " has started");
  if (freed != kNone<CellId> && plan.there != kNone<SignalId>) {
    plan.settles = model.timer(name + "/settles");
    plan.at_once = model.law(deterministic(0.0));
  }
  plan.evicted_after = model.law(settings.law("evicted_after"));
  plan.starts = model.law(settings.law("start"));
  const double reattach_s = settings.number("reattach");
  plan.starts_elsewhere =
      reattach_s > 0 ? model.law(shifted(reattach_s, settings.law("start"))) : plan.starts;
  plan.moves = settings.truth("moves");
  watches.once = true;
  model.reaction(name + "#host", std::make_unique<Moves>(std::move(plan)), std::move(watches));
}

}  // namespace nines
