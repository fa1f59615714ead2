#include "studies/lesson/design_rules.hpp"

#include <algorithm>
#include <array>

#include "engine/base/lists.hpp"
#include "studies/study/factor.hpp"
#include "topologies/document/content_hash.hpp"

namespace nines {
namespace {

using StringSet = std::set<std::string>;

constexpr std::array kPlacementKeys{"domain",     "in",   "between", "needs", "needs_any",
                                    "first_host", "from", "to",      "owned"};

/// A description of a component that depends neither on its name nor on its neighbours' names.
struct ComponentProfile {
  std::string signature;
  StringSet groups = {};
  std::set<StringSet> dependencies = {};
  StringSet endpoint_signatures = {};
  std::size_t failure_domain_count = 0;  ///< counts only the enclosing domains that can fail
  bool is_linked = false;
};

std::vector<ComponentProfile> profile_components(const Topology& topology,
                                                 std::vector<std::string> ignored_keys) {
  append(ignored_keys, kPlacementKeys);
  std::vector<ComponentProfile> profiles;
  for (const TopologyComponent& c : topology.components)
    profiles.push_back({c.kind->schema.name + canonical_text(*c.settings, ignored_keys)});
  for (std::size_t c = 0; c < profiles.size(); ++c) {
    for (const std::size_t end : topology.components[c].link_ends) {
      profiles[c].endpoint_signatures.insert(profiles[end].signature);
      profiles[end].is_linked = true;
    }
    for (const AnyOfDependency& clause : topology.components[c].dependencies) {
      StringSet alternatives;
      for (const EntityRef ref : clause)
        alternatives.insert(ref.is_group ? topology.name_of(ref) : profiles[ref.index].signature);
      profiles[c].dependencies.insert(alternatives);
    }
  }
  for (const TopologyGroup& group : topology.groups) {
    for (const std::size_t c : group.component_members())
      profiles[c].groups.insert(group.declared_name());
  }
  for (const auto& [domain, members] : topology.members_by_domain()) {
    const TopologyComponent& domain_component = topology.components[domain];
    for (const std::size_t c : members)
      profiles[c].failure_domain_count +=
          domain_component.failure_modes().empty() && domain_component.dependencies.empty() ? 0 : 1;
  }
  return profiles;
}

/// Returns the first mismatch, or nullopt. A later `Kind` means a closer match to `original`.
std::optional<RuleViolation::Kind> compare_profiles(const ComponentProfile& profile,
                                                    const ComponentProfile& original) {
  using enum RuleViolation::Kind;
  if (profile.signature != original.signature)
    return profile.endpoint_signatures.empty() ? unlike_given_component : unlike_given_link;
  if (profile.groups != original.groups) return different_groups;
  if (profile.dependencies != original.dependencies) return different_dependencies;
  if (profile.failure_domain_count < original.failure_domain_count) return fewer_domains;
  if (original.is_linked && !profile.is_linked) return missing_link;
  if (profile.endpoint_signatures != original.endpoint_signatures) return unlike_given_link;
  return std::nullopt;
}

/// Returns the canonical text of every entry except components, keyed like "groups: web".
std::map<std::string, std::string> canonical_entries(const Topology& topology,
                                                     std::vector<std::string> ignored_keys) {
  for (const TopologyGroup& group : topology.groups) {
    for (const Parameter& p : group.policy->schema.parameters) {
      // Ignore lists with one number per member: they change when members are added.
      if (p.type == ValueType::numbers) add_unique(ignored_keys, p.key);
    }
  }
  ignored_keys.emplace_back("objectives");
  std::map<std::string, std::string> entries;
  for (const ResolvedSection& section : topology.resolved->sections) {
    const std::string& key = section.declaration->key;
    std::vector<std::string> section_ignored_keys = ignored_keys;
    if (key == "groups") section_ignored_keys.emplace_back("members");
    for (const ResolvedMap& map : section.maps) {
      if (map.kind != nullptr || key == "objectives") continue;
      entries[map.name.name.empty() ? key : key + ": " + map.name.name] +=
          canonical_text(*map.settings, section_ignored_keys);
    }
  }
  for (const TopologyGroup& group : topology.groups) {
    for (const EntityRef member : group.members) {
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
    const double value = distribution != nullptr ? (*distribution)->mean()
                                                 : parse_si_value(setting.text).value_or(-1.0);
    if (value < editable.min_value || value > editable.max_value) values.insert(value);
  });
  return values;
}

/// Returns true if each value of the key is in range, or is unchanged from a matching given entry.
bool respects_range(const Topology& design, const Topology& given, const EditableKey& editable,
                    std::vector<std::string> ignored_keys) {
  append(ignored_keys, kPlacementKeys);
  ignored_keys.emplace_back("members");
  for (const ResolvedSection& section : design.resolved->sections) {
    for (const ResolvedMap& map : section.maps) {
      const std::set<double> out_of_range = out_of_range_values(*map.settings, editable);
      const auto has_same_values = [&](const ResolvedMap& original) {
        return std::ranges::includes(out_of_range_values(*original.settings, editable),
                                     out_of_range) &&
               canonical_text(*original.settings, ignored_keys) ==
                   canonical_text(*map.settings, ignored_keys);
      };
      if (!out_of_range.empty() &&
          std::ranges::none_of(given.resolved->maps(section.declaration->key), has_same_values))
        return false;
    }
  }
  return true;
}

}  // namespace

std::optional<RuleViolation> find_rule_violation(const Topology& design, const Topology& given,
                                                 const std::vector<EditableKey>& editable_keys) {
  std::vector<std::string> keys;
  for (const EditableKey& editable : editable_keys) keys.push_back(editable.key);
  for (const EditableKey& editable : editable_keys) {
    if (!editable.range_text.empty() && !respects_range(design, given, editable, keys))
      return RuleViolation{RuleViolation::Kind::value_out_of_range,
                           editable.key + " " + editable.range_text};
  }
  const auto entries = canonical_entries(design, keys);
  const auto given_entries = canonical_entries(given, keys);
  for (const auto& [one, other] :
       {std::pair(&given_entries, &entries), std::pair(&entries, &given_entries)}) {
    for (const auto& [name, canonical] : *one) {
      if (!other->contains(name) || other->at(name) != canonical)
        return RuleViolation{RuleViolation::Kind::changed_entry, name};
    }
  }
  const std::vector<ComponentProfile> originals = profile_components(given, keys);
  const std::vector<ComponentProfile> profiles = profile_components(design, keys);
  for (std::size_t c = 0; c < profiles.size(); ++c) {
    std::optional<RuleViolation::Kind> closest_mismatch =
        RuleViolation::Kind::unlike_given_component;
    for (const ComponentProfile& original : originals) {
      const auto kind = compare_profiles(profiles[c], original);
      if (closest_mismatch)
        closest_mismatch = kind ? std::optional(std::max(*kind, *closest_mismatch)) : std::nullopt;
    }
    if (closest_mismatch)
      return RuleViolation{*closest_mismatch, design.components[c].short_name()};
  }
  return std::nullopt;
}

}  // namespace nines
