#include "topologies/importing/terraform/plan.hpp"

#include <algorithm>
#include <set>

#include <fmt/format.h>

#include "topologies/importing/terraform/address.hpp"

namespace nines::terraform {
namespace {

Resource resource_at(std::string_view address, const Json& values) {
  const std::vector<AddressStep> steps = split_address(address);
  std::span<const AddressStep> rest = steps;
  while (rest.size() > 2 && rest[0].text == "module") rest = rest.subspan(rest[2].is_key ? 3 : 2);
  Resource resource{.address = join_address(steps),
                    .module = join_address(std::span(steps).first(steps.size() - rest.size())),
                    .is_data = !rest.empty() && rest[0].text == "data",
                    .values = &values,
                    .unknown = &null_json(),
                    .previous = &null_json()};
  const std::size_t block_length = resource.is_data ? 3 : 2;
  if (rest.size() < block_length || !(values.is_object() || values.is_null())) {
    throw PlanError("a resource has no valid 'address' or 'values'",
                    "import the unedited output of 'terraform show -json'");
  }
  resource.block = join_address(rest.first(block_length));
  if (rest.size() > block_length) resource.key = rest[block_length].text;
  resource.type = rest[block_length - 2].text;
  if (resource.type.starts_with("aws_alb")) resource.type.replace(0, 7, "aws_lb");
  return resource;
}

void collect_resources(const Json& module, std::vector<Resource>& resources) {
  const std::string_view module_address = text_of(member_of(module, "address"));
  for (const Json& entry : elements_of(member_of(module, "resources"))) {
    if (entry.contains("deposed_key")) continue;  // left over from a failed replacement
    // In a state, Terraform 0.12 writes addresses without their module and key.
    std::string address(text_of(member_of(entry, "address")));
    if (!module_address.empty() && !address.starts_with("module."))
      address = fmt::format("{}.{}", module_address, address);
    if (const Json& key = member_of(entry, "index"); !key.is_null() && !address.ends_with(']'))
      address += fmt::format("[{}]", key.dump());
    resources.push_back(resource_at(address, member_of(entry, "values")));
  }
  for (const Json& child : elements_of(member_of(module, "child_modules")))
    collect_resources(child, resources);
}

std::vector<Resource> resources_in(const Json& values) {
  std::vector<Resource> resources;
  collect_resources(member_of(values, "root_module"), resources);
  return resources;
}

/// The entries of `resource_changes`.
struct PlannedChanges {
  std::map<std::string, const Json*> by_address = {};
  std::map<std::string, std::string> new_addresses = {};  ///< of moved resources, by old address
  bool has_deletion = false;
};

PlannedChanges read_planned_changes(const Json& document) {
  PlannedChanges changes;
  for (const Json& entry : elements_of(member_of(document, "resource_changes"))) {
    if (entry.contains("deposed")) continue;
    const std::string_view address = text_of(member_of(entry, "address"));
    const Json& change = member_of(entry, "change");
    changes.by_address.emplace(join_address(split_address(address)), &change);
    if (const auto old = text_of(member_of(entry, "previous_address")); !old.empty())
      changes.new_addresses.emplace(join_address(split_address(old)), address);
    const Json::array_t& actions = elements_of(member_of(change, "actions"));
    if (actions.size() == 1 && text_of(actions.front()) == "delete") changes.has_deletion = true;
  }
  return changes;
}

/// Returns the resources of `prior_state`, or else the `before` values of the changes.
std::vector<Resource> existing_resources(const Json& document, const PlannedChanges& changes) {
  std::vector<Resource> resources =
      resources_in(member_of(member_of(document, "prior_state"), "values"));
  for (Resource& resource : resources) {
    const auto moved = changes.new_addresses.find(resource.address);
    if (moved != changes.new_addresses.end())
      resource = resource_at(moved->second, *resource.values);
  }
  if (document.contains("prior_state")) return resources;
  for (const auto& [address, change] : changes.by_address) {
    if (const Json& before = member_of(*change, "before"); before.is_object())
      resources.push_back(resource_at(address, before));
  }
  return resources;
}

/// Returns the resources of `planned_values`, or else the `after` values of the changes.
std::vector<Resource> planned_resources(const Json& document, const PlannedChanges& changes) {
  std::vector<Resource> resources = resources_in(member_of(document, "planned_values"));
  if (!document.contains("planned_values")) {
    for (const auto& [address, change] : changes.by_address) {
      if (const Json& after = member_of(*change, "after"); after.is_object())
        resources.push_back(resource_at(address, after));
    }
  }
  for (Resource& resource : resources) {
    const auto change = changes.by_address.find(resource.address);
    if (change == changes.by_address.end()) continue;
    resource.unknown = &member_of(*change->second, "after_unknown");
    resource.previous = &member_of(*change->second, "before");
    const Json::array_t& actions = elements_of(member_of(*change->second, "actions"));
    if (actions.size() != 2) continue;
    resource.replacement = text_of(actions.front()) == "create" ? Replacement::create_first
                                                                : Replacement::delete_first;
  }
  return resources;
}

}  // namespace

bool is_plan(const Json& document) {
  return document.contains("planned_values") || document.contains("resource_changes");
}

ResourceList::ResourceList(const Json& document, PlanSide side) {
  if (is_plan(document)) {
    read_plan(document, side);
  } else if (side == PlanSide::after) {
    resources_ = resources_in(member_of(document, "values"));
  }
  sort_and_index();
}

void ResourceList::read_plan(const Json& document, PlanSide side) {
  const PlannedChanges changes = read_planned_changes(document);
  std::vector<Resource> existing = existing_resources(document, changes);
  if (side == PlanSide::before) {
    resources_ = std::move(existing);
    return;
  }
  resources_ = planned_resources(document, changes);
  deletes_resources_ = changes.has_deletion;
  std::set<std::string> planned;
  for (const Resource& resource : resources_) planned.insert(resource.address);
  // A plan made with -target or -refresh-only leaves out resources that continue to exist.
  const bool is_partial = !flag_of(member_of(document, "complete")).value_or(true) ||
                          (planned.empty() && changes.by_address.empty());
  for (Resource& resource : existing) {
    if (planned.contains(resource.address) || changes.by_address.contains(resource.address))
      continue;
    // Data sources that were read while planning appear only in `prior_state`.
    if (resource.is_data || is_partial) {
      resources_.push_back(std::move(resource));
    } else {
      omits_existing_resources_ = true;
    }
  }
}

void ResourceList::sort_and_index() {
  std::ranges::stable_sort(resources_, is_address_before, &Resource::address);
  const auto duplicate = std::ranges::adjacent_find(resources_, {}, &Resource::address);
  if (duplicate != resources_.end()) {
    throw PlanError(Message("two resources have the address '{}'", duplicate->address),
                    "import the unedited output of 'terraform show -json'");
  }
  const Resource* previous = nullptr;
  for (Resource& resource : resources_) {
    if (previous != nullptr && previous->module == resource.module &&
        previous->block == resource.block)
      resource.position = previous->position + 1;
    if (!resource.is_data) managed_by_type_[resource.type].push_back(&resource);
    previous = &resource;
  }
}

std::span<const Resource* const> ResourceList::managed(std::string_view type) const {
  const auto found = managed_by_type_.find(type);
  if (found == managed_by_type_.end()) return {};
  return found->second;
}

const Resource* ResourceList::find(std::string_view address) const {
  const auto found =
      std::ranges::lower_bound(resources_, address, is_address_before, &Resource::address);
  return found != resources_.end() && found->address == address ? &*found : nullptr;
}

}  // namespace nines::terraform
