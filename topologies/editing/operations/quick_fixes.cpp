#include "topologies/editing/operations/quick_fixes.hpp"

#include <algorithm>
#include <functional>
#include <string_view>

#include "engine/base/lists.hpp"
#include "models/catalogue/catalogue.hpp"
#include "topologies/editing/operations/cabling.hpp"
#include "topologies/editing/operations/cited_values.hpp"
#include "topologies/editing/operations/compound_edits.hpp"
#include "topologies/editing/operations/hosting_edits.hpp"
#include "topologies/layout/connections.hpp"

namespace nines {
namespace {

struct FixCandidate {
  QuickFix::Kind kind;
  std::string written_or_removed_text;
  std::function<bool(EditableDocument&)> apply;
};
using FixCandidates = std::vector<FixCandidate>;

KeyPath path_prefix(const KeyPath& path, std::size_t length) {
  return {path.begin(), path.begin() + static_cast<std::ptrdiff_t>(length)};
}

const TopologyGroup* group_at_path(const Topology& topology, const KeyPath& path) {
  if (path.size() < 2 || path[0] != "groups") return nullptr;
  const auto it = std::ranges::find(topology.groups, path[1], &TopologyGroup::declared_name);
  return it == topology.groups.end() ? nullptr : &*it;
}

/// Changes a group's policy to `active_active`. Drops the failover and keys that the policy lacks.
bool convert_to_active_active(EditableDocument& edit, const KeyPath& group) {
  const MapSchema& active_active_schema =
      std::ranges::find(all_policies(), "active_active", [](const Policy& p) {
        return p.schema.name;
      })->schema;
  const std::vector<MapEntry> entries = edit.find(group)->entries;
  for (const MapEntry& entry : entries) {
    const std::string& key = entry.key.text;
    const bool keep = key == "policy" || key == "members" || key.starts_with("depends_on") ||
                      key == "source" ||
                      (key != "detection" && key != "failover" &&
                       find_parameter(active_active_schema, key) != nullptr);
    if (!keep && !erase_value_and_citation(edit, {group[0], group[1], key})) return false;
  }
  return edit.set({group[0], group[1], "policy"}, "active_active");
}

void add_group_fixes(FixCandidates& candidates, const Topology& topology, const KeyPath& path,
                     const Diagnostic& problem) {
  const TopologyGroup* const group = group_at_path(topology, path);
  if (group == nullptr) return;
  const std::size_t member_count = group->members_across_shards().size();
  // Removing only the lease would leave the next problem: a group without a replica.
  const bool lacks_standby =
      problem.kind == DiagnosticKind::too_few_members ||
      (problem.kind == DiagnosticKind::ineffective_key && path.back() == "lease");
  if (member_count == 1 && group->policy != nullptr && group->policy->has_active_standby_roles &&
      lacks_standby) {
    candidates.push_back({QuickFix::Kind::drop_failover, path[1], [=](EditableDocument& edit) {
                            return convert_to_active_active(edit, path_prefix(path, 2));
                          }});
  }
  const bool counts_members =
      path.size() == 3 && group->policy != nullptr && !group->source->has("votes") &&
      (path[2] == "replicas" ||
       std::ranges::any_of(group->policy->keys_capped_by_member_count,
                           [&](auto field) { return (group->spec.*field).key_name == path[2]; }));
  if (counts_members && member_count > 0 &&
      group->source->number_or(path[2], 0.0) > static_cast<double>(member_count)) {
    const std::string count = std::to_string(member_count);
    candidates.push_back({QuickFix::Kind::set_value, path.back() + ": " + count,
                          [=](EditableDocument& edit) { return edit.set(path, count); }});
  }
}

/// Returns the text with the hint of `problem` in place. A hint corrects what was typed, such as a
/// missing bracket or space, which the parsed tree may not show.
std::string text_with_hint(const SourceText& source, const Diagnostic& problem) {
  return with_replacements(source.text(),
                           {{problem.span.begin, problem.span.end, problem.hint.fix->yaml}});
}

void add_fixes_from_hint(FixCandidates& candidates, const SourceText& source, const KeyPath& path,
                         const Diagnostic& problem) {
  if (!problem.hint.fix || problem.hint.fix->kind == Fix::Kind::manual) return;
  const Fix& fix = *problem.hint.fix;
  if (fix.kind != Fix::Kind::set_key) {
    const auto use_hint = [text = text_with_hint(source, problem)](EditableDocument& edit) {
      edit = EditableDocument(text);
      return edit.is_valid_yaml();
    };
    candidates.push_back({QuickFix::Kind::set_value, fix.yaml, use_hint});
    return;
  }
  std::vector<KeyPath> map_paths;
  if (!fix.map_path.empty()) map_paths.push_back(fix.map_path);
  for (std::size_t length = path.size() + 1; length-- > 0;)
    map_paths.push_back(path_prefix(path, length));
  for (KeyPath& key_path : map_paths) {
    key_path.push_back(fix.key());
    candidates.push_back({QuickFix::Kind::set_value, fix.yaml,
                          [=](EditableDocument& edit) { return edit.set(key_path, fix.value()); }});
  }
}

/// Adds fixes that remove the invalid YAML value, or its parent. Removing a whole top-level section
/// is offered only if it is unknown or unused.
void add_removal_fixes(FixCandidates& candidates, const KeyPath& path, const YamlValue& root,
                       const Diagnostic& problem) {
  const std::size_t min_length =
      problem.kind == DiagnosticKind::unknown_key || problem.kind == DiagnosticKind::unused_entry
          ? 1
          : 2;
  for (std::size_t length = path.size(); length >= min_length; --length) {
    const KeyPath removed_path = path_prefix(path, length);
    // Never remove a whole element because one of its values is wrong, except a group that has no
    // valid members.
    const bool removes_element =
        length == 2 && path.size() > 2 &&
        (path[0] == "components" || (path[0] == "groups" && path[2] != "members"));
    if (length + 1 < path.size() || removes_element) return;
    const YamlValue* const node = find_node(root, removed_path);
    const bool is_list_item =
        node != nullptr && node->kind == YamlValue::Kind::scalar &&
        find_node(root, path_prefix(removed_path, length - 1))->kind == YamlValue::Kind::sequence;
    candidates.push_back(
        {QuickFix::Kind::remove_entry, is_list_item ? node->text : removed_path.back(),
         [removed_path](EditableDocument& edit) {
           const auto location =
               removed_path.size() == 2 ? locate_entry(edit.root(), removed_path[1]) : std::nullopt;
           return location && location->section == removed_path[0]
                      ? remove_elements(edit, {removed_path[1]})
                      : erase_value_and_citation(edit, removed_path);
         }});
  }
}

/// Adds the removal of a whole group of devices that has no links yet.
void add_group_removal(FixCandidates& candidates, const Topology& topology, const KeyPath& path) {
  const std::optional<ComponentOrGroupRef> marked =
      path.size() == 2 ? find_element(topology, path[1]) : std::nullopt;
  if (!marked) return;
  const TopologyGroup* const group = marked->is_group ? &topology.groups[marked->index]
                                                      : group_containing(topology, marked->index);
  if (group == nullptr || !is_device_group(topology, *group) ||
      topology.link_endpoints().contains(group->members.front().index))
    return;
  ElementNames names = names_of(topology, group->component_members());
  names.push_back(group->name);
  candidates.push_back({QuickFix::Kind::remove_entry, group->name,
                        [names](EditableDocument& edit) { return remove_elements(edit, names); }});
}

bool has_message(const std::vector<Diagnostic>& problems, const Message& message) {
  return std::ranges::find(problems, message, &Diagnostic::message) != problems.end();
}

/// Returns true if `edit` removed `problem` and caused no new error. Also erases any YAML keys that
/// the loader reports as having no effect after the edit.
bool erase_ineffective_keys_and_verify_fix(EditableDocument& edit, const LoadResult& before,
                                           const Diagnostic& problem) {
  constexpr int kMaxIneffectiveKeys = 12;
  for (int round = 0; round < kMaxIneffectiveKeys; ++round) {
    const LoadResult after = load_edited_design(before, edit, ComputeHash::no);
    if (has_message(after.errors, problem.message) || has_message(after.warnings, problem.message))
      return false;
    const auto new_error = std::ranges::find_if(after.errors, [&](const Diagnostic& d) {
      // What a removed entry referred to may be left unused, which is the next problem.
      const bool follows = d.kind == DiagnosticKind::unused_entry && d.kind == problem.kind;
      return !follows && !has_message(before.errors, d.message);
    });
    if (new_error == after.errors.end()) return true;
    if (new_error->kind != DiagnosticKind::ineffective_key ||
        !erase_value_and_citation(edit, key_path_at(after.root, new_error->span.begin)))
      return false;
  }
  return false;
}

/// Applies the hint of a syntax error, such as a missing bracket, if the design is then valid.
std::optional<QuickFix> fix_syntax_error(const LoadResult& loaded, const Diagnostic& problem) {
  if (!problem.hint.fix || problem.hint.fix->kind == Fix::Kind::manual) return std::nullopt;
  const std::string text = text_with_hint(loaded.source, problem);
  if (!load_topology(loaded.source.path(), text, loaded.data_files, ComputeHash::no).topology)
    return std::nullopt;
  return QuickFix{QuickFix::Kind::set_value, problem.hint.fix->yaml, text};
}

/// Returns true if the hint lists examples that have nothing to do with what the user typed.
bool hint_only_lists_examples(const LoadResult& loaded, const Diagnostic& problem) {
  return problem.hint.fix && problem.hint.fix->kind == Fix::Kind::example &&
         loaded.source.text_at(problem.span).find_first_of("0123456789") == std::string_view::npos;
}

}  // namespace

std::optional<QuickFix> find_quick_fix(const LoadResult& loaded, const Diagnostic& problem) {
  if (loaded.root.kind != YamlValue::Kind::map) return fix_syntax_error(loaded, problem);
  if (hint_only_lists_examples(loaded, problem)) return std::nullopt;
  const KeyPath path = key_path_at(loaded.root, problem.span.begin);
  FixCandidates candidates;
  if (problem.kind == DiagnosticKind::missing_link)
    candidates.push_back({QuickFix::Kind::add_links, {}, add_missing_links});
  if (problem.kind == DiagnosticKind::shared_host && path.size() == 2) {
    candidates.push_back({QuickFix::Kind::spread_members, path[1], [=](EditableDocument& edit) {
                            return spread_over_hosts(edit, {path[1]});
                          }});
  }
  if (loaded.topology) add_group_fixes(candidates, *loaded.topology, path, problem);
  if (loaded.partial_topology) add_group_fixes(candidates, *loaded.partial_topology, path, problem);
  if (problem.kind == DiagnosticKind::unused_entry)
    add_group_removal(candidates, any_topology_of(loaded), path);
  // The hints about a missing relation only show how to write one. Which one is the user's choice.
  if (problem.kind != DiagnosticKind::missing_link && problem.kind != DiagnosticKind::unused_entry)
    add_fixes_from_hint(candidates, loaded.source, path, problem);
  // A warning may describe an intended design, so offer removal only if the entry is unused.
  if (problem.kind == DiagnosticKind::unused_entry ||
      (!problem.is_warning && problem.kind != DiagnosticKind::missing_link))
    add_removal_fixes(candidates, path, loaded.root, problem);
  const EditableDocument unchanged(loaded.source.text());
  for (const FixCandidate& candidate : candidates) {
    EditableDocument edit = unchanged;
    if (!candidate.apply(edit) || !erase_ineffective_keys_and_verify_fix(edit, loaded, problem))
      continue;
    if (std::optional<std::string> text = edit.text())
      return QuickFix{candidate.kind, candidate.written_or_removed_text, *std::move(text)};
  }
  return std::nullopt;
}

}  // namespace nines
