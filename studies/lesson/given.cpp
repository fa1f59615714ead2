#include "studies/lesson/given.hpp"

#include <algorithm>
#include <array>

#include "engine/base/lists.hpp"
#include "studies/study/factor.hpp"
#include "topologies/document/meaning.hpp"

namespace nines {
namespace {

using Words = std::set<std::string>;

constexpr std::array kKeysOfPlace{"domain",     "in",   "between", "needs", "needs_any",
                                  "first_host", "from", "to",      "owned"};

/// A component without its name, and without the names of its neighbours.
struct Role {
  std::string likeness;
  Words groups = {};
  std::set<Words> needs = {};
  Words ends = {};
  std::size_t domains = 0;  ///< that can fail
  bool is_linked = false;
};

std::vector<Role> roles_in(const Topology& topology, std::vector<std::string> left_out) {
  append(left_out, kKeysOfPlace);
  std::vector<Role> roles;
  for (const TopologyComponent& c : topology.components)
    roles.push_back({c.kind->record.name + meaning_of(*c.settings, left_out)});
  for (std::size_t c = 0; c < roles.size(); ++c) {
    for (const std::size_t end : topology.components[c].between) {
      roles[c].ends.insert(roles[end].likeness);
      roles[end].is_linked = true;
    }
    for (const Clause& clause : topology.components[c].needs) {
      Words any;
      for (const Ref ref : clause)
        any.insert(ref.group ? topology.name_of(ref) : roles[ref.index].likeness);
      roles[c].needs.insert(any);
    }
  }
  for (const TopologyGroup& group : topology.groups) {
    for (const std::size_t c : group.components()) roles[c].groups.insert(group.whole_name());
  }
  for (const auto& [domain, members] : topology.members_by_domain()) {
    const TopologyComponent& around = topology.components[domain];
    for (const std::size_t c : members)
      roles[c].domains += around.failures().empty() && around.needs.empty() ? 0 : 1;
  }
  return roles;
}

/// The later a kind is declared, the nearer the role is to the model. None: it fits.
std::optional<Departure::Kind> difference(const Role& role, const Role& model) {
  using enum Departure::Kind;
  if (role.likeness != model.likeness) return role.ends.empty() ? other_part : other_link;
  if (role.groups != model.groups) return other_groups;
  if (role.needs != model.needs) return other_needs;
  if (role.domains < model.domains) return fewer_domains;
  if (model.is_linked && !role.is_linked) return unlinked;
  if (role.ends != model.ends) return other_link;
  return std::nullopt;
}

/// All but components, by section and name: "groups: web".
std::map<std::string, std::string> entries_of(const Topology& topology,
                                              std::vector<std::string> left_out) {
  for (const TopologyGroup& group : topology.groups) {
    for (const Parameter& p : group.policy->record.parameters) {
      if (p.type == Type::numbers) add_once(left_out, p.key);  // one number for each member
    }
  }
  left_out.emplace_back("objectives");
  std::map<std::string, std::string> entries;
  for (const ResolvedSection& section : topology.resolved->sections) {
    const std::string& key = section.declared->key;
    std::vector<std::string> own = left_out;
    if (key == "groups") own.emplace_back("members");
    for (const ResolvedMap& map : section.maps) {
      if (map.kind != nullptr || key == "objectives") continue;
      entries[map.name.name.empty() ? key : key + ": " + map.name.name] +=
          meaning_of(*map.settings, own);
    }
  }
  for (const TopologyGroup& group : topology.groups) {
    for (const Ref member : group.members) {
      if (member.group) entries["groups: " + group.whole_name()] += topology.name_of(member);
    }
  }
  return entries;
}

std::set<double> values_beyond(const Settings& settings, const FreeKey& free) {
  std::set<double> values;
  settings.each([&](const std::string& name, const Setting& setting) {
    if (name != free.key || setting.is_default) return;
    const auto* const law = std::get_if<LawPtr>(&setting.value);
    const double value = law != nullptr ? (*law)->mean() : number_of(setting.text).value_or(-1.0);
    if (value < free.low || value > free.high) values.insert(value);
  });
  return values;
}

/// A value outside of the range may stay where a given entry, which is otherwise alike, has it.
bool keeps_range(const Topology& design, const Topology& given, const FreeKey& free,
                 std::vector<std::string> left_out) {
  append(left_out, kKeysOfPlace);
  left_out.emplace_back("members");
  for (const ResolvedSection& section : design.resolved->sections) {
    for (const ResolvedMap& map : section.maps) {
      const std::set<double> beyond = values_beyond(*map.settings, free);
      const auto has_them = [&](const ResolvedMap& model) {
        return std::ranges::includes(values_beyond(*model.settings, free), beyond) &&
               meaning_of(*model.settings, left_out) == meaning_of(*map.settings, left_out);
      };
      if (!beyond.empty() &&
          std::ranges::none_of(given.resolved->maps(section.declared->key), has_them))
        return false;
    }
  }
  return true;
}

}  // namespace

std::optional<Departure> departure_of(const Topology& design, const Topology& given,
                                      const std::vector<FreeKey>& may_change) {
  std::vector<std::string> keys;
  for (const FreeKey& free : may_change) keys.push_back(free.key);
  for (const FreeKey& free : may_change) {
    if (!free.range.empty() && !keeps_range(design, given, free, keys))
      return Departure{Departure::Kind::beyond_limit, free.key + " " + free.range};
  }
  const auto entries = entries_of(design, keys);
  const auto given_entries = entries_of(given, keys);
  for (const auto& [one, other] :
       {std::pair(&given_entries, &entries), std::pair(&entries, &given_entries)}) {
    for (const auto& [name, meaning] : *one) {
      if (!other->contains(name) || other->at(name) != meaning)
        return Departure{Departure::Kind::other_entry, name};
    }
  }
  const std::vector<Role> models = roles_in(given, keys);
  const std::vector<Role> roles = roles_in(design, keys);
  for (std::size_t c = 0; c < roles.size(); ++c) {
    std::optional<Departure::Kind> nearest = Departure::Kind::other_part;
    for (const Role& model : models) {
      const auto kind = difference(roles[c], model);
      if (nearest) nearest = kind ? std::optional(std::max(*kind, *nearest)) : std::nullopt;
    }
    if (nearest) return Departure{*nearest, design.components[c].own_name()};
  }
  return std::nullopt;
}

}  // namespace nines
