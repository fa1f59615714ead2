// Applies the steps of a change to a design, and prices the result.
#include <algorithm>
#include <set>

#include <fmt/format.h>

#include "engine/base/lists.hpp"
#include "topologies/editing/changes/generator.hpp"
#include "topologies/editing/changes/relocate.hpp"
#include "topologies/editing/design_diff.hpp"
#include "topologies/editing/document_paths.hpp"
#include "topologies/editing/operations/alternatives.hpp"
#include "topologies/editing/operations/cited_values.hpp"
#include "topologies/editing/operations/compound_edits.hpp"
#include "topologies/editing/operations/editable_document.hpp"
#include "topologies/editing/operations/element_entries.hpp"
#include "topologies/editing/operations/hosting_edits.hpp"
#include "topologies/editing/operations/redundancy.hpp"
#include "topologies/editing/operations/topology_edits.hpp"
#include "topologies/editing/range_edits.hpp"
#include "topologies/editing/tree_edits.hpp"
#include "topologies/editing/what_if.hpp"
#include "topologies/features/failures/domains.hpp"

namespace nines {
namespace {

/// Removes the empty failure domains from `edit`, if they are the only errors of `loaded`, which is
/// its design. Returns the design that is left.
LoadResult remove_empty_domains(EditableDocument& edit, LoadResult loaded) {
  // The keys of an empty domain have no effect either, such as its `destroys_data`.
  const auto may_be_about_empty_domain = [](const Diagnostic& error) {
    return error.kind == DiagnosticKind::unused_entry ||
           error.kind == DiagnosticKind::ineffective_key;
  };
  while (!loaded.topology && loaded.partial_topology &&
         std::ranges::all_of(loaded.errors, may_be_about_empty_domain)) {
    const Topology& topology = *loaded.partial_topology;
    const ElementNames empty = names_of(topology, unused_domains(topology));
    if (std::ssize(empty) <
            std::ranges::count(loaded.errors, DiagnosticKind::unused_entry, &Diagnostic::kind) ||
        !remove_elements(edit, empty))
      break;
    LoadResult reduced = load_edited_design(loaded, edit);
    if (!reduced.topology && reduced.errors.empty()) break;  // the text cannot express it
    loaded = std::move(reduced);
  }
  return loaded;
}

bool is_already_owned(const TopologyComponent* component) {
  return component != nullptr && component->spec->cost && component->spec->cost->owned;
}

bool holds_tier(const Topology& topology, const std::string& domain) {
  return std::ranges::any_of(find_tiers(topology), [&](const Tier& tier) {
    return std::ranges::any_of(tier.members,
                               [&](auto* m) { return is_within(topology, *m, domain); });
  });
}

}  // namespace

class ChangeGenerator::Editor {
 public:
  Editor(const ChangeGenerator& generator, const LoadResult& design)
      : generator_(generator), design_(design), edit_(design.source.text()) {}

  bool apply(const ChangeStep& step) {
    const auto& [kind, target, value] = step;
    switch (kind) {
      case ChangeStep::Kind::add:
        return place(add_one_more(edit_, target, design_.data_files), value);
      case ChangeStep::Kind::remove:
        return remove_member(target);
      case ChangeStep::Kind::move:
        return place(target, value);
      case ChangeStep::Kind::set_type:
        return set_key(target, {"type"}, yaml_scalar(value, true));
      case ChangeStep::Kind::set_mode:
        return set_mode(target, value);
      case ChangeStep::Kind::add_witness:
        return add_witness(target, value);
      case ChangeStep::Kind::add_backup:
        return add_backup(target);
      case ChangeStep::Kind::duplicate:
        return duplicate(target, value);
      case ChangeStep::Kind::give_up:
        return give_up(target);
      case ChangeStep::Kind::share_hosts:
        break;
    }
    return restart_guests_elsewhere(edit_, target);
  }

  /// Returns a design without a topology. It has errors if a step has led to an invalid design.
  LoadResult failure() const { return invalid_.value_or(LoadResult{design_.source}); }

  LoadResult finish() {
    LoadResult changed = remove_empty_domains(edit_, load_edited_design(design_, edit_));
    if (!changed.topology) return changed;
    const YamlValue loaded_root = edit_.root();
    for (const TopologyGroup& group : changed.topology->groups)
      restore_stated_keys(*changed.topology, group);
    for (const TopologyComponent& component : changed.topology->components) {
      if (!restore_ownership(component)) return {design_.source};
    }
    // A domain that all tiers have left needs its switches and power no more.
    for (const auto& [name, domain] : generator_.domains_) {
      if (find_component(*changed.topology, "domain:" + name) != nullptr &&
          !holds_tier(*changed.topology, name) && holds_tier(*design_.topology, name))
        give_up("domains." + name);
    }
    return are_equal_trees(edit_.root(), loaded_root) ? changed
                                                      : load_edited_design(design_, edit_);
  }

 private:
  /// Returns the topology of the steps so far. If they are invalid, records that and returns null.
  LazilyCompiledTopologyPtr validate() {
    LazilyCompiledTopologyPtr topology = edit_.load_tree(design_.data_files).topology;
    if (!topology) invalid_ = load_edited_design(design_, edit_);  // errors need a text to point to
    return topology;
  }

  bool duplicate(const std::string& name, const std::string& type) {
    const std::string copy = make_redundant(edit_, name, design_.data_files);
    return !copy.empty() && (type.empty() || set_key(copy, {"type"}, yaml_scalar(type, true)));
  }

  bool set_mode(const std::string& group, const std::string& mode) {
    const LazilyCompiledTopologyPtr before = validate();
    return before && switch_replication_mode(edit_, *before, group, mode) && validate();
  }

  /// A group drops the keys that another replication mode or a single member cannot use. If it
  /// comes back, it gets the values of today's file again, and not the defaults of the editor.
  void restore_stated_keys(const Topology& changed, const TopologyGroup& group) {
    const std::string& name = group.declared_name();
    const Topology& today = *generator_.today_.topology;
    const auto stated = std::ranges::find(today.groups, group.name, &TopologyGroup::name);
    const Topology& parent = *design_.topology;
    const auto last = std::ranges::find(parent.groups, group.name, &TopologyGroup::name);
    if (stated == today.groups.end() || last == parent.groups.end()) return;
    const std::vector<std::string> modes = replication_modes(changed, group);
    const bool is_in_stated_mode = modes == replication_modes(today, *stated);
    const bool regains_mode = is_in_stated_mode && modes != replication_modes(parent, *last);
    const bool regains_peer = last->members.size() == 1 && group.members.size() > 1;
    if (!regains_mode && !regains_peer) return;
    const YamlValue& root = generator_.today_.root;
    for (const auto& [key, value] :
         find_node(root, {"groups", locate_entry(root, name)->key})->entries) {
      const bool was_dropped = key.text == "replication"
                                   ? is_in_stated_mode
                                   : regains_peer && !last->source->is_explicit(key.text);
      EditableDocument trial = edit_;
      if (was_dropped && split_from_name_range(trial, name) &&
          set_uncited_value(trial, {"groups", name, key.text}, to_flow_yaml(value)) &&
          load_edited_design(design_, trial, ComputeHash::no).topology)
        edit_ = std::move(trial);
    }
  }
  bool set_key(const std::string& name, const KeyPath& keys, const std::string& value) {
    if (!split_from_name_range(edit_, name)) return false;
    KeyPath path{locate_entry(edit_.root(), name)->section, strip_domain_prefix(name)};
    append(path, keys);
    return edit_.set(path, value);
  }
  bool declare(const std::string& domain) {
    if (locate_entry(edit_.root(), "domain:" + domain)) return true;
    const auto known = generator_.domains_.find(domain);
    return known != generator_.domains_.end() &&
           std::ranges::all_of(known->second.parents, [&](const auto& p) { return declare(p); }) &&
           edit_.set({"domains", domain}, known->second.yaml);
  }
  bool place(const std::string& name, const std::string& domain) {
    return !name.empty() &&
           (domain.empty() || (declare(domain) && relocate_component(edit_, name, domain)));
  }

  /// Removal also drops the references to a member. If one of them mattered, or if a member never
  /// fails, the smaller design would look better than it is.
  bool remove_member(const std::string& name) {
    const Topology topology = parse_topology(edit_);
    const TopologyComponent* const member = find_component(topology, name);
    if (member == nullptr || is_irreplaceable(topology, *member) ||
        (member->failure_modes().empty() && member->candidate_hosts.empty()))
      return false;
    // A lone member needs a lease only from the store that its group depends on.
    const TopologyGroup* const group =
        group_containing(topology, find_element(topology, name)->index);
    if (group != nullptr && group->members.size() == 2 && !group->spec.failover_depends_on)
      erase_value_and_citation(edit_, {"groups", group->declared_name(), "lease"});
    return remove_elements(edit_, {name});
  }

  /// Changes nothing on failure.
  bool give_up(const std::string& key_path) {
    const LoadResult before = load_edited_design(design_, edit_);
    const std::size_t name_begin = key_path.find('.') + 1;
    WhatIf removal;
    for (const std::string& name : members_of(key_path.substr(name_begin)))
      removal.removals.push_back(key_path.substr(0, name_begin) + name);
    const LoadResult after = apply_what_if(before, removal).loaded;
    if (!after.topology && !after.errors.empty()) invalid_ = after;
    if (!before.topology || !after.topology ||
        after.topology->services.size() != before.topology->services.size())
      return false;
    EditableDocument trial = edit_;
    const std::vector<DesignChange> removed = diff_designs(*before.topology, *after.topology);
    if (removed.empty() || !remove_elements(trial, removed.front().element_names)) return false;
    LoadResult reduced = remove_empty_domains(trial, load_edited_design(design_, trial));
    if (!reduced.topology) {
      invalid_ = std::move(reduced);
      return false;
    }
    edit_ = std::move(trial);
    return true;
  }

  /// The witness is of the type `witness` if the file has one, and otherwise like a member.
  bool add_witness(const std::string& group, const std::string& domain) {
    const std::vector<std::string> members = members_by_group(parse_topology(edit_))[group];
    const std::string name = unused_name(edit_.root(), "witness");
    const std::string clone = members.empty() ? "" : clone_element(edit_, members.back());
    if (!place(clone, domain) || !move_to_group(edit_, clone, "") ||
        !rename_element(edit_, clone, name))
      return false;
    if (edit_.find({"types", "witness"}) != nullptr) {
      for (const char* const key : {"cost", "failures", "part"})
        edit_.erase({"components", name, key});
      if (!set_key(name, {"type"}, "witness")) return false;
    }
    return edit_.set({"groups", group, "witness"}, name);
  }

  /// The backup is kept by a component of the type `backup`. Without that type, it has no price.
  bool add_backup(const std::string& group) {
    std::string keeper;
    if (edit_.find({"types", "backup"}) != nullptr) {
      const std::string name = unused_name(edit_.root(), "off-site");
      if (!edit_.set({"components", name}, "{kind: node, type: backup}")) return false;
      keeper = ", by: " + name;
    }
    // The time to restore an array then is that of its backup.
    return erase_value_and_citation(edit_, {"groups", group, "restore"}) &&
           edit_.set({"groups", group, "backups", "off-site"},
                     fmt::format("{{every: 1d, restore: 8h{}, source: round}}", keeper));
  }

  /// Only today's components are owned and aged. A clone inherits both, and `owned` counts within
  /// a name range, which an edit may have split.
  bool restore_ownership(const TopologyComponent& component) {
    const TopologyComponent* old = find_component(*generator_.today_.topology, component.name);
    if (old != nullptr && old->spec->type.text != component.spec->type.text) old = nullptr;
    if (old == nullptr && component.spec->age_s.value_or(0.0) > 0 &&
        !set_key(component.name, {"age"}, "0y"))
      return false;
    return is_already_owned(old) == is_already_owned(&component) ||
           set_key(component.name, {"cost", "owned"}, is_already_owned(old) ? "1" : "0");
  }

  const ChangeGenerator& generator_;
  const LoadResult& design_;
  EditableDocument edit_;
  std::optional<LoadResult> invalid_;
};

LoadResult ChangeGenerator::apply(const LoadResult& design, const ChangeSteps& steps) const {
  Editor editor(*this, design);
  for (const ChangeStep& step : steps) {
    if (!editor.apply(step)) return editor.failure();
  }
  return editor.finish();
}

LoadResult without_empty_domains(LoadResult file) {
  if (file.topology) return file;
  EditableDocument edit(file.source.text());
  return remove_empty_domains(edit, std::move(file));
}

ChangePrice price_difference(const Topology& from, const Topology& to) {
  ChangePrice price;
  std::multiset<std::string> unpriced_before;
  const auto add = [&](const Topology& topology, const TopologyComponent& c, double sign) {
    price.per_year += sign * (is_already_owned(&c) ? kYear_s * c.spec->cost->run_per_s.value_or(0.0)
                                                   : yearly_price(topology, c).value_or(0.0));
  };
  for (const TopologyComponent& component : from.components) {
    add(from, component, -1.0);
    if (!yearly_price(from, component)) unpriced_before.insert(hardware_model(component));
  }
  std::vector<std::string> links;
  bool has_new_node = false;
  for (const TopologyComponent& component : to.components) {
    add(to, component, 1.0);
    has_new_node =
        has_new_node || (component.is_network_node() && !find_component(from, component.name));
    if (yearly_price(to, component) || component.has_network_role(NetworkRole::stream) ||
        unpriced_before.extract(hardware_model(component)))
      continue;
    (component.has_network_role(NetworkRole::link) ? links : price.unpriced)
        .push_back(component.declared_name());
  }
  if (!has_new_node) append(price.unpriced, links);  // a server's price includes its cables
  for (const TopologyGroup& group : to.groups) {
    const auto old = std::ranges::find(from.groups, group.name, &TopologyGroup::name);
    if (old != from.groups.end() && group.backup_keepers.size() > old->backup_keepers.size() &&
        !group.backup_keepers.back())
      add_unique(price.unpriced, std::string("types.backup"));
  }
  return price;
}

}  // namespace nines
