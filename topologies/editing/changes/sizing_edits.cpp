// Reads the size of a cluster from a design, and gives the design another one.
#include <algorithm>

#include "engine/base/lists.hpp"
#include "topologies/editing/changes/sizing.hpp"
#include "topologies/editing/changes/tiers.hpp"
#include "topologies/editing/operations/cited_values.hpp"
#include "topologies/editing/operations/editable_document.hpp"
#include "topologies/editing/operations/element_entries.hpp"
#include "topologies/editing/range_edits.hpp"

namespace nines {
namespace {

std::string key_of_parts(const YamlValue& root, const SizedEntry& parts) {
  return locate_entry(root, parts.first_name)->key;
}

/// Returns the index of the model that the entry has in `design`.
std::size_t model_in(const LoadResult& design, const SizedEntry& parts) {
  const ComponentSpec& spec = *find_component(any_topology_of(design), parts.first_name)->spec;
  const auto model =
      std::ranges::find(parts.models, spec.type ? spec.type->name : "", &HardwareModel::type);
  return model == parts.models.end() ? 0 : static_cast<std::size_t>(model - parts.models.begin());
}

std::size_t count_in_design(const LoadResult& design, const SizedEntry& parts) {
  return locate_entry(design.root, parts.first_name)->name_range_size;
}

const TopologyGroup& group_in(const LoadResult& design, const SizedArray& array) {
  return *std::ranges::find(any_topology_of(design).groups, array.group, &TopologyGroup::name);
}

bool write_parts(EditableDocument& edit, const LoadResult& design, const SizedEntry& parts,
                 std::size_t model, std::size_t count) {
  const std::string key = key_of_parts(edit.root(), parts);
  if (model != model_in(design, parts)) {
    if (!edit.set({"components", key, "type"}, yaml_scalar(parts.models[model].type, true)))
      return false;
    if (parts.owned > 0 && !edit.set({"components", key, "cost", "owned"},
                                     std::to_string(model == 0 ? parts.owned : 0)))
      return false;
  }
  if (count == count_in_design(design, parts)) return true;
  const std::string resized = resized_range(key, count);
  if (!resized.empty()) resize_range(edit.root_to_edit(), key, resized);
  return !resized.empty();
}

/// Returns the keys of a scheme. An empty value means that the key must be absent.
KeyValues keys_of_scheme(const SizedArray& array, ArrayScheme scheme, std::size_t disks) {
  const std::string width = std::to_string(scheme.width());
  if (array.is_pool && scheme.data == 1)
    return {{"replicas", width}, {"parity", ""}, {"set_size", ""}};
  if (!array.has_raid_level)
    return {{"parity", std::to_string(scheme.parity)}, {"set_size", width}, {"replicas", ""}};
  const std::string level = scheme.data == 1 ? "1" : scheme.parity == 1 ? "5" : "6";
  if (disks == scheme.width()) return {{"level", level}, {"set_size", ""}};
  return {{"level", level + "0"}, {"set_size", width}};
}

bool write_array(EditableDocument& edit, const LoadResult& design, const SizedArray& array,
                 const ArraySize& size, std::size_t disks) {
  if (!write_parts(edit, design, array.disks, size.model, disks)) return false;
  const ArrayScheme scheme = array.schemes[size.scheme];
  if (scheme == scheme_of_array(group_in(design, array)) &&
      (array.is_pool || disks == count_in_design(design, array.disks)))
    return true;
  return std::ranges::all_of(keys_of_scheme(array, scheme, disks), [&](const auto& entry) {
    const KeyPath path{"groups", array.group, entry.first};
    return entry.second.empty() ? erase_value_and_citation(edit, path)
                                : set_uncited_value(edit, path, entry.second);
  });
}

}  // namespace

std::vector<std::string> part_names(const LoadResult& design, const SizedCluster& cluster) {
  std::vector<std::string> names;
  if (cluster.hosts) names = members_of(key_of_parts(design.root, *cluster.hosts));
  for (const SizedArray& array : cluster.arrays)
    append(names, members_of(key_of_parts(design.root, array.disks)));
  return names;
}

ClusterSize size_in(const LoadResult& design, const SizedCluster& cluster) {
  ClusterSize size;
  if (cluster.hosts)
    size = {count_in_design(design, *cluster.hosts), model_in(design, *cluster.hosts)};
  for (const SizedArray& array : cluster.arrays) {
    const ArrayScheme scheme = scheme_of_array(group_in(design, array));
    const std::size_t disks = count_in_design(design, array.disks);
    const std::size_t per_unit = cluster.hosts   ? (disks + size.units - 1) / size.units
                                 : array.is_pool ? cluster.domain_count
                                                 : scheme.width();
    if (!cluster.hosts) size.units = (disks + per_unit - 1) / per_unit;
    const auto index = std::ranges::find(array.schemes, scheme) - array.schemes.begin();
    size.arrays.push_back({model_in(design, array.disks),
                           static_cast<std::size_t>(index) % array.schemes.size(), per_unit});
  }
  return size;
}

LoadResult with_sizes(const LoadResult& design, const std::vector<SizedCluster>& clusters,
                      const std::vector<ClusterSize>& sizes, ComputeHash hashing) {
  EditableDocument edit(design.source.text());
  for (std::size_t c = 0; c < clusters.size(); ++c) {
    const SizedCluster& cluster = clusters[c];
    const ClusterSize& size = sizes[c];
    bool is_written =
        !cluster.hosts || write_parts(edit, design, *cluster.hosts, size.host_model, size.units);
    for (std::size_t a = 0; is_written && a < cluster.arrays.size(); ++a) {
      is_written = write_array(edit, design, cluster.arrays[a], size.arrays[a],
                               size.units * size.arrays[a].disks_per_unit);
    }
    if (!is_written) return {design.source};
  }
  return load_edited_design(design, edit, hashing);
}

}  // namespace nines
