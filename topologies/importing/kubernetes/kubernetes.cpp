#include "topologies/importing/kubernetes/kubernetes.hpp"

#include <algorithm>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <utility>

#include <fmt/format.h>

#include "engine/base/lists.hpp"
#include "topologies/importing/common/draft.hpp"
#include "topologies/importing/kubernetes/candidate_changes.hpp"
#include "topologies/importing/kubernetes/config_settings.hpp"
#include "topologies/importing/kubernetes/import_summary.hpp"
#include "topologies/importing/kubernetes/stored_data.hpp"
#include "topologies/importing/kubernetes/topology_writer.hpp"

namespace nines {
namespace kubernetes {
namespace {

constexpr std::size_t kMaxSimulatedPods = 10'000;
/// The simulation needs about 500 bytes for each pair of a pod and a node.
constexpr std::size_t kMaxPodNodePairs = 2'000'000;

/// True if `line` has `key` as the key of a map, in YAML or JSON.
bool line_has_map_key(std::string_view line, std::string_view key) {
  constexpr std::string_view kBlanksAndQuotes = " \t\"'";
  for (std::size_t at = line.find(key); at != std::string_view::npos; at = line.find(key, at + 1)) {
    const std::size_t before = line.substr(0, at).find_last_not_of(kBlanksAndQuotes);
    const std::size_t after = line.find_first_not_of(kBlanksAndQuotes, at + key.size());
    // 0xBF ends a byte order mark.
    const bool starts_key =
        before == std::string_view::npos || contains(std::string_view("{,-\xBF"), line[before]);
    if (starts_key && after != std::string_view::npos && line[after] == ':') return true;
  }
  return false;
}

/// Returns why the workloads cannot be simulated, or "".
Message find_size_error(const Cluster& cluster, const RequestPaths& paths, const NodePool& pool) {
  std::size_t pods = 0;
  for (const std::size_t w : paths.workloads) {
    const Workload& workload = cluster.workloads[w];
    pods += workload.kind == "DaemonSet" ? pool.nodes.size()
                                         : static_cast<std::size_t>(workload.replicas);
  }
  if (pods <= kMaxSimulatedPods && pods * pool.nodes.size() <= kMaxPodNodePairs) return {};
  return Message("{} pods on {} nodes are too many to simulate", pods, pool.nodes.size());
}

std::string format_import_header(const ImportSummary& summary) {
  std::vector<std::string> paragraphs{"Imported from " + summary.read.english()};
  for (const Message& line : summary.assumed) paragraphs.push_back("Assumed: " + line.english());
  if (!summary.not_read.empty())
    paragraphs.push_back("Not read: " + join(summary.not_read, "; ", &Message::english));
  paragraphs.emplace_back(
      "Failure rates, repair times and request rates are ours: replace them with your own. "
      "Releases and capacity limits are not simulated.");
  return format_header_comment(paragraphs);
}

std::string write_edited_topology(Cluster cluster, const ImportOptions& options,
                                  const std::vector<ClusterEdit>& edits,
                                  const std::vector<std::string>& ids) {
  for (const ClusterEdit& edit : edits) {
    if (!contains(ids, edit.change.id)) continue;
    for (const std::size_t w : edit.workloads) edit.edit_workload(cluster, w);
  }
  ImportResult unused;
  Messages ignored(unused);
  RequestPaths paths = find_request_paths(cluster);
  NodePool pool = make_node_pool(cluster, options, ignored);
  return write_topology(build_system_model(cluster, std::move(paths), std::move(pool), ignored));
}

void import_cluster(const std::shared_ptr<const Cluster>& cluster, const ImportOptions& options,
                    ImportResult& result) {
  Messages messages(result);
  RequestPaths paths = find_request_paths(*cluster);
  NodePool pool = make_node_pool(*cluster, options, messages);
  if (Message message = find_size_error(*cluster, paths, pool); !message.empty()) {
    messages.general_error(std::move(message), "choose fewer with --entry or --nodes");
    return;
  }
  const SystemModel model =
      build_system_model(*cluster, std::move(paths), std::move(pool), messages);
  warn_about_unknown_clusters(model, messages);
  messages.finish();
  summarise_model(model, result.summary);
  result.topology_yaml = format_import_header(result.summary) + write_topology(model);
  append(result.settings, list_config_settings(model));
  append(result.stored_data, list_stored_data(model));
  append(result.remaining_risks, find_remaining_risks(model));

  std::vector<ClusterEdit> edits = find_cluster_edits(model, result);
  for (const ClusterEdit& edit : edits) offer_change(edit.change, result);
  result.topology_yaml_with = [cluster, options, edits = std::move(edits)](const auto& ids) {
    return write_edited_topology(*cluster, options, edits, ids);
  };
}

}  // namespace
}  // namespace kubernetes

bool is_kubernetes_config(std::string_view text) {
  // A Terraform plan or state may hold manifests, and a ConfigMap may hold anything.
  const bool is_json =
      text.substr(std::min(text.find_first_not_of(" \t\r\n"), text.size())).starts_with('{');
  bool has_api_version = false;
  bool has_kind = false;
  while (!text.empty()) {
    const std::string_view line = text.substr(0, text.find('\n'));
    text.remove_prefix(std::min(line.size() + 1, text.size()));
    if (line.substr(std::min(line.find_first_not_of(" \t"), line.size())).starts_with('#'))
      continue;
    if (line.starts_with("nines:")) return false;
    if (is_json && !has_api_version && kubernetes::line_has_map_key(line, "terraform_version"))
      return false;
    has_api_version = has_api_version || kubernetes::line_has_map_key(line, "apiVersion");
    has_kind = has_kind || kubernetes::line_has_map_key(line, "kind");
  }
  return has_api_version && has_kind;
}

std::vector<std::string> find_services_that_lost_pods(const ImportResult& before,
                                                      const ImportResult& after) {
  std::set<std::string> had_no_pods;
  std::string had_pods = ", ";
  for (const ConfigSetting& setting : before.settings) {
    if (setting.key == kubernetes::kServicesWithoutPodsKey) had_no_pods.insert(setting.value);
    if (setting.key == kubernetes::kServicesKey) had_pods.append(setting.value).append(", ");
  }
  std::vector<std::string> names;
  for (const ConfigSetting& setting : after.settings) {
    if (setting.key == kubernetes::kServicesWithoutPodsKey &&
        !had_no_pods.contains(setting.value) &&
        had_pods.find(fmt::format(", {}, ", setting.value)) != std::string::npos)
      names.push_back(setting.value);
  }
  return names;
}

ImportResult import_kubernetes(std::vector<SourceText> files, const ImportOptions& options) {
  ImportResult result{.sources = std::move(files)};
  if (std::optional<kubernetes::Cluster> cluster = kubernetes::read_cluster(options, result)) {
    kubernetes::import_cluster(std::make_shared<const kubernetes::Cluster>(std::move(*cluster)),
                               options, result);
  }
  return result;
}

}  // namespace nines
