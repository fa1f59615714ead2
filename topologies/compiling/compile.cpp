#include "topologies/compiling/compile.hpp"

#include <algorithm>
#include <map>
#include <set>

#include <fmt/format.h>

#include "models/catalogue/catalogue.hpp"
#include "models/mechanisms/autoscaling.hpp"
#include "models/mechanisms/crew.hpp"
#include "models/mechanisms/detection.hpp"
#include "models/mechanisms/domains.hpp"
#include "models/mechanisms/maintenance.hpp"
#include "models/mechanisms/provisioning.hpp"
#include "models/mechanisms/release.hpp"
#include "models/mechanisms/scripted_faults.hpp"
#include "models/mechanisms/sessions.hpp"
#include "topologies/compiling/costs.hpp"
#include "topologies/compiling/hosting.hpp"
#include "topologies/compiling/loads.hpp"
#include "topologies/compiling/longest_repair.hpp"
#include "topologies/compiling/maintenance.hpp"
#include "topologies/compiling/memoryless.hpp"
#include "topologies/compiling/network_graph.hpp"
#include "topologies/compiling/on_call.hpp"
#include "topologies/compiling/operators.hpp"
#include "topologies/compiling/schedule_period.hpp"
#include "topologies/compiling/service_groups.hpp"
#include "topologies/compiling/shards.hpp"
#include "topologies/compiling/write_sources.hpp"

namespace nines {
namespace {

class Compiler {
 public:
  Compiler(const Topology& topology, ManualFaults manual_faults, OverloadEffect overload,
           System& system, ModelBuilder& model)
      : topology_(topology),
        manual_faults_(manual_faults),
        overload_(overload),
        system_(system),
        model_(model) {}

  void compile(NetworkThresholds size_limits) {
    for (std::size_t c = 0; c < topology_.components.size(); ++c) compile_component(c);
    set_network_flags();
    system_.groups.resize(topology_.groups.size());
    component_finished_.assign(topology_.components.size(), 0);
    group_finished_.assign(topology_.groups.size(), 0);
    any_has_data_.assign(topology_.groups.size(), kNone<SignalId>);
    for (std::size_t c = 0; c < topology_.components.size(); ++c) finish_component(c);
    for (std::size_t g = 0; g < topology_.groups.size(); ++g) finish_group(g);
    compile_crews();
    prepare_alerts(topology_, system_);
    const std::function<SignalId(EntityRef)> availability = [&](EntityRef ref) {
      return availability_of(ref);
    };
    compile_repair_starts(topology_, availability, system_, model_);
    compile_domains();
    compile_faults();
    compile_hosts(
        topology_, hosted_, [&](std::size_t g) { return group_available(g); }, system_, model_);
    CouldServeSignals could_serve;
    const NetworkGraph graph = build_network_graph(topology_, system_, is_networked_, size_limits);
    connect_groups(graph);
    system_.services = compile_services(build_service_specs(), graph, model_, could_serve);
    for (std::size_t g = 0; g < topology_.groups.size(); ++g) compile_policy(g, graph, could_serve);
    ReleaseRollbacks rollbacks;
    for (const PlannedWork& work : topology_.planned_work) {
      const std::optional<RollbackTimers> rollback =
          compile_maintenance(work, topology_, system_, model_);
      if (rollback) rollbacks.emplace_back(&work, *rollback);
    }
    compile_operator_faults(topology_, system_, model_);
    compile_on_call(topology_, availability, repair_jobs_, rollbacks, system_, model_);
    std::vector<SignalId> roles;
    for (const CompiledGroup& group : system_.groups) {
      for (const CompiledGroup::Member& member : group.members) {
        if (member.active != kNone<CellId>) roles.push_back(model_.nonzero_signal(member.active));
      }
      roles.insert(roles.end(), group.pause_conditions.begin(), group.pause_conditions.end());
    }
    for (CompiledService& service : system_.services) service.role_signals = roles;
    set_service_groups(topology_, system_);
    for (const CompiledGroup& group : system_.groups) {
      for (const auto& [signal, label] : group.waits) model_.observe(signal);
      for (const auto& watched : group.failovers.monitored)
        model_.observe(watched.no_undetected_failure);
      if (group.failovers.no_split_brain != kNone<SignalId>)
        model_.observe(group.failovers.no_split_brain);
    }
    for (CompiledService& service : system_.services) {
      if (!service.parent) add_sessions(service);
    }
  }

 private:
  /// Compiles component `c`, adding failure modes for scripted, operator and manual faults.
  void compile_component(std::size_t c) {
    const TopologyComponent& spec = topology_.components[c];
    const Settings* settings = spec.settings.get();
    std::optional<Settings> extended;
    const auto count_modes = [&](const std::string& name) {
      const auto& entries = settings->table("failures");
      return std::ranges::count_if(
          entries, [&](const TableEntry& e) { return e.name.name.starts_with(name); });
    };
    const auto add_mode = [&](std::string name, Settings mode) {
      if (!extended) extended = *settings;
      settings = &*extended;
      auto& table = extended->values["failures"].value;
      if (!std::holds_alternative<std::vector<TableEntry>>(table))
        table = std::vector<TableEntry>{};
      std::get<std::vector<TableEntry>>(table).push_back({{std::move(name), {}}, std::move(mode)});
    };
    for (const TopologyFault& fault : topology_.faults) {
      if (fault.component != c) continue;
      std::string name = "scripted";
      if (fault.settings.has("mode")) name += " " + fault.settings.text("mode");
      if (const auto count = count_modes(name); count > 0) name += fmt::format(" {}", count + 1);
      add_mode(std::move(name), fault.failure_mode);
    }
    for (const auto& [name, mode] : operator_modes_[c]) add_mode(name, mode);
    if (manual_faults_ == ManualFaults::yes && !spec.has_network_role(NetworkRole::client))
      add_mode(kManualFaultMode, manual_fault_settings());
    system_.components.push_back(spec.kind->compile(spec.name, *settings, model_, repair_jobs_));
  }

  void compile_faults() {
    std::map<std::size_t, std::size_t> faults_done;  // keyed by component index
    std::vector<ScriptedFault> faults;
    for (const TopologyFault& fault : topology_.faults) {
      const CompiledComponent& component = system_.components[fault.component];
      const std::size_t first_scripted =
          topology_.components[fault.component].settings->table("failures").size();
      const CompiledMode& mode = component.modes[first_scripted + faults_done[fault.component]++];
      if (!fault.same_entry_as_previous) {
        faults.push_back(
            {component.name + "/" + mode.name + " begins", schedule_of(fault.settings)});
      }
      faults.back().modes.push_back(mode.id);
      model_.mark_controlled(component.id);
    }
    nines::compile_scripted_faults(faults, model_);
    system_.has_scripted_events = !topology_.faults.empty() || has_load_growth(topology_) ||
                                  has_scaling_stages(topology_) || has_one_off_event(topology_);
    system_.longest_period_s = nines::longest_period_s(topology_);
  }

  void set_network_flags() {
    is_networked_ = topology_.has_links();
    const std::set<std::size_t> linked = topology_.link_endpoints();
    for (std::size_t c = 0; c < topology_.components.size(); ++c) {
      CompiledComponent& component = system_.components[c];
      const TopologyComponent& spec = topology_.components[c];
      component.forwards = spec.forwards_traffic;
      component.is_switch = component.forwards && (!spec.has_network_role(NetworkRole::forwarder) ||
                                                   spec.kind->schema.name == "switch");
      // Domains, links and storage without a link are reached without a network route.
      component.direct_attached =
          (!spec.is_network_node() && !spec.has_network_role(NetworkRole::stream)) ||
          (spec.has_network_role(NetworkRole::storage) && !linked.contains(c));
    }
  }

  /// True if `dependant` needs a network route to `dependency`, and not only its availability.
  bool must_reach(const TopologyComponent& dependant, EntityRef dependency) const {
    if (!is_networked_) return false;
    if (!dependant.has_network_role(NetworkRole::end_point) &&
        !dependant.has_network_role(NetworkRole::storage) &&
        !dependant.has_network_role(NetworkRole::client))
      return false;
    return dependency.is_group || topology_.components[dependency.index].is_network_node();
  }

  CompiledDependency compile_ref(EntityRef ref) {
    if (ref.is_group) {
      finish_group(ref.index);
      return {nullptr, &system_.groups[ref.index]};
    }
    finish_component(ref.index);
    return {&system_.components[ref.index], nullptr};
  }

  SignalId availability_of(EntityRef ref) {
    return ref.is_group ? group_available(ref.index) : compile_ref(ref).component->usable;
  }

  /// Splits dependencies into `routed` ones, which need a route, and availability `signals`.
  void compile_needs(const std::vector<AnyOfDependency>& clauses,
                     const TopologyComponent& dependant, const std::string& name,
                     std::vector<CompiledAnyOf>& routed, std::vector<SignalId>& signals,
                     std::vector<const CompiledComponent*>& depends,
                     std::vector<const CompiledGroup*>& groups) {
    int number = 0;
    for (const AnyOfDependency& clause : clauses) {
      CompiledAnyOf compiled_clause;
      bool needs_route = false;
      for (const EntityRef ref : clause) {
        compiled_clause.push_back(compile_ref(ref));
        needs_route = needs_route || must_reach(dependant, ref);
      }
      if (needs_route) {
        routed.push_back(compiled_clause);
        if (dependant.forwards_traffic) continue;  // forwarding does not need it
      }
      std::vector<SignalId> options;
      for (std::size_t i = 0; i < compiled_clause.size(); ++i) {
        const CompiledDependency& need = compiled_clause[i];
        options.push_back(availability_of(clause[i]));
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
    }
  }

  std::vector<CompiledAnyOf> compile_calls(const std::vector<AnyOfDependency>& clauses) {
    std::vector<CompiledAnyOf> calls;
    for (const AnyOfDependency& clause : clauses) {
      if (is_power_feed(clause)) continue;
      calls.emplace_back();
      for (const EntityRef ref : clause) calls.back().push_back(compile_ref(ref));
    }
    return calls;
  }

  bool is_power_feed(const AnyOfDependency& clause) const {
    return std::ranges::all_of(clause, [&](EntityRef ref) {
      return !ref.is_group && topology_.components[ref.index].has_network_role(NetworkRole::domain);
    });
  }

  /// Builds the `usable` signal of component `c` from its domains, host and dependencies.
  void finish_component(std::size_t c) {
    if (component_finished_[c] != 0) return;
    component_finished_[c] = 1;
    CompiledComponent& component = system_.components[c];
    if (component.id == kNone<ComponentId>) return;
    const TopologyComponent& spec = topology_.components[c];
    std::vector<SignalId> power;
    for (const std::size_t d : spec.domains) {
      finish_component(d);
      power.push_back(system_.components[d].usable);
      component.depends_on.push_back(&system_.components[d]);
    }
    std::vector<AnyOfDependency> feeds;
    std::vector<AnyOfDependency> other_needs;
    for (const AnyOfDependency& clause : spec.dependencies)
      (is_power_feed(clause) ? feeds : other_needs).push_back(clause);
    compile_needs(feeds, spec, component.name + "/power", component.must_reach, power,
                  component.depends_on, component.depends_on_groups);
    std::vector<SignalId> usable{component.up};
    if (!power.empty()) {
      component.domains_up = model_.all_of(component.name + "/powered", power);
      usable.push_back(component.domains_up);
    }
    if (const auto work = maintenance_.find(c); work != maintenance_.end()) {
      prepare_maintenance(component, work->second, usable, model_);
    }
    if (const auto scaled = autoscaled_.find(c); scaled != autoscaled_.end()) {
      if (scaled->second.is_host) {
        prepare_provisioned_host(component, scaled->second.initially_present, model_);
      } else {
        prepare_scaled_member(component, model_);
      }
      usable.push_back(component.is_present);
    }
    if (!spec.hosts.empty()) {
      std::vector<const CompiledComponent*> hosts;
      for (const std::size_t h : spec.hosts) {
        finish_component(h);
        hosts.push_back(&system_.components[h]);
      }
      hosted_.emplace(c, place_on_host(component, std::move(hosts), spec.initial_host, model_));
      usable.push_back(component.host_usable);
      usable.push_back(component.started_on_host);
    }
    compile_needs(other_needs, spec, component.name, component.must_reach, usable,
                  component.depends_on, component.depends_on_groups);
    component.usable = model_.all_of(component.name + "/usable", usable);
    if (!spec.forwards_traffic) component.calls = compile_calls(spec.dependencies);
  }

  void finish_group(std::size_t g) {
    if (group_finished_[g] != 0) return;
    group_finished_[g] = 1;
    const TopologyGroup& spec = topology_.groups[g];
    CompiledGroup& group = system_.groups[g];
    group.name = spec.name;
    group.has_network = is_networked_;
    for (const EntityRef ref : spec.members) {
      const CompiledDependency target = compile_ref(ref);
      group.members.push_back({target.component, target.group, kNone<SignalId>});
      CompiledGroup::Member& member = group.members.back();
      if (member.component != nullptr) {
        member.usable = member.component->usable;
      } else if (spec.policy->has_reactions(spec.settings)) {
        member.usable = group_available(ref.index);
      }
    }
    const std::vector<SignalId> conditions = apply_group_needs(spec, group);
    group.calls = compile_calls(spec.dependencies);
    if (spec.backed_up_by) group.backups_running = availability_of(*spec.backed_up_by);
    attach_streams(spec, group);
    spec.policy->prepare(group, spec.settings, model_);
    for (std::size_t m = 0; m < spec.members.size(); ++m) {
      if (spec.members[m].is_group) continue;
      std::vector<SignalId>& data = system_.components[spec.members[m].index].has_data;
      for (const SignalId signal : {group.members[m].has_data, group.members[m].has_caught_up}) {
        if (signal != kNone<SignalId>) data.push_back(signal);
      }
    }
    attribute_bad_releases(group);
    group.conditions.insert(group.conditions.end(), conditions.begin(), conditions.end());
    if (!group.read_group) return;
    group.read_group->must_reach = group.must_reach;
    group.read_group->calls = group.calls;
    std::vector<SignalId>& read_conditions = group.read_group->conditions;
    read_conditions.insert(read_conditions.begin(), conditions.begin(), conditions.end());
    group.read_group->depends_on = group.depends_on;
    group.read_group->depends_on_groups = group.depends_on_groups;
  }

  /// Makes members unusable while a dependency of the group is down. Returns those conditions.
  std::vector<SignalId> apply_group_needs(const TopologyGroup& spec, CompiledGroup& group) {
    TopologyComponent end_point;
    end_point.kind = find_kind("node");
    std::vector<SignalId> conditions;
    compile_needs(spec.dependencies, end_point, "group/" + group.name, group.must_reach, conditions,
                  group.depends_on, group.depends_on_groups);
    for (CompiledGroup::Member& member : group.members) {
      if (conditions.empty() || member.usable == kNone<SignalId>) continue;
      std::vector<SignalId> usable{member.usable};
      usable.insert(usable.end(), conditions.begin(), conditions.end());
      member.usable =
          model_.all_of(group.name + "/" + member.name() + " has what it needs", usable);
    }
    return conditions;
  }

  /// Attaches each replication stream to the member that it feeds.
  void attach_streams(const TopologyGroup& spec, CompiledGroup& group) {
    if (!spec.settings.has("replication")) return;
    for (std::size_t c = 0; c < topology_.components.size(); ++c) {
      const TopologyComponent& stream = topology_.components[c];
      if (!stream.stream_target) continue;
      const auto position =
          std::ranges::find(spec.members, EntityRef{false, *stream.stream_target});
      if (position == spec.members.end()) continue;
      CompiledGroup::Member& member =
          group.members[static_cast<std::size_t>(position - spec.members.begin())];
      finish_component(c);
      member.feed.stream = &system_.components[c];
      member.feed.settings = stream.settings.get();
      if (stream.stream_source) {
        const auto from = std::ranges::find(spec.members, EntityRef{false, *stream.stream_source});
        member.feed.source_member = static_cast<std::size_t>(from - spec.members.begin());
      }
      group.depends_on.push_back(member.feed.stream);
    }
  }

  /// Returns the group that requests go to: `g`, or the union of its shards if they mix keys.
  CompiledGroup& routing_group(std::size_t g) {
    const std::optional<TopologyGroup::Shard>& shard = topology_.groups[g].shard;
    if (!shard || !shard->key_placement) return system_.groups[g];
    const std::size_t first = g - shard->index;
    for (std::size_t s = first; s < first + shard->shard_count; ++s) finish_group(s);
    return merge_shards(topology_, first, system_);
  }

  /// Returns the signal that group `g` is available. Created lazily: each gate slows every event.
  SignalId group_available(std::size_t g) {
    finish_group(g);
    return group_available(routing_group(g), g);
  }
  SignalId group_available(CompiledGroup& group, std::size_t g) {
    if (group.is_available != kNone<SignalId>) return group.is_available;
    if (group.key_placement.replicas > 0)
      return group.is_available = all_keys_available(group, model_);
    std::vector<SignalId> members;
    for (std::size_t m = 0; m < group.members.size(); ++m) {
      CompiledGroup::Member& member = group.members[m];
      if (member.usable == kNone<SignalId>)
        member.usable = group_available(topology_.groups[g].members[m].index);
      std::vector<SignalId> serving{member.usable};
      serving.insert(serving.end(), member.conditions.begin(), member.conditions.end());
      if (member.active != kNone<CellId>) serving.push_back(model_.nonzero_signal(member.active));
      members.push_back(model_.all_of(fmt::format("{}/{}", group.name, member.name()), serving));
    }
    std::vector<SignalId> required{model_.add_gate(group.name, group.min_healthy, members)};
    required.insert(required.end(), group.conditions.begin(), group.conditions.end());
    return group.is_available = model_.all_of(group.name + "/stands", required);
  }

  /// Returns a signal that is true while some member, active or not, is usable and has its data.
  SignalId any_member_has_data(std::size_t g) {
    SignalId& signal = any_has_data_[g];
    if (signal != kNone<SignalId>) return signal;
    std::vector<SignalId> members;
    for (const CompiledGroup::Member& member : system_.groups[g].members) {
      for (const CompiledComponent* leaf : leaf_components(member)) {
        members.push_back(leaf->usable);
        if (member.has_data == kNone<SignalId>) continue;
        members.back() = model_.add_gate(system_.groups[g].name + "/" + leaf->name + " keeps", 2,
                                         {leaf->usable, member.has_data});
      }
    }
    return signal = model_.add_gate(system_.groups[g].name + "/kept", 1, members);
  }

  void compile_crews() {
    for (const TopologyCrew& crew : topology_.crews) {
      if (crew.is_on_call) continue;  // `compile_on_call` handles these crews
      std::vector<OnCallJob> jobs;
      for (const CrewJob& job : repair_jobs_) {
        if (job.crew == crew.name) jobs.push_back({job});
      }
      if (!jobs.empty()) compile_crew(crew.name, crew.settings, jobs, model_);
    }
  }

  void compile_domains() {
    for (const CompiledComponent& component : system_.components)
      compile_domain_restart(component, model_);
    for (const auto& [d, members] : topology_.members_by_domain()) {
      for (const CompiledMode& mode : system_.components[d].modes) {
        if (mode.common_cause_mode.empty()) continue;
        for (const std::size_t c : members) {
          compile_common_cause_failure(mode, system_.components[d].name + "/" + mode.name,
                                       system_.components[c], model_);
        }
      }
    }
  }

  /// Returns the spec of a sub-service for the consumers of the queue on `path`.
  ServiceSpec consumer_spec(const ServiceSpec& spec, const TopologyService& service,
                            const RequestPath& path, std::size_t parent) {
    ServiceSpec consumer;
    consumer.name = consumer_name(topology_, service, path);
    consumer.client = spec.client;
    consumer.parent = parent;
    consumer.has_load = spec.has_load;
    consumer.starts_at_queue = true;
    consumer.load_levels = spec.load_levels;
    consumer.load_factors = spec.load_factors;
    consumer.hourly_load = spec.hourly_load;
    const CompiledGroup& queue = system_.groups[path.queue->group];
    consumer.paths = {
        {{{ServingGraph::Step::Kind::one, {queue.read_group.get()}}}, path.offered_per_s}};
    for (const RequestStep& step : path.queue->downstream_steps) {
      consumer.paths[0].steps.push_back(compile_step(step, false, spec.has_load));
    }
    return consumer;
  }

  /// Adds the paths to `spec` and returns their indices by request class. Cache hits get their own.
  std::vector<std::vector<std::size_t>> add_paths(const TopologyService& service,
                                                  ServiceSpec& spec) {
    for (const RequestPath& path : service.paths) {
      ServiceSpec::Path& compiled_path = spec.paths.emplace_back();
      compiled_path.offered_per_s = path.offered_per_s;
      compiled_path.is_read = path.request_class == RequestClass::reads;
      for (const RequestStep& step : path.steps) {
        compiled_path.steps.push_back(compile_step(step, compiled_path.is_read, spec.has_load));
      }
    }
    std::vector<std::vector<std::size_t>> paths_of_class(service.paths.size());
    for (std::size_t p = 0; p < service.paths.size(); ++p) {
      paths_of_class[p] = {p};
      const std::optional<RequestPath::Cache>& cache = service.paths[p].cache;
      if (!cache) continue;
      ServiceSpec::Path hits = spec.paths[p];
      hits.steps.resize(cache->steps_before);
      hits.steps.push_back({ServingGraph::Step::Kind::one, {&system_.groups[cache->group]}});
      hits.miss_path = p;
      paths_of_class[p].push_back(spec.paths.size());
      spec.paths.push_back(std::move(hits));
    }
    return paths_of_class;
  }

  std::vector<ServiceSpec> build_service_specs() {
    std::vector<ServiceSpec> specs;
    for (const TopologyService& service : topology_.services) {
      ServiceSpec spec;
      spec.name = service.name;
      spec.client = &system_.components[service.client];
      spec.has_load = service.has_workload();
      spec.min_served_share = service.settings.number("serves_at_least");
      spec.allows_partial_outage = !service.settings.at("serves_at_least").is_default;
      const std::vector<std::vector<std::size_t>> paths_of_class = add_paths(service, spec);
      compile_needs(service.dependencies, topology_.components[service.client],
                    "service/" + service.name, spec.must_reach, spec.conditions, spec.depends_on,
                    spec.depends_on_groups);
      spec.calls = compile_calls(service.dependencies);
      add_loads(service, spec, model_);
      const std::size_t parent = specs.size();
      specs.push_back(spec);
      specs.back().reports_overload =
          overload_ == OverloadEffect::is_downtime && spec.has_load && !spec.allows_partial_outage;
      std::vector<ServiceSpec> consumers;
      for (const RequestPath& path : service.paths) {
        if (path.queue) consumers.push_back(consumer_spec(spec, service, path, parent));
      }
      // A request class that has its own path is also reported as a sub-service.
      for (std::size_t p = 0; p < service.paths.size() && service.paths.size() > 1; ++p) {
        ServiceSpec child = spec;
        child.name = service.name + "/" + service.paths[p].name;
        child.parent = parent;
        child.parent_paths = paths_of_class[p];
        child.paths.clear();
        for (const std::size_t path : paths_of_class[p]) child.paths.push_back(spec.paths[path]);
        if (spec.has_load && !(child.paths[0].offered_per_s > 0)) continue;
        specs.push_back(std::move(child));
      }
      for (ServiceSpec& consumer : consumers) specs.push_back(std::move(consumer));
    }
    return specs;
  }

  ServiceSpec::Step compile_step(const RequestStep& step, bool is_read, bool with_load) {
    ServiceSpec::Step result;
    result.kind = step.kind == RequestStep::Kind::all   ? ServingGraph::Step::Kind::all
                  : step.kind == RequestStep::Kind::any ? ServingGraph::Step::Kind::any
                                                        : ServingGraph::Step::Kind::one;
    for (const std::size_t g : step.groups) {
      CompiledGroup& group = routing_group(g);
      const bool reads = is_read && group.read_group;
      result.groups.push_back(reads ? group.read_group.get() : &group);
      if (!is_networked_ && !with_load)
        reads ? group_available(*group.read_group, g) : group_available(g);
    }
    return result;
  }

  /// Compiles connectivity between members, for policies in which it decides who may serve.
  void connect_groups(const NetworkGraph& graph) {
    group_views_.resize(topology_.groups.size());
    for (std::size_t g = 0; is_networked_ && g < topology_.groups.size(); ++g) {
      const TopologyGroup& spec = topology_.groups[g];
      if (spec.witness) group_views_[g].witness = &system_.components[*spec.witness];
      if (!spec.policy->add_network_conditions) continue;
      connect_members(g, graph, group_views_[g], false);
      spec.policy->add_network_conditions(system_.groups[g], group_views_[g], spec.settings,
                                          model_);
    }
  }

  void compile_policy(std::size_t g, const NetworkGraph& graph,
                      const CouldServeSignals& could_serve) {
    const TopologyGroup& spec = topology_.groups[g];
    if (!spec.policy->has_reactions(spec.settings)) return;
    CompiledGroup& group = system_.groups[g];
    PolicyInputs view = group_views_[g];
    // Prefer the read view: a primary that cannot commit writes can still answer reads.
    auto found = group.read_group ? could_serve.find(group.read_group.get()) : could_serve.end();
    if (found == could_serve.end()) found = could_serve.find(&group);
    if (found != could_serve.end()) {
      view.could_serve = found->second;
    } else {
      for (const CompiledGroup::Member& member : group.members) {
        view.could_serve.push_back(member.usable);
      }
    }
    view.offered_per_s = topology_.offered_per_s(g);
    add_write_sources(topology_, system_, g, view);
    if (spec.witness) view.witness = &system_.components[*spec.witness];
    if (is_networked_ && view.reachable.empty() && spec.policy->has_peer_traffic &&
        spec.policy->has_peer_traffic(spec.settings)) {
      // VRRP advertisements are multicast with a TTL of 255 (RFC 5798, section 5.1.1).
      connect_members(
          g,
          spec.heartbeat_switches.empty() ? graph
                                          : restrict_graph(graph, system_, spec.heartbeat_switches),
          view, spec.settings.has("detection") && spec.settings.chosen_key("detection") == "vrrp");
    }
    add_shard_voters(topology_, system_, g, graph, view, model_);
    spec.policy->add_reactions(group, view, spec.settings, model_);
  }

  /// Compiles the sessions of a service, on the groups of its first path that hold them.
  void add_sessions(CompiledService& target) {
    const auto service = std::ranges::find(topology_.services, target.name, &TopologyService::name);
    if (!service->has_sessions()) return;
    const Settings& workload = service->settings.map("workload");
    SessionsSpec spec;
    spec.service = service->name;
    spec.population = workload.number("sessions");
    if (workload.has("session_length")) spec.mean_length_s = workload.number("session_length");
    for (const std::size_t g : topology_.session_holding_groups(*service)) {
      const TopologyGroup& group = topology_.groups[g];
      const auto replicas = static_cast<int>(group.settings.map("sessions").number_or("copies", 1));
      if (group.session_store) spec.store_up = any_member_has_data(*group.session_store);
      for (std::size_t m = 0; m < group.members.size(); ++m) {
        CompiledGroup::Member& member = system_.groups[g].members[m];
        if (member.usable == kNone<SignalId>)
          member.usable = group_available(group.members[m].index);
      }
      spec.holders.push_back({&system_.groups[g], replicas});
    }
    target.sessions = compile_sessions(spec, model_);
  }

  void connect_members(std::size_t g, const NetworkGraph& graph, PolicyInputs& view,
                       bool within_segment) {
    compile_member_reachability(system_.groups[g], graph, view, model_, within_segment);
    for (std::size_t i = 0; i < view.reachable.size(); ++i) {
      for (std::size_t j = 0; j < i; ++j) {
        system_.member_connectivity.push_back({g, i, j, view.reachable[i][j]});
      }
    }
  }

  const Topology& topology_;
  ManualFaults manual_faults_;
  OverloadEffect overload_;
  System& system_;
  ModelBuilder& model_;
  std::vector<CrewJob> repair_jobs_;
  std::map<std::size_t, HostedComponent> hosted_;  ///< keyed by component index
  std::map<std::size_t, std::vector<const PlannedWork*>> maintenance_ =
      topology_.planned_work_by_component();
  std::map<std::size_t, std::vector<std::pair<std::string, Settings>>> operator_modes_ =
      operator_failure_modes(topology_);
  std::map<std::size_t, Topology::ScalingRole> autoscaled_ = topology_.autoscaled_components();
  bool is_networked_ = false;
  std::vector<PolicyInputs> group_views_;  ///< by group; holds only connectivity and witness
  std::vector<std::uint8_t> component_finished_;
  std::vector<std::uint8_t> group_finished_;
  std::vector<SignalId> any_has_data_;
};

}  // namespace

std::unique_ptr<System> compile(const Topology& topology, DistributionForm distribution_form,
                                ManualFaults manual_faults, NetworkThresholds size_limits,
                                OverloadEffect overload) {
  auto system = std::make_unique<System>();
  ModelBuilder model;
  if (distribution_form == DistributionForm::memoryless) make_memoryless(model);
  Compiler(topology, manual_faults, overload, *system, model).compile(size_limits);
  for (CompiledService& service : system->services) {  // done last, so that reactions ignore it
    if (service.not_overloaded == kNone<SignalId>) continue;
    service.available = service.not_overloaded;
    service.ideally_available = service.ideally_not_overloaded;
  }
  system->model = model.build();
  system->distribution_form = distribution_form;
  system->has_planned_events = !topology.planned_work.empty() || !topology.experiments.empty();
  system->costs = compile_costs(topology, *system);
  set_priced_hours(topology, *system);
  system->longest_mean_repair_s =
      std::max(longest_mean_repair_s(*system), longest_operator_wait_s(topology));
  return system;
}

}  // namespace nines
