// The steps that turn the resources of one side of a plan into an `Infrastructure`, in the order in
// which they run, and the state that they share.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "topologies/importing/common/corrections.hpp"
#include "topologies/importing/common/grouped_warnings.hpp"
#include "topologies/importing/common/import_result.hpp"
#include "topologies/importing/terraform/infrastructure.hpp"
#include "topologies/importing/terraform/plan.hpp"
#include "topologies/importing/terraform/references.hpp"
#include "topologies/importing/terraform/zones.hpp"

namespace nines::terraform {

struct Reading {
  Reading(const Json& document, PlanSide plan_side, const ImportOptions& import_options)
      : options(import_options),
        side(plan_side),
        resources(document, plan_side),
        references(document, resources),
        zones(document, resources, import_options.zone_count) {
    infrastructure.region = zones.region();
  }

  /// Adds `address` to the names that replace the "{}" in `message`.
  void warn(const Message& message, const std::string& address, const Message& hint = {}) {
    warnings.add({}, message, address, hint);
  }
  /// Warns if the configuration sets the attribute to a value that is known only after the apply.
  void warn_if_unknown(const Resource& resource, const std::string& path);

  /// Returns the `nines/` tags of a resource, or of the instances of a block.
  const Corrections& corrections_of(const std::string& address) const;

  const ImportOptions& options;
  PlanSide side;
  ResourceList resources;
  References references;
  ZoneFinder zones;
  Infrastructure infrastructure;
  GroupedWarnings warnings;
  std::map<std::string, Corrections> corrections;  ///< by address
  std::vector<std::string> read_replicas;          ///< addresses
  std::vector<std::string> removed_dependencies;   ///< the items of `--without` that were used
};

/// For instances, Auto Scaling groups and ECS services: the identities of their target groups. A
/// Classic Load Balancer counts as its own target group.
using TargetGroupsOfServers = std::map<const Resource*, std::vector<std::string>>;

/// Throws PlanError for a tag that is not valid.
void read_tags(Reading& reading);
TargetGroupsOfServers find_target_groups(Reading& reading);
void read_servers(Reading& reading, const TargetGroupsOfServers& target_groups);
/// Reads the load balancers, and groups the server sets into backends.
void read_balancers(Reading& reading);
void read_databases(Reading& reading);
/// Returns how long the resource keeps its automated backups; 0 if it has none.
int backup_days(const Resource& resource);
/// Returns the attributes that say how many copies of its data a resource keeps.
DraftSettings redundancy_settings(const Resource& resource);
/// Names the objects of both sides, so that an address has the same name before and after.
void assign_names(Infrastructure& after, Infrastructure& before);
/// Finds the entries and what they need. Throws PlanError if `--entry` names nothing after the
/// plan.
void find_services(Reading& reading);

}  // namespace nines::terraform
