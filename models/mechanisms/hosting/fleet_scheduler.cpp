#include "models/mechanisms/hosting/fleet_scheduler.hpp"

#include <algorithm>
#include <array>
#include <bit>
#include <numeric>
#include <string>
#include <utility>

#include <fmt/format.h>

#include "engine/base/lists.hpp"
#include "models/mechanisms/watch_lists.hpp"

namespace nines {
namespace {

int total_guests(const GuestCounts& counts) {
  return std::accumulate(counts.begin(), counts.end(), 0);
}

/// The actions on the guests of one fleet.
class FleetMover {
 public:
  FleetMover(Fleet& fleet, const HostingSpec& spec, ModelBuilder& model)
      : fleet_(fleet),
        eviction_delay_(model.add_distribution(*spec.evicted_after)),
        start_time_(model.add_distribution(*spec.start)),
        move_time_(*spec.reattach_s > 0
                       ? model.add_distribution(shifted(*spec.reattach_s, *spec.start))
                       : start_time_) {
    const std::string& name = fleet.component->name;
    for (Fleet::Host& host : fleet.hosts) {
      host.eviction_timer =
          model.add_timer(fmt::format("{}/eviction from {}", name, host.component->name),
                          Message("the guests of {} are to leave {}", name, host.component->name));
    }
    for (std::size_t b = 0; b < Fleet::kBatchCount; ++b) {
      start_timers_[b] = model.add_timer(fmt::format("{}/start {}", name, b + 1),
                                         Message("guests of {} have started", name));
    }
  }

  const Fleet& fleet() const { return fleet_; }

  void declare_randomness(DeclaredRandomness& sources) const {
    sources.add_duration("eviction", eviction_delay_);
    sources.add_durations("start", std::array{start_time_, move_time_});
  }

  /// Ends start-ups, follows the hosts, and evicts the guests whose time has come.
  void follow_hosts(ReactionContext& context, WakeReason why) const {
    for (std::size_t b = 0; b < Fleet::kBatchCount; ++b) {
      if (!why.is(start_timers_[b])) continue;
      for (const Fleet::Host& host : fleet_.hosts) context.set(host.starting[b], 0);
      context.set(fleet_.starting_batches, context.variable(fleet_.starting_batches) & ~(1 << b));
    }
    GuestCounts restarting(fleet_.hosts.size(), 0);
    for (std::size_t p = 0; p < fleet_.hosts.size(); ++p) {
      const Fleet::Host& host = fleet_.hosts[p];
      if (update_state(context, host)) restarting[p] = context.variable(host.guests);
      if (must_evict(context, host)) {
        add(context, fleet_.waiting, context.variable(host.guests));
        remove_guests(context, host, context.variable(host.guests));
        restarting[p] = 0;
      }
    }
    start(context, restarting, start_time_);
  }

  /// Gives hosts to the guests that wait, that must leave a running host, or that are new.
  void place(ReactionContext& context, Placement& placement) const {
    if (!is_true_or_none(context, fleet_.scheduler_up)) return;
    const GuestCounts placed = add_guests(context, placement, context.variable(fleet_.waiting));
    add(context, fleet_.waiting, -total_guests(placed));
    start(context, placed, move_time_);
    for (std::size_t p = 0; fleet_.guest.can_move && p < fleet_.hosts.size(); ++p)
      vacate_running_host(context, placement, p);
    if (fleet_.month == kNone<VariableId>) return;
    // A new guest that finds room was never down.
    const int new_guests =
        fleet_.size_by_month[static_cast<std::size_t>(context.variable(fleet_.month))] -
        context.variable(fleet_.waiting) - total_guests(fleet_.guests_by_host(context));
    add(context, fleet_.waiting,
        new_guests - total_guests(add_guests(context, placement, new_guests)));
  }

  /// True if no guest is starting, or about to be evicted.
  bool is_settled(const StateView& state) const {
    return state.variable(fleet_.starting_batches) == 0 &&
           std::ranges::none_of(fleet_.hosts, [&](const Fleet::Host& host) {
             return state.is_pending(host.eviction_timer);
           });
  }

  void even_out(ReactionContext& context, Placement& placement) const {
    if (!fleet_.guest.can_move || !is_true_or_none(context, fleet_.scheduler_up)) return;
    const auto accepts = [&](std::size_t p) { return fleet_.accepts_guests(context, p); };
    int total = 0;
    for (std::size_t p = 0; p < fleet_.hosts.size(); ++p) {
      const int guests = accepts(p) ? context.variable(fleet_.hosts[p].guests) : 0;
      placement.take_room(fleet_.guest.requests, fleet_.guest.hosts[p], -guests);
      total += guests;
    }
    const GuestCounts even =
        spread_guests(total, fleet_.guest.requests, fleet_.guest.hosts,
                      GuestCounts(fleet_.hosts.size(), 0), std::cref(accepts), placement);
    // The room that autoscaled guests take at the start of a run may not be free yet.
    if (total_guests(even) < total) return;
    for (std::size_t p = 0; p < fleet_.hosts.size(); ++p) {
      if (accepts(p)) context.set(fleet_.hosts[p].guests, even[p]);
    }
  }

 private:
  static void add(ReactionContext& context, VariableId count, int amount) {
    context.set(count, context.variable(count) + amount);
  }

  /// Returns true if the host has come back after it was down.
  bool update_state(ReactionContext& context, const Fleet::Host& host) const {
    const int before = context.variable(host.state);
    const int now = !context.value(host.component->usable)        ? Fleet::kDown
                    : is_true_or_none(context, host.is_connected) ? Fleet::kUp
                                                                  : Fleet::kCutOff;
    if (now == before) return false;
    context.set(host.state, now);
    if (now == Fleet::kUp) context.cancel(host.eviction_timer);
    if (now == Fleet::kDown) remove_starting_guests(context, host, context.variable(host.guests));
    if (before == Fleet::kUp && fleet_.guest.can_move && context.variable(host.guests) > 0)
      context.start(host.eviction_timer, eviction_delay_);
    return before == Fleet::kDown;
  }

  static bool is_eviction_due(const StateView& state, const Fleet::Host& host,
                              Fleet::HostState reason) {
    return state.variable(host.state) == reason && !state.is_pending(host.eviction_timer);
  }

  /// A drain that is forced at its deadline stops the guests, even if they migrate live.
  bool must_evict(const StateView& state, const Fleet::Host& host) const {
    if (!fleet_.guest.can_move || state.variable(host.guests) == 0) return false;
    if (!is_true_or_none(state, host.component->in_service)) return true;
    if (state.variable(host.state) == Fleet::kDown) {
      return is_eviction_due(state, host, Fleet::kDown) &&
             is_true_or_none(state, fleet_.scheduler_up);
    }
    return !fleet_.guest.migrates_live && !is_true_or_none(state, host.component->not_leaving);
  }

  /// Returns how many of `count` guests were starting. A batch without guests ends.
  int remove_starting_guests(ReactionContext& context, const Fleet::Host& host, int count) const {
    int removed = 0;
    for (std::size_t b = 0; b < Fleet::kBatchCount; ++b) {
      const int from_batch = std::min(count - removed, context.variable(host.starting[b]));
      if (from_batch == 0) continue;
      add(context, host.starting[b], -from_batch);
      removed += from_batch;
      const auto has_guests = [&](const Fleet::Host& other) {
        return context.variable(other.starting[b]) > 0;
      };
      if (std::ranges::any_of(fleet_.hosts, has_guests)) continue;
      context.cancel(start_timers_[b]);
      context.set(fleet_.starting_batches, context.variable(fleet_.starting_batches) & ~(1 << b));
    }
    return removed;
  }

  /// Returns how many of them were starting.
  int remove_guests(ReactionContext& context, const Fleet::Host& host, int count) const {
    add(context, host.guests, -count);
    if (context.variable(host.guests) == 0) context.cancel(host.eviction_timer);
    return remove_starting_guests(context, host, count);
  }

  GuestCounts add_guests(ReactionContext& context, Placement& placement, int count) const {
    if (count == 0) return {};
    const auto accepts = [&](std::size_t p) { return fleet_.accepts_guests(context, p); };
    GuestCounts added =
        spread_guests(count, fleet_.guest.requests, fleet_.guest.hosts,
                      fleet_.guests_by_host(context), std::cref(accepts), placement);
    for (std::size_t p = 0; p < added.size(); ++p) add(context, fleet_.hosts[p].guests, added[p]);
    return added;
  }

  /// Guests leave an isolated or drained host only if another host has room for them.
  void vacate_running_host(ReactionContext& context, Placement& placement, std::size_t p) const {
    const Fleet::Host& host = fleet_.hosts[p];
    const bool escapes = is_eviction_due(context, host, Fleet::kCutOff);
    const bool migrates = context.variable(host.state) == Fleet::kUp &&
                          !is_true_or_none(context, host.component->not_leaving);
    if (!escapes && !migrates) return;
    GuestCounts added = add_guests(context, placement, context.variable(host.guests));
    const int moved = total_guests(added);
    placement.take_room(fleet_.guest.requests, fleet_.guest.hosts[p], -moved);
    int were_starting = remove_guests(context, host, moved);
    if (escapes) return start(context, added, move_time_);
    for (int& starting : added) were_starting -= starting = std::min(starting, were_starting);
    start(context, added, start_time_);
  }

  void start(ReactionContext& context, const GuestCounts& guests, DistributionId time) const {
    if (total_guests(guests) == 0) return;
    const auto batches = static_cast<unsigned>(context.variable(fleet_.starting_batches));
    const std::size_t b =
        std::min(static_cast<std::size_t>(std::countr_one(batches)), Fleet::kBatchCount - 1);
    if (!context.is_pending(start_timers_[b])) context.start(start_timers_[b], time);
    context.set(fleet_.starting_batches, static_cast<int>(batches | 1U << b));
    for (std::size_t p = 0; p < guests.size(); ++p)
      add(context, fleet_.hosts[p].starting[b], guests[p]);
  }

  const Fleet& fleet_;
  DistributionId eviction_delay_;
  DistributionId start_time_;
  DistributionId move_time_;
  std::array<TimerId, Fleet::kBatchCount> start_timers_{};
};

class FleetScheduler final : public Reaction {
 public:
  struct Config {
    std::shared_ptr<const HostCluster> cluster;
    std::vector<FleetMover> movers = {};  ///< by falling priority
    /// The single guests that compete with the fleets for room, by falling priority.
    std::vector<std::size_t> rivals = {};
    TimerId after_rivals = kNone<TimerId>;  ///< lets them move first
    DistributionId zero_delay{};
  };

  explicit FleetScheduler(Config config) : config_(std::move(config)), cluster_(*config_.cluster) {}

  void wake(ReactionContext& context, WakeReason why) const override {
    for (const FleetMover& mover : config_.movers) mover.follow_hosts(context, why);
    if (!config_.rivals.empty() && !why.is(config_.after_rivals)) {
      if (!context.is_pending(config_.after_rivals))
        context.start(config_.after_rivals, config_.zero_delay);
      return;
    }
    place_by_priority(context);
    const auto is_settled = [&](const FleetMover& mover) { return mover.is_settled(context); };
    const auto is_stranded = [&](std::size_t g) { return is_on_failed_host(context, g); };
    if (!std::ranges::all_of(config_.movers, is_settled) ||
        std::ranges::any_of(config_.rivals, is_stranded))
      return;
    Placement placement = cluster_.current_placement(context);
    for (const FleetMover& mover : config_.movers) mover.even_out(context, placement);
    if (config_.movers.size() > 1) place_by_priority(context);  // room may have come together
  }

  void declare_randomness(DeclaredRandomness& sources) const override {
    for (const FleetMover& mover : config_.movers) mover.declare_randomness(sources);
  }

 private:
  bool is_on_failed_host(const StateView& state, std::size_t guest) const {
    const std::size_t host = cluster_.host_of(state, guest);
    return host != Placement::kUnplaced && !state.value(cluster_.hosts[host]->usable) &&
           is_true_or_none(state, cluster_.guests[guest].scheduler_up);
  }

  /// From the failure of a host until their eviction, its guests keep lower priorities out of the
  /// room that they will need.
  void place_by_priority(ReactionContext& context) const {
    Placement placement = cluster_.current_placement(context);
    auto rival = config_.rivals.begin();
    auto holder = config_.movers.begin();
    for (const FleetMover& mover : config_.movers) {
      const double priority = mover.fleet().guest.priority;
      for (; rival != config_.rivals.end() && cluster_.problem.guests[*rival].priority > priority;
           ++rival) {
        if (!is_on_failed_host(context, *rival)) continue;
        placement.move(*rival, Placement::kUnplaced);
        if (const Placement::Indices best = placement.best_hosts(*rival); !best.empty())
          placement.move(*rival, cluster_.problem.guests[*rival].hosts[best.front()]);
      }
      for (; holder->fleet().guest.priority > priority; ++holder)
        holder->fleet().hold_room(context, placement);
      mover.place(context, placement);
    }
  }

  Config config_;
  const HostCluster& cluster_;
};

}  // namespace

void compile_fleet_scheduler(const std::shared_ptr<HostCluster>& cluster,
                             const std::vector<const HostingSpec*>& specs, ModelBuilder& model) {
  FleetScheduler::Config config{cluster};
  WatchList watches;
  watches.coalesce_wakes = true;
  for (std::size_t f = 0; f < specs.size(); ++f) {
    Fleet& fleet = cluster->fleets[f];
    config.movers.emplace_back(fleet, *specs[f], model);
    watches.signals.push_back(fleet.scheduler_up);
    if (fleet.month != kNone<VariableId>) watches.variables.push_back(fleet.month);
    for (const Fleet::Host& host : fleet.hosts) {
      append(watches.signals, std::array{host.component->usable, host.component->not_leaving,
                                         host.component->in_service, host.is_connected});
    }
  }
  remove_redundant_signals(watches);
  for (std::size_t g = 0; cluster->has_capacity_limits() && g < cluster->guests.size(); ++g) {
    const HostedComponent& guest = cluster->guests[g];
    if (!cluster->problem.guests[g].can_move && guest.component->is_provisioned == kNone<SignalId>)
      continue;
    config.rivals.push_back(g);
    watches.variables.push_back(guest.current_host_number);
  }
  std::ranges::stable_sort(config.rivals, std::greater<>(),
                           [&](std::size_t g) { return cluster->problem.guests[g].priority; });
  const std::string& name = cluster->fleets.front().component->name;
  if (!config.rivals.empty()) {
    config.after_rivals = model.add_timer(name + "/placement");
    config.zero_delay = model.add_distribution(deterministic(0.0));
  }
  model.add_reaction(name + "#fleets", std::make_unique<FleetScheduler>(std::move(config)),
                     std::move(watches));
}

}  // namespace nines
