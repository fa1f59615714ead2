#include "topologies/compiling/member_classes.hpp"

#include <bit>
#include <map>
#include <string_view>

#include "engine/base/hash.hpp"
#include "topologies/document/content_hash.hpp"
#include "topologies/document/relations.hpp"
#include "topologies/language/names.hpp"

namespace nines {
namespace {

class MemberClassifier {
 public:
  explicit MemberClassifier(const Topology& topology)
      : topology_(topology), classes_(topology.components.size() + topology.groups.size()) {}

  std::vector<MemberClass> classify(int depth) {
    std::vector<bool> is_disk_of_pool(topology_.components.size(), false);
    for (const TopologyGroup& group : topology_.groups) {
      if (!group.pool_layout) continue;
      for (const std::size_t disk : group.component_members()) is_disk_of_pool[disk] = true;
    }
    for (std::size_t c = 0; c < topology_.components.size(); ++c)
      classes_[c].kind += hash_of(*topology_.components[c].source, is_disk_of_pool[c]);
    for (std::size_t g = 0; g < topology_.groups.size(); ++g) add_group(g);
    for_each_relation(topology_, [&](const Relation& r) { add_relation(r); });
    for (int round = 0; round < depth; ++round) {
      const std::vector<MemberClass> before = classes_;
      for (const Relation& r : relations_) {
        const std::uint64_t label = hash_mix(r.role, static_cast<std::uint64_t>(r.kind));
        classes_[r.from].kind += hash_mix(label, before[r.to].kind);
        classes_[r.to].kind += hash_mix(~label, before[r.from].kind);
      }
    }
    for (MemberClass& member : classes_) member.peers += member.kind;
    return std::move(classes_);
  }

 private:
  /// Leaves out the keys that are compared as relations, or that cannot cause an outage. The disks
  /// of a pool are alike whether each names its own host or they take turns over a list.
  std::uint64_t hash_of(const Settings& settings, bool is_disk_of_pool = false) {
    const auto [entry, is_new] = hash_by_settings_.try_emplace({&settings, is_disk_of_pool});
    if (is_new) {
      std::vector<std::string> ignored{
          "between",    "cost",    "data_on", "depends_on", "depends_on_any", "domain", "fenced_by",
          "first_host", "members", "of",      "to",         "from",           "witness"};
      if (is_disk_of_pool) ignored.emplace_back("hosts");
      entry->second = stable_hash(canonical_text(settings, ignored));
    }
    return entry->second;
  }

  void add_relation(const Relation& r) {
    if (r.kind == Relation::Kind::domain) classes_[r.from].peers += hash_mix(r.to);
    if (r.kind == Relation::Kind::member) classes_[r.to].peers += hash_mix(r.from);
    if (r.kind == Relation::Kind::host) {
      classes_[r.to].kind += 1;
    } else if (r.from >= classes_.size()) {
      classes_[r.to].kind +=
          hash_mix(hash_of(*r.from_settings), static_cast<std::uint64_t>(r.kind));
    } else {
      relations_.push_back(r);
    }
  }

  void add_group(std::size_t g) {
    const TopologyGroup& group = topology_.groups[g];
    classes_[entry_of(topology_, {true, g})].kind +=
        hash_of(*topology_.groups[group.shard ? g - group.shard->index : g].source);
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
      std::uint64_t& kind = classes_[entry_of(topology_, group.members[m])].kind;
      if (numbers != nullptr) {
        if (m < numbers->size()) kind += hash_mix(key, std::bit_cast<std::uint64_t>((*numbers)[m]));
        continue;
      }
      for (const LocatedName& name : *names) {
        if (matches_glob(name.name, topology_.name_of(group.members[m]))) kind += key;
      }
    }
  }

  const Topology& topology_;
  std::vector<MemberClass> classes_;  ///< sums of hashes, so that no order matters
  std::vector<Relation> relations_;
  std::map<std::pair<const Settings*, bool>, std::uint64_t> hash_by_settings_;
};

}  // namespace

std::vector<MemberClass> classify_members(const Topology& topology, int depth) {
  return MemberClassifier(topology).classify(depth);
}

}  // namespace nines
