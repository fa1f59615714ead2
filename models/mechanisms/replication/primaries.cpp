#include "models/mechanisms/replication/primaries.hpp"

namespace nines {

Primaries::Primaries(const CompiledGroup& group, const PolicyInputs& inputs, WatchList& watches) {
  const std::vector<double>& weights = group.balancing.weights;
  for (std::size_t m = 0; m < group.members.size(); ++m) {
    const CompiledGroup::Member& declared = group.members[m];
    Member member{declared.usable, inputs.member_could_serve[m], declared.active,
                  declared.feed.stream != nullptr ? declared.feed.stream->usable : kNone<SignalId>,
                  m < weights.size() ? weights[m] : 1.0};
    if (member.in_rotation != kNone<VariableId>) watches.variables.push_back(member.in_rotation);
    if (!inputs.peer_reachability.empty()) member.can_reach = inputs.peer_reachability[m];
    if (!inputs.reaches_writer.empty()) member.reaches_writer = inputs.reaches_writer[m];
    for (const SignalId signal :
         {member.usable, member.could_serve, member.stream_usable, member.reaches_writer})
      watches.add_signal(signal);
    for (const SignalId signal : member.can_reach) watches.add_signal(signal);
    members_.push_back(std::move(member));
  }
}

bool Primaries::is_usable(const StateView& state, std::size_t m) const {
  return state.value(members_[m].usable);
}

bool Primaries::accepts_writes(const StateView& state, std::size_t m) const {
  const Member& member = members_[m];
  const bool is_routed_to =
      member.in_rotation == kNone<VariableId> || state.variable(member.in_rotation) != 0;
  return is_routed_to && state.value(member.usable) && state.value(member.could_serve) &&
         (member.reaches_writer == kNone<SignalId> || state.value(member.reaches_writer));
}

bool Primaries::can_replicate(const StateView& state, std::size_t a, std::size_t b) const {
  const auto is_ready = [&](const Member& m) {
    return state.value(m.usable) &&
           (m.stream_usable == kNone<SignalId> || state.value(m.stream_usable));
  };
  const std::vector<SignalId>& reach = members_[a].can_reach;
  const bool is_reachable = reach.empty() || reach[b] == kNone<SignalId> || state.value(reach[b]);
  return is_ready(members_[a]) && is_ready(members_[b]) && is_reachable;
}

double Primaries::write_share(const StateView& state, std::size_t m) const {
  if (!accepts_writes(state, m)) return 0.0;
  double total = 0.0;
  for (std::size_t other = 0; other < size(); ++other)
    total += accepts_writes(state, other) ? members_[other].weight : 0.0;
  return members_[m].weight / total;
}

}  // namespace nines
