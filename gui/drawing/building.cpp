#include "gui/drawing/building.hpp"

#include <algorithm>
#include <map>

#include "engine/base/lists.hpp"
#include "gui/drawing/mentions.hpp"
#include "topologies/table/connections.hpp"
#include "topologies/table/rows.hpp"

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
  if (wanted.empty()) return remove(edit, {group});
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

/// Members that nothing joins would not hear each other, and copies would never get a write.
bool link_members(DocumentEdit& edit, const Topology& topology) {
  return std::ranges::all_of(topology.groups, [&](const TopologyGroup& group) {
    const Names members = names_of(topology, group.components());
    return group.policy == nullptr || !(group.policy->has_roles || group.policy->by_peers) ||
           add_links(edit, members, members);
  });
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
  return edit.set({"domains", name}, std::string("{failures: ") + kRackFailures + "}") &&
         std::ranges::all_of(
             parts, [&](const std::string& part) { return move_to_domain(edit, part, name); });
}

std::vector<std::string> parts_for_new_rack(const Topology& topology) {
  const std::vector<TopologyComponent>& all = topology.components;
  const auto needs_a_place = [&](std::size_t c) {
    return !all[c].is(Part::client) && all[c].hosts.empty() && all[c].kind != nullptr &&
           all[c].kind->record.name != "internet" && all[c].kind->record.name != "wan";
  };
  std::vector<std::size_t> without;
  std::set<std::size_t> racks;
  for (std::size_t c = 0; c < all.size(); ++c) {
    if (!all[c].in_graph() || !needs_a_place(c)) continue;
    all[c].domains.empty() ? without.push_back(c) : void(racks.insert(all[c].domains.front()));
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
  if (its == topology.components.end() || !set_apart(edit, part)) return false;
  Names domains;
  if (!domain.empty()) domains.push_back(domain);
  for (std::size_t i = 1; i < its->domains.size(); ++i)
    add_once(domains, topology.components[its->domains[i]].own_name());
  const KeyPath path{"components", part, "domain"};
  if (!domains.empty())
    return edit.set(path, domains.size() == 1 ? yaml_text(domains[0], true) : yaml_list(domains));
  return edit.find(path) != nullptr ? edit.erase(path)
                                    : its->domains.empty() || edit.set(path, "none");
}

bool move_to_group(DocumentEdit& edit, const std::string& part, const std::string& group) {
  for (const auto& [name, before] : members_by_group(topology_of(edit))) {
    Names wanted = before;
    name == group ? add_once(wanted, part) : void(std::erase(wanted, part));
    if (wanted != before && !set_members(edit, name, before, wanted)) return false;
  }
  return true;
}

std::string add_twin(DocumentEdit& edit, const std::string& part) {
  const Topology topology = topology_of(edit);
  DocumentEdit alone = edit;
  if (!set_apart(alone, part)) return {};
  const Node* const value = alone.find({"components", part});
  if (value == nullptr) return {};
  std::string twin;
  for (int number = 2; twin.empty() || written_at(edit.root(), twin); ++number)
    twin = stem_of(part) + "-" + std::to_string(number);
  const std::map<std::string, Position> positions = positions_of(topology, edit.root());
  const Position at = positions.contains(part) ? positions.at(part) : Position{};
  DocumentEdit copy(copied(alone, {part}, {{part, at}}));
  if (!copy.rename({"components", part}, twin) || !copy.rename({"layout", part}, twin)) return {};
  DocumentEdit changed = edit;
  if (paste(changed, copy.text(), {0.0, 80.0}).empty()) return {};
  for (const auto& [group, before] : members_by_group(topology)) {
    Names wanted = before;
    if (contains(before, part)) wanted.push_back(twin);
    if (!set_members(changed, group, before, wanted)) return {};
  }
  Names neighbours;
  for (const Connection& c : connections_of(topology)) {
    const Names ends = names_of(topology, {c.from, c.to});
    if (c.kind == Connection::Kind::link && contains(ends, part))
      neighbours.push_back(ends[ends[0] == part ? 1 : 0]);
  }
  if (!add_links(changed, neighbours, {twin})) return {};
  edit = changed;
  return twin;
}

}  // namespace nines
