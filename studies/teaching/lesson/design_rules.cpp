#include "studies/teaching/lesson/design_rules.hpp"

#include <algorithm>
#include <array>

#include "engine/base/lists.hpp"
#include "studies/sweeps/definition/factor.hpp"
#include "topologies/document/content_hash.hpp"

namespace nines {
namespace {

using StringSet = std::set<std::string>;

constexpr std::array kPlacementKeys{"domain",     "in",   "between", "depends_on", "depends_on_any",
                                    "first_host", "from", "to",      "owned",      "data_on"};

/// A description of a component that depends neither on its name nor on its neighbours' names.
struct NamelessComponentSignature {
  std::string settings_signature;
  StringSet groups = {};
  std::set<StringSet> dependencies = {};
  StringSet link_end_signatures = {};
  std::size_t failure_domain_count = 0;  ///< counts only the enclosing domains that can fail
  bool has_network_link = false;
};

std::vector<NamelessComponentSignature> profile_components(const Topology& topology,
                                                           std::vector<std::string> ignored_keys) {
  append(ignored_keys, kPlacementKeys);
  std::vector<NamelessComponentSignature> profiles;
  for (const TopologyComponent& c : topology.components)
    profiles.push_back({c.kind->schema.name + canonical_text(*c.source, ignored_keys)});
  for (std::size_t c = 0; c < profiles.size(); ++c) {
    for (const std::size_t end : topology.components[c].link_end_components) {
      profiles[c].link_end_signatures.insert(profiles[end].settings_signature);
      profiles[end].has_network_link = true;
    }
    for (const AnyOfDependency& clause : topology.components[c].dependencies) {
      StringSet alternatives;
      for (const ComponentOrGroupRef ref : clause) {
        alternatives.insert(ref.is_group ? topology.name_of(ref)
                                         : profiles[ref.index].settings_signature);
      }
      profiles[c].dependencies.insert(alternatives);
    }
  }
  for (const TopologyGroup& group : topology.groups) {
    for (const std::size_t c : group.component_members())
      profiles[c].groups.insert(group.declared_name());
  }
  for (const auto& [domain, members] : topology.members_by_domain()) {
    const TopologyComponent& domain_component = topology.components[domain];
    for (const std::size_t c : members) {
      profiles[c].failure_domain_count +=
          domain_component.failure_modes().empty() && domain_component.dependencies.empty() ? 0 : 1;
    }
  }
  return profiles;
}

/// Returns how `profile` first differs from `original`, or nullopt. A later `Kind` is a closer fit.
std::optional<DesignExerciseViolation::Kind> first_profile_mismatch(
    const NamelessComponentSignature& profile, const NamelessComponentSignature& original) {
  using enum DesignExerciseViolation::Kind;
  if (profile.settings_signature != original.settings_signature)
    return profile.link_end_signatures.empty() ? unlike_given_component : unlike_given_link;
  if (profile.groups != original.groups) return different_groups;
  if (profile.dependencies != original.dependencies) return different_dependencies;
  if (profile.failure_domain_count < original.failure_domain_count) return fewer_domains;
  if (original.has_network_link && !profile.has_network_link) return missing_link;
  if (profile.link_end_signatures != original.link_end_signatures) return unlike_given_link;
  return std::nullopt;
}

/// Returns the canonical text of each topology entry except components, keyed like "groups: web".
std::map<std::string, std::string> canonical_non_component_entries(
    const Topology& topology, std::vector<std::string> ignored_keys) {
  for (const TopologyGroup& group : topology.groups) {
    for (const Parameter& p : group.policy->schema.parameters) {
      // Ignore lists with one number per member: they change when members are added.
      if (p.type == ValueType::numbers) add_unique(ignored_keys, p.key);
    }
  }
  ignored_keys.emplace_back("objectives");
  std::map<std::string, std::string> entries;
  for (const ResolvedSection& section : topology.resolved_document->sections) {
    const std::string& key = section.schema_parameter->key;
    std::vector<std::string> section_ignored_keys = ignored_keys;
    if (key == "groups") section_ignored_keys.emplace_back("members");
    for (const ResolvedEntry& map : section.entries) {
      if (map.kind != nullptr || key == "objectives") continue;
      entries[map.name.name.empty() ? key : key + ": " + map.name.name] +=
          canonical_text(*map.settings, section_ignored_keys);
    }
  }
  for (const TopologyGroup& group : topology.groups) {
    for (const ComponentOrGroupRef member : group.members) {
      if (member.is_group) entries["groups: " + group.declared_name()] += topology.name_of(member);
    }
  }
  return entries;
}

std::set<double> out_of_range_values(const Settings& settings, const EditableKey& editable) {
  std::set<double> values;
  settings.for_each_key([&](const std::string& name, const Setting& setting) {
    if (name != editable.key || setting.is_default) return;
    const auto* const distribution = std::get_if<DistributionPtr>(&setting.value);
    const double value = distribution != nullptr
                             ? (*distribution)->mean()
                             : parse_si_value(setting.source_text).value_or(-1.0);
    if (value < editable.min_value || value > editable.max_value) values.insert(value);
  });
  return values;
}

/// Returns true if each value of the editable key is in range, or the same as in `given`.
bool are_editable_values_in_range(const Topology& design, const Topology& given,
                                  const EditableKey& editable,
                                  std::vector<std::string> ignored_keys) {
  append(ignored_keys, kPlacementKeys);
  ignored_keys.emplace_back("members");
  for (const ResolvedSection& section : design.resolved_document->sections) {
    for (const ResolvedEntry& map : section.entries) {
      const std::set<double> out_of_range = out_of_range_values(*map.settings, editable);
      const auto has_same_values = [&](const ResolvedEntry& original) {
        return std::ranges::includes(out_of_range_values(*original.settings, editable),
                                     out_of_range) &&
               canonical_text(*original.settings, ignored_keys) ==
                   canonical_text(*map.settings, ignored_keys);
      };
      if (!out_of_range.empty() && std::ranges::none_of(given.resolved_document->section_entries(
                                                            section.schema_parameter->key),
                                                        has_same_values))
        return false;
    }
  }
  return true;
}

}  // namespace

std::optional<DesignExerciseViolation> find_rule_violation(
    const Topology& design, const Topology& given, const std::vector<EditableKey>& editable_keys) {
  std::vector<std::string> keys;
  for (const EditableKey& editable : editable_keys) keys.push_back(editable.key);
  for (const EditableKey& editable : editable_keys) {
    if (!editable.range_text.empty() &&
        !are_editable_values_in_range(design, given, editable, keys)) {
      return DesignExerciseViolation{DesignExerciseViolation::Kind::value_out_of_range,
                                     editable.key + " " + editable.range_text};
    }
  }
  const auto entries = canonical_non_component_entries(design, keys);
  const auto given_entries = canonical_non_component_entries(given, keys);
  for (const auto& [one, other] :
       {std::pair(&given_entries, &entries), std::pair(&entries, &given_entries)}) {
    for (const auto& [name, canonical] : *one) {
      if (!other->contains(name) || other->at(name) != canonical)
        return DesignExerciseViolation{DesignExerciseViolation::Kind::changed_entry, name};
    }
  }
  const std::vector<NamelessComponentSignature> originals = profile_components(given, keys);
  const std::vector<NamelessComponentSignature> profiles = profile_components(design, keys);
  for (std::size_t c = 0; c < profiles.size(); ++c) {
    std::optional<DesignExerciseViolation::Kind> closest_mismatch =
        DesignExerciseViolation::Kind::unlike_given_component;
    for (const NamelessComponentSignature& original : originals) {
      const auto kind = first_profile_mismatch(profiles[c], original);
      if (closest_mismatch)
        closest_mismatch = kind ? std::optional(std::max(*kind, *closest_mismatch)) : std::nullopt;
    }
    if (closest_mismatch)
      return DesignExerciseViolation{*closest_mismatch, design.components[c].declared_name()};
  }
  return std::nullopt;
}

}  // namespace nines
