#include "models/mechanisms/replication/key_ring.hpp"

#include <algorithm>

#include "models/mechanisms/failures/stops.hpp"

namespace nines {
namespace {

bool is_empty(const StateView& state, const KeyRing::Member& member) {
  return !state.value(member.has_data) || is_being_destroyed(state, *member.component);
}

/// Returns the keys that are only on the members which match `is_lost`, in units of one shard.
template <class Predicate>
double lost_shards(const KeyRing& ring, const Predicate& is_lost) {
  std::vector<int> intact_by_rack = ring.placement.rack_sizes;
  for (std::size_t m = 0; m < ring.members.size(); ++m) {
    if (is_lost(ring.members[m]))
      --intact_by_rack[static_cast<std::size_t>(ring.placement.rack_of_member[m])];
  }
  return (1.0 - ring.placement.served_key_share(intact_by_rack)) *
         static_cast<double>(ring.shard_count);
}

}  // namespace

bool KeyRing::has_lost_more_keys(ReactionContext& context) const {
  auto count = static_cast<int>(
      std::ranges::count_if(members, [&](const Member& m) { return is_empty(context, m); }));
  if (count < placement.replicas || lost_share_of_shard(context) == 0) count = 0;
  const bool has_grown = count > context.variable(empty_members);
  context.set(empty_members, count);
  return has_grown;
}

double KeyRing::lost_share_of_shard(const StateView& state) const {
  return std::min(1.0, lost_shards(*this, [&](const Member& m) { return is_empty(state, m); }));
}

bool KeyRing::loses_several_shards(const StateView& state) const {
  return lost_shards(
             *this, [&](const Member& m) { return is_being_destroyed(state, *m.component); }) > 1.0;
}

}  // namespace nines
