#include "topologies/editing/operations/alternatives.hpp"

#include <algorithm>
#include <functional>
#include <utility>

#include <fmt/format.h>

#include "engine/base/lists.hpp"
#include "topologies/document/write.hpp"
#include "topologies/editing/design_diff.hpp"
#include "topologies/editing/operations/cited_values.hpp"
#include "topologies/editing/operations/compound_edits.hpp"
#include "topologies/editing/operations/redundancy.hpp"
#include "topologies/editing/operations/replication_edits.hpp"
#include "topologies/editing/what_if.hpp"

namespace nines {
namespace {

/// Returns `variant` loaded from a text of its own: the design's text after `edit` if that gives
/// the same topology, or else the expanded text.
LoadResult with_own_text(const LoadResult& design, LoadResult variant,
                         const std::function<bool(EditableDocument&)>& edit) {
  if (!variant.topology) return variant;
  if (EditableDocument text(design.source.text()); edit(text)) {
    LoadResult edited = load_edited_design(design, text);
    if (edited.topology && diff_designs(*variant.topology, *edited.topology).empty()) return edited;
  }
  return load_topology(design.source.path(), expanded_text_of_variant(design, variant),
                       design.data_files);
}

/// Key paths with their new values.
using SettingAssignments = std::vector<std::pair<KeyPath, std::string>>;

LoadResult with_changes(const LoadResult& design, const SettingAssignments& assignments,
                        const std::vector<std::string>& removals) {
  WhatIf what_if{.assignments = {}, .removals = removals};
  for (const auto& [path, value] : assignments)
    what_if.assignments.push_back(join(path, ".") + "=" + value);
  return with_own_text(design, apply_what_if(design, what_if).loaded, [&](EditableDocument& edit) {
    return (removals.empty() || remove_elements(edit, removals)) &&
           std::ranges::all_of(assignments, [&](const auto& assignment) {
             return edit.set(assignment.first, assignment.second);
           });
  });
}

bool use_catalogue_entry(EditableDocument& edit, const std::vector<std::string>& components,
                         const std::string& entry_name) {
  return std::ranges::all_of(components, [&](const std::string& name) {
    const auto location =
        split_from_name_range(edit, name) ? locate_entry(edit.root(), name) : std::nullopt;
    if (!location) return false;
    edit.erase({location->section, location->key, "failures"});
    return edit.set({location->section, location->key, "part"}, entry_name);
  });
}

/// `apply_what_if` appends its command-line options to the title.
void restore_title(EditableDocument& edit, const LoadResult& design) {
  const YamlValue* const title = design.root.find("title");
  title != nullptr ? edit.set({"title"}, yaml_scalar(title->text, false)) : edit.erase({"title"});
}

}  // namespace

LoadResult design_without_element(const LoadResult& design, const std::string& name) {
  LoadResult reduced = with_changes(design, {}, {name});
  if (reduced.topology || !reduced.partial_topology) return reduced;
  SettingAssignments lowered;
  for (const TopologyGroup& group : reduced.partial_topology->groups) {
    if (!group.source->is_explicit("min_healthy") ||
        group.source->at("min_healthy").source_text == "all")
      continue;
    const auto remaining = static_cast<double>(group.members_across_shards().size());
    if (std::strtod(group.source->at("min_healthy").source_text.c_str(), nullptr) > remaining) {
      lowered.emplace_back(KeyPath{"groups", group.declared_name(), "min_healthy"},
                           fmt::format("{}", remaining));
    }
  }
  return lowered.empty() ? reduced : with_changes(design, lowered, {name});
}

LoadResult with_cloned_component(const LoadResult& design, const std::string& component) {
  EditableDocument edit(design.source.text());
  // A plain clone serves where the usual settings do not fit, or else shows what is wrong.
  const bool is_added = !add_one_more(edit, component, design.data_files).empty() ||
                        !clone_element(edit, component).empty();
  return is_added ? load_edited_design(design, edit) : LoadResult{design.source};
}

LoadResult with_doubled_workload(const LoadResult& design) {
  SettingAssignments doubled;
  for (const TopologyService& service : design.topology->services) {
    for (const char* const key : {"reads", "writes"}) {
      if (!service.has_workload() || !service.source->map("workload").is_explicit(key)) continue;
      doubled.emplace_back(
          KeyPath{"services", service.name, "workload", key},
          fmt::format("{:.6g}/s", 2 * service.source->map("workload").number(key)));
    }
  }
  return with_changes(design, doubled, {});
}

bool switch_replication_mode(EditableDocument& edit, const Topology& topology,
                             const std::string& group, const std::string& mode,
                             const std::string& lag) {
  const auto found = std::ranges::find(topology.groups, group, &TopologyGroup::declared_name);
  if (found == topology.groups.end() || !set_replication_mode(edit, group, mode)) return false;
  const auto set = [&](const char* key, const std::string& value) {
    return set_uncited_value(edit, {"groups", group, "replication", key}, yaml_scalar(value, true));
  };
  // Waiting for all of several replicas would make each of them a single point of failure.
  const bool waits_for_one =
      mode == "synchronous" && found->members.size() > 2 &&
      replication_modes(topology, *found) == std::vector<std::string>{"asynchronous"};
  if (waits_for_one && !set("acknowledged_by", "1")) return false;
  return mode != "asynchronous" || lag.empty() || set("lag", lag);
}

LoadResult with_replication_mode(const LoadResult& design, const std::string& group,
                                 const std::string& mode, const std::string& lag) {
  EditableDocument edit(design.source.text());
  if (!switch_replication_mode(edit, *design.topology, group, mode, lag)) return {design.source};
  return load_edited_design(design, edit);
}

LoadResult with_failure_modes_from_catalogue(const LoadResult& design,
                                             const std::vector<std::string>& components,
                                             const std::string& entry_name) {
  const auto use_entry = [&](EditableDocument& edit) {
    return use_catalogue_entry(edit, components, entry_name);
  };
  // Only the expanded document is sure to drop the failure modes that the components inherit.
  EditableDocument expanded("");
  expanded.root_to_edit() = to_expanded_document(*design.topology);
  if (!use_entry(expanded)) return {design.source};
  return with_own_text(design, load_topology(design.source, expanded.root(), design.data_files),
                       use_entry);
}

std::string expanded_text_of_variant(const LoadResult& design, const LoadResult& variant) {
  const std::string text = to_expanded_yaml_text(*variant.topology, variant.data_files);
  EditableDocument edit(text);
  restore_title(edit, design);
  for (const TopologyComponent& component : variant.topology->components) {
    if (const YamlValue* const position = find_node(design.root, {"layout", component.name}))
      edit.set({"layout", component.name}, to_flow_yaml(*position));
  }
  return edit.text().value_or(text);
}

std::string text_of_variant(const LoadResult& design, const LoadResult& variant) {
  // The text may move to a folder that lacks the data files.
  if (variant.data_files.contents.empty()) {
    EditableDocument edit(design.source.text());
    edit.root_to_edit() = variant.root;
    restore_title(edit, design);
    // The pieces of a split range keep their places in it, which a text cannot say.
    const LoadResult loaded = load_edited_design(design, edit);
    if (loaded.topology && loaded.topology->input_hash == variant.topology->input_hash)
      return loaded.source.text();
  }
  return expanded_text_of_variant(design, variant);
}

std::vector<std::string> replication_modes(const Topology& topology, const TopologyGroup& group) {
  std::vector<std::string> modes;
  for (const ReplicaFeed& feed : replica_feeds(topology, group)) add_unique(modes, feed.mode());
  return modes;
}

}  // namespace nines
