// All of: a group that is available only while all of its members are.
// The example of a policy in docs/internals/extending.md. policy.hpp describes the other members of
// `Policy`, and models/policies/pause_minority.cpp uses most of them.
#include "models/policies/policy.hpp"
#include "models/policies/policy_keys.hpp"

namespace nines {

Policy all_of_policy() {
  Policy policy;
  policy.schema = {"all_of", "The group is available only while all of its members are.",
                   common_keys_without_detection()};  // policy, members, needs
  policy.prepare = [](CompiledGroup& group, const GroupSpec&, ModelBuilder&) {
    group.min_healthy = static_cast<int>(group.members.size());
  };
  policy.make_cut_set_model = [](const GroupFacts& group) {
    return GroupCutSetModel{group.members.size(), group.members.size()};  // for writes, for reads
  };
  // Lets `nines solve` lump states. If in doubt, leave it out.
  policy.has_symmetric_members = [](const CompiledGroup&, const GroupSpec&) { return true; };
  return policy;
}

}  // namespace nines
