#include "models/compiled/service.hpp"

#include <algorithm>
#include <numeric>
#include <set>

#include <fmt/format.h>

#include "models/compiled/coupled.hpp"
#include "models/compiled/service_gates.hpp"
#include "models/compiled/support.hpp"

namespace nines {
namespace {

/// Builds the Serving of some services from the compiled parts.
class Builder {
 public:
  Builder(const Graph& graph, const NetworkSupport& network, ModelBuilder& model, bool by_pairs)
      : graph_(graph), network_(network), model_(model) {
    serving_.networked = graph.networked;
    serving_.by_pairs = by_pairs;
  }

  void add(const ServiceSpec& spec, std::size_t number) {
    with_load_ = with_load_ || spec.with_load;
    Serving::Service service;
    service.with_load = spec.with_load;
    service.serves_at_least = spec.serves_at_least;
    service.any_may_fail = spec.any_may_fail;
    service.tells_overload = spec.tells_overload;
    service.needs = clauses_of(spec.needs);
    for (const SignalId signal : spec.conditions) service.conditions.push_back(bit(signal));
    if (spec.part_of && !spec.from_first) {  // its chain is there already, with its load
      const std::vector<int>& chains = chain_of_path_.at(*spec.part_of);
      for (std::size_t p = 0; p < spec.paths.size(); ++p) {
        service.chains.push_back(chains[spec.paths_of_whole[p]]);
        service.is_read.push_back(spec.paths[p].reads ? 1 : 0);
      }
      const double all_per_s = chain(service.chains.front()).offered_per_s;
      if (all_per_s > 0) service.share = spec.paths.front().offered_per_s / all_per_s;
      push(std::move(service), spec, number);
      return;
    }
    std::vector<int>& chains = chain_of_path_[number];
    for (const ServiceSpec::Path& path : spec.paths) {
      // Shards that mix their keys are one group, so that what is asked of them takes one path.
      const auto same = std::ranges::find_if(spec.paths, [&](const ServiceSpec::Path& other) {
        return &other == &path || is_same_way(other, path);
      });
      if (&*same != &path) {
        chains.push_back(chains[static_cast<std::size_t>(same - spec.paths.begin())]);
        chain(chains.back()).offered_per_s += path.offered_per_s;
        continue;
      }
      chains.push_back(static_cast<int>(serving_.chains.size()));
      serving_.chains.push_back(chain_of(spec, path, chains.back()));
      if (path.hits_for) chain(chains[*path.hits_for]).hits = chains.back();
      service.chains.push_back(chains.back());
      service.is_read.push_back(path.reads ? 1 : 0);
    }
    push(std::move(service), spec, number);
  }

  /// The pairs of components of which it must be known whether they reach each other.
  std::vector<std::pair<const CompiledComponent*, const CompiledComponent*>> pairs() const {
    std::vector<std::pair<const CompiledComponent*, const CompiledComponent*>> pairs;
    for (const auto& [a, b] : serving_.pairs_needed()) {
      pairs.emplace_back(components_[static_cast<std::size_t>(a)],
                         components_[static_cast<std::size_t>(b)]);
    }
    return pairs;
  }
  void set_pair(const CompiledComponent* a, const CompiledComponent* b, SignalId signal) {
    serving_.set_pair(vertices_.at(a), vertices_.at(b), signal);
  }

  /// Adds the evaluation; one service for each that was added, in order.
  std::vector<CompiledService> finish(CouldServe& could_serve) {
    if (graph_.networked && !serving_.by_pairs) add_network();
    // Also those of groups that are only needed.
    const bool with_roles = std::ranges::any_of(serving_.groups, [](const Serving::Group& group) {
      return std::ranges::any_of(
                 group.members,
                 [](const auto& member) { return member.role != Serving::kAlways; }) ||
             !group.pauses.empty();
    });
    for (Serving::Service& service : serving_.services) service.with_roles = with_roles;
    const std::vector<const CompiledGroup*> used = add_uses();
    serving_.seal();
    find_hours();
    auto book = std::make_shared<ResponseBook>();
    const auto shared = std::make_shared<const Serving>(std::move(serving_));
    // Their evaluations come first, so that what waits for roles is evaluated after them.
    for (auto& [group, questions] : questions_) ask(*group, questions, shared, could_serve);

    EvaluationSpec evaluation;
    evaluation.outputs = output_names(*shared);
    evaluation.name = evaluation.outputs.front();
    evaluation.inputs = shared->inputs();
    evaluation.numbers = shared->number_count();
    evaluation.value = [shared, book](const std::uint64_t* pattern, std::uint8_t* outputs,
                                      double* numbers) {
      shared->evaluate(pattern, outputs, numbers, *book);
    };
    const std::vector<SignalId> outputs = model_.evaluation(std::move(evaluation));
    const EvaluationId id = model_.last_evaluation();

    std::vector<CompiledService> services;
    std::size_t output = 0;
    std::uint32_t number = 0;
    for (std::size_t i = 0; i < specs_.size(); ++i) {
      const ServiceSpec& spec = *specs_[i];
      CompiledService service;
      service.name = spec.name;
      service.part_of = spec.part_of;
      service.available = service.could_be = outputs[output++];
      if (shared->services[i].with_roles) service.could_be = outputs[output++];
      if (spec.tells_overload) {
        service.keeps_up = service.could_keep_up = outputs[output++];
        if (shared->services[i].with_roles) service.could_keep_up = outputs[output++];
      }
      service.with_load = spec.with_load;
      service.counts_failed_requests = spec.with_load && !spec.any_may_fail && !spec.part_of;
      service.may_be_stale = shared->services[i].may_be_stale;
      service.with_responses = spec.with_load && spec.paths.size() == 1 && !spec.from_first;
      if (spec.with_load) {
        service.evaluation = id;
        service.first_number = number;
        service.serving = shared;
        service.vertices = passed_by(spec);
        number += ServiceNumbers::kCount;
      }
      service.book = book;
      service.support = support_of(spec, *shared);
      service.waits = waits_of(spec);
      services.push_back(std::move(service));
    }
    for (const CompiledGroup* const group : used) {
      for (CompiledService& service : services) service.uses.emplace_back(group, number);
      number += GroupUse::kCount;
    }
    return services;
  }

 private:
  std::vector<std::string> output_names(const Serving& serving) const {
    std::vector<std::string> names;
    for (std::size_t i = 0; i < specs_.size(); ++i) {
      const std::string name = "service/" + specs_[i]->name;
      const bool could_be = serving.services[i].with_roles;
      names.push_back(name);
      if (could_be) names.push_back(name + "/could-be");
      if (!specs_[i]->tells_overload) continue;
      names.push_back(name + "/keeps-up");
      if (could_be) names.push_back(name + "/could-keep-up");
    }
    return names;
  }

  /// The groups of which it matters how much of their members' capacity is used.
  std::vector<const CompiledGroup*> add_uses() {
    std::vector<const CompiledGroup*> used;
    for (const auto& [group, row] : groups_) {
      if (group->tells_use && passed_.contains(group)) used.push_back(group);
    }
    std::ranges::sort(used, ByName());
    for (const CompiledGroup* const group : used) serving_.uses.push_back(groups_.at(group));
    return used;
  }

  /// By vertex, if a path of a service passes it as a member of a group.
  std::vector<const CompiledComponent*> passed_by(const ServiceSpec& spec) const {
    std::vector<const CompiledComponent*> passed(components_.size(), nullptr);
    for (const ServiceSpec::Path& path : spec.paths) {
      for (const ServiceSpec::Step& step : path.steps) {
        for (const CompiledGroup* const group : step.groups) {
          for (const CompiledGroup::Member& member : group->members) {
            for (const CompiledComponent* const leaf : leaves_of(member)) {
              passed[static_cast<std::size_t>(vertices_.at(leaf))] = leaf;
            }
          }
        }
      }
    }
    return passed;
  }

  /// Which loads come together: those of the busiest hours of a week, in which no other hour has as
  /// much of everything.
  void find_hours() {
    std::set<std::vector<double>> hours;
    constexpr std::size_t kHours = 7 * 24;
    for (std::size_t h = 0; h < kHours; ++h) {
      std::vector<double> loads(serving_.chains.size(), 1.0);
      for (std::size_t i = 0; i < specs_.size(); ++i) {
        if (specs_[i]->hours.empty()) continue;
        for (const int chain : serving_.services[i].chains) {
          loads[static_cast<std::size_t>(chain)] = specs_[i]->hours[h];
        }
      }
      hours.insert(std::move(loads));
    }
    if (hours.size() < 2) return;
    for (const std::vector<double>& loads : hours) {
      const bool less = std::ranges::any_of(hours, [&](const auto& other) {
        return &other != &loads && std::equal(loads.begin(), loads.end(), other.begin(),
                                              [](double a, double b) { return a <= b; });
      });
      if (!less) serving_.hours.push_back(loads);
    }
  }

  /// All that forwards, and the links between that and those who take part; others lead nowhere.
  void add_network() {
    for (const CompiledComponent* component : graph_.vertices) {
      if (component->forwards) vertex_of(component);
    }
    for (const Graph::Link& link : graph_.links) {
      const auto a = vertices_.find(graph_.vertices[link.a]);
      const auto b = vertices_.find(graph_.vertices[link.b]);
      if (a == vertices_.end() || b == vertices_.end()) continue;
      serving_.edges.push_back({a->second, b->second, signal_of(*link.component), Serving::kAlways,
                                link.component->latency_s});
    }
  }

  Serving::Bit bit(SignalId signal) { return serving_.bit(signal); }

  /// Quantiles need the law of each state. Members of many kinds make too many states to keep.
  static bool keeps_laws(const ServiceSpec& spec) {
    constexpr std::size_t kMostKinds = 8;
    std::set<std::vector<double>> kinds;
    for (const ServiceSpec::Path& path : spec.paths) {
      for (const ServiceSpec::Step& step : path.steps) {
        for (const CompiledGroup* group : step.groups) {
          for (const CompiledComponent* leaf : leaves_of({nullptr, group, {}, {}, {}})) {
            if (!leaf->capacity_per_s) continue;
            std::vector<double> kind{*leaf->capacity_per_s, static_cast<double>(leaf->concurrency)};
            for (const CompiledMode& mode : leaf->modes) kind.push_back(mode.capacity_factor);
            kinds.insert(std::move(kind));
          }
        }
      }
    }
    return kinds.size() <= kMostKinds;
  }

  static bool may_be_stale(const ServiceSpec& spec) {
    for (const ServiceSpec::Path& path : spec.paths) {
      for (const ServiceSpec::Step& step : path.steps) {
        for (const CompiledGroup* group : step.groups) {
          for (const CompiledGroup::Member& member : group->members) {
            if (member.lacks != kNone<CellId>) return true;
          }
        }
      }
    }
    return false;
  }

  void push(Serving::Service service, const ServiceSpec& spec, std::size_t number) {
    service.keeps_laws = keeps_laws(spec);
    service.may_be_stale = may_be_stale(spec);
    serving_.services.push_back(std::move(service));
    specs_.push_back(&spec);
    numbers_.push_back(number);
  }

  Serving::Chain& chain(int number) { return serving_.chains[static_cast<std::size_t>(number)]; }

  static bool is_same_way(const ServiceSpec::Path& a, const ServiceSpec::Path& b) {
    return a.reads == b.reads && !a.hits_for && !b.hits_for &&
           std::equal(a.steps.begin(), a.steps.end(), b.steps.begin(), b.steps.end(),
                      [](const ServiceSpec::Step& one, const ServiceSpec::Step& other) {
                        return one.kind == other.kind && one.groups == other.groups;
                      });
  }

  Serving::Chain chain_of(const ServiceSpec& spec, const ServiceSpec::Path& path, int number) {
    Serving::Chain chain;
    for (const auto& [level, load] : spec.loads) chain.loads.emplace_back(bit(level), load);
    for (const auto& [lasts, factor] : spec.load_factors) {
      chain.factors.emplace_back(bit(lasts), factor);
    }
    chain.client = vertex_of(spec.client);
    chain.calls = calls_of(spec.calls);
    chain.from_first = spec.from_first;
    chain.offered_per_s = path.offered_per_s;
    for (const ServiceSpec::Step& step : path.steps) {
      Serving::Step row{step.kind, {}};
      for (const CompiledGroup* group : step.groups) {
        row.groups.push_back(group_of(group));
        note_roles(group, number);
      }
      chain.steps.push_back(std::move(row));
    }
    if (path.hits_for) chain.hit_ratio = path.steps.back().groups.front()->hit_ratio;
    return chain;
  }

  int vertex_of(const CompiledComponent* component) {
    const auto [at, fresh] = vertices_.emplace(component, static_cast<int>(vertices_.size()));
    if (!fresh) return at->second;
    const int number = at->second;
    Serving::Vertex vertex;
    vertex.signal = signal_of(*component);
    vertex.forwards = component->forwards;
    vertex.attached = component->attached;
    vertex.latency_s = component->latency_s;
    vertex.capacity_per_s = component->capacity_per_s;
    vertex.concurrency = component->concurrency;
    if (component->capacity_per_s) {
      for (const CompiledMode& mode : component->modes) {
        if (mode.capacity_factor < 1.0) {
          vertex.factors.emplace_back(model_.working(mode.id), mode.capacity_factor);
        }
      }
      for (const auto& size : component->sizes) vertex.factors.emplace_back(size.old, size.factor);
    }
    for (const CompiledComponent::Errors& errors : component->errors) {
      if (errors.share > 0) vertex.errors.emplace_back(bit(errors.right), errors.share);
    }
    serving_.vertices.push_back(std::move(vertex));
    components_.push_back(component);
    serving_.vertices[static_cast<std::size_t>(number)].needs = clauses_of(component->needs);
    serving_.vertices[static_cast<std::size_t>(number)].calls = calls_of(component->calls);
    return number;
  }

  int group_of(const CompiledGroup* group) {
    const auto known = groups_.find(group);
    if (known != groups_.end()) return known->second;
    Serving::Group row;
    row.need = group->need;
    row.answers = group->answers;
    row.mixed = group->mixed;
    row.places = group->roles.places;
    row.by_connections = group->balance.by == CompiledGroup::Balance::By::connections;
    row.skew = group->balance.skew;
    row.retried = group->balance.retried;
    row.fails_after_s = group->balance.fails_after_s;
    if (group->overload) {
      row.queues = true;
      row.busy = bit(group->overload->busy);
      row.in_time = bit(group->overload->in_time);
      if (group->overload->has_room != kNone<SignalId>) {
        row.has_room = bit(group->overload->has_room);
      }
      row.load_if_late = group->overload->load_if_late;
      row.more_per_s = group->overload->more_per_s;
      row.most_if_late = group->overload->most_if_late;
    }
    for (const SignalId signal : group->conditions) {
      const bool pause = std::ranges::count(group->pauses, signal) > 0;
      (pause ? row.pauses : row.conditions).push_back(bit(signal));
    }
    for (const CompiledGroup::Member& member : group->members) {
      Serving::Member m;
      if (member.component != nullptr) {
        m.vertex = vertex_of(member.component);
      } else {
        m.group = group_of(member.group);
      }
      for (const SignalId signal : member.conditions) m.conditions.push_back(bit(signal));
      const auto place = static_cast<std::size_t>(&member - group->members.data());
      const CompiledGroup::Balance& balance = group->balance;
      if (!balance.weights.empty()) m.weight = balance.weights[place];
      if (!balance.backup.empty()) m.backup = balance.backup[place] != 0;
      const bool asked = balance.by == CompiledGroup::Balance::By::connections ||
                         std::ranges::count(balance.retried, true) > 0;
      if (asked && member.component != nullptr) see(*member.component, m);
      const CellId role = member.asked != kNone<CellId> ? member.asked : member.active;
      if (role != kNone<CellId>) m.role = bit(model_.flag(role));
      if (group->copies && member.stale != kNone<CellId>) {
        m.former = bit(model_.flag(member.stale));
      }
      if (member.warm != kNone<CellId>) m.warm = bit(model_.flag(member.warm));
      if (member.lacks != kNone<CellId>) m.lacks = bit(model_.flag(member.lacks));
      m.answers = member.answers;
      row.members.push_back(std::move(m));
    }
    row.needs = clauses_of(group->needs);
    row.calls = calls_of(group->calls);
    serving_.groups.push_back(std::move(row));
    const int number = static_cast<int>(serving_.groups.size()) - 1;
    groups_.emplace(group, number);
    return number;
  }

  /// How a failure of the member shows to those who send it requests.
  void see(const CompiledComponent& component, Serving::Member& member) {
    if (component.powered != kNone<SignalId>) member.host.push_back(bit(component.powered));
    for (const CompiledMode& mode : component.modes) {
      if (mode.capacity_factor < 1.0 || !mode.strikes.empty()) continue;
      using Shows = CompiledMode::Shows;
      if (mode.shows == Shows::silent) member.host.push_back(bit(model_.working(mode.id)));
      if (mode.shows == Shows::hangs) member.talks.push_back(bit(model_.working(mode.id)));
      if (mode.shows == Shows::errors) member.sound.push_back(bit(model_.working(mode.id)));
    }
  }

  std::vector<Serving::Clause> clauses_of(const std::vector<CompiledClause>& clauses) {
    std::vector<Serving::Clause> rows;
    for (const CompiledClause& clause : clauses) {
      Serving::Clause row;
      for (const CompiledNeed& need : clause) {
        Serving::Need n;
        if (need.component != nullptr) {
          n.vertex = vertex_of(need.component);
        } else {
          n.group = group_of(need.group);
        }
        row.push_back(n);
      }
      rows.push_back(std::move(row));
    }
    return rows;
  }

  /// Keeps only dependencies that can fail a part of their requests: most are simply up or down.
  std::vector<Serving::Clause> calls_of(std::vector<CompiledClause> calls) {
    std::erase_if(calls, [&](const auto& call) { return !with_load_ || !may_fail_partly(call); });
    return clauses_of(calls);
  }

  void note_roles(const CompiledGroup* group, int chain) {
    passed_.insert(group);
    if (group->asks_who_serves || group->members.front().active != kNone<CellId>) {
      questions_[group].push_back({chain, group_of(group)});
    }
    for (const CompiledGroup::Member& member : group->members) {
      if (member.group != nullptr) note_roles(member.group, chain);
    }
  }

  /// In a network a member could serve if it could in any chain. Elsewhere it only has to be
  /// usable, and nobody need be asked.
  void ask(const CompiledGroup& group, const std::vector<Serving::Question>& questions,
           const std::shared_ptr<const Serving>& serving, CouldServe& could_serve) {
    if (!graph_.networked) return;
    EvaluationSpec spec;
    spec.name = group.name + "/could-serve";
    spec.inputs = serving->inputs();
    for (std::size_t q = 0; q < questions.size(); ++q) {
      for (const CompiledGroup::Member& member : group.members) {
        spec.outputs.push_back(fmt::format("{}/{}/{}", spec.name, q, member.name()));
      }
    }
    spec.value = [serving, questions](const std::uint64_t* pattern, std::uint8_t* outputs,
                                      double*) { serving->answer(pattern, questions, outputs); };
    const std::vector<SignalId> outputs = model_.evaluation(std::move(spec));
    auto& ways = could_serve[&group];
    ways.insert(ways.end(), outputs.begin(), outputs.end());
  }

  Support support_of(const ServiceSpec& spec, const Serving& serving) const {
    Components support(spec.depends.begin(), spec.depends.end());
    for (const ServiceSpec::Path& path : spec.paths) {
      for (const ServiceSpec::Step& step : path.steps) {
        for (const CompiledGroup* group : step.groups) add_support(group, support);
      }
    }
    add_support(spec.needs, support);
    if (graph_.networked && !serving.by_pairs) {
      for (std::size_t v = 0; v < components_.size(); ++v) {
        if (serving.vertices[v].matters && serving.vertices[v].forwards) {
          add_support(components_[v], support);
        }
      }
      std::set<SignalId> kept;
      for (const Serving::Edge& edge : serving.edges) kept.insert(edge.signal);
      for (const Graph::Link& link : graph_.links) {
        if (kept.count(link.component->usable) != 0) add_support(link.component, support);
      }
    }
    if (serving.by_pairs) return network_.with(components_, std::move(support));
    return Support(parts_of(support));
  }

  const Graph& graph_;
  const NetworkSupport& network_;
  ModelBuilder& model_;
  Serving serving_;
  std::vector<const ServiceSpec*> specs_;
  std::vector<std::size_t> numbers_;                       ///< of the specs
  std::map<std::size_t, std::vector<int>> chain_of_path_;  ///< by the number of a whole spec
  std::map<const CompiledComponent*, int> vertices_;
  std::vector<const CompiledComponent*> components_;  ///< by vertex
  std::map<const CompiledGroup*, int> groups_;
  std::set<const CompiledGroup*> passed_;  ///< groups on a path, as opposed to dependencies
  bool with_load_ = false;
  std::map<const CompiledGroup*, std::vector<Serving::Question>, ByName> questions_;
};

/// The network that several services share: an evaluation of its own, which tells of the pairs of
/// components that they ask about whether they reach each other. So what fails in the network is
/// looked at once, and then by those services only for whom something has changed.
void compile_network(const Graph& graph, const std::vector<std::unique_ptr<Builder>>& builders,
                     ModelBuilder& model) {
  std::vector<std::pair<const CompiledComponent*, const CompiledComponent*>> pairs;
  for (const auto& builder : builders) {
    const auto own = builder->pairs();
    pairs.insert(pairs.end(), own.begin(), own.end());
  }
  const std::vector<SignalId> signals = compile_reach("network", graph, pairs, model);
  std::size_t next = 0;
  for (const auto& builder : builders) {
    for (const auto& [a, b] : builder->pairs()) builder->set_pair(a, b, signals[next++]);
  }
}

bool has_latency(const Graph& graph) {
  const auto takes_time = [](const CompiledComponent* c) { return c->latency_s > 0; };
  return std::ranges::any_of(graph.vertices, takes_time) ||
         std::ranges::any_of(graph.links,
                             [&](const Graph::Link& link) { return takes_time(link.component); });
}

/// A member could serve if it could in one of the ways to its group.
void add_ways(const CouldServe& ways, ModelBuilder& model, CouldServe& could_serve) {
  for (const auto& [group, signals] : ways) {
    const std::size_t size = group->members.size();
    for (std::size_t m = 0; m < size; ++m) {
      std::vector<SignalId> any;
      for (std::size_t k = m; k < signals.size(); k += size) any.push_back(signals[k]);
      could_serve[group].push_back(model.any_of(
          fmt::format("{}/could-serve/{}", group->name, group->members[m].name()), any));
    }
  }
}

}  // namespace

std::vector<CompiledService> compile_services(const std::vector<ServiceSpec>& specs,
                                              const Graph& graph, ModelBuilder& model,
                                              CouldServe& could_serve) {
  const std::vector<std::size_t> set_of = coupled(specs);
  std::vector<CompiledService> services(specs.size());
  // Each service knows the network for itself as long as there is room for that, and latencies need
  // its paths. Told of pairs instead, at each failure all pairs are looked at.
  const bool latency = has_latency(graph);
  const bool large = graph.networked && !latency && graph.vertices.size() > graph.simple.vertices;
  const bool by_pairs = graph.networked && !latency &&
                        (specs.size() * graph.vertices.size() > graph.simple.for_each_service ||
                         (large && std::ranges::all_of(specs, asks_about_few)));

  // Of a large network: the members that clients of plain services must reach.
  std::vector<std::size_t> plain;
  std::vector<std::pair<const CompiledComponent*, const CompiledComponent*>> wanted;

  const NetworkSupport network(graph);
  std::vector<std::unique_ptr<Builder>> builders;
  std::map<std::size_t, std::size_t> builder_of;  ///< by set
  std::vector<std::vector<std::size_t>> members;  ///< specs, by builder
  for (std::size_t i = 0; i < specs.size(); ++i) {
    if (!graph.networked && !specs[i].with_load && !has_roles(specs[i])) {
      services[i] = of_gates(specs[i], model);
      continue;
    }
    if (const CompiledGroup* const group = large ? only_group(specs[i]) : nullptr) {
      plain.push_back(i);
      for (const auto& member : group->members) {
        wanted.emplace_back(specs[i].client, member.component);
      }
      continue;
    }
    const auto [at, fresh] = builder_of.emplace(set_of[i], builders.size());
    if (fresh) {
      builders.push_back(std::make_unique<Builder>(graph, network, model, by_pairs));
      members.emplace_back();
    }
    builders[at->second]->add(specs[i], i);
    members[at->second].push_back(i);
  }
  if (!plain.empty()) {
    const std::vector<SignalId> reached = compile_reach("clients", graph, wanted, model);
    auto next = reached.begin();
    for (const std::size_t i : plain) {
      const CompiledGroup& group = *only_group(specs[i]);
      const auto end = next + static_cast<std::ptrdiff_t>(group.members.size());
      services[i] = of_reached(specs[i], group, {next, end}, network, model);
      next = end;
    }
  }
  if (by_pairs) compile_network(graph, builders, model);
  CouldServe ways;
  for (std::size_t b = 0; b < builders.size(); ++b) {
    std::vector<CompiledService> compiled = builders[b]->finish(ways);
    for (std::size_t k = 0; k < members[b].size(); ++k) {
      services[members[b][k]] = std::move(compiled[k]);
    }
  }
  for (const CompiledService& service : services) {
    model.observe(service.available);
    if (service.keeps_up != kNone<SignalId>) model.observe(service.keeps_up);
  }
  add_ways(ways, model, could_serve);
  return services;
}

}  // namespace nines
