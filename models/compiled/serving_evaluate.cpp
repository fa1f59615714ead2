// Evaluating, the third layer: how fast what is served is, and what is told of it all.
#include <algorithm>
#include <array>
#include <cmath>
#include <limits>
#include <map>
#include <set>

#include <boost/graph/dijkstra_shortest_paths.hpp>
#include <boost/graph/filtered_graph.hpp>
#include <boost/property_map/function_property_map.hpp>

#include "engine/base/check.hpp"
#include "models/compiled/serving_calls.hpp"

namespace nines {

struct Serving::Work : Flows {
  using Flows::Flows;

  /// Returns the flows of all chains, less the requests that their dependencies fail.
  std::vector<Flow> flows_with_calls(const std::vector<Alive>& alive, const RoleCounts& roles,
                                     std::vector<double>& load,
                                     std::vector<double>& served_share) const {
    std::vector<Flow> all = flows(alive, roles, load, served_share);
    for (std::size_t c = 0; s.with_calls_ && c < all.size(); ++c) {
      if (all[c].served_per_s > 0)
        all[c].served_per_s *= Calls(*this, roles, served_share).success_of(s.chains[c], alive[c]);
    }
    return all;
  }

  /// Mean latency between those who are left in one step and in the next, one way. The same in
  /// both directions, so paths are sought from the smaller side.
  double hop_s(const Small<int>& from, const Small<int>& to) const {
    if (to.size() < from.size()) return hop_s(to, from);
    double sum = 0.0;
    int pairs = 0;
    for (const int source : from) {
      const std::vector<double> distance = distances_s(source);
      for (const int target : to) {
        const double d = distance[index_of(target)];
        if (d >= kFar) continue;
        sum += d;
        ++pairs;
      }
    }
    return pairs > 0 ? sum / pairs : 0.0;
  }

  static constexpr double kFar = std::numeric_limits<double>::max();

  /// By vertex the least latency from one, one way; kFar: it is not reached.
  std::vector<double> distances_s(int from) const {
    const LatencyGraph& latencies = *s.latencies_;
    const auto origin = index_of(from);
    // An end point passes nothing on.
    const auto open = [&](const LatencyGraph::edge_descriptor& e) {
      const std::size_t a = boost::source(e, latencies);
      return (a == origin || works(static_cast<int>(a))) &&
             on(pattern, s.edges[latencies[e]].usable);
    };
    const auto cost = [&](const LatencyGraph::edge_descriptor& e) {
      const std::size_t a = boost::source(e, latencies);
      return s.edges[latencies[e]].latency_s + (a == origin ? 0.0 : s.vertices[a].latency_s);
    };
    const std::function<bool(const LatencyGraph::edge_descriptor&)> predicate = open;
    const boost::filtered_graph graph(latencies, predicate);
    std::vector<double> distance(s.vertices.size());
    boost::dijkstra_shortest_paths(
        graph, origin,
        boost::weight_map(boost::make_function_property_map<LatencyGraph::edge_descriptor>(cost))
            .distance_map(boost::make_iterator_property_map(
                distance.begin(), boost::get(boost::vertex_index, latencies))));
    return distance;
  }

  /// How far, one way, the last of the members is whose answer is waited for: the mean over those
  /// who serve.
  double answers_s(const Small<int>& serving, const Group& row) const {
    double sum = 0.0;
    int count = 0;
    for (const int server : serving) {
      const std::vector<double> distance = distances_s(server);
      std::vector<std::pair<double, int>> others;  // how far, and as how many each counts
      int asked = 0;
      int own = 1;
      for (const Member& member : row.members) {
        if (member.vertex == server) own = std::max(own, member.answers);
        if (member.vertex < 0 || member.vertex == server || member.answers == 0) continue;
        asked += member.answers;
        const double d = distance[index_of(member.vertex)];
        if (up[index_of(member.vertex)] != 0 && d < kFar) others.emplace_back(d, member.answers);
      }
      const int needed = std::min(row.answers - own, asked);
      if (needed <= 0) continue;
      std::sort(others.begin(), others.end());
      int answered = 0;
      const auto last = std::find_if(others.begin(), others.end(), [&](const auto& other) {
        return (answered += other.second) >= needed;
      });
      if (last == others.end()) continue;
      sum += last->first;
      ++count;
    }
    return count > 0 ? sum / count : 0.0;
  }

  /// The share of requests that reach only former primaries of a group: what its newest primary is
  /// not reached by, each of those before it sending as much as the others.
  double share_to_former(const Chain& chain, const Alive& alive) const {
    Small<int> from;
    if (!chain.from_first) from.push_back(chain.client);
    std::size_t first = 0;
    double largest = 0.0;
    for (const Step& step : chain.steps) {
      Small<int> together;
      for (const int g : step.groups) {
        const auto end = first + static_cast<std::size_t>(group(g).leaves);
        const Small<int> to = vertices_of(alive, first, end);
        largest = std::max(largest, share_to_former(group(g), from, alive, first));
        together.insert(together.end(), to.begin(), to.end());
        first = end;
      }
      from = std::move(together);
    }
    return largest;
  }
  double share_to_former(const Group& row, const Small<int>& from, const Alive& alive,
                         std::size_t first) const {
    Small<int> former;
    Small<int> newest;
    for (std::size_t m = 0; m < row.members.size(); ++m) {
      const Member& member = row.members[m];
      if (member.vertex < 0 || member.former == kAlways) return 0.0;
      if (alive.leaf[first + m] == 0) continue;
      (on(pattern, member.former) ? former : newest).push_back(member.vertex);
    }
    if (former.empty()) return 0.0;
    if (newest.empty()) return 1.0;
    if (!s.networked) return 0.0;
    const auto reached = [&](const Reach& reach, const Small<int>& whom) {
      return std::any_of(whom.begin(), whom.end(), [&](int v) { return reaches(reach, v); });
    };
    double to_former = 0.0;
    double all = 0.0;
    for (const int sender : from) {
      const Reach reach = reach_of(Small<int>{sender});
      const bool to_newest = reached(reach, newest);
      if (!to_newest && !reached(reach, former)) continue;
      all += 1.0;
      to_former += to_newest ? 0.0 : 1.0;
    }
    return all > 0 ? to_former / all : 0.0;
  }

  /// The share of requests that are answered by a copy that lacks writes.
  double share_stale(const Chain& chain, const Alive& alive, const RoleCounts& roles,
                     double offered_per_s, const std::vector<double>& served_share) const {
    double largest = 0.0;
    double flow = offered_per_s;
    std::size_t first = 0;
    for (const Step& step : chain.steps) {
      const double into = flow;
      std::vector<double> stale(step.groups.size(), 0.0);
      std::vector<double> all(step.groups.size(), 0.0);
      flow = through(step, first, alive, roles, flow, served_share,
                     [&](std::size_t k, int v, double share) {
                       all[k] += share;
                       for (const Member& member : group(step.groups[k]).members) {
                         const bool lacks = member.lacks != kAlways && on(pattern, member.lacks);
                         if (member.vertex == v && lacks) stale[k] += share;
                       }
                     });
      double of_any = 0.0;
      double all_of_any = 0.0;
      for (std::size_t k = 0; k < step.groups.size(); ++k) {
        const Group& row = group(step.groups[k]);
        const double share = row.answers > 1 ? share_of_stale_sets(row, first, alive)
                             : all[k] > 0    ? stale[k] / all[k]
                                             : 0.0;
        if (into > 0 && step.kind != Step::Kind::any) largest = std::max(largest, share);
        of_any += share * all[k];
        all_of_any += all[k];
        first += static_cast<std::size_t>(row.leaves);
      }
      if (step.kind == Step::Kind::any && all_of_any > 0) {
        largest = std::max(largest, of_any / all_of_any);
      }
    }
    return largest;
  }

  /// Of all sets of members that may be asked together, those of whom each lacks something.
  double share_of_stale_sets(const Group& row, std::size_t first, const Alive& alive) const {
    int there = 0;
    int lacking = 0;
    for (std::size_t m = 0; m < row.members.size(); ++m) {
      if (alive.leaf[first + m] == 0) continue;
      ++there;
      const Bit lacks = row.members[m].lacks;
      lacking += lacks != kAlways && on(pattern, lacks) ? 1 : 0;
    }
    double share = 1.0;
    for (int i = 0; i < row.answers; ++i) {
      share *= std::max(0.0, static_cast<double>(lacking - i)) / std::max(1, there - i);
    }
    return share;
  }

  double latency_s(const Chain& chain, const Alive& alive) const {
    if (!s.with_latency_) return 0.0;
    double total = 0.0;
    Small<int> from{chain.client};
    std::size_t first = 0;
    for (const Step& step : chain.steps) {
      Small<int> together;
      for (const int g : step.groups) {
        const auto end = first + static_cast<std::size_t>(group(g).leaves);
        const Small<int> to = vertices_of(alive, first, end);
        if (step.kind == Step::Kind::all) total += hop_s(from, to);
        if (group(g).answers > 1) total += answers_s(to, group(g));
        together.insert(together.end(), to.begin(), to.end());
        first = end;
      }
      if (step.kind != Step::Kind::all) total += hop_s(from, together);
      from = std::move(together);
    }
    return 2.0 * total;
  }

  ResponseLaw response(const Chain& chain, const Alive& alive, const RoleCounts& roles,
                       double offered_per_s, const std::vector<double>& load,
                       const std::vector<double>& served_share) const {
    ResponseLaw law;
    double flow = offered_per_s;
    std::size_t first = 0;
    for (const Step& step : chain.steps) {
      // One stage for a step whose groups are alternatives, one for each group that all pass.
      const bool all = step.kind == Step::Kind::all;
      std::vector<std::map<std::vector<double>, double>> stages(all ? step.groups.size() : 1);
      const double into = flow;
      flow = through(step, first, alive, roles, flow, served_share,
                     [&](std::size_t k, int v, double share) {
                       std::vector<double> what;  // none: served in no time
                       if (vertex(v).capacity_per_s) {
                         what = {load[index_of(v)], capacity_of(v),
                                 static_cast<double>(vertex(v).concurrency)};
                       }
                       stages[all ? k : 0][what] += share / into;
                     });
      for (const auto& choices : stages) {
        Stage stage;
        double weights = 0.0;  // below 1 where some meet a member that does not serve
        for (const auto& [what, weight] : choices) weights += weight;
        for (const auto& [what, weight] : choices) {
          Stage::Choice choice{
              weights < 1.0 - kRounding ? weight / weights : weight, !what.empty(), {}};
          if (choice.queues) choice.queue = Queue(what[0], what[1], static_cast<int>(what[2]));
          stage.choices.push_back(choice);
        }
        law.stages.push_back(std::move(stage));
      }
      for (const int g : step.groups) first += static_cast<std::size_t>(group(g).leaves);
    }
    law.latency_s = latency_s(chain, alive);
    return law;
  }

  /// Whether requests that come to a step meet a queue that has outgrown its members, whatever they
  /// can do now.
  bool waits(const Step& step, std::size_t first, const Alive& alive) const {
    for (const int g : step.groups) {
      const Group& row = group(g);
      const auto end = first + static_cast<std::size_t>(row.leaves);
      const bool late = is_busy(pattern, row) || !on(pattern, row.in_time);
      for (; first < end; ++first) {
        if (late && alive.leaf[first] != 0 && vertex(alive.vertex[first]).capacity_per_s)
          return true;
      }
    }
    return false;
  }

  /// Whether requests of a chain pass a member that has as much to do as it can, or more: its queue
  /// grows without limit.
  bool overloaded(const Chain& chain, const Alive& alive, const RoleCounts& roles, double flow,
                  const std::vector<double>& load, const std::vector<double>& served_share) const {
    bool any = false;
    std::size_t first = 0;
    for (const Step& step : chain.steps) {
      if (!alive.stands || !(flow > 0) || any) return any;
      any = waits(step, first, alive);
      flow =
          through(step, first, alive, roles, flow, served_share, [&](std::size_t, int v, double) {
            any = any || (vertex(v).capacity_per_s &&
                          Queue::saturates(load[index_of(v)] / capacity_of(v)));
          });
      for (const int g : step.groups) first += static_cast<std::size_t>(group(g).leaves);
    }
    return any;
  }
  bool overloaded(const Service& service, const std::vector<Alive>& alive, const RoleCounts& roles,
                  const std::vector<Flow>& flows, const std::vector<double>& load,
                  const std::vector<double>& served_share) const {
    if (!service.tells_overload && !service.with_load) return false;  // nobody asks
    return std::any_of(service.chains.begin(), service.chains.end(), [&](int chain) {
      const std::size_t c = index_of(chain);
      return overloaded(s.chains[c], alive[c], roles, flows[c].offered_per_s, load, served_share);
    });
  }

  GroupUse use_of(const Group& row, const std::vector<double>& load) const {
    GroupUse use;
    for (const Member& member : row.members) {
      if (member.vertex < 0 || up[index_of(member.vertex)] == 0) continue;
      const double asked = load[index_of(member.vertex)] / capacity_of(member.vertex);
      use.asked += asked;
      use.used += is_busy(pattern, row) ? 1.0 : std::min(1.0, asked);
      use.members += 1.0;
    }
    return use;
  }

  /// Whether enough of a service's chains stand. `all`: the flows of its reads apart, the second.
  bool available(const Service& service, const std::vector<Alive>& alive,
                 const std::vector<Flow>& flows, std::array<Flow, 2>& all) const {
    bool available = true;
    const auto enough = [&](const Flow& flow) {
      return flow.served_per_s > 0 &&
             flow.served_per_s >= service.serves_at_least * flow.offered_per_s * (1.0 - kRounding);
    };
    for (std::size_t i = 0; i < service.chains.size(); ++i) {
      const auto c = index_of(service.chains[i]);
      const Flow& flow = flows[c];
      if (s.chains[c].from_first) available = available && alive[c].stands;
      if (service.with_load && !(flow.offered_per_s > 0)) continue;
      const bool may_fail = service.with_load && service.any_may_fail;
      const bool all_keys = alive[c].stands && alive[c].keys == 1.0;
      available = available && (may_fail || (all_keys && (!service.with_load || enough(flow))));
      Flow& of_its_kind = all[service.is_read[i]];
      of_its_kind.offered_per_s += flow.offered_per_s;
      of_its_kind.served_per_s += flow.served_per_s;
    }
    for (const Flow& flow : all) {
      if (flow.offered_per_s > 0) available = available && enough(flow);
    }
    return available;
  }
};

void Serving::evaluate(const std::uint64_t* pattern, std::uint8_t* outputs, double* numbers,
                       ResponseBook& book) const {
  const bool any_roles = std::any_of(services.begin(), services.end(),
                                     [](const Service& service) { return service.with_roles; });
  const bool any_load = std::any_of(services.begin(), services.end(),
                                    [](const Service& service) { return service.with_load; });
  for (const bool with_roles : {true, false}) {
    if (!with_roles && !any_roles) break;
    Work work(*this, pattern, with_roles);
    const Work::RoleCounts roles(groups.size(), with_roles ? 1 : 0);
    std::vector<Work::Alive> alive;
    for (const Chain& chain : chains) alive.push_back(work.follow(chain, roles));
    if (any_load) work.note_arrivals(alive);
    std::vector<double> load;
    std::vector<double> served_share;
    const std::vector<Work::Flow> flows =
        any_load ? work.flows_with_calls(alive, roles, load, served_share)
                 : std::vector<Work::Flow>(chains.size());
    std::vector<std::optional<ResponseLaw>> laws(chains.size());
    std::size_t output = 0;
    double* number = numbers;
    for (const Service& service : services) {
      const bool has_all = all_on(pattern, service.conditions) &&
                           work.has(chains[index_of(service.chains.front())].client, service.needs);
      std::array<Work::Flow, 2> all;
      const bool available = work.available(service, alive, flows, all) && has_all;
      const double offered = all[0].offered_per_s + all[1].offered_per_s;
      const double served = all[0].served_per_s + all[1].served_per_s;
      const auto tell = [&](bool value) {  // as it is, and as it could be if roles followed
        if (with_roles || service.with_roles) outputs[output + (with_roles ? 0 : 1)] = value;
        output += service.with_roles ? 2 : 1;
      };
      tell(available);
      const bool overloaded = work.overloaded(service, alive, roles, flows, load, served_share);
      if (service.tells_overload) tell(available && !overloaded);
      if (!service.with_load || !with_roles) continue;
      ServiceNumbers out;
      out.offered_per_s = offered * service.share;
      out.served_per_s = has_all ? served * service.share : 0.0;
      out.available = available ? 1.0 : 0.0;
      const std::size_t c = index_of(service.chains[0]);
      if (out.served_per_s > 0) {
        out.to_former_per_s = out.served_per_s * work.share_to_former(chains[c], alive[c]);
      }
      for (const int chain : service.chains) {
        const auto i = index_of(chain);
        if (!service.may_be_stale || !has_all || !(flows[i].served_per_s > 0)) continue;
        out.stale_per_s +=
            service.share * flows[i].served_per_s *
            work.share_stale(chains[i], alive[i], roles, flows[i].offered_per_s, served_share);
      }
      if (has_all && overloaded) {
        out.response_s = std::numeric_limits<double>::infinity();
      } else if (out.served_per_s > 0 && service.chains.size() == 1 && !chains[c].from_first) {
        std::optional<ResponseLaw>& law = laws[c];  // several services may share a chain
        if (!law) law = work.response(chains[c], alive[c], roles, offered, load, served_share);
        out.response_s = law->mean_s();
        if (service.keeps_laws && !law->saturated()) out.response_law = book.number_of(*law);
      }
      out.write(number);
      number += ServiceNumbers::kCount;
    }
    for (std::size_t g = 0; with_roles && g < uses.size(); ++g) {
      const GroupUse use = work.use_of(groups[index_of(uses[g])], load);
      *number++ = use.used;
      *number++ = use.asked;
      *number++ = use.members;
    }
  }
}

std::vector<double> Serving::utilisation(const std::uint64_t* pattern,
                                         const std::vector<double>* loads) const {
  Work work(*this, pattern, true);
  work.loads = loads;
  const Work::RoleCounts roles(groups.size(), 1);
  std::vector<Work::Alive> alive;
  for (const Chain& chain : chains) alive.push_back(work.follow(chain, roles));
  work.note_arrivals(alive);
  std::vector<double> load;
  std::vector<double> served_share;
  work.flows(alive, roles, load, served_share);
  const std::vector<std::uint8_t> busy = work.busy_members();
  for (std::size_t v = 0; v < vertices.size(); ++v) {
    if (busy[v] != 0 && load[v] > 0) load[v] = 1e300;  // there is a queue besides
    const double capacity = work.capacity_of(static_cast<int>(v));
    load[v] = !vertices[v].capacity_per_s ? -1.0 : load[v] < capacity ? load[v] / capacity : 1.0;
  }
  return load;
}

void Serving::reach_pairs(const std::uint64_t* pattern,
                          const std::vector<std::pair<int, int>>& pairs,
                          std::uint8_t* outputs) const {
  const Work work(*this, pattern, true);
  // The sets of working forwarders that a vertex has a link into, or is in.
  const auto each_label = [&](int v, auto take) {
    if (work.works(v) && take(work.label[index_of(v)])) return true;
    for (const auto& [edge, other] : neighbours_[index_of(v)]) {
      if (work.works(other) && on(pattern, edges[index_of(edge)].usable) &&
          take(work.label[index_of(other)])) {
        return true;
      }
    }
    return false;
  };
  for (const auto& [a, b] : pairs) {
    bool reached = false;
    for (const auto& [edge, other] : neighbours_[index_of(a)]) {
      reached = reached || (other == b && on(pattern, edges[index_of(edge)].usable));
    }
    const int other_end = b;
    reached = reached || each_label(a, [&](int label) {
                return each_label(other_end, [&](int other) { return other == label; });
              });
    *outputs++ = reached ? 1 : 0;
  }
}

void Serving::answer(const std::uint64_t* pattern, const std::vector<Question>& questions,
                     std::uint8_t* outputs) const {
  Work work(*this, pattern, true);
  for (const Question& question : questions) {
    const Chain& chain = chains[index_of(question.chain)];
    // Roles count up to this group; those behind it may still follow.
    Work::RoleCounts roles(groups.size(), 1);
    std::size_t first = 0;
    std::size_t leaf = 0;
    bool found = false;
    for (const Step& step : chain.steps) {
      for (const int g : step.groups) {
        if (!found && find_group(g, question.group, leaf)) {
          found = true;
          first = leaf;
        }
      }
      if (!found) continue;
      for (const int g : step.groups) work.leave_open(g, roles);
    }
    work.each_asked.assign(groups.size(), 0);
    for (const Step& step : chain.steps) {
      for (const int g : step.groups) work.ask_each(g, question.group);
    }
    const Work::Alive alive = work.follow(chain, roles);
    for (const Member& member : groups[index_of(question.group)].members) {
      const std::size_t size =
          member.vertex >= 0 ? 1 : static_cast<std::size_t>(groups[index_of(member.group)].leaves);
      *outputs++ = Work::stands_at(alive, first, size) ? 1 : 0;
      first += size;
    }
  }
}

void Serving::set_beside(int group, double beside_s) {
  Group& row = groups[index_of(group)];
  row.beside_s = std::max(row.beside_s, beside_s);
  for (const Member& member : row.members) {
    if (member.group >= 0) set_beside(member.group, beside_s);
  }
}

/// How long a request keeps its connection to a member beside the time that the member works on it,
/// while all is up: on its way there and back, and in the steps behind.
void Serving::find_times_beside() {
  if (std::none_of(groups.begin(), groups.end(), [](const Group& g) { return g.by_connections; })) {
    return;
  }
  const std::vector<std::uint64_t> all_on(inputs_.size() / 64 + 1, ~std::uint64_t{0});
  const Work work(*this, all_on.data(), false);
  for (const Chain& chain : chains) {
    std::vector<Small<int>> leaves(1, Small<int>{chain.client});
    for (const Step& step : chain.steps) {
      std::vector<int> here;
      for (const int g : step.groups) add_leaves_of(g, here);
      leaves.emplace_back(here.begin(), here.end());
    }
    double behind_s = 0.0;
    for (std::size_t k = chain.steps.size(); k > 0; --k) {
      const double way_s =
          with_latency_ && !by_pairs ? 2.0 * work.hop_s(leaves[k - 1], leaves[k]) : 0.0;
      for (const int g : chain.steps[k - 1].groups) set_beside(g, way_s + behind_s);
      double own_s = 0.0;
      for (const int v : leaves[k]) {
        const Vertex& member = vertices[index_of(v)];
        own_s += member.capacity_per_s ? member.concurrency / *member.capacity_per_s : 0.0;
      }
      behind_s += way_s + own_s / static_cast<double>(leaves[k].size());
    }
  }
}

/// Where the leaves of a group begin within another; steps over them if it is not in there.
bool Serving::find_group(int in, int wanted, std::size_t& leaf) const {
  if (in == wanted) return true;
  for (const Member& member : groups[index_of(in)].members) {
    if (member.vertex >= 0) {
      ++leaf;
    } else if (find_group(member.group, wanted, leaf)) {
      return true;
    }
  }
  return false;
}

}  // namespace nines
