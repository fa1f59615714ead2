#include "topologies/compiling/parts.hpp"

#include <algorithm>
#include <bit>
#include <map>
#include <set>

#include "engine/base/hash.hpp"
#include "engine/base/lists.hpp"
#include "topologies/document/relations.hpp"

namespace nines {
namespace {

class EqualPartFinder {
 public:
  explicit EqualPartFinder(const Topology& topology)
      : topology_(topology), entries_(entry_of_service(topology, topology.services.size())) {
    std::size_t next = 0;
    for (const TopologyComponent& c : topology.components) {
      describe(next, *c.source);
      entries_[next++].hash += hash_mix(c.position_in_name_range, c.index_in_name_range);
    }
    for (const TopologyGroup& group : topology.groups) describe(next++, *group.source);
    for (const TopologyService& service : topology.services) describe(next++, *service.source);
    for_each_relation(topology, [&](const Relation& r) {
      ++entries_[r.to].reference_count;
      if (r.kind != Relation::Kind::request_step) entries_[r.to].use += hash_mix(r.to + 1);
      if (r.kind == Relation::Kind::host) {
        entries_[r.from].hash = hash_mix(r.from);
      } else if (r.from < entries_.size()) {
        entries_[r.from].relations.push_back(r);
      }
    });
  }

  std::vector<std::vector<EntryList>> find() {
    for (std::size_t s = 0; s < topology_.services.size(); ++s) add_service(s);
    for (std::size_t g = 0; g < topology_.groups.size(); ++g) {
      const std::size_t entry = entry_of(topology_, {true, g});
      if (!topology_.groups[g].shard) add_part(entry, entries_[entry].use);
    }
    std::vector<std::vector<EntryList>> classes;
    for (auto& [hash, parts] : parts_by_hash_) {
      if (parts.size() > 1) classes.push_back(std::move(parts));
    }
    return classes;
  }

 private:
  struct Entry {
    std::uint64_t hash = 0;  ///< of its settings
    std::uint64_t use = 0;   ///< for a group: a hash of what refers to it
    std::size_t reference_count = 0;
    std::vector<Relation> relations;
  };

  void describe(std::size_t entry, const Settings& settings) {
    std::string& text = texts_[&settings];
    if (text.empty()) text = text_without_relations(settings);
    const bool has_crew = std::ranges::any_of(
        topology_.crews, [&](const TopologyCrew& crew) { return text.contains(crew.name); });
    entries_[entry].hash = has_crew ? hash_mix(entry) : stable_hash(text);
  }

  /// The groups of one step get equal loads, unless the first is preferred.
  void add_service(std::size_t s) {
    const TopologyService& service = topology_.services[s];
    std::uint64_t shape = 0;
    std::vector<std::pair<std::size_t, std::uint64_t>> places;
    for (const RequestPath& path : service.paths) {
      for (const std::size_t g : path.cache || path.queue ? path.groups() : EntryList())
        places.emplace_back(g, shape = hash_mix(shape, g));
      for (const RequestStep& step : path.steps) {
        shape =
            hash_mix(hash_mix(shape, static_cast<std::uint64_t>(step.kind)), step.groups.size());
        const std::uint64_t load = std::bit_cast<std::uint64_t>(path.requests_per_s);
        const std::uint64_t place =
            load == 0 ? 0
                      : hash_mix(hash_mix(load, static_cast<std::uint64_t>(path.request_class)),
                                 static_cast<std::uint64_t>(&step - path.steps.data()));
        for (const std::size_t g : step.groups)
          places.emplace_back(g, step.kind == RequestStep::Kind::any ? g + 1 : place);
      }
    }
    const bool is_watched = std::ranges::any_of(
        topology_.alerts, [&](const auto& alert) { return contains(alert.watched_services, s); });
    const std::uint64_t hash = add_part(entry_of_service(topology_, s), is_watched ? s : shape);
    for (const auto& [g, place] : places)
      entries_[entry_of(topology_, {true, g})].use += hash_mix(hash, place);
  }

  /// Own entries count by their settings and their place in the part, shared ones by their number.
  std::uint64_t add_part(std::size_t root, std::uint64_t hash) {
    EntryList part{root};
    std::map<std::size_t, std::size_t> references, places;
    for (std::size_t i = 0; i < part.size(); ++i) {
      places[part[i]] = i;
      for (const Relation& r : entries_[part[i]].relations) {
        if (++references[r.to] == entries_[r.to].reference_count && r.to != root)
          part.push_back(r.to);
      }
    }
    for (const std::size_t entry : part) {
      hash = hash_mix(hash, entries_[entry].hash);
      for (const Relation& r : entries_[entry].relations) {
        hash = hash_mix(hash, r.role + static_cast<std::uint64_t>(r.kind));
        hash = hash_mix(hash, places.contains(r.to) ? ~places[r.to] : r.to);
      }
    }
    parts_by_hash_[hash].push_back(std::move(part));
    return hash;
  }

  const Topology& topology_;
  std::vector<Entry> entries_;
  std::map<const Settings*, std::string> texts_;
  std::map<std::uint64_t, std::vector<EntryList>> parts_by_hash_;
};

// The combinations within a smaller pool are few enough to be found one by one.
constexpr std::size_t kLargePool = 12;

bool passes_on_failures(const Relation& r) {
  using enum Relation::Kind;
  return r.kind == dependency || r.kind == domain || r.kind == host || r.kind == member ||
         r.kind == witness;
}

/// Two components have the same role if the same kinds of relation lead to them, from one group.
std::vector<EntryList> find_pools(const Topology& topology, EntryList members,
                                  const std::vector<std::vector<Relation>>& needs) {
  const std::size_t member_count = members.size();
  std::map<std::size_t, std::uint64_t> roles;
  for (const std::size_t member : members) roles[member] = 0;
  std::map<std::uint64_t, EntryList> by_role;
  for (std::size_t i = 0; i < members.size(); ++i) {
    const std::size_t entry = members[i];
    const bool is_group = entry >= topology.components.size();
    if (!is_group) by_role[roles[entry]].push_back(entry);
    for (const Relation& r : needs[entry]) {
      const std::uint64_t role =
          hash_mix(is_group ? entry : roles[entry], 1 + static_cast<std::uint64_t>(r.kind));
      if (roles.emplace(r.to, role).second) members.push_back(r.to);
    }
  }
  std::vector<EntryList> pools;
  for (auto& [role, pool] : by_role) {
    // If each member has a disk, host or link of its own, their failures add up.
    if (role != 0 && pool.size() > kLargePool && pool.size() == member_count &&
        by_role.contains(0)) {
      append(pools.front(), pool);
    } else {
      pools.push_back(std::move(pool));
    }
  }
  return pools;
}

/// Once a large domain has failed, only failures of the members outside it matter.
void add_parts_without_one_domain(const EntryList& members,
                                  const std::map<std::size_t, EntryList>& members_by_domain,
                                  std::vector<std::vector<EntryList>>& parts) {
  if (members.size() <= kLargePool) return;
  for (const auto& [domain, inside] : members_by_domain) {
    if (inside.size() * kLargePool < members.size()) continue;
    std::set<std::size_t> outside(members.begin(), members.end());
    for (const std::size_t c : inside) outside.erase(c);
    if (!outside.empty() && (members.size() - outside.size()) * kLargePool >= members.size())
      parts.push_back({{outside.begin(), outside.end()}, {domain}});
  }
}

}  // namespace

std::vector<std::vector<EntryList>> find_pools_of_groups(const Topology& topology) {
  std::vector<std::vector<Relation>> needs(entry_of_service(topology, 0));
  for_each_relation(topology, [&](Relation r) {
    if (r.kind == Relation::Kind::host) {
      const TopologyComponent& guest = topology.components[r.from];
      if (r.to != guest.candidate_hosts[guest.initial_host_index]) return;
    }
    const bool is_link = r.kind == Relation::Kind::link_end;
    if (is_link && !topology.components[r.to].forwards_traffic) std::swap(r.from, r.to);
    if (r.from < needs.size() && (is_link || passes_on_failures(r))) needs[r.from].push_back(r);
  });
  std::set<EntryList> member_lists;
  for (const TopologyGroup& group : topology.groups) {
    if (group.pool_layout) continue;  // its placement groups say which disks matter together
    const bool mixes_keys = group.shard && group.shard->key_placement;
    const auto& all = mixes_keys ? group.shard->key_placement->members : group.members;
    EntryList members;
    for (const ComponentOrGroupRef& member : all) {
      members.push_back(entry_of(topology, member));
      if (members.size() != group.cut_set_model.members_per_set && &member != &all.back()) continue;
      if (group.quorum_witness) members.push_back(*group.quorum_witness);
      std::ranges::sort(members);
      member_lists.insert(std::exchange(members, {}));
    }
  }
  for (const TopologyService& service : topology.services) {
    for (const RequestPath& path : service.paths) {
      for (RequestStep step : path.steps) {
        for (std::size_t& g : step.groups) g = entry_of(topology, {true, g});
        if (step.kind == RequestStep::Kind::any) member_lists.insert(step.groups);
      }
    }
  }
  const auto members_by_domain = topology.members_by_domain();
  std::vector<std::vector<EntryList>> parts;
  for (const EntryList& members : member_lists) {
    if (members.empty()) continue;
    parts.push_back(find_pools(topology, members, needs));
    if (std::ranges::max(members) < topology.components.size())
      add_parts_without_one_domain(members, members_by_domain, parts);
  }
  return parts;
}

std::vector<std::vector<EntryList>> find_equal_parts(const Topology& topology) {
  return EqualPartFinder(topology).find();
}

std::vector<double> restart_times_of_dependants_s(const Topology& topology) {
  constexpr int kMaxDepth = 8;  // dependencies may form a cycle
  std::vector<double> own_s, after_s(entry_of_service(topology, 0));
  for (const TopologyComponent& c : topology.components)
    own_s.push_back(c.spec->restart ? c.spec->restart->mean() : 0.0);
  own_s.resize(after_s.size());
  bool has_grown = std::ranges::any_of(own_s, [](double s) { return s > 0; });
  for (int depth = 0; depth < kMaxDepth && std::exchange(has_grown, false); ++depth) {
    for_each_relation(topology, [&](const Relation& r) {
      if (r.from >= own_s.size() || !passes_on_failures(r)) return;
      has_grown |= own_s[r.from] + after_s[r.from] > after_s[r.to];
      after_s[r.to] = std::max(after_s[r.to], own_s[r.from] + after_s[r.from]);
    });
  }
  after_s.resize(topology.components.size());
  return after_s;
}

}  // namespace nines
