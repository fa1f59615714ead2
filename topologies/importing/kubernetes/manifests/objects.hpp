// Finds the objects in the files: unpacks lists, drops duplicates and fills in namespaces.
//
// An object without a namespace joins `default` if any object names that, or else the most common
// namespace. Of two definitions of an object the last counts, with a warning if they differ. Jobs
// and RBAC are skipped.
#pragma once

#include <deque>
#include <string>
#include <vector>

#include "topologies/importing/kubernetes/manifests/field.hpp"

namespace nines::kubernetes::manifests {

/// What an object means to the importer.
enum class Role : unsigned char {
  controller,  ///< has a pod template
  pod,
  service,
  route,  ///< an Ingress or one of its alternatives
  config_map,
  volume_claim,
  volume,
  network_policy,
  budget,
  autoscaler,
  node,
  operator_resource,  ///< stands for pods and Services, which are added as further objects
  other,              ///< a CronJob, or of an unknown kind
};

/// What the resource of an operator says about its pods.
struct Operated {
  const DataStore* store = nullptr;
  Field resource = {};
  std::vector<Field> configuration = {};
  bool has_backups = false;
  bool has_budget = true;  ///< the operator lets a drain evict only one pod at a time
};

struct Object {
  Role role = Role::controller;
  std::string api_version = {};
  std::string kind = {};
  std::string name = {};
  std::string namespace_name = {};
  bool has_own_namespace = false;  ///< false: `namespace_name` is inferred
  Field root = {};
  std::optional<Operated> operated = {};

  Field spec() const { return root["spec"]; }
};

class Objects {
 public:
  /// Lists the objects of unknown kinds, such as those of operators, as not read.
  Objects(const std::vector<SourceText>& sources, Messages& messages);
  Objects(const Objects&) = delete;
  Objects& operator=(const Objects&) = delete;

  /// Returns the objects sorted by namespace, name and kind.
  std::vector<const Object*> with_role(Role role) const;
  const Object* find(Role role, const std::string& namespace_name, const std::string& name) const;
  /// Returns the objects of `Role::other`, which the two functions above leave out.
  const std::vector<Object>& others() const { return others_; }
  const Names& unknown_kinds() const { return unknown_kinds_; }

 private:
  void add(const Field& root, const std::string& list_kind, const std::string& list_api_version);
  void fill_in_namespaces();
  void drop_duplicates();
  void add_objects_of_operators();

  Messages& messages_;
  std::deque<YamlValue> documents_;  ///< the fields point into these
  std::vector<Object> objects_;
  std::vector<Object> others_;
  Names unknown_kinds_;
};

}  // namespace nines::kubernetes::manifests
