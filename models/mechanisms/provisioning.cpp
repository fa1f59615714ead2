#include "models/mechanisms/provisioning.hpp"

#include <algorithm>
#include <cmath>
#include <functional>
#include <memory>

#include "models/mechanisms/member_billing.hpp"

namespace nines {
namespace {

class HostAutoscaler final : public Reaction {
 public:
  struct Workload {
    SignalId is_present = kNone<SignalId>;  ///< kNone: always present
    CellId host_number{};
    /// The value of `host_number` that means each member of the group; 0: cannot run there.
    std::vector<int> number_by_host;
    /// By `host_number`: the index into `hosts`, or hosts.size() if not on one of them.
    std::vector<std::size_t> host_by_number;
    HostResources requests{};
    bool can_move = true;
  };
  struct Host {
    ComponentId component{};
    SignalId up{};
    SignalId in_service = kNone<SignalId>;  ///< false during maintenance; kNone: no maintenance
    CellId is_present{};
    CellId keep_running{};  ///< 0 while the host is drained for removal
    TimerId start_timer{};
    HostResources capacity{};
  };
  struct Plan {
    std::vector<Host> hosts;
    std::vector<Workload> workloads;
    std::size_t min_hosts = 1;
    double scale_in_threshold = 0.0;
    TimerId scale_out_timer{};
    TimerId scale_in_timer{};
    DistributionId scan_delay{};
    DistributionId start_time{};
    DistributionId scale_in_delay{};
    MemberBilling billing;
  };
  explicit HostAutoscaler(Plan plan) : plan_(std::move(plan)) {}

  void wake(Context& context, Wake why) const override {
    for (const Host& host : plan_.hosts) {
      const bool starts_absent = why.by == Wake::By::begin && !is_present(context, host);
      if (starts_absent) context.set_operating_speed(host.component, 0.0);
      if (!why.is(host.start_timer)) continue;
      context.set(host.is_present, 1);
      context.set(host.keep_running, 1);
      context.set_operating_speed(host.component, 1.0);
    }
    if (why.is(plan_.scale_out_timer)) add_hosts(context);
    if (why.is(plan_.scale_in_timer) && !cancel_drains(context)) {
      if (const Host* const host = host_to_remove(context)) context.set(host->keep_running, 0);
    }
    remove_drained_hosts(context);
    const bool needs_more = hosts_needed(context) > 0 && next_host_to_add(context) != nullptr;
    if (!needs_more) context.cancel(plan_.scale_out_timer);
    if (needs_more && !context.is_pending(plan_.scale_out_timer))
      context.start(plan_.scale_out_timer, plan_.scan_delay);
    if (needs_more) cancel_drains(context);
    // The timer also runs during a drain: a drain that is still blocked when it fires is cancelled.
    const bool can_shrink =
        !needs_more && (any_draining(context) || host_to_remove(context) != nullptr);
    if (!can_shrink) context.cancel(plan_.scale_in_timer);
    if (can_shrink && !context.is_pending(plan_.scale_in_timer))
      context.start(plan_.scale_in_timer, plan_.scale_in_delay);
    plan_.billing.update_charges(context);
  }

  void declare_randomness(RandomSources& sources) const override {
    sources.add_durations("provisioning",
                          std::array{plan_.scan_delay, plan_.start_time, plan_.scale_in_delay});
  }

 private:
  static bool is_unplaced(const StateView& state, const Workload& workload) {
    return state.cell(workload.host_number) == 0 &&
           (workload.is_present == kNone<SignalId> || state.value(workload.is_present));
  }
  static bool is_present(const StateView& state, const Host& host) {
    return state.cell(host.is_present) != 0;
  }
  static bool is_healthy(const StateView& state, const Host& host) {
    return state.value(host.up) &&
           (host.in_service == kNone<SignalId> || state.value(host.in_service));
  }
  bool any_draining(const StateView& state) const {
    return std::any_of(plan_.hosts.begin(), plan_.hosts.end(), [&](const Host& host) {
      return is_present(state, host) && state.cell(host.keep_running) == 0;
    });
  }
  /// Cancels all drains for removal. Returns true if there was one.
  bool cancel_drains(Context& context) const {
    bool cancelled = false;
    for (const Host& host : plan_.hosts) {
      if (!is_present(context, host) || context.cell(host.keep_running) != 0) continue;
      context.set(host.keep_running, 1);
      cancelled = true;
    }
    return cancelled;
  }

  /// Returns the sum of the resource requests on each host.
  std::vector<HostResources> usage_by_host(const StateView& state) const {
    std::vector<HostResources> usage(plan_.hosts.size(), HostResources{});
    for (const Workload& workload : plan_.workloads) {
      const std::size_t host =
          workload.host_by_number[static_cast<std::size_t>(state.cell(workload.host_number))];
      if (host < usage.size()) add_requests(usage[host], workload);
    }
    return usage;
  }
  static void add_requests(HostResources& used, const Workload& workload) {
    for (std::size_t k = 0; k < used.size(); ++k) used[k] += workload.requests[k];
  }
  static bool fits(HostResources used, const Workload& workload, const HostResources& capacity) {
    add_requests(used, workload);
    return std::equal(used.begin(), used.end(), capacity.begin(), std::less_equal<>());
  }

  /// Returns the number of hosts needed for the unplaced workloads, packed first-fit, less the
  /// hosts that are already starting.
  int hosts_needed(const StateView& state) const {
    const HostResources& capacity = plan_.hosts.front().capacity;
    std::vector<HostResources> new_hosts;
    for (const Workload& workload : plan_.workloads) {
      if (!is_unplaced(state, workload)) continue;
      const auto it =
          std::find_if(new_hosts.begin(), new_hosts.end(),
                       [&](const HostResources& used) { return fits(used, workload, capacity); });
      if (it != new_hosts.end()) {
        add_requests(*it, workload);
      } else if (fits({}, workload, capacity)) {
        add_requests(new_hosts.emplace_back(), workload);
      }
    }
    return static_cast<int>(new_hosts.size()) -
           static_cast<int>(
               std::count_if(plan_.hosts.begin(), plan_.hosts.end(),
                             [&](const Host& host) { return state.is_pending(host.start_timer); }));
  }

  /// Returns the first healthy host that is neither present nor starting; null if there is none.
  const Host* next_host_to_add(const StateView& state) const {
    const auto it = std::find_if(plan_.hosts.begin(), plan_.hosts.end(), [&](const Host& host) {
      return !is_present(state, host) && !state.is_pending(host.start_timer) &&
             is_healthy(state, host);
    });
    return it == plan_.hosts.end() ? nullptr : &*it;
  }
  void add_hosts(Context& context) const {
    for (int needed = hosts_needed(context); needed > 0; --needed) {
      const Host* const host = next_host_to_add(context);
      if (host == nullptr) return;
      context.start(host->start_timer, plan_.start_time);
    }
  }

  /// Returns true if every workload on `host` can move to another host with enough capacity.
  bool can_evacuate(const StateView& state, std::size_t host,
                    std::vector<HostResources> usage) const {
    for (const Workload& workload : plan_.workloads) {
      if (workload.host_by_number[static_cast<std::size_t>(state.cell(workload.host_number))] !=
          host)
        continue;
      std::size_t other = 0;
      for (; workload.can_move && other < plan_.hosts.size(); ++other) {
        const Host& target = plan_.hosts[other];
        const bool fits_target = other != host && workload.number_by_host[other] != 0 &&
                                 is_present(state, target) && is_healthy(state, target) &&
                                 fits(usage[other], workload, target.capacity);
        if (fits_target) break;
      }
      if (!workload.can_move || other == plan_.hosts.size()) return false;
      add_requests(usage[other], workload);
    }
    return true;
  }

  /// Returns the least used host below `scale_in_threshold` that can be evacuated, or null.
  const Host* host_to_remove(const StateView& state) const {
    std::size_t present_count = 0;
    for (const Host& host : plan_.hosts) {
      if (state.is_pending(host.start_timer)) return nullptr;
      // Drain only one host at a time.
      if (is_present(state, host) && state.cell(host.keep_running) == 0) return nullptr;
      present_count += is_present(state, host) ? 1 : 0;
    }
    if (present_count <= plan_.min_hosts) return nullptr;
    const std::vector<HostResources> usage = usage_by_host(state);
    std::vector<std::pair<double, std::size_t>> candidates;
    for (std::size_t h = 0; h < usage.size(); ++h) {
      double utilisation = 0.0;
      for (std::size_t k = 0; k < usage[h].size(); ++k) {
        utilisation = std::max(utilisation, usage[h][k] / plan_.hosts[h].capacity[k]);
      }
      if (is_present(state, plan_.hosts[h]) && utilisation < plan_.scale_in_threshold)
        candidates.emplace_back(utilisation, h);
    }
    std::sort(candidates.begin(), candidates.end());
    const auto it = std::find_if(candidates.begin(), candidates.end(), [&](const auto& host) {
      return can_evacuate(state, host.second, usage);
    });
    return it == candidates.end() ? nullptr : &plan_.hosts[it->second];
  }

  void remove_drained_hosts(Context& context) const {
    if (!any_draining(context)) return;
    const std::vector<HostResources> usage = usage_by_host(context);
    for (std::size_t h = 0; h < plan_.hosts.size(); ++h) {
      const Host& host = plan_.hosts[h];
      if (!is_present(context, host) || context.cell(host.keep_running) != 0 || usage[h][0] > 0)
        continue;
      context.set(host.is_present, 0);
      context.set_operating_speed(host.component, 0.0);
    }
  }

  Plan plan_;
};

}  // namespace

Parameter provisioning_key() {
  return map_of(
      "provisioning",
      {count("least", 1e6, "1", "as many as a cluster needs to begin with",
             "Smallest number of hosts. A run begins with these."),
       random_time("start", "Time from the decision until a new host can be used.").required(),
       quantity("every", Dimension::duration, "Time from one look for what waits to the next.")
           .by_default("10s", "Kubernetes Cluster Autoscaler 1.36, `--scan-interval`")
           .above_zero(),
       quantity("removes_below", Dimension::fraction,
                "Share of its `room` below which a host is not needed, if the others have room for "
                "what runs there.")
           .by_default("50 %", "Cluster Autoscaler 1.36, `--scale-down-utilization-threshold`"),
       quantity("removes_after", Dimension::duration,
                "Time for which a host must not have been needed before it is drained and removed.")
           .by_default("10min", "Cluster Autoscaler 1.36, `--scale-down-unneeded-time`")
           .above_zero()},
      "Hosts are added while something finds no room on them, and removed when little runs there. "
      "The group names as many as there may be.");
}

void prepare_provisioned_host(CompiledComponent& host, bool initially_present,
                              ModelBuilder& model) {
  const int initial = initially_present ? 1 : 0;
  host.is_present = model.nonzero_signal(model.add_cell({host.name + "/there", 0, 1, initial}));
  host.still_needed = model.add_cell({host.name + "/kept", 0, 1, initial});
  add_leave_reason(host, model.nonzero_signal(host.still_needed), model);
}

void compile_provisioning(CompiledGroup& group, const Settings& settings,
                          const std::vector<const HostedComponent*>& workloads,
                          const std::vector<HostResources>& capacities, ModelBuilder& model) {
  HostAutoscaler::Plan plan;
  WatchList watches;
  const std::string prefix = group.name + "/provisioning";
  const double period_s = settings.number("every");
  plan.min_hosts = static_cast<std::size_t>(settings.number("least"));
  plan.scale_in_threshold = settings.number("removes_below");
  plan.scale_out_timer = model.add_timer(prefix + "/up", group.name + " needs more hosts");
  plan.scale_in_timer = model.add_timer(prefix + "/down", group.name + " needs fewer hosts");
  plan.scan_delay = model.add_distribution(uniform(0.0, period_s));
  plan.scale_in_delay = model.add_distribution(deterministic(settings.number("removes_after")));
  plan.start_time = model.add_distribution(settings.distribution("start"));
  for (std::size_t m = 0; m < group.members.size(); ++m) {
    const CompiledComponent& host = *group.members[m].component;
    plan.hosts.push_back(
        {host.id, host.up, host.in_service, model.cell_of_flag(host.is_present), host.still_needed,
         model.add_timer(prefix + "/starts/" + host.name, group.name + " gets " + host.name),
         capacities[m]});
    watches.add_signal(host.up);
    watches.add_signal(host.in_service);
    plan.billing.add_member(host, plan.hosts.back().is_present, plan.hosts.back().start_timer);
  }
  for (const HostedComponent* const workload : workloads) {
    HostAutoscaler::Workload planned{workload->component->is_present,
                                     workload->host_number,
                                     {},
                                     {},
                                     workload->requests,
                                     workload->can_move};
    planned.host_by_number.assign(workload->hosts.size() + 1, group.members.size());
    for (const CompiledGroup::Member& member : group.members) {
      const auto it = std::find(workload->hosts.begin(), workload->hosts.end(), member.component);
      planned.number_by_host.push_back(
          it == workload->hosts.end() ? 0 : static_cast<int>(it - workload->hosts.begin()) + 1);
      if (planned.number_by_host.back() != 0) {
        planned.host_by_number[static_cast<std::size_t>(planned.number_by_host.back())] =
            planned.number_by_host.size() - 1;
      }
    }
    watches.add_signal(planned.is_present);
    watches.cells.push_back(planned.host_number);
    plan.workloads.push_back(std::move(planned));
  }
  plan.billing.compile(group, prefix + "/rent", model);
  watches.coalesce_wakes = true;
  model.add_reaction(group.name + "#provisioning",
                     std::make_unique<HostAutoscaler>(std::move(plan)), std::move(watches));
}

}  // namespace nines
