#include "models/mechanisms/replication/write_holders.hpp"

#include <string>

#include "models/mechanisms/write_rate.hpp"

namespace nines {

WriteHolders::WriteHolders(const CompiledGroup& group, ModelBuilder& model) {
  writes_by_holders_.push_back(kNone<FluidId>);
  for (MemberSet set = 1; set + 1 < member_bit(group.members.size()); ++set) {
    std::string name = group.name + "/only";
    for (std::size_t m = 0; m < group.members.size(); ++m) {
      if ((set & member_bit(m)) != 0) name += " " + group.members[m].name();
    }
    writes_by_holders_.push_back(add_write_counter(name, model));
  }
  lost_ = add_write_counter(group.name + "/going", model);
}

std::vector<FluidId> WriteHolders::writes_missing_from(MemberSet members) const {
  std::vector<FluidId> counters;
  for (MemberSet set = 1; set < all_members(); ++set) {
    if ((set & members) == 0) counters.push_back(writes_by_holders_[set]);
  }
  return counters;
}

void WriteHolders::set_write_rate(ReactionContext& context, MemberSet holders, double per_s) const {
  if (holders != all_members()) set_inflow(context, writes_by_holders_[holders], per_s);
}

void WriteHolders::move(ReactionContext& context, MemberSet from, MemberSet to) const {
  if (to != all_members())
    context.raise_level(to == 0 ? lost_ : writes_by_holders_[to], writes_by_holders_[from]);
  context.set_level(writes_by_holders_[from], 0.0);
}

void WriteHolders::synchronise(ReactionContext& context, MemberSet members, MemberSet equal) const {
  for (MemberSet set = 1; set < all_members(); ++set) {
    if ((set & equal) != 0 && (set & equal) != equal) continue;
    if ((set & members) != 0 && (set | members) != set) move(context, set, set | members);
  }
}

void WriteHolders::destroy(ReactionContext& context, MemberSet members) const {
  for (MemberSet set = 1; set < all_members(); ++set) {
    if ((set & members) != 0) move(context, set, set & ~members);
  }
}

void WriteHolders::roll_back_to(ReactionContext& context, MemberSet members) const {
  for (MemberSet set = 1; set < all_members(); ++set) {
    if ((set & members) == 0) move(context, set, 0);
  }
}

void WriteHolders::reassign(ReactionContext& context, FluidId recent, MemberSet from,
                            MemberSet to) const {
  context.raise_level(lost_, recent);  // each reading of `recent` would draw another lag
  if (from != all_members()) context.lower_level(writes_by_holders_[from], lost_, true);
  context.raise_level(writes_by_holders_[to], lost_);
  context.set_level(lost_, 0.0);
}

void WriteHolders::clear(ReactionContext& context) const {
  for (MemberSet set = 1; set < all_members(); ++set)
    context.set_level(writes_by_holders_[set], 0.0);
}

}  // namespace nines
