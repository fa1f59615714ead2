#include "topologies/importing/kubernetes/system_model.hpp"

#include "engine/base/lists.hpp"

namespace nines::kubernetes {
namespace {

/// The most members of a quorum group that can lose data.
constexpr std::size_t kMaxMembersThatLoseData = 7;

PodDataLoss data_loss_of(const SystemModel& model, const PodGroup& group, std::size_t w) {
  const Workload& workload = model.workload(w);
  const std::size_t pods = model.pod_count(group.workloads);
  if (pods > 1 && (group.store == nullptr || pods > kMaxMembersThatLoseData)) return {};
  bool all_move = true;
  for (std::size_t pod = 0; pod < model.pod_count({w}); ++pod)
    all_move = all_move && model.nodes_of_pod(w, pod).size() > 1;
  const bool is_ephemeral = has_ephemeral_data(workload);
  const bool is_in_memory = never_writes_its_volume(workload);
  return {.on_move = (is_ephemeral || is_in_memory) && all_move,
          .on_restart = is_in_memory || (is_ephemeral && pods == 1 && !workload.has_empty_dir),
          .by_deletion = workload.risks_deletion};
}

}  // namespace

bool SystemModel::is_replicated_store(std::size_t w) const {
  return workload(w).store != nullptr &&
         std::ranges::any_of(paths.groups, [&](const PodGroup& group) {
           return contains(group.workloads, w) && store_of(group) != nullptr;
         });
}

bool SystemModel::simulates_setting(std::size_t w, const std::string& name) const {
  return is_replicated_store(w) && contains(split_list(workload(w).store->settings), name);
}

StoreInstallation SystemModel::installation_of(const PodGroup& group) const {
  const auto role_of = [&](std::size_t w) { return workload(w).store_role; };
  const bool has_arbiter = group.workloads.size() > 1 &&
                           std::ranges::count(group.workloads, StoreRole::arbiter, role_of) > 0;
  const auto comes_from_haproxy = [&](const Dependency& call) {
    return contains(cluster->services[call.service].workloads, group.workloads.front()) &&
           runs_haproxy(workload(call.workload));
  };
  return {.members = static_cast<int>(pod_count(group.workloads)) - (has_arbiter ? 1 : 0),
          .settings = workload(std::ranges::min(group.workloads, {}, role_of)).store_settings,
          .has_arbiter = has_arbiter,
          .is_behind_haproxy = group.store != nullptr &&
                               std::ranges::any_of(cluster->dependencies, comes_from_haproxy),
          .can_lose_data = can_lose_data(group)};
}

SystemModel build_system_model(const Cluster& cluster, RequestPaths paths, NodePool pool,
                               Messages& messages) {
  PodSchedule schedule = schedule_pods(cluster, paths.workloads, pool, messages);
  std::vector<PodBudget> budgets = translate_budgets(cluster, schedule, messages);
  SystemModel model{&cluster, std::move(pool), std::move(paths), std::move(schedule),
                    std::move(budgets)};
  for (const PodGroup& group : model.paths.groups) {
    for (const std::size_t w : group.workloads) {
      if (const PodDataLoss loss = data_loss_of(model, group, w); loss.is_possible())
        model.data_losses[w] = loss;
    }
  }
  return model;
}

}  // namespace nines::kubernetes
