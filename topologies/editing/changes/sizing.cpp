// Finds what can be sized in a design; sizing_edits.cpp writes a size.
#include "topologies/editing/changes/sizing.hpp"

#include <algorithm>
#include <array>
#include <map>
#include <set>

#include "engine/base/lists.hpp"
#include "models/compiled/pool_layout.hpp"
#include "models/policies/raid_layout.hpp"
#include "topologies/editing/changes/tiers.hpp"
#include "topologies/editing/operations/editable_document.hpp"
#include "topologies/editing/operations/element_entries.hpp"
#include "topologies/editing/range_edits.hpp"
#include "topologies/features/hosting/host_clusters.hpp"
#include "topologies/features/replication/fill.hpp"
#include "topologies/features/replication/pools.hpp"
#include "topologies/features/replication/stored_data.hpp"
#include "topologies/language/names.hpp"

namespace nines {
namespace {

/// OpenZFS, "Workload Tuning", advises no wider sets, and MinIO (DESIGN.md) forms none.
constexpr std::size_t kMaxRaidSetWidth = 16;
constexpr std::size_t kMaxRaidzParity = 3;
constexpr std::size_t kMaxRaidLevelParity = 2;
/// Larger codes save little more space (Ceph, "Erasure code overhead").
constexpr std::size_t kMaxErasureCodeDataPieces = 8;

/// True if a text below `node` names some of `names`, other than by their whole entry `key`.
bool singles_out(const YamlValue& node, const std::string& key,
                 const std::set<std::string>& names) {
  const auto names_some = [&](const std::string& text) {
    const auto is_one = [&](const std::string& name) { return names.contains(name); };
    const auto matches = [&](const std::string& name) { return matches_glob(text, name); };
    return text != key && !std::ranges::all_of(names, matches) &&
           (std::ranges::any_of(names, matches) || std::ranges::any_of(members_of(text), is_one));
  };
  const auto is_in_item = [&](const YamlValue& item) { return singles_out(item, key, names); };
  const auto is_in_entry = [&](const MapEntry& entry) {
    constexpr std::array kKeysOfOtherNames{"layout", "type", "like", "part", "title"};
    return !contains(kKeysOfOtherNames, entry.key.text) && is_in_item(entry.value);
  };
  return (node.kind == YamlValue::Kind::scalar && names_some(node.text)) ||
         std::ranges::any_of(node.items, is_in_item) ||
         std::ranges::any_of(node.entries, is_in_entry);
}

/// Returns `type` and the types that it is `like`, nearest first.
std::vector<std::string> type_ancestry(const YamlValue& types, const std::string& type) {
  std::vector<std::string> chain{type};
  for (const YamlValue* like = find_node(types, {type, "like"});
       like != nullptr && !contains(chain, like->text);
       like = find_node(types, {like->text, "like"}))
    chain.push_back(like->text);
  return chain;
}

/// An unused type is an offer for the used types that are the fewest `like` steps away from it.
/// A disk can also be of any related type that other disks have.
std::vector<std::string> offered_types(const LoadResult& design, const std::string& own,
                                       bool is_disk) {
  const YamlValue* const types = design.root.find("types");
  if (types == nullptr || own.empty()) return {};
  std::set<std::string> used;
  for (const TopologyComponent& c : any_topology_of(design).components) {
    if (c.spec->type) used.insert(c.spec->type->name);
  }
  const auto distance = [&](const std::string& a, const std::string& b) {
    const std::vector<std::string> from = type_ancestry(*types, a), to = type_ancestry(*types, b);
    const auto common = std::ranges::find_first_of(from, to);
    if (common == from.end()) return PTRDIFF_MAX;
    return (common - from.begin()) + (std::ranges::find(to, *common) - to.begin());
  };
  std::vector<std::string> offers;
  for (const auto& [key, keys] : types->entries) {
    const std::string& type = key.text;
    const auto is_nearer = [&](const std::string& other) {
      return distance(type, other) < distance(type, own);
    };
    const bool is_on_offer = used.contains(type) ? is_disk : std::ranges::none_of(used, is_nearer);
    if (is_on_offer && type != own && type != "witness" && type != "backup" &&
        distance(type, own) < PTRDIFF_MAX)
      offers.push_back(type);
  }
  return offers;
}

HardwareModel model_of(const Topology& topology, const TopologyComponent& part) {
  const ComponentSpec& s = *part.spec;
  HardwareModel model{s.type ? s.type->name : "", yearly_price(topology, part).value_or(0.0),
                      s.cost ? kYear_s * s.cost->run_per_s.value_or(0.0) : 0.0};
  if (s.room && s.room->disks) model.disk_bays = static_cast<std::size_t>(*s.room->disks);
  return model;
}

/// A model that leaves out a limit of the present one would seem to hold anything.
bool states_same_limits(const ComponentSpec& a, const ComponentSpec& b) {
  const auto limits = [](const ComponentSpec& s) {
    return std::tuple(s.disk_size_bytes.has_value(), s.room && s.room->cpu,
                      s.room && s.room->memory_bytes, s.room && s.room->components);
  };
  return limits(a) == limits(b);
}

void add_offered_models(const LoadResult& design, SizedEntry& parts,
                        std::vector<Message>& not_tried) {
  const TopologyComponent& own = *find_component(any_topology_of(design), parts.first_name);
  if (parts.models.front().price_per_year == 0) return;
  const std::vector<std::string> types =
      offered_types(design, parts.models.front().type, own.spec->disk_size_bytes.has_value());
  if (!types.empty() && overrides_its_model(design.root, parts.first_name)) {
    not_tried.push_back(
        {"other models for {}, which needs its `cost`, size and `title` in its type",
         name_without_numbering(parts.first_name)});
    return;
  }
  for (const std::string& type : types) {
    EditableDocument edit(design.source.text());
    if (!edit.set({"components", locate_entry(edit.root(), parts.first_name)->key, "type"},
                  yaml_scalar(type, true)))
      continue;
    const LoadResult trial = edit.load_tree(design.data_files);
    if (!trial.topology && !lacks_only_room(trial)) continue;
    const TopologyComponent& offered = *find_component(any_topology_of(trial), parts.first_name);
    const HardwareModel model = model_of(any_topology_of(trial), offered);
    if (model.price_per_year > 0 && states_same_limits(*own.spec, *offered.spec))
      parts.models.push_back(model);
  }
}

/// Returns nullopt unless `components` are one whole entry, of which the file singles out none.
std::optional<SizedEntry> as_equal_parts(const LoadResult& design,
                                         const std::vector<std::size_t>& components,
                                         std::vector<Message>& not_tried) {
  const Topology& topology = any_topology_of(design);
  std::set<std::string> names;
  for (const std::size_t c : components) names.insert(topology.components[c].name);
  const std::optional<YamlEntryLocation> entry = locate_entry(design.root, *names.begin());
  if (!entry) return std::nullopt;
  const std::vector<std::string> declared = members_of(entry->key);
  if (std::set(declared.begin(), declared.end()) != names) return std::nullopt;
  const TopologyComponent& first = *find_component(topology, declared.front());
  const bool is_range = !resized_range(entry->key, 1).empty();
  // New parts would be as old as the others.
  if ((names.size() > 1 && !is_range) || (is_range && first.spec->age_s.value_or(0.0) > 0) ||
      singles_out(design.root, entry->key, names))
    return std::nullopt;
  SizedEntry parts{first.name, names.size(), 0, is_range, {model_of(topology, first)}};
  if (first.spec->cost) parts.owned = static_cast<std::size_t>(first.spec->cost->owned.value_or(0));
  add_offered_models(design, parts, not_tried);
  return parts;
}

std::vector<ArrayScheme> other_schemes(const SizedArray& array, ArrayScheme own) {
  const std::size_t max_parity =
      std::max(own.parity, array.has_raid_level ? kMaxRaidLevelParity : kMaxRaidzParity);
  std::vector<ArrayScheme> schemes;
  for (std::size_t parity = own.parity; parity <= std::min(own.parity + 1, max_parity); ++parity) {
    const std::size_t max_data =
        parity == 0 || (array.has_raid_level && parity > kMaxRaidLevelParity) ? 1
        : array.is_pool ? kMaxErasureCodeDataPieces
                        : kMaxRaidSetWidth - std::min(parity, kMaxRaidSetWidth);
    for (std::size_t data = 1; data <= max_data; ++data) {
      // Fewer data than parity pieces save little over copies, and MinIO refuses them.
      if ((data == 1 || data >= parity) && ArrayScheme{data, parity} != own)
        schemes.push_back({data, parity});
    }
  }
  return schemes;
}

std::optional<SizedArray> as_sized_array(const LoadResult& design, std::size_t g,
                                         std::vector<Message>& not_tried) {
  const Topology& topology = any_topology_of(design);
  const TopologyGroup& group = topology.groups[g];
  const std::optional<SizedEntry> disks =
      as_equal_parts(design, group.component_members(), not_tried);
  const bool has_data = DataOnStorage(topology).bytes_on({true, g}, 0) > 0;
  const bool has_price =
      yearly_price(topology, topology.components[group.members.front().index]).has_value();
  if (has_price && !has_data)
    not_tried.push_back({"other disks for {}, which needs `data` and `disk_size`", group.name});
  if (!disks || !disks->is_range || find_node(design.root, {"groups", group.name}) == nullptr) {
    if (has_data)
      not_tried.push_back({"other disks for {}, which needs them as one range", group.name});
    return std::nullopt;
  }
  if (has_data && !has_price)
    not_tried.push_back({"other disks for {}, which needs their `cost`", group.name});
  SizedArray array{group.name,
                   *disks,
                   group.pool_layout != nullptr,
                   group.spec.level.has_value(),
                   has_data && has_price,
                   {scheme_of_array(group)}};
  if (!array.is_variable) {
    array.disks.models.resize(1);
  } else if (group.spec.min_healthy.is_explicit()) {
    not_tried.push_back({"another scheme for {}, because it sets `min_healthy`", group.name});
  } else if (array.disks.owned > 0) {
    not_tried.push_back(
        {"another scheme for {}, because the data on its `owned` disks would have to move",
         group.name});
  } else {
    append(array.schemes, other_schemes(array, array.schemes.front()));
  }
  return array;
}

std::size_t count_home_domains(const Topology& topology, const std::vector<std::size_t>& parts) {
  std::set<std::string> homes;
  for (const std::size_t c : parts) homes.insert(home_domain(topology, topology.components[c]));
  return homes.size();
}

/// The arrays by the hosts of their disks; no hosts for an array that is not wholly in some.
using ArraysByHosts = std::map<std::set<std::size_t>, std::vector<std::size_t>>;

ArraysByHosts group_arrays_by_hosts(const Topology& topology) {
  ArraysByHosts arrays;
  for (std::size_t g = 0; g < topology.groups.size(); ++g) {
    if (!topology.groups[g].policy->is_disk_array) continue;
    std::set<std::size_t> hosts;
    for (const std::size_t disk : topology.groups[g].component_members()) {
      const TopologyComponent& c = topology.components[disk];
      if (!c.candidate_hosts.empty()) hosts.insert(c.candidate_hosts[c.initial_host_index]);
    }
    arrays[hosts].push_back(g);
  }
  return arrays;
}

/// Returns the sets of hosts that guests or arrays join.
std::vector<std::set<std::size_t>> join_hosts(const Topology& topology,
                                              const ArraysByHosts& arrays_by_hosts) {
  std::vector<std::set<std::size_t>> sets;
  const auto unite = [&](std::set<std::size_t> hosts) {
    std::erase_if(sets, [&](const std::set<std::size_t>& other) {
      if (std::ranges::none_of(other, [&](std::size_t h) { return hosts.contains(h); }))
        return false;
      hosts.insert(other.begin(), other.end());
      return true;
    });
    if (!hosts.empty()) sets.push_back(std::move(hosts));
  };
  for (const TopologyHostCluster& cluster : find_host_clusters(topology))
    unite({cluster.hosts.begin(), cluster.hosts.end()});
  for (const auto& [hosts, arrays] : arrays_by_hosts) unite(hosts);
  return sets;
}

void add_cluster_of_hosts(const LoadResult& design, const std::set<std::size_t>& hosts,
                          const ArraysByHosts& arrays_by_hosts, Sizing& sizing) {
  const Topology& topology = any_topology_of(design);
  const std::vector<std::size_t> host_list = in_name_order(topology, {hosts.begin(), hosts.end()});
  SizedCluster cluster;
  bool has_demand = std::ranges::any_of(topology.components, [&](const TopologyComponent& c) {
    return c.is_fleet() && hosts.contains(c.candidate_hosts.front());
  });
  for (const auto& [holders, arrays] : arrays_by_hosts) {
    if (holders.empty() || !std::ranges::includes(hosts, holders)) continue;
    for (const std::size_t g : arrays) {
      const std::optional<SizedArray> array = as_sized_array(design, g, sizing.not_tried);
      has_demand = has_demand || DataOnStorage(topology).bytes_on({true, g}, 0) > 0;
      if (!array || holders != hosts) {
        cluster.has_fixed_host_count = true;
        continue;
      }
      cluster.arrays.push_back(*array);
      cluster.min_hosts =
          std::max(cluster.min_hosts,
                   array->is_variable ? topology.groups[g].monitor_hosts.size() : hosts.size());
      if (topology.groups[g].spec.across)
        cluster.domain_count = count_home_domains(topology, host_list);
    }
  }
  if (!has_demand) return;
  const std::string name = name_of_hosts(topology, host_list);
  cluster.hosts = as_equal_parts(design, host_list, sizing.not_tried);
  if (!cluster.hosts) {
    sizing.not_tried.push_back(
        {"sizing {}, which needs one range without `age`, whose hosts no key names singly", name});
    return;
  }
  const bool is_priced = cluster.hosts->models.front().price_per_year > 0;
  if (!is_priced)
    sizing.not_tried.push_back({"other hosts than {}, which needs their `cost`", name});
  if (!cluster.hosts->models.front().disk_bays &&
      std::ranges::any_of(cluster.arrays, &SizedArray::is_variable))
    sizing.not_tried.push_back({"more disks in {}, which needs `room.disks`", name});
  // A single host is a server with its disks, not a cluster that may grow.
  cluster.has_fixed_host_count = cluster.has_fixed_host_count || !is_priced || hosts.size() == 1;
  cluster.min_hosts = std::max<std::size_t>(cluster.min_hosts, 2);
  sizing.clusters.push_back(std::move(cluster));
}

}  // namespace

bool overrides_its_model(const YamlValue& root, const std::string& component) {
  const std::optional<YamlEntryLocation> entry = locate_entry(root, component);
  const YamlValue* const keys = entry ? find_node(root, {entry->section, entry->key}) : nullptr;
  const auto is_stated = [&](const KeyPath& path) { return find_node(*keys, path) != nullptr; };
  return keys != nullptr &&
         std::ranges::any_of(
             std::vector<KeyPath>{{"cost", "buy"}, {"room"}, {"disk_size"}, {"title"}}, is_stated);
}

double SizedEntry::price_per_year(std::size_t model, std::size_t number) const {
  const std::size_t kept = model == 0 ? std::min(owned, number) : 0;
  return static_cast<double>(kept) * models[model].running_cost_per_year +
         static_cast<double>(number - kept) * models[model].price_per_year;
}

ArrayScheme scheme_of_array(const TopologyGroup& group) {
  if (group.pool_layout) {
    const RedundancyScheme& scheme = group.pool_layout->scheme();
    return {static_cast<std::size_t>(scheme.data_pieces),
            static_cast<std::size_t>(scheme.parity_pieces)};
  }
  const RaidLayout layout = raid_layout(group.spec, group.members.size());
  return {static_cast<std::size_t>(layout.data_disks()),
          static_cast<std::size_t>(layout.tolerated_losses)};
}

Message describe_scheme(const TopologyGroup& group) {
  const ArrayScheme scheme = scheme_of_array(group);
  const std::size_t sets = group.pool_layout ? 1 : group.members.size() / scheme.width();
  if (group.pool_layout && scheme.data == 1) return {"{} copies", scheme.width()};
  const std::string code = fmt::format("{}+{}", scheme.data, scheme.parity);
  return Message(sets == 1 ? code : fmt::format("{} × ({})", sets, code));
}

Sizing find_sizing(const LoadResult& design) {
  const Topology& topology = any_topology_of(design);
  Sizing sizing;
  const ArraysByHosts arrays_by_hosts = group_arrays_by_hosts(topology);
  const auto scaled = topology.autoscaled_components();
  for (const std::set<std::size_t>& hosts : join_hosts(topology, arrays_by_hosts)) {
    if (std::ranges::none_of(hosts, [&](std::size_t h) { return scaled.contains(h); }))
      add_cluster_of_hosts(design, hosts, arrays_by_hosts, sizing);
  }
  const auto without_hosts = arrays_by_hosts.find({});
  if (without_hosts == arrays_by_hosts.end()) return sizing;
  for (const std::size_t g : without_hosts->second) {
    const std::optional<SizedArray> array = as_sized_array(design, g, sizing.not_tried);
    if (!array || !array->is_variable) continue;
    sizing.clusters.push_back(
        {.arrays = {*array},
         .domain_count = count_home_domains(topology, topology.groups[g].component_members())});
  }
  return sizing;
}

double yearly_price_of_size(const SizedCluster& cluster, const ClusterSize& size) {
  double price = cluster.hosts ? cluster.hosts->price_per_year(size.host_model, size.units) : 0.0;
  for (std::size_t a = 0; a < cluster.arrays.size(); ++a) {
    price += cluster.arrays[a].disks.price_per_year(size.arrays[a].model,
                                                    size.units * size.arrays[a].disks_per_unit);
  }
  return price;
}

}  // namespace nines
