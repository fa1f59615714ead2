#include "topologies/importing/kubernetes/stored_data.hpp"

#include <set>

#include <fmt/format.h>

#include "topologies/importing/kubernetes/topology_names.hpp"

namespace nines::kubernetes {

std::vector<StoredData> list_stored_data(const SystemModel& model) {
  std::set<std::size_t> alone;
  for (const PodGroup& group : model.paths.groups) {
    if (model.pod_count(group.workloads) == 1) alone.insert(group.workloads.front());
  }
  const std::vector<std::string> names = qualified_workload_names(*model.cluster);
  std::vector<StoredData> stores;
  for (std::size_t w = 0; w < names.size(); ++w) {
    const Workload& workload = model.workload(w);
    // Any number of pods can share a network file system.
    const bool has_own_data =
        holds_data(workload) && (!workload.has_shared_volume || runs_data_store(workload) ||
                                 workload.has_persistent_volume);
    StoredData data{.name = names[w],
                    .object = fmt::format("{} `{}`", workload.kind, names[w]),
                    .is_cache = is_cache(workload),
                    .backup_days = workload.has_backups ? 1 : 0,
                    .is_replication_simulated = model.is_replicated_store(w),
                    .volumes = workload.volumes};
    if (!has_own_data) data.volumes.clear();
    data.settings["replicas"] = {
        std::to_string(workload.replicas),
        !has_own_data || model.is_replicated_store(w) || alone.contains(w)};
    for (const auto& [name, value] : workload.store_settings.all())
      data.settings[name] = {value, model.simulates_setting(w, name)};
    stores.push_back(std::move(data));
  }
  return stores;
}

}  // namespace nines::kubernetes
