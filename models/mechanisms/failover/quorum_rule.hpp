// The arithmetic of a dynamic quorum: which partition has a majority of the last known members.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <vector>

namespace nines {

/// Bit v stands for voter v. The voters are the members of a group, followed by its witness.
using VoterSet = std::uint64_t;

constexpr VoterSet voter_bit(std::size_t voter) { return VoterSet{1} << voter; }

/// In the functions below, `view` is the set of voters that the group last agreed on.
struct QuorumRule {
  static constexpr std::size_t kMaxMembers = 32;
  /// By voter: the voters that it reaches directly.
  using Neighbours = std::array<VoterSet, kMaxMembers + 1>;
  /// Disjoint sets of running voters, followed by zeros.
  using Partitions = std::array<VoterSet, kMaxMembers + 1>;

  std::vector<int> votes;  ///< by voter
  VoterSet witness = 0;    ///< 0: no witness
  /// The witness forwards messages between members. Otherwise it only votes, for one partition.
  bool witness_relays = false;
  /// Exactly half of the votes suffice if they include the witness or, while the witness is not in
  /// the view, the first member in the view that has a vote.
  bool breaks_ties = false;

  VoterSet all_voters() const { return voter_bit(votes.size()) - 1; }
  int votes_of(VoterSet voters) const;
  bool has_majority(VoterSet present, VoterSet view) const;
  /// Splits `running` into sets whose voters reach each other, directly or through other voters.
  /// A witness that relays nothing sides with the largest partition that reaches it.
  Partitions find_partitions(VoterSet running, const Neighbours& neighbours, VoterSet view) const;
};

}  // namespace nines
