// A redundancy policy: its keys, and what a group under it becomes.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "models/compiled/compiled.hpp"
#include "models/declarations/declaration.hpp"
#include "models/policies/rules.hpp"

namespace nines {

/// A redundancy policy: its keys, and what a group under it becomes.
struct Policy {
  Record record;
  /// What it counts of its groups beside failovers and losses: see `CompiledGroup::counted`.
  std::vector<const Measure*> measures = {};
  /// The keys that say how many members must serve: checked against how many there are.
  std::vector<std::string> counts;
  /// Sets need, roles and conditions of a group whose members are known.
  std::function<void(CompiledGroup&, const Settings&, ModelBuilder&)> prepare;
  /// Adds what follows in time.
  std::function<void(CompiledGroup&, const GroupView&, const Settings&, ModelBuilder&)> react = {};
  /// Whether anything follows in time with these settings; none: always, if there is `react`.
  std::function<bool(const Settings&)> reacts = {};
  /// In a network: adds conditions of members that hang on whom they reach, before services are
  /// compiled. Of the view only that is known.
  std::function<void(CompiledGroup&, const GroupView&, const Settings&, ModelBuilder&)> connect =
      {};
  /// Whether members deal with one another over the network; none: never.
  std::function<bool(const Settings&)> by_peers = {};
  /// Whether reads of a group of so many ask otherwise than writes; none: never.
  std::function<bool(const Settings&, std::size_t members)> reads_apart = {};

  /// Whether the primaries of all shards, of so many members together, vote on who takes over in
  /// one of them; none: never.
  std::function<bool(const Settings&, std::size_t members)> primaries_vote = {};
  /// Whether a key of a group with shards may have its copies on any of so many members; none:
  /// never.
  std::function<bool(const Settings&, std::size_t members)> mixes_keys = {};

  // What else is asked about its groups.
  bool beside = false;       ///< requests pass it by where it does not have what they ask for
  bool buffers = false;      ///< writes end in it, and go on later; reads do not pass it
  bool stores_data = false;  ///< `destroys_data` means something to its members
  bool has_roles = false;    ///< a member serves or stands by: a component has one role
  /// Planned work may take members away: what they do goes to the others.
  bool members_may_leave = false;
  bool hands_over = false;      ///< more than requests, and needs a moment for it
  bool fed_by_streams = false;  ///< a stream of its own may bring a member its writes
  /// Whether acknowledged writes may be lost with it; none: never.
  std::function<bool(const GroupFacts&)> loses_writes = {};
  /// Tells what does not fit together.
  std::function<void(const Rules&)> check = {};
  /// None: requests pass it whatever becomes of it.
  std::function<GroupStructure(const GroupFacts&)> structure = {};
  /// Whether members may change places, so that `solve` may count them together; none: never.
  std::function<bool(const CompiledGroup&, const Settings&)> alike = {};
  bool follows(const Settings& settings) const { return react && (!reacts || reacts(settings)); }
};

}  // namespace nines
