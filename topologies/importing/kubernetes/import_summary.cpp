#include "topologies/importing/kubernetes/import_summary.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "topologies/importing/kubernetes/manifests/messages.hpp"
#include "topologies/importing/kubernetes/topology_names.hpp"

namespace nines::kubernetes {
namespace {

using manifests::list_names;
using manifests::Names;

Message describe_what_was_read(const SystemModel& model) {
  Names entries;
  for (const EntryPath& entry : model.paths.entries) entries.insert(entry.name);
  return Message({entries.size() == 1, "Kubernetes: {}, {}, {}; entry: {}",
                  "Kubernetes: {}, {}, {}; entries: {}"},
                 counted(model.paths.workloads.size(), "{} workload", "{} workloads"),
                 counted(model.pod_count(model.paths.workloads), "{} pod", "{} pods"),
                 counted(model.cluster->dependencies.size(), "{} dependency", "{} dependencies"),
                 list_names(entries));
}

Message describe_node_assumptions(const NodePool& pool) {
  const Message nodes = Message("{} in {}", counted(pool.nodes.size(), "{} node", "{} nodes"),
                                counted(pool.zones.size(), "{} zone", "{} zones"));
  if (pool.is_assumed) {
    return Message(
        "{}, never full, drained every 4 weeks: add `kubectl get nodes -o json`, or --nodes, "
        "--zones",
        pool.has_spares ? Message("{} with a spare in each", nodes) : nodes);
  }
  if (pool.has_assumed_zones) {
    return Message("{} (they have no zone labels: --zones), never full, drained every 4 weeks",
                   nodes);
  }
  return Message("The listed {}: never full, drained every 4 weeks", nodes);
}

void add_data_assumptions(const SystemModel& model, const std::vector<std::string>& names,
                          std::vector<Message>& assumed) {
  Names zonal;
  bool any_waits = false;
  for (const std::size_t w : model.paths.workloads) {
    if (!model.workload(w).has_persistent_volume) continue;
    zonal.insert(names[w]);
    any_waits = any_waits || !model.can_move(w);
  }
  if (any_waits) {
    assumed.push_back(Message(
        "A volume binds its pod to one zone. In a zone of one node, it waits out each drain: {}",
        list_names(zonal)));
  } else if (!zonal.empty() && model.pool.zones.size() > 1) {
    assumed.push_back(Message("A volume binds its pod to one zone: {}", list_names(zonal)));
  }
  std::map<const DataStore*, Names> stores;
  Names ephemeral, in_memory;
  for (const PodGroup& group : model.paths.groups) {
    for (const std::size_t w : group.workloads) {
      if (const DataStore* const store = model.store_of(group)) stores[store].insert(names[w]);
      if (model.data_losses.contains(w))
        (never_writes_its_volume(model.workload(w)) ? in_memory : ephemeral).insert(names[w]);
    }
  }
  for (const auto& [store, members] : stores) {
    const Message line = Message("{}: {}", list_names(members), Message(store->name));
    assumed.push_back(*store->caveat == '\0' ? line
                                             : Message("{}; {}", line, Message(store->caveat)));
  }
  if (!in_memory.empty()) {
    assumed.push_back(
        Message("Without `save` or `appendonly`, a pod that restarts loses its data "
                "({}): `nines/store: cache` if that is harmless",
                list_names(in_memory)));
  }
  if (ephemeral.empty()) return;
  assumed.push_back(
      Message("Without a persistent volume, a pod that moves loses its data ({}): `nines/store: "
              "cache` if that is harmless",
              list_names(ephemeral)));
}

/// `read_cluster` names the other workloads that no request reaches.
void add_workloads_without_service(const SystemModel& model, const std::vector<std::string>& names,
                                   std::vector<Message>& not_read) {
  std::set<std::size_t> with_service;
  for (const Service& service : model.cluster->services)
    with_service.insert(service.workloads.begin(), service.workloads.end());
  Names left_out;
  for (std::size_t w = 0; w < names.size(); ++w) {
    if (!model.schedule.contains(w) && !with_service.contains(w)) left_out.insert(names[w]);
  }
  if (left_out.empty()) return;
  not_read.insert(not_read.begin(), Message("{} (selected by no Service)", list_names(left_out)));
}

/// True if a second node in the zone of its volume would let the workload leave a drained node.
bool lacks_node_in_zone(const SystemModel& model, std::size_t w) {
  const Workload& workload = model.workload(w);

  return workload.has_persistent_volume && workload.kind != "DaemonSet" && workload.kind != "Pod" &&
         !model.can_move(w) && !names_hosts(workload);
}

/// Names the workloads whose requests fail for a whole drain, as no pod of theirs is elsewhere.
void add_waits_for_drains(const SystemModel& model, const std::vector<std::string>& names,
                          std::vector<Message>& risks) {
  Names waiting;
  for (const PodGroup& group : model.paths.groups) {
    std::set<std::size_t> nodes;
    for (const std::size_t w : group.workloads)
      nodes.insert(model.schedule.at(w).pod_nodes.begin(), model.schedule.at(w).pod_nodes.end());
    for (const std::size_t w : group.workloads) {
      if (nodes.size() == 1 && lacks_node_in_zone(model, w)) waiting.insert(names[w]);
    }
  }
  if (waiting.empty()) return;
  const Message remedy("A second node in that zone would end the wait");
  risks.push_back(Message(
      "{} {} out every node drain, because the zone of the volume has no other node to move to. "
      "That is over 2 h a year for each such node, and more if other pods slow the drain. {}",
      list_names(waiting), waiting.size() == 1 ? "waits" : "wait", remedy));
}

}  // namespace

void summarise_model(const SystemModel& model, ImportSummary& summary) {
  const std::vector<std::string> names = qualified_workload_names(*model.cluster);
  summary.read = describe_what_was_read(model);
  summary.assumed.insert(summary.assumed.begin(), describe_node_assumptions(model.pool));
  add_data_assumptions(model, names, summary.assumed);
  add_workloads_without_service(model, names, summary.not_read);
}

void warn_about_unknown_clusters(const SystemModel& model, Messages& messages) {
  for (const PodGroup& group : model.paths.groups) {
    const std::size_t pod_count = model.pod_count(group.workloads);
    if (pod_count == 2 && group.store != nullptr &&
        (group_of_store(group.store, {.members = 3}).value("policy") == "quorum" ||
         group.store == find_data_store("redis-sentinel"))) {
      const Workload& workload = model.workload(group.workloads.front());
      messages.warn(workload.origin,
                    "the cluster {} has two members, so it loses its majority with either of them",
                    workload.name,
                    "if it has more, add their StatefulSet and a Service that selects all members");
    }
    if (group.store != nullptr || pod_count < 2) continue;
    for (const std::size_t w : group.workloads) {
      const Workload& workload = model.workload(w);
      if (!may_be_cluster(workload)) continue;
      const std::string product = product_of(workload);
      messages.warn(
          workload.origin,
          "a majority of the pods of {} is assumed to serve every request; with a primary or "
          "shards, the result is too good",
          workload.name,
          names_a_data_store(product) && !has_row_for(product)
              ? Message("nines does not know how this product replicates; edit the output of "
                        "`nines import`")
              : Message("name its product with the annotation `nines/store`, or edit the output of "
                        "`nines import`"));
    }
  }
}

std::vector<Message> find_remaining_risks(const SystemModel& model) {
  const std::vector<std::string> names = qualified_workload_names(*model.cluster);
  Names stores;
  Names others;
  for (const PodGroup& group : model.paths.groups) {
    const Workload& workload = model.workload(group.workloads.front());
    if (model.pod_count(group.workloads) > 1 || !(holds_data(workload) || workload.may_run_once))
      continue;
    const bool has_data = runs_data_store(workload) || workload.is_called_as_store ||
                          workload.has_persistent_volume || workload.has_host_data;
    (has_data ? stores : others).insert(names[group.workloads.front()]);
  }
  std::vector<Message> risks;
  add_waits_for_drains(model, names, risks);
  if (!stores.empty()) {
    risks.push_back(Message(
        {stores.size() == 1, "{} is one pod that holds data. A second replica would split the data",
         "{} are single pods that hold data. More replicas would split the data"},
        list_names(stores)));
  }
  if (!others.empty()) {
    risks.push_back(Message(
        "{}: one pod that may hold state. More replicas help only if the program supports them",
        list_names(others)));
  }
  if (model.pool.nodes.size() == 1) {
    risks.push_back(Message("All pods run on one node"));
  } else if (model.pool.zones.size() == 1) {
    risks.push_back(Message("All nodes are in one zone"));
  }
  return risks;
}

}  // namespace nines::kubernetes
