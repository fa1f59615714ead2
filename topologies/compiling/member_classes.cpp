#include "topologies/compiling/member_classes.hpp"

#include <bit>
#include <map>
#include <string_view>

#include "engine/base/hash.hpp"
#include "topologies/document/content_hash.hpp"
#include "topologies/language/names.hpp"

namespace nines {
namespace {

/// A difference shows this many relations away: member, link, switch, its failure domain.
constexpr int kRefinementRounds = 4;

class MemberClassifier {
 public:
  explicit MemberClassifier(const Topology& topology)
      : topology_(topology), classes_(topology.components.size() + topology.groups.size()) {}

  std::vector<MemberClass> classify() {
    for (std::size_t c = 0; c < topology_.components.size(); ++c) add_component(c);
    for (std::size_t g = 0; g < topology_.groups.size(); ++g) add_group(g);
    add_references_from_other_sections();
    for (int round = 0; round < kRefinementRounds; ++round) {
      const std::vector<MemberClass> before = classes_;
      for (const auto& [from, to, label] : relations_) {
        classes_[from].kind += hash_mix(label, before[to].kind);
        classes_[to].kind += hash_mix(~label, before[from].kind);
      }
    }
    for (MemberClass& member : classes_) member.peers += member.kind;
    return std::move(classes_);
  }

 private:
  struct Relation {
    std::size_t from, to;
    std::uint64_t label;
  };
  std::size_t node_of(ComponentOrGroupRef ref) const {
    return ref.index + (ref.is_group ? topology_.components.size() : 0);
  }
  void relate(std::size_t from, std::string_view label, std::size_t to) {
    relations_.push_back({from, to, stable_hash(label)});
  }
  void relate(std::size_t from, std::string_view label,
              const std::vector<AnyOfDependency>& clauses) {
    for (const AnyOfDependency& clause : clauses) {
      for (const ComponentOrGroupRef ref : clause)
        relations_.push_back({from, node_of(ref), stable_hash(label) + clause.size()});
    }
  }

  /// Leaves out the keys that are compared as relations, or that cannot cause an outage.
  std::uint64_t hash_of(const Settings& settings) {
    const auto [entry, is_new] = hash_by_settings_.try_emplace(&settings);
    if (is_new) {
      entry->second = stable_hash(canonical_text(
          settings, {"between", "cost", "depends_on", "depends_on_any", "domain", "fenced_by",
                     "first_host", "members", "of", "to", "from", "witness"}));
    }
    return entry->second;
  }

  void add_component(std::size_t c) {
    const TopologyComponent& component = topology_.components[c];
    classes_[c].kind += hash_of(*component.source);
    relate(c, "needs", component.dependencies);
    for (const std::size_t end : component.link_end_components) relate(c, "link", end);
    if (component.replication_target) relate(c, "feeds", *component.replication_target);
    if (component.replication_source) relate(c, "reads", *component.replication_source);
    for (const std::size_t domain : component.failure_domains) {
      relate(c, "domain", domain);
      classes_[c].peers += hash_mix(domain);
    }
    for (const std::size_t host : component.candidate_hosts) classes_[host].kind += 1;
  }

  void add_group(std::size_t g) {
    const TopologyGroup& group = topology_.groups[g];
    const std::size_t node = node_of({true, g});
    classes_[node].kind +=
        hash_of(*topology_.groups[group.shard ? g - group.shard->index : g].source);
    relate(node, "needs", group.dependencies);
    relate(node, "checks", group.check_dependencies);
    relate(node, "failover", {group.failover_dependencies});
    if (group.quorum_witness) relate(node, "witness", *group.quorum_witness);
    for (const std::optional<ComponentOrGroupRef>& keeper : group.backup_keepers) {
      if (keeper) relate(node, "backup", node_of(*keeper));
    }
    for (std::size_t m = 0; m < group.members.size(); ++m) {
      const std::size_t member = node_of(group.members[m]);
      relate(node, "member", member);
      classes_[member].peers += hash_mix(node);
      if (m < group.fencing_levels.size()) relate(member, "fence", group.fencing_levels[m]);
    }
    group.source->for_each_key([&](const std::string& key, const Setting& setting) {
      if (key != "members") add_per_member_setting(group, stable_hash(key), setting);
    });
  }

  /// Tells members apart by a list of names, such as `backup`, or of numbers, such as `votes`.
  void add_per_member_setting(const TopologyGroup& group, std::uint64_t key,
                              const Setting& setting) {
    const auto* const numbers = std::get_if<std::vector<double>>(&setting.value);
    const auto* const names = std::get_if<std::vector<LocatedName>>(&setting.value);
    for (std::size_t m = 0; (numbers != nullptr || names != nullptr) && m < group.members.size();
         ++m) {
      std::uint64_t& kind = classes_[node_of(group.members[m])].kind;
      if (numbers != nullptr) {
        if (m < numbers->size()) kind += hash_mix(key, std::bit_cast<std::uint64_t>((*numbers)[m]));
        continue;
      }
      for (const LocatedName& name : *names) {
        if (matches_glob(name.name, topology_.name_of(group.members[m]))) kind += key;
      }
    }
  }

  void add_references_from_other_sections() {
    for (const TopologyService& service : topology_.services) {
      for (const std::size_t g : service.groups())
        classes_[node_of({true, g})].kind += hash_of(*service.source);
      for (const AnyOfDependency& clause : service.dependencies) {
        for (const ComponentOrGroupRef ref : clause)
          classes_[node_of(ref)].kind += ~hash_of(*service.source);
      }
    }
    const auto add_targets = [&](const TargetedEvent& event) {
      for (const std::vector<std::size_t>& target : event.components_by_target)
        classes_[target.front()].kind += hash_of(*event.source);
    };
    std::ranges::for_each(topology_.planned_work, add_targets);
    std::ranges::for_each(topology_.chaos_experiments, add_targets);
    for (const TopologyScriptedFault& fault : topology_.scripted_faults)
      classes_[fault.component].kind += hash_of(*fault.source);
    for (const TopologyAlert& alert : topology_.alerts) {
      for (const ComponentOrGroupRef ref : alert.watched_components_and_groups)
        classes_[node_of(ref)].kind += hash_of(*alert.source);
    }
  }

  const Topology& topology_;
  std::vector<MemberClass> classes_;  ///< sums of hashes, so that no order matters
  std::vector<Relation> relations_;
  std::map<const Settings*, std::uint64_t> hash_by_settings_;
};

}  // namespace

std::vector<MemberClass> classify_members(const Topology& topology) {
  return MemberClassifier(topology).classify();
}

}  // namespace nines
