#include "models/mechanisms/hosting/provisioning.hpp"

#include <algorithm>
#include <cmath>
#include <functional>
#include <memory>

#include "engine/base/lists.hpp"
#include "models/mechanisms/load/member_billing.hpp"
#include "models/mechanisms/watch_lists.hpp"

namespace nines {
namespace {

class HostAutoscaler final : public Reaction {
 public:
  struct PlaceableComponent {
    std::vector<bool> can_run_on_host;  ///< by index into `Config::hosts`
    HostResources resource_requests{};
    bool can_move = true;
    std::size_t index_in_cluster = 0;
  };
  struct Host {
    ComponentId component{};
    SignalId up{};
    SignalId in_service = kNone<SignalId>;  ///< false during maintenance; kNone: no maintenance
    VariableId is_present{};
    VariableId keep_running{};  ///< 0 while the host is drained for removal
    TimerId start_timer{};
    HostResources capacity{};
    std::size_t index_in_cluster = 0;
  };
  struct Config {
    std::shared_ptr<const HostCluster> cluster;
    std::vector<Host> hosts;
    std::vector<PlaceableComponent> workloads;
    int min_hosts = 1;
    double scale_in_threshold = 0.0;
    TimerId scale_out_timer{};
    TimerId scale_in_timer{};
    DistributionId scan_delay{};
    DistributionId start_time{};
    DistributionId scale_in_delay{};
    MemberBilling billing;
  };
  explicit HostAutoscaler(Config config) : config_(std::move(config)) {}

  void wake(ReactionContext& context, WakeReason why) const override {
    const bool is_own_event =
        why.kind == WakeReason::Kind::run_start || why.kind == WakeReason::Kind::timer;
    if (is_own_event) on_run_start_or_timer(context, why);
    HostCounts counts = count_hosts(context);
    const bool has_removed = counts.draining > 0 && remove_drained_hosts(context);
    if (has_removed) counts = count_hosts(context);
    const bool needs_more = !hosts_to_add(context).empty();
    if (!needs_more) context.cancel(config_.scale_out_timer);
    if (needs_more && !context.is_pending(config_.scale_out_timer))
      context.start(config_.scale_out_timer, config_.scan_delay);
    if (needs_more) cancel_drains(context);
    // The timer also runs during a drain: a drain that is still blocked when it fires is cancelled.
    const bool can_shrink =
        !needs_more && (counts.draining > 0 || host_to_remove(context, counts) != nullptr);
    if (!can_shrink) context.cancel(config_.scale_in_timer);
    if (can_shrink && !context.is_pending(config_.scale_in_timer))
      context.start(config_.scale_in_timer, config_.scale_in_delay);
    if (is_own_event || has_removed)
      config_.billing.update_charges(context, counts.present + counts.starting);
  }

  void declare_randomness(DeclaredRandomness& sources) const override {
    sources.add_durations(
        "provisioning", std::array{config_.scan_delay, config_.start_time, config_.scale_in_delay});
  }

 private:
  struct HostCounts {
    int present = 0;
    int starting = 0;
    int draining = 0;  ///< present, and drained for removal
  };

  void on_run_start_or_timer(ReactionContext& context, WakeReason why) const {
    for (const Host& host : config_.hosts) {
      const bool starts_absent =
          why.kind == WakeReason::Kind::run_start && !is_present(context, host);
      if (starts_absent) context.set_aging_speed(host.component, 0.0);
      if (!why.is(host.start_timer)) continue;
      context.set(host.is_present, 1);
      context.set(host.keep_running, 1);
      context.set_aging_speed(host.component, 1.0);
    }
    if (why.is(config_.scale_out_timer)) {
      for (const std::size_t h : hosts_to_add(context))
        context.start(config_.hosts[h].start_timer, config_.start_time);
    }
    if (why.is(config_.scale_in_timer) && !cancel_drains(context)) {
      if (const Host* const host = host_to_remove(context, count_hosts(context)))
        context.set(host->keep_running, 0);
    }
  }

  bool is_unplaced(const StateView& state, const PlaceableComponent& workload) const {
    return config_.cluster->waits_for_host(state, workload.index_in_cluster);
  }
  static bool is_present(const StateView& state, const Host& host) {
    return state.variable(host.is_present) != 0;
  }
  static bool is_healthy(const StateView& state, const Host& host) {
    return state.value(host.up) &&
           (host.in_service == kNone<SignalId> || state.value(host.in_service));
  }
  HostCounts count_hosts(const StateView& state) const {
    HostCounts counts;
    for (const Host& host : config_.hosts) {
      if (is_present(state, host)) {
        ++counts.present;
        if (state.variable(host.keep_running) == 0) ++counts.draining;
      } else if (state.is_pending(host.start_timer)) {
        ++counts.starting;
      }
    }
    return counts;
  }
  /// Cancels all drains for removal. Returns true if there was one.
  bool cancel_drains(ReactionContext& context) const {
    bool cancelled = false;
    for (const Host& host : config_.hosts) {
      if (!is_present(context, host) || context.variable(host.keep_running) != 0) continue;
      context.set(host.keep_running, 1);
      cancelled = true;
    }
    return cancelled;
  }

  /// Returns the number of hosts needed for the unplaced workloads, packed first-fit, less the
  /// hosts that are already starting.
  int extra_hosts_needed(const StateView& state) const {
    const HostResources& capacity = config_.hosts.front().capacity;
    HostCluster::ResourcesByHost new_hosts;
    for (const PlaceableComponent& workload : config_.workloads) {
      if (!is_unplaced(state, workload)) continue;
      const auto fits = [&](const HostResources& used) {
        return fits_on_host(workload.resource_requests, used, capacity);
      };
      if (const auto it = std::find_if(new_hosts.begin(), new_hosts.end(), fits);
          it != new_hosts.end()) {
        add_requests(*it, workload.resource_requests);
      } else if (fits({})) {
        new_hosts.push_back(workload.resource_requests);
      }
    }
    return static_cast<int>(new_hosts.size()) - count_hosts(state).starting;
  }

  static bool can_be_added(const StateView& state, const Host& host) {
    return !is_present(state, host) && !state.is_pending(host.start_timer) &&
           is_healthy(state, host);
  }
  /// Returns the hosts to start for the unplaced workloads, as indices into `Config::hosts`.
  Placement::Indices hosts_to_add(const StateView& state) const {
    if (!state.value(config_.cluster->any_guest_waits())) return {};
    if (config_.cluster->has_queue) return hosts_to_add_under_rules(state);
    Placement::Indices hosts;
    const int needed = extra_hosts_needed(state);
    for (std::size_t h = 0; h < config_.hosts.size() && std::ssize(hosts) < needed; ++h) {
      if (can_be_added(state, config_.hosts[h])) hosts.push_back(h);
    }
    return hosts;
  }

  /// Puts `guest` on its best host in `placement`. Returns false if no host allows it.
  bool try_to_place(const StateView& state, Placement& placement, std::size_t guest) const {
    const HostCluster& cluster = *config_.cluster;
    const auto is_connected = [&](std::size_t position) {
      return cluster.guests[guest].is_host_connected(state, position);
    };
    const Placement::Indices best = placement.best_hosts(guest, std::cref(is_connected));
    if (!best.empty()) placement.move(guest, cluster.problem.guests[guest].hosts[best.front()]);
    return !best.empty();
  }
  /// Tries each unplaced workload on the present and starting hosts, and then on an added host.
  Placement::Indices hosts_to_add_under_rules(const StateView& state) const {
    const HostCluster& cluster = *config_.cluster;
    Placement placement = cluster.current_placement(state);
    for (const Host& host : config_.hosts) {
      if (state.is_pending(host.start_timer))
        placement.set_status(host.index_in_cluster, Placement::HostStatus::available);
    }
    Placement::Indices added;
    for (const PlaceableComponent& workload : config_.workloads) {
      if (!is_unplaced(state, workload) ||
          try_to_place(state, placement, workload.index_in_cluster))
        continue;
      for (std::size_t h = 0; h < config_.hosts.size(); ++h) {
        const Host& host = config_.hosts[h];
        if (!workload.can_run_on_host[h] || !can_be_added(state, host) || contains(added, h) ||
            !is_true_or_none(state, cluster.hosts[host.index_in_cluster]->domains_up))
          continue;
        placement.set_status(host.index_in_cluster, Placement::HostStatus::available);
        if (try_to_place(state, placement, workload.index_in_cluster)) {
          added.push_back(h);
          break;
        }
        placement.set_status(host.index_in_cluster, Placement::HostStatus::absent);
      }
    }
    return added;
  }

  bool can_evacuate_under_rules(const StateView& state, const Host& host) const {
    Placement placement = config_.cluster->current_placement(state);
    // The host still counts for `spread` while its workloads are placed elsewhere.
    placement.set_status(host.index_in_cluster, Placement::HostStatus::down_or_draining);
    Placement::Indices evicted;
    for (const PlaceableComponent& workload : config_.workloads) {
      if (placement.host_of(workload.index_in_cluster) != host.index_in_cluster) continue;
      if (!workload.can_move) return false;
      placement.move(workload.index_in_cluster, Placement::kUnplaced);
      evicted.push_back(workload.index_in_cluster);
    }
    return std::ranges::all_of(
        evicted, [&](std::size_t guest) { return try_to_place(state, placement, guest); });
  }

  /// Returns true if every workload on `host` can move to another host with enough capacity.
  bool can_evacuate(const StateView& state, std::size_t host,
                    const HostCluster::RequestedResources& requested) const {
    const HostCluster& cluster = *config_.cluster;
    const std::size_t source = config_.hosts[host].index_in_cluster;
    int left = cluster.guest_count(state, source);
    if (left == 0) return true;
    if (cluster.has_queue) return can_evacuate_under_rules(state, config_.hosts[host]);
    HostCluster::ResourcesByHost usage;
    for (const Host& other : config_.hosts) usage.push_back(requested[other.index_in_cluster]);
    for (auto workload = config_.workloads.begin(); left > 0; ++workload) {
      if (cluster.host_of(state, workload->index_in_cluster) != source) continue;
      --left;
      const auto accepts = [&](std::size_t other) {
        const Host& target = config_.hosts[other];
        return other != host && workload->can_run_on_host[other] && is_present(state, target) &&
               is_healthy(state, target) &&
               fits_on_host(workload->resource_requests, usage[other], target.capacity);
      };
      std::size_t other = 0;
      while (other < config_.hosts.size() && !accepts(other)) ++other;
      if (!workload->can_move || other == config_.hosts.size()) return false;
      add_requests(usage[other], workload->resource_requests);
    }
    return true;
  }

  /// Returns the least used host below `scale_in_threshold` that can be evacuated, or null.
  const Host* host_to_remove(const StateView& state, const HostCounts& counts) const {
    // Drain only one host at a time.
    if (counts.starting > 0 || counts.draining > 0 || counts.present <= config_.min_hosts)
      return nullptr;
    const HostCluster::RequestedResources requested(*config_.cluster, state);
    boost::container::small_vector<std::pair<double, std::size_t>, 32> candidates;
    for (std::size_t h = 0; h < config_.hosts.size(); ++h) {
      const Host& host = config_.hosts[h];
      if (!is_present(state, host)) continue;
      const HostResources used = requested[host.index_in_cluster];
      double utilisation = 0.0;
      for (std::size_t k = 0; k < host.capacity.size(); ++k)
        utilisation = std::max(utilisation, used[k] / host.capacity[k]);
      if (utilisation < config_.scale_in_threshold) candidates.emplace_back(utilisation, h);
    }
    std::sort(candidates.begin(), candidates.end());
    const auto it = std::find_if(candidates.begin(), candidates.end(), [&](const auto& host) {
      return can_evacuate(state, host.second, requested);
    });
    return it == candidates.end() ? nullptr : &config_.hosts[it->second];
  }

  /// Returns true if any host was removed.
  bool remove_drained_hosts(ReactionContext& context) const {
    bool has_removed = false;
    for (const Host& host : config_.hosts) {
      if (!is_present(context, host) || context.variable(host.keep_running) != 0 ||
          config_.cluster->guest_count(context, host.index_in_cluster) > 0)
        continue;
      context.set(host.is_present, 0);
      context.set_aging_speed(host.component, 0.0);
      has_removed = true;
    }
    return has_removed;
  }

  Config config_;
};

/// Describes guest `g` of `cluster` in terms of the autoscaled `hosts`.
HostAutoscaler::PlaceableComponent describe_workload(
    const HostCluster& cluster, std::size_t g, const std::vector<HostAutoscaler::Host>& hosts) {
  const PlacementProblem::Guest& guest = cluster.problem.guests[g];
  std::vector<bool> is_candidate(cluster.hosts.size(), false);
  for (const std::size_t host : guest.hosts) is_candidate[host] = true;
  HostAutoscaler::PlaceableComponent workload{{}, guest.requests, guest.can_move, g};
  for (const HostAutoscaler::Host& host : hosts)
    workload.can_run_on_host.push_back(is_candidate[host.index_in_cluster]);
  return workload;
}

}  // namespace

Parameter provisioning_key() {
  return map_of(
             "provisioning",
             {count("min", 1e6, "1", "the smallest possible cluster",
                    "Minimum number of hosts. Each run starts with this many.")
                  .labelled("minimum"),
              random_time_key("start",
                              "Time from the decision to scale out until a new host is ready.")
                  .labelled("start time")
                  .required(),
              quantity("every", Dimension::duration,
                       "Interval at which the autoscaler checks for components that are waiting "
                       "for a host.")
                  .labelled("interval", "period")
                  .by_default("10s", "Kubernetes Cluster Autoscaler 1.36, `--scan-interval`")
                  .above_zero(),
              quantity("removes_below", Dimension::fraction,
                       "A host can be removed when it uses less than this share of its capacity "
                       "(`room`). "
                       "Its components must also fit on other hosts.")
                  .labelled("threshold for removal")
                  .by_default("50 %",
                              "Cluster Autoscaler 1.36, `--scale-down-utilization-threshold`"),
              quantity("removes_after", Dimension::duration,
                       "How long a host must be unneeded before it is drained and removed.")
                  .labelled("wait before removal")
                  .by_default("10min", "Cluster Autoscaler 1.36, `--scale-down-unneeded-time`")
                  .above_zero()},
             "Cluster autoscaling: a host is added when no running host has room for a component. "
             "Underused hosts are removed. The group's member list sets the maximum number of "
             "hosts.")
      .labelled("provisioning");
}

void prepare_provisioned_host(CompiledComponent& host, bool initially_present,
                              ModelBuilder& model) {
  const int initial = initially_present ? 1 : 0;
  host.is_provisioned =
      model.nonzero_signal(model.add_variable({host.name + "/there", 0, 1, initial}));
  host.host_still_needed = model.add_variable({host.name + "/kept", 0, 1, initial});
  add_drain_trigger(host, model.nonzero_signal(host.host_still_needed), model);
}

void compile_provisioning(CompiledGroup& group, const ProvisioningSpec& spec,
                          const std::shared_ptr<const HostCluster>& cluster, ModelBuilder& model) {
  HostAutoscaler::Config config;
  config.cluster = cluster;
  WatchList watches;
  const std::string prefix = group.name + "/provisioning";
  const double period_s = *spec.every_s;
  config.min_hosts = *spec.min;
  config.scale_in_threshold = *spec.removes_below;
  config.scale_out_timer =
      model.add_timer(prefix + "/up", Message("{} needs more hosts", group.name));
  config.scale_in_timer =
      model.add_timer(prefix + "/down", Message("{} needs fewer hosts", group.name));
  config.scan_delay = model.add_distribution(uniform(0.0, period_s));
  config.scale_in_delay = model.add_distribution(deterministic(*spec.removes_after_s));
  config.start_time = model.add_distribution(*spec.start);
  for (const CompiledGroup::Member& member : group.members) {
    const CompiledComponent& host = *member.component;
    const auto h =
        static_cast<std::size_t>(std::ranges::find(cluster->hosts, &host) - cluster->hosts.begin());
    config.hosts.push_back({host.id, host.up, host.in_service,
                            model.variable_tested_by(host.is_provisioned), host.host_still_needed,
                            model.add_timer(prefix + "/starts/" + host.name,
                                            Message("{} adds host {}", group.name, host.name)),
                            cluster->problem.capacities[h], h});
    watches.add_signal(host.up);
    watches.add_signal(host.in_service);
    config.billing.add_member(host, config.hosts.back().is_present,
                              config.hosts.back().start_timer);
  }
  for (const CompiledComponent* const host : cluster->hosts) {
    if (!cluster->has_queue) break;
    for (const SignalId signal : {host->usable, host->domains_up}) watches.add_signal(signal);
  }
  for (std::size_t g = 0; g < cluster->guests.size(); ++g) {
    HostAutoscaler::PlaceableComponent workload = describe_workload(*cluster, g, config.hosts);
    if (!contains(workload.can_run_on_host, true)) continue;
    watches.signals.push_back(cluster->guests[g].component->is_provisioned);
    watches.variables.push_back(cluster->guests[g].current_host_number);
    append(watches.signals, cluster->guests[g].host_connected);
    config.workloads.push_back(std::move(workload));
  }
  std::ranges::stable_sort(config.workloads, std::greater<>(), [&](const auto& workload) {
    return cluster->problem.guests[workload.index_in_cluster].priority;
  });
  config.billing.add_to_model(group, prefix + "/rent", model);
  remove_redundant_signals(watches);
  watches.coalesce_wakes = true;
  model.add_reaction(group.name + "#provisioning",
                     std::make_unique<HostAutoscaler>(std::move(config)), std::move(watches));
}

}  // namespace nines
