// Which members of a group hold each acknowledged write, if that can be any subset of them.
#pragma once

#include <cstddef>
#include <vector>

#include "models/compiled/compiled.hpp"

namespace nines {

using MemberSet = std::size_t;  ///< bit m stands for member m
inline MemberSet member_bit(std::size_t m) { return MemberSet{1} << m; }

/// Part of the durability tracker. It keeps one counter for the writes that exactly one subset of
/// the members holds. Writes that all members hold need none, and those that no member holds any
/// more collect in `lost()`, which the caller must empty before the next call.
class WriteHolders {
 public:
  /// Each subset of the members needs a counter.
  static constexpr std::size_t kMaxMembers = 7;

  WriteHolders() = default;
  WriteHolders(const CompiledGroup& group, ModelBuilder& model);

  MemberSet all_members() const { return writes_by_holders_.size(); }
  FluidId lost() const { return lost_; }

  /// Returns the counters of the writes that none of `members` holds.
  std::vector<FluidId> writes_missing_from(MemberSet members) const;

  /// Sets the rate of the writes that exactly `holders` receive.
  void set_write_rate(ReactionContext& context, MemberSet holders, double per_s) const;
  /// Gives each of `members` the writes that any of them holds. The subset `equal` is known to hold
  /// the same writes already, which only saves work.
  void synchronise(ReactionContext& context, MemberSet members, MemberSet equal = 0) const;
  /// Removes the copies on `members`.
  void destroy(ReactionContext& context, MemberSet members) const;
  /// Loses the writes that none of `members` holds.
  void roll_back_to(ReactionContext& context, MemberSet members) const;
  /// Corrects the holders of the writes in `recent`, which were counted for `from` at once but have
  /// reached only `to`.
  void reassign(ReactionContext& context, FluidId recent, MemberSet from, MemberSet to) const;
  /// Forgets all writes, because the caller counts them in another way.
  void clear(ReactionContext& context) const;

 private:
  void move(ReactionContext& context, MemberSet from, MemberSet to) const;

  std::vector<FluidId> writes_by_holders_;  ///< by `MemberSet`, except that of all members
  FluidId lost_{};
};

}  // namespace nines
