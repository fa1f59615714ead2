// Generates the changes that a buyer can make to a design, and applies them.
//
// Start here. `nines plan` and `nines review` take their changes from this
// folder. differences.hpp words what a change did.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "topologies/editing/changes/tiers.hpp"
#include "topologies/editing/operations/editable_document.hpp"
#include "topologies/loading/load.hpp"

namespace nines {

struct ChangeStep {
  enum class Kind : std::uint8_t {
    add,          ///< one more like `target`, in the domain `value`
    remove,       ///< the member `target`
    move,         ///< `target`, to the domain `value`
    set_type,     ///< of `target`, to `value`
    set_mode,     ///< the replication of the group `target`, to `value`
    add_witness,  ///< to the group `target`, in the domain `value`
    add_backup,   ///< of the group `target`, outside all domains
    duplicate,    ///< `target`, as `make_redundant` does; the copy has the type `value`, if any
    give_up,      ///< the entry with the key path `target`, and all that cannot work without it
    share_hosts,  ///< lets the guests that only `target` may run restart on the other hosts
  };
  Kind kind = Kind::add;
  std::string target;
  std::string value = {};
  auto operator<=>(const ChangeStep&) const = default;
};
using ChangeSteps = std::vector<ChangeStep>;

/// Limits how far a study may grow a group, because adding each member reloads the whole design.
inline constexpr std::size_t kMaxAddedMembers = 32;

/// What a change adds to the yearly capital and running costs.
struct ChangePrice {
  double per_year = 0.0;
  std::vector<std::string> unpriced = {};  ///< new things without a price, which are not included
};
ChangePrice price_difference(const Topology& from, const Topology& to);

/// Returns `file` without its empty failure domains, which are errors unless a change fills them.
LoadResult without_empty_domains(LoadResult file);

class ChangeGenerator {
 public:
  /// `file` must be valid, except that it may declare empty failure domains.
  explicit ChangeGenerator(const LoadResult& file);
  const LoadResult& today() const { return today_; }

  /// Returns the domains in which a member of `tier` can stand; only "" if it is in none.
  std::vector<std::string> domains_for(const Topology& design, const Tier& tier) const;
  /// Returns the changes of one member, and those of the tier's type, replication and safeguards.
  std::vector<ChangeSteps> changes_of(const Topology& design, const Tier& tier) const;
  /// Returns changes that redistribute all tiers over another set of domains. Moving one member is
  /// not enough: a second site helps only once every tier is in it.
  std::vector<ChangeSteps> layouts(const Topology& design) const;
  /// Returns the steps that give `tier` this size, spread over the domains that it uses.
  ChangeSteps resize(const Topology& design, const Tier& tier, std::size_t size) const;
  /// Returns the cheapest change after which `name` is no single point of failure and nothing else
  /// has become one. Empty if there is none.
  ChangeSteps smallest_fix(const LoadResult& design, const std::string& name) const;

  /// Returns the changed design, whose text keeps its comments. It has no topology on failure,
  /// and then has errors unless the steps are ruled out.
  LoadResult apply(const LoadResult& design, const ChangeSteps& steps) const;

  /// Returns a text that is equal for designs that differ only in names or in equal domains.
  /// `pending` steps are taken into account without being applied.
  std::string fingerprint(const Topology& design, const ChangeSteps& pending = {}) const;

 private:
  struct Domain {
    std::string yaml;
    std::vector<std::string> parents;
    /// Members can move between the domains of one family, such as the racks.
    std::size_t family = 0;
  };
  class Editor;
  void find_domain_families(const Topology& declared);
  std::vector<std::string> alternative_types(const TopologyComponent& member) const;
  void add_safeguards(const Topology& design, const Tier& tier,
                      std::vector<ChangeSteps>& changes) const;
  ChangeSteps cover_domain(const Topology& design, const std::string& domain) const;

  LoadResult today_;
  std::map<std::string, Domain> domains_;  ///< of the file, also the empty ones
};

}  // namespace nines
