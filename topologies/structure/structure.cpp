#include "topologies/structure/structure.hpp"

#include <algorithm>
#include <cmath>
#include <limits>
#include <map>
#include <set>
#include <stdexcept>

#include <fmt/format.h>

#include "engine/base/interrupted.hpp"
#include "engine/solve/combine.hpp"
#include "engine/solve/transient.hpp"
#include "models/catalogue/catalogue.hpp"
#include "models/mechanisms/failing.hpp"
#include "topologies/structure/alike.hpp"
#include "topologies/structure/diagram.hpp"
#include "topologies/structure/success.hpp"
#include "topologies/structure/voters.hpp"

namespace nines {
namespace {

/// Whether a mode comes by itself.
bool comes(const Entry& entry) { return std::isfinite(life_of(entry.settings)->mean()); }

/// In the long run: competing modes whose clocks stand still while it is down, so only means
/// matter; `faster` divides every time to repair.
StructureElement in_the_long_run(const Settings& settings, double faster) {
  double failures_per_s = 0.0;  // while up
  double down_per_up = 0.0;
  const double restart_s = settings.has("restart") ? settings.law("restart")->mean() : 0.0;
  for (const Entry& entry : settings.table("failures")) {
    const Settings& mode = entry.settings;
    if (!takes_down(mode)) continue;
    const double rate = 1.0 / life_of(mode)->mean();
    if (rate == 0.0) continue;
    failures_per_s += rate;
    down_per_up += rate * (repair_of(mode)->mean() / faster + restart_s);
  }
  StructureElement element;
  element.down = std::isinf(down_per_up) ? 1.0 : down_per_up / (1.0 + down_per_up);
  element.fails_per_s = failures_per_s / (1.0 + down_per_up);
  return element;
}

/// The probability to be down at a time, new at the start: a chain of its own.
double down_at(const TopologyComponent& component, double t_s, double faster) {
  const Settings& settings = *component.settings;
  const auto rate_of = [&](const LawPtr& law) {
    const std::optional<double> rate = law->memoryless_rate();
    if (!rate) {
      throw std::invalid_argument(fmt::format("--at: '{}' has the law {}, which is not exponential",
                                              component.name, law->text()));
    }
    return *rate;
  };
  struct Mode {
    double fails, repairs;
  };
  std::vector<Mode> modes;
  for (const Entry& entry : settings.table("failures")) {
    if (!takes_down(entry.settings)) continue;
    modes.push_back(
        {rate_of(life_of(entry.settings)), rate_of(repair_of(entry.settings)) * faster});
  }
  // States: up, each mode, restart.
  const bool restarts = settings.has("restart") && settings.law("restart")->mean() > 0;
  MarkovChain chain;
  chain.initial = {{0, 1.0}};
  for (std::size_t m = 0; m < modes.size(); ++m) {
    if (modes[m].fails > 0) chain.out.add(static_cast<StateId>(m + 1), modes[m].fails);
  }
  chain.out.end_row();
  const auto restart = static_cast<StateId>(modes.size() + 1);
  for (const Mode& mode : modes) {
    if (mode.repairs > 0) chain.out.add(restarts ? restart : 0, mode.repairs);
    chain.out.end_row();
  }
  if (restarts) {
    chain.out.add(0, rate_of(settings.law("restart")));
    chain.out.end_row();
  }
  const Transient then = transient(chain, t_s);
  double down = 0.0;
  for (std::size_t i = 1; i < then.probability.size(); ++i) down += then.probability[i];
  return down;
}

/// What makes probabilities of independent components wrong: dependence, and what takes time.
class Assumptions {
 public:
  Assumptions(const Topology& topology, const Success& success)
      : topology_(topology), success_(success) {}

  /// Why there are no probabilities.
  std::vector<std::string> broken(const std::set<std::size_t>& components) {
    for (const std::size_t c : components) look_at_component(c);
    for (const TopologyPath& path : success_.service().paths) {
      for (const TopologyStep& step : path.steps) {
        for (const std::size_t g : step.groups) look_at_group(g);
      }
    }
    look_at_clauses(success_.service().needs);
    look_at_load();
    look_at_roles();
    look_at_clocks(components);
    if (!topology_.faults.empty()) say("faults are scripted");
    for (const TopologyWork& experiment : topology_.experiments) {
      if (!experiment.group)
        say_other_cause(fmt::format("'{}': experiments", experiment.subject()));
    }
    for (const TopologyWork& work : topology_.work) {
      say(fmt::format("'{}' takes members of '{}' away", work.name, work.subject()));
      if (work.settings.has("bad")) say_other_cause(fmt::format("a bad '{}'", work.name));
    }
    return {broken_.begin(), broken_.end()};
  }

  /// What even the sets do not know, after `broken`.
  const std::set<std::string>& not_seen() const { return not_seen_; }
  bool has_other_causes() const { return has_other_causes_; }

 private:
  void say(std::string what) { broken_.insert(std::move(what)); }
  void say_not_seen(const std::string& what) {
    not_seen_.insert(what);
    say(what);
  }

  void say_other_cause(const std::string& what) {
    has_other_causes_ = true;
    say_not_seen(what);
  }

  void look_at_load() {
    const TopologyService& service = success_.service();
    if (service.has_workload() && service.settings.number("serves_at_least") > 0) {
      say_not_seen("'serves_at_least' asks how much is served");
    }
  }

  /// Those that fail and return at fixed times keep their distance for ever.
  void look_at_clocks(const std::set<std::size_t>& components) {
    std::string first;
    for (const std::size_t c : components) {
      const TopologyComponent& component = topology_.components[c];
      bool by_clock = true;
      bool any = false;
      for (const Entry& mode : component.failures()) {
        if (!takes_down(mode.settings) || !comes(mode)) continue;
        any = true;
        by_clock = by_clock && life_of(mode.settings)->cv() == 0.0 &&
                   repair_of(mode.settings)->cv() == 0.0;
      }
      if (!any || !by_clock) continue;
      if (!first.empty()) {
        say(fmt::format("'{}' and '{}' go by fixed times, so how they meet hangs on their ages",
                        first, component.name));
        return;
      }
      first = component.name;
    }
  }

  /// In a network an active member keeps its place while any path can use it: those that it cannot
  /// serve do without.
  void look_at_roles() {
    if (!success_.wiring().networked) return;
    std::map<std::size_t, int> ways;
    for (const TopologyPath& path : success_.service().paths) {
      for (const TopologyStep& step : path.steps) {
        for (const std::size_t g : step.groups) {
          ways[g] += step.kind == TopologyStep::Kind::any && step.groups.size() > 1 ? 2 : 1;
        }
      }
    }
    for (const auto& [g, count] : ways) {
      const TopologyGroup& group = topology_.groups[g];
      if (count < 2 || !group.policy->has_roles) continue;
      say_not_seen(fmt::format(
          "'{}': its active member keeps its place while any of several paths can use it",
          group.name));
    }
  }

  std::size_t jobs_of(const std::string& crew) const {
    std::size_t jobs = 0;
    for (const TopologyComponent& component : topology_.components) {
      for (const Entry& entry : component.failures()) {
        if (!entry.settings.has("repair")) continue;
        jobs += entry.settings.record("repair").name("crew").name == crew ? 1 : 0;
      }
    }
    return jobs;
  }

  void look_at_component(std::size_t c) {
    const TopologyComponent& component = topology_.components[c];
    if (!component.repair_starts.empty()) {
      say(fmt::format("repairs of '{}' wait for others", component.name));
    }
    for (const Entry& entry : component.failures()) {
      if (entry.settings.has("replaced")) {
        say_other_cause(fmt::format("'{}' is down while a part is replaced", component.name));
      }
      if (!entry.settings.crew("time_to_repair").empty()) say("repairs wait for people");
      if (!entry.settings.has("repair")) continue;
      const std::string& crew = entry.settings.record("repair").name("crew").name;
      for (const TopologyCrew& of : topology_.crews) {
        if (of.name != crew) continue;
        if (of.is_called) say("repairs wait for people");
        if (of.settings.has("spares"))
          say(fmt::format("repairs wait for spare parts of '{}'", crew));
        if (of.settings.number("size") < static_cast<double>(jobs_of(crew))) {
          say(fmt::format("repairs wait for the crew '{}'", crew));
        }
      }
    }
    look_at_clauses(component.needs);
    if (!component.hosts.empty()) say(fmt::format("'{}' takes time to move", component.name));
    for (const std::size_t host : component.hosts) {
      if (!topology_.components[host].settings->has("room")) continue;
      say_not_seen("hosts may have no room for all that runs on them");
    }
    if (!component.settings->has("restart")) return;
    for (const std::size_t other : success_.support_of_works(c)) {
      if (other != c && !topology_.components[other].failures().empty()) {
        say(fmt::format("'{}' takes time to restart after a failure of its domain",
                        component.name));
        return;
      }
    }
  }

  void look_at_group(std::size_t g) {
    const TopologyGroup& group = topology_.groups[g];
    if (group.settings.has("mistakes")) {
      say_other_cause(fmt::format("'{}': people make mistakes", group.name));
    }
    for (const TopologyWork& experiment : topology_.experiments) {
      if (experiment.group == g) say_other_cause(fmt::format("'{}': experiments", group.name));
    }
    if (group.policy->beside) return;  // what it lacks goes on to the next
    for (const std::string& what : group.structure.takes_time) {
      say(fmt::format("'{}': {}", group.name, what));
    }
    for (const std::string& what : group.structure.not_seen) {
      say_not_seen(fmt::format("'{}': {}", group.name, what));
    }
    for (const std::string& what : group.structure.other_causes) {
      say_other_cause(fmt::format("'{}': {}", group.name, what));
    }
    for (const Ref ref : group.members) {
      if (ref.group) look_at_group(ref.index);
    }
    look_at_clauses(group.needs);
  }

  void look_at_clauses(const std::vector<Clause>& clauses) {
    for (const Clause& clause : clauses) {
      for (const Ref ref : clause) {
        if (ref.group) look_at_group(ref.index);
      }
    }
  }

  const Topology& topology_;
  const Success& success_;
  std::set<std::string> broken_;
  std::set<std::string> not_seen_;
  bool has_other_causes_ = false;
};

/// Whatever may matter to a service.
std::set<std::size_t> components_of(const Success& success) {
  std::set<std::size_t> components;
  const auto add = [&](const std::vector<std::size_t>& support) {
    components.insert(support.begin(), support.end());
  };
  add(success.support_of_client());
  for (const std::size_t end : success.ends()) add(success.support_of_usable(end));
  for (const std::size_t c : success.carriers()) {
    add(success.forwards(c) ? success.support_of_works(c) : success.support_of_usable(c));
  }
  return components;
}

/// Lost data takes time, however fast its disk is exchanged; and who fails when it is to take over
/// need not fail by itself.
bool may_fail(const TopologyComponent& component, bool on_demand) {
  const bool restarts =
      component.settings->has("restart") && component.settings->law("restart")->mean() > 0;
  return std::ranges::any_of(component.failures(), [&](const Entry& entry) {
    return takes_down(entry.settings) && (on_demand || comes(entry)) &&
           (restarts || repair_of(entry.settings)->mean() > 0 ||
            entry.settings.truth("destroys_data"));
  });
}

/// The strikes of a domain, each with the members that have the mode which it brings.
void add_strikes(const Topology& topology, std::size_t domain,
                 const std::map<std::size_t, std::vector<std::size_t>>& members,
                 std::vector<StructureElement>& elements) {
  const auto own = members.find(domain);
  if (own == members.end()) return;
  for (const Entry& entry : topology.components[domain].failures()) {
    if (!entry.settings.has("strike") || !comes(entry)) continue;
    const std::string& brings = entry.settings.record("strike").text("mode");
    StructureElement element;
    element.component = domain;
    element.name = topology.components[domain].name + "/" + entry.name.name;
    for (const std::size_t member : own->second) {
      for (const Entry& mode : topology.components[member].failures()) {
        if (mode.name.name == brings && takes_down(mode.settings)) element.struck.push_back(member);
      }
    }
    if (!element.struck.empty()) elements.push_back(std::move(element));
  }
}

/// Whether the service stands, by elements.
class Stands {
 public:
  Stands(const Topology& topology, const Success& success,
         const std::vector<StructureElement>& elements)
      : success_(success),
        voters_(success),
        up_(topology.components.size(), 1),
        elements_(elements),
        takes_majority_(elements.size(), Answer::unknown) {}

  const Ups& ups(const std::vector<std::uint8_t>& up) {
    // Of many thousand components a service needs some twenty.
    for (const std::size_t c : down_) up_[c] = 1;
    down_.clear();
    for (std::size_t i = 0; i < elements_.size(); ++i) {
      if (up[i] != 0) continue;
      const StructureElement& element = elements_[i];
      if (element.struck.empty()) down_.push_back(element.component);
      down_.insert(down_.end(), element.struck.begin(), element.struck.end());
    }
    for (const std::size_t c : down_) up_[c] = 0;
    return up_;
  }
  bool operator()(const std::vector<std::uint8_t>& up) {
    if (!success_.stands(ups(up))) return false;
    for (std::size_t i = 0; !voters_.empty() && i < elements_.size(); ++i) {
      if (up[i] == 0 && takes_majority(i)) return false;
    }
    return true;
  }
  std::string why_not(const std::vector<std::uint8_t>& up) {
    const std::string why = success_.why_not(ups(up));
    return why.empty() ? voters_.why_lost(Ups(up_.size(), 1), up_) : why;
  }

 private:
  enum class Answer : unsigned char { unknown, no, yes };
  /// One element fails at one moment; between several the roles have moved.
  bool takes_majority(std::size_t element) {
    Answer& known = takes_majority_[element];
    if (known == Answer::unknown) {
      Ups after(up_.size(), 1);
      const StructureElement& of = elements_[element];
      if (of.struck.empty()) after[of.component] = 0;
      for (const std::size_t c : of.struck) after[c] = 0;
      known = voters_.why_lost(Ups(up_.size(), 1), after).empty() ? Answer::no : Answer::yes;
    }
    return known == Answer::yes;
  }

  const Success& success_;
  const Voters voters_;
  Ups up_;
  std::vector<std::size_t> down_;
  const std::vector<StructureElement>& elements_;
  std::vector<Answer> takes_majority_;
};

double nines_gained(double before, double after) {
  if (!(after > 0)) return std::numeric_limits<double>::infinity();
  return std::log10(before / after);
}

double probability_of_cuts_with(std::size_t element, const std::vector<ElementSet>& cuts,
                                const std::vector<double>& down) {
  std::vector<ElementSet> with;
  for (const ElementSet& cut : cuts) {
    if (std::ranges::binary_search(cut, static_cast<std::uint32_t>(element))) with.push_back(cut);
  }
  return with.empty() ? 0.0 : probability_of_any(with, down);
}

void find_probabilities(Structure& structure, const Success& success,
                        const StructureQuestion& question) {
  const std::size_t n = structure.with_laws;
  std::vector<std::size_t> components;
  std::vector<double> q;
  std::vector<double> down(success.topology().components.size(), 0.0);
  for (std::size_t i = 0; i < n; ++i) {
    const StructureElement& element = structure.elements[i];
    components.push_back(element.component);
    q.push_back(element.down);
    down[element.component] = element.down;
  }
  double log_none = 0.0;
  for (const ElementSet& cut : structure.cuts.sets) {
    double p = 1.0;
    for (const std::uint32_t e : cut) p *= q[e];
    structure.cut_probability.push_back(p);
    structure.sum_of_cuts += p;
    log_none += std::log1p(-p);
  }
  structure.cut_upper_bound = std::abs(std::expm1(log_none));
  const auto likeliest = std::ranges::max_element(structure.cut_probability);
  DiagramLimits limits;
  limits.nodes = question.most_nodes;
  limits.interrupted = question.interrupted;
  if (likeliest != structure.cut_probability.end()) limits.down_at_least = *likeliest;
  const DiagramAnswer answer = diagram(success, components, down, limits, [&](double share) {
    if (question.progress) question.progress("decision diagram", share);
  });
  structure.unavailability_low = answer.down_low;
  structure.unavailability_high = answer.down_high;
  if (!answer.exact()) return;
  const double u = answer.down_low;
  if (u == 0.0) {  // it is never down: nothing is important
    if (!question.at_s) structure.outages_per_s = 0.0;
    return;
  }
  double outages_per_s = 0.0;
  for (std::size_t i = 0; i < n; ++i) {
    outages_per_s += answer.birnbaum[i] * structure.elements[i].fails_per_s;
  }
  if (!question.at_s) structure.outages_per_s = outages_per_s;
  for (std::size_t i = 0; i < n; ++i) {
    const StructureElement& element = structure.elements[i];
    const double if_up = answer.down_if_up[i];
    const double birnbaum = answer.birnbaum[i];
    stop_if(question.interrupted);
    Importance& importance = structure.importance.emplace_back();
    importance.birnbaum = birnbaum;
    importance.criticality = q[i] * birnbaum / u;
    importance.diagnostic = q[i] * answer.down_if_down[i] / u;
    importance.risk_achievement = answer.down_if_down[i] / u;
    importance.risk_reduction = if_up > 0 ? u / if_up : std::numeric_limits<double>::infinity();
    if (!question.at_s && outages_per_s > 0) {
      importance.barlow_proschan = birnbaum * element.fails_per_s / outages_per_s;
    }
    if (structure.cuts.complete) {
      importance.fussell_vesely = probability_of_cuts_with(i, structure.cuts.sets, q) / u;
    }
    importance.nines_gained_if_doubled = nines_gained(u, if_up + q[i] * q[i] * birnbaum);
    importance.nines_gained_if_repaired_twice_as_fast =
        nines_gained(u, if_up + element.down_if_repaired_twice_as_fast * birnbaum);
  }
}

/// Machines that the service needs, though nobody wrote how they fail.
void add_points_without_laws(const Topology& topology, const Success& success,
                             const std::set<std::size_t>& all, Structure& structure) {
  ElementOf without_law;
  for (const std::size_t c : all) {
    if (has_no_law(topology.components[c])) without_law.emplace(c, static_cast<std::uint32_t>(c));
  }
  std::map<std::size_t, std::size_t> like;  // of several that are alike one is looked at
  for (const AlikeBlocks& blocks : alike_blocks(success, without_law)) {
    for (const ElementSet& block : blocks) like.emplace(block.front(), blocks.front().front());
  }
  std::map<std::size_t, std::string> why;  // empty: it stands without it
  const Voters voters(success);
  const Ups all_up(topology.components.size(), 1);
  Ups up = all_up;
  for (const auto& [c, number] : without_law) {
    const auto same = like.find(c);
    const auto [known, fresh] = why.emplace(same == like.end() ? c : same->second, "");
    if (fresh) {
      up[c] = 0;
      known->second = success.stands(up) ? voters.why_lost(all_up, up) : success.why_not(up);
      up[c] = 1;
    }
    if (known->second.empty()) continue;
    structure.single_points.push_back(
        {static_cast<std::uint32_t>(structure.elements.size()), known->second});
    StructureElement& element = structure.elements.emplace_back();
    element.component = c;
    element.name = topology.components[c].name;
  }
}

/// Makes an element a cut set by itself, in place of all larger sets that contain it.
void make_cut_of_one(std::uint32_t element, Structure& structure) {
  std::vector<ElementSet>& cuts = structure.cuts.sets;
  std::erase_if(cuts, [&](const ElementSet& cut) { return std::ranges::count(cut, element) > 0; });
  cuts.insert(cuts.begin(), ElementSet{element});
  if (!structure.paths) return;
  for (ElementSet& path : structure.paths->sets) {
    const auto at = std::ranges::lower_bound(path, element);
    if (at == path.end() || *at != element) path.insert(at, element);
  }
}

/// Replaces the single points that follow from the connections by those of a simulation.
void adopt_single_points(const std::vector<ProvenPoint>& proven, Structure& structure) {
  std::map<std::string, const ProvenPoint*> left;
  for (const ProvenPoint& point : proven) left[point.name] = &point;
  std::erase_if(structure.single_points, [&](const SinglePoint& point) {
    const std::string& name = structure.elements[point.element].name;
    if (left.erase(name) > 0) return false;
    structure.not_seen.push_back(fmt::format("'{}' in another state: {}", name, point.why));
    structure.has_other_causes = true;
    return true;
  });
  for (const auto& [name, point] : left) {
    const auto known = std::ranges::find(structure.elements, name, &StructureElement::name);
    const auto element = static_cast<std::uint32_t>(known - structure.elements.begin());
    if (known == structure.elements.end())
      structure.elements.push_back({point->component, name, {}});
    structure.single_points.push_back({element, point->why});
    if (element >= structure.with_laws) continue;
    make_cut_of_one(element, structure);
    if (structure.no_probability.empty())
      structure.no_probability.push_back(fmt::format("nothing takes over from '{}'", name));
  }
}

/// What may fail, with how often it does.
void find_elements(const Success& success, const std::set<std::size_t>& all,
                   const StructureQuestion& question, Structure& structure) {
  const Topology& topology = success.topology();
  for (const std::size_t c : all) {
    const TopologyComponent& component = topology.components[c];
    if (component.is(Part::domain))
      add_strikes(topology, c, success.wiring().members_of, structure.elements);
    if (!may_fail(component, success.wiring().fail_on_demand.count(c) > 0)) continue;
    StructureElement element = in_the_long_run(*component.settings, 1.0);
    element.component = c;
    element.name = component.name;
    element.down_if_repaired_twice_as_fast = in_the_long_run(*component.settings, 2.0).down;
    structure.elements.push_back(element);
  }
  structure.with_laws = structure.elements.size();
  for (const StructureElement& element : structure.elements) {
    if (element.struck.empty()) continue;
    structure.no_probability.push_back(
        fmt::format("'{}' strikes several at once, and each is repaired by itself", element.name));
  }
  if (!question.at_s || !structure.no_probability.empty()) return;
  for (StructureElement& element : structure.elements) {
    const TopologyComponent& component = topology.components[element.component];
    element.down = down_at(component, *question.at_s, 1.0);
    element.down_if_repaired_twice_as_fast = down_at(component, *question.at_s, 2.0);
  }
}

void find_sets(const Success& success, const StructureQuestion& question, Structure& structure) {
  Stands stands(success.topology(), success, structure.elements);
  const StandsFn function = [&](const std::vector<std::uint8_t>& up) {
    stop_if(question.interrupted);
    return stands(up);
  };
  const std::size_t n = structure.elements.size();
  if (question.progress) question.progress("minimal cut sets", std::nullopt);
  ElementOf element_of;
  for (std::size_t i = 0; i < n; ++i) {
    const StructureElement& element = structure.elements[i];
    if (element.struck.empty()) element_of[element.component] = static_cast<std::uint32_t>(i);
  }
  const std::vector<AlikeBlocks> alike = alike_blocks(success, element_of);
  structure.cuts =
      minimal_cuts(n, function, std::min(question.order, n), question.most_sets, alike);
  structure.stopped = structure.cuts.stopped;
  for (const ElementSet& cut : structure.cuts.sets) {
    if (cut.size() != 1) break;
    std::vector<std::uint8_t> up(n, 1);
    up[cut.front()] = 0;
    structure.single_points.push_back({cut.front(), stands.why_not(up)});
  }
  if (!question.paths || structure.stopped) return;
  if (question.progress) question.progress("minimal path sets", std::nullopt);
  structure.paths = minimal_paths(n, function, n, question.most_sets, alike);
  structure.stopped = structure.paths->stopped;
}

}  // namespace

bool has_no_law(const TopologyComponent& component) {
  const bool machine =
      component.is(Part::end_point) || component.is(Part::storage) || component.is(Part::forwarder);
  return machine && !component.settings->has("failures");
}

std::vector<StructureElement> parts_that_may_fail(const Topology& topology) {
  const std::map<std::size_t, std::vector<std::size_t>> members = topology.members_by_domain();
  std::vector<StructureElement> parts;
  for (std::size_t c = 0; c < topology.components.size(); ++c) {
    const TopologyComponent& component = topology.components[c];
    if (component.is(Part::domain)) add_strikes(topology, c, members, parts);
    const bool degrades = std::ranges::any_of(component.failures(), [](const Entry& mode) {
      return mode.settings.has("degraded") && comes(mode);
    });
    if (may_fail(component, false) || degrades || has_no_law(component))
      parts.push_back({c, component.name, {}});
  }
  return parts;
}

Structure structure_of(const Topology& topology, std::size_t service,
                       const StructureQuestion& question) {
  const Success success(topology, service, question.wiring);
  Structure structure;
  structure.service = topology.services[service].name;
  const std::set<std::size_t> all = components_of(success);
  Assumptions assumptions(topology, success);
  structure.no_probability = assumptions.broken(all);
  structure.not_seen.assign(assumptions.not_seen().begin(), assumptions.not_seen().end());
  structure.has_other_causes = assumptions.has_other_causes();
  find_elements(success, all, question, structure);
  find_sets(success, question, structure);
  try {
    if (structure.stopped) throw Interrupted();
    add_points_without_laws(topology, success, all, structure);
    if (question.single_points) adopt_single_points(*question.single_points, structure);
    structure.during_work = during_work(success, all);
    if (!structure.no_probability.empty() || !question.probabilities) return structure;
    find_probabilities(structure, success, question);
  } catch (const TooManyCombinations& error) {
    structure.no_probability.emplace_back(error.what());
  } catch (const Interrupted&) {
    structure.stopped = true;
    structure.importance.clear();
    structure.no_probability.emplace_back("the search was stopped");
  }
  return structure;
}

}  // namespace nines
