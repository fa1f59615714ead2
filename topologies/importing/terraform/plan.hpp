// Lists the resources in the output of `terraform show -json`, before or after the plan is applied.
// The format is described in Terraform's manual, "JSON Output Format".
#pragma once

#include <map>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "topologies/importing/common/import_result.hpp"
#include "topologies/importing/terraform/json.hpp"
#include "topologies/importing/terraform/resource.hpp"

namespace nines::terraform {

/// Returns true for a plan, and false for a state.
bool is_plan(const Json& document);

/// One side of a plan, or a state. It points into `document`, which must outlive it.
class ResourceList {
 public:
  ResourceList(const Json& document, PlanSide side);
  ResourceList(const ResourceList&) = delete;
  ResourceList& operator=(const ResourceList&) = delete;

  /// Returns resources and data sources, sorted by address. A resource that the plan moves has its
  /// new address on both sides.
  const std::vector<Resource>& all() const { return resources_; }
  /// Returns the resources of a type, without data sources.
  std::span<const Resource* const> managed(std::string_view type) const;
  /// Returns null if there is no such resource.
  const Resource* find(std::string_view address) const;
  /// True if the plan neither keeps nor deletes some existing resources, as with `-target`.
  bool omits_existing_resources() const { return omits_existing_resources_; }
  bool deletes_resources() const { return deletes_resources_; }

 private:
  void read_plan(const Json& document, PlanSide side);
  void sort_and_index();

  std::vector<Resource> resources_;
  std::map<std::string, std::vector<const Resource*>, std::less<>> managed_by_type_;
  bool omits_existing_resources_ = false;
  bool deletes_resources_ = false;
};

}  // namespace nines::terraform
