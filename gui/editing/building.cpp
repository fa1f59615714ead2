#include "gui/editing/building.hpp"

#include <algorithm>
#include <map>
#include <span>

#include "engine/base/lists.hpp"
#include "gui/editing/mentions.hpp"
#include "topologies/layout/connections.hpp"
#include "topologies/layout/rows.hpp"

namespace nines {
namespace {

using Names = std::vector<std::string>;

Names names_of(const Topology& topology, const std::vector<std::size_t>& components) {
  Names names;
  for (const std::size_t c : components) names.push_back(topology.components[c].name);
  return names;
}

/// By group, as the file calls it.
std::map<std::string, Names> members_by_group(const Topology& topology) {
  std::map<std::string, Names> all;
  for (const TopologyGroup& group : topology.groups) {
    if (group.shard && group.shard->number > 0) continue;
    Names& members = all[group.whole_name()];
    for (const Ref member : group.all_members()) {
      members.push_back(member.group ? topology.groups[member.index].whole_name()
                                     : topology.name_of(member));
    }
  }
  return all;
}

/// Writes the members of a group, unless its patterns give these already. Lists with a number for
/// each member follow: a new member gets the number of the last one.
bool set_members(DocumentEdit& edit, const std::string& group, const Names& before,
                 const Names& wanted) {
  if (wanted.empty()) return false;
  Names now = members_by_group(topology_of(edit))[group];
  if (!std::ranges::is_permutation(now, wanted)) {
    now = wanted;
    if (!set_apart(edit, group) || !edit.set({"groups", group, "members"}, yaml_list(now)))
      return false;
  }
  for (const KeyPath& list : numbers_of_members(edit)) {
    const std::vector<Node> old = edit.find(list)->items;
    if (list[1] != group || old.size() != before.size()) continue;
    Names numbers;
    for (const std::string& member : now) {
      const auto at = static_cast<std::size_t>(std::ranges::find(before, member) - before.begin());
      numbers.push_back(old[std::min(at, old.size() - 1)].text);
    }
    if (!edit.set(list, "[" + joined(numbers, ", ") + "]")) return false;
  }
  return true;
}

/// Zones, sites and feeds are domains, too; only the name tells a rack from them.
bool is_in_rack(const Topology& topology, const TopologyComponent& part) {
  return !part.domains.empty() &&
         topology.components[part.domains[0]].own_name().starts_with("rack");
}

/// The domains that a part is still in when it leaves its rack.
Names around_rack(const Topology& topology, const TopologyComponent& part) {
  std::vector<std::size_t> domains = part.domains;
  if (is_in_rack(topology, part)) {
    domains.erase(domains.begin());
    append(domains, topology.components[part.domains[0]].domains);
  }
  Names names;
  for (const std::size_t d : domains) add_once(names, topology.components[d].own_name());
  return names;
}

bool set_domains(DocumentEdit& edit, const std::string& part, const Names& domains) {
  const KeyPath path{"components", part, "domain"};
  if (!set_apart(edit, part)) return false;
  if (domains.empty())
    return edit.find(path) != nullptr ? edit.erase(path) : edit.set(path, "none");
  return edit.set(path, domains.size() == 1 ? yaml_text(domains[0], true) : yaml_list(domains));
}

/// Copies each link and stream of `part` to `twin`, unless a pattern already connects the twin.
bool copy_connections(DocumentEdit& edit, const Topology& before, const std::string& part,
                      const std::string& twin) {
  const Topology now = topology_of(edit);
  std::set<Names> there;
  for (const TopologyComponent& c : now.components) there.insert(names_of(now, c.between));
  for (const TopologyComponent& c : before.components) {
    const bool feeds = c.feeds && before.components[*c.feeds].name == part;
    Names ends = names_of(before, c.between);
    if (!feeds && !contains(ends, part)) continue;
    std::ranges::replace(ends, part, twin);
    if (!feeds && (there.contains(ends) || there.contains({ends[1], ends[0]}))) continue;
    const std::optional<WrittenAt> at = written_at(edit.root(), c.name);
    if (!at) return false;
    const std::string name = free_name(edit.root(), feeds ? "stream-" + twin : joined(ends, "--"));
    if (!edit.set({at->section, name}, in_one_line(*edit.find({at->section, at->key}))) ||
        !edit.set({at->section, name, feeds ? "to" : "between"}, feeds ? twin : yaml_list(ends)))
      return false;
  }
  return true;
}

/// Members that nothing joins would not hear each other, and copies would never get a write.
bool link_members(DocumentEdit& edit, const Topology& topology) {
  return std::ranges::all_of(topology.groups, [&](const TopologyGroup& group) {
    const Names members = names_of(topology, group.components());
    return group.policy == nullptr || !(group.policy->has_roles || group.policy->by_peers) ||
           add_links(edit, members, members);
  });
}

/// "web-3": the first name behind `part` that nothing has.
std::string twin_name(const DocumentEdit& edit, const std::string& part) {
  std::string twin;
  for (int number = 2; twin.empty() || written_at(edit.root(), twin); ++number)
    twin = stem_of(part) + "-" + std::to_string(number);
  return twin;
}

/// Each component or domain that needs `part`, alone or as one of several, may do with `twin`
/// instead. An entry has one choice at most: beside another choice a single need stays.
bool offer_twin(DocumentEdit& edit, const std::string& part, const std::string& twin) {
  const auto names = [&](const Node* list) {
    const auto is_it = [&](const Node& name) {
      return name.text == part || "domain:" + name.text == part;
    };
    const std::vector<Node> items = list == nullptr       ? std::vector<Node>{}
                                    : list->items.empty() ? std::vector{*list}
                                                          : list->items;
    const auto at = std::ranges::find_if(items, is_it);
    return at == items.end() ? "" : at->text;
  };
  const Node root = edit.root();
  for (const auto& [section, entries] : root.entries) {
    if (section.text != "components" && section.text != "domains" && section.text != "types")
      continue;
    for (const auto& [key, entry] : entries.entries) {
      const KeyPath any{section.text, key.text, "needs_any"};
      const std::string needed = names(entry.find("needs"));
      const std::string word = needed.empty() ? names(entry.find("needs_any")) : needed;
      const std::string other = word == part ? twin : twin.substr(twin.find(':') + 1);
      if (word.empty() || (!needed.empty() && entry.find("needs_any") != nullptr)) continue;
      if (needed.empty() ? !edit.append(any, yaml_text(other, true))
                         : !edit.set(any, yaml_list({word, other})) ||
                               !edit.remove_items({section.text, key.text, "needs"}, word))
        return false;
    }
  }
  return true;
}

std::string add_twin_of_domain(DocumentEdit& edit, const Topology& topology, std::size_t domain) {
  const std::vector<TopologyComponent>& all = topology.components;
  std::vector<std::size_t> inside{domain};
  for (std::size_t next = 0; next < inside.size(); ++next) {
    for (std::size_t c = 0; c < all.size(); ++c) {
      if (contains(all[c].domains, inside[next]) && can_be_doubled(all[c])) add_once(inside, c);
    }
  }
  DocumentEdit changed = edit;
  std::map<std::size_t, std::string> twins;
  for (const std::size_t c : inside) {
    DocumentEdit alone = changed;
    if (!all[c].is(Part::domain)) {
      twins[c] = add_twin(changed, all[c].name);
    } else if (set_apart(alone, all[c].name)) {
      const std::string name = twin_name(changed, all[c].own_name());
      const Node& value = *alone.find({"domains", all[c].own_name()});
      if (changed.set({"domains", name}, value.entries.empty() ? "{}" : in_one_line(value)))
        twins[c] = name;
    }
    if (twins[c].empty()) return {};
  }
  for (const std::size_t c : std::span(inside).subspan(1)) {
    Names around;
    for (const std::size_t d : all[c].domains)
      around.push_back(twins.contains(d) ? twins[d] : all[d].own_name());
    if (all[c].is(Part::domain) ? !changed.set({"domains", twins[c], "in"}, yaml_list(around))
                                : !set_domains(changed, twins[c], around))
      return {};
  }
  if (!offer_twin(changed, all[domain].name, "domain:" + twins[domain])) return {};
  edit = changed;
  return "domain:" + twins[domain];
}

}  // namespace

bool link_the_rest(DocumentEdit& edit) {
  const Topology topology = topology_of(edit);
  std::map<std::size_t, int> links;
  for (const TopologyComponent& c : topology.components) {
    for (const std::size_t end : c.between) ++links[end];
  }
  std::optional<std::size_t> hub;
  for (std::size_t c = 0; c < topology.components.size(); ++c) {
    if (topology.components[c].is(Part::forwarder) && (!hub || links[c] > links[*hub])) hub = c;
  }
  for (const Hop& hop : hops_of(topology)) {
    std::vector<std::size_t> from = topology.leaves_of(hop.from);
    std::vector<std::size_t> to = topology.leaves_of({true, hop.to});
    if (hub) {
      append(to, std::exchange(from, {*hub}));
      std::erase_if(to, [&](std::size_t c) { return links[c] > 0; });
    }
    if (!add_links(edit, names_of(topology, from), names_of(topology, to))) return false;
  }
  return hub || link_members(edit, topology);
}

bool put_on_path(DocumentEdit& edit, const std::string& group, const std::string& before) {
  const Topology topology = topology_of(edit);
  if (topology.services.empty()) {
    const auto client =
        std::ranges::find_if(topology.components, [](const auto& c) { return c.is(Part::client); });
    const bool is_new = client == topology.components.end();
    const std::string from = !is_new                            ? client->name
                             : written_at(edit.root(), "users") ? free_name(edit.root(), "users")
                                                                : "users";
    if (is_new && !add_component(edit, from, "{kind: client}", {})) return false;
    if (!add_service(edit,
                     written_at(edit.root(), "site") ? free_name(edit.root(), "site") : "site",
                     from, {group}))
      return false;
  } else {
    const KeyPath path{"services", topology.services.front().name, "through"};
    const Node* const through = edit.find(path);
    if (through == nullptr || through->kind == Node::Kind::map)
      return true;  // the user has to say where
    const std::vector<Node> steps =
        through->kind == Node::Kind::sequence ? through->items : std::vector{*through};
    Names texts;
    for (const Node& step : steps) {
      if (!before.empty() && step.text == before) texts.push_back(yaml_text(group, true));
      texts.push_back(edit.text().substr(step.place.begin, step.place.end - step.place.begin));
      if (texts.back().find('\n') != std::string::npos) return true;
    }
    if (texts.size() == steps.size()) texts.push_back(yaml_text(group, true));
    if (!edit.set(path, "[" + joined(texts, ", ") + "]")) return false;
  }
  return !topology.networked() || link_the_rest(edit);
}

bool add_rack(DocumentEdit& edit, const std::string& name, const std::vector<std::string>& parts) {
  if (edit.find({"nines"}) == nullptr && !edit.set({"nines"}, "1")) return false;
  const Topology topology = topology_of(edit);
  std::vector<Names> kept;
  for (const TopologyComponent& c : topology.components) {
    if (contains(parts, c.name)) kept.push_back(around_rack(topology, c));
  }
  // The rack stands in the zone of its parts, if they have one zone; else each part keeps its own.
  const bool nests =
      !kept.empty() && kept[0].size() == 1 && std::ranges::count(kept, kept[0]) == std::ssize(kept);
  const std::string in = nests ? "in: " + yaml_text(kept[0][0], true) + ", " : "";
  if (!edit.set({"domains", name}, "{" + in + "failures: " + kRackFailures + "}")) return false;
  return std::ranges::all_of(topology.components, [&](const TopologyComponent& c) {
    Names domains{name};
    if (!nests) append(domains, around_rack(topology, c));
    return !contains(parts, c.name) || set_domains(edit, c.name, domains);
  });
}

std::vector<std::string> parts_for_new_rack(const Topology& topology) {
  const std::vector<TopologyComponent>& all = topology.components;
  const auto needs_a_place = [&](std::size_t c) {
    return all[c].in_graph() && !all[c].is(Part::client) && all[c].hosts.empty() &&
           all[c].kind != nullptr && all[c].kind->record.name != "internet" &&
           all[c].kind->record.name != "wan";
  };
  std::vector<std::size_t> without;
  std::set<std::size_t> racks;
  for (std::size_t c = 0; c < all.size(); ++c) {
    if (!needs_a_place(c)) continue;
    if (is_in_rack(topology, all[c])) {
      racks.insert(all[c].domains.front());
    } else if (without.empty() || all[without[0]].domains == all[c].domains) {
      without.push_back(c);
    }
  }
  if (!without.empty()) return names_of(topology, without);
  std::vector<std::size_t> taken;
  for (const RowPlan& row : rows_of(topology)) {
    std::map<std::size_t, std::vector<std::size_t>> by_rack;
    std::size_t count = 0;
    for (const std::size_t c : row.parts()) {
      if (!needs_a_place(c)) continue;
      by_rack[all[c].domains.front()].push_back(c);
      ++count;
    }
    for (std::size_t moved = 0; moved < count / (racks.size() + 1); ++moved) {
      auto& fullest = std::ranges::max_element(by_rack, {}, [](const auto& r) {
                        return r.second.size();
                      })->second;
      taken.push_back(fullest.back());
      fullest.pop_back();
    }
  }
  return names_of(topology, taken);
}

bool move_to_domain(DocumentEdit& edit, const std::string& part, const std::string& domain) {
  const Topology topology = topology_of(edit);
  const auto its = std::ranges::find(topology.components, part, &TopologyComponent::name);
  if (its == topology.components.end()) return false;
  Names domains;
  if (!domain.empty()) domains.push_back(domain);
  for (std::size_t i = 1; i < its->domains.size(); ++i)
    add_once(domains, topology.components[its->domains[i]].own_name());
  return (domains.empty() && its->domains.empty()) || set_domains(edit, part, domains);
}

bool move_to_group(DocumentEdit& edit, const std::string& part, const std::string& group) {
  const Topology topology = topology_of(edit);
  const std::vector<RowPlan> rows = rows_of(topology);
  std::string left;
  for (const RowPlan& row : rows) {
    for (const RowPlan::Section& section : row.sections) {
      if (row.group && contains(names_of(topology, section.parts), part))
        left = topology.groups[section.inner.value_or(*row.group)].whole_name();
    }
  }
  for (const auto& [name, before] : members_by_group(topology)) {
    Names wanted = before;
    if (name == left && name != group) std::erase(wanted, part);
    if (name == group) add_once(wanted, part);
    if (wanted != before && !set_members(edit, name, before, wanted)) return false;
  }
  return true;
}

std::string add_twin(DocumentEdit& edit, const std::string& part) {
  const Topology topology = topology_of(edit);
  const auto model = std::ranges::find(topology.components, part, &TopologyComponent::name);
  if (model != topology.components.end() && model->is(Part::domain)) {
    return add_twin_of_domain(edit, topology,
                              static_cast<std::size_t>(model - topology.components.begin()));
  }
  DocumentEdit alone = edit;
  if (!set_apart(alone, part)) return {};
  const Node* const value = alone.find({"components", part});
  if (value == nullptr) return {};
  std::string twin = twin_name(edit, part);
  const std::map<std::string, Position> positions = positions_of(topology, edit.root());
  const Position at = positions.contains(part) ? positions.at(part) : Position{};
  DocumentEdit copy(copied(alone, {part}, {{part, at}}));
  if (!copy.rename({"components", part}, twin) || !copy.rename({"layout", part}, twin)) return {};
  DocumentEdit changed = edit;
  if (paste(changed, copy.text(), {0.0, 80.0}).empty()) return {};
  for (const auto& [group, before] : members_by_group(topology)) {
    Names wanted = before;
    if (contains(before, part)) wanted.push_back(twin);
    if (wanted != before && !set_members(changed, group, before, wanted)) return {};
  }
  if (!copy_connections(changed, topology, part, twin) || !offer_twin(changed, part, twin))
    return {};
  edit = changed;
  return twin;
}

}  // namespace nines
