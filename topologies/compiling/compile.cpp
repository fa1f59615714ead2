#include "topologies/compiling/compile.hpp"

#include <algorithm>
#include <map>
#include <set>

#include <fmt/format.h>

#include "models/catalogue/catalogue.hpp"
#include "models/mechanisms/crew.hpp"
#include "models/mechanisms/detection.hpp"
#include "models/mechanisms/domains.hpp"
#include "models/mechanisms/provisioning.hpp"
#include "models/mechanisms/release.hpp"
#include "models/mechanisms/scaling.hpp"
#include "models/mechanisms/script.hpp"
#include "models/mechanisms/sessions.hpp"
#include "models/mechanisms/work.hpp"
#include "topologies/compiling/costs.hpp"
#include "topologies/compiling/hosting.hpp"
#include "topologies/compiling/loads.hpp"
#include "topologies/compiling/longest_repair.hpp"
#include "topologies/compiling/memoryless.hpp"
#include "topologies/compiling/on_call.hpp"
#include "topologies/compiling/people.hpp"
#include "topologies/compiling/repeats.hpp"
#include "topologies/compiling/service_parts.hpp"
#include "topologies/compiling/shards.hpp"
#include "topologies/compiling/work.hpp"
#include "topologies/compiling/writes.hpp"

namespace nines {
namespace {

/// Compiles the parts of a topology in the order in which they read one another.
class Compiler {
 public:
  Compiler(const Topology& topology, ByHand by_hand, Overload overload, System& system,
           ModelBuilder& model)
      : topology_(topology),
        by_hand_(by_hand),
        overload_(overload),
        system_(system),
        model_(model) {}

  void compile(NetworkSizes simple) {
    for (std::size_t c = 0; c < topology_.components.size(); ++c) compile_component(c);
    find_linked();
    system_.groups.resize(topology_.groups.size());
    done_component_.assign(topology_.components.size(), 0);
    done_group_.assign(topology_.groups.size(), 0);
    kept_by_.assign(topology_.groups.size(), kNone<SignalId>);
    for (std::size_t c = 0; c < topology_.components.size(); ++c) finish_component(c);
    for (std::size_t g = 0; g < topology_.groups.size(); ++g) finish_group(g);
    compile_crews();
    prepare_alerts(topology_, system_);
    const std::function<SignalId(Ref)> usable = [&](Ref ref) { return signal_of(ref); };
    compile_repair_starts(topology_, usable, system_, model_);
    compile_domains();
    compile_script();
    compile_hosts(
        topology_, hosted_, [&](std::size_t g) { return stands(g); }, system_, model_);
    CouldServe could_serve;
    const Graph graph = this->graph(simple);
    connect_groups(graph);
    system_.services = compile_services(service_specs(), graph, model_, could_serve);
    for (std::size_t g = 0; g < topology_.groups.size(); ++g) react(g, graph, could_serve);
    Remedies remedies;
    for (const TopologyWork& work : topology_.work) {
      const std::optional<Remedy> remedy = compile_work(work, topology_, system_, model_);
      if (remedy) remedies.emplace_back(&work, *remedy);
    }
    compile_people(topology_, system_, model_);
    compile_on_call(topology_, usable, repairs_, remedies, system_, model_);
    std::vector<SignalId> roles;
    for (const CompiledGroup& group : system_.groups) {
      for (const CompiledGroup::Member& member : group.members) {
        if (member.active != kNone<CellId>) roles.push_back(model_.flag(member.active));
      }
      roles.insert(roles.end(), group.pauses.begin(), group.pauses.end());
    }
    for (CompiledService& service : system_.services) service.roles = roles;
    describe_services(topology_, system_);
    for (const CompiledGroup& group : system_.groups) {
      for (const auto& [signal, what] : group.waits) model_.observe(signal);
      for (const auto& watched : group.failovers.watched) model_.observe(watched.unnoticed);
      if (group.failovers.split != kNone<SignalId>) model_.observe(group.failovers.split);
    }
    for (CompiledService& service : system_.services) {
      if (!service.part_of) add_sessions(service);
    }
  }

 private:
  /// With the failure modes that scripted faults add, and one for faults by hand.
  void compile_component(std::size_t c) {
    const TopologyComponent& of = topology_.components[c];
    const Settings* settings = of.settings.get();
    std::optional<Settings> scripted;
    const auto count = [&](const std::string& name) {
      const auto& entries = settings->table("failures");
      return std::ranges::count_if(entries,
                                   [&](const Entry& e) { return e.name.name.starts_with(name); });
    };
    const auto add = [&](std::string name, Settings mode) {
      if (!scripted) scripted = *settings;
      settings = &*scripted;
      auto& table = scripted->values["failures"].value;
      if (!std::holds_alternative<std::vector<Entry>>(table)) table = std::vector<Entry>{};
      std::get<std::vector<Entry>>(table).push_back({{std::move(name), {}}, std::move(mode)});
    };
    for (const TopologyFault& fault : topology_.faults) {
      if (fault.component != c) continue;
      std::string name = "scripted";
      if (fault.settings.has("mode")) name += " " + fault.settings.text("mode");
      if (const auto others = count(name); others > 0) name += fmt::format(" {}", others + 1);
      add(std::move(name), fault.mode);
    }
    for (const auto& [name, mode] : by_people_[c]) add(name, mode);
    if (by_hand_ == ByHand::yes && !of.is(Part::client)) add(kByHand, mode_by_hand());
    system_.components.push_back(of.kind->compile(of.name, *settings, model_, repairs_));
  }

  void compile_script() {
    std::map<std::size_t, std::size_t> next;  // by component: how many of its faults are done
    std::vector<ScriptedFault> faults;
    for (const TopologyFault& fault : topology_.faults) {
      const CompiledComponent& component = system_.components[fault.component];
      const std::size_t own =
          topology_.components[fault.component].settings->table("failures").size();
      const CompiledMode& mode = component.modes[own + next[fault.component]++];
      if (!fault.with_previous) {
        faults.push_back(
            {component.name + "/" + mode.name + " begins", schedule_of(fault.settings)});
      }
      faults.back().modes.push_back(mode.id);
      model_.govern(component.id);
    }
    nines::compile_script(faults, model_);
    system_.scripted = !topology_.faults.empty() || load_grows(topology_) ||
                       has_stages(topology_) || comes_once(topology_);
    system_.repeats_after_s = nines::repeats_after_s(topology_);
  }

  void find_linked() {
    networked_ = topology_.networked();
    const std::set<std::size_t> linked = topology_.linked();
    for (std::size_t c = 0; c < topology_.components.size(); ++c) {
      CompiledComponent& component = system_.components[c];
      const TopologyComponent& of = topology_.components[c];
      component.forwards = of.forwards;
      component.bridges =
          component.forwards && (!of.is(Part::forwarder) || of.kind->record.name == "switch");
      // Power knows no paths, and a link is there or not; nor does what is attached directly.
      component.attached =
          (!of.in_graph() && !of.is(Part::stream)) || (of.is(Part::storage) && !linked.contains(c));
    }
  }

  /// Whether someone must reach what it needs: an end point of a network, over links.
  bool must_reach(const TopologyComponent& who, Ref what) const {
    if (!networked_) return false;
    if (!who.is(Part::end_point) && !who.is(Part::storage) && !who.is(Part::client)) return false;
    return what.group || topology_.components[what.index].in_graph();
  }

  CompiledNeed compiled(Ref ref) {
    if (ref.group) {
      finish_group(ref.index);
      return {nullptr, &system_.groups[ref.index]};
    }
    finish_component(ref.index);
    return {&system_.components[ref.index], nullptr};
  }

  /// The component is usable, or the group stands.
  SignalId signal_of(Ref ref) {
    return ref.group ? stands(ref.index) : compiled(ref).component->usable;
  }

  /// Sorts clauses into those that must be reached and those that are a matter of signals.
  void sort_clauses(const std::vector<Clause>& clauses, const TopologyComponent& who,
                    const std::string& name, std::vector<CompiledClause>& reached,
                    std::vector<SignalId>& signals, std::vector<const CompiledComponent*>& depends,
                    std::vector<const CompiledGroup*>& groups) {
    int number = 0;
    for (const Clause& clause : clauses) {
      CompiledClause needs;
      bool by_path = false;
      for (const Ref ref : clause) {
        needs.push_back(compiled(ref));
        by_path = by_path || must_reach(who, ref);
      }
      if (by_path) {
        reached.push_back(needs);
        if (who.forwards) continue;  // it lets others pass without what it needs itself
      }
      std::vector<SignalId> any;
      for (std::size_t i = 0; i < needs.size(); ++i) {
        const CompiledNeed& need = needs[i];
        any.push_back(signal_of(clause[i]));
        if (need.component != nullptr) {
          depends.push_back(need.component);
          continue;
        }
        groups.push_back(need.group);
        for (const CompiledGroup::Member& member : need.group->members) {
          for (const CompiledComponent* leaf : leaves_of(member)) depends.push_back(leaf);
        }
      }
      signals.push_back(
          any.size() == 1 ? any[0] : model_.gate(fmt::format("{}/any-{}", name, ++number), 1, any));
    }
  }

  std::vector<CompiledClause> calls_of(const std::vector<Clause>& clauses) {
    std::vector<CompiledClause> calls;
    for (const Clause& clause : clauses) {
      if (is_power(clause)) continue;
      calls.emplace_back();
      for (const Ref ref : clause) calls.back().push_back(compiled(ref));
    }
    return calls;
  }

  bool is_power(const Clause& clause) const {
    return std::ranges::all_of(clause, [&](Ref ref) {
      return !ref.group && topology_.components[ref.index].is(Part::domain);
    });
  }

  /// Up, its domains up, what it needs there.
  void finish_component(std::size_t c) {
    if (done_component_[c] != 0) return;
    done_component_[c] = 1;
    CompiledComponent& component = system_.components[c];
    if (component.id == kNone<ComponentId>) return;
    const TopologyComponent& of = topology_.components[c];
    std::vector<SignalId> power;
    for (const std::size_t d : of.domains) {
      finish_component(d);
      power.push_back(system_.components[d].usable);
      component.depends.push_back(&system_.components[d]);
    }
    std::vector<Clause> feeds;
    std::vector<Clause> others;
    for (const Clause& clause : of.needs) (is_power(clause) ? feeds : others).push_back(clause);
    sort_clauses(feeds, of, component.name + "/power", component.needs, power, component.depends,
                 component.depends_on_groups);
    std::vector<SignalId> usable{component.up};
    if (!power.empty()) {
      component.powered = model_.all_of(component.name + "/powered", power);
      usable.push_back(component.powered);
    }
    if (const auto work = worked_on_.find(c); work != worked_on_.end()) {
      prepare_work(component, work->second, usable, model_);
    }
    if (const auto scaled = scaled_.find(c); scaled != scaled_.end()) {
      if (scaled->second.host) {
        prepare_provisioned(component, scaled->second.at_first, model_);
      } else {
        prepare_scaled(component, model_);
      }
      usable.push_back(component.there);
    }
    if (!of.hosts.empty()) {
      std::vector<const CompiledComponent*> hosts;
      for (const std::size_t h : of.hosts) {
        finish_component(h);
        hosts.push_back(&system_.components[h]);
      }
      hosted_.emplace(c, place_on_host(component, std::move(hosts), of.first_host, model_));
      usable.push_back(component.host);
      usable.push_back(component.ready);
    }
    sort_clauses(others, of, component.name, component.needs, usable, component.depends,
                 component.depends_on_groups);
    component.usable = model_.all_of(component.name + "/usable", usable);
    if (!of.forwards) component.calls = calls_of(of.needs);
  }

  void finish_group(std::size_t g) {
    if (done_group_[g] != 0) return;
    done_group_[g] = 1;
    const TopologyGroup& of = topology_.groups[g];
    CompiledGroup& group = system_.groups[g];
    group.name = of.name;
    group.networked = networked_;
    for (const Ref ref : of.members) {
      const CompiledNeed what = compiled(ref);
      group.members.push_back({what.component, what.group, kNone<SignalId>});
      CompiledGroup::Member& member = group.members.back();
      if (member.component != nullptr) {
        member.usable = member.component->usable;
      } else if (of.policy->follows(of.settings)) {
        member.usable = stands(ref.index);
      }
    }
    const std::vector<SignalId> conditions = share_needs(of, group);
    group.calls = calls_of(of.needs);
    if (of.backed_up_by) group.backups = signal_of(*of.backed_up_by);
    find_streams(of, group);
    of.policy->prepare(group, of.settings, model_);
    for (std::size_t m = 0; m < of.members.size(); ++m) {
      if (of.members[m].group) continue;
      std::vector<SignalId>& data = system_.components[of.members[m].index].data;
      for (const SignalId has : {group.members[m].has_data, group.members[m].has_caught_up}) {
        if (has != kNone<SignalId>) data.push_back(has);
      }
    }
    blame_releases(group);
    group.conditions.insert(group.conditions.end(), conditions.begin(), conditions.end());
    if (!group.for_reads) return;
    group.for_reads->needs = group.needs;
    group.for_reads->calls = group.calls;
    std::vector<SignalId>& of_reads = group.for_reads->conditions;  // some are there already
    of_reads.insert(of_reads.begin(), conditions.begin(), conditions.end());
    group.for_reads->depends = group.depends;
    group.for_reads->depends_on_groups = group.depends_on_groups;
  }

  /// What a group needs each of its members needs: who lacks it is not usable, as if it stood
  /// there.
  std::vector<SignalId> share_needs(const TopologyGroup& of, CompiledGroup& group) {
    TopologyComponent member_like;  // an end point
    member_like.kind = find_kind("node");
    std::vector<SignalId> conditions;
    sort_clauses(of.needs, member_like, "group/" + group.name, group.needs, conditions,
                 group.depends, group.depends_on_groups);
    for (CompiledGroup::Member& member : group.members) {
      if (conditions.empty() || member.usable == kNone<SignalId>) continue;
      std::vector<SignalId> usable{member.usable};
      usable.insert(usable.end(), conditions.begin(), conditions.end());
      member.usable =
          model_.all_of(group.name + "/" + member.name() + " has what it needs", usable);
    }
    return conditions;
  }

  /// Each stream at the member that it feeds.
  void find_streams(const TopologyGroup& of, CompiledGroup& group) {
    if (!of.settings.has("replication")) return;
    for (std::size_t c = 0; c < topology_.components.size(); ++c) {
      const TopologyComponent& stream = topology_.components[c];
      if (!stream.feeds) continue;
      const auto at = std::ranges::find(of.members, Ref{false, *stream.feeds});
      if (at == of.members.end()) continue;
      CompiledGroup::Member& member =
          group.members[static_cast<std::size_t>(at - of.members.begin())];
      finish_component(c);
      member.feed.stream = &system_.components[c];
      member.feed.settings = stream.settings.get();
      if (stream.fed_from) {
        const auto from = std::ranges::find(of.members, Ref{false, *stream.fed_from});
        member.feed.from = static_cast<std::size_t>(from - of.members.begin());
      }
      group.depends.push_back(member.feed.stream);
    }
  }

  /// A group as requests see it: shards that mix their keys are one.
  CompiledGroup& as_seen(std::size_t g) {
    const std::optional<TopologyGroup::Shard>& shard = topology_.groups[g].shard;
    if (!shard || !shard->mixed) return system_.groups[g];
    const std::size_t first = g - shard->number;
    for (std::size_t s = first; s < first + shard->of; ++s) finish_group(s);
    return join_shards(topology_, first, system_);
  }

  /// The gate that says that a group stands, made when it is first asked for: nothing may hang on a
  /// signal in vain, since that costs at every event.
  SignalId stands(std::size_t g) {
    finish_group(g);
    return stands(as_seen(g), g);
  }
  SignalId stands(CompiledGroup& group, std::size_t g) {
    if (group.stands != kNone<SignalId>) return group.stands;
    if (group.mixed.copies > 0) return group.stands = has_all_keys(group, model_);
    std::vector<SignalId> members;
    for (std::size_t m = 0; m < group.members.size(); ++m) {
      CompiledGroup::Member& member = group.members[m];
      if (member.usable == kNone<SignalId>)
        member.usable = stands(topology_.groups[g].members[m].index);
      std::vector<SignalId> serves{member.usable};
      serves.insert(serves.end(), member.conditions.begin(), member.conditions.end());
      if (member.active != kNone<CellId>) serves.push_back(model_.flag(member.active));
      members.push_back(model_.all_of(fmt::format("{}/{}", group.name, member.name()), serves));
    }
    std::vector<SignalId> all{model_.gate(group.name, group.need, members)};
    all.insert(all.end(), group.conditions.begin(), group.conditions.end());
    return group.stands = model_.all_of(group.name + "/stands", all);
  }

  /// Whether any member of a group is left with its data, in service or not.
  SignalId kept_by(std::size_t g) {
    SignalId& kept = kept_by_[g];
    if (kept != kNone<SignalId>) return kept;
    std::vector<SignalId> members;
    for (const CompiledGroup::Member& member : system_.groups[g].members) {
      for (const CompiledComponent* leaf : leaves_of(member)) {
        members.push_back(leaf->usable);
        if (member.has_data == kNone<SignalId>) continue;
        members.back() = model_.gate(system_.groups[g].name + "/" + leaf->name + " keeps", 2,
                                     {leaf->usable, member.has_data});
      }
    }
    return kept = model_.gate(system_.groups[g].name + "/kept", 1, members);
  }

  void compile_crews() {
    for (const TopologyCrew& crew : topology_.crews) {
      if (crew.is_called) continue;  // by what is compiled later
      std::vector<CalledJob> own;
      for (const CrewJob& job : repairs_) {
        if (job.crew == crew.name) own.push_back({job});
      }
      if (!own.empty()) compile_crew(crew.name, crew.settings, own, model_);
    }
  }

  void compile_domains() {
    for (const CompiledComponent& component : system_.components) compile_mask(component, model_);
    for (const auto& [d, members] : topology_.members_by_domain()) {
      for (const CompiledMode& mode : system_.components[d].modes) {
        if (mode.strikes.empty()) continue;
        for (const std::size_t c : members) {
          compile_strike(mode, system_.components[d].name + "/" + mode.name, system_.components[c],
                         model_);
        }
      }
    }
  }

  Graph graph(NetworkSizes simple) const {
    Graph graph;
    graph.networked = networked_;
    graph.simple = simple;
    std::vector<std::size_t> vertex(topology_.components.size(), 0);
    for (std::size_t c = 0; c < topology_.components.size(); ++c) {
      if (!topology_.components[c].in_graph()) continue;
      vertex[c] = graph.vertices.size();
      graph.vertices.push_back(&system_.components[c]);
    }
    for (std::size_t c = 0; c < topology_.components.size(); ++c) {
      const std::vector<std::size_t>& ends = topology_.components[c].between;
      if (ends.empty()) continue;
      graph.links.push_back({&system_.components[c], vertex[ends[0]], vertex[ends[1]]});
    }
    return graph;
  }

  /// Of the forwarders only those, with the links that end at them.
  Graph graph_over(const Graph& graph, const std::vector<std::size_t>& forwarders) const {
    const auto is_left_out = [&](std::size_t vertex) {
      const CompiledComponent* component = graph.vertices[vertex];
      return component->forwards && std::ranges::none_of(forwarders, [&](std::size_t c) {
               return &system_.components[c] == component;
             });
    };
    Graph left = graph;
    std::erase_if(left.links, [&](const Graph::Link& link) {
      return is_left_out(link.a) || is_left_out(link.b);
    });
    return left;
  }

  /// What takes from a queue, as a service of its own.
  ServiceSpec drain_spec(const ServiceSpec& spec, const TopologyService& service,
                         const TopologyPath& path, std::size_t whole) {
    ServiceSpec drain;
    drain.name = drain_of(topology_, service, path);
    drain.client = spec.client;
    drain.part_of = whole;
    drain.with_load = spec.with_load;
    drain.from_first = true;
    drain.loads = spec.loads;
    drain.load_factors = spec.load_factors;
    drain.hours = spec.hours;
    const CompiledGroup& queue = system_.groups[path.queue->group];
    drain.paths = {{{{Serving::Step::Kind::one, {queue.for_reads.get()}}}, path.offered_per_s}};
    for (const TopologyStep& step : path.queue->behind) {
      drain.paths[0].steps.push_back(compiled_step(step, false, spec.with_load));
    }
    return drain;
  }

  /// The paths of a service. Returns by class which of them are its: reads that a cache has take
  /// one of their own.
  std::vector<std::vector<std::size_t>> add_paths(const TopologyService& service,
                                                  ServiceSpec& spec) {
    for (const TopologyPath& path : service.paths) {
      ServiceSpec::Path& compiled_path = spec.paths.emplace_back();
      compiled_path.offered_per_s = path.offered_per_s;
      compiled_path.reads = path.requests == Requests::reads;
      for (const TopologyStep& step : path.steps) {
        compiled_path.steps.push_back(compiled_step(step, compiled_path.reads, spec.with_load));
      }
    }
    std::vector<std::vector<std::size_t>> paths_of_class(service.paths.size());
    for (std::size_t p = 0; p < service.paths.size(); ++p) {
      paths_of_class[p] = {p};
      const std::optional<TopologyPath::Cache>& cache = service.paths[p].cache;
      if (!cache) continue;
      ServiceSpec::Path hits = spec.paths[p];
      hits.steps.resize(cache->steps_before);
      hits.steps.push_back({Serving::Step::Kind::one, {&system_.groups[cache->group]}});
      hits.hits_for = p;
      paths_of_class[p].push_back(spec.paths.size());
      spec.paths.push_back(std::move(hits));
    }
    return paths_of_class;
  }

  std::vector<ServiceSpec> service_specs() {
    std::vector<ServiceSpec> specs;
    for (const TopologyService& service : topology_.services) {
      ServiceSpec spec;
      spec.name = service.name;
      spec.client = &system_.components[service.from];
      spec.with_load = service.has_workload();
      spec.serves_at_least = service.settings.number("serves_at_least");
      spec.any_may_fail = !service.settings.at("serves_at_least").is_default;
      const std::vector<std::vector<std::size_t>> paths_of_class = add_paths(service, spec);
      sort_clauses(service.needs, topology_.components[service.from], "service/" + service.name,
                   spec.needs, spec.conditions, spec.depends, spec.depends_on_groups);
      spec.calls = calls_of(service.needs);
      add_loads(service, spec, model_);
      const std::size_t whole = specs.size();
      specs.push_back(spec);
      specs.back().tells_overload =
          overload_ == Overload::is_downtime && spec.with_load && !spec.any_may_fail;
      std::vector<ServiceSpec> drains;
      for (const TopologyPath& path : service.paths) {
        if (path.queue) drains.push_back(drain_spec(spec, service, path, whole));
      }
      // Classes with paths of their own are reported apart as well.
      for (std::size_t p = 0; p < service.paths.size() && service.paths.size() > 1; ++p) {
        ServiceSpec part = spec;
        part.name = service.name + "/" + service.paths[p].name;
        part.part_of = whole;
        part.paths_of_whole = paths_of_class[p];
        part.paths.clear();
        for (const std::size_t path : paths_of_class[p]) part.paths.push_back(spec.paths[path]);
        if (spec.with_load && !(part.paths[0].offered_per_s > 0)) continue;
        specs.push_back(std::move(part));
      }
      for (ServiceSpec& drain : drains) specs.push_back(std::move(drain));
    }
    return specs;
  }

  ServiceSpec::Step compiled_step(const TopologyStep& step, bool of_reads, bool with_load) {
    ServiceSpec::Step compiled;
    compiled.kind = step.kind == TopologyStep::Kind::all   ? Serving::Step::Kind::all
                    : step.kind == TopologyStep::Kind::any ? Serving::Step::Kind::any
                                                           : Serving::Step::Kind::one;
    for (const std::size_t g : step.groups) {
      CompiledGroup& group = as_seen(g);
      const bool reads = of_reads && group.for_reads;
      compiled.groups.push_back(reads ? group.for_reads.get() : &group);
      if (!networked_ && !with_load) reads ? stands(*group.for_reads, g) : stands(g);
    }
    return compiled;
  }

  /// Which members of groups reach one another, where that matters to who serves.
  void connect_groups(const Graph& graph) {
    views_.resize(topology_.groups.size());
    for (std::size_t g = 0; networked_ && g < topology_.groups.size(); ++g) {
      const TopologyGroup& of = topology_.groups[g];
      if (of.witness) views_[g].witness = &system_.components[*of.witness];
      if (!of.policy->connect) continue;
      find_reach(g, graph, views_[g], false);
      of.policy->connect(system_.groups[g], views_[g], of.settings, model_);
    }
  }

  void react(std::size_t g, const Graph& graph, const CouldServe& could_serve) {
    const TopologyGroup& of = topology_.groups[g];
    if (!of.policy->follows(of.settings)) return;
    CompiledGroup& group = system_.groups[g];
    GroupView view = views_[g];
    // A primary that no write could be acknowledged by can still answer reads.
    auto known = group.for_reads ? could_serve.find(group.for_reads.get()) : could_serve.end();
    if (known == could_serve.end()) known = could_serve.find(&group);
    if (known != could_serve.end()) {
      view.could_serve = known->second;
    } else {
      for (const CompiledGroup::Member& member : group.members) {
        view.could_serve.push_back(member.usable);
      }
    }
    view.offered_per_s = topology_.offered_per_s(g);
    find_writes(topology_, system_, g, view);
    if (of.witness) view.witness = &system_.components[*of.witness];
    if (networked_ && view.reach.empty() && of.policy->by_peers &&
        of.policy->by_peers(of.settings)) {
      // RFC 5798, section 5.1.1: advertisements are multicast, with a time to live of 255.
      find_reach(g, of.heartbeats_over.empty() ? graph : graph_over(graph, of.heartbeats_over),
                 view, of.settings.has("detection") && of.settings.chosen("detection") == "vrrp");
    }
    find_voters(topology_, system_, g, graph, view, model_);
    of.policy->react(group, view, of.settings, model_);
  }

  /// The sessions of a service, on the groups of its first path that hold them.
  void add_sessions(CompiledService& compiled) {
    const auto service =
        std::ranges::find(topology_.services, compiled.name, &TopologyService::name);
    if (!service->has_sessions()) return;
    const Settings& workload = service->settings.record("workload");
    SessionsSpec spec;
    spec.service = service->name;
    spec.population = workload.number("sessions");
    if (workload.has("session_length")) spec.length_s = workload.number("session_length");
    for (const std::size_t g : topology_.session_holders(*service)) {
      const TopologyGroup& group = topology_.groups[g];
      const auto copies =
          static_cast<int>(group.settings.record("sessions").number_or("copies", 1));
      if (group.store) spec.store = kept_by(*group.store);
      for (std::size_t m = 0; m < group.members.size(); ++m) {
        CompiledGroup::Member& member = system_.groups[g].members[m];
        if (member.usable == kNone<SignalId>) member.usable = stands(group.members[m].index);
      }
      spec.holders.push_back({&system_.groups[g], copies});
    }
    compiled.sessions = compile_sessions(spec, model_);
  }

  void find_reach(std::size_t g, const Graph& graph, GroupView& view, bool within_segment) {
    compile_reach_of_members(system_.groups[g], graph, view, model_, within_segment);
    for (std::size_t i = 0; i < view.reach.size(); ++i) {
      for (std::size_t j = 0; j < i; ++j) {
        system_.members_reach.push_back({g, i, j, view.reach[i][j]});
      }
    }
  }

  const Topology& topology_;
  ByHand by_hand_;
  Overload overload_;
  System& system_;
  ModelBuilder& model_;
  std::vector<CrewJob> repairs_;                   ///< by crews
  std::map<std::size_t, HostedComponent> hosted_;  ///< by component
  std::map<std::size_t, std::vector<const TopologyWork*>> worked_on_ = topology_.worked_on();
  std::map<std::size_t, std::vector<std::pair<std::string, Settings>>> by_people_ =
      modes_of_people(topology_);
  std::map<std::size_t, Topology::Scaled> scaled_ = topology_.scaled();
  bool networked_ = false;
  std::vector<GroupView> views_;  ///< by group: as far as known before services are compiled
  std::vector<std::uint8_t> done_component_;
  std::vector<std::uint8_t> done_group_;
  std::vector<SignalId> kept_by_;  ///< by group
};

}  // namespace

std::unique_ptr<System> compile(const Topology& topology, Laws laws, ByHand by_hand,
                                NetworkSizes simple, Overload overload) {
  auto system = std::make_unique<System>();
  ModelBuilder model;
  if (laws == Laws::memoryless) make_memoryless(model);
  Compiler(topology, by_hand, overload, *system, model).compile(simple);
  for (CompiledService& service : system->services) {  // what reacts has been compiled
    if (service.keeps_up == kNone<SignalId>) continue;
    service.available = service.keeps_up;
    service.could_be = service.could_keep_up;
  }
  system->model = model.build();
  system->laws = laws;
  system->planned = !topology.work.empty() || !topology.experiments.empty();
  system->costs = compile_costs(topology, *system);
  set_priced_hours(topology, *system);
  system->longest_mean_repair_s =
      std::max(longest_mean_repair_s(*system), longest_wait_for_people_s(topology));
  return system;
}

}  // namespace nines
