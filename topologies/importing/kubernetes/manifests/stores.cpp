#include "topologies/importing/kubernetes/manifests/stores.hpp"

#include <algorithm>
#include <sstream>

#include <fmt/format.h>

#include "engine/base/lists.hpp"
#include "topologies/importing/kubernetes/manifests/known_images.hpp"
#include "topologies/importing/kubernetes/manifests/pod_spec.hpp"
#include "topologies/language/text_folding.hpp"

namespace nines::kubernetes::manifests {
namespace {

/// Settings of stores and of their clients that decide which writes survive, but are not simulated.
constexpr const char* kDurabilitySettings =
    "fsync full_page_writes archive_mode sync_binlog doublewrite nojournal min_replicas_to_write "
    "maxmemory_policy partition_handling retention_ms retention_hours aof_enabled "
    "group_replication_start_on_boot";

/// True for a line that takes the data role from a node of Elasticsearch or OpenSearch. A list of
/// roles that goes on in the next line does not count.
bool denies_data_role(std::string_view line) {
  line = line.substr(0, line.find('#'));
  line = line.substr(0, line.find_last_not_of(" \t\r") + 1);
  const std::string words = " " + join(split_folded_words(line), " ") + " ";
  const bool is_whole =
      !line.ends_with(':') && !has_text(line, "$") && has_text(line, "[") == has_text(line, "]");
  return has_any_text(words, {" node data false ", " node type coordinating ", " node type master ",
                              " node type ingest "}) ||
         (is_whole && has_text(words, " node roles ") && !has_text(words, " data "));
}

/// Reads files first, then variables, then command lines, which is the order of their precedence.
class StoreSettingsReader {
 public:
  StoreSettingsReader(const Objects& objects, Workload& workload, std::vector<std::string> names)
      : objects_(objects), workload_(workload), names_(std::move(names)) {}

  void read(const Controller& controller) {
    for (const Mount& mount : mounted_config_maps(controller.pod_spec)) {
      for (const auto& [key, file] : data_of(mount.reference).entries()) {
        if (mount.keys.empty() || mount.keys.contains(key)) read_text(file.text());
      }
    }
    for (const Field& container : controller.pod_spec["containers"].items())
      read_container(container);
    if (!controller.operated) return;
    for (const Field& field : controller.operated->configuration) {
      if (!field) continue;
      for_each_scalar(field.value(), {}, [&](const std::string& path, const std::string& text) {
        read_variable(path, text);
      });
    }
  }

 private:
  Field data_of(const Field& reference) const {
    const Object* const config_map =
        objects_.find(Role::config_map, workload_.namespace_name, reference["name"].text());
    return config_map == nullptr ? Field() : config_map->root["data"];
  }
  void read_text(const std::string& text) {
    if (!names_.empty()) workload_.store_settings.read(text, names_);
    if (!is_one_of(product_of(workload_), {"elasticsearch", "opensearch"})) return;
    std::istringstream lines(text);
    for (std::string line; std::getline(lines, line);)
      workload_.only_routes |= denies_data_role(line);
  }
  void read_variable(const std::string& name, const std::string& value) {
    if (has_any_text(fold_text(name), {"password", "secret", "token"})) return;
    read_text(fmt::format("{} \"{}\"", name, value));
    // A client's write concern.
    workload_.store_settings.read(fmt::format("{} \"{}\"", name, value), {"acks"});
    if (value.starts_with("mongodb")) {
      workload_.store_settings.read(value.substr(std::min(value.rfind('?'), value.size())),
                                    {"w", "journal"});
    }
  }

  void read_container(const Field& container) {
    for (const Field& source : container["envFrom"].items()) {
      for (const auto& [name, value] : data_of(source["configMapRef"]).entries())
        read_variable(name, value.text());
    }
    for (const Field& variable : container["env"].items()) {
      const std::string name = variable["name"].text();
      if (variable["value"]) read_variable(name, variable["value"].text());
      const Field reference = variable["valueFrom"]["configMapKeyRef"];
      for (const auto& [key, value] : data_of(reference).entries()) {
        if (key == reference["key"].text()) read_variable(name, value.text());
      }
    }
    std::vector<std::string> words = container["command"].texts();
    append(words, container["args"].texts());
    std::ranges::replace(words, std::string(), std::string("false"));  // as in --save ""
    read_text(join(words, " ") + " true");  // a flag may come last, without a value
  }

  const Objects& objects_;
  Workload& workload_;
  std::vector<std::string> names_;
};

StoreRole role_in_store(const Workload& workload) {
  const StoreSettings& settings = workload.store_settings;
  if (settings.value("replica_set_mode") == "arbiter" || workload.name.ends_with("arbiter"))
    return StoreRole::arbiter;
  return is_one_of(settings.value("replication_mode"), {"slave", "replica", "secondary"})
             ? StoreRole::replica
             : StoreRole::member;
}

bool is_backup_job(const Object& object) {
  if (object.kind != "CronJob") {
    return has_text(object.kind, "ScheduledBackup") || has_text(object.kind, "BackupSchedule") ||
           (object.kind == "Schedule" && has_any_text(object.api_version, {"velero", "k8up"}));
  }
  bool is_backup = has_any_text(object.name, {"backup", "dump", "snapshot"});
  for_each_scalar(object.root.value(), {}, [&](const std::string& path, const std::string& text) {
    is_backup = is_backup || (has_any_text(path, {"command", "args", "image"}) &&
                              has_any_text(text, {"backup", "pg_dump", "mysqldump", "mongodump",
                                                  "mariadb-dump", "restic", "snapshot save"}));
  });
  return is_backup;
}

/// Returns nullopt unless the kind names a data store, or the spec has storage.
std::optional<StoredData> read_unknown_store(const Object& object) {
  StoredData data{.name = object.name, .object = fmt::format("{} `{}`", object.kind, object.name)};
  const auto note = [&](const std::string& path, const std::string& text) {
    const std::string words = fold_text(path);
    const std::string last = words.substr(words.rfind('.') + 1);
    const bool is_count = parse_digits(text).has_value();
    if (!is_printable_name(path) || has_any_text(words, {"password", "secret", "token"})) return;
    if (has_text(words, "backup")) {
      if (text != "false") data.backup_days = 1;
      if (last == "enabled") data.settings[path] = {text == "true" ? "true" : "false"};
    } else if (has_any_text(words, {"volumeclaim", "persistence", "storage"}) &&
               last != "enabled") {
      data.volumes = {"storage"};
    } else if ((is_count && (has_text(words, "retention") ||
                             has_any_text(last, {"replica", "instances", "members", "size", "count",
                                                 "shards", "nodes", "sync"}))) ||
               (is_one_of(text, {"true", "false"}) &&
                has_any_text(words, {"sync", "replicat", "persistence", "sentinel", "failover"}))) {
      data.settings[path] = {text};
    }
  };
  if (const YamlValue* const spec = object.root.value().find("spec"))
    for_each_scalar(*spec, {}, note);
  if (data.volumes.empty() &&
      !names_a_data_store(fold_text(object.kind + " " + object.api_version)))
    return std::nullopt;
  return data;
}

}  // namespace

void read_corrections(const Field& object, const std::string& name, Corrections& corrections,
                      Messages& messages) {
  const YamlValue* const metadata = object ? object.value().find("metadata") : nullptr;
  const YamlValue* const annotations =
      metadata != nullptr ? metadata->find("annotations") : nullptr;
  if (annotations == nullptr) return;
  for (const auto& [key, value] : annotations->entries) {
    if (Message error = corrections.read(key.text, value.text, name); !error.empty())
      messages.error({object.origin().file, key.span}, std::move(error));
  }
}

void read_store(const Objects& objects, Controller& controller) {
  Workload& workload = controller.workload;
  const Corrections& corrections = workload.corrections;
  if (corrections.data_use == DataUse::none) return;
  const DataStore* known = corrections.store;
  if (known == nullptr && controller.operated) known = controller.operated->store;
  const std::string product = product_of(workload);
  std::vector<std::string> names =
      known != nullptr ? split_list(known->settings) : store_setting_names(product);
  if (known != nullptr || runs_data_store(workload)) append(names, split_list(kDurabilitySettings));
  StoreSettingsReader(objects, workload, std::move(names)).read(controller);
  if (known == nullptr) {
    known = recognise_data_store(product, image_words(workload), workload.store_settings);
    // The image alone does not make the pods of a Deployment a cluster.
    if (known != nullptr && !workload.has_own_volumes && *known->markers == '\0') known = nullptr;
    // Group Replication elects a primary, which the row for plain replicas would deny.
    if (!workload.store_settings.value("group_replication_start_on_boot").empty()) known = nullptr;
  }
  workload.store = known;
  workload.only_routes |=
      main_container(workload).program == "mongos" || workload.name.ends_with("mongos");
  if (known != nullptr) workload.store_role = role_in_store(workload);
}

void link_store_members(std::vector<Workload>& workloads) {
  for (const Workload& sentinel : workloads) {
    if (product_of(sentinel) != "sentinel") continue;
    for (Workload& redis : workloads) {
      if (redis.store == find_data_store("redis") && redis.corrections.store == nullptr &&
          redis.namespace_name == sentinel.namespace_name)
        redis.store = find_data_store("redis-sentinel");
    }
  }
  for (Workload& follower : workloads) {
    if (follower.store_role == StoreRole::member) continue;
    const bool is_arbiter = follower.store_role == StoreRole::arbiter;
    // A chart gives the parts of one store names with the same beginning.
    std::ptrdiff_t best_match = 0;
    for (std::size_t w = 0; w < workloads.size(); ++w) {
      const Workload& leader = workloads[w];
      const std::ptrdiff_t match =
          std::ranges::mismatch(leader.name, follower.name).in1 - leader.name.begin();
      if (leader.store != follower.store || leader.store_role != StoreRole::member ||
          leader.namespace_name != follower.namespace_name || match <= best_match ||
          (is_arbiter && (leader.replicas < 2 || follower.replicas > 1)))
        continue;
      best_match = match;
      follower.follows = w;
    }
  }
}

void list_other_data(const Objects& objects, ImportResult& result, Messages& messages) {
  for (const Object& object : objects.others()) {
    Corrections corrections;
    read_corrections(object.root, object.name, corrections, messages);
    append(result.accepted_findings, corrections.accepted_findings);
    if (is_backup_job(object)) {
      const Field spec = object.spec().is(YamlValue::Kind::map) ? object.spec() : Field();
      if (!spec["suspend"].is_true() && !spec["paused"].is_true())
        result.backup_jobs.push_back(object.name);
    } else if (auto data = read_unknown_store(object); data && object.kind != "CronJob") {
      data->is_cache = corrections.data_use.value_or(DataUse::database) != DataUse::database;
      result.stored_data.push_back(std::move(*data));
    }
  }
}

}  // namespace nines::kubernetes::manifests
