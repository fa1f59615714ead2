#include "topologies/importing/kubernetes/topology_writer.hpp"

#include <algorithm>
#include <set>
#include <utility>

#include <fmt/format.h>

#include "engine/base/lists.hpp"
#include "engine/base/text.hpp"
#include "topologies/importing/common/draft.hpp"
#include "topologies/importing/kubernetes/pod_components.hpp"
#include "topologies/importing/kubernetes/pod_groups.hpp"

namespace nines::kubernetes {
namespace {

/// The nodes that matter: those that can host a simulated pod, and those that reschedule it.
struct WrittenNodes {
  std::vector<std::size_t> workers = {};
  std::vector<std::size_t> control_plane = {};
};

WrittenNodes find_written_nodes(const SystemModel& model) {
  std::set<std::size_t> eligible;
  bool any_pod_moves = false;
  for (const auto& [w, scheduled] : model.schedule) {
    eligible.insert(scheduled.eligible_nodes.begin(), scheduled.eligible_nodes.end());
    any_pod_moves = any_pod_moves || model.can_move(w);
  }
  WrittenNodes nodes;
  for (std::size_t n = 0; n < model.pool.nodes.size(); ++n) {
    if (model.pool.is_assumed || eligible.contains(n)) nodes.workers.push_back(n);
    if (any_pod_moves && model.pool.nodes[n].is_control_plane) nodes.control_plane.push_back(n);
  }
  nodes.workers = model.pool.with_spares(std::move(nodes.workers));
  return nodes;
}

std::string numbered_range(const char* stem, std::size_t count) {
  return count == 1 ? fmt::format("{}-1", stem) : fmt::format("{}-[1..{}]", stem, count);
}

/// Returns the YAML that selects all zones.
std::string add_nodes_and_zones(const SystemModel& model, const TopologyNames& names,
                                const WrittenNodes& nodes, TopologyDraft& draft) {
  const NodePool& pool = model.pool;
  const auto add_node = [&](std::string name, bool is_spot, std::string domain) {
    draft.custom_components.push_back({std::move(name),
                                       {{"kind", "node"},
                                        {"part", is_spot ? "spot-instance" : "cloud-instance"},
                                        {"domain", std::move(domain)}}});
  };
  if (pool.is_assumed) {
    draft.custom_domains.push_back({numbered_range("zone", pool.zones.size()), {{"part", "zone"}}});
    const char* const domain = pool.zones.size() == 1 ? "zone-1" : "{spread: zone-*}";
    add_node(numbered_range("node", pool.nodes.size()), false, domain);
    if (pool.has_spares) add_node(numbered_range("node-spare", pool.zones.size()), false, domain);
    return "zone-*";
  }
  std::set<std::size_t> all(nodes.workers.begin(), nodes.workers.end());
  all.insert(nodes.control_plane.begin(), nodes.control_plane.end());
  std::set<std::size_t> zones;
  for (const std::size_t n : all) {
    add_node(names.node(n), pool.nodes[n].is_spot, names.zone(pool.nodes[n].zone));
    zones.insert(pool.nodes[n].zone);
  }
  for (const std::size_t z : zones)
    draft.custom_domains.push_back({names.zone(z), {{"part", "zone"}}});
  return fmt::format("[{}]", join(draft.custom_domains, ", ", &DraftEntry::name));
}

void add_node_groups(const TopologyNames& names, const WrittenNodes& nodes, TopologyDraft& draft) {
  draft.custom_groups.push_back(
      {kNodeGroupName,
       {{"policy", "active_active"}, {"members", names.format_nodes(nodes.workers)}}});
  if (nodes.control_plane.empty()) return;
  draft.custom_groups.push_back(
      {kControlPlaneGroupName,
       {{"policy", "active_active"},
        {"members", names.format_nodes(nodes.control_plane)},
        {"min_healthy", std::to_string(nodes.control_plane.size() / 2 + 1)}},
       "pods move only while etcd on these nodes has a majority"});
}

std::string format_entry_steps(const SystemModel& model, const TopologyNames& names,
                               const EntryPath& path) {
  const auto name_of = [&](std::size_t g) { return names.group(model.paths.groups[g].workloads); };
  std::string yaml;
  const auto has_shards = [&](std::size_t g) {
    const PodGroup& group = model.paths.groups[g];
    return model.store_of(group) != nullptr &&
           !group_of_store(group.store, model.installation_of(group)).value("shards").empty();
  };
  for (std::vector<std::size_t> step : path.steps) {
    // A group with shards must be a step of its own.
    for (const std::size_t g : step) yaml += has_shards(g) ? "\n      - " + name_of(g) : "";
    std::erase_if(step, has_shards);
    if (step.empty()) continue;
    const std::string groups = join(step, ", ", name_of);
    yaml += step.size() == 1 ? fmt::format("\n      - {}", groups)
                             : "\n" + wrap_flow_line(fmt::format("      - all: [{}]", groups), 14);
  }
  return yaml;
}

void add_entry_services(const SystemModel& model, const TopologyNames& names,
                        TopologyDraft& draft) {
  for (const EntryPath& path : model.paths.entries) {
    bool has_cluster = false;
    for (const std::vector<std::size_t>& step : path.steps) {
      for (const std::size_t g : step) {
        has_cluster = has_cluster || model.stores_writes(model.paths.groups[g]);
      }
    }
    draft.add_service(path.name, format_entry_steps(model, names, path),
                      has_cluster
                          ? fmt::format("{{reads: 90/s, writes: {}/s}}", kImportedWritesPerS)
                          : "{reads: 100/s}");
  }
}

/// The file format rejects a group that no service uses, such as one that only holds a budget.
void use_groups_of_budgets(const std::vector<std::string>& unused, TopologyDraft& draft) {
  if (unused.empty()) return;
  const std::string groups = join(unused, ", ");
  draft.custom_groups.push_back(
      {kBudgetsGroupName,
       {{"policy", "active_active"}, {"members", fmt::format("[{}, {}]", kNodeGroupName, groups)}},
       "up while any node is up; it only ties the groups of the budgets to a service"});
  draft.services.front().settings.emplace_back("depends_on", kBudgetsGroupName);
}

void add_node_upgrades(const SystemModel& model, TopologyDraft& draft) {
  DraftEntry upgrade{
      "node-upgrade",
      {{"of", kNodeGroupName}, {"when", "{every: 4week, first: 2week}"}, {"takes", "10min"}},
      "assumed: the nodes are drained and restarted one after another"};
  // A surge upgrade of GKE honours a budget for up to an hour.
  if (!model.budgets.empty()) upgrade.settings.emplace_back("deadline", "{force_after: 1h}");
  draft.maintenance.push_back(std::move(upgrade));
}

}  // namespace

std::string write_topology(const SystemModel& model) {
  const TopologyNames names(model);
  const WrittenNodes nodes = find_written_nodes(model);
  TopologyDraft draft;
  const std::vector<EntryPath>& entries = model.paths.entries;
  draft.title = double_quoted(
      entries.size() == 1 ? fmt::format("{} on Kubernetes", sanitize_name(entries.front().name))
                          : fmt::format("{} services on Kubernetes", entries.size()));
  draft.top_level_settings = {{"source", "round  # values without their own source are estimates"}};
  const std::string zones = add_nodes_and_zones(model, names, nodes, draft);
  add_pod_components(model, names, {zones, !nodes.control_plane.empty()}, draft);
  if (std::ranges::any_of(model.data_losses, [](const auto& it) { return it.second.by_deletion; }))
    draft.custom_domains.push_back(accidental_deletion_domain());
  add_node_groups(names, nodes, draft);
  const std::vector<std::string> budget_groups = add_pod_groups(model, names, draft);
  add_entry_services(model, names, draft);
  use_groups_of_budgets(budget_groups, draft);
  add_node_upgrades(model, draft);
  return draft.to_yaml();
}

}  // namespace nines::kubernetes
