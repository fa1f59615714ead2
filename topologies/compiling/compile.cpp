#include "topologies/compiling/compile.hpp"

#include <algorithm>
#include <map>
#include <utility>

#include <fmt/format.h>

#include "engine/base/lists.hpp"
#include "models/catalogue/catalogue.hpp"
#include "models/mechanisms/failover/detection.hpp"
#include "models/mechanisms/hosting/provisioning.hpp"
#include "models/mechanisms/load/autoscaling.hpp"
#include "models/mechanisms/load/sessions.hpp"
#include "models/mechanisms/maintenance/maintenance.hpp"
#include "models/mechanisms/maintenance/release.hpp"
#include "models/mechanisms/operators/crew.hpp"
#include "models/services/service_gates.hpp"
#include "topologies/compiling/components.hpp"
#include "topologies/compiling/even_load.hpp"
#include "topologies/compiling/fleet_services.hpp"
#include "topologies/compiling/longest_recovery.hpp"
#include "topologies/compiling/member_classes.hpp"
#include "topologies/compiling/memoryless.hpp"
#include "topologies/compiling/network_graph.hpp"
#include "topologies/compiling/parts.hpp"
#include "topologies/compiling/service_groups.hpp"
#include "topologies/compiling/write_sources.hpp"
#include "topologies/features/failover/failover.hpp"
#include "topologies/features/failover/health_checks.hpp"
#include "topologies/features/failures/domains.hpp"
#include "topologies/features/failures/experiments.hpp"
#include "topologies/features/failures/failures.hpp"
#include "topologies/features/failures/faults.hpp"
#include "topologies/features/failures/human_error.hpp"
#include "topologies/features/failures/ride_through.hpp"
#include "topologies/features/hosting/graceful_evictions.hpp"
#include "topologies/features/hosting/hosted_reachability.hpp"
#include "topologies/features/hosting/hosting.hpp"
#include "topologies/features/load/load.hpp"
#include "topologies/features/load/sessions.hpp"
#include "topologies/features/maintenance/maintenance.hpp"
#include "topologies/features/objectives/costs.hpp"
#include "topologies/features/objectives/covered_events.hpp"
#include "topologies/features/objectives/period.hpp"
#include "topologies/features/operators/crews.hpp"
#include "topologies/features/operators/on_call.hpp"
#include "topologies/features/replication/data_loss.hpp"
#include "topologies/features/replication/pools.hpp"
#include "topologies/features/replication/replication.hpp"
#include "topologies/features/replication/storage.hpp"
#include "topologies/features/schedules.hpp"
#include "topologies/features/services/shards.hpp"

namespace nines {
namespace {

class TopologyCompiler {
 public:
  TopologyCompiler(const Topology& topology, AddManualFaultMode manual_faults, System& system,
                   ModelBuilder& model)
      : topology_(topology), manual_faults_(manual_faults), system_(system), model_(model) {}

  void compile(LargeNetworkThresholds network_thresholds) {
    compile_components(topology_, manual_faults_, repair_jobs_, system_, model_);
    has_network_links_ = topology_.has_links();
    system_.groups.resize(topology_.groups.size());
    link_groups_to_suppliers(topology_, system_);
    is_component_wired_.assign(topology_.components.size(), 0);
    is_group_wired_.assign(topology_.groups.size(), 0);

    for (std::size_t c = 0; c < topology_.components.size(); ++c) wire_component_dependencies(c);
    for (std::size_t g = 0; g < topology_.groups.size(); ++g) wire_group_members(g);
    compile_crews_not_on_call(topology_, repair_jobs_, system_, model_);
    mark_groups_with_utilisation_alerts(topology_, system_);
    const std::function<SignalId(ComponentOrGroupRef)> availability = [&](ComponentOrGroupRef ref) {
      return availability_signal_of(ref);
    };
    compile_repair_preconditions(topology_, availability, system_, model_);
    compile_failure_domains(topology_, system_, model_);
    compile_all_scripted_faults(topology_, system_, model_);
    system_.has_scripted_faults_growth_or_one_offs =
        !topology_.scripted_faults.empty() || has_load_growth(topology_) ||
        has_scheduled_scale_out(topology_) || has_one_off_event(topology_);
    system_.longest_schedule_period_s = longest_schedule_period_s(topology_);
    system_.longest_cycle_s = longest_cycle_s(topology_);
    system_.yearly_change = find_yearly_change(topology_);
    NetworkGraph graph =
        build_network_graph(topology_, system_, has_network_links_, network_thresholds);
    const auto host_ports = attach_guests_to_hosts(topology_, system_, graph, model_);
    FleetServices fleet_services(
        compile_hosts(
            topology_, hosting_by_component_,
            [&](std::size_t g) { return group_available_signal(g); }, graph, system_, model_),
        model_);
    prepare_requests_in_flight(topology_, system_, model_);
    CouldServeSignals could_serve;
    add_group_network_conditions(graph);
    compile_balancer_checks(topology_, graph, availability, system_, model_);
    std::vector<ServiceWiring> service_specs = build_service_specs();
    ride_throughs_.finish(graph);
    fleet_services.add_host_services(service_specs, graph);
    system_.services = compile_services(service_specs, graph, model_, could_serve);
    fleet_services.take_host_services(system_.services);
    add_traffic_of_services(topology_, system_, inputs_by_group_);
    fleet_services.require_all_guests(system_.services);
    add_shard_failover_votes(topology_, system_, graph, inputs_by_group_, model_);
    link_losses_of_shards(topology_, system_, model_);
    for (std::size_t g = 0; g < topology_.groups.size(); ++g)
      compile_redundancy_policy(g, graph, could_serve);
    graceful_evictions_.finish(system_, model_);
    ReleaseRollbacks rollbacks;
    for (const PlannedWork& work : topology_.planned_work) {
      const std::optional<NoticeAndRollbackTimers> rollback =
          compile_maintenance(work, topology_, system_, model_);
      if (rollback) rollbacks.emplace_back(&work, *rollback);
    }
    compile_human_errors(topology_, system_, model_);
    compile_experiments(topology_, system_, model_);
    const auto compile_as_written = [](const Topology& topology) {
      return nines::compile(topology);
    };
    compile_on_call(topology_, availability, repair_jobs_, rollbacks, compile_as_written, system_,
                    model_);
    mark_roles_and_phases();
    compile_all_sessions(topology_, availability, system_, model_);
  }

 private:
  /// Tells services and the engine which signals the measures read.
  void mark_roles_and_phases() {
    std::vector<SignalId> roles;
    for (const CompiledGroup& group : system_.groups) {
      for (const CompiledGroup::Member& member : group.members) {
        if (member.active != kNone<VariableId>)
          roles.push_back(model_.nonzero_signal(member.active));
      }
      roles.insert(roles.end(), group.self_recovering_conditions.begin(),
                   group.self_recovering_conditions.end());
    }
    const SharedList shared_roles(std::move(roles));
    for (CompiledService& service : system_.services) service.active_role_signals = shared_roles;
    record_groups_used_by_services(topology_, system_);
    for (const CompiledGroup& group : system_.groups) {
      for (const PhaseSignal& phase : group.downtime_phases) model_.mark_observed(phase.signal);
      for (const auto& watched : group.failover_measures.monitored)
        model_.mark_observed(watched.no_undetected_failure);
      if (group.failover_measures.no_split_brain != kNone<SignalId>)
        model_.mark_observed(group.failover_measures.no_split_brain);
    }
  }
  /// True if `dependant` needs a network route to `dependency`, and not only its availability.
  bool needs_network_route_to(const TopologyComponent& dependant,
                              ComponentOrGroupRef dependency) const {
    if (!has_network_links_) return false;
    if (!dependant.has_network_role(NetworkRole::end_point) &&
        !dependant.has_network_role(NetworkRole::storage) &&
        !dependant.has_network_role(NetworkRole::client))
      return false;
    return dependency.is_group || topology_.components[dependency.index].is_network_node();
  }

  CompiledDependency compile_dependency_target(ComponentOrGroupRef ref) {
    if (ref.is_group) {
      wire_group_members(ref.index);
      return {nullptr, &system_.groups[ref.index]};
    }
    wire_component_dependencies(ref.index);
    return {&system_.components[ref.index], nullptr};
  }

  SignalId availability_signal_of(ComponentOrGroupRef ref) {
    return ref.is_group ? group_available_signal(ref.index)
                        : compile_dependency_target(ref).component->usable;
  }

  /// Fills `routed` with dependencies that need a network route, `signals` with "is up" signals.
  void compile_dependencies(const std::vector<AnyOfDependency>& clauses,
                            const TopologyComponent& dependant, const std::string& name,
                            std::vector<CompiledAnyOf>& routed, std::vector<SignalId>& signals,
                            std::vector<const CompiledComponent*>& depends,
                            std::vector<const CompiledGroup*>& groups, RideThrough* ride_through) {
    int number = 0;
    for (const AnyOfDependency& clause : clauses) {
      CompiledAnyOf compiled_clause;
      bool needs_route = false;
      for (const ComponentOrGroupRef ref : clause) {
        compiled_clause.push_back(compile_dependency_target(ref));
        needs_route = needs_route || needs_network_route_to(dependant, ref);
      }
      if (needs_route) {
        routed.push_back(compiled_clause);
        if (ride_through != nullptr) ride_through->cover(routed.back());
        if (dependant.forwards_traffic) continue;  // forwarding needs none of these dependencies
      }
      std::vector<SignalId> options;
      for (std::size_t i = 0; i < compiled_clause.size(); ++i) {
        const CompiledDependency& need = compiled_clause[i];
        options.push_back(availability_signal_of(clause[i]));
        if (need.component != nullptr) {
          depends.push_back(need.component);
          continue;
        }
        groups.push_back(need.group);
        for (const CompiledGroup::Member& member : need.group->members) {
          for (const CompiledComponent* leaf : leaf_components(member)) depends.push_back(leaf);
        }
      }
      signals.push_back(
          options.size() == 1
              ? options[0]
              : model_.add_gate(fmt::format("{}/any-{}", name, ++number), 1, options));
      if (ride_through != nullptr) signals.back() = ride_through->cover(signals.back(), model_);
    }
  }

  std::vector<CompiledAnyOf> compile_non_domain_dependencies(
      const std::vector<AnyOfDependency>& clauses) {
    std::vector<CompiledAnyOf> calls;
    for (const AnyOfDependency& clause : clauses) {
      if (is_dependency_on_domains(clause)) continue;
      calls.emplace_back();
      for (const ComponentOrGroupRef ref : clause)
        calls.back().push_back(compile_dependency_target(ref));
    }
    return calls;
  }

  bool is_dependency_on_domains(const AnyOfDependency& clause) const {
    return std::ranges::all_of(clause, [&](ComponentOrGroupRef ref) {
      return !ref.is_group && topology_.components[ref.index].has_network_role(NetworkRole::domain);
    });
  }

  /// Adds to `usable` what the component needs of its hosts.
  void wire_hosts(std::size_t component_index, std::vector<SignalId>& usable) {
    CompiledComponent& component = system_.components[component_index];
    const TopologyComponent& declared = topology_.components[component_index];
    std::vector<const CompiledComponent*> hosts;
    std::vector<SignalId> hosts_usable;
    for (const std::size_t h : declared.candidate_hosts) {
      wire_component_dependencies(h);
      hosts.push_back(&system_.components[h]);
      hosts_usable.push_back(hosts.back()->usable);
    }
    if (declared.is_fleet()) {  // see fleet_services.hpp
      append(component.depends_on, hosts);
      return usable.push_back(model_.any_of(component.name + "/host", hosts_usable));
    }
    component.candidate_hosts = hosts;
    if (declared.spec->loses_data_in_a_move())
      component.has_left_its_data = model_.add_variable({component.name + "/left data", 0, 1, 0});
    hosting_by_component_.emplace(
        component_index,
        place_on_host(component, std::move(hosts), declared.initial_host_index, model_));
    hosting_by_component_.at(component_index).eviction_stage =
        graceful_evictions_.prepare(topology_, component_index, component, model_);
    usable.push_back(component.host_usable);
    usable.push_back(component.started_on_host);
  }

  /// Builds a component's `usable` signal from its failure domains, host and dependencies.
  void wire_component_dependencies(std::size_t component_index) {
    if (is_component_wired_[component_index] != 0) return;
    is_component_wired_[component_index] = 1;
    CompiledComponent& component = system_.components[component_index];
    if (component.id == kNone<ComponentId>) return;
    const TopologyComponent& declared = topology_.components[component_index];
    std::vector<SignalId> power;
    for (const std::size_t d : declared.failure_domains) {
      wire_component_dependencies(d);
      power.push_back(system_.components[d].usable);
      component.depends_on.push_back(&system_.components[d]);
    }
    std::vector<AnyOfDependency> feeds;
    std::vector<AnyOfDependency> other_needs;
    std::vector<AnyOfDependency> storage;
    RideThrough* const ride_through = ride_throughs_.add_for_component(component_index);
    for (const AnyOfDependency& clause : declared.dependencies) {
      if (ride_through != nullptr && is_only_needed_for_data(topology_, declared, clause)) {
        storage.push_back(clause);
      } else {
        (is_dependency_on_domains(clause) ? feeds : other_needs).push_back(clause);
      }
    }
    compile_dependencies(feeds, declared, component.name + "/power", component.network_dependencies,
                         power, component.depends_on, component.depends_on_groups, ride_through);
    std::vector<SignalId> usable{component.up};
    if (!power.empty()) {
      component.domains_up = model_.all_of(component.name + "/powered", power);
      usable.push_back(component.domains_up);
    }
    if (const auto work = maintenance_by_component_.find(component_index);
        work != maintenance_by_component_.end()) {
      prepare_maintenance(component, work->second, usable, model_);
    }
    if (const auto scaled = scaling_role_by_component_.find(component_index);
        scaled != scaling_role_by_component_.end()) {
      if (scaled->second.is_host) {
        prepare_provisioned_host(component, scaled->second.initially_present, model_);
      } else {
        prepare_scaled_member(component, model_);
      }
      usable.push_back(component.is_provisioned);
    }
    if (!declared.candidate_hosts.empty()) wire_hosts(component_index, usable);
    compile_dependencies(other_needs, declared, component.name, component.network_dependencies,
                         usable, component.depends_on, component.depends_on_groups, ride_through);
    compile_dependencies(storage, declared, component.name + "/data",
                         component.network_dependencies, usable, component.depends_on,
                         component.depends_on_groups, nullptr);
    collect_data_loss_modes(topology_, component_index, system_);
    component.usable = model_.all_of(component.name + "/usable", usable);
    if (!declared.forwards_traffic && ride_through == nullptr)
      component.called_dependencies = compile_non_domain_dependencies(declared.dependencies);
  }

  void wire_group_members(std::size_t group_index) {
    if (is_group_wired_[group_index] != 0) return;
    is_group_wired_[group_index] = 1;
    const TopologyGroup& declared = topology_.groups[group_index];
    CompiledGroup& group = system_.groups[group_index];
    group.name = declared.name;
    group.has_network = has_network_links_;
    group.roles.has_fence_devices = !declared.fencing_levels.empty();
    for (const ComponentOrGroupRef ref : declared.members) {
      const CompiledDependency target = compile_dependency_target(ref);
      group.members.push_back({target.component, target.group, kNone<SignalId>});
      CompiledGroup::Member& member = group.members.back();
      if (member.component != nullptr) {
        member.usable = member.component->usable;
      } else if (declared.policy->has_reactions(declared.spec)) {
        member.usable = group_available_signal(ref.index);
      }
    }
    const std::vector<SignalId> conditions = apply_group_dependencies(group_index, group);
    if (!declared.spec.dependencies.reserve)
      group.called_dependencies = compile_non_domain_dependencies(declared.dependencies);

    attach_replication_streams(
        topology_, declared,
        [&](std::size_t c) {
          return compile_dependency_target({false, c}).component;
        },
        group);
    if (declared.quorum_witness && declared.spec.dynamic_quorum) {
      group.depends_on.push_back(
          compile_dependency_target({false, *declared.quorum_witness}).component);
    }
    group.needs_utilisation = declared.spec.scaling && !declared.spec.scaling->is_scheduled();
    if (declared.policy->is_disk_array) describe_disk_array(topology_, group_index, system_);
    declared.policy->prepare(group, declared.spec, model_);
    for (std::size_t m = 0; m < declared.members.size(); ++m) {
      if (declared.members[m].is_group) continue;
      CompiledComponent& component = system_.components[declared.members[m].index];
      if (group.members[m].not_catching_up != kNone<SignalId>) {
        component.downtime_phases.push_back(
            {group.members[m].not_catching_up, DowntimePhase::resync});
      }
      std::vector<SignalId>& data = component.data_complete_signals;
      for (const SignalId signal : {group.members[m].has_data, group.members[m].has_caught_up}) {
        if (signal != kNone<SignalId>) data.push_back(signal);
      }
    }
    register_bad_release_causes(group);
    group.availability_conditions.insert(group.availability_conditions.end(), conditions.begin(),
                                         conditions.end());
    if (!group.group_for_reads) return;
    group.group_for_reads->network_dependencies = group.network_dependencies;
    group.group_for_reads->called_dependencies = group.called_dependencies;
    std::vector<SignalId>& read_conditions = group.group_for_reads->availability_conditions;
    read_conditions.insert(read_conditions.begin(), conditions.begin(), conditions.end());
    group.group_for_reads->depends_on = group.depends_on;
    group.group_for_reads->depends_on_groups = group.depends_on_groups;
  }

  /// Makes members unusable while a dependency of the group is down. Returns those conditions.
  std::vector<SignalId> apply_group_dependencies(std::size_t g, CompiledGroup& group) {
    TopologyComponent end_point;
    end_point.kind = find_component_kind("node");
    std::vector<SignalId> conditions;
    compile_dependencies(topology_.groups[g].dependencies, end_point, "group/" + group.name,
                         group.network_dependencies, conditions, group.depends_on,
                         group.depends_on_groups, ride_throughs_.add_for_group(g));
    for (CompiledGroup::Member& member : group.members) {
      if (conditions.empty() || member.usable == kNone<SignalId>) continue;
      std::vector<SignalId> usable{member.usable};
      usable.insert(usable.end(), conditions.begin(), conditions.end());
      member.usable =
          model_.all_of(group.name + "/" + member.name() + " has what it needs", usable);
    }
    return conditions;
  }

  /// Returns group `g`, or the union of all its shards if any of their members may hold any key.
  CompiledGroup& group_or_merged_shards(std::size_t g) {
    const std::optional<TopologyGroup::Shard>& shard = topology_.groups[g].shard;
    if (!shard || !shard->key_placement) return system_.groups[g];
    const std::size_t first = g - shard->index;
    for (std::size_t s = first; s < first + shard->shard_count; ++s) wire_group_members(s);
    return merge_shards(topology_, first, system_);
  }

  /// Returns the signal that group `g` is available. Created lazily, as logic gates cost time.
  SignalId group_available_signal(std::size_t g) {
    wire_group_members(g);
    return group_available_signal(group_or_merged_shards(g), g);
  }
  SignalId group_available_signal(CompiledGroup& group, std::size_t g) {
    if (group.is_available != kNone<SignalId>) return group.is_available;
    if (group.key_placement.replicas > 0)
      return group.is_available = all_keys_have_quorum_signal(group, model_);
    std::vector<SignalId> members;
    for (std::size_t m = 0; m < group.members.size(); ++m) {
      CompiledGroup::Member& member = group.members[m];
      if (member.usable == kNone<SignalId>)
        member.usable = group_available_signal(topology_.groups[g].members[m].index);
      std::vector<SignalId> serving{member.usable};
      serving.insert(serving.end(), member.conditions.begin(), member.conditions.end());
      if (member.active != kNone<VariableId>)
        serving.push_back(model_.nonzero_signal(member.active));
      members.push_back(model_.all_of(fmt::format("{}/{}", group.name, member.name()), serving));
    }
    std::vector<SignalId> required{add_min_healthy_gate(group.name, group, members, model_)};
    required.insert(required.end(), group.availability_conditions.begin(),
                    group.availability_conditions.end());
    return group.is_available = model_.all_of(group.name + "/stands", required);
  }

  /// Returns the spec of the child service that models the consumers of the queue on `path`.
  ServiceWiring queue_consumer_spec(const ServiceWiring& spec, const TopologyService& service,
                                    const RequestPath& path, std::size_t parent) {
    ServiceWiring consumer;
    consumer.name = queue_consumer_service_name(topology_, service, path);
    consumer.client = spec.client;
    consumer.parent_service_index = parent;
    consumer.has_load = spec.has_load;
    consumer.has_workload = spec.has_workload;
    // What it does not take waits in the queue.
    consumer.is_judged_by_time = consumer.allows_partial_outage = true;
    consumer.starts_at_queue = true;
    consumer.load_profile_levels = spec.load_profile_levels;
    consumer.surge_and_growth_factors = spec.surge_and_growth_factors;
    consumer.hourly_load_factors = spec.hourly_load_factors;
    const CompiledGroup& queue = system_.groups[path.queue->group];
    consumer.paths = {{{{ServingGraph::RouteStep::Kind::one, {queue.group_for_reads.get()}}},
                       path.requests_per_s}};
    for (const RequestStep& step : path.queue->downstream_steps) {
      consumer.paths[0].steps.push_back(compile_request_step(step, false, spec.has_load));
    }
    return consumer;
  }

  /// Adds the request paths, plus one for cache hits, to `spec`. Returns their indices by class.
  std::vector<std::vector<std::size_t>> add_request_paths(const TopologyService& service,
                                                          ServiceWiring& spec) {
    for (const RequestPath& path : service.paths) {
      ServiceWiring::Path& compiled_path = spec.paths.emplace_back();
      compiled_path.offered_per_s = spec.has_load == spec.has_workload
                                        ? path.requests_per_s
                                        : kEvenLoad_per_s * even_share_of(service, path);
      compiled_path.is_read = path.request_class == RequestClass::reads;
      for (const RequestStep& step : path.steps) {
        compiled_path.steps.push_back(
            compile_request_step(step, compiled_path.is_read, spec.has_load));
      }
    }
    std::vector<std::vector<std::size_t>> paths_of_class(service.paths.size());
    for (std::size_t p = 0; p < service.paths.size(); ++p) {
      paths_of_class[p] = {p};
      const std::optional<RequestPath::CacheStep>& cache = service.paths[p].cache;
      if (!cache) continue;
      ServiceWiring::Path hits = spec.paths[p];
      hits.steps.resize(cache->steps_before_cache);
      hits.steps.push_back({ServingGraph::RouteStep::Kind::one, {&system_.groups[cache->group]}});
      hits.miss_path = p;
      paths_of_class[p].push_back(spec.paths.size());
      spec.paths.push_back(std::move(hits));
    }
    return paths_of_class;
  }

  /// Returns the groups that links and forwarders depend on. Their failovers can stop any service.
  std::vector<const CompiledGroup*> groups_needed_by_network() const {
    std::vector<const CompiledGroup*> groups;
    for (std::size_t c = 0; has_network_links_ && c < topology_.components.size(); ++c) {
      const TopologyComponent& declared = topology_.components[c];
      if (!declared.forwards_traffic && !declared.has_network_role(NetworkRole::link)) continue;
      for (const CompiledGroup* group : system_.components[c].depends_on_groups)
        add_unique(groups, group);
    }
    return groups;
  }

  std::vector<ServiceWiring> build_service_specs() {
    std::vector<ServiceWiring> specs;
    const std::vector<const CompiledGroup*> network_groups = groups_needed_by_network();
    for (const TopologyService& service : topology_.services) {
      ServiceWiring spec;
      spec.name = service.name;
      spec.client = &system_.components[service.client_component];
      spec.has_workload = service.has_workload();
      spec.has_load = spec.has_workload || (manual_faults_ == AddManualFaultMode::yes
                                                ? can_have_even_load(service)
                                                : needs_even_load(topology_, system_, service));
      spec.min_served_share = *service.spec.serves_at_least;
      spec.is_judged_by_time = service.spec.serves_at_least.is_explicit();
      spec.allows_partial_outage = spec.min_served_share > 0;
      const std::vector<std::vector<std::size_t>> paths_of_class = add_request_paths(service, spec);
      compile_dependencies(service.dependencies, topology_.components[service.client_component],
                           "service/" + service.name, spec.network_dependencies,
                           spec.availability_conditions, spec.depends_on, spec.depends_on_groups,
                           ride_throughs_.add_for_service(service));
      append(spec.depends_on_groups, network_groups);
      spec.called_dependencies = compile_non_domain_dependencies(service.dependencies);
      add_time_varying_load(service, spec, model_);
      const auto carries_writes = [&](const RequestPath& path) {
        return path.request_class != RequestClass::reads && service.spec.writes_per_s() > 0;
      };
      spec.measures_write_latency = service.paths.size() == 1 && carries_writes(service.paths[0]);
      const std::size_t parent = specs.size();
      specs.push_back(spec);
      std::vector<ServiceWiring> consumers;
      for (const RequestPath& path : service.paths) {
        if (path.queue) consumers.push_back(queue_consumer_spec(spec, service, path, parent));
      }
      const std::vector<ServiceWiring::Path> paths = std::exchange(spec.paths, {});
      // A request class (reads, writes) with its own path is also reported as a child service.
      for (std::size_t p = 0; p < service.paths.size() && service.paths.size() > 1; ++p) {
        ServiceWiring child = spec;
        child.name = service.name + "/" + service.paths[p].name;
        child.parent_service_index = parent;
        child.measures_write_latency = carries_writes(service.paths[p]);
        child.path_indices_in_parent = paths_of_class[p];
        for (const std::size_t path : paths_of_class[p]) child.paths.push_back(paths[path]);
        if (spec.has_load && !(child.paths[0].offered_per_s > 0)) continue;
        specs.push_back(std::move(child));
      }
      for (ServiceWiring& consumer : consumers) specs.push_back(std::move(consumer));
    }
    return specs;
  }

  ServiceWiring::Step compile_request_step(const RequestStep& step, bool is_read, bool with_load) {
    ServiceWiring::Step result;
    result.kind = step.kind == RequestStep::Kind::all   ? ServingGraph::RouteStep::Kind::all
                  : step.kind == RequestStep::Kind::any ? ServingGraph::RouteStep::Kind::any
                                                        : ServingGraph::RouteStep::Kind::one;
    for (const std::size_t g : step.groups) {
      CompiledGroup& group = group_or_merged_shards(g);
      const bool reads = is_read && group.group_for_reads;
      result.groups.push_back(reads ? group.group_for_reads.get() : &group);
      if (!has_network_links_ && !with_load)
        reads ? group_available_signal(*group.group_for_reads, g) : group_available_signal(g);
    }
    return result;
  }

  /// Compiles connectivity between members, for policies where it decides which members serve.
  void add_group_network_conditions(const NetworkGraph& graph) {
    inputs_by_group_.resize(topology_.groups.size());
    if (has_network_links_) connect_disk_arrays(topology_, graph, system_, model_);
    for (std::size_t g = 0; has_network_links_ && g < topology_.groups.size(); ++g) {
      const TopologyGroup& declared = topology_.groups[g];
      if (declared.quorum_witness)
        inputs_by_group_[g].witness = &system_.components[*declared.quorum_witness];
      if (!declared.policy->add_network_conditions) continue;
      compile_member_connectivity(g, graph, inputs_by_group_[g], false);
      declared.policy->add_network_conditions(system_.groups[g], inputs_by_group_[g], declared.spec,
                                              model_);
    }
  }

  void compile_redundancy_policy(std::size_t g, const NetworkGraph& graph,
                                 const CouldServeSignals& could_serve) {
    const TopologyGroup& declared = topology_.groups[g];
    if (!declared.policy->has_reactions(declared.spec) && !declared.spec.scaling) return;
    CompiledGroup& group = system_.groups[g];
    PolicyInputs inputs = inputs_by_group_[g];
    group.lifetime_s = topology_.costs.asset_lifetime_s;
    for (const WriteSource& source : inputs.write_sources)
      group.offered_writes_per_s += source.offered_per_s * source.write_share;
    // Judge "member could serve" by reads if possible: they work even when writes cannot commit.
    auto found =
        group.group_for_reads ? could_serve.find(group.group_for_reads.get()) : could_serve.end();
    if (found == could_serve.end()) found = could_serve.find(&group);
    if (found != could_serve.end()) {
      inputs.member_could_serve = found->second;
    } else {
      for (const CompiledGroup::Member& member : group.members) {
        inputs.member_could_serve.push_back(member.usable);
      }
    }
    if (declared.quorum_witness) inputs.witness = &system_.components[*declared.quorum_witness];
    if (has_network_links_ && inputs.peer_reachability.empty() &&
        declared.policy->has_peer_traffic && declared.policy->has_peer_traffic(declared.spec)) {
      // VRRP advertisements do not cross routers: multicast, TTL 255 (RFC 5798, section 5.1.1).
      compile_member_connectivity(
          g,
          declared.heartbeat_switches.empty()
              ? graph
              : restrict_to_forwarders(graph, system_, declared.heartbeat_switches),
          inputs, declared.spec.detects_by(DetectionMethod::vrrp));
    }
    const auto availability = [&](ComponentOrGroupRef ref) { return availability_signal_of(ref); };
    add_failover_inputs(topology_, system_, g, graph, availability, inputs, model_);
    group.backups = compile_backups(topology_, declared, system_, availability);
    require_paths_for_backups(topology_, system_, g, graph, availability, model_);
    declared.policy->add_reactions(group, inputs, declared.spec, model_);
    if (declared.spec.scaling) compile_scaling(group, inputs, *declared.spec.scaling, model_);
  }

  void compile_member_connectivity(std::size_t g, const NetworkGraph& graph, PolicyInputs& inputs,
                                   bool within_segment) {
    compile_member_reachability(system_.groups[g], graph, inputs, model_, within_segment);
    for (std::size_t i = 0; i < inputs.peer_reachability.size(); ++i) {
      for (std::size_t j = 0; j < i; ++j) {
        system_.member_connectivity.push_back({g, i, j, inputs.peer_reachability[i][j]});
      }
    }
  }

  const Topology& topology_;
  AddManualFaultMode manual_faults_;
  System& system_;
  ModelBuilder& model_;
  RideThroughCompiler ride_throughs_{topology_, system_, model_};
  GracefulEvictions graceful_evictions_;
  std::vector<CrewJob> repair_jobs_;
  std::map<std::size_t, HostedComponent> hosting_by_component_;
  std::map<std::size_t, std::vector<const PlannedWork*>> maintenance_by_component_ =
      topology_.planned_work_by_component();
  std::map<std::size_t, Topology::AutoscaledComponentInfo> scaling_role_by_component_ =
      topology_.autoscaled_components();
  bool has_network_links_ = false;
  std::vector<PolicyInputs> inputs_by_group_;  ///< `compile_redundancy_policy` completes them
  std::vector<std::uint8_t> is_component_wired_;
  std::vector<std::uint8_t> is_group_wired_;
};

}  // namespace

std::unique_ptr<System> compile(const Topology& topology, DistributionForm distribution_form,
                                AddManualFaultMode manual_faults,
                                LargeNetworkThresholds network_thresholds) {
  auto system = std::make_unique<System>();
  ModelBuilder model;
  if (distribution_form == DistributionForm::memoryless) make_memoryless(model);
  TopologyCompiler(topology, manual_faults, *system, model).compile(network_thresholds);
  system->member_classes = classify_members(topology);
  system->restart_of_dependants_s = restart_times_of_dependants_s(topology);
  system->costs = compile_costs(topology, *system);
  if (distribution_form != DistributionForm::memoryless)
    compile_end_of_life_renewals(topology, *system, model);
  system->model = model.build();
  extend_data_signals_to_destroyers(topology, *system);
  system->distribution_form = distribution_form;
  system->has_maintenance_or_experiments =
      !topology.planned_work.empty() || !topology.chaos_experiments.empty();
  set_downtime_cost_hours(topology, *system);
  if (!topology.crews.empty()) link_spare_stocks_to_services(*system);
  system->covered_events = compile_covered_events(topology, *system->model);
  system->longest_mean_recovery_s =
      std::max(longest_mean_recovery_s(*system), longest_mean_wait_before_repair_s(topology));
  return system;
}

}  // namespace nines
