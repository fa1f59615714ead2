// Assumptions: the places where a topology omits a key whose default is ideal, that is, instant,
// unlimited, certain or indestructible. Writing the ideal value accepts it.
//
// Start here. Each of the other files declares the idealisations of some features, and finds them.
#pragma once

#include <array>
#include <string>
#include <vector>

#include "topologies/document/topology.hpp"

namespace nines {

/// What an ideal default keeps out of the results.
enum class HiddenHarm : unsigned char { other, failures, lost_writes, outage_length };

struct IdealKey {
  const char* path = nullptr;  ///< the section, then the keys: "groups.replication.lag"
  const char* spelling = "";   ///< the ideal value, as a file states it
};

struct Idealisation {
  const char* name;  ///< identifies it in JSON, so it must never change
  std::array<IdealKey, 2> keys;
  const char* claim;  ///< a pattern for the names of one or several entries
  HiddenHarm harm = HiddenHarm::other;
  const char* typical = "";  ///< the typical values and their source; empty: no source gives any
  /// Names a harm that has no typical value in the summary's `Not modelled`; empty: a minor one.
  const char* unmodelled_risk = "";
  const char* claim_of_several = nullptr;  ///< if `claim` suits only one entry
  bool can_hide_downtime = true;
};

struct OmittedKey {
  KeyPath path;  ///< from the root of the expanded document
  const char* spelling = "";
  std::string typical = {};  ///< YAML
};

/// One entry of a topology that relies on an idealisation.
struct Assumption {
  const Idealisation* idealisation = nullptr;
  std::string subject;
  SourceSpan span;  ///< of the name of the entry
  std::vector<OmittedKey> keys = {};
  double typical_s = 0.0;  ///< the typical values as one duration, if they are one
  std::vector<std::string> affected_names = {};  ///< of components, groups and shards
  /// True if the harm may be the only way to violate an objective.
  bool hides_violations = false;
  const char* narrower_claim = nullptr;  ///< replaces the claim if the entry states a part of it

  bool has_typical_values() const { return !keys.front().typical.empty(); }
  /// True if its typical values must be tried before `objective` counts as met.
  bool needs_check_for(const Objective& objective) const {
    return has_typical_values() && (idealisation->can_hide_downtime || objective.is_about_data());
  }
};

std::vector<const Idealisation*> all_idealisations();
std::vector<Assumption> find_assumptions(const Topology& topology);
/// True if `before` writes a value for the key that `after` omits. A new entry may be any removed
/// one, renamed.
bool stated_key_before(const Topology& before, const Topology& after, const OmittedKey& key);
bool any_has_typical_values(const std::vector<Assumption>& assumptions);

/// Returns `topology` with the typical values of `assumptions`. Its names are the same, and so are
/// its random failures.
Topology with_typical_values(const Topology& topology, const std::vector<Assumption>& assumptions);

}  // namespace nines
